// Draws the chart of a sweep: points along one setting, with a curve for each value of a second one,
// or a heat map of a property against two counts. The chart also shows the theoretical formula and the fault-tolerance bound, if the
// core provides them.

import { index } from 'd3-array';
import { dot, frame, line, link, rect, ruleX, text } from '@observablehq/plot';
import { html, nothing } from 'lit';
import { formatNumber, formatShortPercent, t } from '../../i18n/index.js';
import { paramType } from '../../scenario/text.js';
import { runCount } from '../../trace/run-count.js';
import { lineSymbol, withLegend } from '../stage/legend.js';
import { chartTitle, settingsText } from './caption.js';
import {
  radio,
  stepWidth,
  selectableChart,
  chartPicture,
  discreteScale,
  labelWidth,
} from './figure.js';
import { isFailure } from './runs.js';
import {
  boundText,
  omitsInconclusiveRuns,
  inconclusiveRunCount,
  cellName,
  cellText,
  statisticValue,
  PER_MILLE,
  resultCount,
  quantityName,
  nonNumericCount,
} from './texts.js';

/** @import { Markish, PlotOptions, ScaleOptions } from '@observablehq/plot' */
/** @import { Pen } from '../../draw/pen.js' */
/** @import { RunSet } from '../../pkg/types.js' */
/** @import { Plan, ShownAxis } from './plan.js' */

/**
 * @typedef {{ x: number, y: number, runs: RunSet, value: number | null, isProven: boolean }} Cell the
 *   finished runs for one combination of settings in a sweep. `x` and `y` are indices into the values
 *   of the chart's axes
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
 * The colour tokens of the curves. There is one more than there are shapes, so that a colour and a
 * shape meet again only after 72 curves.
 */
const CURVE_COLOURS = [
  'accent',
  'attack',
  'value-c',
  'retreat',
  'violated',
  'value-g',
  'value-e',
  'value-f',
  'value-d',
];
/**
 * The shapes of the curves' points, by their signs in the legend.
 * @type {Record<string, import('@observablehq/plot').SymbolType>}
 */
const CURVE_SHAPES = {
  '●': 'circle',
  '■': 'square',
  '▲': 'triangle',
  '◆': 'diamond',
  '✚': 'cross',
  '★': 'star',
  '▼': polygon([-5, -3], [5, -3], [0, 6]),
  '►': polygon([-3, -5], [-3, 5], [6, 0]),
};

/**
 * Returns a shape for Observable Plot.
 * @param {[number, number][]} corners in px
 * @returns {import('@observablehq/plot').SymbolType}
 */
function polygon(...corners) {
  return {
    /** @param {CanvasPath} path */
    draw(path) {
      path.moveTo(...corners[0]);
      for (const corner of corners) path.lineTo(...corner);
      path.closePath();
    },
  };
}

/** @param {number} curve */
const curveToken = (curve) => CURVE_COLOURS[curve % CURVE_COLOURS.length];
/** @param {number} curve */
const curveColour = (curve) => `var(--${curveToken(curve)})`;
/** @param {number} curve */
const curveSign = (curve) => Object.keys(CURVE_SHAPES)[curve % Object.keys(CURVE_SHAPES).length];

/**
 * The bar for the runs whose result is open. It is stacked on the data point, or starts at the axis
 * if the point's fraction excludes these runs.
 * @type {Record<string, import('@observablehq/plot').RuleXOptions>}
 */
const OPEN_BARS = {
  stacked: {
    y1: 'value',
    y2: ({ runs }) => (runs.share.count + inconclusiveRunCount(runs)) / runs.share.of,
    stroke: ({ y }) => curveColour(y),
  },
  separate: { y: ({ runs }) => inconclusiveRunCount(runs) / runCount(runs) },
};

/**
 * Returns the Observable Plot scale for one axis of a sweep. If the values span a wide range, the
 * scale is logarithmic and its label says so.
 * @param {ShownAxis} axis
 */
export function axisScale({ key, label, labels, amounts }) {
  if (!amounts) return discreteScale(labels, label);
  const last = amounts.length - 1;
  const isShare = ['share', 'weights'].includes(String(paramType(key)));
  // Equal steps stay equal.
  const isEven = amounts.every(
    (amount, i) => amount === amounts[0] + i * (amounts[1] - amounts[0]),
  );
  const isWide = amounts[0] > 0 && amounts[last] >= LOG_AXIS_RATIO_MIN * amounts[0];
  const isLog = isWide && !isShare && !isEven;
  const places = isLog ? amounts.map(Math.log) : amounts;
  const range = places[last] - places[0] || 1;
  return discreteScale(
    labels,
    isLog ? t('runs-logarithmic', { label }) : label,
    places.map((place) => (last * (place - places[0])) / range),
  );
}

