// The space-time view: a canvas that stays in place while a tall empty box scrolls under it, so
// that a run of any length scrolls like a page.

import { html, render } from 'lit';
import * as icons from '../../ui/icons.js';
import { paintCanvasView, watchAppearance } from '../../ui/canvas-view.js';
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

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @returns {() => void} unmount
 */
export function mount(el, store) {
  const own = el.ownerDocument.createElement('div');
  own.className = 'spacetime';
  el.append(own);
  render(
    html`<div class="canvas-tools"></div><div class="canvas-scroll" tabindex="-1">
    <div class="canvas-tall"><canvas class="canvas-view" role="img" tabindex="0"
      aria-label=${`${words.title}. ${words.keys}`}></canvas></div></div>`,
    own,
  );
  const part = (/** @type {string} */ name) =>
    /** @type {HTMLElement} */ (own.querySelector(`.${name}`));
  const view = new Scroller(
    store,
    part('canvas-tools'),
    part('canvas-scroll'),
    part('canvas-tall'),
    /** @type {HTMLCanvasElement} */ (part('canvas-view')),
  );
  const leave = view.listen();
  return () => {
    leave();
    own.remove();
  };
}

/** The canvas, the box that scrolls, and their event handlers. */
class Scroller {
  /** While the pointer is over the picture, only the reader scrolls it. */
  #touched = false;

  /**
   * @param {Store} store @param {HTMLElement} bar @param {HTMLElement} box
   * @param {HTMLElement} tall @param {HTMLCanvasElement} canvas
   */
  constructor(store, bar, box, tall, canvas) {
    this.store = store;
    this.bar = bar;
    this.box = box;
    this.tall = tall;
    this.canvas = canvas;
  }

  /** @returns {Size} */
  #size() {
    return { width: Math.max(this.box.clientWidth, 1), height: Math.max(this.box.clientHeight, 1) };
  }

  /** How much faster time moves than the scroll bar. @param {number} tall @returns {number} */
  #stretch(tall) {
    const room = windowHeight(this.#size());
    const bar = Math.min(tall, TALL_PX);
    return bar > room ? (tall - room) / (bar - room) : 1;
  }

  /** @param {Run} run @returns {Plan} */
  #plan(run) {
    const { by, zoom } = this.store.state().viewSettings;
    const request = { by, zoom, scrolled: 0 };
    const { tall } = layOutSpacetime(run, this.#size(), request);
    const scrolled = this.box.scrollTop * this.#stretch(tall);
    return layOutSpacetime(run, this.#size(), { ...request, scrolled });
  }

  draw() {
    const run = this.store.run();
    const size = this.#size();
    render(tools(this.store, size), this.bar);
    if (!run || size.width < 40) return;
    const { tall } = this.#plan(run);
    const spare = size.height - windowHeight(size);
    this.tall.style.setProperty('block-size', `${Math.min(tall, TALL_PX) + spare}px`);
    this.canvas.style.setProperty('block-size', `${size.height}px`);
    const plan = this.#plan(run);
    paintCanvasView(this.canvas, size, (pen) => drawSpacetime(pen, sceneOf(this.store, run), plan));
    Object.assign(this.canvas.dataset, { from: plan.from, until: plan.until });
  }

  /** Scrolls to a moment, unless it is visible. `down` is its place in the window, from 0 to 1.
   * @param {number} t
   * @param {boolean} [always] @param {number} [down] */
  #reveal(t, always = false, down = 0.5) {
    const run = this.store.run();
    if (!run) return;
    const plan = this.#plan(run);
    const [y, room] = [plan.y(t) - plan.head, windowHeight(plan.size)];
    if (!always && y > room * 0.08 && y < room * 0.85) return;
    this.box.scrollTop += (y - room * down) / this.#stretch(plan.tall);
  }

  /** Scrolls to the event whose causes are shown, or else to the playhead.
   * @param {Run} run */
  #look({ trace: { rows } }) {
    const { why, t } = this.store.state();
    if (why === null) this.#reveal(t);
    else this.#reveal(rows.time[why], true, 0.85);
  }

  /** @param {MouseEvent} event */
  #under({ offsetX, offsetY }) {
    const run = this.store.run();
    if (!run) return null;
    const plan = this.#plan(run);
    const pick = whatIsAt(sceneOf(this.store, run), plan, offsetX, offsetY);
    return { pick, t: plan.moment(offsetY), time: offsetY > plan.head };
  }

  /** @param {MouseEvent} event */
  #click(event) {
    const found = this.#under(event);
    if (!found) return;
    if (found.pick) this.store.dispatch({ type: 'select', pick: found.pick });
    else if (found.time) this.store.dispatch({ type: 'seek', t: found.t });
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    const run = this.store.run();
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const closer = { '+': 1, '=': 1, '-': -1 }[event.key];
    if (!run || event.ctrlKey || event.metaKey || event.altKey || !(step || closer)) return;
    event.preventDefault();
    event.stopPropagation();
    const { by, zoom } = this.store.state().viewSettings;
    if (closer) {
      const least = zoomToFit(run, this.#size(), by);
      const next = Math.min(Math.max(zoom + closer, least), ZOOM_MAX);
      this.store.dispatch({ type: 'viewSettings', change: { zoom: next } });
      return;
    }
    const id = nextMessage(sceneOf(this.store, run), step ?? 1);
    if (id === null) return;
    this.store.dispatch({ type: 'select', pick: { kind: 'message', id } });
    this.#reveal(run.trace.messages.departed[id]);
  }

  /** Draws a change of the state. If the time scale changes, the middle of the window stays.
   * @param {State} state @param {State} before */
  #follow(state, before) {
    const run = this.store.run();
    const moved =
      state.t !== before.t || state.phase !== before.phase || state.scenario !== before.scenario;
    const resized = state.viewSettings !== before.viewSettings;
    const asked = state.why !== null && state.why !== before.why;
    const { from = '0', until = '0' } = this.canvas.dataset;
    this.draw();
    if (run && asked) {
      this.#look(run);
      this.draw();
    } else if (run && resized) {
      const middle = (Number(from) + Number(until)) / 2;
      const near = state.t >= Number(from) && state.t <= Number(until);
      this.#reveal(near ? state.t : middle, true);
      this.draw();
    } else if (moved && !this.#touched) {
      this.#reveal(state.t);
      this.draw();
    }
  }

  /** @returns {() => void} lets go */
  listen() {
    const life = new AbortController();
    const { signal } = life;
    const on = (
      /** @type {HTMLElement} */ el,
      /** @type {string} */ name,
      /** @type {(event: any) => void} */ act,
    ) => el.addEventListener(name, act, { signal });
    on(this.box, 'scroll', () => this.draw());
    on(this.box, 'pointerenter', () => {
      this.#touched = true;
    });
    on(this.box, 'pointerleave', () => {
      this.#touched = false;
    });
    on(this.canvas, 'click', (event) => this.#click(event));
    on(this.canvas, 'pointermove', (event) => {
      const pick = this.#under(event)?.pick ?? null;
      this.canvas.classList.toggle('points', pick !== null);
      this.store.dispatch({ type: 'hover', pick });
    });
    on(this.canvas, 'pointerleave', () => this.store.dispatch({ type: 'hover', pick: null }));
    on(this.canvas, 'keydown', (event) => this.#key(event));
    const looks = watchAppearance(this.box, () => this.draw());
    const stop = this.store.subscribe((state, before) => this.#follow(state, before));
    const run = this.store.run();
    this.draw();
    if (run) this.#look(run);
    this.draw();
    return () => {
      stop();
      looks();
      life.abort();
    };
  }
}
