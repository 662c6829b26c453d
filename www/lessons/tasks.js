// The tasks of a lesson: its questions and goals. A task is identified by what it asks about which
// run, and a lesson by its tasks. So answers stay valid when sentences, notes, the language or the
// order of the steps change.

import { withoutMoment, runKey } from '../trace/scenario.js';
import { fnv1a } from '../store/share-link.js';
import { isWithinReach, settingsIn, withSettings } from './settings.js';

/** @import { Core } from './check.js' */
/** @import { Lesson, Step } from './parse.js' */
/** @import { Task } from '../store/lesson-state.js' */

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
    return (await core.ask(goal.want, withSettings(scenario, settingsIn(given)))).answer === 'yes';
  } catch {
    return null;
  }
}
