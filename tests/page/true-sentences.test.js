// Unusual scenarios of the three algorithms, in which sentences and pictures can easily be false.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT } from '../../www/draw/palette.js';
import { serialize, svgPen } from '../../www/draw/svg.js';
import { orderHeld } from '../../www/families/generals/orders.js';
import { EXAMPLES } from '../../www/store/examples.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { storyList } from '../../www/views/story/list.js';
import { verdicts } from '../../www/views/verdicts.js';
import { parse } from './support/core.js';
import { draw, sceneAt } from './support/stage.js';
import { families, load, storeAt, storyTexts } from './support/store.js';
import { markupOf } from './support/template.js';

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

test('a tally counts a missing message, and never more votes than there are generals', () => {
  assert.match(drawn('om&n=3&t=1&strategy=silent', 1), /1 = 1/);
  const tallies = [...drawn('om&n=7&t=2', 0.8).matchAll(/(\d+) · (\d+)/g)];
  assert.ok(tallies.length > 0);
  for (const [, a, r] of tallies) assert.ok(Number(a) + Number(r) <= 6);
});

test('round 3 is told only when each general has its order', () => {
  const run = load('v=2&alg=om&n=7&t=2');
  const { tick = 0 } = run.family.story(run).find(({ text }) => text.includes('Round 3')) ?? {};
  for (let node = 1; node < 7; node++) assert.notEqual(orderHeld(run, tick, node), null);
});

test('the end says what became of the commander', () => {
  assert.match(told('om&n=7&t=3'), /Only the commander wants to attack\. The other loyal generals/);
  const turned = told('om&n=3&t=1&schedule=corrupt-0-at-1s');
  assert.match(turned, /commander was loyal.*became a traitor during the run/);
  assert.doesNotMatch(turned, /faulty|correct/);
});

for (const [keys, assumption] of [
  ['om&n=5&t=1&churn=0.5&seed=3', 'nobody is offline'],
  ['om&n=3&t=1', 'at most 1 traitor among at least 4 generals'],
  ['om&n=7&t=2&rule=flat', 'the generals decide by the rule of OM'],
  ['om&n=4&t=1&schedule=drop-0-to-1', 'no message is lost'],
  ['om&n=4&t=1&schedule=alter-0-to-1-says-r', 'no message is changed or forged on its way'],
  ['om&n=4&t=1&until=5ms', 'all messages arrive in time'],
  ['neighbours&n=4&inputs=a,a,b,b&schedule=isolate-0-1-at-0ms', 'no connection is missing or cut'],
  ['neighbours&n=5&t=3&graph=complete&strategy=split', 'there is no liar'],
  ['lottery&n=4&schedule=isolate-0-1-at-0ms', 'no connection is missing or cut'],
  ['lottery&n=4&t=1&strategy=private&power=0.7', 'the attacker has less than half of the power'],
  ['lottery&n=4&draw=slots&winners=4', 'a block usually reaches all before the next is mined'],
]) {
  test(`a violation names the broken assumption: ${keys}`, () => {
    assert.equal(told(keys).match(/broke the assumptions? “(.*?)”/)?.[1], assumption);
    assert.doesNotMatch(told(keys), /correct|faulty|Byzantine|more (lie|event)/);
  });
}

test('a program with more faulty nodes than f names f', () => {
  const keys = 'floodset&n=4&inputs=b,b,b,a&schedule=crash-3-to-0-msg-1-reaching-2';
  assert.match(told(keys), /broke the assumption “at most f = 0 nodes are faulty”/);
});

test('no assumption is blamed for a lucky attacker, or without a violation', () => {
  assert.doesNotMatch(told('lottery&n=8&t=1&strategy=private&power=0.4&confirmations=2'), /broke/);
  assert.doesNotMatch(told('om&n=4&m=1&schedule=drop-2-to-1'), /broke/);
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

test('fifteen generals have verdicts and camps without a run', () => {
  const preview = parse(EXAMPLES.find(({ name }) => name === 'fifteen-ten')?.text ?? '');
  const family = families.generals;
  const badges = markupOf(verdicts({ ...INITIAL_STATE, phase: 'refused', preview, family }, null));
  assert.deepEqual(badges.match(/(?<=verdict-item verdict-)\w+/g), ['held', 'violated', 'held']);
  const { text, picture } = family.resultWithoutRun(preview.valid);
  assert.match(text, /0 × .*attack.*4 × .*retreat/);
  const size = { width: 900, height: 500 };
  const { pen, tree } = svgPen(size, LIGHT);
  picture(size).draw(pen);
  assert.match(serialize(tree), /enemy city/);
});

test('the Story gives rounds where a run has them, and names a violation once', () => {
  const listOf = (/** @type {string} */ keys) => {
    const store = storeAt(`v=2&alg=${keys}`, 1);
    const run = /** @type {any} */ (store.run());
    return markupOf(storyList(store, run.family.story(run)));
  };
  const generals = listOf('om&n=7&t=2&rule=flat');
  assert.match(generals, /start.*round 2.*round 3/s);
  assert.doesNotMatch(generals, /\d\sms/);
  assert.equal(generals.match(/>\s*Validity is violated/g)?.length, 1);
  assert.match(listOf('lottery&n=3'), /\d\sms/);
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
