/* The signer holds a hosted member's key and signs its log. No other script needs the key.
 *
 * It has no dependencies and does not use the page. docs/formats.md specifies all bytes that it reads and writes, and
 * docs/security.md gives this file's SHA-256 and the limits of its protection. There are four parts: encoding, keys,
 * the log, and the protocol that prevents forks. Hashes and public keys are held as hexadecimal text. */

const [PUT, WITHDRAW, STATE, MEMBER] = [1, 2, 6, 7]; // kinds of entry
const EDITION = 4;
const ITERATIONS = 600_000;
const INTERVAL_DAYS = 90;
const ENTRY_BYTES_MAX = 256 * 1024;
const BATCH_ENTRIES_MAX = 1000;
const BATCH_BYTES_MAX = 4 * 1024 * 1024;
const CHUNK_BYTES_MAX = 700 * 1024;
const BUNDLE_BYTES_MAX = BATCH_BYTES_MAX + 127 * 1024; // without its last record
const BUNDLE_CHUNKS_MAX = 64;
const RECENT_BYTES_MAX = 32 * 1024 * 1024;
const RECENT_SECONDS = 7 * 86400;
const ENTRIES_ASKED = 200;
const LISTINGS_MAX = 10_000;
const NOTE_BYTES_MAX = 4096;
const REPLY_BYTES_MAX = 8 * 1024 * 1024;
const URLS_MAX = 32;
const NODES_ASKED = 3;
const NODE_TIMEOUT_MS = 4000;
const HOST_TIMEOUT_MS = 300_000;

/** A refusal. Pages choose their wording by `code`. */
export class SignerError extends Error {
	/** @param {string} code @param {{id?: string, pending?: boolean, detail?: string, tag?: string}} [facts] */
	constructor(code, facts = {}) {
		super(code);
		this.code = code;
		this.facts = facts;
	}
}

/**
 * Refuses unless a condition holds.
 * @param {unknown} condition @param {string} code @param {SignerError["facts"]} [facts] @returns {asserts condition}
 */
function check(condition, code, facts) {
	if (!condition) throw new SignerError(code, facts);
}

/**
 * Runs an action, and gives a code to any failure that has none.
 * @template T @param {string} code @param {() => T | Promise<T>} action @returns {Promise<T>}
 */
async function attempt(code, action) {
	try {
		return await action();
	} catch (error) {
		throw error instanceof SignerError ? error : new SignerError(code, { detail: String(error) });
	}
}

/* --- 1. Encoding ------------------------------------------------------------------------------------------------ */

/** @typedef {Uint8Array<ArrayBuffer>} Bytes */
/** @typedef {Bytes | number[] | string} Part Text stands for its UTF-8. */

const encoder = new TextEncoder();
const DIGITS = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

/** @param {number} length @param {(i: number) => number} byteAt */
function makeBytes(length, byteAt) {
	const bytes = new Uint8Array(length);
	for (let i = 0; i < length; i++) bytes[i] = byteAt(i);
	return bytes;
}

/** @param {...Part} parts */
function concat(...parts) {
	const arrays = parts.map((part) => (typeof part === "string" ? encoder.encode(part) : part));
	const result = new Uint8Array(arrays.reduce((sum, array) => sum + array.length, 0));
	arrays.reduce((at, array) => (result.set(array, at), at + array.length), 0);
	return result;
}

/** @param {Bytes} bytes */
const toText = (bytes) => new TextDecoder().decode(bytes);
/** @param {Bytes} bytes */
const toHex = (bytes) => bytes.reduce((text, byte) => text + DIGITS[byte], "");
/** @param {string} text */
const fromHex = (text) => makeBytes(text.length / 2, (i) => parseInt(text.slice(2 * i, 2 * i + 2), 16));
/** @param {Bytes} bytes */
const toBase64 = (bytes) => btoa(bytes.reduce((text, byte) => text + String.fromCharCode(byte), ""));
/** @param {string} text */
const fromBase64 = (text, binary = atob(text)) => makeBytes(binary.length, (i) => binary.charCodeAt(i));
/** Big-endian. @param {number} value @param {number} length */
const toUint = (value, length) => makeBytes(length, (i) => Math.floor(value / 256 ** (length - 1 - i)) % 256);
/** @param {Bytes} bytes */
const fromUint = (bytes) => bytes.reduce((value, byte) => value * 256 + byte, 0);
/** @param {number} length */
const random = (length) => crypto.getRandomValues(new Uint8Array(length));
/** @param {...Part} parts */
const sha256 = async (...parts) => toHex(new Uint8Array(await crypto.subtle.digest("SHA-256", concat(...parts))));

/** The head of a MessagePack array (0x90) or map (0x80). @param {number} type @param {number} count */
const packHead = (type, count) => (count < 16 ? [type + count] : [type === 0x90 ? 0xdc : 0xde, ...toUint(count, 2)]);

/**
 * Encodes null, true, an unsigned integer, text, bytes, an array or an object as the shortest MessagePack.
 * @param {any} value @returns {Bytes}
 */
function pack(value) {
	/** @param {number} type that of the 8-bit form @param {number} n */
	const sized = (type, n) => {
		const step = [2 ** 8, 2 ** 16, 2 ** 32, Infinity].findIndex((limit) => n < limit);
		return [type + step, ...toUint(n, 2 ** step)];
	};
	if (value === null) return concat([0xc0]);
	if (value === true) return concat([0xc3]);
	if (typeof value === "number") return concat(value < 128 ? [value] : sized(0xcc, value));
	if (value instanceof Uint8Array) return concat(sized(0xc4, value.length), /** @type {Bytes} */ (value));
	if (Array.isArray(value)) return concat(packHead(0x90, value.length), ...value.map(pack));
	if (typeof value === "string") {
		const bytes = concat(value);
		return concat(bytes.length < 32 ? [0xa0 + bytes.length] : sized(0xd9, bytes.length), bytes);
	}
	return concat(packHead(0x80, Object.keys(value).length), ...Object.entries(value).flat().map(pack));
}

/**
 * Reads the MessagePack value at the start of `bytes`. A map's items are its keys and values in turn.
 * @typedef {{raw: Bytes, number?: number, text?: string, bin?: Bytes, array?: Value[], map?: Value[]}} Value
 * @param {Bytes} bytes @returns {Value}
 */
