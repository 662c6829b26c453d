// Turns a chart of the tab "Many runs" into the sweep that computes it, and into the parameters of a
// link. The algorithm's UI supplies the opening chart, and suggests values for some axes.

import { sort, sum } from 'd3-array';
import {
  paramKeysWithRole,
  paramType,
  parseAmount,
  parseParams,
  TOLERANCE_KEYS,
  withoutParams,
  withoutSizeDependentParams,
  withParams,
} from '../scenario/text.js';
import { changesRemovingLies } from '../scenario/lies.js';

/** @import { ParsedScenario } from '../pkg/types.js' */
/** @import { Changes } from '../scenario/text.js' */
/** @import { ManyRuns } from './algorithm-ui.js' */
/** @import { State } from './state.js' */

/**
 * A chart, as the user has typed it or a link holds it.
 * @typedef {object} Chart
 * @property {string} show a measure, whose mean is charted, or a result such as `agreement=held`,
 *   whose share of the runs is charted
 * @property {string} against the horizontal axis, in the syntax of `--vary`, such as `n=4..9`
 * @property {string} and the second axis; empty if there is none
 * @property {string} runs the number of runs for each point
 * @property {string} [text] the scenario to vary, if a link or an opened run has fixed it. Otherwise
 *   it follows from the displayed scenario
 * @property {Record<string, string>} [typedAxes] the axes that the user has typed, by key
 */

/** The parameters of a link that hold a chart. */
export const CHART_KEYS = ['show', 'against', 'and', 'runs', 'with'];

/** The settings that apply only to the displayed run, such as its seed and its title. */
export const SINGLE_RUN_KEYS = ['c', 'seed', ...paramKeysWithRole('label')];

/**
 * Returns the part of an axis before its `=`: a key, or several that are joined by hyphens.
 * @param {string} axis
 */
export const axisKey = (axis) => axis.split('=', 1)[0];

/**
 * Lists the keys of all settings that a chart varies.
 * @param {Chart} chart
 */
export const variedKeys = ({ against, and }) =>
  [against, and].filter(Boolean).flatMap((axis) => axisKey(axis).split('-'));

/**
 * Returns the place of a value on an axis. A list of weights stands at the share of its first entry.
 * @param {string} key
 * @param {string} value
 * @returns {number} NaN for a value that is not an amount, such as a choice
 */
export function amountOf(key, value) {
  const amounts = value.split(',').map(parseAmount);
  if (amounts.length === 1) return value ? amounts[0] : NaN;
  return paramType(key) === 'weights' ? Number((amounts[0] / sum(amounts)).toFixed(6)) : NaN;
}

/**
 * Returns the value that a scenario has on an axis.
 * @param {string} key
 * @param {ParsedScenario} parsed
 * @param {ManyRuns} offer
 * @returns {string} empty if the axis has no value for it
 */
export const currentValue = (key, { values, faulty }, { axes }) =>
  axes[key]?.current ?? (key === 't' ? String(faulty.length) : (values[key] ?? ''));

/**
 * Returns an axis with the suggested values, and that of the displayed scenario among them.
 * @param {string} key
 * @param {ParsedScenario} parsed
 * @param {ManyRuns} offer
 * @param {(number | string)[]} [values]
 * @returns {string} in the syntax of `--vary`
 */
export function suggestedAxis(key, parsed, offer, values = offer.axes[key].values) {
  const amount = (/** @type {string} */ value) => amountOf(key, value);
  const current = currentValue(key, parsed, offer);
  const texts = values.map(String);
  const isNew = amount(current) >= 0 && texts.every((text) => amount(text) !== amount(current));
  const all = isNew ? sort([...texts, current], amount) : texts;
  return `${key}=${all.map((text) => (text.includes(',') ? `[${text}]` : text))}`;
}

/**
 * Returns the chart with which the tab opens.
 * @param {ParsedScenario} parsed
 * @param {ManyRuns} offer
 * @returns {Chart}
 */
export function openingChart(parsed, offer) {
  const [against, and = ''] = offer.keys.map((key) => suggestedAxis(key, parsed, offer));
  return { show: offer.show, against, and, runs: String(offer.runs) };
}

/**
 * Lists what a chart can show: how often each property holds, the algorithm's usual measures, and
 * then all others that the core reports.
 * @param {ParsedScenario} parsed
 * @param {ManyRuns} offer
 */
export const chartableFacts = ({ properties, measures }, offer) => [
  ...new Set([
    ...['all', ...properties.map(({ name }) => name)].map((name) => `${name}=held`),
    ...offer.measures,
    'rounds',
    'messages',
    'duration_ms',
    ...measures,
  ]),
];

/**
 * Prepares a scenario for a sweep that varies the number of nodes or of faulty nodes, by removing
 * the settings that depend on that number. If the number of faulty nodes varies, each run picks them at
 * random, unless the scenario's faulty nodes are simply those with the highest ids.
 * @param {string} scenario
 * @param {ParsedScenario} parsed
 * @param {string[]} keys the keys that the sweep varies
 */
