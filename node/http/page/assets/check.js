/* Compares a local file with the checksums on a dataset's page (check-file.html).  The file is never sent anywhere. */
(function () {
	"use strict";
	// Browsers can only hash a file that is in memory as a whole.
	const BYTES_MAX = 1e9;

	/**
	 * MD5 (RFC 1321), which browsers lack although Zenodo and Dataverse list no other checksum.
	 * @param {ArrayBuffer} bytes
	 * @returns {ArrayBuffer}
	 */
	function md5(bytes) {
		const shifts = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];
		const sines = Int32Array.from({ length: 64 }, (_, i) => Math.abs(Math.sin(i + 1)) * 2 ** 32);
		const state = Int32Array.of(0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476);
		const rest = bytes.byteLength % 64, whole = bytes.byteLength - rest, tail = new Uint8Array(rest < 56 ? 64 : 128);
		tail.set([...new Uint8Array(bytes, whole), 0x80]);
		new DataView(tail.buffer).setBigUint64(tail.length - 8, BigInt(8 * bytes.byteLength), true);
		for (const part of [new DataView(bytes, 0, whole), new DataView(tail.buffer)]) {
			for (let at = 0; at < part.byteLength; at += 64) {
				let a = state[0], b = state[1], c = state[2], d = state[3];
				for (let i = 0; i < 64; i++) {
					const mixed = i < 16 ? b & c | ~b & d : i < 32 ? d & b | ~d & c : i < 48 ? b ^ c ^ d : c ^ (b | ~d);
					const word = (i < 16 ? i : i < 32 ? 5 * i + 1 : i < 48 ? 3 * i + 5 : 7 * i) & 15;
					const sum = a + mixed + sines[i] + part.getInt32(at + 4 * word, true) | 0, shift = shifts[i >> 4 << 2 | i & 3];
					a = d;
					d = c;
					c = b;
					b = b + (sum << shift | sum >>> 32 - shift) | 0;
				}
				state.set([state[0] + a, state[1] + b, state[2] + c, state[3] + d]);
			}
		}
		const digest = new DataView(new ArrayBuffer(16));
		state.forEach((word, i) => digest.setInt32(4 * i, word, true));
		return digest.buffer;
	}

	/**
	 * @param {File} file
	 * @returns {Promise<Element | undefined>} the listed checksum that the file has
	 */
	async function find(file) {
		const listed = [...document.querySelectorAll("[data-digest]")], bytes = await file.arrayBuffer();
		for (const algorithm of new Set(listed.map((one) => String(one.getAttribute("data-algorithm"))))) {
			const digest = algorithm === "MD5" ? md5(bytes) : await crypto.subtle.digest(algorithm, bytes);
			const hex = Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, "0")).join("");
			const match = listed.find((one) => one.getAttribute("data-digest") === hex);
			if (match) return match;
		}
		return undefined;
	}

	const fold = document.getElementById("check-file"), input = fold?.querySelector("input");
	if (!fold || !input || !crypto.subtle) return;

	/** @param {string} state */
	const tell = (state) => fold.querySelectorAll("[data-state]").forEach((one) => {
		one.toggleAttribute("hidden", one.getAttribute("data-state") !== state);
	});
	// Choosing a file again, perhaps after another download, must check it again.
	input.addEventListener("click", () => {
		input.value = "";
		tell("");
	});
	input.addEventListener("change", async () => {
		const file = input.files?.[0];
		tell(!file ? "" : file.size > BYTES_MAX ? "unreadable" : "reading");
		if (!file || file.size > BYTES_MAX) return;
		const match = await find(file).catch(() => null);
		if (input.files?.[0] !== file) return;
		fold.querySelector(".matched")?.replaceChildren(match?.closest("li")?.querySelector("h3")?.textContent ?? "");
		tell(match === null ? "unreadable" : match ? "same" : "different");
	});
	fold.hidden = false;
})();
