/* The rows and figures of the Data section, from text files.  SEED selects other random tables. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import { test } from "node:test";
import { Job } from "../../../node/http/page/assets/data/job.mjs";
import { load_file, plan_reading } from "../../../node/http/page/assets/data/load.mjs";
import { sort_rows } from "../../../node/http/page/assets/data/order.mjs";
import { summarise } from "../../../node/http/page/assets/data/summary.mjs";
import { CELLS_MAX, Table, VALUES_MAX } from "../../../node/http/page/assets/data/table.mjs";
import { percentage, printable, rounded } from "../../../node/http/page/assets/data/text.mjs";
import { parts_of, rows_of, seeded, zip } from "./books.mjs";

/** @typedef {import("../../../node/http/page/assets/data/load.mjs").SignedFile} SignedFile */

/** @param {string[]} cells */
function column_of(cells) {
	const table = new Table([0], 1);
	for (const cell of cells) table.add([cell]);
	table.close();
	return table.columns[0];
}

/** @param {string[]} cells */
const summary_of = (cells, type = "any", decimal = "") => summarise(column_of(cells), type, decimal, new Job());

/**
 * @param {Parameters<typeof summary_of>} given
 * @returns {Promise<string>} the type, the range, the median and the number of missing values
 */
async function figures(...given) {
	const { type, spread, missing } = await summary_of(...given);
	return spread ? `${type} ${spread.least}..${spread.most} ${spread.median} -${missing}` : `text -${missing}`;
}

/**
 * @param {string | Buffer} content
 * @param {Partial<SignedFile>} [more]
 * @returns {SignedFile} the signed description of a file with the columns a and b
 */
const signed = (content, more = {}) => ({
	url: "https://example.org/a.csv", sha256: createHash("sha256").update(content).digest("hex"), size: Buffer.byteLength(content),
	is_own: false, is_attached: false, omits: false, sheet: "", delimiter: 44, encoding: "", decimal: "", header_row: 1, rows: 2,
	fields: [{ name: "a", type: "any", position: 0 }, { name: "b", type: "any", position: 1 }], ...more,
});

/**
 * @param {import("node:test").TestContext} context
 * @param {BodyInit} body what the server sends
 * @param {SignedFile} file
 * @param {"asked" | "unasked"} [when]
 */
async function load(context, body, file = signed(body), when = "asked", headers = {}) {
	const mock = context.mock.method(globalThis, "fetch", async () => new Response(body, { headers }));
	const contents = await load_file(file, plan_reading(file, false)[when], new Job()).finally(() => mock.mock.restore());
	const rows = Array.from({ length: Math.min(contents.table.length, 1000) }, (_, index) => contents.table.row(index));
	return { ...contents, rows, names: contents.fields.map((field) => field.name), request: mock.mock.calls[0].arguments };
}

test("marks are missing among numbers and dates, but not in text", async () => {
	for (const mark of ["NA", "n/a", "null", "-", "—", "/", "无", "'-", "..", "#N/A", "<NA>", "NaN", " "]) {
		assert.equal(await figures(["3", mark, "1", "1"]), "integer 1..3 1 -1", mark);
		assert.equal(await figures(["2024-01-02", mark]), "date 2024-01-02..2024-01-02  -1", mark);
	}
	assert.deepEqual(await summary_of(["NA", "ZA", "", "ZA", "NA", "AO"]),
		{ type: "any", missing: 1, mark: "", different: 3, commonest: [["NA", 2], ["ZA", 2]], spread: null });
	assert.deepEqual([(await summary_of(["NA", "1", "NA"])).mark, (await summary_of(["NA", "1", ""])).mark], ["NA", ""]);
});

test("text becomes numbers only if every value fits, and codes never do", async () => {
	assert.equal(await figures(["1,200", "35", "12,34,567.5"]), "number 35..12,34,567.5 1,200 -0");
	assert.equal(await figures(["1.200,5", "4", "1\u00a0000", "1,5"], "any", ","), "number 1,5..1.200,5 502 -0");
	for (const cells of [["007", "35"], ["1,20", "3"], ["3", "4 kg"], ["+4930123", "+8610456"], ["612 345 678", "699 000 111"],
		["1234567890123456", "1"], ["1,234,567,890,123,456", "1"], ["0x10", "1"], ["NA", "-"], ["inf", "1"]])
		assert.equal(await figures(cells), "text -0", cells.join(" "));
	assert.equal(await figures(["10009.0", "2"], "any", ","), "text -0");
});

