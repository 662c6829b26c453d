// Builds the examples of the site: pages that embed a run, the library of the slides, and the page
// that contains all of embed.html in a srcdoc.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';

const SOURCE = new URL('../../../www/embed/examples/', import.meta.url);
const REVEAL = new URL('../../../node_modules/reveal.js/', import.meta.url);
/** The options and the scenario of the srcdoc, as the notebook widget writes them. */
const ASKED = 'controls=basic&links=off#v=1&alg=om&n=4&t=2&rule=flat&tie=first';

/** @param {string} text @returns {string} as the value of an attribute */
const escaped = (text) =>
  text
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');

/** @param {URL} site the folder of the site, which has embed.html already */
export function writeExamples(site) {
  const examples = new URL('examples/', site);
  cpSync(SOURCE, examples, { recursive: true });
  for (const file of ['dist/reveal.js', 'dist/reveal.css', 'LICENSE']) {
    cpSync(new URL(file, REVEAL), new URL(`reveal/${file.split('/').at(-1)}`, examples));
  }
  const meta = `</title><meta name="bivouac" content="${escaped(ASKED)}">`;
  const page = readFileSync(new URL('embed.html', site), 'utf8').replace('</title>', () => meta);
  const file = new URL('jupyter.html', examples);
  const notebook = readFileSync(file, 'utf8').replace(
    'srcdoc="EMBED"',
    () => `srcdoc="${escaped(page)}"`,
  );
  writeFileSync(file, notebook);
}
