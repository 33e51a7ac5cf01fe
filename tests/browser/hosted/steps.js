/* What a host, the council and a hosted member's steward do before she publishes.  Tests combine these steps. */
"use strict";
const fs = require("fs");
const path = require("path");

/** @typedef {import("../editor/user").User} User */
/** @typedef {import("./federation").Federation} Federation */
/** @typedef {import("./federation").Member} Member */

const SPEC = "ngo=Water Network,country=MW";
const PASSWORD = "maize lantern river 42";
const PASSPHRASE = "seven boats cross the lake";
const HOME = "#to-do";

/** @param {Member} host @param {string} spec a new member's description, or a member's name @returns {Promise<string>} the link */
async function invite(host, spec = SPEC) {
	return (await host.fedcat("host", "invite", spec)).trim();
}

/** @param {User} user @param {string} link @returns {Promise<string>} the URL of the member's editor, without a final slash */
async function acceptInvitation(user, link) {
	await user.page.goto(link);
	await user.setPassword(PASSWORD);
	return link.replace(/\/invitation\/.*/, "");
}

/** Sign in on another device. @param {User} user @param {string} editor @param {string} name */
async function signIn(user, editor, name = "ngo") {
	await user.page.goto(`${editor}/sign-in`);
	await user.type("form:has(#password) [name=name]", name);
	await user.type("#password", PASSWORD);
	await user.submit("#password");
}

/** @param {User} user @param {string} passphrase @param {string} repeated */
async function choosePassphrase(user, passphrase = PASSPHRASE, repeated = passphrase) {
	await user.type("#new-passphrase", passphrase);
	await user.type("#repeat-passphrase", repeated);
	await user.press("#create button");
}

/** Fill in the form that opens a recovery file. @param {User} user @param {string} file @param {string} passphrase */
async function chooseFile(user, file, passphrase = PASSPHRASE) {
	await user.find("#file").waitFor();
	await user.find("#file").setInputFiles(file);
	await user.type("#passphrase", passphrase);
	await user.press("#open button");
}

/**
 * Create a key, save its recovery file and open it again.  This ends on the page that waits for the council.
 * @param {User} user
 * @param {Federation} federation
 * @returns {Promise<string>} the recovery file
 */
async function createKey(user, federation) {
	await choosePassphrase(user);
	const file = await user.download("#download", fs.mkdtempSync(path.join(federation.work, "saved.")));
	await user.press("#saved");
	await chooseFile(user, file);
	await user.find("#waiting").waitFor();
	return file;
}

/** The host passes the join request on, and the council admits the member. @param {Member} host @param {string} name */
async function admit(host, name = "ngo") {
	const { federation } = host;
	await federation.amend("--admit-request", federation.file("request.txt", await host.fedcat("host", "request", name)));
}

/**
 * Take a new institution from the invitation to its home page.
 * @param {User} user
 * @param {Member} host
 * @param {string} spec
 * @returns {Promise<{editor: string, file: string}>} the URL of its editor, and its recovery file
 */
async function join(user, host, spec = SPEC) {
	const editor = await acceptInvitation(user, await invite(host, spec));
	const file = await createKey(user, host.federation);
	await admit(host, spec.split("=")[0]);
	await user.page.reload();
	await user.press("#admitted button");
	await user.find(HOME).waitFor();
	return { editor, file };
}

module.exports = { HOME, PASSPHRASE, PASSWORD, SPEC, acceptInvitation, admit, chooseFile, choosePassphrase, createKey, invite, join, signIn };
