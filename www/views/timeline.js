// The timeline: a slider for the playhead, with the rounds as bands and important events as marks,
// and the buttons to play and step.

import { html, svg } from 'lit';
import { defineView, inputValue } from '../ui/view.js';
import * as icons from '../ui/icons.js';
import { SPEEDS } from '../store/state.js';
import { placeLabels } from '../draw/text-layout.js';
import { algorithmTitle } from '../i18n/core.js';
import { t } from '../i18n/index.js';
import { MS } from '../trace/time.js';
import { stepFrom } from './narration/step.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */

const PAGE_STEP = 0.1;
/** Each round has a lane above the slider. */
const LANES = { top: 2, height: 14 };
/** The labels of long rounds are placed before those of short ones. */
const ROUND_RANK = 30;
/** The order in which the labels of marks are placed. */
const RANK = /** @type {Record<string, number>} */ ({
  'first-unanimous': 0,
  'first-wrong-decision': 0,
  'first-decision': 2,
  'first-lie': 40,
  'first-silence': 41,
  'last-decision': 60,
  'first-reverse': 0,
  ship: 1,
  'first-tampered': 1,
  partition: 1,
  heal: 2,
  'first-reorganise': 3,
  'first-confirm': 4,
  'first-crash': 5,
  'first-item': 6,
  'first-block': 7,
});
/** With more rounds, they share one lane, and only some boundaries are drawn. */
const ROUNDS_MAX = 60;
const EDGES_MAX = 30;

/** @param {State} state @param {number} t */
const share = (state, t) => (state.ticks > 0 ? Math.min(t / state.ticks, 1) : 0);
/** @param {State} state @param {number} t */
const percent = (state, t) => `${(100 * share(state, t)).toFixed(3)}%`;

/** Merges rounds until their bands are wide enough to see.
 * @param {import('../trace/timeline.js').Band[]} bands */
function mergeBands(bands) {
  const every = Math.ceil(bands.length / ROUNDS_MAX);
  if (every === 1) return bands;
  return bands
    .filter((_, i) => i % every === 0)
    .map((band, i) => ({
      ...band,
      to: bands[Math.min((i + 1) * every, bands.length) - 1].to,
    }));
}

/** @param {State} state @param {string} classes @param {number} tick */
const verticalLine = (state, classes, tick) => svg`<line class=${classes}
  x1=${percent(state, tick)} x2=${percent(state, tick)} y1="1" y2="29" />`;

/**
 * A period in one of several lanes.
 * @param {State} state @param {string} classes @param {{from: number, to: number}} period
 */
function bar(state, classes, { from, to }, lane = 0, lanes = 1) {
  const height = LANES.height / lanes;
  const length = Math.max(Math.min(to, state.ticks) - from, state.ticks / 500);
  return svg`<rect class=${classes} rx="1" x=${percent(state, from)} y=${LANES.top + height * lane}
    width=${percent(state, length)} height=${Math.max(height - 0.7, 0.8)} />`;
}

/**
 * When each node was offline. The selected node fills all lanes.
 * @param {State} state @param {Run} run
 */
function offlineShapes(state, { trace, index: { network } }) {
  if (!network) return null;
  const { n } = trace.header;
  const selected =
    state.selection?.kind === 'node' ? network.offlinePeriods(state.selection.id) : [];
  const lanes = Array.from({ length: n }, (_, node) =>
    network.offlinePeriods(node).map((period) => bar(state, 'down', period, node, n)),
  );
  return [lanes, selected.map((period) => bar(state, 'down down-chosen', period))];
}

/** The rounds, or the one band of a network. @param {State} state @param {Run} run */
function bandShapes(state, { index }) {
  const bands = mergeBands(index.roundBands());
  const lanes = index.network ? 1 : index.votes ? 2 : bands.length;
  return bands.map(({ from, to, earliest }, i) => {
    const kind = index.network ? 'band-phase' : from <= state.t && state.t < to ? 'band-now' : '';
    return [
      bar(state, `band ${kind}`, { from: earliest, to }, i % lanes, lanes),
      i > 0 && bands.length <= EDGES_MAX ? verticalLine(state, 'band-edge', from) : null,
    ];
  });
}

/** The events to mark. @param {State} state @param {Run} run */
export function marks({ lesson }, { index }) {
  // They would be those of only one world.
  if (lesson?.runs.length) return [];
  return index
    .milestones()
    .filter(({ kind }) => kind in RANK)
    .filter(({ kind }) => index.votes || kind !== 'last-decision')
    .filter(({ kind }) => !(index.network && kind === 'first-decision'));
}

/** @param {State} state @param {Run} run */
const markShapes = (state, run) =>
  marks(state, run).map((mark) => verticalLine(state, `mark mark-${mark.kind}`, mark.t));

/** @param {Run} run @param {number} round */
function bandName({ trace, index: { network } }, round) {
  return network ? algorithmTitle(trace.header.algorithm) : t('timeline-round', { round });
}

/** @param {State} state @param {Run} run */
function labelsOf(state, run) {
  /** @param {string} kind @param {number} tick @param {number} rank @param {string} text */
  const label = (kind, tick, rank, text) => html`<span class="label label-${kind}"
    data-share=${share(state, tick)} data-rank=${rank}>${text}</span>`;
  return [
    mergeBands(run.index.roundBands()).map(({ round, from, to }) =>
      label('round', from, ROUND_RANK * (1 - share(state, to - from)), bandName(run, round)),
    ),
    marks(state, run).map(({ kind, t: tick }) =>
      label(kind, tick, RANK[kind], t(`timeline-mark.${kind}`)),
    ),
  ];
}