function unpack(bytes) {
	let at = 0;
	/** @param {number} length */
	const take = (length) => {
		if (at + length > bytes.length) throw new RangeError("truncated MessagePack");
		return bytes.subarray(at, (at += length));
	};
	/** @param {number} step */
	const uint = (step) => fromUint(take(2 ** step));
	/** @param {number} count */
	const items = (count) => {
		const values = [];
		while (values.length < count) take(values[values.push(unpack(bytes.subarray(at))) - 1].raw.length);
		return values;
	};
	const [type] = take(1);
	/** @type {Omit<Value, "raw">} */
	let value = {};
	if (type < 0x80) value = { number: type };
	else if (type < 0x90) value = { map: items(2 * (type - 0x80)) };
	else if (type < 0xa0) value = { array: items(type - 0x90) };
	else if (type < 0xc0) value = { text: toText(take(type - 0xa0)) };
	else if (type < 0xc4 || type >= 0xe0) value = {}; // nil, a boolean or a negative integer
	else if (type < 0xc7) value = { bin: take(uint(type - 0xc4)) };
	else if (type < 0xca) take(uint(type - 0xc7) + 1); // extension
	else if (type < 0xcc) take(4 * (type - 0xc9)); // float
	else if (type < 0xd0) value = { number: uint(type - 0xcc) };
	else if (type < 0xd4) take(2 ** (type - 0xd0)); // signed integer
	else if (type < 0xd9) take(2 ** (type - 0xd4) + 1); // extension
	else if (type < 0xdc) value = { text: toText(take(uint(type - 0xd9))) };
	else if (type < 0xde) value = { array: items(uint(type - 0xdb)) };
	else value = { map: items(2 * uint(type - 0xdd)) };
	return { raw: bytes.subarray(0, at), ...value };
}

/** A zstd frame of uncompressed blocks (RFC 8878). @param {Bytes} content */
function zstdFrame(content) {
	/** @type {Part[]} */
	const parts = [[0x28, 0xb5, 0x2f, 0xfd, 0xa0], toUint(content.length, 4).reverse()];
	for (let at = 0; at < content.length; ) {
		const block = content.subarray(at, (at += 128 * 1024));
		parts.push(toUint(block.length * 8 + (at >= content.length ? 1 : 0), 3).reverse(), block);
	}
	return concat(...parts);
}

/* --- 2. Keys ---------------------------------------------------------------------------------------------------- */

/** @typedef {{federation: string, member: string}} Identity The federation id and the member's name. */
/** @typedef {Identity & {publicKey: string, privateKey: CryptoKey}} Key The private key cannot be exported. */

/**
 * Makes a key from its seed, and wipes the seed. Firefox 140 cannot derive the public key, so the caller supplies it.
 * @param {Identity} identity @param {Bytes} seed @param {string} publicKey @returns {Promise<Key>}
 */
async function importSeed({ federation, member }, seed, publicKey) {
	const pkcs8 = concat(fromHex("302e020100300506032b657004220420"), seed);
	const privateKey = await crypto.subtle.importKey("pkcs8", pkcs8, "Ed25519", false, ["sign"]);
	seed.fill(0);
	pkcs8.fill(0);
	return { federation, member, publicKey, privateKey };
}

/** @param {Key} key @param {...Part} parts */
async function sign(key, ...parts) {
	return new Uint8Array(await crypto.subtle.sign("Ed25519", key.privateKey, concat(...parts)));
}

/** @param {Key} key @param {Bytes} signature @param {string} text */
async function verify(key, signature, text) {
	const publicKey = await crypto.subtle.importKey("raw", fromHex(key.publicKey), "Ed25519", false, ["verify"]);
	return crypto.subtle.verify("Ed25519", publicKey, signature, concat(text));
}

/** Whether the public key belongs to the private key. The test signature is discarded. @param {Key} key */
async function isPair(key) {
	const text = "fedcat-key-test-v1\0";
	return verify(key, await attempt("unsupported", () => sign(key, text)), text);
}

/**
 * Encrypts or decrypts the seed in a recovery file.
 * @param {"encrypt" | "decrypt"} action @param {Identity & {iterations: number, salt: string, iv: string}} file
 * @param {string} passphrase @param {Bytes} data
 */
async function cipher(action, file, passphrase, data) {
	const words = concat(passphrase.normalize("NFC"));
	const secret = await crypto.subtle.importKey("raw", words, "PBKDF2", false, ["deriveKey"]);
	const pbkdf2 = { name: "PBKDF2", hash: "SHA-256", salt: fromBase64(file.salt), iterations: file.iterations };
	const key = await crypto.subtle.deriveKey(pbkdf2, secret, { name: "AES-GCM", length: 256 }, false, [action]);
	const additionalData = concat("fedcat-recovery-v1\0", file.federation, "\0", file.member);
	const gcm = { name: "AES-GCM", iv: fromBase64(file.iv), additionalData };
	return new Uint8Array(await crypto.subtle[action](gcm, key, data));
}

/**
 * Generates a member key and the text of its recovery file. Nothing is stored.
 * @param {Identity} identity @param {string} passphrase @returns {Promise<{key: Key, recovery: string}>}
 */
export function createKey({ federation, member }, passphrase) {
	return attempt("unsupported", async () => {
		const pair = /** @type {CryptoKeyPair} */ (await crypto.subtle.generateKey("Ed25519", true, ["sign", "verify"]));
		const { d = "", x = "" } = await crypto.subtle.exportKey("jwk", pair.privateKey);
		const [seed, publicKey] = [d, x].map((text) => fromBase64(text.replace(/-/g, "+").replace(/_/g, "/")));
		const key = await importSeed({ federation, member }, seed.slice(), toHex(publicKey));
		check(await isPair(key), "unsupported");
		const file = {
			format: "fedcat-recovery", version: 1, federation, member, publicKey: key.publicKey,
			iterations: ITERATIONS, salt: toBase64(random(16)), iv: toBase64(random(12)),
		};
		const ciphertext = toBase64(await cipher("encrypt", file, passphrase, seed));
		seed.fill(0);
		return { key, recovery: JSON.stringify({ ...file, ciphertext }, null, 2) + "\n" };
	});
}

/**
 * Opens the recovery file of this member. Nothing is stored.
 * @param {string} text @param {string} passphrase @param {Identity} identity @returns {Promise<Key>}
 */
export function openRecovery(text, passphrase, identity) {
	return attempt("bad-recovery", async () => {
		check(text.length <= 4096, "bad-recovery");
		const file = JSON.parse(text.replace(/^\ufeff/, ""));
		const lengths = [file.salt, file.iv, file.ciphertext].map((field) => fromBase64(field).length);
		check(file.format === "fedcat-recovery" && file.version === 1 && lengths.join() === "16,12,48", "bad-recovery");
		check(Number.isInteger(file.iterations) && file.iterations >= 1e5 && file.iterations <= 1e7, "bad-recovery");
		check(typeof file.publicKey === "string" && /^[0-9a-f]{64}$/.test(file.publicKey), "bad-recovery");
		check(file.federation === identity.federation, "wrong-federation");
		check(file.member === identity.member, "wrong-member");
		check(globalThis.crypto?.subtle, "unsupported");
		const ciphertext = fromBase64(file.ciphertext);
		const seed = await attempt("wrong-passphrase", () => cipher("decrypt", file, passphrase, ciphertext));
		const key = await attempt("unsupported", () => importSeed(identity, seed, file.publicKey));
		check(await isPair(key), "bad-recovery");
		return key;
	});
}

/**
 * Signs a request for admission, without addresses or a node key, and returns its text form.
 * @param {Key} key @param {{title: string, country: string, sector: string}} institution
 */
