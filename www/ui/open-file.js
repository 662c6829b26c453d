// Reads a scenario, a program, a lesson or an assignment from a file.

import { html } from 'lit';
import { t } from '../i18n/index.js';
import { showNotice } from '../store/state.js';
/** @import { Commands, OpenedFile } from '../store/commands/index.js' */
/** @import { Store } from '../store/store.js' */

/** The maximum size of a file to open, in bytes. */
export const FILE_MAX = 1024 * 1024;

/**
 * Reads a file, and detects its kind from its extension and content.
 * @param {File} file
 * @returns {Promise<OpenedFile>}
 * @throws {Error} with a message for the user, if the file is too large, empty or binary
 */
export async function readFile(file) {
  if (file.size > FILE_MAX) throw new Error(t('file-too-long', { name: file.name, max: FILE_MAX }));
  const { name } = file;
  // `file.text()` already strips a byte order mark.
  const text = (await file.text().catch(() => '')).replace(/\r\n?/g, '\n');
  if (!text.trim() || text.includes('\0')) throw new Error(t('file-unreadable', { name }));
  if (/\.py$/i.test(name)) return { kind: 'python', text };
  if (/\.toml$/i.test(name)) return { kind: 'assignment', text };
  // A lesson begins with a Markdown heading (`# Title`), whereas a scenario may begin with `#v=2`.
  if (/\.md$/i.test(name) || /^\s*#\W/.test(text)) return { kind: 'lesson', text };
  return { kind: 'scenario', text: text.trim().replace(/^#/, '') };
}

/**
 * Opens a file, or shows a notice if it cannot be read.
 * @param {File} file
 * @param {Store} store
 * @param {Commands} commands
 */
export const openFile = (file, store, commands) =>
  readFile(file).then(commands.openFile, ({ message }) =>
    store.dispatch(showNotice('E_FILE', message)),
  );

/**
 * The button that opens a file.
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
    <input type="file" accept=".bivouac,.py,.md,.toml,text/plain,text/markdown"
      @change=${choose}></label>`;
}
