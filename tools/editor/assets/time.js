/* Shows times of day in the reader's time zone. The server writes them in UTC. */
document.addEventListener("DOMContentLoaded", () => {
	/** @type {NodeListOf<HTMLTimeElement>} */
	const times = document.querySelectorAll("time[data-moment][datetime*=T]");
	if (times.length === 0)
		return;
	// Keep the server's conventions: British English, and the digits that it uses for Arabic.
	const language = document.documentElement.lang;
	const digits = /[\u0660-\u0669]/.test(times[0].textContent) ? "arab" : "latn";
	const format = new Intl.DateTimeFormat(`${language === "en" ? "en-GB" : language}-u-nu-${digits}`, {
		year: "numeric", month: "long", day: "numeric", hour: "numeric", minute: "2-digit", hourCycle: "h23",
	});
	times.forEach((time) => {
		const moment = new Date(time.dateTime);
		if (Number.isNaN(moment.getTime()))
			return;
		time.title = time.textContent;
		time.textContent = format.format(moment);
	});
});
