// The narration of networks: every moment has a sentence, the sentence at the end agrees with the
// run, each phase has its verdicts, and rare events also have sentences.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { endingOf } from '../../www/views/narration/ending.js';
import { eventText } from '../../www/ui/events.js';
import { plainText } from '../../www/ui/values.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { itemResults } from '../../www/views/table/item-results.js';
import { countItems, heldAt } from '../../www/trace/network-counts.js';
import { has } from '../../www/i18n/index.js';
import { narrationOf } from '../../www/views/narration/view.js';
import { badges } from '../../www/views/verdicts.js';
import { describe, parse } from './support/core.js';
import { narrationAt } from './support/store.js';
import { ITEM, realIndex, smallIndex } from './support/network-run.js';

/** @import { Run } from '../../www/trace/run.js' */

const CRASHES =
  'v=1&alg=gossip&n=25&loc=course&downtime=random&bandwidth=free&validate=off' +
  '&overdraft=original';
const THEN = 'v=1&alg=gossip&n=9&produce_count=3&then=majority';
const LOTTERY = 'v=1&alg=lottery&n=6&mine_mean=200000&produce_count=2&blocks=40';

/** @returns {Run} the small network, with a report that nobody asks */
function small() {
  const { trace, index } = smallIndex();
  return { trace, index, report: realIndex(THEN).report };
}

/** The verdicts of the badges, by name. @param {Run} run @param {number} t */
const rowAt = (run, t) =>
  Object.fromEntries(badges(run, t).map(({ name, verdict }) => [name, verdict]));

test('before the first message the page says what to look for, and no sentence is empty', () => {
  for (const text of [CRASHES, THEN, LOTTERY]) {
    const run = realIndex(text);
    const { ticks } = run.trace.header;
    /** @type {import('../../www/store/state.js').State} */
    const state = { ...INITIAL_STATE, phase: 'ready', preview: parse(text), ticks };
    assert.equal(narrationOf(state, run, 'Look here.').sentence, 'Look here.');
    assert.match(plainText(narrationOf(state, run, null).sentence), /[Ww]atch w/);
    for (let i = 1; i <= 60; i++) {
      for (const followedItem of [null, run.net.list[1].id]) {
        const t = Math.floor((ticks * i) / 60);
        const { kicker, sentence } = narrationOf({ ...state, t, followedItem }, run, null);
        assert.ok(kicker && /[.”]$/.test(plainText(sentence)), `${text} ${t}: ${sentence}`);
        assert.doesNotMatch(kicker + plainText(sentence), /undefined|null|NaN|[{}]/);
      }
    }
  }
});

test('for a followed item the page says who has it, or that it does not exist yet', () => {
  const run = small();
  assert.match(
    narrationAt(run, 3000, { followedItem: ITEM }).sentence,
    /2 of 4 nodes: A ×1 · B ×1\.$/,
  );
  assert.match(
    plainText(narrationAt(run, 4500, { followedItem: ITEM }).sentence),
    /^Payment 4_1 has reached 3 of 4 nodes: A ×1 · B ×2\.$/,
  );
  assert.match(narrationAt(run, 900, { followedItem: ITEM }).sentence, /has not made payment/);
  assert.match(narrationAt(run, 3500, { followedItem: null }).kicker, /1 offline/);
});

test('the sentence about the end has the numbers of the run', () => {
  const crashes = realIndex(CRASHES);
  const { cells, all } = heldAt(crashes, crashes.trace.header.ticks);
  const unanimous = countItems(crashes, crashes.trace.header.ticks, 'convergence');
  assert.equal(all, 25 * crashes.net.list.length);
  assert.ok(cells < all && unanimous < crashes.net.list.length);
  const share = ((100 * cells) / all).toFixed(1);
  assert.match(endingOf(crashes), new RegExp(`received ${share}\\s%`));
  assert.match(
    endingOf(realIndex(THEN)),
    /used a majority of all nodes\. Now they agree on 3 of 3 payments\./,
  );
  assert.match(endingOf(realIndex(LOTTERY)), /honest nodes have the same chain of \d+ blocks/);
});

