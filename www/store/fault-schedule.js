// Edits the faults of a run: its schedule, and who is faulty from the start. An edit keeps what
// happened before the playhead, and drops later faults.

import { programKindOf } from '../trace/fields.js';
import { keysOf, lieIn, withoutLies, withoutParams, withParams } from '../trace/scenario.js';
import { tickOf, writeTime } from '../trace/time.js';
import { literalOf, valueCode, valueName } from '../trace/votes.js';

/** @import { Valid } from '../pkg/types.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Changes } from '../trace/scenario.js' */

/** @typedef {{ run: Run, scenario: string, valid: Valid, now: number }} RunMoment */
/**
 * An entry of the fault schedule. `message` is an id in the trace. `value` is the number of ticks,
 * the name of the new value, or the command of a request.
 * @typedef {{ kind: 'heal' }
 *   | { kind: 'corrupt' | 'restore' | 'crash' | 'restart' | 'isolate' | 'timeout', node: number }
 *   | { kind: 'cut', node: number, peer: number }
 *   | { kind: 'request', node: number, value: string }
 *   | { kind: 'drop', message: number }
 *   | { kind: 'delay' | 'duplicate' | 'alter', message: number, value: number | string }} Fault
 */
/**
 * What the reader has changed, for a sentence about it. A message is from `node` to `peer`.
 * @typedef {{ kind: Fault['kind'] | 'say' | 'remove' | 'input'
 *   | 'link' | 'unlink', tick: number, node?: number, peer?: number, value?: number | string,
 *   count?: number }} FaultEdit
 */
/**
 * `text` is its scenario. `dropped` counts the later entries of the schedule that it lacks.
 * @typedef {{ text: string, edit: FaultEdit, dropped?: number }} EditedRun
 */

/**
 * The name of a message in the fault schedule: sender, receiver and count.
 * @param {Run} run
 * @param {number} message
 */
function messageName({ trace, index }, message) {
  const { from, to } = trace.messages;
  let count = 0;
  for (let id = 0; id <= message; id++) {
    const same = from[id] === from[message] && to[id] === to[message];
    if (same && !index.faults.isExtra(id)) count += 1;
  }
  return `${from[message]}-to-${to[message]}-msg-${count}`;
}

/**
 * @param {RunMoment} moment
 * @param {Fault} fault
 * @returns {string} as docs/scenarios.md writes it
 */
function entryOf({ run, now }, fault) {
  if ('message' in fault) {
    const entry = `${fault.kind}-${messageName(run, fault.message)}`;
    if (fault.kind === 'alter') {
      const name = String(fault.value);
      if (literalOf(name)) return `${entry}(value=${literalOf(name)})`;
      return `${entry}-says-${valueCode(run.trace.header, name)}`;
    }
    return 'value' in fault ? `${entry}-by-${writeTime(Number(fault.value))}` : entry;
  }
  const at = `at-${writeTime(Math.floor(now))}`;
  if (fault.kind === 'heal') return `heal-${at}`;
  if (fault.kind === 'cut') return `cut-${fault.node}-from-${fault.peer}-${at}`;
  const payload = fault.kind === 'request' ? `(${JSON.stringify(fault.value)})` : '';
  return `${fault.kind}-${fault.node}-${at}${payload}`;
}

/**
 * The entries that have already taken effect, and all lies of the nodes that are Byzantine now.
 * @param {RunMoment} moment
 */
const keptEntries = ({ run, now }) =>
  (run.report.schedule ?? [])
    .filter(
      ({ ms, text }) =>
        (ms !== null && tickOf({ ms }) <= now) ||
        run.index.faults.faulty(now, lieIn(text)?.from ?? -1),
    )
    .map(({ text }) => text);

/**
 * @param {RunMoment} moment
 * @param {Fault} fault
 * @returns {EditedRun}
 */
