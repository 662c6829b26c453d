// The line of the dialog "Share" that reports on the file that the user has saved last.

import { html } from 'lit';
import { t } from '../i18n/index.js';

/** @typedef {ReturnType<typeof createSaveStatus>} SaveStatus */

/**
 * Creates the status line, which lets only one file be saved at a time.
 * @param {() => void} redraw
 */
export function createSaveStatus(redraw) {
  let message = '';
  let isSaving = false;
  return {
    /** @param {() => Promise<string>} save saves a file, and returns the message to show */
    async track(save) {
      if (isSaving) return;
      isSaving = true;
      redraw();
      message = await save().catch(() => t('export-failed'));
      isSaving = false;
      redraw();
    },
    /** Removes the message, which may be about another run or lesson by now. */
    clear() {
      message = '';
    },
    render: () =>
      html`<p role="status" class="small export-said">${isSaving ? t('export-writing') : message}</p>`,
  };
}
