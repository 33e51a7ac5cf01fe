/*
 * An institution applies, is admitted and publishes.  Everybody uses a phone's browser; only start() runs commands.
 * Usage: admission.js BUILD-DIR LANGUAGE
 * The officers of "gamma" (the secretariat), "alpha" and "beta" hold three of five seats.  Readers use "delta".
 */
"use strict";
const assert = require("assert/strict");
const fs = require("fs");
const { waitFor } = require("../editor/site");
const { PUBLISH, prepare, publish } = require("./drafts");
const { Scene, run } = require("./scene");
const { HOME, PASSWORD, acceptInvitation, createKey } = require("./steps");

/** @typedef {import("../editor/user").User} User */
/** @typedef {import("./federation").Member} Member */
/** @typedef {User & {editor: string}} Officer */

const LANGUAGE = process.argv[3];
const MEMBERS = [
	"alpha=National Bureau of Statistics,country=KE", "beta=University of Malawi,country=MW", "gamma=Secretariat,country=ET",
	"delta=National Library,country=GH", "epsilon=Ministry of Health,country=UG",
];
const FORM = {
	name: "Chikondi Banda", email: "chikondi@example.org", institution: "Water Network", short_name: "ngo",
	purpose: "We measure lakes and rivers. <img src=x onerror=window.hacked=1>",
};
const QUESTION = "Which ministry has registered your network?";
const ANSWER = "The Ministry of Water and Sanitation.";
const TITLE = "Water levels of Lake Chilwa";
const PASSKEY = "#passkey-button";
const ADOPTED = "#motion[data-state=adopted]";

/** Reload the page until a change from another node has arrived. @param {User} user @param {string} selector */
async function awaitChange(user, selector) {
	await waitFor(async () => {
		if (await user.count(selector) === 0) await user.page.reload();
		return await user.count(selector) > 0;
	}, selector);
}

/** @param {User} user @param {...string} texts that the page must show */
async function expectText(user, ...texts) {
	const shown = await user.text();
	for (const text of texts) assert(shown.includes(text), `the page lacks "${text}"`);
}

/** Propose the previewed motion. @param {Officer} officer @returns {Promise<string>} the path of its page */
async function propose(officer) {
	await officer.follow(PASSKEY);
	await officer.find("#motion[data-state=open] #voted").waitFor();
	const path = new URL(officer.page.url()).pathname;
	await officer.page.goBack();
	await officer.find("#council-menu").waitFor();
	assert.equal(await officer.page.locator("#passkey-controls").count(), 0);
	await officer.page.goForward();
	await officer.find("#motion").waitFor();
	return path;
}

class Admission extends Scene {
	/** @returns {Promise<User>} */
	phone() {
		return this.open({ locale: LANGUAGE, viewport: { width: 360, height: 700 } });
	}

	/** Start the nodes and appoint the officers. */
	async start() {
		const { federation } = this;
		const { alpha, beta, gamma } = federation;
		this.delta = federation.add("delta");
		await federation.run("federation", "create", "Open Data Africa", "--out", `${federation.work}/federation`,
			...MEMBERS.flatMap((spec) => ["--member", spec]));
		for (const member of federation.members) await member.startNode();
		// By default, each checkpoint after the sixth would wait for up to a minute.
		const amendment = `${federation.work}/amendment`;
		await gamma.fedcat("charter", "propose", "--checkpoint-seconds=1", "--output", amendment);
		for (const member of [alpha, beta]) await member.fedcat("charter", "sign", amendment);
		await gamma.fedcat("charter", "submit", amendment);
		gamma.editorOptions = ["--inbox-listen=127.0.0.1:0"];
		[this.secretary, this.second, this.third] =
			await Promise.all([this.appoint(gamma, "amina"), this.appoint(alpha, "baraka"), this.appoint(beta, "chisomo")]);
		[this.applicant, this.reader] = [await this.phone(), await this.phone()];
	}

	/** @param {Member} member @param {string} name @returns {Promise<Officer>} */
	async appoint(member, name) {
		await member.startEditor();
		await waitFor(async () => (await member.json("status")).signing.confirmed, `the log of ${member.name}`);
		// Only an approver can change the member's details.  The other officers get their accounts with the appointment.
		const approver = member === this.federation.gamma && await member.fedcat("editor", "invite", name, "--role", "approver");
		const { invitation, link } = await member.json("charter", "officer", "add", name);
		const user = await this.phone();
		await user.addAuthenticator();
		const editor = await acceptInvitation(user, invitation ?? approver.trim().replace("127.0.0.1", "localhost"));
		this.inspector.watch(user.page, editor);
		await user.page.goto(link);
		await this.see(user, "registration", PASSKEY);
		await user.follow(PASSKEY);
		await this.see(user, "registered", ".notice.success");
		return Object.assign(user, { editor });
	}

