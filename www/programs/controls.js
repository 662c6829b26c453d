// Defines a Python program's controls above the stage. They configure the nodes and the network.

import {
  delayControl,
  lossControl,
  settingControl,
  sizeControls,
  integerStrings,
} from '../store/controls.js';
import { libraryAlgorithm } from './library.js';
import { statedStrategy } from './settings.js';

/** @import { ParsedScenario } from '../pkg/types.js' */

/**
 * The control offers at most this many nodes. With more, a program that sends exponentially many
 * messages would exceed the interpreter's limit on steps.
 */
const NODES_MAX = 7;
const FAULTY_MAX = 3;
const CLIENTS_MAX = 8;

/**
 * @param {ParsedScenario} parsed
 * @param {string} key
 * @param {string[]} choices
 */
const stepper = (parsed, key, choices) =>
  settingControl(parsed, key, { widget: 'stepper', choices });

/**
 * The steppers for the numbers of nodes and of faulty nodes. The first faulty node fails in the way
 * that the program states.
 * @param {ParsedScenario} parsed
 * @returns {import('../store/controls.js').Control[]}
 */
function nodeControls(parsed) {
  const [nodes, faulty] = sizeControls(parsed, { nodesMax: NODES_MAX, faultyMax: FAULTY_MAX });
  const strategy = statedStrategy(parsed);
  const setsStrategy = parsed.faulty.length === 0 && strategy !== parsed.values.strategy;
  const changesFor = (/** @type {string} */ count) => ({
    ...faulty.changesFor(count),
    ...(setsStrategy && { strategy }),
  });
  return [nodes, { ...faulty, changesFor }];
}

/**
 * Returns the controls that are shown above the stage for a Python program.
 * @param {ParsedScenario} parsed
 */
export const controls = (parsed) => [
  ...nodeControls(parsed),
  // A program computes its quorums or its number of rounds from `f`. Until `f` is set, it follows
  // the number of faulty nodes.
  ...(parsed.reads_f
    ? [stepper(parsed, 'f', integerStrings(0, Math.min(parsed.n - 1, FAULTY_MAX)))]
    : []),
  ...(parsed.clients > 0 ? [stepper(parsed, 'clients', integerStrings(1, CLIENTS_MAX))] : []),
  lossControl(parsed),
  delayControl(parsed),
];

/**
 * Returns the settings that must change along with the number of nodes. If the algorithm states its
 * `nodes_per_fault`, `f` is set to the largest number of faults that the nodes can tolerate. For an
 * election, adding nodes resets the inputs, because no two nodes may have the same input.
 * @type {NonNullable<import('../store/algorithm-ui.js').Editing['changesWithSize']>}
 */
export function changesWithSize({ algorithm, n, values }, newSize) {
  const nodesPerFault = libraryAlgorithm(algorithm)?.nodes_per_fault;
  if (nodesPerFault && newSize !== n) return { f: Math.floor((newSize - 1) / nodesPerFault) };
  const repeatsInputs =
    values.problem === 'election' && values.inputs !== 'shuffled' && newSize > n;
  return repeatsInputs ? { inputs: null } : {};
}
