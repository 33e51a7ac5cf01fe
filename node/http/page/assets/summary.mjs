/* Summarises one column of a table.
 *
 * The cells "1,5", "", "n/a" and "4" of a number with a decimal comma have the range "1,5" to "4", one empty cell and
 * one misfit.  Only the signed type makes a column numeric, so "007" in a text column stays a code.
 *
 * No cell is dropped: in a summary with a range, the bars, the misfits and the empty cells add up to all cells. */

/**
 * @typedef {{least: string, most: string, bars: number[], misfits: number}} Spread the ends are as in the file
 * @typedef {{different: number, commonest: [string, number][]}} Tally commonest is empty if no value is common
 * @typedef {{empty: number} & (Spread | Tally)} Summary
 */

const BARS = 10, SINGLE_BARS_MAX = 31, DAY_MS = 86400000, TYPED_LENGTH_MAX = 64, COMMON_SHARE = 0.1;
const NUMBER = /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i;
const MOMENT = /^(\d{4}-\d\d-(\d\d))(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[-+]\d\d:\d\d)?)?$/;

/**
 * @param {string} text
 * @param {string} type
 * @param {string} decimal
 * @returns {number | bigint} the value's position on its axis; not finite if it does not fit the type
 */
function measure(text, type, decimal) {
	if (text.length > TYPED_LENGTH_MAX) return NaN;
	if (type === "integer") return /^[-+]?\d+$/.test(text) ? BigInt(text) : NaN;
	if (type === "number") {
		// Beside decimal commas, "1.200" is not 1.2.
		const plain = decimal !== "," ? text : text.includes(".") ? "" : text.replace(",", ".");
		return NUMBER.test(plain) ? Number(plain) : NaN;
	}
	const parts = (type === "date" || type === "datetime") && MOMENT.exec(text);
	if (!parts) return NaN;
	const [, date, day, time = "00:00", zone = "Z"] = parts;
	// Browsers read 30 February as a day in March.
	return new Date(date).getUTCDate() === Number(day) ? Date.parse(`${date}T${time}${zone}`) : NaN;
}

/**
 * @param {string[]} values
 * @param {string} type
 * @param {string} decimal
 * @returns {Spread | null} null if no value fits the type
 */
function spread(values, type, decimal) {
	const points = values.map((text) => ({ text, at: measure(text, type, decimal) }))
		.filter(({ at }) => Number.isFinite(Number(at)));
	if (points.length === 0) return null;
	const least = points.reduce((a, b) => b.at < a.at ? b : a), most = points.reduce((a, b) => b.at > a.at ? b : a);
	const start = Number(least.at), span = Number(most.at) - start;
	// Ten bars would show false peaks in twelve months, so a few whole numbers or days get one bar each.
	const steps = type === "date" ? Math.ceil(span / DAY_MS) : type === "integer" || span === 0 ? span : Infinity;
	const count = steps < SINGLE_BARS_MAX ? steps + 1 : BARS;
	const bars = new Array(count).fill(0);
	for (const { at } of points) {
		let bar = count - 1;
		while (bar > 0 && Number(at) < start + bar * (span / count)) bar--;
		bars[bar]++;
	}
	return { least: least.text, most: most.text, bars, misfits: values.length - points.length };
}

/**
 * @param {string[]} values
 * @returns {Tally} of equally common values, the earlier one comes first
 */
function tally(values) {
	/** @type {Map<string, number>} */
	const counts = new Map();
	for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
	const commonest = [...counts].sort((a, b) => b[1] - a[1]).slice(0, 2);
	const is_telling = counts.size <= 2 || commonest[0][1] >= Math.max(2, COMMON_SHARE * values.length);
	return { different: counts.size, commonest: is_telling ? commonest : [] };
}

/**
 * A column in which no value fits the type, such as dates in a local format, is summarised as text.
 * @param {string[]} cells
 * @param {string} [type] of Frictionless Table Schema
 * @param {string} [decimal] the decimal mark
 * @returns {Summary}
 */
export function summarise(cells, type = "string", decimal = ".") {
	const values = cells.map((cell) => cell.trim()).filter(Boolean);
	return { empty: cells.length - values.length, ...spread(values, type, decimal) ?? tally(values) };
}

/**
 * Round the end of a range if it has nine or more decimals: "0,32299999999999995" becomes "0,323".
 * @param {string} text
 * @returns {string}
 */
export function rounded(text) {
	const [, whole, mark] = /^[-+]?(\d{1,12})([.,])\d{9,}$/.exec(text) ?? [];
	if (!mark) return text;
	const format = { useGrouping: false, maximumSignificantDigits: whole.length + 4 };
	return Number(text.replace(mark, ".")).toLocaleString("en", format).replace(".", mark);
}

/**
 * Write a share as a percentage, with decimals if it would otherwise look like none or all.
 * @param {number} share from 0 to 1
 * @param {string} locale
 * @returns {string}
 */
export function percentage(share, locale) {
	const margin = Math.min(share, 1 - share);
	return share.toLocaleString(locale, { style: "percent", maximumFractionDigits: margin < 0.001 ? 2 : margin < 0.01 ? 1 : 0 });
}