test("a number that fits both decimal marks needs the file's mark, its column's proof or a declared type", async () => {
	for (const [cells, type] of [[["2.625", "4"], "any"], [["1,859", "797", "NA"], "any"], [["1,859", "797"], "number"], [["−1.859%"], "any"]])
		assert.deepEqual([await figures(cells, type), (await summary_of(cells, type)).doubt], ["text -0", "unclearMark"], cells.join(" "));
	for (const [type, decimal] of [["any", "."], ["number", ""]]) assert.equal(await figures(["2.625", "4"], type, decimal), "number 2.625..4 3.3125 -0");
	for (const [type, decimal] of [["any", ","], ["integer", ""]]) assert.equal(await figures(["2.625", "5"], type, decimal), "integer 5..2.625 1315 -0");
	assert.equal(await figures(["2.625", "0.5", "4"]), "number 0.5..4 2.625 -0");
	assert.equal((await summary_of(["8/15/14", "NA", "01/02/2012"])).doubt, "unclearDates");
});

test("percentages and the minus sign are numbers, but not percentages among other numbers", async () => {
	assert.equal(await figures(["85%", "0", "100%", "20%"]), "number 0..100% 52.5% -0");
	assert.equal(await figures(["−5,5 %", "2 %", "-"], "any", ","), "number −5,5 %..2 % -1,75 % -1");
	assert.equal(await figures(["−5.5", "3", "-1"]), "number −5.5..3 -1 -0");
	for (const cells of [["85%", "0.5"], ["%", "1"], ["−−1", "1"]]) assert.equal(await figures(cells), "text -0", cells.join(" "));
});

test("a covered cell is not missing, and a merged number counts once", async (context) => {
	const read = async (/** @type {(string | number)[][]} */ rows, /** @type {string[]} */ ranges) => {
		const merges = `<mergeCells>${ranges.map((range) => `<mergeCell ref="${range}"/>`).join("")}</mergeCells>`;
		const book = zip(parts_of(rows_of([["a", "b"], ...rows]) + merges));
		return load(context, book, signed(book, { sheet: "数据", rows: rows.length }));
	};
	for (const amount of [1.125, "1.125"]) {
		const { rows, summaries: [a, b] } = await read([["x", amount], ["covered", 7], ["covered"], ["y", 3], ["z"]], ["A2:A4", "B2:B4"]);
		assert.deepEqual(rows, [["x", "1.125"], ["x", "1.125"], ["x", "1.125"], ["y", "3"], ["z", ""]]);
		assert.deepEqual([a.commonest[0], a.missing, b.spread.median, b.missing], [["x", 3], 0, "2.0625", 1]);
	}
	const across = await read([["x"], ["y", 3], ["z", 5], ["v"], ["w"]], ["A2:B2", "B5:B6"]);
	assert.deepEqual([across.rows[0], across.summaries[1].missing], [["x", ""], 2]);
	// The year starts in the row of a total.
	const years = await read([[2019, 58587], ["", 28271], ["", 14042], ["", 16274], [2021, 7]], ["A2:A5"]);
	assert.deepEqual([years.omitted.count, years.summaries[0].spread.median], [1, "2020"]);
	const summed = await read([["x", 28271], ["y"], ["z", 14042], ["v", 16274], ["w", 58587]], ["B2:B3"]);
	assert.deepEqual([...summed.omitted.rows], [0, 0, 0, 0, 1]);
});

test("a column is dropped only if it has neither a heading nor a value", async (context) => {
	const text = " ,,c,d\n,x,,1\n ,y,,2\n", fields = ["field1", "field2", "c", "d"].map((name, position) => ({ name, type: "any", position }));
	const { names, rows, blank_fields, summaries } = await load(context, text, signed(text, { fields }));
	assert.deepEqual([names, rows[0], blank_fields, summaries.length], [["field2", "c", "d"], ["x", "", "1"], [fields[0]], 3]);
});

