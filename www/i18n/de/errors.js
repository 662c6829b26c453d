// What can go wrong, in German. What the core says is in core.json.

import { number } from './format.js';

export const errors = Object.freeze({
  dismiss: 'Schließen',
  replayDiffers: (/** @type {string} */ expected, /** @type {string} */ got) =>
    `Dieser Lauf ist nicht derselbe wie der geteilte. Der Link hat den Digest ${expected}, dieser ` +
    `Lauf hat ${got}.`,
  moduleMissing:
    'Ein Teil der Seite konnte nicht geladen werden. Du bist offline, oder es gibt ' +
    'eine neue Version. Lade die Seite neu, sobald du online bist.',
  linkTooLong: (/** @type {number} */ max) =>
    `Dieser Link hat mehr als ${number(max)} Zeichen. Die Seite hat ihn nicht geöffnet.`,
  /** @param {string} code @param {string} detail */
  engineTrouble: (code, detail) =>
    ({
      NO_CORE:
        'Die Simulation konnte nicht heruntergeladen werden. Prüfe die Verbindung und lade ' +
        'die Seite neu. Dein Szenario bleibt erhalten.',
      NO_START:
        'Die Simulation ist nicht innerhalb von 20 Sekunden gestartet. Vielleicht darf ' +
        'diese Seite keinen Web Worker starten.',
      SILENT:
        'Die Simulation hat 20 Sekunden lang nicht geantwortet. Die Seite hat sie neu ' +
        'gestartet. Dein Szenario bleibt erhalten.',
      E_MEMORY:
        'Dieser Lauf braucht mehr Speicher, als eine Seite verwenden darf. Dein Szenario ' +
        'bleibt erhalten. Du kannst es mit dem Befehl bivouac starten.',
      CRASH:
        'Die Simulation ist abgestürzt. Die Seite hat sie neu gestartet. Dein Szenario bleibt ' +
        'erhalten.',
    })[code] ?? `Der Lauf ist fehlgeschlagen: ${detail}. Dein Szenario bleibt erhalten.`,
});
