// tools/dev/lint installs these modules in its cache and sets NODE_PATH.
const js = require("@eslint/js");
const globals = require("globals");

module.exports = [
	js.configs.recommended,
	{ languageOptions: { globals: globals.browser } },
	// Assets run only in browsers. Tests run in Node.js and send functions to a browser.
	{ ignores: ["**/assets/**"], languageOptions: { globals: globals.node } },
	{ files: ["**/!(*.*)"] }, // scripts without an extension
];
