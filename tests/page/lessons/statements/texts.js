// Finds the general statements in the English lessons, the decks and the view "How it works".

import { DECKS } from '../../support/decks.js';
import { t } from '../../../../www/i18n/index.js';
import { sentencesOf as translationsOf } from '../../support/fluent.js';
import { lessonNames, lessonText } from '../../support/lessons.js';

/**
 * The sentences of some Markdown, without emphasis, colours and full stops.
 * @param {string} text
 */
const sentencesOf = (text) =>
  text
    .replace(/> \*\*Remember:|\*|^\d\. /g, '')
    .replace(/:[abr]\[(.*?)\]/g, '$1')
    .split(/\.(?=\s|<|$)|(?<=\?)(?!”)|\n/)
    .map((sentence) => sentence.replace(/\s/g, ' ').trim())
    .filter(Boolean);

/**
 * The sentences of a line that a student will remember: those of a summary, and those with a bold
 * statement. A bold term, which has at most three words, is not a statement.
 * @param {string} line
 */
function stressedSentences(line) {
  if (line.startsWith('>')) return sentencesOf(line);
  const bold = line
    .split('**')
    .filter((part, i) => i % 2 === 1 && (part.endsWith('.') || part.split(' ').length > 3))
    .flatMap(sentencesOf);
  return sentencesOf(line).filter((sentence) => bold.some((part) => sentence.includes(part)));
}

/** The lines of all lessons, except headings, directives, choices and references. Remarks have their own test. */
const lessonLines = () =>
  lessonNames()
    .flatMap((name) => lessonText(name).split('\n'))
    .filter((line) => !/^(#|::|- [`[]|Further reading:|Read on:)/.test(line));

/** The titles and texts of all slides. A slide does not show the text of its link. */
const slideLines = () =>
  DECKS.flatMap(({ slides }) => slides).flatMap(({ title, content, fragment }) =>
    fragment ? title : [title, content],
  );

/**
 * Algorithms promise the same in the same words, so a sentence of "How it works" counts only together
 * with the key of its translation, such as `about-eig`.
 * @type {(key: string | undefined, sentence: string) => string}
 */
export const inTranslation = (key, sentence) => (key ? `${key}: ${sentence}` : sentence);

/**
 * The sentences of those translations in "How it works" whose ids match.
 * @param {RegExp} ids
 */
const algorithmSentences = (ids) =>
  [...translationsOf('en').keys()]
    .filter((id) => ids.test(id))
    .flatMap((id) => {
      const text = t(id).replace(/\[(?:[^:\]]*:)?(.*?)\]|\n/g, (_, words) => words ?? ' ');
      return sentencesOf(text.replace(/^(Step|Phase) \d\. /, '')).map((sentence) =>
        inTranslation(id.split('.')[0], sentence),
      );
    });

/** What an algorithm guarantees and assumes, and the answers to questions. A user's program promises nothing. */
const PROMISE_IDS = /^about-(?!program\.).*\.(guarantee|assumption)|^question-.*\.answer/;

/** @returns {{ required: string[], all: string[] }} the sentences that need an entry, and all */
export function readStatements() {
  const lines = [...lessonLines(), ...slideLines()];
  return {
    required: [...lines.flatMap(stressedSentences), ...algorithmSentences(PROMISE_IDS)],
    all: [...lines.flatMap(sentencesOf), ...algorithmSentences(/^(about|question)-/)],
  };
}
