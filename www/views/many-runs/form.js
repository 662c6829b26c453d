// Renders the controls of a chart: what it shows against which settings and, folded away, the values
// on its axes, the number of runs, and the ways to take its numbers along.

import { html, nothing } from 'lit';
import { errorText } from '../../i18n/core-texts.js';
import { capitalize, t } from '../../i18n/index.js';
import { readNumber } from '../../i18n/numbers.js';
import { copyText, download } from '../../platform/browser.js';
import { axisKey, chartableFacts, variedKeys } from '../../store/chart.js';
import { escapeCell } from '../../trace/csv.js';
import { enlargeButton } from '../../ui/enlarge.js';
import { dropDown, selectOptions } from '../../ui/setting-fields.js';
import { withInputValue } from '../../ui/view.js';
import { axisLabel, offeredAxes } from './axes.js';
import { canSave } from './job.js';
import { runsProblem } from './plan.js';
import { quantityName } from './texts.js';

/** @import { Chart } from '../../store/chart.js' */
/** @import { Sweep } from '../../worker/sweep.js' */
/** @import { SweepState } from './job.js' */

/** @typedef {(change: Partial<Chart>) => void} ChangeChart */

/**
 * Quotes a scenario or an axis, which may come from a stranger's link. Shells disagree about
 * escapes, so everything that one of them interprets between double quotes is percent-encoded.
 * @param {string} word
 */
const quoted = (word) =>
  `"${word.replace(/[^\p{L}\w .,:%=&~()'[\]-]/gu, encodeURIComponent).replaceAll('!', '%21')}"`;

/**
 * Returns the command that computes a sweep, and prints its table.
 * @param {Sweep} sweep
 * @param {string} show the quantity of its chart
 */
export const sweepCommand = ({ text, axes, runs }, show) =>
  `bivouac sweep ${[text, ...axes].map(quoted).join(' --vary ')} --seeds ${runs} --show ${quoted(show)} --format csv`;

/**
 * Writes the rows of a sweep as `bivouac sweep` does.
 * @param {string[][]} rows
 */
export const tableCsv = (rows) => rows.map((row) => `${row.map(escapeCell)}\n`).join('');

/**
 * Renders the options of a list: first the usual ones, and then the others under a heading.
 * @param {string[]} values
 * @param {string} selected
 * @param {(value: string) => string} nameOf
 * @param {(value: string) => boolean} isUsual
 * @param {string} heading
 */
function groupedOptions(values, selected, nameOf, isUsual, heading) {
  const all = [...new Set([...values, selected])];
  const others = all.filter((value) => !isUsual(value));
  return html`${selectOptions(all.filter(isUsual), selected, nameOf)}
    <optgroup label=${heading}>${selectOptions(others, selected, nameOf)}</optgroup>`;
}

/**
 * Renders the three drop-down lists above a chart, and its button "Enlarge".
 * @param {SweepState} shown
 * @param {ChangeChart} change
 */
export function chartSelectors({ state, subject: { parsed, offer, chart } }, change) {
  const axes = offeredAxes(parsed, offer, state.description);
  for (const [key, axis] of axes) axes.set(key, chart.typedAxes?.[key] ?? axis);
  /** @type {(one: string, other: string) => boolean} */
  const overlap = (one, other) => {
    const keys = variedKeys({ ...chart, against: one, and: other });
    return new Set(keys).size < keys.length;
  };
  /** @type {(axis: string, keys: string[]) => unknown} */
  function axisOptions(axis, keys) {
    const name = (/** @type {string} */ key) => (key ? capitalize(axisLabel(parsed, key)) : '–');
    const isUsual = (/** @type {string} */ key) => !key || key in offer.axes;
    return groupedOptions(keys, axisKey(axis), name, isUsual, t('runs-choose.others'));
  }
  /** @param {string} text */
  function factLabel(text) {
    const [fact, marked] = text.split('=');
    return capitalize(quantityName(fact, marked));
  }
  /** @param {string} key */
  function chooseFirst(key) {
    const isSwap = key === axisKey(chart.and);
    const against = isSwap ? chart.and : (axes.get(key) ?? chart.against);
    const show = (chart.show === offer.show && offer.axes[key]?.show) || chart.show;
    change({ show, against, and: overlap(against, chart.and) ? '' : chart.and });
  }
  const facts = groupedOptions(
    chartableFacts(parsed, offer),
    chart.show,
    factLabel,
    (fact) => fact.includes('=') || offer.measures.includes(fact),
    t('runs-choose.other-measures'),
  );
  const secondKeys = ['', ...[...axes.keys()].filter((key) => !overlap(chart.against, key))];
  /** @type {(name: string, list: unknown, choose: (value: string) => void) => unknown} */
  const select = (name, list, choose) => dropDown(name, t(`runs-choose.${name}`), list, choose);
  return html`<div class="runs-choices">
    ${select('show', facts, (show) => change({ show }))}
    ${select('against', axisOptions(chart.against, [...axes.keys()]), chooseFirst)}
    ${select('and', axisOptions(chart.and, secondKeys), (key) => change({ and: axes.get(key) ?? '' }))}
    ${enlargeButton()}</div>`;
}

