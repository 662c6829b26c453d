// A view with many cells that show nodes, items and blocks. It is drawn again only when they
// change, and has one listener for all cells.

import { render } from 'lit';

/** @import { Store } from '../store/store.js' */
/** @import { State, Pick } from '../store/state.js' */

/** @param {EventTarget | null} target @param {string} name @returns {number | null} */
function idAt(target, name) {
  const part = target instanceof Element ? target.closest(`[data-${name}]`) : null;
  return part ? Number(part.getAttribute(`data-${name}`)) : null;
}

/** What a click there selects. A click on a selected button selects nothing.
 * @param {EventTarget | null} target @param {Pick | null} selection @returns {Pick | null} */
function pickOf(target, selection) {
  for (const kind of /** @type {const} */ (['node', 'item', 'block'])) {
    const id = idAt(target, kind);
    if (id === null) continue;
    const again = selection?.kind === kind && selection.id === id;
    return again && target instanceof Element && target.closest('button') ? null : { kind, id };
  }
  return null;
}

/**
 * Listens to clicks and the pointer on elements with data-node, data-item or data-block.
 * @param {HTMLElement} el @param {Store} store @returns {() => void} stop listening
 */
export function listenToCells(el, store) {
  const { dispatch } = store;
  const life = new AbortController();
  const { signal } = life;
  el.addEventListener(
    'click',
    ({ target }) => {
      if (['node', 'item', 'block'].every((kind) => idAt(target, kind) === null)) return;
      const peer = idAt(target, 'peer');
      const item = idAt(target, 'item');
      const cell = peer !== null && item !== null ? { node: peer, item } : null;
      if (cell || store.state().table.cell) dispatch({ type: 'table', change: { cell } });
      dispatch({ type: 'select', pick: pickOf(target, store.state().selection) });
    },
    { signal },
  );
  el.addEventListener(
    'pointerover',
    ({ target }) => {
      const peer = idAt(target, 'peer') ?? idAt(target, 'node');
      const block = idAt(target, 'block');
      dispatch({
        type: 'hover',
        pick:
          peer !== null
            ? { kind: 'node', id: peer }
            : block !== null
              ? { kind: 'block', id: block }
              : null,
      });
    },
    { signal },
  );
  el.addEventListener('pointerleave', () => dispatch({ type: 'hover', pick: null }), { signal });
  return () => life.abort();
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {(state: State, store: Store) => unknown} template
 * @param {(state: State, store: Store) => string} stamp a text for the present picture: if it
 * changes, the view is drawn again
 * @param {(keyof State)[]} reads parts of the state; if one changes, the view is drawn again, too
 * @returns {() => void} unmount
 */
export function renderCells(el, store, template, stamp, reads) {
  let drawn = '';
  function draw() {
    const state = store.state();
    drawn = stamp(state, store);
    render(template(state, store), el);
  }
  draw();
  const stopListening = listenToCells(el, store);
  const stop = store.subscribe((state, before) => {
    if (reads.some((key) => state[key] !== before[key]) || stamp(state, store) !== drawn) draw();
  });
  return () => {
    stop();
    stopListening();
    render(null, el);
  };
}
