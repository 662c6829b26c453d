// Chooses the settings that the panel shows: those of the algorithm that have an effect together
// with the other values.

/** @import { Description, Param } from '../../pkg/types.js' */

/** Keys that have a control of their own, or that readers do not change. */
const HIDDEN = ['v', 'c', 'req', 'alg', 'at', 'd', 'bad', 'do', 'py'];

/** Settings that show who is faulty. */
const TELLING = ['pick', 'say'];

/**
 * @param {Description} description
 * @param {string} algorithm
 * @param {(key: string) => string} [value] the present values; without them all settings are
 * returned
 * @param {boolean} [hideTraitors]
 * @returns {{ main: Param[], rest: Param[] }}
 */
export function settingsOf({ algorithms, params }, algorithm, value, hideTraitors = false) {
  const own = params.filter(
    ({ algorithms }) => algorithms.length === 0 || algorithms.includes(algorithm),
  );
  const has = (/** @type {string} */ key) => own.some((param) => param.key === key);
  /** Whether it has an effect together with the present values. @param {Param} param */
  const matters = ({ needs }) =>
    value === undefined ||
    needs.every(([key, choices]) => !has(key) || choices.includes(value(key)));
  const single = (/** @type {Param} */ { kind }) =>
    kind.type === 'choice' && kind.values.length < 2;
  const hidden = hideTraitors ? [...HIDDEN, ...TELLING] : HIDDEN;
  const shown = own.filter(
    (param) => !hidden.includes(param.key) && !single(param) && matters(param),
  );
  const first = algorithms.find(({ name }) => name === algorithm)?.settings ?? [];
  const graph = shown.filter(({ needs }) => needs.some(([key]) => key === 'topo'));
  const main = first.flatMap((key) => [
    ...shown.filter((param) => param.key === key),
    ...(key === 'topo' ? graph : []),
  ]);
  return { main, rest: shown.filter((param) => !main.includes(param)) };
}

/** Keys that have the same meaning for every algorithm. */
const KEPT = ['v', 'n', 'bad', 't', 't_pm', 'pick', 'seed'];

/**
 * @param {string} text @param {string} algorithm
 * @returns {string} a scenario for this algorithm with the same nodes, faulty nodes and seed
 */
export function forAlgorithm(text, algorithm) {
  const kept = text.split('&').filter((pair) => KEPT.includes(pair.split('=', 1)[0]));
  const at = kept[0]?.startsWith('v=') ? 1 : 0;
  return [...kept.slice(0, at), `alg=${algorithm}`, ...kept.slice(at)].join('&');
}
