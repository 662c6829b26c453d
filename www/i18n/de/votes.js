// Every sentence about votes in German. {a:A} stands for a value in its colour; u, the proposal
// that proposes nothing, is written as a question mark.

import { byCount, capital, number, plural, signedBy } from './format.js';
import { benorHelp, majorityHelp, promiseHelp } from './verdicts.js';

/** @import { Facts } from '../../explain/event-facts.js' */
/** @import { NodeNames } from '../en/index.js' */
/** @import { Count, Turn } from '../en/votes.js' */

/** @param {string | null} letter @returns {string} the value as a coloured letter */
const said = (letter) =>
  letter === null ? 'nichts' : `{${letter}:${letter === 'u' ? '?' : letter.toUpperCase()}}`;
/** @param {Count[]} counts */
const several = (counts) =>
  counts
    .filter(({ count }) => count > 0)
    .map(({ letter, count }) => `${said(letter)} ${number(count)}`)
    .join(' · ');
/** @param {Count[]} counts */
const held = (counts) => several(counts) || 'keinen Wert';

/** @param {number} since */
const round = (since) => (since === 0 ? 'dem Start' : `Runde ${number(since)}`);
/** @param {number} round @param {boolean} [withoutRounds] */
const during = (round, withoutRounds) => (withoutRounds ? '' : ` in Runde ${round}`);

/** @param {number} node @param {number | null} peer @param {NodeNames} nodes */
const other = (node, peer, nodes) => (node === peer ? 'sich selbst' : nodes.name(peer ?? 0));
/** @param {Facts} facts */
const lieNote = ({ lie, heldLetter }) =>
  lie ? ` Das ist eine Lüge: Er müsste ${said(heldLetter)} sagen.` : '';
/** @param {Facts} facts @param {NodeNames} nodes */
const notes = (facts, nodes) =>
  `${lieNote(facts)}${
    facts.signers.length > 0 ? ` Die Nachricht ist ${signedBy(facts.signers.map(nodes.name))}.` : ''
  }${facts.fields ? ` Auch in der Nachricht: ${facts.fields}.` : ''}`;
/** The kind of a message, its value, or both.
 * @param {Pick<Facts, 'messageKind' | 'letter'>} facts */
const content = (facts, letter = facts.letter) =>
  facts.messageKind
    ? `„${facts.messageKind}“${letter === 'u' ? '' : ` ${said(letter)}`}`
    : said(letter);
/** What it says that another peer said. @param {Facts} facts @param {NodeNames} nodes */
const claim = ({ letter, about }, nodes) =>
  `„${capital(nodes.name(about ?? 0))} hat ${said(letter)} gesagt“`;
/** @param {Facts} facts @param {string} who @param {NodeNames} nodes */
const message = (facts, who, nodes) => {
  const { letter, phase, about } = facts;
  if (about !== null) return `sagt ${who}: ${claim(facts, nodes)}`;
  if (facts.messageKind) return `sendet ${content(facts)} an ${who}`;
  if (phase !== 2) return `sagt ${who}: ${said(letter)}`;
  return letter === 'u'
    ? `schlägt ${who} nichts vor (${said('u')})`
    : `schlägt ${who} ${said(letter)} vor`;
};
/** @param {number} count */
const peers = (count) => plural(count, 'Peer', 'Peers');

/** @type {Record<string, (facts: Facts, nodes: NodeNames) => string>} */
const EVENTS = {
  send: (facts, nodes) =>
    `${nodes.name(facts.node)} ${message(
      facts,
      other(facts.node, facts.peer, nodes),
      nodes,
    )}.${notes(facts, nodes)}`,
  depart: ({ node, peer, ...facts }, nodes) =>
    `Die Nachricht ${content(facts)} von ${nodes.name(
      node,
    )} ist unterwegs zu ${other(node, peer, nodes)}.`,
  arrive: (facts, nodes) =>
    `${nodes.name(facts.node)} hört von ${other(facts.node, facts.peer, nodes)}${
      facts.about === null ? ` ${content(facts)}` : `: ${claim(facts, nodes)}`
    }.${notes(facts, nodes)}`,
  lose: ({ node, peer, ...facts }, nodes) =>
    `Die Nachricht ${content(facts)} von ${nodes.name(
      node,
    )} an ${other(node, peer, nodes)} geht verloren.`,
  reject: ({ node, peer, ...facts }, nodes) =>
    `${nodes.name(node)} verwirft die Nachricht ${content(
      facts,
    )} von ${other(node, peer, nodes)}: Eine Signatur ist nicht echt.`,
  withhold: ({ node, peer, ...facts }, nodes) =>
    `${nodes.name(node)} müsste ${other(
      node,
      peer,
      nodes,
    )} ${content(facts, facts.heldLetter)} sagen, sendet aber nichts.`,
  cut: ({ node, peer, ...facts }, nodes) =>
    `Der Lauf endet, bevor die Nachricht ${content(facts)} von ${nodes.name(
      node,
    )} bei ${other(node, peer, nodes)} ankommt.`,
  silence: ({ node, peer }, nodes) =>
    `${nodes.name(node)} bemerkt, dass von ${nodes.name(peer ?? 0)} keine Nachricht kam.`,
  decide: ({ node, letter, round, withoutRounds }, nodes) =>
    `${nodes.name(node)} entscheidet sich${during(round, withoutRounds)} für ${said(letter)}.`,
  hold: ({ node, letter, round, withoutRounds }, nodes) =>
    round === 0
      ? `${nodes.name(node)} beginnt mit Wert ${said(letter)}.`
      : `${nodes.name(node)} wechselt${during(round, withoutRounds)} zu Wert ${said(letter)}.`,
  toss: ({ node, letter, round, withoutRounds }, nodes) =>
    `${nodes.name(node)} wirft${during(
      round,
      withoutRounds,
    )} eine Münze. Das Ergebnis ist ${said(letter)}.`,
  unanimous: ({ letter, round }) =>
    `Nach Runde ${round} halten alle ehrlichen Peers Wert ${said(letter)}.`,
};

