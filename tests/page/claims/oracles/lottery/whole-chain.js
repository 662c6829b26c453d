// The strip of the whole chain, and the bars of the attackers' shares.

import { isDeepStrictEqual } from 'node:util';
import { colourOf, cornersOf, fact, labels, take } from '../oracle.js';
import { claim, isIn, isShare, lotteryOf, publicEnds, selfishLead, sum } from './lottery.js';
import { drawnBlocks, kindsOf } from './tree.js';

/** @import { Mark } from '../../observe.js' */
/** @import { RunRecord } from '../../record.js' */
/** @import { Block } from './lottery.js' */

/**
 * The blocks outside the public chain that ends in `end`, each with its kind.
 * @type {(run: RunRecord, tick: number, end: Block) => { block: Block, kind?: string }[]}
 */
const blocksBeside = (run, tick, end) =>
  lotteryOf(run)
    .mined(tick)
    .filter((block) => !isIn(block, end))
    .map((block) => ({ block, kind: kindsOf(lotteryOf(run), tick, block).at(-1) }));

/**
 * The cells of the strip from left to right, and in each column from top to bottom.
 * @param {Mark[]} strip
 */
function cellsIn(strip) {
  const cells = take(strip, /^(strip|wasted|faded)(\.|-attacker|-secret)/).flatMap((mark) =>
    mark.points.flatMap(({ x, y }, i) =>
      i % 2 === 1 ? [] : { mark, x: (x + mark.points[i + 1].x) / 2, y },
    ),
  );
  const columns = [...new Set(cells.map(({ x }) => x))].sort((a, b) => a - b);
  const first = Number(String(strip.map(({ text }) => text)).match(/from height (\d+)/)?.[1] ?? 1);
  return cells
    .sort((a, b) => a.x - b.x || a.y - b.y)
    .map((cell) => ({ ...cell, height: first + columns.indexOf(cell.x) }));
}

const strip = fact('the strip has every block', (moment, run, expect) => {
  const { pictures, tick } = moment;
  const lottery = lotteryOf(run);
  const marks = pictures.stage.filter(({ data }) => data.summary === 'strip');
  const inTree = drawnBlocks(moment, run).map(({ block }) => block);
  const isFolded = inTree.length < lottery.mined(tick).length;
  const hasRoom = moment.nodes[0].y > 450;
  if (marks.length > 0 || hasRoom) expect(marks.length > 0, isFolded, 'whether there is a strip');
  if (marks.length === 0) return;

  const cells = cellsIn(marks);

  // A miner's colour is that of its coat or its disc. Dots have none of their own.
  const hueOf = (/** @type {number} */ miner) => {
    const own = pictures.stage.find(
      ({ data, style }) => data.node === miner && /\.[a-h]$/.test(style),
    );
    if (run.nodes.length > 8 || run.faultyAtStart.length > 0) return 'g';
    // A miner that has turned attacker is red, but its earlier blocks keep their colour.
    return own ? colourOf(own) : 'gdechfba'[miner];
  };
  // The public chain is directly below the title.
  const title = marks.find(({ style }) => style === 'strip-title');
  const middle = Number(title?.y) + 10;
  const drawn = cells.map(
    ({ mark, y, height }) =>
      `${height} ${y < middle ? 'in' : 'below'} ${mark.style.replace('faded', 'wasted')}`,
  );
  const alternatives = publicEnds(lottery, tick).map((end) =>
    [...end.chain.map((block) => ({ block, kind: 'in' })), ...blocksBeside(run, tick, end)]
      .filter(({ block }) => block.height >= cells[0].height)
      .sort((a, b) => a.block.height - b.block.height)
      .map(({ block, kind }) => {
        const owner = lottery.isOfAttacker(block) ? '-attacker' : `.${hueOf(block.miner)}`;
        const style = { stale: `wasted${owner}`, secret: 'strip-secret' }[String(kind)];
        return `${block.height} ${kind === 'in' ? kind : 'below'} ${style ?? `strip${owner}`}`;
      }),
  );
  expect(drawn, alternatives.find((one) => isDeepStrictEqual(one, drawn)) ?? alternatives[0]);
});

const bars = fact('a bar is as long as its label says', ({ pictures }, _, expect) => {
  const marks = pictures.stage.filter(({ data }) => data.summary === 'bars');
  const wholes = take(marks, /^faded/).map(cornersOf);
  const texts = marks.flatMap(({ text }) => text ?? []);
  take(marks, /^strip-attacker/)
    .map(cornersOf)
    .forEach(([left, right], i) => {
      const said = Number(texts[i].match(/\d+/)) / 100;
      expect(isShare(said, (right.x - left.x) / (wholes[i][1].x - wholes[i][0].x)), true, texts[i]);
      if (i === 0) expect(marks.find(({ style }) => style === 'ink-line')?.x, right.x, 'the line');
    });
});

const secretBar = fact(
  'while a selfish miner’s secret chain is longer, the bar extends to its part of that chain',
  ({ pictures, tick }, run, expect) => {
    const marks = pictures.stage.filter(({ data }) => data.summary === 'bars');
    const boxes = (/** @type {RegExp} */ style) =>
      marks.filter((mark) => style.test(mark.style)).map(cornersOf);
    const [, whole] = boxes(/^faded/);
    if (!whole) return;
    const { isSecret, isOfAttacker } = lotteryOf(run);
    const lead = selfishLead(run, tick);
    const [extension] = boxes(/^bar-secret/);
    expect(Boolean(extension), Boolean(lead && isSecret(tick, lead)), 'whether it extends');
    if (!lead || !extension) return;
    const part = lead.chain.filter(isOfAttacker).length / lead.height;
    for (const { text = '' } of take(marks, /^count-strong/)) {
      const said = Number(text.match(/^with secret chain: (\d+) ?%$/)?.[1]) / 100;
      expect(isShare(said, part), true, text);
    }
    expect(extension[0].x, boxes(/^strip-attacker/)[1][1].x, 'the start');
    expect(
      isShare((extension[1].x - whole[0].x) / (whole[1].x - whole[0].x), part),
      true,
      'the end',
    );
  },
);

export const oracles = [
  strip,
  bars,
  secretBar,
  claim(
    'The whole chain: {number} block[s|]',
    ({ lottery, tick }, count) => lottery.longest(tick)[0].height === count,
  ),
  // The strip's oracle counts its heights from this one.
  ...labels('Only the newest blocks, from height {number}'),
  claim(
    'Stale blocks: {number}[ by honest miners, {number} by attackers|]',
    ({ run, lottery, tick }, count, attackers) =>
      publicEnds(lottery, tick).some((end) => {
        const stale = blocksBeside(run, tick, end).filter(({ kind }) => kind === 'stale');
        const theirs = stale.filter(({ block }) => lottery.isOfAttacker(block));
        return (
          stale.length === count + (attackers ?? 0) &&
          [undefined, theirs.length].includes(attackers)
        );
      }),
  ),
  claim(
    'Attackers’ hash power: {percent}',
    ({ run, lottery, tick }, said) =>
      run.upTo(tick, 'corrupt', 'restore', 'crash').length === 0 &&
      isShare(said, sum(lottery.powers.filter((_, node) => run.isByzantine(tick, node)))),
  ),
  claim('Their share of the chain: {percent}', ({ lottery, tick }, said) =>
    publicEnds(lottery, tick).some(({ chain, height }) =>
      isShare(said, chain.filter(lottery.isOfAttacker).length / height),
    ),
  ),
];
