// Builds the story of a run: a short list of its main events, each with a tick and a sentence. The
// algorithm's UI supplies its own events once per run, and `defineStory` adds the faults, the
// violations and the ending in the same way for all algorithms.
//
// The sentence above the stage, the "Story" tab, the marks on the timeline and the playback speed
// are all derived from the Story. views/story/displayed.js decides which Story is displayed.

import { group, pairs, sort } from 'd3-array';
import { errorText, limitText, violationText } from '../../i18n/core-texts.js';
import { mostSpecificKey, t, tFor, tIfDefined } from '../../i18n/index.js';
import { nonClientCount } from '../../trace/client-commands.js';
import { eventsByKind } from '../../trace/events-by-kind.js';
import { memoize, memoizeWeak } from '../../trace/memoize.js';
import { earlierFirst } from '../../trace/time.js';
import { tickInRun } from '../../trace/timeline.js';
import { eventText, programFailureText, joinSentences } from '../../ui/events.js';
import { nodesPhrase } from '../../ui/names.js';
import { verdictLabel, neutralLabel, reasonText } from '../verdicts.js';

/** @import { Header, Violation } from '../../pkg/types.js' */
/** @import { AppliedFault } from '../../trace/faults.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * One entry of a story. Its texts use the markup of `coloredText`.
 * @typedef {object} Entry
 * @property {number} tick
 * @property {string} text its first sentence is the headline, and has at most 100 characters in
 *   English. Witnesses, conditions and caveats follow
 * @property {number} [round] the round of its event, for runs in which rounds overlap so that the
 *   tick does not determine the round
 * @property {string} [failure] the failure at this moment. It is shown in red before the text, and
 *   is the headline instead
 * @property {string} [earlierFailure] the run's main failure, if an earlier entry has reported it.
 *   The last headline repeats it, but the Story does not
 * @property {string[]} [momentNames] the names by which a link can refer to this moment, as in
 *   `at=first-lie`
 * @property {number | null} [node] the node that the stage highlights during this entry
 * @property {number | null} [event] the trace event that the space-time diagram marks
 * @property {number | null} [message] the message that the space-time diagram highlights
 * @property {boolean} [isRepeat] true if the entry says the same as one beside it. The Story does
 *   not list it, but it is still the headline of its moment, and links can refer to it
 * @property {boolean} [isRemark] true if the entry is a comment that a lesson adds to the run.
 *   Playback pauses so that the user can read it
 */

/**
 * The name by which a link refers to the moment of a run's first violation, as in
 * `at=first-wrong-decision`.
 */
const VIOLATION_MOMENT = 'first-wrong-decision';
/**
 * The assumptions that bound the faulty nodes. They are the usual lesson of a failure, so the last
 * entry names one that is broken. The badge of the violation lists all broken assumptions.
 */
const BOUNDS = ['generals_for_traitors', 'honest_majority'];
/** A story reports at most this many faults of one kind. */
const REPORTED_FAULTS_MAX = 6;

/**
 * The part of a run's Story that the algorithm's UI supplies. `defineStory` adds the faults, the
 * violations and the ending.
 * @typedef {object} Narrative
 * @property {string} startText the text of the first entry
 * @property {Entry[]} entries in any order; entries with the same tick keep their order
 * @property {string} endText the text of the last entry. `defineStory` adds the violations, and any
 *   limit that cut the run off
 * @property {boolean} [isEndTextMain] true if the last headline does not repeat an earlier violation
 * @property {string} [notes] explanations that follow all other text of the last entry
 */

/**
 * Creates the `story` function for an algorithm's UI. `narrate` supplies the algorithm's own
 * entries. Entries are then added for faults, violations and any limit that cut the run off. The
 * finished Story is sorted by time and cached.
 * @param {(run: Run, followed: number | null) => Narrative} narrate `followed` is the node whose
 *   viewpoint the stage shows, if any
 * @returns {(run: Run, followed?: number | null) => Entry[]}
 */
export function defineStory(narrate) {
  const stories = memoizeWeak((/** @type {Run} */ run) =>
    memoize((/** @type {number | null} */ followed) => completeStory(run, narrate(run, followed))),
  );
  return (run, followed = null) => stories(run)(followed);
}