export async function joinRequest(key, { title, country, sector }) {
	const federation = fromHex(key.federation);
	const fields = { index: 0, name: key.member, title, key: fromHex(key.publicKey), country, sector, addresses: [] };
	const admission = pack(["admit", fields]);
	const signature = await sign(key, "fedcat-join-v1\0\0", federation, fromHex(await sha256(admission)));
	const lines = toBase64(pack([federation, admission, signature])).replace(/.{1,64}/g, "$&\n");
	return `-----BEGIN FEDCAT JOIN REQUEST-----\n${lines}-----END FEDCAT JOIN REQUEST-----\n`;
}

/* --- 3. The log ------------------------------------------------------------------------------------------------- */

/** @typedef {{size: number, root: string}} Checkpoint */
/** @typedef {Map<string, {index: number, kind: number}>} View The newest entry for each record key. */

/** @param {Identity} identity */
const originOf = ({ federation, member }) => `fedcat/${federation.slice(0, 16)}/${member}`;
/** @param {Checkpoint} a @param {Checkpoint | undefined} b */
const isSame = (a, b) => a.size === b?.size && a.root === b.root;
/** @param {Bytes} entry */
const leafHash = (entry) => sha256([0], entry);
/** @param {string} left @param {string} right */
const nodeHash = (left, right) => sha256([1], fromHex(left), fromHex(right));
/** @param {number} kind @param {string} id */
const recordKey = (kind, id) => sha256("fedcat-thing-v1\0", [kind === WITHDRAW ? PUT : kind], id);
/** @param {View} view @param {number} kind */
const countKind = (view, kind) => [...view.values()].filter((row) => row.kind === kind).length;
/** The view root does not cover the kinds, so they have a hash of their own. @param {View} view */
const kindsHash = (view) => sha256([...view.keys()].sort().map((key) => view.get(key)?.kind ?? 0));

/** Signs a checkpoint and attests it. @param {Key} key @param {Checkpoint} checkpoint @param {number} time */
async function signNote(key, { size, root }, time) {
	const origin = originOf(key);
	const text = `${origin}\n${size}\n${toBase64(fromHex(root))}\n`;
	/** @param {number} type @param {...Part} parts */
	const line = async (type, ...parts) => {
		const keyId = fromHex(await sha256(origin, "\n", [type], fromHex(key.publicKey))).subarray(0, 4);
		return `\u2014 ${origin} ${toBase64(concat(keyId, ...parts))}\n`;
	};
	const attestation = await sign(key, `cosignature/v1\ntime ${time}\n`, text);
	return `${text}\n${await line(1, await sign(key, text))}${await line(4, toUint(time, 8), attestation)}`;
}

/** Reads a note of this log, and tells whether this key signed it. @param {Key} key @param {string} note */
async function readNote(key, note) {
	const [, text, origin, size, root, lines] = /^((.+)\n(\d{1,15})\n(\S{44})\n(?:.+\n)*)\n([^]*)$/.exec(note) ?? [];
	check(origin === originOf(key), "bad-state");
	let isOurs = false;
	for (const [, signature] of lines.matchAll(/^\u2014 \S+ ([A-Za-z0-9+/]{91}=)$/gm))
		isOurs ||= await verify(key, fromBase64(signature).subarray(4), text);
	return { size: Number(size), root: toHex(fromBase64(root)), isOurs };
}

const emptyNote = async () => ({ size: 0, root: await sha256(), isOurs: false });

/** Where RFC 6962 divides the leaves from `start` to `end`. @param {number} start @param {number} end */
function middleOf(start, end) {
	let width = 1;
	while (2 * width < end - start) width *= 2;
	return start + width;
}

/**
 * The ranges of leaves beside the path from a subtree to the root.
 * @param {number} start @param {number} end @param {number} size
 */
function siblings(start, end, size) {
	const ranges = [];
	for (let low = 0, high = size; low < start || high > end; ) {
		const middle = middleOf(low, high);
		ranges.unshift(start < middle ? [middle, high] : [low, middle]);
		[low, high] = start < middle ? [low, middle] : [middle, high];
	}
	return ranges;
}

/**
 * Follows a proof from a subtree's hash to the root. `prefix` is the root of the tree that ends with the subtree.
 * @param {string} hash @param {number} start @param {number} end @param {number} size @param {string[]} proof
 */
async function follow(hash, start, end, size, proof) {
	check(start < end && end <= size, "bad-state");
	const ranges = siblings(start, end, size);
	if (ranges.length !== proof.length || !proof.every((item) => /^[0-9a-f]{64}$/.test(item))) return {};
	let [root, prefix] = [hash, hash];
	for (const [i, [low]] of ranges.entries()) {
		root = await (low < start ? nodeHash(proof[i], root) : nodeHash(root, proof[i]));
		if (low < start) prefix = await nodeHash(proof[i], prefix);
	}
	return { root, prefix };
}

/**
 * Verifies a consistency proof (RFC 9162).
 * @param {Checkpoint} older @param {Checkpoint} newer @param {string[]} proof
 */
async function isConsistent(older, newer, proof) {
	let width = 1; // of the older tree's last complete subtree
	while (older.size % (2 * width) === 0) width *= 2;
	const [hash, ...path] = width === older.size ? [older.root, ...proof] : proof;
	const { root, prefix } = await follow(hash ?? "", older.size - width, older.size, newer.size, path);
	return root === newer.root && prefix === older.root;
}

/** The end of a Merkle tree: enough to append leaves and to prove them. */
class Tree {
	/** @type {Map<string, string>} */
	#hashes = new Map();

	/** @param {number} size @param {string[]} frontier the complete subtrees that cover `size` leaves, left to right */
	constructor(size, frontier) {
		this.size = size;
		for (const [i, range] of siblings(size, size + 1, size + 1).reverse().entries()) {
			check(/^[0-9a-f]{64}$/.test(frontier[i]), "bad-state");
			this.#hashes.set(range.join(), frontier[i]);
		}
	}

	/** @param {Bytes | string} entry or its hash */
	async append(entry) {
		this.#hashes.set([this.size, ++this.size].join(), typeof entry === "string" ? entry : await leafHash(entry));
	}

	/** What the constructor needs to make this tree again. */
	frontier() {
		return Promise.all(siblings(this.size, this.size + 1, this.size + 1).reverse().map(([low, high]) => this.hash(low, high)));
	}

	/** @param {number} start @param {number} end @returns {Promise<string>} */
	async hash(start = 0, end = this.size) {
		const [name, middle] = [[start, end].join(), middleOf(start, end)];
		const known = this.#hashes.get(name);
		if (known || end - start < 2) return known ?? sha256();
		const hash = await nodeHash(await this.hash(start, middle), await this.hash(middle, end));
		this.#hashes.set(name, hash);
		return hash;
	}
}

const TRIE = concat("fedcat-trie-v1");

