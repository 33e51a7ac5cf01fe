/* The form of member-site.html: reduces the chosen logo to the limits of catalog/ledger/log/logo.h, and shows a preview. */
document.querySelectorAll("#data-site").forEach((section) => {
	const FILE_BYTES_MAX = 20e6, BYTES_MAX = 32768, WIDTH_MAX = 384, HEIGHT_MAX = 96, PNG = "data:image/png;base64,";
	/** @param {string} selector */
	const part = (selector) => /** @type {HTMLInputElement} */ (section.querySelector(selector));
	const chooser = part("#logo"), logo = part("[name=logo]"), colour = part("#colour"), picker = part("[type=color]");
	const form = /** @type {HTMLFormElement} */ (logo.form), remover = section.querySelector("#remove-logo");
	/** @type {Promise<void> | null} */
	let drawing = null;

	/** @param {File} file @returns {Promise<string>} a PNG image in base64 */
	async function redraw(file) {
		if (file.size > FILE_BYTES_MAX) throw new RangeError("the file is too large");
		const image = new Image(), reader = new FileReader(), canvas = document.createElement("canvas");
		image.src = await new Promise((resolve) => {
			reader.onloadend = () => resolve(String(reader.result));
			reader.readAsDataURL(file);
		});
		await image.decode();
		const most = Math.min(WIDTH_MAX / image.width, HEIGHT_MAX / image.height, file.type === "image/svg+xml" ? Infinity : 1);
		for (let scale = most; Number.isFinite(scale); scale *= 0.9) {
			canvas.width = Math.max(1, Math.round(image.width * scale));
			canvas.height = Math.max(1, Math.round(image.height * scale));
			const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
			context.imageSmoothingQuality = "high";
			context.drawImage(image, 0, 0, canvas.width, canvas.height);
			const digits = canvas.toDataURL().slice(PNG.length);
			if (atob(digits).length <= BYTES_MAX) return digits;
		}
		throw new RangeError("the image has no size");
	}

	/** Darken a colour as node/branding/colour.c does. @param {string} digits */
	function legible(digits) {
		/** @param {number} byte */
		const linear = (byte) => (byte <= 10 ? byte / 255 / 12.92 : ((byte / 255 + 0.055) / 1.055) ** 2.4);
		for (let percent = 100; ; percent--) {
			const [r, g, b] = [0, 2, 4].map((at) => Math.floor(parseInt(digits.slice(at, at + 2), 16) * percent / 100));
			const luminance = 0.2126 * linear(r) + 0.7152 * linear(g) + 0.0722 * linear(b);
			if ((linear(0xef) + 0.05) / (luminance + 0.05) >= 4.6) return `rgb(${r},${g},${b})`;
		}
	}

	function preview() {
		const digits = /^#?([0-9a-f]{6})$/i.exec(colour.value.trim())?.[1], style = part(".site-preview").style;
		const texts = [...form.querySelectorAll("textarea")].filter((one) => one.value.trim());
		const text = texts.find((one) => one.lang === document.documentElement.lang) ?? texts[0];
		if (digits) picker.value = `#${digits}`;
		style.setProperty("--chosen", digits ? `#${digits}` : "");
		style.setProperty("--band", digits ? `color-mix(in srgb, ${legible(digits)} 70%, #1a2328)` : "");
		style.setProperty("--on-band", digits ? "#fff" : "");
		if (logo.value) part("img").src = PNG + logo.value;
		part("img").hidden = !logo.value;
		remover?.toggleAttribute("hidden", !logo.value);
		part(".band p").textContent = text?.value.trim().split("\n")[0] ?? "";
		part("#site-host").textContent = part("#site").value.trim().replace(/^\w+:\/\//, "").split(/[:/]/)[0] || "data.example.org";
	}

	/** @param {File} file */
	async function choose(file) {
		const digits = await redraw(file).catch(() => "");
		if (chooser.files?.[0] !== file) return;
		part("#logo-problem").hidden = Boolean(digits);
		if (digits) logo.value = digits;
		else chooser.value = "";
		preview();
	}

	chooser.addEventListener("change", () => {
		if (chooser.files?.length) drawing = choose(chooser.files[0]).finally(() => (drawing = null));
	});
	form.addEventListener("submit", (event) => {
		if (!drawing) return;
		event.preventDefault();
		drawing.then(() => part("#logo-problem").hidden && form.requestSubmit());
	});
	remover?.addEventListener("click", () => {
		logo.value = chooser.value = "";
		preview();
		chooser.focus();
	});
	picker.addEventListener("input", () => (colour.value = picker.value));
	form.addEventListener("input", preview);
	preview();

	const copy = document.getElementById("copy-snippet");
	copy?.addEventListener("click", () => {
		const snippet = /** @type {HTMLTextAreaElement} */ (document.getElementById("snippet"));
		snippet.select();
		if (document.execCommand("copy")) copy.textContent = copy.dataset.done ?? "";
	});
	copy?.removeAttribute("hidden");
});
