// The lesson "Practice", which has drawn exercises on the main algorithms.

/** The lesson's file name. It is in no course. */
export const PRACTICE = 'practice';

/** The index of the step that practises what a lesson has taught, by that lesson's name. */
export const PRACTICE_STEPS = new Map([
  ['three-generals', 0],
  ['oral-messages', 1],
  ['neighbours', 3],
  ['attacks', 5],
  ['lottery', 6],
]);
