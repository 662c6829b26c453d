// Edits the values with which the nodes start.

import { scheduleValueCode } from '../trace/votes.js';
import { withParams } from './text.js';

/** @import { Run } from '../trace/run.js' */
/** @import { EditedRun } from './edit.js' */

/**
 * Changes the initial value of some nodes in a vote, or what some generals observe.
 * @param {Run} run
 * @param {string} scenario
 * @param {number[]} nodes
 * @param {string} value the name of the new value
 * @param {number} [tick] if given, all other nodes start with the value that they hold at this tick
 * @returns {EditedRun}
 */
export function setInputs({ trace: { header }, index }, scenario, nodes, value, tick = 0) {
  const held = (/** @type {number} */ node) =>
    tick > 0 ? index.votes.heldValue(tick, node) : null;
  const inputs = header.inputs.map((input, node) => header.values[held(node) ?? input]);
  for (const node of nodes) inputs[node] = scheduleValueCode(header, value);
  return {
    text: withParams(scenario, { inputs, shares: null, counts: null }),
    edit: {
      kind: 'input',
      node: nodes[0],
      count: nodes.length,
      value,
      tick: 0,
      continuesRun: tick > 0,
    },
  };
}
