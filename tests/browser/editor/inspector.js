/* The checks that apply to every screen of the editor. Defects are collected, so that one run reports all of them. */
"use strict";
const fs = require("fs");

const AXE = fs.readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");
const TRANSFER_MAX = 40000; // bytes: two seconds at 20 kB/s
const INJECTED = "img:not(.name > .logo), iframe, [onerror], [onmouseover], [href^='javascript:' i], a[href^='data:' i]";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {"structure" | "light" | "dark"} Audit the rules of axe-core except colours, or the colours of a scheme */

class Inspector {
	/**
	 * @param {string} pass
	 * @param {string} language that of every page
	 * @param {Audit[]} audits
	 */
	constructor(pass, language, audits) {
		Object.assign(this, { pass, language, audits });
		/** @type {Set<string>} */
		this.defects = new Set();
		/** @type {Set<string>} */
		this.screens = new Set();
		this.largest = 0;
		this.transferMax = TRANSFER_MAX;
	}

	/** Check the requests, responses and console messages of a tab. @param {Page} page @param {string} origin */
	watch(page, origin) {
		const report = (/** @type {string} */ text) => this.defects.add(`${page.url()}: ${text}`);
		let transferred = 0;
		page.on("pageerror", (error) => report(String(error)));
		page.on("dialog", (dialog) => { report("a dialog opened"); dialog.dismiss(); });
		page.on("console", (message) => { // includes violations of the Content-Security-Policy
			if (message.type() === "error" && !/status of 4\d\d/.test(message.text())) report(message.text());
		});
		page.on("request", (request) => {
			if (!request.url().startsWith(`${origin}/`)) report(`requests ${request.url()}`);
		});
		page.on("response", (response) => {
			const headers = response.headers();
			if (headers["content-disposition"] || response.status() === 303) return;
			if (response.request().isNavigationRequest()) {
				transferred = 0;
				if (!/^default-src 'none'(?!.*unsafe-)/.test(headers["content-security-policy"]))
					report(`${response.url()} has no strict Content-Security-Policy`);
			}
			transferred += Number(headers["content-length"]);
			if (!(transferred <= this.transferMax)) report(`${transferred} bytes after loading ${response.url()}`);
			this.largest = Math.max(this.largest, transferred);
		});
	}

	/** Check a screen, unless it was checked earlier in this pass. @param {Page} page @param {string} screen */
	async inspect(page, screen) {
		if (this.screens.has(screen)) return;
		this.screens.add(screen);
		await page.waitForLoadState();
		if (process.env.FEDCAT_TEST_SCREENS)
			await page.screenshot({ path: `${process.env.FEDCAT_TEST_SCREENS}/${this.pass}-${screen}.png`, fullPage: true });

		const defects = await page.evaluate(layoutDefects, this.language);
		const folded = await page.evaluateHandle(() =>
			[...document.querySelectorAll("main details:not([open])")].filter((details) => (details.open = true)));
		defects.push(...await page.evaluate(layoutDefects, this.language));
		if (await page.locator(INJECTED).count() > 0) defects.push("text became markup");
		// An open menu covers what is under it.  In the flow of the page, both can be audited.
		const menus = await page.evaluateHandle(() => [...document.querySelectorAll("main .menu > ul")]);
		await menus.evaluate((all) => all.forEach((menu) => { menu.style.position = "static"; }));
		if (this.audits.length > 0 && !await page.evaluate(() => "axe" in window)) await page.evaluate(AXE);
		for (const audit of this.audits) {
			if (audit === "dark") await page.emulateMedia({ colorScheme: "dark" });
			for (const defect of await page.evaluate(axeDefects, audit)) defects.push(`${audit}: ${defect}`);
			if (audit === "dark") await page.emulateMedia({ colorScheme: "light" });
		}
		await menus.evaluate((all) => all.forEach((menu) => menu.removeAttribute("style")));
		await folded.evaluate((all) => all.forEach((details) => { details.open = false; }));
		for (const defect of defects) this.defects.add(`${screen}: ${defect}`);
	}
}

/** Runs in the page. @param {string} language @returns {string[]} */
function layoutDefects(language) {
	const root = document.documentElement;
	return [
		root.scrollWidth > root.clientWidth && `${root.scrollWidth} px wide in a window of ${root.clientWidth} px`,
		root.lang !== language && `the language is ${root.lang}`,
		(root.dir === "rtl") !== (language === "ar") && "the text direction is wrong",
		"hacked" in window && "a listing's script ran",
	].filter(Boolean);
}

/** Runs in the page. @param {Audit} audit @returns {Promise<string[]>} */
async function axeDefects(audit) {
	const rules = audit === "structure"
		? { rules: { "target-size": { enabled: true }, "color-contrast": { enabled: false } } }
		: { runOnly: ["color-contrast", "link-in-text-block"] };
	// At the end of the page, the action bar is in its own place.  Elsewhere it covers whatever scrolls under it.
	const { scrollX, scrollY } = window;
	window.scrollTo(scrollX, document.documentElement.scrollHeight);
	const { violations } = await window.axe.run({ preload: false, resultTypes: ["violations"], ...rules });
	window.scrollTo(scrollX, scrollY);
	return violations.map(({ id, help, nodes }) => `${id}: ${help} (${nodes.length}): ${nodes[0].html.slice(0, 200)}`);
}

module.exports = { AXE, Inspector, axeDefects, layoutDefects };
