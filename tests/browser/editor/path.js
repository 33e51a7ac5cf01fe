/*
 * The steward's whole path, once for each way of using a browser.  Usage: path.js BUILD-DIR [PASS...]
 * The passes run at the same time, each with its own node and editor.  A pass ends at the first step that fails.
 */
"use strict";
const { Inspector } = require("./inspector");
const { Site } = require("./site");
const { displaySteps, steps } = require("./steps");
const { KeyboardUser, User, launch } = require("./user");

/**
 * @typedef {object} Pass
 * @property {typeof User} kind
 * @property {import("playwright-core").BrowserContextOptions} options
 * @property {import("./inspector").Audit[]} audits
 */

/** @type {Record<string, Pass>} */
const PASSES = {
	"desktop": { kind: User, options: {}, audits: ["structure", "light", "dark"] },
	"arabic-phone": { kind: User, options: { locale: "ar", viewport: { width: 360, height: 700 } }, audits: ["structure"] },
	"keyboard": { kind: KeyboardUser, options: {}, audits: [] },
	"no-scripts": { kind: User, options: { javaScriptEnabled: false }, audits: [] },
};

/**
 * @param {import("playwright-core").Browser} browser
 * @param {string} build
 * @param {string} name
 * @returns {Promise<boolean>} whether the pass succeeded
 */
async function runPass(browser, build, name) {
	const { kind, options, audits } = PASSES[name];
	const site = new Site(build);
	const inspector = new Inspector(name, options.locale ?? "en-GB", audits);
	const users = [await kind.open(browser, options), await kind.open(browser, options)];
	const started = Date.now();
	const seconds = () => ((Date.now() - started) / 1000).toFixed(1);
	let step = "start";
	try {
		await site.start();
		const links = { approver: site.invite("amina", "approver"), editor: site.invite("eli", "editor") };
		const origin = new URL(links.editor).origin;
		for (const user of users) inspector.watch(user.page, origin);
		/** @type {import("./steps").Scene} */
		const scene = {
			site, links, approver: users[0], editor: users[1], hasScripts: options.javaScriptEnabled !== false,
			async see(user, screen, selector) {
				await user.find(selector).waitFor();
				await inspector.inspect(user.page, screen);
			},
		};
		const all = audits.length > 0 ? { ...steps, ...displaySteps } : steps;
		for (step of Object.keys(all)) {
			await all[step](scene);
			console.log(`${name}, ${seconds()} s: ${step}`);
		}
	} catch (error) {
		inspector.defects.add(`${step}: ${error.stack}`);
		for (const user of users)
			console.log(`${user.page.url()} shows: ${(await user.text("body").catch(String)).replace(/\s+/g, " ")}`);
	}
	for (const user of users) await user.page.context().close();
	const defects = [...inspector.defects, ...await site.stop()];
	for (const defect of defects) console.log(`FAILED: ${name}: ${defect}`);
	console.log(`${defects.length > 0 ? "FAILED" : "ok"}: ${name}: ${inspector.screens.size} screens, the largest ` +
		`${inspector.largest} bytes, in ${seconds()} s`);
	return defects.length === 0;
}

(async () => {
	const [build, ...names] = process.argv.slice(2);
	const browser = await launch();
	const passes = names.length > 0 ? names : Object.keys(PASSES);
	const results = await Promise.all(passes.map((name) => runPass(browser, build, name)));
	process.exitCode = results.every(Boolean) ? 0 : 1;
	await browser.close();
})();
