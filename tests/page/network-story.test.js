// The story of a network: its last entry agrees with the run, each phase has its verdicts, and rare events also have sentences.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventText } from '../../www/ui/events.js';
import { plainText } from '../../www/ui/values.js';
import { paymentResults } from '../../www/families/payments/table/results.js';
import { countPayments, shareHeld } from '../../www/families/payments/counts.js';
import { has, suffixesOf, t } from '../../www/i18n/index.js';
import { badges } from '../../www/views/verdicts.js';
import { endingOf, load } from './support/store.js';
import { realIndex, smallIndex } from './support/network-run.js';

/** @import { Run } from '../../www/trace/run.js' */

const CRASHES = 'v=2&alg=gossip&n=25&client=conflicting&network=p2psimpy&churn=0.2';
const IDEAL = 'v=2&alg=gossip&n=9&payments=3';
const LOTTERY = 'v=2&alg=lottery&n=6&client=conflicting&block_time=200ms&payments=2&blocks=40';

/** @returns {Run} the small network, with a report that nobody asks */
const small = () => ({ ...smallIndex(), report: realIndex(IDEAL).report });

/**
 * The verdicts of the badges, by name.
 * @param {Run} run
 * @param {number} tick
 */
const rowAt = (run, tick) =>
  Object.fromEntries(badges(run, tick).map(({ name, verdict }) => [name, verdict]));

test('the sentence about the end has the numbers of the run', () => {
  const crashes = realIndex(CRASHES);
  const cells = crashes.net.list.reduce(
    (sum, { id }) => sum + (crashes.net.wave(id)?.order.length ?? 0),
    0,
  );
  const all = 25 * crashes.net.list.length;
  const unanimous = countPayments(crashes, crashes.trace.header.ticks, 'convergence');
  assert.ok(cells < all && unanimous < crashes.net.list.length);
  const share = ((100 * cells) / all).toFixed(1);
  assert.match(endingOf(crashes), new RegExp(`received ${share}\\s%`));
  assert.match(endingOf(realIndex(IDEAL)), /They agreed on 3 of 3 payments\./);
  assert.match(endingOf(realIndex(LOTTERY)), /honest miners have the same chain, up to block \d+/);
});

test('the sentence about the end of a lottery agrees with the table', () => {
  const run = realIndex(LOTTERY);
  const { ticks } = run.trace.header;
  assert.equal(paymentResults(run, ticks).filter(({ state }) => state === 'agreed').length, 2);
  assert.match(endingOf(run), /The merchant is paid/);
});

test('coverage never falls, and delivery is violated only at the end', () => {
  const run = realIndex(CRASHES);
  const shares = [1_500_000, 2_500_000, 5_200_000].map(
    (tick) => shareHeld(run, tick) * run.net.madeBy(tick),
  );
  assert.deepEqual(
    [2_500_000, Infinity].map((tick) => rowAt(run, tick).delivery),
    ['open', 'violated'],
  );
  assert.deepEqual(
    [...shares].sort((a, b) => a - b),
    shares,
  );
});

test('events that only long runs have also have sentences', () => {
  const run = small();
  const { trace } = run;
  const event = Array.from(trace.events.kind).findIndex(
    (kind) => trace.header.kinds[kind] === 'store',
  );
  const textAs = (/** @type {string} */ kind) => {
    const header = { ...trace.header, kinds: trace.header.kinds.map(() => kind) };
    return eventText({ ...run, trace: { ...trace, header } }, event);
  };
  for (const kind of ['reverse', 'ship', 'confirm', 'reorganise', 'cut']) {
    const text = plainText(textAs(kind));
    assert.match(text, /^[A-Z].*\.$/);
    assert.doesNotMatch(text, /undefined|null|NaN/);
  }
  assert.match(plainText(textAs('reverse')), /version A of payment 1 was final/);
});

test('every type and every outcome of a message has a sentence', () => {
  const { trace } = realIndex(CRASHES);
  for (const type of [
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
    assert.ok(has(`details-type-${type}`) && has(`payments-event-message.${type}`), type);
  }
  for (const outcome of trace.header.outcomes) {
    assert.ok(has(`details-outcome.${outcome}`), outcome);
  }
});

test('no chain holds both versions of a payment', () => {
  const run = realIndex(LOTTERY);
  assert.equal(rowAt(run, run.trace.header.ticks).no_double_spend, 'held');
  assert.doesNotMatch(endingOf(run), /both versions/);
});

test('a lottery without a correct node says so', () => {
  for (const strategy of ['selfish', 'private']) {
    const run = load(`v=2&alg=lottery&n=3&t=3&strategy=${strategy}`);
    assert.match(endingOf(run), /^There is no honest miner\./);
  }
});

test('the steps of the lottery begin with mining, and say when there are pings', () => {
  assert.equal(suffixesOf('about-lottery.step-')[0], 'mine');
  assert.match(t('about-lottery.step-link'), /^Only with network=p2psimpy/);
});
