/* Keys, faults and lies. The host and the other nodes are those of host.mjs, and nothing uses the network. */
import assert from "node:assert/strict";
import { createDecipheriv, createPrivateKey, createPublicKey, pbkdf2Sync } from "node:crypto";
import fs from "node:fs";
import { test } from "node:test";
import { Device, Host, SOURCE, createKey, decode, encode, generator, openRecovery, readEntry, sha256 } from "./host.mjs";

const SEED = process.env.SEED ?? String(Date.now());
const identity = { federation: "ab".repeat(32), member: "ngo" };
const { key, recovery } = await createKey(identity, "cafe\u0301 maize");
const { key: nextKey } = await createKey(identity, "another");
console.log(`SEED=${SEED}`);

/** @param {Promise<unknown>} promise @param {string} code @param {boolean} [pending] */
const refuses = (promise, code, pending = false) => assert.rejects(promise, (error) => {
	assert.deepEqual([error.code, !!error.facts?.pending], [code, pending], error.facts?.detail ?? error.stack);
	return true;
});
/** @param {string} code */
const failure = (code) => Response.json({ code }, { status: 400 });
const offline = () => Promise.reject(new TypeError("offline"));

/** A log of two batches on a host, five other nodes, and the device that signed. Tests replace the members. */
class World {
	host = new Host(key.publicKey);
	device = new Device();
	posts = 0;
	/** @type {string[]} */
	asked = [];
	/** @type {Record<string, (options: RequestInit) => Response | Promise<Response>>} those that do not follow the host */
	nodes = {};
	get = (/** @type {string} */ url) => this.host.fetch(url, {});
	post = (/** @type {Uint8Array} */ bundle) => this.host.submit(bundle);

	static async make() {
		const world = new World();
		world.host.facts.peers = [..."bcdef"].map((name) => ({ url: `https://${name}.example` }));
		world.signer = await world.open(world.device);
		await world.publish("a", "b", "c");
		await world.signer.publish([world.host.put("a", "Maize"), { type: "withdraw", id: "b", prev: world.host.prev("b") }]);
		return Object.assign(world, { posts: 0, asked: [] });
	}

	async open(device = new Device(), withKey = key) {
		const signer = device.tab(identity, async (url, options) => {
			if (url.startsWith("/hosted/signing/")) return options.body ? (this.posts++, this.post(options.body)) : this.get(url);
			const name = /^https:\/\/(\w+)\.example\/log\/ngo\/checkpoint\?newest=1$/.exec(url)[1];
			this.asked.push(name);
			return this.nodes[name]?.(options) ?? (this.host.note ? new Response(this.host.note) : failure("empty"));
		});
		await signer.keep(withKey);
		return signer;
	}

	/** @param {...string} ids */
	publish(...ids) {
		return this.signer.publish(ids.map((id) => this.host.put(id)), ids.join());
	}

	/** Fail to publish, with this in place of the host's handler. @param {World["post"]} post */
	async interrupt(post, code = "unreachable", pending = true) {
		const honest = this.post;
		this.post = post;
		await refuses(this.publish("x"), code, pending);
		this.post = honest;
	}

	/** @param {(state: any) => void} change what the host does to each state that it sends */
	lie(change) {
		this.get = async (url) => {
			const state = await (await this.host.fetch(url, {})).json();
			change(state);
			return Response.json(state);
		};
	}
}

/** @param {string} name @param {(world: World) => Promise<void>} body */
const scenario = (name, body) => test(name, async () => body(await World.make()));

test("the published hash is that of the source", () => {
	const page = fs.readFileSync(new URL("../../../docs/security.md", import.meta.url), "utf8");
	assert(page.includes(sha256(SOURCE).toString("hex")), `docs/security.md must give ${sha256(SOURCE).toString("hex")}`);
});

test("the recovery file follows its specification", async () => {
	const file = JSON.parse(recovery);
	const [salt, iv, ciphertext] = [file.salt, file.iv, file.ciphertext].map((text) => Buffer.from(text, "base64"));
	const cipher = createDecipheriv("aes-256-gcm", pbkdf2Sync("caf\u00e9 maize", salt, 600000, 32, "sha256"), iv);
	cipher.setAAD(Buffer.from(`fedcat-recovery-v1\0${identity.federation}\0ngo`)).setAuthTag(ciphertext.subarray(32));
	const der = Buffer.concat([Buffer.from("302e020100300506032b657004220420", "hex"), cipher.update(ciphertext.subarray(0, 32)), cipher.final()]);
	const { x } = createPublicKey(createPrivateKey({ key: der, format: "der", type: "pkcs8" })).export({ format: "jwk" });
	assert.equal(Buffer.from(x, "base64url").toString("hex"), file.publicKey);
	const opened = await openRecovery(`\ufeff${recovery}`, "caf\u00e9 maize", identity);
	assert.equal(opened.publicKey, key.publicKey);
	for (const { privateKey } of [key, opened]) await assert.rejects(crypto.subtle.exportKey("pkcs8", privateKey));
});

