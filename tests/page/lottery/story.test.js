// What the page says about lotteries that random scenarios rarely produce. The oracles of claims/
// read each run, and a pattern makes sure that the run still shows its case.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { controls } from '../../../www/algorithms/lottery/controls.js';
import { badges, summaryBadge } from '../../../www/views/verdicts.js';
import { createChecker } from '../claims/check.js';
import * as lottery from '../claims/oracles/lottery/index.js';
import * as shared from '../claims/oracles/shared/index.js';
import { parse } from '../support/core.js';
import { load, momentOf, sentenceAt, storyTexts, violationHelpOf } from '../support/store.js';

const DOUBLE_SPEND = 'v=2&alg=lottery&n=8&t=1&strategy=private&confirmations=2';

/** @type {Record<string, [string, RegExp]>} */
const CASES = {
  'a selfish miner loses a tie': [
    'n=4&t=1&strategy=selfish&power=0.4&blocks=8',
    /up to block 6a\. Miner 3 switched to a longer chain \(7 blocks instead of 6\)/,
  ],
  'a switch compares the lengths': [
    'n=8&t=1&strategy=private&power=0.4&confirmations=2&blocks=6',
    /switched to a longer chain \(\d blocks instead of 2\)/,
  ],
  'a selfish majority ends with nearly all blocks': [
    'n=3&t=1&strategy=selfish&power=0.55',
    /Attackers mined 1\d\d of 1\d\d blocks in their longer chain/,
  ],
  'the only receiver of a payment has crashed': [
    'n=4&client=honest&blocks=8&schedule=crash-3-at-0ms',
    /Payment 1 did not reach any miner\. Miner 3 was down and missed/,
  ],
  'the client is cut off': [
    'n=4&client=conflicting&blocks=2&schedule=isolate-4-at-0ms',
    /Payment 1 did not reach any miner\.( Version . of payment 1 [^.]* was lost\.){2}/,
  ],
  'the only receiver of a payment is silent': [
    'n=4&t=1&strategy=silent&client=honest&blocks=4',
    /Payment 1 is not in the merchant’s chain\. It only reached miner 3/,
  ],
  'a former attacker publishes its secret chain with its next block': [
    'n=4&t=1&strategy=selfish&power=0.6&blocks=20&confirmations=2&client=honest&seed=5&schedule=restore-3-at-10s',
    /published its secret chain up to block 7\./,
  ],
  'the merchant mines its lost payment again': [
    'n=6&t=1&strategy=private&power=0.3&confirmations=2&blocks=12&seed=2&schedule=isolate-0-5-6-at-0ms,heal-at-15s',
    /client 6 and miners 0 and 5 .* got the payment back/,
  ],
  'the double spender publishes in the tick of the shipment': [
    'n=8&t=1&strategy=private&power=0.4&confirmations=2&graph=ring',
    /shipped after 2 confirmations\. Miner 7 published/,
  ],
  'the merchant does not ship for version B': [
    'n=4&client=conflicting&payments=1&confirmations=2&blocks=4&t=1&strategy=honest&seed=3',
    /settled on version B .* no goods for 1 payment, because it saw that the money went to somebody else/,
  ],
  'a count of miners leaves out the client': [
    'n=20&client=honest&blocks=2&schedule=isolate-0-1-2-3-4-5-6-7-20-at-0ms',
    /client 20 and 8 miners/,
  ],
  'a majority that withholds its blocks does no harm': [
    'n=4&t=1&strategy=withhold&power=0.8&blocks=7',
    /still secret\. This kind of attacker never publishes/,
  ],
  'delayed blocks break an assumption, although none is lost': [
    'n=2&confirmations=1&blocks=8&schedule=delay-0-to-1-by-5s',
    /an assumption of the algorithm: Every published block must reach/,
  ],
};

for (const [name, [keys, pattern]] of Object.entries(CASES)) {
  test(name, () => {
    const scenario = `v=2&alg=lottery&${keys}`;
    const checker = createChecker();
    checker.check(scenario, [...lottery.oracles, ...shared.oracles]);
    assert.equal(checker.takeFailures().join('\n'), '');
    const run = load(scenario);
    assert.match([...storyTexts(run), violationHelpOf(run)].join(' '), pattern);
  });
}

