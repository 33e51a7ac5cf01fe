/* The view Rows: one page of a table, under headings that sort the whole file. */
import { Figures } from "./figures.mjs";
import { Job } from "./job.mjs";
import { element } from "./markup.mjs";
import { sort_rows } from "./order.mjs";
import { printable } from "./text.mjs";

/** @typedef {import("./load.mjs").Contents} Contents */
/** @typedef {import("./markup.mjs").Messages} Messages */
/** @typedef {{column: number, direction: 1 | -1, rows: Uint32Array}} Order */

const OPENING_ROWS = 10, PAGE_ROWS = 100, PAGE_CELLS_MAX = 6000, TITLED_LENGTH = 24;

export class RowsView {
	/**
	 * @param {HTMLElement} place the element .view-rows of data-file.html
	 * @param {Messages} messages
	 * @param {Contents} contents
	 * @param {string[]} descriptions one for each column
	 */
	constructor(place, messages, contents, descriptions) {
		const part = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (place.querySelector(selector));
		const { fields, summaries } = contents;
		this.messages = messages;
		this.contents = contents;
		this.scroller = part(".scroll");
		this.status = part("[role=status]");
		this.back = part("[data-back]");
		this.more = part("[data-more]");
		this.start = 0;
		this.full_page_rows = Math.min(PAGE_ROWS, Math.floor(PAGE_CELLS_MAX / fields.length));
		// The reader may have asked for more rows before the figures arrived.
		this.page_rows = this.scroller.classList.contains("paged") ? this.full_page_rows : OPENING_ROWS;
		/** @type {Order | null} */
		this.order = null;
		/** @type {Job | null} */
		this.sorting = null;
		this.are_numbers = fields.map((field, index) => /^(integer|number)$/.test((summaries?.[index] ?? field).type));
		this.headings = fields.map((field, index) => this.heading(field.name, descriptions[index], index));
		this.figures = (summaries ?? []).map((_, column) => {
			const figures = new Figures(contents, column, messages);
			return element("td", figures.shape(), figures.values(), " ", ...figures.missing_share());
		});
		this.body = element("tbody");
		this.scroller.replaceChildren(element("table.sheet",
			element("thead", element("tr", ...this.headings), ...summaries ? [element("tr.figures", ...this.figures)] : []), this.body));
		this.back.onclick = () => this.turn(-1);
		this.more.onclick = () => this.turn(1);
		this.draw();
	}

	/**
	 * @param {string} name
	 * @param {string} description
	 * @param {number} column
	 * @returns {HTMLElement}
	 */
	heading(name, description, column) {
		const label = element("code", printable(name)), cell = element("th", label);
		label.translate = false;
		cell.setAttribute("scope", "col");
		if (description || name.length > TITLED_LENGTH) cell.title = description || printable(name);
		// Sorting only the first rows would mislead.
		if (this.contents.summaries) cell.appendChild(element("button", label)).onclick = () => this.sort(column);
		return cell;
	}

	/** @returns {boolean} whether all columns are visible without scrolling; the view must be shown */
	fits() {
		return this.scroller.scrollWidth <= this.scroller.clientWidth;
	}

	/** @param {1 | -1} step */
	turn(step) {
		if (this.page_rows === this.full_page_rows) this.start += step * this.page_rows;
		this.page_rows = this.full_page_rows;
		this.scroller.classList.add("paged");
		this.draw();
		this.scroller.scrollTop = 0;
		this.scroller.focus(); // The button may have disappeared.
	}

	/**
	 * Each click gives the next order: numbers start with the highest, other values with the lowest, and the third click
	 * restores the order of the file.
	 * @param {number} column
	 */
	async sort(column) {
		const { table, summaries } = this.contents, job = new Job();
		const first = this.are_numbers[column] ? -1 : 1, last = this.order?.column === column ? this.order.direction : 0;
		const direction = last === 0 ? first : last === 1 ? -1 : 1, places = summaries?.[column].spread?.places ?? null;
		this.sorting?.cancel();
		this.sorting = job;
		this.status.replaceChildren(this.messages.phrase("sorting"));
		try {
			this.order = last === -first ? null :
				{ column, direction, rows: await sort_rows(table.columns[column], places, direction, this.messages.locale, job) };
		} catch (error) {
			if (job.is_cancelled()) return;
			throw error;
		}
		this.start = 0;
		this.draw();
		this.scroller.scrollTop = 0;
	}

	/**
	 * @param {number} end the number of the last row on the page
	 * @returns {(Element | string)[]}
	 */
	describe(end) {
		const { order, messages, contents: { table, fields, summaries } } = this;
		const values = { start: this.start + 1, end, total: table.length };
		if (!summaries) return [messages.phrase("page", values)];
		const name = !order ? "pageOf" : !summaries[order.column].spread ? "pageSorted" : order.direction > 0 ? "pageLowest" : "pageHighest";
		return [messages.phrase(name, { ...values, name: element("code", order ? printable(fields[order.column].name) : "") }), " ",
			messages.phrase("sortHint")];
	}

	draw() {
		const { order, contents: { table } } = this, end = Math.min(this.start + this.page_rows, table.length);
		const classes = this.are_numbers.map((is_number, column) => `${is_number ? "end" : ""}${order?.column === column ? " by-this" : ""}`);
		const lines = [];
		for (let index = this.start; index < end; index++) {
			lines.push(element("tr", ...table.row(order ? order.rows[index] : index).map((value, column) => {
				const cell = element("td", element("bdi", printable(value)));
				cell.className = classes[column];
				return cell;
			})));
		}
		this.body.replaceChildren(...lines);
		this.headings.forEach((heading, column) => {
			for (const cell of [heading, this.figures[column]]) cell?.setAttribute("class", classes[column]);
			if (order?.column === column) heading.setAttribute("aria-sort", order.direction > 0 ? "ascending" : "descending");
			else heading.removeAttribute("aria-sort");
		});
		this.status.replaceChildren(...this.describe(end));
		this.back.hidden = this.start === 0;
		this.more.hidden = end === table.length;
	}
}
