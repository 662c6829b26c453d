// The map view: for which values of two settings a property holds. A form chooses the settings, a
// grid over the picture takes clicks and keys, and a card describes the selected cell.

import { html, nothing, render, svg } from 'lit';
import { capitalize, has, t } from '../../i18n/index.js';
import { algorithmIn, behaviourOf } from '../../store/algorithms.js';
import {
  cellsOf,
  readValues,
  requestFor,
  seeded,
  SEEDS_MAX,
  valuesFor,
  variable,
} from '../../store/map.js';
import { labelOf } from '../../ui/fields.js';
import * as icons from '../../ui/icons.js';
import { behaviourLine, fewHonestNote, programFault, settingsText } from '../../ui/many-runs.js';
import { defineView, inputValue, paint } from '../../ui/view.js';
import { drawMap } from './diagram.js';
import {
  cellDescriptions,
  cellSentence,
  formatCompact,
  measureName,
  measuresOf,
  planShown,
  propertiesOf,
  sceneOf,
  shownOf,
  statesOf,
  subjectName,
} from './scene.js';

/** @import { Algorithm, Bin, Outcome } from '../../pkg/types.js' */
/** @import { MapState, State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { CellState, MapRequest, Plan } from '../../store/map.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { MapLayout, MapScene } from './diagram.js' */

/** @param {Store} store @param {Commands} commands */
function handlers(store, commands) {
  const choose = (/** @type {number} */ selectedCell) =>
    store.dispatch({ type: 'map', change: { selectedCell } });
  return {
    descriptions: cellDescriptions(store.state()),
    choose,
    open(/** @type {number} */ index) {
      choose(index);
      const state = store.state();
      const plan = planShown(state);
      const shows = plan && statesOf(state)[index]?.shows;
      if (shows) showRun(store, commands, shows);
    },
  };
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ store, query }, { commands }) => {
  const touch = matchMedia('(pointer: coarse)').matches;
  return {
    reads: ['map', 'preview', 'description', 'phase'],
    responsive: true,
    render: (state) => html`<div class="map">
      <div class="map-tools">${tools(state, store, commands)}</div>
      <div class="map-figure"><div class="map-over"></div>
        <svg class="diagram" role="img" aria-label=${t('map-title')}></svg></div>
      <div class="map-side">${card(store, commands)}</div></div>`,
    updated(state) {
      commands.updateMap();
      const map = sceneOf(state, query('.map-figure').clientWidth, touch);
      if (!map) {
        render(null, query('.map-over'));
        return paint(query('.diagram'), null);
      }
      const { scene, layout } = map;
      paint(query('.diagram'), { size: layout.size, draw: (pen) => drawMap(pen, scene, layout) });
      drawGrid(query('.map-over'), scene, layout, handlers(store, commands));
    },
  };
});

/** @param {MapRequest} request @returns {string} what is wrong with it, or nothing */
function formError({ across, down, seeds }) {
  if (across.key === down.key) return t('map-same-keys');
  if (!readValues(across.values) || !readValues(down.values)) return t('map-no-values');
  const fits = /^\d+$/.test(seeds) && Number(seeds) >= 1 && Number(seeds) <= SEEDS_MAX;
  return fits ? '' : t('map-no-seeds', { most: SEEDS_MAX });
}

/** @typedef {(alter: (request: MapRequest) => Partial<MapRequest>) => void} EditRequest
 *   changes the newest request, because two fields may change within one frame */

/** @param {State} state @param {(change: Partial<MapState>) => void} set */
function shown(state, set) {
  const show = shownOf(state);
  const one = (/** @type {string} */ value, /** @type {string} */ name) =>
    html`<option value=${value} .selected=${value === show}>${name}</option>`;
  const measures = measuresOf(state.map.cells);
  return html`<label class="map-field">${t('map-show')}<select class="field" data-show
      @change=${(/** @type {Event} */ event) => set({ show: inputValue(event) })}>
    ${propertiesOf(state).map((name) => one(name, subjectName(name)))}
    ${
      measures.length > 0
        ? html`<optgroup label=${t('map-measures')}>${measures.map((name) =>
            one(name, measureName(name)),
          )}</optgroup>`
        : nothing
    }</select></label>`;
}