/** @type {(run: Run, narrative: Narrative) => Entry[]} */
function completeStory(run, { startText, entries: algorithmEntries, ...ending }) {
  const { ticks, settings } = run.trace.header;
  const faults = reportedFaults(run);
  // Within a tick, report crashes and message faults last: a message is sent before a fault hits
  // it, and a crash ends its node's activity.
  const comesLastInTick = (/** @type {(typeof faults)[0]} */ fault) =>
    fault.message !== null || (fault.kind === 'crash' && !isUndoneAtOnce(fault, faults));
  const all = [
    ...faultEntries(
      run,
      faults.filter((fault) => !comesLastInTick(fault)),
    ),
    ...firstLossOrOutageEntries(run, 'offline', ['first-crash']),
    ...algorithmEntries,
    ...(Number(settings.loss) > 0 || Number(settings.miss) > 0
      ? firstLossOrOutageEntries(run, 'lose')
      : []),
    ...faultEntries(run, faults.filter(comesLastInTick)),
  ];
  const violations = violationEntries(run);
  const entries = [...all, ...violations.filter(({ tick }) => tick < ticks)]
    .map((entry) => ({ ...entry, tick: Math.min(entry.tick, ticks) }))
    .sort(earlierFirst)
    .filter(({ text }, i, sorted) => !text || text !== sorted[i - 1]?.text);
  // A violation belongs to the round of the event that causes it.
  for (const [before, entry] of pairs(entries))
    if (entry.failure && entry.tick === before.tick) entry.round = before.round;
  const momentNames =
    violations.length > 0 ? ['last-decision', VIOLATION_MOMENT] : ['last-decision'];
  return [
    { tick: 0, text: startText },
    ...entries,
    { ...lastEntry(run, ending, violations), momentNames },
  ];
}

/**
 * Whether the node of a crash restarts in the same tick.
 * @param {AppliedFault} crash
 * @param {AppliedFault[]} faults
 */
const isUndoneAtOnce = ({ event, tick, node }, faults) =>
  faults.some(
    (one) => one.kind === 'restart' && one.node === node && one.tick === tick && one.event > event,
  );

/**
 * One entry for each tick with violations. It names them all, but explains only the main one.
 * @param {Run} run
 * @returns {Entry[]} that of the main property first, and then the latest
 */
function violationEntries(run) {
  const { header } = run.trace;
  const violations = sort(
    run.report.violations.filter((violation) => !neutralLabel(header, violation)),
    ({ property }) => run.ui.verdicts?.relevance(run)[property] !== 'main',
    ({ ms }) => -ms,
  );
  const byTick = group(violations, (violation) => tickInRun(header, violation));
  return Array.from(byTick, ([tick, [main, ...others]]) => {
    const { failure, text } = violationTexts(run, main);
    const otherFailures = others.map((violation) => violationTexts(run, violation).failure);
    return {
      tick,
      failure,
      text: joinSentences(text, ...otherFailures),
      momentNames: [VIOLATION_MOMENT],
    };
  });
}

/**
 * Returns two texts about a violation: `failure` says which property failed, and `text` gives the
 * details, such as the nodes and values involved. By default, `failure` is the label of the
 * property's badge. An algorithm can supply a plainer sentence under the key
 * `story-wrong.<property>`.
 * @param {Run} run
 * @param {Violation} violation
 */
export function violationTexts({ trace: { header } }, violation) {
  const { property, reason, error, end, item } = violation;
  const args = { rounds: Number(header.settings.rounds), end: end?.code ?? '', item };
  const specificText = tIfDefined(mostSpecificKey(header, `story-wrong.${property}`), args);
  const failure = specificText ?? `${verdictLabel(header, property, 'violated')}.`;
  // For a Python property that returned false, the reason would only repeat the label.
  if (reason === 'false') return { failure, text: error ? errorText(error) : '' };
  // Omit why the run has ended where that is obvious, or where `failure` has counted the rounds.
  const isObvious = ['stop', 'rest', specificText && 'rounds'].includes(end?.code ?? '');
  return {
    failure,
    text: reasonText(header, { ...violation, end: isObvious ? null : end }),
  };
}

/**
 * The final entry of a story: how the run ended, with its violations, errors and limit.
 * @param {Run} run
 * @param {Omit<Narrative, 'startText' | 'entries'>} ending
 * @param {Entry[]} violations
 * @returns {Entry}
 */
function lastEntry(run, { endText, notes, isEndTextMain }, violations) {
  const { report } = run;
  const { header } = run.trace;
  const tick = header.ticks;
  const finalViolation = violations.find((violation) => violation.tick === tick);
  const error =
    programFailureText(run) || (report.property_error && violationText(report.property_error));
  if (error)
    return {
      tick,
      failure: error,
      text: joinSentences(finalViolation?.failure, finalViolation?.text),
    };
  // If a limit, such as the maximum time, cut the run off, say so, unless the explanation of the
  // first violation already names that limit.
  const isLimitReported = report.violations[0]?.end?.code === report.limit?.code;
  const bound = header.broken_assumptions.find(({ name }) => BOUNDS.includes(name));
  const text = joinSentences(
    endText,
    finalViolation?.text,
    violations.length > 0 &&
      bound &&
      `${t('story-assumption', { count: 1 })} ${tFor(header, `story-assumption.${bound.name}`, bound)}`,
    report.limit && !isLimitReported && limitText(report.limit),
    report.output?.timeouts &&
      t('core-hint.timeouts', { timeouts: report.output.timeouts.join(', ') }),
  );
  const earlierFailure =
    isEndTextMain || violations[0] === finalViolation ? undefined : violations[0].failure;
  return {
    tick,
    text: joinSentences(text || t('story-over'), notes),
    failure: finalViolation?.failure,
    earlierFailure,
  };
}

/**
 * Returns the faults that the Story reports. The trace lists client requests among the faults too;
 * these are reported only if the schedule asked for them.
 * @param {Run} run
 */
