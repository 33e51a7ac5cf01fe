/* Finds a sheet in an .xlsx file, with the strings and number formats that its cells refer to. */
import { built_in_format, read_format } from "./cell.mjs";
import { Refusal } from "./job.mjs";
import { CellText, is_true, read_sheet } from "./sheet.mjs";
import { attributes_of, walk_xml } from "./xml.mjs";
import { Archive } from "./zip.mjs";

/** @typedef {import("./cell.mjs").Format} Format */
/** @typedef {import("./job.mjs").Job} Job */
/** @typedef {{id: string, type: string, path: string}} Link */

/**
 * @param {string} xml
 * @param {string} wanted the name of the elements
 * @param {Job} job
 * @returns {Promise<Map<string, string>[]>} the attributes of each
 */
async function find_elements(xml, wanted, job) {
	/** @type {Map<string, string>[]} */
	const found = [];
	await walk_xml(xml, { begin: (name, attributes) => name === wanted && found.push(attributes_of(attributes)) }, job);
	return found;
}

/**
 * @param {Archive} archive
 * @param {string} part a path in the archive; empty for the archive itself
 * @param {Job} job
 * @returns {Promise<Link[]>} the links to other parts
 */
async function read_links(archive, part, job) {
	const folder = part.slice(0, part.lastIndexOf("/") + 1);
	const xml = await archive.text(`${folder}_rels/${part.slice(folder.length)}.rels`, job);
	return (await find_elements(xml, "Relationship", job)).map((link) => {
		const target = link.get("Target") ?? "", steps = [];
		for (const step of (target.startsWith("/") ? target : folder + target).split("/")) {
			if (step === "..") steps.pop();
			else if (step !== "" && step !== ".") steps.push(step);
		}
		return { id: link.get("Id") ?? "", type: link.get("Type") ?? "", path: steps.join("/") };
	});
}

/**
 * @param {Link[]} links
 * @param {string} type
 * @returns {string} empty if there is no such link
 */
function path_of(links, type) {
	return links.find((link) => link.type.endsWith(`/${type}`))?.path ?? "";
}

/**
 * @param {string} xml
 * @param {Job} job
 * @returns {Promise<string[]>}
 */
async function read_strings(xml, job) {
	/** @type {string[]} */
	const strings = [], content = new CellText();
	await walk_xml(xml, {
		begin: (name) => content.begin(name),
		text: (text) => content.add(text),
		end(name) {
			content.end(name);
			if (name === "si") strings.push(content.take());
		},
	}, job);
	return strings;
}

/**
 * @param {string} xml
 * @param {Job} job
 * @returns {Promise<Format[]>} the format of each style that cells can name
 */
async function read_formats(xml, job) {
	/** @type {Map<number, Format>} */
	const known = new Map();
	/** @type {Format[]} */
	const formats = [];
	let is_for_cells = false, fonts = 0, charset = 0;
	await walk_xml(xml, {
		begin(name, attributes) {
			if (name === "font") fonts++;
			if (name === "charset" && fonts === 1) charset = Number(attributes_of(attributes).get("val"));
			if (name === "cellXfs") is_for_cells = true;
			if (name !== "numFmt" && !(name === "xf" && is_for_cells)) return;
			const found = attributes_of(attributes), number = Number(found.get("numFmtId") ?? 0);
			const format = name === "xf" ? known.get(number) ?? built_in_format(number, charset) : read_format(found.get("formatCode") ?? "");
			known.set(number, format);
			if (name === "xf") formats.push(format);
		},
		end(name) {
			if (name === "cellXfs") is_for_cells = false;
		},
	}, job);
	return formats;
}

/**
 * Throws an error if the workbook is damaged or lacks the sheet, and a Refusal if it is too large or hides content.
 * @param {Uint8Array<ArrayBuffer>} bytes
 * @param {string} sheet_name empty for the first visible sheet with content
 * @param {import("./table.mjs").RowHandler} on_row
 * @param {Job} job
 * @returns {Promise<string>} the name of the sheet
 */
export async function read_workbook(bytes, sheet_name, on_row, job) {
	const archive = new Archive(bytes), main = path_of(await read_links(archive, "", job), "officeDocument");
	const xml = await archive.text(main, job), links = await read_links(archive, main, job);
	const is_visible = (/** @type {Map<string, string>} */ sheet) => (sheet.get("state") ?? "visible") === "visible";
	const sheets = (await find_elements(xml, "sheet", job)).filter((one) => sheet_name ? one.get("name") === sheet_name : is_visible(one));
	if (!sheets.every(is_visible)) throw new Refusal("concealed");
	const book = {
		is_from_1904: (await find_elements(xml, "workbookPr", job)).some((one) => is_true(one.get("date1904"))),
		strings: await read_strings(await archive.text(path_of(links, "sharedStrings"), job), job),
		formats: await read_formats(await archive.text(path_of(links, "styles"), job), job),
	};
	for (const sheet of sheets) {
		const link = links.find((one) => one.id === sheet.get("id"));
		if (!link) break;
		if (await read_sheet(await archive.text(link.path, job), book, on_row, job) || sheet_name) return sheet.get("name") ?? "";
	}
	throw new Error("no such sheet");
}
