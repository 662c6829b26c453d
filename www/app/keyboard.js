// The keyboard shortcuts, in one table: the event handler and the help dialog read it.

import { html } from 'lit';
import { hasPart, SPEEDS } from '../store/state.js';
import { openTab, TABS, viewTitle } from '../views/index.js';
import { strings } from '../i18n/strings.js';
import { stepFrom } from '../views/narration/step.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Action, State } from '../store/state.js' */

/**
 * @typedef {object} Key
 * @property {string[]} keys
 * @property {string} name of a sentence in strings.keys, or of a view
 * @property {(store: Store, key: string, commands: Commands) => void} act
 */

/** @param {Store} store @param {number} by */
function changeSpeed(store, by) {
  const at = SPEEDS.indexOf(store.state().speed) + by;
  if (SPEEDS[at] !== undefined) store.dispatch({ type: 'speed', speed: SPEEDS[at] });
}

/** @param {Store} store @param {(state: State) => number | null | undefined} to */
function seek(store, to) {
  const t = to(store.state());
  if (typeof t === 'number') store.dispatch({ type: 'seek', t });
}

/** What Escape closes: first the question “Why?”, then the selection, then the settings.
 * @param {State} state @returns {Action} */
function leaving({ why, selection }) {
  if (why !== null) return { type: 'why', row: null };
  return selection ? { type: 'select', pick: null } : { type: 'settings', open: false };
}

/** @type {Key[]} */
export const KEYS = [
  {
    keys: [' '],
    name: 'play',
    act: (store) => store.dispatch({ type: 'play', on: !store.state().playing }),
  },
  {
    keys: ['ArrowRight', 'PageDown'],
    name: 'on',
    act: (store) => seek(store, () => stepFrom(store, 1)),
  },
  {
    keys: ['ArrowLeft', 'PageUp'],
    name: 'back',
    act: (store) => seek(store, () => stepFrom(store, -1)),
  },
  { keys: ['Home'], name: 'start', act: (store) => seek(store, () => 0) },
  { keys: ['End'], name: 'end', act: (store) => seek(store, ({ ticks }) => ticks) },
  { keys: ['-'], name: 'slower', act: (store) => changeSpeed(store, -1) },
  { keys: ['+', '='], name: 'faster', act: (store) => changeSpeed(store, 1) },
  {
    keys: ['1', '2', '3', '4', '5'],
    name: 'tab',
    act: (store, key) => openTab(store, TABS[Number(key) - 1]),
  },
  {
    keys: ['Ctrl+z'],
    name: 'undo',
    act: (store, _, { undo }) => {
      if (hasPart(store.state(), 'branches')) undo();
    },
  },
  {
    keys: ['Ctrl+Shift+z', 'Ctrl+y'],
    name: 'redo',
    act: (store, _, { redo }) => {
      if (hasPart(store.state(), 'branches')) redo();
    },
  },
  {
    keys: ['g'],
    name: 'gallery',
    act: (store) => store.dispatch({ type: 'dialog', dialog: 'gallery' }),
  },
  {
    keys: ['e'],
    name: 'settingsPanel',
    act: (store) => store.dispatch({ type: 'settings', open: !store.state().settingsOpen }),
  },
  {
    keys: ['s'],
    name: 'share',
    act: (store) => store.dispatch({ type: 'dialog', dialog: 'share' }),
  },
  {
    keys: ['x'],
    name: 'export',
    act: (store) => store.dispatch({ type: 'dialog', dialog: 'export' }),
  },
  {
    keys: ['h'],
    name: 'algorithm',
    act: (store) => store.dispatch({ type: 'view', view: 'algorithm' }),
  },
  { keys: ['?'], name: 'help', act: (store) => store.dispatch({ type: 'dialog', dialog: 'help' }) },
  { keys: ['Escape'], name: 'escape', act: (store) => store.dispatch(leaving(store.state())) },
];

