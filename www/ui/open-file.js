// Reads a scenario or a lesson from a file. It may be far longer than a link.

import { html } from 'lit';
import { strings } from '../language/strings.js';

const words = strings.exportDialog;
/** A larger file is neither a scenario nor a lesson. */
export const FILE_MAX = 1024 * 1024;

/**
 * @param {File} file
 * @returns {Promise<string>} its text, without the spaces and lines around it
 * @throws {Error} with a sentence for the reader
 */
export async function readScenario(file) {
  if (file.size > FILE_MAX) throw new Error(words.fileTooLong(file.name, FILE_MAX));
  const text = await file.text().catch(() => { throw new Error(words.fileUnread(file.name)); });
  const plain = text.trim();
  if (!plain || plain.includes('\0')) throw new Error(words.fileUnread(file.name));
  return plain.replace(/^#(?=\w)/, '');
}

/**
 * @param {(text: string) => void} opened
 * @param {(sentence: string) => void} refused
 */
export function fileChoice(opened, refused) {
  const choose = async (/** @type {Event} */ event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    const [file] = input.files ?? [];
    if (!file) return;
    await readScenario(file).then(opened, (error) => refused(error.message));
    input.value = '';
  };
  return html`<label class="file-choice"><span>${words.openFile}</span>
    <input type="file" accept=".bivouac,.md,text/plain,text/markdown" @change=${choose}></label>`;
}