test("no imported private key is exportable, because Firefox 140 fails to export it", async (context) => {
	const { mock } = context.mock.method(crypto.subtle, "importKey");
	await openRecovery((await createKey(identity, "maize")).recovery, "maize", identity);
	const imports = mock.calls.map((call) => call.arguments).filter(([format]) => format === "pkcs8");
	assert.deepEqual(imports.map(([, , , isExportable]) => isExportable), [false, false]);
});

test("other recovery files are refused", async () => {
	const open = (/** @type {object} */ fields, as = identity) =>
		openRecovery(JSON.stringify({ ...JSON.parse(recovery), ...fields }), "caf\u00e9 maize", as);
	await refuses(openRecovery(recovery, "cafe maize", identity), "wrong-passphrase");
	await refuses(open({ member: "uni" }), "wrong-member");
	await refuses(open({ member: "uni" }, { ...identity, member: "uni" }), "wrong-passphrase");
	await refuses(open({ federation: "cd".repeat(32) }), "wrong-federation");
	for (const fields of [{ version: 2 }, { iterations: 99999 }, { iterations: 1e7 + 1 }, { iv: "AAAA" }, { salt: "?" }, { publicKey: nextKey.publicKey }])
		await refuses(open(fields), "bad-recovery");
	for (const publicKey of [undefined, [key.publicKey], key.publicKey.toUpperCase(), "01".padEnd(64, "0")])
		await refuses(open({ publicKey }), "bad-recovery");
	for (const text of ["", "null", recovery.slice(0, 99), recovery + " ".repeat(4096)]) await refuses(openRecovery(text, "", identity), "bad-recovery");
});

scenario("three nodes are asked, before and after", async (world) => {
	assert.deepEqual(await world.publish("x"), { taken: 1, size: 10, answered: 3 });
	assert.deepEqual(world.asked.sort(), ["b", "c", "d"]); // the fastest of the last round is asked first
	world.nodes.c = () => new Response(world.host.earlier(2).note);
	assert.deepEqual(await world.signer.confirm(), { answered: 3, have: 2 });
});

scenario("nodes that fail, hang or lie are replaced", async (world) => {
	const running = setInterval(() => {}, 1000); // the timer of a timeout signal does not keep Node.js running
	world.nodes.b = ({ signal }) => new Promise((_, reject) => signal.addEventListener("abort", reject));
	world.nodes.c = () => new Response(world.host.note.replace("\n8\n", "\n99\n"));
	world.nodes.d = () => new Response(world.host.note + "\n".repeat(4096));
	assert.equal((await world.publish("x").finally(() => clearInterval(running))).answered, 2);
	Object.assign(world, { asked: [], nodes: {} });
	await world.publish("y");
	assert.deepEqual(world.asked.slice(0, 2).sort(), ["e", "f"]);
	world.nodes = Object.fromEntries([..."bcdef"].map((name) => [name, offline]));
	assert.equal((await world.publish("z")).answered, 0);
});

scenario("only a node that knows the member can say that its log is empty", async (world) => {
	world.host = world.host.earlier(0);
	world.nodes = Object.fromEntries([..."bcde"].map((name) => [name, () => Response.json({}, { status: 404 })]));
	assert.equal((await (await world.open()).publish([world.host.put("x")])).answered, 1);
});

scenario("a tab closes before it sends", async (world) => {
	await new Promise((resolve) => {
		world.post = () => new Promise(resolve); // never answers
		world.publish("x");
	});
	world.device.isLocked = false; // the browser releases a closed tab's lock
	world.post = (bundle) => world.host.submit(bundle);
	assert.equal(await (await world.open(world.device)).resume("x"), "published");
	assert.equal(world.host.prev("x"), 8);
});

scenario("nothing is sent unless it is stored", async (world) => {
	const set = world.device.storage.set;
	world.device.storage.set = (name, value) => (value.slots[key.publicKey].pending ? offline() : set(name, value));
	await refuses(world.publish("x"), "storage");
	assert.equal(world.posts, 0);
});

