/*
 * A hosted member publishes in the browser, despite faults.  Usage: signing.js BUILD-DIR [WORD...]
 * The steps share one member.  After each, no draft may be left publishing and no node may have seen a fork.
 */
"use strict";
const assert = require("assert/strict");
const { once } = require("events");
const fs = require("fs");
const http = require("http");
const path = require("path");
const { waitFor } = require("../editor/site");
const { User } = require("../editor/user");
const { PUBLISH, RESULT, prepare, publish } = require("./drafts");
const { Scene, refusal, run } = require("./scene");
const { HOME, acceptInvitation, admit, chooseFile, createKey, invite, join, signIn } = require("./steps");

const BATCH = "**/signing/batch";
const STATE = "**/signing/state*";
const UNDO = "form[action*='/history/undo'] button";
const LOOSEN = ".answers button[value^='take '][aria-pressed=false]";
const BATCHES_MAX = 60;

class Faults extends Scene {
	async start() {
		await this.federation.start();
		this.dir = path.join(this.federation.alpha.dir, "editor/hosted/ngo");
		this.user = await this.open();
		Object.assign(this, await join(this.user, this.federation.alpha));
	}

	/** @returns {Promise<User>} another browser, signed in but without the key */
	async device() {
		return this.open({ viewport: { width: 360, height: 700 }, storageState: await this.user.page.context().storageState() });
	}

	/** @returns {Promise<User>} another browser with the key */
	async deviceWithKey() {
		const user = await this.device();
		await user.page.goto(`${this.editor}/key/open`);
		await chooseFile(user, this.file);
		await user.find(HOME).waitFor();
		return user;
	}

	/** @returns {Promise<User>} a tab of a second browser with the key, which the steps share */
	async phone() {
		this.second ??= (await this.deviceWithKey()).page.context();
		return new User(await this.second.newPage());
	}

	/** @returns {Promise<User>} another tab of the first browser */
	async tab() {
		return new User(await this.user.page.context().newPage());
	}

	/** @param {User} user @returns {Promise<string>} the form token of the session */
	async token(user) {
		return (await (await user.page.request.get(`${this.editor}/upload`)).text()).match(/"_token" value="(\w+)"/)[1];
	}

	/**
	 * Open the review of a table.  To save time, the upload pages are not displayed.
	 * @param {User} user
	 * @param {string[]} ids
	 * @param {string} title
	 * @returns {Promise<string>} the draft's URL
	 */
	async prepare(user, ids, title = "Water at") {
		const { request } = user.page;
		const buffer = Buffer.from(`Identifier,Title\n${ids.map((id) => `${id},${title} ${id}\n`).join("")}`);
		let reply = await request.post(`${this.editor}/upload`, {
			headers: { Origin: new URL(this.editor).origin },
			multipart: { _token: await this.token(user), file: { name: "wells.csv", mimeType: "text/csv", buffer } },
			failOnStatusCode: true,
		});
		const settle = async () => {
			while (reply.url().includes("/reading")) reply = await request.get(reply.url()); // the editor delays each reply
		};
		await settle();
		if (reply.url().endsWith("step=rows")) {
			reply = await request.post(reply.url().replace(/\?.*/, ""), {
				headers: { Origin: new URL(this.editor).origin },
				form: { _token: await this.token(user), rows: "dataset" },
				failOnStatusCode: true,
			});
			await settle();
		}
		const draft = reply.url().replace(/\/columns.*/, "");
		await user.page.goto(draft);
		return draft;
	}

	/** @returns {Promise<any>} the host's state of the log */
	async state() {
		return (await this.user.page.request.get(`${this.editor}/signing/state`)).json();
	}

	/** @param {string} draft its URL @returns {string} */
	metaPath(draft) {
		return path.join(this.dir, "drafts", path.basename(draft), "draft.json");
	}

	/** @param {string} draft its URL @returns {string[]} the actions from its approval on, each with its ids */
	audit(draft) {
		const events = fs.readFileSync(path.join(this.dir, "audit.jsonl"), "utf8").trim().split("\n").map((line) => JSON.parse(line));
		return events.filter((event) => event.draft === path.basename(draft) && !["upload", "edit"].includes(event.action))
			.map(({ action, ids = [] }) => [action, ...ids].join(" "));
	}

