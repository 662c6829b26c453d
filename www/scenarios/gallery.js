// The gallery: small scenarios in groups, each of which shows one idea. Their texts are files
// beside this one, which the golden tests run, too. gallery.ftl says what to look for. The
// algorithms of the library bring their own cards.

import { t } from '../i18n/index.js';
import { CARDS } from '../store/library.js';

/**
 * @typedef {object} GalleryEntry
 * @property {string} file the scenario's file, without its ending
 * @property {string} title
 * @property {string} sentence what to look for
 * @property {string} text the scenario
 * @property {'generals' | 'votes' | 'random' | 'program' | 'network' | 'lottery'} group
 */

/** @type {Record<string, string>} */
const TEXTS = import.meta.glob('./*.bivouac', { query: '?raw', import: 'default', eager: true });

/** The files of each group, in order. @type {[GalleryEntry['group'], string][]} */
const GROUPS = [
  [
    'generals',
    'seven-two four-one three-one forged-order split-commander three-m ' +
      'three-m-plus-one notebook-4-2 notebook-9-3 seven-five fifteen-ten',
  ],
  ['votes', 'majority-same majority-equivocate neighbours-cell neighbours-sync'],
  ['random', 'benor-cell benor-b'],
  ['program', ['own-program', ...CARDS.map(({ name }) => name)].join(' ')],
  ['network', 'crash-gossip push-waves two-places partition tampering-relays'],
  ['lottery', 'blockchain lottery-forks slots double-spend'],
];

/** @param {GalleryEntry['group']} group @param {string} file @returns {GalleryEntry[]} */
function galleryEntry(group, file) {
  const text =
    TEXTS[`./${file}.bivouac`]?.trim() ?? CARDS.find(({ name }) => name === file)?.scenario;
  const sentence = t(`card-${file}.text`);
  return text ? [{ file, title: t(`card-${file}`), sentence, text, group }] : [];
}

/** @type {GalleryEntry[]} */
export const GALLERY = GROUPS.flatMap(([group, files]) =>
  files.split(' ').flatMap((file) => galleryEntry(group, file)),
);