function reportedFaults({ index, report }) {
  const scheduledEvents = new Set(report.schedule?.map(({ event }) => event));
  return index.faults.all.filter(
    ({ kind, event }) => kind !== 'request' || scheduledEvents.has(event),
  );
}

/**
 * @param {Run} run
 * @param {ReturnType<typeof reportedFaults>} faults
 * @returns {Entry[]}
 */
function faultEntries(run, faults) {
  // Skip altered messages that count as lies of their sender, because the algorithm's UI already
  // supplies Story entries for lies.
  const others = faults.filter(
    ({ kind, message }) => !(kind === 'alter' && message !== null && run.index.deviates(message)),
  );
  // Group faults of the same kind on the same link, and report only the first of each group.
  const faultGroups = group(others, ({ event, kind, node, peer, message }) => {
    const newValue = kind === 'alter' ? run.trace.events.value[event] : '';
    return message === null ? event : `${kind} ${node} ${peer} ${newValue}`;
  });
  return [...group(faultGroups.values(), ([{ kind }]) => kind).values()].flatMap((groupsOfKind) =>
    groupsOfKind.slice(0, REPORTED_FAULTS_MAX).map(([{ event }, ...repeats], i) => {
      const omitted =
        i === REPORTED_FAULTS_MAX - 1 ? groupsOfKind.slice(REPORTED_FAULTS_MAX).flat().length : 0;
      const text = joinSentences(
        eventText(run, event),
        repeats.length > 0 && t('story-more', { count: repeats.length }),
        omitted > 0 && t('story-more.omitted', { count: omitted }),
      );
      return eventEntry(run, event, text);
    }),
  );
}

/**
 * A story entry for the first random loss or outage, with the total number in the run.
 * @param {Run} run
 * @param {'lose' | 'offline'} kind
 * @param {string[]} [momentNames]
 */
function firstLossOrOutageEntries(run, kind, momentNames) {
  const events = eventsByKind(run.trace).events(kind);
  const total = events.length > 1 && t(`story-more.${kind}`, { count: events.length });
  return firstEventEntries(run, events, momentNames).map((entry) => ({
    ...entry,
    text: joinSentences(entry.text, total),
  }));
}

/**
 * Returns `round` if a Story entry needs it, or undefined if the tick alone identifies the round.
 * The tick is ambiguous when each node counts its own rounds. It is also ambiguous in a Python
 * program, where one round ends and the next begins at the same tick.
 * @param {Run} run
 * @param {number} round 0 if none was recorded
 */
export const recordedRound = ({ trace, index, ui }, round) =>
  (ui.clock?.isLocal || trace.header.program) && index.votes.hasRounds && round > 0
    ? round
    : undefined;

/**
 * A story entry for an event of the trace.
 * @param {Run} run
 * @param {number} event
 * @returns {Entry}
 */
export const eventEntry = (run, event, text = eventText(run, event)) => ({
  tick: run.trace.events.time[event],
  round: run.ui.clock?.roundOf?.(run, event) ?? recordedRound(run, run.trace.events.round[event]),
  text,
});

/**
 * Creates Story entries for the first few items of a run, and for the first few after each fault,
 * so that the user sees what the fault led to. `maxPerPeriod` says how many to take each time.
 * @template {{ tick: number }} T
 * @param {Run} run
 * @param {T[]} all sorted by time
 * @param {number} maxPerPeriod
 * @param {(one: T) => Entry} entryOf
 * @returns {Entry[]}
 */
export function firstAfterEachFault(run, all, maxPerPeriod, entryOf) {
  const faults = reportedFaults(run).filter(({ message }) => message === null);
  const firstFaults = faults.slice(0, REPORTED_FAULTS_MAX);
  const periods = group(all, ({ tick }) =>
    firstFaults.findLastIndex((fault) => fault.tick <= tick),
  );
  return [...periods.values()].flatMap((items) => items.slice(0, maxPerPeriod).map(entryOf));
}

/**
 * Returns a list with the Story entry for the first of the given events, or an empty list if there
 * are no events.
 * @param {Run} run
 * @param {Uint32Array} events
 * @param {string[]} [momentNames]
 * @returns {Entry[]}
 */
export const firstEventEntries = (run, events, momentNames) =>
  Array.from(events.subarray(0, 1), (event) => ({ ...eventEntry(run, event), momentNames }));

/**
 * Sentences that say how many nodes take part, and which are Byzantine.
 * @param {Run} run
 */
export const participantsText = ({ trace: { header } }) =>
  joinSentences(
    tFor(header, 'story-participants', { n: nonClientCount(header) }),
    byzantineText(header),
  );

/**
 * A sentence that names the Byzantine nodes, if there are any.
 * @param {Header} header
 */
export function byzantineText(header) {
  const { byzantine } = header;
  const { strategy } = header.settings;
  const count = byzantine.length;
  return (
    count > 0 &&
    tFor(header, 'story-faulty', { count, strategy, nodes: nodesPhrase(header, byzantine) })
  );
}
