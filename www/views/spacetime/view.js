// Shows the space-time diagram in the side panel. The canvas stays in place while a long empty
// element scrolls under it, so that a run of any length scrolls like a page. For a counterexample,
// the steps are listed next to the diagram.

import { html, nothing } from 'lit';
import { shownCounterexample } from '../../store/counterexample.js';
import { t } from '../../i18n/index.js';
import { selectAction } from '../../store/state.js';
import { TIME_SCALES } from '../../trace/time-scale.js';
import { clamp } from '../../trace/clamp.js';
import { choiceButtons } from '../../ui/setting-fields.js';
import { iconButton } from '../../ui/buttons.js';
import * as icons from '../../ui/icons.js';
import { customNames } from '../../ui/names.js';
import {
  defineView,
  isHovered,
  paint,
  pointerPosition,
  measurePictureArea,
  trackHover,
} from '../../ui/view.js';
import { drawSpacetime, hitTest } from './draw.js';
import { layOutSpacetime, toDiagramCoordinates, ZOOM_EXPONENT_MAX, zoomToFit } from './layout.js';
import { counterexampleHeading, stepList, counterexampleSteps } from './steps.js';

/** @import { Pen } from '../../draw/pen.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { ViewServices } from '../index.js' */
/** @import { LayoutRequest, SpacetimeLayout } from './layout.js' */
/** @import { SpacetimeScene } from './scene.js' */

/** @typedef {Pick<LayoutRequest, 'timeScaleKind' | 'zoom'>} Scale */

/** The assumed size of the diagram, in px, until it has been painted once. */
const INITIAL_SIZE = { width: 900, height: 1200 };
/**
 * The maximum scroll length in px, because browsers cannot scroll a much longer element. In a
 * longer run, time moves faster than the scroll position.
 */
const SCROLL_LENGTH_MAX = 8_000_000;
/**
 * The diagram scrolls to follow the playhead once the playhead is outside this part of the visible
 * window (0 is the window's start, 1 its end).
 */
const VISIBLE_RANGE = { start: 0.08, end: 0.85 };
/** The diagram is not painted in an element narrower than this, in px. */
const WIDTH_MIN = 40;

/**
 * Builds the scene for the space-time diagram from the run and the current state.
 * @param {Store} store
 * @param {Run} run
 * @returns {SpacetimeScene}
 */
export function buildSpacetimeScene(store, run) {
  const { now, selection, hover } = store.state();
  const messageIds = counterexampleSteps(store.state(), run).flatMap(
    ({ message }) => message ?? [],
  );
  return {
    run,
    trace: run.trace,
    index: run.index,
    now,
    selection,
    hover,
    counterexampleMessages: new Set(messageIds),
  };
}

/**
 * Renders the toolbar: the choice of time scale, and the zoom buttons.
 * @param {Scale} scale
 * @param {number} minZoom the minimum zoom
 * @param {boolean} hasRounds
 * @param {(change: Partial<Scale>) => void} set
 */
function toolbar({ timeScaleKind, zoom }, minZoom, hasRounds, set) {
  /** @type {(name: string, icon: unknown, to: number) => unknown} */
  const zoomButton = (name, icon, to) =>
    iconButton(name, icon, t(`spacetime-${name}`), () => set({ zoom: to }), {
      disabled: to === zoom || to < minZoom || to > ZOOM_EXPONENT_MAX,
    });
  const scales = choiceButtons(
    t('spacetime-by'),
    TIME_SCALES.filter((scale) => hasRounds || scale !== 'rounds'),
    timeScaleKind,
    (scale) => t(`spacetime-scale.${scale}`),
    (scale) => scale === timeScaleKind || set({ timeScaleKind: scale, zoom: 0 }),
  );
  return html`<div class="buttons canvas-tools">${scales}
    <span class="zooms">${zoomButton('zoom-out', icons.minus, zoom - 1)}
      ${zoomButton('zoom-in', icons.plus, zoom + 1)}
      ${zoomButton('whole', icons.fit, minZoom)}</span></div>`;
}

