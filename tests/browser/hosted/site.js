/*
 * The usual federation in a browser: a host, two other nodes, and a hosted company with a kept key and closed data.
 * The company gets from its invitation to its own site without a command.  Usage: site.js BUILD-DIR
 */
"use strict";
const assert = require("assert/strict");
const { createHash } = require("crypto");
const { once } = require("events");
const fs = require("fs");
const http = require("http");
const { waitFor } = require("../editor/site");
const { PUBLISH, RESULT } = require("./drafts");
const { Scene, run } = require("./scene");
const { HOME, PASSPHRASE, acceptInvitation, chooseFile } = require("./steps");

const CLICKS_MAX = 20;
const PASSKEY = "#passkey-button", SAVE = "form:has(#colour) .primary";
const LOGO = `${__dirname}/../../../tools/demo-data/ferries.png`;
// Noise does not compress, so this image must shrink below the size that its pixels allow.
const NOISE = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 400 100"><filter id="f"><feTurbulence baseFrequency=".7"/></filter>
<rect width="400" height="100" filter="url(#f)"/></svg>`;
const LIST = `id,title,description,publisher,format,modified,access
sales,Ticket sales by route,Daily passengers and vehicles on 14 routes.,Sales,CSV,2026-12-28,restricted
engines,Engine sensor readings,Temperature and vibration of 22 engines.,Engineering,Parquet,2026-12-15,restricted
fuel,Vessel fuel use,Litres for each voyage.,Engineering,XLSX,2026-11-30,restricted
`;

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

/** @type {Record<string, (scene: any) => Promise<void>>} each step continues from the previous one */
const steps = {
	async "an officer invites a company"(scene) {
		const { federation, federation: { alpha, beta, gamma } } = scene;
		scene.inspector.language = "en";
		await federation.run("federation", "create", "Open Shores", "--out", `${federation.work}/federation`, "--council", "gamma",
			"--member", "gamma=Secretariat,country=FJ", "--member", "alpha=Airline,country=FJ", "--member", "beta=Port,country=TO");
		for (const member of [gamma, beta, alpha]) await member.startNode("--custody=on");
		await gamma.startEditor();
		const { invitation, link } = await gamma.json("charter", "officer", "add", "officer");
		const officer = scene.officer = await scene.open();
		await officer.addAuthenticator();
		scene.host = await acceptInvitation(officer, invitation);
		await officer.page.goto(link);
		await officer.follow(PASSKEY);
		await officer.page.goto(`${scene.host}/council/import`);
		await officer.upload(federation.file("members.csv", "Name,Country,Email\nNine Isles Ferry Company,FJ,data@ferries.example\n"));
		await officer.follow("#continue");
		await officer.follow(PASSKEY);
		const links = await officer.download("button:has-text('Download the links')", federation.work);
		[scene.link] = fs.readFileSync(links, "utf8").match(/http[^\s",]+/);
	},

	async "its steward has a branded site on another node in at most 20 clicks"(scene) {
		const { officer, federation } = scene;
		const steward = scene.steward = await scene.open(), press = steward.press;
		let clicks = 1; // the link of the invitation
		steward.press = (/** @type {string} */ selector) => (clicks++, press.call(steward, selector));
		scene.editor = await acceptInvitation(steward, scene.link);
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
		await steward.follow("header .name");
		await steward.follow("#first-site .title");
		await steward.type("#contact", "data@ferries.example");
		await steward.type("[name=new-description]", "We carry two million passengers a year between nine islands.");
		await steward.type("#colour", "#17468f");
		const logo = await chooseLogo(steward, LOGO);
		await steward.find("#logo").setInputFiles(federation.file("broken.png", "no image"));
		await scene.see(steward, "settings", "#logo-problem");
		assert.match(await steward.text(".site-preview"), /two million/);
		await steward.follow(SAVE);
		console.log(`${clicks} clicks`);
		assert(clicks <= CLICKS_MAX);
		await waitFor(async () => await logoOf(scene.site) === logo, "the logo on another node");
		await waitFor(async () => (await (await fetch(scene.site)).text()).includes("3 datasets"), "the index");
		scene.snippet = await steward.find("#snippet").inputValue();
	},

	async "the site suits each language, width and colour"(scene) {
		const { steward, inspector, site } = scene;
		const reader = scene.reader = await scene.open();
		inspector.watch(reader.page, scene.federation.beta.url);
		inspector.audits = ["structure", "light", "dark"];
		for (const [lang, colour] of [["en", "#ff6a00"], ["zh", "#ffcc00"], ["ar", "#050505"]]) {
			await steward.type("#colour", colour);
			await steward.follow(SAVE);
			await waitFor(async () => (await (await fetch(site)).text()).includes(colour), "the colour");
			await reader.page.goto(`${site}?lang=${lang}`);
			inspector.language = lang;
			assert.equal(await reader.find(".welcome").evaluate((band) => getComputedStyle(band).backgroundColor),
				`rgb(${[...Buffer.from(colour.slice(1), "hex")].join(", ")})`);
			for (const width of [360, 1280]) {
				await reader.page.setViewportSize({ width, height: 800 });
				await scene.see(reader, `list-${lang}-${width}`, ".logo");
			}
		}
		await reader.follow(".hit .title");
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
		await frame.locator("h1:has-text('1 dataset')").waitFor();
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
