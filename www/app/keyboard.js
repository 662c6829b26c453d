// The keyboard shortcuts, in one table: the event handler and the help dialog read it.

import { html } from 'lit';
import { SPEEDS } from '../store/state.js';
import { TABS } from '../views/index.js';
import { nextStop, stepFrom } from '../views/story/step.js';
import { t } from '../i18n/index.js';

/** @import { Action } from '../store/state.js' */
/** @import { Lessons } from './lessons.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */

/** The keys of each action. */
const SHORTCUTS = {
  play: [' '],
  next: ['ArrowRight'],
  previous: ['ArrowLeft'],
  forward: ['PageDown'],
  back: ['PageUp'],
  skip: ['m'],
  blank: ['b'],
  fullscreen: ['f'],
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
/**
 * The shortcuts that are disabled when the URL parameter `controls` hides parts of an embedded
 * page, because the tabs and buttons that they stand for are hidden.
 */
const NEED_ALL_CONTROLS = ['tab', 'undo', 'redo', 'settings', 'share', 'help'];

/**
 * Handles Page Down and Page Up, the keys of a presenter's clicker. In a lesson they change the
 * step. Otherwise Page Down plays to the next stop in the story, or jumps there if the run is
 * already playing.
 * @param {Store} store
 * @param {Lessons} lessons
 * @param {1 | -1} by
 * @returns {boolean} false at either end, so that a surrounding slide deck can use the key
 */
export function turnPage(store, lessons, by) {
  const { lesson, playing, now } = store.state();
  if (lesson) return lessons.advance(by);
  const stop = nextStop(store, by);
  if (!stop) return false;
  store.dispatch(
    stop.now > now && !playing ? { type: 'play', on: true, stop } : { type: 'seek', ...stop },
  );
  return true;
}

function toggleFullscreen() {
  if (document.fullscreenElement) document.exitFullscreen();
  // In an iframe, the parent page may forbid fullscreen.
  else document.documentElement.requestFullscreen().catch(() => {});
}

/**
 * @param {Store} store
 * @param {Commands} commands
 * @param {Lessons} lessons
 * @returns {Record<Shortcut, (key: string) => unknown>} the handler of each shortcut. A handler
 *   returns false if it did not use the key
 */
function actionsOf(store, commands, lessons) {
  const { dispatch } = store;
  const state = store.state();
  const changeSpeed = (/** @type {number} */ by) =>
    dispatch({ type: 'speed', speed: SPEEDS[SPEEDS.indexOf(state.speed) + by] ?? state.speed });
  /**
   * Makes a handler that moves the playhead once all queued edits have produced their run.
   * @param {() => Action} actionOf
   */
  const inTime = (actionOf) => () => commands.afterRun(() => dispatch(actionOf()));
  return {
    play: inTime(() => ({ type: 'play', on: !store.state().playing })),
    next: inTime(() => stepFrom(store, 1)),
    previous: inTime(() => stepFrom(store, -1)),
    forward: () => turnPage(store, lessons, 1),
    back: () => turnPage(store, lessons, -1),
    skip: inTime(() => ({ type: 'seek', now: Infinity, ...nextStop(store, 1) })),
    blank: () => void document.body.classList.toggle('blank'),
    fullscreen: toggleFullscreen,
    start: inTime(() => ({ type: 'seek', now: 0 })),
    end: inTime(() => ({ type: 'seek', now: Infinity })),
    slower: () => changeSpeed(-1),
    faster: () => changeSpeed(1),
    tab: (key) => dispatch({ type: 'view', view: TABS[Number(key) - 1] }),
    undo: () => state.lesson || commands.undo(),
    redo: () => state.lesson || commands.redo(),
    settings: () => dispatch({ type: 'dialog', dialog: 'settings' }),
    share: () => dispatch({ type: 'dialog', dialog: 'share' }),
    help: () => dispatch({ type: 'dialog', dialog: 'help' }),
    escape: () => dispatch({ type: 'select', target: null }),
  };
}

/**
 * Whether the element or one of its ancestors is scrollable, and so needs Page Down itself.
 * @param {Element} target
 */
function scrolls(target) {
  for (let el = /** @type {Element | null} */ (target); el; el = el.parentElement) {
    const isRoot = el === el.ownerDocument.documentElement;
    const free = isRoot || /auto|scroll/.test(getComputedStyle(el).overflowY);
    if (free && el.scrollHeight > el.clientHeight) return true;
  }
  return false;
}

const TYPED_INTO = 'input, textarea, select, [contenteditable=true]';

/**
 * Whether the focused element, such as a text field, needs the key itself, so that it is no
 * shortcut. `composedPath` finds that element even inside a shadow root.
 * @param {KeyboardEvent} event
 * @param {boolean} isPresented true in a lesson or slide deck, where Page Down and Page Up never
 *   scroll
 */
function isTaken(event, isPresented) {
  const { key } = event;
  const [target] = event.composedPath();
  if (event.altKey || event.defaultPrevented) return true;
  if (!(target instanceof Element)) return false;
  // Ctrl+Z must work even while the control that was just changed still has the focus.
  if (target.closest('#controls') && chordOf(event).startsWith('Ctrl+')) return false;
  if (target.closest(`${TYPED_INTO}, dialog[open]`)) return true;
  const pressed = key === ' ' && target.closest('button, a, summary, input, [role=tab]');
  const moved = key.startsWith('Arrow') && target.closest('[role=tablist]');
  const closes = key === 'Escape' && target.ownerDocument.querySelector(':popover-open');
  return Boolean(
    pressed || moved || closes || (/^Page/.test(key) && !isPresented && scrolls(target)),
  );
}

/**
 * The pressed key, with letters in lower case even under Caps Lock. On a non-Latin keyboard layout,
 * this is the Latin letter at the key's position.
 * @param {KeyboardEvent} event
 */
function letterOf({ key, code }) {
  if (key.length !== 1) return key;
  const isOther = key > '~' && /^Key[A-Z]$/.test(code);
  return (isOther ? code.slice(3) : key).toLowerCase();
}

/**
 * The name of a key press with its modifiers, such as "Ctrl+z". The Command key counts as Ctrl.
 * @param {KeyboardEvent} event
 * @returns {string}
 */
export function chordOf(event) {
  const { ctrlKey, metaKey, shiftKey } = event;
  const held = ctrlKey || metaKey ? `Ctrl+${shiftKey ? 'Shift+' : ''}` : '';
  return held + letterOf(event);
}

/**
 * Installs the global handler for keyboard shortcuts.
 * @param {Store} store
 * @param {Commands} commands
 * @param {Lessons} lessons
 */
export function listen(store, commands, lessons) {
  document.addEventListener('keydown', (event) => {
    const { dataset } = document.documentElement;
    if (isTaken(event, store.state().lesson !== null || 'inDeck' in dataset)) return;
    const key = chordOf(event);
    const shortcut = NAMES.find((name) => SHORTCUTS[name].includes(key));
    if (!shortcut || ('few' in dataset && NEED_ALL_CONTROLS.includes(shortcut))) return;
    if (shortcut !== 'blank') document.body.classList.remove('blank');
    if (actionsOf(store, commands, lessons)[shortcut](key) !== false) event.preventDefault();
  });
}

/**
 * Translates a key combination into the labels on the user's keyboard.
 * @param {string} chord
 * @returns {string}
 */
const labelOf = (chord) =>
  chord
    .replace(' ', 'Space')
    .replace(/\w+/g, (key) => (key.length > 1 ? t(`keyboard-key.${key}`) : key.toUpperCase()));

/** Renders the list of keyboard shortcuts for the help dialog. */
export function help() {
  const rows = NAMES.map(
    (name) => html`<div><dt>${SHORTCUTS[name].map((key) => html`<kbd>${labelOf(key)}</kbd>`)}</dt>
      <dd>${t(`keyboard-action.${name}`)}</dd></div>`,
  );
  return html`<dl class="keys">${rows}</dl>`;
}
