// The table of miners and payments.

import { fact, labels, take } from '../oracle.js';
import { lanesIn } from '../shared/spacetime.js';
import { claim, lotteryOf, sum } from './lottery.js';

/** @import { RunRecord } from '../../record.js' */

/**
 * The version of each payment so far that a miner has confirmed, or else has received first.
 * @type {(run: RunRecord, tick: number, node: number) => { value?: string, isConfirmed?: boolean }[]}
 */
function versionsOf(run, tick, node) {
  return run.upTo(tick, 'produce').map(({ subject }) => {
    const last = (/** @type {string[]} */ ...kinds) =>
      run.upTo(tick, ...kinds).findLast((one) => one.node === node && one.subject === subject);
    const confirmation = last('confirm', 'reverse');
    const isConfirmed = confirmation?.kind === 'confirm';
    return { value: (isConfirmed ? confirmation : last('store'))?.value, isConfirmed };
  });
}

/** The table of payments shows so many miners at a time. */
const PAGE_ROWS = 120;

export const oracles = [
  claim(
    `Previous Nodes 1 to ${PAGE_ROWS} of {number}Next`,
    ({ run }, count) => count === run.nodes.length,
  ),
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
  fact('the table has each miner’s versions, and their sums', (moment, run, expect) => {
    const { tick } = moment;
    const { payments } = lotteryOf(run);
    expect(moment.paymentTable.length > 0, payments.length > 0, 'a table');
    if (payments.length === 0) return;
    // A client that makes two versions keeps the second.
    const kept = run.settings.client === 'conflicting' ? 'b' : 'a';
    const other = kept === 'a' ? 'b' : 'a';
    const isCounted = payments.length > 1 && run.all('store').some(({ value }) => value === other);
    const amount = (/** @type {number} */ i, value = '') =>
      value ? run.column('payments', `amount_${value}`)[i] : 0;
    const start = run.column('payments', 'balance_a')[0] + amount(0, 'a');
    /** @param {ReturnType<typeof versionsOf>} versions */
    const cellsOf = (versions) => [
      String(start - sum(versions.map(({ value }, i) => amount(i, value)))).replace('-', '−'),
      ...(isCounted ? [String(versions.filter(({ value }) => value === other).length)] : []),
      ...versions.map(({ value, isConfirmed }) =>
        value ? value.toUpperCase() + (isConfirmed ? ' confirmed' : '') : 'none',
      ),
    ];
    const rows = run.nodes.map((node) => versionsOf(run, tick, node));
    const expected = [
      [
        'Miner',
        'Balance',
        ...(isCounted ? [`Holds ${other.toUpperCase()}`] : []),
        ...payments.map((_, i) => `${i + 1}`),
      ],
      ['Client', ...cellsOf(rows[0].map(() => ({ value: kept })))],
      ...rows
        .slice(0, PAGE_ROWS)
        .map((row, node) => [
          `${node}${run.followsStrategy(tick, node) ? ' attacker' : ''}`,
          ...cellsOf(row),
        ]),
      [
        'Miners without it',
        ...rows[0].map((_, i) => {
          const missing = rows.filter((row) => !row[i].value).length;
          return `${Math.round((100 * missing) / rows.length)} %`;
        }),
      ],
    ];
    expected.forEach((row, i) => expect(moment.paymentTable[i].filter(Boolean), row, `row ${i}`));
  }),
  fact('the orders of arrival are those of the events', ({ arrivals, tick }, run, expect) => {
    const { payments } = lotteryOf(run);
    arrivals.forEach((cells, node) =>
      expect(
        cells,
        run
          .upTo(tick, 'store')
          .filter((one) => one.node === node)
          .map(({ subject, value }) => `${payments.indexOf(subject) + 1} ${value.toUpperCase()}`),
        `miner ${node}`,
      ),
    );
  }),
  claim('Version A pays the merchant, and version B pays somebody else.', ({ run }) =>
    run.all('ship').every(({ value }) => value === 'a'),
  ),
  ...labels(
    'Which miner has which version?',
    'Each numbered column is a payment.',
    '“Balance” is the money that the client has left, according to the versions in that row.',
    'A filled cell shows the version that the miner has confirmed, and a pale one the version that it received first.',
    'Payments in order of arrival',
  ),
];
