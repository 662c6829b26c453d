// Unusual scenarios of the three algorithms, in which sentences and pictures can easily be false.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EXAMPLES } from '../../www/store/examples.js';
import { parse } from './support/core.js';
import { draw, sceneAt } from './support/stage.js';
import neighbours from '../../www/algorithms/neighbours/index.js';
import { load, storyTexts } from './support/store.js';

/**
 * The texts of the stage.
 * @param {string} keys
 * @param {number} share of the run that is over
 */
function drawn(keys, share) {
  const run = load(`v=2&alg=${keys}`);
  const { text } = draw(sceneAt(run, { now: Math.round(share * run.trace.header.ticks) }));
  const texts = text.matchAll(/<text (?![^>]*stroke=)[^>]*>([^<]*)/g);
  return Array.from(texts, ([, one]) => one).join(' ');
}

test('a draw that ignores the power shows equal shares, and says so', () => {
  const keys = 'lottery&n=2&t=1&strategy=honest&draw=normal&power=9,1';
  assert.match(drawn(keys, 0), / 0 1 50\s% hash power/);
  assert.equal(parse(`v=2&alg=${keys}`).notices[0].key, 'power');
});

test('the control for liars places them at random', () => {
  const controls = neighbours.controls(parse('v=2&alg=neighbours&n=25').parsed);
  const liars = controls.find((/** @type {any} */ { name }) => name === 't');
  assert.equal(liars?.changesFor('3').faulty, 'random');
});

test('the example of two versions tells how many blocks it took', () => {
  const run = load(EXAMPLES.find(({ name }) => name === 'lottery-rounds')?.text ?? '');
  const { contested, settled_blocks: blocks } = run.report.measures;
  assert.equal(contested, 1);
  assert.match(storyTexts(run).join(), new RegExp(`miners settled on .* after ${blocks} blocks`));
});
