// Splits the decks of docs/decks into slides, so that tests can check what each slide says and shows.

import { readDecks } from '../../../www/build/decks.js';

/**
 * @typedef {object} Slide
 * @property {string} title
 * @property {string} content Markdown
 * @property {string} note Markdown
 * @property {string} [fragment] the part after `#`, if the content is a link to a run or a lesson
 */

/**
 * @param {string} markdown
 * @returns {Slide}
 */
function parseSlide(markdown) {
  const [heading, ...paragraphs] = markdown.trim().split('\n\n');
  const note = paragraphs.pop()?.replace('Note: ', '').replaceAll('\n', ' ') ?? '';
  const content = paragraphs.map((text) => text.replaceAll('\n', ' ')).join('\n');
  const fragment = /^\[.*\]\(http[^#]*#(.*)\)$/.exec(content)?.[1];
  return { title: heading.replace('## ', ''), content, note, fragment };
}

/** The decks. `slides` leaves out the title slide. */
export const DECKS = readDecks().map(({ file, markdown }) => {
  const [{ title }, ...slides] = markdown.split('\n---\n').map(parseSlide);
  return { title, file, slides };
});

/**
 * Returns the Markdown of a deck that has a title slide, then a slide for each run, and a last slide.
 * @param {string[]} fragments
 */
export const deckOfRuns = (fragments) =>
  [
    '## A deck\n\n[Print the slides](?print-pdf)',
    ...fragments.map((fragment) => `## A slide\n\n[A run](https://example.org/#${fragment})`),
    '## A slide\n\nThe end',
  ].join('\n\n---\n\n');
