// Figures for paper, in random runs: each shows only its moment, has no instruction for the screen,
// and without answers gives none away.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { examObstacle, availableFigures } from '../../www/views/figures.js';
import { marksOf } from './claims/observe.js';
import * as generals from './claims/oracles/generals/index.js';
import * as signed from './claims/oracles/generals/signed.js';
import * as lottery from './claims/oracles/lottery/index.js';
import * as neighbours from './claims/oracles/neighbours/index.js';
import { call, parse } from './support/core.js';
import { byLevel, IS_QUICK } from './support/level.js';
import { chooser } from './support/random.js';
import { storeAt } from './support/store.js';
import { slowTest } from './support/slow-test.js';

/** @import { Store } from '../../www/store/store.js' */
/** @import { Mark } from './claims/observe.js' */

/** @type {any} */
const commands = {
  queryOnce: async (/** @type {any} */ request) => call(request),
};

/**
 * @param {Store} store
 * @param {boolean} hasAnswers
 * @returns {Promise<Record<string, Mark[]>>} by the name of the figure, unless it is refused
 */
async function marksByFigure(store, hasAnswers) {
  const run = /** @type {any} */ (store.run());
  const figures = availableFigures(run, store.state(), commands);
  /** @type {Record<string, Mark[]>} */
  const marks = {};
  for (const [name, draw] of Object.entries(figures))
    if (hasAnswers || !examObstacle(run, store.state(), name))
      marks[name] = marksOf((await draw(hasAnswers)).draw);
  return marks;
}

/** @param {Mark[]} marks */
const textsOf = (marks) => marks.flatMap(({ text }) => text ?? []);

/**
 * The ways in which a picture gives an answer.
 * @type {Record<string, (mark: Mark, figure: string) => boolean>}
 */
const ANSWERS = {
  'a lie': ({ style }) => /(^|-)lie\b/.test(style) && !/^(legend|label)/.test(style),
  'a lie in the graph': ({ style, data }) => style === 'strike' && 'message' in data,
  'the word lie': ({ text = '' }) => /\b(a lie|should say|altered)\b/.test(text),
  'a decision in space-time': ({ style }, figure) =>
    figure === 'spacetime' && /^decided/.test(style),
  'the votes of a general': ({ style, data }) => style === 'graph-count' || 'tally' in data,
  'the table of votes': ({ style, data }) => 'table' in data && /^(order|letter)-/.test(style),
  'the votes in a tree': ({ text = '' }) => /^\d+ : \d+$/.test(text),
  'a set V': ({ text = '', data }) => text.startsWith('V =') || 'set' in data,
  'a broken seal': ({ style }) => style === 'seal-broken',
  'the flag of a lieutenant': ({ style, data }) => /^flag\.[ar]/.test(style) && data.node > 0,
  'the counts of a round': ({ text = '' }) => /^\d+×[A-H]$/.test(text),
  'the end of a vote': ({ data }) => 'ending' in data,
  'a stale block': ({ style }) => style.includes('stale'),
  'the rule for forks': ({ text = '' }) => /longest/.test(text),
  'the choice of a miner': ({ data }) => 'builds' in data,
  'the fate of a payment': ({ text = '' }) => /Waiting|Shipped|Closed|No sale/i.test(text),
};

/** Stores with random runs of the three algorithms, at random moments, some with a selected node. */
function* randomMoments() {
  for (const { randomScenario } of [generals, signed, neighbours, lottery]) {
    for (let seed = 1; seed <= byLevel(4, 12, 300); seed++) {
      const scenario = `${randomScenario(chooser(seed))}&seed=${seed}`;
      const { errors, parsed } = parse(scenario);
      if (errors.length > 0 || parsed?.cost.band !== 'draw') continue;
      const share = [1, 0.6, 1, 0][seed % 4];
      const selection = seed % 3 === 0 ? { kind: /** @type {const} */ ('node'), id: 0 } : null;
      yield { store: storeAt(scenario, share, { selection }), where: `${scenario} at ${share}` };
    }
  }
}