/**
 * Renders a text field, with what is wrong with it.
 * @param {string} name
 * @param {{ label: string, value: string, problem: string }} content
 * @param {(text: string) => void} apply
 */
const field = (name, { label, value, problem }, apply) =>
  html`<div class="runs-field"><label for="runs-${name}">${label}</label>
    <input id="runs-${name}" class="field" autocomplete="off" spellcheck="false" .value=${value}
      aria-invalid=${problem !== ''} aria-describedby="runs-${name}-problem"
      @change=${withInputValue((text) => apply(text.trim()))}>
    <p id="runs-${name}-problem" class="lie small" role="alert">${problem}</p></div>`;

/**
 * Creates the folded part of the form. It opens by itself if the user's chart has a wrong value.
 * @param {ChangeChart} change
 * @param {() => void} update
 * @returns {(shown: SweepState) => unknown}
 */
export function createChartDetails(change, update) {
  let isOpen = false;
  /** The command that the user asked for last, and whether the browser let the page copy it. */
  let copied = { command: '', isCopied: false };

  /** @param {string} command */
  async function copy(command) {
    copied = { command, isCopied: await copyText(command) };
    update();
  }

  /** @param {string} text stays in the field if it is no whole number */
  function typeRuns(text) {
    const count = readNumber(text, 'whole');
    change({ runs: typeof count === 'number' ? String(count) : text });
  }

  return ({ state, subject: { parsed, chart }, sweep, job, plan }) => {
    const names = /** @type {const} */ (['against', 'and']).filter((name) => chart[name]);
    const refusal = job?.results.error;
    const problems = names.map((_, axis) =>
      refusal?.axis === names.length - 1 - axis
        ? errorText({ ...refusal.error, key: axisKey(chart[names[axis]]) })
        : (plan?.axes[axis].problem ?? ''),
    );
    isOpen ||= state.chart !== null && (!sweep || problems.some(Boolean));
    const axisFields = names.map((name, axis) => {
      const key = axisKey(chart[name]);
      const label = t('runs-details.values', { setting: capitalize(axisLabel(parsed, key)) });
      const content = { label, value: chart[name].slice(key.length + 1), problem: problems[axis] };
      return field(name, content, (text) => {
        const typed = `${key}=${text}`;
        change({ [name]: typed, typedAxes: { ...chart.typedAxes, [key]: typed } });
      });
    });
    const runs = {
      label: t('runs-details.runs'),
      value: chart.runs,
      problem: sweep ? '' : runsProblem(),
    };
    const command = sweep && plan ? sweepCommand(sweep, chart.show) : '';
    async function save() {
      const csv = tableCsv((await job?.table(chart.show)) ?? []);
      download(
        `${parsed.algorithm}-${variedKeys(chart).join('-')}.csv`,
        new Blob([csv], { type: 'text/csv' }),
      );
    }
    return html`<details class="runs-details" .open=${isOpen}
        @toggle=${(/** @type {ToggleEvent} */ event) => (isOpen = event.newState === 'open')}>
      <summary>${t('runs-details')}</summary>
      ${axisFields}
      <p class="quiet small">${t('runs-details.syntax')}</p>
      ${field('runs', runs, typeRuns)}
      <p class="runs-export">
        <button data-action="save-table" ?disabled=${!canSave(job)} @click=${save}>${t('runs-details.save')}</button>
        <button data-action="copy-command" ?disabled=${!command} @click=${() => copy(command)}>${t('runs-details.copy')}</button></p>
      <p role="status" class="small">${
        command && copied.command === command
          ? html`${t(copied.isCopied ? 'runs-details.copied' : 'runs-details.not-copied')} <code>${command}</code>`
          : nothing
      }</p></details>`;
  };
}
