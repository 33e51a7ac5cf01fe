/* Translates texts with the browser's Translator (https://webmachinelearning.github.io/translation-api/).
 *
 * Each pair of languages needs a pack.  A download requires a click and may consume it, so on a page with twelve German
 * and three French texts, the first click translates the German ones, and three remain for the next.
 *
 * No download starts without a click on our button, even if the browser would allow it.  A text is either translated
 * completely or left as it is, and none changes after restore(). */

/**
 * @typedef {{sourceLanguage: string, targetLanguage: string}} Pair
 * @typedef {{translate(text: string): Promise<string>, destroy(): void}} Model
 * @typedef {object} Translators
 * @property {(pair: Pair) => Promise<string>} availability
 * @property {(options: Pair & {signal: AbortSignal, monitor(target: EventTarget): void}) => Promise<Model>} create
 *
 * @typedef {object} Passage a title or description
 * @property {string} lang
 * @property {() => string[]} read gives its parts, such as paragraphs
 * @property {(parts: string[]) => () => void} write shows their translations, and returns a function that undoes this
 *
 * @typedef {object} Group the passages in one language
 * @property {Pair} pair
 * @property {Passage[]} passages
 * @property {boolean} has_pack
 * @property {number} loaded the progress of the download, from 0 to 1
 * @property {number} failures
 * @property {"waiting" | "busy" | "failed" | "done"} state
 */

/** If the browser cannot reach its maker, create() never settles.  A download has failed after this time without progress. */
export const PACK_STALL_MS = 30000;

/**
 * @param {string} tag such as "pt-BR" or "zh-TW"
 * @returns {string} the language of its pack, such as "pt" or "zh-Hant"; "" if the tag is invalid
 */
export function pack_language(tag) {
	try {
		const locale = new Intl.Locale(tag);
		return locale.language === "zh" && locale.maximize().script === "Hant" ? "zh-Hant" : locale.language ?? "";
	} catch {
		return "";
	}
}

export class PageTranslation {
	/**
	 * @param {Translators} translators
	 * @param {() => void} on_change called when status() may have changed
	 */
	constructor(translators, on_change) {
		this.translators = translators;
		this.on_change = on_change;
		/** @type {Group[]} */
		this.groups = [];
		/** @type {Map<Passage, (() => void) | null>} null: the translation equals the original */
		this.translated = new Map();
		this.stop = new AbortController();
	}

	/**
	 * @param {Passage[]} passages
	 * @param {string} targetLanguage from pack_language()
	 * @returns {Promise<boolean>} whether the browser offers to translate any of them
	 */
	async prepare(passages, targetLanguage) {
		const languages = passages.map(({ lang }) => pack_language(lang));
		for (const sourceLanguage of new Set(languages)) {
			if (!sourceLanguage || sourceLanguage.split("-")[0] === targetLanguage.split("-")[0]) continue;
			const pair = { sourceLanguage, targetLanguage };
			const answer = await this.translators.availability(pair).catch(() => "unavailable");
			if (answer !== "unavailable")
				this.groups.push({ pair, has_pack: answer === "available", loaded: 0, failures: 0, state: "waiting",
					passages: passages.filter((_, index) => languages[index] === sourceLanguage) });
		}
		return this.groups.length > 0;
	}

	/** @returns {{is_on: boolean, is_busy: boolean, has_failed: boolean, remaining: number, loaded?: number}} */
	status() {
		const busy = this.groups.filter(({ state }) => state === "busy");
		return {
			is_on: busy.length > 0 || this.translated.size > 0,
			is_busy: busy.length > 0,
			has_failed: this.groups.some(({ state }) => state === "failed"),
			remaining: this.groups.reduce((sum, { passages }) => sum + passages.length, 0) - this.translated.size,
			loaded: busy.find(({ has_pack }) => !has_pack)?.loaded,
		};
	}

	/**
	 * Translate as much as possible.  A pack that has failed comes last, so that it cannot consume every click.
	 * @param {"click" | "load"} cause
	 */
	async start(cause) {
		const running = this.groups
			.filter(({ state, has_pack }) => (state === "waiting" || state === "failed") && (has_pack || cause === "click"))
			.sort((a, b) => a.failures - b.failures || b.passages.length - a.passages.length);
		const first = running.find(({ has_pack }) => !has_pack), { signal } = this.stop;
		await Promise.all(running.map(async (group) => {
			group.state = "busy";
			this.on_change();
			const state = await this.translate_group(group, signal).catch((error) =>
				error.name === "NotAllowedError" && group !== first ? "waiting" : "failed");
			if (signal.aborted) return;
			group.state = /** @type {Group["state"]} */ (state);
			if (state === "failed") group.failures++;
			this.on_change();
		}));
	}

	/**
	 * @param {Group} group
	 * @param {AbortSignal} signal
	 * @returns {Promise<Model>} rejects as create() does, or if the download stalls
	 */
	create_model(group, signal) {
		return new Promise((resolve, reject) => {
			let is_over = false;
			const give_up = () => {
				is_over = true;
				reject(new DOMException("The language pack did not arrive.", "TimeoutError"));
			};
			let timer = setTimeout(give_up, PACK_STALL_MS);
			group.loaded = 0;
			this.translators.create({ ...group.pair, signal, monitor: (target) =>
				target.addEventListener("downloadprogress", (event) => {
					const { loaded } = /** @type {ProgressEvent} */ (event);
					if (is_over || loaded <= group.loaded) return;
					clearTimeout(timer);
					timer = setTimeout(give_up, PACK_STALL_MS);
					group.loaded = loaded;
					this.on_change();
				}) }).then((model) => is_over ? model.destroy() : resolve(model), reject).finally(() => clearTimeout(timer));
		});
	}

	/**
	 * @param {Group} group
	 * @param {AbortSignal} signal
	 * @returns {Promise<"done" | "failed">} rejects if there is no model
	 */
	async translate_group(group, signal) {
		const model = await this.create_model(group, signal);
		group.has_pack = true;
		this.on_change();
		for (const passage of group.passages.filter((one) => !this.translated.has(one))) {
			const parts = passage.read(), results = [];
			for (const part of parts) results.push((await model.translate(part).catch(() => "")).trim());
			if (signal.aborted) break;
			if (results.every(Boolean))
				this.translated.set(passage, results.some((text, index) => text !== parts[index]) ? passage.write(results) : null);
		}
		model.destroy();
		return group.passages.every((one) => this.translated.has(one)) ? "done" : "failed";
	}

	/** Stop all work, and show the originals. */
	restore() {
		this.stop.abort();
		this.stop = new AbortController();
		this.translated.forEach((undo) => undo?.());
		this.translated.clear();
		for (const group of this.groups) group.state = "waiting";
		this.on_change();
	}
}
