// The stage of real runs, drawn as SVG: the messages drawn in transit agree with the trace, the
// pointer finds what is drawn under it, and hidden roles are not drawn.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT_PALETTE } from '../../www/draw/palette.js';
import { selectionAfter } from '../../www/views/stage/view.js';
import { load } from './support/store.js';
import { describeNode } from '../../www/views/stage/frame.js';
import { hitTest } from '../../www/views/stage/targets.js';
import { chooseMessageForm } from '../../www/views/stage/messages.js';
import { draw, sceneAt } from './support/stage.js';

/** @import { Scene } from '../../www/views/stage/scene.js' */

const SIZE = { width: 1060, height: 700 };
const SEVEN = 'v=2&alg=om&n=7&m=2&faulty=5,6&order=attack';

/**
 * @param {string} text
 * @returns {Scene}
 */
const sceneOf = (text) => sceneAt(load(text));

/**
 * Returns the scene with the whole ring, which a large army shows only on request.
 * @param {string} text
 */
const ringOf = (text) => sceneAt(load(text), { stage: { layout: 'ring' } });

/**
 * @param {Scene} scene
 * @param {number} count
 * @returns {Scene[]} the scene at even moments
 */
const moments = (scene, count) =>
  Array.from({ length: count }, (_, i) => ({
    ...scene,
    now: Math.floor((scene.trace.header.ticks * i) / (count - 1)),
  }));

test('the ring draws every message in flight once, and no other', () => {
  for (const strategy of ['retreat', 'silent', 'split']) {
    for (const scene of moments(ringOf(`${SEVEN}&strategy=${strategy}`), 25)) {
      const { drawn, text } = draw(scene);
      const { departed, arrived, outcome } = scene.trace.messages;
      const silent = scene.trace.header.outcomes.indexOf('withheld');
      const expected = Array.from(departed, (_, id) => id).filter(
        (id) => outcome[id] !== silent && departed[id] <= scene.now && scene.now < arrived[id],
      );
      assert.deepEqual(
        [...drawn].sort((a, b) => a - b),
        expected,
      );
      const riders = Array.from(text.matchAll(/data-message="(\d+)"/g), ([, id]) => Number(id));
      assert.deepEqual(
        riders.sort((a, b) => a - b),
        expected,
      );
    }
  }
});

test('the same scene always gives the same picture, without invalid numbers', () => {
  for (const n of [3, 4, 9, 13]) {
    const scenario = `v=2&alg=om&n=${n}&m=1&faulty=2&order=attack`;
    for (const start of [sceneOf(scenario), ringOf(scenario)]) {
      const scene = { ...start, now: 15000 };
      assert.equal(draw(scene).text, draw(scene).text, scenario);
      assert.doesNotMatch(draw(scene).text, /NaN|undefined|Infinity/, scenario);
    }
  }
});

test('at a messenger its message is found, and at a camp its node', () => {
  for (const scene of moments(ringOf(SEVEN), 25)) {
    const frame = draw(scene);
    for (const { x, y } of frame.messages) assert.equal(hitTest(frame, x, y - 20)?.kind, 'message');
  }
  for (const scene of [ringOf(SEVEN), sceneOf(SEVEN)]) {
    const frame = draw({ ...scene, now: scene.trace.header.ticks });
    for (const [id, { x, y }] of frame.layout.nodes.entries()) {
      assert.deepEqual(hitTest(frame, x, y - 10), { kind: 'node', id });
    }
    assert.equal(hitTest(frame, 3, 3), null);
  }
});

test('each tile that a rider carries selects its own message', () => {
  const frames = moments(sceneOf(`${SEVEN}&messengers=lockstep`), 25).map((scene) => draw(scene));
  assert.ok(frames.some(({ messages }) => messages.length === 5 * 4));
  for (const frame of frames)
    for (const { id, x, y } of frame.messages)
      assert.deepEqual(hitTest(frame, x, y), { kind: 'message', id }, `at tick ${frame.now}`);
});

test('traitors and their lies are marked', () => {
  for (const scene of [ringOf(SEVEN), sceneOf(SEVEN)]) {
    const lying = { ...scene, now: scene.trace.messages.departed[scene.index.lies[0]] };
    assert.ok(draw(lying).text.includes(LIGHT_PALETTE.violated));
    assert.ok(describeNode(lying, 5).includes('traitor'));
  }
});

