// Logic for the tasks of a lesson: applying the settings that the user changes, and deciding
// whether an answer is right.

import { least } from 'd3-array';
import { parseAmount, withParams, parseParams } from '../trace/scenario.js';
import { programIn } from '../programs/library.js';
import { parseTime, formatScenarioTime } from '../trace/time.js';

/** @import { QuestionAnswer } from '../pkg/types.js' */
/** @import { Puzzle } from '../store/lesson-state.js' */
/** @import { Goal, Question, Step } from './parse.js' */
/** @import { Core } from './check.js' */

/**
 * The key under which a lesson's task stores a line of code that the user types. It is not a
 * scenario key: `withSettings` puts the line in place of the first `pass` in the run's program.
 */
export const MISSING_LINE = 'line';
const MISSING_LINE_PATTERN = /^( *)pass$/m;

/**
 * Splits a program at its missing line, the first `pass`.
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
 * @returns {string[] | null} both ends and round values between them; null if the text is not a
 *   range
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
 * Returns true if the user can enter the author's solution of a lesson task with the controls that
 * the task offers.
 * @param {Pick<Goal, 'solution' | 'settings'>} goal
 */
export function canEnterSolution({ solution, settings }) {
  return Object.entries(parseParams(solution)).every(([key, value]) => {
    const setting = settings.find((candidate) => candidate.key === key);
    if (!setting) return false;
    const { range, choices } = setting;
    return (
      key === MISSING_LINE ||
      choices.some((choice) => choice.value === value) ||
      range?.some((step) => parseAmount(step) === parseAmount(value))
    );
  });
}

/**
 * The puzzle of a step, or null if its goal is not one.
 * @param {Pick<Step, 'goal' | 'scenario'>} step
 * @returns {Puzzle | null}
 */
export function puzzleOf({ goal, scenario }) {
  const key = /** @type {Puzzle['key']} */ (goal?.change);
  return key ? { key, moves: Number(goal?.moves), scenario, start: startTick(scenario) } : null;
}

/**
 * The tick at which a step's run opens.
 * @param {string} scenario
 */
export const startTick = (scenario) => parseTime(parseParams(scenario).at) ?? 0;

/**
 * The pattern for a number with a decimal point or comma. It also serves as the `pattern` of the
 * input field.
 */
export const NUMBER_PATTERN = String.raw`\s*[\-−]?(?:\d{1,15}(?:[.,]\d{1,15})?|[.,]\d{1,15})\s*`;

/**
 * Parses a typed number with a decimal point or comma; null if it is not a number.
 * @param {string} text
 * @returns {number | null}
 */
export const parseNumber = (text) =>
  new RegExp(`^${NUMBER_PATTERN}$`).test(text)
    ? Number(text.replace(',', '.').replace('−', '-'))
    : null;

/**
 * @param {string} text
 * @param {string | null} answer
 * @param {number} tolerance
 * @returns {boolean} whether both are numbers, and differ by at most `tolerance`
 */
function isWithinTolerance(text, answer, tolerance) {
  const number = parseNumber(text);
  // Allow for floating-point error: 0.4 - 0.3 is slightly more than 0.1.
  const rounding = tolerance && 4 * Number.EPSILON * (Math.abs(Number(answer)) + tolerance);
  return number !== null && Math.abs(number - Number(answer)) <= tolerance + rounding;
}

/**
 * The correct answer to a question: the author's, or else the one that the core computes. A
 * computed number is mapped to the nearest choice within the tolerance.
 * @param {Question} question
 * @param {string} scenario
 * @param {Pick<Core, 'ask'>} core
 * @returns {Promise<QuestionAnswer>}
 */
export async function findCorrectAnswer({ ask, authorAnswer, answers, tolerance }, scenario, core) {
  if (authorAnswer) return { answer: authorAnswer, scenario, runs: [] };
  const result = await core.ask(ask, scenario);
  const distance = (/** @type {string} */ text) =>
    Math.abs(Number(parseNumber(text)) - Number(result.answer));
  const nearChoices = answers
    .map(({ value }) => value)
    .filter((value) => isWithinTolerance(value, result.answer, tolerance));
  return { ...result, answer: least(nearChoices, distance) ?? result.answer };
}

/**
 * Whether the user's guess is correct: the right choice, or a number within the tolerance.
 * @param {Question} question
 * @param {string | null} guess
 * @param {string | null} answer
 */
export const isCorrectAnswer = ({ answers, tolerance }, guess, answer) =>
  answers.length > 0 ? guess === answer : isWithinTolerance(guess ?? '', answer, tolerance);
