// Lists and tables on cards. The tests read the cards as a person does, by the heads of rows and
// columns, and compare those of `consistency` with the messages that the CLI records.

import assert from 'node:assert/strict';
import { test } from 'node:test';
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

const WALL = { width: 2400, height: 1400 };
const PHONE = { width: 390, height: 500 };

/**
 * The lines of text on each card, by their first text. Cells must be below their column's head.
 * @param {string} scenario
 * @param {number} now
 * @returns {Record<string, string[]>[]}
 */
function readCards(scenario, now, size = WALL) {
  const cards = draw(sceneAt(load(scenario), { now }), size).text.split('data-node=');
  return cards.slice(1).map((svg) => {
    const texts = Array.from(svg.matchAll(/<text([^>]*)>([^<]*)/g), ([, attributes, text]) => ({
      x: attributes.match(/ x="(.*?)"/)?.[1],
      y: attributes.match(/ y="(.*?)"/)?.[1],
      text: text.replace(/\p{Cf}/gu, ''),
    }));
    const lines = texts.map(({ y }) => texts.filter((other) => other.y === y));
    const heads = lines.find(([{ text }]) => ['about', 'index'].includes(text));
    for (const line of lines.filter((one) => one.length > 2 && one[0].x === heads?.[0].x))
      assert.ok(line.every(({ x }, j) => x === heads?.[j].x));
    return Object.fromEntries(
      lines.map(([head, ...cells]) => [head.text, cells.map(({ text }) => text)]),
    );
  });
}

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

test('each cell is a recorded message, and vector and plan are the majorities', () => {
  for (let seed = 1; seed <= byLevel(8, 20, 600); seed++) {
    const pick = chooser(seed);
    const scenario =
      `v=2&alg=consistency&n=${pick(3, 4, 4, 5, 6)}&t=${pick(0, 1, 1, 2)}&values=${pick(2, 3, 5)}` +
      `&strategy=${pick('equivocate', 'split', 'flip', 'random', 'silent')}` +
      `&loss=${pick(0, 0, 0.2)}&seed=${seed}`;
    const run = recordOf(scenario);
    for (const tick of [0, 10_000, 15_000, 22_000, run.end].filter((one) => one <= run.end)) {
      const cards = readCards(scenario, tick);
      for (const node of run.correct) {
        const [card, where] = [cards[node], `node ${node} of ${scenario}&at=${tick}us`];
        assert.deepEqual(card.about, run.nodes.map(String), where);
        for (const from of run.nodes) {
          const row = run.nodes.map((about) => heard(run, tick, node, from, about));
          assert.deepEqual(card[`from ${from}`], row, where);
        }
        const decision = run.upTo(tick, 'decide').find((one) => one.node === node);
        assert.ok(decision || tick < run.end, where);
        const vector = vectorOf(run, node);
        assert.deepEqual(card.vector, decision ? vector : vector.map(() => ''), where);
        assert.deepEqual(card.plan, decision && [majority(vector)], where);
        if (decision) assert.match(decision.value, RegExp(`^'?${majority(vector)}'?$`, 'i'), where);
      }
    }
  }
});

test('the cards have their tables even if node 0 never starts', () => {
  const cards = readCards('v=2&alg=consistency&n=4&inputs=a,b,b,b&schedule=crash-0-at-0ms', 1e6);
  assert.deepEqual(cards[1].vector, ['unknown', 'B', 'B', 'B']);
});

/** @param {string} key */
const example = (key) => EXAMPLES.find(({ name }) => name === `consistency-${key}`)?.text ?? '';

test('G3 tells each general a different number, and the loyal ones get (1, 2, unknown, 4)', () => {
  const run = recordOf(example('vectors'));
  assert.deepEqual([run.inputs, run.faulty], [['1', '2', '3', '4'], [2]]);
  assert.equal(new Set(run.correct.map((node) => heard(run, run.end, node, node, 2))).size, 3);
  assert.ok(run.messages.every(({ from, isLie }) => isLie === (from === 2)));
  for (const node of run.correct) {
    const { about, vector } = readCards(run.scenario, run.end, { width: 874, height: 490 })[node];
    assert.deepEqual(about, ['G1', 'G2', 'G3', 'G4']);
    assert.deepEqual(vector, ['1', '2', 'unknown', '4']);
    assert.deepEqual(vectorOf(run, node), vector);
    assert.deepEqual(readCards(run.scenario, run.end, PHONE)[node].vector, ['1', '2', '?', '4']);
  }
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
    for (const size of [{ width: 874, height: 532 }, PHONE]) {
      const store = storeAt(example(key));
      const state = () => ({ ...store.state(), now: store.state().ticks, playing: false });
      const picture = stagePicture({ ...store, state }, size);
      assert.deepEqual(troublesOf(picture, AT_REST), []);
    }
});

/** @param {string} state what `show` returns */
function cardWith(state) {
  const py = encodeURIComponent(`def start(me): me.broadcast(1)\ndef show(me): return ${state}`);
  return readCards(`v=2&alg=program&n=3&names=X,Y,Z&py=${py}`, 0)[0];
}

test('any small list or table has cells, named after the nodes only if each has one', () => {
  const { about, clock } = cardWith("{'clock': [4, 0, None]}");
  assert.deepEqual([about, clock].map(String), ['X,Y,Z', '4,0,']);
  const card = cardWith("{'pair': [[1, 2], [False]]}");
  assert.deepEqual([card.index, card['pair 0'], card['pair 1']].map(String), [
    '0,1',
    '1,2',
    'False',
  ]);
});

test('long lists, long items, empty lists and tuples remain one line of text', () => {
  for (const data of ['[0] * 10', "['a long sentence', 1]", '[]', '(1, 2, 3)'])
    assert.match(cardWith(`{'x': ${data}}`).x[0], /^[[(]/, data);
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
