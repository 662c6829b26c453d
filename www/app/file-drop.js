// Lets the user open a file by dropping it anywhere on the page. While a file is dragged over the
// page, an overlay is shown and announced to screen readers.

import { t } from '../i18n/index.js';
import { noticeAction } from '../store/state.js';
import { openFile } from '../ui/open-file.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */

/** @param {DragEvent} event */
const carriesFiles = ({ dataTransfer }) => dataTransfer?.types.includes('Files');

/**
 * Installs the drag-and-drop handlers on the document.
 * @param {HTMLElement} el the overlay
 * @param {Store} store
 * @param {{ commands: Commands, announce: (text: string) => void }} services
 */
export function mount(el, store, { commands, announce }) {
  /** @param {DragEvent} event */
  function onDragOver(event) {
    if (!carriesFiles(event)) return;
    event.preventDefault();
    if (el.textContent) return;
    el.textContent = t('file-drop');
    announce(t('file-drop'));
  }
  /** @param {DragEvent} event */
  function onDrop(event) {
    if (!carriesFiles(event)) return;
    event.preventDefault();
    el.textContent = '';
    store.dispatch({ type: 'dialog', dialog: null });
    const [file, ...others] = event.dataTransfer?.files ?? [];
    if (file && others.length === 0) openFile(file, store, commands);
    else store.dispatch(noticeAction('E_FILE', t('file-only-one')));
  }
  /**
   * Hides the overlay when the drag leaves the window. `dragleave` also fires between elements of
   * the page, but then has a `relatedTarget`.
   * @param {DragEvent} event
   */
  const onDragLeave = ({ relatedTarget }) => {
    if (relatedTarget === null) el.textContent = '';
  };

  document.addEventListener('dragover', onDragOver);
  document.addEventListener('dragleave', onDragLeave);
  document.addEventListener('drop', onDrop);
}
