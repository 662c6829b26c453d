// Shows runs of one scenario with different seeds: a summary, and the individual runs as squares or
// a histogram. Clicking a square or bar opens a run. The "Many runs" tab shows this for the
// selected point of its chart, and lessons show it for questions about many runs.

import { extent, range, sum } from 'd3-array';
import { rectY, ruleY } from '@observablehq/plot';
import { html, nothing } from 'lit';
import { formatNumber, formatPercent, t } from '../../i18n/index.js';
import { parseParams, withParams } from '../../scenario/text.js';
import { selectableChart, radio, discreteScale } from './figure.js';
import { runCount } from '../../trace/run-count.js';
import {
  expectedText,
  factName,
  formatDecimal,
  resultLetter,
  resultText,
  summaryTexts,
} from './texts.js';
import { linkButton } from '../../ui/buttons.js';

/** @import { Outcome, RunSet } from '../../pkg/types.js' */

/**
 * @typedef {object} RunOpener
 * @property {string} openedScenario the scenario that was opened last
 * @property {(scenario: string) => void} open
 */
/**
 * @typedef {{ value: string, tick: string, count: number, seeds: string[] }} Bar a bar of the
 *   histogram. `tick` is its axis label, and `seeds` are those of some of its `count` runs
 */

/** The maximum number of numeric bars. More would be too narrow to touch. */
const BARS_MAX = 10;
/**
 * With more runs than this, the winners are shown as a histogram, because squares would fill the
 * tab.
 */
const WINNER_SQUARES_MAX = 100;
/** @type {Record<string, string | undefined>} */
const RESULT_SYMBOLS = { held: '✓', violated: '×', open: '…', vacuous: '–', error: '!' };

/**
 * Returns true if the result of a run counts as a failure, which is drawn in red.
 * @param {RunSet} runs
 * @param {string} value
 * @returns {boolean}
 */
export const isFailure = ({ statistic, marked }, value) =>
  ['violated', 'error'].includes(value) ||
  (statistic === 'percent' && value === marked && Number.isFinite(Number(value)));

/**
 * @param {RunSet} runs
 * @param {string} seed
 */
const scenarioWithSeed = ({ scenario }, seed) => withParams(scenario, { seed });

/**
 * Returns the seed of the opened scenario if that is one of the set's, and otherwise an empty text.
 * @param {RunSet} runs
 * @param {string} openedScenario
 */
function openedSeed(runs, openedScenario) {
  const { seed } = parseParams(openedScenario);
  const isOffered = runs.seeds.includes(seed) || runs.outcomes.some((one) => one.seed === seed);
  return isOffered && scenarioWithSeed(runs, seed) === openedScenario ? seed : '';
}

/**
 * @param {RunSet} runs
 * @param {RunOpener} runOpener
 */
function runSquares(runs, { openedScenario, open }) {
  const all = runs.values.map((value, i) => {
    const scenario = scenarioWithSeed(runs, runs.seeds[i]);
    const label = t('runs-square', { run: i + 1, result: resultText(runs.fact, value) });
    const tone = isFailure(runs, value) ? 'wrong' : value === 'held' ? 'held' : nothing;
    const sign =
      RESULT_SYMBOLS[value] ?? (tone === 'wrong' ? RESULT_SYMBOLS.violated : resultLetter(value));
    return html`<label data-tone=${tone}>
      ${radio('runs', { label, isChosen: scenario === openedScenario, choose: () => open(scenario) })}
      <span aria-hidden="true">${sign}</span>
    </label>`;
  });
  const label = t('runs-heading', { count: all.length });
  return html`<div class="run-squares" role="radiogroup" aria-label=${label}>${all}</div>`;
}

/**
 * Bins results for a histogram: equally wide bars up to the largest number, then one bar for each other
 * result, such as `a`, `open` or `error`.
 * @param {Outcome[]} outcomes
 * @returns {Bar[]}
 */
export function histogramBars(outcomes) {
  const values = outcomes.map(({ value }) => value);
  const numbers = values.map(Number).filter(Number.isFinite);
  const [min = 0, max = -1] = extent(numbers);
  const width = Math.ceil((max - min + 1) / BARS_MAX) || 1;
  /** @param {(value: string) => boolean} fits */
  function runsWhere(fits) {
    const fitting = outcomes.filter(({ value }) => fits(value));
    return { count: sum(fitting, ({ count }) => count), seeds: fitting.map(({ seed }) => seed) };
  }
  const bars = range(min, max + 1, width).map((from) => {
    const to = Math.min(from + width - 1, max);
    const tick = formatNumber(from) + (to > from ? `–${formatNumber(to)}` : '');
    const runs = runsWhere((value) => from <= Number(value) && Number(value) <= to);
    return { value: tick, tick, ...runs };
  });
  const others = values.filter((value) => RESULT_SYMBOLS[value] ?? resultLetter(value));
  const otherBar = (/** @type {string} */ value) => {
    const tick = value === 'open' ? '∞' : (RESULT_SYMBOLS[value] ?? resultLetter(value));
    return { value, tick, ...runsWhere((result) => result === value) };
  };
  return [...bars, ...others.map(otherBar)];
}

