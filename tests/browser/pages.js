/* The pages as people use them, in Chromium.  Usage: pages.js BASE-URL CHROMIUM */
"use strict";
const fs = require("fs");
const { chromium } = require("playwright-core");

const [, , base, executablePath] = process.argv;
const axe = fs.readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");
const WEIGHT_MAX = 60 * 1024; // bytes of a page, without the map
const PATIENCE = 60000; // ms; only a hang takes as long

const glaciers = "/listing/university/glaciares-retroceso";
const pages = ["/", "/?q=water", "/?q=zzzz&country=KE", "/?usage=research&bbox=-80,-20,-60,0&time=1990..", "/members",
	"/members/university", "/coverage", "/federation", "/operator", glaciers, "/nothing", "/help",
	"/?q=water&facets=all", "/developers", "/hidden", "/?q=water+Peru+2015",
	"/?q=water&from=01/2015&country=Narnia", "/status", `${glaciers}?entry=1-${"0".repeat(32)}`];

function expect(found, what) {
	if (!found) throw new Error(what);
}

/* Open a page of its own.  What the browser refuses or what fails in a script fails the test. */
async function open(browser, path, options = {}) {
	const context = await browser.newContext({ locale: "en-GB", ...options });
	const page = await context.newPage();
	page.setDefaultTimeout(PATIENCE);
	page.on("pageerror", (error) => { page.trouble = `${path}: ${error}`; });
	page.on("console", (message) => {
		if (message.type() === "error" && !/status of 4\d\d/.test(message.text()))
			page.trouble = `${path}: ${message.text()}`;
	});
	page.on("dialog", (dialog) => { page.trouble = `${path}: a dialog opened`; dialog.dismiss(); });
	page.on("request", (request) => {
		if (!request.url().startsWith(base) && !request.url().startsWith("data:"))
			page.trouble = `${path}: asks for ${request.url()}`;
	});
	await page.goto(base + path);
	return page;
}

async function close(page) {
	expect(!page.trouble, page.trouble);
	await page.context().close();
}

const count_of = async (page) => parseInt(await page.textContent("h1"), 10);