for (const isOvertaken of [false, true])
	scenario(`a reply is lost${isOvertaken ? ", and another device continues" : ""}`, async (world) => {
		await world.interrupt((bundle) => (world.host.submit(bundle), offline()));
		if (isOvertaken) await (await world.open()).publish([world.host.put("y")]);
		assert.equal(await world.signer.resume("x"), "published");
		assert.equal(await world.signer.resume(), "none");
		assert.equal(world.posts, isOvertaken ? 2 : 1);
	});

scenario("a stored batch is sent before the next is signed", async (world) => {
	await world.interrupt(offline);
	await refuses(world.publish("x"), "changed");
	await world.interrupt(offline);
	await world.signer.publish([world.host.put("y")], "x");
	assert.deepEqual([world.host.prev("x"), world.host.prev("y")], [10, 12]);
});

scenario("the stored batch of other work is sent only on request", async (world) => {
	await world.interrupt(offline);
	await refuses(world.publish("y"), "unsent-batch", true);
	await refuses(world.signer.publish([]), "unsent-batch", true);
	await assert.rejects(world.signer.resume("y"), { facts: { tag: "x", pending: true } });
	assert.equal(world.posts, 1);
	assert.equal(await world.signer.resume("x"), "published");
});

scenario("a batch without a tag needs no request", async (world) => {
	world.post = offline;
	await refuses(world.signer.publish([], "", { always: true }), "unreachable", true);
	world.post = (bundle) => world.host.submit(bundle);
	assert.equal((await world.publish("y")).size, 11);
});

scenario("the proposed cut-off excludes batches that this browser has only seen", async (world) => {
	const size = async () => (await world.signer.keys())[0].size;
	await (await world.open()).publish([world.host.put("stolen")]);
	await world.signer.publish([]);
	assert.equal(await size(), 8);
	await world.interrupt((bundle) => (world.host.submit(bundle), offline()));
	await (await world.open()).publish([world.host.put("stolen")]);
	await world.signer.resume();
	assert.equal(await size(), 12);
});

test("a proxy's refusal of a large batch is final", async (t) => {
	const source = fs.readFileSync(new URL("../../../tools/editor/assets/modules/session.js", import.meta.url), "utf8")
		.replace(/^import .*/m, "").replace("import.meta.url", '"https://host.example/scripts/"');
	const { fetchJson } = await import(`data:text/javascript;base64,${btoa(source)}`);
	t.mock.method(globalThis, "fetch", async () => new Response("<h1>Too Large</h1>", { status: 413 }));
	assert.equal((await (await fetchJson("/signing/batch", {})).json()).code, "too-large");
});

for (const [code, post] of [
	["too-many-batches", () => failure("too-many-batches")], ["not-hosted", () => failure("not-hosted")],
	["conflict", () => failure("conflict")], ["unreachable", () => new Response("<p>Sign in")], ["unreachable", () => Response.json({})],
])
	scenario(`the batch is kept after ${post}`, async (world) => {
		await world.interrupt(post, code);
		assert.equal(await world.signer.resume("x"), "published");
		assert.equal(world.host.prev("x"), 8);
	});

scenario("a batch that can never be accepted is discarded", async (world) => {
	await world.interrupt(() => failure("invalid"), "invalid", false);
	assert.equal((await world.publish("y")).size, 10);
});

scenario("two tabs", async (world) => {
	const [other, change] = [await world.open(world.device), world.host.put("x")];
	await Promise.all([world.publish("x"), refuses(other.publish([change]), "busy")]);
	await refuses(other.publish([change]), "changed");
	assert.equal(world.posts, 1);
});

for (const ids of [["y"], ["y", "z"]])
	scenario(`a second device publishes ${ids} in place of a stored batch`, async (world) => {
		await world.interrupt(offline);
		await (await world.open()).publish(ids.map((id) => world.host.put(id)));
		assert.equal(await world.signer.resume("x"), "discarded");
		assert.equal(world.posts, 2);
		world.host = world.host.earlier(2);
		await refuses(world.publish("x"), "host-behind");
	});

scenario("a second device is faster", async (world) => {
	await world.interrupt(async (bundle) => {
		world.post = (other) => world.host.submit(other);
		await (await world.open()).publish([world.host.put("y")]);
		return world.host.submit(bundle);
	}, "conflict", false);
	assert.equal((await world.publish("x")).size, 12);
});

