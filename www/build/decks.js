// Makes a reveal.js deck from each lecture outline in docs/teaching.md. An outline is a heading, a
// paragraph with a link to its deck, and a table whose rows are the slides: a title, a link or a
// text, and a note for the speaker.

import { readFileSync } from 'node:fs';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { gfmTableFromMarkdown } from 'mdast-util-gfm-table';
import { toString } from 'mdast-util-to-string';
import { micromark } from 'micromark';
import { gfmTable } from 'micromark-extension-gfm-table';

/** @import { Nodes, TableCell } from 'mdast' */

/**
 * @typedef {object} Slide
 * @property {string} title plain text
 * @property {string} content Markdown
 * @property {string} note Markdown
 * @property {string} [fragment] that of the run or lesson which `content` links to
 */
/** @typedef {{ title: string, file: string, slides: Slide[] }} Outline */

const GUIDE = new URL('../../docs/teaching.md', import.meta.url);
const TITLE_SLIDE = {
  content:
    'Page Down plays on, or turns the slide.<br>S opens the speaker view.<br>[Print the slides](?print-pdf)',
  note: 'Let the class guess before you reveal an answer with Page Down. The last three slides stay as you left them.',
};

/**
 * @param {string} [guide] the Markdown of the guide for teachers
 * @returns {Outline[]}
 */
export function readOutlines(guide = readFileSync(GUIDE, 'utf8')) {
  const options = { extensions: [gfmTable()], mdastExtensions: [gfmTableFromMarkdown()] };
  const blocks = fromMarkdown(guide, options).children;
  const definitions = blocks.filter((block) => block.type === 'definition');

  /**
   * The address of the link with which a node begins.
   * @param {Nodes} node
   */
  function linkOf(node) {
    const first = 'children' in node ? node.children[0] : null;
    if (first?.type !== 'linkReference') return undefined;
    return definitions.find(({ identifier }) => identifier === first.identifier)?.url;
  }

  /** @param {TableCell} cell */
  const sourceOf = ({ children }) =>
    children
      .map(({ position }) => guide.slice(position?.start.offset, position?.end.offset))
      .join('');

  return blocks.flatMap((block, i) => {
    const file = block.type === 'table' && linkOf(blocks[i - 1])?.split('/docs/')[1];
    if (!file) return [];
    const slides = block.children.slice(1).map(({ children: [title, content, note] }) => ({
      title: toString(title),
      content: sourceOf(content),
      note: sourceOf(note),
      fragment: linkOf(content)?.split('#')[1],
    }));
    return { title: toString(blocks[i - 2]), file, slides };
  });
}

/** @param {string} text */
const escaped = (text) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

/** @param {string} cell Markdown, in which `<br>` begins a paragraph */
const paragraphs = (cell) =>
  micromark(cell.replaceAll('<br>', '\n\n'), { allowDangerousHtml: true });

/**
 * A frame has the deck's theme and language, whatever the browser prefers.
 * @param {Slide} slide
 */
function slideBody({ title, content, fragment }) {
  if (!fragment) return paragraphs(content);
  const mode = /^lesson=.*\.\d+$/.test(fragment) ? 'step' : 'hold';
  const address = `../embed.html#theme=light&lang=en&controls=basic&slide=${mode}&${fragment}`;
  return `<iframe data-address="${escaped(address)}"
        title="${escaped(title)}" width="1120" height="590"
        sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox allow-downloads"
        allow="fullscreen; clipboard-write"></iframe>`;
}

/** @param {Slide} slide */
const section = (slide) => `    <section>
      <h2>${escaped(slide.title)}</h2>
      ${slideBody(slide)}
      <aside class="notes">${paragraphs(slide.note)}</aside>
    </section>`;

/**
 * @param {Outline} outline
 * @returns {string} the HTML page of its deck
 */
export function deck({ title, slides }) {
  // In a replacement that is a string, `$` would have a meaning.
  return readFileSync(new URL('deck.html', import.meta.url), 'utf8')
    .replace('{slides}', () => [{ title, ...TITLE_SLIDE }, ...slides].map(section).join('\n'))
    .replace('{title}', () => escaped(title));
}