/**
 * Returns the 95 % confidence interval of a point, if it has one.
 * @param {RunSet} runs
 */
const intervalOf = ({ share, marked, interval }) =>
  share ? [share.low, share.high] : !marked && interval;

/** @param {RunSet} runs */
const nakamotoOf = ({ formula }) => formula?.nakamoto_pm ?? null;

/** @param {Cell} cell */
const hasOpenRuns = ({ runs }) => inconclusiveRunCount(runs) > 0;

/** @param {number} value */
const formatCompact = (value) =>
  formatNumber(value, { notation: 'compact', maximumSignificantDigits: 3 });

/**
 * Returns the line segments that divide a sweep's chart into the settings within the algorithm's
 * fault-tolerance bound and the settings beyond it.
 * @param {Cell[]} cells
 */
function boundSegments(cells) {
  const cellsWithRuns = cells.filter(({ runs }) => runCount(runs) > 0);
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
export function resultScale({ sweep: { fact, marked } }, results) {
  const label = quantityName(fact, marked);
  const tickFormat = marked ? formatShortPercent : formatCompact;
  const scale = { label, grid: true, nice: true, ticks: 4, tickFormat };
  const min = Math.min(...results);
  const max = Math.max(0, ...results);
  if (marked || max === 0) return { ...scale, domain: [0, 1] };
  if (min === 0 || max < LOG_SCALE_RATIO_MIN * min) return { ...scale, zero: true };
  return { ...scale, type: 'log', label: t('runs-logarithmic', { label }) };
}

/**
 * Whether the number of a point leaves out some finished runs. A percentage leaves out those to which
 * its quantity does not apply, and an average those without a number.
 * @param {Cell} cell
 */
const isPartial = ({ runs, value }) =>
  value !== null && (runs.share ? resultCount(runs, 'vacuous') : nonNumericCount(runs)) > 0;

/**
 * Returns the segments of the bound that a chart draws. Each of several curves may have its own
 * bound, so such a chart leaves it to the text of each point.
 * @param {Plan} plan
 * @param {Cell[]} cells
 */
const shownBounds = ({ axes, isHeatMap }, cells) =>
  isHeatMap || axes.length === 1 ? boundSegments(cells) : [];

/**
 * @param {Plan} plan
 * @param {Cell[]} cells
 * @returns {PlotOptions}
 */
export function pointChartOptions(plan, cells) {
  const { axes, baseline, sweep } = plan;
  const { amounts } = axes[0];
  const hasCurves = axes.length > 1;
  const cellsWithValue = cells.filter(({ value }) => value !== null);
  const y = resultScale(
    plan,
    cellsWithValue.map(({ value }) => Number(value)),
  );
  const colour = (/** @type {Cell} */ cell) => curveColour(cell.y);
  const curves = { x: 'x', z: 'y', stroke: hasCurves ? colour : undefined };
  const cellsByPlace = index(cells, ({ x, y }) => `${x} ${y}`);
  /**
   * Lists a number for every point of the chart. The number is null for a point without a result,
   * which leaves a gap in the line.
   * @param {(cell: Cell) => number | null} valueOf
   */
  const along = (valueOf) =>
    plan.positions.map(([x, y]) => {
      const cell = cellsByPlace.get(`${x} ${y}`);
      return { x, y, value: cell ? valueOf(cell) : null };
    });
  /** @type {(thousandths: (runs: RunSet) => number | null, options?: object) => Markish} */
  const formulaLine = (thousandths, options) =>
    // Choices have no order, so a formula gives separate marks for them.
    (amounts ? line : dot)(
      along(({ runs }) => (thousandths(runs) ?? NaN) * PER_MILLE),
      {
        ...curves,
        y: 'value',
        ...(amounts ? { curve: 'monotone-x' } : { r: 9 }),
        ...options,
      },
    );
  const isJoined = hasCurves && amounts && !cells.some(({ runs }) => runs.formula);
  const baselinePoints = baseline && amounts?.map((amount, x) => [x, baseline.at(amount)]);
  const bound = (/** @type {number} */ end) => (/** @type {Cell} */ cell) =>
    Math.max(
      Number(Object(intervalOf(cell.runs))[end]),
      y.type === 'log' ? Number(cell.value) / 10 : 0,
    );
  const marks = [
    frame({ anchor: 'bottom' }),
    ruleX(shownBounds(plan, cells), { x: 'x1', strokeWidth: 3 }),
    line(baselinePoints ?? [], { stroke: 'var(--ink-2)', strokeDasharray: '5 4' }),
    formulaLine(({ formula }) => formula?.mean_pm ?? null),
    formulaLine(nakamotoOf, { strokeDasharray: '1 4' }),
    line(isJoined ? along(({ value }) => value) : [], { ...curves, y: 'value', strokeWidth: 1 }),
    ruleX(cellsWithValue.filter(hasOpenRuns), {
      x: 'x',
      ...(omitsInconclusiveRuns(sweep) ? OPEN_BARS.separate : OPEN_BARS.stacked),
      strokeOpacity: 0.25,
      strokeWidth: 10,
    }),
    ruleX(
      cellsWithValue.filter(({ runs }) => intervalOf(runs)),
      { ...curves, y1: bound(0), y2: bound(1) },
    ),
    dot(cellsWithValue, {
      x: 'x',
      y: 'value',
      r: hasCurves || axes[0].values.length > 20 ? 3.5 : 5,
      symbol: hasCurves ? (/** @type {Cell} */ cell) => CURVE_SHAPES[curveSign(cell.y)] : undefined,
      stroke: colour,
      fill: (cell) => (isPartial(cell) ? 'var(--surface)' : colour(cell)),
    }),
    text(
      cells.filter(({ value }) => value === null),
      { x: 'x', text: cellSymbol, fill: curves.stroke, frameAnchor: 'bottom', dy: -12 },
    ),
  ];
  return { height: 270, x: axisScale(axes[0]), y, marks };
}

/**
 * Returns the symbol that replaces the number in a cell of the chart. For example, a check mark
 * means that the property held in every run. "?" is shown instead if other faults might still violate
 * it: beyond the algorithm's bound, and for any program, of which Bivouac knows no proof.
 * @param {Pick<Cell, 'runs' | 'value' | 'isProven'>} cell
 * @returns {string | null} null if the cell shows its number
 */
export function cellSymbol({ runs, value, isProven }) {
  if (runs.marked === 'held' && value === 1) return isProven ? '✓' : '?';
  if (value !== null) return null;
  if (runCount(runs) === 0) return '';
  return resultCount(runs, 'error') ? '!' : resultCount(runs, 'open') ? '∞' : '–';
}

/**
 * The colour and opacity of a heat-map cell: red in proportion to the failed runs, green if the
 * property is known to hold, and otherwise grey.
 * @param {Cell} cell
 * @returns {[string, number]}
 */
function cellShade(cell) {
  const { runs } = cell;
  const failureCount = runCount(runs, (result) => isFailure(runs, result));
  if (failureCount > 0) return ['var(--violated)', 0.15 + (0.35 * failureCount) / runCount(runs)];
  if (cellSymbol(cell) === '✓') return ['var(--held)', 0.25];
  return ['var(--ink-2)', runCount(runs) > 0 ? 0.1 : 0];
}

/**
 * @param {Plan} plan
 * @param {Cell[]} cells
 * @returns {PlotOptions}
 */
function heatMapOptions(plan, cells) {
  const [xAxis, yAxis] = plan.axes;
  const x = axisScale(xAxis);
  /**
   * The text in a cell. It is empty if the cell is too narrow.
   * @param {Cell} cell
   */
  function label(cell) {
    const cellFigure = (hasOpenRuns(cell) ? '≥' : '') + formatShortPercent(Number(cell.value));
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
      fill: (cell) => cellShade(cell)[0],
      fillOpacity: (cell) => cellShade(cell)[1],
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
export function legendEntries(plan, cells) {
  const { isHeatMap, baseline, parsed } = plan;
  const { fact, marked } = plan.sweep;
  const formula = cells.find(({ runs }) => runs.formula)?.runs.formula;
  const bound = [...new Set(shownBounds(plan, cells).map((border) => border.bound))].join('; ');
  const signs = cells.map(cellSymbol);
  const form = isHeatMap ? 'cells' : marked ? 'shares' : 'means';
  const entries = {
    held: isHeatMap && t('runs-legend.held', { hasTicks: signs.includes('✓') }),
    unproven:
      isHeatMap &&
      signs.includes('?') &&
      t('runs-legend.unproven', { isProgram: parsed.has_program }),
    interval: !isHeatMap && cells.some(({ runs }) => intervalOf(runs)) && t('runs-legend.interval'),
    partial: cells.some(isPartial) && t('runs-legend.partial', { form, fact }),
    open: cells.some(hasOpenRuns) && t('runs-legend.open', { form, fact }),
    endless: signs.includes('∞') && t('runs-legend.endless'),
    vacuous: signs.includes('–') && t('runs-legend.vacuous'),
    error: signs.includes('!') && t('runs-legend.error'),
    bound: bound && t('runs-legend.bound', { bound }),
    formula: !isHeatMap && formula && t(`runs-formula-${formula.name}`),
    nakamoto: cells.some(({ runs }) => nakamotoOf(runs) !== null) && t('runs-nakamoto'),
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
export const finishedCells = ({ positions, parsed }, results) =>
  positions.flatMap(([x, y], i) => {
    const runs = results[i];
    if (!runs) return [];
    const value = resultCount(runs, 'error') ? null : statisticValue(runs);
    return { x, y, runs, value, isProven: !parsed.has_program && !boundText(runs) };
  });

/** @type {typeof pointChartOptions} */
const plotOptions = (plan, cells) =>
  (plan.isHeatMap ? heatMapOptions : pointChartOptions)(plan, cells);

/**
 * The symbols of the lines in the legend of a figure.
 * @type {Record<string, (pen: Pen) => void>}
 */
const LEGEND_SYMBOLS = {
  bound: (pen) => pen.move(-9, 0).line(9, 0).paint('ink-line', { width: 3 }),
  formula: lineSymbol('ink-line', 9),
  nakamoto: (pen) =>
    [-9, -3, 3, 8].reduce((path, x) => path.move(x, 0).line(x + 1, 0), pen).paint('ink-line'),
  baseline: (pen) => pen.move(-9, 0).line(-3, 0).move(3, 0).line(9, 0).paint('ink-line'),
};

/**
 * Names the curves of a chart, if it has a second axis and is no heat map.
 * @param {Plan} plan
 */
const curveNames = ({ axes: [, axis], isHeatMap }) =>
  axis && !isHeatMap ? axis.values.map((_, curve) => cellName([axis], [curve])) : [];

/**
 * Returns the chart of a sweep with its legend, as a figure that can be saved as a file.
 * @param {Plan} plan
 * @param {(RunSet | undefined)[]} results the runs for each combination of settings
 * @param {string} shortfall says that runs are missing, or is empty
 */
export function chartFigure(plan, results, shortfall) {
  const cells = finishedCells(plan, results);
  const entries = legendEntries(plan, cells).map(({ kind, text }) => ({
    text,
    draw: LEGEND_SYMBOLS[kind],
  }));
  // The axes of a heat map do not say what its cells show, so the legend does.
  const subject = plan.isHeatMap
    ? [{ text: quantityName(plan.sweep.fact, plan.sweep.marked) }]
    : curveNames(plan).map((name, curve) => ({
        text: name,
        width: 10,
        draw: (/** @type {Pen} */ pen) =>
          pen.text(curveSign(curve), -5, 4, 'legend', { fill: curveToken(curve) }),
      }));
  const notes = [settingsText(plan, true), shortfall].filter(Boolean).map((text) => ({ text }));
  const picture = chartPicture(plotOptions(plan, cells));
  return { ...withLegend(picture, [...subject, ...entries, ...notes]), title: chartTitle(plan) };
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
  const { axes, positions, isHeatMap } = plan;
  const cells = finishedCells(plan, results);
  const choices = positions.map((position, i) => ({
    label: cellText(cellName(axes, position), results[i]),
    isChosen: i === selectedIndex,
    choose: choose && (() => choose(i)),
  }));
  const rows = (axes[1]?.values ?? [0]).map((_, y) =>
    choices.filter((_, i) => positions[i][1] === y),
  );
  // Curves may overlap, so the legend selects a curve, and the chart selects one of its points.
  const [selectedX, selectedY] = positions[selectedIndex] ?? [0, 0];
  const curves = curveNames(plan).map((label, y) => {
    const choice = { ...rows[y][selectedX], label };
    return html`<label><span aria-hidden="true" .style=${`color: ${curveColour(y)}`}
      >${curveSign(y)}</span> ${axes[1].labels[y]}${radio('curves', choice)}</label>`;
  });
  const items = legendEntries(plan, cells).map(
    ({ kind, text }) => html`<li data-line=${kind}>${text}</li>`,
  );
  const [name, shownRows] = isHeatMap ? ['cells', rows] : ['points', [rows[selectedY]]];
  return html`${curves.length > 0 ? html`<div class="runs-curves" role="radiogroup" aria-label=${axes[1].label}>${axes[1].label} ${curves}</div>` : nothing}
    ${selectableChart(plotOptions(plan, cells), name, t('runs-chart'), shownRows)}
    <ul class="runs-legend">${items}</ul>`;
}
