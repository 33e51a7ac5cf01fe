/* Reads the rows of a worksheet's XML as the scanner does (catalog/reader/workbook/xlsx.c and sheet.c).
 *
 * If A2:B3 is merged, A3 repeats the value of A2, and B2 and B3 are empty.  An error such as #N/A is an empty cell.
 *
 * Invariant: a value that a spreadsheet program would not show is never reported.  Content in a hidden row or column
 * refuses the whole sheet, because figures without it would not describe the file. */
import { read_format, write_cell, write_iso_cell, write_text_cell } from "./cell.mjs";
import { Refusal } from "./job.mjs";
import { COLUMNS_MAX } from "./table.mjs";
import { attributes_of, walk_xml } from "./xml.mjs";

/** @typedef {import("./cell.mjs").Format} Format */
/** @typedef {import("./job.mjs").Job} Job */
/** @typedef {import("./table.mjs").RowHandler} RowHandler */
/** @typedef {{strings: string[], formats: Format[], is_from_1904: boolean}} Book the parts that all sheets share */
/** @typedef {{left: number, right: number, top: number, bottom: number, value: string}} Merge */

const CELL_LENGTH_MAX = 131072; // four times the limit of Excel
const NO_FORMAT = read_format("");

/** @param {string} [text] an attribute */
export function is_true(text) {
	return text === "1" || text === "true";
}

/**
 * @param {string} [reference] such as "B12"
 * @returns {{column: number, line: number} | null} columns count from 0, and lines from 1
 */
function read_place(reference = "") {
	const match = /^\$?([A-Z]{1,4})\$?(\d{1,9})/.exec(reference);
	if (!match) return null;
	let column = 0;
	for (const letter of match[1]) column = 26 * column + letter.charCodeAt(0) - 64;
	return { column: column - 1, line: Number(match[2]) };
}

/** Collects the text of a cell or a shared string, without the hints for its pronunciation. */
export class CellText {
	constructor() {
		this.value = "";
		this.is_open = false;
		this.is_phonetic = false;
	}

	/** @param {string} name */
	begin(name) {
		if (name === "rPh") this.is_phonetic = true;
		this.is_open = name === "v" || (name === "t" && !this.is_phonetic);
	}

	/** @param {string} text */
	add(text) {
		if (this.is_open) this.value += text;
		if (this.value.length > CELL_LENGTH_MAX) throw new Refusal("oversized");
	}

	/** @param {string} name */
	end(name) {
		if (name === "rPh") this.is_phonetic = false;
		this.is_open = false;
	}

	/** @returns {string} the text since the last call, with escapes such as _x000A_ replaced */
	take() {
		const text = this.value;
		this.value = "";
		return text.replace(/\r\n?/g, "\n").replace(/_x([0-9a-fA-F]{4})_/g, (escape, hex) => {
			const code = parseInt(hex, 16);
			if (code === 0 || (code >= 0xd800 && code <= 0xdfff)) return escape;
			return code >= 32 || code === 9 || code === 10 ? String.fromCharCode(code) : "";
		});
	}
}

class Merges {
	/** @param {Merge[]} all */
	constructor(all) {
		this.waiting = all.sort((a, b) => b.top - a.top);
		/** @type {(Merge | undefined)[]} the latest one in each column */
		this.latest = [];
	}

	/**
	 * @param {string[]} cells of the next row with content; they are changed
	 * @param {number} line
	 * @returns {number[]} the covered columns, as for a RowHandler
	 */
	apply(cells, line) {
		/** @type {number[]} */
		const covered = [];
		for (let merge; (merge = this.waiting.at(-1)) && merge.top <= line; this.waiting.pop())
			for (let column = merge.left; merge.bottom >= line && column <= merge.right; column++) {
				if ((this.latest[column]?.bottom ?? 0) >= line) throw new Error("merged cells overlap");
				this.latest[column] = merge;
			}
		this.latest.forEach((merge, column) => {
			if (!merge || merge.bottom < line) return;
			if (column === merge.left && merge.top === line) merge.value = cells[column] ?? "";
			else if (merge.value.trim() !== "") covered.push(column);
			cells[column] = column === merge.left ? merge.value : "";
		});
		return covered;
	}
}

/**
 * @param {string} xml of a sheet, which lists its merged cells after its rows
 * @param {Job} job
 * @returns {Promise<Merges>}
 */
