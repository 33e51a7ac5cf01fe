/* The pages of templates/key*.html.  They contain all wording; signer.js does everything that touches the key. */
import { openSigner } from "./session.js";
import { createKey, joinRequest, openRecovery } from "./signer.js";

const PASSPHRASE_LENGTH_MIN = 16;
const PASSPHRASE_DISTINCT_MIN = 8;
const FILE_BYTES_MAX = 65536;
const SCREENS = ["create", "save", "check"];

/** @typedef {import("./signer.js").Signer} Signer */

/**
 * @typedef {object} Page
 * @property {DOMStringMap} data the attributes in key-begin.html
 * @property {{federation: string, member: string}} identity
 * @property {Signer} signer
 */

/** @param {string} id @returns {any} */
const byId = (id) => document.getElementById(id);

/** @param {string} code that of a message in the page @returns {Error} */
const problem = (code) => Object.assign(new Error(code), { code });

/** Show the message with this code and no other. @param {string | null} code @returns {boolean} whether there is one */
function showProblem(code) {
	const messages = [...document.querySelectorAll("[data-problem]")];
	for (const message of messages) message.hidden = message.dataset.problem !== code;
	for (const field of document.querySelectorAll(".key .field")) {
		const isInvalid = field.querySelector("[data-problem]:not([hidden])") !== null;
		field.classList.toggle("invalid", isInvalid);
		field.querySelector("input").setAttribute("aria-invalid", String(isInvalid));
		if (isInvalid) field.querySelector("input").focus();
	}
	const shown = messages.find((message) => !message.hidden);
	shown?.scrollIntoView({ block: "center" });
	return shown !== undefined;
}

/** @param {Error & {code?: string}} error */
function report(error) {
	if (showProblem(error.code ?? "")) return;
	showProblem("failed");
	console.error(error);
}

/** Handle a form in the browser, one submission at a time. @param {HTMLFormElement} form @param {() => Promise<void>} action */
function onSubmit(form, action) {
	const working = byId("working");
	form.addEventListener("submit", async (event) => {
		event.preventDefault();
		if (working.textContent) return;
		showProblem(null);
		form.querySelector("button").after(working);
		working.textContent = working.dataset.text;
		await action().catch(report);
		working.textContent = "";
	});
	form.querySelector("[data-reveal]")?.addEventListener("change", ({ target }) => {
		for (const input of form.querySelectorAll("[id$=passphrase]")) input.type = target.checked ? "text" : "password";
	});
	form.querySelector("button").disabled = false;
	form.hidden = false;
}

/** Find a problem of the browser before the user has typed anything. @param {Signer} signer */
async function checkBrowser(signer) {
	if (!window.isSecureContext) throw problem("insecure");
	try {
		await crypto.subtle.generateKey("Ed25519", false, ["sign"]);
	} catch {
		throw problem("unsupported");
	}
	if (!navigator.locks) throw problem("unsupported");
	await signer.keys().catch(() => { throw problem("storage"); });
}

/** @param {Page} page @returns {Promise<{publicKey: string}>} the key in the selected file */
async function openSelectedFile({ identity }) {
	const [file] = byId("file").files;
	if (!file) throw problem("no-file");
	if (file.size > FILE_BYTES_MAX) throw problem("bad-recovery");
	const text = await file.text().catch(() => { throw problem("no-file"); });
	return openRecovery(text, byId("passphrase").value, identity);
}

/** @param {Page} page @param {{publicKey: string}} key */
async function keep({ signer }, key) {
	await signer.keep(key);
	// Firefox asks the user.  Leaving the page would dismiss the question, but an answer is not required.
	await Promise.race([navigator.storage?.persist?.().catch(() => {}), new Promise((resolve) => setTimeout(resolve, 10000))]);
}

/** @param {Page} page @param {Parameters<typeof joinRequest>[0]} key @returns {Promise<string>} the join request, as invited */
const signRequest = ({ data }, key) => joinRequest(key, { title: data.title, country: data.country, sector: data.sector });

/** Publish the member details that name the host, and go on.  After a failure, the user goes on. @param {Page} page */
async function announceHost({ data, signer }) {
	try {
		if (!data.joining && (await signer.keys()).some(({ publicKey }) => publicKey === data.key)) await signer.publish([]);
		byId("ready").submit();
	} catch (error) {
		if (error.code === "moved") return byId("ready").submit(); // every page says so
		byId("reason").textContent = `${error.code}: ${error.message}`;
		byId("unannounced").hidden = byId("ready").hidden = false;
		byId("ready").querySelector("button").focus();
	}
}

/* --- a new key --- */

/**
 * The recovery file that is being set up.  It is encrypted, and kept for this tab, because a phone may reload the page
 * while the user looks for the file.  Without sessionStorage, only a reload is affected.
 */
class Unchecked {
	/** @param {Page} page */
	constructor({ data }) {
		this.name = `fedcat-recovery/${data.federation}/${data.member}`;
		/** @type {string | null} */
		this.text = null;
		try {
			this.text = sessionStorage.getItem(this.name);
		} catch {}
		if (this.text && [data.key, data.nextKey].includes(this.publicKey)) this.set(null);
	}