scenario("a second device's checkpoint needs a consistency proof", async (world) => {
	await (await world.open()).publish([world.host.put("y")]);
	for (const [code, proof] of [["no-proof", null], ["diverged", []], ["diverged", ["00".repeat(32)]]]) {
		world.lie((state) => (state.consistency = proof));
		await refuses(world.publish("x"), code);
	}
	world.lie(() => {});
	assert.equal((await world.publish("x")).size, 12);
});

for (const ids of [["y"], ["y", "z"], ["x", "y", "z"]])
	scenario(`the host shows another history, with ${ids}`, async (world) => {
		const note = world.host.note;
		world.host = world.host.earlier(1);
		await (await world.open()).publish(ids.map((id) => world.host.put(id)));
		await refuses(world.publish("x"), "diverged");
		world.nodes.b = () => new Response(note);
		if (ids.length === 2) await refuses((await world.open()).publish([world.host.put("x")]), "fork");
	});

for (const batches of [0, 1])
	scenario(`the host shows an old state, of ${batches} batches`, async (world) => {
		const note = world.host.note;
		world.host = world.host.earlier(batches);
		world.nodes.d = () => new Response(note);
		await refuses((await world.open()).publish([world.host.put("x")]), "host-behind");
		assert.equal(world.posts, 0);
		world.post = () => failure("behind");
		await refuses(world.publish("x"), "host-behind");
		world.post = (bundle) => world.host.submit(bundle);
		assert.equal((await world.publish("x")).size, 10);
		assert.equal(world.host.earlier(batches + 1).note, note);
	});

/** The lineage of a listing's newest entry. @param {World} world @param {string} id */
const lineage = ({ host }, id) => readEntry(host.entries[host.prev(id)]).salt.readUInt32BE();

scenario("a lineage stays on any device, and each erasure adds one", async (world) => {
	const first = readEntry(world.host.entries[1]).salt.readUInt32BE();
	const withdraw = (/** @type {boolean} */ erase) => ({ type: "withdraw", id: "a", prev: world.host.prev("a"), erase });
	const changes = [() => world.host.put("a"), () => withdraw(false), () => withdraw(true), () => world.host.put("a"),
		() => ({ ...world.host.put("a"), eraseOlder: true })];
	const added = [];
	for (const change of changes) {
		await (await world.open()).publish([change()]);
		added.push((lineage(world, "a") - first) >>> 0);
	}
	assert.deepEqual(added, [0, 0, 1, 1, 2]);
	assert.equal(readEntry(world.host.entries[world.host.prev("a") - 1]).salt.readUInt32BE(), lineage(world, "a"));
});

/** @type {Record<string, (host: Host) => unknown>} The entry 1 is the listing before its erasure. */
const FALSE_ENTRIES = {
	"an earlier entry": (host) => host.prove([1], host.entries.length),
	"a changed entry": (host) => [{ ...host.prove([host.prev("a")], host.entries.length)[0], entry: host.entries[1].toString("base64") }],
	"no entry": () => [null],
	"no list": () => undefined,
};
for (const [name, lie] of Object.entries(FALSE_ENTRIES))
	scenario(`the lineage is random if the host sends ${name}`, async (world) => {
		const before = lineage(world, "a");
		await world.signer.publish([{ ...world.host.put("a"), eraseOlder: true }]);
		world.lie((state) => (state.entries = lie(world.host)));
		await world.publish("a");
		assert((lineage(world, "a") - before) >>> 0 > 1);
	});

/** Whether a device has stored this text. @param {Device} device @param {string} text */
const hasStored = ({ stored }, text) =>
	JSON.stringify([...stored], (_, value) => (value instanceof Uint8Array ? Buffer.from(value).toString() : value)).includes(text);

for (const isElsewhere of [false, true])
	for (const erasure of [{ type: "withdraw", erase: true }, { eraseOlder: true }])
		scenario(`${Object.keys(erasure)} on ${isElsewhere ? "another" : "this"} device removes the stored text`, async (world) => {
			const signer = isElsewhere ? await world.open() : world.signer;
			const publish = async (/** @type {object} */ change) => {
				await signer.publish([change]);
				if (isElsewhere) await (erasure.erase ? world.signer.tidy() : world.signer.publish([]));
			};
			await publish(world.host.put("a", "Beans"));
			assert(hasStored(world.device, "Maize"));
			await publish({ ...world.host.put("a", "Millet"), ...erasure });
			assert.deepEqual(["Maize", "Beans", "Rice"].map((text) => hasStored(world.device, text)), [false, false, true]);
		});