/** @param {View} view @param {string[]} keys sorted @param {number} bit @returns {Promise<string>} */
async function viewRoot(view, keys = [...view.keys()].sort(), bit = 0) {
	const first = view.get(keys[0]);
	if (!first) return sha256(TRIE, [0]);
	if (keys.length === 1) return sha256(TRIE, [1], fromHex(keys[0]), toUint(first.index, 8));
	/** @param {string} key */
	const isSet = (key) => parseInt(key[bit >> 2], 16) & (8 >> bit % 4);
	while (isSet(keys[0]) === isSet(keys[keys.length - 1])) bit++;
	const middle = keys.findIndex(isSet);
	const halves = [viewRoot(view, keys.slice(0, middle), bit), viewRoot(view, keys.slice(middle), bit)];
	return sha256(TRIE, [2], toUint(bit, 2), ...(await Promise.all(halves)).map(fromHex));
}

/**
 * @typedef {object} HostState What the host says about the log. Bytes are in base64.
 * @property {string} key the member's current public key
 * @property {number} size
 * @property {string} root
 * @property {string | null} checkpoint
 * @property {Checkpoint} cutoff the charter's newest
 * @property {string | null} state the last entry
 * @property {string[]} frontier of the leaves before it
 * @property {string} view rows of a record key, a u64 index and a kind
 * @property {{entry: string, proof: string[]} | null} details
 * @property {string[] | null} consistency
 * @property {string[]} [erased] ids of the listings whose erasure a cut-off has revoked
 * @property {{url: string}[]} peers
 * @property {number} log
 * @property {number} amendment the number of the charter's newest
 * @property {string} [other_title] the member's second name, for its first details
 * @property {string | null} host
 * @property {string} member
 * @property {string} [inbox] the URL of the member's inbox at the host
 * @property {string} [version]
 */

/**
 * Reads the fields of an entry, if the proof puts it at this index of the log.
 * @param {{entry: string, proof: string[]}} proven @param {number} index @param {Checkpoint} checkpoint
 */
async function readProven({ entry, proof }, index, { size, root }) {
	const bytes = fromBase64(entry);
	check((await follow(await leafHash(bytes), index, index + 1, size, proof)).root === root, "bad-state");
	return unpack(bytes).array ?? [];
}

/**
 * Recomputes the tree root and the view root from the host's data, and compares them with the checkpoint.
 * @param {Key} key @param {HostState} state
 */
async function rebuild(key, state) {
	check([state.size, state.log].every((number) => Number.isSafeInteger(number) && number >= 0), "bad-state");
	const note = state.size > 0 ? await readNote(key, state.checkpoint ?? "") : await emptyNote();
	const tree = new Tree(Math.max(state.size - 1, 0), state.frontier);
	/** @type {View} */
	const view = new Map();
	if (state.size > 0) {
		const [entry, rows] = [fromBase64(state.state ?? ""), fromBase64(state.view)];
		for (let at = 0; at < rows.length; at += 41) {
			const row = rows.subarray(at, at + 41);
			check(row.length === 41, "bad-state");
			view.set(toHex(row.subarray(0, 32)), { index: fromUint(row.subarray(32, 40)), kind: row[40] });
		}
		await tree.append(entry);
		const [kind, , , , , body] = unpack(entry).array ?? [];
		const [live, withdrawn, root] = body.array ?? [];
		check(kind.number === STATE && root.bin && toHex(root.bin) === (await viewRoot(view)), "bad-state");
		check(live.number === countKind(view, PUT) && withdrawn.number === countKind(view, WITHDRAW), "bad-state");
	}
	check(isSame(note, state) && (await tree.hash()) === note.root, "bad-state");

	let details = pack({});
	const index = view.get(await recordKey(MEMBER, "details"))?.index;
	if (index !== undefined) {
		check(state.details, "bad-state");
		details = (await readProven(state.details, index, state))[5]?.raw ?? details;
	}
	const position = { size: note.size, root: note.root, kinds: await kindsHash(view) };
	return { state, position, isOurs: note.isOurs, tree, view, details };
}

/** @typedef {Awaited<ReturnType<typeof rebuild>>} Log */

/**
 * Sets `host` and `interval` in details. A new host also replaces `inbox`, unless the member runs that itself.
 * Removes `custody`, which tells the host to stop signing with this key.
 * @param {Bytes} body @param {HostState} state
 */
function withHosting(body, { host, member, inbox }) {
	const items = unpack(body).map ?? [];
	const fields = items.flatMap((key, i) => (i % 2 === 0 ? [{ key, value: items[i + 1] }] : []));
	const old = fields.find(({ key }) => key.text === "host")?.value.text;
	const days = fields.find(({ key }) => key.text === "interval")?.value.number ?? 0;
	const interval = days >= 1 && days <= 731 ? days : INTERVAL_DAYS;
	const hasCustody = fields.some(({ key }) => key.text === "custody");
	if (!host || (old === host && days === interval && !hasCustody)) return body;
	const oldInbox = fields.find(({ key }) => key.text === "inbox")?.value.text;
	const replacesInbox = old !== host && (!oldInbox || oldInbox.endsWith(`/hosted/${member}`));
	const changes = { host, interval, custody: null, ...(replacesInbox && { inbox }) };
	const others = fields.filter(({ key }) => !Object.hasOwn(changes, key.text ?? ""));
	const kept = others.map(({ key, value }) => concat(key.raw, value.raw));
	const added = Object.entries(changes).filter(([, value]) => value);
	return concat(packHead(0x80, kept.length + added.length), ...kept, ...added.flat().map(pack));
}

/**
 * @param {number} kind @param {string} id @param {number} time
 * @param {number | null} prev @param {Bytes} salt @param {Bytes} body
 */
const packEntry = (kind, id, time, prev, salt, body) => concat([0x96], ...[kind, id, time, prev, salt].map(pack), body);

/**
 * @typedef {object} Change
 * @property {"put" | "withdraw" | "details" | "logo"} type
 * @property {string} [id] of the listing
 * @property {number | null} prev the index of the entry that the change was compared with
 * @property {string} [body] the listing, the details or the logo, as MessagePack in base64
 * @property {boolean} [eraseOlder] for a put
 * @property {boolean} [erase] for a withdrawal
 * @property {string} [reason] for a withdrawal
 */

const MEMBER_IDS = new Map([["details", "details"], ["logo", "@logo"]]), MEMBER_BYTES_MAX = 65536;

/**
 * The kinds and bodies of the entries for a change.
 * @param {Change} change @param {HostState} state @returns {[number, Bytes][]}
 */
function entriesFor({ type, body = "", eraseOlder, erase, reason }, state) {
	if (type === "withdraw")
		return [[WITHDRAW, pack({ ...(erase && { erase: true }), ...(reason && { reason: String(reason) }) })]];
	const bytes = fromBase64(body);
	const { map, raw } = unpack(bytes);
	check(map && raw.length === bytes.length, "bad-change");
	if (type === "put") return eraseOlder ? [[WITHDRAW, pack({ erase: true })], [PUT, bytes]] : [[PUT, bytes]];
	check(MEMBER_IDS.has(type), "bad-change");
	const signed = type === "details" ? withHosting(bytes, state) : bytes;
	// Nodes accept a larger body, but then ignore all its fields.
	check(signed.length <= MEMBER_BYTES_MAX, "too-large", { id: MEMBER_IDS.get(type) });
	return [[MEMBER, signed]];
}

