// The space-time view: a canvas that stays in place while a tall empty box scrolls under it, so
// that a run of any length scrolls like a page.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { numberedSteps } from '../../store/fault-model.js';
import { causalPastOf } from '../../trace/causal-past.js';
import { TIME_SCALES } from '../../trace/time-scale.js';
import * as icons from '../../ui/icons.js';
import { defineView, isHovered, paint, trackHover } from '../../ui/view.js';
import { stepCaption } from '../editor/check.js';
import { drawSpacetime, lineOf, messagesIn } from './draw.js';
import { layOutSpacetime, windowHeight, ZOOM_MAX, zoomToFit } from './layout.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Target, State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { ViewServices } from '../index.js' */
/** @import { Line, SpacetimeScene } from './draw.js' */
/** @import { SpacetimeLayout } from './layout.js' */

/** Stands for the size of the box until the diagram is painted. */
const FIRST_SIZE = { width: 900, height: 1200 };
/** Browsers cannot scroll a much taller box. In a longer run, time moves faster than the scroll
 * bar. */
const SCROLL_HEIGHT_MAX = 8_000_000;

/** @param {Store} store @param {Run} run @returns {SpacetimeScene} */
export function sceneOf(store, run) {
  const { t: tick, selection, hover, why } = store.state();
  const steps = numberedSteps(store.state());
  const { rows, messages } = run.trace;
  // The row of a decision has no message, but its cause may have one.
  const messageOf = (/** @type {number} */ row) =>
    rows.message[row] < messages.length ? rows.message[row] : rows.message[rows.cause[row]];
  const told = steps.flatMap(({ row }) => (row === null ? [] : [messageOf(row)]));
  return {
    trace: run.trace,
    index: run.index,
    t: tick,
    selection,
    hover,
    past: causalPastOf(run, why),
    steps,
    told: new Set(told.filter((id) => id < messages.length)),
  };
}

/** @param {Store} store @param {Size} size */
function tools(store, size) {
  const { by, zoom } = store.state().viewSettings;
  const run = store.run();
  const least = run ? zoomToFit(run, size, by) : 0;
  const changeView = (/** @type {Partial<State['viewSettings']>} */ change) => () =>
    store.dispatch({ type: 'viewSettings', change });
  return html`<fieldset class="segmented"><legend class="unseen">${t('spacetime-by')}</legend>
    ${TIME_SCALES.map(
      (scale) => html`<label><input type="radio" name="spacetime-by" value=${scale}
      .checked=${scale === by} @change=${changeView({ by: scale, zoom: 0 })}><span>${t(
        `spacetime-scale.${scale}`,
      )}</span></label>`,
    )}</fieldset>
    <span class="zooms">
      <button class="icon-only" aria-label=${t('spacetime-zoom-out')} title=${t('spacetime-zoom-out')}
        ?disabled=${zoom <= least} @click=${changeView({ zoom: zoom - 1 })}>${icons.minus}</button>
      <button class="icon-only" aria-label=${t('spacetime-zoom-in')} title=${t('spacetime-zoom-in')}
        ?disabled=${zoom >= ZOOM_MAX}
        @click=${changeView({ zoom: zoom + 1 })}>${icons.plus}</button>
      <button class="icon-only" aria-label=${t('spacetime-whole')} title=${t('spacetime-whole')}
        ?disabled=${zoom <= least}
        @click=${changeView({ zoom: least })}>${icons.fit}</button></span>`;
}

/** @param {Element} box @returns {Size} */
const sizeOf = (box) => ({ width: box.clientWidth, height: Math.max(box.clientHeight, 1) });

/** Lays out the part of the run that is scrolled into the box. `stretch` says how much faster time
 * moves than the scroll bar. @param {Element} box @param {Run} run @param {State} state */
function viewportOf(box, run, { viewSettings: { by, zoom } }) {
  const size = sizeOf(box);
  const { tall } = layOutSpacetime(run, size, { by, zoom, scrolled: 0 });
  const visible = windowHeight(size);
  const scrollable = Math.min(tall, SCROLL_HEIGHT_MAX);
  const stretch = scrollable > visible ? (tall - visible) / (scrollable - visible) : 1;
  const layout = layOutSpacetime(run, size, { by, zoom, scrolled: box.scrollTop * stretch });
  return {
    layout,
    scrollHeight: scrollable + size.height - visible,
    /** @param {number} tick @param {number} [position] in the box, from 0 to 1. Without it, the box
     * scrolls only if the tick is not visible. */
    scrollTo(tick, position) {
      const y = layout.y(tick) - layout.head;
      if (position === undefined && y > visible * 0.08 && y < visible * 0.85) return;
      box.scrollTop += (y - visible * (position ?? 0.5)) / stretch;
    },
  };
}

/** Up and down select the next message; plus and minus zoom.
 * @param {KeyboardEvent} event @param {Store} store @param {Element} box */
