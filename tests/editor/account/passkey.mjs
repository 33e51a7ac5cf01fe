/* Runs assets/passkey.js with a password manager that offers only the standard's first two fields. */
import assert from "node:assert/strict";
import { createHash, generateKeyPairSync, randomBytes, webcrypto } from "node:crypto";
import { readFileSync } from "node:fs";
import vm from "node:vm";

const SCRIPT = new vm.Script(readFileSync(process.argv[2], "utf8"));
const SEED = process.env.SEED ?? "1";

/**
 * @param {number | string | Buffer | Map<any, any>} value
 * @returns {Buffer} CBOR
 */
function cbor(value) {
	const head = (/** @type {number} */ type, /** @type {number} */ n) =>
		Buffer.from(n < 24 ? [type << 5 | n] : n < 256 ? [type << 5 | 24, n] : [type << 5 | 25, n >> 8, n & 255]);
	if (typeof value === "number") return value < 0 ? head(1, -1 - value) : head(0, value);
	if (value instanceof Map) return Buffer.concat([head(5, value.size), ...[...value].flat().map(cbor)]);
	return Buffer.concat([head(typeof value === "string" ? 3 : 2, value.length), Buffer.from(value)]);
}

/**
 * Press "Create a passkey".
 * @param {Buffer} attestation
 * @returns {Promise<Record<string, { value?: string }> | null>} the submitted fields; null after an error message
 */
async function register(attestation) {
	/** @type {Record<string, { value?: string }>} */
	const fields = {};
	const status = { textContent: "" };
	let press, isSubmitted = false;
	const form = {
		querySelector: (/** @type {string} */ selector) => fields[selector.slice("input[name=".length, -1)] = {},
		addEventListener: (/** @type {string} */ _, /** @type {Function} */ listener) => { press = listener; },
		submit: () => { isSubmitted = true; },
	};
	const dataset = { council: "register", handle: "AA", challenge: "AA", known: "", failed: "failed" };
	const response = { clientDataJSON: Buffer.from("{}"), attestationObject: attestation };
	SCRIPT.runInNewContext({
		atob, btoa, crypto: webcrypto,
		window: { PublicKeyCredential: {} },
		history: { replaceState() {} }, location: { href: "/council" },
		navigator: { credentials: { create: async () => ({ response }) } },
		document: { getElementById: (/** @type {string} */ id) => id === "passkey-status" ? status : { dataset, closest: () => form } },
	});
	await press({ preventDefault() {} });
	assert.equal(status.textContent, isSubmitted ? "" : "failed");
	return isSubmitted ? fields : null;
}

console.log(`seed ${SEED}`);
for (const [type, options, parts] of [
	["ec", { namedCurve: "P-256" }, [[1, 2], [3, -7], [-1, 1], [-2, "x"], [-3, "y"]]],
	["ed25519", {}, [[1, 1], [3, -8], [-1, 6], [-2, "x"]]],
	["rsa", { modulusLength: 2048 }, [[1, 3], [3, -257], [-1, "n"], [-2, "e"]]],
]) {
	const { publicKey } = generateKeyPairSync(type, options), jwk = publicKey.export({ format: "jwk" });
	const key = new Map(parts.map(([label, part]) => [label, typeof part === "string" ? Buffer.from(jwk[part], "base64url") : part]));
	const extensions = cbor(new Map([["credProtect", 2]]));
	const data = Buffer.concat([randomBytes(53), Buffer.from([1, 4]), randomBytes(260), cbor(key), extensions]);
	const attestation = cbor(new Map([["fmt", "none"], ["attStmt", new Map()], ["authData", data]]));
	const fields = await register(attestation);
	assert.equal(fields.authenticator_data.value, data.toString("base64url"));
	assert.equal(fields.key.value, publicKey.export({ format: "der", type: "spki" }).toString("base64url"));

	for (let i = 0; i < 100; i++) {
		const chance = createHash("sha256").update(`${SEED} ${type} ${i}`).digest();
		const at = chance.readUInt16BE() % attestation.length, damaged = Buffer.from(attestation);
		damaged[at] = chance[2];
		await register(damaged); /* it ends, with fields or a message */
		assert.equal(await register(attestation.subarray(0, at)), null);
	}
}
