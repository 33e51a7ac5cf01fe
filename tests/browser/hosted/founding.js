/*
 * An officer invites 200 institutions from a spreadsheet.  Three create their keys in a browser, and a script does so for the others.
 * Usage: founding.js BUILD-DIR
 */
"use strict";
const assert = require("assert/strict");
const crypto = require("crypto");
const fs = require("fs");
const { Scene, run } = require("./scene");
const { HOME, acceptInvitation, createKey } = require("./steps");

const COUNT = 200;
const CLICKS_MAX = 10;
const PASSKEY = "#passkey-button";
const SECOND_NAME = "Jiuchao Energy";
const INSTITUTIONS = [
	["Société des eaux du lac", "SN", "French"], ["九潮能源", "CN", "Chinese"], ["موانئ الخليج", "OM", "Arabic"],
	...Array.from({ length: COUNT - 3 }, (_, i) => [`Institute ${i + 1}`, "KE", ""]),
];

/** MessagePack, for small values. @param {any} value @returns {Buffer} */
function pack(value) {
	const join = (/** @type {number[]} */ head, /** @type {Buffer[]} */ parts) => Buffer.concat([Buffer.from(head), ...parts]);
	if (typeof value === "number") return Buffer.from([value]);
	if (typeof value === "string") return join([0xa0 + Buffer.byteLength(value)], [Buffer.from(value)]);
	if (Buffer.isBuffer(value)) return join([0xc4, value.length], [value]);
	if (Array.isArray(value)) return join([0x90 + value.length], value.map(pack));
	return join([0x80 + Object.keys(value).length], Object.entries(value).flat().map(pack));
}

/** @param {Buffer} federation its id @param {string} name @param {string} title @returns {string} a join request with a new key */
function joinRequest(federation, name, title) {
	const { publicKey, privateKey } = crypto.generateKeyPairSync("ed25519");
	const key = publicKey.export({ type: "spki", format: "der" }).subarray(-32);
	const admission = pack(["admit", { index: 0, name, title, key, country: "KE", sector: "general", addresses: [] }]);
	const message = Buffer.concat([Buffer.from("fedcat-join-v1\0\0"), federation, crypto.createHash("sha256").update(admission).digest()]);
	const text = pack([federation, admission, crypto.sign(null, message, privateKey)]).toString("base64").replace(/.{64}/g, "$&\n");
	return `-----BEGIN FEDCAT JOIN REQUEST-----\n${text.trim()}\n-----END FEDCAT JOIN REQUEST-----\n`;
}

/** @type {Record<string, (scene: any) => Promise<void>>} each step continues from the previous one */
const steps = {
	async "appoint the officer"(scene) {
		const { federation } = scene;
		const { gamma } = federation;
		await federation.run("federation", "create", "Open Data Africa", "--out", `${federation.work}/federation`,
			"--member", "gamma=Secretariat,country=ET");
		await gamma.startNode();
		await gamma.startEditor();
		const { invitation, link } = await gamma.json("charter", "officer", "add", "amina");
		const officer = scene.officer = await scene.open();
		await officer.addAuthenticator();
		scene.editor = await acceptInvitation(officer, invitation);
		scene.inspector.watch(officer.page, scene.editor);
		await officer.page.goto(link);
		await officer.follow(PASSKEY);
		await officer.page.goto(scene.editor);
	},

	async "invite everyone in at most ten clicks"(scene) {
		const { officer, federation } = scene;
		const rows = INSTITUTIONS.map(([title, country, language], i) => `${title};${country};desk${i}@example.org;${language};${i === 1 ? SECOND_NAME : ""}\r\n`);
		const press = officer.press;
		let clicks = 0;
		officer.press = (/** @type {string} */ selector) => (clicks++, press.call(officer, selector));
		await officer.follow("header [href='/council']");
		await officer.follow("#council-menu [href='/council/members']");
		await officer.press("#add");
		await officer.follow("#upload");
		await scene.see(officer, "upload", "#file");
		await officer.upload(federation.file("members.csv", `Name;Country;Email;Language;English name\r\n${rows.join("")}`));
		await scene.see(officer, "check", "#lines");
		await officer.follow("#continue");
		await scene.see(officer, "recipients", PASSKEY);
		await officer.follow(PASSKEY);
		await scene.see(officer, "links", "#download");
		const table = fs.readFileSync(await officer.download("#download", federation.work), "utf8");
		officer.press = press;
		console.log(`${clicks} clicks`);
		assert(clicks <= CLICKS_MAX);
		scene.links = table.trim().split(/\r?\n/).slice(1).map((line) => line.slice(1, -1).split('","'));
		assert.equal(new Set(scene.links.map((/** @type {string[]} */ row) => row[3])).size, COUNT);
	},

	async "create the keys"(scene) {
		const { federation } = scene;
		const id = Buffer.from((await federation.gamma.json("status")).federation.id, "hex");
		scene.stewards = [];
		for (const [title, name, , link] of scene.links) {
			if (title.startsWith("Institute")) {
				fs.writeFileSync(`${federation.gamma.dir}/editor/hosted/${name}/join-request.txt`, joinRequest(id, name, title));
				continue;
			}
			const steward = await scene.open();
			await acceptInvitation(steward, link);
			await createKey(steward, federation);
			scene.stewards.push(steward);
			scene.last = { name, fingerprint: await steward.text(".fingerprint") };
		}
		assert.equal(scene.stewards.length, 3);
	},

	async "confirm one fingerprint, and admit everyone in one motion"(scene) {
		const { officer, editor, last } = scene;
		await officer.page.goto(`${editor}/council/import?one=yes`);
		await scene.see(officer, "add", "#sector");
		await officer.page.goto(`${editor}/council/members?q=${last.name}`);
		await officer.follow(`#candidate-${last.name} .button`);
		await scene.see(officer, "contact", "#fingerprint");
		await officer.type("#fingerprint", last.fingerprint);
		await officer.submit("#fingerprint");
		await officer.page.goto(`${editor}/council/members`);
		await scene.see(officer, "register", "#ready");
		assert.equal(await officer.count("tbody tr"), 50);
		scene.inspector.transferMax += COUNT * 150; // the preview has every signed request, and these do not compress
		await officer.follow("#propose");
		await officer.follow(PASSKEY);
		await officer.find("#motion[data-state=adopted]").waitFor();
		assert.equal((await scene.federation.gamma.json("members")).members.length, COUNT + 1);
		for (const steward of scene.stewards) {
			await steward.page.reload();
			await steward.press("#admitted button");
			await steward.find(HOME).waitFor();
		}
		const { members } = await scene.federation.gamma.json("members");
		assert.equal(members.find((/** @type {any} */ one) => one.name === "jiuchao-energy").details.other_title, SECOND_NAME);
	},
};

run(Scene, "founding", async (scene) => {
	for (const [name, action] of Object.entries(steps))
		if (!await scene.step(name, () => action(scene))) break;
});
