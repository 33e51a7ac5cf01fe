/* Reads the rows of delimited text, such as CSV.
 *
 * Rows are split and numbered as by the scan that signed the dialect (catalog/reader/profile/split.h): in
 * "Title\n\nid,name\n1,Ann", the row id, name has the number 3. */
import { COLUMNS_MAX } from "./table.mjs";

/** @typedef {import("./job.mjs").Job} Job */
/** @typedef {import("./table.mjs").RowHandler} RowHandler */

const PIECE_BYTES = 32768, QUOTE = 34, CR = 13, LF = 10;
const AT_START = 0, IN_PLAIN = 1, IN_QUOTES = 2, AFTER_QUOTE = 3;
// The scan writes Python's names for these encodings.
const ENCODINGS = new Map([["cp874", "windows-874"], ["cp932", "shift_jis"], ["cp949", "euc-kr"]]);

/**
 * A byte order mark overrides the signed encoding, whose name "utf-16" does not give the order.
 * @param {Uint8Array} bytes the start of the text
 * @param {string} encoding may be empty
 * @returns {TextDecoder}
 */
export function decoder_for(bytes, encoding) {
	const mark = bytes[0] << 8 | bytes[1];
	const marked = mark === 0xfffe ? "utf-16le" : mark === 0xfeff ? "utf-16be" :
		mark === 0xefbb && bytes[2] === 0xbf ? "utf-8" : "";
	return new TextDecoder(marked || ENCODINGS.get(encoding) || encoding || "utf-8");
}

class Splitter {
	/**
	 * @param {number} delimiter a code point
	 * @param {RowHandler} on_row
	 */
	constructor(delimiter, on_row) {
		this.delimiter = delimiter;
		this.on_row = on_row;
		this.state = AT_START;
		this.previous = 0;
		this.line = 1;
		/** @type {string[]} */
		this.cells = [];
		this.has_content = false;
		this.kept = ""; // the start of the open cell
	}

	/** @param {string} rest of the open cell */
	end_cell(rest) {
		const text = this.kept.length > 0 ? this.kept + rest : rest;
		this.kept = "";
		if (text.length > 0) this.has_content = true;
		if (this.cells.length < COLUMNS_MAX) this.cells.push(text);
	}

	/** @returns {boolean} whether to continue */
	end_row() {
		const continues = !this.has_content || this.on_row(this.cells, this.line);
		this.line++;
		this.cells = [];
		this.has_content = false;
		return continues;
	}

	/**
	 * @param {string} text the next piece, which may end anywhere
	 * @returns {boolean} whether to continue
	 */
	feed(text) {
		let { state, previous } = this, from = 0;
		for (let i = 0; i < text.length; i++) {
			const code = text.charCodeAt(i);
			if (state === IN_QUOTES) {
				if (code === QUOTE) {
					this.kept += text.slice(from, i);
					from = i + 1;
					state = AFTER_QUOTE;
				}
			} else if (code === QUOTE && state !== IN_PLAIN) {
				from = state === AFTER_QUOTE ? i : i + 1; // A doubled mark is part of the text.
				state = IN_QUOTES;
			} else if (code !== this.delimiter && code !== CR && code !== LF) {
				state = IN_PLAIN;
			} else {
				if (code !== LF || previous !== CR) {
					this.end_cell(text.slice(from, i));
					if (code !== this.delimiter && !this.end_row()) return false;
				}
				from = i + 1;
				state = AT_START;
			}
			previous = code;
		}
		this.kept += text.slice(from);
		this.state = state;
		this.previous = previous;
		return true;
	}
}

/**
 * A row that the download has cut is left out.  Throws an error if the file is not a table.
 * @param {import("./download.mjs").Download} received
 * @param {{delimiter: number, encoding: string}} dialect the delimiter is a code point
 * @param {RowHandler} on_row
 * @param {Job} job
 */
export async function read_delimited({ bytes, is_whole }, { delimiter, encoding }, on_row, job) {
	const decoder = decoder_for(bytes, encoding), splitter = new Splitter(delimiter, on_row);
	for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
		const text = decoder.decode(bytes.subarray(at, at + PIECE_BYTES), { stream: true });
		// Servers send login pages, errors and archives with status 200, too.
		if (at === 0 && /^\s*<(!doctype|html|\?xml)|^[^\r\n]*\0/i.test(text)) throw new Error("not a table");
		if (!splitter.feed(text)) return;
		if (job.is_due()) await job.pause(at / bytes.length);
	}
	if (is_whole && splitter.feed(`${decoder.decode()}\n`) && splitter.state === IN_QUOTES) throw new Error("an open quote");
}
