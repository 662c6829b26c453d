// Builds the guides of docs/ as pages of the site. README.md lists them in groups and says what each
// is for.

import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { micromark } from 'micromark';
import { gfmTable, gfmTableHtml } from 'micromark-extension-gfm-table';
import { deck, readOutlines } from './decks.js';

const ROOT = new URL('../../', import.meta.url);
/**
 * The URL with which the guides link to runs. In the built site, it is replaced by the site's own
 * page.
 */
const LINKED_PAGE = JSON.parse(readFileSync(new URL('package.json', ROOT), 'utf8')).homepage;
/** The files that the guides link to. Their pictures are found in their HTML. */
const LINKED_FILES = ['notebooks/agreement.ipynb'];
/** The files of reveal.js that the slide decks need. */
const REVEAL = ['dist/reveal.js', 'dist/reveal.css', 'dist/plugin/notes.js', 'LICENSE'];
const SERIF = '@fontsource-variable/source-serif-4/files/source-serif-4-latin-wght-normal.woff2';

/** @typedef {{ name: string, title: string, about: string }} Entry */
/** @typedef {{ heading: string, entries: Entry[] }} Group */

/**
 * @param {string} path
 * @returns {string}
 */
const read = (path) => readFileSync(new URL(path, ROOT), 'utf8');

/**
 * @param {string} text
 * @returns {string}
 */
const toHtml = (text) =>
  micromark(text, {
    allowDangerousHtml: true,
    extensions: [gfmTable()],
    htmlExtensions: [gfmTableHtml()],
  });

/**
 * The id of a heading, made as GitHub makes it, so that a link to it works in both places.
 * @param {string} title
 */
export const headingId = (title) =>
  title
    .toLowerCase()
    .replace(/[^\w\s-]/g, '')
    .replace(/\s/g, '-');

/**
 * Reads the list of guides from README.md: each third-level heading with the guides below it.
 * @returns {Group[]}
 */
export const groupsOfGuides = () =>
  [...read('README.md').matchAll(/^### (.*)\n([^#]*)/gm)].map(([, heading, list]) => ({
    heading,
    entries: [...list.matchAll(/^\* \[(.*?)\]\(docs\/(\w+)\.md\): (.*)$/gm)].map(
      ([, title, name, about]) => ({ name, title, about }),
    ),
  }));

/**
 * Converts a guide in docs/ to HTML, adapting its links and adding ids to its headings.
 * @param {string} name
 * @returns {string}
 */
export const guide = (name) =>
  toHtml(read(`docs/${name}.md`))
    .replace(/(href="\w+)\.md(?=["#])/g, '$1.html')
    .replaceAll(`href="${LINKED_PAGE}docs/`, 'href="')
    .replaceAll(`href="${LINKED_PAGE}`, 'href="../index.html')
    .replace(/<table>[^]*?<\/table>/g, '<div class="table">$&</div>')
    .replace(/<(h[123])>(.*?)<\/\1>/g, (_, tag, title) => {
      const id = headingId(title.replace(/<[^>]*>|&\w+;/g, ''));
      return `<${tag} id="${id}">${title}</${tag}>`;
    });

/**
 * @param {Group[]} groups
 * @param {string} tag the HTML tag of each list
 * @param {(entry: Entry) => string} item
 */
const groupedLists = (groups, tag, item) =>
  groups
    .map(
      ({ heading, entries }) =>
        `<h2>${heading}</h2>\n<${tag}>\n${entries.map(item).join('\n')}\n</${tag}>`,
    )
    .join('\n');

/**
 * @param {Group[]} groups
 * @param {string} title
 * @param {string} body
 * @param {string} [currentGuide]
 */
const page = (groups, title, body, currentGuide) => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title} · Bivouac</title>
<link rel="icon" type="image/svg+xml" href="icon.svg">
<link rel="stylesheet" href="guides.css">
</head>
<body>
<nav aria-label="Guides">
<a href="../index.html">Bivouac</a> · <a href="index.html">All guides</a>
${groupedLists(
  groups,
  'ul',
  ({ name, title: linkTitle }) =>
    `<li><a href="${name}.html"${name === currentGuide ? ' aria-current="page"' : ''}>${linkTitle}</a></li>`,
)}
</nav>
<main>
${body}
</main>
</body>
</html>
`;

/**
 * Writes the guides, their index and their assets into docs/ of the built site.
 * @param {URL} site the folder of the site
 */
export function writeGuides(site) {
  const folder = new URL('docs/', site);
  const write = (/** @type {string} */ name, /** @type {string} */ text) =>
    writeFileSync(new URL(name, folder), text);
  const copy = (/** @type {string} */ path) =>
    cpSync(new URL(`docs/${path}`, ROOT), new URL(path, folder));
  const groups = groupsOfGuides();
  const index = groupedLists(
    groups,
    'dl',
    ({ name, title, about }) => `<dt><a href="${name}.html">${title}</a></dt><dd>${about}</dd>`,
  );

  mkdirSync(folder, { recursive: true });
  write('index.html', page(groups, 'Guides', `<h1>Guides</h1>\n${index}`));
  for (const { name, title } of groups.flatMap(({ entries }) => entries)) {
    const body = guide(name);
    write(`${name}.html`, page(groups, title, body, name));
    for (const [, picture] of body.matchAll(/<img src="([^"]+)"/g)) copy(picture);
  }
  write('guides.css', ['tokens', 'guides'].map((name) => read(`www/style/${name}.css`)).join('\n'));
  write('icon.svg', read('www/icon.svg'));
  for (const path of LINKED_FILES) copy(path);
  for (const outline of readOutlines()) write(outline.file, deck(outline));
  write('tokens.css', read('www/style/tokens.css'));
  cpSync(new URL(`node_modules/${SERIF}`, ROOT), new URL('serif.woff2', folder));
  for (const path of REVEAL) {
    cpSync(
      new URL(`node_modules/reveal.js/${path}`, ROOT),
      new URL(`reveal/${basename(path)}`, folder),
    );
  }
}
