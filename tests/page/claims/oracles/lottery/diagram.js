// The table of miners and payments.

import { fact, labels, take } from '../oracle.js';
import { lanesIn } from '../shared/spacetime.js';
import { claim, lotteryOf } from './lottery.js';

/** @import { RunRecord } from '../../record.js' */

/** The events that fill the cells in each form of the table. */
const KINDS = { received: ['store'], confirmed: ['confirm', 'reverse'] };

/**
 * @param {RunRecord} run
 * @param {number} tick
 * @param {string} form
 * @returns {string[][]} for each miner and each payment so far, the version and whether the client keeps it
 */
function cellsOf(run, tick, form) {
  const events = run.upTo(tick, ...KINDS[/** @type {keyof typeof KINDS} */ (form)]);
  return run.nodes.map((node) =>
    run.upTo(tick, 'produce').map(({ subject }) => {
      const last = events.findLast((one) => one.node === node && one.subject === subject);
      if (!last || last.kind === 'reverse') return 'None';
      return `${last.value.toUpperCase()} ${last.value === clientsVersion(run) ? 'True' : 'False'}`;
    }),
  );
}

/**
 * A client that makes two versions keeps the second.
 * @param {RunRecord} run
 */
const clientsVersion = (run) => (run.settings.client === 'conflicting' ? 'b' : 'a');

/** @type {(cells: string[], word: string) => number} */
const count = (cells, word) => cells.filter((cell) => cell.endsWith(word)).length;

export const oracles = [
  fact('space-time: a block is named on the lifeline of its miner', (moment, run, expect) => {
    const marks = moment.pictures.spacetime ?? [];
    for (const mark of take(marks, /^count-strong$/, ({ data }) => !('node' in data))) {
      const block = [...lotteryOf(run).blocks.values()].find(({ name }) => name === mark.text);
      expect(Math.round(lanesIn(marks)(mark.x)) + 0, block?.miner, `the miner of ${mark.text}`);
      expect(
        mark.opacity === 1,
        Number(block?.tick) <= moment.tick,
        `whether ${mark.text} is mined`,
      );
    }
  }),
  fact(
    'the table has each miner’s version of each payment, and their sums',
    (moment, run, expect) => {
      const { tick } = moment;
      const { payments } = lotteryOf(run);
      expect(Object.keys(moment.tables).length > 0, payments.length > 0, 'a table');
      for (const [form, table] of Object.entries(moment.tables)) {
        const cells = cellsOf(run, tick, form);
        const made = [...cells[0].keys()];
        const columns = made.map((i) => cells.map((row) => row[i]));
        const isOverdraft = (/** @type {number} */ i) =>
          i in made && run.column('payments', 'balance_b')[i] < 0;
        const expected = [
          [
            'Miner',
            'False',
            ...payments.map((_, i) => `${i + 1}${isOverdraft(i) ? '! overdraft' : ''}`),
          ],
          ['Client’s record', ...made.map(() => `${clientsVersion(run).toUpperCase()} True`)],
          ...cells.map((row, node) => [
            `${node}${run.followsStrategy(tick, node) ? ' attacker' : ''}`,
            String(count(row, 'False')),
            ...row,
          ]),
          ...['False', 'None'].map((word) => [
            word,
            ...columns.map((column) => String(count(column, word))),
          ]),
          [
            'None (%)',
            ...columns.map(
              (column) => `${Math.round((100 * count(column, 'None')) / column.length)} %`,
            ),
          ],
        ];
        expected.forEach((row, i) => expect(table[i].filter(Boolean), row, `row ${i} of ${form}`));
        const legend = moment.passages.find(({ view }) => view === form)?.text;
        for (const cell of cells.flat().filter((one) => /^[AB] /.test(one)))
          expect(legend?.includes(cell), true, `${cell} in the legend`);
      }
    },
  ),
  claim(
    'Of {number} cell[s|], {number} [is|are] False and {number} [is|are] empty.',
    (context, ...said) => {
      const cells = cellsOf(context.run, context.tick, context.view).flat();
      return String(said) === String([cells.length, count(cells, 'False'), count(cells, 'None')]);
    },
  ),
  claim(
    '{A|B} {True|False}',
    ({ run }, letter, word) => (letter.toLowerCase() === clientsVersion(run)) === (word === 'True'),
  ),
  claim(
    'The table shows the version that each miner [has {confirmed}|{received first}].',
    ({ view }, confirmed, received) => (confirmed ?? received).startsWith(view),
  ),
  claim('Version A pays the merchant, and version B pays somebody else.', ({ run }) =>
    run.all('ship').every(({ value }) => value === 'a'),
  ),
  ...labels(
    'Which miner has which version?',
    'Received first Confirmed',
    'none yet',
    '“True” marks the version that the paying client deducted from its own balance. If the client made both versions, that is version B.',
  ),
];
