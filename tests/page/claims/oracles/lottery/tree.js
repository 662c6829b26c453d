// The block tree on the stage: its blocks, their links and their labels.

import { colourOf, cornersOf, fact, labels, take } from '../oracle.js';
import {
  claim,
  forkOf,
  idOf,
  hasMerchant,
  isIn,
  isManual,
  lotteryOf,
  placeOf,
  publicEnds,
} from './lottery.js';

/** @import { Point } from '../../../../../www/draw/pen.js' */
/** @import { Mark, Moment } from '../../observe.js' */
/** @import { RunRecord } from '../../record.js' */
/** @import { Block, Lottery } from './lottery.js' */
/**
 * A block in the picture. `marks` are all that it consists of; the first is its front.
 * @typedef {{ block: Block, x: number, y: number, half: number, halfHeight: number, marks: Mark[] }} Drawn
 */

/**
 * @param {Moment} moment
 * @param {RunRecord} run
 * @returns {Drawn[]}
 */
export function drawnBlocks({ pictures: { stage } }, run) {
  const { block, genesis } = lotteryOf(run);
  const ids = [...new Set(stage.map(({ data }) => data.block))].filter((id) => id !== undefined);
  return ids.map((id) => {
    const marks = take(stage, /./, ({ data }) => data.block === id);
    const [corner] = cornersOf(marks[0]);
    const { x, y } = marks[0];
    const size = { half: x - corner.x, halfHeight: y - corner.y };
    return { block: id === 'genesis' ? genesis : block(idOf(id)), marks, x, y, ...size };
  });
}

/** @type {(one: Point, other: Point) => boolean} */
const isSame = (one, other) => Math.hypot(one.x - other.x, one.y - other.y) < 0.5;

/**
 * The block at whose left edge a line ends.
 * @param {Drawn[]} drawn
 * @param {Mark} line
 */
const endOf = (drawn, { points }) =>
  drawn.find(({ x, y, half }) => isSame({ x: x - half, y }, points[points.length - 1]))?.block;

/**
 * The block at whose right side, top or bottom a line starts.
 * @param {Drawn[]} drawn
 * @param {Mark} line
 */
const startOf = (drawn, { points: [start] }) =>
  drawn.find(({ x, y, half, halfHeight, marks }) =>
    [
      { x: x + half, y },
      { x: cornersOf(marks[1]?.style === marks[0].style ? marks[1] : marks[0])[1].x, y },
      { x, y: y - halfHeight },
      { x, y: y + halfHeight },
    ].some((point) => isSame(point, start)),
  )?.block;

const LINK = /^(link|block-gap)-(bold|pale)$/;

/**
 * How a block must look. Among equally long public chains on which nobody builds, any may be stale.
 * @param {Lottery} lottery
 * @param {number} tick
 * @param {Block} block
 */
export function kindsOf({ mining, tip, longest, isSecret, isOfAttacker }, tick, block) {
  const usual = isSecret(tick, block) ? 'secret' : isOfAttacker(block) ? 'attacker' : 'honest';
  const ends = longest(tick);
  const isAlive = mining(tick).some((node) => isIn(block, tip(tick, node)));
  if (isAlive || block.height > ends[0].height || ends.every((end) => isIn(block, end)))
    return [usual];
  return ends.some((end) => isIn(block, end)) ? [usual, 'stale'] : ['stale'];
}

/** @param {Mark} plate */
export const kindOf = ({ style }) => style.match(/^block-(\w+)/)?.[1] ?? 'honest';

const MERCHANT_LINE = /Waiting|Shipped|Closed|No sale/;

/**
 * The payments that the merchant's line may be about, given what it says.
 * @param {Moment} moment
 * @param {RunRecord} run
 */
export function purchasesIn({ pictures, tick }, run) {
  const { payments, isUnpaid, shipment } = lotteryOf(run);
  const line = pictures.stage.find(({ text }) => MERCHANT_LINE.test(text ?? ''))?.text ?? '';
  const number = line.match(/^Payment (\d+):/)?.[1];
  if (number) return [payments[Number(number) - 1]];
  const made = payments.slice(0, run.upTo(tick, 'produce').length);
  if (line.includes('unpaid')) return made.filter((id) => isUnpaid(tick, id));
  return made.filter((id) => !line || line.includes('Shipped') === Boolean(shipment(tick, id)));
}

