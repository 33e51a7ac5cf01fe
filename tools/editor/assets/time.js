/* Shows times of day in the reader's time zone. The server writes them in UTC. */
document.addEventListener("DOMContentLoaded", () => {
	const format = new Intl.DateTimeFormat(document.documentElement.lang, {
		year: "numeric", month: "long", day: "numeric", hour: "numeric", minute: "2-digit", hourCycle: "h23",
	});
	document.querySelectorAll("time[data-moment]").forEach((/** @type {HTMLTimeElement} */ time) => {
		const moment = new Date(time.dateTime);
		if (!time.dateTime.includes("T") || Number.isNaN(moment.getTime()))
			return;
		time.title = time.textContent;
		time.textContent = format.format(moment);
	});
});
