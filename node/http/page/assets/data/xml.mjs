/* Walks through the XML of a workbook, in linear time and without building a tree.
 *
 * `<x:c r="A1">7</x:c>` gives begin("c", ' r="A1"'), text("7") and end("c").  Namespaces are ignored.  A document type
 * is an error, so only the five standard entities exist. */

/** @typedef {import("./job.mjs").Job} Job */

/**
 * @typedef {object} Visitor
 * @property {(name: string, attributes: string) => void} begin see attributes_of()
 * @property {(text: string) => void} [text]
 * @property {(name: string) => void} [end]
 */

const TOKEN_LENGTH_MAX = 1e6, TAGS_PER_LOOK = 64;
const TAG = /<(\/?)(?:[\w.-]{1,99}:)?([^\s<>/:!?]{1,99})(?=[\s/>])([^>"']*(?:(?:"[^"]*"|'[^']*')[^>"']*){0,999})>/y;
const ATTRIBUTE = /\s+(?:([\w.-]+):)?([\w.-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/y;
const ENTITIES = new Map([["amp", "&"], ["lt", "<"], ["gt", ">"], ["quot", '"'], ["apos", "'"]]);
const SECTIONS = [["<![CDATA[", "]]>"], ["<!--", "-->"], ["<?", "?>"]];

/**
 * @param {string} text
 * @returns {string}
 */
function replace_entities(text) {
	if (text.length > TOKEN_LENGTH_MAX) throw new Error("a text is too long");
	if (!text.includes("&")) return text;
	return text.replace(/&(#x|#)?(\w{1,8});/g, (whole, mark, name) =>
		mark ? String.fromCodePoint(parseInt(name, mark === "#x" ? 16 : 10)) : ENTITIES.get(name) ?? whole);
}

/**
 * @param {string} text the second argument of Visitor.begin
 * @returns {Map<string, string>}
 */
export function attributes_of(text) {
	const found = new Map();
	ATTRIBUTE.lastIndex = 0;
	for (let match; (match = ATTRIBUTE.exec(text));)
		if (match[1] !== "xmlns") found.set(match[2], replace_entities(match[3] ?? match[4]));
	return found;
}

/**
 * Pass over a comment or an instruction, or report a CDATA section.
 * @param {string} xml
 * @param {number} at
 * @param {Visitor} visitor
 * @returns {number} the position after it
 */
function take_section(xml, at, visitor) {
	const section = SECTIONS.find(([opening]) => xml.startsWith(opening, at));
	const end = section ? xml.indexOf(section[1], at + section[0].length) : -1;
	if (!section || end < 0) throw new Error("invalid XML");
	if (section === SECTIONS[0]) visitor.text?.(xml.slice(at + section[0].length, end));
	return end + section[1].length;
}

/**
 * @param {string} xml
 * @param {Visitor} visitor
 * @param {Job} job
 */
export async function walk_xml(xml, visitor, job) {
	for (let at = 0, count = 1, start; (start = xml.indexOf("<", at)) >= 0; count++) {
		if (start > at) visitor.text?.(replace_entities(xml.slice(at, start)));
		TAG.lastIndex = start;
		const tag = TAG.exec(xml);
		if (tag) {
			const [whole, slash, name, attributes] = tag;
			if (!slash) visitor.begin(name, attributes);
			if (slash || attributes.endsWith("/")) visitor.end?.(name);
			at = start + whole.length;
		} else {
			at = take_section(xml, start, visitor);
		}
		if (count % TAGS_PER_LOOK === 0 && job.is_due()) await job.pause(at / xml.length);
	}
}
