/* Signs changes, a batch at a time, on the pages with signing.html. The server decides what is still unsigned. */
import { fetchJson, openSigner } from "./session.js";

/** @typedef {import("./signer.js").Signer} Signer */
/** @typedef {Error & {code?: string, facts?: {pending?: boolean, detail?: string, id?: string, tag?: string}}} Refusal */

/** These may pass by themselves, so the page tries again after each of the delays. */
const TRANSIENT = ["busy", "changed", "conflict", "unreachable", "unavailable"];
const RETRY_DELAYS_MS = [200, 1000, 2000];
const RECEIPT_DELAYS_MS = [100, 300, 600, 1000, 1000];
const RECEIPT_TIMEOUT_MS = 4000;
const FETCH_TIMEOUT_MS = 300000;

/** @param {string} id @returns {HTMLElement} */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(`signing-${id}`));

/** @param {number} ms @returns {Promise<void>} */
const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** @param {string} code @param {string} [detail] @returns {Refusal} */
const refusal = (code, detail) => Object.assign(new Error(code), { code, facts: { detail } });

/** @param {"waiting" | "signing" | "finishing"} step */
function showStep(step) {
	for (const text of part("progress").querySelectorAll("span")) text.hidden = text.dataset.step !== step;
}

/** @param {HTMLElement} root @param {Refusal | null} error null shows the progress instead */
function showState(root, error) {
	const texts = [.../** @type {NodeListOf<HTMLElement>} */ (root.querySelectorAll("[data-codes]"))];
	const explains = (/** @type {HTMLElement} */ text, /** @type {string} */ code) => text.dataset.codes.split(" ").includes(code);
	const code = texts.some((text) => explains(text, error?.code)) ? error.code : "other";
	const needsKey = code === "no-key" || code === "wrong-key";
	const needsConsent = code === "unsent-batch";

	for (const text of texts) text.hidden = !error || !explains(text, code);
	part("start").hidden = !needsConsent;
	part("progress").hidden = !!error;
	part("problem").hidden = !error;
	part("retry").hidden = !error || needsConsent || (needsKey && !!part("stop")); // a draft's link leads back here
	part("retry").classList.toggle("primary", !needsKey);
	if (!error) return;
	part("pending").hidden = !error.facts?.pending || needsConsent;
	part("problem").querySelector("details p").textContent =
		[error.code ?? error.message, error.facts?.id, error.facts?.detail].filter(Boolean).join(": ");
	part("problem").focus();
}

/** @returns {Promise<{changes?: any[], done?: number, total?: number}>} without changes if nothing is left to sign */
async function fetchBatch() {
	const form = /** @type {HTMLFormElement} */ (part("next"));
	let reply, body;
	try {
		reply = await fetchJson(form.action, {
			method: "POST", body: new URLSearchParams(new FormData(form)), signal: AbortSignal.timeout(FETCH_TIMEOUT_MS),
		});
		body = await reply.json();
	} catch (error) {
		throw refusal("unreachable", error.message);
	}
	if (!reply.ok) throw refusal(body.code, body.detail);
	return body;
}

/** @returns {string} the name of this page's changes, which is the same in a later session */
function tagOfPage() {
	const form = /** @type {HTMLFormElement | null} */ (part("next"));
	return form ? `${form.action} ${(form.elements.digest ?? form.elements.changes).value}` : "";
}

/** A draft must not wait for a browser that cannot sign it. After a failure, it is released when it is abandoned. */
async function releaseDraft() {
	const form = /** @type {HTMLButtonElement | null} */ (part("stop"))?.form;
	if (!form) return;
	const body = new URLSearchParams(new FormData(form));
	body.set("cause", "no-key");
	await fetch(form.action, { method: "POST", body, redirect: "manual" }).catch(() => {});
}

