// Check: the fault model, the progress, the result, and the steps of a counterexample.

import { html, nothing } from 'lit';
import {
  exhaustiveTexts,
  modelText,
  storyText,
  titleOfProperty,
  violationText,
} from '../../i18n/core.js';
import { formatNumber, suffixesOf, t } from '../../i18n/index.js';
import {
  checkText,
  firstLineEdit,
  modelOf,
  REQUIRED,
  showsCounterexample,
  withModel,
} from '../../store/fault-model.js';
import { CHECK_RUNS, clampTick, programOf } from '../../store/state.js';
import { sameRun } from '../../trace/scenario.js';
import { options } from '../../ui/fields.js';
import { inputValue } from '../../ui/view.js';
import { tickOf } from '../../trace/time.js';

/** @import { CheckReport } from '../../pkg/types.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Check, State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Editor } from './editor.js' */

/** The keys of the model that have a list of values. @param {Editor | null} editor */
const choicesOf = (editor) =>
  editor ? [...REQUIRED, 'channels', 'signatures'] : ['faults', 'timing', 'channels'];

/** The fields show and change the first line of the program, or else the scenario.
 * @param {Store} store @param {Commands} commands @param {Editor | null} editor */
function modelFields(store, { openRun }, editor) {
  const model = modelOf(store.state());
  const set = (/** @type {string} */ key) => (/** @type {Event} */ event) =>
    editor
      ? editor.change(firstLineEdit(store.state(), key, inputValue(event)))
      : openRun(withModel(store.state(), key, inputValue(event)), { from: 'settings' });
  /** @param {string} key @param {number} min */
  const number = (key, min) => html`<label>${t(`check-model-${key}`)}
    <input class="field" type="number" name="check-${key}" required min=${min}
      .value=${model[key]} @change=${set(key)}></label>`;
  /** @param {string} key */
  function choice(key) {
    const values = suffixesOf(`check-model-${key}.`);
    const selected = values.includes(model[key]) ? model[key] : '';
    const nameOf = (/** @type {string} */ value) => t(`check-model-${key}.${value}`);
    return html`<label>${t(`check-model-${key}`)}
      <select class="field" name="check-${key}" required @change=${set(key)}>
        <option value="" disabled .selected=${!selected}>${t('check-choose')}</option>
        ${options(values, selected, nameOf)}</select></label>`;
  }
  const numbers = editor ? [number('n', 1), number('f', 0)] : number('t_max', 0);
  return [numbers, choicesOf(editor).map(choice)];
}

/** Explains every value of the fields. @param {Editor | null} editor */
function meanings(editor) {
  /** @param {string} key */
  const group = (key) => html`<h3>${t(`check-model-${key}`)}</h3>
    <dl>${suffixesOf(`check-model-${key}.`).map(
      (value) => html`<div><dt>${t(`check-model-${key}.${value}`)}</dt>
        <dd>${t(`check-meaning-${key}.${value}`)}</dd></div>`,
    )}</dl>`;
  const guide = html`<p><a href="./docs/models.html" target="_blank"
    rel="noopener">${t('check-meaning.guide')}</a></p>`;
  return html`<details class="program-help check-meaning"><summary>${t('check-meaning')}</summary>
    <p>${t(editor ? 'check-meaning.counts' : 'check-meaning.faulty')}</p>
    ${choicesOf(editor).map(group)}${guide}</details>`;
}

/** Nobody knows how many states there are. @param {Check} check */
function progress({ runs, tried, states }) {
  if (states !== null)
    return html`<span data-states=${states}>${t('check-states', { states })}</span>`;
  return html`<progress max=${runs} value=${tried} aria-label=${t('check-runs')}></progress>
    <span>${t('check-progress', { tried, runs })}</span>`;
}

/**
 * Starts a check. A program that was edited runs first, so that the stage is about the same program.
 * In the end the result is scrolled into sight, unless the reader is writing again.
 * @param {Element} button @param {() => Promise<boolean>} check @param {Store} store
 * @param {Commands} commands
 */
export async function startCheck(button, check, { state }, { runProgram }) {
  const section = button.closest('.program-check');
  const program = programOf(state());
  if (program && program !== state().program.text) runProgram();
  if (!(await check())) return;
  await new Promise(requestAnimationFrame);
  if (document.activeElement?.closest('.program-editor')) return;
  section?.querySelector('.check-result')?.scrollIntoView({ block: 'nearest' });
}

/** @param {Store} store @param {Commands} commands @param {Editor | null} editor */
function form(store, commands, editor) {
  const { check } = commands;
  const { phase, runs } = store.state().check;
  const isBusy = phase === 'running';
  /** One button starts and stops, so that it keeps the focus. @param {Event} event */
  function onClick(event) {
    event.preventDefault();
    const button = /** @type {HTMLButtonElement} */ (event.currentTarget);
    if (isBusy) check.abort();
    else if (button.form?.reportValidity()) startCheck(button, check, store, commands);
  }
  const setRuns = (/** @type {Event} */ event) =>
    store.dispatch({ type: 'check', change: { runs: Number(inputValue(event)) } });
  return html`<form><fieldset ?disabled=${isBusy} aria-label=${t('check-model')}>
      ${modelFields(store, commands, editor)}
      <label>${t('check-runs')}<select class="field" name="check-runs" @change=${setRuns}>
        ${options(CHECK_RUNS.map(String), String(runs), (value) => formatNumber(Number(value)))}
      </select></label></fieldset>
    ${meanings(editor)}
    <p class="check-start"><button class="primary" data-action="check"
      @click=${onClick}>${t(isBusy ? 'check-stop' : 'check-start')}</button>
      ${
        isBusy
          ? progress(store.state().check)
          : html`<span class="small quiet">${t('check-hint')}</span>`
      }</p></form>`;
}

