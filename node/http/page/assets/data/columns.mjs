/* The view Columns: reads the signed columns from the tables of columns.html, and adds the figures to them. */
import { Figures } from "./figures.mjs";
import { element } from "./markup.mjs";
import { printable } from "./text.mjs";

/** @typedef {import("./load.mjs").Field} Field */
/** @typedef {import("./markup.mjs").Messages} Messages */

export class ColumnsView {
	/**
	 * @param {HTMLElement} place which has one table, and a second one if the list is folded
	 * @param {Messages} messages
	 */
	constructor(place, messages) {
		this.place = place;
		this.messages = messages;
		/** @type {Map<Field, HTMLTableRowElement>} */
		this.lines = new Map();
		for (const line of place.querySelectorAll("tr")) {
			if (line.closest("thead")) continue;
			const { type = "any", position = -1 } = line.dataset, name = String(line.cells[0].textContent);
			this.lines.set(/** @type {Field} */ ({ name, type, position: Number(position) }), line);
		}
	}

	/** @returns {Field[]} */
	fields() {
		return [...this.lines.keys()];
	}

	/**
	 * @param {Field} field
	 * @returns {string}
	 */
	description(field) {
		return this.lines.get(field)?.querySelector(".full")?.textContent ?? "";
	}

	/**
	 * @param {Field} field a column that the listing does not have
	 * @returns {HTMLTableRowElement}
	 */
	add_line(field) {
		const table = [...this.place.querySelectorAll("table")].at(-1), name = element("th", element("code", printable(field.name)));
		const line = /** @type {HTMLTableElement} */ (table).createTBody().insertRow();
		name.setAttribute("scope", "row");
		name.translate = false;
		line.append(name, ...table?.querySelector("thead .full") ? [element("td.full")] : [], element("td.type.meta"));
		this.lines.set(field, line);
		return line;
	}

	/**
	 * Call this at most once.
	 * @param {import("./load.mjs").Contents} contents with figures
	 */
	add_figures(contents) {
		for (const field of contents.blank_fields) {
			this.lines.get(field)?.remove();
			this.lines.delete(field);
		}
		const { messages } = this, absent = new Set(this.lines.values());
		contents.fields.forEach((field, index) => {
			const line = this.lines.get(field) ?? this.add_line(field);
			const figures = new Figures(contents, index, messages), { summary } = figures, label = line.querySelector(".type");
			absent.delete(line);
			if (summary.type !== field.type || !label?.textContent)
				label?.replaceChildren(messages.phrase(summary.type === "any" ? "string" : summary.type));
			line.append(element("td.drawn", figures.shape()), element("td.span", figures.values()),
				element("td.median.end", ...figures.median()), element("td.gaps", ...figures.missing()));
		});
		for (const line of absent) line.appendChild(element("td.absent.meta", messages.phrase("absent"))).setAttribute("colspan", "4");
		for (const headings of this.place.querySelectorAll("thead tr"))
			for (const [tag, name] of [["th", "shapeHeading"], ["th", "valuesHeading"], ["th.end", "medianHeading"], ["th.gaps", "missingHeading"]])
				headings.appendChild(element(tag, messages.phrase(name))).setAttribute("scope", "col");
		this.place.classList.add("with-figures");
	}
}
