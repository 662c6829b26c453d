// Shows the progress of a check, and its result in one line.

import { html, nothing } from 'lit';
import { toTranslationArguments, propertyTitle } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { isCheckResultCurrent, keepsExperiment, nextSearchRunNumber } from './fault-model.js';
import { showsCounterexample } from '../../store/counterexample.js';
import { joinSentences } from '../../ui/events.js';
import * as icons from '../../ui/icons.js';

/** @import { CheckReport, Condition, ModelReport } from '../../pkg/types.js' */
/** @import { Check, State } from '../../store/state.js' */

/**
 * The translation key for each bound of the generals' theorems.
 * @type {Record<string, string>}
 */
const BOUNDS = { 'n>=3m+1': 'check-bound.generals', 'm>=traitors': 'check-bound.rounds' };

/**
 * Renders the progress bar of a check. It is not a live region, because it changes too often to
 * announce.
 * @param {Check} check
 */
export const progress = ({ isBusy, message, progress: fraction }) =>
  isBusy
    ? html`<label class="check-progress small"><progress value=${fraction ?? nothing}></progress>
      ${message}</label>`
    : nothing;

/**
 * Renders a result in green or red, with its icon.
 * @param {boolean} isGood
 * @param {string} text
 */
export const resultLine = (isGood, text) =>
  html`<b class=${isGood ? 'check-held' : 'check-violated'}>${
    icons.verdict[isGood ? 'held' : 'violated']
  } ${text}</b>`;

/**
 * Describes in words what the checker was allowed to try, such as the kinds of fault and the
 * timing, and which properties it checked.
 * @param {ModelReport} model
 * @returns {string}
 */
export function modelText(model) {
  const fields = {
    ...toTranslationArguments(model),
    problem: model.problem && t(`check-model-problem.${model.problem}`),
    signatures: model.signatures && t(`check-model-signatures.${model.signatures}`),
    properties: model.properties.map(propertyTitle).join(', '),
    deadline: model.deadline_ms,
    grace: model.grace_ms,
  };
  const codes = [
    'model',
    model.trusted.length > 0 && 'trusted',
    model.inputs && 'inputs',
    model.problem ? 'problem' : 'properties',
    model.deadline_ms && 'deadline',
    model.rounds && 'rounds',
    model.uses_chance && 'chance',
  ];
  return codes
    .filter(Boolean)
    .map((code) => t(`core-check.${code}`, fields))
    .join(' ');
}

/** @param {CheckReport} report */
function headline({ result, heading, runs, unjudged }) {
  const property = heading && propertyTitle(heading);
  return t(`core-check.${result}`, { property, runs, judged: runs - unjudged });
}

/**
 * Renders the result of a check as one line, which expands to say what was searched.
 * @param {Check} check
 * @param {boolean} [addsFaulty] true if the search adds faulty nodes by itself, so that the
 *   result need not explain how
 * @param {Condition[]} [conditions] those of the algorithm's theorem. With too few generals or
 *   rounds, a search without a finding gets no tick, which would look like a guarantee
 */
export function result({ report, message }, addsFaulty = false, conditions = []) {
  if (!report) return message;
  const { violation, model, early_end, unjudged } = report;
  const warnings = joinSentences(
    report.result === 'not_found' && model.t === 0 && !addsFaulty && t('core-check.no_faulty'),
    unjudged > 0 && t('core-check.unjudged', { unjudged }),
  );
  const isGood = !violation && unjudged < report.runs;
  const notes = joinSentences(early_end && t(`core-check.${early_end}`), modelText(model));
  const bound = conditions.find(({ name, holds }) => !holds && name in BOUNDS);
  const line =
    isGood && bound ? html`<b>${t(BOUNDS[bound.name])}</b>` : resultLine(isGood, headline(report));
  return html`<details><summary>${line}
    <span class="small">${warnings}</span>
    <span class="link small">${t('check-searched')}</span></summary>
    <p class="small">${notes}</p></details>`;
}

/**
 * The label of the button that starts, continues or stops a check.
 * @param {State} state
 * @param {string} start the key of the UI text to show when the button would start a new check
 */
export const buttonText = (state, start) =>
  t(state.check.isBusy ? 'check-stop' : nextSearchRunNumber(state) ? 'check-go-on' : start);

/**
 * Renders the checker's result beside the button "Find a run that fails", unless a search is
 * running or the result is for another scenario.
 * @param {State} state
 */
export function searchStatus(state) {
  const { isBusy, report } = state.check;
  const isCurrent =
    keepsExperiment(state) && report?.violation
      ? showsCounterexample(state)
      : isCheckResultCurrent(state);
  return !isBusy && isCurrent
    ? result(state.check, keepsExperiment(state), state.preview?.parsed?.conditions)
    : nothing;
}
