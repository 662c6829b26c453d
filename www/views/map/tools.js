// The form of the map: the question, what is shown, the two settings with their values, and the
// number of runs for each cell.

import { html, nothing } from 'lit';
import { paramsOf } from '../../trace/scenario.js';
import { algorithmIn, behaviourOf } from '../../store/algorithms.js';
import { labelOf } from '../../ui/fields.js';
import { behaviourLine, programFault } from '../../ui/many-runs.js';
import * as icons from '../../ui/icons.js';
import { VERDICTS } from './cell.js';
import {
  cellsOf,
  readValues,
  requestFor,
  SEEDS_MAX,
  triesLies,
  valuesFor,
  variable,
} from './plan.js';
import { strings } from '../../i18n/strings.js';
import { measureName, measuresOf, planShown, shownOf } from './scene.js';

/** @import { Algorithm } from '../../pkg/types.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { MapState } from '../../store/batch-state.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { About, Plan, MapRequest } from './plan.js' */

const words = strings.map;

/** @param {Event} event */
const valueIn = (event) => /** @type {HTMLInputElement} */ (event.target).value;

/** @param {MapRequest} request @returns {string} what is wrong with it, or nothing */
export function wrongWith({ across, down, seeds }) {
  if (across.key === down.key) return words.sameKeys;
  if (!readValues(across.values) || !readValues(down.values)) return words.noValues;
  const fits = /^\d+$/.test(seeds) && Number(seeds) >= 1 && Number(seeds) <= SEEDS_MAX;
  return fits ? '' : words.noSeeds(SEEDS_MAX);
}

/** @typedef {(alter: (request: MapRequest) => Partial<MapRequest>, change?: Partial<MapState>) =>
 * void} Alter
 *   changes the newest request, because two fields may change within one frame */

/** @param {MapRequest} request @param {Alter} alter */
function question(request, alter) {
  const option = (/** @type {About} */ about) => html`<label><input type="radio" name="map-about"
    value=${about} .checked=${request.about === about}
    @change=${() => alter(() => ({ about }), { autoUpdate: true })}>
    <span>${words.aboutName[about]}</span></label>`;
  return html`<fieldset class="segmented"><legend class="unseen">${words.about}</legend>
    ${option('lies')}${option('runs')}</fieldset>`;
}

/** @param {State} state @param {Plan} plan @param {(change: Partial<MapState>) => void} set */
function shown(state, plan, set) {
  const show = shownOf(state.map, plan);
  const one = (/** @type {string} */ value, /** @type {string} */ name) =>
    html`<option value=${value} .selected=${value === show}>${name}</option>`;
  const measures = measuresOf(state.map.cells);
  return html`<label class="map-field">${words.show}<select class="field" data-show
      @change=${(/** @type {Event} */ event) => set({ show: valueIn(event) })}>
    ${
      plan.about === 'lies'
        ? Object.entries(words.asked).map(([key, name]) => one(key, name))
        : html`${VERDICTS.map((name) => one(name, words.verdict[name]))}
        ${
          measures.length > 0
            ? html`<optgroup label=${words.measures}>${measures.map((name) =>
                one(name, measureName(name)),
              )}</optgroup>`
            : nothing
        }`
    }</select></label>`;
}

/** @param {State} state @param {Algorithm} algorithm @param {'across' | 'down'} side
 * @param {Alter} alter */
function axis({ description, preview, map }, algorithm, side, alter) {
  const request = requestFor(map.request, algorithm, preview?.valid);
  const params = description ? variable(description, algorithm.name) : [];
  const change = (/** @type {Partial<MapRequest['across']>} */ part) =>
    alter((now) => ({ [side]: { ...now[side], ...part } }));
  const choose = (/** @type {string} */ key) => {
    const param = params.find((one) => one.key === key);
    const now = preview?.valid?.values[key] ?? '';
    change({ key, values: param ? valuesFor(param, now) : request[side].values });
  };
  const name = (/** @type {string} */ key) =>
    words.setting[key] ?? `${labelOf(algorithm, key)} (${key})`;
  return html`<label class="map-field">${words[side]}<select class="field" data-axis=${side}
      @change=${(/** @type {Event} */ event) => choose(valueIn(event))}>
    ${params.map(
      ({ key }) =>
        html`<option value=${key} .selected=${key === request[side].key}>${name(key)}</option>`,
    )}</select></label>
    <label class="map-field">${words.values}<input class="field" data-values=${side}
      aria-label=${words.valuesOf(name(request[side].key))} .value=${request[side].values}
      @input=${(/** @type {Event} */ event) => change({ values: valueIn(event) })}></label>`;
}