function withoutSizeSettings(scenario, parsed, keys) {
  const { n, faulty } = parsed;
  const params = parseParams(scenario);
  const isRandom = params.faulty === 'random' || faulty.some((id) => id < n - faulty.length);
  const isListed = isRandom && params.faulty !== 'random' && !keys.includes('t');
  const withoutLies = withParams(scenario, changesRemovingLies(parsed));
  const general = keys.includes('n')
    ? withoutSizeDependentParams(withoutLies)
    : withoutParams(withoutLies, TOLERANCE_KEYS);
  return withParams(general, {
    schedule: null,
    t: faulty.length || null,
    faulty: isRandom && (faulty.length > 0 || keys.includes('t')) ? 'random' : null,
    ...(isListed && { t: null, faulty }),
  });
}

/**
 * Returns the scenario that a chart varies, without the settings on its axes.
 * @param {ParsedScenario} parsed the displayed scenario
 * @param {ManyRuns} offer
 * @param {Chart} chart
 * @returns {string}
 */
export function sweptScenario(parsed, offer, chart) {
  const keys = variedKeys(chart);
  const isResized = keys.includes('n') || keys.includes('t');
  const base = isResized ? withoutSizeSettings(parsed.scenario, parsed, keys) : parsed.scenario;
  const changes = [chart.against, chart.and].map((axis) => offer.axes[axisKey(axis)]?.changes);
  const settings = { ...offer.settings, ...offer.settingsFor?.[chart.show] };
  const changed = withParams(base, Object.assign(settings, ...changes));
  return chart.text ?? withoutParams(changed, [...SINGLE_RUN_KEYS, ...keys]);
}

/**
 * Returns the chart of a state: that of the user or the link, unless it does not apply to the
 * scenario. Then `unfit` names the quantity or setting that is to blame.
 * @param {Pick<State, 'preview' | 'ui' | 'chart'>} state
 * @returns {{ parsed: ParsedScenario, offer: ManyRuns, chart: Chart, unfit?: string } | null} null if
 *   the scenario has no charts
 */
export function shownChart({ preview, ui, chart }) {
  const parsed = preview?.parsed;
  const offer = parsed && ui?.manyRuns(parsed);
  if (!parsed || !offer) return null;
  // Weights, such as the power of an attacker, and a program's constants, which are in upper case,
  // make an axis only where the algorithm says so.
  const isAxis = (/** @type {string} */ key) =>
    key in offer.axes || (paramType(key) !== 'weights' && !/^[A-Z]/.test(key));
  if (!chart) return { parsed, offer, chart: openingChart(parsed, offer) };
  const canShow = chartableFacts(parsed, offer).includes(chart.show);
  const unfit = canShow ? variedKeys(chart).find((key) => !isAxis(key)) : chart.show;
  return { parsed, offer, unfit, chart: unfit === undefined ? chart : openingChart(parsed, offer) };
}

/**
 * Returns the parameters of a link that hold the chart of a state. `with` has the settings in which
 * its runs differ from the link's scenario, so that `bivouac sweep` can compute it too.
 * @param {Pick<State, 'preview' | 'ui' | 'chart'>} state
 * @returns {Changes}
 */
export function chartOptions(state) {
  const shown = shownChart(state);
  if (!shown) return {};
  const { parsed, offer, chart } = shown;
  const [stage, swept] = [parsed.scenario, sweptScenario(parsed, offer, chart)].map(parseParams);
  const ignored = ['at', 'c', 'd', ...variedKeys(chart)];
  const changes = Object.keys({ ...stage, ...swept })
    .filter((key) => stage[key] !== swept[key] && !ignored.includes(key))
    .sort()
    .map((key) => [key, swept[key] ?? '']);
  const { show, against, and, runs } = chart;
  const differences = withParams('', Object.fromEntries(changes));
  return { show, against, and: and || null, runs, with: differences || null };
}

/**
 * The inverse of `chartOptions`.
 * @param {Pick<State, 'preview' | 'ui'>} state
 * @param {Record<string, string>} options the parameters of the link
 * @returns {Chart | null} null for the opening chart, which goes on following the scenario
 */
export function readChart(state, options) {
  const shown = shownChart({ ...state, chart: null });
  if (!shown || Object.keys(options).length === 0) return null;
  const { parsed, chart: usual } = shown;
  const { show = usual.show, against, and, runs } = options;
  if (!against) return { ...usual, show, and: and ?? usual.and, runs: runs ?? usual.runs };
  const opening = chartOptions({ ...state, chart: null });
  if (Object.entries(opening).every(([key, value]) => value === (options[key] ?? null)))
    return null;
  const chart = { show, against, and: and ?? '', runs: runs ?? '100' };
  const changes = Object.entries(parseParams(options.with ?? ''));
  const text = withParams(
    withoutParams(parsed.scenario, ['at', 'c', 'd', ...variedKeys(chart)]),
    Object.fromEntries(changes.map(([key, value]) => [key, value || null])),
  );
  return { ...chart, text };
}
