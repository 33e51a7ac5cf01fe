// Draws each Mermaid block of docs/ as a light and a dark SVG file, named after the block's hash.  tools/dev/diagrams
// runs this at the top of the tree, with the path of Mermaid's script.
// @ts-nocheck: the type check has no declarations for Node.js.
/* global mermaid */
const { createHash } = require("node:crypto");
const fs = require("node:fs");
const { chromium } = require("playwright-core");

const FOLDER = "docs/images/diagrams";
const FONT = 'Arial, "Liberation Sans", sans-serif'; // an image cannot load a font, so it names common ones
const SCHEMES = {
	light: { paper: "#fafaf7", box: "#e3efee", group: "#f0f1eb", edge: "#0a5b61", ink: "#1a2328", line: "#56636a", faint: "#c9d3d1" },
	dark: { paper: "#111619", box: "#1f3336", group: "#1d2428", edge: "#80cbcf", ink: "#e6eae7", line: "#a3afb3", faint: "#3b474d" },
};

function blocks(folder) {
	return fs.readdirSync(folder, { withFileTypes: true }).flatMap(entry => {
		const path = `${folder}/${entry.name}`;
		if (entry.isDirectory()) return blocks(path);
		if (!path.endsWith(".md") || path === "docs/architecture.md") return []; // the website omits that page
		return [...fs.readFileSync(path, "utf8").matchAll(/^```mermaid\n(.*?)^```/gms)].map(match => match[1]);
	});
}

// Runs in the browser.
async function draw([source, colours, fontFamily]) {
	const rankSpacing = source.includes("subgraph") ? 56 : 30; // a group's title gets half of this height
	mermaid.initialize({
		theme: "base", htmlLabels: false, fontFamily, handDrawnSeed: 1, deterministicIds: true,
		flowchart: { htmlLabels: false, nodeSpacing: 30, rankSpacing, padding: 10, wrappingWidth: 300 },
		sequence: { mirrorActors: false, height: 40 },
		themeVariables: {
			fontFamily, background: colours.paper, edgeLabelBackground: colours.paper, primaryColor: colours.box,
			primaryBorderColor: colours.edge, primaryTextColor: colours.ink, nodeTextColor: colours.ink,
			textColor: colours.ink, titleColor: colours.ink,
			lineColor: colours.line, clusterBkg: colours.group, clusterBorder: colours.line, actorLineColor: colours.faint,
		},
	});
	const holder = document.createElement("div");
	holder.innerHTML = (await mermaid.render("diagram", source)).svg;
	const svg = holder.firstElementChild;
	svg.style.removeProperty("max-width");
	for (const side of ["width", "height"]) svg.setAttribute(side, Math.ceil(svg.viewBox.baseVal[side]));
	return new XMLSerializer().serializeToString(svg).replace(/(\.\d\d)\d+/g, "$1") + "\n";
}

async function main() {
	const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
	const page = await browser.newPage();
	const images = new Map();
	await page.addScriptTag({ path: process.argv[2] });
	for (const source of blocks("docs")) {
		const digest = createHash("sha256").update(source).digest("hex").slice(0, 12);
		for (const [scheme, colours] of Object.entries(SCHEMES)) {
			images.set(`${FOLDER}/${digest}-${scheme}.svg`, await page.evaluate(draw, [source, colours, FONT]));
		}
	}
	await browser.close();
	fs.rmSync(FOLDER, { recursive: true, force: true });
	fs.mkdirSync(FOLDER);
	for (const [path, svg] of images) fs.writeFileSync(path, svg);
}

main();
