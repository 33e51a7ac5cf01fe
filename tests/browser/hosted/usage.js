/*
 * Readers click on download links at two nodes, and a hosted member sees the clicks in its editor on a third.
 * Usage: usage.js BUILD-DIR
 */
"use strict";
const assert = require("assert/strict");
const { once } = require("events");
const fs = require("fs");
const http = require("http");
const { waitFor } = require("../editor/site");
const { prepare, publish } = require("./drafts");
const { Scene, run } = require("./scene");
const { join } = require("./steps");

const FILE = "well,depth\nChilwa,12\n";

run(Scene, "usage", async (scene) => {
	const { federation, federation: { alpha, beta, gamma } } = scene;
	const files = http.createServer((_, response) => response.writeHead(200, { "Content-Type": "text/csv" }).end(FILE)).unref();
	await once(files.listen(0, "127.0.0.1"), "listening");
	const base = `http://127.0.0.1:${files.address().port}`;
	await federation.start();
	const [steward, reader] = [await scene.open(), await scene.open()];
	const { editor } = await join(steward, alpha);

	/** Open a dataset's page and download its file. @param {import("./federation").Member} node @param {string} id */
	async function download(node, id) {
		const page = `${node.url}/listing/ngo/${id}`;
		/** @param {string} event */
		const reported = (event) => reader.page.waitForResponse((response) =>
			response.url().endsWith("/usage/report") && (response.request().postData() ?? event).includes(event));
		await waitFor(async () => (await fetch(page)).ok, `${id} on ${node.name}`);
		await Promise.all([reported("view"), reader.page.goto(page)]);
		const [file] = await Promise.all([reader.download(`main a[href="${base}/${id}.csv"]`, federation.work), reported("click")]);
		assert.equal(fs.readFileSync(file, "utf8"), FILE);
	}

	const stages = {
		async "the member publishes, and has no figures yet"() {
			const rows = ["wells", "pumps"].map((id) => `${id},Survey of ${id},Households.,CC-BY-4.0,${base}/${id}.csv\n`);
			await prepare(steward, editor, federation.file("list.csv", `id,title,description,licence,download url\n${rows.join("")}`));
			await publish(steward);
			await steward.page.goto(editor);
			await scene.see(steward, "empty", "p#usage");
		},
		async "a reader downloads at the two other nodes"() {
			for (const [node, id] of [[beta, "wells"], [gamma, "wells"], [gamma, "pumps"]]) await download(node, id);
		},
		async "the host collects the figures"() {
			for (const node of [beta, gamma]) {
				await node.stop(); // which writes the counts at once
				await node.startNode();
			}
			await alpha.fedcat("harvest", "--usage", "--private-addresses=yes");
		},
		async "the steward sees them"() {
			await steward.page.goto(editor);
			await scene.see(steward, "home", "#usage-clicks");
			assert.deepEqual(await steward.page.locator("#usage .figure").allInnerTexts(), ["3", "3", "0"]);
			assert.equal(await steward.text("#usage-nodes"), "Counted on 3 of 3 sites");
			await steward.follow("#usage a[href$='/usage']");
			await scene.see(steward, "usage", "#usage-listings");
			assert.deepEqual(await steward.page.locator("#usage-listings tbody tr > *").allInnerTexts(),
				["Survey of wells", "2", "2", "0", "Survey of pumps", "1", "1", "0"]);
			const csv = fs.readFileSync(await steward.download("a[href$='/usage.csv']", federation.work), "utf8");
			assert.match(csv, /^wells,"Survey of wells",\d{4}-\d\d,2,2,0\r?$/m);
			assert.deepEqual((await alpha.json("usage")).listings, [], "the host's own figures");
		},
	};
	for (const [name, action] of Object.entries(stages))
		if (!await scene.step(name, action)) break;
});
