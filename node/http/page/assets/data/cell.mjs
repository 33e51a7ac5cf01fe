/* Writes the number in a workbook's cell as the scanner does (catalog/reader/workbook/cell.c).
 *
 * 45292 with the format "yyyy/m/d" is "2024-01-01", 7 with "000" is "007", and 0.125 with "0%" is "12.5%".  A format
 * adds zeros, but never rounds. */

/**
 * @typedef {object} Format
 * @property {Set<string>} parts of a date: "year", "month", "day" and "clock"
 * @property {boolean} is_percent
 * @property {boolean} is_invisible whether the cell looks empty, whatever its value
 * @property {number} whole_digits the least number of digits before the point
 * @property {number} decimals and after it
 */

const DAY_S = 86400, DAYS_TO_1970 = 25569, DAYS_TO_1904 = 1462, DAYS_TO_10000 = 2958466, CODE_LENGTH_MAX = 1023;
// Text that stands for itself, a half of the day, an exponent, a run of one letter, or any other character.
const FORMAT_TOKEN = /"[^"]*"?|\[[^\]]*\]?|[\\_*].?|am\/pm|a\/p|e[-+]|([ymdhse])\1*|./gs;

/** @type {[number, number, string][]} the ranges of format numbers that need no definition */
const STANDARD_FORMATS = [
	[1, 1, "0"], [2, 2, "0.00"], [3, 3, "#,##0"], [4, 4, "#,##0.00"], [9, 9, "0%"], [10, 10, "0.00%"],
	[14, 16, "d/m/yyyy"], [17, 17, "mmm-yy"], [18, 21, "h:mm:ss"], [22, 22, "d/m/yyyy h:mm"], [27, 31, "yyyy/m/d"],
	[32, 35, "h:mm:ss"], [36, 36, "yyyy/m/d"], [37, 38, "#,##0"], [39, 40, "#,##0.00"], [45, 45, "mm:ss"],
	[47, 47, "mm:ss"], [50, 58, "yyyy/m/d"],
];

/**
 * @param {string[]} letters one for each run in a format, such as "y", "m" and "d"
 * @returns {Set<string>}
 */
function date_parts(letters) {
	return new Set(letters.map((letter, index) => {
		if (letter === "m") return letters[index - 1] === "h" || letters[index + 1] === "s" ? "clock" : "month";
		return letter === "d" ? "day" : letter === "y" || letter === "e" ? "year" : "clock";
	}));
}

/**
 * @param {string} code such as "#,##0.00"; only the section for positive numbers counts
 * @returns {Format}
 */
export function read_format(code) {
	const is_invisible = /^("")?(;("")?){2,3}$/.test(code);
	const format = { parts: new Set(), is_percent: false, is_invisible, whole_digits: 0, decimals: 0 };
	if (code.length > CODE_LENGTH_MAX || /^(general|standard)/i.test(code)) return format;
	/** @type {string[]} */
	const all = code.toLowerCase().match(FORMAT_TOKEN) ?? [];
	const tokens = all.includes(";") ? all.slice(0, all.indexOf(";")) : all;
	// A duration such as [h]:mm, and a number with an exponent, stay the numbers that they are.
	if (tokens.some((token) => /^(\[[hms]+\]|e[-+])$/.test(token))) return format;
	let has_digit = false, is_after_point = false;
	for (const token of tokens) {
		has_digit ||= token === "0" || token === "#" || token === "?";
		is_after_point ||= token === "." && has_digit;
		format.is_percent ||= token === "%";
		if (token === "0" && is_after_point) format.decimals = Math.min(format.decimals + 1, 15);
		else if (token === "0") format.whole_digits = Math.min(format.whole_digits + 1, 20);
	}
	format.parts = date_parts(tokens.map((token) => token[0]).filter((letter) => "ymdhse".includes(letter)));
	return format;
}

/**
 * @param {number} number
 * @returns {Format}
 */
export function standard_format(number) {
	return read_format(STANDARD_FORMATS.find(([from, to]) => number >= from && number <= to)?.[2] ?? "");
}

/**
 * @param {number} serial
 * @param {Set<string>} parts
 * @param {boolean} is_from_1904
 * @returns {string} empty if there is no such date
 */
function write_date(serial, parts, is_from_1904) {
	// Spreadsheets count 29 February 1900, which did not exist.
	const days = serial + (is_from_1904 ? DAYS_TO_1904 : serial < 60 ? 1 : 0);
	if (serial < 0 || days >= DAYS_TO_10000) return "";
	const seconds = Math.round(days * DAY_S) - DAYS_TO_1970 * DAY_S, text = new Date(1000 * seconds).toISOString();
	if (parts.has("clock") && parts.size === 1) return text.slice(11, 19);
	if (parts.has("clock") && seconds % DAY_S !== 0) return text.slice(0, 19);
	return text.slice(0, parts.has("day") || !parts.has("year") ? 10 : parts.has("month") ? 7 : 4);
}

/**
 * @param {number} value not negative
 * @returns {string} a whole number in full, and any other as by printf("%.15g")
 */
function write_digits(value) {
	if (Number.isInteger(value) && value < 1e18) return value.toFixed(0);
	const rounded = Number(value.toPrecision(15));
	return rounded >= 1e-4 && rounded < 1e15 ? String(rounded) : rounded.toExponential().replace(/e([-+])(\d)$/, "e$10$2");
}

/**
 * @param {string} text the number, as the file stores it
 * @param {Format} format
 * @param {boolean} is_from_1904 whether the workbook counts days from that year
 * @returns {string}
 */
export function write_cell(text, format, is_from_1904) {
	const value = text.trim() === "" ? NaN : Number(text);
	if (!Number.isFinite(value)) return text;
	const date = format.parts.size > 0 ? write_date(value, format.parts, is_from_1904) : "";
	if (date !== "") return date;
	let digits = write_digits(Math.abs(format.is_percent ? 100 * value : value));
	if (!digits.includes("e")) {
		const [whole, fraction = ""] = digits.split("."), decimals = fraction.padEnd(format.decimals, "0");
		digits = whole.padStart(format.whole_digits, "0") + (decimals === "" ? "" : `.${decimals}`);
	}
	return (value < 0 ? "-" : "") + digits + (format.is_percent ? "%" : "");
}
