// The gallery dialog: a card for each scenario, with a picture and what to look for.

import { html } from 'lit';
import { GALLERY } from '../../scenarios/gallery.js';
import { THUMBNAILS } from '../../scenarios/thumbnails.js';
import { t } from '../../i18n/index.js';
import { paramsOf } from '../../trace/scenario.js';
import { peersPicture, generalsPicture } from '../../ui/participants.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { GalleryEntry } from '../../scenarios/gallery.js' */

/** The number of nodes, and the ids of the faulty ones, for the small picture. @param {string} text
 * */
function participantsOf(text) {
  const n = Number(paramsOf(text).n ?? 4);
  const count = Number(paramsOf(text).t ?? 0);
  const named = paramsOf(text).faulty?.split(',').map(Number);
  return { n, faulty: named ?? Array.from({ length: count }, (_, index) => n - 1 - index) };
}

/** @param {GalleryEntry} galleryEntry */
function thumbnail({ file, text, group }) {
  const address = THUMBNAILS[file];
  if (address) {
    return html`<img src=${address} width="432" height="270" alt="" loading="lazy"
      decoding="async">`;
  }
  const { n, faulty } = participantsOf(text);
  return html`<span class="gallery-ring">${
    group === 'generals' ? generalsPicture(n, faulty) : peersPicture(n, faulty)
  }</span>`;
}

/** @param {Commands} commands @param {GalleryEntry} galleryEntry */
function card({ openRun }, galleryEntry) {
  const { file, title, sentence, text } = galleryEntry;
  return html`<li><button class="gallery-card" data-scenario=${file}
    @click=${() => openRun(text)}>
    ${thumbnail(galleryEntry)}
    <span class="gallery-text"><span class="gallery-title">${title}</span>
    <span class="gallery-sentence">${sentence}</span></span></button></li>`;
}

/** @param {Commands} commands */
export function gallery(commands) {
  const groups = new Set(GALLERY.map(({ group }) => group));
  return html`<p class="dialog-intro">${t('gallery-intro')}</p>
    ${Array.from(
      groups,
      (group) => html`
      <h3 class="gallery-heading">${t(`gallery-group.${group}`)}</h3>
      <ul class="gallery-cards">${GALLERY.filter((one) => one.group === group).map((one) =>
        card(commands, one),
      )}</ul>`,
    )}`;
}
