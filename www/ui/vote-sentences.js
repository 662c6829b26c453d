// The sentences above the animation of a vote: what happens now, and how the run ended.

import { nodeNamesOf } from './node-names.js';
import { failureText } from './program-failure.js';
import { settingOf } from '../programs/index.js';
import { withLetters, stageAt, voteNarrationAt } from '../explain/vote-narration.js';
import { strings } from '../i18n/strings.js';
import { valueName } from '../trace/votes.js';

/** @import { Run } from '../trace/run.js' */
/** @import { VoteNarration } from '../explain/vote-narration.js' */
/** @import { Count } from '../i18n/en/votes.js' */

const words = strings.votes;

/** @param {Run} run @param {number} t @returns {Count[]} the values of the honest peers */
export function holdings(run, t) {
  return withLetters(run, run.index.votes?.counts(t) ?? []);
}

/** The values with which the honest peers started. Some may have changed theirs at once.
 * @param {Run} run @returns {Count[]} */
function startsOf(run) {
  const { votes } = run.index;
  const starts = votes?.loyal.map((id) => votes.heldAfter(0, id)) ?? [];
  return withLetters(
    run,
    run.trace.header.values.map((_, value) => starts.filter((start) => start === value).length),
  );
}

/** @param {Run} run @param {number} bad how many peers are faulty
 * @returns {string} what to look for, before the first message */
export function introduction(run, bad) {
  const { header } = run.trace;
  const peers = header.n - header.clients;
  if (header.traits.valid === 'order') {
    return words.introductionOfOrder(words.said(valueName(header, header.inputs[0])));
  }
  return words.introduction(peers, bad, words.several(startsOf(run)));
}

/** @param {VoteNarration} narration @param {Run} run @param {boolean} hideTraitors */
function sentenceOf(narration, { trace, index }, hideTraitors) {
  const nodeNames = nodeNamesOf(trace.header);
  switch (narration.kind) {
    case 'event': {
      const { facts, decided, loyal } = narration;
      if (hideTraitors) return words.event(facts, nodeNames);
      return facts.kind === 'unanimous'
        ? words.unanimous(facts.letter, facts.round)
        : words.decides(facts, decided, loyal, nodeNames);
    }
    case 'turn':
      if (narration.who === 'client') return words.turnClient(narration.turn.node, nodeNames);
      return narration.who === 'faulty' && !hideTraitors
        ? words.turnFaulty(narration.turn.node, nodeNames)
        : words.turn(narration.turn, nodeNames);
    case 'over':
      return hideTraitors
        ? words.tellHidden(narration.counts)
        : words.roundOver(narration.changed, narration.round, narration.counts);
    case 'relays':
      return words.passOn;
    case 'proposals':
      return words.tellProposals(narration.counts);
    default:
      if (hideTraitors) return words.tellHidden(narration.counts);
      return trace.header.traits.editable
        ? words.tellHeld(narration.counts)
        : words.tellValues(narration.counts, index.votes?.complete ?? true);
  }
}

/**
 * @param {Run} run @param {number} t @param {boolean} hideTraitors
 * @returns {{ kicker: string, sentence: string }}
 */
export function voteSentence(run, t, hideTraitors) {
  const { round, phase } = stageAt(run, t);
  return {
    kicker: run.index.votes?.hasRounds
      ? words.roundLine(round, run.index.votes.rounds, phase)
      : words.running,
    sentence: strings.capital(sentenceOf(voteNarrationAt(run, t, hideTraitors), run, hideTraitors)),
  };
}

/** @param {Run} run @param {string} counts @returns {string} why there was no agreement */
function unfinished({ report, trace, index }, counts) {
  const { stuck_period: period, stuck_since: since } = report.measures;
  if (period === 1) return words.endStill(since, counts);
  if (period !== undefined) return words.endCycle(period, since, counts);
  if (trace.header.traits.observer) return words.endCapped(report.rounds, counts);
  const loyal = index.votes?.deciders ?? [];
  const open = loyal.filter((id) => report.decisions[id] === null).length;
  return words.endOpen(open, loyal.length, counts);
}

/** Says which values the peers started with. @param {Run} run @returns {string} */
export function startSentence(run) {
  const { header } = run.trace;
  return ['sender', 'order'].includes(settingOf(header.scenario, 'promise') ?? '')
    ? words.senderStarted(words.said(valueName(header, run.index.votes?.heldAfter(0, 0) ?? null)))
    : words.started(words.several(startsOf(run)));
}

/** @param {Run} run @returns {string} the reason for the verdict on validity */
function validitySentence(run) {
  const { traits, scenario } = run.trace.header;
  const validity = run.report.verdict?.validity;
  if ((settingOf(scenario, 'promise') ?? 'unanimous') !== 'unanimous') return startSentence(run);
  if (traits.valid !== 'unanimous') {
    return validity === 'violated' ? words.endWrong : words.endRight;
  }
  if (validity === 'violated') return startSentence(run);
  return validity === 'held' ? words.endKept : words.endEither;
}

/** @param {Run} run @returns {string} how it ended */
export function voteEnding(run) {
  const { trace, index, report } = run;
  if (!report.verdict) return failureText(run);
  const loyal = index.votes?.deciders ?? [];
  if (loyal.length === 0) return words.endNobody;
  const counts = words.held(holdings(run, trace.header.ticks));
  const { lost_rounds: lost = 0, wrong_stops: wrong = 0 } = report.measures;
  const after = (lost > 0 ? words.endLost(lost) : '') + (wrong > 0 ? words.wrongStops(wrong) : '');
  const { agreement } = report.verdict;
  if (agreement === 'held') {
    const letter = report.decisions[loyal[0]];
    const rounds = index.votes?.hasRounds ? report.rounds : null;
    return words.endAgreed(letter, rounds) + validitySentence(run) + after;
  }
  if (agreement === 'undecided') return unfinished(run, counts) + after;
  const names = loyal.map((id) => report.decisions[id]);
  const split = trace.header.values.map((letter) => ({
    letter,
    count: names.filter((name) => name === letter).length,
  }));
  return words.endSplit(words.several(split)) + after;
}
