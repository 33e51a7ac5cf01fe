/* Language packs, clicks and failures of translation in the browser. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { PACK_STALL_MS, PageTranslation, pack_language } from "../../../node/http/page/assets/translation.mjs";
import { installTranslator } from "../translator.js";

/** @param {string[]} texts each with its language and parts, as in "de|Haus|Hof" */
async function open(texts, translators = installTranslator(), target = "en") {
	const shown = [...texts], page = new PageTranslation(translators, () => {}), { control } = translators;
	const is_offered = await page.prepare(texts.map((text, index) => ({
		lang: text.split("|")[0],
		read: () => text.split("|").slice(1),
		write(parts) {
			shown[index] = parts.join("|");
			return () => { shown[index] = text; };
		},
	})), target);
	const click = () => {
		control.activate();
		return page.start("click");
	};
	return { page, shown, is_offered, click, control, translators };
}

test("a tag selects its pack", () => {
	assert.deepEqual(["pt-BR", "zh-TW", "zh-CN", "DE", "en_US", ""].map(pack_language), ["pt", "zh-Hant", "zh", "de", "", ""]);
});

test("nothing is offered for the reader's language, an unavailable pair or an invalid tag", async () => {
	assert.equal((await open(["en-GB|House", "sw|Nyumba", "a b|c"])).is_offered, false);
	assert.equal((await open(["zh|水"], installTranslator(), "zh-Hant")).is_offered, false);
	assert.equal((await open(["sw|Nyumba", "de-AT|Haus"])).is_offered, true);
});

test("each pack takes a click, and the commonest language comes first", async () => {
	const { page, shown, click } = await open(["fr|Eau", "de|Haus|Hof", "de-AT|Weg"]);
	await click();
	assert.deepEqual(shown, ["fr|Eau", "de>en Haus|de>en Hof", "de>en Weg"]);
	assert.deepEqual([page.status().remaining, page.status().has_failed], [1, false]);
	await click();
	assert.deepEqual([shown[0], page.status().remaining], ["fr>en Eau", 0]);
	page.restore();
	assert.deepEqual([shown, page.status().is_on], [["fr|Eau", "de|Haus|Hof", "de-AT|Weg"], false]);
});

test("a later page downloads nothing, even with a user activation", async () => {
	const { click, translators, control } = await open(["de|Haus"]);
	await click();
	const { page, shown } = await open(["fr|Eau", "de|Weg"], translators);
	control.activate();
	await page.start("load");
	assert.deepEqual([shown, control.created], [["fr|Eau", "de>en Weg"], ["de>en", "de>en"]]);
});

test("a failing pack does not block the others", async () => {
	const { page, shown, click, control } = await open(["de|Haus", "de|Weg", "fr|Eau"]);
	control.download = async (pair) => { if (pair === "de>en") throw new DOMException("", "NetworkError"); };
	await click();
	assert.deepEqual([page.status().has_failed, page.status().is_on], [true, false]);
	await click();
	assert.deepEqual(shown, ["de|Haus", "de|Weg", "fr>en Eau"]);
});

test("a download fails after a time without progress, and can be tried again", async (context) => {
	/** @type {Map<number, () => void>} */
	const timers = new Map();
	let count = 0, arrive = () => {};
	context.mock.method(globalThis, "setTimeout", (/** @type {() => void} */ action, /** @type {number} */ ms) => {
		assert.equal(ms, PACK_STALL_MS);
		timers.set(++count, action);
		return count;
	});
	context.mock.method(globalThis, "clearTimeout", (/** @type {number} */ id) => timers.delete(id));
	const { page, shown, click, control } = await open(["de|Haus"]);
	control.download = () => new Promise((resolve) => {
		arrive = resolve;
		assert.deepEqual([...timers.keys()], [2]); // The progress to one half has restarted the time.
		timers.get(2)?.();
	});
	await click();
	assert.deepEqual([count, page.status().has_failed, page.status().is_busy, page.status().loaded], [2, true, false, undefined]);
	arrive();
	await new Promise(setImmediate);
	assert.deepEqual([shown, timers.size], [["de|Haus"], 0]);
	await click();
	assert.deepEqual([shown, page.status().has_failed], [["de>en Haus"], false]);
});

test("a refused, blank or unchanged translation leaves the whole original", async () => {
	const texts = [`de|Haus|${"a".repeat(1001)}`, "de|leer", "de|Bonn", "de|Weg"];
	const { page, shown, click, control } = await open(texts);
	control.answer = (_, text) => ({ leer: " ", Bonn: "Bonn" })[text] ?? "done";
	await click();
	assert.deepEqual([shown, page.status().has_failed, page.status().remaining], [[...texts.slice(0, 3), "done"], true, 2]);
});

test("nothing changes after the reader has returned to the originals", async () => {
	for (const moment of ["download", "answer"]) {
		const { page, shown, click, control } = await open(["de|Haus"]);
		control[moment] = async () => {
			page.restore();
			return "late";
		};
		await click();
		assert.deepEqual([shown, page.status().is_on, page.status().has_failed], [["de|Haus"], false, false]);
	}
});