test("batches are kept for a week", async (context) => {
	const world = await World.make();
	const now = Date.now();
	for (const days of [6, 8]) {
		context.mock.method(Date, "now", () => now + days * 86400_000);
		await world.signer.publish([]);
		assert.equal(hasStored(world.device, "Maize"), days < 7);
	}
});

scenario("the host hides a second device's batch", async (world) => {
	await world.interrupt(offline);
	await (await world.open()).publish([world.host.put("y"), world.host.put("z")]);
	const note = world.host.note;
	world.nodes.b = () => new Response(note);
	world.host = world.host.earlier(2);
	await refuses(world.signer.resume("x"), "host-behind", true);
	assert.equal(world.posts, 2);
});

scenario("the host loses a batch that has reached other nodes", async (world) => {
	await world.interrupt((bundle) => (world.host.submit(bundle), offline()));
	const note = world.host.note;
	world.nodes.b = () => new Response(note);
	world.host = world.host.earlier(2);
	assert.equal(await world.signer.resume("x"), "published");
	assert.equal(world.host.note, note);
});

scenario("a new key continues from the cut-off", async (world) => {
	await world.interrupt(offline);
	const note = world.host.note;
	world.nodes.b = () => new Response(note);
	world.host = world.host.earlier(1);
	const { size, root } = world.host.state();
	Object.assign(world.host, { key: nextKey.publicKey, cutoff: { size, root } });
	await refuses(world.publish("x"), "wrong-key", true);
	await world.signer.keep(nextKey);
	world.host.facts.erased = ["b"];
	assert.equal((await world.signer.publish([])).size, 5, "opening the key erases nothing");
	assert.deepEqual(await world.publish("y"), { taken: 1, size: 8, answered: 3 });
	assert.deepEqual(decode(readEntry(world.host.entries[6]).body), { erase: true });
	world.host.facts.erased = [];
	assert.equal((await world.publish("z")).size, 10);
	await world.signer.forget();
	await refuses(world.publish("x"), "no-key");
});

scenario("the host invents a cut-off", async (world) => {
	const [honest, note] = [world.host, world.host.note];
	world.host = honest.earlier(2);
	const { size, root } = world.host.state();
	Object.assign(world.host, { key: nextKey.publicKey, cutoff: { size, root } });
	await (await world.open(new Device(), nextKey)).publish([world.host.put("y")]);
	world.host.key = key.publicKey;
	const newDevice = await world.open();
	await refuses(newDevice.publish([world.host.put("x")]), "bad-state");
	world.lie((state) => (state.cutoff = { size: state.size, root: state.root }));
	await refuses(world.publish("x"), "bad-state");
	world.nodes.b = () => new Response(note);
	await refuses(newDevice.publish([world.host.put("x")]), "fork");
});

/** @param {any} state @param {(rows: Buffer) => Buffer | void} change */
function changeView(state, change) {
	const rows = Buffer.from(state.view, "base64");
	state.view = (change(rows) ?? rows).toString("base64");
}
/** @param {Buffer} rows @param {number} kind @returns {number} the offset of that kind in the first row that has it */
const kindAt = (rows, kind) => rows.findIndex((byte, at) => at % 41 === 40 && byte === kind);

/** @type {Record<string, (state: any, old: any) => void>} `old` is the state before the last batch. */
const LIES = {
	"another size": (state) => state.size++,
	"another root": (state, old) => (state.root = old.root),
	"an old checkpoint": (state, old) => (state.checkpoint = old.checkpoint),
	"no checkpoint": (state) => (state.checkpoint = null),
	"another member's checkpoint": (state) => (state.checkpoint = state.checkpoint.replace("/ngo", "/uni")),
	"an old state entry and view": (state, old) => Object.assign(state, { state: old.state, view: old.view }),
	"an old view": (state, old) => (state.view = old.view),
	"another frontier": (state) => state.frontier.reverse(),
	"a short frontier": (state) => state.frontier.pop(),
	"a missing row": (state) => changeView(state, (rows) => rows.subarray(41)),
	"an extra row": (state) => changeView(state, (rows) => Buffer.concat([rows, Buffer.alloc(41, 9)])),
	"a truncated row": (state) => changeView(state, (rows) => rows.subarray(0, -1)),
	"another index": (state) => changeView(state, (rows) => void rows[39]++),
	"another kind": (state) => changeView(state, (rows) => void rows[kindAt(rows, 1)]++),
	"no details": (state) => (state.details = null),
	"other details": (state) => (state.details.entry = state.state),
	"another proof of the details": (state) => state.details.proof.reverse(),
	"a log index that is text": (state) => (state.log = "1"),
};
for (const [name, lie] of Object.entries(LIES))
	scenario(`the host sends ${name}`, async (world) => {
		world.lie((state) => lie(state, world.host.earlier(1).state()));
		for (const signer of [world.signer, await world.open()]) await refuses(signer.publish([world.host.put("x")]), "bad-state");
		assert.equal(world.posts, 0);
	});

