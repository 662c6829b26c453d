// When a frame plays by itself: while it is visible, in a loop, or on a slide.

/** @import { Store } from '../store/store.js' */
/** @import { Presentation } from '../pkg/messages.js' */

/**
 * Starts when half of the frame is visible, pauses when it is not, and continues when it is again.
 * If the reader stopped the run, or if it is over, it does not start again.
 * @param {Store} store
 * @param {(seen: IntersectionObserverCallback) => Pick<IntersectionObserver, 'observe'>} watcher
 * calls `seen` whenever half of the element becomes visible or invisible
 * @param {Element} el as large as the frame
 */
export function playInView(store, watcher, el) {
  let isVisible = false;
  let shouldResume = true;
  const play = () => {
    if (!isVisible || !shouldResume || store.state().phase !== 'ready') return;
    shouldResume = false;
    store.dispatch({ type: 'play', on: true });
  };
  store.subscribe(play);
  watcher((entries) => {
    isVisible = (entries.at(-1)?.intersectionRatio ?? 0) >= 0.5;
    if (isVisible) return play();
    shouldResume ||= store.state().playing;
    store.dispatch({ type: 'play', on: false });
  }).observe(el);
}

/**
 * Repeats a part of a run while it plays.
 * @param {Store} store
 * @param {number} from @param {number} to
 * @returns {() => void} stop
 */
export function loopSection(store, from, to) {
  return store.subscribe((state, before) => {
    const end = Math.min(to, state.ticks);
    const ran = before.playing && state.scenario === before.scenario && state.phase === 'ready';
    const over = state.t >= end && before.t < end;
    // At the end of the run the page stops by itself. If it stopped before that, the reader moved
    // the playhead.
    if (!ran || !over || (!state.playing && state.t < state.ticks)) return;
    store.dispatch({ type: 'seek', t: Math.min(from, end) });
    store.dispatch({ type: 'play', on: true });
  });
}

// A frame on a slide. It plays when its slide is shown, or waits for a key. The keys of a clicker
// that it does not use go back to the slides, which reveal.js lets a frame turn.

/** @type {Record<string, 1 | -1>} */
const KEYS = { PageDown: 1, PageUp: -1 };

/** Plays a run that waits, and ends one that plays.
 * @param {Store} store @returns {boolean} false if it has been shown to its end */
function advance(store) {
  const { phase, t, ticks, playing } = store.state();
  if (phase !== 'ready' || t >= ticks) return false;
  store.dispatch(playing ? { type: 'seek', t: ticks } : { type: 'play', on: true });
  return true;
}

/**
 * @param {Store} store @param {Window} scope the frame's own @param {Presentation} options
 * @returns {(shown: boolean) => void} to call when the slide with this frame begins or ends
 */
export function followSlide(store, scope, { slide }) {
  let isInDeck = false;
  let isShown = false;
  /** Whether the run should play when it is ready. */
  let isDue = false;
  store.subscribe(({ phase }) => {
    if (!isDue || phase !== 'ready') return;
    isDue = false;
    store.dispatch({ type: 'play', on: true });
  });
  // The listener of a lesson was called before this one.
  scope.addEventListener('keydown', (event) => {
    const by = KEYS[event.key];
    if (!by || !isInDeck || event.defaultPrevented) return;
    event.preventDefault();
    if (isShown && by === 1 && !store.state().lesson && advance(store)) return;
    scope.parent.postMessage(JSON.stringify({ method: by === 1 ? 'next' : 'prev' }), '*');
  });
  return (shown) => {
    [isInDeck, isShown] = [true, shown];
    scope.document.documentElement.dataset.inDeck = '';
    isDue = shown && slide !== 'hold' && store.state().phase !== 'ready';
    if (shown && slide === 'hold') scope.focus();
    else store.dispatch({ type: 'play', on: shown });
  };
}