const tests = {
	async "search, narrow down, undo, page, open and cite"(browser) {
		const page = await open(browser, "/");
		await page.fill("#q", "water");
		await page.press("#q", "Enter");
		await page.waitForSelector(".hits");
		const all = await count_of(page);
		await page.click("#filters li a >> nth=0");
		await page.waitForSelector(".chosen a");
		const some = await count_of(page);
		expect(some > 0 && some <= all, `${some} of ${all} after narrowing down`);
		await page.click(".chosen a");
		await page.waitForSelector(".chosen a", { state: "detached" });
		expect(await count_of(page) === all, "undone, it is not as before");
		await page.goto(`${base}/?sort=entry&limit=2`);
		const first = await page.textContent(".hit .title");
		await page.click("a[rel=next]");
		await page.waitForSelector("a[rel=first]");
		expect(await page.textContent(".hit .title") !== first, "the next page begins like the first");
		await page.goto(`${base}/?q=glaciers`);
		await page.click(".hit .title >> nth=0");
		await page.waitForSelector(".citing");
		expect(/\(\d{4}\)/.test(await page.textContent("cite")), "no year in the citation");
		await page.click(".citing .copy");
		await page.waitForFunction(() => document.querySelector(".citing .copy").textContent === "Copied");
		await close(page);
	},

	async "results follow what one types"(browser) {
		const page = await open(browser, "/?q=malaria");
		await page.fill("#q", "glaciers");
		await page.waitForFunction(() => document.querySelector(".hit .title").textContent.includes("lacier"));
		expect(page.url().includes("q=glaciers"), `the address is ${page.url()}`);
		await page.fill("#q", "water");
		await Promise.all([page.waitForEvent("load"), page.press("#q", "Enter")]);
		await page.evaluate(() => history.back());
		await page.waitForFunction(() => location.search === "?q=malaria" && document.getElementById("q")?.value === "malaria");
		await close(page);
	},

	async "a box drawn on the map is searched for"(browser) {
		const page = await open(browser, "/?q=");
		await page.goto(`${base}/?facets=all`);
		await page.locator("#draw").scrollIntoViewIfNeeded();
		const map = await page.locator("#draw").boundingBox();
		await page.mouse.move(map.x + map.width * 0.25, map.y + map.height * 0.55);
		await page.mouse.down();
		await page.mouse.move(map.x + map.width * 0.4, map.y + map.height * 0.8, { steps: 3 });
		await page.mouse.up();
		expect(parseFloat(await page.inputValue("[name=west]")) < -60, "no west");
		await page.click(".refine button");
		await page.waitForSelector(".chosen a");
		expect(/bbox=-\d/.test(page.url()) || /west=-\d/.test(page.url()), `no box in ${page.url()}`);
		await close(page);
	},

	async "Arabic, by the menu"(browser) {
		const page = await open(browser, glaciers);
		await page.click("#languages summary");
		await page.keyboard.press("Escape");
		await page.waitForSelector("#languages:not([open])");
		await page.keyboard.press("Enter");
		await page.click("#languages a[hreflang=ar]");
		await page.waitForSelector("html[lang=ar][dir=rtl]");
		await page.click("nav a >> nth=0");
		await page.waitForSelector("html[lang=ar]");
		expect(page.url().includes("lang=ar"), "the language is lost on the way");
		await page.goto(`${base}/?facets=frequency&lang=fr`);
		expect(/mensuel/i.test(await page.textContent("#filters")), "how often data is updated is not in French");
		await close(page);
	},

	async "with the keyboard alone"(browser) {
		const page = await open(browser, "/?q=malaria");
		await page.keyboard.press("Tab");
		expect(await page.evaluate(() => document.activeElement.className) === "skip", "no way past the head");
		await page.keyboard.press("Enter");
		for (let i = 0; i < 20; i++) {
			await page.keyboard.press("Tab");
			if (await page.evaluate(() => document.activeElement.closest(".hits") !== null)) break;
		}
		await page.keyboard.press("Enter");
		await page.waitForSelector(".listing");
		await close(page);
	},

	async "without scripts"(browser) {
		const page = await open(browser, "/?q=water", { javaScriptEnabled: false });
		await page.click("text=More filters");
		for (const [side, value] of Object.entries({ west: "-80", south: "-20", east: "-60", north: "0" }))
			await page.fill(`[name=${side}]`, value);
		await page.click(".refine button");
		await page.waitForSelector(".chosen a");
		expect(await page.locator(".hits > li").count() > 0, "nothing in the box");
		expect(!await page.isVisible(".copy"), "a button that does nothing");
		await close(page);
	},

	async "filters on a phone, without scripts"(browser) {
		const page = await open(browser, "/?sort=entry", { viewport: { width: 360, height: 700 }, javaScriptEnabled: false });
		const isInView = async (selector) => (await page.locator(selector).first().boundingBox()).y < 700;
		expect(await isInView(".results [popovertarget=filters]") && await isInView(".hits"), "the first screen lacks filters or hits");
		await page.click(".results [popovertarget=filters]");
		expect(await isInView("#filters li a"), "the filters do not open");
		await page.click("#filters > button");
		expect(!await page.isVisible("#filters"), "the filters do not close");
		await page.click(".results [popovertarget=filters]");
		await page.click("#filters li a >> nth=0");
		await page.waitForSelector(".chosen a");
		await close(page);
	},

	async "the first result starts within 260 px on a phone, in every language"(browser) {
		const page = await open(browser, "/", { viewport: { width: 390, height: 760 } });
		const tags = await page.locator("#languages a").evaluateAll((links) => links.map((link) => link.lang));
		expect(tags.length === 11, `${tags.length} languages`);
		for (const tag of tags)
			for (const query of ["q=water", "q=water&industry=water", "q=water+glaciers+Peru"]) {
				await page.goto(`${base}/?${query}&lang=${tag}`);
				const top = (await page.locator(".hit").first().boundingBox()).y;
				expect(top <= 260, `the first result of ${query} in ${tag} starts at ${top} px`);
			}
		await close(page);
	},

	async "on a phone, in the dark and on paper"(browser) {
		for (const path of pages) {
			const page = await open(browser, path, { viewport: { width: 360, height: 700 }, colorScheme: "dark" });
			for (const size of ["100%", "200%"]) { // of text
				const width = await page.evaluate((size) => {
					document.documentElement.style.fontSize = size;
					return document.documentElement.scrollWidth;
				}, size);
				expect(width <= 360, `${path} is ${width} wide with text at ${size}`);
			}
			const paper = await page.evaluate(() => getComputedStyle(document.body).backgroundColor);
			expect(paper === "rgb(17, 22, 25)", `${path} is ${paper} in the dark`);
			await page.emulateMedia({ media: "print", colorScheme: "light" });
			expect(!await page.isVisible("nav"), `${path} prints its menu`);
			await close(page);
		}
	},

	async "nothing that others wrote becomes markup"(browser) {
		const page = await open(browser, "/?q=hostile");
		await page.hover(".hit .title >> nth=0");
		await page.click(".hit .title >> nth=0");
		await page.waitForSelector(".listing");
		for (const summary of await page.locator("details > summary").all()) await summary.click();
		expect(await page.evaluate(() => window.hacked) === undefined, "a script ran");
		expect(await page.locator("img, iframe, [onerror], [onmouseover], a[href^='javascript:'], a[href^='data:']")
			.count() === 0, "markup of others");
		expect(!(await page.locator(".command code").allTextContents()).some((text) => /[;`$]/.test(text)),
			"a command with signs of the shell");
		await close(page);
	},

	async "on a phone, Arabic results align alike, and the order is not cut off"(browser) {
		for (const lang of ["ar", "en"]) {
			const page = await open(browser, `/?q=&sort=modified&lang=${lang}`, { viewport: { width: 390, height: 800 } });
			const edges = await page.$$eval(".hit .title > bdi", (titles, side) => titles.map((title) => {
				const range = document.createRange();
				range.selectNodeContents(title);
				return Math.round(range.getClientRects()[0][side]);
			}), lang === "ar" ? "right" : "left");
			expect(Math.max(...edges) - Math.min(...edges) < 8, `${lang}: titles start at ${edges}`);
			expect(await page.$$eval("html, .orders summary > :last-child", (all) =>
				all.every((one) => one.scrollWidth <= one.clientWidth)), `${lang}: the order is cut off`);
			await close(page);
		}
	},

	async "no page is heavy, and axe finds nothing"(browser) {
		const found = [];
		for (const path of pages) {
			const page = await open(browser, path, { bypassCSP: true });
			const weight = (await page.content()).length;
			if (weight > WEIGHT_MAX) found.push(`${path} has ${weight} bytes`);
			await page.evaluate(axe);
			for (const state of ["closed", "open", "dark"]) {
				if (state === "dark") await page.emulateMedia({ colorScheme: "dark" });
				if (state === "open")
					await page.evaluate(() => document.querySelectorAll("details")
						.forEach((one) => { one.open = true; }));
				const { violations } = await page.evaluate(() => window.axe.run());
				for (const one of violations)
					found.push(`${path}, ${state}: ${one.id}: ${one.help}: ${one.nodes[0].html.slice(0, 200)}`);
			}
			await close(page);
		}
		expect(found.length === 0, found.join("\n"));
	},
};

(async () => {
	const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"] });
	let failed = 0;
	for (const [name, test] of Object.entries(tests)) {
		try {
			await test(browser);
			console.log(`ok: ${name}`);
		} catch (error) {
			failed++;
			console.log(`FAILED: ${name}: ${error.message}`);
		}
	}
	await browser.close();
	process.exit(failed === 0 ? 0 : 1);
})();
