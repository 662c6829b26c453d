// The notices that the page shows when it opens a scenario: what is wrong with the text, whether
// the run is the one that was shared, and why a run failed. All functions here are pure.

import { errorText, unappliedFaultText, noticeText } from '../i18n/core-texts.js';
import { hasTranslation, t } from '../i18n/index.js';
import { decodeValue } from '../trace/scenario.js';
import { EngineError } from '../worker/supervised-worker.js';
import { mayPredateVersion3, runMayHaveChangedSinceVersion2 } from './changed-runs.js';
import { SOURCES } from './scenario-sources.js';
import { isScenarioError } from './state.js';

/** @import { Preview, RunReport } from '../pkg/types.js' */
/** @import { RunRequest } from './commands/open-run.js' */
/** @import { Notice } from './state.js' */

/** @returns {Notice} */
const mismatchNotice = () => ({ code: 'MISMATCH', message: t('notice-not-shared') });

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
 * The parser's errors and warnings. If they may change the run of a link or a file, they are
 * preceded by a warning that this is not the run that was shared.
 * @param {Pick<RunRequest, 'from' | 'notice'>} request
 * @param {Preview} preview
 * @returns {Notice[]}
 */
export function noticesAfterParsing(request, preview) {
  const { errors, notices, parsed } = preview;
  const errorNotices = errors.filter(isScenarioError).map((error) => ({
    code: error.code,
    key: error.key,
    message: [errorText(error), ...fallbackSentences(error.key, parsed)].join(' '),
  }));
  const warnings = notices.map((notice) => ({
    code: notice.code,
    key: 'key' in notice ? notice.key : null,
    message: noticeText(notice),
  }));
  const all = [...(request.notice ? [request.notice] : []), ...errorNotices, ...warnings];
  // An error in the Python program (`py`) does not trigger the warning, because there is no run at
  // all in that case.
  const isIntact =
    !request.notice &&
    preview.notices_are_harmless &&
    errorNotices.every(({ key }) => key === 'py');
  return isIntact || !SOURCES[request.from].isExternal ? all : [mismatchNotice(), ...all];
}

/**
 * The notices to show after a run: its digest differs from the link's, the link is so old that the
 * run may have changed, or a scheduled fault had no effect.
 * @param {Pick<RunRequest, 'text' | 'from' | 'isEdited'>} request
 * @param {Preview} preview
 * @param {RunReport} report
 * @returns {Notice[]}
 */
export function noticesAfterRun({ text, from, isEdited }, { parsed }, report) {
  const { digest, schedule = [] } = report;
  /** @type {Notice[]} */
  const notices = [];
  const expected = isEdited ? '' : (parsed?.digest ?? '');
  if (!digest.startsWith(expected)) {
    const message = t('notice-other-digest', { expected, digest });
    notices.push(mismatchNotice(), { code: 'E_DIGEST', message });
  }
  const isOld = parsed && !isEdited && mayPredateVersion3(text, parsed);
  if (isOld && runMayHaveChangedSinceVersion2(parsed, report))
    notices.push({ code: 'CHANGED', message: t('notice-changed-run') });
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
 * The notice that a run does not have the named moment at which its link opens it.
 * @param {string} moment such as `first-lie`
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
  const message = t(`notice-failure.${hasTranslation(`notice-failure.${code}`) ? code : 'other'}`, {
    detail,
  });
  return { code, detail, message };
}
