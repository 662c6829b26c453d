// Drag gestures on the stage of a vote among neighbours, and the toolbar that explains them. In a
// large vote, drawn as one square per node, dragging paints initial values. In a small network, it
// adds or removes an edge. Each drag produces a new scenario, so it can be undone and shared.

import { html, nothing } from 'lit';
import { distanceTo } from '../../draw/arrow.js';
import { distanceBetween } from '../../draw/points.js';
import { t } from '../../i18n/index.js';
import { setInputs } from '../../store/fault-schedule.js';
import { invitesActions } from '../../store/lesson-state.js';
import { valueNames } from '../../trace/votes.js';
import { defineView, pointIn, roomOf } from '../../ui/view.js';
import { nearest } from '../../views/stage/frame.js';
import { sceneOf } from '../../views/stage/scene.js';
import { toggleEdges, valueChoice } from './actions.js';
import { field } from './field/renderer.js';
import { hasRoundTable, isField } from './stage-choice.js';
import { neighbours } from './stage/renderer.js';

/** @import { Point, Size } from '../../draw/pen.js' */
/** @import { EditedRun, RunMoment } from '../../store/fault-schedule.js' */
/** @import { StageOptions, State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Scene } from '../../views/stage/scene.js' */

/**
 * @typedef {object} Drag
 * @property {(to: Point) => StageOptions} move called when the pointer moves; returns the stage
 *   options that draw the unfinished stroke or edge
 * @property {() => ((moment: RunMoment) => EditedRun | null) | null} edit the edit to apply when
 *   the drag ends, if any
 */

/** A pointer that moves less than this, in px, counts as a click rather than a drag. */
const DRAG_MIN = 5;
/**
 * The radius of the brush that paints values onto nodes, as a fraction of the width of the square
 * area in which the nodes are drawn.
 */
const BRUSH_RADIUS = 0.04;
/** How close to a node a dragged edge must start or end, in px. */
const REACH = 10;

/**
 * The nodes under a brush that moves in a straight line.
 * @param {ReturnType<typeof field.layOut>} layout
 * @param {Point} from
 * @param {Point} to
 */
export function nodesUnder({ nodes, r, square }, from, to) {
  const radius = Math.max(r, BRUSH_RADIUS * square.width);
  return [...nodes.keys()].filter((id) => distanceTo({ from, to }, nodes[id]) <= radius);
}

/**
 * Starts a drag that paints over the displayed values. The result becomes the initial state of a
 * new run.
 * @param {Scene} scene
 * @param {Size} size
 * @param {Point} start
 * @param {string} value
 * @returns {Drag}
 */
function paint(scene, size, start, value) {
  const layout = field.layOut(scene, size);
  const painted = new Set(/** @type {number[]} */ ([]));
  let last = start;
  return {
    move(to) {
      for (const node of nodesUnder(layout, last, to)) painted.add(node);
      last = to;
      return { stroke: { nodes: [...painted], value } };
    },
    edit: () =>
      painted.size === 0
        ? null
        : ({ run, scenario, now }) => setInputs(run, scenario, [...painted], value, now),
  };
}

/**
 * Starts a drag that adds or removes an edge between two nodes.
 * @param {Scene} scene
 * @param {Size} size
 * @param {Point} start
 * @returns {Drag | null} null if the drag does not start on a node
 */
function connect(scene, size, start) {
  const { nodes, r } = neighbours.layOut(scene, size);
  /** @param {Point} point */
  function nodeAt(point) {
    return nearest(nodes.keys(), (id) => distanceBetween(nodes[id], point) / (r + REACH));
  }
  const from = nodeAt(start);
  if (from === null) return null;
  let to = from;
  return {
    move(point) {
      to = nodeAt(point) ?? from;
      return { edge: [nodes[from], to === from ? point : nodes[to]] };
    },
    edit: () => (to === from ? null : (moment) => toggleEdges(moment, [from, to])),
  };
}

/**
 * The current drag tool: `brush`, `edges`, or null if dragging is disabled.
 * @param {State} state
 * @param {Run | null} run
 */
function toolOf(state, run) {
  if (!run || state.comparison || (state.lesson && !invitesActions(state))) return null;
  if (isField(run)) return 'brush';
  const isNetwork = run.trace.header.algorithm === 'neighbours' && hasRoundTable(run);
  return isNetwork && !state.lesson ? 'edges' : null;
}

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView(({ el, store, update, signal }, { commands }) => {
  /** The code of the value that the brush paints. */
  let chosen = 0;
  /**
   * The current drag, kept from `pointerdown` until the click after the release. It continues even
   * while the previous drag's run is being computed.
   * @type {Drag & { start: Point, hasMoved?: boolean } | null}
   */
  let drag = null;

  /** @param {StageOptions} [shown] */
  function show(shown = { stroke: undefined, edge: undefined }) {
    store.dispatch({ type: 'stage', options: { ...store.state().stage, ...shown } });
  }

  /** @type {Record<string, (event: PointerEvent) => void>} */
  const listeners = {
    pointerdown(event) {
      drag = null;
      const state = store.state();
      const run = store.run();
      const tool = toolOf(state, run);
      const isReadOnly = 'few' in document.documentElement.dataset && !state.lesson;
      if (!run || !tool || isReadOnly || state.picked || event.button !== 0) return;
      const canvas = /** @type {HTMLElement} */ (event.target);
      const start = pointIn(canvas, event);
      const value = valueNames(run.trace.header)[chosen] ?? 'a';
      const begin = tool === 'brush' ? paint : connect;
      const begun = begin(sceneOf(run, state), roomOf(canvas), start, value);
      drag = begun && { ...begun, start };
      canvas.setPointerCapture(event.pointerId);
    },
    pointermove(event) {
      if (!drag || event.buttons !== 1) return;
      const at = pointIn(/** @type {Element} */ (event.target), event);
      drag.hasMoved ||= distanceBetween(drag.start, at) >= DRAG_MIN;
      if (!drag.hasMoved) return;
      store.dispatch({ type: 'play', on: false });
      show(drag.move(at));
    },
    pointerup() {
      const edit = drag?.edit();
      // If the drag edits the scenario, the unfinished stroke or edge stays visible until the new
      // run replaces it. Otherwise it is removed here, and the gesture counts as a click.
      if (edit) return void commands.editRun(edit);
      if (drag) show();
      drag = null;
    },
    pointercancel: () => show(),
    // Stop a one-finger drag from scrolling the page, but still allow pinch zoom.
    touchmove: (event) =>
      drag && /** @type {any} */ (event).touches.length === 1 && event.preventDefault(),
    // Suppress the click at the end of a drag, so that it does not select a node.
    click: (event) => drag?.hasMoved && event.stopPropagation(),
  };
  for (const [type, listener] of Object.entries(listeners)) {
    const handle = (/** @type {Event} */ event) => {
      if (/** @type {Element} */ (event.target).matches('.stage-canvas'))
        listener(/** @type {PointerEvent} */ (event));
    };
    el.closest('.stage')?.addEventListener(type, handle, { signal, capture: true, passive: false });
  }

  /** @param {number} value */
  function choose(value) {
    chosen = value;
    update();
  }

  return {
    reads: ['lesson', 'comparison', store.run],
    render(state) {
      const run = store.run();
      const tool = toolOf(state, run);
      if (!run || !tool) return nothing;
      if (tool === 'edges')
        return html`<p class="stage-tools drag-hint">${t('neighbours-drag')}</p>`;
      return html`<div class="stage-tools brush">${valueChoice(run, t('field-brush'), chosen, choose)}</div>`;
    },
  };
});
