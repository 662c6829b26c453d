// Turns a lesson step into an exercise. The core picks random settings for the step and computes
// the answers for its blanks. This module then fills in placeholders such as {{n}} in the step's
// texts.

import { sum } from 'd3-array';
import { requestErrorText } from '../i18n/core-texts.js';
import { formatList, formatNumber, t } from '../i18n/index.js';
import { optionLabel } from '../store/setting-labels.js';
import { truncate } from '../trace/fields.js';
import { listEdges } from '../trace/run.js';
import { decodeValue, splitList, splitNamedMoment, withParams } from '../scenario/text.js';
import { parseTime } from '../trace/time.js';
import { nodesPhrase, timeText } from '../ui/names.js';

/** @import { Header, NoExercise } from '../pkg/types.js' */
/** @import { Exercise, Problem } from '../store/lesson-state.js' */
/** @import { Core, ReportLine } from './check.js' */
/** @import { Choice } from './directives.js' */
/** @import { Lesson, Step } from './parse.js' */
/** @import { Work } from './progress.js' */

const PLACEHOLDER = /\{\{([^{}]*)\}\}/g;
/** In these kinds of Markdown nodes, double braces are not a placeholder. */
const VERBATIM_TYPES = ['formula', 'code', 'inlineCode'];

/** The edges of a larger graph are not listed, and a longer value is cut off. */
const LISTED_NODES_MAX = 25;
const VALUE_LENGTH_MAX = 1000;
/** After this many seeds with the same exercise, we assume that a step has no other. */
const SEED_TRIES_MAX = 20;

/** @type {(step: Step) => Choice[]} */
export const blanksOf = ({ task }) => task?.kind.blanks?.(task) ?? [];

/**
 * Whether a step needs `drawExercise` before it can be shown.
 * @param {Step} step
 */
export const isExercise = (step) => step.draw !== '' || blanksOf(step).length > 0;

/**
 * Returns the seed of each step of a lesson that is being opened.
 *
 * | the URL has                    | seeds                                                   |
 * |--------------------------------|---------------------------------------------------------|
 * | the step's last seed (reload)  | each step keeps its last seed                           |
 * | another seed                   | all steps get it, so that a class has the same numbers  |
 * | no seed                        | half-done exercises keep theirs, the others get `fresh` |
 *
 * @param {Lesson} lesson
 * @param {Work} work what is stored
 * @param {{ step: number, seed?: string | null }} address
 * @param {string} fresh the seed in the URL, or else a random one
 */
export function chooseSeeds({ steps }, { seeds, sheets }, address, fresh) {
  const halfDoneSeeds = steps.map((step, index) => {
    const { seed = null, answers = [], guess = null } = sheets[index] ?? {};
    return (answers.length > 0 || guess) && answers.length < blanksOf(step).length ? seed : null;
  });
  const isReload = address.seed === seeds[address.step];
  const kept = address.seed ? (isReload ? seeds : []) : halfDoneSeeds;
  // Steps that share a run share its seed.
  return steps.map(
    ({ runLine }) => kept.find((seed, i) => seed && steps[i]?.runLine === runLine) ?? fresh,
  );
}

/**
 * Describes why the core has found no exercise, at the line of the blank or of the run.
 * @param {NoExercise} reason
 * @param {Step} step
 * @param {Choice[]} blanks
 * @returns {Problem}
 */
function problemFor(reason, { draw, runLine }, blanks) {
  const { line = runLine, value: name = '' } = 'blank' in reason ? blanks[reason.blank] : {};
  if (reason.code === 'unknown_blank')
    return { line, problem: t('worksheet-unknown', { name, allowed: reason.allowed.join(', ') }) };
  const problem =
    reason.code === 'invalid'
      ? requestErrorText({ ...reason, message: '' })
      : reason.code === 'unfit_blank'
        ? t('worksheet-unfit', { name, needs: t(`worksheet-needs.${reason.topic}`) })
        : t(reason.code === 'too_large' ? 'lesson-problem-large-run' : 'worksheet-same-letter');
  return { line, problem: draw ? t('lesson-problem-no-draw', { problem }) : problem };
}

/**
 * Picks the random settings for a step's scenario, and computes the answers for its blanks. Steps
 * that share a run are computed together, so the same seed gives them all the same scenario.
 * @param {Lesson} lesson
 * @param {Step} step
 * @param {string | null} seed ignored if the step's run has no random settings
 * @param {Core} core
 * @returns {Promise<Exercise | Problem>}
 */