/**
 * @typedef {object} Item An entry that this browser has signed.
 * @property {Bytes | string} entry or only its hash, once it is erased
 * @property {{key: string, lineage: number, newest?: number}} [listing] of a put or withdrawal. Only a put has `newest`:
 *   the index of the listing's last entry that is known not to have erased it.
 */

/**
 * Makes the entries for as many changes as fit in a batch, and updates the view.
 *
 * The first four bytes of a listing's salt are its lineage. It is that of the previous entry, plus one for an erasure, so
 * a node that misses entries can tell whether one of them erased the listing. A random lineage tells it to assume so.
 *
 * Revoked erasures are repeated only at the end of a user's work, because that work may publish those listings again.
 * @param {Log} log @param {Change[]} changes @param {Map<number, number>} lineages verified, by index @param {number} time
 * @param {boolean} endsWork
 */
async function makeEntries({ state, view, details }, changes, lineages, time, endsWork) {
	/** @type {Item[]} */
	const entries = [];
	let bytes = 0;
	/** @param {Change} change */
	const add = async (change) => {
		const id = MEMBER_IDS.get(change.type) ?? change.id ?? "";
		check(/^[^\0- \x7f]+$/.test(id) && concat(id).length <= 200, "bad-change", { id });
		const bodies = await attempt("bad-change", () => entriesFor(change, state));
		const key = await recordKey(bodies[0][0], id);
		const [old, first] = [view.get(key), state.size + entries.length];
		check(change.prev === (old?.index ?? null), "changed", { id });
		const mayWithdraw = old && (old.kind === PUT || change.erase || change.eraseOlder);
		check(bodies[0][0] !== WITHDRAW || mayWithdraw, "bad-change", { id });
		const erases = bodies.length > 1 || (change.type === "withdraw" && change.erase);
		const [salts, before] = [[random(16)], lineages.get(old?.index ?? -1)];
		if (before !== undefined) salts[0].set(toUint(before + (erases ? 1 : 0), 4));
		const lineage = salts[0].subarray(0, 4);
		if (bodies.length > 1) salts.unshift(concat(lineage, fromHex(await sha256(salts[0])).subarray(4, 16)));
		const prevs = [change.prev, first];
		const made = bodies.map(([kind, body], i) => packEntry(kind, id, time, prevs[i], salts[i], body));
		check(made.every((entry) => entry.length <= ENTRY_BYTES_MAX), "too-large", { id });
		const length = made.reduce((sum, entry) => sum + entry.length, 0);
		if (entries.length + made.length > BATCH_ENTRIES_MAX || bytes + length > BATCH_BYTES_MAX) return false;
		view.set(key, { index: first + made.length - 1, kind: bodies[made.length - 1][0] });
		for (const [i, [kind]] of bodies.entries()) {
			const listing = { key, lineage: fromUint(lineage), ...(kind === PUT && { newest: first + i }) };
			entries.push({ entry: made[i], ...(kind !== MEMBER && { listing }) });
		}
		bytes += length;
		return true;
	};
	/** @param {number} kind @param {string} id */
	const indexOf = async (kind, id) => view.get(await recordKey(kind, id))?.index ?? null;

	const areOutdated = withHosting(details, state) !== details;
	const body = toBase64(state.size === 0 && state.other_title ? pack({ other_title: state.other_title }) : details);
	if (areOutdated && !changes.some(({ type }) => type === "details"))
		await add({ type: "details", prev: await indexOf(MEMBER, "details"), body });
	let taken = 0;
	while (taken < changes.length && (await add(changes[taken]))) taken++;
	for (const id of endsWork && taken === changes.length ? (state.erased ?? []) : [])
		if (!changes.some((change) => change.id === id))
			await add({ type: "withdraw", id, prev: await indexOf(PUT, id), erase: true });
	return { entries, taken };
}

/**
 * @typedef {Checkpoint & {note: string, from: number, frontier: string[], items: Item[], time: number, amendment: number}} Batch
 *   `frontier` is that of the `from` entries before it.
 */

/**
 * Makes a bundle under the checkpoint of the last of some consecutive batches. It has the entries from `from` to `to`,
 * which are as many as a host accepts at once.
 * @param {Key} key @param {number} log @param {Batch[]} batches @param {number} from
 */
async function makeBundle(key, log, batches, from) {
	const [first, { size, note }] = [batches[0], batches[batches.length - 1]];
	const [tree, entries] = [new Tree(first.from, first.frontier), batches.flatMap(({ items }) => items.map(({ entry }) => entry))];
	for (const entry of entries) await tree.append(entry);

	/** @param {string} kind @param {Bytes} payload */
	const record = (kind, payload) => concat(kind, toUint(payload.length, 4), payload);
	const records = [record("H", concat(toUint(log, 4), note))];
	for (let level = 8, length = 0; from < size && records.length <= BUNDLE_CHUNKS_MAX; ) {
		const start = from - (from % 2 ** level);
		const end = Math.min(start + 2 ** level, size);
		const part = entries.slice(from - first.from, end - first.from);
		const content = pack(part.map((entry) => (typeof entry === "string" ? [0, fromHex(entry)] : entry)));
		if (content.length > CHUNK_BYTES_MAX) {
			level--;
			continue;
		}
		const proof = await Promise.all(siblings(start, end, size).map(([low, high]) => tree.hash(low, high)));
		const chunk = record("C", pack([2, log, size, level, from, proof.map(fromHex), zstdFrame(content)]));
		if ((length += chunk.length) > BUNDLE_BYTES_MAX) break;
		records.push(chunk);
		[from, level] = [end, 8];
	}
	const start = concat(`fedcat-bundle v1 ${key.federation}\n`, ...records);
	return { bundle: concat(start, record("E", concat(toUint(records.length, 8), fromHex(await sha256(start))))), to: from };
}

/**
 * Closes a batch with its state entry, signs it, and makes the bundle.
 * @param {Key} key @param {Log} log @param {Item[]} changed @param {number} time
 */
async function signBatch(key, { state, tree, view }, changed, time) {
	const version = [0, 1, 2].map((i) => parseInt(state.version?.split(".")[i] ?? "") || 0);
	const body = pack([countKind(view, PUT), countKind(view, WITHDRAW), fromHex(await viewRoot(view))]);
	const items = [...changed, { entry: packEntry(STATE, "", time, null, concat("fedcat", [EDITION], version, random(6)), body) }];
	const frontier = await tree.frontier();
	for (const { entry } of items) await tree.append(entry);
	const [size, root] = [tree.size, await tree.hash()];
	const note = await signNote(key, { size, root }, time);
	const batch = { size, root, note, from: state.size, frontier, items, time, amendment: state.amendment };
	const { bundle, to } = await makeBundle(key, state.log, [batch], state.size);
	check(to === size, "too-large");
	return { size, root, kinds: await kindsHash(view), bundle, batch };
}

