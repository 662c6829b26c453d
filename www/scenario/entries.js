// Writes the entries of a fault schedule. No other module of the page does that. The core parses and
// validates each edited schedule, and prints its canonical text (crate/scenario/src/schedule.rs).

import { sort } from 'd3-array';
import { formatScenarioTime } from '../trace/time.js';
import { literalOf, scheduleValueCode } from '../trace/votes.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Fault, RunAtPlayhead } from './edit.js' */

/**
 * The name of a message in the fault schedule. For example, `0-to-2-msg-3` is the third message
 * from node 0 to node 2.
 * @param {Run} run
 * @param {number} message
 */
export function messageScheduleName({ trace, index }, message) {
  const { from, to } = trace.messages;
  let count = 0;
  for (let id = 0; id <= message; id++) {
    const isSameLink = from[id] === from[message] && to[id] === to[message];
    if (isSameLink && !index.faults.isDuplicateOrInjected(id)) count += 1;
  }
  return `${from[message]}-to-${to[message]}-msg-${count}`;
}

/**
 * @param {RunAtPlayhead} moment
 * @param {Fault} fault
 * @returns {string} the schedule entry for the fault, in the syntax of docs/scenarios/faults.md
 */
export function formatEntry({ run, now }, fault) {
  if ('message' in fault) {
    const entry = `${fault.kind}-${messageScheduleName(run, fault.message)}`;
    if (fault.kind === 'alter') {
      const name = String(fault.value);
      if (run.trace.header.program && literalOf(name)) return `${entry}(value=${literalOf(name)})`;
      return `${entry}-says-${scheduleValueCode(run.trace.header, name)}`;
    }
    return 'value' in fault ? `${entry}-by-${formatScenarioTime(Number(fault.value))}` : entry;
  }
  const at = `at-${formatScenarioTime(Math.floor(now))}`;
  if (fault.kind === 'heal') return `heal-${at}`;
  if (fault.kind === 'isolate') return `isolate-${fault.nodes.join('-')}-${at}`;
  if (fault.kind === 'cut') return `cut-${sort([fault.node, fault.peer]).join('-from-')}-${at}`;
  const payload = fault.kind === 'request' ? `(${JSON.stringify(fault.value)})` : '';
  return `${fault.kind}-${fault.node}-${at}${payload}`;
}

/**
 * Returns the schedule entry that makes a message carry a given value, or drops the message.
 * @param {Run['trace']['header']} header
 * @param {string} target the name of the message in the schedule
 * @param {string | null} value the name of the value to send, or null to send nothing
 * @returns {string}
 */
export const lieEntry = (header, target, value) =>
  value === null ? `drop-${target}` : `alter-${target}-says-${scheduleValueCode(header, value)}`;

/** @param {{ text: string }[]} entries */
export const entryTexts = (entries) => entries.map(({ text }) => text);
