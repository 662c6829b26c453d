// The "Practice" lesson has randomly generated exercises on the main algorithms. Other lessons lead
// to the exercise on their topic.

import { blanksOf } from './exercise.js';

/** The file name of the "Practice" lesson, which does not belong to any course. */
export const PRACTICE = 'practice';

/**
 * For a lesson's name, a blank of the exercise that covers the same topic.
 * @type {Record<string, string>}
 */
export const PRACTISED_BLANKS = {
  'three-generals': 'votes of 1',
  'oral-messages': 'reports to 2 in branch 3',
  neighbours: 'values after round 1',
  attacks: 'chance of double spend',
  lottery: 'mean wait of 0',
};

/**
 * Opens the step of "Practice" that has this blank.
 * @param {import('./controller.js').LessonController} control
 * @param {string} blank
 */
export async function openPractice({ loadLesson, open, watchForMovingOn }, blank) {
  const hasMovedOn = watchForMovingOn();
  const { steps } = await loadLesson(PRACTICE);
  const index = steps.findIndex((step) => blanksOf(step).some(({ value }) => value === blank));
  if (!hasMovedOn()) await open(PRACTICE, index);
}