export function addFault(moment, fault) {
  const { from, to } = moment.run.trace.messages;
  const ends = 'message' in fault ? { node: from[fault.message], peer: to[fault.message] } : {};
  const kept = keptEntries(moment);
  return {
    text: withParams(moment.scenario, { schedule: [...kept, entryOf(moment, fault)] }),
    edit: { ...fault, ...ends, tick: moment.now },
    dropped: (moment.run.report.schedule?.length ?? 0) - kept.length,
  };
}

/**
 * @param {RunMoment} moment
 * @param {number} index in the fault schedule
 * @returns {EditedRun}
 */
export function removeFault({ run, scenario, now }, index) {
  const entries = (run.report.schedule ?? []).map(({ text }) => text);
  entries.splice(index, 1);
  return { text: withParams(scenario, { schedule: entries }), edit: { kind: 'remove', tick: now } };
}

/**
 * A command that no client has sent yet: x, y, z, p, q, r, s, t, then x2 and so on. The first
 * letters of the alphabet are left out, because they are inputs and decisions.
 * @param {RunMoment} moment
 * @returns {string}
 */
export function nextCommand({ run: { index }, now }) {
  const letters = 'xyzpqrst';
  const sent = index.faults.all
    .filter((fault) => fault.kind === 'request' && fault.tick <= now)
    .map(({ event }) => index.faults.detail(event)?.payload.slice(1, -1));
  for (let i = 0; ; i++) {
    const lap = Math.floor(i / letters.length);
    const command = letters[i % letters.length] + (lap === 0 ? '' : lap + 1);
    if (!sent.includes(command)) return command;
  }
}

/**
 * Whether a fault can still change a message.
 * @param {Run} run
 * @param {number} message
 * @param {number} tick
 */
export function isInTransit({ trace: { messages, header } }, message, tick) {
  const isSent = header.outcomes[messages.outcome[message]] !== 'withheld';
  return isSent && messages.queued[message] <= tick && tick < messages.arrived[message];
}

/**
 * The changes that make a node faulty from the start, or honest and without its lies.
 * @param {string} text
 * @param {Valid} valid
 * @param {number} node
 * @returns {Changes}
 */
function toggledFromStart(text, valid, node) {
  const faulty = new Set(valid.faulty);
  if (!faulty.delete(node)) faulty.add(node);
  return { faulty: [...faulty].sort((a, b) => a - b), t: null, ...withoutLies(text, node) };
}

/**
 * Makes a node Byzantine or honest. The number of faults that the algorithm tolerates stays.
 * @param {RunMoment} moment
 * @param {number} node
 * @returns {EditedRun}
 */
export function toggleFaulty(moment, node) {
  const { run, scenario, valid, now } = moment;
  const wasFaulty = run.index.faults.faulty(now, node);
  const kind = wasFaulty ? 'restore' : 'corrupt';
  const { m = null, f = null } = valid.values;
  const text =
    now === 0 && wasFaulty === valid.faulty.includes(node)
      ? withParams(scenario, { m, f, ...toggledFromStart(scenario, valid, node) })
      : addFault(moment, { kind, node }).text;
  return { text, edit: { kind, node, tick: now } };
}

/**
 * Gives some nodes of a vote another value at the start.
 * @param {Run} run
 * @param {string} scenario
 * @param {number[]} nodes
 * @param {string} value its letter
 * @returns {EditedRun}
 */
export function setInputs({ trace: { header } }, scenario, nodes, value) {
  const inputs = header.inputs.map((input) => header.values[input]);
  for (const node of nodes) inputs[node] = value;
  return {
    text: withParams(scenario, { inputs, shares: null }),
    edit: { kind: 'input', node: nodes[0], count: nodes.length, value, tick: 0 },
  };
}

/**
 * Adds the edge between two nodes, or removes it. The scenario then lists all its edges.
 * @param {Run} run
 * @param {string} scenario
 * @param {number} node
 * @param {number} peer
 * @returns {EditedRun}
 */
