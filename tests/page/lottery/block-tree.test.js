// The layout of a lottery's stage. The oracles in `claims/` check what it says about a run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { entryHeadline } from '../../../www/views/story/headline.js';
import { boxAround, overlaps } from '../../../www/draw/text-layout.js';
import { minersOf } from '../../../www/algorithms/lottery/miners.js';
import { placeTree } from '../../../www/algorithms/lottery/stage/layout.js';
import { drawFrame } from '../../../www/views/stage/frame.js';
import { withoutAnswers } from '../../../www/views/stage/scene.js';
import { hitTest } from '../../../www/views/stage/targets.js';
import { marksOf } from '../claims/observe.js';
import { lessonOf } from '../support/lessons.js';
import { scenarios } from '../support/scenarios.js';
import { draw, sceneAt } from '../support/stage.js';
import { load } from '../support/store.js';
import { chainOf } from '../../../www/algorithms/lottery/chain.js';

/** @import { Scene } from '../../../www/views/stage/scene.js' */
/** @import { Mark } from '../claims/observe.js' */

const ALL = 'v=2&alg=lottery&graph=complete&gossip=flood&block_time=1s&until=1000s';
const SELFISH =
  `${ALL}&n=3&faulty=2&strategy=selfish&gamma=0.5&client=none&blocks=40&power=35,35,30` + '&seed=2';
const PRIVATE = `${ALL}&n=3&faulty=2&strategy=private&client=honest&payments=1&blocks=30`;
const DOUBLE_SPEND = scenarios().get('double-spend-without-race') ?? '';
const RUNS = {
  'a selfish miner': SELFISH,
  'a double spend': DOUBLE_SPEND,
  'an attacker that is far behind': `${PRIVATE.replace('blocks=30', 'blocks=90')}&power=45,45,10`,
  'an attacker with a share of the power': `${PRIVATE}&power=0.2`,
  'a miner that withholds': `${ALL}&n=4&faulty=3&client=none&blocks=15`,
  'honest forks': scenarios().get('lottery-forks') ?? '',
};
const LAPTOP = { width: 832, height: 470 };
const SIZES = [
  { width: 940, height: 600 },
  { width: 720, height: 204 },
  { width: 320, height: 280 },
];

for (const [name, text] of Object.entries(RUNS)) {
  const run = load(text);
  const { ticks } = run.trace.header;
  const blocks = chainOf(run).blocks;

  test(`${name}: blocks and miners stand apart, inside the picture, and can be clicked`, () => {
    for (let i = 0; i <= 12; i++) {
      const tick = Math.round((ticks * i) / 12);
      const size = SIZES[i % SIZES.length];
      const frame = draw(sceneAt(run, { now: tick }), size);
      const { blocks: shown, grid } = placeTree(/** @type {any} */ (frame));
      assert.doesNotMatch(frame.text, /NaN|undefined/);
      const boxes = [...shown.values()].map((at) =>
        boxAround(at, grid.block.width / 2, grid.block.height / 2),
      );
      for (const box of boxes) {
        assert.equal(boxes.filter((other) => overlaps(box, other)).length, 1, `at ${tick}`);
        assert.ok(box.x + box.width <= size.width && box.y + box.height <= size.height);
      }
      for (const node of minersOf(run).ids) {
        const { x, y } = frame.layout.nodes[node];
        assert.ok(x + frame.layout.outline.rx <= size.width);
        assert.deepEqual(hitTest(frame, x, y), { kind: 'node', id: node });
      }
      for (const [position, { x, y }] of [...shown].filter(([one]) => one >= 0))
        assert.deepEqual(hitTest(frame, x, y), {
          kind: 'node',
          id: blocks[position].miner,
          block: chainOf(run).nameOf(position),
        });
    }
  });
}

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

test('a new block travels to each other miner', () => {
  const travelling = drawnAt(
    FORK,
    4530,
    /data-message="\d+">(?:<path[^>]*><.path>)*<text[^>]*>(\w+)/g,
  );
  assert.deepEqual(travelling, ['3a', '3a', '3a', '3b', '3b', '3b']);
});

test('the stage says who builds on what during a fork, but not while one block travels', () => {
  const count = (/** @type {number} */ ms) => drawnAt(FORK, ms, /(data-builds)/g).length;
  assert.deepEqual([0, 4400, 4500, 60_000].map(count), [0, 0, 4, 0], FORK);
});

test('the share of a selfish miner is the one that the core measures', () => {
  const run = load(SELFISH);
  const { faulty_blocks: own, height } = run.report.measures;
  const { text } = draw(sceneAt(run, { now: run.trace.header.ticks }));
  assert.ok(own > 0 && text.includes(`share of the chain: ${Math.round((100 * own) / height)}`));
});

test('the bar of a selfish majority shows the share that publishing gives', () => {
  const scenario = 'v=2&alg=lottery&n=3&t=1&strategy=selfish&power=0.55&blocks=40';
  const { text } = draw(sceneAt(load(scenario), { now: 50_000_000 }));
  const published = load(`${scenario}&schedule=publish-2-at-50s&until=50050ms`);
  const { faulty_blocks: own, height } = published.report.measures;
  assert.ok(text.includes(`with secret chain: ${Math.round((100 * own) / height)}`), scenario);
});

