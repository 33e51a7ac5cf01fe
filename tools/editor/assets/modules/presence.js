/* Shows the notice of templates/key-notices.html, unless this browser has the member's current key.
 * Also removes erased text from the batches that the browser keeps. */
import { openSigner } from "./session.js";

/** @param {HTMLElement} notice */
export default async function start(notice) {
	const { federation = "", member = "", key } = notice.dataset;
	const signer = openSigner({ federation, member, token: "" });
	const keys = await signer.keys().catch(() => []);
	notice.hidden = keys.some(({ publicKey }) => publicKey === key);
	notice.dataset.checked = "yes";
	await signer.tidy().catch(() => {}); // the next visit or publication repeats it
}
