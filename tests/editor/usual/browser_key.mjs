/* The signer on a new device, for browser_key.py.  Each line of the output is a request for the editor or the result,
 * and each line of the input is the task or a response. */
import readline from "node:readline";
import { Device, createKey, openRecovery } from "../signer/host.mjs";

const PASSPHRASE = "a passphrase that is long enough";
const lines = readline.createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const read = async () => JSON.parse((await lines.next()).value);
const { identity, recovery, draft } = await read();

/** @param {string} path @param {Record<string, string>} [fields] @returns {Promise<Response>} */
async function ask(path, fields) {
	console.log(JSON.stringify({ path, fields }));
	const { status, body } = await read();
	return new Response(body, { status });
}

if (recovery === null) {
	console.log(JSON.stringify({ result: (await createKey(identity, PASSPHRASE)).recovery }));
} else {
	const signer = new Device().tab(identity, async (url, { body }) => {
		if (!url.startsWith("/hosted/")) throw new TypeError("there are no other nodes");
		return ask(url.slice("/hosted".length), body ? { bundle: Buffer.from(body).toString("base64url") } : undefined);
	});
	await signer.keep(await openRecovery(recovery, PASSPHRASE, identity));
	await signer.publish([]); // as after opening a recovery file
	for (let batch; draft && (batch = await (await ask(draft.path, draft.fields)).json()).changes; )
		await signer.publish(batch.changes, "", { more: batch.done + batch.changes.length < batch.total });
	console.log(JSON.stringify({ result: "" }));
}
process.stdin.destroy();
