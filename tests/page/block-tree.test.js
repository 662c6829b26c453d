// The block tree on the stage, compared with the blocks and the measures of the core.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { boxAround, overlap } from '../../www/draw/text-layout.js';
import { minersOf } from '../../www/families/payments/miners.js';
import { placeTree } from '../../www/families/payments/blocks/layout.js';
import { columnsOf } from '../../www/families/payments/blocks/tree.js';
import { describeNode, hitTest } from '../../www/views/stage/frame.js';
import { badges } from '../../www/views/verdicts.js';
import { scenarios } from './support/scenarios.js';
import { draw, sceneAt } from './support/stage.js';
import { load, momentOf, sentenceAt } from './support/store.js';
import { readersOf, showsBlockTree } from '../../www/families/payments/readers.js';

const ALL = 'v=2&alg=lottery&graph=complete&gossip=flood&block_time=1s&until=1000s';
const SELFISH =
  `${ALL}&n=3&faulty=2&strategy=selfish&gamma=0.5&client=none&blocks=40&power=35,35,30` + '&seed=2';
const PRIVATE = `${ALL}&n=3&faulty=2&strategy=private&client=honest&payments=1&blocks=30`;
const DOUBLE_SPEND = scenarios().get('double-spend') ?? '';
const RUNS = {
  'a selfish miner': SELFISH,
  'a double spend': DOUBLE_SPEND,
  'an attacker that is far behind': `${PRIVATE.replace('blocks=30', 'blocks=90')}&power=45,45,10`,
  'an attacker with a share of the power': `${PRIVATE}&power=0.2`,
  'a miner that withholds': `${ALL}&n=4&faulty=3&client=none&blocks=15`,
  'honest forks': scenarios().get('lottery-forks') ?? '',
};
const SIZES = [
  { width: 940, height: 600 },
  { width: 720, height: 204 },
  { width: 320, height: 280 },
];

for (const [name, text] of Object.entries(RUNS)) {
  const run = load(text);
  const { ticks, n, clients } = run.trace.header;
  const blocks = readersOf(run).chain?.blocks ?? [];

  test(`${name}: each block extends the tip at which its miner stood`, () => {
    const later = blocks.filter(({ tick }) => tick > 0);
    assert.ok(later.length > 10);
    for (const { tick, miner, parent } of later)
      assert.equal(minersOf(run).tip(tick - 1, miner), parent, `at ${tick}`);
  });

  test(`${name}: blocks and miners stand apart, inside the picture, and can be clicked`, () => {
    for (let i = 0; i <= 12; i++) {
      const tick = Math.round((ticks * i) / 12);
      const size = SIZES[i % SIZES.length];
      const frame = draw(sceneAt(run, { now: tick }), size);
      const { blocks: shown, teams, grid } = placeTree(frame);
      assert.doesNotMatch(frame.text, /NaN|undefined/);
      assert.equal(teams.flatMap(({ nodes }) => nodes).length, n - clients);
      const boxes = [...shown.values(), ...teams.flatMap(({ next }) => next ?? [])].map((at) =>
        boxAround(at, grid.block.width / 2, grid.block.height / 2),
      );
      for (const box of boxes) {
        assert.equal(boxes.filter((other) => overlap(box, other)).length, 1, `at ${tick}`);
        assert.ok(box.x + box.width <= size.width && box.y + box.height <= size.height);
      }
      for (const { node, x, y, r } of teams.flatMap(({ discs }) => discs)) {
        assert.ok(x + r <= size.width);
        assert.deepEqual(hitTest(frame, x, y), { kind: 'node', id: node });
      }
      for (const position of [...shown.keys()].filter((one) => one >= 0)) {
        assert.ok(blocks[position].tick <= tick, 'no block of the future');
      }
    }
  });
}

test('the draw marks the miner of the last block, and is left out beside an attacker', () => {
  const run = load('v=2&alg=lottery&n=4&power=40,30,20,10&blocks=8');
  const winnerAt = (/** @type {number} */ tick, shown = run) =>
    /data-winner="(\d)"/.exec(draw(sceneAt(shown, { now: tick })).text)?.[1];
  assert.equal(winnerAt(0), undefined);
  for (const { tick, miner } of readersOf(run).chain?.blocks ?? [])
    assert.equal(winnerAt(tick), String(miner));
  assert.match(draw(sceneAt(run)).text, /Miner 0 · 40\s%/);
  assert.equal(winnerAt(1e7, load(SELFISH)), undefined);
});

test('a long tree keeps the important heights, and fills up with the latest', () => {
  assert.deepEqual([...columnsOf([3, 2], 4).values()], [0, 1, 2, 3]);
  const columns = [...columnsOf([30, 29, 1, 0], 5.5)];
  assert.deepEqual(columns.flat(), [0, 0, 1, 1, 28, 2.5, 29, 3.5, 30, 4.5]);
  assert.deepEqual([...columnsOf([30, 2, 0], 5.5).keys()], [0, 1, 2, 29, 30], 'no gap of one');
});

