// Dragging over the stage of neighbours, and the toolbar that explains it. On a field it paints
// starting values, and in a small network it adds or removes an edge. Each drag makes a new
// scenario, so it has an undo and a link.

import { html, nothing } from 'lit';
import { distanceTo } from '../../draw/arrow.js';
import { distanceBetween } from '../../draw/points.js';
import { t } from '../../i18n/index.js';
import { setInputs } from '../../store/fault-schedule.js';
import { invitesActions } from '../../store/lesson-state.js';
import { valueNames } from '../../trace/votes.js';
import { defineView, pointIn, roomOf } from '../../ui/view.js';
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
 * @property {(to: Point) => StageOptions} move returns what the stage shows meanwhile
 * @property {() => ((moment: RunMoment) => EditedRun | null) | null} edit at the end, if it has one
 */

/** A pointer that moves less than this many px clicks. */
const DRAG_MIN = 5;
/** The radius of the brush, as a share of the field's side. */
const BRUSH_RADIUS = 0.04;
/** How far beside a node an edge may begin or end, in px. */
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
 * Paints on the values that are shown. The run starts again from that picture.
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
 * Draws an edge from one node to another.
 * @param {Scene} scene
 * @param {Size} size
 * @param {Point} start
 * @returns {Drag | null} null if the drag does not start on a node
 */
function connect(scene, size, start) {
  const { nodes, r } = neighbours.layOut(scene, size);
  /** @param {Point} point */
  function nodeAt(point) {
    const distances = nodes.map((node) => distanceBetween(node, point));
    const least = Math.min(...distances);
    return least <= r + REACH ? distances.indexOf(least) : null;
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
 * What dragging does now.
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
  /** The number of the value that is painted. */
  let chosen = 0;
  /**
   * From the press of a pointer until the click that follows its release. A drag goes on while
   * the run of the drag before it is computed.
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
      // The new run removes what the drag has shown. A small slip on a node is still a click.
      if (edit) return void commands.editRun(edit);
      if (drag) show();
      drag = null;
    },
    pointercancel: () => show(),
    // A finger that drags does not scroll the page, but two fingers still zoom.
    touchmove: (event) =>
      drag && /** @type {any} */ (event).touches.length === 1 && event.preventDefault(),
    // The end of a drag selects no node.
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
