// A frame on a slide. It plays when its slide is shown, or waits for a key. The keys of a clicker
// that it does not use go back to the slides, which reveal.js lets a frame turn.

/** @import { Presentation } from '../pkg/messages.js' */
/** @import { Store } from '../store/store.js' */

/** @type {Record<string, 1 | -1>} */
const KEYS = { PageDown: 1, PageUp: -1 };

/** Plays a run that waits, and ends one that plays.
 * @param {Store} store @returns {boolean} false if it has been shown to its end */
function moveOn(store) {
  const { phase, t, ticks, playing } = store.state();
  if (phase !== 'ready' || t >= ticks) return false;
  store.dispatch(playing ? { type: 'seek', t: ticks } : { type: 'play', on: true });
  return true;
}

/**
 * @param {Store} store @param {Window} scope the frame's own @param {Presentation} look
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
    if (isShown && by === 1 && !store.state().lesson && moveOn(store)) return;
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
