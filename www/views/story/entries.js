// The story of a run: a short list of its main events. A family gives those that it knows. The
// faults, the violations and the end are added here, in the same way for all families.

import { errorText, limitText, violationText } from '../../i18n/core.js';
import { t, tFor } from '../../i18n/index.js';
import { groupBy } from '../../trace/binary-search.js';
import { withoutClients } from '../../trace/clients.js';
import { byKind } from '../../trace/events-by-kind.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { earlierFirst, tickOf } from '../../trace/time.js';
import { eventText, failureText, sentences } from '../../ui/events.js';
import { nodesText } from '../../ui/names.js';
import { labelOf, neutralLabel, reasonText } from '../verdicts.js';

/** @import { Header, Violation } from '../../pkg/types.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * One moment of a story. Its sentences have the markup of `coloredText`.
 * @typedef {object} Entry
 * @property {number} tick
 * @property {string} text
 * @property {number} [round] of its event, where rounds overlap and a tick has no round
 * @property {string} [wrong] what is violated at this moment; it follows the text, in red
 * @property {string} [wrongBefore] what earlier entries have told as violated. Only the sentence
 *   above the stage repeats it
 * @property {string[]} [names] by which a link can name the moment, as in `at=first-lie`
 * @property {number | null} [node] which the stage marks meanwhile
 * @property {number | null} [event] of the trace, which space-time marks
 * @property {number | null} [message] which space-time highlights
 * @property {boolean} [isRemark] a lesson says it, and the run waits while it is read
 */

/** How a link names the first violation. */
const VIOLATION = 'first-wrong-decision';
/** The most faults of one kind that a story tells. */
const FAULTS_MAX = 6;
/** Entries of one tick become one, as long as it has at most so many characters. */
const JOINED_MAX = 150;

/**
 * What an algorithm's UI narrates about a run.
 * @typedef {object} Narrative
 * @property {string} start the text of the first entry
 * @property {Entry[]} events in any order; entries with the same tick keep their order
 * @property {string} end the text of the last entry, without the violations and the limit
 */

/**
 * Makes the `story` of an algorithm's UI. The story adds the faults, the violations and the limit to
 * the algorithm's narrative, is sorted by time, and is cached for each run.
 * @param {(run: Run) => Narrative} narrate
 */
export const defineStory = (narrate) =>
  memoizeWeak((/** @type {Run} */ run) => completed(run, narrate(run)));

/** @type {(run: Run, narrative: Narrative) => Entry[]} */
function completed(run, { start, events, end }) {
  const { ticks, settings } = run.trace.header;
  const faults = faultsOf(run);
  // Within a tick, a message is sent before a fault hits it, and a crash ends what its node does.
  const isLate = (/** @type {(typeof faults)[0]} */ { kind, message }) =>
    kind === 'crash' || message !== null;
  const all = [
    ...faultEntries(
      run,
      faults.filter((fault) => !isLate(fault)),
    ),
    ...firstOfMany(run, 'offline', ['first-crash']),
    ...events,
    ...(Number(settings.loss) > 0 ? firstOfMany(run, 'lose') : []),
    ...faultEntries(run, faults.filter(isLate)),
  ];
  const entries = joined(all.map((entry) => ({ ...entry, tick: Math.min(entry.tick, ticks) })));
  const violations = violationsOf(run);
  for (const { tick, wrong } of violations.filter((one) => one.tick < ticks)) {
    const entry = entries.findLast((one) => one.tick === tick);
    if (entry && entry.text.length + wrong.length <= JOINED_MAX)
      Object.assign(entry, { wrong, names: [...(entry.names ?? []), VIOLATION] });
    else entries.push({ tick, round: entry?.round, text: '', wrong, names: [VIOLATION] });
  }
  entries.sort(earlierFirst);
  const names = violations.length > 0 ? ['last-decision', VIOLATION] : ['last-decision'];
  const last = { ...lastEntry(run, end, violations), names };
  return [{ tick: 0, text: start }, ...entries, last];
}

/**
 * Merges short entries of one moment, and removes those that only repeat the entry before them.
 * @param {Entry[]} entries
 * @returns {Entry[]} by time
 */
function joined(entries) {
  /** @type {Entry[]} */
  const result = [];
  for (const entry of entries.toSorted(earlierFirst)) {
    const last = result.at(-1);
    const isSameMoment = last?.tick === entry.tick && last.round === entry.round;
    if (last && last.text.endsWith(entry.text)) continue;
    if (isSameMoment && last.text.length + entry.text.length <= JOINED_MAX) {
      last.text = sentences(last.text, entry.text);
      last.names = [...(last.names ?? []), ...(entry.names ?? [])];
    } else result.push(entry);
  }
  return result;
}

/**
 * @param {Run} run
 * @returns {{ tick: number, wrong: string, labels: string[] }[]} those of one tick together, with
 *   the reason of the first
 */
function violationsOf(run) {
  const { header } = run.trace;
  const violations = run.report.violations.filter((one) => !neutralLabel(header, one));
  const byTick = groupBy(violations, (one) => Math.min(tickOf(one), header.ticks));
  return Array.from(byTick, ([tick, all]) => {
    const labels = all.map(({ property }) => `${labelOf(header, property, 'violated')}.`);
    return {
      tick,
      labels,
      wrong: sentences(...labels.with(0, wrongText(header, all[0]))),
    };
  });
}

/**
 * What is violated, and why.
 * @param {Header} header
 * @param {Violation} violation
 */
