/*
 * A hosted member's key, from the invitation to its replacement.  Usage: onboarding.js BUILD-DIR [PASS...]
 * The passes share one federation, and each has its own member.
 */
"use strict";
const assert = require("assert/strict");
const { createHash } = require("crypto");
const fs = require("fs");
const path = require("path");
const { Inspector } = require("../editor/inspector");
const { waitFor } = require("../editor/site");
const { KeyboardUser, User, launch } = require("../editor/user");
const { prepare, publish } = require("./drafts");
const { Federation } = require("./federation");
const steps = require("./steps");

const { HOME, PASSPHRASE, acceptInvitation, admit, chooseFile, choosePassphrase, createKey, invite } = steps;
const TITLE = "Water Network <img src=x> & \"Co\"";

/**
 * @typedef {object} Scene
 * @property {Federation} federation
 * @property {string} name that of the pass's member
 * @property {(options?: import("playwright-core").BrowserContextOptions) => Promise<User>} device opens another browser profile
 * @property {(user: User, screen: string, selector: string) => Promise<void>} see waits for an element, then inspects the screen
 */

/** @param {string} code @returns {string} a selector */
const message = (code) => `[data-problem=${code}]`;

/** @param {string} file @returns {string} */
const keyOf = (file) => JSON.parse(fs.readFileSync(file, "utf8")).publicKey;

/** @param {string} file @returns {string} */
const fingerprintOf = (file) => keyOf(file).slice(0, 16).match(/..../g).join(" ");

/** @param {Federation} federation @param {string} name @param {string} host */
function waitForHost({ gamma }, name, host) {
	return waitFor(async () => (await gamma.member(name))?.details?.host === host, `the details that name ${host}`);
}

/** Create the first key, with a mistake and a reload at every step. @param {Scene} scene @param {User} user @returns {Promise<string>} */
async function createKeyClumsily({ federation, see }, user) {
	const save = () => user.download("#download", fs.mkdtempSync(path.join(federation.work, "saved.")));
	await see(user, "create", "#create");
	await choosePassphrase(user, "water2026");
	await see(user, "create-short", message("short"));
	await choosePassphrase(user, PASSPHRASE, `${PASSPHRASE}s`);
	await user.find(message("different")).waitFor();
	await choosePassphrase(user);
	await see(user, "save", "#download");
	assert(await user.find("#saved").isHidden(), "the download can be skipped");
	const abandoned = await save();
	await user.press("#saved");
	await user.press("#start-again");
	await choosePassphrase(user);
	await user.find("#download").waitFor();
	await user.page.reload();
	const file = await save();
	await see(user, "saved", "#saved");
	await user.press("#saved");
	await user.find("#file").waitFor();
	await user.page.reload();
	await see(user, "check", "#file");
	await user.press("#open button");
	await user.find(message("no-file")).waitFor();
	await chooseFile(user, federation.file("list.csv", "id,title\n"));
	await user.find(message("bad-recovery")).waitFor();
	await chooseFile(user, abandoned);
	await user.find(message("other-key")).waitFor();
	await chooseFile(user, file, PASSPHRASE.toUpperCase());
	await see(user, "check-wrong", message("wrong-passphrase"));
	await chooseFile(user, file);
	await see(user, "waiting", "#waiting");
	return file;
}

