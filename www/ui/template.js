// Draws a template, and draws it again when a part of the state that it reads has changed.

import { render } from 'lit';

/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */

/**
 * A browser that translates the page replaces each text node by a `font` element. Lit updates a
 * text by setting `data` of the node in its place, so this turns the element into a text again.
 */
export function allowTranslation() {
  Object.defineProperty(Object.getPrototypeOf(document.createElement('font')), 'data', {
    configurable: true,
    set(text) {
      this.replaceWith(String(text));
    },
  });
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {(state: State, store: Store) => unknown} template
 * @param {(keyof State)[]} reads
 * @param {(state: State) => void} [drawn] runs after every drawing
 * @returns {() => void} unmount
 */
export function renderOnChange(el, store, template, reads, drawn = () => {}) {
  function draw() {
    const state = store.state();
    // A translation can move words between the texts of a sentence. So all elements are created
    // again, unless one of them has the focus.
    const isUsed = el.contains(el.ownerDocument.activeElement);
    if (!isUsed && el.querySelector('font')) render(null, el);
    render(template(state, store), el);
    drawn(state);
  }
  draw();
  const stop = store.subscribe((state, before) => {
    if (reads.some((key) => state[key] !== before[key])) draw();
  });
  return () => {
    stop();
    render(null, el);
  };
}
