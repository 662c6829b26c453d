// Every sentence about votes in English. {a:A} stands for a value in its colour; u, the proposal
// that proposes nothing, is written as a question mark.

import { capital, number, plural, signedBy } from './format.js';
import { benorHelp, majorityHelp, promiseHelp } from './verdicts.js';

/** @import { Facts } from '../../explain/event-facts.js' */
/** @import { NodeNames } from './index.js' */

/** @typedef {{ letter: string, count: number }} Count how many hold or said a value */
/**
 * @typedef {object} Turn what a peer did when it was its turn
 * @property {number} node @property {string} before @property {string} now
 * @property {Count[]} heard
 */

/** @param {string | null} letter @returns {string} the value as a coloured letter */
const said = (letter) =>
  letter === null ? 'nothing' : `{${letter}:${letter === 'u' ? '?' : letter.toUpperCase()}}`;
/** @param {Count[]} counts */
const several = (counts) =>
  counts
    .filter(({ count }) => count > 0)
    .map(({ letter, count }) => `${said(letter)} ${number(count)}`)
    .join(' · ');
/** @param {Count[]} counts */
const held = (counts) => several(counts) || 'no value';

/** @param {number} since */
const round = (since) => (since === 0 ? 'the start' : `round ${number(since)}`);
/** @param {number} round @param {boolean} [withoutRounds] */
const during = (round, withoutRounds) => (withoutRounds ? '' : ` in round ${round}`);

/** @param {number} node @param {number | null} peer @param {NodeNames} nodes */
const other = (node, peer, nodes) => (node === peer ? 'itself' : nodes.name(peer ?? 0));
/** @param {Facts} facts */
const lieNote = ({ lie, heldLetter }) =>
  lie ? ` This is a lie: it should say ${said(heldLetter)}.` : '';
/** @param {Facts} facts @param {NodeNames} nodes */
const notes = (facts, nodes) =>
  `${lieNote(facts)}${
    facts.signers.length > 0 ? ` The message is ${signedBy(facts.signers.map(nodes.name))}.` : ''
  }${facts.fields ? ` Also in the message: ${facts.fields}.` : ''}`;
/** The kind of a message, its value, or both.
 * @param {Pick<Facts, 'messageKind' | 'letter'>} facts */
const content = (facts, letter = facts.letter) =>
  facts.messageKind
    ? `“${facts.messageKind}”${letter === 'u' ? '' : ` ${said(letter)}`}`
    : said(letter);
/** What it says that another peer said. @param {Facts} facts @param {NodeNames} nodes */
const claim = ({ letter, about }, nodes) =>
  `“${capital(nodes.name(about ?? 0))} said ${said(letter)}”`;
/** @param {Facts} facts @param {string} who @param {NodeNames} nodes */
const message = (facts, who, nodes) => {
  const { letter, phase, about } = facts;
  if (about !== null) return `tells ${who}: ${claim(facts, nodes)}`;
  if (facts.messageKind) return `sends ${content(facts)} to ${who}`;
  if (phase !== 2) return `tells ${who}: ${said(letter)}`;
  return letter === 'u'
    ? `proposes nothing (${said('u')}) to ${who}`
    : `proposes ${said(letter)} to ${who}`;
};

