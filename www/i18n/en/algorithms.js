// How algorithms work, in English. Frames leave out what stands in the other file.

import { pages, questions } from './algorithm-pages.js';

export const algorithms = {
  title: 'How it works',
  choose: 'Algorithm',
  promises: 'What it guarantees',
  assumes: 'What it needs',
  here: 'In this run',
  steps: 'Steps',
  now: 'This step is happening now',
  sources: 'Sources',
  questions: 'Questions',
  glossary: 'Glossary',
  terms: 'Open the glossary',
  opens: (/** @type {string} */ term) => `What “${term}” means`,
  pages,
  ask: questions,
};
