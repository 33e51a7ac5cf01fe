/* How a hosted member's steward prepares and publishes a draft. */
"use strict";

/** @typedef {import("../editor/user").User} User */

const PUBLISH = "form[action$='/publish'] button";
const RESULT = ".result";

/**
 * Upload a table and open its review.
 * @param {User} user
 * @param {string} editor the URL of the member's editor
 * @param {string} file
 * @returns {Promise<string>} the URL of the draft
 */
async function prepare(user, editor, file) {
	await user.page.goto(`${editor}/upload`);
	await user.upload(file);
	await user.passSteps();
	await user.find("#decision").waitFor();
	return user.page.url().replace(/\?.*/, "");
}

/** Publish the draft under review, up to its result. @param {User} user */
async function publish(user) {
	await user.press(PUBLISH);
	await user.find(RESULT).waitFor();
}

module.exports = { PUBLISH, RESULT, prepare, publish };
