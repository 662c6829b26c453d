// Opening a scenario: what the reader is told about a link that was changed or truncated.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { loadUi } from '../../www/app/algorithms.js';
import { scenarioToShare } from '../../www/store/share-link.js';
import { createRunCommands } from '../../www/store/commands/open-run.js';
import { reduce } from '../../www/store/reducer.js';
import { shareFragment } from '../../www/store/share-link.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { pageWith } from './support/commands.js';
import { parse, run } from './support/core.js';

/** @import { Opened } from '../../www/store/state.js' */

const TEXT = 'v=2&alg=om&n=4&t=1';
const { digest } = run(TEXT).report;

/** An engine that answers at once. */
const engine = /** @type {any} */ ({
  parse: async (/** @type {string} */ text) => parse(text),
  run: async (/** @type {string} */ text) => run(text),
});

const LOADERS = { loadUi, programs: async () => {} };

function page() {
  const store = createStore(reduce, INITIAL_STATE, () => {});
  return {
    store,
    ...createRunCommands(store, engine, LOADERS),
  };
}

/** @param {Partial<Opened>} how */
async function opened({ text = TEXT, from = 'link' }) {
  const { store, openRun } = page();
  await openRun(text, { from });
  const { phase, notices: all, scenario } = store.state();
  const notices = all.filter(({ code }) => code !== 'MISMATCH');
  const matchesLink = notices.length === all.length;
  return { phase, codes: notices.map(({ code }) => code), notices, matchesLink, scenario };
}

test('a replay with the digest of its link, or its beginning, is the shared run', async () => {
  for (const d of [digest, digest.slice(0, 8)]) {
    const { phase, codes, matchesLink } = await opened({ text: `${TEXT}&d=${d}` });
    assert.deepEqual([phase, codes, matchesLink], ['ready', [], true]);
  }
});

test('a replay that differs from its link says so, and is not the shared run', async () => {
  const { phase, notices, codes, matchesLink } = await opened({
    text: `${TEXT}&seed=2&d=${digest}`,
  });
  assert.deepEqual([phase, codes, matchesLink], ['ready', ['E_DIGEST'], false]);
  assert.match(notices[0]?.message ?? '', /^This run is not the same/);
});

test('a changed scenario no longer expects the digest of its link', async () => {
  const changed = await opened({ text: `${TEXT}&seed=2&d=${digest}`, from: 'settings' });
  assert.deepEqual([changed.codes, changed.matchesLink], [[], true]);
  assert.equal(changed.scenario, `${TEXT}&seed=2`);
});

test('a link from Share has the digest of its run, and opens without a notice', async () => {
  const { store, openRun } = page();
  await openRun('v=2&alg=lottery&n=4', { from: 'example' });
  const scenario = scenarioToShare(store.state(), store.run()?.report.digest);
  const text = shareFragment({ scenario, now: 0 });
  assert.match(text, /&d=[0-9a-f]{8}\b/);
  assert.deepEqual((await opened({ text })).codes, []);
});

/**
 * The links that Share made in an earlier version, each with the digest that that version gave.
 * @param {string} name
 */
