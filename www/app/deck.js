// Connects a frame to the reveal.js deck around it. Any such deck announces when the frame's slide
// starts and stops. Our own decks (build/deck.html) send further messages, for their keys, for
// printing and for the speaker view.

import { sleep } from '../platform/browser.js';
import { isLoading, runShortcut } from './keyboard.js';

/** @import { Lessons } from './lessons.js' */
/** @import { LessonPosition } from '../lessons/clicker.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Store } from '../store/store.js' */

/**
 * @typedef {object} Position how far the presenter has got on a slide
 * @property {'bivouac:position'} type
 * @property {number} now
 * @property {number | null} entry
 * @property {LessonPosition | undefined} lesson
 */

/**
 * The messages by which a deck passes on the keys that were pressed outside the frame.
 * @type {Map<unknown, import('./keyboard.js').Shortcut>}
 */
const SHORTCUT_BY_MESSAGE = new Map([
  ['PageDown', 'forward'],
  ['PageUp', 'back'],
  ['ArrowRight', 'next'],
  ['ArrowLeft', 'previous'],
]);

/** How often a frame that is to be printed checks whether its picture is complete. */
const PRINT_POLL_MS = 200;

/**
 * Prepares a slide for printing: goes to the end of the run, and in a lesson to the answer of the
 * step. Tells the deck once the picture is complete.
 * @param {Store} store
 * @param {Lessons} lessons
 */
async function drawForPrint(store, lessons) {
  for (;;) {
    await sleep(PRINT_POLL_MS);
    if (isLoading(store.state()) || !document.querySelector('[data-fonts]')) continue;
    // Without a run, the frame prints the reason.
    if (!store.run()) break;
    // The document is asked, because it can be behind the store.
    const hasRun = document.querySelector('[data-digest]');
    if (!hasRun || document.querySelector('[data-sweep=running]')) continue;
    const { lesson, now, ticks } = store.state();
    const phase = lesson?.phase ?? 'done';
    if (phase === 'asking' || phase === 'trying') lessons.advance(1);
    else if (now < ticks) store.dispatch({ type: 'seek', now: Infinity });
    else if (phase === 'done') break;
  }
  requestAnimationFrame(() => window.parent.postMessage('slide:drawn', '*'));
}

/**
 * Returns a function that sends the position to the deck. After its first call, every change of the
 * position is sent too.
 * @param {Store} store
 * @param {Lessons} lessons
 */
function createReporter(store, lessons) {
  let isWanted = false;
  function report() {
    isWanted = true;
    const { now, entry } = store.state();
    /** @type {Position} */
    const position = { type: 'bivouac:position', now, entry, lesson: lessons.position() };
    window.parent.postMessage(position, '*');
  }
  store.subscribe(({ now, entry, lesson }, before) => {
    if (isWanted && (now !== before.now || entry !== before.entry || lesson !== before.lesson))
      report();
  });
  return report;
}

/**
 * Returns a function that moves the speaker's copy of a frame to the position of the original.
 * @param {Store} store
 * @param {Lessons} lessons
 */
function createFollower(store, lessons) {
  /** @type {Position} */
  let latest;
  let isCatchingUp = false;
  return async (/** @type {Position} */ position) => {
    latest = position;
    if (isCatchingUp) return;
    isCatchingUp = true;
    if (position.lesson) await lessons.follow(position.lesson);
    isCatchingUp = false;
    const { now, entry } = latest;
    if (store.state().phase === 'ready')
      store.dispatch({ type: 'seek', now, entry: entry ?? undefined });
  };
}

/**
 * Listens to the deck around the frame. Once a deck has announced the slide, `data-in-deck` on the
 * root element is `shown` or `stopped`. In the speaker view it is `copy`, which never changes,
 * because a copy must neither play by itself nor take the keys.
 * @param {Store} store
 * @param {Commands} commands
 * @param {Lessons} lessons
 * @param {boolean} waitsForClicker true to wait for Page Down instead of playing when the slide
 *   starts
 */
export function connectToSlideDeck(store, commands, lessons, waitsForClicker) {
  const { dataset } = document.documentElement;
  const report = createReporter(store, lessons);
  const follow = createFollower(store, lessons);
  /**
   * True if the slide has started while the run was still being computed, so playback must begin
   * once the run is ready.
   */
  let isPlayPending = false;
  store.subscribe(({ phase, playing }) => {
    // An answer can be ready, and start its run, after the slide was left.
    if (playing && dataset.inDeck && dataset.inDeck !== 'shown')
      store.dispatch({ type: 'play', on: false });
    if (!isPlayPending || phase !== 'ready') return;
    isPlayPending = false;
    store.dispatch({ type: 'play', on: true });
  });

  const reportReady = () => dataset.inDeck && window.parent.postMessage('slide:ready', '*');
  new MutationObserver(reportReady).observe(document, {
    subtree: true,
    attributeFilter: ['data-sweep'],
  });
  store.subscribe((state, before) => {
    if (isLoading(before) && !isLoading(state)) reportReady();
  });

  /** @param {'shown' | 'stopped' | 'copy'} status */
  function setStatus(status) {
    if (dataset.inDeck === 'copy') return;
    dataset.inDeck = status;
    if (!isLoading(store.state())) reportReady();
    const isShown = status === 'shown';
    isPlayPending = isShown && !waitsForClicker && store.state().phase !== 'ready';
    if (isShown && waitsForClicker) window.focus();
    else store.dispatch({ type: 'play', on: isShown });
  }

  window.addEventListener('message', ({ source, data }) => {
    if (source !== window.parent) return;
    const shortcut = SHORTCUT_BY_MESSAGE.get(data);
    if (shortcut) runShortcut(store, commands, lessons, shortcut);
    else if (data === 'slide:start') setStatus('shown');
    else if (data === 'slide:stop') setStatus('stopped');
    else if (data === 'slide:copy') setStatus('copy');
    else if (data === 'slide:print') drawForPrint(store, lessons);
    else if (data === 'slide:report') report();
    else if (data?.type === 'bivouac:position') follow(data);
  });
}