const blocks = [
  fact('a block has been mined, and has its name and its miner', (moment, run, expect) => {
    for (const { block, marks } of drawnBlocks(moment, run)) {
      const texts = marks.flatMap(({ text }) => text ?? []);
      const [name = block.name, second] = texts.filter((text) => text !== 'stale');
      expect(block.tick <= moment.tick, true, block.name);
      const withVersion = `${block.name}: ${block.payments[0]?.[1].toUpperCase()}`;
      expect(name, name.includes(':') ? withVersion : block.name, 'the name');
      if (second && block.payments.length === 0)
        expect(
          second.replace(/^(miner|by) /, ''),
          block.height ? String(block.miner) : 'genesis',
          name,
        );
    }
  }),

  fact('a block looks honest, secret, stale or like the attacker’s', (moment, run, expect) => {
    for (const { block, marks } of drawnBlocks(moment, run)) {
      const kinds = kindsOf(lotteryOf(run), moment.tick, block);
      if (!kinds.includes(kindOf(marks[0]))) expect(kindOf(marks[0]), kinds, block.name);
      else expect(true, true);
    }
  }),

  fact('only a stale block says so, and a large one does', (moment, run, expect) => {
    for (const { block, marks, half, halfHeight } of drawnBlocks(moment, run)) {
      const saysStale = marks.some(({ text }) => text === 'stale');
      const isLarge = half >= 20 && halfHeight >= (block.payments.length > 0 ? 25 : 15);
      if (saysStale || isLarge) expect(saysStale, kindOf(marks[0]) === 'stale', block.name);
    }
  }),

  fact(
    'a block shows the versions of its payments, or who gets the coin',
    (moment, run, expect) => {
      for (const { block, marks } of drawnBlocks(moment, run)) {
        if (!marks.some(({ style }) => style === 'scroll')) continue;
        const versions = block.payments.map(([, version]) => version);
        const payee = marks.find(({ style }) => style === 'mask' || style === 'awning.u');
        if (payee) {
          expect(
            [run.settings.strategy, versions.length],
            ['private', 1],
            `a payee in ${block.name}`,
          );
          expect(payee.style === 'awning.u', versions[0] === 'a', `the stall in ${block.name}`);
          continue;
        }
        const signs = marks.filter(({ style }) => /^(dot|value-text)\./.test(style));
        const more = Number(marks.find(({ style }) => style === 'note')?.text ?? 0);
        expect(signs.map(colourOf), versions.slice(0, versions.length - more), block.name);
        const label = signs[0]?.text;
        if (label === 'payment')
          expect(run.settings.client, 'honest', `one version in ${block.name}`);
        else if (label) expect(label.at(-1)?.toLowerCase(), versions[0], block.name);
      }
    },
  ),

  fact(
    'a link joins a block to its last visible ancestor, and counts those in between',
    (moment, run, expect) => {
      const drawn = drawnBlocks(moment, run);
      const links = take(moment.pictures.stage, LINK);
      for (const { block, halfHeight } of drawn.filter((one) => one.block.height > 0)) {
        const own = links.filter((link) => endOf(drawn, link) === block);
        const earlier = block.chain
          .slice(0, -1)
          .findLast((one) => drawn.some((other) => other.block === one));
        const gap = block.height - (earlier?.height ?? -1) - 1;
        expect(
          own.map((link) => startOf(drawn, link)?.name),
          [earlier?.name],
          block.name,
        );
        expect(own[0]?.style.startsWith('block-gap'), gap > 0, `a gap before ${block.name}`);
        const lines = take(moment.pictures.stage, /^count/, ({ data }) => data.link === block.name);
        const said = lines.map(({ text }) => text).join(' ');
        const long = `${gap} more ${gap === 1 ? 'block' : 'blocks'}`;
        // A block that is half as high as a line of text has only the dashes.
        const isCounted = earlier && gap > 0 && halfHeight > 3.5;
        expect(said === `+${gap}` ? long : said, isCounted ? long : '', block.name);
      }
    },
  ),

  fact('the links of the longest public chain are bold, and no others', (moment, run, expect) => {
    const { tick } = moment;
    const lottery = lotteryOf(run);
    const drawn = drawnBlocks(moment, run);
    const ends = publicEnds(lottery, tick);
    const honestTips = lottery
      .mining(tick)
      .filter((node) => !run.followsStrategy(tick, node))
      .map((node) => lottery.tip(tick, node));
    // In a tie, each chain that an honest miner extends is bold. If there is none, any one may be.
    const extended = ends.filter((end) => honestTips.includes(end));
    for (const link of take(moment.pictures.stage, LINK)) {
      const block = endOf(drawn, link);
      if (!block) continue;
      const isInChain = (/** @type {Block} */ end) => isIn(block, end);
      if (link.style.endsWith('bold')) expect(ends.some(isInChain), true, `bold ${block.name}`);
      else expect(extended.some(isInChain) || ends.every(isInChain), false, `pale ${block.name}`);
    }
  }),

  fact('a band lies behind the blocks that were mined in secret', (moment, run, expect) => {
    const { isMinedInSecret, isOfAttacker } = lotteryOf(run);
    const drawn = drawnBlocks(moment, run);
    const bands = take(moment.pictures.stage, /^secret-band$/).map(cornersOf);
    const onBand = drawn.filter(({ x, y }) =>
      bands.some(([from, to]) => from.x < x && x < to.x && from.y < y && y < to.y),
    );
    for (const one of drawn) {
      const { block } = one;
      // The record does not show whether an attacker had meant to keep a block that it sent at once.
      if (block.sent > block.tick || !isOfAttacker(block))
        expect(onBand.includes(one), isMinedInSecret(block), block.name);
    }
    expect(bands.length, Math.min(1, onBand.length), 'the number of bands');
  }),
  // The band's oracle checks which blocks this is about.
  ...labels('Mined in secret'),

  fact(
    'a dashed line follows the last visible block of a branch that goes on',
    (moment, run, expect) => {
      const drawn = drawnBlocks(moment, run);
      const mined = lotteryOf(run).blocks.filter(({ tick }) => tick <= moment.tick);
      const stubs = moment.pictures.stage.filter(
        (mark) => mark.style.startsWith('block-gap') && !endOf(drawn, mark),
      );
      for (const { block } of drawn.filter((one) => one.block.height > 0)) {
        const later = mined.filter((other) => other !== block && isIn(block, other));
        const goesOnUnseen = later.length > 0 && !drawn.some((one) => later.includes(one.block));
        expect(
          stubs.some((stub) => startOf(drawn, stub) === block),
          goesOnUnseen,
          block.name,
        );
      }
    },
  ),

  fact('the block at which two visible branches part is visible', (moment, run, expect) => {
    const visible = new Set(drawnBlocks(moment, run).map(({ block }) => block));
    const forks = new Set(
      [...visible].flatMap((one) => [...visible].map((other) => forkOf(one, other))),
    );
    expect(
      [...forks].filter((fork) => !visible.has(fork)).map(({ name }) => name),
      [],
    );
  }),

  fact('the tree shows the highest block on which somebody builds', (moment, run, expect) => {
    const { mining, tip } = lotteryOf(run);
    const tips = mining(moment.tick).map((node) => tip(moment.tick, node));
    const visible = drawnBlocks(moment, run).filter(({ block }) => tips.includes(block));
    expect(
      Math.max(...visible.map(({ block }) => block.height)),
      Math.max(...tips.map(({ height }) => height)),
    );
  }),

  fact('a small tree that the user has built is not folded', (moment, run, expect) => {
    const { blocks, mined } = lotteryOf(run);
    // A phone has room for eight columns.
    if (isManual(run) && blocks.every(({ height }) => height < 8))
      expect(drawnBlocks(moment, run).length, mined(moment.tick).length);
  }),
];

