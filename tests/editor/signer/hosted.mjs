/* A hosted member on real nodes, without the editor: its two routes are answered directly by the host's node. */
import { once } from "node:events";
import net from "node:net";
import { createKey, decode, encode, joinRequest } from "./host.mjs";

/** @typedef {import("../../browser/hosted/federation.js").Member} Member */

/** Admits the member "ngo", and lets alpha host it. @param {import("../../browser/hosted/federation.js").Federation} federation */
export async function admit(federation) {
	const identity = { federation: (await federation.alpha.json("status")).federation.id, member: "ngo" };
	const { key, recovery } = await createKey(identity, "passphrase");
	const request = await joinRequest(key, { title: "Water Network", country: "MW", sector: "statistics" });
	await federation.amend("--admit-request", federation.file("request", request));
	await federation.alpha.fedcat("host", "add", "ngo");
	return { identity, key, recovery };
}

/** Sends one request to a node's restricted socket. @param {Member} node @param {object} request */
async function ask(node, request) {
	const [socket, body, length] = [net.connect(`${node.dir}/publish/sock`), encode(request), Buffer.alloc(4)];
	await once(socket, "connect");
	length.writeUInt32BE(body.length);
	socket.write(Buffer.concat([length, body]));
	let reply = Buffer.alloc(0);
	for await (const data of socket) {
		reply = Buffer.concat([reply, data]);
		if (reply.length >= 4 && reply.length === 4 + reply.readUInt32BE()) break;
	}
	return decode(reply.subarray(4));
}

/** Answers a request for signing/state or signing/batch. @param {Member} node @param {string} url @param {Uint8Array} [body] */
export async function answer(node, url, body) {
	if (body) return fetch(`${node.url}/api/v1/bundles`, { method: "POST", body });
	const { ok, error } = await ask(node, { op: "hosted-state", member: "ngo", since: Number(url.split("since=")[1] ?? 0) });
	return Response.json(ok ?? error, { status: ok ? 200 : 503 });
}
