// The chart of a sweep: points against one setting, or a heat map against two. It also shows the
// theoretical formula and the fault-tolerance bound, if the core provides them.

import { dot, frame, line, link, rect, ruleX, text } from '@observablehq/plot';
import { html } from 'lit';
import { formatNumber, formatShortPercent, t } from '../../i18n/index.js';
import { lineSymbol, withLegend } from '../stage/legend.js';
import { extentOf, figure, savedChart, steps, widthOf } from './figure.js';
import { positionsOf } from './plan.js';
import { isWrong } from './runs.js';
import {
  axisValue,
  boundText,
  omitsOpen,
  openCount,
  cellName,
  cellText,
  figureOf,
  PER_MILLE,
  settingsText,
  shownName,
  withoutNumber,
} from './texts.js';

/** @import { PlotOptions, ScaleOptions } from '@observablehq/plot' */
/** @import { Pen } from '../../draw/pen.js' */
/** @import { RunSet } from '../../pkg/types.js' */
/** @import { Axis } from '../../store/algorithm-ui.js' */
/** @import { Plan } from './plan.js' */

/**
 * @typedef {{ x: number, y: number, runs: RunSet, value: number | null }} Cell the finished runs
 *   for one combination of settings in a sweep. `x` and `y` are indices into the values of the
 *   chart's axes
 */

/**
 * The vertical scale is logarithmic if the largest result is at least this many times the smallest.
 */
const LOGARITHMIC_FROM = 100;

/**
 * A setting's axis is logarithmic if its largest value is at least this many times its smallest.
 * Shares are always linear, so that a proportional result is a straight line.
 */
const LOGARITHMIC_AXIS_FROM = 8;

/**
 * The bar for the runs whose result is open: on top of their point, or on the axis if the point
 * leaves them out.
 * @type {Record<string, import('@observablehq/plot').RuleXOptions>}
 */
const OPEN_BARS = {
  stacked: {
    y1: 'value',
    y2: ({ runs }) => (runs.share.count + openCount(runs)) / runs.share.of,
    stroke: 'var(--accent)',
  },
  separate: { y: ({ runs }) => openCount(runs) / runs.values.length },
};

/**
 * Returns the Observable Plot scale for the axis of a setting that the sweep varies. The scale is
 * linear, or logarithmic with a label that says so.
 * @param {Axis} axis
 */
export function scaleOf(axis) {
  const { values, label, unit } = axis;
  const last = values.length - 1;
  const isLog =
    unit !== 'share' && values[0] > 0 && values[last] >= LOGARITHMIC_AXIS_FROM * values[0];
  const amounts = isLog ? values.map(Math.log) : values;
  const range = amounts[last] - amounts[0] || 1;
  return steps(
    values.map((_, i) => axisValue(axis, i)),
    isLog ? t('runs-logarithmic', { label }) : label,
    amounts.map((amount) => (last * (amount - amounts[0])) / range),
  );
}

/**
 * @param {Plan} plan
 * @returns {(value: number) => string}
 */
const shortFormat = ({ sweep }) =>
  sweep.marked
    ? formatShortPercent
    : (value) => formatNumber(value, { notation: 'compact', maximumSignificantDigits: 3 });

/**
 * Returns the line segments that divide a sweep's chart into the settings within the algorithm's
 * fault-tolerance bound and the settings beyond it.
 * @param {Cell[]} cells
 */
function bordersOf(cells) {
  const possible = cells.filter(({ runs }) => runs.values.length > 0);
  return possible.flatMap(({ x, y, runs }) =>
    possible
      .filter((other) => Math.abs(other.x - x) + Math.abs(other.y - y) === 1)
      .filter((other) => boundText(runs) && !other.runs.beyond)
      .map((other) => {
        const dx = (other.x - x) / 2;
        const dy = (other.y - y) / 2;
        const ends = { x1: x + dx - dy, x2: x + dx + dy, y1: y + dy - dx, y2: y + dy + dx };
        return { ...ends, bound: boundText(runs) };
      }),
  );
}

/**
 * The vertical Plot scale for the results of a sweep.
 * @param {Plan} plan
 * @param {number[]} figures the number that the chart shows for each combination of settings
 * @returns {ScaleOptions}
 */
export function figureScale(plan, figures) {
  const { fact, marked } = plan.sweep;
  const label = shownName(fact, marked);
  const scale = { label, grid: true, nice: true, ticks: 4, tickFormat: shortFormat(plan) };
  const least = Math.min(...figures);
  const most = Math.max(0, ...figures);
  if (marked || most === 0) return { ...scale, domain: [0, 1] };
  if (least === 0 || most < LOGARITHMIC_FROM * least) return { ...scale, zero: true };
  return { ...scale, type: 'log', label: t('runs-logarithmic', { label }) };
}

/**
 * @param {Plan} plan
 * @param {Cell[]} cells
 * @returns {PlotOptions}
 */
