// The part of Share that writes the HTML for a frame with this run or lesson.

import { html } from 'lit';
import { escapeXml } from '../../draw/svg.js';
import { t } from '../../i18n/index.js';
import { addressOf } from '../../store/link.js';
import { options } from '../../ui/fields.js';
import { titleOf } from '../../ui/names.js';
import { inputValue } from '../../ui/view.js';
import { viewTitle } from '../../views/index.js';
import { FRAME_CHOICES } from '../frame.js';

/** @import { Store } from '../../store/store.js' */

const SANDBOX = 'allow-scripts allow-popups allow-downloads';

/** @param {string} key */
const defaultOf = (key) => FRAME_CHOICES[key][0];

/**
 * @param {string} address
 * @param {string} title
 */
const iframeOf = (address, title) => `<iframe src="${escapeXml(address)}"
  title="${escapeXml(title)}" width="720" height="480" loading="lazy"
  sandbox="${SANDBOX}" allow="fullscreen; clipboard-write" style="max-width: 100%"></iframe>`;

/**
 * @param {Store} store
 * @param {() => void} redraw
 * @param {(text: string, label: string, id: string) => unknown} copyField shows a text to copy
 * @returns {(home: string, text: string) => unknown} gets the page's address and the fragment
 */
export function embedPart(store, redraw, copyField) {
  /** @type {Record<string, string>} */
  const chosen = { controls: 'basic' };

  /** @param {string} key */
  function choice(key, nameOf = (/** @type {string} */ one) => t(`embed-${key}.${one}`)) {
    const choose = (/** @type {Event} */ event) => {
      chosen[key] = inputValue(event);
      redraw();
    };
    return html`<label class="control"><span>${t(`embed-${key}`)}</span>
      <select class="field" data-embed-key=${key} @change=${choose}
        >${options(FRAME_CHOICES[key], chosen[key] ?? defaultOf(key), nameOf)}</select></label>`;
  }

  return (home, text) => {
    const state = store.state();
    const changed = Object.entries(chosen).filter(([key, value]) => value !== defaultOf(key));
    const address = addressOf(new URL('embed.html', home).href, text, Object.fromEntries(changed));
    return html`<div class="control-row">${choice('controls')}
        ${choice('view', (name) => viewTitle(state, name))}${choice('autoplay')}</div>
      ${copyField(iframeOf(address ?? '', titleOf(state)), t('embed-code'), 'embed-code')}
      <p class="small"><a href=${address} target="_blank" rel="noopener">${t('embed-preview')}</a> ·
        <a href="./docs/embedding.html" target="_blank" rel="noopener">${t('embed-guide')}</a></p>`;
  };
}
