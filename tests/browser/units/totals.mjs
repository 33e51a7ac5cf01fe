/* The rows that the figures leave out, and the names of rows.  SEED selects other random tables. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { Job } from "../../../node/http/page/assets/data/job.mjs";
import { label_ends, label_omitted } from "../../../node/http/page/assets/data/labels.mjs";
import { load_file, plan_reading } from "../../../node/http/page/assets/data/load.mjs";
import { seeded } from "./books.mjs";

/** @typedef {import("node:test").TestContext} TestContext */

/**
 * @param {TestContext} context
 * @param {string[]} lines with cells that are separated by ";"
 */
async function load(context, lines, decimal = ".") {
	const fields = lines[0].split(";").map((_, position) => ({ name: `c${position}`, type: "any", position }));
	const body = [fields.map(({ name }) => name).join(";"), ...lines].join("\n"), rows = lines.filter(Boolean).length;
	const file = {
		url: "https://example.org/a.csv", sha256: createHash("sha256").update(body).digest("hex"), size: Buffer.byteLength(body),
		is_own: false, is_attached: false, omits: false, sheet: "", delimiter: 59, encoding: "", decimal, header_row: 1, rows, fields,
	};
	const mock = context.mock.method(globalThis, "fetch", async () => new Response(body));
	const contents = await load_file(file, plan_reading(file, false).asked, new Job()).finally(() => mock.mock.restore());
	assert.equal(contents.table.length, rows);
	return contents;
}

/**
 * Check that exactly the rows that start with "!" are left out.
 * @param {TestContext} context
 * @param {string} text rows that are separated by "/"
 */
async function expect(context, text, decimal = ".") {
	const lines = text.split("/"), contents = await load(context, lines.map((line) => line.replace(/^!/, "")), decimal);
	assert.deepEqual([...contents.omitted.rows], lines.filter(Boolean).map((line) => Number(line[0] === "!")), text);
	return contents;
}

const PARTS = "x;28271/y;14042/z;16274", NORTH = "a;2817;391/b;1403;577/c;1627;214", SOUTH = "d;3011;459/e;2240;183/f;1978;726";

test("a proved sum is left out, whatever its label", async (context) => {
	for (const text of [
		`${PARTS}/!Kenya;58587`, `!Kenya;58587/${PARTS}`, `!Kenya;58587/${PARTS}/!Kenya;58587`, `${PARTS}/w;NA/v;/!;58587`,
		"x;28271/y;-14042/z;16274/w;19090/!Net;49593", "x;28271/y;24042/z;36274/!Rounded;88588",
		// Small values need several columns, and rates do not add up.
		"x;0;1.5;11;20;7;31/y;0;2.5;13;21;9;44/z;0;3.5;17;22;13;38/!All;0;2.4;41;63;29;113",
		// The numbers of the columns, below the header, are not part of the sum.
		`No.;20/${PARTS}/!Bund;58587`,
		`${NORTH}/!North;5847;1182/${SOUTH}/!South;7229;1368/!All;13076;2550`,
		`!All;13076;2550/!North;5847;1182/${NORTH}/!South;7229;1368/${SOUTH}`,
		`!North;5847;1182/${NORTH}/!South;7229;1368/${SOUTH}/!All;13076;2550`,
	]) await expect(context, text);
	await expect(context, "x;1.100,1/y;2.200,2/z;3.000,4/!Land;6.300,7", ",");
});

test("a word, or a sum that may be chance, leaves out nothing", async (context) => {
	const doubling = Array.from({ length: 24 }, (_, power) => `x;${2 ** power}`);
	const sizes = ["aes", "rsa", "sha"].flatMap((name) => doubling.map((_, power) => `${name};2^${power} B;${2 ** power}`));
	for (const text of [
		`${PARTS}/Jumla;58590`, `${PARTS}/Total Kenya;9731`, "1/2/3", "1/2/3/6", "x;1;1;1/y;2;2;2/z;3;3;3/w;6;6;6", "x;0;0/y;0;0/z;0;0/w;0;0",
		"x;0/y;123457/z;0/v;0/w;123457", "x;100000/y;200000/z;300000/w;600000", "x;199.99/y;399.98/z;599.97/w;1199.94",
		"x;125;50/y;61;24.4/z;40;16/w;24;9.6", "x;31.27/y;44.12/z;24.61/w;100.00", "x;500.25/y;-500.25/z;123.47/w;123.47",
		"1970-01-02;1/1985-01-01;2/1990-01-01;3/2005-01-02;4", doubling.join("/"), doubling.toReversed().join("/"), sizes.join("/"),
		"x;0.5900001525878906/y;0.07999992370605469/z;0.6700000762939453",
		"a;3.333333/b;6.666665/c;9.999998/d;6.666665/e;6.666665/f;9.999998/g;9.999998/h;1.25",
	]) await expect(context, text);
});

