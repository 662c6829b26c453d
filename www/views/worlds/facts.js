// What is true of runs side by side: which of them break a property, and who cannot tell two apart.

import { titleOfProperty } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { absent } from '../../trace/decode.js';
import { literalOf, valueName } from '../../trace/votes.js';
import { sentences } from '../../ui/events.js';

/** @import { Header, Valid } from '../../pkg/types.js' */
/** @import { LessonState } from '../../store/lesson-state.js' */
/** @import { Run } from '../../trace/run.js' */

/** Whether a run is drawn as a commander and two lieutenants, each of which may be a group.
 * @param {Header | Valid} run its header or its preview @param {number} groupSize */
export function isTriangle(run, groupSize) {
  const { problem } = 'settings' in run ? run.settings : run.values;
  return (
    run.n === 3 * groupSize &&
    (('family' in run ? run.family === 'generals' : run.commander !== null) ||
      problem === 'generals')
  );
}

/** @param {Run} run @param {number} tick @returns {string | null} the first violated property */
export const violationIn = ({ trace, index }, tick) =>
  trace.header.properties.find(({ name }) => index.verdict(tick, name).violation)?.name ?? null;

/** All that a node receives in a run: the values by round, phase and path. A literal stands for
 * itself, because it may have another name in another run.
 * @param {Run} run @param {number} node @returns {Map<string, string>} */
function inboxOf({ trace: { header, rows, messages }, index }, node) {
  const arrivals = node < header.n ? index.arrivals(Infinity, node) : [];
  const ids = Array.from(arrivals, (row) => rows.message[row]);
  return new Map(
    ids
      .filter((id) => id !== absent(rows.message))
      .map((id) => {
        const name = valueName(header, messages.value[id]) ?? '';
        const key = `${messages.round[id]}.${messages.phase[id]}:${index.path(id).join('>')}`;
        return [key, literalOf(name) || name];
      }),
  );
}

/** Whether a node is honest in two runs, and has by now received all that it will: the same in both.
 * @param {Run} here @param {Run} there @param {number} node @param {number} tick */
export function hasSameInbox(here, there, node, tick) {
  if ([here, there].some(({ trace }) => trace.header.faulty.includes(node))) return false;
  const [one, other] = [inboxOf(here, node), inboxOf(there, node)];
  return (
    one.size > 0 &&
    one.size === other.size &&
    [...one].every(([key, value]) => other.get(key) === value) &&
    [here, there].every(({ index }) => index.arrivals(tick, node).length === one.size)
  );
}

/** The sentence above the worlds.
 * @param {LessonState} lesson @param {number} tick @param {boolean} hasEnded */
export function narrateWorlds({ runs, attempts, guess }, tick, hasEnded) {
  const broken = runs.map((run, i) => {
    const name = violationIn(run, tick);
    return name !== null && t('worlds-violated', { world: i + 1, property: titleOfProperty(name) });
  });
  const moment = t(hasEnded ? 'worlds-end' : 'worlds-moment');
  return {
    kicker: attempts.find(({ value }) => value === guess)?.label ?? t('lesson-view.worlds'),
    sentence: sentences(...broken) || moment,
  };
}
