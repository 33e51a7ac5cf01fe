/* Shows the first rows of a delimited text file when the reader opens a fold of first-rows.html.
 *
 * The file comes from a server that this site does not control, so its size, its delay and the size of the table are
 * limited, and its values only ever become text nodes.  Rows are split and numbered as by the scan that signed the
 * dialect (catalog/reader/profile/split.h): with header row 3, "Title\n\nid,name\n1,Ann" has the header id, name. */
(function () {
	"use strict";
	const BYTES_MAX = 65536, ROWS_MAX = 10, COLUMNS_MAX = 50, CELL_MAX = 200, WAIT_MS = 30000;
	const PHONE_COLUMNS = 6, SHORT_CELL = 12;
	// The scan writes Python's names for these encodings.
	const ENCODINGS = new Map([["cp874", "windows-874"], ["cp932", "shift_jis"], ["cp949", "euc-kr"]]);

	/**
	 * Read the start of a file, even if the server ignores the range.
	 * @param {string} url
	 * @param {string} [sha256] of an attached file, whose server sends its current digest as the ETag
	 * @returns {Promise<Uint8Array | null>} at most BYTES_MAX; null if the server has another file than the signed one
	 */
	async function download(url, sha256) {
		const stop = new AbortController(), timer = setTimeout(() => stop.abort(), WAIT_MS);
		const bytes = new Uint8Array(BYTES_MAX);
		let length = 0;
		try {
			const response = await fetch(url, { headers: { Range: `bytes=0-${BYTES_MAX - 1}` }, credentials: "omit",
				referrerPolicy: "no-referrer", cache: "no-store", signal: stop.signal });
			if (!response.ok || !response.body) throw new Error("no file");
			// A proxy may weaken or extend the tag, as in W/"DIGEST-gzip".  A tag without a digest says nothing.
			const tag = /^(?:W\/)?"?([0-9a-f]{64})(?![0-9a-f])/.exec(response.headers.get("ETag") || "");
			if (sha256 && tag && tag[1] !== sha256) return null;
			for (const reader = response.body.getReader(); length < BYTES_MAX;) {
				const { value } = await reader.read();
				if (!value) break;
				const part = value.subarray(0, BYTES_MAX - length);
				bytes.set(part, length);
				length += part.length;
			}
			return bytes.subarray(0, length);
		} finally {
			clearTimeout(timer);
			stop.abort();
		}
	}

	/**
	 * A byte order mark overrides the signed encoding, whose name "utf-16" does not give the order.
	 * @param {Uint8Array} bytes
	 * @param {string} encoding
	 * @returns {string}
	 */
	function decode(bytes, encoding) {
		const mark = bytes[0] << 8 | bytes[1];
		const marked = mark === 0xfffe ? "utf-16le" : mark === 0xfeff ? "utf-16be" :
			mark === 0xefbb && bytes[2] === 0xbf ? "utf-8" : "";
		return new TextDecoder(marked || ENCODINGS.get(encoding) || encoding || "utf-8").decode(bytes);
	}

	/**
	 * @param {string} text
	 * @param {string} delimiter
	 * @returns {string[][]} the rows that a line end completes, including empty ones
	 */
	function split(text, delimiter) {
		const rows = [];
		let row = [], cell = "", state = "start", previous = "";
		for (const character of text) {
			if (state === "quoted") {
				if (character === '"') state = "closed";
				else cell += character;
			} else if (character === '"' && state !== "plain") {
				if (state === "closed") cell += character;
				state = "quoted";
			} else if (character !== delimiter && character !== "\r" && character !== "\n") {
				cell += character;
				state = "plain";
			} else if (character !== "\n" || previous !== "\r") {
				row.push(cell);
				cell = "";
				state = "start";
				if (character !== delimiter) rows.push(row.splice(0));
			}
			previous = character;
		}
		return rows;
	}

	/**
	 * @param {Uint8Array} bytes
	 * @param {DOMStringMap} dialect
	 * @returns {string[][]} the header and the first rows.  A row that the download cut is left out.
	 */
	function parse(bytes, { delimiter, encoding = "", headerRow }) {
		const text = decode(bytes, encoding) + (bytes.length < BYTES_MAX ? "\n" : "");
		const [header, ...rest] = split(text, String.fromCharCode(Number(delimiter))).slice(Number(headerRow) - 1);
		const rows = rest.filter((row) => row.some(Boolean)).slice(0, ROWS_MAX);
		// Servers send login pages and errors with status 200, too.
		if (rows.length === 0 || /^\s*<(!doctype|html|\?xml)/i.test(text)) throw new Error("no table");
		return [header, ...rows];
	}

	/**
	 * Shorten a value, and replace the characters that are invisible or reverse the text after them.
	 * @param {string} value
	 * @returns {string}
	 */
	function printable(value = "") {
		const characters = [...value.replace(/\s+/g, " ").replace(/[\p{Cc}\u202d\u202e]/gu, "\ufffd")];
		return characters.slice(0, CELL_MAX).join("") + (characters.length > CELL_MAX ? "\u2026" : "");
	}

	/**
	 * @param {string[][]} rows with the header
	 * @param {number} width
	 * @returns {HTMLTableElement}
	 */
	function tabulate([header, ...rows], width) {
		const table = document.createElement("table");
		const head = table.createTHead().insertRow(), body = table.createTBody();
		const lines = rows.map(() => body.insertRow());
		for (let column = 0; column < width; column++) {
			const name = printable(header[column]).trim() || `field${column + 1}`;
			const values = rows.map((row) => printable(row[column]));
			const is_number = values.every((value) => /^[-+]?[\d.,]*$/.test(value));
			const is_long = [name, ...values].some((value) => value.length > SHORT_CELL);
			[name, ...values].forEach((value, index) => {
				const cell = document.createElement(index === 0 ? "th" : "td");
				cell.appendChild(document.createElement(index === 0 ? "code" : "bdi")).textContent = value;
				cell.className = is_number ? "end" : is_long ? "two" : "";
				cell.setAttribute(index === 0 ? "scope" : "data-label", index === 0 ? "col" : name);
				if (value.length > 2 * SHORT_CELL) cell.title = value;
				(lines[index - 1] || head).appendChild(cell);
			});
		}
		return table;
	}

	/**
	 * Fill a fold once.  After a failure, opening it again repeats the request.
	 * @param {HTMLDetailsElement} fold
	 */
	function prepare(fold) {
		const place = /** @type {HTMLElement} */ (fold.querySelector(".scroll"));
		let is_requested = false;
		/** @param {Record<string, boolean>} states the messages to show */
		const tell = (states) => fold.querySelectorAll("[data-state]").forEach((message) =>
			message.toggleAttribute("hidden", !states[String(message.getAttribute("data-state"))]));
		fold.addEventListener("toggle", async () => {
			if (!fold.open || is_requested) return;
			is_requested = true;
			tell({ loading: true });
			try {
				const bytes = await download(String(fold.dataset.url), fold.dataset.sha256);
				if (!bytes) {
					is_requested = false;
					tell({ changed: true });
					return;
				}
				const rows = parse(bytes, fold.dataset);
				const width = Math.max(...rows.map((row) => row.map(Boolean).lastIndexOf(true) + 1));
				place.replaceChildren(tabulate(rows, Math.min(width, COLUMNS_MAX)));
				place.hidden = false;
				tell({ shown: true, narrow: width > PHONE_COLUMNS,
					partial: width > COLUMNS_MAX || rows.flat().some((value) => [...value].length > CELL_MAX) });
			} catch {
				is_requested = false;
				tell({ failed: true });
			}
		});
	}

	const card = document.getElementById("first-rows");
	if (card) {
		card.querySelectorAll("details").forEach(prepare);
		card.hidden = false;
	}
})();

/* "View a sample" opens the sample's preview, if it has one. */
document.querySelector("[data-view-sample]")?.addEventListener("click", (event) => {
	const fold = document.querySelector("#first-rows:not([hidden]) [data-sample]");
	if (!fold) return;
	event.preventDefault();
	fold.setAttribute("open", "");
	fold.querySelector("summary")?.focus();
	fold.scrollIntoView();
});
