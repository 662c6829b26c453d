// Edits the faults of a run: its fault schedule, and which nodes are faulty from the start.
//
// Adding a fault keeps everything that happened before the playhead, and drops later faults. If the
// playhead is at the end of the run, most faults apply from the start instead, and all other faults
// are kept unless they would undo it. A change to the setup, such as an input or a lie, always applies from the start.
//
// This is the only module of the page that writes schedule entries. The core parses and validates
// each edited schedule, and prints its canonical text (crate/scenario/src/schedule.rs).

import { sort } from 'd3-array';
import { recordedOutcome } from '../trace/decode.js';
import { eventsByKind } from '../trace/events-by-kind.js';
import { programMessageKind } from '../trace/fields.js';
import { hasCommander } from '../trace/messages.js';
import { withParams } from '../trace/scenario.js';
import { MS, tickOf, formatScenarioTime } from '../trace/time.js';
import { literalOf, sentValue, scheduleValueCode, valueName } from '../trace/votes.js';

/** @import { ParsedEntry, ParsedScenario } from '../pkg/types.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Changes } from '../trace/scenario.js' */

/** @typedef {{ run: Run, scenario: string, parsed: ParsedScenario, now: number }} RunAtPlayhead */
/**
 * A fault to add to the schedule. `message` is a message id in the trace. `value` is a delay in
 * ticks, the name of a new value, or the command of a request, depending on `kind`.
 * @typedef {{ kind: 'heal' }
 *   | { kind: 'corrupt' | 'restore' | 'crash' | 'restart' | 'timeout', node: number }
 *   | { kind: 'win' | 'publish', node: number }
 *   | { kind: 'isolate', nodes: number[] }
 *   | { kind: 'cut', node: number, peer: number }
 *   | { kind: 'request', node: number, value: string }
 *   | { kind: 'drop', message: number }
 *   | { kind: 'delay' | 'duplicate' | 'alter', message: number, value: number | string }} Fault
 */
/**
 * @typedef {{ kind: Fault['kind'], message?: number }} FaultTiming the parts of a fault that
 *   determine when it applies
 */
/**
 * Describes the user's last edit, so that the page can narrate it. For an edit of a message, `node`
 * is the sender and `peer` is the receiver. `continuesRun` is true if the new run goes on from the
 * state that the user saw.
 * @typedef {{ kind: Fault['kind'] | 'say' | 'remove' | 'input'
 *   | 'edges' | 'order', tick: number, node?: number, peer?: number, value?: number | string,
 *   nodes?: number[], count?: number, continuesRun?: boolean }} FaultEdit
 */
/**
 * The result of an edit. `text` is the new scenario, and `droppedCount` is the number of later
 * schedule entries that the edit removed.
 * @typedef {{ text: string, edit: FaultEdit, droppedCount?: number }} EditedRun
 */