	/** @returns {string | null} */
	get publicKey() {
		return this.text && JSON.parse(this.text).publicKey;
	}

	/** @param {string | null} text */
	set(text) {
		this.text = text;
		try {
			text ? sessionStorage.setItem(this.name, text) : sessionStorage.removeItem(this.name);
		} catch {}
	}
}

/** Show the screen that the fragment of the URL names, so that Back and Reload work. @param {Unchecked} unchecked */
function showScreen(unchecked) {
	const named = location.hash.slice(1);
	const screen = named === "check" ? "check" : named !== "create" && unchecked.text ? "save" : "create";
	showProblem(null);
	for (const section of document.querySelectorAll("[data-screen]")) section.hidden = section.dataset.screen !== screen;
	[...byId("steps").children].forEach((step, i) => {
		i === SCREENS.indexOf(screen) ? step.setAttribute("aria-current", "step") : step.removeAttribute("aria-current");
	});
	byId("steps").hidden = false;
	byId("save-again").hidden = !unchecked.text;
	if (!named) return;
	document.querySelector(".notice.success")?.remove();
	document.querySelector(`[data-screen=${screen}] h1`).focus();
}

/** @param {boolean} isDownloaded */
function offerNextScreen(isDownloaded) {
	byId("saved").hidden = !isDownloaded;
	byId("download").classList.toggle("primary", !isDownloaded);
}

/** @param {Page} page @param {string} text */
function download({ data }, text) {
	const link = document.createElement("a");
	const date = data.joining ? "" : `-${new Date().toISOString().slice(0, 10)}`; // must not replace the current file
	link.download = `${data.member}-recovery${date}.json`;
	link.href = URL.createObjectURL(new Blob([text], { type: "application/json" }));
	link.click();
	offerNextScreen(true);
}

/** @param {Page} page */
function startNewKey(page) {
	const { data, identity } = page;
	const unchecked = new Unchecked(page);
	onSubmit(byId("create"), async () => {
		const passphrase = byId("new-passphrase").value;
		// Bytes are counted, because a Chinese character is harder to guess than a Latin letter.
		if (new TextEncoder().encode(passphrase).length < PASSPHRASE_LENGTH_MIN || new Set(passphrase).size < PASSPHRASE_DISTINCT_MIN)
			throw problem("short");
		if (passphrase !== byId("repeat-passphrase").value) throw problem("different");
		unchecked.set((await createKey(identity, passphrase)).recovery);
		byId("new-passphrase").value = byId("repeat-passphrase").value = "";
		offerNextScreen(false);
		location.hash = "save";
		showScreen(unchecked);
	});
	byId("download").addEventListener("click", () => download(page, unchecked.text));
	byId("saved").addEventListener("click", () => { location.hash = "check"; });
	onSubmit(byId("open"), async () => {
		const key = await openSelectedFile(page);
		const { elements } = byId("result");
		if (unchecked.text ? key.publicKey !== unchecked.publicKey : !data.joining && key.publicKey === data.key)
			throw problem("other-key");
		await keep(page, key);
		if (elements.request) elements.request.value = await signRequest(page, key);
		else elements.key.value = key.publicKey;
		byId("result").submit();
	});
	window.addEventListener("hashchange", () => showScreen(unchecked));
	showScreen(unchecked);
}

/* --- the other pages --- */

/** @param {Page} page */
function startOpening(page) {
	onSubmit(byId("open"), async () => {
		const key = await openSelectedFile(page);
		if (key.publicKey !== page.data.key) throw problem(key.publicKey === page.data.nextKey ? "next-key" : "other-key");
		await keep(page, key);
		if (byId("proof")) byId("proof").value = await signRequest(page, key);
		await announceHost(page);
		byId("open").hidden = !byId("unannounced").hidden;
	});
}

/** @param {Page} page */
function startAdmitted(page) {
	onSubmit(byId("ready"), async () => byId("unannounced").hidden ? announceHost(page) : byId("ready").submit());
}

/** Say which key this browser has. @param {Page} page */
async function showCopy(page) {
	const keys = (await page.signer.keys()).filter(({ publicKey }) => publicKey !== page.data.nextKey);
	const current = keys.find(({ publicKey }) => publicKey === page.data.key);
	const copy = current ? "current" : keys.length > 0 ? "old" : "none";
	if (page.data.nextKey && current?.size) {
		byId("last-entry").hidden = false;
		byId("last-entry").querySelector("code").textContent = `--after ${current.size}`;
	}
	byId("temporary").hidden = Boolean(await navigator.storage?.persisted?.());
	byId("forget").onclick = () => page.signer.forget().then(() => showCopy(page)).catch(report);
	for (const element of document.querySelectorAll("[data-copy]")) element.hidden = element.dataset.copy !== copy;
}

/** @param {HTMLElement} element */
export default async function start({ dataset: data }) {
	try {
		const identity = { federation: data.federation, member: data.member };
		const page = { data, identity, signer: openSigner(data) };
		if (byId("admitted")) return startAdmitted(page);
		if (!byId("open") && !byId("forget")) return; // the user is not an approver
		await checkBrowser(page.signer);
		await (byId("create") ? startNewKey : byId("open") ? startOpening : showCopy)(page);
	} catch (error) {
		report(error);
	}
}
