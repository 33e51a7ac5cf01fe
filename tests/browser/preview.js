/* The preview of a file's first rows.  Usage: preview.js BASE-URL CHROMIUM, with FEDCAT_DIR set.
 * SCREENSHOTS names a directory for pictures of the page. */
"use strict";
const assert = require("node:assert/strict");
const fs = require("node:fs");
const http = require("node:http");
const { once } = require("node:events");
const execFile = require("node:util").promisify(require("node:child_process").execFile);
const { chromium } = require("playwright-core");

const [, , base, executablePath] = process.argv;
const axe = fs.readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");
const LIMIT = 65536;
const HOSTILE = ["<script>alert(1)</script>", '"><img src=x onerror=alert(2)>', "</td></table><h1>a", "javascript:alert(3)",
	"=1+1", "&lt;b&gt;", "{{title}}", "__proto__"];

/** @type {<T>(count: number, make: (index: number) => T) => T[]} */
const times = (count, make) => Array.from({ length: count }, (_, index) => make(index));
/** @type {(rows: string[][]) => string} */
const csv = (rows) => rows.map((row) => row.map((cell) => `"${cell.replaceAll('"', '""')}"`).join() + "\r\n").join("");

const wells = [["well_id", "village", "depth_m", "working", "last_visit"], ...times(312, (i) =>
	[`W-${i + 101}`, i % 3 ? "Mtendere" : "Dambo Lalikulu", `${20 + i % 17 + i % 23}.5`, i % 4 ? "true" : "false", `2026-11-${10 + i * i % 19}`])];
const large = [["code", "price", "stock"], ...times(8000, (i) => [`00${i % 4 ? 7 : 8}`, i % 10 ? `${1000 + i},5` : "", i % 100 ? "12" : "NA"])];
const towns = [["town", "count"], ["Zürich", "1"], ["水😀", "2"]];
const hostile = [["name", "count"], ...HOSTILE.map((value, i) => [value, `${i}`])];
const wide = times(3, (row) => times(60, (column) => row ? `${row * column}` : `name_${column}`));
const utf16 = () => Buffer.from("\ufeff" + towns.map((row) => row.join("\t")).join("\n"), "utf16le");
const japanese = Buffer.from("938c8b9e937382cc906c8cfb82c682bb82cc95cf89bb82c982c282a282c4", "hex"); // in Shift JIS

/** @type {Record<string, [string | Buffer, string[][]]>} the content of each file, and the table that it gives */
const FILES = {
	wells: [csv(wells), wells.slice(0, 11)],
	large: [large.map((row) => row.join(";")).join("\n"), large.slice(0, 11)],
	quotes: ['name,count\n"a,b",1\n"say ""hi""",2\n"two\r\nlines",3\n5" pipe,4\n\n,\nshort\n"a"b,6',
		[["name", "count"], ["a,b", "1"], ['say "hi"', "2"], ["two lines", "3"], ['5" pipe', "4"], ["short", ""], ["ab", "6"]]],
	titled: ['"Wells\r\nin 2026"\r\n\r\nname;depth\r\na;1,5\r\nb;2,5\r\n', [["name", "depth"], ["a", "1,5"], ["b", "2,5"]]],
	mac: ["name|count\ra|1\rb|2\r", [["name", "count"], ["a", "1"], ["b", "2"]]],
	bom: ["\ufeff" + csv(towns), towns],
	utf16le: [utf16(), towns],
	utf16be: [utf16().swap16(), towns],
	latin: [Buffer.from("région;coût\nCôte d'Azur;1\nÎle-de-France;2\n", "latin1"),
		[["région", "coût"], ["Côte d'Azur", "1"], ["Île-de-France", "2"]]],
	japanese: [Buffer.concat([Buffer.from("name,count\n"), ...times(10, () => [japanese, Buffer.from(",1\n")]).flat()]),
		[["name", "count"], ...times(10, () => ["東京都の人口とその変化について", "1"])]],
	// The limit falls into a quoted cell, after a line break and within a character.
	cut: [`name,count\na,1\n"b\n${"水".repeat(LIMIT / 2)}",2\nc,3\n`, [["name", "count"], ["a", "1"]]],
	number: [`name,count\na,1\nb,${"7".repeat(LIMIT)}\n`, [["name", "count"], ["a", "1"]]],
	long: [`name,count\n${"😀".repeat(300)},1\nb,2\n`, [["name", "count"], ["😀".repeat(200) + "…", "1"], ["b", "2"]]],
	wide: [csv(wide), wide.map((row) => row.slice(0, 50))],
	hostile: [csv([...hostile, ["exe\u202egpj", "9"]]), [...hostile, ["exe\ufffdgpj", "9"]]],
};

