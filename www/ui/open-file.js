// Reads a scenario, a program, a lesson, an assignment or an edge list from a file.

import { html } from 'lit';
import { t } from '../i18n/index.js';
import { noticeAction } from '../store/state.js';
/** @import { Commands, OpenedFile } from '../store/commands/index.js' */
/** @import { Store } from '../store/store.js' */

/** The maximum size of a file to open, in bytes. */
export const FILE_BYTES_MAX = 1024 * 1024;
/** An edge list may be larger. */
const EDGE_LIST_BYTES_MAX = 10_000_000;

/** @type {Record<string, string>} The encoding for a byte order mark, unless it is UTF-8. */
const ENCODINGS = { '255,254': 'utf-16le', '254,255': 'utf-16be' };

/** A link to Bivouac, unless it is in a comment of an edge list. */
const LINK = /^(?![#%] ).*([#&](v=\d&|lesson(-text)?=|assignment=)|[?&]s=v%3D)/im;

/**
 * @param {string} name
 * @param {string} text
 * @returns {OpenedFile['kind']}
 */
function detectKind(name, text) {
  if (/\.py$/i.test(name)) return 'python';
  if (/\.toml$/i.test(name)) return 'assignment';
  if (/\.(csv|tsv)$/i.test(name)) return 'edges';
  // A heading (`# Title`) looks like a comment of an edge list, but only a lesson has directives.
  if (/\.md$/i.test(name) || /^:{2,}run\b/m.test(text)) return 'lesson';
  if (/^\[\[case\]\]/m.test(text)) return 'assignment';
  if (/^(def \w+\(|# bivouac:)/m.test(text)) return 'python';
  // The labels of an edge list may be addresses such as `watch?v=1`, but they name no algorithm.
  const isScenario = /^(\S*[#&;=])?(alg=|v=\d+&(amp;)?z=)|^#?v=\d/.test(text);
  const isOtherLink = LINK.test(text) && !/\s/.test(text);
  return /\.bivouac$/i.test(name) || isScenario || isOtherLink ? 'scenario' : 'edges';
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, and removes that mark.
 * @param {Uint8Array} bytes
 * @param {TextDecoderOptions} [options]
 */
const decode = (bytes, options) =>
  new TextDecoder(ENCODINGS[bytes.slice(0, 2).join()], options).decode(bytes);

/**
 * Moves the `# bivouac:` line of a program above the other comments that it begins with, so that
 * the line takes effect and all code keeps its line numbers. The CLI does the same with a file.
 * @param {string} program
 */
export function withSettingsLineFirst(program) {
  const lines = program.split('\n');
  const at = lines.findIndex((line) => /^\s*(#[ \t]*bivouac:|[^#\s])/.test(line));
  if (!lines[at]?.trimStart().startsWith('#')) return program;
  const first = lines.findIndex((line) => line.trim());
  lines.splice(first, 0, ...lines.splice(at, 1));
  return lines.join('\n');
}

/**
 * Reads a file, and detects its kind from its extension and content.
 * @param {File} file
 * @returns {Promise<OpenedFile>}
 * @throws {Error} with a message for the user, if the file is too large, empty, not plain text, in
 *   another encoding, a picture, or prose with a link
 */
export async function readFile(file) {
  const { name } = file;
  const start = file.slice(0, EDGE_LIST_BYTES_MAX);
  const bytes = await start.arrayBuffer().then(
    (buffer) => new Uint8Array(buffer),
    () => null,
  );
  if (!bytes) throw new Error(t('file-unreadable', { name }));
  const text = decode(bytes).replace(/\r\n?/g, '\n');
  // Notepad saves `a.py` as `a.py.txt`.
  const kind = detectKind(name.replace(/\.txt$/i, ''), text.trim());
  const max = kind === 'edges' ? EDGE_LIST_BYTES_MAX : FILE_BYTES_MAX;
  if (file.size > max) throw new Error(t('file-too-long', { name, max }));
  if (!text.trim()) throw new Error(`${name}: ${t('core-file.empty')}`);
  if (text.includes('\0') || text.startsWith('{\\rtf'))
    throw new Error(`${name}: ${t('core-file.not_text')}`);
  if (kind === 'edges') {
    if (text.includes('</svg>')) throw new Error(t('file-picture', { name }));
    if (LINK.test(text)) throw new Error(t('file-has-link', { name }));
    // The comments of an edge list may have any encoding, so its parser looks for invalid bytes.
    return { kind, text };
  }
  try {
    decode(bytes, { fatal: true });
  } catch {
    const line = String(text.split('\uFFFD')[0].split('\n').length);
    throw new Error(`${name}: ${t('core-file.encoding', { line })}`);
  }
  if (kind === 'python') return { kind, text: withSettingsLineFirst(text) };
  return { kind, text: kind === 'scenario' ? text.trim() : text };
}

/**
 * Opens a file, or shows a notice if it cannot be read.
 * @param {File} file
 * @param {Store} store
 * @param {Commands} commands
 */
export const openFile = (file, store, commands) =>
  readFile(file)
    .then(commands.openFile)
    .catch(({ message }) => store.dispatch(noticeAction('E_FILE', message)));

/**
 * Renders the button with which the user chooses a file to open.
 * @param {Store} store
 * @param {Commands} commands
 */
export function fileInput(store, commands) {
  const choose = (/** @type {Event} */ event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    const [file] = input.files ?? [];
    if (!file) return;
    openFile(file, store, commands);
    input.value = '';
    /** @type {HTMLElement | null} */ (input.closest('[popover]'))?.hidePopover();
  };
  return html`<label class="file-choice"><span>${t('file-open')}</span>
    <input type="file" @change=${choose}></label>`;
}
