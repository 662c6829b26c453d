// Shows the notices above the run, such as errors in a link or a failure of the worker.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { copyText } from '../platform/browser.js';
import { noticeAction } from '../store/state.js';
import { withCodeElided } from '../scenario/text.js';
import { disclosure, linkButton } from '../ui/buttons.js';
import * as icons from '../ui/icons.js';
import { withKeyAsCode } from '../ui/values.js';
import { defineView } from '../ui/view.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { Notice, State } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Mount } from '../ui/view.js' */

/** The error codes for which the notice offers a bug report to copy. */
const REPORTABLE_CODES = [
  'NO_CORE',
  'NO_WASM',
  'NO_WORKER',
  'NO_START',
  'SILENT',
  'CRASH',
  'FAILED',
];

/**
 * The text of a bug report: the version, the error, the scenario without its program, and the
 * browser.
 * @param {State} state
 * @param {Notice} notice
 * @param {string} agent the name and version of the browser
 */
export function bugReportText({ scenario, opened, description }, notice, agent) {
  const requestedText = opened?.text ?? '';
  return [
    `Bivouac, major version ${description?.engine ?? 'unknown'}`,
    `${notice.code}: ${notice.detail ?? notice.message}`,
    withCodeElided(scenario),
    ...(requestedText === scenario ? [] : [`asked for: ${withCodeElided(requestedText)}`]),
    agent,
  ].join('\n');
}

/**
 * Renders what helps with a notice: the buttons to accept an offer, to stop or
 * keep waiting for an unresponsive worker, or to copy a bug report.
 * @param {Notice} notice
 * @param {Store} store
 * @param {Commands} commands
 */
function noticeActions(notice, store, { stopEngine, keepWaitingForEngine, changeControl }) {
  if (notice.offerLabel) {
    const { ui } = store.state();
    const accept = () => changeControl((parsed) => ui?.editing?.offer?.(parsed)?.changes ?? null);
    return linkButton('accept-offer', notice.offerLabel, accept);
  }
  if (notice.code === 'QUIET') {
    return html`${linkButton('halt', t('notice-stop'), stopEngine)}
      ${linkButton('wait', t('notice-keep-waiting'), keepWaitingForEngine)}`;
  }
  if (!REPORTABLE_CODES.includes(notice.code)) return nothing;
  const text = bugReportText(store.state(), notice, navigator.userAgent);
  const copy = async () => {
    if (await copyText(text)) store.dispatch(noticeAction('COPIED', t('notice-report-copied')));
  };
  const report = html`<pre>${text}</pre>${linkButton('copy-report', t('notice-copy-report'), copy)}`;
  return disclosure(t('notice-report'), report, 'report');
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ store }, { commands }) => ({
  reads: ['notices'],
  render: ({ notices }) =>
    notices.map(
      (notice) => html`<li class="notice" data-code=${notice.code}>
        <span>${withKeyAsCode(notice.message, notice.key)} ${noticeActions(notice, store, commands)}</span>
        <button class="plain" aria-label=${t('notice-dismiss')}
          @click=${() => store.dispatch({ type: 'dismiss', notice })}>${icons.close}</button></li>`,
    ),
}));
