/* Saves the recovery file of templates/key-download.html, and confirms that. A page cannot see a plain download. */

/** @param {HTMLFormElement} form */
export default function start(form) {
	let isBusy = false;

	/** @param {SubmitEvent} event */
	async function save(event) {
		event.preventDefault();
		if (isBusy) return;
		isBusy = true;
		const fields = new URLSearchParams([...new FormData(form), ["step", "download"]].map(([name, value]) => [name, String(value)]));
		const reply = await fetch(form.action, { method: "POST", body: fields }).catch(() => null);
		const name = reply?.headers.get("Content-Disposition")?.match(/filename="?([^";]+)/)?.[1];
		if (!reply?.ok || !name) { // the server's own page explains the problem
			form.removeEventListener("submit", save);
			return form.requestSubmit(event.submitter);
		}
		Object.assign(document.createElement("a"), { download: name, href: URL.createObjectURL(await reply.blob()) }).click();
		for (const part of document.querySelectorAll("form[action$='/key/download'], #consent")) part.remove();
		const notice = /** @type {HTMLElement} */ (document.getElementById("saved"));
		notice.hidden = false;
		notice.focus();
	}

	form.addEventListener("submit", save);
}
