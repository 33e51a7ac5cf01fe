/* A node and its web editor, in a temporary directory and on free loopback ports. */
"use strict";
const assert = require("assert/strict");
const { execFileSync, spawn } = require("child_process");
const { once } = require("events");
const fs = require("fs");
const path = require("path");
const { setTimeout: pause } = require("timers/promises");

const TIMEOUT_MS = 120000;
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("FEDCAT_")));

/**
 * Poll until a condition holds.
 * @param {() => unknown} condition
 * @param {string} what
 */
async function waitFor(condition, what) {
	const deadline = Date.now() + TIMEOUT_MS;
	while (!await condition()) {
		assert(Date.now() < deadline, `timed out waiting for ${what}`);
		await pause(50);
	}
}

class Site {
	/** @param {string} build the directory with the programs */
	constructor(build) {
		this.build = path.resolve(build);
		this.work = fs.mkdtempSync("/tmp/fedcat."); // a socket's path must be short
		this.dir = path.join(this.work, "federation/nbs");
		/** @type {import("child_process").ChildProcess[]} the node, then the editor */
		this.servers = [];
	}

	async start() {
		this.run("federation", "create", "Test", "--out", path.dirname(this.dir), "--member",
			"nbs=National Bureau of Statistics,country=KE");
		await this.serve("addresses", "fedcatd", "--http=127.0.0.1:0", "--public-url=https://data.example.org");
		await this.serve("editor/address", "fedcat", "editor", "serve");
	}

	/**
	 * @param {string} ready the file that the server writes when it listens
	 * @param {string} program
	 * @param {...string} args
	 */
	async serve(ready, program, ...args) {
		const log = fs.openSync(path.join(this.work, "servers.log"), "a");
		const server = spawn(path.join(this.build, program), [...args, `--dir=${this.dir}`, "--listen=127.0.0.1:0"],
			{ env, stdio: ["ignore", log, log] });
		fs.closeSync(log);
		this.servers.push(server);
		await waitFor(() => {
			assert(server.exitCode === null && server.signalCode === null, `${program} did not start`);
			return fs.existsSync(path.join(this.dir, ready));
		}, program);
	}

	/** Stop the servers and remove their files. @returns {Promise<string[]>} the servers' failures */
	async stop() {
		const failures = [];
		for (const server of this.servers.reverse()) {
			if (server.exitCode === null && server.signalCode === null) {
				server.kill();
				await once(server, "exit");
			}
			if (server.exitCode !== 0)
				failures.push(`${server.spawnfile} ended with ${server.exitCode ?? server.signalCode}:\n` +
					fs.readFileSync(path.join(this.work, "servers.log"), "utf8").slice(-4000));
		}
		fs.rmSync(this.work, { recursive: true });
		return failures;
	}

	/**
	 * Suspend the node during an action, so that the editor has to show its progress.
	 * @param {() => Promise<void>} action
	 */
	async whileNodeIsSuspended(action) {
		this.servers[0].kill("SIGSTOP");
		try {
			await action();
		} finally {
			this.servers[0].kill("SIGCONT");
		}
	}

	/** @param {...string} args @returns {string} the output of a successful fedcat command */
	run(...args) {
		return execFileSync(path.join(this.build, "fedcat"), args, { env, encoding: "utf8", stdio: "pipe" });
	}

	/** @param {...string} args @returns {string} the output of a successful command on the node */
	fedcat(...args) {
		return this.run(...args, `--dir=${this.dir}`);
	}

	/** @param {string} name @param {string | Buffer} content @returns {string} the path of the new file */
	file(name, content) {
		fs.writeFileSync(path.join(this.work, name), content);
		return path.join(this.work, name);
	}

	/** @param {string} name @param {string} role @returns {string} the link, with the host name that passkeys need */
	invite(name, role) {
		return this.fedcat("editor", "invite", name, "--role", role).match(/http:\S+/)[0].replace("127.0.0.1", "localhost");
	}

	/** @returns {Record<string, any>} the published listings by id */
	listings() {
		const items = this.fedcat("export", "--format", "native").split("\n").filter(Boolean).map((line) => JSON.parse(line));
		return Object.fromEntries(items.map((item) => [item.id, item.listing]));
	}

	/** @returns {string} the origin of the public site, at the node's loopback address */
	origin() {
		return `http://${fs.readFileSync(path.join(this.dir, "addresses"), "utf8").match(/^http\W+(127\S+)/m)[1]}`;
	}

	/** @param {string} url @returns {Promise<Response>} a public page */
	publicPage(url) {
		return fetch(this.origin() + new URL(url).pathname);
	}
}

module.exports = { Site, TIMEOUT_MS, waitFor };