function points(plan, cells) {
  const { axes, baseline, sweep } = plan;
  const known = cells.filter(({ value }) => value !== null);
  const expected = cells.flatMap(({ x, runs }) =>
    runs.formula ? [[x, runs.formula.mean_pm * PER_MILLE]] : [],
  );
  const usual = baseline ? axes[0].values.map((value, x) => [x, baseline.at(value)]) : [];
  const isPartial = (/** @type {Cell} */ { runs }) => !sweep.marked && withoutNumber(runs) > 0;
  const withOpenRuns = known.filter(({ runs }) => openCount(runs) > 0);
  const marks = [
    frame({ anchor: 'bottom' }),
    ruleX(bordersOf(cells), { x: 'x1', strokeWidth: 3 }),
    line(usual, { stroke: 'var(--ink-2)', strokeDasharray: '5 4' }),
    line(expected, { curve: 'monotone-x' }),
    ruleX(withOpenRuns, {
      x: 'x',
      ...(omitsOpen(sweep) ? OPEN_BARS.separate : OPEN_BARS.stacked),
      strokeOpacity: 0.25,
      strokeWidth: 10,
    }),
    ruleX(
      known.filter(({ runs }) => runs.share),
      { x: 'x', y1: ({ runs }) => runs.share.low, y2: ({ runs }) => runs.share.high },
    ),
    dot(known, {
      x: 'x',
      y: 'value',
      r: 5,
      stroke: 'var(--accent)',
      fill: (cell) => (isPartial(cell) ? 'var(--surface)' : 'var(--accent)'),
    }),
    text(
      cells.filter(({ value }) => value === null),
      { x: 'x', text: signOf, frameAnchor: 'bottom', dy: -12 },
    ),
  ];
  const y = figureScale(
    plan,
    known.map(({ value }) => Number(value)),
  );
  return { height: 270, x: scaleOf(axes[0]), y, marks };
}

/**
 * Returns the symbol that the chart shows instead of a number for one combination of settings. With
 * more faulty nodes than the algorithm tolerates, runs without a violation get "?" rather than a
 * check mark, because the lies that were tried may just have been harmless.
 * @param {Pick<Cell, 'runs' | 'value'>} cell
 * @returns {string | null} null if the cell shows its number
 */
export function signOf({ runs, value }) {
  const { values, marked } = runs;
  if (marked === 'held' && value === 1) return boundText(runs) ? '?' : '✓';
  if (value !== null) return null;
  if (values.length === 0) return '';
  return values.includes('error') ? '!' : values.includes('open') ? '∞' : '–';
}

/**
 * The colour and opacity of a heat-map cell: red in proportion to the failed runs, green if the
 * property held in all runs, and otherwise a shade for the cell's number.
 * @param {Cell} cell
 * @param {number} most
 * @returns {[string, number]}
 */
function shadeOf({ runs, value }, most) {
  const wrong = runs.values.filter((one) => isWrong(runs, one)).length;
  if (wrong > 0) return ['var(--violated)', 0.15 + (0.35 * wrong) / runs.values.length];
  if (signOf({ runs, value }) === '✓') return ['var(--held)', 0.25];
  if (runs.marked || value === null) return ['var(--ink-2)', runs.values.length > 0 ? 0.1 : 0];
  return ['var(--accent)', 0.05 + (0.45 * value) / (most || 1)];
}

/**
 * @param {Plan} plan
 * @param {Cell[]} cells
 * @returns {PlotOptions}
 */
function heatMap(plan, cells) {
  const [across, up] = plan.axes;
  const most = Math.max(...cells.map(({ value }) => value ?? 0));
  const openSign = omitsOpen(plan.sweep) ? '*' : '≥';
  const figureText = (/** @type {Cell} */ { runs, value }) =>
    (openCount(runs) > 0 ? openSign : '') + shortFormat(plan)(Number(value));
  const x = scaleOf(across);
  /**
   * The text in a cell. It is empty if the cell is too narrow.
   * @param {Cell} cell
   */
  function label(cell) {
    const short = figureText(cell);
    return (
      signOf(cell) ?? (widthOf(short, across.values.length) <= extentOf(x, cell.x) ? short : '')
    );
  }
  const marks = [
    rect(cells, {
      x1: ({ x }) => x - 0.5,
      x2: ({ x }) => x + 0.5,
      y1: ({ y }) => y - 0.5,
      y2: ({ y }) => y + 0.5,
      inset: 1,
      fill: (cell) => shadeOf(cell, most)[0],
      fillOpacity: (cell) => shadeOf(cell, most)[1],
    }),
    text(cells, { x: 'x', y: 'y', text: label }),
    link(bordersOf(cells), { x1: 'x1', x2: 'x2', y1: 'y1', y2: 'y2', strokeWidth: 3 }),
  ];
  const height = 68 + Math.min(44 * up.values.length, 260);
  return { height, x, y: scaleOf(up), opacity: { type: 'identity' }, marks };
}

