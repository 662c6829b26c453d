// The sentences of the export dialog in German.

import { number } from './format.js';

export const exportDialog = {
  button: 'Export',
  title: 'Export',
  pictures: 'Bilder',
  picturesNote: 'Die Bilder zeigen diesen Zeitpunkt.',
  /** Why there is no picture, where that is not a failure. @type {Record<string, string>} */
  nothing: {
    tree: 'Es gibt keinen General, der eine Nachricht bekommen könnte.',
    table: 'In diesem Lauf gibt es keine Zahlungen.',
    chain: 'In diesem Lauf werden keine Blöcke geschürft.',
    compare: 'Es gibt keinen anderen Lauf.',
  },
  /** @param {string} form @param {string} what */
  take: (form, what) => `${form}: ${what}`,
  data: 'Daten',
  dataNote:
    'Tabellen zeigen diesen Zeitpunkt. Listen von Ereignissen und Nachrichten enthalten ' +
    'den ganzen Lauf.',
  hidden:
    'Es ist verborgen, wer lügt, also kann man nur Bilder speichern. Die Daten zeigen, ' +
    'wer lügt.',
  /** @type {Record<string, string>} */
  table: {
    nodes: 'Teilnehmer',
    rounds: 'Der Wert jedes Peers in jeder Runde',
    table: 'Die gezeigte Tabelle',
    stores: 'Die Zahlungen zweier Peers',
    items: 'Alle Zahlungen',
    settled: 'Die Entscheidung über jede Zahlung',
    blocks: 'Alle Blöcke',
    book: 'Die Zahlungen des Händlers',
    map: 'Die Karte',
    sweep: 'Die Ergebnisse vieler Läufe',
    methods: 'Der Vergleich von Wegen zu einer Entscheidung',
    states: 'Alle Änderungen von Zuständen und Timern',
    rows: 'Alle Ereignisse',
    messages: 'Alle Nachrichten',
    log: 'Das Protokoll',
    trace: 'Der aufgezeichnete Lauf (binär)',
    scenario: 'Das Szenario',
    python: 'Das Programm im Editor (.py)',
  },
  csv: 'CSV',
  file: 'Datei',
  text: 'Text',
  svg: 'SVG',
  png: 'PNG',
  python: 'Python',
  words: 'Zitat',
  link: 'Link zu diesem Zeitpunkt',
  digest: 'Digest des Laufs',
  citation: 'Zitat',
  openFile: 'Datei öffnen',
  /** @param {string} name @param {number} most */
  fileTooLong: (name, most) => `${name} ist zu groß. Erlaubt sind höchstens ${number(most)} Byte.`,
  /** @param {string} name */
  fileUnread: (name) =>
    `${name} ist leer oder kein Text in UTF-8. Die Seite öffnet Szenarien ` +
    '(.bivouac), Programme (.py) und Lektionen (.md).',
  copy: 'Kopieren',
  copied: 'Kopiert.',
  notCopied: 'Die Seite kann hier nicht kopieren. Bitte kopiere es selbst:',
  writing: 'Wird gespeichert…',
  /** @param {string} file */
  done: (file) => `Gespeichert als ${file}.`,
  failed: 'Das Bild konnte nicht gezeichnet werden.',
  noPng:
    'Dieser Browser lässt eine Seite nicht speichern, was sie gezeichnet hat. Bitte SVG ' +
    'wählen.',
  noRun: 'Es gibt keinen Lauf, den die Seite exportieren kann.',
  fromShare: 'Bilder und Daten exportieren',
  /** @param {{ title: string, scenario: string, digest: string, link: string }} run */
  cite: ({ title, scenario, digest, link }) =>
    `Bivouac, Lauf „${title}“, Szenario ${scenario}, Digest ${digest}. ${link}`,
  /** @param {string} scenario what all cells share */
  mapCaption: (scenario) => `Bivouac · Karte von ${scenario}`,
  /** @param {{ title: string, digest: string, t: string, ticks: string }} run */
  caption: ({ title, digest, t, ticks }) =>
    `Bivouac · ${title} · Tick ${t} von ${ticks} · Digest ${digest}`,
};
