/* Finds the rows of totals in a table, which the figures leave out.
 *
 * Below "North, 110" and "South, 150", the row "Total, 260" is one, and so is "Total Kenya, 260".  Among "Total rainfall, 9"
 * and "Total sunshine, 4", the word is part of the data.  Only a table that begins or ends with a total is searched for
 * further ones, such as "Sub-total" and "North total".
 *
 * Without such a word, the first or last row is a total if it is the sum of the others, and chance cannot explain that.
 * "Kenya, 29940" below 28271, 42 and 1627 is one, but 6 below 1, 2 and 3 is not. */

/** @typedef {import("./table.mjs").Column} Column */
/** @typedef {import("./table.mjs").Table} Table */
/** @typedef {{row: number, label: string}} Total */
/** @typedef {Column & {places: Float64Array, sum: number}} Numbers a column of numbers; see Axis */

const LABEL_LENGTH_MAX = 60, FOOTNOTES_MAX = 30;
const PARTS_MIN = 3, ODDS_MIN = 10000;
const SUM_ERROR = 1e-12, STEP_ERROR = 1e-9; // of floating point, relative to the total

/**
 * @param {string} text
 * @returns {string} its words in lower case and without accents; Chinese and Korean lose their spaces, as in "合 计"
 */
function words_of(text) {
	return text.toLowerCase().normalize("NFKD").replace(/[\u0300-\u036f]/g, "").normalize().replace(/[^\p{L}\p{M}]+/gu, " ").trim()
		.replace(/(?<=[\p{sc=Han}\p{sc=Hangul}]) /gu, "");
}

// The list "totals" of catalog/data/cells.txt, in all languages.
const TOTAL_WORDS = (
	"المجموع|الإجمالي|общо|celkem|i alt|gesamt|summe|gesamtsumme|insgesamt|σύνολο|total|totals|grand total|" +
	"sum|subtotal|total general|totales|suma|kokku|جمع|جمع کل|yhteensä|totaux|total général|somme|סה כ|סך הכל|" +
	"ukupno|összesen|mindösszesen|jumlah|juml|totale|totali|somma|合計|計|합계|총계|계|iš viso|kopā|totaal|totalt|" +
	"razem|ogółem|łącznie|total geral|totais|soma|итого|всего|spolu|skupaj|укупно|jumla|รวม|รวมทั้งหมด|" +
	"toplam|genel toplam|всього|усього|разом|tổng|tổng cộng|合计|总计|總計|总数").split("|").map(words_of);
const TOTAL_AT_END = new RegExp(String.raw`^(?:${TOTAL_WORDS.join("|")}) | (?:${TOTAL_WORDS.join("|")})$|[合总總][计計]$`);

/**
 * @param {string} text
 * @returns {boolean} whether its first or last word is one for a total
 */
function mentions_total(text) {
	return text.length <= LABEL_LENGTH_MAX && TOTAL_AT_END.test(words_of(text));
}

/**
 * @param {string} text
 * @returns {boolean} whether it is only a word for a total
 */
function is_total(text) {
	return text.length <= LABEL_LENGTH_MAX && TOTAL_WORDS.includes(words_of(text).replace(/^sub /, "sub"));
}

/**
 * @param {Table} table
 * @param {number} row the first or the last
 * @returns {number} the column that calls the row a total, or -1
 */
function find_label(table, row) {
	const cells = table.row(row), first_text = cells.findIndex((text) => /\p{L}/u.test(text));
	if (!cells.some((text) => /\d/.test(text))) return -1;
	return cells.findIndex((text, index) => {
		const { values, counts, ids } = table.columns[index];
		if (counts[ids[row]] === table.length) return false;
		return is_total(text) || (index === first_text && mentions_total(text) &&
			(values.some(is_total) || !values.some((other) => other !== text && mentions_total(other))));
	});
}

/**
 * @param {Table} table
 * @returns {number} the last row, except for notes in a single cell
 */
function find_last(table) {
	let last = table.length - 1;
	while (last > 0 && table.length - last <= FOOTNOTES_MAX && table.columns.length > 1 && table.row(last).filter(Boolean).length < 2) last--;
	return last;
}