test("without a signed header, the first rows stand under letters", async (context) => {
	const unsigned = { header_row: 0, rows: -1, fields: [] }, text = `,Title\n\n,x,1${",".repeat(25)}end\n`;
	const small = await load(context, text, signed(text, unsigned));
	assert.deepEqual([small.names, small.rows, small.summaries, small.is_whole, small.trust],
		[["B", "C", "AB"], [["Title", "", ""], ["x", "1", "end"]], null, true, "verified"]);
	for (const count of [100, 101]) {
		const long = "x,1\n".repeat(count), { rows, is_whole } = await load(context, long, signed(long, unsigned));
		assert.deepEqual([rows.length, is_whole], [100, count === 100]);
	}
	const book = zip(parts_of(rows_of([["x", 1], ["y", 2]]))), unnamed = { ...unsigned, delimiter: 0 };
	const { sheet, rows } = await load(context, book, signed(book, unnamed));
	assert.deepEqual([sheet, rows], ["数据", [["x", "1"], ["y", "2"]]]);
	const hiding = zip(parts_of(`<cols><col min="2" max="2" hidden="1"/></cols>${rows_of([["x", 1]])}`));
	await assert.rejects(load(context, hiding, signed(hiding, unnamed)), { reason: "concealed" });
	await assert.rejects(load(context, text, signed(text, { ...unsigned, omits: true })), /no rows/);
});

test("the first rows of a large table come before its figures, which can be cancelled", async (context) => {
	const text = `a,b\n${Array.from({ length: 20000 }, (_, row) => `x,${row}\n`).join("")}`, file = signed(text), job = new Job(), heads = [];
	context.mock.method(globalThis, "fetch", async () => new Response(text));
	await assert.rejects(load_file(file, plan_reading(file, false).asked, job, ({ table, summaries }) => {
		heads.push([table.length, summaries]);
		job.is_due = () => true;
		job.cancel();
	}), { name: "AbortError" });
	assert.deepEqual(heads, [[100, null]]);
});

test("the signed type wins, except over a long code or a value that does not fit", async () => {
	assert.equal(await figures(["110101", "110105"], "string"), "text -0");
	assert.equal(await figures(["007", "9"], "integer"), "integer 007..9 8 -0");
	assert.equal(await figures(["1,5", "4", "NA"], "number", ","), "number 1,5..4 2,75 -1");
	assert.equal(await figures(["1.5", "inf", "2", "-inf"], "number"), "number -inf..inf 1.75 -0");
	assert.equal(await figures(["20240131", "20231201"], "date"), "date 20231201..20240131  -0");
	assert.equal(await figures(["5", "<1"], "number"), "text -0");
	const { type, spread } = await summary_of(["110101199003070000", "1"], "integer");
	assert.deepEqual([type, spread], ["string", null]);
});

test("dates need four-digit years, a clear order and a day that exists", async () => {
	assert.equal(await figures(["2019/10/5", "2019年9月2日", "2020-01"]), "date 2019年9月2日..2020-01  -0");
	assert.equal(await figures(["13/01/2012", "05/11/2012"]), "date 13/01/2012..05/11/2012  -0");
	assert.equal(await figures(["01/13/2012 1:05 PM", "01/13/2012 12:30 AM"]), "datetime 01/13/2012 12:30 AM..01/13/2012 1:05 PM  -0");
	assert.equal(await figures(["2026-01-01 05:00:00", "2026-01-01T08:00:00+08:00"], "datetime"),
		"datetime 2026-01-01T08:00:00+08:00..2026-01-01 05:00:00  -0");
	for (const cells of [["01/02/2012", "05/11/2012"], ["13/01/2012", "01/13/2012"], ["8/15/14"], ["2023-02-29"], ["110/06/01"],
		["2011-12", "2012-13"], ["0012-01-01"], ["2024-01-01 25:00"]])
		assert.equal(await figures(cells), "text -0", cells.join(" "));
});

