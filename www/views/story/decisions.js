// The entries of a story about nodes that hold values, lie about them, and decide on one.

import { t, tFor } from '../../i18n/index.js';
import { groupBy } from '../../trace/binary-search.js';
import { present } from '../../trace/decode.js';
import { byKind } from '../../trace/events-by-kind.js';
import { runningHonest } from '../../trace/votes.js';
import { eventText, sentences } from '../../ui/events.js';
import { nodeNamesOf } from '../../ui/names.js';
import { countsText, valueText } from '../../ui/values.js';
import { eventEntry, firstEvent, participantsText } from './entries.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Entry } from './entries.js' */

/** The first decision is told for so many different values. */
const VALUES_MAX = 3;
/** So many lies are told if the schedule has chosen them one by one. */
const CHOSEN_LIES_MAX = 6;

/** @param {Run} run */
export function inputsText(run) {
  const { header } = run.trace;
  // Faults of the schedule come after the start, even at tick 0.
  const inputs = runningHonest(run, -1).map((node) => run.index.votes.heldAfter(0, node));
  return sentences(
    participantsText(run),
    inputs.length > 0 && t('story-inputs', { counts: countsText(header, inputs) }),
  );
}

/**
 * The first lie of a strategy, or the lies of the schedule.
 * @param {Run} run
 * @param {Uint32Array} lies messages, by departure
 * @returns {Entry[]}
 */
export function lieEntries(run, lies) {
  const { header, messages } = run.trace;
  const { name } = nodeNamesOf(header);
  const count = header.settings.strategy === 'honest' ? CHOSEN_LIES_MAX : 1;
  return Array.from(lies.subarray(0, count), (id) => ({
    // At the start, no message can be seen yet.
    tick: messages.departed[id] || Math.min(messages.arrived[id], header.ticks) >> 1,
    text: sentences(
      tFor(header, 'story-lie', {
        node: name(messages.from[id]),
        peer: name(messages.to[id]),
        held: valueText(header, messages.held[id]),
        value: valueText(header, messages.value[id]),
      }),
      header.outcomes[messages.outcome[id]] !== 'delivered' && t('story-lie.undelivered'),
    ),
    names: ['first-lie'],
    message: id,
  }));
}

/**
 * The first message that a faulty node does not send.
 * @param {Run} run
 */
export const silenceEntries = (run) =>
  firstEvent(run, byKind(run.trace).events('withhold'), ['first-silence']);

/**
 * @param {Run} run
 * @returns {number[]} the events in which nodes that do not lie decide
 */
export function decisionsOf({ trace, index }) {
  const { events } = trace;
  return [...byKind(trace).events('decide')].filter(
    (event) =>
      present(events.value, event) !== null &&
      !index.faults.byzantine(events.time[event], events.node[event]),
  );
}

/**
 * The first decision for each value, and the last one. The end of the story tells how all have decided.
 * @param {Run} run
 * @param {number[]} decisions events
 * @param {(event: number) => string} [textOf]
 * @returns {Entry[]}
 */
export function decisionEntries(run, decisions, textOf = (event) => eventText(run, event)) {
  const { time, value } = run.trace.events;
  const byValue = groupBy(decisions, (event) => value[event]);
  const firsts = Array.from(byValue.values(), ([first]) => first);
  const last = decisions[decisions.length - 1];
  // The last entry of a story reports a decision that ends the run.
  const isLastReported = decisions.length > firsts.length && time[last] < run.trace.header.ticks;
  return [...firsts.slice(0, VALUES_MAX), ...(isLastReported ? [last] : [])].map((event) => ({
    ...eventEntry(run, event, textOf(event)),
    names: time[event] === time[last] ? ['first-decision', 'last-decision'] : ['first-decision'],
  }));
}

/**
 * @param {Run} run
 * @param {number[]} decisions events
 * @returns {string} empty if there is none
 */
export function decidedText({ trace: { header, events } }, decisions) {
  const values = decisions.map((event) => events.value[event]);
  if (values.length === 0) return '';
  return tFor(header, 'story-decided', { counts: countsText(header, values) });
}

/**
 * The common value, if the verdicts say that there is one. The sentence names a round only if the
 * nodes have kept that value ever since.
 * @param {Run} run
 */
export function agreementText({ trace: { header }, index: { votes, faults }, report }) {
  const { verdict, decisions, rounds, measures, limit } = report;
  const { termination, convergence = termination, agreement = convergence } = verdict;
  const decision = decisions.find((one, node) => one !== null && !header.faulty.includes(node));
  if (convergence !== 'held' || agreement !== 'held' || !decision) return '';
  return t('story-agreed', {
    value: valueText(header, header.values.indexOf(decision)),
    rounds,
    hasRounds: votes.hasRounds && !measures.lost_rounds && !limit,
    // “All honest nodes” would include a node that has crashed or has stopped lying.
    hasCrash: header.faulty.some((node) => !faults.byzantine(header.ticks, node)),
  });
}
