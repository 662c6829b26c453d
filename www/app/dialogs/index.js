// The dialog of the page. The state says what it shows: the gallery, the help, or another content.

import { html, nothing, render } from 'lit';
import { until } from 'lit/directives/until.js';
import { t } from '../../i18n/index.js';
import { draftsDialog } from '../../ui/drafts.js';
import * as icons from '../../ui/icons.js';
import { strings } from '../../i18n/strings.js';
import { embedDialog } from './embed.js';
import { exportDialog } from '../../ui/dialogs/export.js';
import { gallery } from './gallery.js';
import { glossary } from './glossary.js';
import { shareDialog } from './share.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { GalleryEntry } from '../../scenarios/gallery.js' */
/** @import { DraftServices } from '../../ui/drafts.js' */
/** @import { ExportServices } from '../../ui/dialogs/export.js' */
/** @import { ShareServices } from './share.js' */

/** @type {Record<string, string>} */
const TITLES = {
  gallery: t('gallery-title'),
  help: strings.helpTitle,
  share: t('share-title'),
  export: t('export-title'),
  glossary: t('glossary-title'),
  embed: t('embed-title'),
  lessons: t('lesson-title'),
  drafts: strings.drafts.title,
};

/** Parts of the state that dialogs show. If one changes, the dialog is drawn again. */
const READS = /** @type {const} */ (['embed', 'phase', 'scenario']);

/** Calls `close` when the reader leaves the dialog: by Escape, the back gesture, or a click beside
 * it. The browser sends `cancel` before it closes the dialog, and `close` some time later. By then
 * another dialog may be open, so `close` counts only if there was no `cancel`.
 * @param {HTMLDialogElement} el @param {() => boolean} isShown whether a dialog should be open
 * @param {() => void} close @returns {() => void} stop */
function onLeaving(el, isShown, close) {
  const onCancel = (/** @type {Event} */ event) => {
    if (event.target === el) close();
  };
  const onClose = () => {
    if (!el.open && isShown()) close();
  };
  const onClick = (/** @type {MouseEvent} */ event) => {
    if (event.target === el) close();
  };
  el.addEventListener('cancel', onCancel);
  el.addEventListener('close', onClose);
  el.addEventListener('click', onClick);
  return () => {
    el.removeEventListener('cancel', onCancel);
    el.removeEventListener('close', onClose);
    el.removeEventListener('click', onClick);
  };
}

/**
 * @param {HTMLDialogElement} el
 * @param {Store} store
 * @param {ShareServices & ExportServices & DraftServices & { commands: Commands,
 *   galleryEntries: GalleryEntry[], thumbnails: Record<string, string>,
 *   lessonList: () => Promise<unknown>, keyboardHelp: () => unknown }} services
 * @returns {() => void} unmount
 */
export function mount(el, store, services) {
  const { commands } = services;
  const shares = shareDialog(store, services, draw);
  const exports = exportDialog(store, services, draw);
  const embeds = embedDialog(store, services, draw);
  const drafts = draftsDialog(store, services, draw);
  let shown = false;

  function close() {
    shown = false;
    store.dispatch({ type: 'dialog', dialog: null });
  }

  function draw() {
    const { dialog } = store.state();
    if (!dialog) return;
    /** @type {Record<string, () => unknown>} */
    const bodies = {
      gallery: () => gallery(commands, services.galleryEntries, services.thumbnails),
      help: services.keyboardHelp,
      export: exports.body,
      share: shares.body,
      embed: embeds.body,
      drafts,
      glossary: () => glossary(store),
      lessons: () => until(services.lessonList(), nothing),
    };
    render(
      html`<div class="dialog-inner dialog-${dialog}"><header class="dialog-head">
      <h2 id="dialog-title">${TITLES[dialog]}</h2>
      <button class="plain icon-only" aria-label=${strings.close} @click=${close}>${icons.close}
      </button></header>${bodies[dialog]()}</div>`,
      el,
    );
  }

  function show() {
    const { dialog } = store.state();
    embeds.forget();
    if (dialog === 'share') shares.open();
    if (dialog === 'export') {
      // A picture of the report tree needs it.
      commands.loadReportTree();
      exports.open();
    }
    draw();
    shown = dialog !== null;
    if (shown && !el.open) el.showModal();
    /** @type {HTMLElement | null} */ (el.querySelector('.term-asked'))?.focus();
    if (!shown && el.open) el.close();
  }

  const forget = onLeaving(el, () => shown, close);
  const stop = store.subscribe((state, before) => {
    // If a dialog was closed and opened again within one frame, the state looks the same.
    const agrees = (state.dialog !== null) === el.open;
    if (state.dialog !== before.dialog || state.term !== before.term || !agrees) show();
    else if (state.dialog === 'share' && state.scenario !== before.scenario) shares.open();
    else if (READS.some((key) => state[key] !== before[key])) draw();
  });
  show();
  return () => {
    stop();
    forget();
  };
}
