/* Stores a table by column: each different value once, and one number for each cell.
 *
 * The cells "NW", "", "NW" and "SE" become the values ["", "NW", "SE"], the counts [1, 2, 1] and the ids [1, 0, 1, 2].
 *
 * Invariants: value 0 is the empty cell.  The counts of each column add up to the table's length. */

/**
 * @typedef {{values: string[], counts: number[], ids: Uint32Array, covered?: Uint8Array}} Column
 *   covered has a 1 for each row in which a merged cell from above or from the left covers the column
 *
 * @callback RowHandler receives each row that has content
 * @param {string[]} cells at most COLUMNS_MAX; empty cells may be absent
 * @param {number} line counted from 1, including empty rows
 * @param {number[]} [covered] the columns that a merged cell with a value covers, apart from its first cell
 * @returns {boolean} whether to continue
 */

export const COLUMNS_MAX = 500; // as for a scan
export const CELLS_MAX = 20e6, VALUES_MAX = 2e6;

export class Table {
	/**
	 * @param {number[]} positions of the cells to keep from each row; at least one
	 * @param {number} expected_rows only affects the speed
	 */
	constructor(positions, expected_rows) {
		this.positions = positions;
		this.rows_max = Math.floor(CELLS_MAX / positions.length);
		this.room = Math.min(Math.max(expected_rows, 1), this.rows_max);
		this.length = 0;
		this.value_count = 0;
		/** @type {Column[]} */
		this.columns = positions.map(() => ({ values: [""], counts: [0], ids: new Uint32Array(this.room) }));
		this.indexes = positions.map(() => new Map([["", 0]]));
	}

	/** @param {number} room the number of rows */
	resize(room) {
		this.room = room;
		for (const column of this.columns) {
			const ids = new Uint32Array(room);
			ids.set(column.ids.subarray(0, room));
			column.ids = ids;
			if (!column.covered) continue;
			const covered = new Uint8Array(room);
			covered.set(column.covered.subarray(0, room));
			column.covered = covered;
		}
	}

	/**
	 * Add a row, without the spaces around its cells.
	 * @param {string[]} cells
	 * @param {number[]} [covered] as for a RowHandler
	 * @returns {boolean} false if the table exceeds a limit; it then takes no more rows
	 */
	add(cells, covered) {
		if (this.length === this.rows_max || this.value_count > VALUES_MAX) return false;
		if (this.length === this.room) this.resize(Math.min(2 * this.room, this.rows_max));
		const { columns, positions, indexes, length } = this;
		for (let i = 0; i < columns.length; i++) {
			const { values, counts, ids } = columns[i], text = (cells[positions[i]] ?? "").trim();
			// A cell often equals the one above, and comparing is faster than looking it up.
			let id = length > 0 && values[ids[length - 1]] === text ? ids[length - 1] : indexes[i].get(text);
			if (id === undefined) {
				id = values.push(text) - 1;
				counts.push(0);
				indexes[i].set(text, id);
				this.value_count++;
			}
			counts[id]++;
			ids[length] = id;
		}
		for (const position of covered ?? []) {
			const column = columns[positions.indexOf(position)];
			if (!column) continue;
			column.covered ||= new Uint8Array(this.room);
			column.covered[length] = 1;
		}
		this.length++;
		return this.value_count <= VALUES_MAX;
	}

	/** Release the memory that only add() needs. */
	close() {
		this.indexes = [];
		if (this.room > this.length) this.resize(this.length);
	}

	/** @param {boolean[]} are_kept for each column of a closed table */
	keep_columns(are_kept) {
		this.positions = this.positions.filter((_, index) => are_kept[index]);
		this.columns = this.columns.filter((_, index) => are_kept[index]);
	}

	/**
	 * @param {number} index
	 * @returns {string[]}
	 */
	row(index) {
		return this.columns.map(({ values, ids }) => values[ids[index]]);
	}

	/**
	 * @param {number} count
	 * @returns {Table} a closed copy of at most so many rows
	 */
	head(count) {
		const copy = new Table([...this.positions.keys()], count);
		while (copy.length < Math.min(count, this.length)) copy.add(this.row(copy.length));
		copy.close();
		return copy;
	}
}
