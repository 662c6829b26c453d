// Finds the general statements in the English lessons, the decks and the view "How it works".

import { readOutlines } from '../../../../www/build/decks.js';
import { t } from '../../../../www/i18n/index.js';
import { sentencesOf as translationsOf } from '../../support/fluent.js';
import { lessonNames, lessonText } from '../../support/lessons.js';

/** Words with which a sentence of a lesson claims more than one run can show, even if it is not bold. */
const GENERAL_WORDS =
  /\b(always|never|ever|any|cannot|needs?|enough|usually|often|(un)?likely|on average)\b/i;

/**
 * The sentences of some Markdown, without emphasis, colours and full stops.
 * @param {string} text
 */
const sentencesOf = (text) =>
  text
    .replace(/> \*\*Remember:|\*|^\d\. /g, '')
    .replace(/:[abr]\[(.*?)\]/g, '$1')
    .split(/\.(?=\s|<|$)|(?<=\?)(?!”)|<br>|\n/)
    .map((sentence) => sentence.replace(/\s/g, ' ').trim())
    .filter(Boolean);

/** @param {string} sentence */
const isStatement = (sentence) => !sentence.endsWith('?');

/**
 * The sentences of a lesson's line that a student will remember. Bold terms have at most three words.
 * @param {string} line
 */
function generalSentences(line) {
  if (line.startsWith('>')) return sentencesOf(line);
  const bold = line
    .split('**')
    .filter((part, i) => i % 2 === 1 && (part.endsWith('.') || part.split(' ').length > 3))
    .flatMap(sentencesOf);
  return sentencesOf(line).filter(
    (sentence) => GENERAL_WORDS.test(sentence) || bold.some((part) => sentence.includes(part)),
  );
}

/** The lines of all lessons, except headings, directives, choices and references. Remarks have their own test. */
const lessonLines = () =>
  lessonNames()
    .flatMap((name) => lessonText(name).split('\n'))
    .filter((line) => !/^(#|::|- [`[]|Read on:)/.test(line));

/** The titles and texts of all slides. A slide does not show the text of its link. */
const slideSentences = () =>
  readOutlines()
    .flatMap(({ slides }) => slides)
    .flatMap(({ title, content, fragment }) => (fragment ? title : [title, content]))
    .flatMap(sentencesOf);

/**
 * Algorithms promise the same in the same words, so a sentence of "How it works" counts only together
 * with the key of its translation, such as `about-eig`.
 * @type {(key: string | undefined, sentence: string) => string}
 */
export const inTranslation = (key, sentence) => (key ? `${key}: ${sentence}` : sentence);

/** All that "How it works" says about any algorithm, without titles, buttons and links. */
const algorithmSentences = () =>
  [...translationsOf('en').keys()]
    .filter((id) => /^(about-.*\.|question-)/.test(id) && !id.endsWith('.see'))
    .flatMap((id) => {
      const text = t(id).replace(/\[(?:[^:\]]*:)?(.*?)\]|\n/g, (_, words) => words ?? ' ');
      return sentencesOf(text.replace(/^(Step|Phase) \d\. /, '')).map((sentence) =>
        inTranslation(id.split('.')[0], sentence),
      );
    });

/** @returns {{ required: string[], all: string[] }} the sentences that need an entry, and all */
export function readStatements() {
  const lines = lessonLines();
  const found = [...lines.flatMap(generalSentences), ...slideSentences(), ...algorithmSentences()];
  const required = [...new Set(found.filter(isStatement))];
  return { required, all: [...lines.flatMap(sentencesOf), ...required] };
}