export async function drawExercise({ steps }, step, seed, core) {
  const blanks = steps.filter(({ runLine }) => runLine === step.runLine).flatMap(blanksOf);
  const names = blanks.map(({ value }) => value);
  const { plain: text, moment } = splitNamedMoment(step.scenario);
  try {
    const request = { text, ranges: step.draw, seed: step.draw ? seed : null, blanks: names };
    const result = await core.findExercise(request);
    if ('Err' in result) return problemFor(result.Err, step, blanks);
    const { scenario, solutions } = result.Ok;
    const [{ trace }] = await core.computeRuns([scenario]);
    return {
      scenario: moment ? withParams(scenario, { at: moment }) : scenario,
      header: trace.header,
      solutions: Object.fromEntries(names.map((name, i) => [name, solutions[i]])),
    };
  } catch (error) {
    return { line: step.runLine, problem: requestErrorText(/** @type {Error} */ (error)) };
  }
}

/**
 * What tells an exercise from another: its settings, and its solutions if the seed matters for them.
 * @param {Exercise | Problem | null} exercise
 */
const exerciseKey = (exercise) =>
  exercise && 'scenario' in exercise
    ? JSON.stringify([withParams(exercise.scenario, { seed: null }), exercise.solutions])
    : '';

/**
 * Returns a fresh seed whose exercise differs from the current one, if the step has another.
 * @param {Lesson} lesson
 * @param {import('../store/lesson-state.js').LessonState} current
 * @param {Pick<import('./session.js').Session, 'core' | 'freshSeed'>} session
 */
export async function seedOfAnotherExercise(lesson, { step, exercise }, { core, freshSeed }) {
  const stepCore = core();
  for (let tries = 1; ; tries++) {
    const seed = await freshSeed();
    const next = await drawExercise(lesson, lesson.steps[step], seed, stepCore);
    const isRepeated = exercise && exerciseKey(next) === exerciseKey(exercise);
    if (!isRepeated || tries === SEED_TRIES_MAX) return seed;
  }
}

/**
 * Formats a fraction as a percentage with at most `digits` significant digits.
 * @param {number} fraction
 */
export const percentText = (fraction, digits = 5) =>
  t('language-percent', {
    value: formatNumber(100 * fraction, { maximumSignificantDigits: digits }),
  });

/**
 * Returns the value of a run's setting in words, or undefined if the run has no such setting.
 * @param {Header} header
 * @param {string} key
 */
function settingText(header, key) {
  const { faulty, settings } = header;
  if (key === 't') return String(faulty.length);
  if (key === 'faulty') return faulty.length > 0 ? nodesPhrase(header, faulty) : t('value-none');
  if (key === 'edges' && header.n <= LISTED_NODES_MAX)
    return formatList(listEdges(header).map((ends) => ends.join('\u2060–\u2060')));
  if (!Object.hasOwn(settings, key)) return undefined;
  const value = decodeValue(settings[key]);
  if (key === 'power') {
    const shares = splitList(value).map(Number);
    const total = shares.length > 1 ? sum(shares) : 1;
    return formatList(shares.map((share) => percentText(share / total)));
  }
  const ticks = parseTime(value);
  return ticks === null ? optionLabel(header, key, value) : timeText(ticks);
}

/**
 * Returns a copy of a step that uses the exercise's scenario, with each placeholder replaced by the
 * value of its setting.
 * @param {Step} step
 * @param {Exercise} exercise
 * @param {ReportLine} [report] called for each unknown placeholder
 * @returns {Step}
 */
export function withExercise(step, { scenario, header }, report) {
  /** @type {(text: string, firstLine: number) => string} */
  const fillText = (text, firstLine) =>
    text.replace(PLACEHOLDER, (got, key, offset) => {
      const value = settingText(header, key.trim());
      if (value !== undefined) return truncate(value, VALUE_LENGTH_MAX);
      const line = firstLine + text.slice(0, offset).split('\n').length - 1;
      const allowed = [
        ...new Set(['t', 'faulty', 'edges', ...Object.keys(header.settings)]),
      ].sort();
      report?.(line, t('lesson-problem-placeholder', { got, allowed: allowed.join(', ') }));
      return got;
    });
  /** @type {(part: any, outerLine: number) => any} */
  function fill(part, outerLine) {
    if (typeof part === 'string') return fillText(part, outerLine);
    if (Array.isArray(part)) return part.map((item) => fill(item, outerLine));
    if (!part || typeof part !== 'object' || VERBATIM_TYPES.includes(part.type)) return part;
    const line = part.position?.start.line ?? part.line ?? outerLine;
    const entries = Object.entries(part);
    return Object.fromEntries(
      entries.map(([key, value]) => [key, key === 'kind' ? value : fill(value, line)]),
    );
  }
  return { ...fill({ ...step, scenario: '' }, step.line), scenario };
}
