// The sentences about links, files and errors in German.

import { number } from './format.js';

export const shareDialog = {
  done: 'Der Link ist kopiert. Er öffnet diesen Lauf zu diesem Zeitpunkt.',
  lieForms: 'Kopiere diesen Link. Er öffnet diesen Lauf zu diesem Zeitpunkt.',
  link: 'Link',
  copy: 'Kopieren',
  /** @param {number} count */
  long: (count) =>
    `Dieser Link hat ${number(count)} Zeichen. Manche Mail- und Chatprogramme ` +
    'schneiden solche Links ab.',
  code: 'Der Link als QR-Code',
  noCode: 'Dieser Link ist zu lang für einen QR-Code. Verwende den Link oder die Datei.',
  hideCode: 'QR-Code verbergen',
  showCode: 'QR-Code zeigen',
  file: 'Als Datei speichern',
  fileNote: 'Eine Datei wird nie abgeschnitten. Ziehe sie auf die Seite, um sie zu öffnen.',
  left:
    'Der Link enthält nicht, was du ausgewählt hast, den Zoom, das Tempo und die Ergebnisse ' +
    'vieler Läufe.',
  withView: 'Mit diesen Ansichten öffnen',
  /** @param {number} max */
  tooLong: (max) =>
    `Dieser Lauf ist zu lang für einen Link von ${number(max)} Zeichen. Speichere ` +
    'ihn als Datei. Ziehe die Datei auf die Seite, um sie wieder zu öffnen.',
  aside: 'Du hast ein Szenario geändert, aber nicht gestartet. Die Seite hat es behalten.',
  bringBack: 'Wieder öffnen',
  quiet: 'Die Simulation hat seit 5 Sekunden nicht geantwortet.',
  keepWaiting: 'Weiter warten',
  report: 'Fehlerbericht',
  copyReport: 'Bericht kopieren',
  reportCopied: 'Der Bericht ist kopiert.',
  /** @param {number} more */
  moreNotices: (more) => `${number(more)} weitere`,
  usedInstead: (/** @type {string} */ value) => `Die Seite verwendet ${value}.`,
  leftOut: 'Die Seite ignoriert es.',
};
