// The field of a large vote among neighbours: its layout, painting, speed and controls.
// claims.test.js checks that what it shows is true.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nodesUnder } from '../../../www/algorithms/neighbours/targets.js';
import { fieldRenderer } from '../../../www/algorithms/neighbours/field/renderer.js';
import { setInputs } from '../../../www/scenario/inputs.js';
import { playbackScale } from '../../../www/trace/playback-speed.js';
import { withParams } from '../../../www/scenario/text.js';
import { selectionAfter } from '../../../www/views/stage/view.js';
import { parse, sample } from '../support/core.js';
import { slowTest } from '../support/slow-test.js';
import { sceneAt } from '../support/stage.js';
import votes from '../../../www/algorithms/neighbours/index.js';
import { load, sentenceAt } from '../support/store.js';

/** @import { AlgorithmUi } from '../../../www/store/algorithm-ui.js' */

const GRID = 'v=2&alg=neighbours&n=400&tie=random';
/** Stages of a desktop, a tablet, and a phone upright and sideways. */
const SIZES = [
  { width: 920, height: 530 },
  { width: 655, height: 340 },
  { width: 390, height: 400 },
  { width: 390, height: 600 },
  { width: 400, height: 200 },
];

/** @param {string} text */
function controlsOf(text) {
  const { parsed } = parse(text);
  assert.ok(parsed, text);
  return new Map(votes.controls(parsed).map((control) => [control.name, control]));
}

test('the field and its panels are inside the stage, and do not cover each other', () => {
  for (const size of SIZES) {
    const { square, shares, neighbourPanel } = fieldRenderer.layOut(sceneAt(load(GRID)), size);
    const boxes = [square, shares, neighbourPanel];
    boxes.forEach((box, i) => {
      assert.ok(box.x + box.width <= size.width && box.y + box.height <= size.height);
      for (const { x, y } of boxes.slice(i + 1))
        assert.ok(x >= box.x + box.width || y >= box.y + box.height);
    });
    assert.ok(square.width >= (2 / 3) * Math.min(size.width, size.height));
  }
});

test('a stroke changes the starting values under it, and no others', () => {
  const run = load(GRID);
  const layout = fieldRenderer.layOut(sceneAt(run), SIZES[0]);
  const row = Array.from({ length: 11 }, (_, i) => 105 + i);
  const painted = nodesUnder(layout, layout.nodes[105], layout.nodes[115]);
  assert.deepEqual(painted, row);
  const { inputs } = load(setInputs(run, GRID, painted, 'b').text).trace.header;
  const expected = run.trace.header.inputs.map((input, node) => (row.includes(node) ? 1 : input));
  assert.deepEqual(inputs, expected);
});

test('the keys up and down go to the next row of a field', () => {
  assert.equal(selectionAfter('ArrowDown', 400, { kind: 'node', id: 5 }, 20)?.id, 25);
  assert.equal(selectionAfter('ArrowUp', 400, { kind: 'node', id: 5 }, 20)?.id, 385);
});

test('the first rounds play slowly enough to see, and a thousand take at most 25 seconds', () => {
  const run = load('v=2&alg=neighbours&n=4096&tie=random&seed=7');
  const { completedRounds, roundCount } = run.index.votes;
  const { tickAt, length } = playbackScale(run, run.trace.header.ticks);
  assert.ok(roundCount > 1000 && completedRounds(tickAt(3000)) <= 2);
  assert.ok(length > 15_000 && length < 25_000, `${length} ms`);
});

slowTest('the last sentence names the limit that has ended the run', () => {
  const flipping = 'v=2&alg=neighbours&n=1000&graph=ring&update=sync&tie=random&stable=10000';
  for (const [text, words] of [
    [flipping, 'The run ends at the limit of 1,000,000 value changes.'],
    [`${GRID}&until=1s`, 'The run ends at its time limit of 1,000 ms.'],
    [`${GRID}&rounds=3`, 'After 3 rounds, the nodes still disagree.'],
    ['v=2&alg=ben-or&n=6&until=1ms', 'The run ends at its time limit of 1 ms.'],
  ]) {
    const run = load(text);
    const sentence = sentenceAt(run, run.trace.header.ticks);
    assert.ok(sentence.includes(words), `${text}: ${sentence}`);
  }
});

test('the control of nodes goes up to 10,000 on a grid or a ring, and sets no limit', () => {
  for (const [graph, most] of Object.entries({ grid: '10000', ring: '10000', random: '256' })) {
    const nodes = controlsOf(`v=2&alg=neighbours&n=25&graph=${graph}`).get('n');
    assert.equal(nodes?.choices.at(-1), most);
    assert.deepEqual(nodes?.changesFor(most), { n: most });
  }
});

// The lesson's liars tell different neighbours different values.
test('a control says how liars lie, and with it seven of them spoil half of the runs', () => {
  const text = 'v=2&alg=neighbours&n=25&graph=random&t=7';
  assert.ok(!controlsOf(withParams(text, { t: 0 })).has('strategy'));
  const control = controlsOf(text).get('strategy');
  assert.ok(control && control.value === 'random' && control.choices.includes('split'));
  const { values } = sample(withParams(text, control.changesFor('split')), 'convergence', 100);
  assert.ok(values.filter((verdict) => verdict === 'violated').length >= 50);
});

test('the tie has a control only where it has an effect', () => {
  assert.equal(controlsOf(GRID).get('tie')?.value, 'random');
  assert.ok(!controlsOf('v=2&alg=neighbours&n=9&rule=strict').has('tie'));
});
