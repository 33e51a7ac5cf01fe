/* Imports the module that an element names in data-url, and calls its default export with that element. */
document.querySelectorAll("[data-module]").forEach(async (/** @type {HTMLElement} */ element) => {
	let start;
	try {
		start = (await import(element.dataset.url)).default;
	} catch (error) {
		element.querySelector("[data-module-failed]")?.removeAttribute("hidden");
		throw error;
	}
	start(element);
});