/**
 * Lays out the part of the run that is scrolled into view. `stretch` is how far the diagram moves
 * per px of scrolling.
 * @param {Element} box
 * @param {Run} run
 * @param {State} state
 * @param {Scale} scale
 */
function layOutViewport(box, run, state, scale) {
  const items = box.querySelectorAll('li');
  const stepListWidth = box.querySelector('.story')?.clientWidth ?? 0;
  const room = measurePictureArea({
    clientWidth: box.clientWidth - stepListWidth,
    clientHeight: box.clientHeight,
  });
  const steps = counterexampleSteps(state, run).map((step, i) => ({
    ...step,
    top: (items[i].offsetTop + items[i].offsetHeight / 2) / room.scale,
  }));
  const unscrolledLayout = layOutSpacetime(run, room, { ...scale, steps, scrollPosition: 0 });
  const { length, window, isSideways } = unscrolledLayout;
  const offset = isSideways ? 'scrollLeft' : 'scrollTop';
  const overflow = Math.min((length - window) * room.scale, SCROLL_LENGTH_MAX);
  const stretch = overflow > 0 ? (length - window) / overflow : 1;
  const layout = layOutSpacetime(run, room, {
    ...scale,
    steps,
    scrollPosition: box[offset] * stretch,
  });
  return {
    layout,
    room,
    /** How far the box can scroll, in screen px. */
    overflow,
    /**
     * Scrolls to a tick.
     * @param {number} tick
     * @param {number} [position] where to put the tick in the window, from 0 to 1. If omitted, the
     *   diagram scrolls only when the tick is out of view
     */
    scrollTo(tick, position) {
      const fraction = (layout.playheadAlong(tick) - layout.time.start) / window;
      if (position === undefined && fraction > VISIBLE_RANGE.start && fraction < VISIBLE_RANGE.end)
        return;
      box[offset] += ((fraction - (position ?? 0.5)) * window) / stretch;
    },
  };
}

/**
 * Gives the empty box around the canvas the length of the whole run.
 * @param {HTMLElement} unscrolledLayout
 * @param {ReturnType<typeof layOutViewport>} viewport
 */
function resize({ style }, { layout: { isSideways }, room: { width, height, scale }, overflow }) {
  style.inlineSize = isSideways ? `${width * scale + overflow}px` : '';
  style.blockSize = isSideways ? '100%' : `${height * scale + overflow}px`;
}

/**
 * Scrolls with the playhead.
 * @param {ReturnType<typeof layOutViewport>} viewport
 * @param {State} state
 * @param {State | null} previous
 * @param {boolean} isPaused true while the mouse is over the diagram, which pauses auto-scrolling
 */
function followPlayhead({ scrollTo }, state, previous, isPaused) {
  const isNewRun = state.phase !== previous?.phase || state.scenario !== previous.scenario;
  const hasMoved = state.now !== previous?.now || state.entry !== previous.entry;
  if (isNewRun || (hasMoved && !isPaused)) scrollTo(state.now);
}

