// The words of the settings for votes in German: what the settings and their choices are called.

import { byCount, number, plural } from './format.js';

export const votesSettings = Object.freeze({
  algorithm: 'Algorithmus',
  algorithmHelp: 'Der Algorithmus, mit dem die Generäle oder Peers sich einigen wollen.',
  label: /** @type {Record<string, string>} */ ({
    n: 'Peers',
    clients: 'Clients',
    values: 'Werte',
    inputs: 'Werte am Anfang',
    share_pm: 'Anteile der Werte',
    mode: 'Protokoll',
    f: 'Wird fertig mit (f)',
    coin: 'Münze',
    rule: 'Nötige Stimmen',
    tie: 'Nach einem Gleichstand',
    update: 'Peers stimmen ab',
    stop: 'Wer die Abstimmung beendet',
    stable: 'Runden ohne Änderung',
    after: 'Runden danach',
    rounds: 'Höchstzahl der Runden',
    adv: 'Fehlerhafte Peers',
    say: 'Liste der Lügen',
    topo: 'Netz',
    p_pm: 'Chance einer Verbindung',
    p_ppm: 'Dasselbe, genauer',
    links: 'Zahl der Verbindungen',
    degree: 'Nachbarn eines Peers',
    rewire_pm: 'Abkürzungen',
    attach: 'Verbindungen eines neuen Peers',
    edges: 'Liste der Verbindungen',
    topo_seed: 'Seed des Netzes',
    order_seed: 'Seed der Reihenfolge',
    delay: 'Laufzeit',
    miss: 'Nachrichten, die nie ankommen',
    t: 'Zahl der fehlerhaften Peers',
    t_pm: 'Anteil der fehlerhaften Peers',
    jitter_pm: 'Schwankung',
    loss_pm: 'Verlorene Nachrichten',
    seed: 'Seed',
    title: 'Titel',
    names: 'Namen',
    pick: 'Fehlerhaft sind',
    promise: 'Gültige Entscheidung',
    end: 'Der Lauf endet',
    py: 'Programm',
    copies: 'Kopien jedes Peers',
    disk: 'Festplatten am Anfang',
  }),
  option: /** @type {Record<string, Record<string, string>>} */ ({
    pick: { last: 'die letzten Peers', random: 'zufällige Peers' },
    mode: { b: 'Ben-Or B (Lügen)', a: 'Ben-Or A (Ausfälle)', seed: 'wie im Notebook' },
    coin: { local: 'eine je Peer', common: 'eine für alle' },
    rule: {
      strict: 'mehr als die Hälfte',
      plurality: 'mehr als jeder andere',
      two_thirds: 'zwei Drittel',
    },
    tie: {
      first: 'der zuerst gehörte Wert',
      own: 'der eigene Wert',
      random: 'ein zufälliger Wert',
      lowest: 'der erste Wert im Alphabet',
    },
    update: { in_place: 'nacheinander', sync: 'gleichzeitig' },
    stop: { oracle: 'ein Beobachter', local: 'jeder Peer' },
    adv: {
      honest: 'bleiben ehrlich',
      same: 'sagen allen immer dasselbe',
      random: 'sagen allen denselben zufälligen Wert',
      equivocate: 'sagen jedem Peer etwas anderes',
      flip: 'sagen einen anderen Wert',
      alternate: 'sagen jedem zweiten Peer einen anderen Wert',
      split: 'sagen geraden und ungeraden Peers verschiedene Werte',
      crash: 'fallen aus',
      silent: 'schweigen',
      scripted: 'sagen, was in der Liste steht',
      cell: 'wie im Notebook',
    },
    promise: {
      unanimous: 'der Wert, mit dem alle beginnen',
      sender: 'der Wert von Peer 0',
      order: 'der Befehl von Peer 0',
      commit: 'a nur, wenn alle mit a beginnen',
    },
    end: {
      decided: 'wenn alle sich entschieden haben',
      quiet: 'wenn nichts mehr zu tun ist',
      agreed: 'wenn alle denselben Wert halten',
    },
    messengers: { none: 'keine', own: 'einer pro Peer', each: 'einer pro Nachricht' },
    topo: {
      complete: 'alle mit allen verbunden',
      ring: 'Ring',
      grid: 'Gitter',
      star: 'Stern',
      er: 'zufällig (Erdős–Rényi)',
      gnm: 'zufällig, feste Zahl von Verbindungen',
      ws: 'kleine Welt (Watts–Strogatz)',
      ba: 'skalenfrei (Barabási–Albert)',
      regular: 'zufällig, gleich viele Nachbarn',
      edges: 'wie aufgelistet',
    },
  }),
  hint: /** @type {Record<string, string>} */ ({
    values: 'abca',
    numbers: '500.300.200',
    edges: '0-1.1-2',
    steps: '1-1-3-0-b',
  }),
  faultyAre: 'Welche Peers sind fehlerhaft?',
  isFaulty: (/** @type {string} */ who) => `${who} ist fehlerhaft`,
  condition: {
    'n>=3f+1': {
      holds: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${plural(n, 'Peer reicht', 'Peers reichen')}: n ≥ 3f + 1 = ${number(need)}.`,
      broken: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${plural(n, 'Peer ist', 'Peers sind')} zu wenig: 3f + 1 = ${number(need)}. Nichts ist ` +
        'garantiert.',
    },
    'n>=5f+1': {
      holds: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${plural(n, 'Peer reicht', 'Peers reichen')}, um mit Lügen fertigzuwerden: n ≥ 5f + 1 = ${number(
          need,
        )}.`,
      broken: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${plural(n, 'Peer ist', 'Peers sind')} zu wenig: 5f + 1 = ${number(need)}. Sie können ` +
        'verschieden entscheiden oder für immer warten.',
    },
    'n>=2f+1': {
      holds: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${plural(
          n,
          'Peer reicht',
          'Peers reichen',
        )}, um mit Ausfällen fertigzuwerden: n ≥ 2f + 1 = ${number(need)}.`,
      broken: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${plural(n, 'Peer ist', 'Peers sind')} zu wenig: 2f + 1 = ${number(need)}. Sie können ` +
        'verschieden entscheiden oder für immer warten.',
    },
    'f>=faulty': {
      holds: (/** @type {string} */ f, /** @type {string} */ faulty) =>
        `Das Protokoll wird mit ${plural(f, 'fehlerhaften Peer', 'fehlerhaften Peers')} fertig. Es ` +
        `${byCount(faulty, 'ist', 'sind')} ${number(faulty)}.`,
      broken: (/** @type {string} */ f, /** @type {string} */ faulty) =>
        `Das Protokoll wird mit ${plural(f, 'fehlerhaften Peer', 'fehlerhaften Peers')} fertig, ` +
        `aber es ${byCount(faulty, 'ist', 'sind')} ${number(faulty)}. Nichts ist garantiert.`,
    },
  },
});
