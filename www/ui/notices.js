// Notices: a worker that does not answer, an error report, a draft that was not run, and the error
// of a program.

import { html } from 'lit';
import { shortened } from '../trace/scenario.js';
import { t, capitalize } from '../i18n/index.js';
import { copyText } from '../platform/browser.js';
import * as icons from './icons.js';
import { errorText } from '../i18n/core.js';
import { nodeNamesOf, timeText } from './names.js';
import { tickOf } from '../trace/time.js';

/** @import { Store } from '../store/store.js' */
/** @import { Notice, State } from '../store/state.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Run } from '../trace/run.js' */

/** Codes of errors of the engine. For these there is a report. */
const FAILURES = ['NO_CORE', 'NO_START', 'SILENT', 'CRASH', 'FAILED'];

/**
 * The text of an error report. It says nothing about the reader.
 * @param {State} state @param {Notice} notice @param {string} agent the name and version of the
 * browser
 */
export function reportOf({ scenario, opened, description }, notice, agent) {
  const asked = opened?.text ?? '';
  return [
    `Bivouac, major version ${description?.engine ?? 'unknown'}`,
    `${notice.code}: ${notice.detail ?? notice.message}`,
    shortened(scenario),
    ...(asked === scenario ? [] : [`asked for: ${shortened(asked)}`]),
    agent,
  ].join('\n');
}

/** @param {string} name @param {string} text @param {() => void} act */
const action = (name, text, act) =>
  html`<button class="plain link" data-action=${name} @click=${act}>${text}</button>`;

/** The report of a notice about the engine, to read and to copy.
 * @param {State} state @param {Store} store @param {Notice} notice */
export function errorReport(state, store, notice) {
  if (!FAILURES.includes(notice.code)) return null;
  const text = reportOf(state, notice, navigator.userAgent);
  const copy = async () => {
    if (!(await copyText(text))) return;
    const copied = { code: 'COPIED', key: null, message: t('notice-report-copied') };
    store.dispatch({ type: 'notice', notice: copied });
  };
  return html`<details class="report"><summary>${t('notice-report')}</summary>
    <pre>${text}</pre>${action('copy-report', t('notice-copy-report'), copy)}</details>`;
}

/** The notice that the engine has not answered for a while. @param {State} state
 * @param {Commands} commands */
export function stallNotice({ stalled }, { stopEngine, waitForEngine }) {
  if (!stalled) return null;
  return html`<li class="notice" data-code="QUIET"><span>${t('notice-stalled')}
    ${action('halt', t('notice-stop'), stopEngine)}
    ${action('wait', t('notice-keep-waiting'), waitForEngine)}</span></li>`;
}

/** The notice that the reader changed a scenario and opened another one before running it.
 * @param {State} state @param {Store} store @param {Commands} commands */
export function unsavedDraftNotice({ unsavedDraft, phase }, store, { openRun }) {
  if (unsavedDraft === null || phase === 'starting') return null;
  const back = () => openRun(unsavedDraft, { from: 'settings' });
  return html`<li class="notice" data-code="ASIDE"><span>${t('notice-unsaved-draft')}
    ${action('bring-back', t('notice-restore-draft'), back)}</span>
    <button class="plain" aria-label=${t('notice-dismiss')}
      @click=${() => store.dispatch({ type: 'discardDraft' })}>${icons.close}</button></li>`;
}

/** @param {Run} run @returns {string} the node, the time and the error; empty without an error */
export function failureText({ report, trace }) {
  const fault = report.output?.error;
  if (!fault) return '';
  const node = capitalize(nodeNamesOf(trace.header).name(fault.node));
  const time = timeText(tickOf(fault));
  return `${t('notice-program-failed', { node, time })} ${errorText(fault.error)}`;
}