	/** Use the signer directly. @param {any[]} changes @param {number} count of batches */
	async sign(changes, count = 1) {
		const { federation, member } = await this.state();
		await this.user.page.goto(`${this.editor}/key`);
		const token = await this.token(this.user);
		await this.user.page.evaluate(async ({ editor, identity, changes, count }) => {
			const signer = (await import(`${editor}/scripts/session.js`)).openSigner(identity);
			for (let i = 0; i < count; i++) await signer.publish(changes, "", { always: true });
		}, { editor: this.editor, identity: { federation, member, token }, changes, count });
	}

	/** Require that the log has grown by so many entries, on all nodes. @param {{size: number}} before @param {number} added */
	async expectGrowth(before, added) {
		const { size, root } = await this.state();
		assert.equal(size - before.size, added);
		for (const { name, url } of this.federation.members)
			await waitFor(async () => (await (await fetch(`${url}/log/ngo/checkpoint`)).text())
				.includes(`\n${size}\n${Buffer.from(root, "hex").toString("base64")}\n`), `the checkpoint on ${name}`);
	}
}

/**
 * Hold back the next batch of a tab.
 * @param {User} user
 * @param {number} passed batches that are let through first
 * @returns {Promise<{held: Promise<import("playwright-core").Route>}>}
 */
async function hold(user, passed = 0) {
	let resolve;
	const held = new Promise((found) => { resolve = found; });
	await user.page.route(BATCH, (route) => passed-- === 0 ? resolve(route) : route.continue());
	return { held };
}

/** Approve a draft on a device that does not start to sign. @param {Faults} scene @param {string} id @returns {Promise<string>} */
async function approveAndLeave(scene, id) {
	const phone = await scene.device();
	const draft = await scene.prepare(phone, [id]);
	await phone.page.route("**/scripts/publish.js", (route) => route.fulfill({ contentType: "text/javascript", body: "export default () => {};" }));
	await phone.press(PUBLISH);
	await phone.find("#signing").waitFor({ state: "attached" });
	return draft;
}

