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
/** The shortcuts of a presenter, which work even while a control has the focus. */
const PRESENTING = ['forward', 'back', 'skip', 'blank', 'fullscreen'];

/**
 * Plays to the next stop of the run, or jumps there if the run is already playing or the stop is
 * behind the playhead.
 * @param {Store} store
 * @param {1 | -1} by
 * @returns {boolean} false at either end of the run
 */
export function goToStop(store, by) {
  const { playing, now } = store.state();
  const stop = nextStop(store, by);
  if (!stop) return false;
  store.dispatch(
    stop.now > now && !playing ? { type: 'play', on: true, stop } : { type: 'seek', ...stop },
  );
  return true;
}

/**
 * Handles Page Down and Page Up, the keys of a presenter's clicker. They lead through the lesson or
 * the run, and at either end turn the slide of a surrounding reveal.js deck.
 * @param {Store} store
 * @param {Commands} commands
 * @param {Lessons} lessons
 * @param {1 | -1} by
 */
export function turnPage(store, commands, lessons, by) {
  function turnSlide() {
    if ('inDeck' in document.documentElement.dataset)
      window.parent.postMessage(JSON.stringify({ method: by === 1 ? 'next' : 'prev' }), '*');
  }
  // A lesson bypasses the edit queue, because opening a step drops all input that waits there.
  if (!store.state().lesson) commands.afterRun(() => goToStop(store, by) || turnSlide());
  else if (!lessons.advance(by)) turnSlide();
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
 * @returns {Record<Shortcut, (key: string) => unknown>} the handler of each shortcut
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
    forward: () => turnPage(store, commands, lessons, 1),
    back: () => turnPage(store, commands, lessons, -1),
    skip: inTime(() => ({ type: 'seek', now: Infinity, ...nextStop(store, 1) })),
    blank: () => document.body.classList.toggle('blank'),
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
    const isRoot = el === document.documentElement;
    const free = isRoot || /auto|scroll/.test(getComputedStyle(el).overflowY);
    if (free && el.scrollHeight > el.clientHeight) return true;
  }
  return false;
}

/** Text fields, open lists and dialogs. `:is` lets a browser skip `:open` if it lacks that. */
const TAKES_ALL_KEYS = `input:not([type=range], [type=checkbox], [type=number]), textarea,
  [contenteditable=true], :is(select:open), dialog[open]`;

/**
 * Whether the page shows a lesson, is on a slide, or fills the screen.
 * @param {Store} store
 */
const isPresented = (store) =>
  store.state().lesson ||
  'inDeck' in document.documentElement.dataset ||
  document.fullscreenElement ||
  matchMedia('(display-mode: fullscreen)').matches;

/**
 * Whether the focused element, such as a text field, needs the key itself, so that it is no
 * shortcut. `composedPath` finds that element even inside a shadow root.
 * @param {KeyboardEvent} event
 * @param {Shortcut} shortcut what the key would do otherwise
 * @param {Store} store
 */
function isTaken(event, shortcut, store) {
  const { key } = event;
  const [target] = event.composedPath();
  if (event.altKey || event.defaultPrevented) return true;
  if (!(target instanceof Element)) return false;
  // Ctrl+Z must work even while the control that was just changed still has the focus.
  if (target.closest('#controls') && chordOf(event).startsWith('Ctrl+')) return false;
  if (target.closest(TAKES_ALL_KEYS)) return true;
  if (target.matches('input, select')) return !PRESENTING.includes(shortcut);
  if (key.startsWith('Page')) {
    // A focused diagram plays its run, and scrolls only at either end of it.
    const plays =
      target.matches('[role=application]') && nextStop(store, shortcut === 'forward' ? 1 : -1);
    return !plays && !target.matches('button') && !isPresented(store) && scrolls(target);
  }
  const pressed = key === ' ' && target.closest('button, a, summary');
  const moved = key.startsWith('Arrow') && target.closest('[role=tablist]');
  const closes = key === 'Escape' && document.querySelector(':popover-open');
  return Boolean(pressed || moved || closes);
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
    const key = chordOf(event);
    const shortcut = NAMES.find((name) => SHORTCUTS[name].includes(key));
    if (!shortcut || ('few' in dataset && NEED_ALL_CONTROLS.includes(shortcut))) return;
    if (isTaken(event, shortcut, store)) return;
    event.preventDefault();
    if (shortcut !== 'blank') document.body.classList.remove('blank');
    actionsOf(store, commands, lessons)[shortcut](key);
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
