/*
 * A federation on free loopback ports: the hosts "alpha" and "beta", which run editors, and "gamma", which is the council.
 * Every node has a public URL, and connects to the nodes that started before it.
 */
"use strict";
const assert = require("assert/strict");
const { execFile, spawn } = require("child_process");
const { once } = require("events");
const fs = require("fs");
const net = require("net");
const path = require("path");
const { promisify } = require("util");
const { waitFor } = require("../editor/site");

const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("FEDCAT_")));

/**
 * Commands are asynchronous, so that the relays keep working.
 * @param {string} build
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} environment
 * @returns {Promise<string>} the output
 */
async function runFedcat(build, args, environment) {
	return (await promisify(execFile)(path.join(build, "fedcat"), args, { env: environment, maxBuffer: Infinity })).stdout;
}

/** One node directory with its servers. */
class Member {
	/** @param {Federation} federation @param {string} name @param {string} build the directory with its programs */
	constructor(federation, name, build) {
		this.build = build;
		/** The environment of its commands. */
		this.env = { ...env };
		/** @type {string[]} */
		this.editorOptions = [];
		this.federation = federation;
		this.name = name;
		this.dir = path.join(federation.work, "federation", name);
		this.log = path.join(federation.work, `${name}.log`);
		/** The public URL, which stays the same after a restart. */
		this.url = "";
		/** @type {import("child_process").ChildProcess[]} the node, then the editor */
		this.servers = [];
		/** The running node's file "addresses", which is absent during a reload although the ports stay open. */
		this.addresses = "";
		// A node must know its public URL before it has a port, so a relay stands in for the reverse proxy.
		this.relay = net.createServer((client) => {
			if (!this.addresses) return client.destroy();
			const node = net.connect(this.port("http"), "127.0.0.1");
			for (const [from, to] of [[client, node], [node, client]]) from.on("error", () => to.destroy()).pipe(to);
		}).unref();
	}

	/** @param {"http" | "gossip"} service @returns {number} the port of the running node */
	port(service) {
		return Number(this.addresses.split("\n").find((line) => line.startsWith(service)).match(/:(\d+)/)[1]);
	}

	/** @param {...string} options for fedcatd */
	async startNode(...options) {
		if (!this.url) {
			await once(this.relay.listen(0, "127.0.0.1"), "listening");
			this.url = `http://127.0.0.1:${this.relay.address().port}`;
		}
		const peers = this.federation.running().map((member) => `${member.name}@127.0.0.1:${member.port("gossip")}`);
		if (peers.length > 0) options.push(`--peers=${peers.join(",")}`);
		options.unshift("--listen=127.0.0.1:0", "--http=127.0.0.1:0", `--public-url=${this.url}`);
		this.addresses = await this.serve("addresses", "fedcatd", ...options);
	}

	async startEditor() {
		await this.serve("editor/address", "fedcat", "editor", "serve", "--listen=127.0.0.1:0", ...this.editorOptions);
	}

	/**
	 * @param {string} ready the file that the server writes when it listens
	 * @param {string} program
	 * @param {...string} args
	 * @returns {Promise<string>} the text of that file
	 */
	async serve(ready, program, ...args) {
		fs.rmSync(path.join(this.dir, ready), { force: true });
		const log = fs.openSync(this.log, "a");
		const server = spawn(path.join(this.build, program), [...args, `--dir=${this.dir}`], { env, stdio: ["ignore", log, log] });
		fs.closeSync(log);
		this.servers.push(server);
		let text = "";
		await waitFor(async () => {
			assert(server.exitCode === null && server.signalCode === null, `${program} did not start: ${this.lastMessages()}`);
			text = await fs.promises.readFile(path.join(this.dir, ready), "utf8").catch(() => "");
			return text !== "";
		}, program);
		return text;
	}

	/** @returns {string} */
	lastMessages() {
		return fs.readFileSync(this.log, "utf8").slice(-4000);
	}

	/** Nodes may store an amendment with different signatures. @returns {Promise<string>} the newest one's hash */
	async charter() {
		// The member may run a release that does not print the hash.
		const { hash } = JSON.parse(await this.federation.run("charter", "show", path.join(this.dir, "charter"), "--json"));
		assert.match(hash, /^[0-9a-f]{64}$/);
		return hash;
	}

