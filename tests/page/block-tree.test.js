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
import { readersOf } from '../../www/families/payments/readers.js';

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
  const { ticks } = run.trace.header;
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
      const { blocks: shown, teams, grid } = placeTree(/** @type {any} */ (frame));
      assert.doesNotMatch(frame.text, /NaN|undefined/);
      assert.ok(Math.abs(teams.reduce((sum, { share }) => sum + share, -1)) < 1e-9);
      const boxes = [...shown.values()].map((at) =>
        boxAround(at, grid.block.width / 2, grid.block.height / 2),
      );
      for (const box of boxes) {
        assert.equal(boxes.filter((other) => overlap(box, other)).length, 1, `at ${tick}`);
        assert.ok(box.x + box.width <= size.width && box.y + box.height <= size.height);
      }
      for (const node of minersOf(run).ids) {
        const { x, y } = frame.layout.nodes[node];
        assert.ok(x + frame.layout.outline.rx <= size.width);
        assert.deepEqual(hitTest(frame, x, y), { kind: 'node', id: node });
      }
      for (const position of [...shown.keys()].filter((one) => one >= 0)) {
        assert.ok(blocks[position].tick <= tick, 'no block of the future');
      }
    }
  });
}

/** Each text is there twice: as its halo, and on it. */
const SHARES = /"true">(\d+)\s% build on it/g;
const FOUR = 'v=2&alg=lottery&n=4&power=40,30,20,10';
/** Miner 1 wins at 4,393 ms, miner 3 at 4,424 ms, and miner 0 on the branch of miner 3. */
const FORK = `${FOUR}&blocks=4&delay=400ms&seed=206`;

/**
 * @param {string} text of a scenario
 * @param {number} ms
 * @param {RegExp} pattern
 */
const drawnAt = (text, ms, pattern, size = SIZES[0]) =>
  Array.from(
    draw(sceneAt(load(text), { now: 1000 * ms }), size).text.matchAll(pattern),
    (hit) => hit[1],
  );

test('each miner has dice for its power, its win, and the block on which it builds', () => {
  for (const size of SIZES) {
    assert.deepEqual(drawnAt(FORK, 0, /data-dice="(\d)"/g, size), ['4', '3', '2', '1']);
    assert.deepEqual(drawnAt(FORK, 0, /data-winner="(\d)"/g, size), []);
    assert.deepEqual(drawnAt(FORK, 4500, /data-winner="(\d)"/g, size), ['1', '3']);
    assert.deepEqual(drawnAt(FORK, 4500, /data-builds="(\w+)"/g, size), ['2', '3a', '2', '3b']);
  }
});

test('a new block travels to each other miner', () => {
  const travelling = drawnAt(
    FORK,
    4530,
    /data-message="\d+">(?:<path[^>]*><.path>)*<text[^>]*>(\w+)/g,
  );
  assert.deepEqual(travelling, ['3a', '3a', '3a', '3b', '3b', '3b']);
});

test('the shares at the tips add up to 100 %, also with three tips in two lanes', () => {
  assert.deepEqual(drawnAt(FORK, 4500, SHARES), ['30', '10', '60']);
  const shares = drawnAt(FORK, 4900, SHARES).map(Number);
  assert.equal(shares.length, 3);
  assert.equal(shares[0] + shares[1] + shares[2], 100);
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
  assert.ok(own > 0 && text.includes(`Attacker: ${own} of ${height} blocks`));
});

test('a selfish miner that is ahead in the end shows its lead', () => {
  const run = load('v=2&alg=lottery&n=3&t=1&strategy=selfish&power=0.6');
  const top = Math.max(...(readersOf(run).chain?.blocks ?? []).map(({ height }) => height));
  const { text } = draw(sceneAt(run, { now: run.trace.header.ticks }));
  assert.ok(text.includes(`Secret chain: leads by ${top - 100} `), text);
});

test('beyond eight miners they are dots, with one colour for each branch', () => {
  const split = 'v=2&alg=lottery&n=10&schedule=isolate-0-1-2-3-4-at-0ms';
  const fills = drawnAt(split, 15_000, /data-node="\d"><path d="[^"]*" fill="(#\w+)"/g);
  assert.deepEqual(fills, [...Array(5).fill(fills[0]), ...Array(5).fill(fills[5])]);
  assert.notEqual(fills[0], fills[5]);
  assert.deepEqual(drawnAt(split, 15_000, /(data-dice)/g), []);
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
  assert.match(end, /data-kind="stale".*data-merchant="lost"/);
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

test('a lottery without a block still shows its miners', () => {
  assert.deepEqual(drawnAt(`${FOUR}&until=1ms`, 1, /data-builds="(\w+)"/g), ['0', '0', '0', '0']);
});
