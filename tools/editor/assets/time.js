/* Shows times of day in the reader's time zone. The server writes them in UTC. */
document.addEventListener("DOMContentLoaded", () => {
	/** @type {NodeListOf<HTMLTimeElement>} */
	const times = document.querySelectorAll("time[data-moment][datetime*=T]");
	if (times.length === 0)
		return;
	// Keep the server's conventions: British English, and the digits that it uses for Arabic.
	const language = document.documentElement.lang;
	const digits = /[\u0660-\u0669]/.test(times[0].textContent) ? "arab" : "latn";
	const locale = `${language === "en" ? "en-GB" : language}-u-nu-${digits}`;
	/** @type {Intl.DateTimeFormatOptions[]} */
	const [date, clock] = [
		{ year: "numeric", month: "long", day: "numeric" },
		{ hour: "numeric", minute: "2-digit", hourCycle: "h23" },
	];
	const format = new Intl.DateTimeFormat(locale, { ...date, ...clock });
	times.forEach((time) => {
		const moment = new Date(time.dateTime);
		if (Number.isNaN(moment.getTime()))
			return;
		time.title = time.textContent;
		time.textContent = format.format(moment);
	});

	// Group the publications of History by local day. The heading then has the date.
	const days = document.querySelectorAll("section.day");
	/** @type {Element | undefined} */
	let group;
	document.querySelectorAll("section.day .event").forEach((event) => {
		const time = /** @type {HTMLTimeElement} */ (event.querySelector("time[data-moment]"));
		const moment = new Date(time.dateTime);
		const day = moment.toLocaleDateString(locale, date);
		if (group?.firstElementChild?.textContent !== day) {
			const heading = document.createElement("h2");
			heading.textContent = day;
			group = /** @type {Element} */ (days[0].cloneNode());
			group.append(heading, /** @type {Element} */ (event.parentElement).cloneNode());
			days[0].before(group);
		}
		group?.lastElementChild?.append(event);
		time.textContent = moment.toLocaleTimeString(locale, clock);
	});
	days.forEach((day) => day.remove());
});
