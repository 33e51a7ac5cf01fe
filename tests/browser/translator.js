/* A stand-in for the browser's Translator, whose real create() downloads from the browser's maker.
 *
 * It follows https://webmachinelearning.github.io/translation-api/, the algorithm "create an AI model object" of the
 * Writing Assistance APIs, and ai/translator/translator.optional.https.window.js of the web-platform tests:
 *
 * - A download requires and consumes a transient user activation.  Afterwards, the pair is "available".
 * - The monitor gets progress from 0 to 1, with or without a download.
 * - Aborting the signal rejects create(), or destroys its result.
 * - Blank text is returned unchanged, and text beyond the quota is refused.
 *
 * The translation of "Haus" from German into English is "de>en Haus". */
"use strict";

/** Replace the global Translator.  This function is also sent to browsers, so it uses nothing outside itself. */
function installTranslator() {
	const LANGUAGES = ["ar", "de", "en", "es", "fr", "ja", "zh", "zh-Hant"], ACTIVATION_MS = 5000, QUOTA = 1000;
	const storage = globalThis.document && location.protocol === "http:" ? localStorage : {};
	let activated = -Infinity;
	const control = {
		/** @type {string[]} the pairs that were passed to create() */
		created: [],
		/** @type {string[]} */
		texts: [],
		/** @type {(pair: string) => Promise<void>} the second half of a download */
		download: async () => {},
		/** @type {(pair: string, text: string) => string | Promise<string>} */
		answer: (pair, text) => `${pair} ${text}`,
		activate() { activated = performance.now(); },
	};
	for (const type of ["mousedown", "keydown"])
		globalThis.addEventListener?.(type, (event) => event.isTrusted && control.activate(), true);

	/** @param {{sourceLanguage: string, targetLanguage: string}} options */
	function examine({ sourceLanguage, targetLanguage }) {
		if (sourceLanguage === undefined || targetLanguage === undefined) throw new TypeError("a language is required");
		const tags = [sourceLanguage, targetLanguage].map((tag) => Intl.getCanonicalLocales(tag)[0]), pair = tags.join(">");
		return { pair, state: tags.every((tag) => LANGUAGES.includes(tag)) ? storage[pair] ?? "downloadable" : "unavailable" };
	}

	globalThis.Translator = {
		control,
		availability: async (options) => examine(options).state,
		async create({ signal, monitor, ...options }) {
			const { pair, state } = examine(options), target = new EventTarget(), life = new AbortController();
			const report = (/** @type {number} */ loaded) => {
				signal?.throwIfAborted();
				target.dispatchEvent(Object.assign(new Event("downloadprogress"), { loaded, total: 1, lengthComputable: true }));
			};
			control.created.push(pair);
			signal?.throwIfAborted();
			monitor?.(target);
			await null;
			if (state === "unavailable") throw new DOMException(pair, "NotSupportedError");
			if (state === "downloadable") {
				if (performance.now() - activated > ACTIVATION_MS) throw new DOMException(pair, "NotAllowedError");
				activated = -Infinity;
			}
			report(0);
			if (state !== "available") {
				report(0.5);
				await control.download(pair);
				storage[pair] = "available";
			}
			report(1);
			signal?.addEventListener("abort", () => life.abort(signal.reason));
			return {
				destroy: () => life.abort(),
				async translate(/** @type {string} */ text) {
					life.signal.throwIfAborted();
					if (text.length > QUOTA) throw new DOMException(pair, "QuotaExceededError");
					control.texts.push(text);
					const result = text.trim() ? await control.answer(pair, text) : text;
					life.signal.throwIfAborted();
					return result;
				},
			};
		},
	};
	return globalThis.Translator;
}

module.exports = { installTranslator };