	/** Open the applicant's private link. @param {string} stage the expected one */
	async seeStatus(stage) {
		await this.applicant.page.goto(this.statusLink);
		await this.see(this.applicant, `status-${stage}`, `#status[data-stage=${stage}]`);
	}

	/** Open the application from the secretary's home page. @param {string} stage the expected one */
	async openApplication(stage) {
		await this.secretary.page.goto(this.secretary.editor);
		await this.see(this.secretary, "home-application", "#applications");
		await this.secretary.follow("#applications li a");
		await this.see(this.secretary, `application-${stage}`, `#step[data-stage=${stage}]`);
	}

	/** Open a motion from an officer's home page. @param {Officer} officer @param {string} motion its path */
	async openMotion(officer, motion) {
		await officer.page.goto(officer.editor);
		await awaitChange(officer, `#motions [href='${motion}']`);
		await this.see(officer, "home-motion", "#motions");
		await officer.follow(`#motions [href='${motion}']`);
		await this.see(officer, "motion", PASSKEY);
	}

	/** @param {Officer} officer @param {string} member @param {string} title */
	async previewRenaming(officer, member, title) {
		await officer.follow("#council-menu [href='/council/propose']");
		await this.see(officer, "propose", "#propose-rename");
		await officer.follow("#propose-rename");
		await this.see(officer, "propose-member", "#candidates");
		await officer.follow(`#candidates [href*='member=${member}']`);
		await this.see(officer, "propose-rename", "#title");
		await officer.type("#title", title);
		await officer.submit("#title");
		await expectText(officer, title);
	}
}

