/* Unpacks the text files of a ZIP archive, up to a limit for all of them together.
 *
 * DataView throws an error for any offset beyond a damaged archive. */
import { decoder_for } from "./delimited.mjs";
import { Refusal } from "./job.mjs";

/** @typedef {import("./job.mjs").Job} Job */
/** @typedef {{method: number, crc: number, size: number, packed_size: number, offset: number}} Entry */

export const UNPACKED_BYTES_MAX = 50e6;
const DIRECTORY_END = 0x06054b50, DIRECTORY_ENTRY = 0x02014b50, ZIP64_LOCATOR = 0x07064b50, IN_ZIP64 = 0xffffffff;
const END_BYTES = 22, COMMENT_BYTES_MAX = 65535, ENTRIES_MAX = 65535, STORED = 0, DEFLATED = 8;
// A browser unpacks each piece at once, and it can grow a thousandfold.
const PACKED_PIECE_BYTES = 8192;

/**
 * @param {DataView} view
 * @returns {number} the offset of the central directory
 */
function find_directory(view) {
	let end = view.byteLength - END_BYTES;
	while (view.getUint32(end, true) !== DIRECTORY_END)
		if (--end < view.byteLength - END_BYTES - COMMENT_BYTES_MAX) throw new Error("not an archive");
	if (end < 20 || view.getUint32(end - 20, true) !== ZIP64_LOCATOR) return view.getUint32(end + 16, true);
	return view.getUint32(view.getUint32(end - 12, true) + 48, true);
}

/**
 * @param {DataView} view
 * @param {number} at the offset of an entry in the central directory
 * @returns {Entry}
 */
function read_entry(view, at) {
	const entry = {
		method: view.getUint16(at + 10, true), crc: view.getUint32(at + 16, true), size: view.getUint32(at + 24, true),
		packed_size: view.getUint32(at + 20, true), offset: view.getUint32(at + 42, true),
	};
	// Some programs move even small numbers into the extra field of ZIP64, whose type is 1.
	const moved = /** @type {const} */ (["size", "packed_size", "offset"]).filter((key) => entry[key] === IN_ZIP64);
	let field = at + 46 + view.getUint16(at + 28, true);
	while (moved.length > 0 && view.getUint16(field, true) !== 1) field += 4 + view.getUint16(field + 2, true);
	moved.forEach((key, index) => { entry[key] = Number(view.getBigUint64(field + 4 + 8 * index, true)); });
	return entry;
}

/**
 * @param {Uint8Array<ArrayBuffer>} data
 * @param {Entry} entry
 * @returns {ReadableStream<Uint8Array>} the content of a file
 */
function unpack(data, { method, crc, size }) {
	if (method !== STORED && method !== DEFLATED) throw new Error("an unknown compression");
	const pieces = [];
	for (let at = 0; at < data.length; at += PACKED_PIECE_BYTES) pieces.push(data.subarray(at, at + PACKED_PIECE_BYTES));
	if (method === DEFLATED) {
		// Within the header and trailer of gzip, the browser also checks the size and the CRC.
		const trailer = new DataView(new ArrayBuffer(8));
		trailer.setUint32(0, crc, true);
		trailer.setUint32(4, size, true);
		pieces.unshift(Uint8Array.of(0x1f, 0x8b, DEFLATED, 0, 0, 0, 0, 0, 0, 0));
		pieces.push(new Uint8Array(trailer.buffer));
	}
	const rest = pieces.values();
	const stream = new ReadableStream({
		pull(controller) {
			const { value } = rest.next();
			if (value) controller.enqueue(value);
			else controller.close();
		},
	});
	return method === DEFLATED ? stream.pipeThrough(new DecompressionStream("gzip")) : stream;
}

export class Archive {
	/** @param {Uint8Array<ArrayBuffer>} bytes */
	constructor(bytes) {
		const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length), decoder = new TextDecoder();
		this.bytes = bytes;
		this.view = view;
		this.room = UNPACKED_BYTES_MAX;
		/** @type {Map<string, number>} the offset of each file's entry */
		this.entries = new Map();
		for (let at = find_directory(view); view.getUint32(at, true) === DIRECTORY_ENTRY;) {
			const name_end = at + 46 + view.getUint16(at + 28, true);
			const path = decoder.decode(bytes.subarray(at + 46, name_end)).replaceAll("\\", "/").toLowerCase();
			// Of two files with one name, the publisher may have seen the other.
			if (this.entries.has(path) || this.entries.size === ENTRIES_MAX) throw new Error("an ambiguous archive");
			this.entries.set(path, at);
			at = name_end + view.getUint16(at + 30, true) + view.getUint16(at + 32, true);
		}
	}

	/**
	 * @param {string} path
	 * @param {Job} job
	 * @returns {Promise<string>} empty if there is no such file
	 */
	async text(path, job) {
		const at = this.entries.get(path.toLowerCase());
		if (at === undefined) return "";
		const entry = read_entry(this.view, at), { offset } = entry;
		if (entry.size > this.room) throw new Refusal("oversized");
		const start = offset + 30 + this.view.getUint16(offset + 26, true) + this.view.getUint16(offset + 28, true);
		const reader = unpack(this.bytes.subarray(start, start + entry.packed_size), entry).getReader();
		let text = "", decoder;
		try {
			for (let piece; (piece = (await reader.read()).value);) {
				this.room -= piece.length; // The stated size may be false.
				if (this.room < 0) throw new Refusal("oversized");
				if (!decoder) decoder = decoder_for(piece, "");
				text += decoder.decode(piece, { stream: true });
				if (job.is_due()) await job.pause();
			}
		} finally {
			reader.cancel().catch(() => {}); // It repeats the error of a damaged stream.
		}
		return text;
	}
}
