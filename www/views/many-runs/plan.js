// Plans the sweep for the "Many runs" tab. The algorithm's UI offers several charts, and the user's
// choice of chart determines which scenarios are run.

import { range, sort } from 'd3-array';
import { changesRemovingLies } from '../../store/fault-schedule.js';
import {
  parseAmount,
  paramKeysWithRole,
  parseParams,
  TOLERANCE_KEYS,
  withoutParams,
  withoutSizeDependentParams,
  withParams,
} from '../../trace/scenario.js';
import { MS } from '../../trace/time.js';

/** @import { ParsedScenario } from '../../pkg/types.js' */
/** @import { Axis, ManyRuns, ManyRunsChoice } from '../../store/algorithm-ui.js' */

/** @typedef {ReturnType<typeof planSweep>} Plan */

/**
 * These settings can end a run before its result is known, so the caption under a sweep's chart
 * always states their values.
 */
const LIMIT_KEYS = ['until', 'rounds', 'blocks'];
/**
 * These settings only say how long a run is observed. A sweep may change them and still count as
 * measuring the scenario on the stage.
 */
const DURATION_KEYS = [...LIMIT_KEYS, 'stable', 'deadline'];
/**
 * The scenario keys that apply only to the displayed run, such as its seed and its title. They are
 * removed from the scenario that the sweep repeats.
 */
const SINGLE_RUN_KEYS = ['c', 'seed', ...paramKeysWithRole('label')];

/**
 * Lists the quantities that the chart can show. An entry such as `agreement=held` stands for the
 * fraction of runs with that result, and a plain name stands for the mean of that measure.
 * @param {ManyRuns} offer
 * @param {ParsedScenario} parsed
 */
export function chartableFacts({ measures }, { properties }) {
  const names = ['all', ...properties.map(({ name }) => name)];
  return [...names.map((name) => `${name}=held`), ...measures];
}

/**
 * The chart to show: the user's choice if it is still valid for the scenario, or else the
 * algorithm's default chart.
 * @param {ManyRuns} offer
 * @param {ParsedScenario} parsed
 * @param {ManyRunsChoice | null} userChoice
 */
export function resolveChoice(offer, parsed, userChoice) {
  const isOffered = (/** @type {string} */ key) => offer.axes.some((axis) => axis.key === key);
  const isApplicable =
    userChoice?.keys.every(isOffered) && chartableFacts(offer, parsed).includes(userChoice.show);
  if (!userChoice || !isApplicable) return offer.initialChoice;
  const tiedAxis = offer.axes.find(
    ({ key, tiedSettings }) => tiedSettings && userChoice.keys.includes(key),
  );
  return tiedAxis ? { ...userChoice, keys: [tiedAxis.key] } : userChoice;
}

/**
 * Returns the value that the displayed scenario has for the setting that a chart axis varies.
 * @param {Axis} axis
 * @param {ParsedScenario} parsed
 * @returns {number} NaN if the scenario has none
 */
function currentValue({ key, unit, current }, { values, faulty }) {
  if (current !== undefined) return current;
  if (key === 't') return faulty.length;
  return key in values ? parseAmount(values[key]) / (unit === 'ms' ? MS : 1) : NaN;
}

/**
 * @param {Axis} axis
 * @param {ParsedScenario} parsed
 * @returns {Axis} the axis with the scenario's current value added
 */
function withCurrentValue(axis, parsed) {
  const values = new Set([...axis.values, currentValue(axis, parsed)]);
  return { ...axis, values: sort(values).filter(Number.isFinite) };
}

/**
 * Returns the settings that follow from a value on an axis, such as n = 3m + 1.
 * @param {Axis} axis
 * @param {number} value
 */
const followingSettings = ({ tiedSettings, durationsAt }, value) => ({
  ...tiedSettings?.(value),
  ...durationsAt?.(value),
});

/**
 * @param {Axis} axis
 * @returns {string[]} the scenario keys that vary along the axis
 */
const variedKeys = (axis) => [axis.key, ...Object.keys(followingSettings(axis, axis.values[0]))];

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
 * @param {Axis} axis
 * @returns {string} the axis in the core's syntax, such as `n=4,7,10`
 */
function axisText(axis) {
  const {
    values,
    unit,
    toScenarioValue = (value) => (unit === 'ms' ? `${value}ms` : value),
  } = axis;
  const step = (/** @type {number} */ value) =>
    [toScenarioValue(value), ...Object.values(followingSettings(axis, value))].join('-');
  return `${variedKeys(axis).join('-')}=${values.map(step)}`;
}

/**
 * Describes which nodes a scenario makes faulty, so that `t=1` and `faulty=3` compare as equal among
 * four nodes.
 * @param {Record<string, string>} params
 * @param {number} n
 */
function faultyNodesText({ t = '0', faulty }, n) {
  if (faulty === 'random') return t === '0' ? '' : `${t} at random`;
  return faulty ?? range(n - Number(t), n).join();
}

/**
 * Finds the point of a sweep whose runs are those of the scenario on the stage. In case of doubt,
 * such as when the sweep drops a setting that may have its default value, it finds none.
 * @param {Axis[]} axes
 * @param {string} sweepText the scenario of the sweep, without the settings that the axes vary
 * @param {string} stageText
 * @param {ParsedScenario} parsed
 * @returns {number} an index into `cellPositions(axes)`, or -1
 */