export const votes = Object.freeze({
  said,
  several,
  held,
  role: { loyal: 'Ehrlicher Peer', faulty: 'Fehlerhafter Peer', client: 'Client, stimmt nicht ab' },
  untitled: (/** @type {string} */ algorithm, /** @type {number} */ n, /** @type {number} */ bad) =>
    `${algorithm}: ${peers(n)}, ${bad === 0 ? 'keiner fehlerhaft' : `${number(bad)} fehlerhaft`}`,

  // Verdicts, timeline and the line of figures.
  verdictHelp: {
    majority: majorityHelp,
    neighbours: majorityHelp,
    benor: benorHelp,
    consistency: benorHelp,
    program: benorHelp,
  },
  promiseHelp,
  byObserver: ' Hier gilt ein Wert, den alle halten, als ihre Entscheidung.',
  butCommander: ' Der Befehlshaber muss sich nicht entscheiden.',
  validity: {
    held: 'Gültigkeit',
    violated: 'Gültigkeit verletzt',
    undecided: 'Gültigkeit',
    vacuous: 'Gültigkeit: jeder Wert',
  },
  termination: {
    reached: 'Terminierung',
    capped: 'Terminierung verletzt',
    undecided: 'Terminierung',
  },
  round: (/** @type {number} */ round) => `Runde ${round}`,
  loyalOf: (/** @type {number} */ loyal, /** @type {number} */ n) =>
    `${number(loyal)} von ${peers(n)} ehrlich`,
  bound: {
    'n>=3f+1': (/** @type {number} */ left, /** @type {number} */ right) =>
      `n = ${left} ${left >= right ? '≥' : '<'} 3f + 1 = ${right}`,
    'n>=5f+1': (/** @type {number} */ left, /** @type {number} */ right) =>
      `n = ${left} ${left >= right ? '≥' : '<'} 5f + 1 = ${right}`,
    'n>=2f+1': (/** @type {number} */ left, /** @type {number} */ right) =>
      `n = ${left} ${left >= right ? '≥' : '<'} 2f + 1 = ${right}`,
  },

  // The sentence that says what happens.
  start: 'Anfang des Laufs',
  /** @param {number} n @param {number} bad @param {string} counts */
  introduction: (n, bad, counts) =>
    `${peers(n)}, ${bad === 0 ? 'keiner davon' : `davon ${number(bad)}`} fehlerhaft. Die ehrlichen ` +
    `Peers beginnen mit ${counts}. Einigen sie sich auf einen Wert?`,
  introductionOfOrder: (/** @type {string} */ value) =>
    `Peer 0 ist der Befehlshaber und beginnt mit ${value}. Einigen sich die anderen?`,
  computing: 'Der Lauf wird berechnet…',
  running: 'Während des Laufs',
  roundLine: (
    /** @type {number} */ round,
    /** @type {number} */ all,
    /** @type {number | null} */ phase,
  ) =>
    `Runde ${number(round)} von ${number(all)}${
      phase === null ? '' : phase === 1 ? ' · Phase 1, Werte' : ' · Phase 2, Vorschläge'
    }`,
  /** @param {Count[]} counts @param {boolean} all */
  tellValues: (counts, all) =>
    `Jeder Peer sagt ${all ? 'allen anderen' : 'seinen Nachbarn'} ` +
    `seinen Wert. Die ehrlichen Peers halten ${held(counts)}.`,
  /** @param {Count[]} counts */
  tellHeld: (counts) => `Die ehrlichen Peers halten ${held(counts)}.`,
  /** @param {Count[]} proposals */
  tellProposals: (proposals) => {
    const open = proposals.find(({ letter }) => letter === 'u')?.count ?? 0;
    const list = several(proposals.filter(({ letter }) => letter !== 'u'));
    return `Jeder Peer schlägt einen Wert vor, den er oft genug gehört hat: ${list || 'keinen'}.${
      open === 0
        ? ''
        : ` ${plural(open, 'Peer schlägt', 'Peers schlagen')} nichts vor (${said('u')}).`
    }`;
  },
  /** @param {Turn} turn @param {NodeNames} nodes */
  turn: ({ node, before, now, heard }, nodes) =>
    `${capital(nodes.name(node))} hat ${several(heard) || 'nichts'} gehört. Er ${
      before === now ? `behält Wert ${said(now)}` : `wechselt von ${said(before)} zu ${said(now)}`
    }.`,
  turnFaulty: (/** @type {number} */ node, /** @type {NodeNames} */ nodes) =>
    `${capital(nodes.name(node))} ist fehlerhaft. Er kann seinen Nachbarn Beliebiges sagen.`,
  turnClient: (/** @type {number} */ node, /** @type {NodeNames} */ nodes) =>
    `${capital(nodes.name(node))} ist ein Client. Sein Wert zählt nicht.`,
  /** @param {number} changed @param {number} round @param {Count[]} counts */
  roundOver: (changed, round, counts) =>
    `Runde ${round} ist vorbei. ${
      changed === 0 ? 'Kein Wert hat' : plural(changed, 'Wert hat', 'Werte haben')
    } sich geändert. Jetzt halten die ehrlichen Peers ${held(counts)}.`,
  /** @param {Facts} facts @param {number} decided @param {number} loyal @param {NodeNames} nodes */
  decides: (facts, decided, loyal, nodes) =>
    `${EVENTS.decide(facts, nodes)} ${number(decided)} von ${plural(
      loyal,
      'ehrlichen Peer',
      'ehrlichen Peers',
    )} ${byCount(decided, 'hat', 'haben')} sich ` + 'entschieden.',
  /** @param {string | null} letter @param {number} round */
  unanimous: (letter, round) =>
    `Nach Runde ${round} halten alle ehrlichen Peers Wert ${said(
      letter,
    )}. Sie können das nicht wissen. Ein Beobachter sieht es.`,

  // How it ended.
  /** While the faulty peers are hidden. @param {Count[]} counts of all peers */
  tellHidden: (counts) => `Die Peers halten ${held(counts)}.`,
  endNobody: 'Kein ehrlicher Peer nimmt teil.',
  endAgreed: (/** @type {string | null} */ letter, /** @type {number | null} */ count) =>
    `Alle ehrlichen Peers sind sich${
      count === null ? '' : ` nach ${plural(count, 'Runde', 'Runden')}`
    } einig: ${said(letter)}.`,
  endRight: ' Das war am Anfang der häufigste Wert.',
  endWrong: ' Das war am Anfang nicht der häufigste Wert.',
  endKept: ' Alle haben mit diesem Wert begonnen.',
  started: (/** @type {string} */ counts) => ` Die ehrlichen Peers begannen mit ${counts}.`,
  senderStarted: (/** @type {string} */ value) => ` Peer 0 begann mit ${value}.`,
  endEither: ' Die Peers haben mit verschiedenen Werten begonnen.',
  endLost: (/** @type {number} */ count) =>
    ` In ${plural(
      count,
      'späteren Runde',
      'späteren Runden',
    )} hielten einige von ihnen einen anderen Wert.`,
  endSplit: (/** @type {string} */ counts) =>
    `Die ehrlichen Peers sind sich nicht einig: ${counts}.`,
  endStill: (/** @type {number} */ since, /** @type {string} */ counts) =>
    `Die ehrlichen Peers einigen sich nie. Seit ${round(since)} ändert sich kein Wert: ${counts}.`,
  endCycle: (
    /** @type {number} */ period,
    /** @type {number} */ since,
    /** @type {string} */ counts,
  ) =>
    `Die ehrlichen Peers einigen sich nie. Seit ${round(
      since,
    )} wiederholen sich ihre Werte alle ${plural(period, 'Runde', 'Runden')}. Jetzt: ${counts}.`,
  endCapped: (/** @type {number} */ count, /** @type {string} */ counts) =>
    `Die ehrlichen Peers haben sich in ${plural(count, 'Runde', 'Runden')} nicht geeinigt: ` +
    `${counts}.`,
  /** @param {number} open @param {number} all @param {string} counts */
  endOpen: (open, all, counts) =>
    `${
      open === all
        ? 'Kein ehrlicher Peer entscheidet sich'
        : `${number(open)} von ${plural(all, 'ehrlichen Peer', 'ehrlichen Peers')} ${
            open === 1 ? 'entscheidet' : 'entscheiden'
          } sich nie`
    }. Am Ende halten sie ${counts}.`,
  wrongStops: (/** @type {number} */ nodes) =>
    ` ${plural(nodes, 'Peer hat', 'Peers haben')} zu ` +
    'früh aufgehört, mit einem anderen Wert als die meisten.',

  // The details of the run, a peer and a message.
  hintSelect: 'Wähle einen Peer oder eine Nachricht aus, um Details zu sehen.',
  holdNow: 'Werte der ehrlichen Peers',
  rounds: 'Beendete Runden',
  roundsOf: (/** @type {number} */ over, /** @type {number} */ all) =>
    `${number(over)} von ${number(all)}`,
  tosses: 'Geworfene Münzen',
  lost: 'Runden, in denen die Übereinstimmung verloren ging',
  stops: 'Peers, die zu früh aufgehört haben',
  hideTraitors: 'Fehlerhafte Peers verbergen',
  tablePeer: 'Peer',
  tableStart: 'Anfang',
  tableNow: 'Hält',
  tableDecided: 'Entschieden',
  inRound: (/** @type {number | null} */ round) => (round === null ? '' : `Runde ${round}`),
  more: (/** @type {number} */ count) =>
    `und ${plural(count, 'weiterer Peer', 'weitere Peers')}. ` +
    'Wähle einen in der Animation oder unter „Stimmen“ aus.',
  holds: 'Hält',
  startedWith: 'Begann mit',
  changed: 'Hat den Wert gewechselt',
  times: (/** @type {number} */ count) => (count === 0 ? 'nie' : `${number(count)}-mal`),
  neighbours: 'Nachbarn',
  everybody: (/** @type {number} */ n) => `alle ${number(n)}`,
  lastHeard: 'Zuletzt gehört',
  heardOf: (
    /** @type {number} */ round,
    /** @type {number} */ phase,
    /** @type {number} */ phases,
    /** @type {number} */ count,
  ) =>
    `${plural(count, 'Nachricht', 'Nachrichten')} aus Runde ${number(
      round,
    )}${phases > 1 ? `, Phase ${phase}` : ''}`,
  heardAbout: 'Gehört über jeden Peer',
  mostCommonCounts:
    'Die Zahlen sagen, wie viele Nachrichten einen Wert nennen. Für jeden Peer ' +
    'zählt der häufigste Wert.',
  heardFrom: (/** @type {number} */ count) =>
    `die letzte Nachricht von ${plural(count, 'Nachbarn', 'Nachbarn')}`,
  proposes: 'Schlägt vor',
  coin: 'Münze der letzten Runde',
  decided: 'Entschieden',
  notYet: 'noch nicht',
  observer: 'ein Beobachter beendet die Abstimmung',
  faultyNote:
    'Dieser Peer ist fehlerhaft, darum zählt sein Wert nicht. Ein ehrlicher Peer würde ' +
    'diesen Wert halten.',
  messageAbout: (/** @type {string} */ peer) => `Gibt weiter, was ${peer} gesagt hat`,
  passOn: 'Jeder Peer sagt den anderen, welche Werte er gehört hat.',
  messageOf: (/** @type {number} */ round, /** @type {number | null} */ phase) =>
    `Nachricht in Runde ${number(round)}${
      phase === null ? '' : `, Phase ${phase}: ${phase === 1 ? 'Werte' : 'Vorschläge'}`
    }`,
  nobody: 'niemand',
  timesHeading: 'Ihre Zeiten',
  honest: 'Keine Lüge',
  heldTrue: 'Müsste sagen',
  says: 'Sagt',
  kind: 'Art',
  variables: 'Zustand und Timer',
  timer: (/** @type {string} */ name) => `Timer „${name}“`,
  firesIn: (/** @type {number} */ ms) => `läuft ab in ${number(ms)} ms`,
  statesTruncated: 'Dieser Lauf ist zu lang, um die Zustände bis hierher aufzuzeichnen.',
  fieldsTruncated: 'Dieser Lauf ist zu lang, um die Felder aller Nachrichten aufzuzeichnen.',
  withheldOutcome: 'Sie wurde nie gesendet: Der fehlerhafte Peer schweigt.',
  cutOutcome: 'Sie war noch unterwegs, als der Lauf endete.',
  lieText: (/** @type {string | null} */ held, /** @type {string | null} */ value) =>
    `müsste ${said(held)} sagen, sagt ${said(value)}`,

  /** @param {string[]} names  in the order of signing */
  signed: (names) => `${capital(signedBy(names))}.`,

  /** @param {Facts} facts @param {NodeNames} nodes */
  event: (facts, nodes) => capital(EVENTS[facts.kind]?.(facts, nodes) ?? facts.kind),
});