test("rows with the same label pool their evidence, unless their parts have it too", async (context) => {
	const groups = [[510, 493], [322, 341], [707, 688], [0, 12], [415, 402], [931, 850]];
	await expect(context, groups.map(([men, women], n) => `d${n};Male;${men}/d${n};Female;${women}/!d${n};Both;${men + women}`).join("/"));
	await expect(context, `${NORTH}/!Sum;5847;1182/g;905;77/!Sum;905;77/${SOUTH}/!Sum;7229;1368/!All;13981;2627`);
	await expect(context, "d;Male;510/d;Female;493/d;Both;1003");
	// Lamu has the sum of two rows by chance.
	await expect(context, "Coast;Kwale;1;28271;91713/Coast;Kilifi;2;14042;72309/Coast;Lamu;3;16274;65521/!Coast;All;6;58587;229543");
});

test("the namesake of a total stays, although one of its small numbers is a sum", async (context) => {
	const town = "a;54661;45068;2/b;24435;22768;3/Isiolo;60414;60647;5";
	await expect(context, `${town}/!Isiolo;139510;128483;10/c;38101;38497;1`);
	await expect(context, `d;2817;391;7/e;1403;577;9/f;1627;214;4/!Isiolo;5847;1182;20/${town}/!Isiolo;139510;128483;10/c;38101;38497;1`);
});

test("a mean is left out only beyond the total of the whole table", async (context) => {
	await expect(context, `${PARTS}/w;/!Total;58587/!Average;19529.0`);
	await expect(context, `!Average;19529/!Total;58587/${PARTS}`);
	await expect(context, `${PARTS}/Average;19529`);
	await expect(context, `${PARTS}/!North;58587/v;19529/w;31007/u;12000`);
});

test("final rows without numbers are notes after a total or an empty line", async (context) => {
	for (const text of [
		`${PARTS}/!Total;58587/!Source:;Ministry of Health/!* Provisional;`, "x;1/y;5//!Source: census;//!Note;", "x;1/y;5/z;//!Source: census;",
		"x;1/y;5/Source: census;", "x;1//y;5//z;", "x;1/y;5//z;NA", "x;Male;1/x;Female;5//y;Male;/y;Female;", "x;a;b;1/y;c;d;5//z;e;f;",
		"x;a/y;b//z;c",
	]) await expect(context, text);
	const { summaries: [names, numbers] } = await expect(context, "x;1/y;5//!Source:;Ministry of Health");
	assert.deepEqual([names.different, numbers.missing, numbers.spread.median], [2, 0, "3"]);
});

test("a last row that may be a total stays, and its sums get no median", async (context) => {
	const medians = async (/** @type {string} */ text) =>
		(await expect(context, text)).summaries.slice(1).map(({ spread }) => spread.may_have_total ? `doubt${spread.median}` : spread.median);
	assert.deepEqual(await medians("a;110;7/b;150;9/c;210;4/d;310;3/Total;780;5//!Source: port;;"), ["doubt", "5"]);
	assert.deepEqual(await medians("a;1;0;110.2/b;2;5;150.2/c;4;5;260.5"), ["2", "5", "doubt"]);
	assert.deepEqual(await medians(`${PARTS}/!Total;58587`), ["16274"]);
});

test("a minimum or maximum is named after its row, unless rows share it", async (context) => {
	const ends = async (/** @type {string} */ text) => {
		const contents = await expect(context, text);
		return label_ends(contents, contents.fields.length - 1);
	};
	assert.deepEqual(await ends("Beans;45/Rice;310/Maize;190/Total;545"), ["Beans", "Total"]);
	assert.deepEqual(await ends("a;5/b;5.0/c;9/d;9"), ["", ""]);
	assert.deepEqual(await ends("2023;Kenya;0.5;Lamu;dry;7/2024;Kenya;0.7;Kwale;wet;9"), ["2023 · Lamu", "2024 · Kwale"]);
	assert.deepEqual(await ends(`!North;5847;1182/${NORTH}/v;4;1182`), ["c", "v"]);
	assert.deepEqual(await ends(`${"n".repeat(99)};7/\u202e;9`), [`${"n".repeat(48)}…`, "\ufffd"]);
});

