// Checks the built manual as files and in Chromium.  Usage: node manual.js SITE QUESTIONS
const assert = require("node:assert/strict");
const fs = require("node:fs");
const { fileURLToPath, pathToFileURL } = require("node:url");
const { chromium } = require("playwright-core");

const site = pathToFileURL(`${process.argv[2]}/`).href;

function pages(folder) {
	return fs.readdirSync(new URL(folder), { withFileTypes: true }).flatMap(entry =>
		entry.isDirectory() ? pages(`${folder}${entry.name}/`) : entry.name.endsWith(".html") ? [folder + entry.name] : []);
}

// The build checks the links in the Markdown.  This checks the result, including the menus.
function checkLinks() {
	const texts = new Map(pages(site).map(url => [url, fs.readFileSync(new URL(url), "utf8")]));
	let links = 0;
	for (const [page, text] of texts) {
		for (const [, tag, address] of text.matchAll(/<(\w+)[^<>]* (?:href|src|srcset)="([^"]*)"/g)) {
			const url = new URL(address, page), [file, anchor] = url.href.split("#");
			if (url.protocol === "data:" || (tag === "a" && url.protocol !== "file:")) continue;
			assert(file.startsWith(site), `${page} refers to ${address}, which is outside the site`);
			assert(texts.has(file) || fs.existsSync(fileURLToPath(file)), `${page}: ${address} does not exist`);
			assert(!anchor || texts.get(file).includes(` id="${decodeURIComponent(anchor)}"`), `${page}: ${address} has no target`);
			links++;
		}
	}
	console.log(`${links} links in ${texts.size} pages`);
	assert(texts.has(`${site}security.html`) && !texts.has(`${site}architecture.html`));
	assert(texts.size > 100 && links > texts.size);
}

async function ask(page, question) {
	await page.getByRole("searchbox").fill(question);
	await page.waitForSelector('.results[aria-busy="false"]');
	return page.$$eval(".results a", links => links.map(link => link.href));
}

async function checkAccessibility(page) {
	await page.addScriptTag({ path: require.resolve("axe-core/axe.min.js") });
	const { violations } = await page.evaluate(() => window.axe.run({ preload: false, runOnly: ["wcag2a", "wcag2aa"] }));
	assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`), []);
}

async function checkSearch(page) {
	await page.goto(`${site}guides/operator.html`);
	const missed = [];
	for (const line of fs.readFileSync(process.argv[3], "utf8").match(/^[^#\n].*/gm)) {
		const [question, expected] = line.split(/\s+=>\s+/);
		const hits = (await ask(page, question)).slice(0, 3).map(url => decodeURI(url.slice(site.length)));
		if (!hits.some(hit => new RegExp(expected).test(hit))) missed.push(`${question}: ${hits.join(" ")}`);
	}
	assert.deepEqual(missed, [], "the first three hits lack the expected page");
	assert(!(await ask(page, "DOI")).some(url => url.includes("/zh/")), "an English question finds a Chinese page");
	await ask(page, "密码");
	assert.equal(await page.locator(".results mark").first().textContent(), "密码");
	assert.deepEqual(await ask(page, "xylophone"), []);
	await page.getByText("No results").waitFor();
	const [first] = await ask(page, "kubern"); // an unfinished word
	assert.match(first, /containers/);
	await checkAccessibility(page);
	await page.keyboard.press("ArrowDown");
	await page.keyboard.press("Enter");
	await page.waitForURL(first);
}

async function checkAppearance(page) {
	const backgrounds = new Set();
	for (const [colorScheme, width] of [["light", 1280], ["dark", 360]]) {
		await page.emulateMedia({ colorScheme });
		await page.setViewportSize({ width, height: 800 });
		for (const name of ["index", "guides/publisher", "steward/zh/upload", "overview"]) {
			await page.goto(`${site}${name}.html`);
			assert(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is too wide`);
			assert(await page.$$eval("img", images => images.every(image => image.naturalWidth)), `${name} has a broken image`);
		}
		assert.match(await page.$eval("figure img", image => image.currentSrc), new RegExp(`-${colorScheme}.svg$`));
		backgrounds.add(await page.evaluate(() => getComputedStyle(document.body).backgroundColor));
		await checkAccessibility(page);
	}
	assert.equal(backgrounds.size, 2);
	const menus = await page.locator(".menu > ul > li > details > summary").allTextContents();
	for (const role of ["Data steward", "Researcher", "Operator", "Council officer", "Developer"]) assert(menus.includes(role), role);
}

async function main() {
	checkLinks();
	const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
	const page = await browser.newPage();
	const problems = [];
	page.on("request", request => request.url().startsWith(site) || problems.push(`outside request: ${request.url()}`));
	// A navigation aborts the loading of the previous page's images, which is no fault.
	page.on("requestfailed", request => /ABORTED/.test(request.failure().errorText) || problems.push(`failed: ${request.url()}`));
	page.on("pageerror", error => problems.push(error.message));
	await checkAppearance(page);
	await checkSearch(page);
	await browser.close();
	assert.deepEqual(problems, []);
}

main();
