// The browser's address and history: what is written, when, and what gets its own entry.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { syncHistory } from '../../www/app/browser-history.js';
import { LINK_LENGTH_MAX } from '../../www/store/address.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { lessonAction } from './support/lesson-state.js';

/** @import { HistoryEntry } from '../../www/app/browser-history.js' */
/** @import { Opened } from '../../www/store/state.js' */

const TEXT = 'v=2&alg=om&n=7&faulty=5,6&title=Six%20%26%20one';
const PAGE = 'https://host.example/a/path/?course=7';
const READY = {
  ...INITIAL_STATE,
  phase: /** @type {const} */ ('ready'),
  scenario: TEXT,
  ticks: 90,
};

/**
 * A page with a recorded address.
 * @returns what it wrote, and its timers, which the test fires
 */
function watched() {
  /** @type {(() => void)[]} */
  const timers = [];
  /** @type {string[]} */
  const written = [];
  const browser = {
    refuse: false,
    address: PAGE,
    text: /** @type {string | null} */ (null),
    href: () => browser.address,
    setTimer: (/** @type {() => void} */ task) => timers.push(task),
    write: (/** @type {HistoryEntry} */ { href, text, isNew }) => {
      if (browser.refuse) throw new Error('too many calls');
      written.push(`${isNew ? 'new ' : ''}${href}`);
      browser.address = href;
      browser.text = text;
    },
  };
  const store = createStore(reduce, READY, (notify) => notify());
  syncHistory(store, browser);
  const seek = (/** @type {number} */ tick) => store.dispatch({ type: 'seek', now: tick });
  return { store, written, timers, browser, seek, ring: () => timers.shift()?.() };
}

test('the address is written seldom, and the page goes on if the browser refuses', () => {
  const { written, timers, browser, seek, ring } = watched();
  browser.refuse = true;
  for (const tick of [1, 2, 3]) seek(tick);
  assert.equal(timers.length, 1);
  ring();
  assert.equal(timers.length, 0);
  browser.refuse = false;
  seek(4);
  ring();
  assert.deepEqual(written, [`${PAGE}#${TEXT}&at=0.004ms`]);
});

test('while the playhead moves, the address is written late, but it is written', () => {
  const { written, timers, seek, ring } = watched();
  seek(1);
  ring();
  assert.deepEqual(written, [`${PAGE}#${TEXT}&at=0.001ms`]);
  seek(2);
  seek(3);
  ring();
  assert.deepEqual(written.slice(1), [], 'it has moved since');
  ring();
  assert.deepEqual(written.slice(1), [`${PAGE}#${TEXT}&at=0.003ms`]);
  let rings = 0;
  for (let tick = 4; written.length === 2 && tick < 90; tick++) {
    seek(tick);
    rings += timers.length;
    seek(tick + 1);
    ring();
  }
  assert.ok(rings > 2 && rings < 10, `written after ${rings} times half a second`);
});

/**
 * @param {ReturnType<typeof watched>['store']} store
 * @param {string} scenario
 * @param {Opened['from']} from
 */
function open(store, scenario, from) {
  store.dispatch({ type: 'open', text: scenario, from });
  const preview = /** @type {any} */ ({ parsed: null });
  store.dispatch({ type: 'parsed', preview, scenario, notices: [] });
}

test('opening a scenario first writes the last moment of the old one, then adds an entry', () => {
  const { store, written, seek } = watched();
  seek(5);
  open(store, 'v=2&n=4', 'example');
  open(store, 'v=2&n=5', 'example');
  assert.deepEqual(written, [
    `${PAGE}#${TEXT}&at=0.005ms`,
    `new ${PAGE}#v=2&n=4`,
    `new ${PAGE}#v=2&n=5`,
  ]);
});

test('successive changes share one entry, and Back adds none', () => {
  const { store, written, ring } = watched();
  open(store, 'v=2&n=4', 'settings');
  open(store, 'v=2&n=5', 'settings');
  open(store, 'v=2&n=6', 'faults');
  store.dispatch({ type: 'ready', n: 6, ticks: 9, at: 0 });
  ring();
  assert.deepEqual(written, [`${PAGE}#${TEXT}`, `new ${PAGE}#v=2&n=4`, `${PAGE}#v=2&n=6`]);
  open(store, TEXT, 'link');
  open(store, 'v=2&n=7', 'settings');
  assert.equal(written.at(-1), `new ${PAGE}#v=2&n=7`);
});

test('an edit, a tab and a selection are written at once, and add no entry', () => {
  const { store, written } = watched();
  open(store, 'v=2&n=4', 'settings');
  open(store, 'v=2&n=5', 'settings');
  store.dispatch({ type: 'ready', n: 5, ticks: 9, at: 0 });
  store.dispatch({ type: 'view', view: 'events' });
  store.dispatch({ type: 'select', target: { kind: 'node', id: 1 } });
  assert.deepEqual(
    written.slice(2),
    ['', '&view=events', '&view=events&node=1'].map((look) => `${PAGE}#v=2&n=5${look}`),
  );
});

test('while another scenario is read its address is not overwritten', () => {
  const { store, written, seek, ring } = watched();
  seek(5);
  store.dispatch({ type: 'open', text: 'v=2&n=4', from: 'link' });
  ring();
  assert.deepEqual(written, []);
});

test('a scenario that is too long for an address is stored in the history entry', () => {
  const { store, browser, written } = watched();
  const text = `v=2&n=4&names=${'x'.repeat(LINK_LENGTH_MAX)}`;
  open(store, text, 'file');
  assert.deepEqual([browser.text, written.at(-1)], [text, `new ${PAGE}#`]);
});

test('a lesson gets an entry, and its steps share it', () => {
  const { store, written, browser } = watched();
  const openStep = (/** @type {string} */ name, /** @type {number} */ step) => {
    store.dispatch(lessonAction({ name, step }));
    open(store, `v=2&n=${step + 3}`, 'lesson');
  };
  openStep('a', 0);
  openStep('a', 1);
  openStep('b', 0);
  assert.deepEqual(written, [
    `${PAGE}#${TEXT}`,
    `new ${PAGE}#lesson=a`,
    `${PAGE}#lesson=a.2`,
    `new ${PAGE}#lesson=b`,
  ]);
  // Back writes the address first, and then opens the lesson that it names.
  browser.address = `${PAGE}#lesson=a.2`;
  openStep('a', 1);
  open(store, 'v=2&n=9', 'example');
  assert.deepEqual(written.slice(4), [`new ${PAGE}#v=2&n=9`]);
});

test('when a lesson closes, the address is that of its run', () => {
  const { store, written } = watched();
  store.dispatch(lessonAction({ name: 'a' }));
  store.dispatch({ type: 'freePlay' });
  assert.equal(written.at(-1), `${PAGE}#${TEXT}`);
});

test('a link keeps its moment while its run is computed', () => {
  const { store, browser, ring } = watched();
  const link = `${PAGE}#v=2&alg=om&n=5&at=0.04ms`;
  browser.address = link;
  open(store, 'v=2&alg=om&n=5', 'link');
  store.dispatch({ type: 'phase', phase: 'running' });
  ring();
  assert.equal(browser.address, link);
});
