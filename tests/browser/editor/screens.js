/*
 * Take the images of the publisher's guide in the demo's editor.  tools/screenshots runs this script.
 * Usage: screens.js INVITATION-URL FILE OUTPUT-DIR
 */
"use strict";
const { User, launch } = require("./user");

const WIDTH = 1100;
const [, , invitation, file, output] = process.argv;

/**
 * Save the top of the page, or less if the page is shorter.
 * @param {User} user
 * @param {string} name
 * @param {number} height in pixels
 */
async function take(user, name, height) {
	await user.page.waitForLoadState();
	await user.page.mouse.move(0, 0);
	await user.page.screenshot({ path: `${output}/editor-${name}.png`, fullPage: true,
		clip: { x: 0, y: 0, width: WIDTH, height } });
}

(async () => {
	const browser = await launch();
	const user = await User.open(browser, { viewport: { width: WIDTH, height: 500 } });
	await user.page.goto(invitation);
	await user.setPassword("maize lantern river 42");
	await user.follow("header a[href='/upload']");
	await user.upload(file);
	await user.find("#date_order").waitFor();
	await take(user, "columns", 1100);

	await user.select("tr:has-text('Officer') select", "omit");
	await user.select("#date_order", "day-first");
	await user.follow("button[value=review]");
	await user.find("#decision").waitFor();
	await take(user, "review", 1200);

	await user.follow("form[action$='/publish'] button");
	await user.find("a[href*='/receipt?']").waitFor();
	await take(user, "result", 800);

	await user.follow("a[href='/listing?id=blood-stocks']");
	await take(user, "form", 900);
	await browser.close();
})();
