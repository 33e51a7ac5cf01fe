/* Copies the originals of templates/titles.html, spreads pasted lines over its fields, and suggests translations. */

/** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */

/** @param {string} text */
const oneLine = (text) => text.replace(/\s+/g, " ").trim();

/**
 * Remove the numbers of a list, if each line has its own, as in "1.", "2)" or "3、".
 * @param {string[]} lines
 * @param {number} first the number of the first line
 * @returns {string[] | undefined} undefined if the lines are not numbered like this
 */
function withoutNumbers(lines, first) {
	const found = lines.map((line) => /^\s*[(（[]?([0-9０-９]{1,3})\s*(?:[.．、)）\]:：\t]|[-–]\s)(.*)$/.exec(line));
	const numbers = found.map((match) => Number(match?.[1].normalize("NFKC")));
	const filled = lines.flatMap((line, i) => line.trim() === "" ? [] : [i]);
	/* "1.5 m" and "2.5 m" are no list. */
	if (filled.every((i) => /^\s*\d+[.:]\d/.test(lines[i]))) return undefined;
	if (!filled.every((i) => numbers[i] === first + i) && !filled.every((i, n) => numbers[i] === first + n)) return undefined;
	return found.map((match) => match?.[2] ?? "");
}

/**
 * Split a paste into titles. An empty line is an empty cell and skips a field, unless the other
 * lines fill the fields exactly: some translators put empty lines between paragraphs.
 * @param {string} text
 * @param {string[]} originals those of the fields to fill
 * @param {number} [first] the number of the first of these fields on the page
 * @returns {string[]}
 */
export function splitTitles(text, originals, first = 1) {
	/* A chat assistant may start with "Here are the translations:". */
	const introduction = /[:：]$/.test(originals[0]) ? null : /^\s*[^\d\s].*[:：]\**[ \t]*[\r\n]+(?=\s*\S)/.exec(text);
	const lines = text.slice(introduction?.[0].length).replace(/(\r\n|[\r\n])$/, "").split(/\r\n|[\r\n\u2028\u2029]/);
	const filled = lines.filter((line) => line.trim() !== "");
	const chosen = filled.length === originals.length ? filled : lines;
	while (chosen.length > originals.length && chosen[chosen.length - 1].trim() === "") chosen.pop();
	const unnumbered = (/** @type {string[]} */ texts) => withoutNumbers(texts, 1) ?? withoutNumbers(texts, first);
	/* Numbers that the originals have too belong to the texts. */
	return (unnumbered(originals) ? chosen : unnumbered(chosen) ?? chosen).map((line, i) => {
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

/**
 * Show the button that fills the empty fields, if the browser can translate one of the originals.
 * @param {HTMLElement} bar
 * @param {Field[]} fields
 * @param {HTMLElement[]} originals
 */
async function offerSuggestions(bar, fields, originals) {
	const translators = Reflect.get(window, "Translator");
	if (!translators) return;
	/** @type {typeof import("../../../../node/http/page/assets/translation.mjs")} */
	const { PageTranslation } = await import(new URL("translation.js", import.meta.url).href);
	const [button] = bar.querySelectorAll("button"), [message] = bar.querySelectorAll("p"), words = bar.dataset;
	const languages = originals.map((one) => one.querySelector("[lang]")?.getAttribute("lang") ?? "");
	const translation = new PageTranslation(translators, () => {
		const { is_busy, has_failed, remaining, loaded } = translation.status();
		const text = loaded !== undefined ? words.downloading : is_busy ? words.busy :
			has_failed ? words.failed : remaining > 0 ? `${words.remaining} ${remaining}` : "";
		const hasSuggestions = !is_busy && [...translation.translated.values()].some(Boolean);
		const shown = [text, hasSuggestions ? words.finished : ""].filter(Boolean).join(" ");
		if (message.textContent !== shown) message.textContent = shown; // Screen readers announce each change.
	});
	const passages = fields.map((field, i) => ({
		/* A text that is too short for detection is probably in the language of the others. */
		lang: languages[i] || (languages.find(Boolean) ?? ""),
		read: () => field.value.trim() === "" ? [oneLine(originals[i].textContent ?? "")] : [],
		write(/** @type {string[]} */ [text]) {
			if (field.value.trim() === "") field.value = text; // She may have typed meanwhile.
			return () => {};
		},
	}));
	if (!await translation.prepare(passages, "en")) return;
	button.addEventListener("click", () => {
		if (translation.status().is_busy) return;
		translation.restore(); // The suggestions stay, and a field that was emptied gets a new one.
		translation.start("click");
	});
	bar.hidden = false;
}

/** @param {HTMLFormElement} form */
export default function start(form) {
	const part = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (form.querySelector(selector));
	const fields = /** @type {Field[]} */ ([...form.querySelectorAll("[name=english]")]);
	const shown = /** @type {HTMLElement[]} */ ([...form.querySelectorAll("[data-original]")]);
	const originals = shown.map((one) => oneLine(one.textContent ?? ""));
	const status = part("[data-done]");
	const warning = part("#titles-mismatch");
	let isSubmitted = false, hasCopied = false;

	part("#titles-copy").hidden = false;
	part("#titles-copy button").addEventListener("click", async () => {
		status.textContent = await copy(originals.join("\n")) ? status.dataset.done ?? "" : "";
		hasCopied = true;
		fields[0].focus();
	});
	offerSuggestions(part("#titles-suggest"), fields, shown);
	fields.forEach((/** @type {HTMLElement} */ field, first) => {
		field.addEventListener("paste", (event) => {
			const text = event.clipboardData?.getData("text/plain") ?? "";
			const titles = splitTitles(text, originals.slice(first), first + 1);
			const rest = fields.slice(first);
			/* One line is an ordinary paste, unless it answers "Copy all". */
			if (titles.length < 2 && !(first === 0 && status.textContent)) return;
			/* So are the paragraphs of one later description. */
			if (field.matches("textarea") && first > 0 && !hasCopied && titles.length !== rest.length) return;
			event.preventDefault();
			rest.slice(0, titles.length).forEach((one, i) => { one.value = titles[i]; });
			status.textContent = "";
			part("[data-lines]").textContent = String(titles.length);
			part("[data-fields]").textContent = String(rest.length);
			warning.hidden = titles.length === rest.length;
			if (!warning.hidden) warning.scrollIntoView({ block: "nearest" });
		});
		/* As in a spreadsheet, Enter moves down.  In a description, it starts a line. */
		field.addEventListener("keydown", (event) => {
			if (event.key !== "Enter" || event.isComposing || field.matches("textarea") || first + 1 === fields.length) return;
			event.preventDefault();
			fields[first + 1].focus();
		});
	});
	/* The name has a form of its own, which must not take the typed texts off the screen. */
	const nameForm = document.querySelector("form#second-name");
	nameForm?.addEventListener("submit", () => {
		if (fields.every((one) => one.value === "")) return;
		nameForm.setAttribute("target", "_blank");
		nameForm.querySelector("[name=from]")?.remove();
	});
	form.addEventListener("submit", () => { isSubmitted = true; });
	window.addEventListener("beforeunload", (event) => {
		if (!isSubmitted && fields.some((one) => one.value !== "")) event.preventDefault();
	});
}