async function read_merges(xml, job) {
	/** @type {Merge[]} */
	const all = [];
	await walk_xml(xml.slice(Math.max(0, xml.lastIndexOf("sheetData>"))), {
		begin(name, attributes) {
			if (name !== "mergeCell") return;
			const [first, last] = (attributes_of(attributes).get("ref") ?? "").split(":", 2).map(read_place);
			if (first && last)
				all.push({ left: first.column, right: Math.min(last.column, COLUMNS_MAX - 1), top: first.line, bottom: last.line, value: "" });
		},
	}, job);
	return new Merges(all);
}

/** A Visitor of xml.mjs. */
class SheetReader {
	/**
	 * @param {Book} book
	 * @param {Merges} merges
	 * @param {RowHandler} on_row
	 */
	constructor(book, merges, on_row) {
		this.book = book;
		this.merges = merges;
		this.on_row = on_row;
		this.hidden_columns = new Uint8Array(COLUMNS_MAX);
		this.last_line = 0; // of the last row with content
		this.place = { column: -1, line: 0 }; // of the last cell
		// The open row and cell.
		this.line = 0;
		this.is_hidden = false;
		/** @type {string[]} */
		this.cells = [];
		this.column = -1;
		this.type = "";
		this.format = NO_FORMAT;
		this.content = new CellText();
	}

	/**
	 * @param {string} name
	 * @param {string} attributes
	 */
	begin(name, attributes) {
		this.content.begin(name);
		if (name !== "c" && name !== "row" && name !== "col") return;
		const found = attributes_of(attributes);
		if (name === "c") {
			this.move_to(read_place(found.get("r")) ?? { column: this.column + 1, line: this.line });
			this.type = found.get("t") ?? "n";
			this.format = this.book.formats[Number(found.get("s") ?? 0)] ?? NO_FORMAT;
			this.content.value = "";
			return;
		}
		const is_hidden = is_true(found.get("hidden")) || parseFloat(found.get(name === "row" ? "ht" : "width") ?? "") === 0;
		if (name === "row") {
			this.line = Number(found.get("r")) || this.line + 1;
			this.is_hidden = is_hidden;
			this.column = -1;
		} else if (is_hidden) {
			this.hidden_columns.fill(1, Number(found.get("min")) - 1, Number(found.get("max") ?? found.get("min")));
		}
	}

	/**
	 * A row ends at the first cell of another, because some programs repeat a row's element.
	 * @param {{column: number, line: number}} place
	 */
	move_to(place) {
		if (place.line !== this.place.line || (this.column < 0 && place.column <= this.place.column)) this.end_row();
		this.place = place;
		this.line = place.line;
		this.column = place.column;
	}

	/** @param {string} text */
	text(text) {
		this.content.add(text);
	}

	/** @param {string} name */
	end(name) {
		this.content.end(name);
		if (name === "c") this.end_cell();
	}

	/**
	 * @param {string} stored not empty
	 * @returns {string} the text of the open cell
	 */
	display(stored) {
		switch (this.type) {
		case "s": return write_text_cell(this.book.strings[parseInt(stored, 10)] ?? "", this.format);
		case "n": return write_cell(stored, this.format, this.book.is_from_1904);
		case "b": return write_text_cell(/^[1t]/.test(stored) ? "true" : "false", this.format);
		case "d": return write_iso_cell(stored, this.format);
		case "e": return "";
		default: return write_text_cell(stored, this.format);
		}
	}

	end_cell() {
		const text = this.content.value === "" ? "" : this.display(this.content.take());
		if (text === "") return;
		if (this.column >= COLUMNS_MAX) throw new Refusal("oversized");
		if (this.is_hidden || this.hidden_columns[this.column]) throw new Refusal("concealed");
		this.cells[this.column] = text;
	}

	end_row() {
		const { cells } = this;
		if (cells.length === 0) return;
		if (this.place.line <= this.last_line) throw new Error("rows out of order");
		this.cells = [];
		this.last_line = this.place.line;
		const covered = this.merges.apply(cells, this.last_line);
		if (cells.some(Boolean)) this.on_row(cells, this.last_line, covered);
	}
}

/**
 * Read all rows, even if on_row wants no more, because a later one may be hidden.
 * @param {string} xml
 * @param {Book} book
 * @param {RowHandler} on_row
 * @param {Job} job
 * @returns {Promise<boolean>} whether the sheet has content
 */
export async function read_sheet(xml, book, on_row, job) {
	const reader = new SheetReader(book, await read_merges(xml, job), on_row);
	await walk_xml(xml, reader, job);
	reader.end_row();
	return reader.last_line > 0;
}
