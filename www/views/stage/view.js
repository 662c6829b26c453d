// Shows the stage on a canvas, which is repainted whenever the state, the size or the theme
// changes. For keyboards and screen readers, the stage is a list box whose options are the nodes.

import { range } from 'd3-array';
import { html, nothing, render } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { t, tFor } from '../../i18n/index.js';
import { defineView, paintCanvas, measurePictureArea, switchView } from '../../ui/view.js';
import { describeNode, drawFrame, buildFrame, layOut, createLayoutCache } from './frame.js';
import { drawLegend, LEGEND_HEIGHT, stageLegend, withLegend } from './legend.js';
import { chooseOnStage, trackGestures, trackHint, trackTargetButtons } from './pointer.js';
import { buildScene, fromLayers, sceneInputs, withoutAnswers } from './scene.js';
import { allowedGestures, drawHint, targetsOf } from './targets.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Frame, Scene } from './scene.js' */

/** With more nodes than this, the list box contains only the selected option. */
const LIST_BOX_OPTIONS_MAX = 256;

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView((host, { commands }) => {
  const { el, store, query } = host;
  const cachedLayout = createLayoutCache();
  // The footer is rendered right after the canvas, so that Tab moves from the nodes to their
  // actions.
  const footer = query('.stage-foot');
  /**
   * The frame that is currently on the canvas.
   * @type {Frame | null}
   */
  let frame = null;

  /** The width and texts of the legend as last painted, to skip needless repaints. */
  let legendKey = '';

  /**
   * @param {boolean} isForced repaint even if the entries are unchanged, because the theme may have
   *   changed
   */
  function paintLegend(isForced) {
    const entries = frame ? stageLegend(frame) : [];
    const canvas = /** @type {HTMLCanvasElement} */ (query('.legend'));
    const size = measurePictureArea(canvas);
    const key = [size.width, ...entries.map(({ text }) => text)].join('\n');
    if (key === legendKey && !isForced) return;
    legendKey = key;
    paintCanvas(canvas, { size, draw: (pen) => drawLegend(pen, entries, size) });
  }

  function currentFrame() {
    const scene = currentScene(store);
    if (!scene) return null;
    const gestures = allowedGestures(store.state(), !('few' in document.documentElement.dataset));
    const size = measurePictureArea(query('.stage-canvas'));
    return buildFrame({ ...scene, gestures }, cachedLayout(scene, size));
  }
  const stage = { store, editRun: commands.editRun, currentFrame };
  trackGestures(host, stage);
  trackTargetButtons(host, stage);
  const hintedName = trackHint(host, () => frame);

  function repaint() {
    const canvas = /** @type {HTMLCanvasElement} */ (query('.stage-canvas'));
    frame = currentFrame();
    const targets = frame ? targetsOf(frame).filter(({ edit }) => edit) : [];
    const hinted = targets.find(({ name }) => name === hintedName());
    if (frame) paintCanvas(canvas, frameToPicture(frame, hinted));
    else canvas.width = 0;
    canvas.classList.toggle('over-target', hinted !== undefined);
    render(frame && fromLayers(frame, 'describe'), query('.stage-description'));
    // Expose what was drawn, so that browser tests and benchmarks can compare it with the trace.
    Object.assign(el, { drawn: frame?.inFlight ?? [], nodes: frame?.layout.nodes ?? [], targets });
  }

  const columns = () => frame?.layout.columns ?? 1;

  return {
    responsive: true,
    reads: [...sceneInputs(store), 'comparison'],
    render: () =>
      html`${listBox(store, columns)}<div class="stage-description unseen"></div>${footer}`,
    // Skip the first call: a responsive view is rendered again once its size is known.
    updated(state, previous) {
      if (!previous) return;
      repaint();
      paintLegend(state.now === previous.now);
    },
  };
});

/** @param {Pick<Store, 'run' | 'state'>} store */
function currentScene(store) {
  const run = store.run();
  const state = store.state();
  const scene = run && buildScene(run, state);
  return scene && state.rules.hidesAnswers ? withoutAnswers(scene) : scene;
}

/**
 * @param {Store} store
 * @param {() => number} columns the number of columns in which the nodes are arranged
 */
function listBox(store, columns) {
  const scene = currentScene(store);
  const n = scene?.trace.header.n ?? 0;
  const { selection } = store.state();
  const activeNode = selection?.kind === 'node' && selection.id < n ? selection.id : null;
  const description = scene && activeNode !== null && describeNode(scene, activeNode);
  /** @param {KeyboardEvent} event */
  const onKey = (event) => {
    if (store.state().picked && ['Enter', ' '].includes(event.key)) {
      event.preventDefault();
      return chooseOnStage(store, store.state().selection);
    }
    const next = selectionAfter(event.key, n, store.state().selection, columns());
    if (next === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    store.dispatch({ type: 'select', target: next, isOnStage: true });
  };
  /** @param {number} id */
  const option = (id) => html`<div id="stage-node-${id}" role="option" aria-setsize=${n}
    aria-posinset=${id + 1} aria-selected=${id === activeNode}>${id === activeNode ? description : id}</div>`;
  const options = () => (n > LIST_BOX_OPTIONS_MAX ? [activeNode ?? 0] : range(n)).map(option);
  return html`<canvas class="stage-canvas" role="listbox" tabindex="0"
    aria-label=${scene ? tFor(scene.trace.header, 'stage-label.keys') : t('stage-label')}
    aria-activedescendant=${activeNode === null ? nothing : `stage-node-${activeNode}`}
    @keydown=${onKey}>
    ${guard([n, activeNode, description], options)}
  </canvas>`;
}

/**
 * The selection after a key press on the stage: arrow keys move between nodes, and Escape
 * deselects.
 * @param {string} key
 * @param {number} n
 * @param {State['selection']} selection
 * @param {number} [columns] how many nodes the up and down keys skip
 * @returns {State['selection'] | undefined} undefined if the key does nothing
 */
export function selectionAfter(key, n, selection, columns = 1) {
  if (key === 'Escape') return selection === null ? undefined : null;
  const step = { ArrowRight: 1, ArrowDown: columns, ArrowLeft: -1, ArrowUp: -columns }[key];
  if (step === undefined || n === 0) return undefined;
  if (selection?.kind !== 'node') return { kind: 'node', id: step > 0 ? 0 : n - 1 };
  return { kind: 'node', id: (selection.id + step + n) % n };
}

/**
 * @param {Frame} frame
 * @param {import('./targets.js').StageTarget} [hinted] the target under the mouse
 * @returns {Picture}
 */
const frameToPicture = (frame, hinted) => ({
  size: frame.layout.size,
  draw(pen) {
    drawFrame(pen, frame);
    if (hinted) drawHint(pen, frame, hinted);
  },
});

/**
 * The stage with its legend, as a printable figure.
 * @param {Scene} scene
 * @param {Size} size
 * @returns {Picture}
 */
export function stageFigure(scene, size) {
  const height = size.height - LEGEND_HEIGHT;
  const frame = buildFrame(scene, layOut(scene, { ...size, height }));
  return withLegend(frameToPicture(frame), stageLegend(frame));
}

/**
 * The toolbar next to the legend, supplied by the algorithm's UI.
 * @type {import('../../store/algorithm-ui.js').View}
 */
export const toolbar = switchView(({ rules, ui }) =>
  rules.parts.includes('tools') && rules.view !== 'spacetime' ? ui?.views?.toolbar : null,
);
