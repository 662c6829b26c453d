// The toolbar of a field. Dragging over the field paints on what is shown, and the run starts again
// from there. Each stroke makes a new scenario, so it has an undo and a link.

import { html, nothing } from 'lit';
import { distanceTo } from '../../../draw/arrow.js';
import { t } from '../../../i18n/index.js';
import { setInputs } from '../../../store/fault-schedule.js';
import { valueNames } from '../../../trace/votes.js';
import { invitesActions } from '../../../store/lesson-state.js';
import { defineView } from '../../../ui/view.js';
import { sceneOf } from '../../../views/stage/scene.js';
import { valueChoice } from '../actions.js';
import { isField } from '../form.js';
import { field } from './skin.js';

/** @import { Point } from '../../../draw/pen.js' */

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
  return [...nodes.keys()].filter((id) => distanceTo({ from, to }, nodes[id]) <= radius);
}

/** @type {import('../../../store/family.js').FamilyView} */
export const mount = defineView(({ el, store, update, signal }, { commands }) => {
  /** The number of the value that is painted. */
  let chosen = 0;
  /**
   * From the press of a pointer until the click that follows its release. A stroke goes on while
   * the run of the stroke before it is computed.
   * @type {{ layout: ReturnType<typeof field.layOut>, last: Point, nodes: Set<number>,
   *   value: string } | null}
   */
  let drag = null;

  function paint() {
    if (!drag?.nodes.size) return;
    const { nodes, value } = drag;
    commands.editRun(({ run, scenario, now }) => setInputs(run, scenario, [...nodes], value, now));
  }

  /** @param {import('../../../store/state.js').StageOptions['stroke']} stroke */
  const show = (stroke) =>
    store.dispatch({ type: 'stage', options: { ...store.state().stage, stroke } });

  /** @type {Record<string, (event: PointerEvent) => void>} */
  const listeners = {
    pointerdown({ target, pointerId, button, offsetX: x, offsetY: y }) {
      drag = null;
      const run = store.run();
      if (!run || !(target instanceof HTMLCanvasElement)) return;
      if (!el.querySelector('.brush') || button !== 0) return;
      const size = { width: target.clientWidth, height: target.clientHeight };
      const layout = field.layOut(sceneOf(run, store.state()), size);
      const value = valueNames(run.trace.header)[chosen] ?? 'a';
      drag = { layout, last: { x, y }, nodes: new Set(), value };
      target.setPointerCapture(pointerId);
    },
    pointermove({ buttons, offsetX: x, offsetY: y }) {
      if (!drag || buttons !== 1) return;
      const { layout, last, nodes, value } = drag;
      if (nodes.size === 0 && Math.hypot(x - last.x, y - last.y) < DRAG_MIN) return;
      for (const node of nodesUnder(layout, last, { x, y })) nodes.add(node);
      drag.last = { x, y };
      if (nodes.size === 0) return;
      store.dispatch({ type: 'play', on: false });
      show({ nodes: [...nodes], value });
    },
    pointerup: paint,
    pointercancel: () => show(undefined),
    // The end of a stroke selects no node.
    click: (event) => drag?.nodes.size && event.stopPropagation(),
  };
  for (const [type, listener] of Object.entries(listeners)) {
    const handle = (/** @type {Event} */ event) => {
      if (/** @type {Element} */ (event.target).matches('.stage-canvas'))
        listener(/** @type {PointerEvent} */ (event));
    };
    el.closest('.stage')?.addEventListener(type, handle, { signal, capture: true });
  }

  /** @param {number} value */
  function choose(value) {
    chosen = value;
    update();
  }

  return {
    reads: ['lesson', store.run],
    render(state) {
      const run = store.run();
      if (!run || !isField(run) || (state.lesson && !invitesActions(state))) return nothing;
      return html`<div class="stage-tools brush">${valueChoice(run, t('field-brush'), chosen, choose)}</div>`;
    },
  };
});
