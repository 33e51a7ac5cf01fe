/* The Data section of a dataset's page.  Usage: preview.js BASE-URL CHROMIUM, with FEDCAT_DIR set.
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
const HOSTILE = ["<script>alert(1)</script>", '"><img src=x onerror=alert(2)>', "</td></table><h1>a", "javascript:alert(3)",
	"=1+1", "&lt;b&gt;", "{{title}}", "__proto__"];

/** @type {<T>(count: number, make: (index: number) => T) => T[]} */
const times = (count, make) => Array.from({ length: count }, (_, index) => make(index));
/** @type {(rows: string[][]) => string} */
const csv = (rows) => rows.map((row) => row.map((cell) => `"${cell.replaceAll('"', '""')}"`).join() + "\r\n").join("");

const wells = [["well_id", "village", "depth_m", "working", "last_visit"], ...times(312, (i) =>
	[`W-${i + 101}`, i % 3 ? "Mtendere" : "Dambo Lalikulu", `${20 + i % 17 + i % 23}.5`, i % 4 ? "true" : "false", `2026-11-${10 + i * i % 19}`])];
const large = [["code", "price", "stock", "day"], ...times(8000, (i) =>
	[`00${i % 4 ? 7 : 8}`, i % 10 ? `${1000 + i},5` : "", i % 100 ? "12" : "NA", `${1 + i % 28}.3.2026`])];
const hostile = [["name", "count"], ...HOSTILE.map((value, i) => [value, `${i}`])];
const wide = times(3, (row) => times(60, (column) => row ? `${row * column}` : `name_${column}`));
/** @type {Record<string, string | Buffer>} */
const FILES = {
	"wells.csv": csv(wells),
	"large.csv": large.map((row) => row.join(";")).join("\n"),
	"long.csv": csv([["reading_id", "remark"], ...times(12000, (i) => [`${i}`, "calm ".repeat(18)])]),
	"wide.csv": csv(wide),
	"ports.csv": `port;tonnes;income;remark\nNorth;110;10.293;${"calm and clear ".repeat(9)}\nSouth;;797;\nEast;210;9.715;\nTotal;320;20.805;\n`,
	"pupils.csv": ",district_name,pupil_count,عدد_المدارس\n,Lamu,28271,391\n,Jumla,14042,577\n,<b>Kwale,16274,214\n,Total,58587,1182\n\n,Source: census,,\n",
	"choir.csv": "Alice,Smith\nBob,<b>Jones\n",
	"hostile.csv": csv([...hostile, ["exe\u202egpj", "9"]]),
};

/** @type {http.IncomingMessage[]} */
const requests = [];
/** @type {((response: http.ServerResponse) => void) | null} replaces the content of every file */
let fault = null;
const server = http.createServer((request, response) => { // It ignores ranges.
	const file = FILES[request.url.slice(1)];
	requests.push(request);
	response.setHeader("Access-Control-Allow-Origin", "*");
	if (fault) fault(response);
	else response.writeHead(file ? 200 : 404).end(file);
});

/** @typedef {import("playwright-core").Page} Page */

const PANEL = ".data-file:not([hidden])";

/** @type {(page: Page, selector: string) => Promise<string[][]>} */
const cells = (page, selector) => page.$$eval(`${PANEL} ${selector}`, (rows) => rows.map((row) => [...row.children].map((cell) => cell.textContent)));

/**
 * Read the file that the page, or a dataset, shows.
 * @param {Page} page
 * @param {string} [id]
 * @returns {Promise<{rows: string[][], message: string, view: string}>}
 */
async function read(page, id) {
	if (id) await page.goto(`${base}/listing/wells/${id}`);
	await page.click(`${PANEL} [data-read]`);
	await page.waitForSelector(`${PANEL}:is([data-state=figures], [data-state=rows], [data-state=failed])`);
	return {
		message: await page.innerText(`${PANEL} .state`), rows: await cells(page, ".sheet tr:not(.figures)"),
		view: await page.isVisible(`${PANEL} .view-columns`) ? "columns" : "rows",
	};
}

const VERIFIED = "Figures cover every row. The file matches its signed checksum.";