/** @typedef {(moment: RunAtPlayhead) => EditedRun | null} Edit null if nothing is to change */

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
function formatEntry({ run, now }, fault) {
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

/** @param {{ text: string }[]} entries */
const entryTexts = (entries) => entries.map(({ text }) => text);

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
 * A fault that the user adds at the end of a run normally applies from the start. These kinds
 * instead apply at the end, and make the run continue.
 */
const RUN_EXTENDING_KINDS = ['heal', 'restart', 'request'];

/**
 * Whether a fault that is added at the end of a run makes it continue.
 * @param {Run} run
 * @param {FaultTiming} fault
 */
const extendsRun = ({ ui }, { kind }) =>
  RUN_EXTENDING_KINDS.includes(kind) || ui.editing?.continuingKinds?.includes(kind);

/**
 * Whether the playhead is at the end of the run.
 * @param {RunAtPlayhead} moment
 */
export const isAtEnd = ({ run, now }) => now >= run.trace.header.ticks;

/**
 * Returns the tick at which a fault that the user adds takes effect. This is normally the playhead,
 * with two exceptions. If the fault affects a message that is not in transit, it applies when that
 * message is sent. If the playhead is at the end of the run, most other faults apply from the
 * start.
 * @param {RunAtPlayhead} moment
 * @param {FaultTiming} fault
 */
export function effectiveTick(moment, fault) {
  const { run, now } = moment;
  if (fault.message !== undefined)
    return isInTransit(run, fault.message, now) ? now : run.trace.messages.queued[fault.message];
  return isAtEnd(moment) && !extendsRun(run, fault) ? 0 : now;
}

/**
 * Returns the tick for the schedule entry of a fault that continues a run from its end.
 * @param {RunAtPlayhead} moment
 * @param {Fault} fault
 */
function continuationTick({ run, now }, fault) {
  // A move takes effect 1 ms later, so that consecutive moves get different ticks. A secret chain
  // cannot wait if messages are under way, because they may make its miner publish or abandon it.
  const isUrgent = fault.kind === 'publish' && eventsByKind(run.trace).has('cut');
  if (run.ui.editing?.continuingKinds?.includes(fault.kind)) return now + (isUrgent ? 1 : MS);
  if (fault.kind === 'request') return now;
  // The engine applies an entry after the other events of its tick. That is too late if the run was
  // stopped in its last tick, for example because the nodes had agreed.
  const lastFaultTick = run.index.faults.all.at(-1)?.tick ?? 0;
  if (run.trace.header.family === 'votes') return Math.max(now - 1, lastFaultTick);
  // A lottery that ends with the crash of its last miner goes on only for an entry at a later tick.
  return Math.max(now, lastFaultTick + 1);
}

/**
 * Returns the changes that let a run go on after the limit at which it has ended, which is doubled.
 * A run that is built move by move keeps a distant limit, because more time would add random events.
 * @param {RunAtPlayhead} moment
 * @param {number} tick when the fault that continues the run takes effect
 * @returns {Changes}
 */
function raisedLimit({ run, now }, tick) {
  const { limit } = run.report;
  if (limit?.code === 'rounds') return { rounds: 2 * limit.rounds };
  const isNeeded = limit?.code === 'until' && (tick <= now || 2 * tick > tickOf(limit));
  return isNeeded ? { until: formatScenarioTime(2 * tickOf(limit)) } : {};
}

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

/**
 * Whether a message is queued or in flight at a tick, so that a fault can still change it.
 * @param {Run} run
 * @param {number} message
 * @param {number} tick
 */
export function isInTransit({ trace }, message, tick) {
  const { queued, arrived } = trace.messages;
  const isSent = recordedOutcome(trace, message) !== 'withheld';
  return isSent && queued[message] <= tick && tick < arrived[message];
}

/**
 * Toggles whether a node is faulty for the whole run. Making a node honest also removes its lies.
 * The number of faults that the algorithm tolerates (`m` or `f`) stays the same.
 * @param {RunAtPlayhead} moment
 * @param {number} node
 * @returns {EditedRun}
 */
export function toggleFaulty({ run, scenario, parsed, now }, node) {
  const wasFaulty = run.index.faults.isFaulty(now, node);
  const others = parsed.faulty.filter((id) => id !== node);
  const faulty = wasFaulty ? others : sort([...others, node]);
  const schedule = parsed.schedule.filter(
    ({ kind, nodes }) => !['corrupt', 'restore'].includes(kind) || nodes[0] !== node,
  );
  const { m, f } = parsed.values;
  return {
    text: withParams(scenario, {
      m,
      f,
      faulty,
      t: null,
      schedule: entryTexts(schedule),
      ...changesRemovingLies({ ...parsed, schedule }, node),
      ...run.ui.editing?.changesWithFaulty?.(parsed, faulty.length),
    }),
    edit: { kind: wasFaulty ? 'restore' : 'corrupt', node, tick: 0 },
  };
}

/**
 * Returns true if `toggleRole` would take effect at the playhead rather than for the whole run. For
 * that, the playhead must be somewhere between the start and the end, and the node must not have
 * crashed. An honest node must also have messages left to send, or it would have no chance to lie.
 * @param {RunAtPlayhead} moment
 * @param {number} node
 */
export function roleChangesNow(moment, node) {
  const { run, now } = moment;
  const { isCrashed, isFaulty } = run.index.faults;
  const { from, queued } = run.trace.messages;
  const hasEffect = isFaulty(now, node) || queued[from.lastIndexOf(node)] > now;
  return now > 0 && !isAtEnd(moment) && !isCrashed(now, node) && hasEffect;
}

/**
 * Toggles a node between honest and faulty, based on its role at the playhead.
 * @param {RunAtPlayhead} moment
 * @param {number} node
 */
export function toggleRole(moment, node) {
  if (!roleChangesNow(moment, node)) return toggleFaulty(moment, node);
  const kind = moment.run.index.faults.isFaulty(moment.now, node) ? 'restore' : 'corrupt';
  return addFault(moment, { kind, node });
}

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

/**
 * Returns the schedule entry that makes a message carry a given value, or drops the message.
 * @param {Run['trace']['header']} header
 * @param {string} target the name of the message in the schedule
 * @param {string | null} value the name of the value to send, or null to send nothing
 * @returns {string}
 */
export const lieEntry = (header, target, value) =>
  value === null ? `drop-${target}` : `alter-${target}-says-${scheduleValueCode(header, value)}`;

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
