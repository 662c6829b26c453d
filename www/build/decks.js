// Makes a reveal.js deck from each lecture outline in docs/teaching.md. An outline is a section with
// a link to its deck, and a table whose rows are the slides: a title, a link or a text, and a source.

import { readFileSync } from 'node:fs';

/**
 * @typedef {object} Slide all fields are HTML
 * @property {string} title
 * @property {string} content
 * @property {string} source
 * @property {string} [fragment] that of the run or lesson which `content` links to
 */
/** @typedef {{ title: string, file: string, slides: Slide[] }} Outline */

const OUTLINE = /<h3.*>(.*)<\/h3>\s*<p><a href="(slides[\w-]*\.html)"[^]*?<tbody>([^]*?)<\/tbody>/g;
const ROW = /<td>(.*)<\/td>\s*<td>(.*)<\/td>\s*<td>(.*)<\/td>/g;
const INSTRUCTIONS = 'Page Down plays on, or turns the slide.<br>S opens the speaker view.';

/**
 * @param {string} guide the HTML of the guide for teachers
 * @returns {Outline[]}
 */
export const readOutlines = (guide) =>
  Array.from(guide.matchAll(OUTLINE), ([, title, file, rows]) => ({
    title,
    file,
    slides: Array.from(rows.matchAll(ROW), ([, title, content, source]) => ({
      title,
      content,
      source,
      fragment: /index\.html#([^"]*)/.exec(content)?.[1],
    })),
  }));

/** @param {Slide} slide */
function slideBody({ title, content, fragment }) {
  if (!fragment) return `<p>${content.replaceAll('<br>', '</p><p>')}</p>`;
  const mode = /^lesson=.*\.\d+$/.test(fragment) ? 'step' : 'hold';
  return `<iframe data-src="../embed.html#controls=basic&amp;slide=${mode}&amp;${fragment}"
        title="${title}" width="1120" height="590"
        sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox allow-downloads"
        allow="fullscreen; clipboard-write"></iframe>`;
}

/** @param {Slide} slide */
const section = (slide) => `    <section>
      <h2>${slide.title}</h2>
      ${slideBody(slide)}
      <aside class="notes">${slide.source}</aside>
    </section>`;

/**
 * @param {Outline} outline
 * @returns {string} the HTML page of its deck
 */
export function deck({ title, slides }) {
  const titleSlide = { title, content: INSTRUCTIONS, source: '' };
  return readFileSync(new URL('deck.html', import.meta.url), 'utf8')
    .replace('{title}', title)
    .replace('{slides}', [titleSlide, ...slides].map(section).join('\n'));
}
