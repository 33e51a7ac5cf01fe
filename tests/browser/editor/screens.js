/*
 * Follow the publisher's and secretariat's guides in the demo, by the labels that they name, and take their images
 * and the README's image of the Data section.
 * tools/dev/screenshots runs this script.
 * Usage: screens.js DEMO-OUTPUT FILE OUTPUT-DIR
 */
"use strict";
const fs = require("fs");
const { waitFor } = require("./site");
const { User, launch } = require("./user");

const WIDTH = 1100;
const MARGIN = 24;
const BAR = 70; // the height of the buttons at the bottom of the window
const PASSWORD = "maize lantern river 42";
const [, , demo, file, output] = process.argv;
const printed = fs.readFileSync(demo, "utf8");
const [companyInvitation, invitation, passkey, secondInvitation, secondPasskey] = printed.match(/http:\/\/localhost\S+/g);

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

/** @param {User} user @param {string} selector @returns {Promise<number>} the height of the page down to its end */
async function endOf(user, selector) {
	await user.page.waitForLoadState();
	return user.find(selector).evaluate((element) => Math.round(element.getBoundingClientRect().bottom + scrollY));
}

/**
 * Save a page down to the end of an element, in Chinese and in English.
 * @param {User} user
 * @param {string} name
 * @param {string} url
 * @param {string} selector
 */
async function takeBoth(user, name, url, selector) {
	for (const [language, suffix] of [["zh", "-zh"], ["en", ""]]) {
		await user.page.goto(`${url}${url.includes("?") ? "&" : "?"}lang=${language}`);
		await take(user, name + suffix, await endOf(user, selector) + (await user.count(".bar") > 0 ? BAR : MARGIN));
	}
}

/** Select links or buttons in turn. @param {User} user @param {string[]} labels */
async function select(user, ...labels) {
	for (const label of labels) await user.follow(`:is(a, button):text-is("${label}"), a:has(:text-is("${label}"))`);
}

/** @param {User} user */
async function publish(user) {
	await user.follow("#publish-form button");
	await user.find("#receipts").waitFor();
}

/** Save the Data section of a dataset, with the figures of its columns. @param {User} user */
async function takeData(user) {
	await user.page.goto(printed.match(/a scanned file: (\S+)/)[1]);
	await user.page.setViewportSize({ width: WIDTH, height: 1500 });
	await user.press("[data-read]");
	await user.press(".views label:has([value=columns])");
	await user.page.mouse.move(0, 0);
	const { y, height } = await user.find(".data-file").boundingBox();
	await user.page.screenshot({ path: `${output}/data.png`, clip: { x: 0, y: 0, width: WIDTH, height: y + height + MARGIN } });
}

/** Admit the demo's applicant, as both officers. @param {User} user */
async function admit(user) {
	await user.page.goto(invitation);
	await user.setPassword(PASSWORD);
	await user.addAuthenticator();
	await user.page.goto(passkey);
	await select(user, "Create a passkey", "Members", "Coral Strait Marine Institute");
	await user.type("#fingerprint", printed.match(/the fingerprint (.{19})/)[1]);
	await take(user, "application", 920);
	await select(user, "Confirm the fingerprint", "Propose admission", "Propose and vote");

	await user.page.goto(secondInvitation);
	await user.setPassword(PASSWORD);
	await user.page.goto(secondPasskey);
	await select(user, "Create a passkey");
	await waitFor(async () => await user.page.reload() && await user.count("#open-motions") > 0, "the motion");
	await user.follow("#open-motions a");
	await take(user, "motion", 690);
	await select(user, "Vote for this motion");
	await waitFor(async () => await user.page.reload() && await user.count("#motion[data-state=adopted]") > 0, "the adoption");
}

(async () => {
	const browser = await launch();
	const user = await User.open(browser, { viewport: { width: WIDTH, height: 500 } });
	await user.page.goto(companyInvitation);
	await user.setPassword(PASSWORD);
	await user.press("#add-datasets summary");
	await select(user, "Upload a list");
	await user.upload(file);
	await user.find("#decision").waitFor();
	const draft = user.page.url();
	await takeBoth(user, "review", draft, "#changing");
	await takeBoth(user, "columns", `${draft}/columns`, "form > .page");
	await takeBoth(user, "access", `${draft}/columns?step=access`, "form > .page");
	await user.page.goto(`${draft}/columns`);
	await user.press("#file-settings > summary");
	await user.select("#language", "English");
	await select(user, "Continue to review", "Day first (03/04 is 3 April)");
	await user.find("#decision").waitFor();
	await publish(user);
	await user.find("#spread:has-text('Already on 3')").waitFor();
	await takeBoth(user, "result", draft, "ol.items");

	await select(user, "Datasets", "Passenger survey");
	await take(user, "form", 885);
	await admit(user);
	await takeData(user);
	await browser.close();
})();
