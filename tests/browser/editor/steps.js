/* What an editor and an approver do, in order.  Results are checked on the pages and with the fedcat command. */
"use strict";
const assert = require("assert/strict");
const { execFileSync } = require("child_process");
const fs = require("fs");
const { waitFor } = require("./site");
const { User } = require("./user");

/**
 * @typedef {object} Scene
 * @property {import("./site").Site} site
 * @property {{approver: string, editor: string}} links the invitations
 * @property {User} approver
 * @property {User} editor
 * @property {boolean} hasScripts
 * @property {(user: User, screen: string, selector: string) => Promise<void>} see waits for an element, then inspects
 *     the screen
 */

const PASSWORD = "maize lantern river 42";
const PUBLISHED = `Identifier,Title,Description,Issued,Contact email
rain,Rainfall,Measured at 40 stations.,,
soil,Soil samples,Acidity by county.,2019-01-20,soil@example.org
roads,Roads,Paved and unpaved.,,
`;
const INVENTORY = `Identifier,Title,Description,Issued,Contact email,Zeta
rain,Rainfall,Measured at 55 stations.,03/04/2020,desk@example.org,weather
maize,Maize prices,Call +254 20 123456 for older years.,05/06/2021,desk@example.org,markets
`;
const UNTITLED_ROW = "untitled,,Nobody named this dataset.,07/08/2022,,other\n";
const EDIT_WORKBOOK = `
import sys, openpyxl
book = openpyxl.load_workbook(sys.argv[1])
[cell] = [cell for row in book.worksheets[0].rows for cell in row if cell.value == "Maize prices"]
cell.value = "Maize prices by week"
book.save(sys.argv[1])`;

const COLUMNS = "form.upload .pick";
const REVIEW = "#decision";
const RESULT = "#receipts";
const PUBLISH = "form[action$='/publish'] button";
const UNDO = "form[action^='/history/undo'] button";
const TO_REVIEW = "button[value=review]";
const TITLE = "[name^='/title/']";
const DESCRIPTION = "[name^='/description/']";

/** @param {User} user @param {string} href an entry of the main menu */
const menu = (user, href) => user.follow(`header a[href='${href}']`);

/** @param {User} user */
async function openUpload(user) {
	await menu(user, "/");
	await user.press("#add-datasets summary");
	await user.follow("#add-datasets a[href='/upload']");
}

/** @param {User} user @param {string} name a list of the review that has a total */
const total = (user, name) => user.follow(`.totals a[href$='#list-${name}']`);

/** @param {User} user @param {string} expected text that the page must show @param {string} selector */
async function shows(user, expected, selector = "main") {
	const text = await user.text(selector);
	assert(text.includes(expected), `${selector} does not show "${expected}": ${text.slice(0, 1000)}`);
}

/** @param {User} user @param {string} id */
async function openListing(user, id) {
	await menu(user, "/listings");
	await user.follow(`main a[href='/listing?id=${id}']`);
}

/** Publish the draft under review. @param {User} user @param {string} [number] of withdrawals, to confirm them */
async function publish(user, number) {
	if (number) await user.type("#number", number);
	await user.follow(PUBLISH);
	await user.find(RESULT).waitFor();
}

/** Hand the editor's draft to the approver, who finds it on the home page. @param {Scene} scene */
async function submit({ approver, editor, see }) {
	assert.equal(await editor.count(PUBLISH), 0, "an editor is offered the button that publishes");
	await editor.follow("form[action$='/submit'] button");
	await see(editor, "review-submitted", REVIEW);
	const link = `.draft-waiting a[href='${new URL(editor.page.url()).pathname}']`;
	await menu(approver, "/");
	await see(approver, "home-waiting", link);
	await approver.follow(link);
}

/**
 * Inspect a page that reloads itself, in a second tab that does not.
 * @param {Scene} scene
 * @param {User} user
 * @param {string} screen
 */