/** Where text runs from right to left, the left arrow key leads forward. @param {string} key */
function along(key) {
  if (document.documentElement.dir !== 'rtl') return key;
  return { ArrowRight: 'ArrowLeft', ArrowLeft: 'ArrowRight' }[key] ?? key;
}

/** Whether Page Down scrolls a parent of an element, or moves the slider that it is.
 * @param {Element} target */
function scrolls(target) {
  if (target.closest('[role=slider]')) return true;
  for (let el = /** @type {Element | null} */ (target); el; el = el.parentElement) {
    const isRoot = el === el.ownerDocument.documentElement;
    const free = isRoot || /auto|scroll/.test(getComputedStyle(el).overflowY);
    if (free && el.scrollHeight > el.clientHeight) return true;
  }
  return false;
}

const TYPED_INTO = 'input:not([type=checkbox]), textarea, select, [contenteditable=true]';

/** Whether the focused element uses the key itself, for example a text field. The path of an event
 * begins with this element, also in a shadow root. @param {KeyboardEvent} event */
function isTaken(event) {
  const { key } = event;
  const [target] = event.composedPath();
  if (event.altKey || event.defaultPrevented) return true;
  if (!(target instanceof Element)) return false;
  if (target.closest(`${TYPED_INTO}, dialog[open]`)) return true;
  const pressed = key === ' ' && target.closest('button, a, summary, input, [role=tab]');
  const moved = /^(Arrow|Home|End)/.test(key) && target.closest('[role=tablist]');
  const closes = key === 'Escape' && target.ownerDocument.querySelector(':popover-open');
  return Boolean(pressed || moved || closes || (/^Page/.test(key) && scrolls(target)));
}

/** The key in lower case, also under Caps Lock. Where the keyboard writes another script, this is
 * the Latin letter of the key. @param {KeyboardEvent} event */
function letterOf({ key, code }) {
  const isOther = key.length === 1 && key > '~' && /^Key[A-Z]$/.test(code);
  return isOther ? code.slice(3).toLowerCase() : key.length === 1 ? key.toLowerCase() : key;
}

/** @param {KeyboardEvent} event @returns {string} such as "Ctrl+z" */
export function chordOf(event) {
  const { ctrlKey, metaKey, shiftKey } = event;
  const held = ctrlKey || metaKey ? `Ctrl+${shiftKey ? 'Shift+' : ''}` : '';
  return held + letterOf(event);
}

/** Whether Page Up and Page Down turn the pages of a lesson, or of slides that contain this page.
 * @param {Store} store */
const turnsPages = (store) => store.state().lesson !== null || window.parent !== window;

/**
 * @param {EventTarget} target
 * @param {Store} store
 * @param {Commands} commands
 * @returns {() => void} stop listening
 */
export function listen(target, store, commands) {
  const onKey = (/** @type {Event} */ raw) => {
    const event = /** @type {KeyboardEvent} */ (raw);
    if (isTaken(event) || (/^Page/.test(event.key) && turnsPages(store))) return;
    const key = along(chordOf(event));
    const found = KEYS.find(({ keys }) => keys.includes(key));
    if (!found) return;
    event.preventDefault();
    found.act(store, key, commands);
  };
  target.addEventListener('keydown', onKey);
  return () => target.removeEventListener('keydown', onKey);
}

/** @param {Store} store */
export function help(store) {
  const names = /** @type {Record<string, string>} */ (strings.keyName);
  const words = /** @type {Record<string, string>} */ (strings.keys);
  const known = KEYS.filter(({ name }) => hasPart(store.state(), name));
  return html`<dl class="keys">${known.map(
    ({ keys, name }) => html`<div>
    <dt>${keys.map((key) => html`<kbd>${names[key] ?? key.toUpperCase()}</kbd>`)}</dt>
    <dd>${words[name] ?? viewTitle(name)}</dd></div>`,
  )}</dl>`;
}
