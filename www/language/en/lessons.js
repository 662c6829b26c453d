// What the page says around a lesson, in English. The lessons themselves are files in www/lessons.

export const lessons = Object.freeze({
  learn: 'Learn',
  title: 'Lessons',
  intro: 'Each lesson lets you guess first. Then you see what happens, and why.',
  numbered: (/** @type {number} */ lesson) => `Lesson ${lesson}`,
  /** @param {number} step @param {number} steps */
  place: (step, steps) => `Step ${step} of ${steps}`,
  finished: 'Finished',
  close: 'Close the lesson',
  choose: 'Choose an answer. Then the run plays.',
  yourGuess: 'your guess',
  watch: 'Watch what happens.',
  toEnd: 'Go to the end',
  right: 'Correct',
  wrong: 'Not correct',
  less: 'One less', more: 'One more',
  reached: 'Goal reached',
  traitors: (/** @type {string} */ names) => `Traitors in this run: ${names}.`,
  faulty: (/** @type {string} */ names) => `Faulty in this run: ${names}.`,
  notYet: 'Not yet. Watch what goes wrong.',
  program: 'The program',
  missingLine: 'The missing line', tryLine: 'Try this line',
  again: 'Watch again',
  back: 'Back', next: 'Next', skip: 'Skip', nextLesson: 'Next lesson',
});