async function seeProgress({ see }, user, screen) {
	await user.find("progress").waitFor();
	const still = new User(await user.page.context().newPage());
	await still.page.route("**", async (route) => {
		const response = await route.fetch();
		const { refresh: _, ...headers } = response.headers();
		await route.fulfill({ response, headers });
	});
	await still.page.goto(user.page.url());
	await see(still, screen, "progress");
	await still.page.close();
}

/** @type {Record<string, (scene: Scene) => Promise<void>>} */
const steps = {
	async "the approver accepts an invitation and signs in again"({ approver, links, hasScripts, see }) {
		await approver.addAuthenticator();
		await approver.page.goto(links.approver);
		await see(approver, "invitation", "#password");
		assert.equal(await approver.find("#passkey button").isVisible(), hasScripts);
		assert.equal(await approver.find("#passkey-unsupported").isVisible(), !hasScripts);
		if (!hasScripts) return approver.setPassword(PASSWORD);

		await approver.type("#label", "Office laptop");
		await approver.follow("#passkey button");
		await menu(approver, "/account");
		await approver.follow("form[action='/sign-out'] button");
		await see(approver, "sign-in", "#passkey button");
		await approver.follow("#passkey button");
		await menu(approver, "/account");
		await see(approver, "account-passkey", "form[action='/sign-out']");
		await shows(approver, "Office laptop");
	},

	async "the editor sets a password and signs in again"({ editor, links, see }) {
		await editor.page.goto(links.editor);
		await editor.setPassword("short");
		await see(editor, "invitation-error", "#password-error");
		await editor.setPassword(PASSWORD);
		await see(editor, "home-empty", "#checklist");
		await menu(editor, "/account");
		await see(editor, "account-password", "#current");
		await editor.follow("form[action='/sign-out'] button");
		await editor.type("#name", "eli");
		await editor.type("#password", "not the password");
		await editor.submit("#password");
		await see(editor, "sign-in-error", "[role=alert]:visible");
		await editor.type("#password", PASSWORD);
		await editor.submit("#password");
		assert.equal(await editor.count("header a[href='/account'][title=eli]"), 1);
	},

	async "a file above 50 MB is refused"({ site, editor, see }) {
		const large = site.file("large.csv", "");
		fs.truncateSync(large, 60e6);
		await openUpload(editor);
		await see(editor, "upload", "#file");
		await editor.upload(large);
		await see(editor, "upload-too-large", "main a[href='/upload']");
		assert.match(await editor.text(), /(60|٦٠)[^]*(50|٥٠)/, "the size and the limit");
		await editor.follow("main a[href='/upload']");
	},

	async "the editor corrects an unknown column and ambiguous dates"(scene) {
		const { site, editor, see } = scene;
		site.fedcat("publish", site.file("published.csv", PUBLISHED), "--source", "inventory", "--accept-layout");
		await site.whileNodeIsSuspended(async () => {
			await editor.upload(site.file("inventory.csv", INVENTORY + UNTITLED_ROW));
			await seeProgress(scene, editor, "reading");
		});
		await see(editor, "questions", "#table-questions");
		await shows(editor, "Zeta", "#name-5");
		await shows(editor, "weather", "#question-5");
		await editor.press("[name=use-5][value=more]");
		await editor.select("[name=more-5]", "keyword");
		await editor.follow("[name=date_order][value=day-first]");
		await editor.find(REVIEW).waitFor();
		assert.equal(await editor.count("#table-questions"), 0, "a question remains");
		await editor.follow("#public-columns .head a");
		await see(editor, "columns", COLUMNS);
		await editor.follow(".upload-bar .primary");
	},

	async "the editor reviews and submits"(scene) {
		const { editor, see } = scene;
		await see(editor, "review", REVIEW);
		await total(editor, "field-description");
		await see(editor, "review-changed", "mark");
		assert.deepEqual((await editor.page.locator("mark").allInnerTexts()).map(Number), [40, 55]);
		await shows(editor, "Soil samples", ".questions:has(#list-missing)");
		await editor.follow("a[href$='#list-rejected']");
		await see(editor, "review-rejected", ".row-rejected");
		await shows(editor, "untitled", ".row-rejected");
		await editor.follow(".notes a[href*='?show=contacts&']");
		await see(editor, "review-contacts", "ol.items");
		await shows(editor, "desk@example.org");
		await shows(editor, "+254 20 123456");
		await editor.follow("a[href*='/preview?id=maize']");
		await see(editor, "preview", "cite");
		await shows(editor, "Maize prices", "h1");
		await editor.follow("a[href*='/changes?id=maize']");
		await see(editor, "all-changes", ".added");
		await shows(editor, "2021-06-05");
		await editor.follow("main a[href$='#list-new']");
		await submit(scene);
	},

	async "the approver publishes and verifies a receipt"(scene) {
		const { site, approver, see } = scene;
		await see(approver, "review-approver", PUBLISH);
		assert.equal(site.listings().maize, undefined);
		await site.whileNodeIsSuspended(async () => {
			await approver.follow(PUBLISH);
			await seeProgress(scene, approver, "publishing");
		});
		await see(approver, "result", RESULT);
		const { rain, maize, ...others } = site.listings();
		assert.deepEqual([rain.issued, maize.issued, maize.keyword], ["2020-04-03", "2021-06-05", { und: ["markets"] }]);
		assert.deepEqual(Object.keys(others).sort(), ["roads", "soil"]);

		const url = await approver.find("a[href^='https://data.example.org/'][href$='/maize']").getAttribute("href");
		assert.match(await (await site.publicPage(url)).text(), /<h1.*Maize prices/);
		await approver.press("#receipts > summary");
		const receipt = await approver.download("a[href$='/receipt?id=maize']", site.work);
		assert.match(site.run("verify", receipt, "--charter", `${site.dir}/charter`), /maize/);
	},

	async "withdrawing more than 20% needs the number"({ site, approver, see }) {
		await openUpload(approver);
		await approver.upload(site.file("inventory.csv", INVENTORY));
		assert.equal(await approver.count("[name=use-5]"), 0, "the choice was not remembered");
		await approver.follow("button[value='take missing']");
		await approver.follow(PUBLISH);
		await see(approver, "review-number-error", "#number[aria-invalid=true]");
		assert.equal(Object.keys(site.listings()).length, 4);
		await publish(approver, "2");
		assert.deepEqual(Object.keys(site.listings()).sort(), ["maize", "rain"]);
	},

	async "two people edit the same listing"(scene) {
		const { site, approver, editor, see } = scene;
		await menu(editor, "/listings");
		await see(editor, "listings", "#query");
		await editor.follow("main a[href='/listing?id=rain']");
		await see(editor, "form", TITLE);
		await editor.type(TITLE, "Rainfall by county");
		await editor.select("[name='/license']", "https://creativecommons.org/licenses/by/4.0/");
		await editor.press("details:has(#field-issued) > summary");
		await editor.type("[name='/issued']", "03/04/2019");
		await editor.follow(TO_REVIEW);
		await see(editor, "form-error", "[role=alert] a[href='#field-issued']");
		await editor.type("[name='/issued']", "2019-04-03");

		await openListing(approver, "rain");
		await approver.type(TITLE, "Daily rainfall");
		await approver.type(DESCRIPTION, "Measured every morning.");
		await approver.follow(TO_REVIEW);
		await publish(approver);

		await editor.follow(TO_REVIEW);
		await see(editor, "form-conflict", "#conflict");
		await shows(editor, "Daily rainfall", "#conflict");
		await editor.follow(TO_REVIEW);
		await submit(scene);
		await publish(approver);
		const { title, description, issued, license } = site.listings().rain;
		assert.deepEqual([title.und, description.und, issued, license], ["Rainfall by county", "Measured every morning.",
			"2019-04-03", "https://creativecommons.org/licenses/by/4.0/"]);
	},

	async "a listing is withdrawn, restored and erased"({ site, approver, see }) {
		await openListing(approver, "rain");
		await approver.follow("a[href^='/listing/withdraw']");
		await see(approver, "withdraw", "#reason");
		await approver.type("#reason", "Replaced by the weather register");
		await approver.submit("#reason");
		await see(approver, "review-withdrawal", PUBLISH);
		await publish(approver, "1");
		assert.equal(site.listings().rain, undefined);

		await approver.follow("a[href='/listing?id=rain']");
		await see(approver, "history", "button[name=version]");
		await approver.follow("button[name=version] >> nth=-1");
		await publish(approver);
		assert.equal(site.listings().rain.description.und, "Measured at 40 stations.");

		await approver.follow("a[href='/listing?id=rain']");
		await approver.follow("a[href^='/listing/history']");
		await approver.follow("a[href^='/listing/erase']");
		await see(approver, "erase", "[name=confirm]");
		await approver.press("[name=confirm]");
		await approver.submit("[name=confirm]");
		await see(approver, "review-erasure", PUBLISH);
		await publish(approver, "1");
		await approver.follow("a[href='/listing?id=rain']");
		assert.equal(await approver.count("button[name=version]"), 0, "an erased version can be restored");
		assert.equal(site.listings().rain, undefined);
	},

	async "the workbook is downloaded, edited and uploaded"({ site, approver, see }) {
		const before = site.listings();
		await menu(approver, "/sources");
		await approver.follow("main a[href='/workbook']");
		await see(approver, "workbook", "a[href='/workbook/listings']");
		const workbook = await approver.download("a[href='/workbook/listings']", site.work);
		execFileSync("python3", ["-c", EDIT_WORKBOOK, workbook]);
		await approver.follow("main a[href='/upload']");
		await approver.upload(workbook);
		await see(approver, "review-workbook", PUBLISH);
		await publish(approver);
		assert.deepEqual(site.listings(), { maize: { ...before.maize, title: { und: "Maize prices by week" } } });
	},

	async "advice leads to the field that it is about"({ editor, see }) {
		await waitFor(async () => { // the page shows the previous report while the next one is being made
			await menu(editor, "/");
			if (await editor.count("#improvements") === 0) return false;
			await editor.follow("#improvements a");
			return (await editor.text()).includes("Maize prices by week");
		}, "the advice");
		await see(editor, "advice", "#improvements");
		await editor.follow("a[href='/advice?id=maize']");
		await see(editor, "advice-listing", "a[href$='#field-license']");
		await editor.follow("a[href$='#field-license']");
		await editor.find("#field-license:target").waitFor();
	},

	async "the last publication is undone"({ site, approver, see, hasScripts }) {
		const { maize } = site.listings();
		await menu(approver, "/");
		await see(approver, "home", "#sources");
		await approver.follow("main a[href='/history']");
		// The script shows the local time of day; without it, the time must name its zone.
		assert.match(await approver.find(".day .event time").first().innerText(), hasScripts ? /^\P{L}+$/u : /\d:\d\d UTC$/);
		await approver.press(".event summary");
		await see(approver, "publications", UNDO);
		await shows(approver, "amina", ".event");
		await shows(approver, "Maize prices by week", ".event ins");
		await approver.follow(UNDO);
		await see(approver, "review-undo", PUBLISH);
		assert.deepEqual(site.listings(), { maize });
		await publish(approver);
		assert.deepEqual(site.listings(), { maize: { ...maize, title: { und: "Maize prices" } } });
	},

	async "a telephone number is removed"({ site, approver, see }) {
		await menu(approver, "/settings");
		await see(approver, "settings", "main a[href='/personal-data']");
		await approver.follow("main a[href='/personal-data']");
		await see(approver, "personal-data", "#text");
		await approver.type("#text", "+254 20 123456");
		await approver.submit("#text");
		await see(approver, "personal-data-found", ".mentions mark");
		await approver.type("#replacement", "the desk");
		await approver.submit("#replacement");
		await see(approver, "review-personal-data", PUBLISH);
		await publish(approver);
		assert.equal(site.listings().maize.description.und, "Call the desk for older years.");
		await approver.follow("main a[href='/history']");
		await see(approver, "publications-erased", ".event");
		assert.doesNotMatch(await approver.page.content(), /123456/);
	},
};

