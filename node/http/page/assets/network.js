/* Renews the states on the Network page. Rows keep their places, so that neither the focus nor the reader is moved. */
(() => {
	const INTERVAL_MS = 5000;
	const stale = document.getElementById("network-stale");
	let renewals = 120; // ten minutes
	let isWaiting = false;
	if (!stale) return;

	/** @param {Document} page @returns {Map<string | null, Element>} */
	const partsOf = (page) => new Map([...page.querySelectorAll("[data-live]")].map((part) => [part.getAttribute("data-live"), part]));

	/** @returns {Promise<boolean>} whether the page is now up to date */
	async function renew() {
		const response = await fetch(location.href, { cache: "no-store" });
		const fresh = partsOf(new DOMParser().parseFromString(await response.text(), "text/html"));
		const shown = partsOf(document);
		shown.forEach((part, name) => {
			const next = fresh.get(name);
			if (next && !next.isEqualNode(part) && !part.contains(document.activeElement)) part.replaceChildren(...next.childNodes);
		});
		return [...shown.keys()].every((name) => fresh.has(name));
	}

	const timer = setInterval(async () => {
		if (document.hidden) return;
		if (--renewals === 0) clearInterval(timer);
		if (renewals === 0 || isWaiting) {
			stale.hidden = false;
			return;
		}
		isWaiting = true;
		stale.hidden = await renew().catch(() => false) && renewals > 0;
		isWaiting = false;
	}, INTERVAL_MS);
})();
