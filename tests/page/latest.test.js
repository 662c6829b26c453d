// Of several calls only the newest counts, and never do two run at the same time.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { latestOnly } from '../../www/store/commands/cancellation.js';

const settle = () =>
  new Promise((resolve) => {
    setImmediate(resolve);
  });

/** Work that ends when the test says so. */
function bench() {
  /** @type {{ name: string, signal: AbortSignal, end: () => void }[]} */
  const begun = [];
  const call = latestOnly(
    (signal, /** @type {string} */ name) =>
      new Promise((resolve) => {
        begun.push({ name, signal, end: () => resolve(null) });
      }),
  );
  return { begun, call };
}

test('a new call aborts the running one and waits for its end', async () => {
  const { begun, call } = bench();
  const first = call('a');
  await settle();
  const second = call('b');
  await settle();
  assert.deepEqual(
    begun.map(({ name, signal }) => [name, signal.aborted]),
    [['a', true]],
  );
  begun[0].end();
  assert.equal(await first, false);
  await settle();
  begun[1].end();
  assert.equal(await second, true);
});

test('of several waiting calls only the newest begins', async () => {
  const { begun, call } = bench();
  call('a');
  await settle();
  const waiting = [call('b'), call('c')];
  begun[0].end();
  await settle();
  begun[1].end();
  assert.deepEqual(await Promise.all(waiting), [false, true]);
  assert.deepEqual(
    begun.map(({ name }) => name),
    ['a', 'c'],
  );
});

test('a failed call reports to its caller, and the next call begins', async () => {
  const call = latestOnly(async (_, /** @type {boolean} */ fails) => {
    if (fails) throw new Error('broken');
  });
  await assert.rejects(call(true), /broken/);
  assert.equal(await call(false), true);
});
