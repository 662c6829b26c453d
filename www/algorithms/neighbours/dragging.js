// Drags and clicks on the stage of a vote among neighbours, and the toolbar that explains them. In
// a large vote, drawn as one square per node, dragging paints initial values. In a small network,
// it adds or removes an edge. A click on the selected node changes its initial value, and a click
// on an edge offers to remove it. Each edit produces a new scenario, so it can be undone and
// shared.

import { html, nothing } from 'lit';
import { distanceToSegment, distanceToPath } from '../../draw/arrow.js';
import { distanceBetween } from '../../draw/points.js';
import { t } from '../../i18n/index.js';
import { setInputs } from '../../store/fault-schedule.js';
import { allowsNodeActions } from '../../store/lesson-state.js';
import { isSameTarget } from '../../store/state.js';
import { valueNames } from '../../trace/votes.js';
import { button } from '../../ui/buttons.js';
import { withNote } from '../../ui/fault-menus.js';
import { customNames, nodeLabel } from '../../ui/names.js';
import { cancelOnEscape, defineView, pointerPosition, measurePictureArea } from '../../ui/view.js';
import { buildFrame, hitTest, layOut, nearestInRange } from '../../views/stage/frame.js';
import { linkPath } from '../../views/stage/links.js';
import { buildScene } from '../../views/stage/scene.js';
import { nextInput, toggleEdges, valueChoice } from './actions.js';
import { fieldRenderer } from './field/renderer.js';
import { COLUMNS_MAX, hasRoundTable, isDrawnAsSquares } from './stage-choice.js';
import { neighbourRenderer } from './stage/renderer.js';

/** @import { Point, Size } from '../../draw/pen.js' */
/** @import { EditedRun, RunAtPlayhead } from '../../store/fault-schedule.js' */
/** @import { StageOptions, State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Scene } from '../../views/stage/scene.js' */

/**
 * @typedef {object} Drag
 * @property {(to: Point) => StageOptions} move called when the pointer moves; returns the stage
 *   options that draw the unfinished stroke or edge
 * @property {() => ((moment: RunAtPlayhead) => EditedRun | null) | null} edit the edit to apply
 *   when the drag ends, if any
 */

/** A pointer that moves less than this, in px, counts as a click rather than a drag. */
const DRAG_DISTANCE_MIN = 10;
/**
 * The radius of the brush that paints values onto nodes, as a fraction of the width of the square
 * area in which the nodes are drawn.
 */
const BRUSH_RADIUS = 0.04;
/** How close to a node a dragged edge must start or end, or to an edge a click must be, in px. */
const HIT_DISTANCE = 10;

/**
 * The nodes under a brush that moves in a straight line.
 * @param {ReturnType<typeof fieldRenderer.layOut>} layout
 * @param {Point} from
 * @param {Point} to
 */
