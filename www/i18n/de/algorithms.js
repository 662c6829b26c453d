// How algorithms work, in German. Frames leave out what stands in the other file.

import { pages, questions } from './algorithm-pages.js';

export const algorithms = {
  title: 'So geht es',
  choose: 'Algorithmus',
  promises: 'Was er garantiert',
  assumes: 'Was er braucht',
  here: 'In diesem Lauf',
  steps: 'Schritte',
  now: 'Dieser Schritt geschieht gerade',
  sources: 'Quellen',
  questions: 'Fragen',
  glossary: 'Glossar',
  terms: 'Das Glossar öffnen',
  opens: (/** @type {string} */ term) => `Was „${term}“ bedeutet`,
  pages,
  ask: questions,
};
