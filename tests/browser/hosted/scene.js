/* A browser and a federation for one test, which collects its defects and reports them at the end. */
"use strict";
const { Inspector } = require("../editor/inspector");
const { User, launch } = require("../editor/user");
const { Federation } = require("./federation");

/** @param {string} code @returns {string} the selector of the explanation why the browser did not publish */
const refusal = (code) => `#signing-problem [data-codes~=${code}]`;

class Scene {
	/** @param {string} name that of the test @param {import("playwright-core").Browser} browser @param {Federation} federation */
	constructor(name, browser, federation) {
		Object.assign(this, { browser, federation, inspector: new Inspector(name, "en-GB", ["structure", "light"]) });
	}

	/** @param {import("playwright-core").BrowserContextOptions} [options] @returns {Promise<User>} another browser profile */
	async open(options) {
		const user = await User.open(this.browser, options);
		user.page.context().on("weberror", (error) => this.inspector.defects.add(String(error.error())));
		return user;
	}

	/** @returns {import("playwright-core").Page[]} */
	pages() {
		return this.browser.contexts().flatMap((context) => context.pages());
	}

	/** Wait for an element, then inspect the screen. @param {User} user @param {string} screen @param {string} selector */
	async see(user, screen, selector) {
		await user.find(selector).waitFor();
		await this.inspector.inspect(user.page, screen);
	}

	/** @param {string} name @param {() => Promise<void>} action @returns {Promise<boolean>} whether it succeeded */
	async step(name, action) {
		const start = Date.now();
		try {
			await action();
			console.log(`ok: ${name} (${((Date.now() - start) / 1000).toFixed(1)} s)`);
			return true;
		} catch (error) {
			this.inspector.defects.add(`${name}: ${error.stack}`);
			for (const page of this.pages())
				console.log(`${page.url()} shows: ${(await page.innerText("body").catch(String)).replace(/\s+/g, " ").slice(0, 800)}`);
			return false;
		}
	}
}

/**
 * Run a test on the programs in the directory that the first argument names, and set the exit status.
 * @template {Scene} T
 * @param {new (...args: ConstructorParameters<typeof Scene>) => T} Kind
 * @param {string} name
 * @param {(scene: T) => Promise<void>} test
 */
async function run(Kind, name, test) {
	const scene = new Kind(name, await launch(), new Federation(process.argv[2]));
	const { defects } = scene.inspector;
	await test(scene).catch((error) => defects.add(error.stack));
	await scene.browser.close();
	for (const failure of await scene.federation.stop()) defects.add(failure);
	for (const defect of defects) console.log(`FAILED: ${defect}`);
	process.exitCode = defects.size === 0 ? 0 : 1;
}

module.exports = { Scene, refusal, run };
