/* A hosted member on real nodes, without the editor: its two routes are answered directly by the host's node. */
import { once } from "node:events";
import net from "node:net";
import { createKey, decode, encode, joinRequest } from "./host.mjs";

/** @typedef {import("../../browser/hosted/federation.js").Member} Member */

const PIECE_BYTES = 500_000;

/** Admits the member "ngo", and lets alpha host it. @param {import("../../browser/hosted/federation.js").Federation} federation */
export async function admit(federation) {
	const identity = { federation: (await federation.alpha.json("status")).federation.id, member: "ngo" };
	const { key, recovery } = await createKey(identity, "passphrase");
	const request = await joinRequest(key, { title: "Water Network", country: "MW", sector: "statistics" });
	await federation.amend("--admit-request", federation.file("request", request));
	await federation.alpha.fedcat("host", "add", "ngo");
	return { identity, key, recovery };
}

/** Sends requests to a node's restricted socket, and returns the last reply. @param {Member} node @param {object[]} requests */
async function ask(node, requests) {
	const socket = net.connect(`${node.dir}/publish/sock`);
	await once(socket, "connect");
	const parts = socket[Symbol.asyncIterator]();
	let reply;
	for (const body of requests.map(encode)) {
		const length = Buffer.alloc(4);
		length.writeUInt32BE(body.length);
		socket.write(Buffer.concat([length, body]));
		for (reply = Buffer.alloc(0); reply.length < 4 || reply.length < 4 + reply.readUInt32BE(); )
			reply = Buffer.concat([reply, (await parts.next()).value]);
	}
	socket.destroy();
	return decode(reply.subarray(4));
}

/** Answers a request for signing/state or signing/batch. @param {Member} node @param {string} url @param {Uint8Array} [body] */
export async function answer(node, url, body) {
	const query = new URLSearchParams(url.split("?")[1]);
	if (body && !query.has("resend")) return fetch(`${node.url}/api/v1/bundles`, { method: "POST", body });
	const request = { op: body ? "hosted-submit" : "hosted-state", member: "ngo" };
	const requests = [];
	for (let at = 0; at < body?.length; at += PIECE_BYTES) {
		const bundle = Buffer.from(body.subarray(at, at + PIECE_BYTES)).toString("base64");
		requests.push({ ...request, bundle, resend: true, more: at + PIECE_BYTES < body.length });
	}
	if (!body) {
		const entries = query.get("entries")?.split(",").map(Number);
		requests.push({ ...request, since: Number(query.get("since")), held: query.has("held"), ...(entries && { entries }) });
	}
	const { ok, error } = await ask(node, requests);
	if (error?.code === "partial") error.code = "behind";
	return Response.json(ok ?? error, { status: ok?.status ?? (ok ? 200 : 503) });
}
