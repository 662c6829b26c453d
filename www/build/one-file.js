// Defines the Vite plugin that packs the built page into one HTML file. The file contains the style
// sheet, the script, the fonts and the compiled core, so it loads nothing else.

import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { embedPolicy, withPolicy } from './policy.js';

/** @import { Plugin, Rolldown } from 'vite' */

const www = new URL('../', import.meta.url);
const ICON = readFileSync(new URL('icon.svg', www), 'base64');
const CORE = new URL('pkg/bivouac_wasm_bg.wasm', www);

/**
 * Matches the elements to remove from index.html: those that load other files, and metadata for
 * search engines.
 */
const EXTERNAL_ELEMENTS = [
  /^\s*<meta (?:property="og:|name="twitter:|name="description")[^>]*>\n/gm,
  /^\s*<link [^>]*>\n/gm,
  /^\s*<script [^>]*><\/script>\n/gm,
  /^\s*<img [^>]*>\n/gm,
  /^\s*<p id="not-started".*\n/gm,
];

/**
 * The message for when the script does not run. It comes after the script, so that a slow download
 * does not show it.
 */
const NOT_STARTED =
  '<p id="not-started" class="not-started">Bivouac has not started. Its host forbids scripts ' +
  'inside a page, or has changed this file. Save the file and open it from your disk, or ' +
  'publish the site in many files.</p>';

/** The core is split into this many script elements, so that a progress bar can follow each. */
const CORE_PARTS = 20;
/**
 * The core's fraction of the file's size, for the progress bar. The script makes up most of the
 * rest.
 */
const CORE_SHARE = 0.6;

/**
 * Embeds the core with progress bars. No script can run before the file has arrived, so each part
 * of the core is followed by a `<progress>` element, and the style sheet shows the last one so far.
 */
function coreWithProgress() {
  const core = gzipSync(readFileSync(CORE), { level: 9 }).toString('base64');
  const length = Math.ceil(core.length / CORE_PARTS);
  const parts = Array.from({ length: CORE_PARTS }, (_, i) => {
    const text = core.slice(i * length, (i + 1) * length);
    const progress = (CORE_SHARE * (i + 1)) / CORE_PARTS;
    return `<script type="text/plain" class="core">${text}</script>
      <progress value="${progress}" aria-hidden="true"></progress>`;
  });
  return parts.join('');
}

/**
 * Replaces every non-ASCII character with an escape sequence.
 * @param {string} text
 * @param {(hex: string) => string} escape builds the escape from the hexadecimal code point
 */
const escapeNonAscii = (text, escape) =>
  text.replace(/\P{ASCII}/gu, (character) => escape(Number(character.codePointAt(0)).toString(16)));

// Escapes the script to pure ASCII, as `asciiStyle` does for the style sheet. If a server declared
// an encoding other than UTF-8, other characters would change the hashes that the content security
// policy allows.
const asciiScript = (/** @type {string} */ code) =>
  escapeNonAscii(code, (hex) => (hex.length > 4 ? `\\u{${hex}}` : `\\u${hex.padStart(4, '0')}`));
const asciiStyle = (/** @type {string} */ code) => escapeNonAscii(code, (hex) => `\\${hex} `);

/**
 * Makes code safe inside a `<script>` element, by escaping `</script` and `<!--`. The result is one
 * line, because a host that strips indentation would change its hash. That is safe, since minified
 * code has line breaks only in template literals.
 * @param {string} code
 * @returns {string}
 */
const escapeForScriptElement = (code) =>
  code
    .trim()
    .replace(/<(?=\/script|!--)/gi, '\\x3C')
    .replaceAll('\n', '\\n');

/**
 * @param {string} page the built HTML
 * @param {{ script: string, style: string }} parts
 * @returns {string}
 */
function inlineAssets(page, { script, style }) {
  const strippedPage = EXTERNAL_ELEMENTS.reduce((text, pattern) => text.replace(pattern, ''), page);
  // Embed the icon, because a browser that finds none would request one from the server.
  const head =
    `  <link rel="icon" href="data:image/svg+xml;base64,${ICON}">\n` +
    `<style>${style}</style>\n</head>`;
  const body = `<script type="module">${script}</script>\n${NOT_STARTED}\n</body>`;
  // The replacements are functions, because in a string a dollar sign has a special meaning.
  return withPolicy(strippedPage, embedPolicy(script, style))
    .replace(/(?<=<\/progress>)/, coreWithProgress)
    .replace('</head>', () => head)
    .replace('</body>', () => body);
}

/**
 * @param {Rolldown.OutputBundle} bundle
 * @param {string} extension
 * @returns {string | Uint8Array} the content of the bundle's only file with this extension
 */
function onlyFileContent(bundle, extension) {
  const [file, ...otherFiles] = Object.values(bundle).filter(({ fileName }) =>
    fileName.endsWith(extension),
  );
  if (!file || otherFiles.length > 0) {
    throw new Error(`not one ${extension} in ${Object.keys(bundle).join(', ')}`);
  }
  return file.type === 'chunk' ? file.code : file.source;
}

/**
 * Creates the Vite plugin that packs the built page into one HTML file.
 * @param {string} fileName the name of the resulting HTML file
 * @returns {Plugin}
 */
export const oneFile = (fileName) => ({
  name: 'bivouac-one-file',
  enforce: 'post',
  // This must run after Vite has changed the script's imports.
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const source = inlineAssets(String(onlyFileContent(bundle, '.html')), {
        script: escapeForScriptElement(asciiScript(String(onlyFileContent(bundle, '.js')))),
        style: asciiStyle(String(onlyFileContent(bundle, '.css')).trim()),
      });
      for (const name of Object.keys(bundle)) delete bundle[name];
      this.emitFile({ type: 'asset', fileName, source });
    },
  },
});
