/* The signer sends real nodes the batches that their host has lost. Usage: resend.mjs BUILD-DIRECTORY */
import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import site from "../../browser/editor/site.js";
import fixture from "../../browser/hosted/federation.js";
import losing from "../../browser/hosted/losing.js";
import { Device, Host } from "./host.mjs";
import { admit, answer } from "./hosted.mjs";

const federation = new fixture.Federation(process.argv[2]);
const { alpha, gamma } = federation;
const { announcement, backUp, restore, spread } = losing;

async function run() {
	await federation.start();
	const { identity, key } = await admit(federation);
	const copy = new Host(key.publicKey);
	let [losesReply, resent] = [false, 0];
	const [first, second] = [new Device(), new Device()].map((device) => device.tab(identity, async (url, options) => {
		if (!url.startsWith("/hosted/")) return fetch(url, options);
		const response = await answer(alpha, url, options.body);
		if (url.includes("resend")) resent += Number(response.ok);
		else if (options.body && response.ok) copy.submit(options.body);
		if (options.body && losesReply) throw new TypeError("offline");
		return response;
	}));
	for (const device of [first, second]) await device.keep(key);
	const erase = (/** @type {string} */ id) => first.publish([{ type: "withdraw", id, prev: copy.prev(id), erase: true }]);
	/** Publishes one more listing, after this many bundles were resent. @param {number} bundles */
	const continues = async (bundles) => {
		await first.publish([copy.put(`next-${copy.entries.length}`)]);
		await spread(federation);
		const { entries, live } = await gamma.member("ngo");
		assert.deepEqual([resent, entries, live], [bundles, copy.entries.length, [...copy.view.values()].filter(({ kind }) => kind === 1).length]);
		resent = 0;
	};
	await continues(0);

	console.log("the erasure was not announced");
	await backUp(federation);
	await first.publish([copy.put("a"), copy.put("b")]);
	const early = await announcement(federation);
	await erase("a");
	await restore(federation, early);
	await continues(1);

	console.log("the response to an announced erasure was lost");
	await backUp(federation);
	await first.publish([copy.put("c")]);
	losesReply = true;
	await assert.rejects(erase("c"), { code: "unreachable" });
	losesReply = false;
	await restore(federation, await announcement(federation));
	await continues(1);

	console.log("two browsers have one batch each");
	await backUp(federation);
	await first.publish([copy.put("d")]);
	await second.publish([copy.put("d", "Maize")]);
	await restore(federation, await announcement(federation));
	await assert.rejects(second.publish([]), { code: "behind" });
	await site.waitFor(() => first.resend(), "the first browser's batch");
	await assert.rejects(first.publish([]), { code: "behind" });
	await second.publish([]);
	await continues(2);

	console.log("the batches need two bundles");
	await backUp(federation);
	const description = Object.fromEntries(["de", "en", "es", "fr"].map((language) => [language, "x".repeat(50_000)]));
	for (const name of "ef") await first.publish(Array.from({ length: 15 }, (_, i) => copy.put(name + i, "Rice", { description })));
	await erase("e0");
	await restore(federation, await announcement(federation));
	await continues(2);

	console.log("a suspension has revoked them");
	await federation.amend("--suspend", "ngo", "--after", "0", "--yes");
	// Only a node without the revoked entries proposes a readmission with the same key.
	const [unaware, file] = ["unaware", "readmit.txt"].map((name) => path.join(federation.work, name));
	fs.mkdirSync(unaware, { mode: 0o700 });
	for (const name of ["charter", "member.key", "node.key"]) fs.copyFileSync(path.join(gamma.dir, name), path.join(unaware, name));
	await federation.run("charter", "propose", "--readmit", "ngo", "--after", "0", "--output", file, "--dir", unaware);
	await alpha.fedcat("charter", "submit", file);
	await assert.rejects(first.publish([]), { code: "host-behind" });
	assert.deepEqual([resent, (await alpha.member("ngo")).entries], [0, 0]);
	for (const node of federation.members) await node.fedcat("audit");
}

try {
	await run();
} finally {
	assert.deepEqual(await federation.stop(), []);
}