const payments = [
  fact('the numbers on blocks count the confirmations of a payment', (moment, run, expect) => {
    const { head, merchant, needed, isUnpaid } = lotteryOf(run);
    const { tick } = moment;
    const drawn = drawnBlocks(moment, run);
    for (const number of take(moment.pictures.stage, /^title-merchant$/)) {
      const below = drawn.filter(
        ({ x, y, half }) => Math.abs(x + half - number.x) < 0.5 && y > number.y,
      );
      const [{ block }] = below.sort((one, other) => one.y - other.y);
      const fits = purchasesIn(moment, run).some((id) => {
        const { depth, version } = placeOf(block, id) ?? {};
        const counts = version === 'a' && (isUnpaid(tick, id) || isIn(block, head(tick, merchant)));
        return counts && depth === Number(number.text) && depth <= needed;
      });
      expect(fits, true, `${number.text} on ${block.name}`);
    }
  }),

  fact('a line joins two versions of one payment in different branches', (moment, run, expect) => {
    const drawn = drawnBlocks(moment, run);
    for (const { points } of take(moment.pictures.stage, /^same-coin$/)) {
      const [one, other] = [points[0], points[points.length - 1]].map((point) => {
        const column = drawn.filter(({ x }) => Math.abs(x - point.x) < 0.5);
        return column.sort((a, b) => Math.abs(a.y - point.y) - Math.abs(b.y - point.y))[0].block;
      });
      const isTwice = one.payments.some(([id, version]) =>
        other.payments.some((rival) => rival[0] === id && rival[1] !== version),
      );
      expect(
        [isTwice, isIn(one, other) || isIn(other, one)],
        [true, false],
        `${one.name}, ${other.name}`,
      );
    }
  }),
  ...labels('same coin'),

  fact(
    'a run in which the merchant loses ends with the reversed payment in view',
    (moment, run, expect) => {
      const { isUnpaid } = lotteryOf(run);
      if (moment.tick < run.end) return;
      const lost = purchasesIn(moment, run).filter((id) => isUnpaid(run.end, id));
      if (lost.length === 0) return;
      const shown = drawnBlocks(moment, run).flatMap(({ block }) => block.payments);
      expect(
        shown.some(([id, version]) => lost.includes(id) && version === 'a'),
        true,
      );
    },
  ),

  ofPurchase(
    'Waiting: {number} of {number}',
    ({ run, lottery, tick }, id, depth, needed) =>
      !run.isDown(tick, lottery.merchant) &&
      !lottery.shipment(tick, id) &&
      !lottery.isDiverted(tick, id) &&
      needed === lottery.needed &&
      depth === (placeOf(lottery.head(tick, lottery.merchant), id)?.depth ?? 0),
  ),
  ofPurchase('No sale', ({ lottery, tick }, id) => lottery.isDiverted(tick, id)),
  ofPurchase('Closed', ({ run, lottery, tick }) => run.isDown(tick, lottery.merchant)),
  ofPurchase(
    'Shipped',
    ({ lottery, tick }, id) => lottery.shipment(tick, id) && !lottery.isUnpaid(tick, id),
  ),
  ofPurchase('Shipped, unpaid', ({ lottery, tick }, id) => lottery.isUnpaid(tick, id)),
  claim('The merchant ({node})', ({ lottery }, node) => node === lottery.merchant),
  fact('the merchant holds its head if it was cheated', ({ pictures, tick }, run, expect) => {
    const { payments: ids, isUnpaid, merchant } = lotteryOf(run);
    const stall = take(pictures.stage, /./, ({ data }) => 'stall' in data);
    expect(
      stall.length > 0,
      hasMerchant(run) && run.upTo(tick, 'produce').length > 0,
      'whether there is a stall',
    );
    const person = stall.filter(({ data }) => data.person);
    if (person.length === 0) return;
    expect(
      person[0].data.mood === 'cheated',
      ids.some((id) => isUnpaid(tick, id)),
      'the mood',
    );
    const miner = pictures.stage.filter(({ data }) => data.person && data.miner === merchant);
    if (miner.length > 0) expect(person[0].style, miner[0].style, 'the coat');
    const isAttacker = run.followsStrategy(tick, merchant) && !run.isCrashed(tick, merchant);
    const hasMask = person.some(({ style }) => style === 'mask');
    expect([hasMask, person[0].style === 'coat.red'], [isAttacker, isAttacker], 'the disguise');
  }),
  fact('the stage shows that the merchant loses', ({ pictures, tick }, run, expect) => {
    const { payments: ids, isUnpaid } = lotteryOf(run);
    const isShown = pictures.stage.some(({ text }) => text?.endsWith('unpaid'));
    expect(
      isShown,
      ids.some((id) => isUnpaid(tick, id)),
    );
  }),
];