/** @type {Record<string, (page: Page) => Promise<void>>} */
const tests = {
	async "the size and server are named first, and one request has no cookies"(page) {
		await page.context().addCookies([{ name: "session", value: "1", url: base }]);
		requests.length = 0;
		await page.goto(`${base}/listing/wells/wells`);
		assert.match(await page.innerText("[data-cost]"), /^Your browser reads 15(\.\d)?\skB from 127\.0\.0\.1:\d+\.$/);
		assert.match(await page.innerText("[data-caption]"), /312 rows\s+5 columns/);
		assert.equal(requests.length, 0);
		assert.deepEqual(await read(page), { message: VERIFIED, rows: wells.slice(0, 11), view: "rows" });
		assert.deepEqual(requests.map(({ url, headers }) => [url, headers.range, headers.cookie, headers.referer]),
			[["/wells.csv", undefined, undefined, undefined]]);
		assert.equal(await page.evaluate(() => document.activeElement.value), "rows");
	},

	async "a page from the cache keeps its policy, and the browser revalidates the file"(page) {
		const statuses = [];
		fault = (response) => {
			statuses.push(response.req.headers["if-none-match"] ? 304 : 200);
			response.writeHead(statuses.at(-1), { ETag: '"1"', "Cache-Control": "max-age=999" }).end(FILES["wells.csv"]);
		};
		for (let count = 0; count < 2; count++) {
			await page.reload();
			assert.equal((await read(page)).message, VERIFIED);
		}
		assert.deepEqual(statuses, [200, 304]);
	},

	async "the figures cover every row, and a heading sorts them all"(page) {
		await page.goto(`${base}/listing/wells/large#columns`);
		assert.equal((await read(page)).view, "columns");
		assert.deepEqual(await cells(page, ".column-list tbody tr"), [
			["code", "text", "007 75%008 25%", "2 values", "", "no empty cells"],
			["price", "number", "", "1001,5 (007) to 8999,5 (007)", "median 5000,5", "10% missing 800 rows"],
			["stock", "whole number", "One value", "12", "", "1% missing “NA” in 80 rows"],
			["day", "date", "", "1.3.2026 to 28.3.2026", "", "none"]]);
		await page.click(".views [value=rows]");
		for (const [order, price] of [["highest price first", "8999,5"], ["lowest price first", "1001,5"], ["of 8,000.", ""]]) {
			await page.click(".sheet button:has-text('price')");
			await page.waitForSelector(`.turn:has-text('${order}')`);
			assert.equal((await cells(page, ".sheet tbody tr"))[0][1], price);
		}
		for (const [button, start] of [["more", 1], ["more", 101], ["back", 1]]) {
			await page.click(`[data-${button}]`);
			assert.deepEqual(await cells(page, ".sheet tbody tr"), large.slice(start, start + 100));
		}
	},

	async "a large file on the node's own inbox shows its first rows unasked, and a button reads the rest"(page) {
		const own = await page.context().newPage(), content = FILES["long.csv"];
		await own.addInitScript(() => new MutationObserver(() => document.querySelector(".data-file:not([data-own])")?.toggleAttribute("data-own"))
			.observe(document, { childList: true, subtree: true }));
		fault = (response) => {
			const [, from, to] = /(\d+)-(\d*)/.exec(response.req.headers.range) ?? [], end = Number(to || content.length - 1);
			response.setHeader("ETag", '"1"');
			if (response.req.headers["if-none-match"]) response.writeHead(304).end();
			else if (!from) response.end(content);
			else response.writeHead(206, { "Content-Range": `bytes ${from}-${end}/${content.length}`, "Content-Length": end + 1 - from }).end(content.slice(from, end + 1));
		};
		requests.length = 0;
		await own.goto(`${base}/listing/wells/long`);
		await own.waitForSelector("[data-state=rows]");
		assert.equal(await own.innerText(".data .state"), "Only the first rows are shown. The file is not verified.");
		assert.deepEqual([await own.locator(".data :is(.shape, .sheet button)").count(), requests.map(({ headers }) => headers.range)], [0, ["bytes=0-65535"]]);
		if (process.env.SCREENSHOTS) await own.screenshot({ path: `${process.env.SCREENSHOTS}/first-rows.png` });
		assert.equal((await read(own)).message, VERIFIED);
		await own.close();
	},

	async "a wide file opens on all its columns, and a menu chooses among three files"(page) {
		assert.deepEqual(await read(page, "several"), { message: VERIFIED, rows: wide, view: "columns" });
		assert.equal(await page.locator(`${PANEL} .drawn:visible`).count(), 60);
		assert.deepEqual(await page.locator(".data option").allTextContents(), ["wide.csv", "book.xlsx", "hidden.xlsx"]);
		await page.selectOption(".data select", "book.xlsx");
		assert.deepEqual(await read(page), { message: VERIFIED, rows: wells.slice(0, 11), view: "rows" });
		await page.selectOption(".data select", "hidden.xlsx");
		assert.deepEqual(await read(page), { message: "The rows are not shown, because this workbook has hidden content.", rows: [], view: "columns" });
	},

	async "the page names its doubts and the one sheet of its figures, and wraps a long cell"(page) {
		assert.equal((await read(page, "ports")).message, VERIFIED);
		assert.deepEqual((await cells(page, ".column-list tbody tr")).slice(1, 3), [
			["tonnes", "whole number", "All different", "110 (North) to 320 (Total)", "No median: the last row may be a total", "25% missing 1 row"],
			["income", "text", "No figures: unclear decimal mark", "4 values", "", "no empty cells"]]);
		await page.click(".views [value=rows]");
		assert.equal((await cells(page, ".sheet tbody tr")).at(-1)[0], "Total");
		assert(await page.$eval(".sheet tbody td:last-child", (cell) => cell.scrollWidth === cell.clientWidth));
		assert.equal((await read(page, "sheets")).message, "Figures cover only the sheet 数据. The file matches its signed checksum.");
		assert.match(await page.innerText("[data-caption]"), /312 rows in sheet \u2068?数据\u2069? \(1 of 2\)/);
	},

	async "one sentence names the omitted rows, and an empty column without a name disappears"(page) {
		const { message, rows } = await read(page, "pupils");
		assert.equal(message, "Figures leave out 2 rows: “Total” and “Source: census”. The file matches its signed checksum.");
		assert.deepEqual([rows.length, rows[0], await page.textContent("[data-column-count]")], [6, ["district_name", "pupil_count", "عدد_المدارس"], "3"]);
		assert.deepEqual((await cells(page, ".column-list tbody tr")).map((row) => [row[0], row[3], row[5]]), [
			["district_name", "3 values", "no empty cells"], ["pupil_count", "14042 (Jumla) to 28271 (Lamu)", "none"],
			["عدد_المدارس", "214 (<b>Kwale) to 577 (Jumla)", "none"]]);
	},

	async "a file without a header shows its rows under letters, after the files that have one"(page) {
		assert.deepEqual(await read(page, "choir"),
			{ message: "The file matches its signed checksum.", rows: [["A", "B"], ["Alice", "Smith"], ["Bob", "<b>Jones"]], view: "rows" });
		assert.equal(await page.locator(".data :is(.views, .shape, button):visible").count(), 0);
		assert.match(await page.innerText(".data"), /no figures, because no clear header row/);
		await page.goto(`${base}/listing/wells/mixed`);
		assert.deepEqual(await page.locator(".data option").allTextContents(), ["wells.csv", "choirs.xlsx"]);
		await page.selectOption(".data select", "choirs.xlsx");
		assert.match((await read(page)).message, /^These rows are from the sheet \S+\. The file matches/);
	},

	async "Arabic has one kind of digits, and column names have the font of the text"(page) {
		await page.goto(`${base}/listing/wells/pupils?lang=ar-EG`);
		await read(page);
		assert.equal(await page.getAttribute("html", "lang"), "ar-EG");
		assert.doesNotMatch(await page.textContent(".data"), /[\u0660-\u0669]/);
		const fonts = await page.$$eval(".data, .data code", (all) => all.map((one) => getComputedStyle(one).fontFamily));
		assert.equal(new Set(fonts).size, 1);
	},

	async "cells and the headings of a changed file stay text"(page) {
		assert.deepEqual((await read(page, "hostile")).rows, [...hostile, ["exe\ufffdgpj", "9"]]);
		const changed = [["count", ...HOSTILE], ...times(2, () => ["1", ...HOSTILE])];
		fault = (response) => response.end(csv(changed));
		const { rows, message } = await read(page, "hostile");
		assert.deepEqual(rows, changed);
		assert.match(message, /^Figures cover every row\. The file has changed since .*\d{4}; not verified\.$/);
		assert.deepEqual((await cells(page, ".column-list tbody tr")).slice(0, 3).map((row) => row.slice(0, 3)),
			[["name", "text", "Not in this file"], ["count", "whole number", "One value"], [HOSTILE[0], "text", `${HOSTILE[0]} 100%`]]);
		assert.equal(await page.locator(".data :is(bdi, code) > *").count(), 0);
	},

	async "a failure leaves the columns and one sentence, and the next attempt can succeed"(page) {
		await page.goto(`${base}/listing/wells/wells`);
		for (fault of [
			(response) => response.writeHead(410).end(FILES["wells.csv"]),
			(response) => response.end("<!DOCTYPE html>\n<title>Sign in</title>\n"),
			(response) => { response.removeHeader("Access-Control-Allow-Origin"); response.end(FILES["wells.csv"]); },
		]) assert.deepEqual(await read(page),
			{ rows: [], message: "The rows cannot be shown now, but you can still try the download.", view: "columns" }, `${fault}`);
		const started = new Promise((resolve) => { fault = resolve; });
		await page.click("[data-read]");
		const closed = once(await started, "close");
		assert(await page.isVisible("progress"));
		await page.click("[data-cancel]");
		await closed;
		fault = null;
		assert.equal((await read(page)).message, VERIFIED);
	},

	async "the page fits both widths, and axe finds nothing"(page) {
		const check = async (/** @type {string} */ name, /** @type {number} */ width) => {
			if (process.env.SCREENSHOTS) await page.screenshot({ path: `${process.env.SCREENSHOTS}/${name}-${width}.png`, fullPage: true });
			assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width, name);
			const { violations } = await page.evaluate(() => window.axe.run({ preload: false }));
			assert.deepEqual(violations.map((one) => `${one.id}: ${one.nodes[0].html}`), [], name);
		};
		for (const [id, lang, width, colorScheme] of [["wells", "en", 1280, "light"], ["large", "zh", 390, "dark"],
			["large", "ar", 1280, "dark"], ["several", "ar", 390, "light"], ["pupils", "ar", 390, "light"]]) {
			await page.emulateMedia({ colorScheme });
			await page.setViewportSize({ width, height: 900 });
			await page.goto(`${base}/listing/wells/${id}?lang=${lang}`);
			await page.evaluate(axe);
			if (id === "wells") await check("unread", width);
			if (id === "several") await page.selectOption(".data select", "book.xlsx");
			await read(page);
			for (const view of ["columns", "rows"]) {
				await page.click(`${PANEL} .views [value=${view}]`);
				await check(`${id}-${view}`, width);
			}
		}
		await read(page, "choir");
		await page.evaluate(axe);
		await check("choir", 390);
	},

	async "without a script, the columns and each file's link remain"(page) {
		const plain = await page.context().browser().newPage({ javaScriptEnabled: false });
		await plain.goto(`${base}/listing/wells/several`);
		assert.deepEqual(await Promise.all(["#columns tbody tr", ".data :is(button, select)", "#files a.button"]
			.map((selector) => plain.locator(`${selector}:visible`).count())), [60, 0, 4]);
	},
};

