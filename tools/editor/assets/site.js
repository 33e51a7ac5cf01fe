/* The form of member-site.html: trims the chosen logo, reduces it to the limits of catalog/ledger/log/logo.h, and shows a
 * preview.  A light logo gets its dark tile here, so that it is visible wherever the image is used. */
document.querySelectorAll("#data-site").forEach((section) => {
	const FILE_BYTES_MAX = 20e6, BYTES_MAX = 32768, WIDTH_MAX = 384, HEIGHT_MAX = 96, PNG = "data:image/png;base64,";
	const SOURCE_MAX = 2000; /* pixels of the longer side that are examined */
	const NOISE = 24; /* a smaller difference between two bytes may come from JPEG compression */
	const PADDING = 0.3, INK = "#1a2328";
	const LINEAR = Array.from({ length: 256 }, (_, byte) => (byte <= 10 ? byte / 255 / 12.92 : ((byte / 255 + 0.055) / 1.055) ** 2.4));
	/** @param {string} selector */
	const part = (selector) => /** @type {HTMLInputElement} */ (section.querySelector(selector));
	const chooser = part("#logo"), logo = part("[name=logo]"), colour = part("#colour"), picker = part("[type=color]");
	const form = /** @type {HTMLFormElement} */ (logo.form), remover = section.querySelector("#remove-logo");
	/** @type {Promise<void> | null} */
	let drawing = null;

	/** Relative luminance, as WCAG 2 defines it. @param {number} red @param {number} green @param {number} blue */
	const luminance = (red, green, blue) => 0.2126 * LINEAR[red] + 0.7152 * LINEAR[green] + 0.0722 * LINEAR[blue];

	/** @param {number} width @param {number} height */
	function newCanvas(width, height) {
		const canvas = document.createElement("canvas");
		canvas.width = Math.max(1, Math.round(width));
		canvas.height = Math.max(1, Math.round(height));
		const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
		context.imageSmoothingQuality = "high";
		return context;
	}

	/**
	 * Find the part of an image inside its margins, which are transparent or have the colour of all four corners.
	 * A coloured background belongs to the logo, so it is trimmed only if the rest would be too small to read.
	 * @param {ImageData} image
	 */
	function findContent({ data, width, height }) {
		/** @param {number} at */
		const isMargin = (at) => (data[3] < NOISE ? data[at + 3] < NOISE : Math.max(Math.abs(data[at] - data[0]),
			Math.abs(data[at + 1] - data[1]), Math.abs(data[at + 2] - data[2]), Math.abs(data[at + 3] - data[3])) < NOISE);
		let left = width, top = height, right = 0, bottom = 0;
		if ([width - 1, width * (height - 1), width * height - 1].every((corner) => isMargin(4 * corner)))
			for (let y = 0; y < height; y++)
				for (let x = 0; x < width; x++) {
					if (isMargin(4 * (y * width + x))) continue;
					left = Math.min(left, x);
					right = Math.max(right, x + 1);
					top = Math.min(top, y);
					bottom = y + 1;
				}
		/* Opaque corners around transparent pixels are strokes of the logo. */
		if (right === 0 || (data[3] >= NOISE && data.some((byte, at) => at % 4 === 3 && byte < NOISE))) return new DOMRect(0, 0, width, height);
		const isColoured = data[3] >= NOISE && Math.min(data[0], data[1], data[2]) < 255 - NOISE;
		if (isColoured && bottom - top > height / 3) return new DOMRect(0, 0, width, height);
		const kept = isColoured ? Math.round(Math.min(right - left, bottom - top) * PADDING) : 0;
		const x = Math.max(0, left - kept), y = Math.max(0, top - kept);
		return new DOMRect(x, y, Math.min(width, right + kept) - x, Math.min(height, bottom + kept) - y);
	}

	/**
	 * Whether a logo is easier to see on a dark tile than on white.  Only pixels beside transparent ones count, so that
	 * white letters in a coloured shape need no tile.
	 * @param {ImageData} image
	 */
	function isLight({ data, width }) {
		let outline = 0, light = 0, dark = 0;
		for (let at = 0; at < data.length; at += 4) {
			if (data[at + 3] < 128 || !(data[at - 1] < 128 || data[at + 7] < 128 || data[at + 3 - 4 * width] < 128 || data[at + 3 + 4 * width] < 128)) continue;
			const level = luminance(data[at], data[at + 1], data[at + 2]);
			outline++;
			light += Number(level > 0.55);
			dark += Number(level < 0.07);
		}
		return light > outline / 5 && light > dark;
	}

	/** @param {File} file @returns {Promise<string>} a PNG image in base64 */
	async function redraw(file) {
		if (file.size > FILE_BYTES_MAX) throw new RangeError("the file is too large");
		const image = new Image(), reader = new FileReader();
		image.src = await new Promise((resolve) => {
			reader.onloadend = () => resolve(String(reader.result));
			reader.readAsDataURL(file);
		});
		await image.decode();
		if (!image.width || !image.height) throw new RangeError("the image has no size");
		const zoom = Math.min(SOURCE_MAX / Math.max(image.width, image.height), file.type === "image/svg+xml" ? Infinity : 1);
		const source = newCanvas(image.width * zoom, image.height * zoom);
		source.drawImage(image, 0, 0, source.canvas.width, source.canvas.height);
		const pixels = source.getImageData(0, 0, source.canvas.width, source.canvas.height), box = findContent(pixels);
		const padding = isLight(pixels) ? Math.min(box.width, box.height) * PADDING : 0;
		const width = box.width + 2 * padding, height = box.height + 2 * padding;
		for (let scale = Math.min(WIDTH_MAX / width, HEIGHT_MAX / height, 1); ; scale *= 0.9) {
			const context = newCanvas(width * scale, height * scale);
			context.scale(context.canvas.width / width, context.canvas.height / height);
			context.fillStyle = padding ? INK : "transparent";
			context.fillRect(0, 0, width, height);
			context.drawImage(source.canvas, box.x, box.y, box.width, box.height, padding, padding, box.width, box.height);
			const digits = context.canvas.toDataURL().slice(PNG.length);
			if (atob(digits).length <= BYTES_MAX) return digits;
		}
	}

	/** Choose light or dark text for a colour, as node/branding/colour.c does. @param {string} digits */
	function textOn(digits) {
		const [red, green, blue] = [0, 2, 4].map((at) => parseInt(digits.slice(at, at + 2), 16));
		const level = luminance(red, green, blue) + 0.05;
		return 1.05 / level >= level / 0.05 ? "#fff" : "#000";
	}

	function preview() {
		const digits = /^#?([0-9a-f]{6})$/i.exec(colour.value.trim())?.[1], style = part(".site-preview").style;
		const texts = [...form.querySelectorAll("textarea")].filter((one) => one.value.trim());
		const text = texts.find((one) => one.lang === document.documentElement.lang) ?? texts[0];
		if (digits) picker.value = `#${digits}`;
		style.setProperty("--chosen", digits ? `#${digits}` : "");
		style.setProperty("--band", digits ? `#${digits}` : "");
		style.setProperty("--on-band", digits ? textOn(digits) : "");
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

	for (const id of ["snippet", "own-snippet"]) {
		const copy = document.getElementById(`copy-${id}`);
		copy?.addEventListener("click", () => {
			const snippet = /** @type {HTMLTextAreaElement} */ (document.getElementById(id));
			snippet.select();
			if (document.execCommand("copy")) copy.textContent = copy.dataset.done ?? "";
		});
		copy?.removeAttribute("hidden");
	}
});