/** @type {Record<string, (facts: Facts, nodes: NodeNames) => string>} */
const EVENTS = {
  send: (facts, nodes) =>
    `${nodes.name(facts.node)} ${message(
      facts,
      other(facts.node, facts.peer, nodes),
      nodes,
    )}.${notes(facts, nodes)}`,
  depart: ({ node, peer, ...facts }, nodes) =>
    `The message ${content(facts)} from ${nodes.name(
      node,
    )} is on its way to ${other(node, peer, nodes)}.`,
  arrive: (facts, nodes) => {
    const from = other(facts.node, facts.peer, nodes);
    return `${nodes.name(facts.node)} hears ${
      facts.about === null
        ? `${content(facts)} from ${from}`
        : `from ${from}: ${claim(facts, nodes)}`
    }.${notes(facts, nodes)}`;
  },
  lose: ({ node, peer, ...facts }, nodes) =>
    `The message ${content(facts)} from ${nodes.name(
      node,
    )} to ${other(node, peer, nodes)} is lost.`,
  reject: ({ node, peer, ...facts }, nodes) =>
    `${nodes.name(node)} rejects the message ${content(
      facts,
    )} from ${other(node, peer, nodes)}: a signature is not genuine.`,
  withhold: ({ node, peer, ...facts }, nodes) =>
    `${nodes.name(node)} should tell ${other(
      node,
      peer,
      nodes,
    )} ${content(facts, facts.heldLetter)}, but sends nothing.`,
  cut: ({ node, peer, ...facts }, nodes) =>
    `The run ends before the message ${content(facts)} from ${nodes.name(
      node,
    )} arrives at ${other(node, peer, nodes)}.`,
  silence: ({ node, peer }, nodes) =>
    `${nodes.name(node)} notices that no message came from ${nodes.name(peer ?? 0)}.`,
  decide: ({ node, letter, round, withoutRounds }, nodes) =>
    `${nodes.name(node)} decides ${said(letter)}${during(round, withoutRounds)}.`,
  hold: ({ node, letter, round, withoutRounds }, nodes) =>
    round === 0
      ? `${nodes.name(node)} starts with value ${said(letter)}.`
      : `${nodes.name(node)} changes to value ${said(letter)}${during(round, withoutRounds)}.`,
  toss: ({ node, letter, round, withoutRounds }, nodes) =>
    `${nodes.name(node)} tosses a coin${during(
      round,
      withoutRounds,
    )}. The result is ${said(letter)}.`,
  unanimous: ({ letter, round }) =>
    `After round ${round} all honest peers hold value ${said(letter)}.`,
};

