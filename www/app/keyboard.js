// Defines the keyboard shortcuts in one table, which both the event handler and the help dialog
// use.

import { html } from 'lit';
import { SPEEDS } from '../store/state.js';
import { firstView, TABS } from '../views/index.js';
import { nextStop, stepAction, stopAction } from '../views/story/step.js';
import { t } from '../i18n/index.js';

/** @import { Action, State } from '../store/state.js' */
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
const SHORTCUT_NAMES = /** @type {Shortcut[]} */ (Object.keys(SHORTCUTS));
/**
 * The shortcuts that are disabled when the URL parameter `controls` hides parts of an embedded
 * page, because the tabs and buttons that they stand for are hidden.
 */
const FULL_CONTROLS_SHORTCUTS = ['tab', 'undo', 'redo', 'settings', 'share', 'help'];
/** The shortcuts of a presenter, which work even while a control has the focus. */
const PRESENTER_SHORTCUTS = ['forward', 'back', 'skip', 'blank', 'fullscreen'];

/** The shortcuts whose keys belong to the deck when the page is on a slide. */
const DECK_SHORTCUTS = ['blank', 'fullscreen', 'share'];
/**
 * What the arrow keys do on a slide, unless Shift is held.
 * @type {Record<string, Shortcut>}
 */
const SLIDE_ARROWS = { ArrowRight: 'forward', ArrowLeft: 'back' };

/** Whether a reveal.js deck has announced itself (see deck.js). */
const isInDeck = () => 'inDeck' in document.documentElement.dataset;

/**
 * Whether the page is still working on what it should show: a run, a step, or the reason why it
 * has neither.
 * @param {State} state
 */
export const isLoading = ({ phase, lesson }) =>
  !lesson?.problems.length &&
  (phase === 'starting' || phase === 'running' || lesson?.phase === 'checking');

/**
 * Calls a method of the deck.
 * @param {string} method
 * @param {unknown[]} args
 */
const callDeck = (method, ...args) =>
  window.parent.postMessage(JSON.stringify({ method, args }), '*');

/**
 * Moves the playhead to the next or previous stop, which is a Story entry or the end of a round.
 * @param {Store} store
 * @param {1 | -1} direction
 * @returns {boolean} false at either end of the run
 */
export function goToStop(store, direction) {
  const stop = nextStop(store, direction);
  if (!stop) return false;
  store.dispatch(stopAction(store.state(), stop));
  return true;
}

/**
 * Handles Page Down and Page Up, the keys of a presenter's clicker. They step through the lesson or
 * the run. At either end, they change the slide if Bivouac is embedded in a reveal.js deck.
 * @param {Store} store
 * @param {Commands} commands
 * @param {Lessons} lessons
 * @param {1 | -1} direction
 */
