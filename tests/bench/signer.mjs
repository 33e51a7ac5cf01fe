/* Times the signer in Chromium, with its own storage and lock and with real nodes. bench_signer runs this. */
import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import { buffer } from "node:stream/consumers";
import user from "../browser/editor/user.js";
import fixture from "../browser/hosted/federation.js";
import { Host, SOURCE } from "../editor/signer/host.mjs";
import { admit, answer } from "../editor/signer/hosted.mjs";

const [LISTINGS, CHANGES, ROUNDS, GOAL_SECONDS] = [10_000, 1000, 5, 5];
const federation = new fixture.Federation(process.argv[2]);
const copy = new Host("");
let posted = 0;

const server = http.createServer(async (request, response) => {
	if (request.url === "/signer.js") return response.writeHead(200, { "Content-Type": "text/javascript" }).end(SOURCE);
	if (!request.url.startsWith("/signing/")) return response.writeHead(200, { "Content-Type": "text/html" }).end();
	const body = request.method === "POST" ? await buffer(request) : undefined;
	if (body) posted = Date.now();
	const reply = await answer(federation.alpha, request.url, body);
	if (body && reply.ok) copy.submit(body);
	response.writeHead(reply.status).end(await reply.text());
});

/**
 * Puts listings of about 1 kB.
 * @param {import("playwright-core").Page} page @param {number[]} numbers @param {string} title
 * @returns {Promise<number[]>} the seconds until the host received the signed batch, and until its reply
 */
async function publish(page, numbers, title) {
	const description = { en: "Yield by variety, district and season. ".repeat(25).trim() };
	const changes = numbers.map((number) => copy.put(`rice-${number}`, `${title} ${number}`, { description }));
	const { start, taken, end } = await page.evaluate(
		async (list) => ({ start: Date.now(), ...(await globalThis.signer.publish(list)), end: Date.now() }), changes);
	assert.equal(taken, numbers.length);
	return [(posted - start) / 1000, (end - start) / 1000];
}

const browser = await user.launch();
try {
	await federation.start();
	await once(server.listen(0, "127.0.0.1"), "listening");
	const page = await browser.newPage();
	await page.goto(`http://127.0.0.1:${server.address().port}/`);
	await page.evaluate(async ({ identity, recovery }) => {
		const { Signer, openRecovery } = await import("/signer.js");
		globalThis.signer = new Signer({ ...identity, base: "" });
		await globalThis.signer.keep(await openRecovery(recovery, "passphrase", identity));
		await globalThis.signer.publish([]);
	}, { ...(await admit(federation)), key: null });
	for (let from = 0; from < LISTINGS; from += CHANGES) await publish(page, Array.from({ length: CHANGES }, (_, i) => from + i), "Rice");

	const session = await browser.newBrowserCDPSession();
	const cpuSeconds = async () => (await session.send("SystemInfo.getProcessInfo")).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
	const times = [];
	for (let round = 0; round < ROUNDS; round++) {
		const before = await cpuSeconds();
		const [signed, stored] = await publish(page, Array.from({ length: CHANGES }, (_, i) => (i * LISTINGS) / CHANGES + round), "Maize");
		const cpu = (await cpuSeconds()) - before;
		console.log(`sent after ${signed.toFixed(2)} s, stored after ${stored.toFixed(2)} s; Chromium used ${cpu.toFixed(2)} s of CPU time`);
		times.push(signed);
	}
	const median = times.sort((a, b) => a - b)[ROUNDS >> 1];
	console.log(`${CHANGES} changes to ${LISTINGS} listings: median ${median.toFixed(2)} s, goal ${GOAL_SECONDS} s`);
	process.exitCode = median <= GOAL_SECONDS ? 0 : 1;
} finally {
	await browser.close();
	server.close();
	assert.deepEqual(await federation.stop(), []);
}
