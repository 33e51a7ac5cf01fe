/* Shows the notice of templates/key-notices.html, unless this browser has the member's current key. */
import { openSigner } from "./session.js";

/** @param {HTMLElement} notice */
export default async function start(notice) {
	const { federation = "", member = "", key } = notice.dataset;
	const keys = await openSigner({ federation, member, token: "" }).keys().catch(() => []);
	notice.hidden = keys.some(({ publicKey }) => publicKey === key);
	notice.dataset.checked = "yes";
}
