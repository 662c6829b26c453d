// What Check checks: the text in the editor, in the fault model of its first line, such as
// `# bivouac: n=3 f=1 faults=crash timing=sync problem=consensus`. Other settings, such as the
// graph, come from the run on the page. A built-in algorithm has its model among those settings.

import { libraryAlgorithm } from './library.js';
import {
  keysOf,
  paramsOf,
  sameRun,
  scenarioWith,
  withoutParams,
  withParams,
} from '../trace/scenario.js';
import { programOf } from './state.js';
import { tickOf } from '../trace/time.js';

/** @import { State } from './state.js' */

const FIRST_LINE = /^\s*#[ \t]*bivouac:(.*)\n?/;
/** The keys of a model that have no default. */
export const REQUIRED = ['faults', 'timing', 'problem'];

/** A counterexample has settings that the checker chose. They must not narrow the next check.
 * @param {State} state @returns {string} the scenario that the reader set up */
export function baseScenario({ scenario, check: { opened } }) {
  const settings = (/** @type {string} */ text) => withoutParams(text, ['py']);
  return opened && sameRun(settings(opened.scenario), settings(scenario)) ? opened.base : scenario;
}

/** @param {string} program @returns {Record<string, string> | null} what its first line states */
export function firstLineOf(program) {
  const line = FIRST_LINE.exec(program)?.[1];
  return line === undefined ? null : paramsOf(line.trim().replace(/\s+/g, '&'));
}

/** @param {State} state
 * @returns {Record<string, string>} what the first line states, or without one, the scenario */
function statedModel(state) {
  const stated = programOf(state) && firstLineOf(state.program.text);
  if (stated) return stated;
  // The checker chooses the deadline and the requests.
  const given = Object.entries(paramsOf(baseScenario(state)));
  return Object.fromEntries(
    given.filter(
      ([key]) => keysOf('model').includes(key) && !['deadline', 'requests'].includes(key),
    ),
  );
}

/** @param {State} state @returns {Record<string, string>} the model, with defaults */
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

/** The scenario of a built-in algorithm with a value in its model.
 * @param {State} state @param {string} key @param {string} value */
export const withModel = (state, key, value) =>
  withParams(baseScenario(state), { ...modelOf(state), [key]: value });

/** The edit of the program that states a value in its first line.
 * @param {State} state @param {string} key @param {string} value empty to remove the key */
export function firstLineEdit(state, key, value) {
  const pairs = Object.entries({ ...statedModel(state), [key]: value });
  const words = pairs.filter(([, given]) => given).map((pair) => pair.join('='));
  const to = FIRST_LINE.exec(state.program.text)?.[0].length ?? 0;
  return { from: 0, to, insert: `# bivouac: ${words.join(' ')}\n` };
}

/** @param {State} state @returns {string} the scenario for the checker */
export function checkText(state) {
  const given = paramsOf(baseScenario(state));
  const program = programOf(state) ? { alg: 'program', py: state.program.text } : {};
  const base = scenarioWith({ ...libraryAlgorithm(given.alg)?.defaults, ...given, ...program });
  const {
    inputs = '',
    values = '',
    power = '',
    graph,
    seed,
    graph_seed = graph && seed,
  } = paramsOf(base);
  const { t, ...model } = modelOf(state);
  // Without a list of values, only the inputs say which numbers or texts the program works with.
  const hasList = !/^\d*$/.test(values);
  const choosesInputs = hasList || /^[a-h,]*$/.test(inputs);
  const chosen =
    model.problem === 'election'
      ? ['inputs', ...(hasList ? ['values'] : [])]
      : choosesInputs
        ? ['inputs']
        : [];
  if (state.preview?.valid?.algorithm === 'om') chosen.push('order');
  // A single number is the share of nodes that the checker has yet to choose.
  if (!power.includes(',')) chosen.push('power');
  const ofOneRun = keysOf('faulty', 'fault', 'seed', 'label', 'model');
  const settings = withoutParams(base, [...ofOneRun, ...chosen, 'c', 'shares', 'messengers']);
  return withParams(settings, { graph_seed, t_max: t, ...model });
}

/** @param {State} state @returns {boolean} whether the run on the page is the one that was found */
export const showsCounterexample = ({ scenario, check: { report } }) =>
  !!report?.scenario && sameRun(report.scenario, scenario);

/** @typedef {{ number: number, node: number, t: number, row: number | null }} NumberedStep */

/** Where and when the steps of the counterexample happen, if it is the run on the page. Those about
 * all nodes are left out. @param {State} state @returns {NumberedStep[]} */
export function numberedSteps(state) {
  const { story = [], violation } = state.check.report ?? {};
  if (!violation || !showsCounterexample(state)) return [];
  const last = { code: 'violation', node: violation.nodes.at(-1), ms: violation.ms, row: null };
  return [...story, last].flatMap(({ code, node, ms, row }, index) =>
    node === undefined || ['inputs', 'no_faults'].includes(code)
      ? []
      : [{ number: index + 1, node, t: tickOf({ ms }), row }],
  );
}
