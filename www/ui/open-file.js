// Reads a scenario, a program, a lesson or answers from a file.

import { html } from 'lit';
import { strings } from '../i18n/strings.js';

/** @typedef {{ kind: 'scenario' | 'python' | 'lesson' | 'answers', name: string,
 *   text: string }} OpenedFile */

const words = strings.exportDialog;
/** A larger file is none of these. */
export const FILE_MAX = 1024 * 1024;

/**
 * @param {File} file
 * @returns {Promise<OpenedFile>}
 * @throws {Error} with a sentence for the reader
 */
export async function readFile(file) {
  if (file.size > FILE_MAX) throw new Error(words.fileTooLong(file.name, FILE_MAX));
  const { name } = file;
  // Decoding removes a byte order mark.
  const text = (await file.text().catch(() => '')).replace(/\r\n?/g, '\n');
  if (!text.trim() || text.includes('\0')) throw new Error(words.fileUnread(name));
  if (/\.py$/i.test(name)) return { kind: 'python', name, text };
  if (/\.json$/i.test(name)) return { kind: 'answers', name, text };
  // A lesson begins with a heading. A scenario may begin with the # of its link.
  if (/\.md$/i.test(name) || /^\s*#\W/.test(text)) return { kind: 'lesson', name, text };
  return { kind: 'scenario', name, text: text.trim().replace(/^#/, '') };
}

/**
 * @param {(file: OpenedFile) => void} opened
 * @param {(sentence: string) => void} refused
 */
export function fileChoice(opened, refused) {
  const choose = async (/** @type {Event} */ event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    const [file] = input.files ?? [];
    if (!file) return;
    await readFile(file).then(opened, (error) => refused(error.message));
    input.value = '';
  };
  return html`<label class="file-choice"><span>${words.openFile}</span>
    <input type="file" accept=".bivouac,.py,.md,.json,text/plain,text/markdown"
      @change=${choose}></label>`;
}
