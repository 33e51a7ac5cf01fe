/*
 * An invited institution lets its host keep its key, and later takes it.  Usage: custody.js BUILD-DIR
 * The federation has one server.
 */
"use strict";
const assert = require("assert/strict");
const { PUBLISH, RESULT } = require("./drafts");
const { waitFor } = require("../editor/site");
const { Mailbox } = require("./mailbox");
const { Scene, refusal, run } = require("./scene");
const { HOME, PASSPHRASE, PASSWORD, acceptInvitation, chooseFile, signIn } = require("./steps");

/** @typedef {import("../editor/user").User} User */

const CLICKS_MAX = 8;
const PASSKEY = "#passkey-button";
const [STEWARD, COLLEAGUE, LEAVER] = ["data@water.example", "second@water.example", "leaver@water.example"];

/** Publish a dataset from Home. @param {User} user @param {string} title */
async function addDataset(user, title) {
	await user.press("#add-datasets summary");
	await user.follow("a[href$='/listing/new']");
	await user.type("[name='/title/en']", title);
	await user.type("[name=id]", title.toLowerCase().replaceAll(" ", "-"));
	await user.follow("button[value=review]");
	await user.press(PUBLISH);
	await user.find(RESULT).waitFor();
}

/** @type {Record<string, (scene: any) => Promise<void>>} each step continues from the previous one */
const steps = {
	async "an officer invites an institution"(scene) {
		const { federation, federation: { gamma } } = scene;
		const mailbox = scene.mailbox = new Mailbox();
		await federation.run("federation", "create", "Open Data Africa", "--out", `${federation.work}/federation`,
			"--member", "gamma=Secretariat,country=ET");
		gamma.editorOptions = await mailbox.start();
		await gamma.startNode("--custody=on");
		await gamma.startEditor();
		const { invitation, link } = await gamma.json("charter", "officer", "add", "amina");
		const officer = scene.officer = await scene.open();
		await officer.addAuthenticator();
		scene.host = await acceptInvitation(officer, invitation);
		await officer.page.goto(link);
		await officer.follow(PASSKEY);
		await officer.page.goto(`${scene.host}/council/import`);
		await officer.upload(federation.file("members.csv", `Name,Country,Email,Language\nWater Network,MW,${STEWARD},English\n`));
		await officer.follow("#continue");
		await officer.follow(PASSKEY);
	},

	async "the steward publishes in at most eight clicks, without JavaScript"(scene) {
		const { officer } = scene;
		const steward = await scene.open({ javaScriptEnabled: false });
		const { link } = await scene.mailbox.take(STEWARD);
		const press = steward.press;
		let clicks = 1; // the link in the email
		steward.press = async (/** @type {string} */ selector) => {
			assert.doesNotMatch(await steward.text().then((text) => text.split("Your browser")[0]), /recovery file|passphrase|JavaScript/i);
			assert(await steward.find(".fingerprint").isHidden());
			clicks++;
			await press.call(steward, selector);
		};
		scene.editor = await acceptInvitation(steward, link);
		scene.name = scene.editor.split("/").pop();
		await steward.follow("#keep");
		assert(await steward.find("#waiting").isVisible() && await steward.find(".fingerprint").isHidden());

		await officer.page.goto(`${scene.host}/council/members`);
		await officer.follow("#propose");
		await officer.find("#note").fill("A founding member."); // this cannot replace the statement
		await officer.follow(PASSKEY);
		await officer.find("#motion[data-state=adopted]").waitFor();
		assert.match(await officer.text(),
			new RegExp(`we keep the keys of these members.*: ${scene.name}\\s+A founding member`));

		await steward.page.reload(); // the page would also reload itself
		await steward.follow("#admitted button");
		await addDataset(steward, "Boreholes in Zomba");
		console.log(`${clicks} clicks`);
		assert(clicks <= CLICKS_MAX);
		assert.match(await steward.find("#public-page").getAttribute("href"), /\/listing\/.*\/boreholes-in-zomba$/);
	},

	async "she removes the other approver, who has the key, and gets a new one"(scene) {
		const { officer, mailbox, editor, name, federation } = scene;
		const [steward, leaver] = [await scene.open(), await scene.open()];
		const { key } = await federation.gamma.member(name);
		await signIn(steward, editor, STEWARD);
		await steward.page.goto(`${editor}/colleagues`);
		await steward.type("#name", LEAVER);
		await steward.press("[name=role][value=admin]");
		await steward.submit("#name");
		await acceptInvitation(leaver, (await mailbox.take(LEAVER)).link);
		await leaver.page.goto(`${editor}/key/download`);
		await leaver.type("#passphrase", PASSPHRASE);
		await leaver.type("#repeat", PASSPHRASE);
		await leaver.download("#download button", federation.work);
		await scene.see(leaver, "saved", "#saved");

		await steward.page.goto(`${editor}/colleagues?name=${LEAVER}`);
		await scene.see(steward, "has-key", ".has-key");
		await steward.press("details:has(#remove-account) summary");
		await steward.follow("#remove-account button");
		await scene.see(steward, "exposed", "#key-exposed");
		await steward.follow("#keep");
		const fingerprint = await steward.text("#waiting .fingerprint");
		await steward.page.goto(`${editor}/`);
		await scene.see(steward, "exposed-home", "#key-exposed");

		await officer.page.goto(`${scene.host}/council/keys/${name}`);
		await scene.see(officer, "exposed-officer", "#key-exposed");
		await officer.type("[name=fingerprint]", fingerprint);
		await officer.follow(`#waiting-${name} button`);
		await officer.follow(PASSKEY);
		await officer.find("#motion[data-state=adopted]").waitFor();
		await waitFor(async () => { await steward.page.reload(); return await steward.count("#key-exposed") === 0; }, "the new key");
		assert.notEqual((await federation.gamma.member(name)).key, key);
	},

	async "she forgets her password, and publishes from a new browser"(scene) {
		const steward = await scene.open({ javaScriptEnabled: false });
		await steward.page.goto(`${scene.editor}/`);
		await steward.follow("a[href$='/reset']");
		await steward.type("#name", STEWARD);
		await steward.submit("#name");
		await steward.page.goto((await scene.mailbox.take(STEWARD)).link);
		await steward.setPassword(`another ${PASSWORD}`);
		await addDataset(steward, "Rainfall in Dedza");
		assert.equal((await scene.federation.gamma.member(scene.name)).live, 2);

		await steward.page.goto(`${scene.editor}/key/download`);
		assert(await steward.find("#restricted").isVisible() && await steward.count("#download") === 0);
		await steward.page.goto(`${scene.editor}/listing/erase?id=rainfall-in-dedza`);
		await steward.press("[name=confirm]");
		await steward.submit("[name=confirm]");
		assert.match(await steward.text("#decision"), /cannot erase for seven days/);
	},

	async "an admin takes the key, and its use in a browser ends custody"(scene) {
		const { federation, federation: { gamma }, editor, name } = scene;
		const admin = scene.admin = await scene.open();
		await acceptInvitation(admin, (await gamma.fedcat("editor", "invite", "head", "--role", "admin", "--member", name)).trim());
		await admin.page.goto(`${editor}/key/new`);
		await scene.see(admin, "choice", "#choice");
		await admin.page.goto(`${editor}/key`);
		await admin.follow("a[href$='/key/download']");
		await scene.see(admin, "download", "#passphrase");
		await admin.type("#passphrase", PASSPHRASE);
		await admin.type("#repeat", PASSPHRASE);
		const file = await admin.download("#download button", federation.work);
		await scene.officer.page.goto(`${scene.host}/council/members`);
		assert.match(await scene.officer.text(".downloaded"), /The key was downloaded/);
		await admin.page.goto(`${editor}/key`);
		await scene.see(admin, "kept", "#downloaded");
		assert((await gamma.member(name)).details.custody);
		await admin.follow("a[href*='/key/open']");
		await scene.see(admin, "end", "#ends-custody");
		await chooseFile(admin, file);
		await admin.find(HOME).waitFor();
		assert.equal((await gamma.member(name)).details.custody, undefined);
		await admin.find("#key-missing[data-checked][hidden]").waitFor({ state: "attached" });
		await addDataset(admin, "Wells in Mzuzu");
		await scene.see(admin, "result", "#public-page");
		assert.match(admin.page.url(), /received=0/); // the browser has signed
		assert.equal(await admin.count("#nodes"), 0);
		assert.equal((await gamma.member(name)).live, 3);
	},

	async "a new approver is told that she needs the file"(scene) {
		const { admin, editor } = scene;
		await admin.page.goto(`${editor}/colleagues`);
		assert.match(await admin.text("#needs-key"), /recovery file/);
		await admin.type("#name", COLLEAGUE);
		await admin.press("[name=role][value=approver]");
		await admin.submit("#name");
		const { text, link } = await scene.mailbox.take(COLLEAGUE);
		assert.match(text, /recovery file and its passphrase/);
		const old = await scene.open();
		await old.page.addInitScript(() => { crypto.subtle.generateKey = () => Promise.reject(new DOMException("", "NotSupportedError")); });
		await old.page.goto(link);
		await old.find("#key-unsupported").waitFor();
		const colleague = await scene.open();
		await acceptInvitation(colleague, link);
		await colleague.page.goto(`${editor}/`);
		await scene.see(colleague, "missing", "#key-missing");
		scene.colleague = colleague;
	},

	async "under the two-people rule, she approves details that the admin's browser signs"(scene) {
		const { admin, colleague, editor, name, federation: { gamma } } = scene;
		await admin.page.goto(`${editor}/colleagues`);
		await admin.press("form[action$='/two-people'] input[type=checkbox]");
		await admin.follow("form[action$='/two-people'] button");
		await admin.page.goto(`${editor}/member`);
		await admin.type("#contact", COLLEAGUE);
		await admin.type("[name=new-description]", "We measure wells and rainfall.");
		await admin.submit("#contact");
		await colleague.page.reload();
		await colleague.follow("#agreement-details a");
		await scene.see(colleague, "agreement", "#agreement-details");
		assert.equal((await gamma.member(name)).details.contact, null);
		await colleague.follow("#agreement-details [value=approve]");
		await colleague.find(refusal("no-key")).waitFor();
		await admin.page.reload();
		await admin.press("#agreement-details [value=approve]");
		await admin.page.waitForURL(/signed=yes/);
		assert.equal(await admin.count("#agreement-details"), 0);
		assert.equal((await gamma.member(name)).details.contact, COLLEAGUE);
	},
};

run(Scene, "custody", async (scene) => {
	for (const [name, action] of Object.entries(steps))
		if (!await scene.step(name, () => action(scene))) break;
});
