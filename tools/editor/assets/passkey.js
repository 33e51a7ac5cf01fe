/* Creates and uses passkeys for the forms of account-passkey.html and officer-passkey.html.
 * The server verifies the result. */
(function () {
	"use strict";

	const ID_AT = 55; /* in the authenticator data: the credential's id, after its length and before its key */

	/**
	 * @param {ArrayBuffer | null} bytes
	 * @returns {string} base64url
	 */
	function encode(bytes) {
		const text = String.fromCharCode(...new Uint8Array(bytes || new ArrayBuffer(0)));
		return btoa(text).replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");
	}

	/**
	 * @param {string} text base64url
	 * @returns {Uint8Array}
	 */
	function decode(text) {
		return Uint8Array.from(atob(text.replace(/-/g, "+").replace(/_/g, "/")), (c) => c.charCodeAt(0));
	}

	/**
	 * Decode the first CBOR item (RFC 8949), with the types and definite lengths that authenticators use.
	 * @param {Uint8Array} bytes
	 * @returns {any} a number, string, Uint8Array, array or Map
	 */
	function readCbor(bytes) {
		let at = 0;
		const take = (/** @type {number} */ len) => {
			if (len > bytes.length - at) throw new Error("truncated CBOR");
			return bytes.subarray(at, at += len);
		};
		/** @returns {any} */
		function item() {
			const [head] = take(1), type = head >> 5, extra = head & 31;
			if (type > 5 || extra > 26) throw new Error("unsupported CBOR");
			const number = extra < 24 ? extra : take(1 << (extra - 24)).reduce((sum, byte) => sum * 256 + byte, 0);
			if (type < 2) return type === 0 ? number : -1 - number;
			if (type < 4) return type === 2 ? take(number) : String.fromCharCode(...take(number));
			const items = [];
			while (items.length < number) items.push(type === 4 ? item() : [item(), item()]);
			return type === 4 ? items : new Map(items);
		}
		return item();
	}

	/**
	 * @param {Map<number, any>} key a COSE key (RFC 9053) with one of the three requested algorithms
	 * @returns {Promise<ArrayBuffer>} its SubjectPublicKeyInfo
	 */
	async function exportKey(key) {
		const algorithm = key.get(3);
		if (algorithm === -257) {
			const jwk = { kty: "RSA", n: encode(key.get(-1)), e: encode(key.get(-2)) };
			const rsa = await crypto.subtle.importKey("jwk", jwk, { name: "RSASSA-PKCS1-v1_5", hash: "SHA-256" }, true, []);
			return crypto.subtle.exportKey("spki", rsa);
		}
		/* Not every browser can import Ed25519, and a curve's DER has a fixed start. */
		const start = decode(algorithm === -7 ? "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE" : "MCowBQYDK2VwAyEA");
		const numbers = algorithm === -7 ? [key.get(-2), key.get(-3)] : [key.get(-2)];
		const der = new Uint8Array(start.length + 32 * numbers.length);
		der.set(start);
		numbers.forEach((number, i) => der.set(number, start.length + 32 * (i + 1) - number.length));
		return der.buffer;
	}

	/**
	 * @param {DOMStringMap} data
	 * @param {Uint8Array} challenge
	 * @returns {Promise<Record<string, ArrayBuffer | null>>} form fields
	 */
	async function create(data, challenge) {
		const credential = /** @type {PublicKeyCredential} */ (await navigator.credentials.create({
			publicKey: {
				challenge,
				rp: { id: data.party, name: data.party },
				user: { id: decode(data.handle), name: data.user, displayName: data.user },
				pubKeyCredParams: [-7, -8, -257].map((alg) => ({ type: "public-key", alg })),
				authenticatorSelection: {
					/* A council passkey should not be offered for signing in. */
					residentKey: data.council ? "discouraged" : "required",
					requireResidentKey: !data.council,
					userVerification: "required",
				},
				excludeCredentials: data.known.split(" ").filter(Boolean).map((id) => ({ type: "public-key", id: decode(id) })),
				timeout: 300000,
			},
		}));
		const response = /** @type {AuthenticatorAttestationResponse} */ (credential.response);
		/* KeePassXC's getAuthenticatorData() lacks the credential, and other extensions lack getPublicKey(). */
		const attested = readCbor(new Uint8Array(response.attestationObject)).get("authData");
		const key = readCbor(attested.subarray(ID_AT + attested[ID_AT - 2] * 256 + attested[ID_AT - 1]));
		return { client_data: response.clientDataJSON, authenticator_data: attested, key: await exportKey(key) };
	}

	/**
	 * @param {DOMStringMap} data
	 * @param {Uint8Array} challenge
	 * @returns {Promise<Record<string, ArrayBuffer | null>>} form fields
	 */
	async function get(data, challenge) {
		/** @type {PublicKeyCredentialDescriptor[]} */
		const allowCredentials = data.credential ? [{ type: "public-key", id: decode(data.credential) }] : [];
		const credential = /** @type {PublicKeyCredential} */ (await navigator.credentials.get({
			publicKey: { challenge, rpId: data.party, allowCredentials, userVerification: "required", timeout: 300000 },
		}));
		const response = /** @type {AuthenticatorAssertionResponse} */ (credential.response);
		return {
			id: credential.rawId,
			handle: response.userHandle,
			client_data: response.clientDataJSON,
			authenticator_data: response.authenticatorData,
			signature: response.signature,
		};
	}

	const controls = document.getElementById("passkey-controls");
	if (!controls || !window.PublicKeyCredential) return;
	const form = /** @type {HTMLFormElement} */ (controls.closest("form"));
	const status = document.getElementById("passkey-status");
	let busy = false;

	/**
	 * @param {string} name
	 * @returns {HTMLInputElement}
	 */
	function input(name) {
		return form.querySelector(`input[name=${name}]`);
	}

	/**
	 * @param {DOMStringMap} data
	 * @returns {Promise<Record<string, ArrayBuffer | null>>} form fields
	 */
	async function runForAccount(data) {
		const reply = await fetch(data.url, { cache: "no-store" });
		if (!reply.ok) throw new Error(reply.statusText);
		return (data.handle ? create : get)(data, decode(await reply.text()));
	}

	/**
	 * @param {DOMStringMap} data
	 * @returns {Promise<Record<string, ArrayBuffer | null>>} form fields
	 */
	async function runForCouncil(data) {
		if (data.handle) return create(data, decode(data.challenge));
		const body = new URLSearchParams({ _token: input("_token").value, action: data.council, subject: data.subject });
		/* The challenge covers the text that will be published. */
		for (const text of form.querySelectorAll("textarea"))
			if (["statement", "note"].includes(text.name)) body.set(text.name, text.value);
		const reply = await fetch(data.url, { method: "POST", body });
		/* The response to the unsigned form explains the refusal. */
		if (!reply.ok) return { signature: null };
		const { nonce, challenge, credential, rp_id: party } = await reply.json();
		const { client_data, authenticator_data, signature } = await get({ party, credential }, decode(challenge));
		input("nonce").value = nonce;
		return { client_data, authenticator_data, signature };
	}

	document.getElementById("passkey-unsupported").hidden = true;
	controls.hidden = false;
	form.addEventListener("submit", async (event) => {
		const data = controls.dataset;
		if (event.submitter?.matches("[name=preview]")) return;
		event.preventDefault();
		if (busy) return;
		busy = true;
		status.textContent = "";
		try {
			const fields = await (data.council ? runForCouncil : runForAccount)(data);
			for (const [name, bytes] of Object.entries(fields)) input(name).value = encode(bytes);
			/* A page that answered a POST is not cached, so Back would show the browser's error page. */
			const before = /** @type {HTMLAnchorElement | null} */ (document.getElementById("before-preview"));
			if (data.council) history.replaceState(null, "", before?.href ?? location.href);
			form.submit();
		} catch (error) {
			/** @type {Record<string, string>} */
			const messages = { InvalidStateError: data.duplicate, SecurityError: data.elsewhere };
			status.textContent = messages[error.name] || data.failed;
		}
		busy = false;
	});
})();
