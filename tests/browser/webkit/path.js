/* A steward publishes a file in WebKit, and a reader finds its datasets.  Usage: path.js BUILD-DIR */
"use strict";
const assert = require("assert/strict");
const { AXE, axeDefects, layoutDefects } = require("../editor/inspector");
const { Site, waitFor } = require("../editor/site");
const { WebKit } = require("./driver");

const DESKTOP = 1280;
const PHONE = 390;
const PASSWORD = "maize lantern river 42";
const INVENTORY = `Identifier,Title,Description,Licence,Download URL
rain,Rainfall by county,Measured at 40 stations.,CC-BY-4.0,https://files.example.org/rain.csv
storms,Rainfall during storms,Measured every minute.,CC-BY-NC-4.0,https://files.example.org/storms.json
roads,Roads,Paved and unpaved.,CC-BY-4.0,https://files.example.org/roads.csv
`;
const TITLES = ".hits .hit a.title";
const COMMERCIAL_USE = "#filters a[href*='=commercial']";

const site = new Site(process.argv[2]);
const browser = new WebKit();

/** Check the layout and accessibility of the page. @param {string} selector of an element on it @param {string} language */
async function inspect(selector, language = "en") {
	await browser.find(selector);
	await browser.evaluate(AXE);
	const defects = await browser.evaluate(layoutDefects, language);
	for (const audit of ["structure", "light"]) defects.push(...await browser.evaluate(axeDefects, audit));
	assert.deepEqual(defects, []);
}

/** Open a drawer, which must be closed. @param {string} id */
async function openDrawer(id) {
	assert.deepEqual(await browser.texts(`#${id} a`), []);
	await browser.press(`[popovertarget=${id}]:not(#${id} *)`);
	await browser.find(`#${id}:popover-open`);
}

/** @type {Record<string, () => Promise<void>>} */
const steps = {
	async "the steward sets a password and signs in"() {
		await browser.resize(DESKTOP);
		await browser.open(site.invite("amina", "approver"));
		await browser.type("#password", PASSWORD);
		await browser.enter("#repeat", PASSWORD);
		await browser.follow("header a[href='/account']");
		await browser.follow("form[action='/sign-out'] button");
		await inspect("#name");
		await browser.type("#name", "amina");
		await browser.enter("#password", PASSWORD);
		await inspect("#to-do");
	},

	async "the steward uploads and publishes a file on a phone"() {
		await browser.resize(PHONE);
		await openDrawer("menu");
		await browser.follow("#menu a[href='/sources']");
		await browser.press("#add-datasets summary");
		await browser.follow("#add-datasets a[href='/upload']");
		await browser.type("#file", site.file("inventory.csv", INVENTORY));
		await browser.follow("form:has(#file) button");
		await inspect("#decision");
		await browser.follow("form[action$='/publish'] button");
		await browser.find("#receipts");
		assert.deepEqual(Object.keys(site.listings()).sort(), ["rain", "roads", "storms"]);
	},

	async "a reader searches, filters and opens a dataset"() {
		await browser.resize(DESKTOP);
		await waitFor(async () => (await (await fetch(`${site.origin()}/api/v1/search`)).json()).total === 3, "the index");
		await browser.open(`${site.origin()}/`);
		await inspect("#q");
		await browser.enter("#q", "rainfall");
		assert.deepEqual((await browser.texts(TITLES)).sort(), ["Rainfall by county", "Rainfall during storms"]);
		await browser.follow(COMMERCIAL_USE);
		await inspect("a.chip");
		assert.deepEqual(await browser.texts(TITLES), ["Rainfall by county"]);
		await browser.follow(TITLES);
		await inspect(".listing a[href='https://files.example.org/rain.csv']");
		assert.deepEqual(await browser.texts("h1"), ["Rainfall by county"]);
	},

	async "a reader uses the menu and the filters on a phone, in Arabic"() {
		await browser.resize(PHONE);
		await browser.open(`${site.origin()}/`);
		await openDrawer("menu");
		await browser.press("#languages summary");
		await browser.follow("#languages a[lang=ar]");
		await inspect("#q", "ar");
		await browser.enter("#q", "rainfall");
		await openDrawer("filters");
		await inspect(COMMERCIAL_USE, "ar");
		await browser.follow(COMMERCIAL_USE);
		assert.deepEqual(await browser.texts(TITLES), ["Rainfall by county"]);
		await browser.follow("a.chip");
		assert.equal((await browser.texts(TITLES)).length, 2);
		await inspect(TITLES, "ar");
		await browser.follow(TITLES);
		await inspect(".listing", "ar");
	},
};

/** @returns {Promise<string[]>} the failures */
async function run() {
	let step = "start";
	try {
		await site.start();
		await browser.start();
		for (step of Object.keys(steps)) {
			await steps[step]();
			console.log(`ok: ${step}`);
		}
		return [];
	} catch (error) {
		const shown = await browser.evaluate(() => `${location} shows: ${document.body.innerText}`).catch(String);
		return [`${step}: ${error.stack}\n${shown.replace(/\s+/g, " ")}`];
	}
}

(async () => {
	const interrupted = new Promise((resolve) => {
		for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => resolve([signal]));
	});
	const failures = await Promise.race([run(), interrupted]);
	await browser.stop();
	failures.push(...await site.stop());
	for (const failure of failures) console.log(`FAILED: ${failure}`);
	process.exit(failures.length > 0 ? 1 : 0);
})();
