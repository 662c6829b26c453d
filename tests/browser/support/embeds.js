// Shared by the embed's tests in all browsers: its addresses, and the run that each example shows.

import { readFileSync } from 'node:fs';
import { goldens } from '../../page/support/gallery.js';
import { run } from '../../page/support/core.js';

/** The notebook's four generals, two of them traitors. */
export const NOTEBOOK = 'v=1&alg=om&n=4&t=2&rule=flat&tie=first';

const DIST = new URL('../../../dist/', import.meta.url);

/** @param {string} name @returns {string} the file's own address */
export const fileOf = (name) => new URL(name, DIST).href;

/** The examples whose first frame shows a run at once.
 * @returns {{ file: string, expected: string }[]} */
export function examples() {
  const files = ['iframe.html', 'element.html', 'mkdocs.html', 'quarto.html', 'moodle.html'];
  return files.map((file) => {
    const html = readFileSync(new URL(`examples/${file}`, DIST), 'utf8');
    const scenario = /(?:#|scenario=")(v=1[^"]*)"/.exec(html)?.[1].replaceAll('&amp;', '&') ?? '';
    return { file, expected: run(scenario).report.digest };
  });
}

/** The code blocks in this language that the guides and the npm package tell people to put into a
 * page.
 * @param {string} language @returns {string[]} */
export const snippets = (language) =>
  ['docs/embedding.md', 'docs/teaching.md', 'www/embed/npm/README.md'].flatMap((path) => {
    const text = readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
    return [...text.matchAll(/^```(\w+)\n([^]*?)^```/gm)]
      .filter(([, name]) => name === language)
      .map(([, , code]) => code);
  });

/** @returns {string} */
export const notebookDigest = () =>
  goldens().find(({ name }) => name === 'notebook-4-2')?.digest ?? '';
