// Renders the button "Enlarge" of diagrams and charts.

import { html } from 'lit';
import { t } from '../i18n/index.js';
import { enlarge } from './icons.js';

/** @param {Event} event */
function toggleEnlarged({ currentTarget }) {
  const button = /** @type {HTMLElement} */ (currentTarget);
  button.ariaPressed = String(button.ariaPressed !== 'true');
  button.scrollIntoView({ block: 'nearest' });
}

/** Renders the button. While it is pressed, style/layout.css lays the side panel over the stage. */
export const enlargeButton = () =>
  html`<button class="enlarge" aria-pressed="false" @click=${toggleEnlarged}
    >${enlarge}${t('panel-enlarge')}</button>`;