scenario("the host exchanges the kinds of two rows", async (world) => {
	world.lie((state) => changeView(state, (rows) => {
		const [put, withdrawal] = [kindAt(rows, 1), kindAt(rows, 2)];
		[rows[put], rows[withdrawal]] = [2, 1];
	}));
	await refuses(world.publish("x"), "bad-state");
});

scenario("any damage to the view, the state entry or a hash is refused", async (world) => {
	const below = generator(SEED);
	for (let round = 0; round < 100; round++) {
		world.lie((state) => {
			const [owner, name, encoding] = [[state, "view", "base64"], [state, "state", "base64"], [state.details, "entry", "base64"],
				[state.frontier, below(3), "hex"], [state.details.proof, below(3), "hex"]][below(5)];
			const bytes = Buffer.from(owner[name], encoding);
			bytes[below(bytes.length)] ^= 1 + below(255);
			owner[name] = bytes.toString(encoding);
		});
		await refuses(world.publish("x"), "bad-state");
	}
});

scenario("invalid changes are refused", async (world) => {
	const put = world.host.put("x");
	const withdraw = (/** @type {string} */ id) => ({ type: "withdraw", id, prev: world.host.prev(id) });
	for (const changes of [[{ ...put, prev: 1 }], [{ ...put, id: "a" }], [{ ...put, id: "a", prev: 1 }], [put, put]])
		await refuses(world.signer.publish(changes), "changed");
	for (const change of [withdraw("b"), withdraw("x"), { ...put, eraseOlder: true }, { ...put, type: "node" }, { ...put, id: "" },
		{ ...put, id: "x y" }, { ...put, id: "\u00e9".repeat(101) }, { ...put, body: "kA==" }, { ...put, body: "gIA=" }, { ...put, body: "gQ==" }])
		await refuses(world.signer.publish([change]), "bad-change");
	await refuses(world.signer.publish([world.host.put("x", "x".repeat(256 * 1024))]), "too-large");
	// These fit only until the signer adds the host.
	const body = encode({ later: "x".repeat(65520) }).toString("base64");
	await refuses(world.signer.publish([{ type: "details", prev: 0, body }]), "too-large");
	assert.equal(world.posts, 0);
});

scenario("details name the host, and keep other fields", async (world) => {
	const details = () => readEntry(world.host.entries[world.host.view.get("7 details").index]).body;
	assert.deepEqual(decode(details()), { host: "alpha", interval: 90 });
	assert.equal((await world.signer.publish([])).size, 8);
	assert.equal((await world.signer.publish([], "", { always: true })).size, 9);
	// A field of a later version, with a float, negative integers, false and two extensions.
	const unknown = Buffer.from("a17a96cb3ff0000000000000d1ff00ffc2d5010203c70105aa", "hex");
	const kept = Buffer.concat([unknown, encode("inbox"), encode("https://requests.example.org")]);
	const body = Buffer.concat([Buffer.from([0x83]), kept, encode("interval"), encode(365)]).toString("base64");
	await world.signer.publish([{ type: "details", prev: 0, body }]);
	world.host.facts.host = "beta";
	await world.signer.publish([]);
	assert.deepEqual(details(), Buffer.concat([Buffer.from([0x84]), kept, encode({ host: "beta", interval: 365 }).subarray(1)]));
});

scenario("a batch stops at its limits, and never divides an erasing pair", async (world) => {
	const changes = Array.from({ length: 999 }, (_, i) => world.host.put(`n${i}`));
	assert.equal((await world.signer.publish([...changes, { ...world.host.put("a"), eraseOlder: true }])).taken, 999);
	assert.equal((await world.signer.publish(changes.slice(0, 30).map(({ id }) => world.host.put(id, "x".repeat(200_000))))).taken, 20);
});
