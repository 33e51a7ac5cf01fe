/*
 * A Chinese company applies to the host "gamma", uploads 30 products with prices, and adds English texts.  Readers use "beta".
 * Usage: seller.js BUILD-DIR
 */
"use strict";
const assert = require("assert/strict");
const fs = require("fs");
const { waitFor } = require("../editor/site");
const { installTranslator } = require("../translator");
const { PUBLISH, RESULT } = require("./drafts");
const { Scene, run } = require("./scene");
const { PASSWORD, acceptInvitation } = require("./steps");

const CLICKS_MAX = 10;
const PASSKEY = "#passkey-button";
const FORM = { name: "王芳", email: "wang@ports.example", institution: "东海港航数据有限公司", other_title: "East Sea Port Data Ltd", short_name: "ports" };
const NUMBERS = Array.from({ length: 30 }, (_, i) => i + 1);
const TITLES = NUMBERS.map((n) => `第${n}号港口船期`), ENGLISH_TITLES = NUMBERS.map((n) => `Sailings of <port> ${n}`);
const TEXTS = NUMBERS.map((n) => `第${n}号港口的船舶到港和离港时间。\n每日更新，可通过 API 获取。`);
const ENGLISH_TEXTS = NUMBERS.map((n) => `Daily arrivals and departures at port ${n}.`);
const LIST = `编号,产品名称,描述,价格\n${NUMBERS.map((n) => `P${n},${TITLES[n - 1]},"${TEXTS[n - 1]}",${n === 2 ? "免费" : "8000元/年"}\n`).join("")}`;

const KEPT = {
	语音时长: "1200 小时",
	"录音设备<img src=x onerror=hacked=1>": "=1+1 <script>hacked=1</script> 固定电话 https://example.org/devices",
	标注规范: "每段录音都经过两人独立转写，并由第三人复核。".repeat(20),
};
const [HOURS, DEVICE, GUIDE] = Object.keys(KEPT);
const OWN_LIST = `货号,产品名称,英文名称,价格,${HOURS},货架,${DEVICE},批次,${GUIDE}\n`
	+ `V1,粤语通话,Cantonese calls,0.2元/次,${KEPT[HOURS]},Northshelf,${KEPT[DEVICE]},Lot77,${KEPT[GUIDE]}\n`;

/** @param {import("playwright-core").Page} page @returns {Promise<string[]>} */
const typed = (page) => page.locator("[name=english]").evaluateAll((all) => all.map((one) => one.value));

/** @param {import("playwright-core").Page} page @param {string[]} lines */
async function paste(page, lines) {
	await page.evaluate((text) => navigator.clipboard.writeText(text), `${lines.join("\r\n")}\r\n`);
	await page.keyboard.press("Control+V");
}

/** Reload a page until it has an element. @param {import("../editor/user").User} user @param {string} selector */
const awaitChange = (user, selector) => waitFor(async () => await user.count(selector) > 0 || !await user.page.reload(), selector);

/** @param {any} scene @param {string} list */
async function upload({ steward, editor, federation }, list) {
	await steward.page.goto(`${editor}/upload`);
	await steward.upload(federation.file("list.csv", list));
	await steward.passSteps();
}

/** @param {import("../editor/user").User} steward */
async function publish(steward) {
	await steward.press(PUBLISH);
	await steward.find(RESULT).waitFor();
}

