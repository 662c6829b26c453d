// Renders the timeline, which is a slider for the playhead with a mark for each Story entry. It
// also renders the buttons that play the run, step through it and jump to its end.

import { html, svg } from 'lit';
import { selectOptions } from '../ui/setting-fields.js';
import { iconButton } from '../ui/buttons.js';
import { watchDrag } from '../ui/drag.js';
import { defineView, withInputValue } from '../ui/view.js';
import * as icons from '../ui/icons.js';
import { roundText } from '../ui/names.js';
import { SPEEDS } from '../store/state.js';
import { t } from '../i18n/index.js';
import { sliderScale } from '../trace/time-scale.js';
import { MS } from '../trace/time.js';
import { listedEntries, displayedStory } from './story/displayed.js';
import { stepAction } from './story/step.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Action, State } from '../store/state.js' */

/**
 * @typedef {(createAction: () => Action) => void} Move dispatches an action once all queued edits
 *   have produced their run
 */

/**
 * The scale that maps ticks to positions on the slider.
 * @param {Store} store
 */
function currentSliderScale(store) {
  const state = store.state();
  const ticks = displayedStory(state, store.run()).map(({ tick }) => Math.min(tick, state.ticks));
  return sliderScale(ticks, state.ticks);
}

/** @param {State} state */
function timeText({ now, ticks: end }) {
  const inMs = (/** @type {number} */ tick) => Number((tick / MS).toFixed(tick < 100 * MS ? 1 : 0));
  return t('timeline-slider.duration', { now: inMs(now), end: inMs(end) });
}

/**
 * @param {Store} store
 * @param {Move} move
 * @param {PointerEvent} event
 */
function seekTo(store, move, event) {
  const track = /** @type {HTMLElement} */ (event.currentTarget);
  const { left, width } = track.getBoundingClientRect();
  const fraction = (event.clientX - left) / Math.max(width, 1);
  move(() => ({ type: 'seek', now: currentSliderScale(store).tickAt(fraction) }));
}

/**
 * @param {Store} store
 * @param {Move} move
 * @param {PointerEvent} event
 */
function beginDrag(store, move, event) {
  const track = /** @type {Element} */ (event.currentTarget);
  const { now } = store.state();
  track.setPointerCapture(event.pointerId);
  watchDrag(store, {
    stop: () => track.releasePointerCapture(event.pointerId),
    revert: () => move(() => ({ type: 'seek', now })),
  });
  seekTo(store, move, event);
}

/**
 * @param {State} state
 * @param {Store} store
 * @param {Move} move
 */
function slider(state, store, move) {
  const run = store.run();
  const isReady = state.phase === 'ready' && run;
  const { position: toFraction } = currentSliderScale(store);
  const percent = (/** @type {number} */ tick) => `${(100 * toFraction(tick)).toFixed(3)}%`;
  const x = percent(state.now);
  const round = run && roundText(run.trace.header, state.now);
  const time = run?.ui.clock?.timeText?.(run, state.now);
  const moment = time ? round || time : [timeText(state), round].filter(Boolean).join(', ');
  const story = listedEntries(displayedStory(state, run));
  const lines = story.map(
    ({ tick, failure }) => svg`<line class="mark" ?data-wrong=${failure && tick <= state.now}
    x1=${percent(tick)} x2=${percent(tick)} y1="0.4em" y2="2em" />`,
  );
  return html`<div class="track" role="slider" tabindex="0" aria-label=${t('timeline-slider')}
      aria-valuemin="0" aria-valuemax=${state.ticks} aria-valuenow=${state.now}
      aria-valuetext=${moment} aria-disabled=${!isReady}
      @pointerdown=${(/** @type {PointerEvent} */ event) => beginDrag(store, move, event)}
      @pointermove=${(/** @type {PointerEvent} */ event) => {
        const track = /** @type {Element} */ (event.currentTarget);
        if (track.hasPointerCapture(event.pointerId)) seekTo(store, move, event);
      }}>
      <svg class="bands" aria-hidden="true">
        ${lines}<rect class="rail" y="0.95em" width="100%" height="0.5em" rx="0.25em" />
        <rect class="played" y="0.95em" width=${x} height="0.5em" rx="0.25em" />
        <circle class="knob" cx=${x} cy="1.2em" r="0.9em" />
      </svg>
    </div>`;
}

/**
 * @param {State} state
 * @param {Store} store
 * @param {Move} move
 */
function controls(state, store, move) {
  const disabled = state.phase !== 'ready';
  /** @type {(name: string, icon: unknown, direction: 1 | -1) => unknown} */
  const step = (name, icon, direction) =>
    iconButton(name, icon, t(`timeline-${name}`), () => move(() => stepAction(store, direction)), {
      disabled,
    });
  const action = state.playing ? 'pause' : 'play';
  const toggle = () => move(() => ({ type: 'play', on: !store.state().playing }));
  const className = 'tool tool-play';
  return html`<div class="tools">${step('previous', icons.stepBack, -1)}
    ${iconButton('play', icons[action], t(`timeline-${action}`), toggle, { className, disabled })}
    ${step('next', icons.stepForward, 1)}</div>`;
}

/** @type {import('../ui/view.js').Mount<{ commands: Commands }>} */
export const mount = defineView(({ store }, { commands }) => {
  /** @type {Move} */
  const move = (createAction) => commands.afterRun(() => store.dispatch(createAction()));
  return {
    reads: ['now', 'phase', 'playing', 'ticks', (state) => displayedStory(state, store.run())],
    render: (state) => html`${controls(state, store, move)}${slider(state, store, move)}`,
  };
});

/**
 * The controls after the slider: the button that jumps to the end, and the speed menu.
 * @type {import('../ui/view.js').Mount<{ commands: Commands }>}
 */
export const endAndSpeedControls = defineView(({ store }, { commands }) => ({
  reads: ['speed', 'phase'],
  render(state) {
    const choose = withInputValue((speed) =>
      store.dispatch({ type: 'speed', speed: Number(speed) }),
    );
    const speeds = selectOptions(SPEEDS, state.speed, (speed) =>
      t('timeline-speed.option', { speed }),
    );
    const toEnd = () => commands.afterRun(() => store.dispatch({ type: 'seek', now: Infinity }));
    const buttonOptions = { className: 'tool tool-end', disabled: state.phase !== 'ready' };
    return html`${iconButton('end', icons.toEnd, t('timeline-end'), toEnd, buttonOptions)}
      <select aria-label=${t('timeline-speed')} @change=${choose}>${speeds}</select>`;
  },
}));
