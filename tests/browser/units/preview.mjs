/* The rows of a preview and their summaries.  SEED selects other random tables. */
import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import { test } from "node:test";
import { download, parse } from "../../../node/http/page/assets/rows.mjs";
import { percentage, rounded, summarise } from "../../../node/http/page/assets/summary.mjs";

const LIMIT = 1000000;
/** @param {string | Buffer} text */
const read = (text, limit = LIMIT, encoding = "") =>
	parse(Buffer.from(text).subarray(0, limit), limit, { delimiter: "44", headerRow: "1", encoding });

test("numbers follow the decimal mark, and misfits are counted", () => {
	assert.deepEqual(summarise(["1,5", "", " ", "n/a", "1.200", "0x10", "1e999", "-10", " 10 "], "number", ","),
		{ empty: 2, least: "-10", most: "10", bars: [1, 0, 0, 0, 0, 1, 0, 0, 0, 1], misfits: 4 });
	assert.deepEqual(summarise(["1,5", "2.5"], "number", ""), { empty: 0, least: "2.5", most: "2.5", bars: [1], misfits: 1 });
});

test("a few whole numbers or days get one bar each, and long numbers are compared exactly", () => {
	assert.deepEqual(summarise(["2026-11-30", "2026-12-01", "2026-12-02"], "date").bars, [1, 1, 1]);
	assert.deepEqual(summarise(["1", "2", "2", "4", "1.5"], "integer").bars, [1, 2, 0, 1]);
	assert.equal(summarise(["900000000000000002", "900000000000000001"], "integer").least, "900000000000000001");
});

test("dates must exist, and times keep their zones", () => {
	const { least, most, misfits } = summarise(["2024-02-29", "2023-02-29", "2023-13-01", "1 May 2020", "1999-12-31"], "date");
	assert.deepEqual([least, most, misfits], ["1999-12-31", "2024-02-29", 3]);
	assert.equal(summarise(["2026-01-01 05:00:00", "2026-01-01T08:00:00+08:00"], "datetime").most, "2026-01-01 05:00:00");
});

test("text has its commonest values, or their number", () => {
	assert.deepEqual(summarise(["7", "007", "007", "__proto__", ""]), { empty: 1, different: 3, commonest: [["007", 2], ["7", 1]] });
	assert.deepEqual(summarise(["1.5.2020", "2.5.2020", "3.5.2020"], "date"), { empty: 0, different: 3, commonest: [] });
	assert.deepEqual(summarise(["", ""], "number"), { empty: 2, different: 0, commonest: [] });
});

test("only long fractions are rounded", () => {
	assert.deepEqual(["0,32299999999999995", "-1234567.123456789", "0.000000001234567"].map(rounded),
		["0,323", "-1234567.1235", "0.0000000012346"]);
	for (const text of ["48.401082", "900000000000000001", "2026-01-01T00:00:00.123456789"]) assert.equal(rounded(text), text);
});

test("only none is 0%, and only all is 100%", () => {
	assert.deepEqual([0, 1, 20, 700, 4999, 5000].map((count) => percentage(count / 5000, "en")),
		["0%", "0.02%", "0.4%", "14%", "99.98%", "100%"]);
});

test("a table says why it ends", () => {
	const ends = [read("a\n1\n2"), read("a\n1\n23", 5), read('a\n1\n"2\n3\n'), read("1\n".repeat(5001)), read("1\n".repeat(5002))];
	assert.deepEqual(ends.map(({ rows, end }) => `${rows.length} ${end}`), ["2 file", "1 bytes", "1 quote", "5000 file", "5000 rows"]);
});

test("Chinese encodings are decoded", () => {
	for (const [encoding, hex] of [["gb18030", "cbae"], ["big5", "a4f4"]])
		assert.deepEqual(read(Buffer.from(`610a${hex}`, "hex"), LIMIT, encoding).rows, [["水"]]);
});

test("a hostile file gives a small table or none", () => {
	const { header, rows, is_wider } = read(`a\n${"1,".repeat(400000)}`);
	assert.deepEqual([header.length, rows[0].length, is_wider], [50, 51, true]);
	for (const text of [...["\n", ",", '"', "a"].map((one) => one.repeat(LIMIT)), "PK\x03\x04\0\0\na\nb"])
		assert.throws(() => read(text), /no table/);
});

test("a download that stalls ends at its deadline", async (context) => {
	const timers = context.mock.method(globalThis, "setTimeout"), real = fetch;
	const server = http.createServer((_, response) => response.write("a\n1\n"));
	await once(server.listen(0, "127.0.0.1"), "listening");
	context.after(() => server.close().closeAllConnections());
	context.mock.method(globalThis, "fetch", async (url, options) => {
		const response = await real(url, options);
		setImmediate(timers.mock.calls.find((call) => call.arguments[1] === 30000).arguments[0]);
		return response;
	});
	await assert.rejects(download(`http://127.0.0.1:${server.address().port}/`, LIMIT), { name: "AbortError" });
});

test("random tables survive any cut, and their summaries count every cell", (context) => {
	const CELLS = ["", "1", "-7", "2.5", "3,5", "1e308", "-1e308", "5e-324", "2026-01-02", "0001-01-01", '"', "a\r\nb", "水😀"];
	let seed = Number(process.env.SEED ?? 1);
	context.diagnostic(`SEED=${seed}`);
	const below = (/** @type {number} */ limit) => (seed = seed * 48271 % 2147483647) % limit;
	for (let round = 0; round < 300; round++) {
		const rows = Array.from({ length: 2 + below(20) }, (_, index) => [CELLS[below(CELLS.length)], `${index}`]);
		const text = "a,b\n" + rows.map(([cell, index]) => `"${cell.replaceAll('"', '""')}",${index}\r\n`).join("");
		const part = read(text, 20 + below(text.length)).rows;
		assert.deepEqual([read(text).rows, part], [rows, rows.slice(0, part.length)]);
		for (const type of ["integer", "number", "date"]) {
			const { bars, misfits, empty } = summarise(rows.map(([cell]) => cell), type, ".,"[below(2)]);
			if (bars) assert.equal(bars.reduce((a, b) => a + b, misfits + empty), rows.length);
		}
	}
});
