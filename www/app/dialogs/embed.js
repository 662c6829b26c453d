// The dialog that embeds this run or lesson in another page: the options, and the HTML to copy.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { escapeXml } from '../../draw/svg.js';
import { addressOf, LINK_MAX, linkText } from '../../store/link.js';
import { titleOf } from '../../ui/names.js';
import { shareText } from '../../store/share-link.js';
import { viewsOf, viewTitle } from '../../views/index.js';
import { copyText } from '../../platform/browser.js';
import { FRAME_PARAMETERS } from '../frame.js';
import { THEMES } from '../theme.js';

/** @import { Store } from '../../store/store.js' */
/** @import { EmbedSettings } from '../../store/state.js' */

/** @typedef {{ href: () => string }} ShareServices */

/** The smallest and the largest useful size of a frame, in px. */
const SIZES = { width: [320, 1600], height: [240, 1200] };
/** The parameters that the dialog sets, with their defaults, which the HTML leaves out. */
const DEFAULTS = { controls: 'full', view: 'stage', theme: 'auto', autoplay: 'off', slide: 'play' };
const SANDBOX = 'allow-scripts allow-popups allow-downloads';

/** @param {EmbedSettings} settings @param {string} home the page's own address
 * @param {string} text the fragment @returns {string | null} null if no link can hold it */
function frameAddress(settings, home, text) {
  const chosen = Object.keys(DEFAULTS)
    .map((key) => [key, Reflect.get(settings, key)])
    .filter(([key, value]) => value !== Reflect.get(DEFAULTS, key));
  return addressOf(new URL('embed.html', home).href, text, Object.fromEntries(chosen));
}

/** @param {EmbedSettings} settings @param {string} address @param {string} title */
const iframeOf = ({ width, height }, address, title) => `<iframe src="${escapeXml(address)}"
  title="${escapeXml(title)}" width="${width}" height="${height}" loading="lazy"
  sandbox="${SANDBOX}" allow="fullscreen; clipboard-write" style="max-width: 100%"></iframe>`;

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

/** @param {Store} store @param {'controls' | 'view' | 'theme'} key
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

/** @param {Store} store @param {'moment' | 'autoplay' | 'slide'} key
 * @param {string[]} values without and with the check mark */
function toggle(store, key, [off, on] = ['off', 'on']) {
  const write = (/** @type {Event} */ { target }) =>
    change(store, { [key]: /** @type {HTMLInputElement} */ (target).checked ? on : off });
  return html`<label class="check"><input type="checkbox" data-embed-key=${key}
    .checked=${store.state().embed[key] === on} @change=${write}>
    ${t(`embed-option.${key}`)}</label>`;
}

/** @param {Store} store */
function options(store) {
  const views = viewsOf(store.state()).map(({ name }) => name);
  return html`<div class="embed-options">
    ${size(store, 'width')}${size(store, 'height')}
    ${choice(store, 'controls', FRAME_PARAMETERS.controls)}
    ${choice(store, 'view', views, viewTitle)}
    ${choice(store, 'theme', THEMES)}
    <div class="embed-switches">${store.state().lesson ? null : toggle(store, 'moment')}
      ${toggle(store, 'autoplay')}${toggle(store, 'slide', FRAME_PARAMETERS.slide)}</div></div>`;
}

/** @param {string} address @param {string} code @param {boolean | null} copied
 * @param {() => void} copy */
function codePart(address, code, copied, copy) {
  const status = copied === null ? null : copied ? t('embed-copied') : t('embed-not-copied');
  return html`<div class="embed-code">
    <textarea class="field" readonly rows="5" aria-label=${t('embed-code')} .value=${code}
      data-embed-code></textarea>
    <p class="small quiet">${t('embed-note')}</p>
    <div class="embed-end"><button class="primary" data-action="copy-embed" @click=${copy}>${t(
      'share-copy',
    )}</button>
      <a href=${address} target="_blank" rel="noopener">${t('embed-preview')}</a>
      <span role="status" class="small">${status}</span></div></div>`;
}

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
      const state = store.state();
      const { embed, scenario, lesson } = state;
      if (!scenario) return html`<p>${t('panel-no-run')}</p>`;
      const moment = embed.moment === 'on' ? state.t : 0;
      const text = lesson ? linkText(state) : shareText({ ...state, t: moment });
      const address = frameAddress(embed, href(), text);
      if (address === null) return html`<p>${t('share-too-long', { max: LINK_MAX })}</p>`;
      const code = iframeOf(embed, address, titleOf(state));
      const copied = last?.code === code ? last.copied : null;
      return [options(store), codePart(address, code, copied, () => copy(code))];
    },
  };
}
