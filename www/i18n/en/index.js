// Every sentence of the page in English. {a} and {r} stand for the values Attack and Retreat in
// their colours; {a:attack} gives them another wording in the same colour.

import { drafts } from './drafts.js';
import { interventions } from './interventions.js';
import { settingsPanel } from './settings.js';
import { embedFrame } from './embed.js';
import { embedDialog } from './embed-dialog.js';
import { errors } from './errors.js';
import { events, named, said } from './events.js';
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
import { capital, number, plural, shortPerCent } from './format.js';

/** @typedef {{ name: (node: number) => string, commander: number | null }} NodeNames who is who */

const VALUE = ['Retreat', 'Attack'];

/** @param {string | null} who the only one whose decision counts, null if there are several */
const decide = (who) => (who === null ? 'All loyal generals decide' : `${capital(who)} decides`);

export const en = Object.freeze({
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
  commander: 'the commander',
  role: (/** @type {boolean} */ loyal, /** @type {boolean} */ commands) =>
    loyal
      ? `Loyal ${commands ? 'commander' : 'general'}`
      : `Traitor${commands ? ', commander' : ''}`,
  roleHidden: (/** @type {boolean} */ commands) => (commands ? 'Commander' : 'General'),

  // Header.
  language: 'Language',
  scenarios: 'Scenarios',
  settings: 'Settings',
  share: 'Share',
  help: 'Keyboard shortcuts',
  guides: 'Guides',
  untitled: (/** @type {number} */ n, /** @type {number} */ traitors) =>
    `${plural(n, 'general')}, ${traitors === 0 ? 'no traitor' : plural(traitors, 'traitor')}`,
  moreTools: 'More',
  animation: 'Animation',
  smooth: 'smooth',
  savePower: 'saves power',
  colours: 'Colours',
  theme: {
    auto: 'as the system',
    light: 'light',
    dark: 'dark',
    contrast: 'high contrast',
    projector: 'for a projector',
  },
  close: 'Close',

  // The verdicts and the status line.
  verdicts: 'Verdicts so far',
  agreement: {
    held: 'Agreement',
    violated: 'Agreement broken',
    undecided: 'Agreement',
  },
  validity: {
    held: 'Validity',
    vacuous: 'Validity: no loyal commander',
    undecided: 'Validity',
    violated: 'Validity broken',
  },
  termination: { reached: 'Termination', capped: 'Termination broken', undecided: 'Termination' },
  ruleName: (/** @type {number} */ m) => `OM(${m})`,
  /** The rule as the condition of a sentence. @param {string} rule @param {number} m */
  withRule: (rule, m) =>
    rule === 'flat' ? 'If every message counted as a vote,' : `With OM(${m})`,
  verdictHelp: generalsHelp,
  verdictHidden: 'This is hidden, because it would tell who lies.',
  seeNodes: (/** @type {string[]} */ names) => ` See ${names.join(', ')}.`,
  bound: (/** @type {number} */ n, /** @type {number} */ m, /** @type {number} */ t) =>
    `n = ${n} ${n >= 3 * m + 1 ? '≥' : '<'} 3·${m} + 1${
      t > m ? `, but ${plural(t, 'traitor')} > m = ${m}` : ''
    }`,
  flatBound: 'every message counts as a vote',
  messagesOf: (/** @type {number} */ done, /** @type {number} */ all) =>
    `${number(done)} of ${plural(all, 'message')}`,
  digest: 'digest',
  copyDigest: 'Copy the digest of this run',
  copied: 'Copied.',

  // The timeline.
  timeline: 'Time',
  play: 'Play',
  pause: 'Pause',
  toStart: 'To the start',
  toEnd: 'To the end',
  stepBack: 'Previous event',
  stepOn: 'Next event',
  speed: 'Speed',
  times: (/** @type {number} */ speed) => `${speed}×`,
  round: (/** @type {number} */ round) => `round ${round}`,
  mark: {
    'first-lie': 'first lie',
    'first-silence': 'first missing message',
    'first-decision': 'first ' + 'decision',
    'first-wrong-decision': 'first wrong decision',
    'last-decision': 'last decision',
    'first-unanimous': 'all hold the same value',
    'first-difference': 'first difference',
    fork: 'your change',
    ...network.mark,
  },
  tick: (/** @type {number} */ t, /** @type {number} */ ticks) =>
    `tick ${number(t)} of ${number(ticks)}`,

  // The sentence that says what happens.
  phase: {
    starting: 'Starting',
    running: 'Computing',
    refused: 'Too many messages',
    asking: 'A long run',
    stopped: 'Stopped',
    failed: 'Error',
    start: 'Start of the run',
    end: 'End of the run',
  },
  /** Two generals pass nothing on, but they can confirm what they heard.
   * @param {number} round @param {number} rounds @param {number} n
   * @param {number} narrated the round of the message in the sentence */
  roundLine: (round, rounds, n, narrated) =>
    `Round ${round} of ${rounds} · ${
      narrated > round
        ? 'some generals are ahead'
        : round === 1
          ? 'the order'
          : n > 2
            ? 'passing on'
            : 'a receipt'
    }`,
  /** @param {number} n @param {number} bad @param {number} messages */
  introduction: (n, bad, messages) =>
    `${plural(n, 'general')}, ${bad === 0 ? 'no traitor' : plural(bad, 'traitor')}, ` +
    `${plural(messages, 'message')}. Watch whether the loyal generals decide the same.`,
  bigPlay: 'Play this run',
  computing: 'The run is being computed…',
  progress: (/** @type {number} */ done, /** @type {number | null} */ all) =>
    `${all === null ? '' : `${number(done)} of `}${plural(all ?? done, 'message')} sent`,
  stop: 'Stop',
  stoppedText: 'You stopped this run. You can run it again.',
  runAgain: 'Run again',
  refusedCount: (/** @type {string} */ count, /** @type {string} */ limit) =>
    `This run needs ${number(count)} messages. The page can compute ${number(limit)}.`,
  refusedEstimate: (/** @type {string} */ count, /** @type {string} */ limit) =>
    `This run usually needs about ${number(count)} messages. The page can compute ${number(
      limit,
    )}.`,
  noScenario: 'none',
  unreadable: 'No scenario',
  unreadableText:
    'This link contains no scenario that the page can open. You can choose one from ' + 'the list.',
  openGallery: 'Show the scenarios',
  failedText: 'The run could not be shown. Your scenario is kept. You can try again.',
  notShared: 'This is not the run that was shared.',
  hideTraitors: 'Hide the traitors',

  /** How it ended. */
  endSplit: 'The loyal generals disagree: some attack, others retreat.',
  endNobody: 'No loyal general is left to decide.',
  endCut: 'The run ended before every loyal general had decided.',
  /** @param {number} attack @param {number} retreat generals that decided so, traitors included */
  endHidden: (attack, retreat) =>
    `${plural(attack, 'general')} decided to {a:attack}, ${number(retreat)} to {r:retreat}.`,
  /** @param {number | null} value @param {number | null} order @param {string | null} who */
  endObey: (value, order, who) =>
    order === null
      ? `${decide(who)} to ${said(value)}. The commander is a traitor.`
      : `${decide(who)} to ${said(value)}, as the commander ordered.`,
  /** @param {number | null} value @param {number | null} order @param {string | null} who */
  endDisobey: (value, order, who) =>
    `The loyal commander ordered ${said(order)}, but ${
      who ?? 'all other loyal generals'
    } ${who ? 'decides' : 'decide'} to ${said(value)}.`,
  /** @param {number | null} value @param {string} rule such as "With OM(2)" */
  endOther: (value, rule) => ` ${rule} the decision would be ${said(value)}.`,
  endOtherSplit: (/** @type {string} */ rule) => ` ${rule} they would disagree.`,

  // The panel.
  /** The names of the views. @type {Record<string, string>} */
  views: {
    stage: 'Animation',
    inspector: 'Details',
    graph: 'Execution graph',
    votes: 'Votes',
    table: 'Table',
    chain: 'Chain',
    editor: 'Program',
    logs: 'Logs of the peers',
    spacetime: 'Space-time',
    tree: 'Who told whom',
    compare: 'Compare',
    map: 'Map',
    log: 'Log',
    algorithm: 'How it works',
  },
  panel: 'Details',
  wholeRun: 'The whole run',
  noRun: 'There is no run to show.',
  predictedRun: 'A formula gives this result. No message was sent.',
  hintSelect: 'Select a general or a message to see its details.',
  backToRun: 'The whole run',
  heardOf: (/** @type {string | number} */ x, /** @type {string | number} */ y) =>
    `has received ${number(x)} of ${plural(y, 'message')}`,
  commandsNote: 'gives the order',
  heardFromCommander: 'Heard from the commander',
  ordersAs: 'The order',
  toldOthers: 'Told the others',
  inQueue: 'Waiting for its messenger',
  deliveries: (/** @type {number} */ n) => plural(n, 'message'),
  nothingYet: 'nothing yet',
  mixed: 'different values',
  decision: 'Decision',
  undecided: 'not yet',
  ifNow: 'If it decided now',
  flat: 'Every message',
  /** @param {number} a @param {number} r */
  flatExplained: (a, r) =>
    `If every message counts as a vote, there are ${number(a)} votes for ` +
    `{a:attack} and ${number(r)} for {r:retreat}. ${OM}`,
  noVoteYet: 'There is no message to count yet.',
  /** @param {number} from @param {number} to @param {number} all */
  logPart: (from, to, all) => `Log: events ${number(from)} to ${number(to)} of ${number(all)}`,
  logOf: 'Latest messages',
  logNone: 'Nothing has happened here yet.',
  log: {
    find: 'Find in the log',
    on: 'Next match',
    back: 'Previous match',
    none: 'Nothing found.',
    notYet: (/** @type {number} */ looked) =>
      `Nothing found in ${number(looked)} events. Press again to continue.`,
  },
  logEarlier: (/** @type {number} */ n) => `and ${plural(n, 'earlier event')} in the log`,

  // A message.
  message: (/** @type {string} */ from, /** @type {string} */ to) => capital(`${from} to ${to}`),
  messageRound: (/** @type {number} */ round, /** @type {number} */ rounds) =>
    `Message in round ${round} of ${rounds}`,
  says: 'Says',
  heldTrue: 'Should say',
  isLie: 'A lie',
  honest: 'No lie',
  lieText: (/** @type {number} */ held, /** @type {number} */ value) =>
    `should say ${named(held)}, says ${named(value)}`,
  custody: 'Its path',
  timesHeading: 'Its times',
  queued: 'Ready to send',
  departed: 'Sent',
  arrived: 'Arrived',
  never: 'never',
  at: (/** @type {number} */ t) => `tick ${number(t)}`,
  outcome: {
    delivered: 'It was delivered.',
    lost: 'It was lost on the way.',
    withheld: 'It was never sent: the traitor is silent.',
    cut: 'It came too late: the time limit was over.',
    refused: 'The receiver is not connected to the sender and ignored it.',
    missed: 'The receiver was offline and missed it.',
    rejected: 'The receiver found it invalid.',
    pending: 'It was still on its way when the run ended.',
  },

  // The table of the run.
  tableGeneral: 'General',
  tableHeard: 'Heard',
  tableFlat: 'Count',
  tableFold: 'OM',
  tableDecides: 'Decides',
  traitor: 'traitor',
  loyal: 'loyal',
  crown: 'commander',
  totals: 'Totals',
  /** @param {string | number | bigint} a @param {string | number | bigint} r */
  heardPair: (a, r) => `${number(a)} / ${number(r)}`,
  planNow: 'Common decision',
  planNone: 'none',
  planPending: 'not yet',
  countsNow: 'Counts up to the moment shown.',
  countsEnd: 'Counts up to the end of the run.',

  // Gallery, share, help.
  shareTitle: 'Share this moment',
  helpTitle: 'Keyboard shortcuts',
  keys: {
    play: 'Play or pause',
    on: 'Next event',
    back: 'Previous event',
    start: 'To the start',
    end: 'To the end',
    slower: 'Slower',
    faster: 'Faster',
    tab: 'Open a view',
    undo: 'Undo a change',
    redo: 'Redo a change',
    gallery: 'Scenarios',
    settingsPanel: 'Settings',
    share: 'Share',
    export: 'Export',
    help: 'This list',
    escape: 'Close, or select nothing',
  },
  keyName: {
    'Ctrl+z': 'Ctrl+Z',
    'Ctrl+Shift+z': 'Ctrl+Shift+Z',
    'Ctrl+y': 'Ctrl+Y',
    ' ': 'Space',
    ArrowRight: '→',
    ArrowLeft: '←',
    Home: 'Home',
    End: 'End',
    Escape: 'Esc',
    PageDown: 'Page Down',
    PageUp: 'Page Up',
  },
});
