/*
 * The manual's search.  It runs in the page, without a server or a worker, so it also works on a file:// address.
 *
 * Readers type questions, such as "how do I delete a dataset?", in which not every word has to match.  Stop words are
 * dropped, and each remaining word also matches its synonyms from tools/manual/words.txt, here "withdraw" and "listing".
 * Sections are ranked with BM25F over their text and headings.  A section gains if one passage covers the question, if
 * the question's words stand together in it, and if its whole page is about them.  The best passage is the excerpt.
 *
 * Chinese has no spaces, so its text is cut at the stop words, and each pair of adjacent characters counts as a word:
 * 我们的数据集 gives 数据 and 据集.  The Chinese pages are listed only for a question with Chinese words.
 */

/**
 * @typedef {[string, string, string, string[]]} Entry The anchor, heading, parent heading and passages of a section.
 * @typedef {{url: string, title: string, weight: number, entries: Entry[]}} Page
 * @typedef {{pages: Page[], stopWords: string[], weakWords: string[], synonyms: string[][][]}} Index
 * @typedef {object} Section
 * @property {Page} page
 * @property {Entry} entry
 * @property {string[]} heading The stems of its heading.
 * @property {string[]} context The stems of the parent heading and the page's title.
 * @property {string[][]} passages The stems of each passage.
 * @property {number} length
 * @typedef {{stems: Map<string, number>, rarity: number}} Term A query word's stems, each with its weight.
 * @typedef {{section: Section, score: number, passage: number}} Hit
 */

