// The stage for screen readers: the canvas is a list box, and its camps are the options.

/** @import { Scene } from './scene.js' */

/**
 * @typedef {Object} Spoken
 * @property {(scene: Scene) => void} update
 */

/**
 * @param {HTMLCanvasElement} canvas
 * @param {string} prefix  of the options' ids, unique in the page
 * @returns {Spoken}
 */
export function spoken(canvas, prefix) {
  canvas.tabIndex = 0;
  canvas.setAttribute('role', 'listbox');
  /** @type {number | null} */
  let last = null;
  let label = '';
  return {
    update(scene) {
      if (label !== scene.words.stage) canvas.setAttribute('aria-label', scene.words.stage);
      label = scene.words.stage;
      const { n } = scene.trace.header;
      while (canvas.childElementCount > n) canvas.lastElementChild?.remove();
      while (canvas.childElementCount < n) canvas.append(option(canvas, prefix));
      const chosen = scene.selection?.kind === 'node' ? scene.selection.id : null;
      if (last !== null && last !== chosen) {
        canvas.children[last]?.setAttribute('aria-selected', 'false');
      }
      last = chosen;
      if (chosen === null || chosen >= n) {
        canvas.removeAttribute('aria-activedescendant');
        return;
      }
      const active = canvas.children[chosen];
      const text = sentence(scene, chosen);
      if (active.textContent !== text) active.textContent = text;
      active.setAttribute('aria-selected', 'true');
      canvas.setAttribute('aria-activedescendant', active.id);
    },
  };
}

/**
 * @param {HTMLCanvasElement} canvas
 * @param {string} prefix
 * @returns {HTMLElement}
 */
function option(canvas, prefix) {
  const id = canvas.childElementCount;
  const element = canvas.ownerDocument.createElement('div');
  element.id = `${prefix}-${id}`;
  element.setAttribute('role', 'option');
  element.setAttribute('aria-selected', 'false');
  element.textContent = String(id);
  return element;
}

/**
 * @param {Scene} scene
 * @param {number} id
 * @returns {string}  the camp in words
 */
export function sentence({ trace: { header }, index, t, hideTraitors, names, words }, id) {
  const name = (/** @type {number} */ value) =>
    words.values[header.values[value]] ?? header.values[value];
  const [decision, held] = [index.decision(t, id), index.valueHeld(t, id)];
  const { count } = index.waiting(t, id);
  const heard = index
    .heard(t, id)
    .map((times, value) => `${times} × ${name(value)}`)
    .reverse();
  return words.spoken([
    words.camp(id, names[id]),
    ...(id === header.commander ? [words.commander] : []),
    ...(!hideTraitors && index.interventions.traitor(t, id) ? [words.traitor] : []),
    ...(index.ledger?.shop === id ? [words.shop] : []),
    ...(index.interventions.crashed(t, id) ? [words.crashed] : []),
    decision !== null
      ? words.decided(name(decision))
      : held === null
        ? words.holdsNothing
        : words.holds(name(held)),
    ...(id === header.commander ? [] : heard),
    ...(count > 0 ? [words.waits(count)] : []),
  ]);
}