/** @type {Mount<ViewServices>} */
export const mount = defineView((host) => {
  const { store, query, update } = host;
  /** @type {SpacetimeLayout | null} */
  let paintedLayout = null;
  let magnification = 1;
  const viewState = host.persistentState({
    scale: /** @type {Scale} */ ({ timeScaleKind: 'events', zoom: 0 }),
  });
  const box = () => query('.canvas-scroll');
  const viewport = (/** @type {Run} */ run) =>
    layOutViewport(box(), run, store.state(), viewState.scale);
  const minZoomFor = (/** @type {Run} */ run) =>
    zoomToFit(run, paintedLayout?.size ?? INITIAL_SIZE, viewState.scale.timeScaleKind);

  /**
   * Changes the time scale or zoom. The diagram stays centred on the playhead if that was visible,
   * or else on the middle of the window.
   * @param {Partial<Scale>} change
   */
  function setScale(change) {
    const run = store.run();
    const { now } = store.state();
    if (!run || !paintedLayout) return;
    const { from, until } = paintedLayout;
    viewState.scale = { ...viewState.scale, ...change };
    update();
    viewport(run).scrollTo(now >= from && now <= until ? now : (from + until) / 2, 0.5);
  }
  /**
   * Up and down select the next message; plus and minus zoom.
   * @param {KeyboardEvent} event
   */
  function onKey(event) {
    const run = store.run();
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const zoom = { '+': 1, '=': 1, '-': -1 }[event.key];
    if (!run || event.ctrlKey || event.metaKey || event.altKey || !(step || zoom)) return;
    event.preventDefault();
    event.stopPropagation();
    if (zoom)
      setScale({ zoom: clamp(viewState.scale.zoom + zoom, minZoomFor(run), ZOOM_EXPONENT_MAX) });
    const id = step ? nextMessage(buildSpacetimeScene(store, run), step) : null;
    if (id === null) return;
    store.dispatch(selectAction('message', id));
    viewport(run).scrollTo(run.trace.messages.departed[id]);
  }
  /** @param {MouseEvent} event */
  const pointOf = (event) => pointerPosition(query('canvas'), event, magnification);
  /** @param {MouseEvent} event */
  function targetAt(event) {
    const run = store.run();
    if (!run || !paintedLayout || event.target !== query('canvas')) return null;
    return hitTest(buildSpacetimeScene(store, run), paintedLayout, pointOf(event));
  }
  /** @param {MouseEvent} event */
  function onClick(event) {
    const hit = targetAt(event);
    if (hit) return store.dispatch({ type: 'select', target: hit });
    if (!paintedLayout) return;
    const { along } = toDiagramCoordinates(paintedLayout, pointOf(event));
    if (along > paintedLayout.time.start)
      store.dispatch({ type: 'seek', now: paintedLayout.tickAt(along) });
  }

  trackHover(host, targetAt);
  return {
    responsive: true,
    render(state, run) {
      if (run && !run.trace.header.has_messages)
        return html`<p class="quiet pad">${t('spacetime-no-messages')}</p>`;
      const steps = counterexampleSteps(state, run);
      const report = steps.length > 0 && shownCounterexample(state);
      return html`<div class="spacetime">
        ${run && report ? counterexampleHeading(steps, report, customNames(run.trace.header)) : toolbar(viewState.scale, run ? minZoomFor(run) : 0, Boolean(run?.index.votes.hasRounds), setScale)}
        <div class="canvas-scroll" tabindex="-1" @scroll=${update}>
          ${run && report ? stepList(store, steps, run) : nothing}
          <div class="canvas-whole"><canvas class="canvas-view" role="img" tabindex="0"
            aria-label="${t('spacetime-title')}. ${t('spacetime-keys')}"
            @click=${onClick} @keydown=${onKey}></canvas></div></div></div>`;
    },
    updated(state, previous) {
      const run = store.run();
      if (!run?.trace.header.has_messages || box().clientWidth < WIDTH_MIN) return;
      resize(query('.canvas-whole'), viewport(run));
      followPlayhead(viewport(run), state, previous, isHovered(box()));
      const { layout, room } = viewport(run);
      const scene = buildSpacetimeScene(store, run);
      magnification = room.scale;
      const draw = (/** @type {Pen} */ pen) => drawSpacetime(pen, scene, layout);
      paint(query('canvas'), { size: layout.size, draw }, magnification);
      Object.assign(query('canvas').dataset, { from: layout.from, until: layout.until });
      paintedLayout = layout;
    },
  };
});

/**
 * Returns the message that was sent right after the selected one, or right before it if `step` is
 * -1. If no message is selected, the search starts at the playhead.
 * @param {SpacetimeScene} scene
 * @param {number} step
 * @returns {number | null}
 */
export function nextMessage({ trace: { messages }, index, selection, now }, step) {
  if (selection?.kind !== 'message') {
    const all = index.inFlightDuring(now, step > 0 ? Infinity : now);
    return all.at(step > 0 ? 0 : -1) ?? null;
  }
  const from = messages.departed[selection.id];
  const candidates =
    step > 0 ? index.inFlightDuring(from, Infinity) : index.inFlightDuring(0, from);
  const position = candidates.indexOf(selection.id);
  return (position < 0 ? null : candidates[position + step]) ?? null;
}
