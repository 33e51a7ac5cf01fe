/* Decides how much of a file to read, and turns it into a table with figures.
 *
 * Invariants: figures describe all rows of a file except its totals and notes, or there are none.  A column that the steward
 * left out is never stored.  Signed positions are trusted only in a verified file; in any other, columns are found by their
 * names.  Without a signed header, no row is taken for one. */
import { read_delimited } from "./delimited.mjs";
import { download, verify } from "./download.mjs";
import { Refusal } from "./job.mjs";
import { find_omitted, leave_out } from "./omitted.mjs";
import { summarise } from "./summary.mjs";
import { CELLS_MAX, Table } from "./table.mjs";
import { read_workbook } from "./workbook.mjs";

/** @typedef {import("./download.mjs").Download} Download */
/** @typedef {import("./download.mjs").Extent} Extent */
/** @typedef {import("./download.mjs").Trust} Trust */
/** @typedef {import("./job.mjs").Job} Job */

/**
 * @typedef {object} Field a column that the listing describes
 * @property {string} name
 * @property {import("./values.mjs").SignedType} type
 * @property {number} position in the scanned file; -1 if the scan did not find it
 *
 * @typedef {object} Layout
 * @property {boolean} is_own whether this node's inbox serves the file
 * @property {string} sheet of a workbook; empty for delimited text, or if none of several has a header
 * @property {number} delimiter a code point; 0 for a workbook
 * @property {string} encoding
 * @property {string} decimal
 * @property {number} header_row 0 if no header is signed
 * @property {number} rows -1 in that case
 * @property {Field[]} fields
 * @property {boolean} omits whether the steward has left out a column
 *
 * @typedef {import("./download.mjs").Source & Layout} SignedFile
 *
 * @typedef {object} Contents
 * @property {Table} table with at least one row
 * @property {Field[]} fields one for each column of the table; a changed file may have new ones
 * @property {Field[]} blank_fields the columns that were dropped, because they have neither a heading nor a value
 * @property {string} sheet the name of the one that was read
 * @property {import("./summary.mjs").Summary[] | null} summaries null if the table has only the first rows, or no header
 * @property {import("./omitted.mjs").Omitted | null} omitted the rows that the summaries leave out
 * @property {boolean} is_whole whether the table has all rows
 * @property {boolean} is_too_large whether the file exceeds a limit, so that reading more is useless
 * @property {Trust} trust
 */

const FILE_BYTES_MAX = 50e6, UNASKED_BYTES_MAX = 1e6, UNASKED_WORKBOOK_CELLS_MAX = 1e5, HEAD_ROWS = 100;
const INSTANT_CELLS_MAX = 2e4; // Their figures are ready so soon that earlier rows would only flicker.
const WHOLE_FILE = { bytes_max: FILE_BYTES_MAX, is_range: false }, SMALL_FILE = { bytes_max: UNASKED_BYTES_MAX, is_range: false };
const FIRST_ROWS = { bytes_max: 65536, is_range: true }, HEAD_OF_LARGE_FILE = { bytes_max: UNASKED_BYTES_MAX, is_range: true };

/** @param {SignedFile} file */
function is_workbook(file) {
	return file.sheet !== "" || file.delimiter === 0;
}

/**
 * @param {SignedFile} file
 * @param {boolean} saves_data whether the browser asks sites to save data
 * @returns {{unasked: Extent | null, asked: Extent | null}} the part to read once the file is on the screen, and that to
 *   read after a click
 */
export function plan_reading(file, saves_data) {
	const { is_own, size, rows, fields, header_row } = file, is_book = is_workbook(file);
	const cells = rows * fields.filter((field) => field.position >= 0).length, is_free = is_own && !saves_data;
	if (size > FILE_BYTES_MAX || cells > CELLS_MAX) {
		const asked = is_book ? null : HEAD_OF_LARGE_FILE; // A workbook cannot be read in part.
		return { unasked: is_free ? asked : null, asked };
	}
	const is_small = size >= 0 && size <= UNASKED_BYTES_MAX && (!is_book || cells <= UNASKED_WORKBOOK_CELLS_MAX);
	const asked = header_row > 0 || is_book ? WHOLE_FILE : is_small ? SMALL_FILE : HEAD_OF_LARGE_FILE;
	return { unasked: !is_free ? null : is_small ? SMALL_FILE : is_book ? null : FIRST_ROWS, asked };
}

