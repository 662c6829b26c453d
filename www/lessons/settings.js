// The settings that a reader changes to reach a goal, as text such as `n=7&m=2`, and the run with
// them. The setting `line` is not a parameter of a scenario. It replaces the first `pass` in the
// program of the run.

import { withParams } from '../trace/scenario.js';
import { programIn } from '../programs/index.js';

/** @import { Goal } from './parse.js' */

export const MISSING_LINE = 'line';
const GAP = /^( *)pass$/m;

/** @param {Record<string, string>} settings @returns {string} */
export const settingsText = (settings) =>
  Object.entries(settings)
    .map(([key, value]) => `${key}=${key === MISSING_LINE ? encodeURIComponent(value) : value}`)
    .join('&');

/** @param {string} solution such as `n=7&m=2` @returns {Record<string, string>} */
export const settingsIn = (solution) =>
  Object.fromEntries(
    solution.split('&').map((pair) => {
      const [key, value = ''] = pair.split(/=(.*)/s);
      return [key, key === MISSING_LINE ? decodeURIComponent(value) : value];
    }),
  );

/** @param {string} program @returns {[string, string, string]} what stands before the missing line,
 *   its indentation, and what stands after it */
export function aroundGap(program) {
  const gap = GAP.exec(program);
  if (!gap) return [program, '', ''];
  return [program.slice(0, gap.index), gap[1], program.slice(gap.index + gap[0].length)];
}

/** @param {string} scenario @param {Record<string, string>} settings @returns {string} */
export function withSettings(scenario, { [MISSING_LINE]: line, ...params }) {
  const changed = withParams(scenario, params);
  if (!line) return changed;
  const [before, indent, after] = aroundGap(programIn(changed));
  return withParams(changed, { py: before + indent + line.trim() + after });
}

/** Whether the reader can set every value of the solution.
 * @param {Pick<Goal, 'solution' | 'settings' | 'against'>} goal */
export function isWithinReach({ solution, settings, against }) {
  if (against) return Object.keys(settingsIn(solution)).join() === 'say';
  return Object.entries(settingsIn(solution)).every(([key, value]) => {
    const setting = settings.find((one) => one.key === key);
    if (!setting) return false;
    const { range, choices } = setting;
    return (
      key === MISSING_LINE ||
      choices.some((choice) => choice.value === value) ||
      (range && Number(value) >= range.min && Number(value) <= range.max)
    );
  });
}
