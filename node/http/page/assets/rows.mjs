/* Reads the first rows of a delimited text file.
 *
 * The file comes from a server that this site does not control, so its size, its delay and the size of the table are
 * limited.  Rows are split and numbered as by the scan that signed the dialect (catalog/reader/profile/split.h): with
 * header row 3, "Title\n\nid,name\n1,Ann" has the header id, name. */

/**
 * @typedef {object} Table
 * @property {string[]} header with one name, which may be empty, for each column
 * @property {string[][]} rows at least one; a row may be shorter than the header
 * @property {boolean} is_wider whether the file has values beyond the last column
 * @property {"file" | "bytes" | "rows" | "quote"} end why the rows end: with the file, at a limit, or at an unclosed quote
 */

const ROWS_MAX = 5000, COLUMNS_MAX = 50, WAIT_MS = 30000;
// The scan writes Python's names for these encodings.
const ENCODINGS = new Map([["cp874", "windows-874"], ["cp932", "shift_jis"], ["cp949", "euc-kr"]]);

/**
 * Read the start of a file, even if the server ignores the range.
 * @param {string} url
 * @param {number} bytes_max
 * @param {string} [sha256] of an attached file, whose server sends its current digest as the ETag
 * @returns {Promise<Uint8Array | null>} null if the server has another file than the signed one
 */
export async function download(url, bytes_max, sha256) {
	const stop = new AbortController(), timer = setTimeout(() => stop.abort(), WAIT_MS);
	const bytes = new Uint8Array(bytes_max);
	let length = 0;
	try {
		const response = await fetch(url, { headers: { Range: `bytes=0-${bytes_max - 1}` }, credentials: "omit",
			referrerPolicy: "no-referrer", cache: "no-store", signal: stop.signal });
		if (!response.ok || !response.body) throw new Error("no file");
		// A proxy may weaken or extend the tag, as in W/"DIGEST-gzip".  A tag without a digest says nothing.
		const tag = /^(?:W\/)?"?([0-9a-f]{64})(?![0-9a-f])/.exec(response.headers.get("ETag") || "");
		if (sha256 && tag && tag[1] !== sha256) return null;
		for (const reader = response.body.getReader(); length < bytes_max;) {
			const { value } = await reader.read();
			if (!value) break;
			const part = value.subarray(0, bytes_max - length);
			bytes.set(part, length);
			length += part.length;
		}
		return bytes.subarray(0, length);
	} finally {
		clearTimeout(timer);
		stop.abort();
	}
}

/**
 * A byte order mark overrides the signed encoding, whose name "utf-16" does not give the order.
 * @param {Uint8Array} bytes
 * @param {string} encoding
 * @returns {string}
 */
function decode(bytes, encoding) {
	const mark = bytes[0] << 8 | bytes[1];
	const marked = mark === 0xfffe ? "utf-16le" : mark === 0xfeff ? "utf-16be" :
		mark === 0xefbb && bytes[2] === 0xbf ? "utf-8" : "";
	return new TextDecoder(marked || ENCODINGS.get(encoding) || encoding || "utf-8").decode(bytes);
}

/**
 * Find the rows that a line end completes, without their trailing empty cells.  One cell represents all those beyond
 * COLUMNS_MAX.  The result has the header, and at most one row more than ROWS_MAX.
 * @param {string} text
 * @param {string} delimiter
 * @param {number} header_row counted from 1, including empty rows
 * @returns {{rows: string[][], is_quoted: boolean}} is_quoted: the text ends inside quotes
 */
function split(text, delimiter, header_row) {
	const rows = [], row = [];
	let cell = "", state = "start", previous = "", column = 0, line = 1;
	for (const character of text) {
		if (state === "quoted") {
			if (character === '"') state = "closed";
			else cell += character;
		} else if (character === '"' && state !== "plain") {
			if (state === "closed") cell += character;
			state = "quoted";
		} else if (character !== delimiter && character !== "\r" && character !== "\n") {
			cell += character;
			state = "plain";
		} else if (character !== "\n" || previous !== "\r") {
			if (cell && line >= header_row) row[Math.min(column, COLUMNS_MAX)] = cell;
			cell = "";
			state = "start";
			column = character === delimiter ? column + 1 : 0;
			if (column === 0 && (line++ === header_row || row.length > 0))
				rows.push(Array.from(row.splice(0), (value) => value ?? ""));
			if (rows.length > ROWS_MAX + 1) break;
		}
		previous = character;
	}
	return { rows, is_quoted: state === "quoted" };
}

/**
 * Read a table, or throw an error if there is none.  A row that the download cut is left out.
 * @param {Uint8Array} bytes
 * @param {number} bytes_max the limit of the download
 * @param {{delimiter?: string, encoding?: string, headerRow?: string}} dialect the delimiter is a code point
 * @returns {Table}
 */
export function parse(bytes, bytes_max, { delimiter, encoding = "", headerRow }) {
	const is_cut = bytes.length >= bytes_max, text = decode(bytes, encoding) + (is_cut ? "" : "\n");
	const { rows, is_quoted } = split(text, String.fromCharCode(Number(delimiter)), Number(headerRow));
	// Servers send login pages, errors and archives with status 200, too.
	if (rows.length < 2 || /^\s*<(!doctype|html|\?xml)/i.test(text) || rows[0].join().includes("\0"))
		throw new Error("no table");
	const width = Math.max(...rows.map((row) => row.length));
	return {
		header: Array.from({ length: Math.min(width, COLUMNS_MAX) }, (_, column) => rows[0][column] ?? ""),
		rows: rows.slice(1, ROWS_MAX + 1),
		is_wider: width > COLUMNS_MAX,
		end: rows.length > ROWS_MAX + 1 ? "rows" : is_cut ? "bytes" : is_quoted ? "quote" : "file",
	};
}
