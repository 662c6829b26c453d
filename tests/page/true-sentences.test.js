// Unusual scenarios of the three algorithms, in which sentences and pictures can easily be false.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EXAMPLES } from '../../www/store/examples.js';
import { parse } from './support/core.js';
import { draw, sceneAt } from './support/stage.js';
import { families, load, storyTexts } from './support/store.js';

/** @param {string} keys */
const told = (keys) => storyTexts(load(`v=2&alg=${keys}`)).join(' ');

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

test('a pool is told as one attacker', () => {
  assert.match(told('lottery&n=8&t=4&power=0.6&strategy=private'), /60\s%.*one pool, and miner 4/);
});

test('a draw that ignores the power shows equal shares, and says so', () => {
  const keys = 'lottery&n=2&draw=normal&power=9,1';
  assert.match(drawn(keys, 0), /Miner 0 · 50\s% .* Miner 1 · 50\s%/);
  assert.equal(parse(`v=2&alg=${keys}`).notices[0].key, 'power');
});

test('a publication includes the block that the attacker has just mined', () => {
  assert.match(
    told('lottery&n=5&t=1&strategy=private&power=0.4&confirmations=2'),
    /secret chain up to block 15\./,
  );
});

test('a merchant whose payment comes back does not lose', () => {
  const story = told('lottery&n=8&t=1&strategy=private&power=0.3&block_time=10ms&seed=11');
  assert.match(story, /did not go to the merchant.*got the payment again/);
  assert.doesNotMatch(story, /loses/);
});

test('neighbours that converge beside liars were stopped by an observer', () => {
  assert.match(told('neighbours&n=25&t=5&faulty=random&seed=2'), /observer.*liar might still turn/);
  assert.doesNotMatch(told('neighbours&n=5&graph=complete'), /liar/);
});

test('the control for liars places them at random', () => {
  const controls = families.votes.controls(parse('v=2&alg=neighbours&n=25').valid);
  const liars = controls.find((/** @type {any} */ { name }) => name === 't');
  assert.equal(liars.change('3').faulty, 'random');
});

test('the example of two versions tells how many blocks it took', () => {
  const run = load(EXAMPLES.find(({ name }) => name === 'lottery-rounds')?.text ?? '');
  const { contested, settled_blocks: blocks } = run.report.measures;
  assert.equal(contested, 1);
  assert.match(storyTexts(run).join(), new RegExp(`It took ${blocks} mined blocks until all`));
});

test('the tree stays true after crashes, a restored attacker, and a merchant that catches up', () => {
  const end = (/** @type {string} */ keys) =>
    drawn(`lottery&n=3&blocks=5&confirmations=2&${keys}`, 1);
  assert.doesNotMatch(end('schedule=crash-0-at-2s,crash-1-at-3s,crash-2-at-4s'), /stale|attacker/);
  assert.match(end('t=1&power=0.6&schedule=restore-2-at-4s'), /Attacker: 7 of 7/);
  assert.match(end('client=conflicting&schedule=isolate-0-at-0ms,heal-at-7s'), /after 10 conf/);
});
