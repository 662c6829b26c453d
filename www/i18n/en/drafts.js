// The sentences about drafts and their storage, in English.

export const drafts = {
  title: 'Your drafts',
  intro:
    'This browser saves your programs and lessons while you type. It can delete them, for ' +
    'example when you close a private window. Save important work as a file, too.',
  none: 'You have no drafts.',
  kinds: { python: 'Program', lesson: 'Lesson', answers: 'Answers' },
  saveFile: 'Save as a file',
  remove: 'Delete',
  undo: 'Undo',
  removed: (/** @type {string} */ title) => `“${title}” is deleted.`,
  newLesson: 'New lesson',
  restored:
    'This is your draft. It has not run yet. The run and its results belong to the ' +
    'program before your changes.',
  notShared: 'Your last changes to the program are not in the link. Run the program first.',
  showOriginal: 'Show the program of this run',
  unsaved:
    'Your work is not saved, because the storage of this browser is blocked or full. ' +
    'Save it as a file:',
  answersRead: 'The answers from the file are added to their lesson.',
  noAnswers: (/** @type {string} */ name) =>
    `${name} contains no answers. The page opens only ` + 'JSON files that it has saved.',
};
