// In a lesson, the space-time diagram shows only an excerpt of the run: the last few phases that
// have begun. The arrows and vote counts of one node are emphasized.

import { clamp } from '../../trace/clamp.js';
import { cachedTimeScale } from '../../trace/time-scale.js';
import { isUnfinished } from './arrows.js';
import { findPhases } from './phases.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Phase } from './phases.js' */

/**
 * @typedef {object} Excerpt
 * @property {Phase[]} phases
 * @property {number | null} node the emphasized node
 * @property {import('./layout.js').Span} span the visible period, measured on the time scale that
 *   spaces the run's events evenly
 * @property {(id: number) => boolean} has whether a message is drawn
 */

/**
 * When a lesson shows only the latest phases of a run and a new phase begins, the diagram scrolls
 * to it during this fraction of the new phase's duration.
 */
const SLIDE_FRACTION = 0.25;

/**
 * Chooses the part of the run that a lesson's space-time diagram shows at the current tick: the
 * last few phases that have begun.
 * @param {Run} run
 * @param {number} now
 * @param {number | null} node
 * @param {number} maxPhases the maximum number of phases
 * @returns {Excerpt | undefined} undefined if the run has no phases
 */
export function chooseExcerpt(run, now, node, maxPhases) {
  const all = findPhases(run).filter(({ ids }) => ids?.some((id) => !isUnfinished(run.trace, id)));
  if (all.length === 0) return undefined;
  // If the run ends in the middle of some phases, the visible period stops at the end of the last
  // complete phase.
  const visibleUntil =
    all.length < findPhases(run).length ? Math.min(now, all[all.length - 1].until) : now;
  const { position } = cachedTimeScale(run, 'events');
  /** @param {number} tick */
  function phasesAt(tick) {
    const startedCount = all.filter(({ from }) => from < tick).length;
    return all.slice(0, Math.max(startedCount, maxPhases)).slice(-maxPhases);
  }
  /** @param {Phase[]} visiblePhases */
  const spanOf = (visiblePhases) => ({
    start: position(Math.min(now, visiblePhases[0].from)),
    end: position(Math.max(visibleUntil, ...visiblePhases.map(({ until }) => until))),
  });

  const phases = phasesAt(now);
  const newestPhase = phases[phases.length - 1];
  const before = spanOf(phasesAt(newestPhase.from));
  const after = spanOf(phases);
  const slideProgress = clamp(
    (now - newestPhase.from) / (SLIDE_FRACTION * (newestPhase.until - newestPhase.from) || 1),
    0,
    1,
  );
  const span = {
    start: before.start + slideProgress * (after.start - before.start),
    end: before.end + slideProgress * (after.end - before.end),
  };

  // A phase lists only one message per arrow, so also include the others that the same node sends
  // at the same tick.
  const { from, departed } = run.trace.messages;
  const departureKey = (/** @type {number} */ id) => `${from[id]} ${departed[id]}`;
  const departureKeys = new Set(phases.flatMap(({ ids = [] }) => ids.map(departureKey)));
  return { phases, node, span, has: (id) => departureKeys.has(departureKey(id)) };
}
