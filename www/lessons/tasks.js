// The tasks of a lesson: which there are, and whether an answer is right.

import { runKey, withoutMoment, withParams, paramsOf } from '../trace/scenario.js';
import { programIn } from '../programs/index.js';
import { fnv1a } from '../store/share-link.js';

/** @import { Task } from '../store/lesson-state.js' */
/** @import { Goal, Lesson, Step } from './parse.js' */
/** @import { Core } from './check.js' */

// The settings that a reader changes to reach a goal, as text such as `n=7&m=2`, and the run with
// them. The setting `line` is not a parameter of a scenario. It replaces the first `pass` in the
// program of the run.

export const MISSING_LINE = 'line';
const GAP = /^( *)pass$/m;

/** @param {Record<string, string>} settings @returns {string} */
export const settingsText = (settings) => withParams('', settings);

/** @param {string} program @returns {[string, string, string]} what stands before the missing line,
 *   its indentation, and what stands after it */
export function aroundGap(program) {
  const gap = GAP.exec(program);
  if (!gap) return [program, '', ''];
  return [program.slice(0, gap.index), gap[1], program.slice(gap.index + gap[0].length)];
}

/** @param {string} scenario @param {Record<string, string>} settings @returns {string} */
export function withSettings(scenario, { [MISSING_LINE]: line, ...params }) {
  const changed = withParams(scenario, params);
  if (!line) return changed;
  const [before, indent, after] = aroundGap(programIn(changed));
  return withParams(changed, { py: before + indent + line.trim() + after });
}

/** Whether the reader can set every value of the solution.
 * @param {Pick<Goal, 'solution' | 'settings' | 'against'>} goal */
export function isWithinReach({ solution, settings, against }) {
  if (against) return Object.keys(paramsOf(solution)).join() === 'say';
  return Object.entries(paramsOf(solution)).every(([key, value]) => {
    const setting = settings.find((one) => one.key === key);
    if (!setting) return false;
    const { range, choices } = setting;
    return (
      key === MISSING_LINE ||
      choices.some((choice) => choice.value === value) ||
      (range && Number(value) >= range.min && Number(value) <= range.max)
    );
  });
}

// The tasks of a lesson: its questions and goals. A task is identified by what it asks about which
// run, and a lesson by its tasks. So answers stay valid when sentences, notes, the language or the
// order of the steps change.

/** @param {unknown} value */
const hash = (value) => fnv1a(JSON.stringify(value)).toString(36);

/** @param {Lesson} lesson @returns {Task[]} */
export function tasksOf({ steps }) {
  /** @type {string[]} */
  const hashes = [];
  return steps.flatMap(({ question, goal, scenario }, step) => {
    if (!question && !goal) return [];
    const offered =
      question?.answers.map(({ value }) => value) ?? goal?.settings.map(({ key }) => key);
    const id = hash([question?.ask, goal?.want, offered?.sort(), runKey(scenario)]);
    const repeats = hashes.filter((other) => other === id).length;
    hashes.push(id);
    return [{ id: repeats > 0 ? `${id}-${repeats}` : id, step }];
  });
}

/** A lesson without tasks is identified by its runs. @param {Lesson} lesson */
export function lessonId(lesson) {
  const ids = tasksOf(lesson)
    .map(({ id }) => id)
    .sort();
  return `text-${hash(ids.length > 0 ? ids : lesson.steps.map(({ scenario }) => scenario))}`;
}

/**
 * @param {Step} step @param {string} given an answer, or the settings for a goal
 * @param {Pick<Core, 'ask'>} core
 * @returns {Promise<boolean | null>} null if the core cannot compute it
 */
export async function isRight({ question, goal, scenario: text }, given, core) {
  const scenario = withoutMoment(text).plain;
  try {
    if (question) return (await core.ask(question.ask, scenario)).answer === given;
    if (!goal || !isWithinReach({ ...goal, solution: given })) return false;
    return (await core.ask(goal.want, withSettings(scenario, paramsOf(given)))).answer === 'yes';
  } catch {
    return null;
  }
}
