// What the map shows of each cell: in the picture, as a sentence, and as a row of the exported
// table.

import { titleOfProperty } from '../../i18n/core.js';
import { capitalize, formatShortPercent, has, t } from '../../i18n/index.js';
import { cellsOf, runState } from '../../store/map.js';
import { sentences } from '../../ui/events.js';
import { labelOf } from '../../ui/fields.js';
import { formatDecimal, formatShare, settingsText } from '../../ui/many-runs.js';
import { layOutMap } from './diagram.js';

/** @import { Family } from '../../pkg/types.js' */
/** @import { CellState, MapCell, Plan } from '../../store/map.js' */
/** @import { MapState, State } from '../../store/state.js' */
/** @import { MapLayout, MapScene } from './diagram.js' */

/** @param {State} state @returns {Plan | null} the plan, if it belongs to the scenario on the
 * page */
export function planShown({ map: { plan }, preview }) {
  return plan && preview?.valid?.algorithm === plan.algorithm ? plan : null;
}

/** @param {State} state @returns {string[]} the names of the properties of the run on the page */
export const propertiesOf = ({ preview }) =>
  preview?.valid?.properties.map(({ name }) => name) ?? [];

/** @param {State} state @returns {string} the property or the measure that is shown */
export function shownOf(state) {
  const offered = [...propertiesOf(state), ...measuresOf(state.map.cells)];
  // The usual traitors of OM(m) all say retreat. That can break validity, but not agreement.
  const usual = state.preview?.valid?.algorithm === 'om' ? 'validity' : 'agreement';
  return (
    [state.map.show ?? usual, usual].find((name) => offered.includes(name)) ?? offered[0] ?? ''
  );
}

/** @param {MapState['cells']} cells @returns {string[]} the measures that any cell has */
export function measuresOf(cells) {
  return [...new Set(cells.flatMap(({ outcome }) => Object.keys(outcome?.distributions ?? {})))];
}

/** @param {State} state @returns {CellState[]} */
export function statesOf(state) {
  const show = shownOf(state);
  return state.map.cells.map((cell) => runState(cell, show));
}

/** @param {string} show @returns {string} what the sentences call it */
export const subjectName = (show) =>
  capitalize(has(`map-measure.${show}`) ? measureName(show) : titleOfProperty(show));

/** @param {string} name */
export const measureName = (name) => t(`map-measure.${name}`);

/** @param {Family} family @param {string} key @returns {string} a setting in a word or two */
function settingName(family, key) {
  const own = family === 'generals' ? `map-axis.${key}` : `map-axis-of-peers.${key}`;
  return has(own) ? t(own) : labelOf({ family }, key);
}

/** @param {CellState[]} states @param {State} state */
function legendOf(states, { preview }) {
  const there = (/** @type {string} */ kind) => states.some((one) => one.kind === kind);
  const [condition] = preview?.valid?.conditions ?? [];
  const id = `map-bound.${condition?.name.replace(/\W+/g, '-')}`;
  const bound = has(id) && t(id);
  return [
    ...(bound ? [{ sign: 'bound', text: bound }] : []),
    ...(there('error') ? [{ sign: 'error', text: t('map-legend.error') }] : []),
    ...(there('pending') ? [{ sign: 'pending', text: t('map-legend.pending') }] : []),
  ];
}

/** @param {State} state @param {number} width @param {boolean} touch
 * @returns {{ scene: MapScene, layout: MapLayout, plan: Plan } | null} */
export function sceneOf(state, width, touch) {
  const plan = planShown(state);
  const { map, preview } = state;
  if (!plan || !preview?.valid || map.cells.length === 0 || width < 60) return null;
  const { family } = preview.valid;
  const states = statesOf(state);
  const bounds = map.cells.map(({ outcome }) => outcome?.bound ?? null);
  const legend = legendOf(states, state).filter(
    ({ sign }) => sign !== 'bound' || new Set(bounds).size > 1,
  );
  const [columns, rows] = [plan.across.values, plan.down.values];
  const [across, down] = [plan.across, plan.down].map(({ key }) => settingName(family, key));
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
      figure: cellLabel,
      most: Math.max(...states.map(({ mean }) => mean ?? 0)),
    },
  };
}

/** @param {State} state @returns {string[]} each cell in words, for screen readers */
export function cellDescriptions(state) {
  const plan = planShown(state);
  if (!plan) return [];
  const [settings, what] = [cellsOf(plan), subjectName(shownOf(state))];
  return statesOf(state).map(
    (cell, index) => `${settingsText(settings[index])}. ${cellSentence(cell, what)}`,
  );
}

/** @param {number} value @returns {string} such as 2.5, 12k or 1.3M */
export function formatCompact(value) {
  if (value >= 1e6) return t('map-millions', { value: Math.round(value / 1e5) / 10 });
  if (value >= 1e4) return t('map-thousands', { value: Math.round(value / 1e3) });
  return formatDecimal(value);
}

/** @param {CellState} cell @returns {string} the number inside the cell */
export function cellLabel({ kind, share, mean }) {
  if (kind === 'mean') return formatCompact(mean ?? 0);
  return kind === 'share' && share ? formatShortPercent(share.share) : '';
}

/** @param {CellState} cell @param {string} what the property or the measure */
export function cellSentence({ kind, runs, share, open, mean }, what) {
  const text = t(`map-cell.${kind}`, {
    what,
    runs,
    mean: formatCompact(mean ?? 0),
    ...(share && { ...share, ...formatShare(share) }),
  });
  return sentences(text, open > 0 && t('map-open', { open }));
}
