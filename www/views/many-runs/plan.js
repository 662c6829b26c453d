// Describes a chart once the core has listed its points: its axes, what is wrong with them, and which
// point has the runs of the scenario on the stage.

import { range } from 'd3-array';
import { errorText, noticeText } from '../../i18n/core-texts.js';
import { formatNumber, t } from '../../i18n/index.js';
import {
  amountOf,
  axisKey,
  currentValue,
  SINGLE_RUN_KEYS,
  sweptScenario,
  variedKeys,
} from '../../store/chart.js';
import { paramKeysWithRole, paramType } from '../../scenario/text.js';
import { axisLabel, valueLabel } from './axes.js';

/** @import { ChartGrid, ChartPoint, ParsedScenario } from '../../pkg/types.js' */
/** @import { ManyRuns } from '../../store/algorithm-ui.js' */
/** @import { Chart } from '../../store/chart.js' */
/** @import { Sweep } from '../../worker/sweep.js' */

/** @typedef {{ parsed: ParsedScenario, offer: ManyRuns, chart: Chart, unfit?: string }} Subject */
/** @typedef {ReturnType<typeof planChart>} Plan */
/**
 * @typedef {object} ShownAxis
 * @property {string} key the setting that gives its values, or the first of several
 * @property {string} label
 * @property {string[]} values as a scenario has them
 * @property {string[]} labels one for each value
 * @property {number[] | null} amounts null unless the values are ascending amounts
 * @property {string} problem what is wrong with some value, or empty
 */

/** The most runs for each point. */
export const RUNS_MAX = 100_000;

/**
 * These settings only say how long a run is observed. A sweep may change them and still count as
 * measuring the scenario on the stage.
 */
const DURATION_KEYS = ['until', 'rounds', 'blocks', 'early_end', 'stable', 'deadline'];

/**
 * Returns the sweep that computes a chart.
 * @param {Subject} subject
 * @returns {Sweep | null} null if its number of runs is not allowed
 */
export function sweepOf({ parsed, offer, chart }) {
  const runs = /^\d+$/.test(chart.runs) ? Number(chart.runs) : 0;
  if (runs < 1 || runs > RUNS_MAX) return null;
  const [fact, marked = null] = chart.show.split('=');
  const axes = [chart.and, chart.against].filter(Boolean);
  return { text: sweptScenario(parsed, offer, chart), axes, fact, marked, runs };
}

/**
 * Lists the keys in which a point can differ from the displayed scenario.
 * @param {ParsedScenario} parsed
 * @param {ChartPoint[]} points
 */
export function comparedKeys({ values, given, constants }, points) {
  const ignored = [...SINGLE_RUN_KEYS, ...paramKeysWithRole('code')];
  if (!given.includes('graph_seed')) ignored.push('graph_seed');
  const all = Object.assign({}, values, ...points.map((point) => point.values));
  // A point lists a varied constant under its own name.
  if (constants?.some(([name]) => name in all)) ignored.push('constants');
  return Object.keys(all).filter((key) => !ignored.includes(key));
}

/**
 * Describes which nodes a scenario makes faulty, so that `t=1` and `faulty=3` compare as equal among
 * four nodes.
 * @param {Record<string, string>} values
 */
function faultyNodesText({ n, t = '0', faulty }) {
  if (faulty !== 'random' && /^\d+$/.test(t)) return faulty ?? range(+n - +t, +n).join();
  return t === '0' ? '' : `${t} ${faulty}`;
}

/**
 * Whether the runs of a point are those of the scenario on the stage.
 * @param {Subject} subject
 * @param {ChartPoint} point
 */
function isOnStage({ parsed, offer, chart }, point) {
  const { values, error } = point;
  const varied = variedKeys(chart);
  /** @param {string} key */
  function isSame(key) {
    if (key === 't' || key === 'faulty')
      return faultyNodesText(values) === faultyNodesText(parsed.values);
    if (values[key] === parsed.values[key]) return true;
    if (varied.includes(key))
      return amountOf(key, values[key] ?? '') === amountOf(key, currentValue(key, parsed, offer));
    return DURATION_KEYS.includes(key) || (key === 'strategy' && parsed.faulty.length === 0);
  }
  return !error && comparedKeys(parsed, [point]).every(isSame);
}

/**
 * Says what is wrong with an axis: that no point with one of its values can run, or that its setting
 * has no effect.
 * @param {string} key
 * @param {string[]} values
 * @param {ChartPoint[][]} pointsByValue
 * @param {string} [otherKey] the key of the other axis, which may be the one to blame
 */
function axisProblem(key, values, pointsByValue, otherKey) {
  if (pointsByValue.flat().every(({ error }) => error && error.key === otherKey)) return '';
  const index = pointsByValue.findIndex((points) => points.every(({ error }) => error));
  const error = pointsByValue[index]?.[0].error;
  if (error) return t('runs-wrong-value', { value: values[index], reason: errorText(error) });
  const notices = pointsByValue
    .flat()
    .filter((point) => !point.error)
    .map((point) => point.notices.find((notice) => 'key' in notice && notice.key === key));
  // A setting at its default value gets no notice.
  const found = notices.filter((notice) => notice !== undefined);
  const defaultCount = pointsByValue[0].length;
  return found.length > 0 && found.length >= notices.length - defaultCount
    ? noticeText(found[0])
    : '';
}

/**
 * Describes a chart for drawing. In the result, `stageCell` is the index of the point that has the
 * runs of the scenario on the stage, or -1.
 * @param {Subject} subject
 * @param {Sweep} sweep
 * @param {ChartGrid} grid
 */
export function planChart(subject, sweep, { axes: axisValues, points }) {
  const { parsed, offer, chart } = subject;
  const names = sweep.axes.map(axisKey).reverse();
  const valuesByAxis = axisValues.toReversed();
  const positions = points.map((_, i) => {
    const width = valuesByAxis[0].length;
    return [i % width, Math.floor(i / width)];
  });
  /** @type {ShownAxis[]} */
  const axes = valuesByAxis.map((values, axis) => {
    const [key] = names[axis].split('-');
    const amounts = values.map((value) => amountOf(key, value));
    const pointsByValue = values.map((_, at) => points.filter((_, i) => positions[i][axis] === at));
    return {
      key,
      label: axisLabel(parsed, names[axis]),
      values,
      labels: values.map((value) => valueLabel(parsed, key, value)),
      amounts: amounts.every((amount, i) => amount > (amounts[i - 1] ?? -1)) ? amounts : null,
      problem: axisProblem(key, values, pointsByValue, names[1 - axis]),
    };
  });

  const isCount = (/** @type {ShownAxis} */ { key, amounts }) =>
    amounts && ['int', 'count'].includes(String(paramType(key)));
  const isOpening = chart.show === offer.show && offer.keys.every((key, i) => key === names[i]);
  return {
    ...subject,
    sweep,
    points,
    positions,
    axes,
    isHeatMap: axes.length > 1 && sweep.marked === 'held' && axes.every(isCount),
    stageCell: points.findIndex((point) => isOnStage(subject, point)),
    question: isOpening ? offer.question : (offer.axes[names[0]]?.note ?? ''),
    // A line in blocks cannot serve curves with different numbers of blocks.
    baseline: offer.baselines?.find(
      ({ show, key }) => show === chart.show && key === names[0] && names[1] !== 'blocks',
    ),
  };
}

/** The message for a number of runs that is not allowed. */
export const runsProblem = () => t('runs-wrong-count', { max: formatNumber(RUNS_MAX) });