function handleClickerKey(store, commands, lessons, direction) {
  function turnSlide() {
    if (!isInDeck()) return;
    // A hidden frame would keep the focus, and swallow the next keys.
    window.parent.focus();
    callDeck(direction === 1 ? 'next' : 'prev');
  }
  const isChart =
    document.documentElement.dataset.view === 'many-runs' && !store.state().rules.isLesson;
  const isComputing = isChart && !document.querySelector('[data-sweep]:not([data-sweep=running])');
  // A key that waited for the run would reveal or skip what the audience has not seen yet.
  if (isInDeck() && (isLoading(store.state()) || isComputing))
    return direction === 1 ? window.parent.postMessage('slide:loading', '*') : turnSlide();
  // A chart of many runs has no playhead.
  if (isChart) return turnSlide();
  // A lesson bypasses the edit queue, because opening a step drops all input that waits there.
  if (!store.state().lesson) commands.afterRun(() => goToStop(store, direction) || turnSlide());
  else if (!lessons.advance(direction)) turnSlide();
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
function shortcutHandlers(store, commands, lessons) {
  const { dispatch } = store;
  const state = store.state();
  const changeSpeed = (/** @type {number} */ direction) =>
    dispatch({
      type: 'speed',
      speed: SPEEDS[SPEEDS.indexOf(state.speed) + direction] ?? state.speed,
    });
  /**
   * Makes a handler that moves the playhead once all queued edits have produced their run.
   * @param {() => Action} createAction
   */
  const queuedDispatch = (createAction) => () => commands.afterRun(() => dispatch(createAction()));
  /** @param {'settings' | 'share' | 'help'} dialog */
  const dialogOpener = (dialog) => () => dispatch({ type: 'dialog', dialog });
  return {
    play: queuedDispatch(() => ({ type: 'play', on: !store.state().playing })),
    next: queuedDispatch(() => stepAction(store, 1)),
    previous: queuedDispatch(() => stepAction(store, -1)),
    forward: () => handleClickerKey(store, commands, lessons, 1),
    back: () => handleClickerKey(store, commands, lessons, -1),
    skip: queuedDispatch(() => ({ type: 'seek', now: Infinity, ...nextStop(store, 1) })),
    blank: () => document.body.classList.toggle('blank'),
    fullscreen: toggleFullscreen,
    start: queuedDispatch(() => ({ type: 'seek', now: 0 })),
    end: queuedDispatch(() => ({ type: 'seek', now: Infinity })),
    slower: () => changeSpeed(-1),
    faster: () => changeSpeed(1),
    tab: (key) => dispatch({ type: 'view', view: firstView(state, TABS[Number(key) - 1]) }),
    undo: commands.undo,
    redo: commands.redo,
    settings: dialogOpener('settings'),
    share: dialogOpener('share'),
    help: dialogOpener('help'),
    escape: () => dispatch({ type: 'select', target: null }),
  };
}

/**
 * Does what a shortcut stands for.
 * @param {Store} store
 * @param {Commands} commands
 * @param {Lessons} lessons
 * @param {Shortcut} shortcut
 * @param {string} [key] which of the shortcut's keys was pressed
 */
export const runShortcut = (store, commands, lessons, shortcut, key = SHORTCUTS[shortcut][0]) =>
  shortcutHandlers(store, commands, lessons)[shortcut](key);

/**
 * Whether the element or one of its ancestors is scrollable, and so needs Page Down itself.
 * @param {Element} target
 */
function isScrollable(target) {
  for (let el = /** @type {Element | null} */ (target); el; el = el.parentElement) {
    const isRoot = el === document.documentElement;
    const allowsScrolling = isRoot || /auto|scroll/.test(getComputedStyle(el).overflowY);
    if (allowsScrolling && el.scrollHeight > el.clientHeight) return true;
  }
  return false;
}

/** Text fields, open lists and dialogs. `:is` lets a browser skip `:open` if it lacks that. */
const KEY_CONSUMER_SELECTOR = `input:not([type=range], [type=checkbox], [type=radio], [role=spinbutton]),
  textarea, [contenteditable=true], :is(select:open), dialog[open]`;
/** The other elements that keep ← and → even on a slide. */
const ARROW_CONSUMER_SELECTOR = '[role=spinbutton], [type=range], [role=slider], [role=tablist]';

/** Whether the page is on a slide, or fills the screen. */
const isPresenting = () =>
  ['inDeck', 'slide'].some((key) => key in document.documentElement.dataset) ||
  document.fullscreenElement !== null ||
  matchMedia('(display-mode: fullscreen)').matches;

/**
 * Whether a shortcut would surprise a user who is not presenting. A student may type B as a value,
 * and presses Page Down to scroll a lesson, not to have its answer revealed.
 * @param {Shortcut} shortcut
 * @param {Store} store
 */
const isForPresentersOnly = (shortcut, store) =>
  shortcut === 'blank' || (store.state().lesson !== null && ['forward', 'back'].includes(shortcut));

/** These shortcuts work even while a lesson waits for a typed answer. */
const ANSWER_TIME_SHORTCUTS = ['play', 'fullscreen', 'share', 'help'];

/**
 * Returns the lesson's answer field if the user begins to type an answer outside it. The field does
 * not take the focus by itself, because a screen reader would skip the step's text, and a phone's
 * keyboard would cover the picture.
 * @param {KeyboardEvent} event
 * @param {Shortcut | undefined} shortcut
 * @returns {HTMLElement | null}
 */
function fieldToTypeInto(event, shortcut) {
  const isCharacter = keyChord(event).length === 1 && !event.altKey;
  const hasOtherUse =
    ANSWER_TIME_SHORTCUTS.includes(shortcut ?? '') ||
    document.activeElement?.closest('input, select, textarea, dialog, [popover]');
  if (!isCharacter || hasOtherUse || isPresenting()) return null;
  return document.querySelector('#lesson input.field');
}

/**
 * Whether the focused element, such as a text field, handles the key itself, so that the key must
 * not trigger a shortcut. `composedPath` finds that element even inside a shadow root.
 * @param {KeyboardEvent} event
 * @param {Shortcut} shortcut what the key would do otherwise
 * @param {Store} store
 */
function isHandledByFocusedElement(event, shortcut, store) {
  const { key } = event;
  const [target] = event.composedPath();
  if (event.altKey || event.defaultPrevented) return true;
  if (!(target instanceof Element)) return false;
  // Ctrl+Z must work even while the control that was just changed still has the focus.
  if (target.closest('#controls') && keyChord(event).startsWith('Ctrl+')) return false;
  if (target.closest(KEY_CONSUMER_SELECTOR)) return true;
  if (target.matches('input, select')) return !PRESENTER_SHORTCUTS.includes(shortcut);
  if (key.startsWith('Page')) {
    // A focused diagram plays its run, and scrolls only at either end of it.
    const playsRun =
      target.matches('[role=application]') && nextStop(store, shortcut === 'forward' ? 1 : -1);
    return !playsRun && !target.matches('button') && !isPresenting() && isScrollable(target);
  }
  const pressesButton = key === ' ' && target.closest('button, a, summary');
  const movesTab = key.startsWith('Arrow') && target.closest('[role=tablist]');
  const closesPopover = key === 'Escape' && document.querySelector(':popover-open');
  return Boolean(pressesButton || movesTab || closesPopover);
}

/**
 * The pressed key, with letters in lower case even under Caps Lock. On a non-Latin keyboard layout,
 * this is the Latin letter at the key's position.
 * @param {KeyboardEvent} event
 */
function normalizedKey({ key, code }) {
  if (key.length !== 1) return key;
  const isNonLatin = key > '~' && /^Key[A-Z]$/.test(code);
  return (isNonLatin ? code.slice(3) : key).toLowerCase();
}

/**
 * The name of a key press with its modifiers, such as "Ctrl+z". The Command key counts as Ctrl.
 * @param {KeyboardEvent} event
 * @returns {string}
 */
export function keyChord(event) {
  const { ctrlKey, metaKey, shiftKey } = event;
  const modifiers = ctrlKey || metaKey ? `Ctrl+${shiftKey ? 'Shift+' : ''}` : '';
  return modifiers + normalizedKey(event);
}

/**
 * Whether the deck should get a key that was pressed in the frame on its current slide.
 * @param {KeyboardEvent} event
 * @param {Store} store
 */
function isForDeck(event, store) {
  const shortcut = shortcutOf(event);
  if (event.shiftKey) return false;
  if (shortcut === 'escape')
    return !store.state().selection && !document.querySelector(':popover-open');
  return shortcut ? DECK_SHORTCUTS.includes(shortcut) : /^[a-z.]$/i.test(event.key);
}

/**
 * Shares the keys between a frame and its deck. It sees each key before the focused element does,
 * because a click on the stage or on a diagram must not take the arrow keys from the presenter.
 * @param {KeyboardEvent} event
 * @param {Store} store
 * @param {(shortcut: Shortcut) => void} run
 */
function handleKeyOnSlide(event, store, run) {
  const [target] = event.composedPath();
  if (event.ctrlKey || event.metaKey || event.altKey || !(target instanceof Element)) return;
  if (target.closest(KEY_CONSUMER_SELECTOR)) return;
  const isStopped = ['stopped', 'copy'].includes(document.documentElement.dataset.inDeck ?? '');
  const arrow = event.shiftKey ? shortcutOf(event) : SLIDE_ARROWS[event.key];
  if (isStopped || isForDeck(event, store)) {
    // reveal.js identifies keys by `keyCode`.
    callDeck('triggerKey', event.keyCode);
    if (event.key.length === 1) event.preventDefault();
  } else if (arrow && event.key in SLIDE_ARROWS && !target.closest(ARROW_CONSUMER_SELECTOR)) {
    run(arrow);
    event.preventDefault();
  } else return;
  event.stopPropagation();
}

/** @param {KeyboardEvent} event */
const shortcutOf = (event) =>
  SHORTCUT_NAMES.find((name) => SHORTCUTS[name].includes(keyChord(event)));

/**
 * Installs the global handler for keyboard shortcuts.
 * @param {Store} store
 * @param {Commands} commands
 * @param {Lessons} lessons
 */
export function installShortcuts(store, commands, lessons) {
  // Outside full screen, B could not bring the page back.
  document.addEventListener('fullscreenchange', () => document.body.classList.remove('blank'));
  const run = runShortcut.bind(null, store, commands, lessons);
  document.addEventListener(
    'keydown',
    (event) => isInDeck() && handleKeyOnSlide(event, store, run),
    { capture: true },
  );
  document.addEventListener('keydown', (event) => {
    const { dataset } = document.documentElement;
    const shortcut = shortcutOf(event);
    const field = fieldToTypeInto(event, shortcut);
    if (field) return field.focus();
    if (!shortcut || ('few' in dataset && FULL_CONTROLS_SHORTCUTS.includes(shortcut))) return;
    if (isForPresentersOnly(shortcut, store) && !isPresenting()) return;
    if (isHandledByFocusedElement(event, shortcut, store)) return;
    event.preventDefault();
    if (shortcut !== 'blank') document.body.classList.remove('blank');
    run(shortcut, keyChord(event));
  });
}

/**
 * Translates a key combination into the labels on the user's keyboard.
 * @param {string} chord
 * @returns {string}
 */
const chordLabel = (chord) =>
  chord
    .replace(' ', 'Space')
    .replace(/\w+/g, (key) => (key.length > 1 ? t(`keyboard-key.${key}`) : key.toUpperCase()));

/** Renders the list of keyboard shortcuts for the help dialog. */
export function shortcutHelp() {
  const rows = SHORTCUT_NAMES.map(
    (
      name,
    ) => html`<div><dt>${SHORTCUTS[name].map((key) => html`<kbd>${chordLabel(key)}</kbd>`)}</dt>
      <dd>${t(`keyboard-action.${name}`)}</dd></div>`,
  );
  return html`<dl class="keys">${rows}</dl>`;
}
