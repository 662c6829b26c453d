// The numbers of blocks above the tree, and the bars of the attackers' shares.

import { cornersOf, countOf, fact, take } from '../oracle.js';
import { claim, isIn, isShare, lotteryOf, publicEnds, selfishLead, sum } from './lottery.js';
import { drawnBlocks, kindsOf } from './tree.js';

const counts = fact('the blocks are counted once the tree hides some', (moment, run, expect) => {
  const isCounted = moment.pictures.stage.some(({ text }) =>
    /^[\d,]+ blocks? in the chain/.test(text ?? ''),
  );
  const isFolded = drawnBlocks(moment, run).length < lotteryOf(run).mined(moment.tick).length;
  const hasRoom = run.all('produce').length === 0 || moment.nodes.some(({ x }) => x > 600);
  if (isCounted || hasRoom) expect(isCounted, isFolded, 'whether the blocks are counted');
});

const bars = fact('a bar is as long as its label says', ({ pictures }, _, expect) => {
  const marks = pictures.stage.filter(({ data }) => data.summary === 'bars');
  const wholes = take(marks, /^faded/).map(cornersOf);
  const texts = marks.flatMap(({ text }) => text ?? []);
  take(marks, /^block-attacker/)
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
    const [extension] = boxes(/^block-secret/);
    expect(Boolean(extension), Boolean(lead && isSecret(tick, lead)), 'whether it extends');
    if (!lead || !extension) return;
    const part = lead.chain.filter(isOfAttacker).length / lead.height;
    for (const { text = '' } of take(marks, /^count-strong/)) {
      const said = Number(text.match(/^with secret chain: (\d+) ?%$/)?.[1]) / 100;
      expect(isShare(said, part), true, text);
    }
    expect(extension[0].x, boxes(/^block-attacker/)[1][1].x, 'the start');
    expect(
      isShare((extension[1].x - whole[0].x) / (whole[1].x - whole[0].x), part),
      true,
      'the end',
    );
  },
);

export const oracles = [
  counts,
  bars,
  secretBar,
  claim(
    '{number} block[s|] in the chain[, {number} stale|]',
    ({ lottery, tick }, count, stale = 0) =>
      publicEnds(lottery, tick).some((end) => {
        const others = lottery.mined(tick).filter((block) => !isIn(block, end));
        const kinds = others.map((block) => kindsOf(lottery, tick, block).at(-1));
        return end.height === count && countOf('stale', kinds) === stale;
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