/** @param {State} state @param {Algorithm} algorithm @param {'across' | 'down'} side
 * @param {EditRequest} edit */
function axis({ description, preview, map }, algorithm, side, edit) {
  const request = requestFor(map.request, algorithm, preview?.valid);
  const params = description ? variable(description, algorithm.name) : [];
  const change = (/** @type {Partial<MapRequest['across']>} */ part) =>
    edit((now) => ({ [side]: { ...now[side], ...part } }));
  const choose = (/** @type {string} */ key) => {
    const param = params.find((one) => one.key === key);
    const now = preview?.valid?.values[key] ?? '';
    change({ key, values: param ? valuesFor(param, now) : request[side].values });
  };
  const name = (/** @type {string} */ key) =>
    has(`map-setting.${key}`) ? t(`map-setting.${key}`) : `${labelOf(algorithm, key)} (${key})`;
  return html`<label class="map-field">${t(side === 'across' ? 'map-across' : 'map-down')}<select class="field" data-axis=${side}
      @change=${(/** @type {Event} */ event) => choose(inputValue(event))}>
    ${params.map(
      ({ key }) =>
        html`<option value=${key} .selected=${key === request[side].key}>${name(key)}</option>`,
    )}</select></label>
    <label class="map-field">${t('map-values')}<input class="field" data-values=${side}
      aria-label=${t('map-values-of', { setting: name(request[side].key) })} .value=${request[side].values}
      @input=${(/** @type {Event} */ event) => change({ values: inputValue(event) })}></label>`;
}

/** What the faulty did in the runs of a map, and the first error of a program.
 * @param {State} state @param {Plan} plan */
function aboutRuns(state, plan) {
  const {
    map: { cells },
    preview,
  } = state;
  if (!preview?.valid) return nothing;
  const at = cells.findIndex(({ fault }) => fault);
  const fault = cells[at]?.fault;
  const varies = [plan.across.key, plan.down.key].includes('strategy');
  return html`${
    varies ? nothing : behaviourLine(preview.valid, behaviourOf(state, plan.base).now)
  }${fault ? programFault(cellsOf(plan)[at], fault) : nothing}`;
}

/** @param {State} state @param {Store} store @param {Commands} commands */
export function tools(state, store, { drawMap }) {
  const { map } = state;
  const algorithm = algorithmIn(state);
  if (!algorithm) return nothing;
  const set = (/** @type {Partial<MapState>} */ change) => store.dispatch({ type: 'map', change });
  /** @type {EditRequest} */
  const edit = (how) => {
    const now = requestFor(store.state().map.request, algorithm, state.preview?.valid);
    set({ request: { ...now, ...how(now) } });
  };
  const request = requestFor(map.request, algorithm, state.preview?.valid);
  const wrong = formError(request);
  const plan = planShown(state);
  const busy = map.phase === 'running';
  const slow = !plan && algorithm.speed !== 'fast';
  const status =
    wrong ||
    map.message ||
    (busy
      ? t('map-progress', { done: map.cells.length - map.left, all: map.cells.length })
      : plan
        ? t('map-done', { all: map.cells.length })
        : slow
          ? t('map-slow')
          : '');
  return html`<h2 class="map-title">${t('map-title')}</h2>
    <p class="small quiet">${t('map-intro')}</p>
    <div class="map-row">${plan ? shown(state, set) : nothing}</div>
    <details class="more map-settings"><summary>${t('map-settings')}</summary>
      <div class="map-axes">${axis(state, algorithm, 'across', edit)}${axis(
        state,
        algorithm,
        'down',
        edit,
      )}
        <label class="map-field">${t('map-seeds')}<input class="field" data-seeds inputmode="numeric"
          .value=${request.seeds} @input=${(/** @type {Event} */ event) =>
            edit(() => ({ seeds: inputValue(event) }))}></label></div></details>
    <div class="map-row">
      ${
        busy
          ? html`<button data-action="map-stop"
          @click=${drawMap.abort}>${t('map-stop')}</button>`
          : html`<button class=${plan ? '' : 'primary'} data-action="map-draw"
          ?disabled=${wrong !== ''} @click=${() => drawMap()}>${
            plan ? t('map-again') : t('map-draw')
          }</button>`
      }
      <span role="status" class="small quiet" data-map=${map.phase}>${status}</span>
      <span class="map-away">
        <button class="ghost icon-only map-widen" data-action="map-wide"
          aria-pressed=${map.fullWidth}
          aria-label=${map.fullWidth ? t('map-narrow') : t('map-wide')}
          title=${map.fullWidth ? t('map-narrow') : t('map-wide')}
          @click=${() => set({ fullWidth: !map.fullWidth })}>${icons.expand}</button></span></div>
    ${plan ? aboutRuns(state, plan) : nothing}`;
}

