/* Fills the folds of first-rows.html with rows of their files, and with a summary of each column.
 *
 * A fold reads the start of its file once it is open and on the screen, and more only on request.  The summaries
 * describe all rows that were read, of which the table shows one page.  A file's values never become markup. */
import { download, parse } from "./rows.mjs";
import { percentage, rounded, summarise } from "./summary.mjs";

/** @typedef {import("./rows.mjs").Table} Table */
/** @typedef {import("./summary.mjs").Summary} Summary */

(function () {
	"use strict";
	const FIRST_BYTES = 65536, MORE_BYTES = 1000000, FIRST_ROWS = 10, PAGE_ROWS = 100;
	const CELL_MAX = 200, SHORT_CELL = 12, PHONE_COLUMNS = 6, CHART_HEIGHT = 30;
	const card = /** @type {HTMLElement} */ (document.getElementById("first-rows"));
	const locale = page_locale();

	/** @returns {string} the page's language, whose subtags come from the request and may be invalid */
	function page_locale() {
		const { lang } = document.documentElement;
		try {
			return Intl.getCanonicalLocales(lang)[0];
		} catch {
			return lang.split("-")[0];
		}
	}

	/**
	 * @param {string} tag
	 * @param {...(Node | string)} children
	 * @returns {HTMLElement}
	 */
	function element(tag, ...children) {
		const made = document.createElement(tag);
		made.append(...children);
		return made;
	}

	/**
	 * Fill in one of the card's messages, such as "{number} others".
	 * @param {string} name
	 * @param {Record<string, string | number>} [values]
	 * @returns {HTMLElement}
	 */
	function phrase(name, values = {}) {
		return element("span", ...String(card.dataset[name]).split(/\u2068\{(\w+)\}\u2069/).map((part, index) =>
			index % 2 ? element("bdi", values[part].toLocaleString(locale)) : part));
	}

	/**
	 * Shorten a value, and replace the characters that are invisible or reverse the text after them.
	 * @param {string} value
	 * @returns {string}
	 */
	function printable(value = "") {
		const start = value.replace(/\s+/g, " ").slice(0, 2 * CELL_MAX + 1);
		const characters = [...start.replace(/[\p{Cc}\u202d\u202e]/gu, "\ufffd")];
		return characters.slice(0, CELL_MAX).join("") + (characters.length > CELL_MAX ? "\u2026" : "");
	}

	/**
	 * @param {number[]} bars
	 * @returns {Element} a histogram, in which even one row is visible
	 */
	function chart(bars) {
		const [svg, title, path] = ["svg", "title", "path"].map((tag) => document.createElementNS("http://www.w3.org/2000/svg", tag));
		const tallest = Math.max(...bars);
		svg.setAttribute("viewBox", `0 0 ${10 * bars.length - 1} ${CHART_HEIGHT}`);
		svg.setAttribute("preserveAspectRatio", "none");
		svg.setAttribute("role", "img");
		title.textContent = `${card.dataset.bars} ${bars.map((count) => count.toLocaleString(locale)).join("; ")}`;
		path.setAttribute("d", bars.map((count, index) =>
			`M${10 * index} ${CHART_HEIGHT}v-${Math.ceil(CHART_HEIGHT * count / tallest)}h9V${CHART_HEIGHT}z`).join(""));
		svg.append(title, path);
		return svg;
	}

	/**
	 * @param {Summary} summary
	 * @param {number} total the number of rows
	 * @returns {Element[]} the lines of a column's summary
	 */
	function describe(summary, total) {
		const lines = [];
		if ("bars" in summary) {
			const { bars, least, most, misfits } = summary;
			const [start, end] = rounded(least) === rounded(most) ? [least, most] : [rounded(least), rounded(most)];
			lines.push(chart(bars), start === end ? element("span", element("bdi", start)) : phrase("range", { start, end }));
			if (misfits > 0) lines.push(phrase("misfits", { number: misfits }));
		} else {
			const number = summary.different - summary.commonest.length;
			for (const [value, count] of summary.commonest) {
				const line = element("div", element("bdi", printable(value)), " ", element("b", percentage(count / total, locale)));
				line.title = printable(value);
				lines.push(line);
			}
			if (number > 0) lines.push(phrase(lines.length === 0 ? "different" : number === 1 ? "other" : "others", { number }));
		}
		return [...lines, phrase("empty", { share: percentage(summary.empty / total, locale) })];
	}

	/**
	 * @param {Table} table
	 * @param {Summary[]} summaries
	 * @param {string[]} types
	 * @param {string[][]} rows those to show
	 * @returns {HTMLElement}
	 */
	function tabulate(table, summaries, types, rows) {
		const names = element("tr"), figures = element("tr"), lines = rows.map(() => element("tr"));
		figures.className = "summary";
		table.header.forEach((heading, column) => {
			const name = printable(heading).trim() || `field${column + 1}`;
			const values = rows.map((row) => printable(row[column]));
			const is_number = types[column] === "integer" || types[column] === "number";
			const is_long = [name, ...values].some((value) => value.length > SHORT_CELL);
			/** @type {(line: HTMLElement, text: string, ...content: Element[]) => void} */
			const add = (line, text, ...content) => {
				const cell = line.appendChild(element(line === names ? "th" : "td", ...content));
				cell.className = is_number ? "end" : is_long ? "two" : "";
				if (line === names) cell.setAttribute("scope", "col");
				else cell.dataset.label = name;
				if (text.length > 2 * SHORT_CELL) cell.title = text;
			};
			add(names, name, element("code", name));
			add(figures, "", ...describe(summaries[column], table.rows.length));
			values.forEach((value, index) => add(lines[index], value, element("bdi", value)));
		});
		return element("table", element("thead", names, figures), element("tbody", ...lines));
	}

	class Preview {
		/** @param {HTMLDetailsElement} fold */
		constructor(fold) {
			this.fold = fold;
			this.types = String(fold.dataset.types).split(" ");
			/** @type {Table | null} */
			this.table = null;
			/** @type {Summary[]} */
			this.summaries = [];
			this.page = -1; // the first ten rows
			this.is_reading = false;
			// After a failure, opening the fold again repeats the request.
			const observer = new IntersectionObserver(async (entries) => {
				if (!fold.open || !entries.some((entry) => entry.isIntersecting)) return;
				observer.disconnect();
				if (!this.table && await this.read(FIRST_BYTES)) this.show();
			});
			const watch = () => fold.open ? observer.observe(fold) : observer.disconnect();
			fold.addEventListener("toggle", watch);
			watch();
			this.part("[data-more]").addEventListener("click", () => this.turn(1));
			this.part("[data-back]").addEventListener("click", () => this.turn(-1));
		}

		/** @param {string} selector */
		part(selector) {
			return /** @type {HTMLElement} */ (this.fold.querySelector(selector));
		}

		/** @param {Record<string, boolean>} states the messages to show */
		tell(states) {
			for (const message of this.fold.querySelectorAll("[data-state]"))
				message.toggleAttribute("hidden", !states[String(message.getAttribute("data-state"))]);
		}

		/**
		 * @param {number} bytes_max
		 * @returns {Promise<boolean>} whether there is a new table; a failure keeps the old one
		 */
		async read(bytes_max) {
			const file = this.fold.dataset;
			if (this.is_reading) return false;
			this.is_reading = true;
			this.tell({ loading: true });
			try {
				const bytes = await download(String(file.url), bytes_max, file.sha256);
				if (!bytes) {
					this.tell({ changed: true });
					return false;
				}
				const table = parse(bytes, bytes_max, file), summaries = [];
				for (const column of table.header.keys()) {
					// Let the browser handle input between the columns of a large table.
					if (bytes.length > FIRST_BYTES && !document.hidden) await new Promise((resume) => setTimeout(resume));
					summaries.push(summarise(table.rows.map((row) => row[column] ?? ""), this.types[column], file.decimal));
				}
				this.table = table;
				this.summaries = summaries;
				return true;
			} catch {
				this.tell({ failed: true });
				return false;
			} finally {
				this.is_reading = false;
			}
		}

		can_read_more() {
			return this.page < 0 && this.table?.end === "bytes";
		}

		/** @param {1 | -1} step */
		async turn(step) {
			if (this.can_read_more() && !await this.read(MORE_BYTES)) return;
			const place = this.part(".scroll");
			this.page += step;
			place.classList.add("paged");
			this.show();
			place.scrollTop = 0;
			place.focus(); // The button may have disappeared.
		}

		show() {
			const table = /** @type {Table} */ (this.table), is_paged = this.page >= 0;
			const number = table.rows.length, total = Number(this.fold.dataset.rows);
			const start = is_paged ? this.page * PAGE_ROWS : 0;
			const rows = table.rows.slice(start, start + (is_paged ? PAGE_ROWS : FIRST_ROWS)), end = start + rows.length;
			// A file may have grown since its rows were counted.
			const extent = table.end === "file" ? (number === 1 ? "one" : "all") : number < total ? "firstOf" : "first";
			this.part("[data-extent]").replaceChildren(phrase(extent, { number, total }));
			this.part(".scroll").replaceChildren(tabulate(table, this.summaries, this.types, rows));
			this.part(".scroll").hidden = false;
			this.part("[data-back]").hidden = start === 0;
			this.part("[data-more]").hidden = end === number && !this.can_read_more();
			this.part("[data-state=page]").replaceChildren(phrase("page", { start: start + 1, end }));
			this.part("[data-state=part]").replaceChildren(phrase("part", { number }));
			this.tell({
				shown: true, page: is_paged && number > PAGE_ROWS, damaged: table.end === "quote",
				part: table.end !== "file", sample: table.end === "file", narrow: table.header.length > PHONE_COLUMNS,
				partial: table.is_wider || rows.flat().some((value) => [...printable(value)].length > CELL_MAX),
			});
		}
	}

	card.querySelectorAll("details").forEach((fold) => new Preview(fold));
	card.hidden = false;
})();

/* "View a sample" opens the sample's preview, if it has one. */
document.querySelector("[data-view-sample]")?.addEventListener("click", (event) => {
	const fold = document.querySelector("#first-rows:not([hidden]) [data-sample]");
	if (!fold) return;
	event.preventDefault();
	fold.setAttribute("open", "");
	fold.querySelector("summary")?.focus();
	fold.scrollIntoView();
});
