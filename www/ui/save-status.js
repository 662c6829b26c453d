// Renders the status line of the "Share" dialog, which says whether the most recent file was saved.

import { html } from 'lit';
import { t } from '../i18n/index.js';

/** @typedef {ReturnType<typeof createSaveStatus>} SaveStatus */

/**
 * Creates the status line. Its `track` method runs a save and shows the outcome, and ignores
 * further calls until that save has finished.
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