/** @param {Scene} scene */
async function wholePath(scene) {
	const { federation, name, device, see } = scene;
	const { alpha, beta, gamma } = federation;
	const user = await device();
	const sent = [];
	user.page.on("request", (request) => sent.push(`${request.url()} ${request.postData()}`));
	let editor = await acceptInvitation(user, await invite(alpha, `${name}=${TITLE},country=MW`));
	const file = await createKeyClumsily(scene, user);
	assert.equal(path.basename(file), `${name}-recovery.json`);
	assert.equal(await user.text(".fingerprint"), fingerprintOf(file));
	assert((await alpha.fedcat("host")).includes(fingerprintOf(file)));
	await user.page.goto(`${editor}/sources`);
	await user.find("#waiting").waitFor();

	await admit(alpha, name);
	await user.page.goto(`${editor}/`);
	await see(user, "admitted", "#admitted button:enabled");
	await user.press("#admitted button");
	await user.find(HOME).waitFor();
	await waitForHost(federation, name, "alpha");
	const { key, title } = await gamma.member(name);
	assert.deepEqual([key, title], [keyOf(file), TITLE]);
	await user.follow("header [href$='/settings']");
	await user.follow("main a[href$='/key']");
	await see(user, "key", "[data-copy=current]");
	const signer = Buffer.from(await (await fetch(`${editor}/scripts/signer.js`)).arrayBuffer());
	assert.equal(await user.find("#signer-hash").textContent(), createHash("sha256").update(signer).digest("hex"));
	await user.press("#removal summary");
	await user.press("#forget");
	await see(user, "key-missing", "[data-copy=none]");

	editor = await acceptInvitation(user, await invite(beta, name));
	await see(user, "open", "#open");
	await waitFor(async () => (await beta.member(name)).details, "the log on the new host");
	await chooseFile(user, file);
	await user.find(HOME).waitFor();
	await waitForHost(federation, name, "beta");

	const second = await device();
	await steps.signIn(second, editor, name);
	await second.page.goto(`${editor}/key/open`);
	await chooseFile(second, file);
	await second.find(HOME).waitFor();

	await user.page.goto(`${editor}/key/new`);
	await see(user, "replace", "#create");
	const newFile = await createKey(user, federation);
	await see(user, "key-replacing", "[data-copy=current]");
	assert.notEqual(path.basename(newFile), path.basename(file));
	await user.press("#waiting summary");
	const command = await user.text("#command");
	assert((await beta.fedcat("host", "request", name)).includes(command));
	await user.page.goto(`${editor}/key/open`);
	await chooseFile(user, newFile);
	await user.find(message("next-key")).waitFor();
	await federation.amend(...command.split(" ").slice(3));
	await user.page.goto(`${editor}/key`);
	await user.find("[data-copy=current]").waitFor();
	assert.equal(await user.text("#fingerprint"), fingerprintOf(newFile));
	assert.equal(await user.count("#waiting"), 0);

	await second.page.goto(`${editor}/key`);
	await see(second, "key-replaced", "[data-copy=old]");
	await second.page.goto(`${editor}/key/open?next=/key`);
	await chooseFile(second, file);
	await second.find(message("other-key")).waitFor();
	await chooseFile(second, newFile);
	await second.find("[data-copy=current]").waitFor();

	const secrets = [PASSPHRASE, ...[file, newFile].map((one) => JSON.parse(fs.readFileSync(one, "utf8")).ciphertext)];
	const traffic = sent.map((text) => `${text} ${[...new URLSearchParams(text)].flat()}`).join();
	assert(traffic.includes("JOIN REQUEST") && !secrets.some((secret) => traffic.includes(secret)), "a secret left the browser");
}

/** Browsers that cannot hold a key say why, and ask for nothing. @param {Scene} scene */
async function unsuitableBrowsers({ federation, name, device, see }) {
	const first = await device({ javaScriptEnabled: false });
	const editor = await acceptInvitation(first, await invite(federation.alpha, `${name}=Fisheries,country=MW`));
	await see(first, "no-scripts", "noscript .alert");
	assert(await first.find("#create").isHidden());
	const faults = {
		insecure: () => Object.defineProperty(window, "isSecureContext", { value: false }),
		unsupported: () => { crypto.subtle.generateKey = () => Promise.reject(new DOMException("", "NotSupportedError")); },
		storage: () => { indexedDB.open = () => { throw new DOMException("", "InvalidStateError"); }; },
	};
	for (const [code, fault] of Object.entries(faults)) {
		const user = await device({ storageState: await first.page.context().storageState() });
		await user.page.addInitScript(fault);
		await user.page.goto(editor);
		await see(user, code, message(code));
		assert(await user.find("#create").isHidden());
	}
}

/** Drafts from before the admission are published as they were reviewed. @param {Scene} scene */
async function earlyDrafts({ federation, name, device, see }) {
	const { alpha } = federation;
	const user = await device();
	const editor = await acceptInvitation(user, await invite(alpha, `${name}=Lakes,country=MW`));
	const digest = () => user.find("#decision [name=digest]").first().inputValue();
	await createKey(user, federation);
	await user.follow("#prepare");
	await see(user, "applicant-home", "#awaits-admission");
	const table = federation.file("lakes.csv", "id,title,description\nchilwa,Lake Chilwa,Water levels\n");
	const drafts = [[await prepare(user, editor, table), await digest()]];
	await see(user, "applicant-review", "#awaits-admission");
	const second = federation.file("rivers.csv", "id,title,description\nshire,Shire River,Flow\n");
	drafts.push([await prepare(user, editor, second), await digest()]);
	await user.page.goto(`${editor}/listing/new`);
	await user.type("[name=id]", "malombe");
	await user.page.getByRole("textbox", { name: /^Title/ }).first().fill("Lake Malombe");
	await user.follow("button[value=review]");
	drafts.push([user.page.url(), await digest()]);

	await admit(alpha, name);
	await user.page.goto(editor);
	await user.press("#admitted button");
	await user.find(HOME).waitFor();
	for (const [url, reviewed] of drafts.reverse()) {
		await user.page.goto(url);
		assert.equal(await digest(), reviewed);
		await publish(user);
	}
	const ids = ["malombe"];
	for (const [source, id] of [["lakes", "chilwa"], ["rivers", "shire"]]) {
		await user.page.goto(`${editor}/sources/${source}`);
		ids.push(await user.page.locator("main code", { hasText: /^\w{4}-$/ }).first().textContent() + id);
	}
	for (const id of ids) assert((await alpha.json("show", `${name}/${id}`)).verified);
	await user.page.goto(`${editor}/sources`);
	await user.find("a[href$='/sources/lakes']").first().waitFor();
	assert.deepEqual((await alpha.json("source")).sources, []);
}