/** @param {State} state @returns {string} the rule by which the generals of the map decide */
const ruleOf = ({ map: { plan }, preview }) =>
  (plan ? paramsOf(plan.base).rule : preview?.valid?.values.rule) ?? 'recursive';

/** What the faulty did in the runs of a map, and the first error of a program.
 * @param {State} state @param {Plan} plan */
function aboutRuns(state, plan) {
  const {
    map: { cells },
    preview,
  } = state;
  if (plan.about === 'lies' || !preview?.valid) return nothing;
  const at = cells.findIndex(({ fault }) => fault);
  const fault = cells[at]?.fault;
  const varies = [plan.across.key, plan.down.key].includes('adv');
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
  /** @type {Alter} */
  const alter = (how, change) => {
    const now = requestFor(store.state().map.request, algorithm, state.preview?.valid);
    set({ ...change, request: { ...now, ...how(now) } });
  };
  const request = requestFor(map.request, algorithm, state.preview?.valid);
  const wrong = wrongWith(request);
  const plan = planShown(state);
  const busy = map.phase === 'running';
  const slow = !plan && algorithm.speed !== 'fast';
  const status =
    wrong ||
    map.message ||
    (busy
      ? words.left(map.left, map.cells.length)
      : plan
        ? words.done(map.cells.length)
        : slow
          ? words.slow
          : '');
  return html`<h2 class="map-title">${words.title}</h2>
    <p class="small quiet">${triesLies(algorithm) ? `${words.judged(ruleOf(state))} ` : ''}${
      words.intro[request.about]
    }</p>
    <div class="map-row">${triesLies(algorithm) ? question(request, alter) : nothing}${
      plan ? shown(state, plan, set) : nothing
    }</div>
    <details class="more map-settings"><summary>${words.settings}</summary>
      <div class="map-axes">${axis(state, algorithm, 'across', alter)}${axis(
        state,
        algorithm,
        'down',
        alter,
      )}
        <label class="map-field">${words.seeds}<input class="field" data-seeds inputmode="numeric"
          .value=${request.seeds} @input=${(/** @type {Event} */ event) =>
            alter(() => ({ seeds: valueIn(event) }))}></label></div></details>
    <div class="map-row">
      ${
        busy
          ? html`<button data-action="map-stop"
          @click=${drawMap.abort}>${words.stop}</button>`
          : html`<button class=${plan ? '' : 'primary'} data-action="map-draw"
          ?disabled=${wrong !== ''} @click=${() => drawMap()}>${
            plan ? words.again : words.draw
          }</button>`
      }
      <span role="status" class="small quiet" data-map=${map.phase}>${status}</span>
      <span class="map-away">
        <button class="ghost icon-only" data-action="map-export" aria-label=${words.away}
          title=${words.away} ?disabled=${!plan}
          @click=${() =>
            store.dispatch({ type: 'dialog', dialog: 'export' })}>${icons.take}</button>
        <button class="ghost icon-only map-widen" data-action="map-wide"
          aria-pressed=${map.fullWidth ? 'true' : 'false'}
          aria-label=${map.fullWidth ? words.narrow : words.wide}
          title=${map.fullWidth ? words.narrow : words.wide}
          @click=${() => set({ fullWidth: !map.fullWidth })}>${icons.widen}</button></span></div>
    ${plan ? aboutRuns(state, plan) : nothing}`;
}
