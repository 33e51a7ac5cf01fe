/* The signer with real nodes: a second device, another host and a replaced key. Usage: nodes.mjs BUILD-DIRECTORY */
import assert from "node:assert/strict";
import fs from "node:fs";
import site from "../../browser/editor/site.js";
import fixture from "../../browser/hosted/federation.js";
import { Device, Host, SOURCE, createKey } from "./host.mjs";
import { admit, answer } from "./hosted.mjs";

const federation = new fixture.Federation(process.argv[2]);
const { alpha, beta, gamma } = federation;

async function run() {
	await federation.start();
	const editor = /[\d.]+:\d+/.exec(fs.readFileSync(`${alpha.dir}/editor/address`, "utf8"))[0];
	assert(SOURCE.equals(Buffer.from(await (await fetch(`http://${editor}/scripts/signer.js`)).arrayBuffer())), "the served file");

	const { identity, key } = await admit(federation);
	let [host, copy, losesReply] = [alpha, new Host(key.publicKey), false];
	const [first, second] = [new Device(), new Device()].map((device) => device.tab(identity, async (url, options) => {
		if (!url.startsWith("/hosted/")) return fetch(url, options);
		const response = await answer(host, url, options.body);
		if (options.body && response.ok) copy.submit(options.body);
		if (options.body && losesReply) throw new TypeError("offline");
		return response;
	}));
	const spreads = (/** @type {number} */ live) => Promise.all(federation.members.map((node) => site.waitFor(async () => {
		const { entries, live: listed } = (await node.json("status")).members.find(({ name }) => name === "ngo");
		return entries === copy.entries.length && listed === live;
	}, `the log on ${node.name}`)));
	for (const device of [first, second]) await device.keep(key);

	assert.deepEqual(await first.publish([..."abcd"].map((id) => copy.put(id))), { taken: 4, size: 6, answered: 2 });
	await spreads(4);
	assert.deepEqual(await first.confirm(), { answered: 2, have: 2 });

	losesReply = true;
	await assert.rejects(first.publish([{ type: "withdraw", id: "a", prev: copy.prev("a"), erase: true }], "a"), { code: "unreachable" });
	losesReply = false;
	await second.publish([{ ...copy.put("b", "Maize"), eraseOlder: true }]);
	assert.equal(await first.resume("a"), "published");
	await assert.rejects(first.publish([copy.put("e", "Rice", { title: 7 })]), { code: "invalid" });

	// The host of the other tests must answer as the real one does.
	const [real, model] = [await (await answer(alpha, "state?since=6")).json(), copy.state(6)];
	for (const field of ["size", "root", "cutoff", "state", "frontier", "view", "details", "consistency"]) assert.deepEqual(model[field], real[field], field);
	assert.deepEqual((await (await answer(alpha, "state?entries=1,3,99&since=6")).json()).entries, [null, ...copy.prove([3], 6), null]);

	await spreads(3);
	host = beta;
	await assert.rejects(first.publish([]), { code: "not-found" });
	await beta.fedcat("host", "add", "ngo");
	await first.publish([]);
	await spreads(3);
	assert.equal((await gamma.member("ngo")).details.host, "beta");

	// The cut-off precedes both erasures, so the new key must repeat them.
	const { key: next } = await createKey(identity, "passphrase");
	await federation.amend("--rotate", `ngo=${next.publicKey}`, "--after", "6", "--yes");
	copy = copy.earlier(1);
	await assert.rejects(first.publish([]), { code: "wrong-key" });
	await first.keep(next);
	assert.equal((await first.publish([copy.put("e")])).size, 11);
	await spreads(3);
	for (const node of federation.members) await node.fedcat("audit");
}

try {
	await run();
} finally {
	assert.deepEqual(await federation.stop(), []);
}
