// The dialog that embeds this run in another page: the options, a preview, and the HTML to copy.

import { html } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { t } from '../../i18n/index.js';
import { LINK_MAX } from '../../store/link.js';
import { titleOf } from '../../ui/names.js';
import { frameAddress, snippet } from '../../ui/embed-snippet.js';
import { shareText } from '../../store/share-link.js';
import { viewsOf, viewTitle } from '../../views/index.js';
import { copyText } from '../../platform/browser.js';
import { THEMES } from '../theme.js';

/** @import { Store } from '../../store/store.js' */
/** @import { EmbedSettings } from '../../store/state.js' */

/** @typedef {{ href: () => string }} ShareServices */

/** The smallest useful size of a frame, and the largest that the preview shows. */
const SIZES = { width: [320, 1600], height: [240, 1200] };
const CONTROLS = ['full', 'basic', 'none'];
const SWITCHES = /** @type {const} */ (['moment', 'autoplay', 'narration', 'links', 'seedlock']);

/** @param {Store} store @param {Partial<EmbedSettings>} change */
const change = (store, change) => store.dispatch({ type: 'embed', change });

/** @param {Store} store @param {'width' | 'height'} key */
function size(store, key) {
  const [min, max] = SIZES[key];
  const write = (/** @type {Event} */ { target }) => {
    const field = /** @type {HTMLInputElement} */ (target);
    const requested = Number.parseInt(field.value, 10) || store.state().embed[key];
    const value = Math.min(Math.max(requested, min), max);
    field.value = String(value);
    change(store, { [key]: value });
  };
  return html`<label class="setting"><span class="setting-label">${t(`embed-option.${key}`)}
    <small>px</small></span><input class="field" type="number" min=${min} max=${max} step="10"
      data-embed-key=${key}
      .value=${String(store.state().embed[key])} @change=${write}></label>`;
}

/** @param {Store} store @param {'controls' | 'view' | 'theme' | 'form' | 'mode'} key
 * @param {string[]} values @param {(value: string) => string} [nameOf] */
function choice(store, key, values, nameOf = (value) => t(`embed-choice-${key}.${value}`)) {
  const now = store.state().embed[key];
  const write = (/** @type {Event} */ { target }) =>
    change(store, { [key]: /** @type {HTMLSelectElement} */ (target).value });
  return html`<label class="setting"><span class="setting-label">${t(`embed-option.${key}`)}</span>
    <select class="field" data-embed-key=${key} @change=${write}>${values.map(
      (value) => html`<option value=${value} .selected=${value === now}>${nameOf(value)}</option>`,
    )}</select></label>`;
}

/** @param {Store} store @param {typeof SWITCHES[number]} key */
function toggle(store, key) {
  const write = (/** @type {Event} */ { target }) =>
    change(store, { [key]: /** @type {HTMLInputElement} */ (target).checked ? 'on' : 'off' });
  return html`<label class="check"><input type="checkbox" data-embed-key=${key}
    .checked=${store.state().embed[key] === 'on'} @change=${write}>
    ${t(`embed-option.${key}`)}</label>`;
}

/** @param {Store} store */
function options(store) {
  const views = viewsOf(store.state()).map(({ name }) => name);
  return html`<div class="embed-options">
    ${size(store, 'width')}${size(store, 'height')}
    ${choice(store, 'controls', CONTROLS)}
    ${choice(store, 'view', views, viewTitle)}
    ${choice(store, 'theme', THEMES)}
    ${choice(store, 'mode', ['explore', 'present'])}
    <div class="embed-switches">${SWITCHES.map((key) => toggle(store, key))}</div></div>`;
}

/** @param {Store} store @param {string} home the page's own address */
function framed(store, home) {
  const state = store.state();
  const text = shareText({ ...state, t: state.embed.moment === 'on' ? state.t : 0 });
  const title = titleOf(state);
  return {
    title,
    address: frameAddress(state.embed, home, text),
    code: state.scenario ? snippet(state.embed, home, text, title) : null,
  };
}

/** @param {Store} store @param {string} code @param {boolean | null} copied
 * @param {() => void} copy */
function codePart(store, code, copied, copy) {
  const status = copied === null ? null : copied ? t('embed-copied') : t('embed-not-copied');
  return html`<div class="embed-code">${choice(store, 'form', ['iframe', 'element'])}
    <textarea class="field" readonly rows="5" aria-label=${t('embed-code')} .value=${code}
      data-embed-code></textarea>
    <p class="small quiet">${t('embed-note')}</p>
    <div class="embed-end"><button class="primary" data-action="copy-embed" @click=${copy}>${t(
      'share-copy',
    )}</button>
      <span role="status" class="small">${status}</span></div></div>`;
}

/** A new address gets a new frame. If a frame changes its address while it loads, it may keep the
 * old one, and each change would add an entry to the browser's history.
 * @param {EmbedSettings} embed @param {string | null} address @param {string} title */
const preview = ({ width, height }, address, title) =>
  keyed(
    address,
    html`<iframe
  data-embed-preview title=${t('embed-preview', { title })} sandbox="allow-scripts" width=${width}
  height=${height} src=${address}></iframe>`,
  );

/**
 * @param {Store} store
 * @param {ShareServices} services
 * @param {() => void} redraw
 */
export function embedDialog(store, { href }, redraw) {
  /** The last text that the reader wanted to copy.
   * @type {{ code: string, copied: boolean } | null} */
  let last = null;

  /** @param {string} code */
  async function copy(code) {
    last = { code, copied: await copyText(code) };
    redraw();
  }

  return {
    open() {
      last = null;
    },
    body() {
      const { embed, scenario } = store.state();
      const { title, address, code } = framed(store, href().split(/[?#]/, 1)[0]);
      if (code === null) {
        const reason = scenario ? t('share-too-long', { max: LINK_MAX }) : t('panel-no-run');
        return html`<p>${reason}</p>`;
      }
      const copied = last?.code === code ? last.copied : null;
      return html`<div class="embed-parts">${options(store)}
        <div class="embed-preview">${preview(embed, address, title)}</div>
        ${codePart(store, code, copied, () => copy(code))}</div>`;
    },
  };
}
