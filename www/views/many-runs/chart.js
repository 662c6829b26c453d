// Draws the chart of a sweep: a series of points if the sweep varies one setting, or a heat map if
// it varies two. The chart also shows the theoretical formula and the fault-tolerance bound, if the
// core provides them.

import { dot, frame, line, link, rect, ruleX, text } from '@observablehq/plot';
import { html } from 'lit';
import { formatNumber, formatShortPercent, t } from '../../i18n/index.js';
import { lineSymbol, withLegend } from '../stage/legend.js';
import { stepWidth, selectableChart, chartPicture, discreteScale, labelWidth } from './figure.js';
import { cellPositions } from './plan.js';
import { isFailure } from './runs.js';
import {
  axisValue,
  boundText,
  omitsInconclusiveRuns,
  inconclusiveRunCount,
  cellName,
  cellText,
  statisticValue,
  PER_MILLE,
  settingsText,
  quantityName,
  nonNumericCount,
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
const LOG_SCALE_RATIO_MIN = 100;

/**
 * A setting's axis is logarithmic if its largest value is at least this many times its smallest.
 * Shares are always linear, so that a proportional result is a straight line.
 */
const LOG_AXIS_RATIO_MIN = 16;

/**
 * The bar for the runs whose result is open. It is stacked on the data point, or starts at the axis
 * if the point's fraction excludes these runs.
 * @type {Record<string, import('@observablehq/plot').RuleXOptions>}
 */
const OPEN_BARS = {
  stacked: {
    y1: 'value',
    y2: ({ runs }) => (runs.share.count + inconclusiveRunCount(runs)) / runs.share.of,
    stroke: 'var(--accent)',
  },
  separate: { y: ({ runs }) => inconclusiveRunCount(runs) / runs.values.length },
};

/**
 * Returns the Observable Plot scale for one axis of a sweep. If the values span a wide range, the
 * scale is logarithmic and its label says so.
 * @param {Axis} axis
 */
export function axisScale(axis) {
  const { values, label, unit } = axis;
  const last = values.length - 1;
  const isLog = unit !== 'share' && values[0] > 0 && values[last] >= LOG_AXIS_RATIO_MIN * values[0];
  const amounts = isLog ? values.map(Math.log) : values;
  const range = amounts[last] - amounts[0] || 1;
  return discreteScale(
    values.map((_, i) => axisValue(axis, i)),
    isLog ? t('runs-logarithmic', { label }) : label,
    amounts.map((amount) => (last * (amount - amounts[0])) / range),
  );
}

/** @param {Cell} cell */
const hasOpenRuns = ({ runs }) => inconclusiveRunCount(runs) > 0;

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
function boundSegments(cells) {
  const cellsWithRuns = cells.filter(({ runs }) => runs.values.length > 0);
  return cellsWithRuns.flatMap(({ x, y, runs }) =>
    cellsWithRuns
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
 * Returns the Observable Plot scale for the vertical axis, which shows the results of a sweep.
 * @param {Plan} plan
 * @param {number[]} results the number that the chart shows for each combination of settings
 * @returns {ScaleOptions}
 */
export function resultScale(plan, results) {
  const { fact, marked } = plan.sweep;
  const label = quantityName(fact, marked);
  const scale = { label, grid: true, nice: true, ticks: 4, tickFormat: shortFormat(plan) };
  const min = Math.min(...results);
  const max = Math.max(0, ...results);
  if (marked || max === 0) return { ...scale, domain: [0, 1] };
  if (min === 0 || max < LOG_SCALE_RATIO_MIN * min) return { ...scale, zero: true };
  return { ...scale, type: 'log', label: t('runs-logarithmic', { label }) };
}

/**
 * @param {Plan} plan
 * @param {Cell[]} cells
 * @returns {PlotOptions}
 */
function pointChartOptions(plan, cells) {
  const { axes, baseline, sweep } = plan;
  const cellsWithValue = cells.filter(({ value }) => value !== null);
  const formulaPoints = cells.flatMap(({ x, runs }) =>
    runs.formula ? [[x, runs.formula.mean_pm * PER_MILLE]] : [],
  );
  const baselinePoints = baseline ? axes[0].values.map((value, x) => [x, baseline.at(value)]) : [];
  const isPartial = (/** @type {Cell} */ { runs }) => !sweep.marked && nonNumericCount(runs) > 0;
  const marks = [
    frame({ anchor: 'bottom' }),
    ruleX(boundSegments(cells), { x: 'x1', strokeWidth: 3 }),
    line(baselinePoints, { stroke: 'var(--ink-2)', strokeDasharray: '5 4' }),
    line(formulaPoints, { curve: 'monotone-x' }),
    ruleX(cellsWithValue.filter(hasOpenRuns), {
      x: 'x',
      ...(omitsInconclusiveRuns(sweep) ? OPEN_BARS.separate : OPEN_BARS.stacked),
      strokeOpacity: 0.25,
      strokeWidth: 10,
    }),
    ruleX(
      cellsWithValue.filter(({ runs }) => runs.share),
      { x: 'x', y1: ({ runs }) => runs.share.low, y2: ({ runs }) => runs.share.high },
    ),
    dot(cellsWithValue, {
      x: 'x',
      y: 'value',
      r: 5,
      stroke: 'var(--accent)',
      fill: (cell) => (isPartial(cell) ? 'var(--surface)' : 'var(--accent)'),
    }),
    text(
      cells.filter(({ value }) => value === null),
      { x: 'x', text: cellSymbol, frameAnchor: 'bottom', dy: -12 },
    ),
  ];
  const y = resultScale(
    plan,
    cellsWithValue.map(({ value }) => Number(value)),
  );
  return { height: 270, x: axisScale(axes[0]), y, marks };
}

/**
 * Returns the symbol that replaces the number in a cell of the chart. For example, a check mark
 * means that the property held in every run. If there are more faulty nodes than the algorithm
 * tolerates, "?" is shown instead, because different lies might still violate the property.
 * @param {Pick<Cell, 'runs' | 'value'>} cell
 * @returns {string | null} null if the cell shows its number
 */
export function cellSymbol({ runs, value }) {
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
 * @param {number} max
 * @returns {[string, number]}
 */
function cellShade({ runs, value }, max) {
  const failureCount = runs.values.filter((result) => isFailure(runs, result)).length;
  if (failureCount > 0)
    return ['var(--violated)', 0.15 + (0.35 * failureCount) / runs.values.length];
  if (cellSymbol({ runs, value }) === '✓') return ['var(--held)', 0.25];
  if (runs.marked || value === null) return ['var(--ink-2)', runs.values.length > 0 ? 0.1 : 0];
  return ['var(--accent)', 0.05 + (0.45 * value) / (max || 1)];
}

/**
 * @param {Plan} plan
 * @param {Cell[]} cells
 * @returns {PlotOptions}
 */
function heatMapOptions(plan, cells) {
  const [xAxis, yAxis] = plan.axes;
  const max = Math.max(...cells.map(({ value }) => value ?? 0));
  const openSign = omitsInconclusiveRuns(plan.sweep) ? '*' : '≥';
  const x = axisScale(xAxis);
  /**
   * The text in a cell. It is empty if the cell is too narrow.
   * @param {Cell} cell
   */
  function label(cell) {
    const cellFigure = (hasOpenRuns(cell) ? openSign : '') + shortFormat(plan)(Number(cell.value));
    return (
      cellSymbol(cell) ??
      (labelWidth(cellFigure, xAxis.values.length) <= stepWidth(x, cell.x) ? cellFigure : '')
    );
  }
  const marks = [
    rect(cells, {
      x1: ({ x }) => x - 0.5,
      x2: ({ x }) => x + 0.5,
      y1: ({ y }) => y - 0.5,
      y2: ({ y }) => y + 0.5,
      inset: 1,
      fill: (cell) => cellShade(cell, max)[0],
      fillOpacity: (cell) => cellShade(cell, max)[1],
    }),
    text(cells, { x: 'x', y: 'y', text: label }),
    link(boundSegments(cells), { x1: 'x1', x2: 'x2', y1: 'y1', y2: 'y2', strokeWidth: 3 }),
  ];
  const height = 68 + Math.min(44 * yAxis.values.length, 260);
  return { height, x, y: axisScale(yAxis), opacity: { type: 'identity' }, marks };
}

/**
 * @param {Plan} plan
 * @param {Cell[]} cells
 */
function legendEntries({ axes, baseline, sweep }, cells) {
  const formula = cells.find(({ runs }) => runs.formula)?.runs.formula;
  const bound = [...new Set(boundSegments(cells).map((border) => border.bound))].join('; ');
  const isPartial = cells.some(({ runs, value }) => value !== null && nonNumericCount(runs) > 0);
  const signs = cells.map(cellSymbol);
  const isHeatMap = axes.length > 1;
  const isOmitted = omitsInconclusiveRuns(sweep);
  const entries = {
    held: isHeatMap && sweep.marked === 'held' && t('runs-legend.held'),
    unproven: isHeatMap && signs.includes('?') && t('runs-legend.unproven'),
    interval: !isHeatMap && sweep.marked && t('runs-legend.interval'),
    partial: !isHeatMap && !sweep.marked && isPartial && t('runs-legend.partial'),
    open:
      cells.some(hasOpenRuns) &&
      t(isHeatMap ? 'runs-legend.at-least' : 'runs-legend.open', { isOmitted }),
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
const finishedCells = ({ axes }, results) =>
  cellPositions(axes).flatMap(([x, y = 0], i) => {
    const runs = results[i];
    return runs
      ? [{ x, y, runs, value: runs.values.includes('error') ? null : statisticValue(runs) }]
      : [];
  });

/** @type {typeof pointChartOptions} */
const plotOptions = (plan, cells) =>
  (plan.axes.length > 1 ? heatMapOptions : pointChartOptions)(plan, cells);

/**
 * The symbols of the lines in the legend of a figure.
 * @type {Record<string, (pen: Pen) => void>}
 */
const LEGEND_SYMBOLS = {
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
  const cells = finishedCells(plan, results);
  const entries = legendEntries(plan, cells).map(({ kind, text }) => ({
    text,
    draw: LEGEND_SYMBOLS[kind],
  }));
  // The axes of a heat map do not say what its cells show, so the legend does.
  const subject =
    plan.axes.length > 1 ? [{ text: quantityName(plan.sweep.fact, plan.sweep.marked) }] : [];
  const settings = [{ text: settingsText(plan) }].filter(({ text }) => text);
  return withLegend(chartPicture(plotOptions(plan, cells)), [...subject, ...entries, ...settings]);
}

/**
 * Renders the interactive chart and its legend.
 * @param {Plan} plan
 * @param {(RunSet | undefined)[]} results the runs for each combination of settings
 * @param {number} selectedIndex the index in `results` of the combination that the user selected
 * @param {((index: number) => void) | null} choose called when the user selects a combination; null
 *   for a read-only chart
 */
export function chart(plan, results, selectedIndex, choose) {
  const { axes } = plan;
  const positions = cellPositions(axes);
  const cells = finishedCells(plan, results);
  const choices = positions.map((position, i) => ({
    label: cellText(cellName(axes, position), results[i]),
    isChosen: i === selectedIndex,
    choose: choose && (() => choose(i)),
  }));
  const rows = (axes[1]?.values ?? [0]).map((_, y) =>
    choices.filter((_, i) => (positions[i][1] ?? 0) === y),
  );
  const name = axes.length > 1 ? 'cells' : 'points';
  const items = legendEntries(plan, cells).map(
    ({ kind, text }) => html`<li data-line=${kind}>${text}</li>`,
  );
  return html`${selectableChart(plotOptions(plan, cells), name, t('runs-chart'), rows)}
    <ul class="runs-legend">${items}</ul>`;
}
