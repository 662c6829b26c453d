// The toolbar over a field. Dragging over the field paints starting values. Each stroke makes a new
// scenario, so it has an undo and a link.

import { html, nothing } from 'lit';
import { t } from '../../../i18n/index.js';
import { setInputs } from '../../../store/fault-schedule.js';
import { valueNames } from '../../../trace/votes.js';
import { clamp } from '../../../trace/clamp.js';
import { nodeNamesOf } from '../../../ui/names.js';
import { letterLabel } from '../../../ui/values.js';
import { sceneOf } from '../../../views/stage/scene.js';
import { field } from './skin.js';

/** @import { Point } from '../../../draw/pen.js' */
/** @import { EditedRun } from '../../../store/fault-schedule.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Host } from '../../../ui/view.js' */

/** A pointer that moves less than this many px clicks. */
const DRAG_MIN = 5;
/** The radius of the brush, as a share of the field's side. */
const BRUSH_RADIUS = 0.04;

/**
 * The nodes under a brush that moves in a straight line.
 * @param {ReturnType<typeof field.layOut>} layout
 * @param {Point} from
 * @param {Point} to
 */
export function nodesUnder({ nodes, r, square }, from, to) {
  const radius = Math.max(r, BRUSH_RADIUS * square.width);
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  return [...nodes.keys()].filter((id) => {
    const [x, y] = [nodes[id].x - from.x, nodes[id].y - from.y];
    const along = clamp((x * dx + y * dy) / (dx * dx + dy * dy || 1), 0, 1);
    return Math.hypot(x - along * dx, y - along * dy) <= radius;
  });
}

/**
 * @param {Host} host of the toolbar, which is inside the stage
 * @param {(edited: EditedRun) => void} open
 * @returns {(run: Run) => unknown} renders it
 */
export function createBrush({ el, store, update, signal }, open) {
  /** The number of the value that is painted. */
  let chosen = 0;
  /**
   * From the press of a pointer until the click that follows its release.
   * @type {{ layout: ReturnType<typeof field.layOut>, last: Point, nodes: Set<number> } | null}
   */
  let drag = null;
  const valueOf = (/** @type {Run} */ { trace }) => valueNames(trace.header)[chosen] ?? 'a';

  /** @param {number[]} nodes */
  function paint(nodes) {
    const run = store.run();
    if (run) open(setInputs(run, store.state().scenario, nodes, valueOf(run)));
  }

  /** @param {import('../../../store/state.js').StageOptions['stroke']} stroke */
  const show = (stroke) =>
    store.dispatch({ type: 'stage', options: { ...store.state().stage, stroke } });

  /** @type {Record<string, (event: PointerEvent, run: Run) => void>} */
  const listeners = {
    pointerdown({ target, pointerId, button, offsetX: x, offsetY: y }, run) {
      drag = null;
      if (!(target instanceof HTMLCanvasElement) || button !== 0) return;
      const size = { width: target.clientWidth, height: target.clientHeight };
      const layout = field.layOut(sceneOf(run, store.state()), size);
      drag = { layout, last: { x, y }, nodes: new Set() };
      target.setPointerCapture(pointerId);
    },
    pointermove({ buttons, offsetX: x, offsetY: y }, run) {
      if (!drag || buttons !== 1) return;
      const { layout, last, nodes } = drag;
      if (nodes.size === 0 && Math.hypot(x - last.x, y - last.y) < DRAG_MIN) return;
      for (const node of nodesUnder(layout, last, { x, y })) nodes.add(node);
      drag.last = { x, y };
      if (nodes.size === 0) return;
      store.dispatch({ type: 'play', on: false });
      store.dispatch({ type: 'seek', now: 0 });
      show({ nodes: [...nodes], value: valueOf(run) });
    },
    pointerup: () => drag?.nodes.size && paint([...drag.nodes]),
    pointercancel: () => show(undefined),
    // The end of a stroke selects no node.
    click: (event) => drag?.nodes.size && event.stopPropagation(),
  };
  for (const [type, listener] of Object.entries(listeners)) {
    const handle = (/** @type {Event} */ event) => {
      const run = store.run();
      const isOnField = event.target instanceof HTMLCanvasElement && el.querySelector('.brush');
      if (run && isOnField) listener(/** @type {PointerEvent} */ (event), run);
    };
    el.parentElement?.addEventListener(type, handle, { signal, capture: true });
  }

  return (run) => {
    const { header } = run.trace;
    const { selection } = store.state();
    const choose = (/** @type {number} */ value) => {
      chosen = value;
      update();
    };
    const values = valueNames(header).map(
      (value, i) => html`<button class="layout-choice" data-input=${value}
        aria-pressed=${value === valueOf(run)} @click=${() => choose(i)}
        >${letterLabel(value)}</button>`,
    );
    const single = (/** @type {number} */ node) => html`<button data-action="paint"
      @click=${() => paint([node])}
      >${t('field-brush.node', { node: nodeNamesOf(header).name(node) })}</button>`;
    return html`<div class="stage-tools brush"><span>${t('field-brush')}</span>
      <div class="layouts" role="group" aria-label=${t('field-brush')}>${values}</div>
      ${selection?.kind === 'node' ? single(selection.id) : nothing}</div>`;
  };
}
