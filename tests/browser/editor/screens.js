/*
 * Follow the publisher's guide in the demo's editor, by the labels that it names, and take its images.
 * tools/screenshots runs this script.
 * Usage: screens.js INVITATION-URL FILE OUTPUT-DIR
 */
"use strict";
const { User, launch } = require("./user");

const WIDTH = 1100;
const [, , invitation, file, output] = process.argv;

/**
 * Save the top of the page.
 * @param {User} user
 * @param {string} name
 * @param {number} height in pixels
 */
async function take(user, name, height) {
	await user.page.waitForLoadState();
	await user.page.setViewportSize({ width: WIDTH, height });
	await user.page.evaluate(() => scrollTo(0, 0));
	await user.page.mouse.move(0, 0);
	await user.page.screenshot({ path: `${output}/editor-${name}.png` });
}

/** Select links or buttons in turn. @param {User} user @param {string[]} labels */
async function select(user, ...labels) {
	for (const label of labels) await user.follow(`:is(a, button):text-is("${label}"), a:has(:text-is("${label}"))`);
}

/** @param {User} user */
async function publish(user) {
	await select(user, "Publish");
	await user.find("a[href*='/receipt?']").waitFor();
}

(async () => {
	const browser = await launch();
	const user = await User.open(browser, { viewport: { width: WIDTH, height: 500 } });
	await user.page.goto(invitation);
	await user.setPassword("maize lantern river 42");
	await select(user, "Upload");
	await user.upload(file);
	await user.select("tr:has(label:has-text('Terms')) select", "Licence");
	await user.select("tr:has(label:has-text('Officer')) select", "Do not publish");
	await user.select("#date_order", "day-first");
	await user.select("#language", "English");
	await take(user, "columns", 1680);

	await select(user, "Continue to review");
	await user.find("#decision").waitFor();
	await take(user, "review", 950);
	await publish(user);
	await take(user, "result", 720);

	await select(user, "Datasets", "Blood bank stocks");
	await take(user, "form", 885);
	await browser.close();
})();