test("times are ordered by their half of the day and their time zone", async () => {
	const ascending = [
		["12:30 AM", "1:05 AM", "11:59 AM", "12:00 PM", "1:04 pm", "13:05", "11:00PM"],
		["12:00+05:45", "12:00+0530", "12:00+05", "12:00Z", "12:00-03", "12:00-03:30", "12:00-0800"],
		["9:00 PM +10:00", "11:30 UTC", "7:00 AM -05:00", "1:00 PM +00:00", "1:00 PM -01:00"],
	];
	for (const times of ascending) {
		const cells = times.map((time) => `2026-01-15 ${time}`);
		for (let i = 1; i < cells.length; i++)
			assert.equal(await figures([cells[i], cells[i - 1]]), `datetime ${cells[i - 1]}..${cells[i]}  -0`);
	}
});

test("a few whole numbers get one bar each, and different or equal ones get none", async () => {
	const spread = async (/** @type {string} */ text) => (await summary_of(text.split(" "))).spread;
	assert.deepEqual((await spread("1 2 2 4")).bars, [1, 2, 0, 1]);
	assert.deepEqual((await spread("2026-11-30 2026-12-02")).bars, [1, 0, 1]);
	assert.deepEqual((await spread("2025-12 2026-01 2026-03")).bars, [1, 1, 0, 1]);
	for (const [text, median] of [["3 1 2", ""], ["110101 659012 410777", "410777"], ["1 1.0", ""]])
		assert.deepEqual([(await spread(text)).bars, (await spread(text)).median], [[], median]);
});

test("random columns have the figures and the order of a plain computation", async (context) => {
	const below = seeded(context);
	for (let round = 0; round < 200; round++) {
		const scale = [1, 8, 1000][below(3)], limit = 2 + below(3000);
		const cells = [0, 0, limit].concat(Array.from({ length: below(60) }, () => below(limit) - 20))
			.map((value, index) => index > 2 && below(6) === 0 ? ["", "NA"][below(2)] : String(value / scale));
		const numbers = cells.map(parseFloat).filter(Number.isFinite).sort((a, b) => a - b), column = column_of(cells);
		const { spread, missing } = await summarise(column, "any", ".", new Job()), half = (numbers.length - 1) / 2;
		assert.deepEqual([+spread.least, +spread.most, missing], [numbers[0], numbers.at(-1), cells.length - numbers.length]);
		assert(Math.abs(spread.median - (numbers[Math.floor(half)] + numbers[Math.ceil(half)]) / 2) < 1e-9);
		assert.equal(spread.bars.reduce((a, b) => a + b), numbers.length);
		for (const direction of [1, -1]) {
			const order = [...await sort_rows(column, spread.places, direction, "en", new Job())];
			const expected = [...cells.keys()].filter((row) => Number.isFinite(parseFloat(cells[row]))).sort((a, b) => direction * (cells[a] - cells[b]));
			assert.deepEqual([order.slice(0, expected.length), new Set(order).size], [expected, cells.length]);
		}
	}
});

test("text is sorted in the reader's language, with empty cells last", async () => {
	assert.deepEqual([...await sort_rows(column_of(["", "b10", "Z", "b9", "é"]), null, 1, "en", new Job())], [3, 1, 4, 2, 0]);
	const amounts = ["-3", "-1", "0.00", "+2", "11.63平米", "11.8平米", "¥12,5", "1,200 kg", "X0.00"];
	assert.deepEqual([...await sort_rows(column_of(amounts), null, 1, "en", new Job())], [...amounts.keys()]);
	assert.deepEqual([...await sort_rows(column_of(["上海", "", "北京", "重庆"]), null, -1, "zh", new Job())].slice(2), [2, 1]);
});

test("values and shares are prepared for display", () => {
	assert.deepEqual(["0,32299999999999995", "-1234567.123456789", "48.401082"].map(rounded), ["0,323", "-1234567.1235", "48.401082"]);
	assert.deepEqual([0, 1, 400, 47160, 350000, 999999, 1e6].map((count) => percentage(count / 1e6, "en")),
		["0%", "0.0001%", "0.04%", "4.7%", "35%", "99.9999%", "100%"]);
	assert.deepEqual(["a\r\nb\u202e", "😀".repeat(300)].map(printable), ["a b\ufffd", `${"😀".repeat(200)}…`]);
});