/** @type {http.IncomingMessage[]} */
const requests = [];
/** @type {((response: http.ServerResponse) => void) | null} replaces the content of every file */
let fault = null;
const server = http.createServer((request, response) => { // It ignores ranges.
	const file = FILES[request.url.slice(1, -".csv".length)];
	requests.push(request);
	response.setHeader("Access-Control-Allow-Origin", "*");
	if (fault) fault(response);
	else response.writeHead(file ? 200 : 404).end(file?.[0]);
});

/** @typedef {import("playwright-core").Page} Page */

/**
 * Open the first fold of the page, or of a dataset.
 * @param {Page} page
 * @param {string} [id]
 * @returns {Promise<{rows: string[][], message: string}>}
 */
async function unfold(page, id) {
	if (id) await page.goto(`${base}/listing/wells/${id}`);
	await page.click("#first-rows summary");
	await page.waitForSelector(":is([data-state=shown], [data-state=failed], [data-state=changed]):not([hidden])");
	return { message: await page.innerText("#first-rows p"), rows: await page.$$eval("#first-rows tr:not(.summary)",
		(rows) => rows.map((row) => [...row.children].map((cell) => cell.textContent))) };
}

/** @type {Record<string, (page: Page) => Promise<void>>} */
const tests = {
	async "the server is named first, and gets one request without cookies"(page) {
		await page.context().addCookies([{ name: "session", value: "1", url: base }]);
		requests.length = 0;
		await page.goto(`${base}/listing/wells/wells`);
		assert.match(await page.innerText("#first-rows summary"), /312 rows\s+from 127\.0\.0\.1:\d+/);
		assert.match(await page.innerText(".facts"), /^Rows\s+312/);
		assert.equal(requests.length, 0);
		assert.match((await unfold(page)).message, /not verified\.\s*$/);
		await page.click("#first-rows summary");
		await unfold(page);
		assert.deepEqual(requests.map(({ headers }) => [headers.range, headers.cookie, headers.referer]),
			[[`bytes=0-${LIMIT - 1}`, undefined, undefined]]);
	},

	async "a page from the cache keeps its policy"(page) {
		await page.reload();
		assert.equal((await unfold(page)).rows.length, 11);
	},

	async "each file gives its table, as text"(page) {
		for (const [id, [, expected]] of Object.entries(FILES)) {
			const { rows, message } = await unfold(page, id);
			assert.deepEqual(rows, expected, `${id}: ${JSON.stringify(rows).slice(0, 500)}`);
			assert.equal(message.includes("more columns or longer values"), id === "wide" || id === "long", id);
			assert.equal(await page.locator("#first-rows :is(bdi, code) > *").count(), 0, id);
		}
	},

	async "the summaries use the signed types, and follow further rows"(page) {
		await unfold(page, "large");
		assert.match(await page.innerText("[data-extent]"), /^the first 4,\d{3} of 8,000 rows$/);
		fault = (response) => response.writeHead(503).end();
		await page.click("text=Show more rows");
		await page.waitForSelector("[data-state=failed]");
		assert.equal(await page.locator("#first-rows tbody tr").count(), 10);
		fault = null;
		requests.length = 0;
		await page.click("text=Show more rows");
		await page.waitForSelector("text=the first 5,000 of 8,000 rows");
		assert.deepEqual((await page.locator(".summary td").allInnerTexts()).map((text) => text.trim().replace(/\s+/g, " ")),
			["007 75% 008 25% 0% empty", "1001,5 to 5999,5 10% empty", "12 50 of another type 0% empty"]);
		await page.click("text=Show more rows");
		assert.match(await page.innerText("#first-rows p"), /^Rows 101 to 200\. The figures describe only the first 5,000 rows\./);
		assert.deepEqual(await page.locator("#first-rows tbody td").allTextContents(), large.slice(101, 201).flat());
		await page.click("text=Previous rows");
		assert.deepEqual(await page.locator("#first-rows tbody td").allTextContents(), large.slice(1, 101).flat());
		assert.deepEqual(requests.map(({ headers }) => headers.range), ["bytes=0-999999"]);
	},

	async "a small file is read once, and a damaged one is not called complete"(page) {
		await unfold(page, "wells");
		requests.length = 0;
		for (let turn = 0; turn < 4; turn++) await page.click("[data-more]");
		assert.deepEqual([await page.innerText("[data-extent]"), await page.isVisible("[data-more]"), requests.length], ["all 312 rows", false, 0]);
		fault = (response) => response.end(csv(wells.slice(0, 4)) + '"W-1,a\nW-2,b\n');
		assert.match((await unfold(page, "wells")).message, /only the first 3 rows\. The rest of the file cannot be read\./);
	},

	async "a changed header stays text, and an endless response is cut"(page) {
		let closed;
		fault = (response) => {
			closed = once(response, "close");
			response.write(csv(times(LIMIT / 100, () => HOSTILE)));
		};
		assert.deepEqual((await unfold(page, "wells")).rows, times(11, () => HOSTILE));
		assert.equal(await page.locator("#first-rows :is(bdi, code) > *").count(), 0);
		await closed;
	},

	async "a failure is reported, and the next attempt can succeed"(page) {
		for (fault of [
			(response) => response.writeHead(410).end(FILES.wells[0]),
			(response) => response.end("<!DOCTYPE html>\n<title>Sign in</title>\n"),
			(response) => response.end(),
			(response) => response.end(`name\n"${"a".repeat(LIMIT)}`),
			(response) => { response.removeHeader("Access-Control-Allow-Origin"); response.end(FILES.wells[0]); },
		]) {
			const { rows, message } = await unfold(page, "wells");
			assert.deepEqual([rows, message.startsWith("The rows cannot be shown now.")], [[], true], `${fault}`);
		}
		fault = null;
		await page.click("#first-rows summary");
		await page.waitForSelector("#first-rows details:not([open])");
		await page.click("#first-rows summary");
		await page.waitForSelector("#first-rows table");
	},

	async "an attached file with another digest shows no rows"(page) {
		const signed = "a".repeat(64), other = "b".repeat(64);
		for (const [sha256, tag, is_changed] of [
			[signed, `"${other}"`, true], [signed, `W/"${other}-gzip"`, true], [signed, `"${signed}"`, false],
			[signed, `W/"${signed}-gzip"`, false], [signed, '"5f3-1a"', false], [signed, "", false], ["", `"${other}"`, false],
		]) {
			fault = (response) => response.writeHead(200, { ETag: tag, "Access-Control-Expose-Headers": "ETag" }).end(FILES.wells[0]);
			await page.goto(`${base}/listing/wells/wells`);
			if (sha256) await page.$eval("#first-rows details", (fold, value) => { fold.dataset.sha256 = value; }, sha256);
			const { rows, message } = await unfold(page);
			assert.deepEqual([rows.length, message.includes("has just changed")], [is_changed ? 0 : 11, is_changed], tag);
		}
	},

	async "the page fits both widths, and axe finds nothing"(page) {
		for (const [id, width, colorScheme] of [["wells", 1280, "light"], ["wells?lang=zh", 390, "dark"],
			["wide?lang=ar", 1280, "dark"], ["wide?lang=ar", 390, "light"]]) {
			await page.emulateMedia({ colorScheme });
			await page.setViewportSize({ width, height: 900 });
			await unfold(page, id);
			if (process.env.SCREENSHOTS)
				await page.screenshot({ path: `${process.env.SCREENSHOTS}/${id.slice(0, 4)}-${width}.png`, fullPage: true });
			assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width, id);
			assert((await page.locator("#first-rows .scroll").first().boundingBox()).height < 900, id);
			await page.evaluate(axe);
			const { violations } = await page.evaluate(() => window.axe.run({ preload: false }));
			assert.deepEqual(violations.map((one) => `${one.id}: ${one.nodes[0].html}`), [], id);
		}
	},

	async "without a script, there is no fold"(page) {
		const plain = await page.context().browser().newPage({ javaScriptEnabled: false });
		await plain.goto(`${base}/listing/wells/wells`);
		assert.deepEqual([await plain.isVisible("#first-rows"), await plain.isVisible("#columns")], [false, true]);
	},
};

