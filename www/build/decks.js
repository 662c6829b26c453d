// Makes a web page of each slide deck in docs/decks. The page contains the deck's Markdown, which
// reveal.js turns into slides in the browser, so a lecturer can edit a copy without building it.

import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';

const ROOT = new URL('../../', import.meta.url);
const SOURCES = new URL('docs/decks/', ROOT);
/** The files that a deck loads, by their names in the site. */
const ASSETS = {
  'reveal.js': 'node_modules/reveal.js/dist/reveal.js',
  'reveal.css': 'node_modules/reveal.js/dist/reveal.css',
  'markdown.js': 'node_modules/reveal.js/dist/plugin/markdown.js',
  'notes.js': 'node_modules/reveal.js/dist/plugin/notes.js',
  'tokens.css': 'www/style/tokens.css',
  'serif.woff2':
    'node_modules/@fontsource-variable/source-serif-4/files/source-serif-4-latin-wght-normal.woff2',
};

/**
 * Reads all decks.
 * @returns {{ file: string, markdown: string }[]} `file` is the path of the deck's page in the site
 */
export const readDecks = () =>
  readdirSync(SOURCES)
    .filter((name) => name.endsWith('.md'))
    .map((name) => ({
      file: `decks/${name.replace(/md$/, 'html')}`,
      markdown: readFileSync(new URL(name, SOURCES), 'utf8'),
    }));

/**
 * Returns the HTML page of a deck. Its title is the deck's first heading.
 * @param {string} markdown
 * @returns {string}
 */
export function deckPage(markdown) {
  const title = /^#+ (.*)/m.exec(markdown)?.[1] ?? 'Slides';
  // The replacements are functions, because `$` has a special meaning in a replacement string.
  return readFileSync(new URL('deck.html', import.meta.url), 'utf8')
    .replace('{slides}', () => markdown)
    .replace('{title}', () => title);
}

/**
 * Writes the decks, and the files that they load, into the folder `decks` of the built site.
 * @param {URL} site
 */
export function writeDecks(site) {
  mkdirSync(new URL('decks/', site), { recursive: true });
  for (const { file, markdown } of readDecks())
    writeFileSync(new URL(file, site), deckPage(markdown));
  for (const [name, path] of Object.entries(ASSETS)) {
    // Without a byte order mark, a script or a style sheet would be read in the deck's encoding.
    const mark = Buffer.from(name.endsWith('.woff2') ? '' : '\ufeff');
    const content = Buffer.concat([mark, readFileSync(new URL(path, ROOT))]);
    writeFileSync(new URL(`decks/${name}`, site), content);
  }
}