	/** Switch the member's servers off. Their failures are added to those of the federation. */
	async stop() {
		this.addresses = "";
		for (const server of this.servers.splice(0).reverse()) {
			if (server.exitCode === null && server.signalCode === null) {
				server.kill();
				await once(server, "exit");
			}
			if (server.exitCode !== 0)
				this.federation.failures.push(`${server.spawnfile} ended with ${server.exitCode ?? server.signalCode}:\n${this.lastMessages()}`);
		}
	}

	/** @param {...string} args @returns {Promise<string>} the output of a successful command on the node */
	fedcat(...args) {
		return runFedcat(this.build, [...args, `--dir=${this.dir}`], this.env);
	}

	/** @param {...string} args @returns {Promise<any>} */
	async json(...args) {
		return JSON.parse(await this.fedcat(...args, "--json"));
	}

	/** @param {string} name @returns {Promise<any>} what the node knows about a member; undefined before its admission */
	async member(name) {
		const { members } = await (await fetch(`${this.url}/api/v1/members`)).json();
		return members.find((member) => member.name === name);
	}
}

class Federation {
	/** @param {string} build the directory with the programs */
	constructor(build) {
		this.build = path.resolve(build);
		this.work = fs.mkdtempSync("/tmp/fedcat."); // a socket's path must be short
		/** @type {string[]} */
		this.failures = [];
		/** @type {Member[]} */
		this.members = [];
		this.gamma = this.add("gamma");
		this.beta = this.add("beta");
		this.alpha = this.add("alpha");
	}

	/**
	 * Add a node that stop() will stop.  After start(), the caller creates its directory and starts it.
	 * @param {string} name
	 * @param {string} build the directory with its programs
	 * @returns {Member}
	 */
	add(name, build = this.build) {
		this.members.push(new Member(this, name, build));
		return this.members.at(-1);
	}

	/** @returns {Member[]} */
	running() {
		return this.members.filter(({ servers }) => servers.length > 0);
	}

	/** @param {...string} added the descriptions of the members that were added */
	async start(...added) {
		await this.run("federation", "create", "Open Data Africa", "--out", path.join(this.work, "federation"), "--council", "gamma",
			"--member", "alpha=National Bureau of Statistics,country=KE", "--member", "beta=University of Malawi,country=MW",
			"--member", "gamma=Secretariat,country=ET", ...added.flatMap((spec) => ["--member", spec]));
		for (const member of this.members) await member.startNode();
		// By default, each checkpoint after the sixth would wait for up to a minute.
		await Promise.all([this.amend("--checkpoint-seconds=1"), this.alpha.startEditor(), this.beta.startEditor()]);
		for (const host of [this.alpha, this.beta])
			for (const other of [this.alpha, this.beta, this.gamma])
				await waitFor(async () => (await host.member(other.name)).details?.url, `the URL of ${other.name} on ${host.name}`);
	}

	/** Stop the servers and remove their files. @returns {Promise<string[]>} the servers' failures */
	async stop() {
		await Promise.all(this.members.map((member) => member.stop()));
		for (const member of this.members) member.relay.close();
		fs.rmSync(this.work, { recursive: true });
		return this.failures;
	}

	/** @param {...string} args @returns {Promise<string>} the output of a command that needs no node */
	run(...args) {
		return runFedcat(this.build, args, env);
	}

	/** Require that no node has reported or recorded a fork. */
	async expectNoFork() {
		for (const { log } of this.members) assert.doesNotMatch(fs.readFileSync(log, "utf8"), /fork/i);
		for (const member of this.running()) assert.notEqual((await member.member("ngo")).state, "forked", member.name);
	}

	/** @param {string} name @param {string | Buffer} content @returns {string} the path of the new, private file */
	file(name, content) {
		fs.writeFileSync(path.join(this.work, name), content, { mode: 0o600 });
		return path.join(this.work, name);
	}

	/** Adopt an amendment, and wait until all running nodes have it. @param {...string} options of `charter propose` */
	async amend(...options) {
		await this.gamma.fedcat("charter", "propose", ...options);
		for (const member of this.running())
			await waitFor(async () => await member.charter() === await this.gamma.charter(), `the amendment on ${member.name}`);
	}
}

module.exports = { Federation, Member };
