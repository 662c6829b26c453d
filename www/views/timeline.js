// The timeline: a slider for the playhead, with the rounds and important events as marks,
// and the buttons to play and step.

import { html, svg } from 'lit';
import { defineView, inputValue } from '../ui/view.js';
import * as icons from '../ui/icons.js';
import { SPEEDS } from '../store/state.js';
import { placeLabels } from '../draw/text-layout.js';
import { t, tFor } from '../i18n/index.js';
import { milestonesOf } from '../trace/milestones.js';
import { MS } from '../trace/time.js';
import { stepFrom } from './narration/step.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */

const PAGE_STEP = 0.1;
/** Of more rounds, only some are marked. */
const ROUNDS_MAX = 30;
/** The labels of so many milestones are placed before those of the rounds. */
const BEFORE_ROUNDS = 2;

/** @param {State} state @param {number} tick */
const share = (state, tick) => (state.ticks > 0 ? Math.min(tick / state.ticks, 1) : 0);
/** @param {State} state @param {number} tick */
const percent = (state, tick) => `${(100 * share(state, tick)).toFixed(3)}%`;

/** The starts of rounds and the milestones. Their labels are placed in this order.
 * @param {State} state @param {Run} run @returns {{ kind: string, tick: number, text: string
 *   }[]} */
export function marks({ lesson }, run) {
  const bands = run.index.roundBands();
  const rounds = bands
    .filter((_, i) => i % Math.ceil(bands.length / ROUNDS_MAX) === 0)
    .map(({ round, from }) => ({
      kind: 'round',
      tick: from,
      text: t('timeline-round', { round }),
    }));
  // Milestones would be those of only one world.
  const milestones = (lesson?.runs.length ? [] : milestonesOf(run)).map((one) => ({
    ...one,
    text: tFor(run.trace.header, `timeline-mark.${one.kind}`),
  }));
  return milestones.toSpliced(BEFORE_ROUNDS, 0, ...rounds);
}

/** @param {State} state */
function timeText({ now, ticks: end }) {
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
    spans.map((span, rank) => ({
      x: Number(span.dataset.share) * width,
      width: span.offsetWidth,
      rank,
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
  store.dispatch({ type: 'seek', now: store.state().ticks * along });
}

/** @param {State} state @param {Store} store */
function slider(state, store) {
  const run = store.run();
  const ready = state.phase === 'ready' && run;
  const page = (/** @type {number} */ sign) =>
    store.dispatch({ type: 'seek', now: state.now + sign * PAGE_STEP * state.ticks });
  const x = percent(state, state.now);
  const all = ready ? marks(state, run) : [];
  const lines = all.map(
    ({ kind, tick }) => svg`<line class="mark mark-${kind}"
    x1=${percent(state, tick)} x2=${percent(state, tick)} y1="4" y2="20" />`,
  );
  const labels = all.map(
    ({ kind, tick, text }) => html`<span class="label label-${kind}"
    data-share=${share(state, tick)}>${text}</span>`,
  );
  return html`<div class="line">
    <div class="track" role="slider" tabindex="0" aria-label=${t('timeline-slider')}
      aria-valuemin="0" aria-valuemax=${state.ticks} aria-valuenow=${state.now}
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
        <rect class="rail" y="9.5" width="100%" height="5" rx="2.5" />${lines}
        <rect class="played" y="9.5" width=${x} height="5" rx="2.5" />
        <circle class="knob" cx=${x} cy="12" r="9" />
      </svg>
    </div>
    <div class="labels" aria-hidden="true">${labels}</div>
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
  const seek = (/** @type {number} */ tick) => () => store.dispatch({ type: 'seek', now: tick });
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
    reads: ['now', 'phase', 'playing', 'speed', 'scenario', 'ticks'],
    render: (state) => html`${controls(state, store)}${slider(state, store)}`,
    updated: onUpdate,
    dispose: () => observer.disconnect(),
  };
});
