/* Builds elements and translated sentences.  A file's values only ever become text nodes. */

const SVG_NAMESPACE = "http://www.w3.org/2000/svg";

/**
 * @param {string} selector a tag with any classes, such as "td.median.end"
 * @param {...(Node | string)} children
 * @returns {HTMLElement}
 */
export function element(selector, ...children) {
	const [tag, ...classes] = selector.split("."), made = document.createElement(tag);
	if (classes.length > 0) made.className = classes.join(" ");
	made.append(...children);
	return made;
}

/**
 * @param {string} path
 * @param {number} width
 * @param {number} height
 * @returns {Element} a drawing that stretches to its box
 */
export function drawing(path, width, height) {
	const svg = document.createElementNS(SVG_NAMESPACE, "svg");
	svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
	svg.setAttribute("preserveAspectRatio", "none");
	svg.setAttribute("aria-hidden", "true");
	svg.appendChild(document.createElementNS(SVG_NAMESPACE, "path")).setAttribute("d", path);
	return svg;
}

/** The messages that data.html has in the attributes of an element. */
export class Messages {
	/** @param {HTMLElement} holder */
	constructor(holder) {
		const { lang } = document.documentElement;
		this.texts = holder.dataset;
		// The server and a file's values have Latin digits in every language.
		const options = { numberingSystem: "latn" };
		try {
			this.locale = new Intl.Locale(lang, options).toString();
		} catch {
			this.locale = new Intl.Locale(lang.split("-")[0], options).toString(); // The subtags come from the request.
		}
	}

	/**
	 * Fill in a message such as "{number} rows".  Numbers are localised.
	 * @param {string} name
	 * @param {Record<string, string | number | Node>} [values]
	 * @returns {HTMLElement}
	 */
	phrase(name, values = {}) {
		return element("span", ...String(this.texts[name]).split(/\u2068\{(\w+)\}\u2069/).map((part, index) => {
			if (index % 2 === 0) return part;
			const value = values[part];
			return value instanceof Node ? value : element("bdi", value.toLocaleString(this.locale));
		}));
	}

	/** @param {number} number */
	rows(number) {
		return this.phrase(number === 1 ? "oneRow" : "rows", { number });
	}
}