/** @type {Record<string, (scene: Admission) => Promise<void>>} each step continues from the previous one */
const steps = {
	"appoint the officers": (scene) => scene.start(),

	async "accept applications"({ secretary }) {
		await secretary.follow("header [href$='/settings']");
		await secretary.follow("main [href='/member']");
		await secretary.follow("#inbox-warning button");
		await secretary.press("#applications");
		await secretary.submit("#applications");
	},

	async "apply"(scene) {
		const { applicant } = scene;
		await applicant.page.goto(`${scene.delta.url}/federation`);
		await awaitChange(applicant, ".apply a");
		await applicant.follow(".apply a");
		await scene.see(applicant, "apply", "#send");
		for (const [name, text] of Object.entries(FORM)) await applicant.type(`[name=${name}]`, text);
		await applicant.select("#country", "MW");
		await applicant.type("#sector", scene.sector = "Water supply");
		await applicant.press("#host-yes");
		await applicant.follow("#send");
		scene.statusLink = await applicant.text("#link");
		await scene.seeStatus("received");
	},

	async "ask and answer a question"(scene) {
		const { applicant, secretary } = scene;
		await scene.openApplication("received");
		await expectText(secretary, ...Object.values(FORM));
		await secretary.press("details:has(#reply-form) summary");
		await secretary.press("[name=reply][value=asked]");
		await secretary.type("#message", QUESTION);
		await secretary.submit("#message");
		await applicant.page.reload();
		await scene.see(applicant, "status-asked", "#question");
		await expectText(applicant, QUESTION);
		await applicant.type("#answer", ANSWER);
		await applicant.submit("#answer");
	},

	async "offer hosting"(scene) {
		await scene.openApplication("received");
		await expectText(scene.secretary, ANSWER);
		await scene.secretary.follow(PASSKEY);
		await scene.see(scene.secretary, "application-offered", "#step[data-stage=offered]");
	},

	async "create a key and prepare a draft"(scene) {
		const { applicant, federation } = scene;
		await scene.seeStatus("offered");
		await applicant.press("#open-editor");
		await scene.see(applicant, "invitation", "#repeat");
		scene.editor = applicant.page.url().replace(/\/invitation\/.*/, "");
		await applicant.setPassword(PASSWORD);
		await createKey(applicant, federation);
		scene.fingerprint = await applicant.text(".fingerprint");
		await prepare(applicant, scene.editor, federation.file("lakes.csv", `id,title,description\nchilwa,${TITLE},Daily readings\n`));
		await scene.see(applicant, "draft", "#awaits-admission");
		assert.equal(await applicant.count(`${PUBLISH}:enabled`), 0);
	},

	async "confirm the fingerprint and propose the admission"(scene) {
		const { applicant, secretary, fingerprint } = scene;
		await scene.seeStatus("requested");
		assert.equal(await applicant.text("#fingerprint"), fingerprint);
		await scene.openApplication("requested");
		await secretary.type("#fingerprint", fingerprint);
		await secretary.submit("#fingerprint");
		await secretary.follow("#step [href='/council/members']");
		await scene.see(secretary, "queue", "#ready #propose");
		await secretary.follow("#propose");
		await scene.see(secretary, "preview", PASSKEY);
		await expectText(secretary, FORM.institution, fingerprint);
		scene.motion = await propose(secretary);
	},

	async "two votes are not enough"(scene) {
		const { reader, second, secretary, fingerprint } = scene;
		await scene.openMotion(second, scene.motion);
		await expectText(second, FORM.institution, scene.sector, fingerprint);
		await second.follow(PASSKEY);
		await awaitChange(secretary, ":nth-match(#in-favour li, 2)");
		assert.equal(await secretary.count("#seats li"), 5);
		await scene.seeStatus("proposed");
		await reader.page.goto(`${scene.delta.url}/federation`);
		await awaitChange(reader, `main:has-text("${fingerprint}")`);
		await scene.see(reader, "federation", ".apply");
		for (const member of scene.federation.members) assert.equal(await member.member("ngo"), undefined);
	},

	async "the third vote admits the member"(scene) {
		await scene.openMotion(scene.third, scene.motion);
		await scene.third.follow(PASSKEY);
		for (const officer of [scene.third, scene.second, scene.secretary]) await awaitChange(officer, ADOPTED);
		await scene.see(scene.third, "adopted", ADOPTED);
		await scene.secretary.follow("#council-menu [href='/council/members']");
		await scene.see(scene.secretary, "members", "#member-epsilon [data-need=unconnected]");
	},

	async "publish the draft, and find it on the fourth node"(scene) {
		const { applicant, reader } = scene;
		await scene.seeStatus("admitted");
		await applicant.press("#open-editor");
		await applicant.press("#admitted button");
		await scene.see(applicant, "home-member", HOME);
		await applicant.follow("#to-do [href*='/drafts/']");
		await publish(applicant);
		await reader.page.goto(`${scene.delta.url}/?q=chilwa`);
		await awaitChange(reader, "main [href*='/listing/ngo/']");
		await reader.follow("main [href*='/listing/ngo/']");
		await expectText(reader, TITLE, FORM.institution);
	},

	async "the new member receives a report and invites a colleague"(scene) {
		const { applicant, reader } = scene;
		await reader.press("details:has(#report) > summary");
		await reader.follow("main [href*='/hosted/ngo/report']");
		await reader.type("[name=purpose]", "The readings for March are missing.");
		await reader.submit("[name=purpose]");
		await applicant.follow("header [href$='/inbox']");
		await scene.see(applicant, "inbox", ".desk-list");
		await expectText(applicant, TITLE);
		await applicant.follow("header [href$='/settings']");
		await applicant.follow("main [href$='/colleagues']");
		await scene.see(applicant, "colleagues", "#invite");
		await applicant.type("#invite #name", "thoko");
		await applicant.submit("#name");
		await scene.see(applicant, "colleague-invited", "main:has-text('/hosted/ngo/invitation/')");
	},

	async "two concurrent motions both pass"(scene) {
		const { secretary, second, third, federation } = scene;
		const titles = { delta: "National Library and Archives", ngo: "Lakes and Rivers Network" };
		await scene.previewRenaming(second, "delta", titles.delta);
		await scene.previewRenaming(third, "ngo", titles.ngo);
		const motions = await Promise.all([second, third].map(propose));
		for (const motion of motions) {
			await scene.openMotion(secretary, motion);
			await secretary.follow(PASSKEY);
		}
		await secretary.follow("#council-menu [href='/council']");
		await scene.see(secretary, "council", "#open-motions > li:nth-child(2)");

		// Both motions have the same number.  The last vote comes from a page that was opened before the renumbering.
		// It waits for the first amendment, because two nodes that each adopt a motion at once do cause a conflict.
		await scene.openMotion(second, motions[1]);
		await scene.openMotion(third, motions[0]);
		await second.follow(PASSKEY);
		await waitFor(async () => (await federation.beta.member("ngo")).title === titles.ngo, "the first amendment");
		await third.follow(PASSKEY);
		for (const officer of [second, third]) await awaitChange(officer, ADOPTED);
		for (const member of federation.members) {
			for (const [name, title] of Object.entries(titles))
				await waitFor(async () => (await member.member(name)).title === title, `"${title}" on ${member.name}`);
			await waitFor(async () => await member.charter() === await scene.delta.charter(), `the charter on ${member.name}`);
			assert.match(await (await fetch(`${member.url}/metrics`)).text(), /^fedcat_council_conflicts 0$/m);
			assert.doesNotMatch(fs.readFileSync(member.log, "utf8"), /charter conflict/i);
		}
		await federation.expectNoFork();
	},
};

run(Admission, `admission-${LANGUAGE}`, async (scene) => {
	scene.inspector.language = LANGUAGE;
	for (const [name, action] of Object.entries(steps))
		if (!await scene.step(name, () => action(scene))) break;
});