test("the size, the server and the format decide how much is read", () => {
	const plan = (/** @type {Partial<SignedFile>} */ more, saves_data = false) => Object.values(plan_reading(signed("", more), saves_data))
		.map((extent) => !extent ? "nothing" : extent.is_range ? `${extent.bytes_max} bytes` : "all").join(", ");
	assert.equal(plan({ size: 9 }), "nothing, all");
	assert.equal(plan({ is_own: true, size: 1e6 }), "all, all");
	assert.equal(plan({ is_own: true, size: 9 }, true), "nothing, all");
	assert.equal(plan({ is_own: true, size: 1e6 + 1 }), "65536 bytes, all");
	assert.equal(plan({ is_own: true, sheet: "a", rows: 50000 }), "all, all");
	assert.equal(plan({ is_own: true, sheet: "a", rows: 50001 }), "nothing, all");
	assert.equal(plan({ is_own: true, sheet: "a", size: 2e6 }), "nothing, all");
	assert.equal(plan({ is_own: true, header_row: 0, rows: -1, size: 2e6 }), "65536 bytes, 1000000 bytes");
	assert.equal(plan({ is_own: true, header_row: 0, rows: -1, size: 2e6, delimiter: 0 }), "nothing, all");
	assert.equal(plan({ size: 50e6 + 1 }), "nothing, 1000000 bytes");
	assert.equal(plan({ is_own: true, rows: 10e6 + 1 }), "1000000 bytes, 1000000 bytes");
	assert.equal(plan({ sheet: "a", size: 50e6 + 1 }), "nothing, nothing");
});

test("rows are split and decoded as by the scan", async (context) => {
	const text = '"Title\r\nof two lines"\r\n\r\na,b\n"x,y",1\r"say ""hi""", 2 \n5" pipe,3\n\n,\nshort\n"a"b,6';
	assert.deepEqual((await load(context, text, signed(text, { header_row: 3 }))).rows,
		[["x,y", "1"], ['say "hi"', "2"], ['5" pipe', "3"], ["short", ""], ["ab", "6"]]);
	const utf16 = Buffer.from("\ufeffa,b\n水,1", "utf16le");
	for (const [encoding, bytes] of [["gb18030", Buffer.from("a,b\n\xcb\xae,1", "latin1")], ["big5", Buffer.from("a,b\n\xa4\xf4,1", "latin1")],
		["cp932", Buffer.from("a,b\n\x90\x85,1", "latin1")], ["utf-16", utf16], ["utf-16", Buffer.from(utf16).swap16()]])
		assert.deepEqual((await load(context, bytes, signed(bytes, { encoding }))).rows, [["水", "1"]], encoding);
});

test("random tables survive the borders of pieces, and a cut gives whole rows without figures", async (context) => {
	const below = seeded(context), CELLS = ["", "1", "3,5", '"', "a\r\nb", "水😀", "x".repeat(5000)];
	for (let round = 0; round < 20; round++) {
		const rows = Array.from({ length: 400 }, (_, index) => [CELLS[below(CELLS.length)], `${index}`]);
		const text = "a,b\n" + rows.map(([cell, index]) => `"${cell.replaceAll('"', '""')}",${index}\r\n`).join("");
		assert.deepEqual((await load(context, text)).rows, rows);
		const start = await load(context, text, signed(text, { is_own: true, size: 2e6 }), "unasked");
		assert.deepEqual([start.rows, start.summaries, start.is_too_large, start.trust], [rows.slice(0, start.rows.length), null, false, "unverified"]);
	}
});

