// The header of a frame with few controls: the title, and a link to the whole page. A frame that is
// too small for a run shows only these.

import { html } from 'lit';
import { linkTo } from '../store/link.js';
import { titleOf } from '../ui/node-names.js';
import { renderOnChange } from '../ui/template.js';
import * as icons from '../ui/icons.js';
import { strings } from '../i18n/strings.js';

/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */

/** The link to the whole page. @param {State} state @param {string | null} home */
export function open(state, home) {
  const link = home && linkTo(home, state);
  if (!link) return null;
  return html`<a class="frame-open" href=${link} target="_blank" rel="noopener"
    title=${strings.embedFrame.openTitle}>${strings.embedFrame.open}</a>`;
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {string | null} home the whole page's address, null if the frame has no links
 * @returns {() => void} unmount
 */
export function mount(el, store, home) {
  return renderOnChange(
    el,
    store,
    (state) => html`<span class="frame-logo">${icons.logo}</span>
    <h1 class="frame-title"><bdi>${titleOf(state)}</bdi></h1>${open(state, home)}`,
    ['preview', 'scenario', 't'],
  );
}

/** @param {HTMLElement} el @param {Store} store @param {string | null} home */
export function mountPoster(el, store, home) {
  return renderOnChange(
    el,
    store,
    (state) =>
      html`${icons.logo}<p class="poster-title"><bdi>${titleOf(state)}</bdi></p>${
        open(state, home) ?? html`<p class="unseen">${strings.embedFrame.poster}</p>`
      }`,
    ['preview', 'scenario', 't'],
  );
}