const oldLinks = (name) =>
  readFileSync(new URL(`../data/golden/${name}.tsv`, import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split('\t'))
    .map(([old, scenario]) => ({ old, link: shareFragment({ scenario, now: 0 }) }));

// The links of version 2 are to OM(m), Ben-Or, gossip and programs. The others cover all algorithms.
for (const [version, count] of [
  [2, 97],
  [3, 96],
  [4, 96],
]) {
  test(`${count} links of ${version}.0.0 open with their digests`, async () => {
    const links = oldLinks(`version-${version}/unchanged`);
    assert.equal(links.length, count);
    for (const { old, link } of links) {
      const { store, openRun } = page();
      await openRun(link, { from: 'link' });
      assert.equal(store.run()?.report.digest, old, link);
      // The scenarios of version 4 are random, and many get advice about settings without an effect.
      const notices = store.state().notices.map(({ code }) => code);
      assert.ok(version === 4 ? !notices.includes('E_DIGEST') : notices.length === 0, link);
    }
  });
}

test('a link of version 2 whose run has changed says so', async () => {
  const changed = oldLinks('version-2/others').filter(
    ({ old, link }) => run(link).report.digest !== old,
  );
  assert.ok(changed.length >= 10);
  for (const { link } of changed)
    assert.ok((await opened({ text: link })).codes.includes('CHANGED'), link);
});

test('a link of 3.0.0 or 4.0.0 whose run has changed says so', async () => {
  for (const { link } of ['version-3/changed', 'version-4/changed'].flatMap(oldLinks))
    assert.ok((await opened({ text: link })).codes.includes('E_DIGEST'), link);
});

test('a truncated link opens with its valid part and a warning', async () => {
  const { phase, codes, matchesLink } = await opened({ text: 'v=2&c=0000&alg=om&n=4' });
  assert.deepEqual([phase, codes, matchesLink], ['ready', ['E_CUT'], false]);
});

test('a valid link with a title and a moment still opens the shared run', async () => {
  const text = 'v=2&alg=lottery&n=3&edges=0-1&power=1,1,0&client=none&blocks=3';
  const { phase, codes, notices, matchesLink } = await opened({ text });
  assert.deepEqual([phase, codes, matchesLink], ['ready', ['GROUPS'], true]);
  assert.match(notices[0]?.message ?? '', /^edges: the honest nodes form 2 groups/);
});

test('of two scenarios that are opened at once the second is shown', async () => {
  const { store, openRun } = page();
  const both = [openRun(TEXT), openRun('v=2&alg=om&n=5')];
  assert.deepEqual(await Promise.all(both), [false, true]);
  assert.deepEqual([store.state().phase, store.run()?.trace.header.n], ['ready', 5]);
});

test('no run closes a dialog that the reader has opened', async () => {
  const { store, openRun } = page();
  store.dispatch({ type: 'dialog', dialog: 'lessons' });
  for (const from of /** @type {const} */ (['lesson', 'link', 'example', 'controls'])) {
    await openRun(TEXT, { from });
    assert.equal(store.state().dialog, 'lessons', from);
  }
});

test('a link that a chat changed opens with a notice, and is the shared run', async () => {
  const link = 'v=2&alg=om&n=4&t_max=1';
  const { scenario } = await opened({ text: link });
  for (const text of [
    link.replace('_', '\\_'),
    `${link}»`,
    `${link}”`,
    `${link}**`,
    link.replace('alg', 'a\u200blg'),
    link.replace('alg', 'a\nlg'),
    encodeURIComponent(link),
  ]) {
    const found = await opened({ text });
    assert.deepEqual(
      [found.scenario, found.codes, found.matchesLink],
      [scenario, ['REPAIRED'], true],
      text,
    );
  }
});

test('the old run goes while a slow one is computed, also if that reports no progress', async () => {
  const store = createStore(reduce, INITIAL_STATE, () => {});
  const client = { ...engine };
  const { openRun } = createRunCommands(store, client, LOADERS, { wait: async () => {} });
  await openRun(TEXT);
  client.run = () => new Promise(() => {});
  openRun('v=2&alg=om&n=5', { from: 'controls' });
  await new Promise(setImmediate);
  const { phase, scenario } = store.state();
  assert.deepEqual([phase, scenario, store.run()], ['running', 'v=2&alg=om&n=5', null]);
});

test('no other program runs in place of one with a syntax error', async () => {
  const { store, openRun } = page();
  await openRun(TEXT);
  await openRun('v=2&alg=program&n=3&py=def%20start(', { from: 'link' });
  assert.deepEqual([store.state().phase, store.run()], ['invalid', null]);
});

test('a lesson plays on after the generals’ run, and its last decision is that end', async () => {
  const { store, openRun } = page();
  await openRun(TEXT);
  const end = Math.round(store.state().ticks * 1.25);
  store.dispatch({ type: 'lesson', change: { phase: 'done' } });
  await openRun(TEXT, { from: 'lesson' });
  assert.deepEqual([store.state().now, store.state().ticks], [0, end]);
  await openRun(`${TEXT}&at=last-decision`, { from: 'lesson' });
  assert.deepEqual([store.state().now, store.state().ticks], [end, end]);
});

test('the description of the settings is prefetched once a run is shown', async () => {
  const { store } = await pageWith(TEXT);
  await new Promise(setImmediate);
  assert.ok(store.state().description);
});
