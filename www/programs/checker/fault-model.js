// Builds the scenario for the checker from the displayed one. It includes the fault model, which
// says what faults and timing the checker may try, and leaves out what the checker chooses itself.

import { sort, union } from 'd3-array';
import { asPlainProgram, faultModel } from '../settings.js';
import {
  paramKeysWithRole,
  parseParams,
  isSameRunScenario,
  scenarioWith,
  withoutParams,
  withParams,
} from '../../scenario/text.js';
import { currentAssignmentAddress } from '../assignments/address.js';
import { scenarioBeforeCheck } from '../../store/counterexample.js';
import { hasUnrunEdit, programSource } from '../../store/state.js';

/** @import { State } from '../../store/state.js' */

/**
 * Returns the fault model of a built-in algorithm: what its scenario states, and the defaults.
 * @param {State} state
 * @returns {Record<string, string>}
 */
function builtInModel(state) {
  const { values = {}, faulty = [] } = state.preview?.parsed ?? {};
  const { f = '', m = '0', faults, timing, t_max = String(faulty.length || f || m) } = values;
  // Omit the requests, which the checker chooses itself.
  const stated = Object.entries(parseParams(scenarioBeforeCheck(state))).filter(
    ([key]) => paramKeysWithRole('model').includes(key) && key !== 'requests',
  );
  return { faults, timing, t_max, channels: 'reliable', ...Object.fromEntries(stated) };
}

/**
 * The scenario to send to the checker: the program and its fault model, without the settings that
 * the checker chooses itself.
 * @param {State} state
 * @returns {string}
 */
export function scenarioToCheck(state) {
  // An assignment's test cases say which faults to try, so only the program is taken from the page.
  if (currentAssignmentAddress(state)) return scenarioWith({ py: programSource(state) });
  const isProgram = programSource(state) !== '';
  const shown = scenarioBeforeCheck(state);
  const base = isProgram ? asPlainProgram(shown) : shown;
  const { inputs = '', values = '', power = '' } = parseParams(base);
  const model = isProgram ? faultModel(base) : builtInModel(state);
  // Let the checker choose the inputs, unless they are the only place that says which numbers or
  // strings the program works with.
  const hasList = !/^\d*$/.test(values);
  const isElection = model.problem === 'election';
  const checkerChosenKeys = ['c', 'order', 'shares', 'counts', 'messengers'];
  if (!isProgram || isElection || hasList || /^[a-h,]*$/.test(inputs))
    checkerChosenKeys.push('inputs');
  if (isElection && hasList) checkerChosenKeys.push('values');
  // If `power` is a single number, it is the mining power of the faulty nodes. The checker has yet
  // to choose those nodes, so remove the setting.
  if (!power.includes(',')) checkerChosenKeys.push('power');
  const singleRunKeys = paramKeysWithRole('faulty', 'fault', 'seed', 'label', 'model');
  const settings = withoutParams(base, [...singleRunKeys, ...checkerChosenKeys]);
  return withParams(settings, { ...model, ...keptSettings(state) });
}

/**
 * Whether the search for a failing run starts from the user's own setup. Such a search first tries
 * the faulty nodes that the user chose, and opens any counterexample as an ordinary run.
 * @param {State} state
 */
export const keepsExperiment = (state) => Boolean(state.ui?.search) && !programSource(state);

/**
 * The settings of the displayed run that the search must not choose.
 * @param {State} state
 * @returns {import('../../scenario/text.js').Changes}
 */
function keptSettings(state) {
  const parsed = state.preview?.parsed;
  const search = state.ui?.search;
  if (!parsed || !search || programSource(state)) return {};
  const { values, schedule } = parsed;
  const laterFaulty = schedule.flatMap(({ kind, nodes }) => (kind === 'corrupt' ? nodes : []));
  const faulty = sort(union(parsed.faulty, laterFaulty));
  if (state.check.triesOtherFaulty)
    return { m: values.m, messengers: values.messengers, t_max: faulty.length || 1 };
  const kept = search.keeps.map((key) => [key, values[key]]);
  return { ...Object.fromEntries(kept), faulty, faults: 'byzantine', t_max: faulty.length };
}

/**
 * Decides whether the checker's last result may still be shown.
 * @param {State} state
 * @returns {boolean} whether the last check applies to the displayed scenario
 */
export const isCheckResultCurrent = (state) =>
  state.check.text !== '' && isSameRunScenario(state.check.text, scenarioToCheck(state));

/**
 * Whether the last check is about the editor's text, so that the Code tab may show its result.
 * @param {State} state
 */
export const isEditChecked = (state) => !hasUnrunEdit(state) && isCheckResultCurrent(state);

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
