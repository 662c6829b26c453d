// Every sentence of the page in German. {a} and {r} stand for the values Angriff and Rückzug in
// their colours; {a:den Angriff} gives them another wording in the same colour.

import { drafts } from './drafts.js';
import { interventions } from './interventions.js';
import { settingsPanel } from './settings.js';
import { embedFrame } from './embed.js';
import { embedDialog } from './embed-dialog.js';
import { errors } from './errors.js';
import { COMMANDER, events, named, said } from './events.js';
import { OM } from './glossary.js';
import { network } from './network.js';
import { pathMessages } from './path-messages.js';
import { program } from './program.js';
import { search } from './search.js';
import { shareDialog } from './share.js';
import { generalsHelp } from './verdicts.js';
import { votes } from './votes.js';
import { networkSettings } from './network-settings.js';
import { votesSettings } from './votes-settings.js';
import { hints } from './hints.js';
import { lessons } from './lessons.js';
import { teaching } from './teaching.js';
import { reason } from './reason.js';
import { why } from './why.js';
import { byCount, capital, number, plural, shortPerCent } from './format.js';

/** @import { Strings } from '../strings.js' */

const VALUE = ['Rückzug', 'Angriff'];

/** @param {string | null} who the only one whose decision counts, null if there are several */
const decide = (who) =>
  who === null
    ? 'Alle loyalen Generäle entscheiden sich für'
    : `${capital(who)} entscheidet sich für`;
/** @param {number | string | bigint} count */
const messages = (count) => plural(count, 'Nachricht', 'Nachrichten');
/** @param {number} count @param {number} traitors */
const army = (count, traitors) =>
  `${plural(count, 'General', 'Generäle')}, ${
    traitors === 0 ? 'kein Verräter' : `${number(traitors)} Verräter`
  }`;

