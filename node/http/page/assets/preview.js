/* Controls the Data section (data.html and data-file.html): when a file is read, and which view and sentence are shown.
 *
 * The server writes each file's columns, so the section is complete without this script.  The build joins it with the
 * modules of data/ into one script, so their top-level names must differ. */
import { ColumnsView } from "./data/columns.mjs";
import { Job, Refusal } from "./data/job.mjs";
import { label_omitted } from "./data/labels.mjs";
import { load_file, plan_reading } from "./data/load.mjs";
import { element, Messages } from "./data/markup.mjs";
import { RowsView } from "./data/rows.mjs";
import { printable } from "./data/text.mjs";

/** @typedef {import("./data/download.mjs").Extent} Extent */
/** @typedef {import("./data/load.mjs").Contents} Contents */

(function () {
	"use strict";
	const section = /** @type {HTMLElement} */ (document.querySelector("section.data")), messages = new Messages(section);
	const saves_data = Reflect.get(navigator, "connection")?.saveData === true;

	/**
	 * @param {DOMStringMap} data the attributes of data-file.html
	 * @param {import("./data/load.mjs").Field[]} fields
	 * @returns {import("./data/load.mjs").SignedFile}
	 */
	function signed_file(data, fields) {
		const { url = "", sha256 = "", sheet = "", encoding = "", decimal = "" } = data;
		return {
			url, sha256, sheet, encoding, decimal, fields,
			size: Number(data.size), rows: Number(data.rows), delimiter: Number(data.delimiter), header_row: Number(data.headerRow),
			is_own: "own" in data, is_attached: "attached" in data, omits: "omits" in data,
		};
	}

	class Panel {
		/**
		 * @param {HTMLElement} root
		 * @param {HTMLElement} caption the file's name and size, beside the heading
		 * @param {number} index
		 */
		constructor(root, caption, index) {
			this.root = root;
			this.caption = caption;
			this.columns = new ColumnsView(this.part(".view-columns"), messages);
			this.file = signed_file(root.dataset, this.columns.fields());
			this.plan = plan_reading(this.file, saves_data);
			/** @type {Contents | null} */
			this.contents = null;
			/** @type {Job | null} */
			this.job = null;
			/** @type {string} the name of the message about the last attempt, if it failed */
			this.failure = this.plan.asked ? "" : "oversized";
			this.part("[data-read]").addEventListener("click", () => this.plan.asked && this.read(this.plan.asked));
			this.part("[data-cancel]").addEventListener("click", () => this.job?.cancel());
			for (const radio of root.querySelectorAll("input")) radio.name = `view-${index}`;
			this.part(".views").addEventListener("change", (event) => this.choose(/** @type {HTMLInputElement} */ (event.target).value));
			this.update();
			if (this.plan.unasked) this.read_when_visible(this.plan.unasked);
		}

		/** @param {string} selector */
		part(selector) {
			return /** @type {HTMLElement} */ (this.root.querySelector(selector));
		}

		/** @param {Extent} extent */
		read_when_visible(extent) {
			const observer = new IntersectionObserver((entries) => {
				if (!entries.some((entry) => entry.isIntersecting)) return;
				observer.disconnect();
				if (!this.job && !this.contents) this.read(extent);
			});
			observer.observe(this.root);
		}

		/** @param {Extent} extent */
		async read(extent) {
			const job = new Job((share) => this.part("progress").setAttribute("value", share.toFixed(2)));
			job.report(0);
			this.job = job;
			this.failure = "";
			this.update();
			try {
				this.show(await load_file(this.file, extent, job, (head) => {
					this.show(head);
					this.update();
				}));
			} catch (error) {
				if (!job.is_cancelled()) {
					this.failure = error instanceof Refusal ? error.reason : "failed";
					this.contents = null;
					this.part(".scroll").replaceChildren();
					this.choose("columns");
				}
			}
			this.job = null;
			this.update();
		}

		/** @param {Contents} contents */
		show(contents) {
			const { table, fields, summaries } = contents, is_first = !this.contents;
			const rows = new RowsView(this.part(".view-rows"), messages, contents, fields.map((field) => this.columns.description(field)));
			this.contents = contents;
			if (summaries) this.columns.add_figures(contents);
			this.part("[data-row-count]").textContent = summaries ? table.length.toLocaleString(messages.locale) : "";
			this.part("[data-column-count]").textContent = this.columns.fields().length.toLocaleString(messages.locale);
			if (!is_first) return;
			this.choose("rows");
			if (this.file.header_row > 0 && (location.hash === "#columns" || !rows.fits())) this.choose("columns");
		}

		/** @returns {boolean} false for the rows of a file without known columns */
		has_views() {
			return this.contents !== null && this.columns.fields().length + Number(this.contents.summaries !== null) > 0;
		}

		/** @param {string} view "rows" or "columns" */
		choose(view) {
			if (this.contents && !this.has_views()) view = "rows";
			for (const radio of this.part(".views").querySelectorAll("input")) radio.checked = radio.value === view;
			this.part(".view-rows").hidden = view !== "rows";
			this.part(".view-columns").hidden = view === "rows";
		}

		/**
		 * @param {Contents} contents
		 * @returns {Element[]} the sentence about the omitted rows, if there are any
		 */
		describe_omitted(contents) {
			const number = contents.omitted?.count ?? 0, { labels, is_complete } = label_omitted(contents);
			if (number <= 1) return labels.map((value) => messages.phrase("omitsRow", { value }));
			const quoted = labels.map((value) => messages.phrase("quoted", { value }));
			const name = element("span", ...new Intl.ListFormat(messages.locale).formatToParts(labels.map((_, index) => `${index}`))
				.map(({ type, value }) => type === "element" ? quoted[Number(value)] : value));
			return [messages.phrase(is_complete ? "omitsRows" : "omitsRowsSuchAs", { number, name })];
		}

		/** @returns {(Element | string)[]} the sentences about the figures and the checksum, or about a failure */
		describe() {
			if (this.job) return [messages.phrase("reading")];
			if (!this.contents) return this.failure ? [messages.phrase(this.failure)] : [];
			const { summaries, sheet, is_whole, is_too_large, trust } = this.contents, { dataset } = this.root;
			const omissions = this.describe_omitted(this.contents);
			const scope = "sample" in dataset ? "coversSample" : "sheets" in dataset ? "coversSheet" : "coversFile";
			const extent = summaries ? scope : is_too_large ? "tooLarge" : "firstRows";
			const check = extent === "coversSample" && trust === "verified" && omissions.length === 0 ? "sampleVerified" : trust;
			const needs_extent = extent === "coversFile" ? omissions.length === 0 : summaries || !is_whole;
			return [
				...sheet === this.file.sheet ? [] : [messages.phrase("showsSheet", { name: printable(sheet) })],
				...needs_extent ? [messages.phrase(extent, { name: sheet })] : [],
				...omissions,
				messages.phrase(check, { date: String(dataset.date) }),
			].flatMap((sentence) => [" ", sentence]).slice(1);
		}

		/** Show the controls and sentences of the current state. */
		update() {
			const { job, contents, failure } = this, had_focus = this.part(".tools").contains(document.activeElement);
			const has_header = this.file.header_row > 0, has_views = this.has_views();
			const is_final = contents ? contents.is_whole || contents.is_too_large || !has_header : failure !== "" && failure !== "failed";
			const may_read = !job && !is_final, is_head = this.plan.asked?.is_range, has_figures = has_header && !is_head;
			const shown = {
				".tools": true, ".views": has_views, ".state .good": !job && contents?.trust === "verified",
				".reading": job || may_read, "[data-read]": may_read, "[data-cancel]": job, "progress": job,
				"[data-whole]": has_figures, "[data-cost]": may_read && !failure && !is_head,
				"[data-head]": !has_figures, "[data-head-cost]": may_read && !failure && is_head,
			};
			for (const [selector, is_shown] of Object.entries(shown)) this.part(selector).toggleAttribute("hidden", !is_shown);
			this.part(".state span").replaceChildren(...this.describe());
			this.root.dataset.state = job ? "reading" : contents ? (contents.summaries ? "figures" : "rows") : failure ? "failed" : "waiting";
			this.caption.classList.toggle("is-read", Boolean(contents?.summaries));
			// The control that had the focus may have disappeared.
			if (had_focus && !this.part(".views").contains(document.activeElement))
				this.part(job ? "[data-cancel]" : !is_final ? "[data-read]" : has_views ? ".views :checked" : ".state").focus({ preventScroll: true });
		}

		/** @param {boolean} is_shown */
		reveal(is_shown) {
			this.root.hidden = this.caption.hidden = !is_shown;
			if (!is_shown) this.job?.cancel();
		}
	}

	const captions = section.querySelectorAll("[data-caption]"), menu = section.querySelector("select");
	const panels = [...section.querySelectorAll("[data-url]")].map((root, index) =>
		new Panel(/** @type {HTMLElement} */ (root), /** @type {HTMLElement} */ (captions[index]), index));
	menu?.addEventListener("change", () => panels.forEach((panel, index) => panel.reveal(index === menu.selectedIndex)));
	menu?.removeAttribute("hidden");
	addEventListener("hashchange", () => location.hash === "#columns" && panels.forEach((panel) => panel.choose("columns")));
})();
