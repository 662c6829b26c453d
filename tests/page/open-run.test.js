// Opening a scenario: what the reader is told about a link that was changed or truncated.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { loadUi } from '../../www/app/algorithms.js';
import { createRunCommands } from '../../www/store/commands/open-run.js';
import { reduce } from '../../www/store/reducer.js';
import { sealScenario, withDigest } from '../../www/store/share-link.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { withParams } from '../../www/scenario/text.js';
import { pageWith } from './support/commands.js';
import { parse, run } from './support/core.js';
import { lessonAction } from './support/lesson-state.js';
import { slowTest } from './support/slow-test.js';

/** @import { Opened } from '../../www/store/state.js' */
/** @import { Changes } from '../../www/scenario/text.js' */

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
  const { phase, notices, scenario } = store.state();
  return { phase, codes: notices.map(({ code }) => code), notices, scenario };
}

test('a replay with the digest of its link, or its beginning, is the shared run', async () => {
  for (const d of [digest, digest.slice(0, 8)]) {
    const { phase, codes } = await opened({ text: `${TEXT}&d=${d}` });
    assert.deepEqual([phase, codes], ['ready', []]);
  }
});

test('a replay that differs from its link says so, and is not the shared run', async () => {
  const { phase, notices, codes } = await opened({
    text: `${TEXT}&seed=2&d=${digest}`,
  });
  assert.deepEqual([phase, codes], ['ready', ['E_DIGEST']]);
  assert.match(notices[0]?.message ?? '', /^This run differs/);
});

test('a changed scenario no longer expects the digest of its link', async () => {
  const changed = await opened({ text: `${TEXT}&seed=2&d=${digest}`, from: 'settings' });
  assert.deepEqual(changed.codes, []);
  assert.equal(changed.scenario, `${TEXT}&seed=2`);
});

test('a link from Share has the digest of its run, and opens without a notice', async () => {
  const { store, openRun } = page();
  await openRun('v=2&alg=lottery&n=4', { from: 'example' });
  const scenario = withDigest(store.state().scenario, store.run()?.report.digest);
  const text = sealScenario(scenario);
  assert.match(text, /&d=[0-9a-f]{8}\b/);
  assert.deepEqual((await opened({ text })).codes, []);
});

/**
 * Returns the links that Share made in versions 2 to 4. Each line of the file has the digest that
 * its version gave, the scenario, and the codes of any advice that the page shows about it.
 * @param {'unchanged' | 'changed'} name
 */
const earlierLinks = (name) =>
  readFileSync(new URL(`../data/golden/earlier-links/${name}.tsv`, import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split('\t'))
    .map(([digest, scenario, ...codes]) => ({ digest, scenario, codes }));

slowTest('links of earlier versions open with their digests', async () => {
  const links = earlierLinks('unchanged');
  assert.equal(links.length, 317);
  for (const { digest, scenario, codes } of links) {
    const { store, openRun } = page();
    await openRun(sealScenario(scenario), { from: 'link' });
    const shownCodes = store.state().notices.map(({ code }) => code);
    assert.deepEqual([store.run()?.report.digest, shownCodes], [digest, codes], scenario);
  }
});

test('a link with the digest of an earlier version says so if its run has changed', async () => {
  for (const { digest, scenario } of earlierLinks('changed')) {
    const text = sealScenario(withDigest(scenario, digest));
    assert.ok((await opened({ text })).codes.includes('E_DIGEST'), text);
  }
});

test('a link or a file of version 1 gets one error, whatever else it contains', async () => {
  for (const text of [
    'v=1&alg=om&n=4',
    'v=1&c=0000&alg=benor&n=7&n=8&bad=1.2&delay=5000&then=om&at=first-lie&A',
    'v=1&z=S8xJt83PVcuzNVFLSkyxNQYA',
    'v=1&z=S8xJt83P',
    'v=1&amp;alg=om&amp;n=4',
    encodeURIComponent('v=1&alg=om&n=4'),
    `v=1&alg=om&n=4&compare=${encodeURIComponent(TEXT)}`,
  ]) {
    for (const from of /** @type {const} */ (['link', 'file'])) {
      const { phase, codes } = await opened({ text, from });
      assert.deepEqual([phase, codes], ['refused', ['E_OLDER']], text);
    }
  }
});

const SHARED_SETTINGS = 'v=2&alg=om&n=7&t=2&strategy=random&loss=0.25&seed=42';
const WITH_DIGEST = withDigest(SHARED_SETTINGS, run(SHARED_SETTINGS).report.digest);
const SHARED_LINK = sealScenario(WITH_DIGEST);

test('editing a shared link gives one notice, also after the URL has lost its checksum', async () => {
  for (const [edit, code, codeWithoutChecksum = code] of [
    [{ seed: 43 }, 'E_CUT', 'E_DIGEST'],
    [{ n: 8, t: 1, loss: null }, 'E_CUT', 'E_DIGEST'],
    [{ seed: 'x' }, 'E_VALUE'],
    [{ alg: 'omm' }, 'E_VALUE'],
    [{ sed: 43 }, 'MISSPELT'],
  ].map((row) => /** @type {[Changes, string, string?]} */ (row))) {
    const { codes, notices } = await opened({ text: withParams(SHARED_LINK, edit) });
    assert.deepEqual(codes, [code]);
    assert.match(notices[0].message, /edited or cut off/);
    const withoutChecksum = await opened({ text: withParams(WITH_DIGEST, edit) });
    assert.deepEqual(withoutChecksum.codes, [codeWithoutChecksum]);
  }
});

test('a shared link that is cut off anywhere gives one notice', async () => {
  for (let length = 'v=2'.length; length < SHARED_LINK.length; length++) {
    const text = SHARED_LINK.slice(0, length);
    const { codes } = await opened({ text });
    assert.equal(codes.length, 1, `${text}: ${codes}`);
  }
});

test('a truncated link opens with its valid part and a warning', async () => {
  const { phase, codes } = await opened({ text: 'v=2&c=0000&alg=om&n=4' });
  assert.deepEqual([phase, codes], ['ready', ['E_CUT']]);
});

test('a valid link with a title and a moment still opens the shared run', async () => {
  const text = 'v=2&alg=lottery&n=3&edges=0-1&power=1,1,0&client=none&blocks=3';
  const { phase, codes, notices } = await opened({ text });
  assert.deepEqual([phase, codes], ['ready', ['GROUPS']]);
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
    assert.deepEqual([found.scenario, found.codes], [scenario, ['REPAIRED']], text);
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
  store.dispatch(lessonAction({ phase: 'done' }));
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