(() => {
	const HEADING = 3, CONTEXT = 1; // a word in a heading counts as this many words of text
	const SATURATION = 1.2, LENGTH = 0.65; // BM25's k1 and b
	const SYNONYM = 0.75, PREFIX = 0.6; // the weights of inexact matches
	const WEAK = 0.4; // the importance of a vague query word, such as "new"
	const PASSAGE = 0.4, PHRASE = 0.2, NAMED = 0.2, TOPIC = 0.4; // the weights of the bonuses in rate()
	const TOPIC_SHARE = 0.006; // a page in which this share of the words is one stem is half about it
	const RESULTS = 12, RESULTS_PER_PAGE = 2, EXCERPT = 220;
	const WORD = /[\p{L}\p{N}]+/gu, CHINESE = /\p{sc=Han}/u;

	const assets = /** @type {HTMLScriptElement} */ (document.currentScript).src;
	const form = /** @type {HTMLFormElement} */ (document.getElementById("_search"));
	const input = /** @type {HTMLInputElement} */ (form.querySelector("input"));
	const panel = /** @type {HTMLElement} */ (form.querySelector(".results"));
	const [status, list] = panel.children;
	// The scripts lunr.js, which has the stemmer, and index.js define these when they are loaded.
	const loaded = /** @type {{lunr: any, manualIndex: Index}} */ (/** @type {unknown} */ (window));

	/** @type {Section[]} */
	const sections = [];
	/** @type {Map<string, Map<Section, number>>} The weighted frequency of each stem in each section. */
	const postings = new Map();
	/** @type {Map<Page, Map<string, number>>} The share of each stem in each page's words. */
	const topics = new Map();
	/** @type {Map<string, string[]>} */
	const synonyms = new Map();
	/** @type {Map<string, string>} The stem of each word seen so far; empty for a stop word.  An edition is no edit. */
	const stemmed = new Map([["edition", "edition"], ["editions", "edition"], ["listing", "listing"], ["listings", "listing"]]);
	/** @type {Set<string>} */
	const weak = new Set();
	/** @type {Promise<void> | undefined} */
	let ready;
	/** @type {RegExp} */
	let chineseStopWords;

	/** @param {string} word In lower case. */
	function stem(word) {
		let result = stemmed.get(word);
		if (result === undefined) {
			const british = word.replace(/(?<=...[iy])z(?=e|ing|ation)/, "s").replace(/^licens/, "licenc");
			result = String(loaded.lunr.stemmer(new loaded.lunr.Token(british)));
			stemmed.set(word, result);
		}
		return result;
	}

	/** @param {string} run Chinese characters. */
	function pairs(run) {
		return run.split(chineseStopWords).map(part => [...part])
			.flatMap(part => part.length > 1 ? part.slice(1).map((second, i) => part[i] + second) : part);
	}

	/** @param {string} text */
	function stems(text) {
		// "Back up" and "backup" are one word, and so are "sign in" and "log in", which are unrelated to signing a log.
		const joined = text.toLowerCase().replace(/\b(back|set)(?:s|ed|ing|ting)?[ -]up\b/g, "$1up")
			.replace(/\b(?:sign|log)(?:s|ing|ging)?[ -](?:in|on)\b/g, "login").replace(/\bdata set/g, "dataset")
			.replace(/\p{sc=Han}+/gu, run => ` ${pairs(run).join(" ")} `);
		return (joined.match(WORD) ?? []).map(stem).filter(Boolean);
	}

	/** @param {Page} page */
	function addPage(page) {
		const added = page.entries.map(entry => {
			const passages = entry[3].map(stems), context = stems(`${entry[2]} ${page.title}`);
			return { page, entry, heading: stems(entry[1]), context, passages, length: passages.flat().length };
		});
		const words = added.flatMap(section => [section.heading, ...section.passages]).flat();
		const shares = new Map();
		// The constant keeps a single mention on a short page from counting as its topic.
		for (const word of words) shares.set(word, (shares.get(word) ?? 0) + 1 / (words.length + 300));
		topics.set(page, shares);
		sections.push(...added);
	}

	/** @param {Index} index */
	function build(index) {
		for (const word of index.stopWords) stemmed.set(word, "");
		chineseStopWords = new RegExp(index.stopWords.filter(word => CHINESE.test(word)).sort((a, b) => b.length - a.length).join("|"));
		for (const word of index.weakWords) weak.add(stem(word));
		for (const [words, targets] of index.synonyms) {
			for (const word of words.map(stem)) synonyms.set(word, [...synonyms.get(word) ?? [], ...targets.map(stem)]);
		}
		index.pages.forEach(addPage);
		const average = sections.reduce((sum, section) => sum + section.length, 0) / sections.length;
		for (const section of sections) {
			/** @type {(words: string[], weight: number) => void} */
			const count = (words, weight) => words.forEach(word => {
				const posting = postings.get(word) ?? new Map();
				postings.set(word, posting.set(section, (posting.get(section) ?? 0) + weight));
			});
			count(section.heading, HEADING);
			count(section.context, CONTEXT);
			count(section.passages.flat(), 1 / (1 - LENGTH + LENGTH * Math.max(section.length / average, 1)));
		}
	}

	/** @param {string} name */
	function loadScript(name) {
		return new Promise((onload, onerror) => {
			document.head.append(Object.assign(document.createElement("script"), { src: new URL(name, assets), onload, onerror }));
		});
	}

	function prepare() {
		return ready ??= Promise.all(["lunr.js", "index.js"].map(loadScript)).then(() => build(loaded.manualIndex));
	}

	/** @param {Iterable<string>} words */
	function rarity(words) {
		const found = new Set([...words].flatMap(word => [...postings.get(word)?.keys() ?? []])).size;
		return found && Math.log(1 + (sections.length - found + 0.5) / (found + 0.5));
	}

	/** @type {(query: string) => Term[]} */
	function parse(query) {
		return [...new Set(stems(query))].map(word => {
			const related = synonyms.get(word) ?? [];
			const weights = new Map(related.map(synonym => [synonym, SYNONYM]));
			if (!postings.has(word) && !related.length && word.length > 2) { // the word may be unfinished
				for (const known of postings.keys()) if (known.startsWith(word)) weights.set(known, PREFIX);
			}
			weights.set(word, 1);
			// A word that the manual seldom uses is not important if it only means a common one.
			return { stems: weights, rarity: rarity(weights.keys()) * (weak.has(word) ? WEAK : 1) };
		}).filter(term => term.rarity);
	}

	/** @type {(words: string[], first: Term, second: Term) => boolean} */
	function areNeighbours(words, first, second) {
		return words.some((word, i) => first.stems.has(word) && [i - 1, i + 1, i + 2].some(j => second.stems.has(words[j])));
	}

	/** @type {(section: Section, terms: Term[]) => Hit} */
	function rate(section, terms) {
		/** @type {(value: (word: string) => number) => number} Sums the best stem of each term. */
		const sum = value => terms.reduce((total, term) =>
			total + term.rarity * Math.max(...[...term.stems].map(([word, weight]) => weight * value(word))), 0);
		const relevance = sum(word => {
			const frequency = postings.get(word)?.get(section) ?? 0;
			return frequency / (frequency + SATURATION);
		});
		if (!relevance) return { section, score: 0, passage: 0 };
		const headings = [...section.heading, ...section.context];
		const covered = section.passages.map(words => sum(word => words.includes(word) ? 1 : headings.includes(word) ? 0.9 : 0));
		const best = Math.max(...covered);
		// The share of the heading that the question names: "Restore" fits "restore" better than "Restore and repair".
		const named = section.heading.filter(word => !weak.has(word) && terms.some(term => term.stems.has(word))).length /
			(section.heading.length || 1);
		const phrases = terms.slice(1).reduce((total, second, i) => {
			const near = [section.heading, ...section.passages].some(words => areNeighbours(words, terms[i], second));
			return total + (near ? Math.min(terms[i].rarity, second.rarity) : 0);
		}, 0);
		const topic = sum(word => {
			const share = topics.get(section.page)?.get(word) ?? 0;
			return share / (share + TOPIC_SHARE);
		});
		const score = (relevance + PASSAGE * best + PHRASE * phrases + TOPIC * topic) * (1 + NAMED * named) * section.page.weight;
		return { section, score, passage: covered.indexOf(best) };
	}

	/** @type {(terms: Term[], isChinese: boolean) => Hit[]} */
	function rank(terms, isChinese) {
		/** @type {Map<Page, number>} */
		const shown = new Map();
		const readable = sections.filter(section => isChinese ||  !CHINESE.test(section.page.title));
		const hits = readable.map(section => rate(section, terms)).filter(hit => hit.score).sort((a, b) => b.score - a.score);
		// Further sections of a page lose some weight, so that one page does not fill the list.
		for (const hit of hits) {
			const before = shown.get(hit.section.page) ?? 0;
			shown.set(hit.section.page, before + 1);
			if (before >= RESULTS_PER_PAGE) hit.score *= 0.8;
		}
		return hits.sort((a, b) => b.score - a.score).slice(0, RESULTS);
	}

	/** @type {(tag: string, ...children: (Node | string)[]) => HTMLElement} */
	function element(tag, ...children) {
		const result = document.createElement(tag);
		result.append(...children);
		return result;
	}

	/** @type {(text: string, terms: Term[]) => HTMLElement} Shows a passage from the first sentence that matches. */
	function excerpt(text, terms) {
		/** @param {string} words */
		const matches = words => stems(words).some(word => terms.some(term => term.stems.has(word)));
		const sentences = text.split(/(?<=[.?] |。)/);
		const rest = text.length > EXCERPT ? sentences.slice(Math.max(sentences.findIndex(matches), 0)).join("") : text;
		const short = rest.length > EXCERPT ? rest.slice(0, EXCERPT).replace(/\s+\S*$/, "") + " …" : rest;
		const chinese = terms.flatMap(term => [...term.stems.keys()]).filter(word => CHINESE.test(word));
		const words = new RegExp(`(${[...chinese, "(?:(?!\\p{sc=Han})[\\p{L}\\p{N}])+"].join("|")})`, "u");
		return element("span", ...short.split(words).map(part => matches(part) ? element("mark", part) : part));
	}

	async function search() {
		panel.hidden = !input.value.trim();
		panel.ariaBusy = "true";
		try {
			await prepare();
		} catch {
			status.textContent = "The search index could not be loaded. Reload the page to try again.";
			return;
		} finally {
			panel.ariaBusy = "false";
		}
		const terms = parse(input.value), hits = rank(terms, CHINESE.test(input.value));
		status.textContent = hits.length ? "Best matches" : "No results. Try other words.";
		list.replaceChildren(...hits.map(({ section: { page, entry: [anchor, heading, , passages] }, passage }) => {
			const link = element("a", element("strong", heading), element("small", anchor ? page.title : ""), excerpt(passages[passage], terms));
			link.setAttribute("href", new URL(`../${page.url}${anchor && "#"}${anchor}`, assets).href);
			return element("li", link);
		}));
		panel.scrollTop = 0;
	}

	form.hidden = false;
	input.addEventListener("focus", search);
	input.addEventListener("input", search);
	form.addEventListener("submit", event => {
		event.preventDefault();
		search().then(() => list.querySelector("a")?.focus());
	});
	form.addEventListener("keydown", event => {
		const stops = [input, ...list.querySelectorAll("a")];
		const step = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
		if (step) {
			event.preventDefault();
			stops[stops.findIndex(stop => stop === event.target) + step]?.focus();
		} else if (event.key === "Escape") {
			input.focus();
			panel.hidden = true;
		}
	});
	for (const type of ["click", "focusin"]) {
		document.addEventListener(type, event => {
			const target = /** @type {Element} */ (event.target);
			if (!form.contains(target) || (type === "click" && target.closest("a"))) panel.hidden = true;
		});
	}
})();
