/* Creates and uses passkeys for the forms of account-passkey.html. The server verifies the result. */
(function () {
	"use strict";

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
				authenticatorSelection: { residentKey: "required", requireResidentKey: true, userVerification: "required" },
				excludeCredentials: data.known.split(" ").filter(Boolean).map((id) => ({ type: "public-key", id: decode(id) })),
				timeout: 300000,
			},
		}));
		const response = /** @type {AuthenticatorAttestationResponse} */ (credential.response);
		return {
			client_data: response.clientDataJSON,
			authenticator_data: response.getAuthenticatorData(),
			key: response.getPublicKey(),
		};
	}

	/**
	 * @param {DOMStringMap} data
	 * @param {Uint8Array} challenge
	 * @returns {Promise<Record<string, ArrayBuffer | null>>} form fields
	 */
	async function get(data, challenge) {
		const credential = /** @type {PublicKeyCredential} */ (await navigator.credentials.get({
			publicKey: { challenge, rpId: data.party, userVerification: "required", timeout: 300000 },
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
	if (!controls || !window.PublicKeyCredential || !AuthenticatorAttestationResponse.prototype.getPublicKey) return;
	const form = /** @type {HTMLFormElement} */ (controls.closest("form"));
	const status = document.getElementById("passkey-status");
	let busy = false;

	document.getElementById("passkey-unsupported").hidden = true;
	controls.hidden = false;
	form.addEventListener("submit", async (event) => {
		const data = controls.dataset;
		event.preventDefault();
		if (busy) return;
		busy = true;
		status.textContent = "";
		try {
			const reply = await fetch(data.url, { cache: "no-store" });
			if (!reply.ok) throw new Error(reply.statusText);
			const fields = await (data.handle ? create : get)(data, decode(await reply.text()));
			for (const [name, bytes] of Object.entries(fields)) {
				const input = /** @type {HTMLInputElement} */ (form.querySelector(`input[name=${name}]`));
				input.value = encode(bytes);
			}
			form.submit();
		} catch (error) {
			status.textContent = error.name === "InvalidStateError" ? data.duplicate : data.failed;
		}
		busy = false;
	});
})();
