// What is true of runs side by side: which of them break a property, and who cannot tell two apart.

import { t } from '../../i18n/index.js';
import { inboxes } from '../../trace/compare.js';
import { sentences } from '../../ui/events.js';

/** @import { Capabilities } from '../../pkg/types.js' */
/** @import { LessonState } from '../../store/lesson-state.js' */
/** @import { Run } from '../../trace/run.js' */

/** Whether a run is drawn as a commander and two lieutenants, each of which may be a group.
 * @param {{ n: number, capabilities: Capabilities }} run its header or its preview
 * @param {number} groupSize */
export const isTriangle = ({ n, capabilities }, groupSize) =>
  n === 3 * groupSize && (capabilities.commander || capabilities.valid === 'order');

/** @param {Run} run @param {number} tick @returns {string | null} the property that is broken */
export const violationIn = ({ index }, tick) =>
  ['agreement', 'validity'].find((name) => index.verdict(tick, name).status === 'violated') ?? null;

/** Whether a node is honest in two runs, and has by now received all that it will: the same in both.
 * @param {Run} here @param {Run} there @param {number} node @param {number} tick */
export function hasSameInbox(here, there, node, tick) {
  if ([here, there].some(({ trace }) => trace.header.bad.includes(node))) return false;
  const all = inboxes(here, there, node, Infinity);
  const isOver = [here, there].every(
    ({ index }) => index.arrivals(tick, node).length === all.length,
  );
  return all.length > 0 && isOver && all.every((pair) => pair.here === pair.there);
}

/** The sentence above the worlds.
 * @param {LessonState} lesson @param {number} tick @param {boolean} hasEnded */
export function narrateWorlds({ runs, attempts, guess }, tick, hasEnded) {
  const broken = runs.map((run, i) => {
    const property = violationIn(run, tick);
    return property !== null && t(`worlds-broken.${property}`, { world: i + 1 });
  });
  const moment = t(hasEnded ? 'worlds-end' : 'worlds-moment');
  return {
    kicker: attempts.find(({ value }) => value === guess)?.label ?? t('lesson-view.worlds'),
    sentence: sentences(...broken) || moment,
  };
}
