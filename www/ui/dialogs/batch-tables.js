// The results of many runs as tables for the export.

/** @import { Outcome } from '../../pkg/types.js' */
/** @import { Cells } from '../../trace/csv.js' */
/** @import { ExportTable } from '../../views/index.js' */

/**
 * One line for each setting: how many runs came to each verdict, and how far measures spread.
 * @param {{ cell: Record<string, string>, outcome: Outcome | null }[]} all
 * @returns {Cells}
 */
export function sweepCells(all) {
  const rows = all.flatMap(({ cell, outcome }) => (outcome ? [{ ...outcome, cell }] : []));
  const keys = (/** @type {'cell' | 'verdicts' | 'distributions'} */ part) => [
    ...new Set(rows.flatMap((row) => Object.keys(row[part]))),
  ];
  const [cell, verdicts] = [keys('cell'), keys('verdicts')];
  const measures = keys('distributions').filter((key) => !['rounds', 'messages'].includes(key));
  return [
    [
      ...cell,
      'runs',
      'refused',
      'errors',
      ...verdicts,
      'rounds_mean',
      'rounds_p90',
      'rounds_max',
      ...measures.map((key) => `${key}_mean`),
    ],
    ...rows.map((row) => [
      ...cell.map((key) => row.cell[key] ?? null),
      row.runs,
      row.refused,
      row.errors,
      ...verdicts.map((key) => row.verdicts[key]?.count ?? null),
      row.distributions.rounds?.mean ?? null,
      row.distributions.rounds?.p90 ?? null,
      row.distributions.rounds?.max ?? null,
      ...measures.map((key) => row.distributions[key]?.mean ?? null),
    ]),
  ];
}

/** @type {Record<string, ExportTable>} */
export const batchTables = {
  sweep: {
    has: (_, { sweep }) => sweep.rows.length > 0,
    cells: ({ sweep }) =>
      sweepCells(sweep.rows.map(({ n, t, outcome }) => ({ cell: { n, t }, outcome }))),
  },
  methods: {
    has: (_, { methods }) => methods.rows.some(({ outcome }) => outcome),
    cells: ({ methods }) =>
      sweepCells(methods.rows.map(({ then, outcome }) => ({ cell: { then }, outcome }))),
  },
};
