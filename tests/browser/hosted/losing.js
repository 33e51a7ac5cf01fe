/* Destroys the host "alpha" after changes that no other node has received, and restores it from a backup. */
"use strict";
const { createHash } = require("crypto");
const fs = require("fs");
const path = require("path");
const { waitFor } = require("../editor/site");

/** @typedef {import("./federation").Federation} Federation */

/** Waits until all nodes have the same logs. @param {Federation} federation */
async function spread(federation) {
	const vector = async (/** @type {{url: string}} */ { url }) => (await (await fetch(`${url}/api/v1/status`)).json()).vector;
	await waitFor(async () => new Set(await Promise.all(federation.members.map(vector))).size === 1, "the same logs");
}

/** Makes last night's backup, and stops the other nodes unless they should receive more. @param {Federation} federation */
async function backUp(federation, isIsolated = true) {
	await spread(federation);
	await federation.alpha.fedcat("backup", path.join(federation.work, "night"));
	if (isIsolated) await Promise.all([federation.beta.stop(), federation.gamma.stop()]);
}

/** The host's checkpoint of "ngo", as a bundle without entries. @param {Federation} federation */
async function announcement({ alpha }) {
	const { federation, members } = await alpha.json("status");
	const note = Buffer.from(await (await fetch(`${alpha.url}/log/ngo/checkpoint`)).arrayBuffer());
	const [head, end] = [Buffer.alloc(9, "H"), Buffer.alloc(13, "E")];
	head.writeUInt32BE(4 + note.length, 1);
	head.writeUInt32BE(members.find(({ name }) => name === "ngo").index, 5);
	end.writeUInt32BE(40, 1);
	end.writeBigUInt64BE(1n, 5);
	const start = Buffer.concat([Buffer.from(`fedcat-bundle v1 ${federation.id}\n`), head, note]);
	return Buffer.concat([start, end, createHash("sha256").update(start).digest()]);
}

/** @param {Federation} federation @param {Buffer} [announced] the checkpoint that another node has heard */
async function restore(federation, announced) {
	const { alpha, gamma } = federation;
	await Promise.all(federation.members.map((member) => member.stop()));
	fs.rmSync(alpha.dir, { recursive: true });
	await alpha.fedcat("restore", path.join(federation.work, "night"));
	if (announced) await gamma.fedcat("bundle", "import", federation.file("announced", announced)).catch(() => {}); // it is incomplete
	for (const member of federation.members) await member.startNode();
	await waitFor(async () => {
		const [host, other] = await Promise.all([alpha, gamma].map((node) => node.member("ngo")));
		return (await alpha.json("status")).signing.confirmed && host.target === other.target;
	}, "the end of the recovery");
}

module.exports = { announcement, backUp, restore, spread };