/** The signing of one page's changes, which continues after a refusal. */
class Run {
	/** The fewest other nodes that answered before a batch; null until a batch is signed. @type {number | null} */
	asked = null;
	/** Whether a batch may have been sent, perhaps one that was signed earlier. */
	hasSent = false;
	failures = 0;
	tag = tagOfPage();
	/** The tag of a stored batch of other work, once the user has been told about it. @type {string | undefined} */
	otherTag;

	/** @param {Signer} signer */
	constructor(signer) {
		this.signer = signer;
	}

	/** @param {any[]} changes @param {{always?: boolean, more?: boolean}} [options] @returns {Promise<number>} how many were signed */
	async sign(changes, options) {
		this.hasSent = true;
		const { taken, answered } = await this.signer.publish(changes, this.tag, options);
		this.asked = Math.min(this.asked ?? answered, answered);
		this.failures = 0;
		return taken;
	}

	/** Wait briefly for other nodes to fetch the last batch. @returns {Promise<number>} how many have it */
	async countReceivers() {
		let received = 0;
		const poll = async () => {
			for (const ms of RECEIPT_DELAYS_MS) {
				await pause(ms);
				const { answered, have } = await this.signer.confirm();
				received = have;
				if (have >= answered) return;
			}
		};
		await Promise.race([poll().catch(() => {}), pause(RECEIPT_TIMEOUT_MS)]); // the count is only information
		return received;
	}

	async attempt() {
		if ((await this.signer.keys()).length === 0) throw refusal("no-key");
		if ((await this.signer.resume(this.otherTag ?? this.tag)) === "published") this.hasSent = true;
		this.otherTag = undefined;
		if (!part("next")) return void (await this.sign([], { always: true }));
		for (let batch; (batch = await fetchBatch()).changes; ) {
			const taken = await this.sign(batch.changes, { more: batch.done + batch.changes.length < batch.total });
			if (batch.total) part("progress").querySelector("progress").value = (batch.done + taken) / batch.total;
		}
	}

	/** @returns {Promise<URL>} the page with the result */
	async complete() {
		showStep("signing");
		for (this.failures = 0; ; ) {
			try {
				await this.attempt();
				break;
			} catch (error) {
				if (error.code === "behind" && (await this.signer.resend())) continue;
				if (!TRANSIENT.includes(error.code) || this.failures === RETRY_DELAYS_MS.length) throw error;
				await pause(RETRY_DELAYS_MS[this.failures++]);
			}
		}
		const url = new URL(/** @type {HTMLAnchorElement} */ (part("end")).href);
		if (!this.hasSent) return url;
		showStep("finishing");
		if (this.asked !== null) url.searchParams.set("asked", String(this.asked));
		url.searchParams.set("received", String(await this.countReceivers()));
		return url;
	}
}

/** @param {HTMLElement} root */
export default function start(root) {
	const { federation, member, token, obstacle, detail } = root.dataset;
	const run = new Run(openSigner({ federation, member, token, moves: "moves" in root.dataset }));
	let needsReload = false;

	async function publish() {
		if (needsReload) return location.reload();
		showState(root, null);
		showStep("waiting");
		try {
			if (obstacle === "behind" && navigator.locks && (await run.signer.resend())) return location.reload();
			if (obstacle) throw refusal(obstacle, detail);
			if (!navigator.locks) throw refusal("unsupported");
			location.replace(await navigator.locks.request(`fedcat-publish/${federation}/${member}`, () => run.complete()));
		} catch (error) {
			if (error.code === "moved" && !obstacle) return location.reload(); // the new page names the new host
			// A new session has another token, and a page with an obstacle may not connect to other nodes.
			needsReload = !!obstacle || error.code === "signed-out";
			if (error.code === "unsent-batch") run.otherTag = error.facts.tag;
			if (error.code === "no-key" || error.code === "wrong-key") await releaseDraft();
			showState(root, error);
		}
	}

	part("start").addEventListener("click", publish);
	part("retry").addEventListener("click", publish);
	if ("waits" in root.dataset) part("start").hidden = false;
	else publish();
}
