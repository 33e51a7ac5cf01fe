/* Connects the signer to the editor, which accepts only forms with the token of the session. */
import { Signer } from "./signer.js";

const BASE = new URL("..", import.meta.url).pathname.replace(/\/$/, "");
const ENCODED_BYTES = 3 * 8192; // a multiple of three, so that only the last piece has padding

/**
 * @param {Uint8Array} bytes
 * @returns {string} base64url, which a form need not escape
 */
function encode(bytes) {
	let text = "";
	for (let at = 0; at < bytes.length; at += ENCODED_BYTES) {
		text += btoa(String.fromCharCode.apply(null, bytes.subarray(at, at + ENCODED_BYTES)));
	}
	return text.replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");
}

/**
 * Fetch JSON from the editor. The pages that it sends after the end of a session become the code "signed-out".
 * A proxy's 413 needs a code too: the signer would otherwise resend that batch before every later one.
 * @param {string | URL} url
 * @param {RequestInit} options
 * @returns {Promise<Response>}
 */
export async function fetchJson(url, options) {
	const reply = await fetch(url, { ...options, credentials: "same-origin", redirect: "manual" });
	const isJson = reply.headers.get("Content-Type")?.includes("json");
	if (reply.type === "opaqueredirect" || (reply.status === 403 && !isJson)) {
		return Response.json({ code: "signed-out" }, { status: 403 });
	}
	if (reply.status === 413 && !isJson) {
		return Response.json({ code: "too-large", detail: "HTTP 413 from the host's web server" }, { status: 413 });
	}
	return reply.status === 410 && !isJson ? Response.json({ code: "not-hosted" }, { status: 403 }) : reply;
}

/**
 * @param {{federation: string, member: string, token: string, moves?: boolean}} page the federation id, member name and
 *   form token, and whether an approver has chosen to move back to this host
 * @returns {Signer}
 */
export function openSigner({ federation, member, token, moves }) {
	/** @type {(url: string, options?: RequestInit) => Promise<Response>} */
	const send = (url, options = {}) => {
		if (!String(url).startsWith(`${BASE}/signing/`)) return fetch(url, options);
		if (moves) url += `${url.includes("?") ? "&" : "?"}move=yes`;
		if (options.method !== "POST") return fetchJson(url, options);
		const body = new URLSearchParams({ _token: token, bundle: encode(/** @type {Uint8Array} */ (options.body)) });
		return fetchJson(url, { ...options, headers: {}, body });
	};
	return new Signer({ federation, member, base: BASE, fetch: send });
}
