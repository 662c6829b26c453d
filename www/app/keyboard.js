// The keyboard shortcuts, in one table: the event handler and the help dialog read it.

import { html } from 'lit';
import { isFramed } from '../platform/browser.js';
import { SPEEDS } from '../store/state.js';
import { TABS } from '../views/index.js';
import { stepFrom } from '../views/story/step.js';
import { t } from '../i18n/index.js';

/** @import { Action } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */

/** The keys of each action. */
const SHORTCUTS = {
  play: [' '],
  next: ['ArrowRight', 'PageDown'],
  previous: ['ArrowLeft', 'PageUp'],
  start: ['Home'],
  end: ['End'],
  slower: ['-'],
  faster: ['+', '='],
  tab: ['1', '2', '3', '4', '5'],
  undo: ['Ctrl+z'],
  redo: ['Ctrl+Shift+z', 'Ctrl+y'],
  settings: ['e'],
  share: ['s'],
  help: ['?'],
  escape: ['Escape'],
};
/** @typedef {keyof typeof SHORTCUTS} Shortcut */
const NAMES = /** @type {Shortcut[]} */ (Object.keys(SHORTCUTS));
/** The others belong to the parts that a frame with few controls hides. */
const WITH_FEW_CONTROLS = [
  'play',
  'next',
  'previous',
  'start',
  'end',
  'slower',
  'faster',
  'escape',
];

/**
 * @param {Store} store
 * @param {Commands} commands
 * @returns {Record<Shortcut, (key: string) => unknown>}
 */
function actionsOf(store, commands) {
  const { dispatch } = store;
  const state = store.state();
  const changeSpeed = (/** @type {number} */ by) =>
    dispatch({ type: 'speed', speed: SPEEDS[SPEEDS.indexOf(state.speed) + by] ?? state.speed });
  /** @param {() => Action} actionOf moves time in the run that has all edits so far */
  const inTime = (actionOf) => () => commands.afterRun(() => dispatch(actionOf()));
  return {
    play: inTime(() => ({ type: 'play', on: !store.state().playing })),
    next: inTime(() => stepFrom(store, 1)),
    previous: inTime(() => stepFrom(store, -1)),
    start: inTime(() => ({ type: 'seek', now: 0 })),
    end: inTime(() => ({ type: 'seek', now: Infinity })),
    slower: () => changeSpeed(-1),
    faster: () => changeSpeed(1),
    tab: (key) => dispatch({ type: 'view', view: TABS[Number(key) - 1] }),
    undo: () => !state.lesson && commands.undo(),
    redo: () => !state.lesson && commands.redo(),
    settings: () => dispatch({ type: 'dialog', dialog: 'settings' }),
    share: () => dispatch({ type: 'dialog', dialog: 'share' }),
    help: () => dispatch({ type: 'dialog', dialog: 'help' }),
    escape: () => dispatch({ type: 'select', target: null }),
  };
}

/**
 * Whether Page Down scrolls a parent of an element, or moves the slider that it is.
 * @param {Element} target
 */
function scrolls(target) {
  if (target.closest('[role=slider]')) return true;
  for (let el = /** @type {Element | null} */ (target); el; el = el.parentElement) {
    const isRoot = el === el.ownerDocument.documentElement;
    const free = isRoot || /auto|scroll/.test(getComputedStyle(el).overflowY);
    if (free && el.scrollHeight > el.clientHeight) return true;
  }
  return false;
}

const TYPED_INTO = 'input, textarea, select, [contenteditable=true]';

/**
 * Whether the focused element uses the key itself, for example a text field. The path of an event
 * begins with this element, also in a shadow root.
 * @param {KeyboardEvent} event
 */
function isTaken(event) {
  const { key } = event;
  const [target] = event.composedPath();
  if (event.altKey || event.defaultPrevented) return true;
  if (!(target instanceof Element)) return false;
  // Undo also takes back the change of a control that still has the focus.
  if (target.closest('#controls') && chordOf(event).startsWith('Ctrl+')) return false;
  if (target.closest(`${TYPED_INTO}, dialog[open]`)) return true;
  const pressed = key === ' ' && target.closest('button, a, summary, input, [role=tab]');
  const moved = key.startsWith('Arrow') && target.closest('[role=tablist]');
  const closes = key === 'Escape' && target.ownerDocument.querySelector(':popover-open');
  return Boolean(pressed || moved || closes || (/^Page/.test(key) && scrolls(target)));
}

/**
 * The key in lower case, also under Caps Lock. Where the keyboard writes another script, this is
 * the Latin letter of the key.
 * @param {KeyboardEvent} event
 */
function letterOf({ key, code }) {
  const isOther = key.length === 1 && key > '~' && /^Key[A-Z]$/.test(code);
  return isOther ? code.slice(3).toLowerCase() : key.length === 1 ? key.toLowerCase() : key;
}

/**
 * @param {KeyboardEvent} event
 * @returns {string} such as "Ctrl+z"
 */
export function chordOf(event) {
  const { ctrlKey, metaKey, shiftKey } = event;
  const held = ctrlKey || metaKey ? `Ctrl+${shiftKey ? 'Shift+' : ''}` : '';
  return held + letterOf(event);
}

/**
 * Whether Page Up and Page Down turn the pages of a lesson, or of slides that contain this page.
 * @param {Store} store
 */
const turnsPages = (store) => store.state().lesson !== null || isFramed();

/**
 * @param {Store} store
 * @param {Commands} commands
 */
export function listen(store, commands) {
  document.addEventListener('keydown', (event) => {
    if (isTaken(event) || (/^Page/.test(event.key) && turnsPages(store))) return;
    const key = chordOf(event);
    const shortcut = NAMES.find((name) => SHORTCUTS[name].includes(key));
    if (!shortcut) return;
    if ('few' in document.documentElement.dataset && !WITH_FEW_CONTROLS.includes(shortcut)) return;
    event.preventDefault();
    actionsOf(store, commands)[shortcut](key);
  });
}

/**
 * @param {string} chord
 * @returns {string} as the reader's keyboard labels it
 */
const labelOf = (chord) =>
  chord
    .replace(' ', 'Space')
    .replace(/\w+/g, (key) => (key.length > 1 ? t(`keyboard-key.${key}`) : key.toUpperCase()));

/** The list of shortcuts. */
export function help() {
  const rows = NAMES.map(
    (name) => html`<div><dt>${SHORTCUTS[name].map((key) => html`<kbd>${labelOf(key)}</kbd>`)}</dt>
      <dd>${t(`keyboard-action.${name}`)}</dd></div>`,
  );
  return html`<dl class="keys">${rows}</dl>`;
}
