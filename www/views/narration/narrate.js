// What to say about a run at a moment. The first of these that applies is told: the end, a change
// by the reader, the introduction, the messages of the followed node, or what the family tells.

import { limitText, titleOfProperty, violationText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { current } from '../../store/history.js';
import { followedNode } from '../../store/lesson-state.js';
import { upperBound } from '../../trace/binary-search.js';
import { playbackSectionAt, playbackSpeedAt } from '../../trace/playback-speed.js';
import { eventText, failureText, sentences } from '../../ui/events.js';
import { editText } from '../../ui/fault-menus.js';
import { READING_MS } from '../../ui/live-region.js';
import { nodeNamesOf } from '../../ui/names.js';
import { isFiltered } from '../stage/scene.js';
import { reasonText } from '../verdicts.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * What a family tells. The sentences have the markup of `coloredText`.
 * @typedef {object} Narration
 * @property {(run: Run) => string} start
 * @property {(run: Run, tick: number, state: State) => string} during
 * @property {(run: Run) => string} end without the violations, which follow it
 * @property {(run: Run, state: State, commands: Commands) => unknown} [next] buttons after the end
 */

/** The importance of single messages, and of lies. @type {Record<string, number>[]} */
const [MESSAGE_WEIGHTS, LIE_WEIGHTS] = [
  { decide: 7, lose: 6, cut: 6, withhold: 6, arrive: 3, depart: 2, send: 1, silence: 1, miss: 1 },
  { depart: 5, send: 4, arrive: 4 },
];
/** How many events back a single message is recent, and any other event. */
const [RECENT_MESSAGE_EVENTS, RECENT_EVENTS] = [24, 3000];

/** @param {State} state @param {Run} run @param {string | null} hint what to look for in this
 *   run */
export function narrate(state, run, hint) {
  if (state.now >= Math.min(state.ticks, run.trace.header.ticks)) return endingOf(run);
  const change = recentChange(state, run);
  if (change) return change;
  if (state.now === 0) return hint ?? run.family.narration.start(run);
  const tick = narratedTick(state, run);
  const followed = followedNode(state, run);
  if (followed === null || !isFiltered({ followedNode: followed, trace: run.trace }))
    return run.family.narration.during(run, tick, state);
  const [count, all] = [tick, Infinity].map((at) => run.index.arrivals(at, followed).length);
  const node = nodeNamesOf(run.trace.header).name(followed);
  return t('narration-followed', { node, count, all });
}

/** While the run plays, a sentence stays long enough to be read.
 * @param {State} state @param {Run} run */
function narratedTick({ now, playing, speed }, { trace }) {
  const { from, pace } = playbackSectionAt(trace, now);
  return playing ? now - ((now - from) % (READING_MS * pace * speed)) : now;
}

/** The newest edit, as long as the playhead is near it. @param {State} state @param {Run} run */
function recentChange({ history, now, playing, speed }, run) {
  const { schedule = [] } = run.report;
  const made = current(history)?.edit;
  if (made?.tick === now && !playing && schedule.every(({ missed }) => missed === null)) {
    return `${editText(made, run)}.`;
  }
  const since = now - READING_MS * playbackSpeedAt(run.trace, now) * (playing ? speed : 1);
  const scheduled = new Set(schedule.map(({ event }) => event));
  const last = run.index.faults.all.findLast(
    (one) => since < one.tick && one.tick <= now && scheduled.has(one.event),
  );
  return last && now > 0 ? eventText(run, last.event) : null;
}

/** How a run ended. Verdicts and their reasons are those of the core. @param {Run} run */
export function endingOf(run) {
  const { report } = run;
  const error = failureText(run) || (report.property_error && violationText(report.property_error));
  if (error) return sentences(violationsText(run), error);
  const open = Object.keys(report.verdict).filter((name) => report.verdict[name] === 'open');
  // The reason of such a violation names the limit already.
  const isLimitTold = report.violations[0]?.end?.code === report.limit?.code;
  const text = sentences(
    run.family.narration.end(run),
    violationsText(run),
    report.limit && !isLimitTold && limitText(report.limit),
    open.length > 0 && t('ending-open', { properties: open.map(titleOfProperty).join(', ') }),
  );
  return text || t('narration-over');
}

/** All violated properties, and the reason of the first. The badges have all reasons.
 * @param {Run} run */
function violationsText({ trace: { header }, report: { violations } }) {
  const [first] = violations;
  if (!first) return '';
  const properties = violations.map(({ property }) => titleOfProperty(property)).join(', ');
  // That the algorithm has stopped goes without saying here.
  const end = first.end?.code === 'stop' ? null : first.end;
  return sentences(t('ending-violated', { properties }), reasonText(header, { ...first, end }));
}

/**
 * The most important recent event, and the latest of equals.
 * @param {Run} run @param {number} tick
 * @param {(kind: string, event: number) => number | undefined} weightOf
 * @param {{ span?: number, reach?: number }} recent how many ticks and events back an event is
 *   recent
 * @returns {number | null} an event
 */
export function recentEvent({ trace }, tick, weightOf, { span = Infinity, reach = RECENT_EVENTS }) {
  const { header, events } = trace;
  const end = upperBound(events.time, tick);
  let best = null;
  let bestWeight = 0;
  for (
    let event = end - 1;
    event >= Math.max(end - reach, 0) && events.time[event] > tick - span;
    event--
  ) {
    const weight = weightOf(header.kinds[events.kind[event]], event) ?? 0;
    if (weight > bestWeight) [best, bestWeight] = [event, weight];
  }
  return best;
}

/** The same where single messages are told. @param {Run} run @param {number} tick */
export function recentMessage(run, tick) {
  const { events } = run.trace;
  /** @param {string} kind @param {number} event */
  const weightOf = (kind, event) =>
    (kind in LIE_WEIGHTS && run.index.isLie(events.message[event]) ? LIE_WEIGHTS : MESSAGE_WEIGHTS)[
      kind
    ];
  const reach = Math.min(RECENT_MESSAGE_EVENTS, Math.ceil(events.length / 16));
  return recentEvent(run, tick, weightOf, { reach });
}

/** How many nodes a run has, and how many are faulty at any time. @param {Run} run */
export const participantsOf = ({ trace: { header } }) => ({
  n: header.n - header.clients,
  faulty: header.faulty.filter((node) => node < header.n - header.clients).length,
});