/** Two hosts invite the same name. @param {Scene} scene */
async function takenName({ federation, name, device, see }) {
	const { alpha, beta } = federation;
	const [winner, loser] = [await device(), await device()];
	await acceptInvitation(winner, await invite(alpha, `${name}=Forests,country=MW`));
	const file = await createKey(winner, federation);
	const editor = await acceptInvitation(loser, await invite(beta, `${name}=Fields,country=KE`));
	await choosePassphrase(loser);
	const ownFile = await loser.download("#download", federation.work);

	// The tab is closed before the check, so a new one has only the saved file.
	const later = new User(await loser.page.context().newPage());
	await later.page.goto(editor);
	await later.press("#have-file");
	await chooseFile(later, federation.file("other.json", fs.readFileSync(file, "utf8").replace(`"${name}"`, '"another"')));
	await later.find(message("wrong-member")).waitFor();
	await chooseFile(later, ownFile);
	await later.find("#waiting").waitFor();

	await admit(alpha, name);
	await loser.page.goto(editor);
	await see(loser, "taken", "#taken");
	await assert.rejects(beta.fedcat("host", "request", name), /no request/);

	// If the host has not caught up, the key is still kept, and the page says what is missing.
	await loser.follow("#taken a");
	await loser.page.route("**/signing/state*", (route) => route.fulfill({ status: 409, json: { code: "behind" } }));
	await chooseFile(loser, file);
	await see(loser, "unannounced", "#unannounced");
	await loser.follow("#ready button");
	await loser.find(HOME).waitFor();
}

/** @type {Record<string, {run: (scene: Scene) => Promise<void>, kind: typeof User, options: object, audits: string[]}>} */
const PASSES = {
	"desktop": { run: wholePath, kind: KeyboardUser, options: {}, audits: ["structure", "light", "dark"] },
	"arabic-phone": { run: wholePath, kind: User, options: { locale: "ar", viewport: { width: 360, height: 700 } }, audits: [] },
	"unsuitable": { run: unsuitableBrowsers, kind: User, options: { viewport: { width: 360, height: 700 } }, audits: [] },
	"early": { run: earlyDrafts, kind: User, options: { viewport: { width: 360, height: 700 } }, audits: ["structure"] },
	"taken": { run: takenName, kind: User, options: { viewport: { width: 360, height: 700 } }, audits: ["structure"] },
};

/**
 * @param {import("playwright-core").Browser} browser
 * @param {Federation} federation
 * @param {string} name
 * @returns {Promise<string[]>} the defects
 */
async function runPass(browser, federation, name) {
	const { run, kind, options, audits } = PASSES[name];
	const inspector = new Inspector(name, options.locale ?? "en-GB", audits);
	/** @type {User[]} */
	const users = [];
	try {
		await run({
			federation, name,
			async device(more) {
				const user = await kind.open(browser, { ...options, ...more });
				user.page.on("pageerror", (error) => inspector.defects.add(String(error)));
				user.page.on("console", (line) => { // includes violations of the Content-Security-Policy
					if (line.type() === "error" && !/status of 4\d\d/.test(line.text())) inspector.defects.add(line.text());
				});
				users.push(user);
				return user;
			},
			async see(user, screen, selector) {
				await user.find(selector).waitFor();
				await inspector.inspect(user.page, screen);
			},
		});
	} catch (error) {
		inspector.defects.add(error.stack);
		for (const user of users)
			console.log(`${user.page.url()} shows: ${(await user.text("body").catch(String)).replace(/\s+/g, " ")}`);
	}
	for (const user of users) await user.page.context().close();
	console.log(`${inspector.defects.size > 0 ? "FAILED" : "ok"}: ${name}: ${inspector.screens.size} screens`);
	return [...inspector.defects].map((defect) => `${name}: ${defect}`);
}

(async () => {
	const [build, ...names] = process.argv.slice(2);
	const federation = new Federation(build);
	const browser = await launch();
	const defects = [];
	try {
		await federation.start();
		for (const name of names.length > 0 ? names : Object.keys(PASSES)) defects.push(...await runPass(browser, federation, name));
	} catch (error) {
		defects.push(error.stack);
	}
	await browser.close();
	defects.push(...await federation.stop());
	for (const defect of defects) console.log(`FAILED: ${defect}`);
	process.exitCode = defects.length === 0 ? 0 : 1;
})();
