// Sentences that only the whole page needs, in English: about a file that is dropped onto it, and
// about the details of the selection.

export const hints = Object.freeze({
  dropHere: 'Drop a scenario, a program or a lesson anywhere on the page to open it.',
  dropOne: 'You can only open one file at a time.',
  closer: (/** @type {string} */ name) => `${name}: show details`,
});