/** @type {typeof steps} further screens, which need no new kind of input */
const displaySteps = {
	async "hostile text stays text"({ site, approver, see }) {
		const markup = "<img src=x onerror=";
		/** @param {string} screen @param {string} selector */
		const seeMarkup = async (screen, selector) => {
			await see(approver, `hostile-${screen}`, selector);
			await shows(approver, markup);
		};
		await openUpload(approver);
		await approver.upload(site.file(`${markup}hacked=1>.jsonl`, fs.readFileSync(`${__dirname}/../hostile.jsonl`)));
		await seeMarkup("review", PUBLISH);
		await approver.follow("a[href*='/preview?id='][href*=hostile]");
		await seeMarkup("preview", "cite");
		await approver.follow("a[href*='/changes?id='][href*=hostile]");
		await seeMarkup("changes", ".added");
		await approver.follow("main a[href$='#list-new']");
		await publish(approver);
		await seeMarkup("result", RESULT);
		await approver.follow("a[href^='/listing?id='][href*=hostile]");
		await seeMarkup("form", TITLE);
		await menu(approver, "/listings");
		await seeMarkup("listings", "#query");
		await menu(approver, "/");
		await see(approver, "hostile-home", "#to-do");
		await approver.page.goto(new URL("/drafts?show=published", approver.page.url()).href);
		await seeMarkup("drafts", ".draft-published");
		await approver.page.goto(new URL("/history", approver.page.url()).href);
		await seeMarkup("publications", UNDO);
		await menu(approver, "/settings");
		await approver.follow("a[href='/audit']");
		await seeMarkup("audit", "h1");
	},

	async "terms are set on the selected listings"({ site, approver, see }) {
		await menu(approver, "/listings");
		await approver.press("[name=id][value=maize]");
		await approver.follow(".dataset-actions button:not([name])");
		await approver.follow("button[name=property][value=terms]");
		await approver.press("[name='/terms/access'][value=request]");
		await see(approver, "bulk", "[name='/policy/purposes/research'][value=research]");
		await approver.press("[name='/policy/purposes/research'][value=research]");
		await approver.select("[name='/policy/countries/add']", "KE");
		await approver.follow(".actions button[value=review]");
		await publish(approver);
		assert.equal(site.listings().maize.policy.length, 1);
		await openListing(approver, "maize");
		await see(approver, "form-terms", "#field-answer .if-request li:has(.good)");
	},

	async "the sources are listed, and their forms are checked"({ approver, see }) {
		await menu(approver, "/sources");
		await see(approver, "sources", "ul.sources");
		await approver.follow("main a[href='/sources/inventory']");
		for (const form of ["settings", "defaults", "remove"]) await approver.press(`details:has(#${form}) > summary`);
		await see(approver, "source", "#held");
		await approver.type("#title", "Data inventory");
		await approver.submit("#title");
		await see(approver, "review-source", "#source");
		await menu(approver, "/sources");
		await approver.press("#add-datasets summary");
		await approver.follow("a[href='/sources/new/portal']");
		await approver.type("#url", "file:///inventory.csv");
		await approver.submit("#url");
		await see(approver, "portal-error", "[role=alert]");
	},

	async "the remaining screens"({ approver, editor, links, see }) {
		await menu(editor, "/listings");
		await editor.follow("a[href='/listing/file']");
		await see(editor, "form-file", ".drop");
		await editor.follow("a[href='/listing/new']");
		await see(editor, "form-new", "#field-id");
		await approver.page.goto(new URL("/drafts?show=published", links.approver).href);
		await see(approver, "drafts", "main a[href^='/drafts/']");
		await menu(editor, "/help");
		await see(editor, "help", ".guide h1");
		await editor.page.goto(new URL("/usage", links.editor).href);
		await see(editor, "usage", "h1");
		await editor.page.goto(links.editor);
		await see(editor, "invitation-used", "h1");
		assert.equal(await editor.count("#password"), 0, "an invitation works twice");
	},
};

module.exports = { displaySteps, steps };
