/* A member with a browser key publishes again after its host is restored.  Usage: restoring.js BUILD-DIR */
"use strict";
const assert = require("assert/strict");
const { waitFor } = require("../editor/site");
const { PUBLISH, prepare, publish } = require("./drafts");
const { announcement, backUp, restore, spread } = require("./losing");
const { Scene, refusal, run } = require("./scene");
const { HOME, chooseFile, join, signIn } = require("./steps");

/** @typedef {import("../editor/user").User} User */

class Restores extends Scene {
	/** @type {Map<string, string>} the member and id of each published dataset */
	paths = new Map();

	async start() {
		await this.federation.start();
		this.user = await this.open();
		Object.assign(this, await join(this.user, this.federation.alpha));
	}

	/** Open the review of one dataset. @param {string} id @param {User} user */
	prepare(id, user = this.user) {
		return prepare(user, this.editor, this.federation.file(`${id}.csv`, `Identifier,Title\n${id},Wells of ${id}\n`));
	}

	/** @param {string} id @param {User} user */
	async publish(id, user = this.user) {
		await this.prepare(id, user);
		await publish(user);
		this.paths.set(id, (await user.find("#public-page").getAttribute("href")).replace(/.*\/listing\//, ""));
	}

	/** The browser's key belongs to the editor's origin, so the port must stay. @param {Buffer} [announced] */
	async restore(announced) {
		await restore(this.federation, announced);
		await this.federation.alpha.serve("editor/address", "fedcat", "editor", "serve", `--listen=${new URL(this.editor).host}`);
		await this.user.page.context().clearCookies();
		await signIn(this.user, this.editor);
	}

	/** @param {string} id @param {User} user */
	async erase(id, { page } = this.user) {
		const html = await (await page.request.get(`${this.editor}/upload`)).text();
		const { versions } = await (await fetch(`${this.federation.alpha.url}/api/v1/listings/${this.paths.get(id)}/history`)).json();
		const change = { type: "withdraw", id: decodeURIComponent(this.paths.get(id).slice("ngo/".length)), prev: versions[0].entry, erase: true };
		await page.goto(`${this.editor}/key`);
		await page.evaluate(async ({ editor, token, change }) => {
			const { federation, member } = await (await fetch(`${editor}/signing/state`)).json();
			await (await import(`${editor}/scripts/session.js`)).openSigner({ federation, member, token }).publish([change]);
		}, { editor: this.editor, token: html.match(/"_token" value="(\w+)"/)[1], change });
	}

	/** @returns {Promise<string>} everything that the signer has stored, with bytes as text */
	stored() {
		return this.user.page.evaluate(() => new Promise((resolve) => {
			indexedDB.open("fedcat-signer").onsuccess = ({ target: { result: database } }) => {
				database.transaction("members").objectStore("members").getAll().onsuccess = ({ target: { result } }) => {
					database.close();
					resolve(JSON.stringify(result, (_, value) => (value instanceof Uint8Array ? new TextDecoder().decode(value) : value)));
				};
			};
		}));
	}

	/** @param {string[]} ids @param {boolean} areListed on all nodes */
	async expect(ids, areListed = true) {
		await spread(this.federation);
		await this.federation.expectNoFork();
		for (const { name, url } of this.federation.members)
			for (const id of ids) assert.equal((await fetch(`${url}/api/v1/listings/${this.paths.get(id)}`)).ok, areListed, `${id} on ${name}`);
	}
}

/** @type {Record<string, (scene: Restores) => Promise<void>>} */
const steps = {
	async "other nodes have the batch"(scene) {
		await backUp(scene.federation, false);
		await scene.publish("zomba");
		await spread(scene.federation);
		await scene.restore();
		await scene.publish("dedza");
		await scene.expect(["zomba", "dedza"]);
	},

	async "a batch was only announced, and another browser lacks it"(scene) {
		const phone = (scene.phone = await scene.open());
		await signIn(phone, scene.editor);
		await phone.page.goto(`${scene.editor}/key/open`);
		await chooseFile(phone, scene.file);
		await phone.find(HOME).waitFor();
		await backUp(scene.federation);
		await scene.publish("mzuzu");
		await scene.restore(await announcement(scene.federation));

		await phone.page.context().clearCookies();
		await signIn(phone, scene.editor);
		await scene.prepare("salima", phone);
		await phone.press(PUBLISH);
		await scene.see(phone, "lost-batch", refusal("behind"));
		assert.match(await phone.text(), /publish from the browser that signed them/);
		await phone.follow("#signing-stop");
		await scene.publish("karonga");
		await scene.expect(["mzuzu", "karonga"]);
	},

	async "an erasure, and two restores"(scene) {
		await backUp(scene.federation);
		await scene.publish("private");
		await scene.publish("public");
		assert.match(await scene.stored(), /Wells of private/);
		await scene.erase("private");
		assert.doesNotMatch(await scene.stored(), /Wells of private/);
		await scene.restore(await announcement(scene.federation));
		await Promise.all([scene.federation.beta.stop(), scene.federation.gamma.stop()]);
		await scene.publish("balaka");
		await scene.restore(await announcement(scene.federation));
		await scene.publish("neno");
		await scene.expect(["public", "balaka", "neno"]);
		await scene.expect(["private"], false);
	},

	async "another browser erases a dataset"(scene) {
		await scene.phone.page.context().clearCookies();
		await signIn(scene.phone, scene.editor);
		await scene.erase("neno", scene.phone);
		assert.match(await scene.stored(), /Wells of neno/);
		await scene.user.page.goto(`${scene.editor}/`);
		await waitFor(async () => !(await scene.stored()).includes("Wells of neno"), "the removal of the text");
	},

	async "no other node has heard of a batch"(scene) {
		await backUp(scene.federation);
		await scene.publish("likoma");
		await scene.restore();
		await scene.publish("mwanza");
		await scene.expect(["likoma", "mwanza"]);
	},

	async "another browser publishes before a lost batch is resent"(scene) {
		const { phone, user } = scene;
		await backUp(scene.federation);
		await scene.publish("chitipa");
		await scene.restore();
		await phone.page.context().clearCookies();
		await signIn(phone, scene.editor);
		await scene.publish("rumphi", phone);
		await scene.prepare("ntcheu");
		await user.press(PUBLISH);
		await scene.see(user, "diverged", refusal("diverged"));
		assert.match(await user.text(), /remove the key from this browser.*including erasures/s);
		await scene.expect(["rumphi"]);
	},
};

run(Restores, "restoring", async (scene) => {
	await scene.start();
	for (const [name, step] of Object.entries(steps)) if (!(await scene.step(name, () => step(scene)))) break;
});
