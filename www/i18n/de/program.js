// The view with the program that all peers run, in German.

import { byCount, number, plural } from './format.js';

export const program = {
  own: 'Eigener Algorithmus',
  run: 'Ausführen',
  editor: 'Programm in Python',
  keys: 'Strg+Eingabe. Escape und Tab verlassen den Editor.',
  library: 'Programm öffnen',
  aim: (/** @type {number} */ f, /** @type {number} */ faulty) =>
    `Das Programm soll mit ${plural(
      f,
      'fehlerhaften Peer',
      'fehlerhaften Peers',
    )} fertigwerden (f). In diesem Lauf ${byCount(
      faulty,
      'ist',
      'sind',
    )} ${plural(faulty, 'Peer', 'Peers')} fehlerhaft.`,
  uncalled: (/** @type {string} */ name) =>
    `Niemand ruft ${name}() auf. Peers rufen nur ` +
    'start, receive, end_round, wake, recover, request und show auf.',
  line: (/** @type {number} */ line) => `Zeile ${number(line)}`,
  strike: 'Streichen',
  putBack: 'Wieder einsetzen',
  struck:
    'Diese Zeile und ihr Block laufen nicht. Wozu ist die Zeile da? Suche einen Lauf, ' +
    'der das Programm jetzt scheitern lässt.',
  neverRan: 'Sie lief nicht.',
  ran: (/** @type {number} */ times) => `Sie lief in ${plural(times, 'Moment', 'Momenten')}.`,
  moment: (/** @type {number} */ place, /** @type {number} */ all, /** @type {string} */ who) =>
    `Moment ${number(place)} von ${number(all)}: ${who}`,
  momentBefore: 'Voriger Moment',
  momentAfter: 'Nächster Moment',
  variables: (/** @type {string} */ who) => `Variablen: ${who}`,
  changed: 'geändert',
  printed: 'Ausgabe',
  failing: 'Mit Einstellungen, bei denen es scheitert',
  afterGossip: 'Über eine doppelte Zahlung entscheiden lassen',
  withoutGossip: 'Ohne Gossip ausführen',
  payments:
    'Nach dem Gossip führt jeder Peer das Programm für jede Zahlung ohne Übereinstimmung ' +
    'einmal aus. me.input ist die Version, die der Peer hält, oder None. ' +
    'Jeder Peer muss me.decide aufrufen.',
  prints: (/** @type {string} */ who, /** @type {string} */ text) => `${who} gibt „${text}“ aus.`,
  noVerdict: 'Kein Urteil: Das Programm bricht ab',
  failedAt: (/** @type {string} */ who, /** @type {number} */ t) =>
    `${who} brach bei Tick ${number(t)} mit einem Fehler ab.`,
  search: {
    begin: 'Einen Lauf suchen, der scheitert',
    stop: 'Anhalten',
    open: 'Diesen Lauf zeigen',
    progress: (/** @type {number} */ tried) => `${plural(tried, 'Lauf', 'Läufe')} versucht.`,
    none: (/** @type {number} */ tried) =>
      `In ${plural(tried, 'Lauf', 'Läufen')} keinen gefunden. Das beweist nicht, dass es keinen ` +
      'gibt. Probiere auch andere fehlerhafte Peers.',
    found: (/** @type {number} */ tried, /** @type {number} */ lies) =>
      `Nach ${plural(tried, 'Lauf', 'Läufen')} gefunden, mit ${plural(lies, 'Lüge', 'Lügen')}.`,
    shown: 'Das ist der gefundene Lauf.',
  },
  logs: {
    entry: 'Eintrag',
    committed: 'festgeschrieben',
    empty: 'Noch kein Peer hat einen Eintrag in seinem Log.',
  },
  ring: {
    title: 'Der Ring aus sechs',
    begin: 'Zeigen, warum drei Peers mit einem, der lügt, nicht fertigwerden',
    explain:
      'Diese sechs Peers sind zwei Kopien deiner drei, in einem Ring. Peer 0 und 3 laufen ' +
      'beide als Peer 0, Peer 1 und 4 als Peer 1, Peer 2 und 5 als Peer 2. Zwei Nachbarn sehen ' +
      'dasselbe wie unter drei Peers, von denen der dritte lügt. Dein Programm müsste sein ' +
      'Versprechen also gegenüber je zwei Nachbarn halten. Ohne Signaturen kann das kein ' +
      'Programm (Fischer, Lynch, Merritt, 1986).',
    kept: (/** @type {string} */ one, /** @type {string} */ other) =>
      `${one} und ${other}: Versprechen gehalten`,
    agreement: (/** @type {string} */ one, /** @type {string} */ other) =>
      `${one} und ${other}: Versprechen gebrochen. Sie entscheiden sich für verschiedene Werte.`,
    validity: (/** @type {string} */ one, /** @type {string} */ other) =>
      `${one} und ${other}: Versprechen gebrochen. Sie entscheiden sich für einen ungültigen Wert.`,
    termination: (/** @type {string} */ one, /** @type {string} */ other) =>
      `${one} und ${other}: Versprechen gebrochen. Nicht beide entscheiden sich.`,
  },
};
