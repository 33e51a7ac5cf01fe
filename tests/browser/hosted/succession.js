/*
 * A hosted member's only steward has left, and an officer replaces her.  Only the first step runs commands.
 * Usage: succession.js BUILD-DIR [LANGUAGE]
 */
"use strict";
const assert = require("assert/strict");
const fs = require("fs");
const path = require("path");
const { waitFor } = require("../editor/site");
const { prepare, publish } = require("./drafts");
const { Scene, run } = require("./scene");
const { HOME, PASSWORD, acceptInvitation, chooseFile, choosePassphrase, join, signIn } = require("./steps");

const LANGUAGE = process.argv[3] ?? "en";
const ADDRESS = "thoko@example.org";
const PASSKEY = "#passkey-button";

/** @type {Record<string, (scene: Scene & Record<string, any>) => Promise<void>>} each step continues from the previous one */
const steps = {
	async "host a member, and appoint an officer"(scene) {
		const { federation } = scene;
		const { gamma } = federation;
		await federation.start();
		gamma.editorOptions = ["--inbox-listen=127.0.0.1:0"];
		await gamma.startEditor();
		const phone = () => scene.open({ locale: LANGUAGE, viewport: { width: 360, height: 700 } });
		[scene.officer, scene.leaver, scene.successor] = [await phone(), await phone(), await phone()];
		const approver = await gamma.fedcat("editor", "invite", "amina", "--role", "approver");
		const { link } = await gamma.json("charter", "officer", "add", "amina");
		await scene.officer.addAuthenticator();
		scene.home = await acceptInvitation(scene.officer, approver.trim().replace("127.0.0.1", "localhost"));
		await scene.officer.page.goto(link);
		await scene.officer.follow(PASSKEY);
		await scene.officer.page.goto(`${scene.home}/member`);
		await scene.officer.follow("#inbox-warning button");
		scene.editor = (await join(scene.leaver, gamma)).editor;
	},

	async "name a successor"(scene) {
		const { officer, leaver } = scene;
		await officer.page.goto(`${scene.home}/council/members`);
		await officer.press("#member-ngo summary");
		await officer.follow("#member-ngo [href$='/council/keys/ngo']");
		await scene.see(officer, "keys", "#email");
		await officer.type("#email", ADDRESS);
		await officer.submit("#email");
		await scene.see(officer, "confirm", PASSKEY);
		await officer.follow(PASSKEY);
		await scene.see(officer, "link", "#link");
		scene.link = await officer.text("#link");
		await leaver.page.goto(`${scene.editor}/inbox`);
		await scene.see(leaver, "warned", "#succession");
	},

	async "create a key"(scene) {
		const { successor } = scene;
		await successor.page.goto(scene.link);
		await scene.see(successor, "create", "#create");
		await choosePassphrase(successor);
		const file = await successor.download("#download", fs.mkdtempSync(path.join(scene.federation.work, "saved.")));
		await successor.press("#saved");
		await chooseFile(successor, file);
		await scene.see(successor, "account", "#repeat");
		await successor.setPassword(PASSWORD);
		await scene.see(successor, "waiting", "#waiting");
		scene.fingerprint = await successor.text(".fingerprint");
	},

	async "adopt the key"(scene) {
		const { officer } = scene;
		await officer.page.goto(scene.home);
		await officer.follow("#applications li a");
		await scene.see(officer, "ready", "#successor-ngo");
		await officer.type("#successor-ngo [name=fingerprint]", scene.fingerprint);
		await officer.follow("#successor-ngo button");
		await scene.see(officer, "preview", ".replaces-accounts");
		await officer.follow(PASSKEY);
	},

	async "the successor publishes, and the leaver is locked out"(scene) {
		const { successor, leaver, editor, federation } = scene;
		await waitFor(async () => (await leaver.page.reload()).url().includes("/sign-in"), "the end of the session");
		await signIn(leaver, editor);
		await leaver.find(".error-summary").waitFor();
		await signIn(successor, editor, ADDRESS);
		await successor.find(HOME).waitFor();
		await prepare(successor, editor, federation.file("lakes.csv", "id,title,description\nchilwa,Lake Chilwa,Daily readings\n"));
		await publish(successor);
	},

	async "an officer hides the listing after a complaint"(scene) {
		const { officer, leaver: reader, federation } = scene;
		const page = `${federation.gamma.url}/listing/ngo/chilwa`;
		await reader.page.goto(page);
		await reader.press("details:has(#report) > summary");
		await reader.follow("#report [href*='/complain?']");
		await scene.see(reader, "complain", "#readers");
		await reader.type("[name=purpose]", "The description is copied from my book.");
		await reader.submit("[name=purpose]");
		await scene.see(reader, "status", "#link");
		await officer.page.goto(`${scene.home}/council/complaints`);
		await scene.see(officer, "complaints", ".desk-list");
		await officer.follow(".desk-list a");
		await officer.follow("#hiding [href*=copyright]");
		await scene.see(officer, "complaint", PASSKEY);
		await officer.follow(PASSKEY);
		await scene.see(officer, "hidden", "#hiding[data-hidden=yes]");
		assert.equal((await fetch(page)).status, 451);
	},
};

run(Scene, "succession", async (scene) => {
	scene.inspector.language = LANGUAGE;
	for (const [name, action] of Object.entries(steps))
		if (!await scene.step(name, () => action(scene))) break;
});