/** @type {Record<string, (scene: any) => Promise<void>>} each step continues from the previous one */
const steps = {
	async "a paste is split into texts"() {
		const source = fs.readFileSync(`${__dirname}/../../../tools/editor/assets/modules/titles.js`, "base64");
		const { splitTitles } = await import(`data:text/javascript;base64,${source}`);
		for (const [text, titles] of [["a\r\nb\r\nc\r\n", "a|b|c"], ["\na\n\nb\n\nc\n\n", "a|b|c"], ["a\n\nc\n\n\n", "a||c"], ["a\nb\n\n", "a|b|"],
			["一\ta\n二\t b \n四\tc", "a|b|四 c"], ["a\nb\nc\nd", "a|b|c|d"], ["a\n", "a"], ["", ""],
			["1. a\n2. 3 b\n3. c", "a|3 b|c"], ["1、a\n\n2) b\n\n(3) c", "a|b|c"], ["1\t一\ta\n\n3\t三\tc", "a||c"], ["1. a\n2.\n3. c", "a||c"],
			["1. a\nb\n3. c", "1. a|b|3. c"], ["1. FC Köln\n1. FC Union", "1. FC Köln|1. FC Union"], ["1.5 m\n2.5 m", "1.5 m|2.5 m"],
			["1 day\n2 days", "1 day|2 days"], ["Here they are:\r\n\r\n1. a\r\n2. b\r\n", "a|b"], ["Note: a\nb:\nc", "Note: a|b:|c"]])
			assert.equal(splitTitles(text, ["一", "二", "三"]).join("|"), titles);
		assert.deepEqual(splitTitles("a:\nb", ["一：", "二"]), ["a:", "b"]);
		assert.deepEqual(splitTitles("7. a\n8. b", ["一", "二"], 7), ["a", "b"]);
		assert.deepEqual(splitTitles("1. a\n2. b", ["1、一", "2、二"]), ["1. a", "2. b"]);
	},

	async "the company applies with both its names, and is admitted"(scene) {
		const { federation, federation: { beta, gamma } } = scene;
		scene.inspector.language = "en";
		await federation.run("federation", "create", "Open Shores", "--out", `${federation.work}/federation`, "--council", "gamma",
			"--member", "gamma=Secretariat,country=FJ", "--member", "beta=Port,country=TO");
		await gamma.fedcat("charter", "propose", "--checkpoint-seconds=1");
		for (const member of [gamma, beta]) await member.startNode("--custody=on");
		gamma.editorOptions = ["--inbox-listen=127.0.0.1:0"];
		await gamma.startEditor();
		await waitFor(async () => (await gamma.json("status")).signing.confirmed, "the host's log");
		const invitation = await gamma.fedcat("editor", "invite", "officer", "--role", "approver");
		const { link } = await gamma.json("charter", "officer", "add", "officer");
		const officer = await scene.open(), steward = scene.steward = await scene.open();
		await officer.addAuthenticator();
		const host = await acceptInvitation(officer, invitation.trim().replace("127.0.0.1", "localhost"));
		await officer.page.goto(link);
		await officer.follow(PASSKEY);
		await officer.page.goto(`${host}/member`);
		await officer.follow("#inbox-warning button");
		await officer.press("#applications");
		await officer.submit("#applications");

		await steward.page.goto(`${beta.url}/federation`);
		await awaitChange(steward, ".apply a");
		await steward.follow(".apply a");
		for (const [name, text] of Object.entries(FORM)) await steward.type(`[name=${name}]`, text);
		await steward.select("#country", "CN");
		await steward.type("#sector", "water");
		await steward.press("#host-yes");
		await scene.see(steward, "apply", "#other_title");
		scene.inspector.language = "en-GB";
		await steward.follow("#send");
		const status = await steward.text("#link");
		await officer.page.goto(`${host}/council/members`);
		assert((await officer.text("[id^=application-]")).includes(FORM.other_title));
		await officer.follow("[id^=application-] .button");
		assert((await officer.text(".summary")).includes(FORM.other_title));
		const application = officer.page.url();
		await officer.follow(PASSKEY);

		await steward.page.goto(status);
		await steward.press("#open-editor");
		await steward.find("#repeat").waitFor();
		scene.editor = steward.page.url().replace(/\/invitation\/.*/, "");
		await steward.setPassword(PASSWORD);
		await steward.follow("#keep");
		await steward.page.goto(status);
		await officer.page.goto(application);
		await officer.type("#fingerprint", await steward.text("#fingerprint"));
		await officer.submit("#fingerprint");
		await officer.follow("#step [href='/council/members']");
		await officer.follow("#propose");
		await officer.follow(PASSKEY);
		await officer.find("#motion[data-state=adopted]").waitFor();
		await steward.page.goto(`${scene.editor}/key`);
		await steward.follow("#admitted button");
	},

	async "30 products get English titles and descriptions in at most ten clicks and two pastes"(scene) {
		const { steward, steward: { page, press } } = scene;
		let clicks = 0;
		await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
		await upload(scene, LIST);
		assert.match(await steward.text("#no-english"), /30 datasets have no English title/);
		steward.press = (/** @type {string} */ selector) => (clicks++, press.call(steward, selector));
		await publish(steward);
		for (const [task, originals, english] of [["#no-english", TITLES, ENGLISH_TITLES], ["#no-english-description", TEXTS, ENGLISH_TEXTS]]) {
			await awaitChange(steward, task);
			assert.equal(await steward.count(".tasks li"), 1);
			await steward.follow(`${task} a`);
			assert.equal(await steward.count("#second-name"), 0);
			await steward.press("#titles-copy button");
			await steward.find("#english-0:focus").waitFor();
			assert.equal(await page.evaluate(() => navigator.clipboard.readText()), originals.map((text) => text.replace("\n", " ")).join("\n"));
			await paste(page, english.map((text, i) => `${i + 1}. ${text}`));
			assert.deepEqual(await typed(page), english);
			await scene.see(steward, task.slice(1), "#english-29");
			await steward.follow(".titles .primary");
			await publish(steward);
		}
		steward.press = press;
		console.log(`${clicks} clicks`);
		assert(clicks <= CLICKS_MAX);
	},

	async "another node shows each reader her language"(scene) {
		const { url } = scene.federation.beta;
		const reader = await scene.open({ viewport: { width: 390, height: 700 } }), chinese = await scene.open({ locale: "zh-CN" });
		await reader.page.goto(`${url}/?q=departures`);
		await awaitChange(reader, "main:has-text('30 results')");
		await scene.see(reader, "results", `.hit:has-text("${FORM.other_title}"):has-text("CNY 8,000 / year")`);
		await reader.page.goto(`${url}/listing/ports/P1`);
		await scene.see(reader, "product", "h1");
		for (const text of [ENGLISH_TITLES[0], ENGLISH_TEXTS[0], FORM.other_title, "Fee: CNY 8,000 / year, stated as 8000元/年"])
			assert((await reader.page.innerText("main")).includes(text), text);
		await reader.follow("#use a[href*='/request?']");
		assert.match(await reader.text("#statement"), /CNY 8,000 \/ year, stated as 8000元\/年/);
		await reader.page.goto(`${url}/listing/ports/P2`);
		assert.match(await reader.text("#use"), /Fee: Free/);
		await chinese.page.goto(`${url}/listing/ports/P1`);
		const shown = await chinese.page.innerText("main");
		for (const text of [TITLES[0], TEXTS[0].split("\n")[0], FORM.institution, "8000元/年"]) assert(shown.includes(text), text);
		assert.equal(await chinese.text("h1"), TITLES[0]);
		assert.doesNotMatch(shown, /CNY|Daily arrivals/);
	},

	async "the same list signs nothing, and a changed description is a question"(scene) {
		const { steward } = scene;
		await upload(scene, LIST);
		assert.match(await steward.text(), /nothing to publish/);
		await upload(scene, `${LIST.replace("第1号港口的船舶到港和离港时间", "集装箱的装卸费率")}P31,每週航班,航班時刻,5元\nP32,每月运价,运价指数,5元\nP33,每日水位,水位,5元\n`);
		await scene.see(steward, "question", ".question:has-text('Is its English description still right?'):has-text('集装箱的装卸费率')");
		await publish(steward);
	},

	async "the browser's translator fills only empty fields, with a click for each pack"(scene) {
		const { steward, steward: { page } } = scene;
		await page.addInitScript(installTranslator);
		await page.goto(`${scene.editor}/advice/titles`);
		await awaitChange(steward, "#english-2");
		await page.focus("#english-0");
		await paste(page, ["", ""]);
		await scene.see(steward, "mismatch", "#titles-mismatch:has-text('Pasted lines: 2')");
		await steward.type("#english-1", "Freight rates");
		assert.deepEqual(await page.evaluate(() => Reflect.get(window, "Translator").control.created), []);
		await steward.press("#titles-suggest button");
		await steward.find("#titles-suggest:has-text('another language pack: 1')").waitFor();
		await steward.press("#titles-suggest button");
		await waitFor(async () => (await typed(page))[0] !== "", "the second pack");
		await scene.see(steward, "suggestions", "#titles-suggest:has-text('Read and correct each suggestion')");
		assert.deepEqual(await typed(page), ["zh-Hant>en 每週航班", "Freight rates", "zh>en 每日水位"]);
	},

	async "another node shows and finds three of a list's five own columns"(scene) {
		const { steward, inspector, federation, federation: { beta } } = scene;
		const tab = await scene.open({ storageState: await steward.page.context().storageState() });
		await tab.page.goto(`${scene.editor}/upload`);
		await tab.upload(federation.file("speech.csv", OWN_LIST));
		await tab.follow("#private .head a");
		for (const heading of Object.keys(KEPT))
			await tab.page.locator("li", { hasText: heading }).getByRole("radio", { name: "Show on the page" }).check();
		await scene.see(tab, "own-columns", ".upload-bar");
		await tab.passSteps();
		await scene.see(tab, "kept-review", "#public-columns:has-text('1200')");
		await publish(tab);

		const reader = await scene.open();
		await reader.page.goto(`${beta.url}/?q=固定电话`);
		await awaitChange(reader, ".hit:has-text('Cantonese calls'):has-text('CNY 0.2 per use')");
		await reader.follow(".hit a:has-text('Cantonese calls')");
		const [address] = reader.page.url().split("?"), { audits, language } = inspector;
		inspector.audits = [...audits, "dark"];
		for (const [lang, width, colorScheme] of [["en", 1280, "light"], ["en", 390, "dark"], ["zh", 1280, "dark"], ["zh", 390, "light"],
			["ar", 1280, "light"], ["ar", 390, "dark"]]) {
			await reader.page.setViewportSize({ width, height: 800 });
			await reader.page.emulateMedia({ colorScheme });
			await reader.page.goto(`${address}?lang=${lang}`);
			inspector.language = lang;
			await scene.see(reader, `kept-${lang}-${width}`, "#kept .folded summary");
			assert.deepEqual(await reader.page.locator("#kept dt").allTextContents(), Object.keys(KEPT));
			assert.deepEqual(await reader.page.locator("#kept .lines").allTextContents(), Object.values(KEPT));
			assert.doesNotMatch(await reader.page.content(), /Northshelf|Lot77|货架|批次/);
		}
		Object.assign(inspector, { audits, language });
		assert.equal(await reader.count("#kept a[href='https://example.org/devices']"), 1);
		for (const format of ["native", "ckan", "datajson", "turtle"])
			assert.doesNotMatch(await beta.fedcat("export", "--format", format), /Northshelf|Lot77|货架|批次/);
	},

	async "an erasure removes the English texts from another node"({ steward, editor, federation: { beta } }) {
		const isShown = async () => /Sailings of &lt;port&gt; 7|at port 7/.test(await (await fetch(`${beta.url}/listing/ports/P7`)).text());
		assert(await isShown());
		await steward.follow(".titles .primary");
		await steward.page.goto(`${editor}/listing/erase?id=P7`);
		await steward.press("[name=confirm]");
		await steward.submit("[name=confirm]");
		await publish(steward);
		await waitFor(async () => !await isShown(), "the erasure");
	},

	async "without a second name, the page for titles asks for one"(scene) {
		const { steward, editor } = scene;
		await steward.page.goto(`${editor}/member`);
		await steward.find("#other_title").fill("");
		await steward.follow("form:has(#other_title) .primary");
		await steward.page.goto(`${editor}/advice/titles`);
		await scene.see(steward, "second-name", "#second-name");
		await steward.type("#other_title", FORM.other_title);
		await steward.type("#english-0", "Weekly flights");
		const [tab] = await Promise.all([steward.page.context().waitForEvent("page"), steward.press("#second-name button")]);
		await tab.getByText("The details are published.").waitFor();
		assert.deepEqual([await tab.inputValue("#other_title"), (await typed(steward.page))[0]], [FORM.other_title, "Weekly flights"]);
	},
};

run(Scene, "seller", async (scene) => {
	for (const [name, action] of Object.entries(steps))
		if (!await scene.step(name, () => action(scene))) break;
});