/**
 * A sentence in the merchant's line. Without a number, it must be true of some payment so far.
 * @param {string} pattern
 * @param {(context: { run: RunRecord, lottery: Lottery, tick: number }, id: string, ...values: any[]) => unknown} isTrue
 */
function ofPurchase(pattern, isTrue) {
  return claim(`[Payment {number}: |]${pattern}`, (context, number, ...values) => {
    const made = context.run.upTo(context.tick, 'produce').map(({ subject }) => subject);
    const ids = number ? made.slice(number - 1, number) : made;
    return ids.some((id) => isTrue(context, id, ...values));
  });
}

const race = claim(
  'Secret chain: [as long as the public one|{leads|trails} by {number}][ ·|]',
  ({ lottery: { tip, isSecret, longest, mining }, tick }, verb, count = 0) => {
    const tips = mining(tick).map((node) => tip(tick, node));
    const secret = [...new Set(tips)].filter((block) => isSecret(tick, block));
    const lead = verb === 'trails' ? -count : count;
    return secret.length === 1 && secret[0].height - longest(tick)[0].height === lead;
  },
);

const controls = [
  claim('Publish', ({ run, lottery: { isSecret, tip }, tick }) =>
    run.nodes.some((node) => run.isByzantine(tick, node) && isSecret(tick, tip(tick, node))),
  ),
  claim('press dice to pick a winner', ({ lottery, tick }) => lottery.mining(tick).length > 0),
];

export const oracles = [...blocks, ...payments, race, ...controls];
