/* Operates the button of translate.html, if the browser can translate a text of the page.
 *
 * Only the elements in KINDS are translated, from the language that the server marked.  A translation only ever
 * replaces the data of a text node, so a description keeps its paragraphs, links and code. */
import { PageTranslation, pack_language } from "./translation.mjs";

/**
 * @typedef {object} Kind
 * @property {string} texts a selector
 * @property {string} anchor selects the text or its ancestor, beside which the label "Machine translation" goes
 * @property {"afterend" | "beforebegin" | "afterbegin"} position
 * @property {string} tag of the label
 * @property {boolean} [is_title] whether the label quotes the original
 */

(function () {
	"use strict";
	const CHOICE = "fedcat-translate", RIGHT_TO_LEFT = /^(Arab|Hebr|Thaa|Nkoo|Syrc|Adlm)$/;
	/** @type {Kind[]} */
	const KINDS = [
		{ texts: ".listing h1 > bdi, .teaser .title > bdi", anchor: "h1, h3", position: "afterend", tag: "p", is_title: true },
		{ texts: ".hit .title > bdi", anchor: ".titled", position: "afterend", tag: "p", is_title: true },
		{ texts: ".gist > bdi", anchor: "bdi", position: "beforebegin", tag: "span" },
		{ texts: "[data-description]", anchor: "*", position: "beforebegin", tag: "p" },
		{ texts: ".like .title > bdi, .copies > li > a", anchor: "a", position: "afterend", tag: "p", is_title: true },
		{ texts: "[data-columns] .full > bdi", anchor: "table", position: "afterbegin", tag: "caption" },
	];
	/** @type {import("./translation.mjs").Translators | undefined} */
	const translators = Reflect.get(window, "Translator");
	/** @type {PageTranslation | undefined} */
	let current;

	/**
	 * Read or change the choice of this tab.  A browser that blocks storage forgets it.
	 * @param {boolean} [is_on]
	 * @returns {boolean}
	 */
	function choice(is_on) {
		try {
			if (is_on) sessionStorage.setItem(CHOICE, "on");
			if (is_on === false) sessionStorage.removeItem(CHOICE);
			return sessionStorage.getItem(CHOICE) !== null;
		} catch {
			return false;
		}
	}

	/**
	 * Copy an element without the emphasis that would split its sentences.
	 * @param {Element} original
	 * @returns {{copy: HTMLElement, nodes: Text[]}} nodes has the copy's words, without code and addresses
	 */
	function dissect(original) {
		const copy = /** @type {HTMLElement} */ (original.cloneNode(true)), nodes = [];
		copy.querySelectorAll("mark, em, strong, b, i").forEach((one) => one.replaceWith(...one.childNodes));
		copy.normalize();
		for (const walker = document.createTreeWalker(copy, NodeFilter.SHOW_TEXT); walker.nextNode();) {
			const node = /** @type {Text} */ (walker.currentNode);
			const is_address = node.parentElement?.closest("a") && /^(\w+:\/\/|www\.|[\w.+-]+@)\S+$/.test(node.data);
			if (/\p{L}/u.test(node.data) && !is_address && !node.parentElement?.closest("code, pre")) nodes.push(node);
		}
		return { copy, nodes };
	}

	/**
	 * @param {HTMLElement} original
	 * @param {Kind} kind
	 * @param {DOMStringMap} words
	 * @returns {Element | null} the new label; null if there is one already, as for a signed translation into English
	 */
	function add_label(original, kind, words) {
		const anchor = /** @type {Element} */ (original.closest(kind.anchor));
		const neighbour = { afterend: anchor.nextElementSibling, beforebegin: anchor.previousElementSibling,
			afterbegin: anchor.firstElementChild }[kind.position];
		// The label of a result's title also covers its excerpt.
		if (neighbour?.matches(".machine") || anchor.matches(".machine ~ .gist > bdi")) return null;
		const label = document.createElement(kind.tag);
		label.className = kind.tag === "span" ? "machine soft" : "machine meta";
		label.append(String(words.machine), kind.is_title || kind.tag === "span" ? " \u00b7 " : "");
		if (kind.is_title)
			label.append(`${words.original} `,
				Object.assign(document.createElement("bdi"), { lang: original.lang, textContent: original.textContent }));
		return anchor.insertAdjacentElement(kind.position, label);
	}

	/**
	 * @param {string} target the reader's language
	 * @param {DOMStringMap} words
	 * @returns {import("./translation.mjs").Passage[]}
	 */
	function find_passages(target, words) {
		const dir = RIGHT_TO_LEFT.test(String(new Intl.Locale(target).maximize().script)) ? "rtl" : "ltr";
		return KINDS.flatMap((kind) => Array.from(document.querySelectorAll(`:is(${kind.texts})[lang]:not(:empty)`), (found) => {
			const original = /** @type {HTMLElement} */ (found);
			return {
				lang: original.lang,
				read: () => dissect(original).nodes.map((node) => node.data.trim()),
				write(parts) {
					const { copy, nodes } = dissect(original), label = add_label(original, kind, words);
					nodes.forEach((node, index) => { node.data = node.data.replace(node.data.trim(), () => parts[index]); });
					original.replaceWith(Object.assign(copy, { lang: target, dir }));
					return () => {
						copy.replaceWith(original);
						label?.remove();
					};
				},
			};
		}));
	}

	async function offer() {
		current?.restore();
		const bar = document.getElementById("translate"), target = pack_language(bar?.dataset.target ?? "");
		if (!bar || !target || !translators) return;
		const words = bar.dataset, [button, rest] = bar.querySelectorAll("button");
		const caption = /** @type {Text} */ (button.lastChild), invitation = caption.data;
		const [message] = bar.querySelectorAll("span"), [progress] = bar.querySelectorAll("progress");
		const translation = current = new PageTranslation(translators, () => {
			const { is_on, is_busy, has_failed, remaining, loaded } = translation.status();
			const has_rest = is_on && !is_busy && remaining > 0;
			const text = loaded !== undefined ? words.downloading : is_busy ? words.busy : has_failed ? words.failed :
				has_rest ? `${words.remaining} ${remaining}` : "";
			caption.data = is_on ? String(words.originals) : invitation;
			rest.hidden = !has_rest;
			progress.hidden = loaded === undefined;
			progress.value = loaded ?? 0;
			if (message.textContent !== text) message.textContent = String(text); // Screen readers announce each change.
		});
		if (!await translation.prepare(find_passages(target, words), target) || !bar.isConnected) return;
		button.addEventListener("click", () => {
			const { is_on } = translation.status();
			choice(!is_on);
			if (is_on) translation.restore();
			else translation.start("click");
		});
		rest.addEventListener("click", () => {
			button.focus();
			translation.start("click");
		});
		bar.hidden = false;
		if (choice()) translation.start("load");
	}

	offer();
	// script.js replaces the results while the reader types.
	document.addEventListener("results", offer);
})();