(async () => {
	const { parts_of, rows_of, zip } = await import("./units/books.mjs");
	FILES["book.xlsx"] = zip(parts_of(rows_of(wells)));
	FILES["sheets.xlsx"] = zip(parts_of(rows_of(wells)).map(([name, text]) => [name, text.replace(' state="hidden"', "")]));
	FILES["choirs.xlsx"] = zip(parts_of(rows_of([["Alice", "Smith"], ["Bob", "Jones"]])).map(([name, text]) => [name, text.replace(' state="hidden"', "")]));
	FILES["hidden.xlsx"] = zip(parts_of(`<cols><col min="2" max="2" hidden="1"/></cols>${rows_of(wells)}`));
	await once(server.listen(0, "127.0.0.1"), "listening");
	const datasets = { wells: ["wells.csv"], large: ["large.csv"], long: ["long.csv"], hostile: ["hostile.csv"],
		ports: ["ports.csv"], sheets: ["sheets.xlsx"], pupils: ["pupils.csv"], choir: ["choir.csv"], mixed: ["choirs.xlsx", "wells.csv"],
		several: ["wide.csv", "book.xlsx", "hidden.xlsx", "wells.csv"] };
	const columns = [{ name: "depth_m", description: "Depth of the water, in metres" }, { name: "village", description: "Nearest village" }];
	fs.writeFileSync("data.jsonl", Object.entries(datasets).map(([id, names]) => JSON.stringify({ id, listing: {
		title: { en: "Village wells in the lake districts" }, description: { en: "Depth and condition of the wells." }, license: "CC-BY-4.0",
		extra: id === "wells" ? { tables: [{ columns }] } : undefined,
		distribution: names.map((name) => ({ downloadURL: `http://127.0.0.1:${server.address().port}/${name}` })),
	} })).join("\n"));
	await execFile("fedcat", ["publish", "data.jsonl", "--force-new-log"]);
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
