/*
 * A company whose host keeps its key publishes three first lists, and then corrects one.  Readers use "beta".
 * Usage: first_list.js BUILD-DIR
 */
"use strict";
const assert = require("assert/strict");
const { execFileSync } = require("child_process");
const fs = require("fs");
const { waitFor } = require("../editor/site");
const { PUBLISH, prepare, publish } = require("./drafts");
const { Scene, run } = require("./scene");
const { acceptInvitation, admit, invite } = require("./steps");

const PRICE_LIST = `${__dirname}/../../../tools/demo-data/price-list.csv`;
const PRODUCTS = [
	["编号", "产品名称", "描述", "价格（万元/年）", "密级", "备注", "下载链接", "负责人"],
	["P1", "港口船期", "船舶到港和离港时间。", 12, "公开", "", "https://files.example.org/p1.csv", "王芳"],
	["P2", "集装箱运价", "每周运价指数。", 8, "公开", "每周一更新", "https://files.example.org/p2.csv", "李强"],
	["P3", "潮汐水位", "每小时水位。", 3, "仅限合作方", "", "https://files.example.org/p3.csv", "王芳"],
	["P4", "客户名单", "全部客户。", 50, "机密", "", "https://files.example.org/p4.csv", "李强"],
];

/** @param {string} path @param {unknown[]} rows @returns {string} path */
function workbook(path, rows) {
	execFileSync("python3", [`${__dirname}/workbook.py`, path], { input: JSON.stringify(rows) });
	return path;
}

/**
 * Publish a file from Home, and count the clicks and the pages after Home.  A page that an answer redraws counts again.
 * @param {any} scene
 * @param {string} file
 * @param {() => Promise<void>} [answer] what the steward does on the review
 * @returns {Promise<{clicks: number, screens: number}>}
 */
async function publishFromHome({ steward, editor }, file, answer) {
	const { page, press } = steward, counts = { clicks: 0, screens: 0 };
	const count = () => { counts.screens += Number(!/\/(reading|progress)$/.test(new URL(page.url()).pathname)); };
	await page.goto(editor);
	steward.press = (/** @type {string} */ selector) => (counts.clicks++, press.call(steward, selector));
	page.on("load", count);
	await steward.press("#add-datasets summary");
	await steward.follow("#add-datasets a[href$='/upload']");
	await steward.upload(file);
	await steward.find("#decision").waitFor();
	await answer?.();
	await publish(steward);
	await page.waitForLoadState();
	page.off("load", count);
	steward.press = press;
	console.log(counts);
	return counts;
}

/** Inspect the current page at two widths, in the dark, and in three languages. @param {any} scene @param {string} name */
async function seeEverywhere({ steward, inspector, open }, name) {
	const tab = await open({ storageState: await steward.page.context().storageState() }), { audits, language } = inspector;
	inspector.audits = [...audits, "dark"];
	for (const [lang, width, colorScheme] of [["en", 1280, "light"], ["en", 390, "dark"], ["zh", 1280, "dark"], ["zh", 390, "light"],
		["ar", 1280, "light"], ["ar", 390, "dark"]]) {
		await tab.page.setViewportSize({ width, height: 800 });
		await tab.page.emulateMedia({ colorScheme });
		await tab.page.goto(`${steward.page.url().split("?")[0]}?lang=${lang}`);
		inspector.language = lang;
		await inspector.inspect(tab.page, `${name}-${lang}-${width}`);
	}
	await tab.page.goto(`${steward.page.url().split("?")[0]}?lang=en`);
	Object.assign(inspector, { audits, language });
	await tab.page.context().close();
}

/** @param {any} scene @param {string} selector @returns {Promise<string[]>} */
const texts = ({ steward }, selector) => steward.page.locator(selector).allInnerTexts();

