// Shows the progress of a check, and its result in one line.

import { html, nothing } from 'lit';
import { toTranslationArguments, propertyTitle } from '../../i18n/core-texts.js';
import { t, tFor } from '../../i18n/index.js';
import { disclosure } from '../../ui/buttons.js';
import { isCheckResultCurrent, isEditChecked, keepsExperiment } from './fault-model.js';
import { showsCounterexample } from '../../store/counterexample.js';
import { joinSentences } from '../../ui/events.js';
import * as icons from '../../ui/icons.js';

/** @import { CheckReport, ModelReport } from '../../pkg/types.js' */
/** @import { Check, State } from '../../store/state.js' */

/**
 * The translation key for each condition of the generals' theorems.
 * @type {Record<string, string>}
 */
const BOUNDS = {
  'n>=3t+1': 'check-bound.generals',
  'n>=2t+m+1': 'check-bound.generals',
  'm>=traitors': 'check-bound.rounds',
  'rule=recursive': 'condition-rule.broken',
};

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
 * Describes which faults and timing the checker was allowed to try, and which properties it
 * checked.
 * @param {ModelReport} model
 * @returns {string}
 */
export function modelText(model) {
  const fields = {
    ...toTranslationArguments(model),
    t: model.t,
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
const hasNothingToCheck = ({ violation, model }) => !violation && model.properties.length === 0;

/** @param {CheckReport} report */
function headline({ result, heading, runs, unjudged }) {
  const property = heading && propertyTitle(heading);
  return t(`core-check.${result}`, { property, runs, judged: runs - unjudged });
}

/**
 * Returns the warnings to show with a check's result: that the search found nothing but had no
 * faulty nodes, and that some runs could not be judged.
 * @param {CheckReport} report
 * @param {boolean} [addsFaulty] true if the search goes on to add faulty nodes by itself, in which
 *   case the first warning is omitted
 */
const warningsText = ({ result, model, unjudged }, addsFaulty = false) =>
  joinSentences(
    result === 'not_found' && model.t === 0 && !addsFaulty && t('core-check.no_faulty'),
    unjudged > 0 && t('core-check.unjudged', { unjudged }),
  );

/**
 * Names the nodes and faults that were searched, as in "with 4 nodes and 1 traitor".
 * @param {ModelReport} model
 * @param {{ family: string } | null} [subject] the algorithm, which may have its own words
 */
const scopeText = ({ n, t: count, faults }, subject) =>
  tFor(subject, 'check-scope', { n, count, faults: faults ?? '' });

/** @param {CheckReport} report */
const searchedText = ({ early_end, model }) =>
  joinSentences(early_end && t(`core-check.${early_end}`), modelText(model));

/**
 * Renders the result of a check as one line, which expands to say what was searched.
 * @param {Check} check
 */
export function result({ report, message }) {
  if (!report) return message;
  if (hasNothingToCheck(report)) return t('core-check.nothing');
  const isGood = !report.violation && report.unjudged < report.runs;
  const scope = t('check-searched.scope', { scope: scopeText(report.model) });
  const summary = html`${resultLine(isGood, headline(report))}
    <span class="small">${joinSentences(scope, warningsText(report))}</span>
    <span class="link small">${t('check-searched')}</span>`;
  return disclosure(summary, html`<p class="small">${searchedText(report)}</p>`);
}

/**
 * The label of the button that starts, continues or stops a check.
 * @param {State} state
 * @param {string} start the translation key of the label for starting a new check
 */
export const buttonText = (state, start) =>
  t(
    state.check.isBusy
      ? 'check-stop'
      : isEditChecked(state) && state.check.report?.next_run
        ? 'check-go-on'
        : start,
  );

/**
 * Returns the result of "Find a run that fails": a summary that fits into the bar below the stage,
 * and the sentences that explain it.
 * @param {State} state
 * @returns {{ summary: unknown, sentences: string } | null} null while a search is running, or if
 *   the result is for another scenario
 */
export function searchResult(state) {
  const { isBusy, report, message } = state.check;
  const isOwnRun = keepsExperiment(state);
  const isCurrent =
    isOwnRun && report?.violation ? showsCounterexample(state) : isCheckResultCurrent(state);
  if (isBusy || !isCurrent) return null;
  if (!report) return { summary: t('check-summary.stopped'), sentences: message };
  if (hasNothingToCheck(report))
    return { summary: t('check-summary.nothing'), sentences: t('core-check.nothing') };
  const scope = scopeText(report.model, state.preview?.parsed);
  const withScope = (/** @type {unknown} */ summary) =>
    html`${summary} <span class="check-scope">${scope}</span>`;
  if (report.violation) {
    const sentences = joinSentences(headline(report), searchedText(report));
    return { summary: withScope(t('check-summary.found')), sentences };
  }
  const conditions = state.preview?.parsed?.conditions;
  const bound = conditions?.find(({ name, holds }) => !holds && name in BOUNDS);
  const warnings = joinSentences(bound && t(BOUNDS[bound.name]), warningsText(report, isOwnRun));
  return {
    // A tick looks like a guarantee, so a result with a warning gets none.
    summary: withScope(
      warnings ? t('check-summary.none') : resultLine(true, t('check-summary.none')),
    ),
    sentences: joinSentences(headline(report), warnings, searchedText(report)),
  };
}
