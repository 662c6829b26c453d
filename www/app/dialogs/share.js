// The share dialog: the link to this run at this moment, as text, as a QR code and as a file. The
// link is copied when the dialog opens, if the browser allows it.

import { html } from 'lit';
import { addressOf, LINK_MAX, linkText, viewOptionsOf } from '../../store/link.js';
import { programOf } from '../../store/state.js';
import { atTick } from '../../trace/scenario.js';
import { titleOf } from '../../ui/names.js';
import { QR_MAX, qrPicture } from '../../ui/qr-code.js';
import { fileName, copyText, download } from '../../platform/browser.js';
import { shareText } from '../../store/share-link.js';
import { t } from '../../i18n/index.js';

/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */

/**
 * @typedef {object} ShareServices
 * @property {() => string} href
 */

/** Some mail and chat programs cut longer links. */
const MAIL_MAX = 2000;

/**
 * @param {Store} store
 * @param {ShareServices} services
 * @param {() => void} redraw
 */
export function shareDialog(store, services, redraw) {
  let text = '';
  let copied = false;
  let withViewOptions = false;
  let code = false;

  const link = () =>
    addressOf(services.href(), text, withViewOptions ? viewOptionsOf(store.state()) : {});

  async function copy() {
    const shown = link();
    copied = shown !== null && (await copyText(shown));
    redraw();
  }

  /** Saves the scenario as plain text. */
  function saveFile() {
    const state = store.state();
    const whole = atTick(state.scenario, state.t);
    download(
      `${fileName(titleOf(state))}.bivouac`,
      new Blob([`${whole}\n`], { type: 'text/plain' }),
    );
  }

  return {
    async open() {
      [copied, code] = [false, false];
      const state = store.state();
      text = state.lesson ? linkText(state) : shareText(state);
      await copy();
    },
    body() {
      const shown = link();
      const hasViewOptions = Object.keys(viewOptionsOf(store.state())).length > 0;
      return html`${
        shown === null
          ? html`<p>${t('share-too-long', { max: LINK_MAX })}</p>`
          : html`${linkPart(shown, copied, copy)}${unsharedEdits(store.state())}
          ${
            hasViewOptions
              ? choice(t('share-with-view'), withViewOptions, (on) => {
                  withViewOptions = on;
                  copy();
                })
              : null
          }
          ${codePart(shown, code, () => {
            code = !code;
            redraw();
          })}`
      }
        ${
          store.state().lesson
            ? null
            : html`<div class="share-line">
          <button data-action="save-file" @click=${saveFile}>
          ${t('share-file')}</button><span class="small quiet">${t('share-file-note')}</span></div>`
        }
        ${digestPart(store)}
        <p class="small quiet">${t('share-left-out')}</p>
        <button class="plain link" @click=${() =>
          store.dispatch({
            type: 'dialog',
            dialog: 'export',
          })}>${t('share-export')}</button>
        <button class="plain link" data-action="embed-from-share"
          @click=${() => store.dispatch({ type: 'dialog', dialog: 'embed' })}>
          ${t('embed-from-share')}</button>`;
    },
  };
}

/** @param {Store} store */
function digestPart(store) {
  const digest = store.run()?.report.digest;
  if (!digest) return null;
  return html`<p class="small">${t('digest-label')} <code class="share-digest">${digest}</code>
    <br><span class="quiet">${t('digest-note')}</span></p>`;
}

/** A link has the program of the run, which may not be the one in the editor.
 * @param {State} state */
function unsharedEdits(state) {
  const program = programOf(state);
  return program && !state.lesson && program !== state.program.text
    ? html`<p role="alert"><b>${t('share-unshared-edits')}</b></p>`
    : null;
}

/** @param {string} link @param {boolean} copied @param {() => void} again */
function linkPart(link, copied, again) {
  const warning = t('share-long', { count: link.length });
  const select = (/** @type {Event} */ event) =>
    /** @type {HTMLInputElement} */ (event.target).select();
  return html`<p role="status" data-share=${copied ? 'copied' : 'field'}>${
    copied ? t('share-copied') : t('share-not-copied')
  }</p>
    <div class="copy-row"><input class="field" readonly .value=${link}
      aria-label=${t('share-link')} @focus=${select}>
      <button class="primary" @click=${again}>${t('share-copy')}</button></div>
    ${link.length > MAIL_MAX ? html`<p data-share-long>${warning}</p>` : null}`;
}

/** @param {string} label @param {boolean} on @param {(on: boolean) => void} change */
function choice(label, on, change) {
  return html`<label class="share-choice"><input type="checkbox" .checked=${on}
    @change=${(/** @type {Event} */ event) =>
      change(/** @type {HTMLInputElement} */ (event.target).checked)}> ${label}</label>`;
}

/** @param {string} link @param {boolean} shown @param {() => void} toggle */
function codePart(link, shown, toggle) {
  if (link.length > QR_MAX) return html`<p class="small quiet">${t('share-no-code')}</p>`;
  return html`<div><button data-action="qr" aria-expanded=${shown} @click=${toggle}>${
    shown ? t('share-hide-code') : t('share-show-code')
  }</button></div>
    ${shown ? qrPicture(link, t('share-code')) : null}`;
}
