// The page's single `<dialog>` element. `state.dialog` selects its content, such as the list of
// lessons or the help. Only the user closes the dialog; it stays open when a run finishes loading.

import { html, render } from 'lit';
import { until } from 'lit/directives/until.js';
import { t } from '../../i18n/index.js';
import { iconButton } from '../../ui/buttons.js';
import * as icons from '../../ui/icons.js';
import { shortcutHelp } from '../keyboard.js';
import { glossary } from '../../ui/glossary.js';
import { createSettingsDialog } from './settings.js';
import { createShareDialog } from './share.js';
import { scrollToPanel } from '../panel.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Commands } from '../../store/commands/index.js' */

/** @typedef {{ title: string, body: () => unknown, onOpen?: () => unknown }} Dialog */

/**
 * The keys of the state that dialogs display. The open dialog is redrawn when one of them changes.
 */
const DISPLAYED_STATE_KEYS = /** @type {const} */ (['phase', 'scenario', 'description']);

/**
 * Calls `close` when the user leaves the dialog: by Escape, the back gesture, or a click beside
 * it. The browser sends `cancel` before it closes the dialog, and `close` some time later. By then
 * another dialog may be open, so the event `close` is ignored if it follows a `cancel`.
 * @param {HTMLDialogElement} el
 * @param {() => boolean} isShown whether a dialog should be open
 * @param {() => void} close
 */
function onDismiss(el, isShown, close) {
  for (const type of ['cancel', 'click']) {
    el.addEventListener(type, (event) => {
      if (event.target === el) close();
    });
  }
  el.addEventListener('close', () => {
    if (!el.open && isShown()) close();
  });
}

/**
 * Mounts the dialog, and opens or closes it as `state.dialog` changes.
 * @param {HTMLDialogElement} el
 * @param {Store} store
 * @param {{ commands: Commands, href: () => string,
 *   lessons: import('../lessons.js').Lessons }} services
 * @returns {() => void} a function that unsubscribes from the store
 */
export function mount(el, store, services) {
  const { commands } = services;
  /** @type {Record<string, Dialog>} */
  const dialogs = {
    settings: { title: t('settings-title'), ...createSettingsDialog(store, services, draw) },
    help: { title: t('header-open.help'), body: shortcutHelp },
    share: { title: t('share-title'), ...createShareDialog(store, services, draw) },
    drafts: { title: t('drafts-title'), onOpen: loadDrafts, body: () => draftList?.() },
    glossary: { title: t('glossary-title'), body: () => glossary(store) },
    lessons: {
      title: t('lesson-title'),
      body: () => html`<div class="dialog-parts" @click=${closeAfterChoice}>
        ${until(services.lessons.list(openAssignment), html`<progress aria-label=${t('markup-loading')}></progress>`)}</div>`,
    },
  };
  let isDialogShown = false;
  /** @type {(() => unknown) | undefined} */
  let draftList;

  async function loadDrafts() {
    const programs = await commands.programs();
    draftList ??= programs.draftList(scrollToPanel, draw);
    draw();
  }

  /** @param {string} name */
  async function openAssignment(name) {
    await (await commands.programs()).openAssignment(name);
    scrollToPanel();
  }

  function close() {
    isDialogShown = false;
    store.dispatch({ type: 'dialog', dialog: null });
  }

  /** @param {Event} event */
  function closeAfterChoice({ target }) {
    if (/** @type {Element} */ (target).closest('button')) close();
  }

  const currentDialog = () => store.state().dialog?.replace(/^term-.*/, 'glossary');

  function draw() {
    const dialog = currentDialog();
    if (!dialog) return;
    const { title, body } = dialogs[dialog];
    render(
      html`<div class="dialog-parts dialog-${dialog}"><header class="dialog-head">
      <h2 id="dialog-title">${title}</h2>
      ${iconButton('close-dialog', icons.close, t('dialog-close'), close, { className: 'plain tool' })}
        </header>${body()}</div>`,
      el,
    );
  }

  function syncDialog() {
    const dialog = currentDialog();
    if (dialog) dialogs[dialog].onOpen?.();
    draw();
    isDialogShown = dialog !== undefined;
    if (isDialogShown && !el.open) el.showModal();
    /** @type {HTMLElement | null} */ (el.querySelector('.term-asked'))?.focus();
    if (!isDialogShown && el.open) el.close();
  }

  onDismiss(el, () => isDialogShown, close);
  syncDialog();
  return store.subscribe((state, before) => {
    // Also compare with the element, because the state looks unchanged if a dialog was closed and
    // reopened within one frame.
    const isInSync = (state.dialog !== null) === el.open;
    if (state.dialog !== before.dialog || !isInSync) syncDialog();
    else if (DISPLAYED_STATE_KEYS.some((key) => state[key] !== before[key])) draw();
  });
}
