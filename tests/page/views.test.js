// The list of views, and the algorithms' UIs that fill them. Panels, links and frames all read it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defaultStartTick, linkFragment, readLook } from '../../www/store/address.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { activeView, algorithmDiagram, TABS, VIEWS, viewTitle } from '../../www/views/index.js';
import { describe } from './support/core.js';
import { storeAt, uiOf } from './support/store.js';

/** @param {string} query */
const stateOf = (query) => ({
  ...INITIAL_STATE,
  scenario: 'v=2',
  ...readLook(new URLSearchParams(query)),
});

test('there are five tabs, of which Story has two views and Diagram three', () => {
  const counts = TABS.map((tab) => Object.values(VIEWS).filter((view) => view.tab === tab).length);
  assert.deepEqual(counts, [2, 1, 3, 1, 1]);
  for (const name of Object.keys(VIEWS)) assert.ok(viewTitle(INITIAL_STATE, name));
});

test('every algorithm of the core has a UI', () => {
  for (const { name, family } of describe().algorithms)
    assert.ok(uiOf({ algorithm: name, family }), name);
});

test('Diagram has the algorithm’s picture where there is something to show', () => {
  const titles = ['om', 'majority', 'gossip', 'lottery', 'floodset'].map((name) => {
    const store = storeAt(`v=2&alg=${name}&n=5`);
    return algorithmDiagram(store) && viewTitle(store.state(), 'diagram');
  });
  assert.deepEqual(titles, ['Execution graph', 'Votes', 'Payments', null, null]);
});

test('a link opens the view that it names, and Share writes the same name', () => {
  for (const name of ['diagram', 'blocks', 'spacetime', 'events', 'many-runs', 'code']) {
    const state = stateOf(`view=${name}`);
    assert.deepEqual([activeView(state), linkFragment(state)], [name, `v=2&view=${name}`]);
  }
});

test('a link without a time opens at the end only if it names a view of the Diagram tab', () => {
  for (const [name, { tab }] of Object.entries(VIEWS))
    assert.equal(defaultStartTick(name), tab === 'diagram' ? Infinity : 0, name);
});

test('any other name opens Story', () => {
  for (const name of ['unknown', 'stage', 'constructor'])
    assert.equal(activeView(stateOf(`view=${name}`)), 'story');
});

test('the store has at most 35 fields', () => {
  assert.ok(Object.keys(INITIAL_STATE).length <= 35);
});

test('only a program has a view that is called Code', () => {
  const titles = ['om', 'neighbours', 'lottery', 'raft'].map((algorithm) =>
    viewTitle(storeAt(`v=2&alg=${algorithm}&n=4`).state(), 'code'),
  );
  assert.deepEqual(titles, ['Algorithm', 'Algorithm', 'Algorithm', 'Code']);
});
