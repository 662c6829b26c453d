// Selects the Story to display, and its entry at the current tick. The Story describes the run, or
// the checker's counterexample, or several runs shown side by side. A lesson can replace parts of
// it with its own comments (remarks).

import { counterexampleStepText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { findExample } from '../../store/examples.js';
import { shownCounterexample } from '../../store/counterexample.js';
import { followedNode, showsOnlyFollowedNode } from '../../store/followed-node.js';
import { sideBySideRuns } from '../../store/state.js';
import { maxEndTick } from '../../trace/run.js';
import { memoizeLast } from '../../trace/memoize.js';
import { earlierFirst } from '../../trace/time.js';
import { tickInRun } from '../../trace/timeline.js';
import { nodePhrase } from '../../ui/names.js';
import { verdictLabel } from '../verdicts.js';
import { violationTexts } from './entries.js';

/** @import { Explanation } from '../../store/counterexample.js' */
/** @import { Remark } from '../../store/rules.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Entry } from './entries.js' */

/** @type {Entry[]} */
const NO_STORY = [];
/** The codes of counterexample steps that are not about one particular node. */
const GLOBAL_STEP_CODES = ['inputs', 'byzantines', 'no_faults'];
/** Matches the boundary between two sentences, except inside the markup of a value. */
const SENTENCE_END = /(?<=[.?!])(?=\s+[\p{Lu}\d“„{])(?![^{]*\})/u;

/** @param {string} text */
export const firstSentence = (text) => text.split(SENTENCE_END, 1)[0];

/**
 * The story to display for the current state. Repeated calls return the same array.
 * @param {State} state
 * @param {Run | null} run
 * @returns {Entry[]} sorted by time
 */
export function displayedStory(state, run) {
  if (!run || state.phase !== 'ready') return NO_STORY;
  const { rules, scenario, edit } = state;
  const runs = sideBySideRuns(state);
  if (runs === state.comparison?.runs) return comparisonStory(runs);
  const report = shownCounterexample(state);
  const followed = followedNode(state, run);
  // Hide the remarks while the run is frozen (they would give an answer away),
  // and after the user edits the run (they describe the original run).
  const hasRemarks = !rules.isFrozen && !edit && !state.isOpening;
  const story = composeStory(
    run,
    scenario,
    report,
    runs,
    hasRemarks && rules.remarks,
    followed,
    // An algorithm that follows a node by itself says on the stage what it leaves out.
    run.ui.viewpoint?.node(state, run) == null,
    state.ticks,
  );
  return rules.hidesFailures ? withoutFailures(story) : story;
}

/** The Story without its red verdicts. */
const withoutFailures = memoizeLast((/** @type {Entry[]} */ story) =>
  story.map((entry) => ({ ...entry, failure: '', earlierFailure: '' })),
);

const composeStory = memoizeLast(
  /**
   * @param {Run} run
   * @param {string} scenario
   * @param {Explanation | null} report
   * @param {readonly Run[]} worlds
   * @param {readonly Remark[] | false} remarks
   * @param {number | null} followed
   * @param {boolean} isFiltered whether following a node hides the other messages without notice
   * @param {number} lastTick
   */
  (run, scenario, report, worlds, remarks, followed, isFiltered, lastTick) => {
    // If the checker found this run for a Python program, the checker's list of steps becomes the
    // Story. A built-in algorithm keeps its usual Story.
    if (report && run.trace.header.program) return counterexampleStory(run, report);
    if (worlds.length > 0) return withRemarks(worldsStory(worlds), remarks || [], worlds, lastTick);
    const [start, ...rest] = run.ui.story(run, followed);
    const example = findExample(scenario);
    if (example?.ending) rest.push({ .../** @type {Entry} */ (rest.pop()), text: example.ending });
    const text =
      (isFiltered && followedText(run, followed)) || (example?.description ?? start.text);
    return withRemarks([{ ...start, text }, ...rest], remarks || [], [run], lastTick);
  },
);

/**
 * @param {Run} run
 * @param {number | null} node
 */
function followedText({ trace }, node) {
  if (node === null || !showsOnlyFollowedNode({ followedNode: node, trace })) return null;
  return t('story-followed', { node: nodePhrase(trace.header, node) });
}

/**
 * @param {Run} run
 * @param {Explanation} report
 * @returns {Entry[]}
 */
function counterexampleStory(run, { story, violation }) {
  const { header, events } = run.trace;
  const steps = story.map((step) => ({
    tick: tickInRun(header, step),
    text: counterexampleStepText(step),
    node: GLOBAL_STEP_CODES.includes(step.code) ? null : step.node,
    event: step.event,
    message: step.message && step.event !== null ? events.message[step.event] : null,
  }));
  if (!violation) return steps;
  return [...steps, { tick: tickInRun(header, violation), ...violationTexts(run, violation) }];
}

/**
 * The story for a lesson's side-by-side runs, with the first violation of each.
 * @param {readonly Run[]} worlds
 * @returns {Entry[]}
 */
function worldsStory(worlds) {
  const end = maxEndTick(worlds);
  const violations = worlds.flatMap(({ trace: { header }, report }, i) =>
    report.violations.slice(0, 1).map((violation) => ({
      tick: tickInRun(header, violation),
      text: '',
      failure: t('worlds-violated', {
        world: i + 1,
        label: verdictLabel(header, violation.property, 'violated'),
      }),
    })),
  );
  const failure = violations.map((entry) => entry.failure).join(' ');
  return [
    { tick: 0, text: t('worlds-moment') },
    ...violations.filter(({ tick }) => tick < end).sort(earlierFirst),
    { tick: end, text: t('worlds-end'), failure },
  ];
}

/**
 * When the user compares two runs side by side, the Story has only a start and an end entry,
 * because each run is described by its own caption.
 */
const comparisonStory = memoizeLast(
  /**
   * @param {readonly Run[]} runs
   * @returns {Entry[]}
   */
  (runs) => [
    { tick: 0, text: t('comparison-moment') },
    { tick: maxEndTick(runs), text: t('worlds-end') },
  ],
);

/**
 * Merges a lesson's comments on a run (remarks) into the Story. A remark replaces the entries in
 * its period. Where remarks overlap, the last one in the lesson's text wins.
 * @param {Entry[]} entries
 * @param {readonly Remark[]} remarks
 * @param {readonly Run[]} runs
 * @param {number} lastTick the last tick that the playhead can reach
 * @returns {Entry[]}
 */
function withRemarks(entries, remarks, runs, lastTick) {
  const end = maxEndTick(runs);
  const timedRemarks = remarks.map(({ text, node, from, until }) => {
    const tick = Math.min(from ?? end, lastTick);
    return { tick, text, node, isRemark: true, until: until ?? Infinity };
  });
  const remarkAt = (/** @type {number} */ tick) =>
    timedRemarks.findLast((remark) => remark.tick <= tick && tick < remark.until);
  return [
    ...entries.filter(({ tick }) => !remarkAt(tick)),
    ...timedRemarks.filter((remark) => remarkAt(remark.tick) === remark),
  ].sort(earlierFirst);
}

/**
 * Returns the entries to show in the "Story" tab and on the timeline. Each comes with its index in
 * the full Story. If a lesson has added its own comments (remarks), only those are shown.
 * @param {Entry[]} story
 */
export function listedEntries(story) {
  const all = story.map((entry, index) => ({ ...entry, index }));
  const remarks = all.filter(({ isRemark }) => isRemark);
  return remarks.length > 0 ? remarks : all.filter(({ isRepeat }) => !isRepeat);
}

/**
 * Returns the index of the Story entry at the playhead. If several entries have the same tick,
 * `state.entry` chooses among them. By default the last of them is used, or the first at the very
 * start of the run.
 * @param {Pick<State, 'now' | 'ticks' | 'entry'>} state
 * @param {Entry[]} story
 * @returns {number} -1 if the playhead is before all entries
 */
export function currentEntryIndex({ now, ticks, entry }, story) {
  const latest = story.findLastIndex(({ tick }) => tick <= now);
  if (entry !== null && story[entry]?.tick === story[latest]?.tick) return entry;
  return now === 0 && ticks > 0 ? Math.min(latest, 0) : latest;
}

/**
 * The story entry at the playhead.
 * @param {State} state
 * @param {Run | null} run
 * @returns {Entry | undefined}
 */
export function shownEntry(state, run) {
  const story = displayedStory(state, run);
  return story[currentEntryIndex(state, story)];
}
