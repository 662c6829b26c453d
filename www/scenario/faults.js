// Adds faults to a run's schedule, and removes them. Adding a fault keeps everything that happened
// before the playhead, and drops later faults. A fault that applies from the start keeps all other
// faults, unless they would undo it.

import { sort } from 'd3-array';
import { tickOf } from '../trace/time.js';
import { withParams } from './text.js';
import { formatEntry, entryTexts } from './entries.js';
import {
  extendsRun,
  isAtEnd,
  effectiveTick,
  continuationTick,
  raisedLimit,
} from './fault-timing.js';

/** @import { ParsedEntry } from '../pkg/types.js' */
/** @import { EditedRun, Fault, RunAtPlayhead } from './edit.js' */

/**
 * The schedule entries that survive an edit at the playhead: those that have already taken effect,
 * and all lies of the nodes that are Byzantine now.
 * @param {RunAtPlayhead} moment
 */
const survivingEntries = ({ run, now }) =>
  entryTexts(
    (run.report.schedule ?? []).filter(
      ({ ms, lie }) =>
        (ms !== null && tickOf({ ms }) <= now) || run.index.faults.isFaulty(now, lie?.from ?? -1),
    ),
  );

/**
 * Returns the entries that must give way to a fault from the start: those that would undo or repeat
 * it. Without its `heal`, an earlier partition would last for ever, so that goes too.
 * @param {ParsedEntry[]} schedule
 * @param {Fault} fault
 */
function rivalEntries(schedule, fault) {
  if (fault.kind === 'crash')
    return schedule.filter(
      ({ kind, nodes }) => ['crash', 'restart'].includes(kind) && nodes[0] === fault.node,
    );
  if (fault.kind !== 'isolate' && fault.kind !== 'cut') return [];
  const side = String(fault.kind === 'cut' ? sort([fault.node, fault.peer]) : fault.nodes);
  const lastHeal = schedule.findLastIndex(({ kind }) => kind === 'heal');
  return schedule.filter(({ kind, nodes }, i) =>
    i <= lastHeal
      ? ['heal', 'isolate', 'cut'].includes(kind)
      : kind === fault.kind && String(nodes) === side,
  );
}

/**
 * Adds a fault at the playhead, and returns the edited scenario.
 * @param {RunAtPlayhead} moment
 * @param {Fault} fault
 * @returns {EditedRun}
 */
export function addFault(moment, fault) {
  const { run, scenario, parsed, now } = moment;
  const { from, to } = run.trace.messages;
  const senderAndReceiver =
    'message' in fault ? { node: from[fault.message], peer: to[fault.message] } : {};
  const continuesRun = isAtEnd(moment) && extendsRun(run, fault);
  const tick = continuesRun ? continuationTick(moment, fault) : effectiveTick(moment, fault);
  const entry = formatEntry({ ...moment, now: tick }, fault);
  const rivals = tick < now ? entryTexts(rivalEntries(parsed.schedule, fault)) : [];
  const entries = survivingEntries({ ...moment, now: Math.max(now, tick) });
  const keptEntries = entries.filter((kept) => !rivals.includes(kept));
  const isAddedAgain = entries.includes(entry) && !keptEntries.includes(entry);
  return {
    text: withParams(scenario, {
      schedule: [...keptEntries, entry],
      ...(continuesRun && raisedLimit(moment, tick)),
    }),
    edit: { ...fault, ...senderAndReceiver, tick, continuesRun },
    droppedCount: (run.report.schedule?.length ?? 0) - keptEntries.length - Number(isAddedAgain),
  };
}

/**
 * Crashes a node, or restarts it if it has already crashed.
 * @param {RunAtPlayhead} moment
 * @param {number} node
 */
export function toggleCrashed(moment, node) {
  const kind = moment.run.index.faults.isCrashed(moment.now, node) ? 'restart' : 'crash';
  return addFault(moment, { kind, node });
}

/**
 * Adds a network partition that separates the nodes in `side` from all other nodes.
 * @param {RunAtPlayhead} moment
 * @param {number[]} side
 * @returns {EditedRun | null} null if they are separated already
 */
export function splitOff(moment, side) {
  const groups = moment.run.index.faults.partitionGroups(moment.now);
  // Ignore clients that can reach all nodes, because they belong to no group.
  const nodes = side.filter((id) => groups.some((group) => group.includes(id)));
  const isOnSide = (/** @type {number} */ id) => nodes.includes(id);
  const splitsGroup = groups.some((group) => group.some(isOnSide) && !group.every(isOnSide));
  return splitsGroup ? addFault(moment, { kind: 'isolate', nodes: sort(nodes) }) : null;
}

/**
 * Ends all partitions and cuts at the playhead.
 * @param {RunAtPlayhead} moment
 * @returns {EditedRun | null} null if the network is not partitioned
 */
export const healPartitions = (moment) =>
  moment.run.index.faults.isPartitioned(moment.now) ? addFault(moment, { kind: 'heal' }) : null;

/**
 * Removes an entry from the fault schedule.
 * @param {RunAtPlayhead} moment
 * @param {string} entry the entry's text, as in the run's report
 * @returns {EditedRun | null} null if the schedule does not have the entry
 */
export function removeFault({ run, scenario }, entry) {
  const entries = run.report.schedule ?? [];
  const index = entries.findLastIndex(({ text }) => text === entry);
  if (index < 0) return null;
  const schedule = entryTexts(entries.toSpliced(index, 1));
  const tick = entries[index].lie ? 0 : tickOf({ ms: entries[index].ms ?? 0 });
  return { text: withParams(scenario, { schedule }), edit: { kind: 'remove', tick } };
}

/**
 * Returns an unused name for the command in the next client request: x, y, z, p, q, r, s, t, then
 * x2 and so on. The first letters of the alphabet are avoided, because they already stand for the
 * nodes' values.
 * @param {RunAtPlayhead} moment
 * @returns {string}
 */
export function unusedCommandName({ run: { index }, now }) {
  const letters = 'xyzpqrst';
  const usedCommands = index.faults.all
    .filter((fault) => fault.kind === 'request' && fault.tick <= now)
    .map(({ event }) => index.faults.detail(event)?.payload.slice(1, -1));
  for (let i = 0; ; i++) {
    const suffixNumber = Math.floor(i / letters.length);
    const command = letters[i % letters.length] + (suffixNumber === 0 ? '' : suffixNumber + 1);
    if (!usedCommands.includes(command)) return command;
  }
}
