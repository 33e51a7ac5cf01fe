/* A company uploads a data contract, and a reader finds a column and requests the data.  Usage: contract.js BUILD-DIR */
"use strict";
const assert = require("assert/strict");
const { waitFor } = require("./editor/site");
const { Scene, run } = require("./hosted/scene");
const { HOME, PASSWORD } = require("./hosted/steps");

const CONTRACT = `${__dirname}/../../tools/demo-data/ferries.odcs.yaml`;
const FORM = {
	name: "A Reader", email: "reader@example.org", institution: "A university", period: "One year",
	purpose: "A study of freight between islands.",
};
const GRANT = "We will send you an invoice and an account.";

run(Scene, "contract", async (scene) => {
	const { federation } = scene;
	const { alpha, gamma } = federation;
	scene.inspector.language = "en";
	const steward = await scene.open({ locale: "en" });
	const reader = await scene.open({ locale: "en", viewport: { width: 360, height: 700 } });
	let editor = "";

	/** @type {Record<string, () => Promise<void>>} */
	const steps = {
		async "start a company's editor"() {
			await federation.run("federation", "create", "Islands", "--out", `${federation.work}/federation`,
				"--member", "alpha=Island Ferries,country=FJ", "--member", "gamma=Secretariat,country=ET");
			await gamma.startNode();
			await alpha.startNode();
			await alpha.serve("editor/address", "fedcat", "editor", "serve", "--listen=127.0.0.1:0", "--inbox-listen=127.0.0.1:0");
			const link = (await alpha.fedcat("editor", "invite", "steward", "--role", "approver")).match(/http:\S+/)[0];
			editor = new URL(link).origin;
			scene.inspector.watch(steward.page, editor);
			await steward.page.goto(link);
			await steward.setPassword(PASSWORD);
			await steward.find(HOME).waitFor();
			await steward.page.goto(`${editor}/member`);
			await steward.follow("#inbox-warning button");
		},
		async "publish the contract without two columns"() {
			await steward.page.goto(`${editor}/upload`);
			await steward.upload(CONTRACT);
			await scene.see(steward, "columns", "[aria-label=crossings]");
			assert(!await steward.find("label:has-text('crossings.captain') input").isChecked());
			await steward.press("label:has-text('crossings.delay_minutes') input");
			await steward.follow(".upload-bar .primary");
			await scene.see(steward, "review", "#decision");
			await steward.follow("form[action$='/publish'] button");
			await steward.find("#receipts").waitFor();
		},
		async "search for a column"() {
			const search = `${gamma.url}/?q=freight_tonnes`;
			await waitFor(async () => (await gamma.member("alpha")).details?.inbox &&
				(await (await fetch(search)).text()).includes("Ferry crossings"), "replication");
			await reader.page.goto(search);
			await scene.see(reader, "results", "main a:has-text('Ferry crossings')");
			await reader.follow("main a:has-text('Ferry crossings')");
			await scene.see(reader, "dataset", "main a:text-is('Request access')");
			const page = await reader.page.content();
			for (const text of ["freight_tonnes", "200 USD / year"]) assert(page.includes(text), text);
			for (const text of ["captain", "delay_minutes", "warehouse"]) assert(!page.includes(text), text);
		},
		async "request access"() {
			await reader.follow("main a:text-is('Request access')");
			await scene.see(reader, "form", "#statement");
			assert((await reader.text()).includes("200 USD / year"));
			for (const [name, text] of Object.entries(FORM)) await reader.type(`[name=${name}]`, text);
			await reader.select("#country", "Malawi");
			await reader.page.selectOption("#category", "research");
			await reader.follow("#send");
			assert.match(reader.page.url(), /\/status\//);
		},
		async "answer the request"() {
			await steward.page.goto(`${editor}/inbox`);
			await steward.follow(".desk-list a");
			await scene.see(steward, "request", "#message");
			for (const text of [/Malawi/, /research/i, /200 USD/]) assert.match(await steward.find("main").textContent(), text);
			await steward.type("#message", GRANT);
			await steward.follow("[name=reply][value=granted]");
			await steward.find(".notice.success").waitFor();
			await reader.page.reload();
			await scene.see(reader, "granted", "main");
			assert((await reader.text()).includes(GRANT));
		},
	};
	for (const [name, action] of Object.entries(steps))
		if (!await scene.step(name, action)) break;
});
