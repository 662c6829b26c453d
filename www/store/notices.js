// Builds the notices that the page shows when it opens a scenario. They say what is wrong with the
// text, whether the run differs from the one that was shared, and why a run failed. All functions
// here are pure.

import { errorText, unappliedFaultText, noticeText } from '../i18n/core-texts.js';
import { t, tIfDefined } from '../i18n/index.js';
import { decodeValue } from '../scenario/text.js';
import { EngineError } from '../worker/supervised-worker.js';
import { isScenarioError } from './state.js';

/** @import { Preview, RunReport } from '../pkg/types.js' */
/** @import { RunRequest } from './commands/open-run.js' */
/** @import { Notice } from './state.js' */

/** The codes of the core's warnings about a key that it does not know. */
const UNKNOWN_KEY_CODES = ['UNKNOWN', 'MISSPELT'];

/**
 * Returns a sentence that tells the user which value is used instead of an invalid setting. The
 * sentence is wrapped in an array, which is empty if there is nothing to say.
 * @param {string} key
 * @param {Preview['parsed']} parsed
 */
function fallbackSentences(key, parsed) {
  if (!parsed || !/^[a-z]\w*$/.test(key) || ['v', 'c', 'z', 'scenario', 'py'].includes(key))
    return [];
  if (!Object.hasOwn(parsed.values, key)) return [t('notice-ignored')];
  return [t('notice-fallback', { value: decodeValue(parsed.values[key]) })];
}

/**
 * Returns the notices about the settings that the parser has rejected.
 * @param {Preview} preview
 * @returns {Notice[]}
 */
const errorNotices = ({ errors, parsed }) =>
  errors.filter(isScenarioError).map((error) => ({
    code: error.code,
    key: error.key,
    message: [errorText(error), ...fallbackSentences(error.key, parsed)].join(' '),
  }));

/** @param {Preview} preview */
const hasWrongChecksum = ({ notices }) => notices.some(({ code }) => code === 'E_CUT');

/**
 * Returns the notices about the parser's errors and warnings. A link that was edited or truncated
 * may have both a wrong checksum and a broken setting. These are reported in a single notice.
 * @param {Pick<RunRequest, 'notice' | 'from'>} request
 * @param {Preview} preview
 * @returns {Notice[]}
 */
export function noticesAfterParsing(request, preview) {
  // After "Run", the editor shows the program's error itself.
  const errors = errorNotices(preview).filter(
    ({ key }) => key !== 'py' || request.from !== 'settings',
  );
  const warnings = preview.notices
    .filter(({ code }) => code !== 'E_CUT')
    .map((notice) => ({
      code: notice.code,
      key: 'key' in notice ? notice.key : null,
      message: noticeText(notice),
    }));
  const notices = [...(request.notice ? [request.notice] : []), ...errors, ...warnings];
  if (!hasWrongChecksum(preview)) return notices;
  const message = t('notice-edited-link');
  const broken = errors[0] ?? warnings.find(({ code }) => UNKNOWN_KEY_CODES.includes(code));
  if (!broken) return [{ code: 'E_CUT', message }, ...notices];
  const combined = { ...broken, message: `${broken.message} ${message}` };
  return notices.with(notices.indexOf(broken), combined);
}

/**
 * Whether a notice about the scenario's text already explains why the run may not be the shared one.
 * @param {Preview} preview
 */
const explainsOtherRun = (preview) => hasWrongChecksum(preview) || preview.errors.length > 0;

/**
 * Returns the notices to show after a run. They warn if the run's digest differs from the one in
 * the link, or if a scheduled fault had no effect.
 * @param {Pick<RunRequest, 'from' | 'isEdited'>} request
 * @param {Preview} preview
 * @param {RunReport} report
 * @returns {Notice[]}
 */
export function noticesAfterRun({ from, isEdited }, preview, report) {
  const { digest, schedule = [] } = report;
  /** @type {Notice[]} */
  const notices = [];
  const expected = isEdited ? '' : (preview.parsed?.digest ?? '');
  if (!digest.startsWith(expected) && !explainsOtherRun(preview))
    notices.push({ code: 'E_DIGEST', message: t('notice-other-digest') });
  const ineffectiveEntry = schedule.find(({ missed }) => missed !== null);
  // After changing a control, users do not expect every earlier fault to apply, so do not warn.
  if (ineffectiveEntry && from !== 'controls')
    notices.push({
      code: 'E_MISSED',
      key: 'schedule',
      message: unappliedFaultText(ineffectiveEntry),
    });
  return notices;
}

/**
 * A link can open at a named moment, such as `at=first-lie`. Returns the notice to show if the run
 * has no such moment.
 * @param {string} moment
 * @param {{ momentNames?: string[] }[]} story the entries of the run's Story
 * @returns {Notice}
 */
export function missingMomentNotice(moment, story) {
  const allowed = [...new Set(story.flatMap(({ momentNames = [] }) => momentNames))].join(', ');
  return { code: 'E_VALUE', key: 'at', message: t('notice-no-moment', { moment, allowed }) };
}

/**
 * The notice for an exception that was thrown while a scenario was parsed or run.
 * @param {unknown} cause
 * @returns {Notice}
 */
export function failureNotice(cause) {
  const code = cause instanceof EngineError ? cause.code : 'FAILED';
  const detail = cause instanceof Error ? cause.message : String(cause);
  const message =
    tIfDefined(`notice-failure.${code}`, { detail }) ?? t('notice-failure.other', { detail });
  return { code, detail, message };
}