test('the delay has a control with every strategy', () => {
  for (const strategy of ['private', 'selfish', 'withhold']) {
    const { parsed } = parse(`v=2&alg=lottery&n=4&t=1&strategy=${strategy}`);
    assert.ok(parsed && controls(parsed).some(({ name }) => name === 'delay'), strategy);
  }
});

test('the graph has a control, which is folded away while the graph is complete', () => {
  const controlOf = (keys, wanted) =>
    controls(parse(`v=2&alg=lottery&${keys}`).parsed).find(({ name }) => name === wanted);
  assert.deepEqual(
    ['n=9', 'n=9&graph=grid'].map((keys) => controlOf(keys, 'graph').isAdvanced),
    [true, false],
  );
  assert.equal(controlOf('n=10', 'graph').changesFor('torus').n, 9);
  assert.deepEqual(controlOf('n=9&graph=torus', 'n').choices.slice(0, 3), ['9', '12', '16']);
  assert.ok(controlOf('n=9', 'delay').choices.includes('2s'));
});

test('the summary of the badges and the last headline name the double spend first', () => {
  const run = load(`${DOUBLE_SPEND}&power=0.4`);
  assert.equal(summaryBadge(badges(run, Infinity)).label, 'A coin was spent twice');
  assert.match(sentenceAt(run, run.trace.header.ticks), /^The merchant was cheated/);
});

test('the Story reports a double spend once, and a link can name its moment', () => {
  const scenario = `${DOUBLE_SPEND}&power=0.4`;
  const run = load(scenario);
  const tick = momentOf(run, 'first-reverse');
  const losses = run.ui
    .story(run)
    .filter((entry) => entry.tick >= tick && /merchant/.test(entry.text));
  assert.equal(losses.length, 1, scenario);
  assert.match(sentenceAt(run, tick), /^The merchant was cheated/, scenario);
});

test('the Story reports a chosen win once, and a link can name its moment', () => {
  const scenario = 'v=2&alg=lottery&n=3&blocks=2&schedule=win-1-at-5ms';
  const run = load(scenario);
  assert.equal(storyTexts(run).filter((text) => text.includes('block 1')).length, 1, scenario);
  assert.equal(momentOf(run, 'first-block'), 5000, scenario);
});

test('a green badge below rival tips speaks only of their common prefix', () => {
  const run = load('v=2&alg=lottery&n=4&blocks=6&t=1&power=40,30,20,10&delay=250ms&seed=58');
  const badge = badges(run, Infinity).find(({ name }) => name === 'same_chain');
  assert.ok(run.report.measures.heads > 1);
  assert.deepEqual([badge?.verdict, badge?.label], ['held', 'Common prefix']);
  assert.match(badge?.help ?? '', /chains may differ/);
});

test('a split among chosen winners is named, and so is the wait for the next block', () => {
  const wins = [0, 1, 2, 3, 3].map((miner, i) => `win-${miner}-at-${i + 1}s`);
  const schedule = ['isolate-0-1-at-0ms', ...wins, 'heal-at-6s'];
  const run = load(`v=2&alg=lottery&n=4&draw=manual&confirmations=2&schedule=${schedule}`);
  assert.match(violationHelpOf(run), /must be chosen at random.* must stay connected/);
  assert.ok(storyTexts(run).some((text) => text.includes('only with the next block')));
});

test('the Story does not repeat a chosen win when its block is secret or forks the chain', () => {
  for (const [keys, news] of /** @type {const} */ ([
    ['schedule=win-0-at-5ms,win-1-at-5ms', /its block 1b forked the chain/],
    ['faulty=1&strategy=selfish&schedule=win-1-at-5ms', /kept its new block 1 secret/],
  ])) {
    const texts = storyTexts(load(`v=2&alg=lottery&n=3&draw=manual&${keys}`));
    assert.equal(texts.filter((text) => /Miner 1 .*(win|won) block/.test(text)).length, 1, keys);
    assert.match(texts.join(' '), news);
  }
});

test('the Story of the fork in a mesh has the block that decides it', () => {
  const run = load('v=2&alg=lottery&n=16&blocks=2&confirmations=2&graph=grid&delay=300ms&seed=8');
  assert.match(storyTexts(run).join(' '), /forked the chain\. Miner 11 won block 2\. .* switched/);
});
