// Loads the page's web fonts. The system fonts in style/tokens.css are used while the web fonts
// load, and for any characters that the web fonts lack.

import inter from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2';
import serifItalic from '@fontsource-variable/source-serif-4/files/source-serif-4-latin-wght-italic.woff2';
import serif from '@fontsource-variable/source-serif-4/files/source-serif-4-latin-wght-normal.woff2';
import { sleep } from '../platform/browser.js';

const FONT_FACES = [
  { family: 'Inter', style: 'normal', url: inter },
  { family: 'Source Serif 4', style: 'normal', url: serif },
  { family: 'Source Serif 4', style: 'italic', url: serifItalic },
];

/**
 * Loads all fonts, then sets `data-fonts` on the root element to switch to them in one step. As
 * with a theme change, this redraws the views and discards their cached bitmaps.
 */
export async function loadFonts() {
  const loading = FONT_FACES.map(async ({ family, style, url }) =>
    new FontFace(family, `url("${url}")`, { style, weight: '200 900' }).load(),
  );
  for (const result of await Promise.allSettled(loading)) {
    if (result.status === 'fulfilled') document.fonts.add(result.value);
  }
  // Other fonts break lines differently. If that moved a pressed button, its click would be lost.
  while (document.querySelector(':active')) await sleep(100);
  document.documentElement.dataset.fonts = '';
}
