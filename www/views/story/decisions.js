// Builds the Story entries for algorithms in which nodes hold values, may lie about them, and
// decide on one.

import { group } from 'd3-array';
import { t, tFor } from '../../i18n/index.js';
import { readCell, recordedOutcome } from '../../trace/decode.js';
import { eventsByKind } from '../../trace/events-by-kind.js';
import { lockstepRound } from '../../trace/lockstep.js';
import { runningHonestNodes } from '../../trace/votes.js';
import { eventText, joinSentences } from '../../ui/events.js';
import { nodePhraseFor } from '../../ui/names.js';
import { countsText, valueText } from '../../ui/values.js';
import { byzantineText, eventEntry, firstEventEntries, recordedRound } from './entries.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Entry } from './entries.js' */

/** The story reports the first decision for at most this many different values. */
const REPORTED_VALUES_MAX = 3;
/**
 * If the lies of a run are listed one by one in its schedule, rather than produced by a strategy,
 * the Story reports at most this many of them.
 */
const CHOSEN_LIES_MAX = 6;

/**
 * The opening text of a story: the inputs of the honest nodes, and which nodes are Byzantine.
 * @param {Run} run
 */
export function inputsText(run) {
  const { header } = run.trace;
  // Query tick -1, so that faults scheduled at tick 0 do not yet apply.
  const inputs = runningHonestNodes(run, -1).map((node) => {
    // A node that crashes before it starts has an input, but does not record it.
    const unrecorded = run.index.faults.isCrashed(0, node) ? header.inputs[node] : null;
    return run.index.votes.valueAfterRound(0, node) ?? unrecorded ?? null;
  });
  return joinSentences(
    inputs.length > 0 && t('story-inputs', { counts: countsText(header, inputs) }),
    byzantineText(header),
  );
}

/**
 * The tick at which the Story reports a lie: when it departs, or halfway if that is the start of the
 * run or of a round in lockstep. Such a start has its own headline, and its messages are not yet
 * easy to see.
 * @param {Run['trace']} trace
 * @param {number} id
 */
function lieTick({ header, messages: { departed, arrived } }, id) {
  const { from = 0, to = header.ticks } = lockstepRound(header, departed[id]) ?? {};
  return departed[id] === from ? Math.floor((from + Math.min(arrived[id], to)) / 2) : departed[id];
}

/**
 * Returns the Story entries for a run's lies. If the lies come from a strategy, only the first one
 * is reported. If the schedule lists them individually, the first few are reported.
 * @param {Run} run
 * @param {Uint32Array} lies the ids of the messages that are lies, in order of departure
 * @param {(id: number) => { key: string, args?: object }} [wording] returns the translation key and
 *   any extra arguments with which to describe a lie
 * @returns {Entry[]}
 */
export function lieEntries(run, lies, wording = () => ({ key: 'story-lie' })) {
  const { header, messages } = run.trace;
  const name = nodePhraseFor(header);
  const count = header.settings.strategy === 'honest' ? CHOSEN_LIES_MAX : 1;
  return Array.from(lies.subarray(0, count), (id) => ({
    tick: lieTick(run.trace, id),
    round: recordedRound(run, messages.round[id]),
    text: tFor(header, wording(id).key, {
      ...wording(id).args,
      node: name(messages.from[id]),
      peer: name(messages.to[id]),
      held: valueText(header, messages.held[id]),
      value: valueText(header, messages.value[id]),
      outcome: recordedOutcome(run.trace, id),
    }),
    momentNames: ['first-lie'],
    message: id,
  }));
}

/**
 * Returns a list with the Story entry for the first message that a faulty node withholds. The list
 * is empty if no message is withheld.
 * @param {Run} run
 * @param {Uint32Array} [events] the events in which messages are withheld
 */
export const silenceEntries = (run, events = eventsByKind(run.trace).events('withhold')) =>
  firstEventEntries(run, events, ['first-silence']);

/**
 * Lists the decisions that the Story may report.
 * @param {Run} run
 * @returns {number[]} the decision events of nodes that are not Byzantine
 */
export function honestDecisions({ trace, index }) {
  const { events } = trace;
  return [...eventsByKind(trace).events('decide')].filter(
    (event) =>
      readCell(events.value, event) !== null &&
      !index.faults.isByzantine(events.time[event], events.node[event]),
  );
}

/**
 * Returns Story entries for the first decision on each value, and for the last decision. The other
 * decisions need no entry, because the Story's final entry summarizes them all.
 * @param {Run} run
 * @param {number[]} decisions the ids of the decision events
 * @param {(event: number) => string} [textOf]
 * @returns {Entry[]}
 */
export function decisionEntries(run, decisions, textOf = (event) => eventText(run, event)) {
  const { time, value } = run.trace.events;
  const byValue = group(decisions, (event) => value[event]);
  const firstPerValue = Array.from(byValue.values(), ([first]) => first);
  const last = decisions[decisions.length - 1];
  // A decision at the very end of the run is left to the story's final entry.
  const isLastReported =
    decisions.length > firstPerValue.length && time[last] < run.trace.header.ticks;
  return [...firstPerValue.slice(0, REPORTED_VALUES_MAX), ...(isLastReported ? [last] : [])].map(
    (event, i) => ({
      ...eventEntry(run, event, textOf(event)),
      isRepeat: i > 0 && byValue.size === 1,
      momentNames:
        time[event] === time[last] ? ['first-decision', 'last-decision'] : ['first-decision'],
    }),
  );
}

/**
 * A sentence that counts the decisions by value.
 * @param {Run} run
 * @param {number[]} decisions the ids of the decision events
 * @returns {string} empty if there are no decisions
 */
export function decidedText({ trace: { header, events } }, decisions) {
  const values = decisions.map((event) => events.value[event]);
  if (values.length === 0) return '';
  return tFor(header, 'story-decided', { counts: countsText(header, values) });
}

/**
 * Returns a sentence that says which value the nodes agreed on, or an empty string if the verdicts
 * do not confirm agreement. It also names the round, unless the agreement was lost at some point or
 * the run was cut off.
 * @param {Run} run
 */
export function agreementText({ trace: { header }, index: { votes, faults }, report }) {
  const { verdict, decisions, rounds, measures, limit } = report;
  const { termination, convergence = termination, agreement = convergence } = verdict;
  const decision = decisions.find((value, node) => value !== null && !header.faulty.includes(node));
  if (convergence !== 'held' || agreement !== 'held' || !decision) return '';
  return t('story-agreed', {
    value: valueText(header, header.values.indexOf(decision)),
    rounds,
    hasRounds: votes.hasRounds && !measures.lost_rounds && !limit,
    // Selects a wording without “all honest nodes”, which would wrongly include nodes that crashed
    // or stopped lying.
    hasCrash: header.faulty.some((node) => !faults.isByzantine(header.ticks, node)),
  });
}
