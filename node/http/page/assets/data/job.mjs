/* Long work that leaves the page responsive, reports its progress and can be cancelled.
 *
 *     for (const [index, piece] of pieces.entries()) {
 *         work(piece);
 *         if (job.is_due()) await job.pause(index / pieces.length);
 *     }
 *
 * Every loop whose length depends on a file must pause in this way. */

const SLICE_MS = 25, REPORT_MS = 250; // Each report makes the browser draw the page.

/** The number of cheap steps between two looks at the clock. */
export const BATCH = 1024;

/** A reason for showing no rows that has its own sentence on the page. */
export class Refusal extends Error {
	/** @param {"replaced" | "concealed" | "oversized"} reason */
	constructor(reason) {
		super(reason);
		this.reason = reason;
	}
}

/** @returns {Promise<void>} resolves in a new task.  Unlike a timer, a message is not delayed in a background tab. */
function next_task() {
	const { port1, port2 } = new MessageChannel();
	return new Promise((resume) => {
		port1.onmessage = () => {
			port1.close();
			resume();
		};
		port2.postMessage(null);
	});
}

export class Job {
	/** @param {(share: number) => void} [report] receives the progress, from 0 to 1 */
	constructor(report = () => {}) {
		this.report = report;
		this.controller = new AbortController();
		this.due_ms = performance.now() + SLICE_MS;
		this.report_ms = this.due_ms + REPORT_MS;
		this.from = 0;
		this.to = 0;
	}

	/** Make the next pause throw an error. */
	cancel() {
		this.controller.abort();
	}

	is_cancelled() {
		return this.controller.signal.aborted;
	}

	/**
	 * Start a phase of the work.
	 * @param {number} to the progress at its end
	 */
	begin(to) {
		this.from = this.to;
		this.to = to;
	}

	is_due() {
		return performance.now() >= this.due_ms;
	}

	/**
	 * Let the browser draw the page and handle input.
	 * @param {number} [done] the share of the phase that is complete
	 */
	async pause(done) {
		if (done !== undefined && this.due_ms >= this.report_ms) {
			this.report(this.from + Math.min(done, 1) * (this.to - this.from));
			this.report_ms = this.due_ms + REPORT_MS;
		}
		await next_task();
		this.controller.signal.throwIfAborted();
		this.due_ms = performance.now() + SLICE_MS;
	}
}
