// A fault moves no node. Each example is laid out with and without faults, on stages of several
// sizes. tests/browser/random-moves.spec.js checks that the stage keeps its size.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withFollowedNode } from '../../www/store/followed-node.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { layOut } from '../../www/views/stage/frame.js';
import { IS_LONG, sampleOf } from './support/level.js';
import { UNSENT } from './support/pictures.js';
import { scenarios } from './support/scenarios.js';
import { sceneAt } from './support/stage.js';
import { load } from './support/store.js';

/** @import { Run } from '../../www/trace/run.js' */

const SIZES = [
  { width: 920, height: 580 },
  { width: 655, height: 420 },
  { width: 390, height: 380 },
];
/** A short test leaves out larger networks, which take long to compute. */
const NODES_MAX = IS_LONG ? Infinity : 16;

/**
 * @param {Run} run
 * @param {Run} [before] the run that was edited. An edit keeps the lieutenant that the stage follows
 */
function positionsIn(run, before = run) {
  const scene = sceneAt(run, { stage: withFollowedNode(INITIAL_STATE, before) });
  return SIZES.map((size) => layOut(scene, size).layout.nodes);
}

/**
 * Crashes of the first node, of the last one, and early ones of up to nine.
 * @param {Run} run
 * @returns {string[]}
 */
function schedulesFor({ trace: { header } }) {
  const nodes = [...Array(header.n - header.clients).keys()];
  const crash = (/** @type {number} */ node, share = 0) =>
    `crash-${node}-at-${Math.round(share * header.ticks)}us`;
  const many = nodes.slice(0, 9).map((node) => crash(node, 0.01));
  return [crash(0), crash(nodes.length - 1, 0.3), many.join(',')];
}

for (const [name, text] of sampleOf(scenarios(), { quick: 6 })) {
  if (UNSENT.includes(name) || Number(/&n=(\d+)/.exec(text)?.[1]) > NODES_MAX) continue;
  test(`no crash moves a node of ${name}`, () => {
    const plain = text.replace(/&schedule=[^&]*/g, '');
    const run = load(text);
    // With a fault, a large vote needs its messages, and all its rounds would exceed the memory.
    const limit = run.trace.header.has_messages ? '' : '&until=1s';
    for (const schedule of schedulesFor(run)) {
      const crashed = load(`${plain}${limit}&schedule=${schedule}`);
      assert.deepEqual(positionsIn(crashed, run), positionsIn(run), schedule);
    }
  });
}

test('no fault moves a miner of a network, although it changes the tree and the merchant', () => {
  const plain = 'v=2&alg=lottery&n=16&graph=grid&client=conflicting&blocks=4&confirmations=1';
  for (const schedule of ['isolate-0-1-4-at-1s,heal-at-9s', 'corrupt-3-at-1s', 'request-16-at-1s'])
    assert.deepEqual(positionsIn(load(`${plain}&schedule=${schedule}`)), positionsIn(load(plain)));
});

test('no strategy moves a node', () => {
  for (const [algorithm, ...strategies] of [
    ['om', 'split', 'silent', 'flip'],
    ['neighbours', 'split', 'stubborn', 'silent'],
    ['lottery&client=none', 'honest', 'selfish', 'withhold', 'silent'],
  ]) {
    const plain = `v=2&alg=${algorithm}&n=4`;
    for (const text of strategies.map((strategy) => `${plain}&t=1&strategy=${strategy}`))
      assert.deepEqual(positionsIn(load(text)), positionsIn(load(plain)), text);
  }
});