test("at most three omitted rows are named", async (context) => {
	const text = `${NORTH}/!Sum;5847;1182/${SOUTH}/!Sum;7229;1368/!;13076;2550/!Note;;`;
	assert.deepEqual(label_omitted(await expect(context, text)), { labels: ["Sum", "13076", "Note"], is_complete: true });
	assert.deepEqual(label_omitted(await expect(context, `${text}/!Source;;`)), { labels: ["Sum", "13076", "Note"], is_complete: false });
});

/** @typedef {{cells: (string | number)[], kind: "real" | "total" | "note" | "empty"}} Planted */

/**
 * @param {(limit: number) => number} below
 * @returns {{rows: Planted[], is_clear: boolean}} is_clear: the amounts are so large that every total must be found
 */
function plant(below) {
	const is_clear = below(2) === 0, amount = () => 20000 + below(900000);
	const kinds = [amount, () => below(5), () => 1 + below(60), () => below(4) ? 0 : below(3000), () => 50 * below(40), () => below(99999) / 100,
		() => Math.floor(1e6 / (1 + below(1000))), () => below(400) - 200, () => below(8) ? below(900) : ["", "NA"][below(2)]];
	const columns = [...is_clear ? [amount, amount] : [kinds[1 + below(6)]], ...Array.from({ length: below(5) }, () => kinds[below(kinds.length)])];
	const rate = below(2) ? [() => below(1000) / 10] : [], word = () => ["Total", "Jumla", "合计", "Total Kenya"][below(4)];
	/** @type {(labels: string[], parts: Planted[]) => Planted} */
	const total_of = (labels, parts) => ({ kind: "total", cells: [...labels,
		...columns.map((_, index) => Number(parts.reduce((sum, { cells }) => sum + (Number(cells[2 + index]) || 0), 0).toFixed(2))),
		...rate.map((make) => make())] });
	// Each kind of total is absent, below its parts or above them.
	/** @type {(place: number, total: Planted, rows: Planted[]) => Planted[]} */
	const with_total = (place, total, rows) => [rows, [...rows, total], [total, ...rows]][place];
	const groups = Array.from({ length: 1 + below(8) }, (_, group) => Array.from({ length: 2 + below(12) }, (_, index) =>
		({ kind: "real", cells: [`Zone ${group}`, below(20) ? `Place ${group}.${index}` : word(), ...[...columns, ...rate].map((make) => make())] })));
	// A subtotal may have the name of a real row, as a county has that of its capital.
	const inner = groups.length > 1 ? below(3) : 0, label = ["Subtotal", "", "Total", null][below(4)];
	const body = groups.flatMap((parts, group) =>
		with_total(inner, total_of([`Zone ${group}`, label ?? String(parts[below(parts.length)].cells[1])], parts), parts));
	const rows = with_total(below(3), total_of(["All", ""], groups.flat()), body);
	const notes = Array.from({ length: below(3) }, (_, index) => ({ kind: "note", cells: [`Note ${index}`, below(2) ? `See page ${index}` : ""] }));
	if (notes.length > 0 && (rows.at(-1).kind !== "total" || below(2))) rows.push({ kind: "empty", cells: [] });
	return { rows: [...rows, ...notes], is_clear };
}

test("random tables lose their clear totals and notes, and never a real row", async (context) => {
	const below = seeded(context), planted = { real: 0, total: 0, note: 0 }, dropped = { ...planted };
	for (let round = 0; round < 400; round++) {
		const { rows, is_clear } = plant(below), lines = rows.map(({ cells }) => cells.join(";")), { omitted } = await load(context, lines);
		for (const [index, { kind, cells }] of rows.filter((row) => row.kind !== "empty").entries()) {
			planted[kind]++;
			dropped[kind] += omitted.rows[index];
			if (kind === "real" ? omitted.rows[index] : is_clear && !omitted.rows[index])
				assert.fail(`wrong about the ${kind} row ${cells.join(";")} in\n${lines.join("\n")}`);
		}
	}
	context.diagnostic(`left out ${JSON.stringify(dropped)} of ${JSON.stringify(planted)}`);
});