export function toggleEdge({ trace: { header } }, scenario, node, peer) {
  const ids = [...Array(header.n).keys()];
  const listed = header.complete
    ? ids.flatMap((a) => ids.slice(a + 1).map((b) => [a, b]))
    : header.edges;
  const nameOf = (/** @type {number[]} */ ends) => ends.toSorted((a, b) => a - b).join('-');
  const edges = new Set(listed.map(nameOf));
  const existed = edges.delete(nameOf([node, peer]));
  if (!existed) edges.add(nameOf([node, peer]));
  const graph = edges.size > 0 ? { edges: [...edges] } : { graph: 'random', p: 0 };
  return {
    text: withParams(withoutParams(scenario, keysOf('graph')), graph),
    edit: { kind: existed ? 'unlink' : 'link', node, peer, tick: 0 },
  };
}

/**
 * @param {string} target
 * @param {string} code of a value, or x for silence
 * @returns {string}
 */
export const lieEntry = (target, code) =>
  code === 'x' ? `drop-${target}` : `alter-${target}-says-${code}`;

/**
 * Sets what a Byzantine node says in some of its messages.
 * @param {RunMoment} moment
 * @param {number} node
 * @param {string[]} targets of pending messages
 * @param {string | null} value null leaves it to the node's strategy
 * @returns {EditedRun}
 */
export function setLies(moment, node, targets, value) {
  const others = keptEntries(moment).filter(
    (entry) => !targets.includes(lieIn(entry)?.target ?? ''),
  );
  const code = value && valueCode(moment.run.trace.header, value);
  const lies = code === null ? [] : targets.map((target) => lieEntry(target, code));
  return {
    text: withParams(moment.scenario, { schedule: [...others, ...lies] }),
    edit: { kind: 'say', node, tick: moment.now },
  };
}

/**
 * `target` is its name in the schedule. `says` is the name of its value, or x for silence.
 * @typedef {{ target: string, to: number, says: string, isChosen: boolean }} PendingMessage
 */
/**
 * @typedef {object} MessageGroup messages about the same subject
 * @property {string} key
 * @property {number} tick at which the first is sent
 * @property {Set<string>} kinds that a program has given to them
 * @property {number} round
 * @property {number} phase
 * @property {number[]} path the nodes that pass it on, from the origin to the sender
 * @property {PendingMessage[]} lines
 */

/**
 * The messages that a node will send after a moment; at the very start all of them.
 * @param {Run} run
 * @param {number} node
 * @param {number} tick
 * @returns {MessageGroup[]} by round, then in the order of sending
 */
export function pendingMessages({ trace, index, report }, node, tick) {
  const { header, messages, hops } = trace;
  const chosen = new Set(report.schedule?.map(({ text }) => lieIn(text)?.target));
  const hasPhases = messages.phase.some((phase) => phase > 1);
  /** @type {Map<string, MessageGroup>} */
  const groups = new Map();
  for (let id = 0; id < messages.length; id++) {
    if (messages.from[id] !== node || (tick > 0 && messages.queued[id] <= tick)) continue;
    const path = index.path(id);
    const [round, phase, to] = [messages.round[id], messages.phase[id], messages.to[id]];
    const key = (hops.length > 0 ? path : [round, phase, node]).join('-');
    const isSilent = header.outcomes[messages.outcome[id]] === 'withheld';
    const says = isSilent ? 'x' : (valueName(header, messages.value[id]) ?? 'x');
    const which =
      hops.length > 0 && round > 2
        ? `via-${key}`
        : `round-${round}${hasPhases ? `-phase-${phase}` : ''}`;
    const target = `${node}-to-${to}-${which}`;
    /** @type {MessageGroup} */
    const empty = {
      key,
      tick: messages.queued[id],
      kinds: new Set(),
      round,
      phase,
      path,
      lines: [],
    };
    const group = groups.get(key) ?? empty;
    group.lines.push({ target, to, says, isChosen: chosen.has(target) });
    if (programKindOf(trace, id)) group.kinds.add(programKindOf(trace, id));
    groups.set(key, group);
  }
  return [...groups.values()].sort((a, b) => a.round - b.round || a.phase - b.phase);
}