test('the share of a selfish miner is the one that the core measures', () => {
  const run = load(SELFISH);
  const { faulty_blocks: own, height } = run.report.measures;
  const { text } = draw(sceneAt(run, { now: run.trace.header.ticks }));
  assert.ok(own > 0 && text.includes(`it has ${own} of ${height} (`));
  const mined = readersOf(run).chain?.blocks ?? [];
  const found = mined.filter(({ miner }) => miner === 2).length;
  assert.ok(found > own && text.includes(`found ${found} of ${mined.length} blocks`));
});

test('a selfish miner that is ahead in the end is told what its secret chain gets it', () => {
  const run = load('v=2&alg=lottery&n=3&t=1&strategy=selfish&power=0.6');
  const { text } = draw(sceneAt(run, { now: run.trace.header.ticks }));
  const told = `With its secret chain it gets ${run.report.measures.faulty_blocks} of 100.`;
  assert.ok(text.includes(told) && !text.includes('So its share'), text);
});

test('the ties are those of the states of Eyal and Sirer', () => {
  // Their model has no delay, so no two blocks are found at once.
  const run = load(`${SELFISH.replace('blocks=40', 'blocks=100')}&delay=0.01ms`);
  let [lead, isTie, won, all] = [0, false, 0, 0];
  for (const { miner, parent } of readersOf(run).chain?.blocks ?? []) {
    if (isTie) {
      won += Number(readersOf(run).chain?.blocks[parent].miner === 2);
      all += 1;
      isTie = false;
    } else if (miner === 2) lead += 1;
    else [isTie, lead] = [lead === 1, lead > 2 ? lead - 1 : 0];
  }
  const { text } = draw(sceneAt(run, { now: run.trace.header.ticks }));
  assert.equal(/it won \d+ of \d+/.exec(text)?.[0], `it won ${won} of ${all}`);
  assert.ok(won > 0 && won < all);
});

test('an honest miner that extends the attacker’s block in a tie is named', () => {
  const run = load(SELFISH);
  const { tip } = minersOf(run);
  const { blocks = [] } = readersOf(run).chain ?? {};
  const texts = blocks.map(({ tick }) => {
    const [now, all] = [tick - 1, [0, 1].map((node) => blocks[tip(tick - 1, node)])];
    const isSplit = all[0]?.height === all[1]?.height && all[0]?.miner !== all[1]?.miner;
    const follower = all.findIndex((block) => block?.miner === 2);
    return isSplit && follower >= 0 && { follower, text: draw(sceneAt(run, { now })).text };
  });
  const ties = texts.filter((one) => one !== false);
  assert.ok(ties.length > 0);
  for (const { follower, text } of ties) assert.ok(text.includes(`Miner ${follower} heard`));
});

test('many miners share a disc, and the selected one has its own', () => {
  const run = load(`${ALL}&n=25&client=none&blocks=2`);
  const counts = (/** @type {object} */ state) =>
    placeTree(draw(sceneAt(run, state))).teams[0].discs.map(({ count }) => count);
  assert.deepEqual(counts({}), [25]);
  assert.deepEqual(counts({ selection: { kind: 'node', id: 3 } }), [24, 1]);
});

test('a private chain is secret until it reverses the payment, which stays in the picture', () => {
  const run = load(DOUBLE_SPEND);
  const shipped = momentOf(run, 'first-confirm');
  const before = draw(sceneAt(run, { now: shipped - 50_000 }));
  assert.match(before.text, /data-kind="secret".*data-merchant="waits"/);
  assert.match(
    describeNode(before, 7),
    /has 40\s% of the computing power, mines on its secret block/,
  );
  const end = draw(sceneAt(run, { now: run.trace.header.ticks })).text;
  assert.doesNotMatch(end, /data-kind="secret"/);
  assert.match(end, /data-kind="stale".*>merchant<.*data-merchant="lost"/);
});

test('a verdict says whether the merchant is paid, also for a payment without an amount', () => {
  /**
   * @param {string} text
   * @param {number} tick
   */
  const badge = (text, tick) =>
    badges(load(text), tick).find(({ name }) => name === 'no_double_spend');
  assert.equal(badge(DOUBLE_SPEND, 0)?.verdict, 'held');
  assert.match(badge(DOUBLE_SPEND, Infinity)?.help ?? '', /The merchant had already shipped/);
  assert.equal(badge(`${PRIVATE}&power=50,49,1`, Infinity)?.verdict, 'held');
  assert.equal(badge(`${PRIVATE}&power=15,15,70`, Infinity)?.verdict, 'violated');
});

test('the end names all violated properties', () => {
  const run = load(`${PRIVATE}&power=15,15,70&confirmations=1`);
  const sentence = sentenceAt(run, run.trace.header.ticks);
  assert.match(sentence, /A confirmed block was not final\. A coin was spent twice\.$/);
});

test('a lottery is shown as its tree, unless the reader chooses the network', () => {
  const run = load(SELFISH);
  assert.deepEqual(
    [{}, { stage: { layout: 'network' } }].map((state) => showsBlockTree(sceneAt(run, state))),
    [true, false],
  );
});