export function wrongText(header, violation) {
  const { property, reason, error, end } = violation;
  const label = `${labelOf(header, property, 'violated')}.`;
  // The reason of a property in Python would repeat its label.
  if (reason === 'false') return sentences(label, error && errorText(error));
  // That the run is over goes without saying in its last entry.
  const isObvious = ['stop', 'rest'].includes(end?.code ?? '');
  return sentences(label, reasonText(header, { ...violation, end: isObvious ? null : end }));
}

/**
 * How the run ended. It names every verdict of the core that is violated or open.
 * @param {Run} run
 * @param {string} end
 * @param {ReturnType<typeof violationsOf>} violations
 * @returns {Entry}
 */
function lastEntry(run, end, violations) {
  const { report } = run;
  const { ticks } = run.trace.header;
  const wrongBefore = sentences(
    ...violations.flatMap((one) => (one.tick < ticks ? one.labels : [])),
  );
  const wrong = violations.find((one) => one.tick === ticks)?.wrong;
  const error = failureText(run) || (report.property_error && violationText(report.property_error));
  if (error) return { tick: ticks, text: '', wrongBefore, wrong: sentences(wrong, error) };
  // The reason of such a violation names the limit already.
  const isLimitTold = report.violations[0]?.end?.code === report.limit?.code;
  const text = sentences(
    end,
    assumptionsText(run.trace.header),
    report.limit && !isLimitTold && limitText(report.limit),
  );
  return { tick: ticks, text: text || t('story-over'), wrongBefore, wrong };
}

/**
 * Lists every assumption of the algorithm that the run does not meet. It names no cause.
 * @param {Header} header
 */
const assumptionsText = ({ broken_assumptions: broken }) =>
  sentences(
    broken.length > 0 && t('story-assumption'),
    ...broken.map((one) => t(`story-assumption.${one.name}`, one)),
    broken.some((one) => 'has_crash' in one && one.has_crash) && t('story-assumption.crash'),
  );

/**
 * The requests that a scenario makes by itself are no faults.
 * @param {Run} run
 */
function faultsOf({ index, report }) {
  const scheduled = new Set(report.schedule?.map(({ event }) => event));
  return index.faults.all.filter(({ kind, event }) => kind !== 'request' || scheduled.has(event));
}

/**
 * @param {Run} run
 * @param {ReturnType<typeof faultsOf>} faults
 * @returns {Entry[]}
 */
function faultEntries(run, faults) {
  // A fault that makes a lie is told as that lie.
  const others = faults.filter(
    ({ kind, message }) => !(kind === 'alter' && message !== null && run.index.isLie(message)),
  );
  // Of equal faults on the messages of one link, the first stands for all.
  const alike = groupBy(others, ({ event, kind, node, peer, message }) =>
    message === null ? event : `${kind} ${node} ${peer}`,
  );
  return [...groupBy(alike.values(), ([{ kind }]) => kind).values()].flatMap((ofKind) =>
    ofKind.slice(0, FAULTS_MAX).map(([{ event }, ...more], i) => {
      const omitted = i === FAULTS_MAX - 1 ? ofKind.slice(FAULTS_MAX).flat().length : 0;
      const text = sentences(
        eventText(run, event),
        more.length > 0 && t('story-more', { count: more.length }),
        omitted > 0 && t('story-more.omitted', { count: omitted }),
      );
      return eventEntry(run, event, text);
    }),
  );
}

/**
 * The first event of a kind that chance causes, and how many there are in the whole run.
 * @param {Run} run
 * @param {'lose' | 'offline'} kind
 * @param {string[]} [names]
 */
function firstOfMany(run, kind, names) {
  const events = byKind(run.trace).events(kind);
  const total = events.length > 1 && t(`story-more.${kind}`, { count: events.length });
  return firstEvent(run, events, names).map((one) => ({
    ...one,
    text: sentences(one.text, total),
  }));
}

/**
 * @param {Run} run
 * @param {number} event
 * @returns {Entry}
 */
export const eventEntry = (run, event, text = eventText(run, event)) => ({
  tick: run.trace.events.time[event],
  round: run.ui.roundOf?.(run, event),
  text,
});

/**
 * Tells the first of some things of one kind, and begins again after each crash, partition or the
 * like. So the reader learns what a fault has led to.
 * @template {{ tick: number }} T
 * @param {Run} run
 * @param {T[]} all by time
 * @param {number} most
 * @param {(one: T) => Entry} entryOf
 * @returns {Entry[]}
 */
export function firstAfterEachFault(run, all, most, entryOf) {
  const faults = faultsOf(run).filter(({ message }) => message === null);
  const told = faults.slice(0, FAULTS_MAX);
  const periods = groupBy(all, ({ tick }) => told.findLastIndex((fault) => fault.tick <= tick));
  return [...periods.values()].flatMap((some) => some.slice(0, most).map(entryOf));
}

/**
 * The first of some events of one kind, if there is any.
 * @param {Run} run
 * @param {Uint32Array} events
 * @param {string[]} [names]
 * @returns {Entry[]}
 */
export const firstEvent = (run, events, names) =>
  Array.from(events.subarray(0, 1), (event) => ({ ...eventEntry(run, event), names }));

/**
 * How many nodes take part, and which are Byzantine.
 * @param {Run} run
 */
export function participantsText({ trace: { header } }) {
  const { byzantine } = header;
  const { strategy } = header.settings;
  const count = byzantine.length;
  return sentences(
    tFor(header, 'story-participants', { n: withoutClients(header) }),
    count > 0 &&
      tFor(header, 'story-faulty', { count, strategy, nodes: nodesText(header, byzantine) }),
  );
}