/** @type {Record<string, (scene: any) => Promise<void>>} each step continues from the previous one */
const steps = {
	async "the company is admitted"(scene) {
		const { federation, federation: { alpha } } = scene;
		await federation.start();
		await alpha.stop();
		await alpha.startNode("--custody=on");
		alpha.editorOptions = ["--inbox-listen=127.0.0.1:0"];
		await alpha.startEditor();
		scene.open = scene.open.bind(scene);
		scene.inspector.language = "en-GB";
		const steward = scene.steward = await scene.open();
		scene.editor = await acceptInvitation(steward, await invite(alpha));
		await steward.follow("#keep");
		await admit(alpha);
		await steward.page.reload();
		await steward.follow("#admitted button");
	},

	async "the demo's price list takes three screens, and its one question redraws the page"(scene) {
		const { steward } = scene;
		const { clicks, screens } = await publishFromHome(scene, PRICE_LIST, async () => {
			await seeEverywhere(scene, "prices");
			assert.deepEqual(await texts(scene, "main h2:not(.listing *, details *)"),
				["Needs your answer", "How a dataset will look", "Published columns: 5", "Stays private", "Will change 3"]);
			assert.match(await steward.text("#sample"), /Vehicle queues at the piers[^]*On request[^]*600/);
			assert.deepEqual(await texts(scene, "#public-columns b"), ["SKU", "Product name", "Description", "Price", "Last updated"]);
			assert.deepEqual(await texts(scene, "#private-columns b"), ["Account manager", "Status"]);
			assert.match(await steward.text("#private"), /Charter bookings[^]*“Status” has the value “Draft”/);
			await steward.follow("[name=date_order][value=day-first]");
			await steward.find("#decision").waitFor();
			assert.equal(await steward.count("#table-questions"), 0);
		});
		assert.deepEqual({ clicks, screens }, { clicks: 6, screens: 3 + 1 });
		await scene.see(steward, "result", "#unpublished-rows:has-text('Charter bookings')");
		await steward.page.goto(scene.editor);
		await scene.see(steward, "home", ".unpublished:has-text('Charter bookings')");
		await steward.follow(".unpublished a");
		await scene.see(steward, "unpublished", "#unpublished-rows:has-text('Draft')");
	},

	async "the template takes three screens"(scene) {
		const { steward, federation } = scene;
		await steward.page.goto(`${scene.editor}/upload`);
		const file = workbook(await steward.download("a[href$='/workbook/template']", federation.work), [
			{ id: "wells", "title@en": "Depths of wells", "description@en": "Measured each month." },
			{ id: "pumps", "title@en": "Working pumps", "description@en": "Counted each year." }]);
		assert.deepEqual(await publishFromHome(scene, file, () => scene.see(steward, "template", "#sample")), { clicks: 5, screens: 3 });
	},

	async "a Chinese workbook takes four screens, because all its questions are asked at once"(scene) {
		const { steward, federation, federation: { beta } } = scene;
		const { screens } = await publishFromHome(scene, workbook(`${federation.work}/产品目录.xlsx`, PRODUCTS), async () => {
			await seeEverywhere(scene, "chinese");
			await steward.press(".meaning:has-text('仅限合作方') [value=request]");
			assert(await steward.find(PUBLISH).isHidden(), "Publish would sign a plan without this answer");
			await steward.press(".meaning:has-text('机密') [value=private]");
			await steward.press(".asked [value=none]");
			await steward.follow("[name=links][value=no]");
			await scene.see(steward, "chinese-answered", "#decision");
			assert.equal(await steward.count("#table-questions"), 0);
		});
		assert.equal(screens, 4);
		await waitFor(async () => (await beta.fedcat("export", "--format", "native")).includes("潮汐水位"), "the list on another node");
		const exported = await beta.fedcat("export", "--format", "native");
		assert.match(exported, /集装箱运价/);
		assert.doesNotMatch(exported, /客户名单|每周一更新|files\.example\.org|王芳|仅限合作方/);
	},

	async "after an update, an Undo and a corrected upload, another node matches the last file"(scene) {
		const { steward, editor, federation, federation: { beta } } = scene;
		const original = fs.readFileSync(PRICE_LIST, "utf8");
		const added = "tides,Tide heights,Hourly heights at each pier.,200 USD / year,01/07/2026,Mere,Released\n";
		const list = (/** @type {number} */ price) => federation.file("price-list.csv", original.replace("600", `${price}`).replace("450", "500") + added);
		await prepare(steward, editor, list(6500));
		await publish(steward);
		await steward.follow("form[action*='/history/undo'] button");
		await publish(steward);
		await prepare(steward, editor, list(650));
		await scene.see(steward, "corrected", "#questions:has-text('comes from an edit or an Undo')");
		await steward.follow("#list-edited button[value='take edited']");
		await publish(steward);
		for (const [id, fee] of [["pier-queues", "650"], ["onboard-sales", "500"], ["tides", "200"]])
			await waitFor(async () => (await (await fetch(`${beta.url}/listing/ngo/${id}`)).text()).includes(`${fee} USD / year`), `${id} for ${fee}`);
	},
};

run(Scene, "first-list", async (scene) => {
	for (const [name, action] of Object.entries(steps))
		if (!await scene.step(name, () => action(scene))) break;
});
