// Shows the list of the user's saved programs (drafts), and a warning if the browser failed to
// store any of them. Both let the user download a program as a file.

import { html, nothing, render } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { toFileName, download, isFramed } from '../../platform/browser.js';
import { language, t } from '../../i18n/index.js';
import { programBody } from '../first-line.js';
import { parseParams } from '../../scenario/text.js';
import { button } from '../../ui/buttons.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Documents } from '../../platform/documents.js' */
/** @import { Drafts, SavedDraft as Draft } from './storage.js' */

/**
 * @typedef {{ documents: Documents, drafts: Drafts }} DraftServices
 */

const TITLE_LENGTH_MAX = 80;

/**
 * Returns the title of a saved program: the title of its assignment, or else its first line after
 * the `# bivouac:` line, which is usually a comment.
 * @param {Draft} draft
 */
function draftTitle({ text, base }) {
  const { assignment, title } = parseParams(base);
  const line = /[^#\s].*/.exec(programBody(text))?.[0];
  return ((assignment && title) || line || t('drafts-untitled')).slice(0, TITLE_LENGTH_MAX);
}

/** @param {Draft} draft */
const editTimeOf = ({ time, editTime }) => editTime ?? time;

/** @param {Draft} draft */
const savedTimeText = (draft) =>
  new Date(editTimeOf(draft)).toLocaleString(language, {
    dateStyle: 'medium',
    timeStyle: 'medium',
  });

/** @param {Draft} draft */
const draftFileName = (draft) => `${toFileName(draftTitle(draft))}.py`;

/** @param {Draft} draft */
const saveFile = (draft) => download(draftFileName(draft), new Blob([draft.text]));

/**
 * Creates the dialog that lists the user's saved programs, with buttons to open, download and
 * delete them.
 * @param {Store} store
 * @param {DraftServices} services
 * @param {(draft: Draft | null) => void} openDraft null starts a new program
 * @param {() => void} redraw
 * @returns {() => unknown} a function that renders the body of the dialog
 */
export function draftList(store, { documents, drafts }, openDraft, redraw) {
  /**
   * The deleted drafts, most recent first, for Undo.
   * @type {Draft[]}
   */
  const removedDrafts = [];
  /** @param {Draft} draft */
  function remove(draft) {
    removedDrafts.unshift(draft);
    documents.remove('python', draft.id);
    document.getElementById('undo-delete')?.focus();
  }
  function undo() {
    const draft = /** @type {Draft} */ (removedDrafts.shift());
    documents.write('python', draft.id, draft);
  }
  /** @param {Draft | null} draft */
  function open(draft) {
    store.dispatch({ type: 'dialog', dialog: null });
    openDraft(draft);
  }
  /** @param {Draft} draft */
  function row(draft) {
    const title = draftTitle(draft);
    const label = html`<b>${title}</b><span class="quiet small">${savedTimeText(draft)},
      ${t('drafts-lines', { count: draft.text.trim().split('\n').length })}
      ${draft.isFromLink ? t('drafts-from-link') : nothing}</span>`;
    /** @type {(action: string, text: string, use: (draft: Draft) => void) => unknown} */
    const tool = (action, text, use) =>
      html`<button class="ghost" data-action=${action} aria-label="${text}: ${title}"
        @click=${() => use(draft)}>${text}</button>`;
    return html`<li class="buttons">${button('open-draft', label, () => open(draft), 'draft-open')}
      ${tool('save-draft', t('drafts-save-file'), saveFile)}
      ${tool('delete-draft', t('drafts-remove'), remove)}</li>`;
  }

  documents.subscribe(() => {
    if (store.state().dialog === 'drafts') redraw();
  });
  return () => {
    const all = drafts.all().sort((one, other) => editTimeOf(other) - editTimeOf(one));
    // Key the rows by id, so that a focused button cannot end up acting on another draft.
    const rows = repeat(all, ({ id }) => id, row);
    return html`<p class="quiet">${t('drafts-intro')}</p>
      ${all.length > 0 ? html`<ul class="draft-list">${rows}</ul>` : html`<p>${t('drafts-none')}</p>`}
      <p>${button('new-draft', t('drafts-new'), () => open(null))}</p>
      <p role="status">${
        removedDrafts.length === 0
          ? nothing
          : html`${t('drafts-removed', { title: draftTitle(removedDrafts[0]) })}
        <button class="plain link" id="undo-delete" @click=${undo}>${t('drafts-undo')}</button>`
      }</p>`;
  };
}

/**
 * If the browser refuses to store the user's programs, shows a warning and offers them for
 * download. Until they are downloaded, the user must confirm before leaving the page.
 * @param {HTMLElement} el
 * @param {DraftServices} services
 */
export function mountUnsavedWarning(el, { documents, drafts }) {
  /** @type {Draft[]} */
  let unsavedDrafts = [];
  const downloadedTexts = new Set();
  /** @param {Draft} draft */
  const saveButton = (draft) =>
    button('save-unsaved', draftFileName(draft), () => {
      saveFile(draft);
      downloadedTexts.add(draft.text);
    });

  documents.subscribe(() => {
    unsavedDrafts = drafts.unsaved();
    render(
      unsavedDrafts.length === 0
        ? nothing
        : html`<p class="notice">
      <span role="alert">${t('drafts-unsaved')}</span>${unsavedDrafts.map(saveButton)}</p>`,
      el,
    );
  });
  // An iframe must not stop the user from leaving the page around it.
  if (isFramed()) return;
  window.addEventListener('beforeunload', (event) => {
    if (unsavedDrafts.some(({ text }) => !downloadedTexts.has(text))) event.preventDefault();
  });
}