slowTest('no figure has an instruction, and without answers none has an answer', async () => {
  const seen = new Set();
  for (const { store, where } of randomMoments()) {
    for (const hasAnswers of [true, false]) {
      for (const [name, marks] of Object.entries(await marksByFigure(store, hasAnswers))) {
        const context = `${name} of ${where}`;
        assert.doesNotMatch(textsOf(marks).join(' '), /click|choose|drag|zoom/i, context);
        assert.doesNotMatch(textsOf(marks).join(' '), /NaN/, context);
        const answers = Object.keys(ANSWERS).filter((kind) =>
          marks.some((mark) => ANSWERS[kind](mark, name)),
        );
        if (hasAnswers) for (const kind of answers) seen.add(kind);
        else assert.deepEqual(answers, [], context);
      }
    }
  }
  if (IS_QUICK) return;
  assert.deepEqual([...seen].sort(), Object.keys(ANSWERS).sort(), 'each kind of answer occurs');
});

test('space-time ends at the playhead, and its axis has the times of its arrows', async () => {
  for (const { store, where } of randomMoments()) {
    const { spacetime } = await marksByFigure(store, true);
    if (!spacetime) continue;
    const { departed } = /** @type {any} */ (store.run()).trace.messages;
    const labels = spacetime.filter(({ style }) => style === 'axis-text');
    assert.equal(labels[0].text, '0 ms', where);
    const axis = labels.every(({ y }) => y === labels[0].y) ? 'x' : 'y';
    const arrows = spacetime.filter(({ style, data }) => /^ride/.test(style) && 'message' in data);
    for (const { data, points } of arrows) {
      const ms = departed[data.message] / 1000;
      assert.ok(ms <= store.state().now / 1000, where);
      for (const label of labels) {
        const [number, unit] = String(label.text).replaceAll(',', '').split(' ');
        const time = Number(number) * (unit === 's' ? 1000 : 1);
        const distance = points[0][axis] - label[axis];
        // A label is rounded, and its baseline lies a little below its tick.
        if (Math.abs(distance) > 6 && Math.abs(ms - time) > 0.05 + 0.01 * time)
          assert.equal(Math.sign(distance), Math.sign(ms - time), `${label.text} in ${where}`);
      }
    }
  }
});

test('the figure of a vote has only the rounds up to its moment', async () => {
  /** @param {number} share */
  async function rowsAt(share) {
    const store = storeAt('v=2&alg=neighbours&n=9&seed=2', share);
    const texts = textsOf((await marksByFigure(store, true)).diagram);
    const letters = texts.filter((text) => /^[AB]$/.test(text)).length;
    return [texts.filter((text) => /^(start|round \d+)$/.test(text)).length, letters];
  }
  assert.deepEqual(await rowsAt(0), [1, 9]);
  assert.deepEqual(await rowsAt(1), [4, 36]);
});

test('without answers, a tree has its messages and none of its majorities', async () => {
  const store = storeAt('v=2&alg=om&n=7&t=2', 1, { selection: { kind: 'node', id: 2 } });
  const { tree } = await marksByFigure(store, false);
  assert.ok(textsOf(tree).includes('Inbox of General 2.'));
  // A lieutenant of OM(2) gets 1 + 5 + 5 * 4 messages, and takes 1 + 5 majorities.
  assert.equal(
    tree.filter(({ style, data }) => /^sure/.test(style) && 'message' in data).length,
    26,
  );
  assert.equal(tree.filter(({ style }) => style === 'empty-disc').length, 6);
});

test('a lottery without payments has space-time with the names of its blocks', async () => {
  const figures = await marksByFigure(storeAt('v=2&alg=lottery&n=4&blocks=6', 1), true);
  assert.deepEqual(Object.keys(figures), ['stage', 'tree', 'blocks', 'spacetime']);
  const texts = textsOf(figures.spacetime.filter(({ style }) => style === 'count-strong'));
  assert.deepEqual([...new Set(texts)].sort(), ['1', '2', '3', '4', '5', '6']);
  assert.match(textsOf(figures.spacetime).join(' '), /where and when a block was mined/);
});

test('the block tree has the blocks of the stage, and no miners', async () => {
  const store = storeAt('v=2&alg=lottery&n=4&blocks=5&block_time=20ms', 1);
  const { stage, tree } = await marksByFigure(store, true);
  const blocksIn = (/** @type {Mark[]} */ marks) =>
    marks.flatMap(({ data, style, text }) => ('kind' in data ? [style, text] : []));
  assert.deepEqual(blocksIn(tree), blocksIn(stage));
  assert.doesNotMatch(String(textsOf(tree)), /Miner|dice|winner/);
});
