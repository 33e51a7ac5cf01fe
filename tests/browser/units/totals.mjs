/* Rows of totals that only their values reveal. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { Job } from "../../../node/http/page/assets/data/job.mjs";
import { load_file, plan_reading } from "../../../node/http/page/assets/data/load.mjs";

/**
 * @param {import("node:test").TestContext} context
 * @param {string} text rows that are separated by "/", with cells that are separated by ";"
 * @returns {Promise<string>} the labels of the totals, and the range of the last column
 */
async function outcome(context, text, decimal = ".") {
	const rows = text.split("/"), fields = rows[0].split(";").map((_, position) => ({ name: `c${position}`, type: "any", position }));
	const body = [fields.map(({ name }) => name).join(";"), ...rows].join("\n");
	const file = {
		url: "https://example.org/a.csv", sha256: createHash("sha256").update(body).digest("hex"), size: Buffer.byteLength(body),
		is_own: false, is_attached: false, omits: false, sheet: "", delimiter: 59, encoding: "", decimal, header_row: 1, rows: rows.length, fields,
	};
	const mock = context.mock.method(globalThis, "fetch", async () => new Response(body));
	const { table, totals, summaries } = await load_file(file, plan_reading(file, false).asked, new Job()).finally(() => mock.mock.restore());
	assert.equal(table.length, rows.length);
	const { least, most } = summaries.at(-1).spread;
	return `${totals.map(({ label }) => label)}: ${least}..${most}`;
}

test("a first or last row that is the sum of the others is a total", async (context) => {
	for (const [rows, expected, decimal] of [
		["x;28271/y;42/z;1627/All India;29940", "All India: 42..28271"],
		["Kenya;29940/x;28271/y;42/z;1627", "Kenya: 42..28271"],
		["Kenya;29940/x;28271/y;42/z;1627/Kenya;29940", "Kenya,Kenya: 42..28271"],
		["x;28271/w;NA/y;42/z;1627/v;/;29940/Source: census;", "29940: 42..28271"],
		["x;1.100,1/y;200,2/z;0,4/Land;1.300,7", "Land: 0,4..1.100,1", ","],
		["x;28271/y;-42/z;1627/w;90/Net;29946", "Net: -42..28271"],
		// Small values need most columns, and large ones only one.
		["x;0;1.5;11;20;7/y;0;2.5;13;21;9/z;0;3.5;17;22;13/All;0;2.4;41;63;29", "All: 7..13"],
		["01;x;1.5;7;311234/02;y;2.5;8;120001/03;z;3.5;9;9000/20;Bund;2.4;8;440235", "Bund: 9000..311234"],
		// The numbers of the columns, below the header, are not part of the sum.
		["1;2/x;28271/y;42/z;1627/Bund;29940", "Bund: 2..28271"],
	]) assert.equal(await outcome(context, rows, decimal), expected, rows);
});

test("a sum that may be chance is no total", async (context) => {
	const doubling = Array.from({ length: 24 }, (_, power) => 2 ** power);
	for (const rows of [
		"1/2/3", "1/2/3/6", "x;1;1;1/y;2;2;2/z;3;3;3/w;6;6;6", "x;0;0/y;0;0/z;0;0/w;0;0", "x;28271/y;1627/z;29898",
		"x;0/y;123457/z;0/v;0/w;123457", "x;100000/y;200000/z;300000/w;600000", "x;199.99/y;399.98/z;599.97/w;1199.94",
		"x;125;50/y;61;24.4/z;40;16/w;24;9.6", "x;28271/y;42/z;1627/w;29941", "x;28271/w;29940/y;42/z;1627",
		"x;500.25/y;-500.25/z;123.47/w;123.47", "x;1;5;8;101;53/y;2;6;9;102;54/z;3;7;2;104;56/w;4;8;1;307;163",
		"1970-01-02;1/1985-01-01;2/1990-01-01;3/2005-01-02;4", doubling.join("/"), doubling.toReversed().join("/"),
	]) assert.match(await outcome(context, rows), /^: /, rows);
});
