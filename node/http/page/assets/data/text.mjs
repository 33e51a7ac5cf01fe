/* Prepares a file's values and figures for display. */

const SHOWN_LENGTH_MAX = 200;

/**
 * Shorten a value, and replace the characters that are invisible or reverse the text after them.
 * @param {string} value
 * @param {number} length_max in characters
 * @returns {string}
 */
export function shortened(value, length_max) {
	const start = value.slice(0, 2 * length_max + 1);
	const characters = [...start.replace(/\s+/g, " ").replace(/[\p{Cc}\u202d\u202e]/gu, "\ufffd")];
	const is_cut = characters.length > length_max || start.length < value.length;
	return characters.slice(0, length_max).join("") + (is_cut ? "\u2026" : "");
}

/**
 * @param {string} value
 * @returns {string} as from shortened(), with the length of a cell
 */
export function printable(value) {
	return shortened(value, SHOWN_LENGTH_MAX);
}

/**
 * Round a figure if it has nine or more decimals: "0,32299999999999995" becomes "0,323".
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
 * Write a share as a percentage, with enough decimals that only none looks like 0%, and only all like 100%.
 * @param {number} share from 0 to 1
 * @param {string} locale
 * @returns {string}
 */
export function percentage(share, locale) {
	const margin = Math.min(share, 1 - share);
	const maximumFractionDigits = margin === 0 || margin >= 0.1 ? 0 : Math.max(1, Math.ceil(-Math.log10(100 * margin)));
	return share.toLocaleString(locale, { style: "percent", maximumFractionDigits });
}