function findStageCell(axes, sweepText, stageText, parsed) {
  const { n, faulty, values } = parsed;
  const position = axes.map((axis) => axis.values.indexOf(currentValue(axis, parsed)));
  if (position.includes(-1) || axes.some(({ isApproximate }) => isApproximate)) return -1;

  const changes = axes.map((axis, i) => {
    const value = axis.values[position[i]];
    return { [axis.key]: value, ...followingSettings(axis, value) };
  });
  const cell = parseParams(withParams(sweepText, Object.assign({}, ...changes)));
  const stage = parseParams(stageText);
  /** @param {string} key */
  function isSame(key) {
    if (key === 't' || key === 'faulty')
      return faultyNodesText(cell, n) === faultyNodesText(stage, n);
    if (axes.some((axis) => axis.key === key)) return true;
    if (key === 'strategy' && faulty.length === 0) return true;
    const adjustedValue = TOLERANCE_KEYS.includes(key) ? String(faulty.length) : undefined;
    return (cell[key] ?? adjustedValue) === (stage[key] ?? values[key]);
  }
  const [x, y = 0] = position;
  return Object.keys({ ...cell, ...stage }).every(isSame) ? y * axes[0].values.length + x : -1;
}

/**
 * Builds the sweep for the chosen chart, and collects the data for the chart's caption. In the
 * result, `stageCell` is the index of the point that matches the scenario on the stage. If no point
 * matches, `stageCell` is -1, and `stageSweep` runs that scenario separately.
 * @param {string} scenario
 * @param {ParsedScenario} parsed
 * @param {ManyRuns} offer
 * @param {ManyRunsChoice} choice
 */
export function planSweep(scenario, parsed, offer, choice) {
  const { show } = choice;
  const axes = choice.keys
    .flatMap((key) => offer.axes.filter((axis) => axis.key === key))
    .map((axis) => withCurrentValue(axis, parsed));
  const keys = axes.flatMap(variedKeys);
  const isResized = keys.includes('n') || keys.includes('t');
  const sweepBase = withParams(
    isResized ? withoutSizeSettings(scenario, parsed, keys) : scenario,
    Object.assign({}, offer.fixedSettings, ...axes.map(({ requiredChanges }) => requiredChanges)),
  );
  const text = withoutParams(sweepBase, [...SINGLE_RUN_KEYS, ...keys]);
  const [fact, marked = null] = show.split('=');
  const isInitialChart =
    show === offer.initialChoice.show && `${choice.keys}` === `${offer.initialChoice.keys}`;
  const runs = (isInitialChart && offer.initialRuns) || offer.runsPerPoint;
  const sweep = { text, axes: axes.map(axisText).reverse(), fact, marked, runs };

  const durations = Object.entries(offer.fixedSettings ?? {}).filter(([key]) =>
    DURATION_KEYS.includes(key),
  );
  const stageText = withoutParams(
    withParams(scenario, Object.fromEntries(durations)),
    SINGLE_RUN_KEYS,
  );
  const stageCell = findStageCell(axes, text, stageText, parsed);

  const durationsAt = axes.find((axis) => axis.durationsAt)?.durationsAt ?? (() => ({}));
  const [shownParams, sweepParams, faultFreeParams] = [
    scenario,
    withParams(text, durationsAt(1)),
    withParams('', durationsAt(0)),
  ].map(parseParams);
  const strategy = keys.includes('t') ? (sweepParams.strategy ?? parsed.values.strategy) : '';
  const placement = keys.includes('t') ? (sweepParams.faulty ?? 'last') : '';
  const adjusted = TOLERANCE_KEYS.filter(
    (key) => isResized && key in parsed.values && !(key in sweepParams) && !keys.includes(key),
  );
  const unlistedKeys = [
    ...keys.filter((key) => !DURATION_KEYS.includes(key)),
    ...adjusted,
    ...SINGLE_RUN_KEYS,
    ...(placement ? ['strategy', 'faulty'] : []),
  ];
  return {
    algorithm: parsed.algorithm,
    family: parsed.family,
    values: parsed.values,
    axes,
    sweep,
    stageCell,
    stageSweep: stageCell < 0 ? { ...sweep, text: stageText, axes: [] } : null,
    settings: Object.entries(sweepParams).filter(
      ([key, value]) =>
        !unlistedKeys.includes(key) &&
        (LIMIT_KEYS.includes(key) || value !== (shownParams[key] ?? parsed.values[key])),
    ),
    faultFreeSettings: Object.entries(faultFreeParams).filter(
      ([key, value]) => value !== sweepParams[key],
    ),
    leftOut: Object.keys(shownParams).filter(
      (key) => !(key in sweepParams) && !unlistedKeys.includes(key),
    ),
    adjusted,
    hasSchedule: Boolean(sweepParams.schedule),
    strategy,
    placement,
    question: isInitialChart ? offer.question : '',
    note: axes.find((axis) => axis.note)?.note ?? '',
    baseline: isInitialChart ? offer.baseline : undefined,
  };
}

/**
 * Lists the combinations of settings in a sweep over one or two axes, row by row.
 * @param {Axis[]} axes
 * @returns {number[][]} for each combination, its index on each axis
 */
export function cellPositions([xAxis, yAxis]) {
  const row = (/** @type {number[]} */ ...y) => xAxis.values.map((_, x) => [x, ...y]);
  return yAxis ? yAxis.values.flatMap((_, y) => row(y)) : row();
}
