// The result of a check in one line, and “Find a run that fails”, which stands below the stage.

import { html, nothing } from 'lit';
import { exhaustiveTexts, fieldsOf, modelText, titleOfProperty } from '../i18n/core.js';
import { t } from '../i18n/index.js';
import { isChecked, nextRun } from '../store/fault-model.js';
import { usableSettings } from '../store/state.js';
import { sentences } from '../ui/events.js';
import * as icons from '../ui/icons.js';
import { defineView } from '../ui/view.js';

/** @import { CheckReport } from '../pkg/types.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Check, State } from '../store/state.js' */
/** @import { Mount } from '../ui/view.js' */

/**
 * The progress bar of a check. Screen readers do not announce it: it changes all the time.
 * @param {Check} check
 */
export const progress = ({ isBusy, message, done }) =>
  isBusy
    ? html`<label class="check-progress small"><progress value=${done ?? nothing}></progress>
      ${message}</label>`
    : nothing;

/**
 * A green or a red line.
 * @param {boolean} isGood
 * @param {string} text
 */
export const resultLine = (isGood, text) =>
  html`<b class=${isGood ? 'check-held' : 'check-violated'}>${
    icons.verdict[isGood ? 'held' : 'violated']
  } ${text}</b>`;

/** @param {CheckReport} report */
function headline({ result, heading, runs, unjudged, model, exhaustive }) {
  const property = heading && titleOfProperty(heading);
  const judged = runs - unjudged;
  const system = t('core-check.system', { ...fieldsOf(model), n: model.n, t: model.t });
  if (!exhaustive || result === 'not_found')
    return t(`core-check.${result}`, { property, runs, judged });
  return t(`core-exhaustive.${result}`, { ...fieldsOf(exhaustive), property, system });
}

/**
 * The line opens to say what was searched.
 * @param {Check} check
 */
export function result({ report, message }) {
  if (!report) return message;
  const { violation, model, exhaustive, early_end, unjudged } = report;
  const warnings = [
    report.result === 'not_found' && model.t === 0 && t('core-check.no_faulty'),
    unjudged > 0 && t('core-check.unjudged', { unjudged }),
  ];
  const isGood = !violation && (report.result === 'holds' || unjudged < report.runs);
  const notes = [modelText(model), ...(exhaustive ? exhaustiveTexts(exhaustive) : [])];
  if (early_end) notes.unshift(t(`core-check.${early_end}`));
  return html`<details><summary>${resultLine(isGood, headline(report))}
    <span class="small">${sentences(...warnings)}</span>
    <span class="link small">${t('check-searched')}</span></summary>
    <p class="small">${notes.join(' ')}</p></details>`;
}

/**
 * @param {State} state
 * @param {string} start the id of the sentence for a new check
 */
export const buttonText = (state, start) =>
  t(state.check.isBusy ? 'check-stop' : nextRun(state) ? 'check-go-on' : start);

/**
 * One button starts and stops, so that it keeps the focus.
 * @type {Mount<Commands>}
 */
export const mount = defineView(({ store }, { check, stopCheck }) => ({
  reads: ['check', 'preview', 'lesson', 'phase'],
  render(state) {
    const { isBusy } = state.check;
    // A search adds faults, and a run without messages can have none.
    const isTooLarge = store.run()?.trace.header.has_messages === false;
    const valid = usableSettings(state);
    if (state.lesson || !valid || isTooLarge || state.family?.guaranteesNothing?.(valid))
      return nothing;
    return html`<div class="check-result" role="status">${
      !isBusy && isChecked(state) ? result(state.check) : nothing
    }</div>${progress(state.check)}
      <button class="plain link" data-action="find-failure"
        @click=${() => (isBusy ? stopCheck() : check())}>${buttonText(state, 'check-find')}</button>`;
  },
}));