/**
 * @param {Plan} plan
 * @param {Cell[]} cells
 */
function legendOf({ axes, baseline, sweep }, cells) {
  const formula = cells.find(({ runs }) => runs.formula)?.runs.formula;
  const bound = [...new Set(bordersOf(cells).map((border) => border.bound))].join('; ');
  const hasOpenRuns = cells.some(({ runs }) => openCount(runs) > 0);
  const isPartial = cells.some(({ runs, value }) => value !== null && withoutNumber(runs) > 0);
  const signs = cells.map(signOf);
  const isHeatMap = axes.length > 1;
  const isOmitted = omitsOpen(sweep);
  const entries = {
    held: isHeatMap && sweep.marked === 'held' && t('runs-legend.held'),
    unproven: isHeatMap && signs.includes('?') && t('runs-legend.unproven'),
    interval: !isHeatMap && sweep.marked && t('runs-legend.interval'),
    partial: !isHeatMap && !sweep.marked && isPartial && t('runs-legend.partial'),
    open: hasOpenRuns && t(isHeatMap ? 'runs-legend.at-least' : 'runs-legend.open', { isOmitted }),
    endless: signs.includes('∞') && t('runs-legend.endless'),
    vacuous: signs.includes('–') && t('runs-legend.vacuous'),
    error: signs.includes('!') && t('runs-legend.error'),
    bound: bound && t('runs-legend.bound', { bound }),
    formula: !isHeatMap && formula && t(`runs-formula-${formula.name}`),
    baseline: baseline?.label,
  };
  return Object.entries(entries).flatMap(([kind, text]) => (text ? { kind, text } : []));
}

/**
 * Returns the data points of a sweep's chart: one for each combination of settings whose runs have
 * finished, with its position and its number.
 * @param {Plan} plan
 * @param {(RunSet | undefined)[]} results the runs for each combination of settings; undefined
 *   while they are being computed
 * @returns {Cell[]}
 */
const cellsOf = ({ axes }, results) =>
  positionsOf(axes).flatMap(([x, y = 0], i) => {
    const runs = results[i];
    return runs
      ? [{ x, y, runs, value: runs.values.includes('error') ? null : figureOf(runs) }]
      : [];
  });

/** @type {typeof points} */
const optionsOf = (plan, cells) => (plan.axes.length > 1 ? heatMap : points)(plan, cells);

/**
 * The symbols of the lines in the legend of a figure.
 * @type {Record<string, (pen: Pen) => void>}
 */
const LINES = {
  bound: (pen) => pen.move(-9, 0).line(9, 0).paint('ink-line', { width: 3 }),
  formula: lineSymbol('ink-line', 9),
  baseline: (pen) => pen.move(-9, 0).line(-3, 0).move(3, 0).line(9, 0).paint('ink-line'),
};

/**
 * Returns the chart of a sweep with its legend, as a figure that can be saved as a file.
 * @param {Plan} plan
 * @param {(RunSet | undefined)[]} results the runs for each combination of settings
 */
export function chartFigure(plan, results) {
  const cells = cellsOf(plan, results);
  const entries = legendOf(plan, cells).map(({ kind, text }) => ({ text, draw: LINES[kind] }));
  // The axes of a heat map do not say what its cells show, so the legend does.
  const subject =
    plan.axes.length > 1 ? [{ text: shownName(plan.sweep.fact, plan.sweep.marked) }] : [];
  const settings = [{ text: settingsText(plan) }].filter(({ text }) => text);
  return withLegend(savedChart(optionsOf(plan, cells)), [...subject, ...entries, ...settings]);
}

/**
 * Renders the interactive chart and its legend.
 * @param {Plan} plan
 * @param {(RunSet | undefined)[]} results the runs for each combination of settings
 * @param {number} chosen the index in `results` of the combination that the user selected
 * @param {(index: number) => void} choose
 */
export function chart(plan, results, chosen, choose) {
  const { axes } = plan;
  const positions = positionsOf(axes);
  const cells = cellsOf(plan, results);
  const choices = positions.map((position, i) => ({
    label: cellText(cellName(axes, position), results[i]),
    isChosen: i === chosen,
    choose: () => choose(i),
  }));
  const rows = (axes[1]?.values ?? [0]).map((_, y) =>
    choices.filter((_, i) => (positions[i][1] ?? 0) === y),
  );
  const name = axes.length > 1 ? 'cells' : 'points';
  const items = legendOf(plan, cells).map(
    ({ kind, text }) => html`<li data-line=${kind}>${text}</li>`,
  );
  return html`${figure(optionsOf(plan, cells), name, t('runs-chart'), rows)}
    <ul class="runs-legend">${items}</ul>`;
}
