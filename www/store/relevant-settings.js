// Finds the settings that a user can edit and that have an effect under a scenario's choices.

/** @import { Description, Param, ParsedScenario } from '../pkg/types.js' */

/**
 * The settings that matter only if some node is faulty. The core's `needs` cannot say that, because
 * it names the values of choices.
 */
const KEYS_ABOUT_FAULTY = ['strategy', 'leader', 'gamma', 'head_start'];
export const RANDOM_GRAPHS = ['random', 'regular', 'scale_free', 'small_world'];

/**
 * Returns true if a setting can be edited as a field. The algorithm, the Python program and most of
 * the checker's settings are edited elsewhere on the page.
 * @param {Param} param
 * @param {boolean} isProgram
 */
function hasField({ key, role, kind, prominent, algorithms, default: defaultValue }, isProgram) {
  if (role === 'model')
    return prominent || (!isProgram && algorithms.length > 0 && defaultValue.type === 'value');
  if (role === 'label') return key !== 'at' && key !== 'd';
  if (kind.type === 'choice' && kind.values.length < 2) return false;
  return key !== 'alg' && role !== 'text' && role !== 'code';
}

/**
 * Whether some node is faulty, or may be so later in the run or with another seed.
 * @param {ParsedScenario} parsed
 */
const mayHaveFaulty = ({ faulty, values, schedule }) =>
  faulty.length > 0 || values.t === 'random' || schedule.some(({ kind }) => kind === 'corrupt');

/**
 * Whether some links are drawn from `graph_seed`. Those of a client always are.
 * @param {ParsedScenario} parsed
 */
const hasRandomLinks = ({ clients, values }) => clients > 0 || RANDOM_GRAPHS.includes(values.graph);

/**
 * Returns the settings that have an effect on a scenario's run. A setting without effect is
 * included if the scenario sets it, so that the user can remove it.
 * @param {Description} description
 * @param {ParsedScenario} parsed
 * @param {Record<string, string>} explicitValues the values that are written in the scenario
 * @returns {Param[]}
 */
export function relevantParams({ params }, parsed, explicitValues) {
  const { algorithm, values, has_program } = parsed;
  const algorithmParams = params.filter(
    ({ algorithms }) => algorithms.length === 0 || algorithms.includes(algorithm),
  );
  const hasParam = (/** @type {string} */ key) =>
    algorithmParams.some((param) => param.key === key);
  /** @param {Param} param */
  const hasEffect = ({ key, needs, overridden_by }) =>
    needs.every(([other, choices]) => !hasParam(other) || choices.includes(values[other])) &&
    !(overridden_by && explicitValues[overridden_by]) &&
    (key !== 'graph_seed' || hasRandomLinks(parsed)) &&
    (mayHaveFaulty(parsed) || !KEYS_ABOUT_FAULTY.includes(key));
  return algorithmParams.filter(
    (param) => hasField(param, has_program) && (param.key in explicitValues || hasEffect(param)),
  );
}
