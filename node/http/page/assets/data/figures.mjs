/* Shows the figures of one column, for both views of the Data section. */
import { label_ends } from "./labels.mjs";
import { drawing, element } from "./markup.mjs";
import { percentage, printable, rounded } from "./text.mjs";

/** @typedef {import("./load.mjs").Contents} Contents */
/** @typedef {import("./markup.mjs").Messages} Messages */
/** @typedef {import("./summary.mjs").Summary} Summary */

const CHART_HEIGHT = 30, BAR_WIDTH = 10, BAR_GAP = 1.5;

export class Figures {
	/**
	 * @param {Contents} contents with figures
	 * @param {number} column
	 * @param {Messages} messages
	 */
	constructor(contents, column, messages) {
		this.summary = /** @type {Summary[]} */ (contents.summaries)[column];
		this.total = contents.table.length - (contents.omitted?.count ?? 0);
		this.labels = label_ends(contents, column);
		this.messages = messages;
	}

	/**
	 * @param {number[]} bars
	 * @returns {Element} a chart in which even one row is visible
	 */
	histogram(bars) {
		const tallest = Math.max(...bars), { texts, locale } = this.messages;
		const path = bars.map((count, index) =>
			`M${BAR_WIDTH * index} ${CHART_HEIGHT}v-${Math.ceil(CHART_HEIGHT * count / tallest)}h${BAR_WIDTH - BAR_GAP}V${CHART_HEIGHT}z`);
		const shape = element("div.shape", drawing(path.join(""), BAR_WIDTH * bars.length - BAR_GAP, CHART_HEIGHT));
		shape.setAttribute("role", "img");
		shape.setAttribute("aria-label", `${texts.bars} ${bars.map((count) => count.toLocaleString(locale)).join("; ")}`);
		return shape;
	}

	/**
	 * @param {string} value
	 * @param {number} count
	 * @returns {HTMLElement} such as "“NA” in 5 rows"
	 */
	occurrences(value, count) {
		return this.messages.phrase("occurs", { value: printable(value), rows: this.messages.rows(count) });
	}

	/** @returns {Element} the histogram, the commonest values, or the reason why neither would help */
	shape() {
		const { spread, commonest, different, doubt } = this.summary;
		if (doubt) return element("div.shape.doubt", element("span.plain", this.messages.phrase(doubt)));
		if (spread && spread.bars.length > 0) return this.histogram(spread.bars);
		if (different === 0) return element("div.shape");
		if (commonest.length === 0) {
			const is_single = spread !== null && spread.least === spread.most;
			return element("div.shape", element("span.plain", this.messages.phrase(is_single ? "oneValue" : "allDifferent")));
		}
		return element("div.shape", element("ul.common", ...commonest.map(([value, count]) => {
			const share = count / this.total;
			const item = element("li", drawing(`M0 0h${(100 * share).toFixed(1)}v1H0z`, 100, 1), element("bdi", printable(value)), " ",
				element("span", percentage(share, this.messages.locale)));
			item.title = String(this.occurrences(value, count).textContent);
			return item;
		})));
	}

	/** @returns {Element} the range, such as "45 (Beans) to 310 (Rice)", or the number of different values */
	values() {
		const { spread, different } = this.summary;
		if (!spread) return this.messages.phrase(different === 1 ? "oneValue" : "values", { number: different });
		const { least, most } = spread;
		if (least === most) return element("bdi", rounded(least));
		const [start, end] = (rounded(least) === rounded(most) ? [least, most] : [rounded(least), rounded(most)]).map((value, index) => {
			if (!this.labels[index]) return value;
			const name = element("bdi.row-name", this.labels[index]);
			name.title = this.labels[index];
			return element("span.named", this.messages.phrase("named", { value, name }));
		});
		return element("span.range", this.messages.phrase("range", { start, end }));
	}

	/**
	 * @param {string} name of a message with {value}
	 * @param {string} value
	 * @returns {Element} the message, whose words are hidden where a table's heading has them
	 */
	labelled(name, value) {
		const made = this.messages.phrase(name, { value });
		for (const part of [...made.childNodes])
			if (part instanceof Text) part.replaceWith(element("span.word", part.data));
		return made;
	}

	/** @returns {Element[]} */
	median() {
		const { spread } = this.summary;
		if (spread?.may_have_total) return [element("span.plain", this.messages.phrase("mayHaveTotal"))];
		return spread?.median ? [this.labelled("median", rounded(spread.median))] : [];
	}

	/** @returns {Element[]} the share of missing values, if there are any */
	missing_share() {
		const { missing } = this.summary;
		return missing > 0 ? [element("b.warn", this.labelled("missing", percentage(missing / this.total, this.messages.locale)))] : [];
	}

	/** @returns {(Element | string)[]} that share, and the number of rows */
	missing() {
		const { missing, mark, spread } = this.summary;
		// In text, a mark such as ":" or "NA" may stand for a missing value, but is not counted as one.
		if (missing === 0) return [element("span.none", this.messages.phrase(spread ? "none" : "filled"))];
		return [...this.missing_share(), " ", element("small", mark ? this.occurrences(mark, missing) : this.messages.rows(missing))];
	}
}
