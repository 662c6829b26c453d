// What the map shows: the state of each cell for the chosen question, and the labels.

import { labelOf } from '../../ui/fields.js';
import { boundOf, lieState, runState, VERDICTS } from './cell.js';
import { cellsOf } from './plan.js';
import { strings } from '../../i18n/strings.js';
import { layOutMap } from './layout.js';

/** @import { RunTraits } from '../../pkg/types.js' */
/** @import { MapState } from '../../store/batch-state.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Asked, CellState } from './cell.js' */
/** @import { Plan } from './plan.js' */
/** @import { MapScene } from './draw.js' */
/** @import { MapLayout } from './layout.js' */

const words = strings.map;

/** @param {State} state @returns {Plan | null} the plan, if it belongs to the scenario on the
 * page */
export function planShown({ map: { plan }, preview }) {
  return plan && preview?.valid?.algorithm === plan.algorithm ? plan : null;
}

/** @param {MapState} map @param {Plan} plan @returns {string} what is shown */
export function shownOf({ show, cells }, { about }) {
  const known = about === 'lies' ? Object.keys(words.asked) : [...VERDICTS, ...measuresOf(cells)];
  return show !== null && known.includes(show) ? show : about === 'lies' ? 'both' : 'agreed';
}

/** @param {MapState['cells']} cells @returns {string[]} the measures that any cell has */
export function measuresOf(cells) {
  return [...new Set(cells.flatMap(({ outcome }) => Object.keys(outcome?.distributions ?? {})))];
}

/** @param {MapState} map @param {Plan} plan @returns {CellState[]} */
export function statesOf(map, plan) {
  const show = shownOf(map, plan);
  return map.cells.map((cell) =>
    plan.about === 'lies' ? lieState(cell, /** @type {Asked} */ (show)) : runState(cell, show),
  );
}

/** @param {Plan} plan @param {string} show @returns {string} what the sentences call it */
export function whatOf({ about }, show) {
  if (about === 'lies') return words.what[/** @type {Asked} */ (show)];
  return words.verdict[show] ?? strings.capital(measureName(show));
}

/** @param {string} name */
export const measureName = (name) => words.measure[name] ?? name.replaceAll('_', ' ');

/** @param {RunTraits} traits @param {string} key @returns {string} a setting in a word or two */
function settingName(traits, key) {
  const own = traits.commander ? words.axis : words.axisOfPeers;
  return own[key] ?? labelOf({ traits }, key);
}

const SIGNS = /** @type {const} */ ([
  'theorem',
  'exhausted',
  'unbroken',
  'some',
  'most',
  'vacuous',
]);

/** @param {CellState[]} states @param {Plan} plan @param {string} show @param {State} state */
function legendOf(states, { about }, show, { preview }) {
  const there = (/** @type {string} */ kind) => states.some((one) => one.kind === kind);
  const kinds = about === 'lies' ? SIGNS.filter(there) : [];
  const [condition] = preview?.valid?.conditions ?? [];
  const bound = condition && words.bound[condition.name];
  return [
    ...kinds.map((kind) => ({ sign: kind, text: words.legend[kind] })),
    ...(bound ? [{ sign: 'bound', text: bound }] : []),
    ...(there('error') ? [{ sign: 'error', text: words.legend.error }] : []),
    ...(there('pending') ? [{ sign: 'pending', text: words.legend.pending }] : []),
  ];
}

/** @param {State} state @param {number} width @param {boolean} touch
 * @returns {{ scene: MapScene, layout: MapLayout, plan: Plan } | null} */
export function sceneOf(state, width, touch) {
  const plan = planShown(state);
  const { map, preview } = state;
  if (!plan || !preview?.valid || map.cells.length === 0 || width < 60) return null;
  const { traits } = preview.valid;
  const states = statesOf(map, plan);
  const bounds = map.cells.map(boundOf);
  const legend = legendOf(states, plan, shownOf(map, plan), state).filter(
    ({ sign }) => sign !== 'bound' || new Set(bounds).size > 1,
  );
  const [columns, rows] = [plan.across.values, plan.down.values];
  const [across, down] = [plan.across, plan.down].map(({ key }) => settingName(traits, key));
  const texts = legend.map(({ text }) => text);
  const layout = layOutMap({ columns, rows, down, legend: texts }, width, touch);
  return {
    plan,
    layout,
    scene: {
      states,
      bounds,
      columns,
      rows,
      legend,
      chosen: map.selectedCell,
      across,
      down,
      figure: words.figure,
      most: Math.max(...states.map(({ mean }) => mean ?? 0)),
    },
  };
}

/** @param {State} state @param {number} index @returns {string} the cell in words, for screen
 * readers */
export function spokenOf(state, index) {
  const plan = planShown(state);
  const cell = plan && statesOf(state.map, plan)[index];
  if (!plan || !cell) return '';
  const what = whatOf(plan, shownOf(state.map, plan));
  return `${words.name(cellsOf(plan)[index])}. ${words.says(cell, what)}`;
}