/** @param {State} state */
function timeText({ t: now, ticks: end }) {
  const inMs = (/** @type {number} */ tick) => Number((tick / MS).toFixed(tick < 100 * MS ? 1 : 0));
  return t('timeline-slider.duration', { now: inMs(now), end: inMs(end) });
}

/** Places the labels so that they do not touch, and hides those without space.
 * @param {HTMLElement} el */
function positionLabels(el) {
  const line = el.querySelector('.labels');
  if (!line) return;
  const spans = /** @type {HTMLElement[]} */ ([...line.querySelectorAll('.label')]);
  if (spans.length === 0) return;
  const width = line.clientWidth;
  const starts = placeLabels(
    spans.map((span) => ({
      x: Number(span.dataset.share) * width,
      width: span.offsetWidth,
      rank: Number(span.dataset.rank),
    })),
    width,
  );
  spans.forEach((span, index) => {
    const start = starts[index];
    span.classList.toggle('label-off', start === null);
    span.style.setProperty('inset-inline-start', `${start ?? 0}px`);
  });
}

/** @param {Store} store @param {PointerEvent} event */
function seekTo(store, event) {
  const track = /** @type {HTMLElement} */ (event.currentTarget);
  const { left, width } = track.getBoundingClientRect();
  const along = Math.min(Math.max((event.clientX - left) / Math.max(width, 1), 0), 1);
  store.dispatch({ type: 'seek', t: store.state().ticks * along });
}

/** @param {State} state @param {Store} store */
function slider(state, store) {
  const run = store.run();
  const ready = state.phase === 'ready' && run;
  const page = (/** @type {number} */ sign) =>
    store.dispatch({ type: 'seek', t: state.t + sign * PAGE_STEP * state.ticks });
  const x = percent(state, state.t);
  return html`<div class="line">
    <div class="track" role="slider" tabindex="0" aria-label=${t('timeline-slider')}
      aria-valuemin="0" aria-valuemax=${state.ticks} aria-valuenow=${state.t}
      aria-valuetext=${timeText(state)} aria-disabled=${ready ? 'false' : 'true'}
      @pointerdown=${(/** @type {PointerEvent} */ event) => {
        /** @type {Element} */ (event.currentTarget).setPointerCapture(event.pointerId);
        seekTo(store, event);
      }}
      @pointermove=${(/** @type {PointerEvent} */ event) => {
        if (event.buttons & 1) seekTo(store, event);
      }}
      @keydown=${(/** @type {KeyboardEvent} */ event) => {
        if (event.key === 'PageUp') page(1);
        if (event.key === 'PageDown') page(-1);
      }}>
      <svg class="bands" aria-hidden="true">
        <rect class="rail" x="0" y="20" width="100%" height="5" rx="2.5" />
        ${ready ? bandShapes(state, run) : null}
        ${ready ? offlineShapes(state, run) : null}
        ${ready ? markShapes(state, run) : null}
        <rect class="played" x="0" y="20" width=${x} height="5" rx="2.5" />
        <line class="hair" x1=${x} x2=${x} y1="1" y2="22" />
        <circle class="knob" cx=${x} cy="22.5" r="8" />
      </svg>
    </div>
    <div class="labels" aria-hidden="true">${ready ? labelsOf(state, run) : null}</div>
  </div>`;
}

/** @param {string} label @param {unknown} icon @param {() => void} onClick @param {boolean} off */
function button(label, icon, onClick, off, extra = '') {
  return html`<button class="tool ${extra}" aria-label=${label} title=${label} ?disabled=${off}
    @click=${onClick}>${icon}</button>`;
}

/** @param {State} state @param {Store} store */
function controls(state, store) {
  const off = state.phase !== 'ready';
  const seek = (/** @type {number} */ t) => () => store.dispatch({ type: 'seek', t });
  const { playing, ticks, speed } = state;
  return html`<div class="tools">
    ${button(t('timeline-start'), icons.toStart, seek(0), off)}
    ${button(t('timeline-previous'), icons.stepBack, () => seek(stepFrom(store, -1))(), off)}
    ${button(
      playing ? t('timeline-pause') : t('timeline-play'),
      playing ? icons.pause : icons.play,
      () => store.dispatch({ type: 'play', on: !playing }),
      off,
      'tool-play',
    )}
    ${button(t('timeline-next'), icons.stepForward, () => seek(stepFrom(store, 1))(), off)}
    ${button(t('timeline-end'), icons.toEnd, seek(ticks), off)}
    <label class="speed"><span class="unseen">${t('timeline-speed')}</span>
      <select @change=${(/** @type {Event} */ event) =>
        store.dispatch({ type: 'speed', speed: Number(inputValue(event)) })}>${SPEEDS.map(
        (one) =>
          html`<option value=${one} .selected=${one === speed}
            >${t('timeline-speed.option', { speed: one })}</option>`,
      )}</select></label>
  </div>`;
}

export const mount = defineView(({ el, store }) => {
  let positionedFor = '';
  const observer = new ResizeObserver(() => positionLabels(el));
  const onUpdate = (/** @type {State} */ state) => {
    const key = `${state.scenario} ${state.phase}`;
    if (key === positionedFor) return;
    positionedFor = key;
    // Called after the page has laid out the timeline. Reading widths here would force an extra
    // layout.
    observer.unobserve(el);
    observer.observe(el);
  };
  return {
    reads: ['t', 'phase', 'playing', 'speed', 'scenario', 'ticks', 'selection'],
    render: (state) => html`${controls(state, store)}${slider(state, store)}`,
    updated: onUpdate,
    dispose: () => observer.disconnect(),
  };
});
