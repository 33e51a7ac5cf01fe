/* A reader on the node "gamma" asks "alpha" for a restricted dataset.  Usage: requests.js BUILD-DIR */
"use strict";
const assert = require("assert/strict");
const { waitFor } = require("./editor/site");
const { Scene, run } = require("./hosted/scene");
const { HOME, PASSWORD } = require("./hosted/steps");

const MARKUP = "<img src=x onerror=window.hacked=1>";
const LISTING = {
	id: "census/2019&after",
	listing: { title: { en: "Census microdata, 2019" }, description: { en: "Household records." }, accessRights: "restricted" },
};
const FORM = {
	name: "Chikondi Banda", email: "chikondi@example.org", institution: "University of Malawi", country: "Malawi",
	period: "January to June", purpose: `Maps of child poverty by district.\n${MARKUP}`,
};
const QUESTION = "Has your ethics committee approved the study?";
const ANSWER = `Yes, in November. ${MARKUP}`;
const GRANT = "Sign the agreement, and we will send you an SFTP account.";

run(Scene, "requests", async (scene) => {
	const { federation } = scene;
	const { alpha, gamma } = federation;
	scene.inspector.language = "en";
	const steward = await scene.open({ locale: "en" });
	const reader = await scene.open({ locale: "en", viewport: { width: 360, height: 700 } });
	const page = () => `${gamma.url}/listing/alpha/${encodeURIComponent(LISTING.id)}`;
	let editor = "";

	/** @param {string} choice @param {string} text */
	async function reply(choice, text) {
		await steward.type("#message", text);
		await steward.follow(`[name=reply][value=${choice}]`);
	}

	/** @type {Record<string, () => Promise<void>>} */
	const steps = {
		async "publish a restricted dataset"() {
			await federation.run("federation", "create", "Open Data Africa", "--out", `${federation.work}/federation`,
				"--member", "alpha=National Bureau of Statistics,country=KE", "--member", "gamma=Secretariat,country=ET");
			await gamma.startNode();
			await alpha.startNode();
			await alpha.serve("editor/address", "fedcat", "editor", "serve", "--listen=127.0.0.1:0", "--inbox-listen=127.0.0.1:0");
			await alpha.fedcat("publish", federation.file("listings.jsonl", `${JSON.stringify(LISTING)}\n`));
		},
		async "announce the inbox"() {
			const link = (await alpha.fedcat("editor", "invite", "amina", "--role", "approver")).match(/http:\S+/)[0];
			editor = new URL(link).origin;
			scene.inspector.watch(steward.page, editor);
			await steward.page.goto(link);
			await steward.setPassword(PASSWORD);
			await steward.find(HOME).waitFor();
			await steward.follow("header [href$='/settings']");
			await steward.follow("main [href='/member']");
			await scene.see(steward, "unannounced", "#inbox-warning");
			await steward.follow("#inbox-warning button");
			assert.equal(await steward.count("#inbox-warning"), 0);
			await waitFor(async () => (await gamma.member("alpha")).details?.inbox && (await fetch(page())).ok, "replication");
		},
		async "the header has room for a long name"() {
			await steward.page.setViewportSize({ width: 1280, height: 720 });
			for (const lang of ["ar", "en"]) {
				await steward.page.goto(`${editor}/?lang=${lang}`);
				const fits = await steward.find(".top .name bdi").evaluate((name) => {
					name.textContent = "National Institute for Public Health, Statistics and Environmental Research";
					return name.scrollWidth <= name.clientWidth && name.closest("header").offsetHeight < 90;
				});
				assert(fits, lang);
			}
		},
		async "request access"() {
			await reader.page.goto(page());
			await reader.follow("main a:text-is('Request access')");
			assert(![editor, gamma.url, alpha.url].includes(new URL(reader.page.url()).origin), "the form has its own listener");
			await scene.see(reader, "form", "[name=purpose]");
			assert((await reader.text()).includes(LISTING.listing.title.en));
			for (const [name, text] of Object.entries(FORM)) if (name !== "country") await reader.type(`[name=${name}]`, text);
			await reader.find("#country").selectOption({ label: FORM.country });
			await reader.find("#category").selectOption("research");
			if (await reader.count("#accept")) await reader.find("#accept").check();
			await reader.submit("[name=purpose]");
			assert.match(reader.page.url(), /\/status\//);
			await scene.see(reader, "status-new", "main");
		},
		async "ask a question"() {
			await steward.page.goto(editor);
			await scene.see(steward, "home", "#to-do #inbox");
			await steward.follow("header [href='/inbox']");
			await scene.see(steward, "list", ".desk-list");
			await steward.follow(".desk-list a");
			await scene.see(steward, "request", "#message");
			const shown = await steward.text();
			for (const text of Object.values(FORM)) assert(shown.includes(text), text);
			await reply("asked", QUESTION);
		},
		async "answer it"() {
			await reader.page.reload();
			await scene.see(reader, "status-asked", "[name=answer]");
			assert((await reader.text()).includes(QUESTION));
			await reader.type("[name=answer]", ANSWER);
			await reader.submit("[name=answer]");
		},
		async "grant access"() {
			await steward.page.goto(editor);
			await steward.follow("#to-do #inbox small a");
			assert((await steward.text(".thread")).includes(ANSWER));
			await reply("granted", " ");
			await scene.see(steward, "invalid", ".error-summary");
			await reply("granted", GRANT);
			await scene.see(steward, "granted", ".notice.success");
			await steward.page.setViewportSize({ width: 360, height: 700 });
			await scene.see(steward, "granted-phone", ".notice.success");
		},
		async "read the grant"() {
			await reader.page.reload();
			await scene.see(reader, "status-granted", "main");
			const shown = await reader.text();
			assert(/granted/i.test(shown) && shown.includes(GRANT) && !shown.includes("amina"), shown);
		},
		async "the conversation continues"() {
			await reader.type("[name=answer]", "Signed. Could we have the files as Parquet?");
			await reader.submit("[name=answer]");
			const [path] = steward.page.url().split("?");
			for (const lang of ["zh", "ar", "en"]) {
				scene.inspector.language = lang;
				await steward.page.goto(`${path}?lang=${lang}`);
				for (const width of [360, 1280]) {
					await steward.page.setViewportSize({ width, height: 800 });
					await scene.see(steward, `continued-${lang}-${width}`, "[value=noted]");
				}
			}
			await reply("asked", "Yes.");
			assert.match(await steward.text("#decision"), /Granted/);
		},
	};
	for (const [name, action] of Object.entries(steps))
		if (!await scene.step(name, action)) break;
});