/**
 * Renders a link to one of the runs, for a set in which all runs have the same result.
 * @param {RunSet} runs
 * @param {RunOpener} runOpener
 */
const singleRunLink = (runs, { open }) =>
  html`<p>${linkButton('watch-run', t('runs-watch'), () => open(scenarioWithSeed(runs, runs.outcomes[0].seed)))}</p>`;

/**
 * @param {RunSet} runs
 * @param {RunOpener} runOpener
 */
function histogram(runs, { openedScenario, open }) {
  const bars = histogramBars(runs.outcomes);
  const choices = bars.map(({ value, count, seeds }) => ({
    label: t('runs-bar', { result: resultText(runs.fact, value), count }),
    isChosen: seeds.includes(openedSeed(runs, openedScenario)),
    choose: count > 0 ? () => open(scenarioWithSeed(runs, seeds[0])) : null,
  }));
  const ticks = bars.map(({ tick }) => tick);
  const half = Math.min(0.46, bars.length / 16);
  const marks = [
    rectY(bars, {
      x1: (_, i) => i - half,
      x2: (_, i) => i + half,
      y: 'count',
      fill: ({ value }) =>
        `var(--${value === 'held' ? 'held' : RESULT_SYMBOLS[value] ? 'violated' : 'accent'})`,
    }),
    ruleY([0]),
  ];
  const max = Math.max(...bars.map(({ count }) => count));
  const y = { label: t('runs-axis'), ticks: Math.min(3, max), tickFormat: 'd' };
  const options = { height: 170, x: discreteScale(ticks, factName(runs.fact)), y, marks };
  return selectableChart(options, 'runs', t('runs-heading', { count: runCount(runs) }), [choices]);
}

/** @param {RunSet} runs */
function summary(runs) {
  const { formula, share } = runs;
  const [result, meaning] = summaryTexts(runs);
  const [low, high] = share
    ? [share.low, share.high].map((bound) => formatPercent(bound))
    : (runs.interval ?? []).map(formatDecimal);
  const interval = low && t('runs-interval', { low, high });
  const nakamoto = expectedText(runs, formula?.nakamoto_pm ?? null);
  return html`<div class="run-figures">
      <p data-figure="runs" title=${interval ?? nothing}>
        <b>${result}</b> ${meaning}</p>
      ${formula && html`<p data-figure="formula"><b>${expectedText(runs)}</b> ${t('runs-formula')}</p>`}
      ${nakamoto && html`<p data-figure="nakamoto"><b>${nakamoto}</b> ${t('runs-nakamoto.according')}</p>`}
    </div>`;
}

const RUN_DISPLAYS = { squares: runSquares, bars: histogram, same: singleRunLink };

/**
 * Chooses how to display runs that differ only in their seed. If the chart shows a percentage, each
 * run is a square, unless there are too many. In other cases the runs form a histogram, unless they all have the same
 * result, which needs only a single link.
 * @param {RunSet} runs
 * @returns {keyof typeof RUN_DISPLAYS}
 */
export function chooseRunDisplay(runs) {
  const { fact, statistic, values, outcomes } = runs;
  const areMany = runCount(runs) > (fact === 'winner' ? WINNER_SQUARES_MAX : values.length);
  if (statistic === 'percent' && !areMany) return 'squares';
  return outcomes.length > 1 ? 'bars' : 'same';
}

/**
 * Renders runs that differ only in their seed: a heading, one square per run or a histogram, and a
 * summary of their results.
 * @param {string} title
 * @param {RunSet} runs
 * @param {RunOpener} runOpener
 */
export function runsPart(title, runs, runOpener) {
  const { formula } = runs;
  const count = runCount(runs);
  const form = chooseRunDisplay(runs);
  const isShown = openedSeed(runs, runOpener.openedScenario) !== '';
  const hint = t(`runs-heading.${isShown && form !== 'same' ? 'shown' : form}`, { count });
  return html`<section class="run-set">
    <p>${title && html`<b>${title}.</b>`} ${count > 0 ? hint : nothing}</p>
    ${count > 0 ? RUN_DISPLAYS[form](runs, runOpener) : nothing}
    ${summary(runs)}
    ${formula && html`<p class="quiet small">${t(`runs-formula-${formula.name}.note`)}</p>`}</section>`;
}
