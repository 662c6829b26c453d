// The list of views. Panels, links and frames all read it, so a view that is added to the
// list works everywhere.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readViewOptions, viewOptionsOf } from '../../www/store/link.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { activeView, TABS, viewInTab, VIEWS, viewsOf, viewTitle } from '../../www/views/index.js';
import { parse } from './support/core.js';

const RUNS = [
  'v=2&alg=om&n=4',
  'v=2&alg=majority&n=5',
  'v=2&alg=ben-or&n=6&t=1',
  'v=2&alg=gossip&n=5',
  'v=2&alg=lottery&n=5',
  'v=2&alg=program&n=4',
  'v=2&alg=program&n=4&py=def%20start%28me%29%3A%20me.log%20%3D%20%5B%5D',
];

/** @param {string} text @param {string} [query] */
const stateOf = (text, query = '') => ({
  ...INITIAL_STATE,
  preview: parse(text),
  ...readViewOptions(`https://host.example/?${query}`),
});

test('every view has a title, applies to some run, and can be loaded', async () => {
  const offered = RUNS.flatMap((text) => viewsOf(stateOf(text)));
  for (const view of VIEWS) {
    assert.ok(viewTitle(view.name) && offered.includes(view), view.name);
    assert.equal(typeof (await view.load()).mount, 'function', view.name);
  }
});

test('every run has five tabs, and Diagram and Code begin with what fits the algorithm', () => {
  const firstViews = (/** @type {string} */ text) =>
    TABS.map((tab) => viewInTab(stateOf(text), tab)?.name);
  for (const text of RUNS) assert.ok(firstViews(text).every(Boolean), text);
  for (const [algorithm, diagram, code] of [
    ['om', 'graph', 'algorithm'],
    ['majority', 'votes', 'algorithm'],
    ['gossip', 'table', 'algorithm'],
    ['lottery', 'table', 'algorithm'],
    ['program', 'votes', 'code'],
  ]) {
    assert.deepEqual(firstViews(`v=2&alg=${algorithm}&n=5`), [
      'inspector',
      diagram,
      code,
      'log',
      'many-runs',
    ]);
  }
});

test('a link opens the view that it names, and Share writes the same name', () => {
  const names = 'graph votes table spacetime tree editor algorithm log many-runs';
  for (const name of names.split(' ')) {
    const states = RUNS.map((text) => stateOf(text, `view=${name}&beside=log`));
    assert.ok(
      states.some((state) => activeView(state).name === name),
      name,
    );
    assert.deepEqual(viewOptionsOf(states[0]), { view: name });
  }
});

test('if a run lacks the view, another one of its tab opens, or else Details', () => {
  const [generals, majority] = RUNS;
  assert.equal(activeView(stateOf(generals, 'view=code')).name, 'code');
  assert.equal(activeView(stateOf(majority, 'view=graph')).name, 'votes');
  assert.equal(activeView(stateOf(generals, 'view=unknown')).name, 'inspector');
  assert.equal(activeView(stateOf(generals, 'view=stage')).name, 'inspector');
});

test('a tab opens with the view that was chosen in it last', () => {
  const state = reduce(stateOf(RUNS[0], 'view=tree'), { type: 'view', view: 'log' });
  assert.equal(viewInTab(state, 'diagram')?.name, 'tree');
});
