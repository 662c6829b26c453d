// The badges of a lottery: the definitions of its properties, and the reasons of their violations.

import { fact, labels } from '../oracle.js';
import { UNSEEN_DOUBLE_SPEND, verdictAt } from '../shared/verdicts.js';
import {
  claim,
  hasMerchant,
  isIn,
  isValid,
  longestVersions,
  lotteryOf,
  placeOf,
} from './lottery.js';

/** @import { RunRecord } from '../../record.js' */
/** @import { Block, Lottery } from './lottery.js' */

/**
 * The last block that a chain confirms.
 * @type {(lottery: Lottery, head: Block) => Block}
 */
const confirmedIn = ({ needed }, head) => head.chain[Math.max(0, head.height + 1 - needed)];

/**
 * The miners that never fail. A property that holds must be true at least of them.
 * @param {RunRecord} run
 */
const faultless = (run) =>
  run.correct.filter((node) => !run.all('crash').some((one) => one.node === node));

/**
 * Each chain that some miners have had up to a tick.
 * @param {RunRecord} run
 * @param {number} tick
 * @param {number[]} nodes
 */
function chainsOf(run, tick, nodes) {
  const { genesis, block } = lotteryOf(run);
  const changes = run.upTo(tick, 'head', 'reorganise').filter(({ node }) => nodes.includes(node));
  return [genesis, ...changes.map(({ subject }) => block(subject))];
}

/**
 * Whether the merchant's chain has got the other version of a payment after it had shipped.
 * @param {RunRecord} run
 * @param {number} tick
 */
const isSpentTwice = (run, tick) =>
  run.upTo(tick, 'ship').some(({ node, row, subject, value }) =>
    run
      .upTo(tick, 'head', 'reorganise')
      .filter((one) => one.node === node && one.row > row)
      .map((one) => placeOf(lotteryOf(run).block(one.subject), subject))
      .some((found) => found && found.version !== value),
  );

/** Whether the merchant's chain now has the other version of a payment for which it has shipped. */
const hasSeenSpend = (run, tick) =>
  run
    .upTo(tick, 'ship')
    .some(
      ({ node, subject }) => placeOf(lotteryOf(run).head(tick, node), subject)?.version === 'b',
    );

export const oracles = [
  claim(
    'In the end, all correct miners share the confirmed blocks of the longest chain among them, except perhaps its newest block.',
    ({ run, lottery, tick, verdict }) => {
      const heads = faultless(run).map((node) => lottery.head(tick, node));
      // The newest block does not count, because it may still be on its way.
      const height = Math.max(
        0,
        ...heads.map((head) => head.height + 1 - Math.max(2, lottery.needed)),
      );
      return verdict !== 'held' || new Set(heads.map(({ chain }) => chain[height])).size <= 1;
    },
  ),
  ...labels('Their chains may differ after this common prefix.'),
  claim(
    'No honest miner abandons a confirmed block, and no two honest miners confirm different blocks at the same height.',
    ({ run, lottery, tick, verdict }) => {
      const confirmed = chainsOf(run, tick, faultless(run)).map((head) =>
        confirmedIn(lottery, head),
      );
      const [highest] = confirmed.toSorted((one, other) => other.height - one.height);
      return verdict !== 'held' || confirmed.every((block) => isIn(block, highest));
    },
  ),
  claim(
    'Once an honest merchant has shipped the goods, the other version of the payment never appears in its chain.',
    ({ run, lottery, tick, verdict }) =>
      verdict !== 'held' || !(faultless(run).includes(lottery.merchant) && isSpentTwice(run, tick)),
  ),
  fact(
    'a badge gets its tick when there is something to judge',
    ({ tick, passages }, run, expect) => {
      const { block, needed } = lotteryOf(run);
      const hasConfirmed = run
        .upTo(tick, 'head', 'reorganise')
        .some((one) => block(one.subject).height >= needed && !run.isByzantine(one.tick, one.node));
      const hollow = tick < run.end || run.report.limit ? 'open' : 'vacuous';
      for (const [property, label, applies] of /** @type {const} */ ([
        ['finality', 'Finality', hasConfirmed],
        [
          'no_double_spend',
          'No double spend',
          run.upTo(tick, 'ship').length > 0 && !hasSeenSpend(run, tick),
        ],
      ])) {
        const badge = passages.find(({ view, text }) => view === 'badge' && text.startsWith(label));
        if (badge && verdictAt(run, tick, property) === 'held')
          expect(badge.verdict, applies ? 'held' : hollow, label);
      }
    },
  ),
  fact(
    'a green badge does not deny a double spend in a longest correct chain',
    (moment, run, expect) => {
      const { tick, passages } = moment;
      const badge = passages.find(
        ({ view, text }) => view === 'badge' && /double spend/.test(text),
      );
      if (badge?.verdict !== 'held') return;
      const isSpent = run
        .upTo(tick, 'ship')
        .some(({ subject }) => longestVersions(run, tick, subject).includes('b'));
      expect(badge.text.startsWith(UNSEEN_DOUBLE_SPEND), isSpent, badge.text);
      expect(hasSeenSpend(run, tick), false, badge.text);
    },
  ),
  fact('no chain has both versions of a payment', ({ tick }, run, expect) => {
    expect(chainsOf(run, tick, run.nodes).every(isValid), true);
  }),
  claim(
    '{node} and {node} did not confirm the same blocks.',
    ({ run, lottery, tick }, ...nodes) => {
      const [first, second] = nodes.map((node) =>
        chainsOf(run, tick, [node]).map((head) => confirmedIn(lottery, head)),
      );
      const isForked = first.some((one) =>
        second.some((other) => !isIn(one, other) && !isIn(other, one)),
      );
      return nodes[0] !== nodes[1] && (isForked || first.at(-1) !== second.at(-1));
    },
  ),
  claim('{node} dropped that block from its chain.', ({ lottery, tick }, node) =>
    lottery.switches.some(
      (one) => one.node === node && one.tick <= tick && one.depth >= lottery.needed,
    ),
  ),
  claim(
    'The merchant [had already shipped|was cheated, because the same coin was spent twice].',
    ({ run, tick }) => isSpentTwice(run, tick),
  ),
  fact('only a run with a merchant has a badge about double spending', (moment, run, expect) => {
    const badges = moment.passages.filter(({ view }) => view === 'badge');
    const isShown = badges.some(({ text }) => /double spend|spent twice/.test(text));
    expect(isShown, hasMerchant(run));
  }),
];
