/* Saves the form of a dataset as a draft while the user types, and before a link is followed. */
document.querySelectorAll("form[data-autosave]").forEach((element) => {
	const form = /** @type {HTMLFormElement} */ (element);
	const PAUSE_MS = 3000;
	let timer = 0;
	let edits = 0;
	let savedEdits = 0;
	let isBusy = false;
	let queue = Promise.resolve();

	/** @param {string} state "saved", "failed" or "" */
	const show = (state) =>
		form.querySelectorAll("[data-state]").forEach((note) => {
			note.toggleAttribute("hidden", note.getAttribute("data-state") !== state);
		});

	async function send() {
		const sent = edits;
		if (sent === savedEdits) return;
		const body = new URLSearchParams(/** @type {any} */ (new FormData(form)));
		body.set("action", "autosave");
		isBusy = true;
		try {
			/* A field called "action" hides the property of that name. */
			const reply = await fetch(form.getAttribute("action") ?? "", { method: "POST", body, redirect: "error" });
			const { draft, revision } = await reply.json();
			if (draft) {
				const url = new URL(form.dataset.url ?? "", location.href);
				url.pathname += `${draft}/form`;
				form.setAttribute("action", url.href);
				form.querySelector("[name=autosaved]")?.setAttribute("value", revision);
				history.replaceState(null, "", url);
			}
			savedEdits = sent;
			show(draft ? "saved" : "");
		} catch {
			show("failed");
		}
		isBusy = false;
	}

	/** @returns {Promise<void>} */
	function save() {
		clearTimeout(timer);
		return (queue = queue.then(send));
	}

	form.addEventListener("input", () => {
		edits++;
		show("");
		clearTimeout(timer);
		timer = setTimeout(save, PAUSE_MS);
	});
	form.addEventListener("submit", (event) => {
		clearTimeout(timer);
		savedEdits = edits;
		if (!isBusy) return;
		event.preventDefault();
		queue.then(() => form.requestSubmit(event.submitter));
	});
	document.addEventListener("click", (event) => {
		const link = /** @type {Element} */ (event.target).closest("a[href]:not([href^='#'])");
		if (!link || edits === savedEdits || event.ctrlKey || event.metaKey || event.shiftKey) return;
		event.preventDefault();
		save().then(() => location.assign(/** @type {HTMLAnchorElement} */ (link).href));
	});
	document.addEventListener("visibilitychange", save);
	addEventListener("beforeunload", (event) => {
		if (edits !== savedEdits) event.preventDefault();
	});
});
