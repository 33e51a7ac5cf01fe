/* Signs a seeded random history. The C publisher must reach the same roots, and fedcat must accept the bundles.
 * Usage: history.mjs REPLAY DIRECTORY, where DIRECTORY is the node of a federation's only council member. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { Device, Host, createKey, encode, generator, joinRequest, readBundle, readEntry } from "./host.mjs";

const SEED = process.env.SEED ?? String(Date.now());
const [replay, directory] = process.argv.slice(2);
const below = generator(SEED);
console.log(`SEED=${SEED}`);

/** @param {...string} args */
const fedcat = (...args) => execFileSync("fedcat", [...args, "--dir", directory], { encoding: "utf8", maxBuffer: Infinity });
/** @param {...string} args */
const json = (...args) => JSON.parse(fedcat(...args, "--json"));

const identity = { federation: json("status").federation.id, member: "ngo" };
const { key } = await createKey(identity, "passphrase");
fs.writeFileSync("request", await joinRequest(key, { title: "R\u00e9seau de l\u2019eau du Malawi et de ses voisins", country: "MW", sector: "statistics" }));
fedcat("charter", "propose", "--admit-request", "request");
const member = () => json("status").members.find(({ name }) => name === "ngo");

const host = new Host(key.publicKey);
Object.assign(host.facts, { log: member().index, version: process.env.VERSION });
const devices = [new Device(), new Device()].map((device) => device.tab(identity, host.fetch.bind(host)));
for (const device of devices) await device.keep(key);
let [serial, script, roots] = [0, "", ""];

/** @param {string} id @param {boolean} mayPair whether there is room for two entries @param {number} bytes of padding */
function randomChange(id, mayPair, bytes) {
	const [kind, choice, prev] = [host.view.get(`1 ${id}`)?.kind, below(8), host.prev(id)];
	const reason = below(2) ? { reason: "R\u00e9vis\u00e9. ".repeat(1 + below(40)) } : {};
	if (kind === 1 && choice === 0) return { type: "withdraw", id, prev, ...reason };
	if (kind && choice === 1) return { type: "withdraw", id, prev, erase: true, ...reason };
	const padding = Object.fromEntries(["de", "en", "es", "fr"].map((language) => [language, "x".repeat(1 + bytes / 4)]));
	return { ...host.put(id, `Rice ${serial++}`, { description: padding }), eraseOlder: kind === 1 && choice === 2 && mayPair };
}

/** Publishes so many entries from either device, and adds them to the script. @param {number} count @param {number} bytes */
async function publish(count, bytes = 0) {
	const [changes, ids, from] = [[], new Set(), host.entries.length];
	if (from === 0 || below(4) === 0) {
		const body = encode({ contact: `data${serial++}@example.org` }).toString("base64");
		changes.push({ type: "details", prev: host.view.get("7 details")?.index ?? null, body });
		count--;
	}
	while (count > 0) {
		const number = below(2 * count + ids.size + 20);
		const id = number % 7 === 0 ? `${"\u00e9".repeat(90)}/${number}` : `rice-${number}`;
		if (ids.has(id)) continue;
		ids.add(id);
		changes.push(randomChange(id, count > 1, bytes));
		count -= changes.at(-1).eraseOlder ? 2 : 1;
	}
	assert.equal((await devices[below(2)].publish(changes)).taken, changes.length);
	// Only times and salts come from the signer's entries, and the details, to which it adds fields.
	const entries = host.entries.slice(from).map(readEntry);
	/** @param {string} verb @param {ReturnType<typeof readEntry>} entry @param {Buffer} body */
	const line = (verb, { id, time, salt }, body) => (script += `${verb} ${id || "-"} ${time} ${salt.toString("hex")} ${body.toString("hex")}\n`);
	for (const { type, body, eraseOlder, erase, reason } of changes) {
		const entry = entries.splice(0, eraseOlder ? 2 : 1).at(-1);
		const withdrawal = Buffer.concat([Buffer.from([reason ? 0x82 : 0x81]), encode("erase"), Buffer.from([erase ? 0xc3 : 0xc2]),
			...(reason ? [encode("reason"), encode(reason)] : [])]);
		line(eraseOlder ? "erase-older" : type, entry, { details: entry.body, withdraw: withdrawal }[type] ?? Buffer.from(body, "base64"));
	}
	line("flush", entries[0], entries[0].body);
	const [, size, root] = readBundle(host.bundles.at(-1)).note.split("\n");
	roots += `${size} ${Buffer.from(root, "base64").toString("hex")}\n`;
}

// Batches end at, just before or just after each power of two, and at random sizes between them.
for (let power = 4; power <= 1024; power *= 2) {
	const end = power - 1 + below(3);
	while (host.entries.length + 2 <= end) {
		const room = end - host.entries.length - 1;
		await publish(room > 3 && below(2) ? 1 + below(room - 2) : room);
	}
}
await publish(12, 240_000); // several chunks, each of several blocks
await publish(999);
for (let i = 0; i < 5; i++) await publish(1 + below(5), 4 * below(300));
assert.equal(execFileSync(replay, { input: script, encoding: "utf8" }), roots);

// The C publisher signs neither a batch of 1,000 entries nor one without entries, but every node must accept them.
await devices[0].publish(Array.from({ length: 1000 }, (_, i) => host.put(`maize-${i}`, "Maize")));
await devices[1].publish([], "", { always: true });
for (const [i, bundle] of host.bundles.entries()) fs.writeFileSync(`bundle-${i}`, bundle);
assert.deepEqual(json("bundle", "import", ...host.bundles.map((_, i) => `bundle-${i}`)).problems, []);
const { entries, live, state, current } = member();
assert.deepEqual([entries, live, state], [host.entries.length, [...host.view.values()].filter(({ kind }) => kind === 1).length, "complete"]);
assert.equal(Date.parse(current) / 1000, readEntry(host.entries.at(-1)).time, "the attestation");
fedcat("audit");
assert.match(fedcat("search", "maize"), /ngo\/maize-/);
fedcat("prove", "ngo/maize-7", "--output", "receipt");
fedcat("verify", "receipt");
console.log(`${entries} entries in ${host.bundles.length} batches`);