export function nodesUnder({ nodes, r, square }, from, to) {
  const radius = Math.max(r, BRUSH_RADIUS * square.width);
  return [...nodes.keys()].filter((id) => distanceToSegment({ from, to }, nodes[id]) <= radius);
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
function startPainting(scene, size, start, value) {
  const layout = fieldRenderer.layOut(scene, size);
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
function startConnecting(scene, size, start) {
  const { nodes, r } = neighbourRenderer.layOut(scene, size);
  /** @param {Point} point */
  function nodeAt(point) {
    return nearestInRange(
      nodes.keys(),
      (id) => distanceBetween(nodes[id], point) / (r + HIT_DISTANCE),
    );
  }
  const from = nodeAt(start);
  if (from === null) return null;
  let to = from;
  return {
    move(point) {
      to = nodeAt(point) ?? from;
      return { edge: { from: nodes[from], to: to === from ? point : nodes[to] } };
    },
    edit: () => (to === from ? null : (moment) => toggleEdges(moment, [from, to])),
  };
}

/**
 * Whether the user may change a vote among neighbours on the stage.
 * @param {State} state
 * @param {Run} run
 */
function isEditable(state, run) {
  if (run.trace.header.algorithm !== 'neighbours' || state.comparison) return false;
  return state.lesson ? allowsNodeActions(state) : !('few' in document.documentElement.dataset);
}

/**
 * The current drag tool: `brush`, `edges`, or null if dragging is disabled.
 * @param {State} state
 * @param {Run | null} run
 */
function currentTool(state, run) {
  if (!run || !isEditable(state, run)) return null;
  if (isDrawnAsSquares(run)) return 'brush';
  return hasRoundTable(run) && !state.lesson ? 'edges' : null;
}

/**
 * Handles a click on the selected node or on an edge.
 * @param {Store} store
 * @param {Commands} commands
 * @param {MouseEvent} event
 * @returns {boolean} false if the click is left to the stage
 */
function handleClick(store, commands, event) {
  const state = store.state();
  const run = store.run();
  if (!run || !isEditable(state, run) || state.picked) return false;
  const canvas = /** @type {HTMLElement} */ (event.target);
  const at = pointerPosition(canvas, event);
  const scene = buildScene(run, state);
  const frame = buildFrame(scene, layOut(scene, measurePictureArea(canvas)));
  // A column of the table only selects its node.
  if (frame.renderer.targetAt?.(frame, at.x, at.y)) return false;
  const target = hitTest(frame, at.x, at.y);
  if (target?.kind === 'node' && isSameTarget(target, state.selection)) {
    commands.editRun((moment) => nextInput(moment, target.id));
    return true;
  }
  if (target || currentTool(state, run) !== 'edges') return false;
  const clickedEdge = nearestInRange(
    run.trace.header.edges,
    (ends) => distanceToPath(linkPath(frame.layout, ends), [at]) / HIT_DISTANCE,
  );
  if (!clickedEdge) return false;
  store.dispatch({ type: 'select', target: null });
  store.dispatch({ type: 'stage', options: { ...state.stage, clickedEdge } });
  return true;
}

/**
 * @param {Run} run
 * @param {Commands} commands
 * @param {number[]} ends
 */
function removeButton(run, commands, ends) {
  const [from, to] = ends.map((id) => nodeLabel(customNames(run.trace.header), id));
  const remove = () =>
    commands.editRun((moment) => (moment.run === run ? toggleEdges(moment, ends) : null));
  return button(
    'remove-edge',
    withNote(t('neighbours-remove-edge', { from, to }), 'start'),
    remove,
    'primary',
  );
}

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView(({ el, store, update, signal }, { commands }) => {
  /** The code of the value that the brush paints. */
  let brushValue = 0;
  /**
   * The current drag. It continues even while the previous drag's run is being computed.
   * @type {Drag & { start: Point } | null}
   */
  let drag = null;
  /** Whether the last press became a drag, so that its release is no click. */
  let hasMoved = false;

  /** @param {StageOptions} [preview] */
  function show(preview) {
    store.dispatch({ type: 'stage', options: { layout: store.state().stage.layout, ...preview } });
  }

  function cancel() {
    drag = null;
    hasMoved = true;
    show();
  }

  /** @type {Record<string, (event: PointerEvent) => void>} */
  const listeners = {
    pointerdown(event) {
      drag = null;
      hasMoved = false;
      const state = store.state();
      const run = store.run();
      const tool = currentTool(state, run);
      if (!run || !tool || state.picked || event.button !== 0) return;
      const canvas = /** @type {HTMLElement} */ (event.target);
      const start = pointerPosition(canvas, event);
      const value = valueNames(run.trace.header)[brushValue] ?? 'a';
      const begin = tool === 'brush' ? startPainting : startConnecting;
      const newDrag = begin(buildScene(run, state), measurePictureArea(canvas), start, value);
      drag = newDrag && { ...newDrag, start };
      canvas.setPointerCapture(event.pointerId);
      cancelOnEscape(cancel);
    },
    pointermove(event) {
      if (!drag || event.buttons !== 1) return;
      const at = pointerPosition(/** @type {Element} */ (event.target), event);
      hasMoved ||= distanceBetween(drag.start, at) >= DRAG_DISTANCE_MIN;
      if (!hasMoved) return;
      store.dispatch({ type: 'play', on: false });
      show(drag.move(at));
    },
    pointerup() {
      const edit = drag?.edit();
      // If the drag edits the scenario, the unfinished stroke or edge stays visible until the new
      // run replaces it. Otherwise it is removed here.
      if (edit) commands.editRun(edit);
      else if (drag) show();
      drag = null;
    },
    pointercancel: cancel,
    // Stop a one-finger drag from scrolling the page, but still allow pinch zoom.
    touchmove: (event) =>
      drag && /** @type {any} */ (event).touches.length === 1 && event.preventDefault(),
    // Suppress the click at the end of a drag, so that it does not select a node.
    click: (event) => (hasMoved || handleClick(store, commands, event)) && event.stopPropagation(),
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
    brushValue = value;
    update();
  }

  return {
    reads: ['lesson', 'comparison', 'stage', store.run],
    render(state, run) {
      const tool = currentTool(state, run);
      if (!run || !isEditable(state, run) || (state.lesson && !tool)) return nothing;
      if (state.stage.clickedEdge) return removeButton(run, commands, state.stage.clickedEdge);
      const hint = tool ? t('neighbours-drag') : t('neighbours-no-drag', { max: COLUMNS_MAX });
      if (tool !== 'brush') return html`<p class="stage-tools drag-hint">${hint}</p>`;
      return html`<div class="stage-tools brush">${valueChoice(run, t('field-brush'), brushValue, choose)}</div>`;
    },
  };
});
