/* Copies the titles of templates/titles.html, and spreads pasted lines over its fields. */

/** @param {string} text */
const oneLine = (text) => text.replace(/\s+/g, " ").trim();

/**
 * Split a paste into titles. An empty line is an empty cell and skips a field, unless the other
 * lines fill the fields exactly: some translators put empty lines between paragraphs.
 * @param {string} text
 * @param {string[]} originals those of the fields to fill
 * @returns {string[]}
 */
export function splitTitles(text, originals) {
	const lines = text.replace(/(\r\n|[\r\n])$/, "").split(/\r\n|[\r\n\u2028\u2029]/);
	const filled = lines.filter((line) => line.trim() !== "");
	const chosen = filled.length === originals.length ? filled : lines;
	while (chosen.length > originals.length && chosen[chosen.length - 1].trim() === "") chosen.pop();
	return chosen.map((line, i) => {
		const cells = line.split("\t"); // a spreadsheet may have the original beside the translation
		return oneLine(cells.length === 2 && oneLine(cells[0]) === originals[i] ? cells[1] : line);
	});
}

/**
 * @param {string} text
 * @returns {Promise<boolean>} whether it was copied
 */
async function copy(text) {
	try {
		await navigator.clipboard.writeText(text);
		return true;
	} catch { // without HTTPS, there is no clipboard
		const area = document.body.appendChild(document.createElement("textarea"));
		area.value = text;
		area.select();
		const isCopied = document.execCommand("copy");
		area.remove();
		return isCopied;
	}
}

/** @param {HTMLFormElement} form */
export default function start(form) {
	const part = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (form.querySelector(selector));
	const named = (/** @type {string} */ name) => [...form.querySelectorAll("input")].filter((one) => one.name === name);
	const fields = named("english");
	const originals = named("original").map((one) => oneLine(one.value));
	const status = part("[data-done]");
	const warning = part("#titles-mismatch");
	let isSubmitted = false;

	part("#titles-copy").hidden = false;
	part("#titles-copy button").addEventListener("click", async () => {
		status.textContent = await copy(originals.join("\n")) ? status.dataset.done ?? "" : "";
		fields[0].focus();
	});
	fields.forEach((field, first) => {
		field.addEventListener("paste", (event) => {
			const text = event.clipboardData?.getData("text/plain") ?? "";
			const titles = splitTitles(text, originals.slice(first));
			const rest = fields.slice(first);
			/* One line is an ordinary paste, unless it answers "Copy all titles". */
			if (titles.length < 2 && !(first === 0 && status.textContent)) return;
			event.preventDefault();
			rest.slice(0, titles.length).forEach((one, i) => { one.value = titles[i]; });
			status.textContent = "";
			part("[data-lines]").textContent = String(titles.length);
			part("[data-fields]").textContent = String(rest.length);
			warning.hidden = titles.length === rest.length;
			if (!warning.hidden) warning.scrollIntoView({ block: "nearest" });
		});
		/* As in a spreadsheet, Enter moves down. */
		field.addEventListener("keydown", (event) => {
			if (event.key !== "Enter" || event.isComposing || first + 1 === fields.length) return;
			event.preventDefault();
			fields[first + 1].focus();
		});
	});
	form.addEventListener("submit", () => { isSubmitted = true; });
	window.addEventListener("beforeunload", (event) => {
		if (!isSubmitted && fields.some((one) => one.value !== "")) event.preventDefault();
	});
}