/**
 * Replaces by its hash each put whose listing may have been erased since.
 * @param {Batch[]} batches @param {(key: string) => {index: number, lineage?: number} | undefined} newestOf
 */
async function dropErased(batches, newestOf) {
	for (const item of batches.flatMap(({ items }) => items)) {
		const { entry, listing } = item;
		const newest = listing && newestOf(listing.key);
		if (listing?.newest === undefined || !newest || newest.index <= listing.newest) continue;
		if (newest.lineage === listing.lineage) listing.newest = newest.index;
		else Object.assign(item, { entry: await leafHash(/** @type {Bytes} */ (entry)), listing: undefined });
	}
}

/* --- 4. No forks ------------------------------------------------------------------------------------------------ */

/* A host that is restored from a backup may lack batches that it had accepted, and nothing can be signed until it has
 * them again. So the signer keeps its recent batches, and resends them. It keeps no erased text: after a put in one batch
 * and its erasure in the next, the put is only a hash. The host then verifies both batches together, at the second one's
 * checkpoint (node/hosting/batch.h). An erasure on another device takes effect here at the next tidy() or publish(). */

/**
 * @typedef {Checkpoint & {kinds: string}} Position
 * @typedef {object} Slot What this browser knows about one key.
 * @property {Key} key
 * @property {Position} [last] the log as it was last seen or left; every later state must extend it
 * @property {number} [published] the size of the log after this browser's last batch
 * @property {Position & {bundle: Bytes, tag: string, batch?: Batch}} [pending] a signed batch that begins at `last`
 * @property {Batch[]} [recent] the batches that a host has accepted, in order
 * @typedef {{slots: Record<string, Slot>, urls: string[], current?: string}} Memory Slots are named by public key.
 * @typedef {{get(name: string): Promise<any>, set(name: string, value: Memory): Promise<unknown>}} Storage
 * @typedef {<T>(name: string, action: () => Promise<T>) => Promise<T>} Lock
 */

/**
 * Waits until a transaction is on disk.
 * @param {IDBTransactionMode} mode @param {(store: IDBObjectStore) => IDBRequest} action
 */
function transact(mode, action) {
	return new Promise((resolve, reject) => {
		const opening = indexedDB.open("fedcat-signer", 1);
		opening.onupgradeneeded = () => opening.result.createObjectStore("members");
		opening.onerror = () => reject(opening.error);
		opening.onsuccess = () => resolve(opening.result);
	}).then((/** @type {IDBDatabase} */ database) => new Promise((resolve, reject) => {
		const transaction = database.transaction("members", mode, { durability: "strict" });
		const request = action(transaction.objectStore("members"));
		transaction.oncomplete = () => resolve(request.result);
		transaction.onabort = () => reject(transaction.error);
	}).finally(() => database.close()));
}

/** @type {Storage} */
const browserStorage = {
	get: (name) => transact("readonly", (store) => store.get(name)),
	set: (name, value) => transact("readwrite", (store) => store.put(value, name)),
};

/** @type {Lock} */
async function browserLock(name, action) {
	check(navigator.locks, "unsupported");
	return navigator.locks.request(name, { ifAvailable: true }, async (lock) => (check(lock, "busy"), action()));
}

/** @param {Response} response @param {number} limit in bytes */
async function readBody(response, limit) {
	const [parts, reader] = [/** @type {Bytes[]} */ ([]), response.body?.getReader()];
	for (let part, length = 0; (part = (await reader?.read())?.value); parts.push(part)) {
		if ((length += part.length) <= limit) continue;
		await reader?.cancel();
		throw new RangeError("the reply is too long");
	}
	return toText(concat(...parts));
}

/** Keeps a member's keys in this browser, and publishes with the one that the charter names. */
export class Signer {
	#options;
	#name;
	/** @type {Memory} Valid while the lock is held. */
	#memory = { slots: {}, urls: [] };

	/**
	 * @param {Identity & {base: string, fetch?: typeof fetch, storage?: Storage, lock?: Lock}} options
	 *   `base` is the URL of the member's editor.
	 */
	constructor(options) {
		this.#options = { fetch: fetch.bind(globalThis), storage: browserStorage, lock: browserLock, ...options };
		this.#name = `${options.federation}/${options.member}`;
	}