/**
 * @param {string[]} cells of the header
 * @returns {string[]} the names that a scan would give the columns (catalog/reader/profile/header.c)
 */
function name_columns(cells) {
	const names = new Set();
	for (const [position, cell = ""] of cells.entries()) {
		let name = cell.slice(0, 1000).replace(/[ \t\r\n]+/g, " ").replace(/^ | $/g, "") || `field${position + 1}`;
		while (names.has(name)) name += `_${position + 1}`;
		names.add(name);
	}
	return [...names];
}

/**
 * @param {SignedFile} file
 * @param {string[]} header
 * @param {Trust} trust
 * @returns {Map<number, Field>} the columns to show by their positions, in the file's order
 */
function match_fields({ fields, omits }, header, trust) {
	const scanned = fields.filter((field) => field.position >= 0);
	if (trust === "verified" && scanned.length > 0) return new Map(scanned.map((field) => [field.position, field]));
	const known = new Map((omits ? scanned : fields).map((field) => [field.name, field])), found = new Map();
	const names = name_columns(header);
	for (const [position, name] of names.entries()) {
		const field = known.get(name) ?? (omits || !header[position] ? null : { name, type: "any", position: -1 });
		if (field) found.set(position, field);
	}
	if (found.size === 0 || (scanned.length > 0 && !names.some((name) => known.has(name)))) throw new Error("another table");
	return found;
}

/**
 * @param {SignedFile} file
 * @param {Download} received
 * @param {import("./table.mjs").RowHandler} on_row
 * @param {Job} job
 * @returns {Promise<string>} the name of the sheet; empty for delimited text
 */
async function read_rows(file, received, on_row, job) {
	if (is_workbook(file)) return read_workbook(received.bytes, file.sheet, on_row, job);
	await read_delimited(received, file, on_row, job);
	return "";
}

/**
 * @param {number} position
 * @returns {string} as in a spreadsheet: A to Z, then AA
 */
function letters_of(position) {
	return (position < 26 ? "" : letters_of(Math.floor(position / 26) - 1)) + String.fromCharCode(65 + position % 26);
}

/**
 * Read the first rows of a file without a signed header.
 * @param {SignedFile} file
 * @param {Download} received
 * @param {Job} job
 * @returns {Promise<Pick<Contents, "table" | "fields" | "sheet" | "is_whole">>}
 */
async function read_lettered(file, received, job) {
	/** @type {string[][]} */
	const rows = [];
	const sheet = await read_rows(file, received, (cells) => rows.length <= HEAD_ROWS && rows.push(cells) > 0, job);
	const head = rows.slice(0, HEAD_ROWS), width = Math.max(0, ...head.map((cells) => cells.length));
	const positions = [...new Array(width).keys()].filter((position) => head.some((cells) => cells[position]?.trim()));
	if (file.omits || positions.length === 0) throw new Error("no rows to show");
	const table = new Table(positions, head.length);
	for (const cells of head) table.add(cells);
	table.close();
	return {
		table, sheet, is_whole: received.is_whole && rows.length <= HEAD_ROWS,
		fields: positions.map((position) => ({ name: letters_of(position), type: "any", position })),
	};
}

/**
 * @param {SignedFile} file
 * @param {Download} received
 * @param {Trust} trust
 * @param {Job} job
 * @returns {Promise<Pick<Contents, "table" | "fields" | "blank_fields"> & {is_full: boolean, gaps: number[]}>}
 *   is_full: the table could not take all rows; gaps: the rows that follow an empty line
 */
