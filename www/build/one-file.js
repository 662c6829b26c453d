// The Vite plugin that puts the built page into one file. Its style sheet, its script, the fonts
// and the compiled core are inside, so the file loads nothing else.

import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { embedPolicy, guarded } from './policy.js';

/** @import { Plugin, Rolldown } from 'vite' */

const www = new URL('../', import.meta.url);
const ICON = readFileSync(new URL('icon.svg', www), 'base64');
const CORE = new URL('pkg/bivouac_wasm_bg.wasm', www);

/** Elements that name other files, or that describe the page to search engines. */
const OUTSIDE = [
  /^\s*<meta (?:property="og:|name="twitter:|name="description")[^>]*>\n/gm,
  /^\s*<link [^>]*>\n/gm,
  /^\s*<script [^>]*><\/script>\n/gm,
  /^\s*<img [^>]*>\n/gm,
  /^\s*<p id="not-started".*\n/gm,
];

/** It follows the script, so a slow download does not show it. */
const NOT_STARTED =
  '<p id="not-started" class="not-started">The page has not started. Its host forbids scripts ' +
  'inside a page, or has changed this file. Save the file and open it from your disk, or ' +
  'publish the site in many files.</p>';

/** The core is written in this many parts. */
const CORE_PARTS = 20;
/** The core's share of the download. The script follows it. */
const CORE_SHARE = 0.6;

/**
 * No script runs before the file is complete. So each part of the core is followed by a progress
 * bar, and the style sheet shows the last bar that has arrived.
 */
function coreWithProgress() {
  const core = gzipSync(readFileSync(CORE), { level: 9 }).toString('base64');
  const length = Math.ceil(core.length / CORE_PARTS);
  const parts = Array.from({ length: CORE_PARTS }, (_, i) => {
    const text = core.slice(i * length, (i + 1) * length);
    const done = (CORE_SHARE * (i + 1)) / CORE_PARTS;
    return `<script type="text/plain" class="core">${text}</script>
      <progress value="${done}" aria-hidden="true"></progress>`;
  });
  return parts.join('');
}

/**
 * @param {string} text
 * @param {(hex: string) => string} escape of a character beyond ASCII
 */
const inAscii = (text, escape) =>
  text.replace(/\P{ASCII}/gu, (one) => escape(Number(one.codePointAt(0)).toString(16)));

// Script and style sheet are written in ASCII. A server may name another encoding than UTF-8, and
// with other characters they would then no longer have the hashes that the policy allows.
const asciiScript = (/** @type {string} */ code) =>
  inAscii(code, (hex) => (hex.length > 4 ? `\\u{${hex}}` : `\\u${hex.padStart(4, '0')}`));
const asciiStyle = (/** @type {string} */ code) => inAscii(code, (hex) => `\\${hex} `);

/**
 * @param {string} code
 * @returns {string} the same, without what would end a script element. It is one line, because a
 *   host that strips indentation would change its hash. Minified code has line breaks only in
 *   template literals.
 */
const inElement = (code) =>
  code
    .trim()
    .replace(/<(?=\/script|!--)/gi, '\\x3C')
    .replaceAll('\n', '\\n');

/**
 * @param {string} page the built HTML
 * @param {{ script: string, style: string }} parts
 * @returns {string}
 */
function together(page, { script, style }) {
  const bare = OUTSIDE.reduce((text, pattern) => text.replace(pattern, ''), page);
  // A browser that finds no icon asks the server for one.
  const head =
    `  <link rel="icon" href="data:image/svg+xml;base64,${ICON}">\n` +
    `<style>${style}</style>\n</head>`;
  const body = `<script type="module">${script}</script>\n${NOT_STARTED}\n</body>`;
  // The replacements are functions, because in a string a dollar sign has a special meaning.
  return guarded(bare, embedPolicy(script, style))
    .replace(/(?<=<\/progress>)/, coreWithProgress)
    .replace('</head>', () => head)
    .replace('</body>', () => body);
}

/**
 * @param {Rolldown.OutputBundle} bundle
 * @param {string} ending
 * @returns {string | Uint8Array} what the only file with this ending holds
 */
function contents(bundle, ending) {
  const [file, ...more] = Object.values(bundle).filter(({ fileName }) => fileName.endsWith(ending));
  if (!file || more.length > 0) {
    throw new Error(`not one ${ending} in ${Object.keys(bundle).join(', ')}`);
  }
  return file.type === 'chunk' ? file.code : file.source;
}

/**
 * @param {string} fileName of the one file
 * @returns {Plugin}
 */
export const oneFile = (fileName) => ({
  name: 'bivouac-one-file',
  enforce: 'post',
  // This must run after Vite has changed the script's imports.
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const source = together(String(contents(bundle, '.html')), {
        script: inElement(asciiScript(String(contents(bundle, '.js')))),
        style: asciiStyle(String(contents(bundle, '.css')).trim()),
      });
      for (const name of Object.keys(bundle)) delete bundle[name];
      this.emitFile({ type: 'asset', fileName, source });
    },
  },
});