test('the sentence about the end agrees with the table for every way to decide', () => {
  const text =
    'v=1&alg=gossip&n=7&t=2&adv=honest&produce_count=2&loc=course&until=3000000' +
    '&then=om&then_adv=equivocate';
  const run = realIndex(text);
  const { ticks } = run.trace.header;
  assert.equal(itemResults(run, ticks).filter(({ state }) => state === 'agreed').length, 2);
  assert.match(endingOf(run), /Now they agree on 2 of 2 payments\./);
  assert.doesNotMatch(endingOf(run), /agree on 0 of 2/);
});

test('coverage never falls, and delivery is violated only at the end', () => {
  const run = realIndex(CRASHES);
  const shares = [1_500_000, 2_500_000, 5_200_000].map((t) => heldAt(run, t).cells);
  assert.deepEqual(
    [2_500_000, Infinity].map((t) => rowAt(run, t).delivery),
    ['open', 'violated'],
  );
  assert.deepEqual(
    [...shares].sort((a, b) => a - b),
    shares,
  );
});

test('in the second phase the verdicts are about the decisions', () => {
  const run = realIndex(THEN);
  const phase = run.index.roundBands()[1].from;
  for (const name of ['agreement', 'validity', 'termination']) {
    const shown = [phase - 1, phase, run.trace.header.ticks].map((t) => rowAt(run, t)[name]);
    assert.deepEqual(shown, ['open', 'open', 'held'], name);
  }
});

test('events that only long runs have also have sentences', () => {
  const { trace, index } = smallIndex();
  const row = Array.from(trace.rows.kind).findIndex((kind) => trace.header.kinds[kind] === 'store');
  const { report } = realIndex(THEN);
  const textAs = (/** @type {string} */ kind) => {
    const header = { ...trace.header, kinds: trace.header.kinds.map(() => kind) };
    return eventText({ trace: { ...trace, header }, index, report }, row);
  };
  for (const kind of [
    'reverse',
    'ship',
    'confirm',
    'reorganise',
    'partition_start',
    'partition_end',
    'cut',
  ]) {
    const text = plainText(textAs(kind));
    assert.match(text, /^[A-Z].*\.$/);
    assert.doesNotMatch(text, /undefined|null|NaN/);
  }
  assert.match(plainText(textAs('reverse')), /version A of payment 4_1 was final/);
});

test('every type and every outcome of a message has a sentence', () => {
  const { trace } = realIndex(CRASHES);
  for (const type of [
    'vote',
    'hello',
    'ping',
    'pong',
    'bye',
    'item',
    'known',
    'news',
    'request',
    'response',
    'block',
    'block_request',
    ...trace.header.message_kinds.map(({ name }) => name),
  ]) {
    assert.ok(has(`inspector-type-${type}`) && has(`event-message.${type}`), type);
  }
  for (const outcome of describe().outcomes) {
    assert.ok(has(`inspector-outcome.${outcome}`), outcome);
  }
});

// Seed row 51.
test('a verdict and the end say if a chain holds both versions of a payment', () => {
  const text = 'v=1&alg=lottery&n=8&clients=1&mine_mean=200000&produce_count=2&until=5000000';
  const [strict, loose] = [text, `${text}&valid=any`].map((one) => realIndex(one));
  assert.equal(rowAt(strict, strict.trace.header.ticks).no_double_spend, 'held');
  assert.doesNotMatch(endingOf(strict), /both versions/);
  const { ticks } = loose.trace.header;
  assert.equal(rowAt(loose, 0).no_double_spend, 'held');
  assert.equal(rowAt(loose, ticks).no_double_spend, 'violated');
  assert.match(endingOf(loose), /The chain of node \d has both versions of a payment\./);
});
