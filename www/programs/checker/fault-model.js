// Builds the scenario for the checker, including the fault model, which says what faults and timing
// the checker may try. A Python program states its fault model in its first line, for example
// `# bivouac: n=3 f=1 faults=crash timing=sync problem=consensus`. All other settings, such as the
// network graph, come from the displayed run. For a built-in algorithm, so does the fault model.

import { sort, union } from 'd3-array';
import { libraryAlgorithm } from '../library.js';
import {
  paramKeysWithRole,
  parseParams,
  isSameRunScenario,
  scenarioWith,
  withoutParams,
  withParams,
} from '../../trace/scenario.js';
import { currentAssignmentAddress } from '../assignments/address.js';
import { scenarioBeforeCheck } from '../../store/counterexample.js';
import { programSource } from '../../store/state.js';

/** @import { State } from '../../store/state.js' */

/**
 * Matches a program's first line if it is a `# bivouac:` comment, which tells the checker which
 * faults to try. The line is parsed in JavaScript, so that the menus above the editor update as the
 * user types, without waiting for the core.
 */
export const FIRST_LINE = /^\s*#[ \t]*bivouac:(.*)\n?/;

/** Matches one setting of that line. Only a value in brackets may contain spaces. */
const SETTING = /[^\s=]+=(?:\[[^=]*?\]|\{[^=]*?\})(?!\S)|\S+/g;

/**
 * Parses the comment in a program's first line that tells the checker which faults to try.
 * @param {string} program
 * @returns {Record<string, string> | null} the settings in the program's `# bivouac:` line; null if
 *   it has none
 */
export function parseFirstLine(program) {
  const line = FIRST_LINE.exec(program)?.[1];
  return line === undefined ? null : parseParams(line.match(SETTING)?.join('&') ?? '');
}

/**
 * @param {State} state
 * @returns {Record<string, string>} the explicit fault model: from the program's first line, or
 *   else from the scenario
 */
function explicitModel(state) {
  const firstLineSettings = programSource(state) && parseFirstLine(state.program.text);
  if (firstLineSettings) return firstLineSettings;
  // Omit the deadline and the requests, which the checker chooses itself.
  const params = Object.entries(parseParams(scenarioBeforeCheck(state)));
  return Object.fromEntries(
    params.filter(
      ([key]) =>
        paramKeysWithRole('model').includes(key) && !['deadline', 'requests'].includes(key),
    ),
  );
}

/**
 * Returns the settings that say which faults, timing and channels the checker will try.
 * @param {State} state
 * @returns {Record<string, string>} the fault model, with defaults filled in
 */
export function faultModel(state) {
  const { values = {}, faulty = [] } = state.preview?.parsed ?? {};
  const {
    n = '',
    f = '',
    m = '0',
    faults,
    timing,
    t_max = String(faulty.length || f || m),
  } = values;
  /** @type {Record<string, string>} */
  const defaults = programSource(state) ? { n, f, signatures: 'off' } : { faults, timing, t_max };
  return { ...defaults, channels: 'reliable', ...explicitModel(state) };
}

/**
 * Returns the CodeMirror change that updates the settings in the program's `# bivouac:` line.
 * Changing `f`, the number of tolerated faults, also removes any explicit number of faulty nodes
 * (`t` and `t_max`).
 * @param {State} state
 * @param {Record<string, string>} changes
 */
export function firstLineEdit(state, changes) {
  const pairs = Object.entries({
    ...explicitModel(state),
    ...(changes.f && { t: '', t_max: '' }),
    ...changes,
  });
  const words = pairs.filter(([, value]) => value).map((pair) => pair.join('='));
  const to = FIRST_LINE.exec(state.program.text)?.[0].length ?? 0;
  return { from: 0, to, insert: `# bivouac: ${words.join(' ')}\n` };
}

/**
 * The scenario to send to the checker: the program and its fault model, without the settings that
 * the checker chooses itself.
 * @param {State} state
 * @returns {string}
 */
export function scenarioToCheck(state) {
  // An assignment's test cases say which faults to try, so only the program is taken from the page.
  if (currentAssignmentAddress(state)) return scenarioWith({ py: state.program.text });
  const params = parseParams(scenarioBeforeCheck(state));
  const program = programSource(state) ? { alg: 'program', py: state.program.text } : {};
  const base = scenarioWith({ ...libraryAlgorithm(params.alg)?.defaults, ...params, ...program });
  const { inputs = '', values = '', power = '' } = parseParams(base);
  const { t, ...model } = faultModel(state);
  // Let the checker choose the inputs, unless they are the only place that says which numbers or
  // strings the program works with.
  const hasList = !/^\d*$/.test(values);
  const isElection = model.problem === 'election';
  const checkerChosenKeys = ['c', 'order', 'shares', 'messengers'];
  if (isElection || hasList || /^[a-h,]*$/.test(inputs)) checkerChosenKeys.push('inputs');
  if (isElection && hasList) checkerChosenKeys.push('values');
  // If `power` is a single number, it is the mining power of the faulty nodes. The checker has yet
  // to choose those nodes, so remove the setting.
  if (!power.includes(',')) checkerChosenKeys.push('power');
  const singleRunKeys = paramKeysWithRole('faulty', 'fault', 'seed', 'label', 'model');
  const settings = withoutParams(base, [...singleRunKeys, ...checkerChosenKeys]);
  return withParams(settings, { t_max: t, ...model, ...keptSettings(state) });
}

/**
 * Whether the search for a failing run starts from the user's own setup. Such a search first tries
 * the faulty nodes that the user chose, and opens any counterexample as an ordinary run.
 * @param {State} state
 */
export const keepsExperiment = (state) => Boolean(state.ui?.searchKeeps) && !programSource(state);

/**
 * The settings of the displayed run that the search must not choose.
 * @param {State} state
 * @returns {import('../../trace/scenario.js').Changes}
 */
function keptSettings(state) {
  const parsed = state.preview?.parsed;
  if (!parsed || !keepsExperiment(state)) return {};
  const { values, schedule } = parsed;
  const corruptions = schedule.filter(({ text }) => text.startsWith('corrupt-'));
  const laterFaulty = corruptions.flatMap((entry) => entry.changes_side ?? []);
  const faulty = sort(union(parsed.faulty, laterFaulty));
  if (state.check.triesOtherFaulty)
    return { m: values.m, messengers: values.messengers, t_max: faulty.length || 1 };
  const kept = state.ui?.searchKeeps?.map((key) => [key, values[key]]) ?? [];
  return { ...Object.fromEntries(kept), faulty, faults: 'byzantine', t_max: faulty.length };
}

/**
 * Decides whether the checker's last result may still be shown.
 * @param {State} state
 * @returns {boolean} whether the last check applies to the current scenario and program
 */
export const isCheckResultCurrent = (state) =>
  state.check.text !== '' && isSameRunScenario(state.check.text, scenarioToCheck(state));

/**
 * Returns the number of the first random run that the next check will try. This is normally 0, but
 * an inconclusive search of the same scenario is resumed where it stopped.
 * @param {State} state
 * @returns {number}
 */
export const nextSearchRunNumber = (state) =>
  (isCheckResultCurrent(state) && state.check.report?.next_run) || 0;

/**
 * Whether the search should go on to try other faulty nodes, after finding no failure with those
 * that the user chose. It may then use as many faulty nodes as the user did, or one if the user
 * chose none.
 * @param {State} state
 */
export const shouldTryOtherFaulty = (state) =>
  keepsExperiment(state) && !state.check.triesOtherFaulty && nextSearchRunNumber(state) > 0;
