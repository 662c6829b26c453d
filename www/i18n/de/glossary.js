// The words of the field in German, in the order in which they are best read.

import { GENERALS } from './verdicts.js';

/** Explains OM in several views, always with the same words. */
export const OM =
  'OM gibt jedem General eine Stimme, egal wie oft eine Nachricht weitergegeben ' + 'wird.';

/** @type {Record<string, { term: string, text: string }>} */
export const terms = {
  general: {
    term: 'General',
    text:
      'Jemand, der sich mit den anderen einigen soll. In einem Netz ' +
      'ist das ein Knoten oder ein Peer.',
  },
  commander: {
    term: 'Befehlshaber',
    text:
      'Der General, der den Befehl gibt. Die anderen ' +
      'entscheiden, ob sie gehorchen. Bei Lamport heißen sie Leutnants (lieutenants).',
  },
  traitor: {
    term: 'Verräter',
    text:
      'Ein General, der alles tun darf: lügen, jedem etwas anderes ' +
      'sagen oder schweigen. Alle anderen Generäle sind loyal.',
  },
  peer: {
    term: 'Peer',
    text:
      'Ein Knoten eines Netzes. Er stimmt ab und gibt Nachrichten weiter. ' +
      'Er ist ehrlich oder fehlerhaft. Clients machen nur Zahlungen.',
  },
  tick: { term: 'Tick', text: 'Die Zeiteinheit eines Laufs: eine Mikrosekunde.' },
  round: {
    term: 'Runde',
    text:
      'Ein Teil des Laufs, in dem jeder seine Nachrichten einmal sendet. ' +
      'Bei den Generälen ist Runde 1 der Befehl. In jeder späteren Runde werden die Nachrichten ' +
      'weitergegeben.',
  },
  path: {
    term: 'Pfad',
    text:
      'Die Generäle, die eine Nachricht nacheinander weitergegeben haben. ' +
      'Jeder Pfad beginnt beim Befehlshaber.',
  },
  majority: {
    term: 'Mehrheit',
    text:
      'Mehr als die Hälfte aller Stimmen. Manche Regeln verlangen ' +
      'weniger (mehr Stimmen als jeder andere Wert) oder mehr (zwei Drittel).',
  },
  tie: {
    term: 'Gleichstand',
    text:
      'Kein Wert hat genug Stimmen. Dann entscheidet eine Regel, zum ' +
      'Beispiel: Gleichstand bedeutet Rückzug.',
  },
  om: {
    term: 'OM',
    text:
      '„Oral messages“ (mündliche Nachrichten), der Algorithmus von Lamport, ' +
      `Shostak und Pease. ${OM}`,
  },
  flat: {
    term: 'jede Nachricht zählen',
    text:
      'Jede Nachricht zählt als eine Stimme. Eine Lüge, ' +
      'die fünfmal weitergegeben wird, zählt also fünfmal. So zählt das Notebook des Kurses.',
  },
  silence: {
    term: 'fehlende Nachricht',
    text:
      'Eine Nachricht, die kommen sollte, aber nicht ' +
      'kommt. Der Empfänger bemerkt das und zählt sie als Rückzug.',
  },
  agreement: {
    term: 'Übereinstimmung',
    text:
      `${GENERALS.agreement} In einem Netz: Alle ehrlichen ` +
      'Peers entscheiden gleich. Bei Lamport heißt das IC1: „All loyal lieutenants obey the same ' +
      'order.“',
  },
  validity: {
    term: 'Gültigkeit',
    text:
      `${GENERALS.validity} Bei Lamport heißt das IC2. In einem ` +
      'Netz gibt es keinen Befehlshaber. Dort muss die Entscheidung zu den Werten am Anfang ' +
      'passen.',
  },
  termination: {
    term: 'Terminierung',
    text: `${GENERALS.termination} In einem Netz: Jeder ` + 'ehrliche Peer entscheidet sich.',
  },
  oracle: {
    term: 'Beobachter',
    text: 'Jemand außerhalb des Netzes, der alle Peers zugleich sieht. ' + 'Kein Peer kann das.',
  },
  flp: {
    term: 'FLP',
    text:
      'Ein Satz von Fischer, Lynch und Paterson (1985). Wenn Nachrichten ' +
      'beliebig lange brauchen dürfen und ein Knoten ausfallen kann, dann kann kein Algorithmus ' +
      'ohne Zufall immer entscheiden.',
  },
  coin: {
    term: 'Münze',
    text:
      'Eine zufällige Wahl zwischen Werten. Jeder Peer wirft seine eigene ' +
      'Münze, oder alle sehen dieselbe.',
  },
  gossip: {
    term: 'Gossip',
    text:
      'Jeder Peer gibt neue Nachrichten an einige andere weiter, und ' +
      'diese tun dasselbe. Push: Ein Peer sendet, was neu ist. Pull: Ein Peer fragt danach.',
  },
  version: {
    term: 'Version',
    text:
      'Ein unehrlicher Client macht zwei Zahlungen mit derselben ' +
      'Nummer, um sein Geld doppelt auszugeben. Das sind Version A und Version B dieser Zahlung.',
  },
  block: {
    term: 'Block, Kette',
    text:
      'Ein Block ist eine Liste von Zahlungen und nennt den Block ' +
      'davor. Alle Blöcke bis zurück zum ersten sind eine Kette.',
  },
  fork: {
    term: 'Fork',
    text:
      'Zwei Blöcke, die auf denselben Block folgen. Wenn ein Peer zur ' +
      'längeren Kette wechselt, ist das eine Reorganisation.',
  },
  confirmation: {
    term: 'Bestätigung',
    text:
      'Der Block einer Zahlung und jeder Block danach ist ' +
      'eine Bestätigung. Mit genügend Bestätigungen gilt eine Zahlung als endgültig.',
  },
  seed: {
    term: 'Seed',
    text:
      'Die Zahl, aus der aller Zufall eines Laufs berechnet wird. Dasselbe ' +
      'Szenario mit demselben Seed ergibt immer denselben Lauf.',
  },
  digest: {
    term: 'Digest',
    text:
      'Ein kurzer Code für alle Ereignisse eines Laufs. Zwei Läufe mit ' +
      'demselben Digest sind gleich.',
  },
};

export const glossary = {
  title: 'Glossar',
  intro: 'Die Wörter des Fachs, wie diese Seite sie gebraucht.',
  terms,
};