async function read_table(file, received, trust, job) {
	/** @type {Table | undefined} */
	let table;
	/** @type {Field[]} */
	let fields = [];
	/** @type {boolean[]} */
	let are_named = [];
	/** @type {number[]} */
	const gaps = [];
	let count = 0, last_line = 0, is_full = false;
	await read_rows(file, received, (cells, line, covered) => {
		if (line === file.header_row) {
			const found = match_fields(file, cells, trust);
			fields = [...found.values()];
			are_named = [...found.keys()].map((position) => Boolean(cells[position]?.trim()));
			table = new Table([...found.keys()], received.is_whole ? file.rows : HEAD_ROWS);
		} else if (table) {
			if (line > last_line + 1) gaps.push(count);
			count++;
			is_full ||= !table.add(cells, covered);
		}
		last_line = line;
		return !is_full && (received.is_whole || count < HEAD_ROWS);
	}, job);
	if (!table || count === 0 || (is_workbook(file) && trust === "verified" && count !== file.rows)) throw new Error("not the signed table");
	table.close();
	const are_kept = table.columns.map(({ values }, index) => are_named[index] || values.length > 1);
	if (!are_kept.includes(true)) throw new Error("no columns to show");
	table.keep_columns(are_kept);
	return { table, is_full, gaps, fields: fields.filter((_, index) => are_kept[index]), blank_fields: fields.filter((_, index) => !are_kept[index]) };
}

/**
 * @param {SignedFile} file
 * @param {Table} table
 * @param {Field[]} fields
 * @param {import("./omitted.mjs").Omitted} omitted
 * @param {Job} job
 * @returns {Promise<import("./summary.mjs").Summary[]>}
 */
async function summarise_all(file, table, fields, omitted, job) {
	const summaries = [];
	for (const [index, column] of table.columns.entries()) {
		// A sheet's stored numbers have a decimal point, but its texts may follow any convention.
		const decimal = is_workbook(file) && column.values.some((text) => text.includes(".")) ? "." : file.decimal;
		const summary = await summarise(await leave_out(column, omitted, job), fields[index].type, decimal, job);
		if (summary.spread?.median && omitted.doubtful.includes(index)) Object.assign(summary.spread, { median: "", may_have_total: true });
		summaries.push(summary);
		if (job.is_due()) await job.pause(index / fields.length);
	}
	return summaries;
}

/**
 * Throws a Refusal, or another error if the file cannot be read.
 * @param {SignedFile} file
 * @param {Extent} extent from plan_reading()
 * @param {Job} job
 * @param {(head: Contents) => void} [on_head] receives the first rows of a large table, before its figures are computed
 * @returns {Promise<Contents>}
 */
export async function load_file(file, extent, job, on_head) {
	job.begin(0.3);
	const received = await download(file, extent, job), trust = await verify(file, received);
	if (file.is_attached && trust === "changed") throw new Refusal("replaced");
	if (is_workbook(file) && !received.is_whole) throw extent === WHOLE_FILE ? new Refusal("oversized") : new Error("a larger file");
	job.begin(0.6);
	const plain = { summaries: null, omitted: null, is_too_large: false, trust };
	if (file.header_row === 0) return { ...plain, blank_fields: [], ...await read_lettered(file, received, job) };
	const { table, fields, blank_fields, is_full, gaps } = await read_table(file, received, trust, job);
	const head = { ...plain, table: table.head(HEAD_ROWS), fields, blank_fields, sheet: file.sheet, is_whole: false };
	if (is_full || !received.is_whole) return { ...head, is_too_large: is_full || extent === WHOLE_FILE || extent === HEAD_OF_LARGE_FILE };
	if (table.length * fields.length > INSTANT_CELLS_MAX) on_head?.(head);
	job.begin(0.85);
	const omitted = await find_omitted(table, is_workbook(file) ? "." : file.decimal, gaps, job);
	job.begin(1);
	return { ...head, table, is_whole: true, omitted, summaries: await summarise_all(file, table, fields, omitted, job) };
}
