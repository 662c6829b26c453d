// The story of a network: its last entry agrees with the run, and each phase has its verdicts.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hasTranslation, translationKeySuffixes, t } from '../../../www/i18n/index.js';
import { badges } from '../../../www/views/verdicts.js';
import { endingOf } from '../support/store.js';
import { realIndex } from '../support/network-run.js';

/** @import { Run } from '../../../www/trace/run.js' */

const CRASHES = 'v=2&alg=gossip&n=25&client=conflicting&network=p2psimpy&churn=0.2';
const IDEAL = 'v=2&alg=gossip&n=9&payments=3';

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
    (sum, { id }) => sum + (crashes.net.spread(id)?.order.length ?? 0),
    0,
  );
  const all = 25 * crashes.net.list.length;
  assert.ok(cells < all);
  const share = ((100 * cells) / all).toFixed(1);
  assert.match(endingOf(crashes), new RegExp(`received ${share}\\s%`));
  assert.match(endingOf(realIndex(IDEAL)), /For 3 of 3 payments, every one/);
});

test('delivery is violated only at the end', () => {
  const run = realIndex(CRASHES);
  assert.deepEqual(
    [2_500_000, Infinity].map((tick) => rowAt(run, tick).delivery),
    ['open', 'violated'],
  );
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
    assert.ok(
      hasTranslation(`details-type-${type}`) && hasTranslation(`payments-event-message.${type}`),
      type,
    );
  }
  for (const outcome of trace.header.outcomes) {
    assert.ok(hasTranslation(`details-outcome.${outcome}`), outcome);
  }
});

test('the steps of the lottery begin with mining, and say when there are pings', () => {
  assert.equal(translationKeySuffixes('about-lottery.step-')[0], 'mine');
  assert.match(t('about-lottery.step-link'), /^In the “Ohio, Ireland, Tokyo” network/);
});