test("a file is verified, changed or not verified", async (context) => {
	const text = "a,b\n1,2\n3,4\n", other = text.replace("4", "5"), attached = signed(text, { is_attached: true });
	const [url, options] = (await load(context, text, attached)).request;
	assert.deepEqual([url, options.headers, options.cache], ["https://example.org/a.csv?preview=1", {}, "no-cache"]);
	const [, start] = (await load(context, text.repeat(6000), { ...attached, is_own: true, size: 2e6 }, "unasked")).request;
	assert.deepEqual([start.headers, start.cache], [{ Range: "bytes=0-65535" }, "no-store"]);
	assert.deepEqual([(await load(context, text)).trust, (await load(context, text)).request[0]], ["verified", attached.url]);
	const changed = await load(context, other, signed(text));
	assert.deepEqual([changed.trust, changed.summaries[1].spread.most], ["changed", "5"]);
	assert.equal((await load(context, text, signed(text, { sha256: "", size: -1 }))).trust, "unverified");
	await assert.rejects(load(context, other, attached), { reason: "replaced" });
	await assert.rejects(load(context, text, attached, "asked", { ETag: `W/"${"b".repeat(64)}-gzip"` }), { reason: "replaced" });
	context.mock.getter(Object.getPrototypeOf(crypto), "subtle", () => undefined);
	assert.equal((await load(context, text)).trust, "unverified");
});

test("the columns of a changed file are found by name, and one that was left out never appears", async (context) => {
	const moved = await load(context, "new,b,a\nx,2,1\n", signed("a,b\n"));
	assert.deepEqual([moved.names, moved.rows], [["new", "b", "a"], [["x", "2", "1"]]]);
	const text = "phone,b\n555,2\n", omitting = { omits: true, fields: [{ name: "b", type: "any", position: 1 }, { name: "phone", type: "any", position: -1 }] };
	for (const body of [text, "b,phone\n2,555\n", "x,phone,b\n1,555,2\n"])
		assert.deepEqual((await load(context, body, signed(text, omitting))).rows, [["2"]]);
});

test("a workbook needs the signed number of rows", async (context) => {
	const book = zip(parts_of(rows_of([["Title"], ["a", "b"], ["x", 1], ["y", 2]]))), file = signed(book, { sheet: "数据", header_row: 2 });
	assert.deepEqual((await load(context, book, file)).rows, [["x", "1"], ["y", "2"]]);
	await assert.rejects(load(context, book, { ...file, rows: 3 }), /not the signed table/);
});

test("anything but the table is an error", async (context) => {
	for (const body of ["", "a,b\n", "<!DOCTYPE html>\n<p>a", "PK\x03\x04\0\0\na\nb", 'a,b\n1,2\n"3,4\n', "x,y\n1,2\n", ",".repeat(1e6), "\n".repeat(1e6)])
		await assert.rejects(load(context, body, signed("a,b\n1,2\n")), Error, body.slice(0, 20));
});

test("an endless file, or one with too many values, gives its first 100 rows", async (context) => {
	const piece = Buffer.from("a,b\n".repeat(250000));
	const endless = await load(context, new ReadableStream({ pull: (controller) => controller.enqueue(piece) }), signed("a,b\n"));
	assert.deepEqual([endless.rows.length, endless.summaries, endless.is_too_large, endless.trust], [100, null, true, "changed"]);
	const varied = await load(context, `a,b\n${Array.from({ length: VALUES_MAX / 2 + 1 }, (_, row) => `${row},${row}`).join("\n")}`);
	assert.deepEqual([varied.rows.length, varied.rows[99], varied.summaries, varied.is_too_large], [100, ["99", "99"], null, true]);
	const wide = new Table([...new Array(500).keys()], 1);
	wide.length = CELLS_MAX / 500;
	assert.equal(wide.add(["1"]), false);
});

test("a download that stalls ends at its deadline, or when it is cancelled", async (context) => {
	const timers = context.mock.method(globalThis, "setTimeout");
	const server = http.createServer((_, response) => response.write("a,b\n1,2\n"));
	await once(server.listen(0, "127.0.0.1"), "listening");
	context.after(() => server.close().closeAllConnections());
	const file = signed("a,b\n", { url: `http://127.0.0.1:${server.address().port}/` });
	for (const stop of [() => timers.mock.calls.find((call) => call.arguments[1] === 30000).arguments[0](), (job) => job.cancel()]) {
		const job = new Job();
		server.once("request", () => stop(job));
		await assert.rejects(load_file(file, plan_reading(file, false).asked, job), { name: "AbortError" });
	}
});
