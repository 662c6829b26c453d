// Builds the guides of docs/ as pages of the site, with a search. README.md lists them in groups and
// says what each is for.

import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { micromark } from 'micromark';
import { gfmTable, gfmTableHtml } from 'micromark-extension-gfm-table';

const ROOT = new URL('../../../', import.meta.url);
const WWW = new URL('www/', ROOT);
/** What the guides link to or show. */
const FILES = ['notebooks/agreement.ipynb', 'speed.svg'];

/** @typedef {{ id: string, title: string, text: string }} Section */
/** @typedef {{ name: string, title: string, about: string }} Entry */
/** @typedef {{ heading: string, entries: Entry[] }} Group */

/** @param {string} path @returns {string} */
const read = (path) => readFileSync(new URL(path, ROOT), 'utf8');

/** @param {string} text @returns {string} */
const toHtml = (text) =>
  micromark(text, {
    allowDangerousHtml: true,
    extensions: [gfmTable()],
    htmlExtensions: [gfmTableHtml()],
  });

/** @type {Record<string, string>} */
const SIGNS = { lt: '<', gt: '>', quot: '"', amp: '&' };

/** The text of some HTML. @param {string} html @returns {string} */
const plain = (html) =>
  html
    .replace(/<\/?(code|em|strong|a)\b[^>]*>/g, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/&(lt|gt|quot|amp);/g, (_, name) => SIGNS[name]);

/** The id of a heading, made as GitHub makes it, so that a link to it works in both places.
 * @param {string} title */
export const idOf = (title) =>
  title
    .toLowerCase()
    .replace(/[^\w\s-]/g, '')
    .replace(/\s/g, '-');

/** The list of README.md: each heading of the third level, with the guides below it.
 * @returns {Group[]} */
export const groupsOfGuides = () =>
  [...read('README.md').matchAll(/^### (.*)\n([^#]*)/gm)].map(([, heading, list]) => ({
    heading,
    entries: [...list.matchAll(/^\* \[(.*?)\]\(docs\/(\w+)\.md\): (.*)$/gm)].map(
      ([, title, name, about]) => ({ name, title, about }),
    ),
  }));

/** @param {string} name @returns {{ html: string, sections: Section[] }} */
function guide(name) {
  /** @type {Section[]} */
  const sections = [];
  const html = toHtml(read(`docs/${name}.md`))
    .replace(/(href="\w+)\.md(?=["#])/g, '$1.html')
    .replace(/<table>[^]*?<\/table>/g, '<div class="table">$&</div>')
    .split(/(?=<h[123]>)/)
    .map((part) =>
      part.replace(/<(h[123])>(.*?)<\/\1>/, (_, tag, title) => {
        const id = idOf(plain(title));
        sections.push({ id, title: plain(title), text: plain(part) });
        return `<${tag} id="${id}">${title}</${tag}>`;
      }),
    )
    .join('');
  return { html, sections };
}

/** @param {Group[]} groups @param {string} tag of each list @param {(entry: Entry) => string} item */
const lists = (groups, tag, item) =>
  groups
    .map(
      ({ heading, entries }) =>
        `<h2>${heading}</h2>\n<${tag}>\n${entries.map(item).join('\n')}\n</${tag}>`,
    )
    .join('\n');

/** @param {Group[]} groups @param {string} title @param {string} body @param {string} [here] */
const page = (groups, title, body, here) => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title} · Bivouac</title>
<link rel="icon" type="image/svg+xml" href="../icons/icon.svg">
<link rel="stylesheet" href="guides.css">
<script src="sections.js" defer></script>
<script src="search.js" defer></script>
</head>
<body>
<nav aria-label="Guides">
<a href="../index.html">Bivouac</a> · <a href="index.html">All guides</a>
<label>Search <input type="search" id="search" autocomplete="off"></label>
${lists(
  groups,
  'ul',
  ({ name, title: other }) =>
    `<li><a href="${name}.html"${name === here ? ' aria-current="page"' : ''}>${other}</a></li>`,
)}
</nav>
<main>
<ul id="found" aria-live="polite" hidden></ul>
<article>
${body}
</article>
</main>
</body>
</html>
`;

/** @param {URL} site the folder of the site */
export function writeGuides(site) {
  const folder = new URL('docs/', site);
  const write = (/** @type {string} */ name, /** @type {string} */ text) =>
    writeFileSync(new URL(name, folder), text);
  const groups = groupsOfGuides();
  const guides = groups
    .flatMap(({ entries }) => entries)
    .map((entry) => ({ ...entry, ...guide(entry.name) }));
  const index = lists(
    groups,
    'dl',
    ({ name, title, about }) => `<dt><a href="${name}.html">${title}</a></dt><dd>${about}</dd>`,
  );
  const sections = guides.flatMap(({ name, title: of, sections: parts }) =>
    parts.map(({ id, title, text }) => ({ href: `${name}.html#${id}`, of, title, text })),
  );

  mkdirSync(folder, { recursive: true });
  write('index.html', page(groups, 'Guides', `<h1>Guides</h1>\n${index}`));
  for (const { name, title, html } of guides) {
    write(`${name}.html`, page(groups, title, html, name));
  }
  write('sections.js', `window.SECTIONS = ${JSON.stringify(sections, null, 1)};\n`);
  write('guides.css', ['tokens', 'guides'].map((name) => read(`www/style/${name}.css`)).join('\n'));
  cpSync(new URL('app/guide-search.js', WWW), new URL('search.js', folder));
  for (const path of FILES) cpSync(new URL(`docs/${path}`, ROOT), new URL(path, folder));
}