/**
 * @typedef {object} Handlers
 * @property {string[]} descriptions of the cells
 * @property {(index: number) => void} choose
 * @property {(index: number) => void} open
 */

/** @param {string} key @param {number} at @param {MapLayout} layout @returns {number | null} */
export function cellAfter(key, at, { columns, rows }) {
  const [row, column] = [Math.floor(at / columns), at % columns];
  const last = columns * rows - 1;
  /** @type {Record<string, number>} */
  const to = {
    ArrowRight: column + 1 < columns ? at + 1 : at,
    ArrowLeft: column > 0 ? at - 1 : at,
    ArrowDown: row + 1 < rows ? at + columns : at,
    ArrowUp: row > 0 ? at - columns : at,
    Home: row * columns,
    End: row * columns + columns - 1,
    PageUp: column,
    PageDown: last - (columns - 1 - column),
  };
  return to[key] ?? null;
}

/**
 * @param {HTMLElement} el
 * @param {MapScene} scene @param {MapLayout} layout @param {Handlers} handlers
 */
function drawGrid(el, scene, layout, { descriptions, choose, open }) {
  const { columns, rows, left, top, cellWidth, cellHeight } = layout;
  const measures = { left, top, wide: cellWidth, high: cellHeight };
  for (const [name, value] of Object.entries(measures)) {
    el.style.setProperty(`--map-${name}`, `${value}px`);
  }
  el.style.setProperty('--map-columns', String(columns));
  const at = Math.min(scene.chosen ?? 0, columns * rows - 1);
  const onKey = (/** @type {KeyboardEvent} */ event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    // Keys may come faster than the picture is drawn, so the focused cell counts.
    const here = Number(/** @type {HTMLElement} */ (event.target).dataset.at ?? at);
    const to = cellAfter(event.key, here, layout);
    // The space bar belongs to the page: it plays the run that was opened.
    const opens = event.key === 'Enter';
    if (to === null && !opens) return;
    event.preventDefault();
    event.stopPropagation();
    if (opens) return open(here);
    choose(Number(to));
    /** @type {HTMLElement | null} */ (el.querySelector(`[data-at="${to}"]`))?.focus();
  };
  render(
    html`<div class="map-grid" role="grid" aria-label=${t('map-grid', { across: scene.across, down: scene.down })}
    @keydown=${onKey}>${Array.from(
      { length: rows },
      (_, row) =>
        html`<div role="row">${Array.from({ length: columns }, (__, column) => {
          const index = row * columns + column;
          return html`<div role="gridcell" data-at=${index} data-kind=${scene.states[index].kind}
          tabindex=${index === at ? 0 : -1} aria-selected=${index === at}
          aria-label=${descriptions[index]} @click=${() => open(index)}></div>`;
        })}</div>`,
    )}</div>`,
    el,
  );
}

/** Shows a run of the map, beside which the map needs no full width.
 * @param {Store} store @param {Commands} commands @param {string | null} text */
function showRun(store, commands, text) {
  if (text === null) return;
  store.dispatch({ type: 'map', change: { fullWidth: false } });
  commands.openRun(text);
  // On a narrow page the stage is far above.
  document.getElementById('stage')?.scrollIntoView({ block: 'nearest' });
}

