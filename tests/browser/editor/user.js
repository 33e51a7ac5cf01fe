/* One person's browser. Selectors must not depend on the language of the page. */
"use strict";
const assert = require("assert/strict");
const { chromium } = require("playwright-core");
const { TIMEOUT_MS } = require("./site");

const KEY_PRESSES_MAX = 400;

/** @typedef {import("playwright-core").Browser} Browser */

/** @returns {Promise<Browser>} */
function launch() {
	return chromium.launch({ executablePath: process.env.CHROMIUM, args: ["--no-sandbox", "--disable-gpu"] });
}

/** Uses a mouse, and the keyboard for text. */
class User {
	/** @param {Browser} browser @param {import("playwright-core").BrowserContextOptions} options */
	static async open(browser, options) {
		const context = await browser.newContext({ locale: "en-GB", ...options });
		context.setDefaultTimeout(TIMEOUT_MS / 2);
		return new this(await context.newPage());
	}

	/** @param {import("playwright-core").Page} page */
	constructor(page) {
		this.page = page;
	}

	/** @param {string} selector @returns {import("playwright-core").Locator} the first match that a person can use */
	find(selector) {
		return this.page.locator(selector).and(this.page.locator(":not([aria-hidden=true])")).first();
	}

	/** @param {string} selector @returns {Promise<string>} */
	text(selector = "main") {
		return this.find(selector).innerText();
	}

	/** @param {string} selector @returns {Promise<number>} */
	count(selector) {
		return this.page.locator(selector).count();
	}

	/** Give the browser a built-in authenticator that always recognises its owner. */
	async addAuthenticator() {
		const session = await this.page.context().newCDPSession(this.page);
		await session.send("WebAuthn.enable");
		await session.send("WebAuthn.addVirtualAuthenticator", { options: {
			protocol: "ctap2", transport: "internal", hasResidentKey: true, hasUserVerification: true, isUserVerified: true,
		} });
	}

	/** @param {string} selector */
	async press(selector) {
		await this.find(selector).click();
	}

	/** @param {string} selector @param {string} text */
	async type(selector, text) {
		await this.find(selector).fill(text);
	}

	/** @param {string} selector @param {string} value */
	async select(selector, value) {
		await this.find(selector).selectOption(value);
	}

	/** Press a link or a button, and wait for the next page. @param {string} selector */
	async follow(selector) {
		await this.find(selector).waitFor({ state: "attached" });
		await this.page.waitForLoadState(); // the next "load" event must be that of the next page
		if (await this.find(selector).evaluate((target) => target.closest("#menu")?.checkVisibility() === false))
			await this.press("[popovertarget=menu]");
		await Promise.all([this.page.waitForEvent("load"), this.press(selector)]);
	}

	/** Submit the form that has this field. @param {string} field */
	async submit(field) {
		await this.follow(`form:has(${field}) button:not([type=button])`);
	}

	/** @param {string} selector @param {string} directory @returns {Promise<string>} the path of the saved file */
	async download(selector, directory) {
		const [download] = await Promise.all([this.page.waitForEvent("download"), this.press(selector)]);
		const path = `${directory}/${download.suggestedFilename()}`;
		await download.saveAs(path);
		return path;
	}

	/** Send a file from the upload page. @param {string} path */
	async upload(path) {
		const [chooser] = await Promise.all([this.page.waitForEvent("filechooser"), this.press("#file")]);
		await chooser.setFiles(path);
		await this.submit("#file");
	}

	/** Go from an upload to its review, with the preselected answers.  The rows are datasets. */
	async passSteps() {
		await this.page.waitForURL((url) => /\/drafts\/\w+(\/columns)?$/.test(url.pathname));
		if (await this.count("[name=rows]") > 0) await this.press("[name=rows][value=dataset]");
		while (this.page.url().includes("/columns")) {
			await this.follow(".upload-bar .primary");
			await this.page.waitForURL((url) => !url.pathname.endsWith("/reading"));
		}
	}

	/** Set a password on the invitation page. @param {string} password @param {string} repeated */
	async setPassword(password, repeated = password) {
		await this.type("#password", password);
		await this.type("#repeat", repeated);
		await this.submit("#repeat");
	}
}

/** Reaches every control with the Tab key, and requires the focus to be visible. */
class KeyboardUser extends User {
	/** @param {string} selector @returns {Promise<import("playwright-core").ElementHandle>} */
	async focus(selector) {
		await this.find(selector).waitFor();
		const target = await this.find(selector).elementHandle();
		for (let presses = 0; presses < KEY_PRESSES_MAX; presses++) {
			const key = await target.evaluate((element) => {
				const position = document.activeElement.compareDocumentPosition(element);
				return position === 0 ? null : position & Node.DOCUMENT_POSITION_FOLLOWING ? "Tab" : "Shift+Tab";
			});
			if (key === null) {
				assert(await target.evaluate((element) => getComputedStyle(element).outlineStyle !== "none"),
					`${selector} does not show that it has the focus`);
				return target;
			}
			await this.page.keyboard.press(key);
		}
		assert.fail(`the Tab key does not reach ${selector}`);
	}

	/** @param {string} selector */
	async press(selector) {
		const group = await this.find(selector).evaluate((input) => input.matches("[type=radio]") && input.name);
		const selected = `[name='${group}']:checked`;
		if (group && await this.count(selected) > 0) { // the Tab key reaches only the selected button of a group
			await this.focus(selected);
			for (let left = await this.count(`[name='${group}']`); !await this.find(selector).isChecked(); left--) {
				assert(left > 0, `the arrow keys do not reach ${selector}`);
				await this.page.keyboard.press("ArrowDown");
			}
			return;
		}
		const target = await this.focus(selector);
		await this.page.keyboard.press(await target.evaluate((element) => element.matches("a") ? "Enter" : "Space"));
	}

	/** @param {string} selector @param {string} text */
	async type(selector, text) {
		await this.focus(selector);
		await this.page.keyboard.press("Control+A");
		await this.page.keyboard.insertText(text);
	}

	/** @param {string} selector @param {string} value */
	async select(selector, value) {
		const target = await this.focus(selector);
		const steps = await target.evaluate((menu, wanted) =>
			[...menu.options].findIndex((option) => option.value === wanted) - menu.selectedIndex, value);
		for (let i = 0; i < Math.abs(steps); i++) await this.page.keyboard.press(steps > 0 ? "ArrowDown" : "ArrowUp");
		assert.equal(await target.inputValue(), value);
	}
}

module.exports = { KeyboardUser, User, launch };