/** @type {Record<string, (scene: Faults, before: any) => Promise<void>>} */
const steps = {
	async "a draft is signed and audited"(scene, before) {
		const { user, federation: { beta } } = scene;
		const draft = await scene.prepare(user, ["zomba", "dedza"]);
		const { held } = await hold(user);
		await user.press(PUBLISH);
		const route = await held;
		await scene.see(user, "progress", "[data-step=signing]");
		const reaches = (/** @type {string} */ url) =>
			user.page.evaluate((target) => fetch(target).then(() => true, () => false), url);
		assert.deepEqual([await reaches(`${beta.url}/log/ngo/checkpoint`), await reaches(`${beta.url}/log/beta/checkpoint`)], [true, false]);
		await route.continue();
		await scene.see(user, "result", RESULT);
		assert.match(await user.text("#nodes"), /the host and 2 other members\.$/);
		assert.match(await user.text("#spread"), /connected node/);
		assert.deepEqual(scene.audit(draft), ["approve", "publish zomba dedza"]);
		await scene.expectGrowth(before, 3);
	},

	async "bases and holds are stored with the batch, or without one"(scene) {
		const { user } = scene;
		const untick = async (/** @type {string} */ id) => {
			await user.follow(`button[value^='out new '][value$=' ${id}']`);
			await user.find(`.row-new button[value^='in '][value$=' ${id}']`).waitFor();
		};
		await scene.prepare(user, ["zomba", "dedza", "salima"], "Wells at");
		await untick("salima");
		await publish(user);
		await scene.prepare(user, ["zomba", "dedza", "salima"], "Wells at");
		assert.match(await user.text("#decision"), /nothing to publish/);
		const before = await scene.state();
		await scene.prepare(user, ["zomba", "dedza", "mwanza"], "Wells at");
		await untick("mwanza");
		await publish(user);
		await scene.prepare(user, ["zomba", "dedza", "salima", "mwanza"], "Wells at");
		assert.match(await user.text("#decision"), /nothing to publish/);
		await scene.expectGrowth(before, 0);
	},

	async "missing listings are withdrawn, and older versions erased"(scene) {
		const { user } = scene;
		await scene.prepare(user, ["zomba", "dedza"], "Secret of");
		await publish(user);
		const before = await scene.state();
		const draft = await scene.prepare(user, ["zomba"]);
		await user.follow("button[value^='take missing']");
		await user.follow(PUBLISH);
		await user.find("#number[aria-invalid=true]").waitFor();
		await user.type("#number", "1");
		await user.find("#publish-form").evaluate((form) => // a field of the form of 0.4.0
			form.append(Object.assign(document.createElement("input"), { type: "hidden", name: "erase_older", value: "yes" })));
		await publish(user);
		assert.deepEqual(scene.audit(draft), ["approve-erase-older", "publish zomba", "withdraw dedza", "erase-older zomba"]);
		await scene.expectGrowth(before, 4);

		await user.page.goto(`${scene.editor}/listing/erase?id=dedza`);
		await user.press("[name=confirm]");
		await user.submit("[name=confirm]");
		if (await user.count("#number") > 0) await user.type("#number", "1");
		await publish(user);
		assert.deepEqual(scene.audit(user.page.url().replace(/\?.*/, "")), ["approve", "erase dedza"]);
		await scene.expectGrowth(before, 6);
	},

	async "a publication is undone"(scene, before) {
		const { user, editor, federation: { alpha } } = scene;
		const title = async () => (await (await fetch(`${alpha.url}/api/v1/listings/ngo/undone`)).json()).listing.title.und;
		for (const words of ["Right", "Wrong"]) {
			await scene.prepare(user, ["undone"], words);
			await publish(user);
		}
		assert.equal(await title(), "Wrong undone");
		await user.follow("main a[href$='/history']");
		await scene.see(user, "history", UNDO);
		assert.equal(user.page.url(), `${editor}/history`);
		assert.match(await user.text(".event"), /by ngo/);
		await user.follow(UNDO);
		await scene.see(user, "undo", PUBLISH);
		await publish(user);
		assert.equal(await title(), "Right undone");
		await user.follow("main a[href$='/history']");
		assert.match(await user.text(".event"), /undo by ngo/);
		assert.equal(await user.text(".event .badge"), "Undone");
		await scene.expectGrowth(before, 6);
	},

	async "only the host can be asked"(scene, before) {
		const tab = await scene.tab();
		await tab.page.route("**/log/ngo/checkpoint*", (route) => route.abort());
		await scene.prepare(tab, ["alone"]);
		await publish(tab);
		await scene.see(tab, "result-alone", RESULT);
		assert.match(await tab.text("#nodes"), /^Only the host could be asked.* answered\.$/);
		await scene.expectGrowth(before, 2);
	},

	async "a tab is closed before its batch is sent"(scene, before) {
		const tab = await scene.tab();
		const draft = await scene.prepare(tab, ["closed"]);
		const { held } = await hold(tab);
		await tab.press(PUBLISH);
		await held;
		await tab.page.close();
		await scene.user.page.goto(draft);
		await scene.user.find(RESULT).waitFor();
		assert.deepEqual(scene.audit(draft), ["approve", "publish closed"]);
		await scene.expectGrowth(before, 2);
	},

	async "the batch of a stopped draft is sent only after a warning"(scene, before) {
		const tab = await scene.tab();
		await scene.prepare(tab, ["stopped"]);
		const { held } = await hold(tab);
		await tab.press(PUBLISH);
		await held;
		await tab.follow("#signing-stop");
		await tab.page.close();
		await scene.prepare(scene.user, ["following"]);
		await scene.user.press(PUBLISH);
		await scene.see(scene.user, "unsent-batch", refusal("unsent-batch"));
		await scene.expectGrowth(before, 0);
		await scene.user.press("#signing-start");
		await scene.user.find(RESULT).waitFor();
		await scene.expectGrowth(before, 4);
	},

	async "a reply is lost"(scene, before) {
		const tab = await scene.tab();
		const draft = await scene.prepare(tab, ["lost"]);
		await tab.page.route(BATCH, async (route) => { await route.fetch(); await route.abort(); });
		await publish(tab);
		assert.match(await tab.text("#spread"), /connected/);
		assert.deepEqual(scene.audit(draft), ["approve", "publish lost"]);
		await scene.expectGrowth(before, 2);
	},

	async "two tabs sign the same draft"(scene, before) {
		const [first, second] = [await scene.tab(), await scene.tab()];
		const draft = await scene.prepare(first, ["twice"]);
		const { held } = await hold(first);
		await first.press(PUBLISH);
		const route = await held;
		await second.page.goto(draft);
		await scene.see(second, "waiting", "[data-step=waiting]");
		await route.continue();
		for (const tab of [first, second]) await tab.find(RESULT).waitFor();
		assert.deepEqual(scene.audit(draft), ["approve", "publish twice"]);
		await scene.expectGrowth(before, 2);
	},

	async "a second device lacks the key, then overtakes the first"(scene, before) {
		const [tab, phone] = [await scene.tab(), await scene.device()];
		const draft = await scene.prepare(tab, ["slow"]);
		const { held } = await hold(tab);
		await tab.press(PUBLISH);
		const route = await held;
		await scene.prepare(phone, ["fast"]);
		await phone.press(PUBLISH);
		await scene.see(phone, "no-key", refusal("no-key"));
		await phone.follow("a[data-codes~=no-key]");
		await chooseFile(phone, scene.file);
		await scene.see(phone, "released", ".alert");
		await publish(phone);
		scene.second = phone.page.context();
		await route.continue();
		await tab.find(RESULT).waitFor();
		assert.deepEqual(scene.audit(draft), ["approve", "publish slow"]);
		await scene.expectGrowth(before, 4);
	},

	async "a listing changes while its draft is being signed"(scene, before) {
		const [tab, phone] = [await scene.tab(), await scene.phone()];
		await scene.prepare(tab, ["raced"], "First");
		const { held } = await hold(tab);
		await tab.press(PUBLISH);
		const route = await held;
		await scene.prepare(phone, ["raced"], "Second");
		await publish(phone);
		await route.continue();
		await tab.find("#decision").waitFor();
		assert.match(await tab.text(), /changed after this draft was prepared/);
		await scene.expectGrowth(before, 2);
	},

	async "the host shows an old state"(scene, before) {
		await scene.prepare(scene.user, ["newer"]);
		await publish(scene.user);
		await scene.expectGrowth(before, 2);
		const phone = await scene.deviceWithKey(); // has signed nothing, so only other nodes can warn it
		for (const [user, id] of [[await scene.tab(), "behind"], [phone, "behind-too"]]) {
			const { size } = await scene.state();
			await scene.prepare(user, [id]);
			await user.page.route(STATE, (route) => route.fulfill({ json: before }));
			await user.press(PUBLISH);
			await scene.see(user, "host-behind", refusal("host-behind"));
			await scene.expectGrowth({ size }, 0);
			await user.page.unroute(STATE);
			await user.press("#signing-retry");
			await user.find(RESULT).waitFor();
			await scene.expectGrowth({ size }, 2);
		}
	},

	async "the session ends"(scene, before) {
		const phone = await scene.phone();
		const draft = await scene.prepare(phone, ["late"]);
		const { held } = await hold(phone);
		await phone.press(PUBLISH);
		const route = await held;
		await phone.page.context().clearCookies();
		await route.abort();
		await scene.see(phone, "signed-out", refusal("signed-out"));
		await phone.follow("#signing-retry");
		await signIn(phone, scene.editor);
		await phone.page.goto(draft);
		await phone.find(RESULT).waitFor();
		await scene.expectGrowth(before, 2);
	},

	async "an abandoned draft is released"(scene, before) {
		const draft = await approveAndLeave(scene, "abandoned");
		const meta = JSON.parse(fs.readFileSync(scene.metaPath(draft), "utf8"));
		fs.writeFileSync(scene.metaPath(draft), JSON.stringify({ ...meta, changed_s: meta.changed_s - 16 * 60 }));
		await scene.user.page.goto(`${scene.editor}/`);
		assert.deepEqual(scene.audit(draft), ["approve", "publish-failed"]);
		await scene.user.page.goto(draft);
		await scene.see(scene.user, "abandoned", ".alert");
		await publish(scene.user);
		await scene.expectGrowth(before, 2);
	},

	async "a colleague continues only when asked"(scene, before) {
		const [draft, colleague] = [await approveAndLeave(scene, "shared"), await scene.open()];
		const link = await scene.federation.alpha.fedcat("editor", "invite", "baraka", "--role", "approver", "--member", "ngo");
		await acceptInvitation(colleague, link.trim());
		await colleague.page.goto(`${scene.editor}/key/open`);
		await chooseFile(colleague, scene.file);
		await colleague.find(HOME).waitFor();
		await colleague.page.goto(draft);
		await scene.see(colleague, "colleague", "#signing-start");
		await scene.expectGrowth(before, 0);
		await colleague.press("#signing-start");
		await colleague.find(RESULT).waitFor();
		assert.match(await colleague.text(), /Published by baraka/);
		await scene.expectGrowth(before, 2);
	},

	async "the details keep unknown keys, and the listings are confirmed"(scene) {
		const { user, federation: { gamma } } = scene;
		const unknown = Buffer.from("a57a6f6e6573c4020102", "hex"); // "zones": two bytes
		const body = Buffer.concat([Buffer.from([0x81]), unknown]).toString("base64");
		await scene.sign([{ type: "details", prev: (await scene.state()).details.index, body }]);
		const before = await scene.state();
		await user.page.goto(`${scene.editor}/member`);
		await user.type("#contact", "data@example.org");
		await user.select("#interval", "30");
		await user.select("#place", "TZ");
		await user.type("#city", "Arusha");
		await user.press("form:has(#contact) .primary");
		await scene.see(user, "details", "#nodes:has-text('the update')");
		assert(Buffer.from((await scene.state()).details.entry, "base64").includes(unknown));
		await scene.expectGrowth(before, 2);
		const { contact, interval, host, place, city } = (await gamma.member("ngo")).details;
		assert.deepEqual([contact, interval, host, place, city], ["data@example.org", 30, "alpha", "TZ", "Arusha"]);

		await user.page.goto(`${scene.editor}/`);
		await scene.see(user, "home", "#update");
		const days = (Date.parse(await user.find("#update time").getAttribute("datetime")) - Date.now()) / 86400e3;
		assert(days > 29 && days < 36, `due in ${days} days`);
		await user.press("#update button");
		await scene.see(user, "confirmed", "#nodes");
		await scene.expectGrowth(before, 3);
	},

	async "the editor is killed between two batches"(scene, before) {
		const [tab, { alpha }] = [await scene.tab(), scene.federation];
		const ids = Array.from({ length: 1001 }, (_, i) => `well-${i}`);
		const draft = await scene.prepare(tab, ids);
		const { held } = await hold(tab, 1);
		await tab.press(PUBLISH);
		const route = await held;
		const editor = alpha.servers.pop();
		editor.kill("SIGKILL");
		await once(editor, "exit");
		await route.continue();
		await scene.see(tab, "unreachable", refusal("unreachable"));
		assert(await tab.find("#signing-pending").isVisible());
		await alpha.serve("editor/address", "fedcat", "editor", "serve", `--listen=${new URL(draft).host}`);
		await tab.press("#signing-retry");
		await tab.find(RESULT).waitFor();
		assert.deepEqual(scene.audit(draft).slice(1).flatMap((event) => event.split(" ").slice(1)), ids);
		await scene.expectGrowth(before, 1003);
	},

	async "a stolen key is replaced, and its entries are revoked"(scene) {
		const { user, federation, editor } = scene;
		await scene.sign([]);
		const before = await scene.state();
		const thief = await scene.phone();
		await scene.prepare(thief, ["forged"]);
		await publish(thief);
		await scene.expectGrowth(before, 2);

		await user.page.goto(`${editor}/key/new`);
		scene.file = await createKey(user, federation);
		await user.press("#waiting summary");
		await scene.see(user, "replacing", "#last-entry");
		const command = `${await user.text("#command")} ${await user.text("#last-entry code")}`;
		await federation.amend(...command.split(" ").slice(3));
		await waitFor(async () => (await scene.state()).size === before.size, "the cut-off on the host");

		await scene.prepare(thief, ["forged-again"]);
		await thief.press(PUBLISH);
		await scene.see(thief, "wrong-key", refusal("wrong-key"));
		await thief.follow("#signing-stop");
		await scene.prepare(user, ["rotated"]);
		await publish(user);
		await scene.expectGrowth(before, 2);
		await federation.gamma.fedcat("show", "ngo/rotated");
		await assert.rejects(federation.gamma.fedcat("show", "ngo/forged"));
	},

	async "the daily limit is reached"(scene, { batches_today: used }) {
		const { user } = scene;
		await scene.sign([], BATCHES_MAX - used);
		const before = await scene.state();
		const draft = await scene.prepare(user, ["tomorrow"]);
		if ((await scene.state()).batches_today < BATCHES_MAX) return; // a new day has begun
		await user.press(PUBLISH);
		await scene.see(user, "limit", refusal("too-many-batches"));
		assert(await user.find("#signing-pending").isHidden());
		await user.follow("#signing-stop");
		await scene.see(user, "stopped", PUBLISH);
		assert.deepEqual(scene.audit(draft), ["approve", "publish-failed"]);
		await scene.expectGrowth(before, 0);
	},

	async "a first batch keeps its source, and a restriction stays until it is confirmed"(scene) {
		const { alpha } = scene.federation;
		const user = await scene.open();
		const editor = await acceptInvitation(user, await invite(alpha, "farm=Farm Union,country=MW"));
		await createKey(user, scene.federation);
		await admit(alpha, "farm");
		const file = path.join(alpha.dir, "../farms.csv");
		const write = (/** @type {string} */ cells) => fs.writeFileSync(file, `ID,Title,Version,Access rights\n1,Farms,${cells}\n`);
		const update = async () => {
			await user.page.goto(`${editor}/upload?source=farms`);
			await user.upload(file);
			await user.find("button[value=review], #decision").waitFor();
			await user.page.goto(user.page.url().replace(/\/columns.*/, ""));
			await scene.see(user, "kept-restriction", LOOSEN);
		};
		const stored = async () => (await (await fetch(`${alpha.url}/api/v1/listings/farm/1`)).json()).listing;
		write("1,restricted");
		await prepare(user, editor, file);
		await publish(user); // with the member's details
		write("2,");
		await update();
		await publish(user);
		assert.deepEqual([(await stored()).version, (await stored()).accessRights], ["2", "restricted"]);
		await user.page.goto(`${editor}/`);
		await user.press("#admitted button");
		await scene.see(user, "waiting-rows", ".task-decision");
		await update();
		await user.follow(LOOSEN);
		await publish(user);
		assert.equal((await stored()).accessRights, undefined);
	},

	async "the browser signs the translation of an untagged title"(scene) {
		const { alpha, gamma } = scene.federation;
		const user = await scene.open();
		const editor = await acceptInvitation(user, await invite(alpha, "roads=Road Union,country=CN"));
		await createKey(user, scene.federation);
		await admit(alpha, "roads");
		const file = path.join(alpha.dir, "../roads.csv");
		fs.writeFileSync(file, "ID,Title\n1,道路事故\n");
		await prepare(user, editor, file);
		await publish(user);
		const service = http.createServer((request, response) => response.end(JSON.stringify(
			request.method === "GET" ? [] : { translatedText: "Road accidents" })));
		await once(service.listen(0, "127.0.0.1").unref(), "listening");
		await alpha.fedcat("translate", "--hosted", "--to", "en", "--rate", "60000",
			"--translator", `http://127.0.0.1:${service.address().port}`);
		service.close();
		await waitFor(async () => !fs.existsSync(path.join(alpha.dir, "spool/run.roads.")), "the draft");
		await user.page.goto(`${editor}/drafts`);
		await user.follow(".draft-waiting a.title");
		await publish(user);
		await waitFor(async () => /Road accidents[^]*Machine translation/.test(
			await (await fetch(`${gamma.url}/listing/roads/1?lang=en`)).text()), "the translation on another node");
	},
};

/** @param {Faults} scene @param {string} name */
async function runStep(scene, name) {
	await scene.step(name, async () => {
		await steps[name](scene, await scene.state());
		for (const id of fs.readdirSync(path.join(scene.dir, "drafts")).filter((entry) => !entry.startsWith(".")))
			assert.notEqual(JSON.parse(fs.readFileSync(scene.metaPath(id), "utf8")).state, "publishing");
		await scene.federation.expectNoFork();
	});
	await scene.user.page.unrouteAll();
	for (const page of scene.pages()) if (page !== scene.user.page) await page.close();
}

run(Faults, "signing", async (scene) => {
	const words = process.argv.slice(3);
	await scene.start();
	for (const name of Object.keys(steps))
		if (words.length === 0 || words.some((word) => name.includes(word))) await runStep(scene, name);
});
