// What the core declares about an algorithm, which settings it has, and how they depend on each
// other. So no other part of the page has to know algorithms by name.

import {
  paramsOf,
  listOf,
  sameRun,
  withParams,
  withoutLies,
  withoutRivals,
} from '../trace/scenario.js';
import { withoutStaleLabels } from './history.js';

/** @import { Description, Param, Valid } from '../pkg/types.js' */
/** @import { State } from './state.js' */
/** @import { Changes } from '../trace/scenario.js' */

/** Whether All settings has a field for it. The algorithm, the program and the fault model of a
 * check have places of their own. @param {Param} param @param {boolean} isProgram */
function isOffered({ key, role, kind, prominent, algorithms, default: usual }, isProgram) {
  if (role === 'model')
    return prominent || (!isProgram && algorithms.length > 0 && usual.type === 'value');
  if (role === 'label') return kind.type === 'text' || kind.type === 'labels';
  if (kind.type === 'choice' && kind.values.length < 2) return false;
  return key !== 'alg' && role !== 'text' && role !== 'code';
}

/** The settings of a scenario: those that have an effect with its other values, and those that it
 * gives. @param {Description} description @param {Valid} valid
 * @param {Record<string, string>} given @returns {Param[]} */
export function settingsOf({ params }, { algorithm, values, has_program }, given) {
  const own = params.filter(
    ({ algorithms }) => algorithms.length === 0 || algorithms.includes(algorithm),
  );
  const has = (/** @type {string} */ key) => own.some((param) => param.key === key);
  /** @param {Param} param */
  const matters = ({ key, needs }) =>
    key in given ||
    needs.every(([other, choices]) => !has(other) || choices.includes(values[other]));
  return own.filter((param) => isOffered(param, has_program) && matters(param));
}

/** The changes that follow from others. @param {string} text @param {Changes} changes
 * @returns {Changes} */
function impliedChanges(text, changes) {
  const before = paramsOf(text);
  // The faulty nodes are either listed or counted. Lies belong to their nodes and their strategy.
  if (changes.t)
    return { faulty: before.faulty === 'random' ? 'random' : null, ...withoutLies(text) };
  if (changes.faulty && changes.faulty !== 'random') return { t: null };
  if (changes.strategy && changes.strategy !== 'honest') return withoutLies(text);
  const n = Number(changes.n ?? NaN);
  if (!Number.isInteger(n) || n === Number(before.n)) return {};
  // A run of another size has other messages to lie in.
  return {
    ...withoutLies(text),
    faulty: listOf(before.faulty).filter((id) => !(Number(id) >= n)),
    ...(Number(before.m) > Math.max(n - 2, 0) ? { m: null } : {}),
  };
}

/**
 * Applies a reader's changes to a scenario, and removes the settings that no longer fit.
 * @param {Pick<State, 'history'>} state @param {string} text
 * @param {Changes} changes @returns {string}
 */
export function changeSettings({ history }, text, changes) {
  const rivals = Object.keys(changes)
    .filter((key) => changes[key])
    .map(withoutRivals);
  const next = withParams(
    text,
    Object.assign({}, ...rivals, impliedChanges(text, changes), changes),
  );
  return sameRun(text, next) ? next : withoutStaleLabels(history, next);
}
