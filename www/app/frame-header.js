// The header of a frame with few controls: the title, and a link to the whole page. A frame that is
// too small for a run shows only these.

import { html } from 'lit';
import { linkTo } from '../store/link.js';
import * as icons from '../ui/icons.js';
import { titleOf } from '../ui/names.js';
import { defineView } from '../ui/view.js';
import { t } from '../i18n/index.js';

/** @import { State } from '../store/state.js' */
/** @import { Mount } from '../ui/view.js' */

/** The link to the whole page. @param {State} state @param {string | null} home */
export function wholePageLink(state, home) {
  const link = home && linkTo(home, state);
  if (!link) return null;
  return html`<a class="frame-open" href=${link} target="_blank" rel="noopener"
    title=${t('header-frame-open-title')}>${t('header-frame-open')}</a>`;
}

/** @type {Mount<string | null>} */
export const mount = defineView((_, home) => ({
  reads: ['preview', titleOf, 'scenario', 't'],
  render: (state) => html`<span class="frame-logo">${icons.logo}</span>
    <h1 class="frame-title"><bdi>${titleOf(state)}</bdi></h1>${wholePageLink(state, home)}`,
}));

/** @type {Mount<string | null>} */
export const mountPoster = defineView((_, home) => ({
  reads: ['preview', titleOf, 'scenario', 't'],
  render: (state) =>
    html`${icons.logo}<p class="poster-title"><bdi>${titleOf(state)}</bdi></p>${
      wholePageLink(state, home) ?? html`<p class="unseen">${t('header-frame-poster')}</p>`
    }`,
}));
