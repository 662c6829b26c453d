// The lists and tables of `consistency`. The tests compare the lines of its cards with the messages
// that the CLI records.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { buildCard } from '../../../www/programs/cards/content.js';
import { currentHeadline } from '../../../www/views/story/headline.js';
import { EXAMPLES } from '../../../www/store/examples.js';
import { buildFrame, describeNode, layOut } from '../../../www/views/stage/frame.js';
import { recordOf } from '../claims/record.js';
import { byLevel } from '../support/level.js';
import { AT_REST, troublesOf } from '../support/placed.js';
import { chooser } from '../support/random.js';
import { draw, sceneAt } from '../support/stage.js';
import { load, stagePicture, storeAt } from '../support/store.js';

/** @import { RunRecord } from '../claims/record.js' */

const LAPTOP = { width: 874, height: 532 };
const PHONE = { width: 390, height: 500 };

/**
 * The lines of a node's card, by the names of their fields.
 * @type {(scenario: string, now: number, node: number) => Record<string, string>}
 */
function readCard(scenario, now, node) {
  const { lines } = buildCard(sceneAt(load(scenario), { now }), node);
  return Object.fromEntries(lines.map(({ name, text }) => [name, text.toLowerCase()]));
}

/** @param {string[]} items an empty item is one that the node does not know */
const listText = (items) => `[${items.map((item) => item || 'none')}]`.toLowerCase();

/**
 * What a node has heard by a tick from one node about another. Its own row has round 1.
 * @type {(run: RunRecord, tick: number, node: number, from: number, about: number) => string}
 */
function heard(run, tick, node, from, about) {
  if (from === node && about === node) return run.inputs[node].toUpperCase();
  const [sender, round] = from === node ? [about, 1] : [from, 2];
  const arrival = run
    .upTo(tick, 'arrive')
    .filter((one) => one.node === node && one.peer === sender && one.round === round)
    .find(({ fields }) => fields.about === about);
  return arrival?.value.toUpperCase() ?? '';
}

/** @param {string[]} votes if a value has more than half of them, it is their median */
function majority(votes) {
  const median = [...votes].sort()[votes.length >> 1];
  const lead = votes.reduce((sum, vote) => sum + (vote === median ? 1 : -1), 0);
  return median && lead > 0 ? median : 'unknown';
}

/**
 * A node's vector, as one OM(1) for each other node as the commander.
 * @type {(run: RunRecord, node: number) => string[]}
 */
const vectorOf = (run, node) =>
  run.nodes.map((commander) => {
    const voters = commander === node ? [node] : run.nodes.filter((one) => one !== commander);
    return majority(voters.map((from) => heard(run, run.end, node, from, commander)));
  });

test('each report is a recorded message, and vector and plan are the majorities', () => {
  for (let seed = 1; seed <= byLevel(8, 20, 600); seed++) {
    const pick = chooser(seed);
    const scenario =
      `v=2&alg=consistency&n=${pick(3, 4, 4, 5, 6)}&t=${pick(0, 1, 1, 2)}&values=${pick(2, 3, 5)}` +
      `&strategy=${pick('equivocate', 'split', 'flip', 'random', 'silent')}` +
      `&loss=${pick(0, 0, 0.2)}&seed=${seed}`;
    const run = recordOf(scenario);
    for (const tick of [0, 10_000, 15_000, 22_000, run.end].filter((one) => one <= run.end)) {
      for (const node of run.correct) {
        const card = readCard(scenario, tick, node);
        const where = `node ${node} of ${scenario}&at=${tick}us`;
        const rows = run.nodes.map((from) =>
          listText(run.nodes.map((about) => heard(run, tick, node, from, about))),
        );
        assert.equal(card.from, listText(rows), where);
        const decision = run.upTo(tick, 'decide').find((one) => one.node === node);
        assert.ok(decision || tick < run.end, where);
        const vector = vectorOf(run, node);
        assert.equal(card.vector, listText(decision ? vector : vector.map(() => '')), where);
        assert.equal(card.plan ?? '', decision ? majority(vector).toLowerCase() : '', where);
        if (decision) assert.match(decision.value, RegExp(`^'?${majority(vector)}'?$`, 'i'), where);
      }
    }
  }
});

/** @param {string} key */
const example = (key) => EXAMPLES.find(({ name }) => name === `consistency-${key}`)?.text ?? '';

test('G3 tells each general a different number, and the loyal ones get (1, 2, unknown, 4)', () => {
  const run = recordOf(example('vectors'));
  assert.deepEqual([run.inputs, run.faulty], [['1', '2', '3', '4'], [2]]);
  assert.equal(new Set(run.correct.map((node) => heard(run, run.end, node, node, 2))).size, 3);
  assert.ok(run.messages.every(({ from, isLie }) => isLie === (from === 2)));
  for (const node of run.correct) assert.deepEqual(vectorOf(run, node), ['1', '2', 'unknown', '4']);
  const cards = draw(sceneAt(load(run.scenario), { now: run.end }), LAPTOP).text.split(
    'data-node=',
  );
  for (const node of run.correct) assert.match(cards[node + 1], /\[1,2,unknown,4\]/);
  const store = storeAt(example('vectors'), 1);
  assert.match(
    currentHeadline(store.state(), store.run()).text,
    /same vector: \(1, 2, unknown, 4\)/,
  );
  const spoken = describeNode(sceneAt(load(run.scenario), { now: run.end }), 0);
  assert.match(spoken, /vector \[1,2,unknown,4\].*from \[\[1,2,5,4\],[^…]*\]\]/);
});

test('generals favour attack or retreat, one lies, and all loyal ones plan to attack', () => {
  const run = recordOf(example('holds'));
  assert.deepEqual(new Set(run.correct.map((node) => run.inputs[node])), new Set('ar'));
  assert.equal(new Set(run.messages.flatMap(({ from, isLie }) => (isLie ? from : []))).size, 1);
  for (const node of run.correct) assert.equal(run.report.decisions[node], 'a');
});

test('no texts of the examples overlap, on a laptop and on a phone', () => {
  for (const key of ['vectors', 'holds'])
    for (const size of [LAPTOP, PHONE]) {
      const store = storeAt(example(key));
      const state = () => ({ ...store.state(), now: store.state().ticks, playing: false });
      const picture = stagePicture({ ...store, state }, size);
      assert.deepEqual(troublesOf(picture, AT_REST), []);
    }
});

test('where messages cross, the lies keep their labels', () => {
  const run = load(example('vectors'));
  for (const now of [3000, 4000, 5000, 6000, 7000]) {
    const scene = sceneAt(run, { now });
    const { messages } = buildFrame(scene, layOut(scene, { width: 1280, height: 560 }));
    const labelled = messages.filter(({ carriesFalseValue, box }) => carriesFalseValue && box);
    assert.equal(labelled.length, 3, `${example('vectors')}&at=${now}us`);
  }
});
