// The row of miners, the messages between them, and the legend. network.js checks larger lotteries.

import { range } from 'd3-array';
import { colourOf, fact, labels, take } from '../oracle.js';
import {
  claim,
  hasBranches,
  heldVersion,
  isManual,
  isShare,
  lotteryOf,
  newestWinners,
} from './lottery.js';
import { drawnBlocks, kindOf, kindsOf, purchasesIn } from './tree.js';

/** @import { Mark, Moment } from '../../observe.js' */

/** More miners are drawn as a network. */
export const PANELS_MAX = 8;
/** The coat of an honest miner. */
const COAT = /^coat\.\w$/;

/**
 * The marks of a miner's disc or person, and of its panel. Those of the panel are drawn after the disc, and
 * before the next miner.
 * @param {Moment} moment
 * @param {number} node
 */
function marksOf({ pictures: { stage } }, node) {
  const isMiner = (/** @type {Mark} */ { data }) => data.miner === node;
  return {
    disc: take(stage, /./, (mark) => isMiner(mark) && mark.data.node === node),
    panel: take(stage, /./, (mark) => isMiner(mark) && mark.data.node === undefined),
  };
}

/** @type {typeof fact} */
const inRow = (name, check) =>
  fact(name, (moment, run, expect) => run.nodes.length <= PANELS_MAX && check(moment, run, expect));

/** @type {(marks: Mark[], style: string) => boolean} */
const has = (marks, style) => marks.some((mark) => mark.style === style);

const miners = [
  inRow('a miner has its number, and a mask if it attacks', (moment, run, expect) => {
    const { tick } = moment;
    for (const node of run.nodes) {
      const { disc } = marksOf(moment, node);
      const isPerson = disc.some(({ data }) => data.person);
      const isOutline = isPerson && run.isCrashed(tick, node);
      const isAttacker = run.followsStrategy(tick, node) && !isOutline;
      expect(has(disc, 'figure-outline.u'), isOutline, `the outline of ${node}`);
      expect(has(disc, 'mask') || has(disc, 'node-held.red'), isAttacker, `the mask of ${node}`);
      const coat = disc.find(({ style }) => style.startsWith('coat.'));
      expect(coat?.style === 'coat.red', isPerson && isAttacker, `the red coat of ${node}`);
      expect(disc[0].opacity < 1, run.isDown(tick, node) && !isOutline, `the faded ${node}`);
      for (const { text } of disc) if (text) expect(text, String(node));
    }
  }),

  inRow('a panel has dice for its power, and a share that is not common', (moment, run, expect) => {
    const { share, pool, mining } = lotteryOf(run);
    const { tick } = moment;
    const honest = run.nodes.filter((node) => !run.followsStrategy(tick, node));
    const areEqual = new Set(honest.map((node) => share(tick, node).toFixed(6))).size === 1;
    // Ten dice in all, unless seven or more are in the exact ratio, with at most six in a panel.
    const isExact = (/** @type {number} */ count) =>
      run.nodes
        .map((node) => count * share(tick, node))
        .every((dice) => dice < 6.5 && Math.abs(dice - Math.round(dice)) < 0.001);
    const total = range(7, 6 * PANELS_MAX + 1).find(isExact) ?? 10;
    for (const node of run.nodes) {
      const { panel } = marksOf(moment, node);
      const said = panel
        .find(({ text, data }) => text && !data.builds)
        ?.text?.replace(/ hash power$/, '');
      const isRight =
        said === 'pool'
          ? pool(tick).indexOf(node) > 0
          : !said || isShare(Number(said.replace(/ %$/, '')) / 100, share(tick, node));
      expect(isRight, true, said);
      const isCommon = isManual(run)
        ? pool(tick).indexOf(node) < 1
        : areEqual && honest.includes(node);
      expect(!said, isCommon, `no share at ${node}`);
      const dice = panel.filter(({ style }) => /^die(-won)?\./.test(style)).length;
      const byPower = isManual(run) ? 1 : Math.max(1, total * share(tick, node));
      const wanted = mining(tick).includes(node) ? byPower : 0;
      expect(Math.abs(dice - wanted) < 0.501, true, `${dice} dice of ${node}`);
    }
  }),

  inRow('a miner builds on the block in its panel', (moment, run, expect) => {
    const lottery = lotteryOf(run);
    const { tick } = moment;
    const drawn = drawnBlocks(moment, run);
    for (const node of run.nodes) {
      const { disc, panel } = marksOf(moment, node);
      const tip = lottery.tip(tick, node);
      const plate = [...disc, ...panel].find(({ style }) => /^(plate\.|block-)/.test(style));
      const inTree = drawn.find(({ block }) => block === tip)?.marks[0];
      if (plate && inTree) expect(plate.style, inTree.style, `the colour at ${node}`);
      if (plate)
        expect(
          kindsOf(lottery, tick, tip).includes(kindOf(plate)),
          true,
          `${plate.style} at ${node}`,
        );
      const name = panel.findLast(({ data }) => data.builds)?.text;
      const isShown = hasBranches(lottery, tick) && lottery.mining(tick).includes(node);
      expect(name, isShown ? tip.name : undefined, `miner ${node}`);
    }
  }),

  inRow('an honest block has the colour of its miner', (moment, run, expect) => {
    for (const { block, marks } of drawnBlocks(moment, run).filter((one) => one.block.height > 0)) {
      const disc = marksOf(moment, block.miner).disc.find(
        ({ style }) => /^node-held\.[a-h]$/.test(style) || COAT.test(style),
      );
      if (disc && kindOf(marks[0]) === 'honest')
        expect(colourOf(marks[0]), colourOf(disc), block.name);
    }
  }),

  inRow(
    'a miner shows the version in its chain, or else the one that it heard first',
    (moment, run, expect) => {
      if (run.settings.client !== 'conflicting') return;
      const { tick, pictures } = moment;
      const shown = run.nodes.map((node) => {
        const [disc, letter] = take(pictures.stage, /^flag/, ({ data }) => data.holder === node);
        if (disc) expect(letter.text, colourOf(disc).toUpperCase(), `the letter at ${node}`);
        return disc ? colourOf(disc) : '-';
      });
      /** @type {(payment: string, node: number) => string | null | undefined} */
      const versionOf = (payment, node) =>
        run.followsStrategy(tick, node) || run.isCrashed(tick, node)
          ? undefined
          : heldVersion(run, tick, node, payment);
      const candidates = purchasesIn(moment, run).map((payment) =>
        run.nodes.map((node) => versionOf(payment, node) ?? '-').join(''),
      );
      const wanted = candidates.find((one) => one === shown.join('')) ?? candidates[0];
      expect(shown.join(''), wanted ?? '-'.repeat(shown.length), 'the versions');
    },
  ),

  ...labels('Fork'),
  inRow('only a miner that has not won the latest block can fork it', (moment, run, expect) => {
    const { mined, mining } = lotteryOf(run);
    const blocks = mined(moment.tick).slice(1);
    const latest = blocks.filter(({ tick }) => tick === blocks.at(-1)?.tick);
    const winners = latest.filter(lotteryOf(run).choiceOf).map(({ miner }) => miner);
    for (const { data } of moment.pictures.stage.filter(({ text }) => text === 'Fork')) {
      const node = Number(data.target.replace('fork-', ''));
      const canFork = winners.length > 0 && !winners.includes(node);
      expect(isManual(run) && canFork && mining(latest[0].tick).includes(node), true, data.target);
    }
  }),

  inRow('only the newest winner has a star', (moment, run, expect) => {
    const { mining } = lotteryOf(run);
    const { tick } = moment;
    const newest = newestWinners(run, tick);
    const starred = run.nodes.filter((node) =>
      has(Object.values(marksOf(moment, node)).flat(), 'die-won.u'),
    );
    // A miner that has stopped has no dice in its panel.
    const candidates = mining(tick);
    expect(starred, starred.filter((node) => newest.includes(node)).slice(0, 1));
    if (newest.every((node) => candidates.includes(node)))
      expect(starred.length > 0, newest.length > 0, 'a star');
  }),
];