test('only a selected lie shows what should be said and what is said', () => {
  const scene = ringOf(SEVEN);
  const [id] = scene.index.lies;
  const lying = { ...scene, now: scene.trace.messages.departed[id] + 2000 };
  assert.doesNotMatch(draw(lying).text, /should say/);
  assert.match(draw({ ...lying, selection: { kind: 'message', id } }).text, /should say A, says R/);
});

test('given names are shortened to the available room, or to their first letters', () => {
  const scene = {
    ...ringOf(SEVEN),
    names: ['Theodosius Magnus Maximus', '', 'Ann', 'Maximilian Alexander'],
  };
  const { text } = draw(scene);
  for (const name of ['>Theod', '…', 'nder<', '>General 1<', '>Ann<', '>Maxim']) {
    assert.ok(text.includes(name), name);
  }
  assert.ok(!text.includes('Maximilian Alexander'));
  const followed = draw({ ...sceneOf(SEVEN), names: scene.names }).text;
  assert.match(followed, />Ann<.*>Maxi[^<]*…[^<]*der</s);
  assert.ok(!followed.includes('Maximilian Alexander'));
  const crowd = draw({ ...sceneOf('v=2&alg=om&n=24&m=1&faulty=2'), names: scene.names }).text;
  assert.ok(crowd.includes('>1<') && crowd.includes('>Ma<') && !crowd.includes('Maxi'));
});

test('long names that differ at their end look different', () => {
  const names = ['', 'Division of the river north', 'Division of the river south'];
  const scenes = { ring: ringOf(SEVEN), inbox: sceneOf(SEVEN), raft: sceneOf('v=2&alg=raft&n=5') };
  for (const [view, scene] of Object.entries(scenes)) {
    const { text } = draw({ ...scene, names }, { width: 700, height: 500 });
    assert.match(text, /rth</, view);
    assert.match(text, /uth</, view);
  }
});

test('the legend explains shared messengers, but not those for one message', () => {
  const says = (/** @type {string} */ text) =>
    ['not yet sent', 'riding back'].map((words) => draw(ringOf(text)).text.includes(words));
  assert.deepEqual(says(SEVEN), [true, true]);
  assert.deepEqual(says(`${SEVEN}&messengers=each`), [false, false]);
});

test('silence is shown where a message should be', () => {
  const scene = ringOf(`${SEVEN}&strategy=silent`);
  const silent = scene.trace.header.outcomes.indexOf('withheld');
  const id = scene.trace.messages.outcome.indexOf(silent);
  const { text, withheld } = draw({ ...scene, now: scene.trace.messages.queued[id] });
  const dottedCount = (/** @type {string} */ svg) => svg.split('stroke-dasharray="1 4"').length;
  assert.ok(withheld.some((message) => message.id === id));
  assert.equal(dottedCount(text) - dottedCount(draw({ ...scene, now: 0 }).text), withheld.length);
});

test('the number of messages in transit decides how they are drawn, and the stage says so', () => {
  const form = (/** @type {number} */ inFlight, /** @type {number} */ n, size = SIZE) =>
    chooseMessageForm(inFlight, draw(sceneOf(`v=2&alg=om&n=${n}&m=0&t=0`), size).layout);
  assert.equal(form(40, 7), 'figures');
  assert.equal(form(40, 7, { width: 320, height: 340 }), 'dots');
  assert.equal(form(20_000, 7), 'dots');
  assert.equal(form(20_001, 13), 'counted');
  // With 13 generals, round 3 has 12 × 11 × 10 messages.
  for (const [n, expected, caption] of /** @type {const} */ ([
    [13, 'lines', '1,320 messages, bundled into arrows'],
    [14, 'dots', 'in transit, one dot each'],
  ])) {
    const scene = ringOf(`v=2&alg=om&n=${n}&m=2&faulty=9&order=attack&messengers=lockstep`);
    const frame = draw({ ...scene, now: Math.max(...scene.trace.messages.departed) });
    assert.equal(frame.form, expected);
    assert.ok(frame.text.includes(caption), caption);
  }
});

test('arrow keys select the next camp, and Escape selects nothing', () => {
  assert.deepEqual(selectionAfter('ArrowRight', 4, null), { kind: 'node', id: 0 });
  assert.deepEqual(selectionAfter('ArrowLeft', 4, null), { kind: 'node', id: 3 });
  assert.deepEqual(selectionAfter('ArrowDown', 4, { kind: 'node', id: 3 }), {
    kind: 'node',
    id: 0,
  });
  assert.equal(selectionAfter('Escape', 4, { kind: 'node', id: 3 }), null);
  assert.equal(selectionAfter('Escape', 4, null), undefined);
  assert.equal(selectionAfter('x', 4, null), undefined);
});