export const votes = Object.freeze({
  said,
  several,
  held,
  role: { loyal: 'Honest peer', faulty: 'Faulty peer', client: 'Client, does not vote' },
  untitled: (/** @type {string} */ algorithm, /** @type {number} */ n, /** @type {number} */ bad) =>
    `${algorithm}: ${plural(n, 'peer')}, ${bad === 0 ? 'none faulty' : `${number(bad)} faulty`}`,

  // Verdicts, timeline and the line of figures.
  verdictHelp: {
    majority: majorityHelp,
    neighbours: majorityHelp,
    benor: benorHelp,
    consistency: benorHelp,
    program: benorHelp,
  },
  promiseHelp,
  byObserver: ' Here a value that all of them hold counts as their decision.',
  butCommander: ' The commander does not have to decide.',
  validity: {
    held: 'Validity',
    violated: 'Validity broken',
    undecided: 'Validity',
    vacuous: 'Validity: any value',
  },
  termination: { reached: 'Termination', capped: 'Termination broken', undecided: 'Termination' },
  round: (/** @type {number} */ round) => `round ${round}`,
  loyalOf: (/** @type {number} */ loyal, /** @type {number} */ n) =>
    `${number(loyal)} of ${plural(n, 'peer')} honest`,
  bound: {
    'n>=3f+1': (/** @type {number} */ left, /** @type {number} */ right) =>
      `n = ${left} ${left >= right ? '≥' : '<'} 3f + 1 = ${right}`,
    'n>=5f+1': (/** @type {number} */ left, /** @type {number} */ right) =>
      `n = ${left} ${left >= right ? '≥' : '<'} 5f + 1 = ${right}`,
    'n>=2f+1': (/** @type {number} */ left, /** @type {number} */ right) =>
      `n = ${left} ${left >= right ? '≥' : '<'} 2f + 1 = ${right}`,
  },

  // The sentence that says what happens.
  start: 'Start of the run',
  /** @param {number} n @param {number} bad @param {string} counts */
  introduction: (n, bad, counts) =>
    `${plural(n, 'peer')}, ${bad === 0 ? 'none' : number(bad)} of them faulty. The honest peers ` +
    `start with ${counts}. Watch whether they agree on one value.`,
  introductionOfOrder: (/** @type {string} */ value) =>
    `Peer 0 is the commander and starts with ${value}. Watch whether the others agree.`,
  computing: 'The run is being computed…',
  running: 'During the run',
  roundLine: (
    /** @type {number} */ round,
    /** @type {number} */ rounds,
    /** @type {number | null} */ phase,
  ) =>
    `Round ${number(round)} of ${number(rounds)}${
      phase === null ? '' : phase === 1 ? ' · phase 1, values' : ' · phase 2, proposals'
    }`,
  /** @param {Count[]} counts @param {boolean} all */
  tellValues: (counts, all) =>
    `Every peer tells ${all ? 'all others' : 'its neighbours'} its ` +
    `value. The honest peers hold ${held(counts)}.`,
  passOn: 'Every peer tells the others which values it heard.',
  /** @param {Count[]} counts */
  tellHeld: (counts) => `The honest peers hold ${held(counts)}.`,
  /** @param {Count[]} proposals */
  tellProposals: (proposals) => {
    const open = proposals.find(({ letter }) => letter === 'u')?.count ?? 0;
    const list = several(proposals.filter(({ letter }) => letter !== 'u'));
    return `Every peer proposes a value that it heard often enough: ${list || 'none'}.${
      open === 0 ? '' : ` ${plural(open, 'peer proposes', 'peers propose')} nothing (${said('u')}).`
    }`;
  },
  /** @param {Turn} turn @param {NodeNames} nodes */
  turn: ({ node, before, now, heard }, nodes) =>
    `${capital(nodes.name(node))} heard ${several(heard) || 'nothing'}. It ${
      before === now ? `keeps value ${said(now)}` : `changes from ${said(before)} to ${said(now)}`
    }.`,
  turnFaulty: (/** @type {number} */ node, /** @type {NodeNames} */ nodes) =>
    `${capital(nodes.name(node))} is faulty. It may tell its neighbours anything.`,
  turnClient: (/** @type {number} */ node, /** @type {NodeNames} */ nodes) =>
    `${capital(nodes.name(node))} is a client. Its value does not count.`,
  /** @param {number} changed @param {number} round @param {Count[]} counts */
  roundOver: (changed, round, counts) =>
    `Round ${round} is over. ${
      changed === 0 ? 'No value' : plural(changed, 'value')
    } changed. Now the honest peers hold ${held(counts)}.`,
  /** @param {Facts} facts @param {number} decided @param {number} loyal @param {NodeNames} nodes */
  decides: (facts, decided, loyal, nodes) =>
    `${EVENTS.decide(facts, nodes)} ${number(decided)} of ${plural(
      loyal,
      'honest peer',
    )} ${decided === 1 ? 'has' : 'have'} decided.`,
  /** @param {string | null} letter @param {number} round */
  unanimous: (letter, round) =>
    `After round ${round} all honest peers hold value ${said(letter)}. ` +
    'They cannot know this. An observer sees it.',

  /** While the faulty peers are hidden. @param {Count[]} counts of all peers */
  tellHidden: (counts) => `The peers hold ${held(counts)}.`,

  // How it ended.
  endNobody: 'No honest peer takes part.',
  endAgreed: (/** @type {string | null} */ letter, /** @type {number | null} */ rounds) =>
    `All honest peers agree on ${said(letter)}${
      rounds === null ? '' : ` after ${plural(rounds, 'round')}`
    }.`,
  endRight: ' This was the most common value at the start.',
  endWrong: ' This was not the most common value at the start.',
  endKept: ' All of them started with this value.',
  started: (/** @type {string} */ counts) => ` The honest peers started with ${counts}.`,
  senderStarted: (/** @type {string} */ value) => ` Peer 0 started with ${value}.`,
  endEither: ' The peers started with different values.',
  endLost: (/** @type {number} */ rounds) =>
    ` In ${plural(rounds, 'later round')} some of them held another value.`,
  endSplit: (/** @type {string} */ counts) => `The honest peers do not agree: ${counts}.`,
  endStill: (/** @type {number} */ since, /** @type {string} */ counts) =>
    `The honest peers never agree. Since ${round(since)} no value changes: ${counts}.`,
  endCycle: (
    /** @type {number} */ period,
    /** @type {number} */ since,
    /** @type {string} */ counts,
  ) =>
    `The honest peers never agree. Since ${round(
      since,
    )} their values repeat every ${plural(period, 'round')}. Now: ${counts}.`,
  endCapped: (/** @type {number} */ rounds, /** @type {string} */ counts) =>
    `The honest peers did not agree in ${plural(rounds, 'round')}: ${counts}.`,
  /** @param {number} open @param {number} loyal @param {string} counts */
  endOpen: (open, loyal, counts) =>
    `${
      open === loyal
        ? 'No honest peer decides'
        : `${number(open)} of ${plural(loyal, 'honest peer')} never ${
            open === 1 ? 'decides' : 'decide'
          }`
    }. At the end they hold ${counts}.`,
  wrongStops: (/** @type {number} */ nodes) =>
    ` ${plural(nodes, 'peer')} stopped too early, with another value than most.`,

  // The details of the run, a peer and a message.
  hintSelect: 'Select a peer or a message to see its details.',
  holdNow: 'Values of the honest peers',
  rounds: 'Finished rounds',
  roundsOf: (/** @type {number} */ over, /** @type {number} */ all) =>
    `${number(over)} of ${number(all)}`,
  tosses: 'Coins tossed',
  lost: 'Rounds in which agreement was lost',
  stops: 'Peers that stopped too early',
  hideTraitors: 'Hide the faulty peers',
  tablePeer: 'Peer',
  tableStart: 'Start',
  tableNow: 'Holds',
  tableDecided: 'Decided',
  inRound: (/** @type {number | null} */ round) => (round === null ? '' : `round ${round}`),
  more: (/** @type {number} */ count) =>
    `and ${plural(count, 'more peer')}. Select one in the animation or in “Votes”.`,
  holds: 'Holds',
  startedWith: 'Started with',
  changed: 'Changed its value',
  times: (/** @type {number} */ count) => (count === 0 ? 'never' : plural(count, 'time')),
  neighbours: 'Neighbours',
  everybody: (/** @type {number} */ n) => `all ${number(n)}`,
  lastHeard: 'Heard last',
  heardOf: (
    /** @type {number} */ round,
    /** @type {number} */ phase,
    /** @type {number} */ phases,
    /** @type {number} */ count,
  ) =>
    `${plural(count, 'message')} of round ${number(round)}${phases > 1 ? `, phase ${phase}` : ''}`,
  heardAbout: 'Heard about each peer',
  mostCommonCounts:
    'The numbers say how many messages name a value. For each peer, the most ' +
    'common value counts.',
  heardFrom: (/** @type {number} */ count) =>
    `the last message from each of ${plural(count, 'neighbour')}`,
  proposes: 'Proposes',
  coin: 'Coin of the last round',
  decided: 'Decided',
  notYet: 'not yet',
  observer: 'an observer ends the vote',
  faultyNote:
    'This peer is faulty, so its value does not count. An honest peer would hold this ' + 'value.',
  messageAbout: (/** @type {string} */ peer) => `Passes on what ${peer} said`,
  messageOf: (/** @type {number} */ round, /** @type {number | null} */ phase) =>
    `Message in round ${number(round)}${
      phase === null ? '' : `, phase ${phase}: ${phase === 1 ? 'values' : 'proposals'}`
    }`,
  nobody: 'nobody',
  timesHeading: 'Its times',
  honest: 'No lie',
  heldTrue: 'Should say',
  says: 'Says',
  kind: 'Kind',
  variables: 'State and timers',
  timer: (/** @type {string} */ name) => `Timer “${name}”`,
  firesIn: (/** @type {number} */ ms) => `fires in ${number(ms)} ms`,
  statesTruncated: 'This run is too long to record the states up to this moment.',
  fieldsTruncated: 'This run is too long to record the fields of all messages.',
  withheldOutcome: 'It was never sent: the faulty peer is silent.',
  cutOutcome: 'It was still on its way when the run ended.',
  lieText: (/** @type {string | null} */ held, /** @type {string | null} */ value) =>
    `should say ${said(held)}, says ${said(value)}`,

  /** @param {string[]} names  in the order of signing */
  signed: (names) => `${capital(signedBy(names))}.`,

  /** @param {Facts} facts @param {NodeNames} nodes */
  event: (facts, nodes) => capital(EVENTS[facts.kind]?.(facts, nodes) ?? facts.kind),
});
