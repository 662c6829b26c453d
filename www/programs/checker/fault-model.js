// Builds the scenario for the checker. For a Python program, it uses the text in the editor and the
// fault model in that text's first line, such as `# bivouac: n=3 f=1 faults=crash timing=sync
// problem=consensus`. Other settings, such as the graph, come from the displayed run. A built-in
// algorithm has its fault model among those settings.

import { libraryAlgorithm } from '../library.js';
import {
  keysOf,
  paramsOf,
  sameRun,
  scenarioWith,
  withoutParams,
  withParams,
} from '../../trace/scenario.js';
import { addressInRun } from '../assignments/address.js';
import { baseScenario } from '../../store/counterexample.js';
import { programOf } from '../../store/state.js';

/** @import { State } from '../../store/state.js' */

/**
 * Matches the first line with the fault model. The page parses it itself, so that the menus can
 * follow the editor without waiting for the core.
 */
export const FIRST_LINE = /^\s*#[ \t]*bivouac:(.*)\n?/;

/**
 * @param {string} program
 * @returns {Record<string, string> | null} the settings in the program's `# bivouac:` line; null if
 *   it has none
 */
export function firstLineOf(program) {
  const line = FIRST_LINE.exec(program)?.[1];
  return line === undefined ? null : paramsOf(line.trim().replace(/\s+/g, '&'));
}

/**
 * @param {State} state
 * @returns {Record<string, string>} the explicit fault model: from the program's first line, or
 *   else from the scenario
 */
function statedModel(state) {
  const stated = programOf(state) && firstLineOf(state.program.text);
  if (stated) return stated;
  // Omit the deadline and the requests, which the checker chooses itself.
  const given = Object.entries(paramsOf(baseScenario(state)));
  return Object.fromEntries(
    given.filter(
      ([key]) => keysOf('model').includes(key) && !['deadline', 'requests'].includes(key),
    ),
  );
}

/**
 * @param {State} state
 * @returns {Record<string, string>} the fault model, with defaults filled in
 */
export function modelOf(state) {
  const { values = {}, faulty = [] } = state.preview?.valid ?? {};
  const {
    n = '',
    f = '',
    m = '0',
    faults,
    timing,
    t_max = String(faulty.length || f || m),
  } = values;
  /** @type {Record<string, string>} */
  const own = programOf(state) ? { n, f, signatures: 'off' } : { faults, timing, t_max };
  return { ...own, channels: 'reliable', ...statedModel(state) };
}

/**
 * The editor change that writes new settings into the program's first line. A new `f` also removes
 * `t`.
 * @param {State} state
 * @param {Record<string, string>} changes
 */
export function firstLineEdit(state, changes) {
  const pairs = Object.entries({
    ...statedModel(state),
    ...(changes.f && { t: '', t_max: '' }),
    ...changes,
  });
  const words = pairs.filter(([, given]) => given).map((pair) => pair.join('='));
  const to = FIRST_LINE.exec(state.program.text)?.[0].length ?? 0;
  return { from: 0, to, insert: `# bivouac: ${words.join(' ')}\n` };
}

/**
 * The scenario to send to the checker: the program and its fault model, without the settings that
 * the checker chooses itself.
 * @param {State} state
 * @returns {string}
 */
export function checkText(state) {
  // An assignment defines its own fault models, so only the program matters.
  if (addressInRun(state)) return scenarioWith({ py: state.program.text });
  const given = paramsOf(baseScenario(state));
  const program = programOf(state) ? { alg: 'program', py: state.program.text } : {};
  const base = scenarioWith({ ...libraryAlgorithm(given.alg)?.defaults, ...given, ...program });
  const { inputs = '', values = '', power = '' } = paramsOf(base);
  const { t, ...model } = modelOf(state);
  // Let the checker choose the inputs, unless they are the only place that says which numbers or
  // strings the program works with.
  const hasList = !/^\d*$/.test(values);
  const choosesInputs = hasList || /^[a-h,]*$/.test(inputs);
  const chosen =
    model.problem === 'election'
      ? ['inputs', ...(hasList ? ['values'] : [])]
      : choosesInputs
        ? ['inputs']
        : [];
  // A single `power` number refers to the faulty nodes, which the checker has yet to choose, so
  // drop it.
  if (!power.includes(',')) chosen.push('power');
  const ofOneRun = keysOf('faulty', 'fault', 'seed', 'label', 'model');
  const settings = withoutParams(base, [
    ...ofOneRun,
    ...chosen,
    'c',
    'order',
    'shares',
    'messengers',
  ]);
  return withParams(settings, { t_max: t, ...model });
}

/**
 * @param {State} state
 * @returns {boolean} whether the last check applies to the current scenario and program
 */
export const isChecked = (state) =>
  state.check.text !== '' && sameRun(state.check.text, checkText(state));

/**
 * @param {State} state
 * @returns {number} the number of the run at which the next check starts: 0, or where an undecided
 *   check left off
 */
export const nextRun = (state) => (isChecked(state) && state.check.report?.next_run) || 0;