function onKey(event, store, box) {
  const run = store.run();
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const zoomStep = { '+': 1, '=': 1, '-': -1 }[event.key];
  if (!run || event.ctrlKey || event.metaKey || event.altKey || !(step || zoomStep)) return;
  event.preventDefault();
  event.stopPropagation();
  if (zoomStep) {
    const { by, zoom } = store.state().viewSettings;
    const next = Math.min(Math.max(zoom + zoomStep, zoomToFit(run, sizeOf(box), by)), ZOOM_MAX);
    store.dispatch({ type: 'viewSettings', change: { zoom: next } });
    return;
  }
  const id = nextMessage(sceneOf(store, run), step ?? 1);
  if (id === null) return;
  store.dispatch({ type: 'select', target: { kind: 'message', id } });
  viewportOf(box, run, store.state()).scrollTo(run.trace.messages.departed[id]);
}

/** Scrolls to the event whose causes are shown, or with the playhead. Zooming keeps the middle.
 * @param {Element} box @param {Run} run @param {State} state @param {State | null} previous
 * @param {SpacetimeLayout | null} painted */
function follow(box, run, state, previous, painted) {
  const { scrollTo } = viewportOf(box, run, state);
  if (state.why !== null && state.why !== previous?.why) {
    scrollTo(run.trace.rows.time[state.why], 0.85);
  } else if (painted && state.viewSettings !== previous?.viewSettings) {
    const { from, until } = painted;
    scrollTo(state.t >= from && state.t <= until ? state.t : (from + until) / 2, 0.5);
  } else if (!previous || state.phase !== previous.phase || state.scenario !== previous.scenario) {
    scrollTo(state.t);
  } else if (state.t !== previous.t && !isHovered(box)) {
    scrollTo(state.t);
  }
}

/** @type {Mount<ViewServices>} */
export const mount = defineView((host, { commands }) => {
  const { store, query, update } = host;
  /** @type {SpacetimeLayout | null} */
  let painted = null;
  const box = () => query('.canvas-scroll');

  /** @param {MouseEvent} event */
  function targetAt({ target, offsetX, offsetY }) {
    const run = store.run();
    if (!run || !painted || target !== query('canvas')) return null;
    return hitTest(sceneOf(store, run), painted, offsetX, offsetY);
  }
  /** @param {MouseEvent} event */
  function onClick(event) {
    const hit = targetAt(event);
    if (hit) store.dispatch({ type: 'select', target: hit });
    else if (painted && event.offsetY > painted.head) {
      store.dispatch({ type: 'seek', t: painted.moment(event.offsetY) });
    }
  }

  trackHover(host, targetAt);
  return {
    responsive: true,
    render: (state) => html`<div class="spacetime">
      <div class="canvas-tools">${tools(store, painted?.size ?? FIRST_SIZE)}
        ${stepCaption(state, commands)}</div>
      <div class="canvas-scroll" tabindex="-1" @scroll=${update}><div class="canvas-tall">
        <canvas class="canvas-view" role="img" tabindex="0" @click=${onClick}
          @keydown=${(/** @type {KeyboardEvent} */ event) => onKey(event, store, box())}
          aria-label="${t('spacetime-title')}. ${t('spacetime-keys')}"></canvas></div></div></div>`,
    updated(state, previous) {
      const run = store.run();
      if (!run || box().clientWidth < 40) return;
      const { scrollHeight } = viewportOf(box(), run, state);
      query('.canvas-tall').style.setProperty('block-size', `${scrollHeight}px`);
      follow(box(), run, state, previous, painted);
      const { layout } = viewportOf(box(), run, state);
      const scene = sceneOf(store, run);
      paint(query('canvas'), {
        size: layout.size,
        draw: (pen) => drawSpacetime(pen, scene, layout),
      });
      Object.assign(query('canvas').dataset, { from: layout.from, until: layout.until });
      painted = layout;
    },
  };
});

const REACH = 7;

/**
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {number} x
 * @param {number} y
 * @returns {Target | null}
 */
export function hitTest(scene, layout, x, y) {
  const { n } = scene.trace.header;
  if (y < layout.head) {
    const node = Math.floor((x - layout.left) / layout.lane);
    return node >= 0 && node < n ? { kind: 'node', id: node } : null;
  }
  let best = REACH;
  let found = null;
  for (const id of messagesIn(scene, layout) ?? []) {
    const distance = distanceTo(lineOf(scene, layout, id), x, y);
    if (distance < best) [best, found] = [distance, id];
  }
  return found === null ? null : { kind: 'message', id: found };
}

/** @param {Line} line @param {number} x @param {number} y @returns {number} */
function distanceTo({ x1, y1, x2, y2 }, x, y) {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const u = ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1);
  const along = Math.min(Math.max(u, 0), 1);
  return Math.hypot(x1 + along * dx - x, y1 + along * dy - y);
}

/**
 * The message that was sent before or after the selected one, or after the playhead if none is
 * selected.
 * @param {SpacetimeScene} scene
 * @param {number} step  1 or -1
 * @returns {number | null}
 */
export function nextMessage({ trace: { messages }, index, selection, t: tick }, step) {
  const before = selection?.kind === 'message' ? selection.id : null;
  if (before === null) {
    const all = index.inFlightDuring(tick, step > 0 ? Infinity : tick);
    return all.length === 0 ? null : step > 0 ? all[0] : all[all.length - 1];
  }
  const from = messages.departed[before];
  const near = step > 0 ? index.inFlightDuring(from, Infinity) : index.inFlightDuring(0, from);
  const position = near.indexOf(before);
  return (position < 0 ? null : near[position + step]) ?? null;
}