(async () => {
	await once(server.listen(0, "127.0.0.1"), "listening");
	fs.writeFileSync("data.json", JSON.stringify({ dataset: Object.keys(FILES).map((id) => ({
		identifier: id, title: "Village wells in the lake districts", description: "Depth and condition of the wells.",
		license: "CC-BY-4.0", spatial: "Malawi",
		distribution: [{ downloadURL: `http://127.0.0.1:${server.address().port}/${id}.csv`, format: "CSV" }],
	})) }));
	await execFile("fedcat", ["publish", "data.json", "--force-new-log"]);
	await execFile("fedcat", ["scan", "--private-addresses", "yes", "--rate", "60000"]);
	const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-gpu"] });
	const page = await (await browser.newContext({ locale: "en-GB" })).newPage();
	const troubles = [];
	page.setDefaultTimeout(60000);
	page.on("pageerror", (error) => troubles.push(`${error}`));
	page.on("dialog", (dialog) => { troubles.push("a dialog opened"); dialog.dismiss(); });
	for (const [name, test] of Object.entries(tests)) {
		fault = null;
		await test(page).then(() => console.log(`ok: ${name}`), (error) => troubles.push(`${name}: ${error.stack}`));
	}
	await browser.close();
	for (const trouble of troubles) console.log(`FAILED: ${trouble}`);
	process.exit(troubles.length === 0 ? 0 : 1);
})();