/** @param {CellState} cell @param {Store} store @param {Commands} commands */
function runButtons({ kind, shows, usual }, store, commands) {
  const button = (
    /** @type {string} */ name,
    /** @type {string | null} */ text,
    /** @type {boolean} */ first,
  ) =>
    text === null
      ? nothing
      : html`<button class=${first ? 'primary' : ''} data-open=${first ? 'shows' : 'usual'}
        @click=${() => showRun(store, commands, text)}>${name}</button>`;
  if (kind === 'error') return button(t('map-opens'), shows, true);
  if (kind === 'mean') return button(t('map-opens-mean'), shows, true);
  if (kind !== 'share') return nothing;
  return html`${button(t('map-worst'), shows === usual ? null : shows, true)}
    ${button(t('map-usual'), usual, false)}`;
}

/** @param {Bin} bar @param {number} most @param {string} name @param {Outcome} outcome
 * @param {Store} store @param {Commands} commands */
function barButton(bar, most, name, outcome, store, commands) {
  const high = most === 0 ? 0 : Math.max((100 * bar.count) / most, bar.count > 0 ? 2 : 0);
  const label = t('map-bar', { ...bar, what: name, isRange: bar.from !== bar.to });
  const go = () =>
    showRun(store, commands, bar.seed === null ? null : seeded(outcome.scenario, bar.seed));

  return html`<li><button class="map-bar" ?disabled=${bar.count === 0} data-bar=${bar.from}
      aria-label=${label} title=${label} @click=${go}>
    <span class="map-bar-count">${bar.count || nothing}</span>
    <svg viewBox="0 0 10 100" preserveAspectRatio="none" aria-hidden="true">${svg`<rect width="10"
      y=${(100 - high).toFixed(1)} height=${high.toFixed(1)} />`}</svg></button>
    <span class="map-bar-value" aria-hidden="true">${formatCompact(bar.from)}</span></li>`;
}

/** @param {Outcome} outcome @param {Store} store @param {Commands} commands */
function histogram(outcome, store, commands) {
  const { map } = store.state();
  const { distributions } = outcome;
  const names = Object.keys(distributions).filter((name) => distributions[name].n > 0);
  if (names.length === 0) return nothing;
  const chosen = names.includes(map.bars) ? map.bars : names[0];
  const spread = outcome.distributions[chosen];
  const { p50, p90, max } = spread;
  const mean = formatCompact(spread.mean ?? 0);
  const most = Math.max(...spread.bins.map(({ count }) => count));
  const name = capitalize(measureName(chosen));
  return html`<div class="map-bars"><label class="map-field">${t('map-bars')}
      <select class="field" data-bars @change=${(/** @type {Event} */ { target }) =>
        store.dispatch({
          type: 'map',
          change: { bars: /** @type {HTMLSelectElement} */ (target).value },
        })}>
        ${names.map(
          (one) =>
            html`<option value=${one} .selected=${one === chosen}>${measureName(one)}</option>`,
        )}</select></label>
    <ol class="map-histogram">${spread.bins.map((bar) =>
      barButton(bar, most, name, outcome, store, commands),
    )}</ol>
    <p class="small quiet">${t('map-distribution', { mean, p50, p90, max })}</p></div>`;
}

/** @param {Store} store @param {Commands} commands */
export function card(store, commands) {
  const state = store.state();
  const plan = planShown(state);
  const cell = plan && statesOf(state)[state.map.selectedCell];
  if (!plan || !cell) return nothing;
  const { outcome } = state.map.cells[state.map.selectedCell];
  const what = subjectName(shownOf(state));
  return html`<section class="map-card" aria-label=${settingsText(
    cellsOf(plan)[state.map.selectedCell],
  )}>
    <h3>${settingsText(cellsOf(plan)[state.map.selectedCell])}</h3>
    <p data-cell-says>${cellSentence(cell, what)}</p>
    ${fewHonestNote(cellsOf(plan)[state.map.selectedCell])}
    <div class="map-ways">${runButtons(cell, store, commands)}</div>
    ${outcome ? histogram(outcome, store, commands) : nothing}</section>`;
}
