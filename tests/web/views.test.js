// The list of views. Panels, links, embeds and exports all read it, so a view that is added to the
// list works everywhere.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readViewOptions, viewOptionsOf } from '../../www/store/address/view-options.js';
import { reduce } from '../../www/store/reducer.js';
import { START } from '../../www/store/state.js';
import { de } from '../../www/i18n/de/index.js';
import { en } from '../../www/i18n/en/index.js';
import { isTab, tabsOf, VIEWS } from '../../www/views/index.js';
import { parse } from './core.js';

const RUNS = [
  'v=1&alg=om&n=4',
  'v=1&alg=majority&n=5',
  'v=1&alg=benor&n=6&t=1',
  'v=1&alg=gossip&n=5',
  'v=1&alg=gossip&n=5&then=lottery',
  'v=1&alg=lottery&n=5',
  'v=1&alg=program&n=4',
  'v=1&alg=program&n=4&py=def%20start%28me%29%3A%20me.log%20%3D%20%5B%5D',
];

test('every view applies to some run, and can be loaded and mounted', async () => {
  const views = new Set(RUNS.flatMap((text) => tabsOf({ preview: parse(text) })));
  for (const { name, isMain, load } of VIEWS) {
    assert.ok(isMain || views.has(name), name);
    assert.equal(typeof (await load()).mount, 'function', name);
  }
});

test('every view has a name in every language, and each shortcut opens one view', () => {
  for (const { name, title } of VIEWS) {
    assert.ok(title ?? (en.views[name] && de.views[name]), name);
  }
  const keys = VIEWS.flatMap(({ key }) => key ?? []);
  assert.equal(new Set(keys).size, keys.length);
});

test('a link opens every tab in both places, and the run keeps it if it applies', () => {
  const tabs = VIEWS.map(({ name }) => name).filter(isTab);
  assert.ok(tabs.includes('map') && tabs.includes('algorithm'));
  for (const tab of tabs) {
    const secondTab = tabs[(tabs.indexOf(tab) + 1) % tabs.length];
    const asked = readViewOptions(`https://host.example/?view=${tab}&beside=${secondTab}`);
    assert.deepEqual(asked, { tab, secondTab });
    const options = viewOptionsOf({ ...START, ...asked });
    assert.equal(options.view ?? START.tab, tab);
    assert.equal(options.beside, secondTab);
    const text = RUNS.find((run) => tabsOf({ preview: parse(run) }).includes(tab)) ?? '';
    const state = reduce(
      { ...START, tab },
      { type: 'read', preview: parse(text), scenario: text, notices: [], matchesLink: true },
    );
    assert.equal(state.tab, tab);
  }
});

test('if a run does not have the open view, the first one that it has opens', () => {
  const [program, generals, votes] = ['alg=program&n=4', 'alg=om&n=4', 'alg=benor&n=6'].map(
    (text) => parse(`v=1&${text}`),
  );
  const opened = (/** @type {any} */ state, /** @type {any} */ preview) =>
    reduce(state, { type: 'read', preview, scenario: '', notices: [], matchesLink: true });
  const tabs = (/** @type {any} */ from, /** @type {string} */ tab, /** @type {any} */ to) =>
    opened(reduce(opened(START, from), { type: 'tab', tab }), to).tab;
  assert.equal(tabs(program, 'editor', generals), 'inspector');
  assert.equal(tabs(generals, 'graph', votes), 'votes');
  assert.equal(tabs(generals, 'log', votes), 'log');
});
