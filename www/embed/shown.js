// Plays the run while half of the frame is visible, if the parameter `autoplay` is on.

/** @import { Store } from '../store/store.js' */

/**
 * Starts when half of the frame is visible, pauses when it is not, and continues when it is again.
 * If the reader stopped the run, or if it is over, it does not start again.
 * @param {Store} store
 * @param {(seen: IntersectionObserverCallback) => Pick<IntersectionObserver, 'observe'>} watcher
 * calls `seen` whenever half of the element becomes visible or invisible
 * @param {Element} el as large as the frame
 */
export function playInView(store, watcher, el) {
  let isSeen = false;
  let goesOn = true;
  const play = () => {
    if (!isSeen || !goesOn || store.state().phase !== 'ready') return;
    goesOn = false;
    store.dispatch({ type: 'play', on: true });
  };
  store.subscribe(play);
  watcher((entries) => {
    isSeen = (entries.at(-1)?.intersectionRatio ?? 0) >= 0.5;
    if (isSeen) return play();
    goesOn ||= store.state().playing;
    store.dispatch({ type: 'play', on: false });
  }).observe(el);
}
