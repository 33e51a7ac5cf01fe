/* Renews the number of nodes that have a publication. Later changes can lower that number, so the highest is kept. */
document.addEventListener("DOMContentLoaded", async () => {
	const line = document.getElementById("spread");
	if (!line?.hasAttribute("data-pending"))
		return;
	for (const delay of [500, 750, 1000, 2000, 3000, 4000]) {
		await new Promise((resolve) => { setTimeout(resolve, delay); });
		const html = await fetch(location.href).then((response) => response.text()).catch(() => "");
		const next = new DOMParser().parseFromString(html, "text/html").getElementById("spread");
		if (!next)
			return;
		if (line.dataset.reached === "0" || Number(next.dataset.reached) > Number(line.dataset.reached)) {
			line.dataset.reached = next.dataset.reached;
			if (line.textContent !== next.textContent)
				line.replaceChildren(...next.childNodes);
		}
		if (!next.hasAttribute("data-pending"))
			return;
	}
});