/** @param {Check} check @param {boolean} isCurrent whether it is of this program and model */
function status({ text, phase, isShrinking, tried, states, report, message }, isCurrent) {
  if (phase === 'running' && states !== null) return t('check-exhaustive', { tried });
  if (phase === 'running') return t(isShrinking ? 'check-shrinking' : 'check-searching');
  // The counterexample of an assignment has no text.
  if (!isCurrent) return report && text ? t('check-outdated') : nothing;
  if (!report) return message;
  const { result, violation, runs, model, exhaustive } = report;
  const property = violation && titleOfProperty(violation.property);
  const head =
    exhaustive && result !== 'not_found'
      ? t(`core-exhaustive.${result}`, { property, is_safety_only: `${exhaustive.is_safety_only}` })
      : t(`core-check.${result}`, { property, runs });
  const notes = [modelText(model), ...(exhaustive ? exhaustiveTexts(exhaustive) : []), message];
  return html`<b class=${violation ? 'broken' : ''}>${head}</b>
    ${notes.filter(Boolean).map((note) => html`<p class="small">${note}</p>`)}`;
}

/** @param {State} state
 * @returns {number | null} the step at the playhead, if the counterexample is on the page */
function currentStep(state) {
  const { report, step } = state.check;
  if (!report?.violation || !showsCounterexample(state)) return null;
  const ticks = [...report.story, report.violation].map((one) => clampTick(state, tickOf(one)));
  // Several steps may have the same tick.
  if (step !== null && ticks[step] === state.t) return step;
  return Math.max(
    ticks.findLastIndex((tick) => tick <= state.t),
    0,
  );
}

/** The sentence of the current step, for a view that shows the steps' numbers.
 * @param {State} state @param {Commands} commands */
export function stepCaption(state, { showCounterexample }) {
  const current = currentStep(state);
  const { story = [], violation } = state.check.report ?? {};
  if (current === null || !violation) return nothing;
  /** @param {string} label @param {number} step @param {string} arrow */
  const button = (label, step, arrow) => html`<button class="icon-only" aria-label=${label}
    title=${label} ?disabled=${step < 0 || step > story.length}
    @click=${() => showCounterexample(step)}>${arrow}</button>`;
  return html`<div class="check-caption">
    <p role="status"><b>${current + 1}.</b>
      ${current < story.length ? storyText(story[current]) : violationText(violation)}</p>
    ${button(t('check-previous'), current - 1, '↑')}${button(t('check-next'), current + 1, '↓')}
  </div>`;
}

/** @param {CheckReport} report @param {State} state @param {Commands} commands */
export function counterexample({ story, violation }, state, { showCounterexample }) {
  if (!violation) return nothing;
  const current = currentStep(state);
  /** @param {string} sentence @param {number} index */
  const item = (sentence, index) => html`<li><button @click=${() => showCounterexample(index)}
    aria-current=${index === current ? 'step' : nothing}><b>${index + 1}</b>
    <span>${sentence}</span></button></li>`;
  return html`<ol class="check-steps" aria-label=${t('check-counterexample')}>
      ${[...story.map(storyText), violationText(violation)].map(item)}</ol>
    ${violation.states.map(
      ({ node, fields }) =>
        html`<p class="check-state small">${t('core-violation.state', {
          node,
          fields: fields.join(', '),
        })}</p>`,
    )}
    <p><button data-action="open-counterexample"
      @click=${() => showCounterexample(story.length)}>${t('check-open')}</button></p>`;
}

/** The first violation in the run on the page, and the error of a property. After a repair, they
 * show whether the faults of a counterexample still do harm. @param {Store} store */
export function findingsInRun({ run }) {
  const { violations: [first] = [], property_error: error } = run()?.report ?? {};
  return [
    first &&
      html`<p class="broken" data-violation=${first.property}>
        ${t('check-run-violates', { property: titleOfProperty(first.property) })}
        ${violationText(first)}</p>`,
    error &&
      html`<p class="broken" data-property-error=${error.property}>${violationText(error)}</p>`,
  ];
}

/** @param {Store} store @param {Commands} commands @param {Editor | null} editor */
export function checkSection(store, commands, editor) {
  const state = store.state();
  const { text, report } = state.check;
  const isCurrent = text !== '' && sameRun(text, checkText(state));
  // The steps stay while the reader repairs the program.
  const hasSteps = report && (isCurrent || showsCounterexample(state));
  const isRun = !editor || state.program.text === programOf(state);
  return html`<section class="program-check" aria-label=${t('check-start')}>
    ${form(store, commands, editor)}
    <div class="check-result" role="status">${status(state.check, isCurrent)}</div>
    ${hasSteps ? counterexample(report, state, commands) : nothing}
    ${isRun ? findingsInRun(store) : nothing}</section>`;
}
