// Some lesson steps let the user change settings. This module applies those changes to the step's
// scenario.

import { noticeText } from '../i18n/core-texts.js';
import { parseAmount, withParams, parseParams } from '../scenario/text.js';
import { programIn } from '../programs/library.js';
import { parseTime, formatScenarioTime } from '../trace/time.js';

/**
 * The key under which a lesson's task stores a line of code that the user types. It is not a
 * scenario key: `withSettings` replaces the first `pass` in the run's program with this line.
 */
export const MISSING_LINE = 'line';
const MISSING_LINE_PATTERN = /^( *)pass$/m;

/**
 * Splits a program at the first `pass`, which marks the line that the user must write.
 * @param {string} program
 * @returns {[string, string, string]} the text before that line, its indentation, and the text
 *   after it
 */
export function splitAtMissingLine(program) {
  const gap = MISSING_LINE_PATTERN.exec(program);
  if (!gap) return [program, '', ''];
  return [program.slice(0, gap.index), gap[1], program.slice(gap.index + gap[0].length)];
}

/**
 * Applies the user's settings to a scenario, including a line typed into the program.
 * @param {string} scenario
 * @param {Record<string, string>} settings
 * @returns {string}
 */
export function withSettings(scenario, { [MISSING_LINE]: line, ...params }) {
  const changedScenario = withParams(scenario, params);
  if (!line) return changedScenario;
  const [before, indent, after] = splitAtMissingLine(programIn(changedScenario));
  return withParams(changedScenario, { py: before + indent + line.trim() + after });
}

/**
 * When a lesson lets the user choose a number from a range such as `0%..50%`, the range is divided
 * into at most this many steps.
 */
const RANGE_STEPS_MAX = 20;

/**
 * Expands a range into the values that a stepper offers.
 * @param {string} text such as `3..7`, `0%..50%` or `10ms..2s`
 * @returns {string[] | null} the two endpoints, with round values in between; null if the text is
 *   not a range
 */
export function expandRange(text) {
  const ends = /^(\d[\w.%]*?)\.\.(\d[\w.%]*)$/.exec(text)?.slice(1) ?? [];
  const [min, max] = ends.map(parseAmount);
  if (!(min < max && Number.isFinite(max))) return null;
  const isInteger = ends.every((end) => /^\d+$/.test(end)) || parseTime(ends[1]) !== null;
  const minStep = Math.max((max - min) / RANGE_STEPS_MAX, isInteger ? 1 : 1e-6);
  const power = 10 ** Math.floor(Math.log10(minStep));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= minStep) ?? 10);
  const roundOff = (/** @type {number} */ amount) => Number(amount.toPrecision(12));
  const formatAmount = (/** @type {number} */ amount) =>
    parseTime(ends[1]) !== null
      ? formatScenarioTime(amount)
      : ends[1].endsWith('%')
        ? `${roundOff(100 * amount)}%`
        : String(amount);
  const first = Math.floor(min / step);
  const roundValues = Array.from({ length: RANGE_STEPS_MAX + 1 }, (_, i) =>
    roundOff((first + i) * step),
  );
  return [min, ...roundValues.filter((amount) => min < amount && amount < max), max].map(
    formatAmount,
  );
}

/**
 * The tick at which a step's run opens.
 * @param {string} scenario
 */
export const startTick = (scenario) => parseTime(parseParams(scenario).at) ?? 0;

/**
 * The codes of the scenario parser's warnings that count as errors in a lesson, because the lesson
 * would show a different run than its author meant. In a link they are only warnings.
 */
const FATAL_NOTICE_CODES = ['UNKNOWN', 'MISSPELT', 'E_CUT'];

/** @param {import('../pkg/types.js').Preview} preview */
export const fatalNoticeTexts = ({ notices }) =>
  notices.filter(({ code }) => FATAL_NOTICE_CODES.includes(code)).map(noticeText);
