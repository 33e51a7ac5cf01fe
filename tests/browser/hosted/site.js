/*
 * The usual federation in a browser: a host, two other nodes, and a hosted company with a kept key and closed data.
 * The company gets from its invitation to its own site without a command, and a buyer gets from there to a grant.
 * Usage: site.js BUILD-DIR
 */
"use strict";
const assert = require("assert/strict");
const { createHash } = require("crypto");
const { once } = require("events");
const fs = require("fs");
const http = require("http");
const { waitFor } = require("../editor/site");
const { PUBLISH, RESULT } = require("./drafts");
const { installTranslator } = require("../translator");
const { Mailbox } = require("./mailbox");
const { Scene, run } = require("./scene");
const { HOME, PASSPHRASE, acceptInvitation, chooseFile } = require("./steps");

const CLICKS_MAX = 30, SITE_CLICKS_MAX = 20; // with the sample, and without it
const COMPANY = "Nine Isles Ferry Company", PRODUCT = "Ticket sales by route", RIVAL = "Ticket sales by route at half price";
const STEWARD = "data@ferries.example", CONTACT = "sales@ferries.example", BUYER = "buyer@example.org";
const ORANGE = "#ff6a00", YELLOW = "#ffcc00";
const PASSKEY = "#passkey-button", SAVE = "form:has(#colour) .primary";
const LOGO = `${__dirname}/../../../tools/demo-data/ferries.png`;
// Noise does not compress, so this image must shrink below the size that its pixels allow.
const NOISE = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 400 100"><filter id="f"><feTurbulence baseFrequency=".7"/></filter>
<rect width="400" height="100" filter="url(#f)"/></svg>`;
const LIST = `ID,Title,Description,Format,Price
sales,${PRODUCT},Daily passengers and vehicles on 14 routes.,CSV,USD 900 per year
engines,Engine sensor readings,Temperature and vibration of 22 engines.,Parquet,USD 4000
fuel,Vessel fuel use,Litres for each voyage.,XLSX,USD 250
`;
const SAMPLE = [["date", "route_name", "passengers"], ...Array.from({ length: 8 }, (_, i) => [`2026-12-0${i + 1}`, "Suva to Levuka", `${310 + i}`])];

/** @param {string} site @returns {Promise<string>} the logo in base64 */
const logoOf = async (site) => Buffer.from(await (await fetch(`${site}/logo`)).arrayBuffer()).toString("base64");

/** Choose a logo. @param {import("../editor/user").User} user @param {string} file @returns {Promise<string>} as logoOf() */
async function chooseLogo(user, file) {
	const field = user.find("[name=logo]"), old = await field.inputValue();
	const [chooser] = await Promise.all([user.page.waitForEvent("filechooser"), user.press("#logo")]);
	await chooser.setFiles(file);
	await waitFor(async () => await field.inputValue() !== old, "the reduced logo");
	return field.inputValue();
}

/** @param {any} scene @param {string} colour */
async function publishColour({ steward, editor, site }, colour) {
	await steward.page.goto(`${editor}/member`);
	await steward.type("#colour", colour);
	await steward.follow(SAVE);
	await waitFor(async () => (await (await fetch(site)).text()).includes(colour), "the colour");
}

/**
 * Inspect the buyer's page, which must have the company's brand and no other member's dataset.
 * @param {any} scene
 * @param {string} screen
 * @param {string} selector
 * @param {string} colour
 */
async function seeBranded(scene, screen, selector, colour = ORANGE) {
	await scene.see(scene.buyer, `buyer-${screen}`, selector);
	const html = await scene.buyer.page.content();
	assert(html.includes(`--accent:${colour}`) && !html.includes("half price"), screen);
	assert(await scene.buyer.find(".logo").evaluate((logo) => logo.naturalWidth > 0), screen);
}

/** @type {Record<string, (scene: any) => Promise<void>>} each step continues from the previous one */
const steps = {
	async "an officer invites a company"(scene) {
		const { federation, federation: { alpha, beta, gamma } } = scene;
		scene.inspector.language = "en";
		await federation.run("federation", "create", "Open Shores", "--out", `${federation.work}/federation`, "--council", "gamma",
			"--member", "gamma=Secretariat,country=FJ", "--member", "alpha=Airline,country=FJ", "--member", "beta=Port,country=TO");
		for (const member of [gamma, beta, alpha]) await member.startNode("--custody=on");
		await beta.fedcat("publish", federation.file("rival.jsonl", JSON.stringify({ id: "rival", listing: { title: { en: RIVAL } } })));
		scene.mailbox = new Mailbox();
		gamma.editorOptions = ["--inbox-listen=127.0.0.1:0", "--hosted-files-quota=200M", ...await scene.mailbox.start()];
		await gamma.startEditor();
		const { invitation, link } = await gamma.json("charter", "officer", "add", "officer");
		const officer = scene.officer = await scene.open();
		await officer.addAuthenticator();
		scene.host = await acceptInvitation(officer, invitation);
		await officer.page.goto(link);
		await officer.follow(PASSKEY);
		await officer.page.goto(`${scene.host}/council/import`);
		await officer.upload(federation.file("members.csv", `Name,Country,Email\n${COMPANY},FJ,${STEWARD}\n`));
		await officer.follow("#continue");
		await officer.follow(PASSKEY);
	},

	async "its steward has a branded site with a sample on another node in at most 30 clicks"(scene) {
		const { officer, federation } = scene;
		const steward = scene.steward = await scene.open(), press = steward.press;
		let clicks = 1; // the link in the email; a menu or a file dialogue is one click, and typing is none
		steward.press = (/** @type {string} */ selector) => (clicks++, press.call(steward, selector));
		scene.editor = await acceptInvitation(steward, (await scene.mailbox.take(STEWARD)).link);
		scene.site = `${federation.beta.url}/members/${scene.editor.split("/").pop()}`;
		await steward.follow("#keep");
		await officer.page.goto(`${scene.host}/council/members`);
		await officer.follow("#propose");
		await officer.follow(PASSKEY);
		await officer.find("#motion[data-state=adopted]").waitFor();
		await steward.page.goto(`${scene.editor}/key`);
		await steward.follow("#admitted button");
		await scene.see(steward, "getting-started", "#checklist > #first-site:last-child");
		await steward.follow("#first-place [name=place]");
		await steward.press("#add-datasets summary");
		await steward.follow("#add-datasets [href$='/upload']");
		await steward.upload(federation.file("list.csv", LIST));
		await steward.passSteps();
		await steward.press(PUBLISH);
		await steward.find(RESULT).waitFor();

		const beforeSample = clicks;
		await steward.follow("a[href*='id=sales&'][href$='as=sample']");
		const [chooser] = await Promise.all([steward.page.waitForEvent("filechooser"), steward.press("[type=file]")]);
		await chooser.setFiles(federation.file("sales.csv", SAMPLE.join("\n")));
		await steward.follow("button[value=review]");
		assert.match(await steward.text("#attached"), /Anyone can download this sample/);
		assert.deepEqual(await steward.page.locator(".sample-rows td").allTextContents(), SAMPLE.slice(1).flat());
		await steward.press(PUBLISH);
		await steward.find(RESULT).waitFor();
		const sampleClicks = clicks - beforeSample;

		await steward.follow("header .name");
		await steward.follow("#first-site .title");
		await steward.type("#contact", CONTACT);
		await steward.type("[name=new-description]", "We carry two million passengers a year between nine islands.");
		await steward.type("#colour", ORANGE);
		const logo = await chooseLogo(steward, LOGO);
		await steward.find("#logo").setInputFiles(federation.file("broken.png", "no image"));
		await scene.see(steward, "settings", "#logo-problem");
		assert.match(await steward.text(".site-preview"), /two million/);
		await steward.follow(SAVE);
		console.log(`${clicks} clicks`);
		assert(clicks <= CLICKS_MAX && clicks - sampleClicks <= SITE_CLICKS_MAX);
		await waitFor(async () => await logoOf(scene.site) === logo, "the logo on another node");
		await waitFor(async () => (await (await fetch(scene.site)).text()).includes("3 datasets"), "the index");
		scene.snippet = await steward.find("#snippet").inputValue();
	},

	async "the host shows the sample once it is on the screen, and the site can be translated"(scene) {
		const { gamma } = scene.federation;
		const { page } = await scene.open({ locale: "de", viewport: { width: 390, height: 300 } });
		await page.goto(`${scene.site}?q=ticket`);
		await page.click(".hit .title");
		const { origin } = new URL(await page.getAttribute(".data-file:not([data-own])", "data-url"));
		fs.appendFileSync(`${gamma.dir}/config`, `public-inbox = ${origin}\n`);
		gamma.servers[0].kill("SIGHUP");
		const url = gamma.url + new URL(page.url()).pathname;
		// The node closes its connections while it reloads.
		await waitFor(async () => (await fetch(url).then((answer) => answer.text()).catch(() => "")).includes(" data-own"), "the setting");
		/** @type {string[]} */
		const requests = [];
		page.on("request", (request) => requests.push(`${request.url()} ${request.postData()}`));
		await page.addInitScript(installTranslator);
		await page.goto(url);
		await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
		assert.equal(requests.filter((one) => one.includes("/files/")).length, 0);
		await page.locator(".data-file").scrollIntoViewIfNeeded();
		await page.waitForSelector(".member [data-state=figures]");
		assert.deepEqual(["/files/", '"click"'].map((part) => requests.filter((one) => one.includes(part)).length), [1, 0]);
		await page.click("text=Translate this page");
		assert.match(await page.innerText("h1"), /^en>de /);
		await page.close();
	},

	async "a buyer previews the sample, asks, confirms the address and reads the grant"(scene) {
		const { steward, mailbox, inspector, federation: { beta, gamma } } = scene;
		const buyer = scene.buyer = await scene.open({ locale: "en" });
		for (const node of [beta, gamma])
			await waitFor(async () => (await node.fedcat("search", "ticket")).includes(RIVAL), "the competitor's dataset");
		inspector.audits = ["structure", "light", "dark"];
		await buyer.page.goto(`${scene.site}?q=ticket`);
		await seeBranded(scene, "list", ".hit:has-text('On request'):has-text('USD 900 per year')");
		await buyer.follow(".hit .title");
		await buyer.press("[data-read]");
		await seeBranded(scene, "preview", "[data-state=figures]");
		assert.deepEqual(await buyer.page.locator(".sheet tr:not(.figures) > *").allTextContents(), SAMPLE.flat());

		await buyer.follow("main a:text-is('Request access')");
		scene.form = buyer.page.url();
		await seeBranded(scene, "form", "[name=purpose]");
		for (const [name, text] of Object.entries({ name: "A buyer", email: BUYER, institution: "Hotel", period: "A year", purpose: "Forecasts" }))
			await buyer.type(`[name=${name}]`, text);
		await buyer.find("#country").selectOption({ label: "Tonga" });
		await buyer.select("#category", "commercial");
		await buyer.submit("[name=purpose]");
		const receipt = await mailbox.take(BUYER, "status");
		await buyer.page.goto(receipt.link);
		await seeBranded(scene, "status", "#code");
		await buyer.type("#code", receipt.text.match(/^[A-Z2-7]{10}$/m)[0]);
		await buyer.submit("#code");
		assert.match(await buyer.text(), /Email confirmed/);

		const notice = await mailbox.take(STEWARD, "inbox");
		await steward.page.goto(notice.link);
		assert.match(await steward.text(), /Email confirmed/);
		await steward.type("#message", "We will send you an SFTP account.");
		await steward.follow("[name=reply][value=granted]");
		const grant = await mailbox.take(BUYER, "status");
		assert.deepEqual([grant.sender, grant.replyTo], [`${COMPANY} via Secretariat`, CONTACT]);
		assert.match(grant.subject, /^Your access request has been granted \[[0-9a-f]{16}\]$/);
		for (const { text } of [receipt, notice, grant]) assert(text.includes(PRODUCT) && !/SFTP|Forecasts/.test(text), text);
		await buyer.page.goto(grant.link);
		for (const text of ["Access granted", "SFTP account", "USD 900 per year"]) assert((await buyer.text()).includes(text), text);
		scene.status = grant.link;
	},

	async "the buyer's pages suit a yellow brand on a phone, and lead back to the site"(scene) {
		const { buyer, inspector } = scene;
		await publishColour(scene, YELLOW);
		await buyer.page.setViewportSize({ width: 360, height: 800 });
		for (const [lang, link, selector] of [["zh", scene.form, "[name=purpose]"], ["ar", scene.status, "#status"]]) {
			const url = new URL(link);
			url.searchParams.set("lang", inspector.language = lang);
			await buyer.page.goto(url.href);
			await seeBranded(scene, lang, selector, YELLOW);
		}
		await buyer.follow(`main a:has-text('${PRODUCT}')`);
		await seeBranded(scene, "return", "[data-sample]", YELLOW);
	},

	async "the site suits each language, width and colour"(scene) {
		const { inspector, site } = scene;
		const reader = scene.reader = await scene.open();
		inspector.watch(reader.page, scene.federation.beta.url);
		for (const [lang, colour] of [["en", ORANGE], ["zh", YELLOW], ["ar", "#050505"]]) {
			await publishColour(scene, colour);
			await reader.page.goto(`${site}?lang=${lang}`);
			inspector.language = lang;
			assert.equal(await reader.find(".welcome").evaluate((band) => getComputedStyle(band).backgroundColor),
				`rgb(${[...Buffer.from(colour.slice(1), "hex")].join(", ")})`);
			for (const width of [360, 1280]) {
				await reader.page.setViewportSize({ width, height: 800 });
				await scene.see(reader, `list-${lang}-${width}`, ".logo");
			}
		}
		await reader.follow(".hit .title:has-text('Vessel fuel use')"); // a sample would come from another origin
		await scene.see(reader, "dataset", ".listing");
		await reader.follow("#menu [href*='/about']");
		await scene.see(reader, "about", "#custody");
	},

	async "a logo loses its margins, and a light one gets a dark tile"({ steward, federation }) {
		/** @param {string} colour */
		const bar = (colour) => `<path d="M400 450h200v100h-200z" fill="${colour}"/>`;
		for (const [shapes, expected] of [
			[bar("#fff"), [156, 96, 0x1a]],
			[bar("#300"), [192, 96, 0x33]],
			[`<path d="M0 0h1000v1000H0z" fill="#fdfdfd"/>${bar("#400")}`, [192, 96, 0x44]],
			[`<path d="M0 0h1000v1000H0z" fill="#500"/>${bar("#fff")}`, [156, 96, 0x55]],
			[`<path d="M390 440h240v120H390z" fill="#600"/>${bar("#fff")}`, [192, 96, 0x66]],
			[`<path d="M0 0h1000v1000H0z" fill="#700"/><path d="M270 460h640v450H270z" fill="#fff"/>`, [96, 96, 0x77]],
		]) {
			await chooseLogo(steward, federation.file(`logo-${expected[2]}.svg`, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1000 1000">${shapes}</svg>`));
			assert.deepEqual(await steward.find(".site-preview img").evaluate(async (image) => {
				const context = document.createElement("canvas").getContext("2d");
				await image.decode();
				context.drawImage(image, 0, 0);
				return [image.naturalWidth, image.naturalHeight, context.getImageData(2, 2, 1, 1).data[0]];
			}), expected, shapes);
		}
	},

	async "another website frames the list, but no other page"(scene) {
		const page = `<!DOCTYPE html>${scene.snippet}<iframe id="other" src="${scene.site}/about?embed=1"></iframe>`;
		const website = http.createServer((_, response) => response.setHeader("Content-Type", "text/html").end(page)).unref();
		await once(website.listen(0, "127.0.0.1"), "listening");
		const visitor = await scene.open(), frame = visitor.page.frameLocator("iframe[title]");
		await visitor.page.goto(`http://127.0.0.1:${website.address().port}/`);
		assert.deepEqual(await visitor.find("iframe[title]").evaluate((one) => [one.clientTop, getComputedStyle(one).colorScheme]), [0, "light"]);
		await frame.locator("#q").fill("fuel");
		await frame.locator("#q").press("Enter");
		await frame.locator("h1:has-text('1 result')").waitFor();
		const [tab] = await Promise.all([visitor.page.context().waitForEvent("page"), frame.locator(".hit .title").click()]);
		await tab.locator(".member h1:has-text('Vessel fuel use')").waitFor();
		assert.equal(await visitor.page.frameLocator("#other").locator(".member").count(), 0);
		await visitor.page.goto(`${scene.site}?embed=1&lang=ar`);
		await scene.see(visitor, "framed", ".hits");
	},

	async "logos from a browser's key and a node's key outlast the host"(scene) {
		const { steward, editor, federation, federation: { beta, gamma } } = scene;
		await steward.page.goto(`${editor}/key/download`);
		await steward.type("#passphrase", PASSPHRASE);
		await steward.type("#repeat", PASSPHRASE);
		const file = await steward.download("#download button", federation.work);
		await steward.page.goto(`${editor}/key`);
		await steward.follow("a[href*='/key/open']");
		await chooseFile(steward, file);
		await steward.find(HOME).waitFor();
		await steward.page.goto(`${editor}/member`);
		const logo = await chooseLogo(steward, federation.file("noise.svg", NOISE));
		assert(Buffer.from(logo, "base64").readUInt32BE(16) < 384);
		await steward.press(SAVE);
		await steward.page.waitForURL(/signed=/);
		await gamma.fedcat("member", "set", "--logo", LOGO);
		const areShown = async () => await logoOf(scene.site) === logo && await logoOf(`${beta.url}/members/gamma`) === fs.readFileSync(LOGO, "base64");
		await waitFor(areShown, "both logos");
		await gamma.stop();
		assert(await areShown());
	},

	async "a reader checks downloaded files"(scene) {
		const { reader, federation, federation: { beta } } = scene;
		// The lengths lie on both sides of the limits of MD5's padding.
		const files = [["md5", 0], ["md5", 55], ["md5", 56], ["md5", 64], ["md5", 100001], ["sha1", 7], ["sha256", 8], ["sha512", 9]]
			.map(([algorithm, length]) => ({ algorithm, name: `${length}.bin`, bytes: Buffer.alloc(length, "é-") }));
		const distribution = files.map(({ algorithm, name, bytes }) => ({ title: { en: name }, downloadURL: `https://example.org/${name}`,
			checksum: { algorithm, value: createHash(algorithm).update(bytes).digest("hex").toUpperCase() } }));
		await beta.fedcat("publish", federation.file("tides.jsonl", JSON.stringify({ id: "tides", listing: { title: { en: "Tides" }, distribution } })));
		await reader.page.goto(`${beta.url}/listing/beta/tides?lang=ar`);
		scene.inspector.language = "ar";
		await reader.press("#check-file summary");
		for (const { name, bytes } of files) {
			await reader.find("#check-file input").setInputFiles(federation.file(name, bytes));
			await reader.find(`#check-file .matched:text-is('${name}')`).waitFor();
		}
		await reader.find("#check-file input").setInputFiles(federation.file("other.bin", "other"));
		await scene.see(reader, "check-file", "[data-state=different]");
	},
};

run(Scene, "site", async (scene) => {
	for (const [name, action] of Object.entries(steps))
		if (!await scene.step(name, () => action(scene))) break;
});