const messages = [
  inRow('a travelling block is that of a message in flight', ({ pictures, tick }, run, expect) => {
    const { block } = lotteryOf(run);
    const flying = run.inFlight(tick);
    const blocks = flying.filter(({ kind }) => kind === 'block');
    const chips = take(
      pictures.stage,
      /^(plate|block|cell-text|title)/,
      ({ data }) => 'message' in data,
    );
    for (const { text, data } of chips.filter((mark) => mark.text)) {
      const message = blocks.find(({ id }) => id === data.message);
      expect(text, message && block(message.events[0].subject).name, `message ${data.message}`);
    }
    const specks = take(
      pictures.stage,
      /^plate\.[^u]/,
      ({ data }) => Object.keys(data).length === 0,
    );
    expect(specks.length <= blocks.length, true, `${specks.length} specks`);
    const dots = take(pictures.stage, /^(dot-faint|dot-related|speck)/);
    expect(
      dots.flatMap(({ points }) => points).length / 2 <= flying.length,
      true,
      'the number of dots',
    );
    for (const { data } of dots.filter((mark) => 'message' in mark.data))
      expect(
        flying.some(({ id }) => id === data.message),
        true,
        `the dot of ${data.message}`,
      );
  }),

  fact('a cross marks a message that has failed to arrive', ({ pictures, tick }, run, expect) => {
    const failed = run.upTo(tick, 'lose', 'refuse', 'miss', 'reject').map(({ message }) => message);
    for (const { data } of take(pictures.stage, /^undelivered$/))
      expect(failed.includes(data.undelivered), true, `message ${data.undelivered}`);
  }),
];

/** @param {import('../../record.js').RunRecord} run */
const linksAmongMiners = ({ edges, nodes }) =>
  (edges ?? []).filter((ends) => ends.every((end) => nodes.includes(end)));

const legend = [
  inRow('the links of an incomplete graph are drawn', (moment, run, expect) => {
    const links = linksAmongMiners(run);
    const n = run.nodes.length;
    const areAllCut = links.every(([one, other]) => run.areSeparated(moment.tick, one, other));
    if (areAllCut || links.length === (n * (n - 1)) / 2) return;
    expect(has(moment.pictures.stage, 'link'), true);
  }),
  ...labels('latest winner', 'the miner’s version', 'split the network', '[stale|confirmation]'),
  claim('pays the [merchant|attacker]', ({ run }) => run.settings.strategy === 'private'),
];

export const oracles = [...miners, ...messages, ...legend];
