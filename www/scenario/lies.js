// Lists the messages of a faulty node, and edits what they say. A lie always applies from the start
// of the run.

import { sort } from 'd3-array';
import { recordedOutcome } from '../trace/decode.js';
import { programMessageKind } from '../trace/fields.js';
import { hasCommander } from '../trace/messages.js';
import { sentValue, valueName } from '../trace/votes.js';
import { withParams } from './text.js';
import { messageScheduleName, lieEntry, entryTexts } from './entries.js';

/** @import { ParsedEntry, ParsedScenario } from '../pkg/types.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Changes } from './text.js' */
/** @import { EditedRun, RunAtPlayhead } from './edit.js' */

/**
 * A message of a faulty node. `target` is the message's name in the schedule, and `says` is the
 * name of its value, or null if it is withheld. `isChosen` is true if the schedule has a lie for it.
 * @typedef {{ id: number, target: string, to: number, says: string | null, isChosen: boolean }}
 *   FaultyMessage
 */
/**
 * @typedef {object} MessageGroup the messages that one node sends in the same round and phase, or
 *   with the same relay path
 * @property {string} key
 * @property {number} tick when the first message is sent
 * @property {Set<string>} kinds the message kinds that a Python program gave them
 * @property {number} round
 * @property {number} phase
 * @property {number[]} path the nodes that have relayed these messages, from the origin to the
 *   sender
 * @property {FaultyMessage[]} messages
 */

/**
 * Returns the messages that a node sends or withholds while it is faulty, grouped by round and
 * phase, or by relay path.
 * @param {Run} run
 * @param {number} node
 * @returns {MessageGroup[]} sorted by round, and then in the order in which they were sent
 */
export function faultyMessageGroups({ trace, index, report }, node) {
  const { messages, hops } = trace;
  const chosenTargets = new Set(report.schedule?.map(({ lie }) => lie?.target));
  const hasPhases = messages.phase.some((phase) => phase > 1);
  /** @type {Map<string, MessageGroup>} */
  const groups = new Map();
  for (let id = 0; id < messages.length; id++) {
    if (messages.from[id] !== node || !index.faults.isFaulty(messages.queued[id], node)) continue;
    const path = index.relayPath(id);
    const round = messages.round[id];
    const phase = messages.phase[id];
    const to = messages.to[id];
    const key = (hops.length > 0 ? path : [round, phase, node]).join('-');
    const isSilent = recordedOutcome(trace, id) === 'withheld';
    const says = isSilent ? null : sentValue(trace, id);
    // If there is a commander, the sender and the round already tell apart the messages of round 2.
    const selector =
      hops.length > 0 && round > (hasCommander(trace.header) ? 2 : 1)
        ? `via-${key}`
        : `round-${round}${hasPhases ? `-phase-${phase}` : ''}`;
    const target = `${node}-to-${to}-${selector}`;
    /** @type {MessageGroup} */
    const newGroup = {
      key,
      tick: messages.queued[id],
      kinds: new Set(),
      round,
      phase,
      path,
      messages: [],
    };
    const group = groups.get(key) ?? newGroup;
    // Skip duplicated and injected messages, which have no name of their own in the schedule.
    if (!index.faults.isDuplicateOrInjected(id))
      group.messages.push({ id, target, to, says, isChosen: chosenTargets.has(target) });
    if (programMessageKind(trace, id)) group.kinds.add(programMessageKind(trace, id));
    groups.set(key, group);
  }
  return sort(
    groups.values(),
    (group) => group.round,
    (group) => group.phase,
  );
}

/**
 * Returns the messages of all groups of `faultyMessageGroups`.
 * @param {Run} run
 * @param {number} node
 */
export const faultyMessages = (run, node) =>
  faultyMessageGroups(run, node).flatMap(({ messages }) => messages);

/**
 * Returns the scenario changes that remove individually chosen lies from the schedule. If none
 * remain, `strategy=honest` is removed too, so that the faulty nodes follow their default strategy
 * again.
 * @param {ParsedScenario} parsed
 * @param {number} [node] if given, only this node's lies are removed
 * @returns {Changes} empty if the schedule has no such lie
 */
export function changesRemovingLies({ schedule, values, faulty }, node) {
  // The checker writes its lies as faults of numbered messages.
  const liarOf = (/** @type {ParsedEntry} */ { lie, kind, nodes: [sender] }) =>
    lie || (['alter', 'drop', 'inject'].includes(kind) && faulty.includes(sender)) ? sender : null;
  const remainingEntries = schedule.filter(
    (entry) => liarOf(entry) === null || (node !== undefined && liarOf(entry) !== node),
  );
  if (remainingEntries.length === schedule.length) return {};
  return {
    schedule: entryTexts(remainingEntries),
    ...(values.strategy === 'honest' &&
      remainingEntries.every((entry) => liarOf(entry) === null) && { strategy: null }),
  };
}

/**
 * Returns the texts of the schedule entries that do not decide what some messages say. This leaves
 * out their lies, and any entry that alters one on its way, which would override a new lie.
 * @param {Pick<RunAtPlayhead, 'run' | 'parsed'>} moment
 * @param {FaultyMessage[]} messages
 */
function entriesWithoutLies({ run, parsed }, messages) {
  const decides = (/** @type {ParsedEntry} */ { lie, kind, target }) =>
    lie
      ? messages.some((message) => message.target === target)
      : kind === 'alter' && messages.some(({ id }) => messageScheduleName(run, id) === target);
  return entryTexts(parsed.schedule.filter((entry) => !decides(entry)));
}

/**
 * Sets what a Byzantine node says in some of its messages.
 * @param {Omit<RunAtPlayhead, 'now'>} moment
 * @param {number} node
 * @param {string[]} targets the names of those messages in the schedule
 * @param {string | null} value the name of the value that the node says, or null if it stays silent
 * @returns {EditedRun}
 */
export function setLies({ run, scenario, parsed }, node, targets, value) {
  const messages = faultyMessages(run, node).filter(({ target }) => targets.includes(target));
  const others = entriesWithoutLies({ run, parsed }, messages);
  const lies = targets.map((target) => lieEntry(run.trace.header, target, value));
  return {
    text: withParams(scenario, { schedule: [...others, ...lies] }),
    edit: { kind: 'say', node, tick: 0 },
  };
}

/**
 * The value that `flipLie` would put into a message, as an index into `header.values`.
 * @param {Run['trace']} trace
 * @param {number} message
 */
export const nextLie = ({ header, messages }, message) =>
  (messages.value[message] + 1) % header.values.length;

/**
 * Changes the value in one message of a faulty node to the next possible value. With
 * `strategy=honest`, cycling back to the true value removes the lie from the schedule.
 * @param {RunAtPlayhead} moment
 * @param {number} message
 * @returns {EditedRun | null} null if the sender cannot lie in this message
 */
export function flipLie({ run, scenario, parsed }, message) {
  const { header, messages } = run.trace;
  const node = messages.from[message];
  const listed = faultyMessages(run, node).find(({ id }) => id === message);
  if (!listed) return null;
  const next = nextLie(run.trace, message);
  const value = String(valueName(header, next));
  const others = entriesWithoutLies({ run, parsed }, [listed]);
  const needsEntry = parsed.values.strategy !== 'honest' || next !== messages.held[message];
  const lies = needsEntry ? [lieEntry(header, listed.target, value)] : [];
  return {
    text: withParams(scenario, { schedule: [...others, ...lies] }),
    edit: { kind: 'alter', node, peer: messages.to[message], value, tick: 0 },
  };
}