	/** The stored keys, each with the size of the log after the last batch that this browser published. */
	async keys() {
		return Object.values((await this.#read()).slots).map(({ key, published }) => ({ ...key, size: published }));
	}

	/** Stores a key beside any others. @param {Key} key */
	keep(key) {
		return this.#locked(async () => {
			check(`${key.federation}/${key.member}` === this.#name && !key.privateKey.extractable, "wrong-member");
			this.#memory.slots[key.publicKey] ??= { key };
			await this.#save();
		});
	}

	/** Removes all keys, with their checkpoints and batches. */
	forget() {
		return this.#locked(async () => {
			this.#memory.slots = {};
			await this.#save();
		});
	}

	/** Completes or discards a stored batch. @param {string} [tag] as for publish() */
	resume(tag = "") {
		return this.#locked(async () => {
			if (!Object.values(this.#memory.slots).some(({ pending }) => pending)) return "none";
			const { slot, log } = await this.#load();
			return this.#settle(slot, log, tag);
		});
	}

	/** Sends the recent batches that the host lacks, and tells whether it gained any entries. */
	resend() {
		return this.#locked(() => this.#resend());
	}

	/** Removes old batches, and the text that another device has erased. It signs and sends nothing. */
	async tidy() {
		const [{ slots, current = "" }, time] = [await this.#read(), Math.floor(Date.now() / 1000)];
		const recent = slots[current]?.recent ?? [];
		if (recent.length === 0) return;
		const isOld = recent[0].time <= time - RECENT_SECONDS;
		if (!isOld && (await this.#request("state?held=yes")).size <= recent[recent.length - 1].size) return;
		await this.#locked(async () => {
			const { slot, log } = await this.#fetchLog();
			await this.#prune(slot, log, time);
		});
	}

	/**
	 * Publishes one batch with the first `taken` changes, after `answered` other nodes were consulted. Without changes,
	 * it signs only if the details need an update or `always` is set. `tag` names the work, such as a draft. The user
	 * may cancel that work, so a stored batch with a tag is resent only by a call with the same tag. `more` means
	 * that the work has further changes.
	 * @param {Change[]} changes @param {string} [tag] @param {{always?: boolean, more?: boolean}} [options]
	 */
	publish(changes, tag = "", { always = false, more = false } = {}) {
		return this.#locked(async () => {
			let { slot, log } = await this.#load();
			if ((await this.#settle(slot, log, tag)) === "published") ({ slot, log } = await this.#load());
			const { view, position: last } = log;
			const [time, limit] = [Math.floor(Date.now() / 1000), Math.max(countKind(view, PUT), LISTINGS_MAX)];
			await this.#prune(slot, log, time);
			const listings = changes.slice(0, BATCH_ENTRIES_MAX).filter(({ type }) => !MEMBER_IDS.has(type));
			const lineages = await this.#lineages(log, listings.flatMap(({ prev }) => prev ?? []));
			const endsWork = !more && (changes.length > 0 || always);
			const { entries, taken } = await makeEntries(log, changes, lineages, time, endsWork);
			check(countKind(view, PUT) <= limit, "too-many-listings");
			const answered = await this.#consult(slot, log);
			if (entries.length > 0 || always) {
				Object.assign(slot, { last, pending: { ...(await signBatch(slot.key, log, entries, time)), tag } });
				await this.#save(); // before the signature leaves this browser
				await this.#send(slot);
			}
			return { taken, size: log.tree.size, answered };
		});
	}

	/** Asks other nodes whether they have the last batch. It changes nothing, so it needs no lock. */
	async confirm() {
		const { slots, urls, current = "" } = await this.#read();
		const { key, last } = slots[current] ?? {};
		if (!key || !last) return { answered: 0, have: 0 };
		const { notes } = await this.#ask(key, urls, () => true);
		const have = notes.filter((note) => note.isOurs && (note.size > last.size || isSame(note, last))).length;
		return { answered: notes.length, have };
	}

	/** @returns {Promise<Memory>} */
	async #read() {
		return (await attempt("storage", () => this.#options.storage.get(this.#name))) ?? { slots: {}, urls: [] };
	}

	#save() {
		return attempt("storage", () => this.#options.storage.set(this.#name, this.#memory));
	}

	/** Runs an action while no other tab does. @template T @param {() => Promise<T>} action @returns {Promise<T>} */
	#locked(action) {
		return this.#options.lock(`fedcat-signer/${this.#name}`, async () => {
			this.#memory = await this.#read();
			try {
				return await attempt("bad-state", action);
			} catch (error) {
				const { slots, current = "" } = await this.#read();
				/** @type {SignerError} */ (error).facts.pending = !!slots[current]?.pending;
				throw error;
			}
		});
	}

	/** @param {string} path @param {Bytes} [body] @returns {Promise<any>} */
	#request(path, body) {
		return attempt("unreachable", async () => {
			const response = await this.#options.fetch(`${this.#options.base}/signing/${path}`, {
				method: body ? "POST" : "GET", body, cache: "no-store", signal: AbortSignal.timeout(HOST_TIMEOUT_MS),
			});
			const reply = JSON.parse(await readBody(response, REPLY_BYTES_MAX));
			check(response.ok, String(reply.code ?? "unreachable"), { detail: reply.detail });
			return reply;
		});
	}

	/** Fetches the log's state, after sending the host any recent batches that it has lost. */
	#load() {
		return this.#fetchLog().catch(async (error) => {
			if (!["behind", "host-behind"].includes(error.code) || !(await this.#resend())) throw error;
			return this.#fetchLog();
		});
	}

	/** Fetches the log's state, and verifies it against this key's signature and what this browser saw last. */
	async #fetchLog() {
		const { slots, urls } = this.#memory;
		check(Object.keys(slots).length > 0, "no-key");
		/** @type {HostState} */
		const state = await this.#request("state");
		check(Object.hasOwn(slots, state.key), "wrong-key");
		const slot = slots[state.key];
		const [{ last, pending }, log] = [slot, await rebuild(slot.key, state)];
		if (last && state.size < last.size) {
			// A log that is merely behind ends where one of our batches ends, or outside them.
			const batch = slot.recent?.find(({ from, size }) => from < state.size && state.size <= size);
			throw new SignerError(log.isOurs && batch && !isSame(batch, state) ? "diverged" : "host-behind");
		}
		// Until a key has signed, the log is empty or ends at the cut-off where that key replaced another.
		check(log.isOurs || isSame(state, last ?? state.cutoff), "bad-state");
		check(!last || (await this.#extends(state, last)), "diverged");
		for (const known of [last, pending])
			check(!isSame(state, known) || known?.kinds === log.position.kinds, "bad-state");

		const offered = state.peers.map(({ url }) => url).filter((url) => /^https?:\/\/[^\s?#]{1,255}$/.test(url));
		const ordered = [...urls.filter((url) => offered.includes(url)), ...offered]; // see #ask()
		this.#memory.urls = [...new Set(ordered)].slice(0, URLS_MAX);
		this.#memory.current = state.key;
		if (log.isOurs && !pending) slot.last = log.position;
		await this.#save();
		return { slot, log };
	}

	/**
	 * The lineages of those entries that the host proves. Its word alone could cancel an erasure.
	 * @param {Log} log @param {number[]} indices
	 */
	async #lineages({ state }, indices) {
		/** @type {Map<number, number>} */
		const lineages = new Map();
		for (const queue = [...new Set(indices)].filter((index) => Number.isSafeInteger(index) && index >= 0); queue.length > 0; ) {
			const { entries } = await this.#request(`state?entries=${queue.slice(0, ENTRIES_ASKED)}&since=${state.size}`);
			if (!(entries?.length > 0)) break;
			for (const [i, index] of queue.splice(0, entries.length).entries()) {
				const salt = (await readProven(entries[i], index, state).catch(() => null))?.[4]?.bin;
				if (salt) lineages.set(index, fromUint(salt.subarray(0, 4)));
			}
		}
		return lineages;
	}

	/**
	 * Removes old batches, those of replaced keys, and the text that another device has erased. The host has them all.
	 * @param {Slot} slot @param {Log} log @param {number} time
	 */
	async #prune(slot, log, time) {
		const recent = (slot.recent ?? []).filter((batch) => batch.time > time - RECENT_SECONDS);
		const indices = recent.flatMap(({ items }) => items).flatMap(({ listing }) => {
			const index = log.view.get(listing?.key ?? "")?.index ?? 0;
			return index > (listing?.newest ?? Infinity) ? index : [];
		});
		const lineages = await this.#lineages(log, indices);
		await dropErased(recent, (key) => {
			const index = log.view.get(key)?.index ?? Infinity;
			return { index, lineage: lineages.get(index) };
		});
		for (const one of Object.values(this.#memory.slots)) one.recent = one === slot ? recent : undefined;
		await this.#save();
	}

	/** As resend(). A stored batch is included only if it is announced, because the user may have cancelled it. */
	async #resend() {
		if (!Object.values(this.#memory.slots).some(({ recent, pending }) => recent?.length || pending)) return false;
		const host = await this.#request("state?held=yes");
		if (!Object.hasOwn(this.#memory.slots, host.key)) return false;
		const { key, recent = [], pending } = this.#memory.slots[host.key];
		const announced = pending?.batch && isSame(pending, host.announced) ? [pending.batch] : [];
		/** @type {Batch[]} The consecutive batches around the end of the host's log. */
		let run = [];
		for (const batch of [...recent, ...announced]) {
			const isRevoked = batch.amendment < host.suspension && batch.size > host.cutoff.size;
			if (isRevoked || !(batch.size > host.settled)) continue;
			if (batch.from === run.at(-1)?.size) run.push(batch);
			else if (batch.from <= host.size) run = [batch];
		}
		const end = run.at(-1)?.size ?? 0;
		if (!(end > host.size)) return false;

		// The host verifies the announced checkpoint without its limits, but not if one of its listings is erased here.
		const known = run.filter((batch) => isSame(batch, host.announced)).map(({ size }) => size);
		let at = Math.max(run[0].from, host.settled);
		for (const goal of new Set([...known, end]))
			for (let to; at < goal && (to = await this.#resendUnder(key, host, run.filter(({ size }) => size <= goal), at)); ) at = to;
		return (await this.#request("state?held=yes")).size > host.size;
	}

	/**
	 * Sends one bundle, and returns where it ends, or 0 if the host cannot verify it. Only the announced checkpoint can be
	 * reached in parts; in place of another, an earlier one is used.
	 * @param {Key} key @param {{log: number, announced: Checkpoint}} host @param {Batch[]} run @param {number} from
	 * @returns {Promise<number>}
	 */
	async #resendUnder(key, host, run, from) {
		const last = run.at(-1);
		if (!last || last.size <= from) return 0;
		const { bundle, to } = await makeBundle(key, host.log, run, from);
		if (to < last.size && !isSame(last, host.announced))
			return this.#resendUnder(key, host, run.filter(({ size }) => size <= to), from);
		return this.#request("batch?resend=yes", bundle).then(() => to, (error) => {
			if (!["invalid", "behind", "conflict"].includes(error.code)) throw error;
			return 0;
		});
	}

	/** Whether the host's log contains an earlier one. @param {HostState} state @param {Checkpoint} older */
	async #extends(state, older) {
		if (older.size === 0 || older.size >= state.size) return older.size === 0 || isSame(state, older);
		/** @type {HostState} */
		const again = await this.#request(`state?since=${older.size}`);
		check(isSame(again, state), "conflict");
		check(again.consistency, "no-proof");
		return isConsistent(older, state, again.consistency);
	}

	/**
	 * Asks nodes for their checkpoints until three have given a usable answer, or none or no time is left. Also returns
	 * the order for the next time: nodes that answered, those that were not asked, and those that failed.
	 * @typedef {Awaited<ReturnType<typeof readNote>>} Note
	 * @param {Key} key @param {string[]} urls @param {(note: Note) => boolean} isUsable
	 */
	async #ask(key, urls, isUsable) {
		/** @type {Map<string, Note>} */
		const notes = new Map();
		const [queue, deadline] = [[...urls], Date.now() + 3 * NODE_TIMEOUT_MS];
		/** @param {string} url */
		const askOne = async (url) => {
			const response = await this.#options.fetch(`${url}/log/${key.member}/checkpoint?newest=1`, {
				cache: "no-store", credentials: "omit", redirect: "error", signal: AbortSignal.timeout(NODE_TIMEOUT_MS),
			});
			const text = await readBody(response, NOTE_BYTES_MAX);
			return !response.ok && JSON.parse(text).code === "empty" ? emptyNote() : readNote(key, text);
		};
		await Promise.all(Array.from({ length: NODES_ASKED }, async () => {
			for (let url; Date.now() < deadline && (url = queue.shift()); ) {
				const note = await askOne(url).catch(() => null);
				if (note && isUsable(note)) return void notes.set(url, note);
			}
		}));
		return { notes: [...notes.values()], urls: [...new Set([...notes.keys(), ...queue, ...urls])] };
	}

	/** Refuses if another node knows more than the host, and counts the answers. @param {Slot} slot @param {Log} log */
	async #consult({ key, pending }, { state, isOurs }) {
		// A note without our signature proves nothing. It counts as an answer only if it agrees with the host.
		const { notes, urls } = await this.#ask(key, this.#memory.urls, (note) => note.isOurs || isSame(note, state));
		for (const note of notes) {
			if (isSame(note, state) || isSame(note, pending)) continue;
			check(note.size <= state.size, "host-behind");
			check(note.size < state.size && isOurs, "fork");
		}
		this.#memory.urls = urls;
		return notes.length;
	}

	/**
	 * Resends a stored batch if the log ends where it begins, and otherwise drops it.
	 * @param {Slot} slot @param {Log} log @param {string} tag
	 */
	async #settle(slot, log, tag) {
		const { pending } = slot;
		if (!pending) return "none";
		if (isSame(log.state, slot.last)) {
			check(!pending.tag || pending.tag === tag, "unsent-batch", { tag: pending.tag });
			await this.#consult(slot, log);
			await this.#send(slot);
			return "published";
		}
		const isPublished = await this.#extends(log.state, pending);
		if (isPublished) await this.#remember(slot, pending);
		await this.#drop(slot, log.position);
		return isPublished ? "published" : "discarded";
	}

	/**
	 * Adds the stored batch to the recent ones, and applies its erasures to them.
	 * @param {Slot} slot @param {NonNullable<Slot["pending"]>} pending
	 */
	async #remember(slot, { size, batch }) {
		slot.published = size;
		if (!batch) return; // it was stored by release 0.10.0 or earlier
		const recent = [...(slot.recent ?? []), batch];
		const newest = new Map(batch.items.map(({ listing }, i) => [listing?.key, { index: batch.from + i, lineage: listing?.lineage }]));
		await dropErased(recent, (key) => newest.get(key));
		let bytes = 0;
		slot.recent = recent.reverse().filter(({ items }) => (bytes += items.reduce((sum, { entry }) => sum + entry.length, 0)) <= RECENT_BYTES_MAX).reverse();
	}

	/** Removes the stored batch. @param {Slot} slot @param {Position} [last] where the log now ends */
	#drop(slot, last = slot.last) {
		Object.assign(slot, { last, pending: undefined });
		return this.#save();
	}

	/** Sends the stored batch. It stays stored unless the outcome is certain. @param {Slot} slot */
	async #send(slot) {
		const pending = /** @type {NonNullable<Slot["pending"]>} */ (slot.pending);
		try {
			check(isSame(pending, await this.#request("batch", pending.bundle)), "unreachable");
		} catch (error) {
			const { code } = /** @type {SignerError} */ (error);
			if (["invalid", "too-large", "too-many-listings"].includes(code)) await this.#drop(slot);
			if (code !== "conflict") throw error;
			const { log } = await this.#load(); // another device was faster, if the host can prove it
			if (isSame(log.state, slot.last) || (await this.#settle(slot, log, pending.tag)) === "discarded") throw error;
			return;
		}
		await this.#remember(slot, pending);
		await this.#drop(slot, { size: pending.size, root: pending.root, kinds: pending.kinds });
	}
}
