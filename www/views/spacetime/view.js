// The space-time view: a canvas that stays in place while a tall empty box scrolls under it, so
// that a run of any length scrolls like a page.

import { html } from 'lit';
import * as icons from '../../ui/icons.js';
import { defineView, isHovered, paint, trackHover } from '../../ui/view.js';
import { strings } from '../../i18n/strings.js';
import { causalPastOf } from '../../trace/causal-past.js';
import { TIME_SCALES } from '../../trace/time-scale.js';
import { drawSpacetime } from './draw.js';
import { nextMessage, whatIsAt } from './hit-test.js';
import { layOutSpacetime, windowHeight, ZOOM_MAX, zoomToFit } from './layout.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { SpacetimeScene } from './draw.js' */
/** @import { Plan } from './layout.js' */

const words = strings.spacetime;
export const pictureSize = { width: 900, height: 1200 };
/** Browsers cannot scroll a much taller box. In a longer run, time moves faster than the scroll
 * bar. */
const TALL_PX = 8_000_000;

/** @param {Store} store @param {Run} run @returns {SpacetimeScene} */
function sceneOf(store, run) {
  const { t, selection, hover, hideTraitors, why } = store.state();
  const round = run.index.votes ? strings.votes.round : strings.round;
  return {
    trace: run.trace,
    index: run.index,
    t,
    selection,
    hover,
    hideTraitors,
    past: causalPastOf(run, why),
    words: { ...words, round },
  };
}

/**
 * The part of the diagram around the playhead, as a picture for the export.
 * @param {Store} store
 * @param {Size} size
 * @returns {Picture | null}
 */
export function picture(store, size) {
  const run = store.run();
  if (!run) return null;
  const { by, zoom } = store.state().viewSettings;
  const whole = layOutSpacetime(run, size, { by, zoom, scrolled: 0 });
  const scrolled = whole.y(store.state().t) - size.height / 2;
  const plan = layOutSpacetime(run, size, { by, zoom, scrolled });
  return { size, draw: (pen) => drawSpacetime(pen, sceneOf(store, run), plan) };
}

/** @param {Store} store @param {Size} size */
function tools(store, size) {
  const { by, zoom } = store.state().viewSettings;
  const run = store.run();
  const least = run ? zoomToFit(run, size, by) : 0;
  const look = (/** @type {Partial<State['viewSettings']>} */ change) => () =>
    store.dispatch({ type: 'viewSettings', change });
  return html`<fieldset class="segmented"><legend class="unseen">${words.by}</legend>
    ${TIME_SCALES.map(
      (way) => html`<label><input type="radio" name="spacetime-by" value=${way}
      .checked=${way === by} @change=${look({ by: way, zoom: 0 })}><span>${
        words.ways[way]
      }</span></label>`,
    )}</fieldset>
    <span class="zooms">
      <button class="icon-only" aria-label=${words.further} title=${words.further}
        ?disabled=${zoom <= least} @click=${look({ zoom: zoom - 1 })}>${icons.minus}</button>
      <button class="icon-only" aria-label=${words.closer} title=${words.closer}
        ?disabled=${zoom >= ZOOM_MAX} @click=${look({ zoom: zoom + 1 })}>${icons.plus}</button>
      <button class="icon-only" aria-label=${words.whole} title=${words.whole}
        ?disabled=${zoom <= least} @click=${look({ zoom: least })}>${icons.fit}</button></span>`;
}

/** @param {Element} box @returns {Size} */
const sizeOf = (box) => ({ width: box.clientWidth, height: Math.max(box.clientHeight, 1) });

/** Lays out the part of the run that is scrolled into the box. `stretch` says how much faster time
 * moves than the scroll bar. @param {Element} box @param {Run} run @param {State} state */
function viewportOf(box, run, { viewSettings: { by, zoom } }) {
  const size = sizeOf(box);
  const { tall } = layOutSpacetime(run, size, { by, zoom, scrolled: 0 });
  const visible = windowHeight(size);
  const scrollable = Math.min(tall, TALL_PX);
  const stretch = scrollable > visible ? (tall - visible) / (scrollable - visible) : 1;
  const plan = layOutSpacetime(run, size, { by, zoom, scrolled: box.scrollTop * stretch });
  return {
    plan,
    scrollHeight: scrollable + size.height - visible,
    /** @param {number} tick @param {number} [position] in the box, from 0 to 1. Without it, the box
     * scrolls only if the tick is not visible. */
    scrollTo(tick, position) {
      const y = plan.y(tick) - plan.head;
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
  store.dispatch({ type: 'select', pick: { kind: 'message', id } });
  viewportOf(box, run, store.state()).scrollTo(run.trace.messages.departed[id]);
}

/** Scrolls to the event whose causes are shown, or with the playhead. Zooming keeps the middle.
 * @param {Element} box @param {Run} run @param {State} state @param {State | null} previous
 * @param {Plan | null} painted */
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

export const mount = defineView((host) => {
  const { store, query, update } = host;
  /** @type {Plan | null} */
  let painted = null;
  const box = () => query('.canvas-scroll');

  /** @param {MouseEvent} event */
  function hitTest({ target, offsetX, offsetY }) {
    const run = store.run();
    if (!run || !painted || target !== query('canvas')) return null;
    return whatIsAt(sceneOf(store, run), painted, offsetX, offsetY);
  }
  /** @param {MouseEvent} event */
  function onClick(event) {
    const hit = hitTest(event);
    if (hit) store.dispatch({ type: 'select', pick: hit });
    else if (painted && event.offsetY > painted.head) {
      store.dispatch({ type: 'seek', t: painted.moment(event.offsetY) });
    }
  }

  trackHover(host, hitTest);
  return {
    responsive: true,
    render: () => html`<div class="spacetime">
      <div class="canvas-tools">${tools(store, painted?.size ?? pictureSize)}</div>
      <div class="canvas-scroll" tabindex="-1" @scroll=${update}><div class="canvas-tall">
        <canvas class="canvas-view" role="img" tabindex="0" @click=${onClick}
          @keydown=${(/** @type {KeyboardEvent} */ event) => onKey(event, store, box())}
          aria-label="${words.title}. ${words.keys}"></canvas></div></div></div>`,
    updated(state, previous) {
      const run = store.run();
      if (!run || box().clientWidth < 40) return;
      const { scrollHeight } = viewportOf(box(), run, state);
      query('.canvas-tall').style.setProperty('block-size', `${scrollHeight}px`);
      follow(box(), run, state, previous, painted);
      const { plan } = viewportOf(box(), run, state);
      const scene = sceneOf(store, run);
      paint(query('canvas'), { size: plan.size, draw: (pen) => drawSpacetime(pen, scene, plan) });
      Object.assign(query('canvas').dataset, { from: plan.from, until: plan.until });
      painted = plan;
    },
  };
});