test('the last headline is about a selfish miner’s share, also after a confirmed block was lost', () => {
  const run = load('v=2&alg=lottery&n=3&faulty=2&strategy=selfish&blocks=100&power=0.4');
  const { text, failure } = entryHeadline(run.ui.story(run).at(-1));
  assert.deepEqual([run.report.violations.length, failure], [1, undefined]);
  assert.ok(text.startsWith(`Attackers mined ${run.report.measures.faulty_blocks} of 100`), text);
});

test('beyond eight miners they are tiles, with one colour for each branch', () => {
  const split = 'v=2&alg=lottery&n=10&schedule=isolate-0-1-2-3-4-at-0ms';
  const fills = marksAt(sceneAt(load(split), { now: 15_000_000 }))
    .filter(({ style, data }) => 'node' in data && style.includes('.'))
    .map(({ style }) => style.split('.')[1]);
  assert.deepEqual(fills, [...Array(5).fill(fills[0]), ...Array(5).fill(fills[5])]);
  assert.notEqual(fills[0], fills[5]);
});

test('a double spend stays in the picture, up to the block that has reversed the payment', () => {
  const run = load(DOUBLE_SPEND);
  const frame = draw(sceneAt(run, { now: run.trace.header.ticks }));
  const { blocks, chain } = placeTree(/** @type {any} */ (frame));
  const names = [...blocks.keys()].map(chain.nameOf);
  assert.deepEqual(names.slice(0, 6).sort(), ['0', '1a', '1b', '2a', '2b', '3']);
  assert.match(frame.text, /same coin/);
});

/**
 * @param {Scene} scene
 * @param {{ width: number, height: number }} size
 */
const marksAt = (scene, size = LAPTOP) => marksOf((pen) => drawFrame(pen, draw(scene, size)));

/** @param {Mark[]} marks */
const peopleIn = (marks) => new Set(marks.flatMap(({ data }) => data.person ?? []));

test('miners are people of 45 to 80 px, unless they are crowded or the stage has no people', () => {
  const phone = { width: 390, height: 303 };
  const [four, eight] = [FOUR, DOUBLE_SPEND].map((text) => sceneAt(load(text)));
  for (const size of [phone, LAPTOP, { width: 1900, height: 1000 }]) {
    const height = 2 * draw(four, size).layout.outline.ry;
    assert.ok(height >= 45 && height <= 80, `${height} px at ${size.width}`);
    assert.ok(peopleIn(marksAt(four, size)).has('miner'));
  }
  assert.deepEqual(peopleIn(marksAt(eight)), new Set(['merchant', 'miner']));
  for (const size of [SIZES[1], phone])
    assert.deepEqual(peopleIn(marksAt(eight, size)), new Set(['merchant']), `at ${size.width}`);
  assert.equal(peopleIn(marksAt({ ...eight, hasPeople: false })).size, 0);
});

test('the cheated merchant stays calm while a question is open', () => {
  const run = load(DOUBLE_SPEND);
  const scene = sceneAt(run, { now: run.trace.header.ticks });
  const moodWith = (/** @type {boolean} */ hasExpressions) =>
    marksAt({ ...scene, hasExpressions }).find(({ data }) => data.person === 'merchant')?.data.mood;
  assert.deepEqual([true, false].map(moodWith), ['cheated', 'calm']);
});

test('without answers, nothing tells the longest chain or a stale block', () => {
  const scene = sceneAt(load(FORK), { now: 60_000_000 });
  const tells = (/** @type {Mark} */ { style, text }) => /bold|stale/.test(`${style} ${text}`);
  assert.deepEqual(
    [scene, withoutAnswers(scene)].map((one) => marksAt(one).some(tells)),
    [true, false],
  );
});

test('resting dice all look alike, and they tumble during playback', () => {
  const looksAt = (/** @type {boolean} */ isPaused) => {
    const { text } = draw({ ...sceneAt(load(FOUR)), isPaused });
    const panels = text
      .split('data-dice')
      .slice(1)
      .map((panel) => panel.split('data-miner')[0]);
    return new Set(panels.join().match(/(?<=d=")[^"]*(?="[^>]*stroke-width="2.4")/g)).size;
  };
  assert.deepEqual([true, false].map(looksAt), [1, 2]);
});

test('in the middle of a double spend, the blocks use the width', () => {
  const marks = marksAt(sceneAt(load(DOUBLE_SPEND), { now: 1_500_000 }));
  const points = marks.flatMap(({ data, points }) => ('block' in data ? points : []));
  assert.ok(Math.max(...points.map(({ x }) => x)) > 0.6 * LAPTOP.width);
});

test('the lesson asks about no more blocks than its stage shows', () => {
  const numbers = 'no one two three four five six seven eight nine ten'.split(' ');
  for (const { scenario, task } of lessonOf('lottery').steps) {
    const run = load(scenario);
    const frame = draw(sceneAt(run, { now: run.trace.header.ticks }), SIZES[0]);
    const { blocks } = placeTree(/** @type {any} */ (frame));
    for (const [words, count] of JSON.stringify(task?.answers ? task : '').matchAll(
      /(\w+) blocks/g,
    ))
      assert.ok((Number(count) || numbers.indexOf(count.toLowerCase())) < blocks.size, words);
  }
});