/** @type {Strings} */
export const de = Object.freeze({
  number,
  shortPerCent,
  capital,
  interventions,
  embedFrame,
  embedDialog,
  pathMessages,
  network,
  networkSettings,
  search,
  shareDialog,
  votes,
  program,
  votesSettings,
  hints,
  lessons,
  reason,
  teaching,
  why,
  drafts,
  ...settingsPanel,
  ...errors,
  ...events,
  value: (/** @type {number | null} */ value) => (value === null ? '—' : (VALUE[value] ?? '—')),
  valueLetter: (/** @type {number | null} */ value) =>
    value === 1 ? 'A' : value === 0 ? 'R' : '—',

  // Who is who.
  general: (/** @type {string | number} */ name) => `General ${name}`,
  commander: COMMANDER,
  role: (/** @type {boolean} */ loyal, /** @type {boolean} */ commands) =>
    loyal
      ? `Loyaler ${commands ? 'Befehlshaber' : 'General'}`
      : `Verräter${commands ? ', Befehlshaber' : ''}`,
  roleHidden: (/** @type {boolean} */ commands) => (commands ? 'Befehlshaber' : 'General'),

  // Header.
  language: 'Sprache',
  scenarios: 'Szenarien',
  settings: 'Einstellungen',
  share: 'Teilen',
  help: 'Tastenkürzel',
  guides: 'Anleitungen (englisch)',
  untitled: army,
  moreTools: 'Mehr',
  animation: 'Animation',
  smooth: 'flüssig',
  savePower: 'spart Strom',
  colours: 'Farben',
  theme: {
    auto: 'wie das System',
    light: 'hell',
    dark: 'dunkel',
    contrast: 'hoher Kontrast',
    projector: 'für den Beamer',
  },
  close: 'Schließen',

  // The verdicts and the status line.
  verdicts: 'Bisherige Urteile',
  agreement: {
    held: 'Übereinstimmung',
    violated: 'Übereinstimmung verletzt',
    undecided: 'Übereinstimmung',
  },
  validity: {
    held: 'Gültigkeit',
    vacuous: 'Gültigkeit: Befehlshaber nicht loyal',
    undecided: 'Gültigkeit',
    violated: 'Gültigkeit verletzt',
  },
  termination: {
    reached: 'Terminierung',
    capped: 'Terminierung verletzt',
    undecided: 'Terminierung',
  },
  ruleName: (/** @type {number} */ m) => `OM(${m})`,
  /** The rule as the condition of a sentence. @param {string} rule @param {number} m */
  withRule: (rule, m) =>
    rule === 'flat' ? 'Wenn jede Nachricht als Stimme zählte,' : `Mit OM(${m})`,
  verdictHelp: generalsHelp,
  verdictHidden: 'Das ist verborgen, weil es zeigen würde, wer lügt.',
  seeNodes: (/** @type {string[]} */ names) => ` Beteiligt: ${names.join(', ')}.`,
  bound: (/** @type {number} */ n, /** @type {number} */ m, /** @type {number} */ t) =>
    `n = ${n} ${n >= 3 * m + 1 ? '≥' : '<'} 3·${m} + 1${
      t > m ? `, aber ${number(t)} Verräter > m = ${m}` : ''
    }`,
  flatBound: 'jede Nachricht zählt als eine Stimme',
  messagesOf: (/** @type {number} */ done, /** @type {number} */ all) =>
    `${number(done)} von ${messages(all)}`,
  digest: 'Digest',
  copyDigest: 'Den Digest dieses Laufs kopieren',
  copied: 'Kopiert.',

  // The timeline.
  timeline: 'Zeit',
  play: 'Abspielen',
  pause: 'Pause',
  toStart: 'Zum Anfang',
  toEnd: 'Zum Ende',
  stepBack: 'Voriges Ereignis',
  stepOn: 'Nächstes Ereignis',
  speed: 'Tempo',
  times: (/** @type {number} */ speed) => `${number(speed)}×`,
  round: (/** @type {number} */ round) => `Runde ${round}`,
  mark: {
    'first-lie': 'erste Lüge',
    'first-silence': 'erste fehlende Nachricht',
    'first-decision': 'erste Entscheidung',
    'first-wrong-decision': 'erste falsche Entscheidung',
    'last-decision': 'letzte Entscheidung',
    'first-unanimous': 'alle halten denselben Wert',
    'first-difference': 'erster Unterschied',
    fork: 'dein Eingriff',
    ...network.mark,
  },
  tick: (/** @type {number} */ t, /** @type {number} */ ticks) =>
    `Tick ${number(t)} von ${number(ticks)}`,

  // The sentence that says what happens.
  phase: {
    starting: 'Start',
    running: 'Wird berechnet',
    refused: 'Zu viele Nachrichten',
    asking: 'Ein langer Lauf',
    stopped: 'Angehalten',
    failed: 'Fehler',
    start: 'Anfang des Laufs',
    end: 'Ende des Laufs',
  },
  /** @param {number} round @param {number} rounds @param {number} n
   * @param {number} narrated the round of the message in the sentence */
  roundLine: (round, rounds, n, narrated) =>
    `Runde ${round} von ${rounds} · ${
      narrated > round
        ? 'einige Generäle sind voraus'
        : round === 1
          ? 'der Befehl'
          : n > 2
            ? 'Weitergeben'
            : 'eine Quittung'
    }`,
  introduction: (/** @type {number} */ n, /** @type {number} */ bad, /** @type {number} */ count) =>
    `${army(n, bad)}, ${messages(count)}. Entscheiden die loyalen Generäle am Ende gleich?`,
  bigPlay: 'Diesen Lauf abspielen',
  computing: 'Der Lauf wird berechnet…',
  progress: (/** @type {number} */ done, /** @type {number | null} */ all) =>
    `${all === null ? '' : `${number(done)} von `}${messages(all ?? done)} gesendet`,
  stop: 'Anhalten',
  stoppedText: 'Du hast diesen Lauf angehalten. Du kannst ihn noch einmal starten.',
  runAgain: 'Noch einmal starten',
  refusedCount: (/** @type {string} */ count, /** @type {string} */ limit) =>
    `Dieser Lauf braucht ${messages(count)}. Die Seite kann ${number(limit)} berechnen.`,
  refusedEstimate: (/** @type {string} */ count, /** @type {string} */ limit) =>
    `Dieser Lauf braucht meist etwa ${messages(count)}. Die Seite kann ${number(limit)} berechnen.`,
  noScenario: 'keines',
  unreadable: 'Kein Szenario',
  unreadableText:
    'Dieser Link enthält kein Szenario, das die Seite öffnen kann. Du kannst eines ' +
    'aus der Liste wählen.',
  openGallery: 'Die Szenarien zeigen',
  failedText:
    'Der Lauf konnte nicht gezeigt werden. Dein Szenario bleibt erhalten. Du kannst es ' +
    'noch einmal versuchen.',
  notShared: 'Das ist nicht der Lauf, der geteilt wurde.',
  hideTraitors: 'Verräter verbergen',

  /** How it ended. */
  endSplit:
    'Die loyalen Generäle sind sich nicht einig: Einige greifen an, andere ziehen sich ' +
    'zurück.',
  endNobody: 'Kein loyaler General ist übrig, der entscheidet.',
  endCut: 'Der Lauf endete, bevor jeder loyale General entschieden hatte.',
  /** @param {number} attack @param {number} retreat generals that decided so, traitors included */
  endHidden: (attack, retreat) =>
    `${plural(attack, 'General hat', 'Generäle haben')} sich für ` +
    `{a:Angriff} entschieden, ${number(retreat)} für {r:Rückzug}.`,
  /** @param {number | null} value @param {number | null} order @param {string | null} who */
  endObey: (value, order, who) =>
    order === null
      ? `${decide(who)} ${said(value)}. Der Befehlshaber ist ein Verräter.`
      : `${decide(who)} ${said(value)}, wie der Befehlshaber befohlen hat.`,
  /** @param {number | null} value @param {number | null} order @param {string | null} who */
  endDisobey: (value, order, who) =>
    `Der loyale Befehlshaber hat ${said(order)} befohlen, aber ${
      who ?? 'alle anderen loyalen Generäle'
    } ${who ? 'entscheidet' : 'entscheiden'} sich für ${said(value)}.`,
  /** @param {number | null} value @param {string} rule such as "Mit OM(2)" */
  endOther: (value, rule) => ` ${rule} wäre die Entscheidung ${said(value)}.`,
  endOtherSplit: (/** @type {string} */ rule) => ` ${rule} wären sie sich nicht einig.`,

  // The panel.
  /** The names of the views. @type {Record<string, string>} */
  views: {
    stage: 'Animation',
    inspector: 'Details',
    graph: 'Ausführungsgraph',
    votes: 'Stimmen',
    table: 'Tabelle',
    chain: 'Kette',
    editor: 'Programm',
    logs: 'Logs der Peers',
    spacetime: 'Raum-Zeit',
    tree: 'Wer sagte wem',
    compare: 'Vergleich',
    map: 'Karte',
    log: 'Protokoll',
    algorithm: 'So geht es',
  },
  panel: 'Details',
  wholeRun: 'Der ganze Lauf',
  noRun: 'Es gibt keinen Lauf, den die Seite zeigen kann.',
  predictedRun: 'Eine Formel liefert dieses Ergebnis. Es wurde keine Nachricht gesendet.',
  hintSelect: 'Wähle einen General oder eine Nachricht aus, um Details zu sehen.',
  backToRun: 'Der ganze Lauf',
  heardOf: (/** @type {string | number} */ x, /** @type {string | number} */ y) =>
    `hat ${number(x)} von ${messages(y)} bekommen`,
  commandsNote: 'gibt den Befehl',
  heardFromCommander: 'Vom Befehlshaber gehört',
  ordersAs: 'Der Befehl',
  toldOthers: 'Den anderen gesagt',
  inQueue: 'Warten auf seinen Boten',
  deliveries: (/** @type {number} */ n) => messages(n),
  nothingYet: 'noch nichts',
  mixed: 'verschiedene Werte',
  decision: 'Entscheidung',
  undecided: 'noch nicht',
  ifNow: 'Wenn er jetzt entschiede',
  flat: 'Jede Nachricht',
  /** @param {number} a @param {number} r */
  flatExplained: (a, r) =>
    `Wenn jede Nachricht als Stimme zählt, gibt es ${number(a)} ` +
    `${byCount(a, 'Stimme', 'Stimmen')} für {a:Angriff} und ${number(r)} für {r:Rückzug}. ${OM}`,
  noVoteYet: 'Es gibt noch keine Nachricht, die man zählen kann.',
  /** @param {number} from @param {number} to @param {number} all */
  logPart: (from, to, all) =>
    `Protokoll: Ereignisse ${number(from)} bis ${number(to)} von ${number(all)}`,
  logOf: 'Letzte Nachrichten',
  logNone: 'Hier ist noch nichts geschehen.',
  log: {
    find: 'Im Protokoll suchen',
    on: 'Nächster Treffer',
    back: 'Voriger Treffer',
    none: 'Nichts gefunden.',
    notYet: (/** @type {number} */ looked) =>
      `Nichts in ${number(looked)} Ereignissen gefunden. Drücke noch einmal, um weiterzusuchen.`,
  },
  logEarlier: (/** @type {number} */ n) =>
    `und ${plural(n, 'früheres Ereignis', 'frühere Ereignisse')} im Protokoll`,

  // A message.
  message: (/** @type {string} */ from, /** @type {string} */ to) => capital(`${from} an ${to}`),
  messageRound: (/** @type {number} */ round, /** @type {number} */ rounds) =>
    `Nachricht in Runde ${round} von ${rounds}`,
  says: 'Sagt',
  heldTrue: 'Müsste sagen',
  isLie: 'Eine Lüge',
  honest: 'Keine Lüge',
  lieText: (/** @type {number} */ held, /** @type {number} */ value) =>
    `müsste ${named(held)} sagen, sagt ${named(value)}`,
  custody: 'Ihr Pfad',
  timesHeading: 'Ihre Zeiten',
  queued: 'Bereit zum Senden',
  departed: 'Gesendet',
  arrived: 'Angekommen',
  never: 'nie',
  at: (/** @type {number} */ t) => `Tick ${number(t)}`,
  outcome: {
    delivered: 'Sie wurde zugestellt.',
    lost: 'Sie ging unterwegs verloren.',
    withheld: 'Sie wurde nie gesendet: Der Verräter schweigt.',
    cut: 'Sie kam zu spät: Die Zeit war abgelaufen.',
    refused: 'Der Empfänger ist nicht mit dem Absender verbunden und hat sie ignoriert.',
    missed: 'Der Empfänger war offline und hat sie verpasst.',
    rejected: 'Der Empfänger hat sie als ungültig abgelehnt.',
    pending: 'Sie war noch unterwegs, als der Lauf endete.',
  },

  // The table of the run.
  tableGeneral: 'General',
  tableHeard: 'Gehört',
  tableFlat: 'Zählung',
  tableFold: 'OM',
  tableDecides: 'Entscheidet',
  traitor: 'Verräter',
  loyal: 'loyal',
  crown: 'Befehlshaber',
  totals: 'Summen',
  /** @param {string | number | bigint} a @param {string | number | bigint} r */
  heardPair: (a, r) => `${number(a)} / ${number(r)}`,
  planNow: 'Gemeinsame Entscheidung',
  planNone: 'keine',
  planPending: 'noch nicht',
  countsNow: 'Gezählt bis zum gezeigten Zeitpunkt.',
  countsEnd: 'Gezählt bis zum Ende des Laufs.',

  // Gallery, share, help.
  shareTitle: 'Diesen Zeitpunkt teilen',
  helpTitle: 'Tastenkürzel',
  keys: {
    play: 'Abspielen oder Pause',
    on: 'Nächstes Ereignis',
    back: 'Voriges Ereignis',
    start: 'Zum Anfang',
    end: 'Zum Ende',
    slower: 'Langsamer',
    faster: 'Schneller',
    undo: 'Eine Änderung rückgängig machen',
    redo: 'Eine Änderung wiederholen',
    tab: 'Eine Ansicht öffnen',
    gallery: 'Szenarien',
    settingsPanel: 'Einstellungen',
    share: 'Teilen',
    export: 'Export',
    help: 'Diese Liste',
    escape: 'Schließen oder nichts auswählen',
  },
  keyName: {
    'Ctrl+z': 'Strg+Z',
    'Ctrl+Shift+z': 'Strg+Umschalt+Z',
    'Ctrl+y': 'Strg+Y',
    ' ': 'Leertaste',
    ArrowRight: '→',
    ArrowLeft: '←',
    Home: 'Pos1',
    End: 'Ende',
    Escape: 'Esc',
    PageDown: 'Bild ab',
    PageUp: 'Bild auf',
  },
});
