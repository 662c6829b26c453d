// Constants for the "Practice" lesson, which has randomly generated exercises on the main
// algorithms.

/** The file name of the "Practice" lesson, which does not belong to any course. */
export const PRACTICE = 'practice';

/** Maps a lesson's name to the index of the "Practice" step that covers the same topic. */
export const PRACTICE_STEPS = new Map([
  ['three-generals', 0],
  ['oral-messages', 1],
  ['neighbours', 3],
  ['attacks', 5],
  ['lottery', 6],
]);