/**
 * @param {Table} table
 * @returns {Total[]} the rows with a word for a total; never all rows
 */
export function find_totals(table) {
	const last = find_last(table), labelling = [0, last].map((row) => find_label(table, row));
	if (labelling.every((index) => index < 0)) return [];
	/** @type {Map<number, Total>} */
	const totals = new Map();
	for (const [index, { values, counts, ids }] of table.columns.entries()) {
		const are_labels = values.map((text, id) =>
			counts[id] <= last && /\p{L}/u.test(text) && (is_total(text) || (labelling.includes(index) && mentions_total(text))));
		for (let row = 0; row <= last; row++)
			if (are_labels[ids[row]] && !totals.has(row)) totals.set(row, { row, label: values[ids[row]] });
	}
	return totals.size > last ? [] : [...totals.values()];
}

/**
 * @param {Numbers} column
 * @param {number[]} rows the total, and any other row that is not one of its parts
 * @returns {number} the odds against an accidental sum: the total in steps of the parts' greatest common divisor.  They are 6
 *   for 100, 200 and 300, and 1 if there are too few parts, or if one is as large as the total.
 */
function find_odds({ places, counts, ids }, rows) {
	const total = Math.abs(places[ids[rows[0]]]), others = rows.map((row) => ids[row]);
	let step = total, parts = 0;
	for (let id = 1; id < places.length; id++) {
		const count = others.includes(id) ? counts[id] - others.filter((other) => other === id).length : counts[id];
		let rest = Math.abs(places[id]);
		if (count === 0 || !rest) continue;
		if (rest >= total) return 1;
		parts += count;
		while (rest > total * STEP_ERROR) [step, rest] = [rest, step % rest];
	}
	return parts < PARTS_MIN ? 1 : Math.round(total / step);
}

/**
 * @param {Numbers[]} columns
 * @param {number[]} rows as for find_odds()
 * @returns {boolean} whether one column proves the sum, or most columns together.  Zeros prove nothing.
 */
function is_sum(columns, rows) {
	const filled = columns.filter(({ places, ids }) => places[ids[rows[0]]]);
	const odds = filled.filter(({ places, ids, sum }) => {
		const [total, other] = rows.map((row) => places[ids[row]]);
		return Math.abs(sum - (other || 0) - 2 * total) <= Math.abs(total) * SUM_ERROR;
	}).map((column) => find_odds(column, rows));
	// Proportional columns, such as a count and its share, have equal odds and count once.
	return odds.some((each) => each >= ODDS_MIN * filled.length) ||
		(2 * odds.length > filled.length && [...new Set(odds)].reduce((product, each) => product * each) >= ODDS_MIN);
}

/**
 * @param {Table} table
 * @param {import("./summary.mjs").Summary[]} summaries of all rows
 * @returns {Total[]} the first or last row, if it is the sum of the others.  The row at the other end may be missing from
 *   the sum, because it may number the columns or repeat the total.
 */
export function find_sums(table, summaries) {
	const columns = summaries.flatMap(({ type, spread }, index) => {
		if (!spread || type === "date" || type === "datetime") return [];
		const column = table.columns[index], { places } = spread;
		return { ...column, places, sum: places.reduce((sum, place, id) => sum + (place || 0) * column.counts[id], 0) };
	});
	let last = find_last(table);
	// Unlike a note, a total without a label has a number in its single cell.
	for (let row = last + 1; row < table.length; row++) if (columns.some(({ places, ids }) => places[ids[row]])) last = row;
	return [[0, last], [last, 0]].filter((ends) => is_sum(columns, [ends[0]]) || is_sum(columns, ends)).map(([row]) => {
		const cells = table.row(row).filter(Boolean);
		return { row, label: cells.find((text) => /\p{L}/u.test(text)) ?? cells[0] };
	});
}

/**
 * @param {Column} column
 * @param {Total[]} totals
 * @returns {Column} for summarise(): these rows are not counted, and a value that only they have is empty
 */
export function leave_out(column, totals) {
	if (totals.length === 0) return column;
	const { ids } = column, values = [...column.values], counts = [...column.counts];
	for (const { row } of totals) if (--counts[ids[row]] === 0) values[ids[row]] = "";
	return { values, counts, ids };
}
