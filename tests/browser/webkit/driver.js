/* WebKitGTK on a private display, controlled over WebDriver. */
"use strict";
const assert = require("assert/strict");
const { spawn } = require("child_process");
const { once } = require("events");
const fs = require("fs");
const { TIMEOUT_MS, waitFor } = require("../editor/site");

const ELEMENT = "element-6066-11e4-a52e-4f735466cecf"; // the key of an element reference in WebDriver
const ENTER = "\uE007";

/** @typedef {import("child_process").ChildProcess} ChildProcess */

/** @param {ChildProcess} child @returns {boolean} */
const isRunning = (child) => child.exitCode === null && child.signalCode === null;

class WebKit {
	constructor() {
		this.home = fs.mkdtempSync("/tmp/fedcat.");
		/** @type {ChildProcess[]} each leads a process group */
		this.children = [];
		this.url = "";
	}

	async start() {
		// The browser's toolbar would keep the window wider than a phone.
		fs.mkdirSync(`${this.home}/.config/gtk-3.0`, { recursive: true });
		fs.writeFileSync(`${this.home}/.config/gtk-3.0/gtk.css`, "* { min-width: 0; margin: 0; padding: 0; }");

		const display = await this.firstLine("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1400x1000x24"]);
		await this.startDriver(`:${display}`);
		const { sessionId } = await this.send("POST", "/session", { capabilities: { alwaysMatch: {
			timeouts: { implicit: TIMEOUT_MS / 2, script: TIMEOUT_MS / 2 },
		} } });
		this.url += `/session/${sessionId}`;
	}

	/** Start a program, and wait for its first line. @param {string} program @param {string[]} args @returns {Promise<string>} */
	async firstLine(program, args) {
		const child = this.spawn(program, args, {});
		let output = "";
		child.stdout.on("data", (data) => { output += data; });
		await waitFor(() => {
			assert(isRunning(child), `${program} did not start`);
			return output.endsWith("\n");
		}, program);
		return output.trim();
	}

	/** @param {string} display */
	async startDriver(display) {
		// The driver cannot choose a port itself.
		this.url = `http://${await this.firstLine("python3", [`${__dirname}/../../reserve_port.py`, "127.0.0.1"])}`;
		const driver = this.spawn("WebKitWebDriver", ["--host=127.0.0.1", `--port=${new URL(this.url).port}`],
			{ DISPLAY: display, LIBGL_ALWAYS_SOFTWARE: "1", WEBKIT_DISABLE_COMPOSITING_MODE: "1", NO_AT_BRIDGE: "1" });
		driver.stdout.resume();
		await waitFor(async () => !isRunning(driver) || await this.send("GET", "/status").catch(() => false), "WebKitWebDriver");
		assert(isRunning(driver), "WebKitWebDriver did not start");
	}

	/** @param {string} program @param {string[]} args @param {Record<string, string>} env @returns {ChildProcess} */
	spawn(program, args, env) {
		const child = spawn(program, args, {
			env: { PATH: process.env.PATH, HOME: this.home, LANG: "C.UTF-8", ...env },
			stdio: ["ignore", "pipe", "inherit"],
			detached: true,
		});
		this.children.push(child);
		return child;
	}

	/** End the browser, the driver and the display, and remove their files. */
	async stop() {
		for (const child of this.children.splice(0).reverse()) {
			if (!isRunning(child)) continue;
			process.kill(-child.pid);
			await once(child, "exit");
		}
		fs.rmSync(this.home, { recursive: true, force: true, maxRetries: 5 });
	}

	/** @param {string} method @param {string} path @param {object} [body] @returns {Promise<any>} the command's value */
	async send(method, path, body) {
		const response = await fetch(this.url + path,
			{ method, body: JSON.stringify(body), signal: AbortSignal.timeout(TIMEOUT_MS) });
		const { value } = await response.json();
		assert(response.ok, `${path} ${JSON.stringify(body)?.slice(0, 200)}: ${value?.error}: ${value?.message}`);
		return value;
	}

	/** Run a function in the page. @param {Function | string} code @param {...unknown} args @returns {Promise<any>} */
	evaluate(code, ...args) {
		const script = typeof code === "string" ? code : `return (${code})(...arguments);`;
		return this.send("POST", "/execute/sync", { script, args });
	}

	/** @param {number} width of the window, in pixels */
	async resize(width) {
		await this.send("POST", "/window/rect", { width, height: 900 });
		await waitFor(async () => await this.evaluate(() => innerWidth) === width, `a width of ${width} px`);
	}

	/** @param {string} url */
	async open(url) {
		await this.send("POST", "/url", { url });
	}

	/** Wait for an element. @param {string} selector @returns {Promise<string>} the path of its commands */
	async find(selector) {
		// WebDriver's own wait fails if the page is replaced, as a page that shows progress is.
		await waitFor(() => this.evaluate((/** @type {string} */ wanted) => document.querySelector(wanted) !== null, selector)
			.catch(() => false), selector);
		const element = await this.send("POST", "/element", { using: "css selector", value: selector });
		return `/element/${element[ELEMENT]}`;
	}

	/** @param {string} selector @returns {Promise<string[]>} the text of each match that is displayed */
	texts(selector) {
		return this.evaluate((/** @type {string} */ wanted) => [...document.querySelectorAll(wanted)]
			.filter((element) => element.checkVisibility()).map((element) => element.textContent.trim()), selector);
	}

	/** @param {string} selector */
	async press(selector) {
		await this.send("POST", `${await this.find(selector)}/click`, {});
	}

	/** @param {string} selector @param {string} text for a file input, the path of the file */
	async type(selector, text) {
		await this.send("POST", `${await this.find(selector)}/value`, { text });
	}

	/** Wait for the page that an action leads to. @param {() => Promise<void>} action */
	async navigate(action) {
		await this.evaluate(() => { Object.assign(window, { isOld: true }); });
		await action();
		// A script fails if its page is replaced while it runs.
		await waitFor(() => this.evaluate(() => !("isOld" in window) && document.readyState === "complete")
			.catch(() => false), "the next page");
	}

	/** Press a link or a button, and wait for the next page. @param {string} selector */
	async follow(selector) {
		await this.find(selector);
		await this.navigate(() => this.press(selector));
	}

	/** Type in a field and submit its form with the Enter key. @param {string} selector @param {string} text */
	async enter(selector, text) {
		await this.navigate(() => this.type(selector, text + ENTER));
	}
}

module.exports = { WebKit };
