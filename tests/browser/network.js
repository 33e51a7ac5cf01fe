/* Usage: network.js SITE GOSSIP-ADDRESS INVITATION, in the directory of test_network.sh.  This script runs the node of b. */
"use strict";
const assert = require("assert/strict");
const { execFileSync, spawn } = require("child_process");
const fs = require("fs");
const { waitFor } = require("./editor/site");
const { User, launch } = require("./editor/user");

const [, , site, gossip, invitation] = process.argv;
const axe = fs.readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");
const INTERVAL_MS = 5000;
const startPeer = () => spawn("fedcatd", ["--dir=federation/b", "--listen=127.0.0.1:0", "--http=127.0.0.1:0", `--peers=a@${gossip}`],
	{ stdio: "inherit" });
let peer = startPeer();
process.on("exit", () => peer.kill("SIGKILL"));

/** @param {string} equal the peers' flags, as the node should report them */
const awaitPeers = (equal) => waitFor(async () =>
	(await (await fetch(`${site}/api/v1/status`)).json()).peers.map((one) => one.equal).join() === equal, "the peers");

/** The page's clock is paused, so the peer's end must appear with the very next renewal. @param {User} user */
async function watchPeer({ page }) {
	await page.clock.install({ time: 0 });
	await page.clock.pauseAt(3600000);
	await waitFor(async () => await page.goto(`${site}/status`) && await page.textContent("[data-live=b]") === "In sync", "b");
	assert.equal(await page.locator("tbody tr:visible").count(), 30);
	assert.equal(await page.locator("details tbody tr").count(), 2);
	await page.focus("a[href='/members/b']");

	peer.kill("SIGKILL");
	await awaitPeers("");
	await page.clock.runFor(INTERVAL_MS);
	await page.waitForSelector("[data-live=b]:has-text('Not directly connected')");
	assert.equal(await page.locator(".links path").count(), 0);

	execFileSync("fedcat", ["publish", "missed.jsonl", "--dir=federation/a"]);
	peer = startPeer();
	await awaitPeers("true");
	await waitFor(async () => {
		await page.clock.runFor(INTERVAL_MS);
		return await page.textContent("[data-live=b]") === "In sync";
	}, "the return of b");
	execFileSync("fedcat", ["show", "a/rice-2", "--dir=federation/b"]);
	assert.equal(await page.locator(".links path").count(), 1);
	assert.equal(await page.textContent(":focus"), "Ferries");

	await page.reload();
	await page.evaluate(() => {
		window.calls = 0;
		window.fetch = () => Promise.reject(new Error(`request ${++window.calls}`));
		Object.defineProperty(document, "hidden", { value: true, writable: true });
	});
	await page.clock.runFor(60000);
	assert.equal(await page.evaluate(() => { document.hidden = false; return window.calls; }), 0);
	await page.clock.runFor(INTERVAL_MS);
	await page.waitForSelector("#network-stale");
	await page.clock.runFor(20 * 60000);
	assert.equal(await page.evaluate(() => window.calls), 119);
}

/** @param {User} user */
async function watchPublication(user) {
	await user.page.goto(invitation);
	await user.setPassword("maize lantern river 42");
	await user.page.clock.install({ time: 0 });
	await user.page.goto(new URL("/listing/withdraw?id=rice-1", invitation).href);
	await user.page.fill("[name=reason]", "Replaced");
	await user.follow("main button:has-text('review')");
	if (await user.count("#number") > 0) await user.type("#number", "1");
	await user.page.clock.pauseAt(3600000);
	peer.kill("SIGSTOP");
	await user.follow("#publish-form button");
	assert.equal(await user.page.textContent("#spread"), "Spreading to 1 connected node.");
	peer.kill("SIGCONT");
	execFileSync("fedcat", ["status", "--wait-equal=1", "--timeout=120", "--dir=federation/a"]);
	await user.page.clock.resume();
	await user.page.waitForSelector("#spread:has-text('Already on 1 of 1')");
}

/** @param {User} user */
async function checkAccessibility({ page }) {
	await page.goto(`${site}/status?lang=ar`);
	await page.click(".network summary");
	await page.evaluate(axe);
	assert.deepEqual((await page.evaluate(() => window.axe.run())).violations, []);
	assert(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
}

(async () => {
	const browser = await launch();
	await watchPeer(await User.open(browser, {}));
	await watchPublication(await User.open(browser, {}));
	await checkAccessibility(await User.open(browser, { viewport: { width: 360, height: 700 }, colorScheme: "dark" }));
	await browser.close();
	peer.kill();
})();
