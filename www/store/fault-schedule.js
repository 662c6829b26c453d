// Edits the faults of a run: its schedule, and who is faulty from the start. A new fault keeps what
// happened before the playhead, and drops later faults. A fault that is added at the end of a run
// applies from the start instead, and all other faults are kept. A change to the set-up, such as a
// role or a lie, always applies from the start.

import { programKindOf } from '../trace/fields.js';
import { lieIn, listOf, paramsOf, withoutLies, withParams } from '../trace/scenario.js';
import { tickOf, writeTime } from '../trace/time.js';
import { literalOf, valueCode, valueName } from '../trace/votes.js';

/** @import { Valid } from '../pkg/types.js' */
/** @import { Run } from '../trace/run.js' */

/** @typedef {{ run: Run, scenario: string, valid: Valid, now: number }} RunMoment */
/**
 * An entry of the fault schedule. `message` is an id in the trace. `value` is the number of ticks,
 * the name of the new value, or the command of a request.
 * @typedef {{ kind: 'heal' }
 *   | { kind: 'corrupt' | 'restore' | 'crash' | 'restart' | 'timeout', node: number }
 *   | { kind: 'isolate', nodes: number[] }
 *   | { kind: 'cut', node: number, peer: number }
 *   | { kind: 'request', node: number, value: string }
 *   | { kind: 'drop', message: number }
 *   | { kind: 'delay' | 'duplicate' | 'alter', message: number, value: number | string }} Fault
 */
/**
 * What the reader has changed, for a sentence about it. A message is from `node` to `peer`.
 * @typedef {{ kind: Fault['kind'] | 'say' | 'remove' | 'input'
 *   | 'edges', tick: number, node?: number, peer?: number, value?: number | string,
 *   nodes?: number[], count?: number }} FaultEdit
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
export function scheduleNameOf({ trace, index }, message) {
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
    const entry = `${fault.kind}-${scheduleNameOf(run, fault.message)}`;
    if (fault.kind === 'alter') {
      const name = String(fault.value);
      if (literalOf(name)) return `${entry}(value=${literalOf(name)})`;
      return `${entry}-says-${valueCode(run.trace.header, name)}`;
    }
    return 'value' in fault ? `${entry}-by-${writeTime(Number(fault.value))}` : entry;
  }
  const at = `at-${writeTime(Math.floor(now))}`;
  if (fault.kind === 'heal') return `heal-${at}`;
  if (fault.kind === 'isolate') return `isolate-${fault.nodes.join('-')}-${at}`;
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

/** At the end of a run, these entries let it go on. */
const CONTINUING = ['heal', 'restart', 'request'];

/** @param {RunMoment} moment */
export const isOver = ({ run, now }) => now >= run.trace.header.ticks;

/**
 * The tick at which a new fault applies. A message can be changed only while it is in transit.
 * @param {RunMoment} moment
 * @param {Fault} fault
 */
function tickFor(moment, fault) {
  const { run, now } = moment;
  if ('message' in fault)
    return isInTransit(run, fault.message, now) ? now : run.trace.messages.queued[fault.message];
  return isOver(moment) && !CONTINUING.includes(fault.kind) ? 0 : now;
}

/**
 * @param {RunMoment} moment
 * @returns {number} how many entries an edit at this moment drops
 */
const countDropped = (moment) =>
  (moment.run.report.schedule?.length ?? 0) - keptEntries(moment).length;

/**
 * @param {RunMoment} moment
 * @param {Fault} fault
 * @returns {EditedRun}
 */
export function addFault(moment, fault) {
  const { run, scenario, now } = moment;
  const { from, to } = run.trace.messages;
  const ends = 'message' in fault ? { node: from[fault.message], peer: to[fault.message] } : {};
  const tick = tickFor(moment, fault);
  const latest = { ...moment, now: Math.max(now, tick) };
  const schedule = [...keptEntries(latest), entryOf({ ...moment, now: tick }, fault)];
  // A run that has reached its time limit gets the same time again.
  const { limit } = run.report;
  const needsTime = isOver(moment) && CONTINUING.includes(fault.kind) && limit?.code === 'until';
  return {
    text: withParams(scenario, {
      schedule,
      ...(needsTime && { until: writeTime(2 * tickOf(limit)) }),
    }),
    edit: { ...fault, ...ends, tick },
    dropped: countDropped(latest),
  };
}

/**
 * Crashes a node that is up, and restarts one that has crashed.
 * @param {RunMoment} moment
 * @param {number} node
 */
export function toggleCrashed(moment, node) {
  const kind = moment.run.index.faults.crashed(moment.now, node) ? 'restart' : 'crash';
  return addFault(moment, { kind, node });
}

/**
 * @param {RunMoment} moment
 * @returns {EditedRun | null} null if the network is not partitioned
 */
export const heal = (moment) =>
  moment.run.index.faults.partitioned(moment.now) ? addFault(moment, { kind: 'heal' }) : null;

/**
 * @param {RunMoment} moment
 * @param {string} entry as the run's report writes it
 * @returns {EditedRun | null} null if the schedule does not have the entry
 */
export function removeFault({ run, scenario }, entry) {
  const entries = run.report.schedule ?? [];
  const index = entries.findLastIndex(({ text }) => text === entry);
  if (index < 0) return null;
  const schedule = entries.toSpliced(index, 1).map(({ text }) => text);
  const tick = lieIn(entry) ? 0 : tickOf({ ms: entries[index].ms ?? 0 });
  return { text: withParams(scenario, { schedule }), edit: { kind: 'remove', tick } };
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
 * Makes a node faulty during the whole run, or honest and without its lies. The number of faults
 * that the algorithm tolerates stays.
 * @param {RunMoment} moment
 * @param {number} node
 * @returns {EditedRun}
 */
export function toggleFaulty({ run, scenario, valid }, node) {
  const wasFaulty = valid.faulty.includes(node);
  const others = valid.faulty.filter((id) => id !== node);
  const faulty = wasFaulty ? others : [...others, node].sort((a, b) => a - b);
  const changesSide = new RegExp(`^(corrupt|restore)-${node}-`);
  const schedule = listOf(paramsOf(scenario).schedule).filter((entry) => !changesSide.test(entry));
  const { m, f, power } = valid.values;
  const first = others.length === 0 && run.ui.firstStrategy?.(valid);
  const strategy = first && { strategy: wasFaulty ? null : first };
  const text = withParams(scenario, { m, f, faulty, t: null, schedule, ...strategy });
  // A single number is the power of the faulty nodes together.
  const isPowerUnused = faulty.length === 0 && listOf(power).length === 1;
  return {
    text: withParams(text, { ...withoutLies(text, node), ...(isPowerUnused && { power: null }) }),
    edit: { kind: wasFaulty ? 'restore' : 'corrupt', node, tick: 0 },
  };
}

/**
 * Makes a node faulty or honest from the playhead on.
 * @param {RunMoment} moment
 * @param {number} node
 */
export function turnNow(moment, node) {
  const kind = moment.run.index.faults.faulty(moment.now, node) ? 'restore' : 'corrupt';
  return addFault(moment, { kind, node });
}

/**
 * Gives some nodes of a vote another value at the start.
 * @param {Run} run
 * @param {string} scenario
 * @param {number[]} nodes
 * @param {string} value its letter
 * @param {number} [tick] all other nodes start with the value that they hold then
 * @returns {EditedRun}
 */
export function setInputs({ trace: { header }, index }, scenario, nodes, value, tick = 0) {
  const held = (/** @type {number} */ node) => (tick > 0 ? index.votes.held(tick, node) : null);
  const inputs = header.inputs.map((input, node) => header.values[held(node) ?? input]);
  for (const node of nodes) inputs[node] = value;
  return {
    text: withParams(scenario, { inputs, shares: null }),
    edit: { kind: 'input', node: nodes[0], count: nodes.length, value, tick: 0 },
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
 * @param {Pick<RunMoment, 'run' | 'scenario'>} moment
 * @param {number} node
 * @param {string[]} targets of its messages
 * @param {string} value the name of the value that the node says, or `x` if it stays silent
 * @returns {EditedRun}
 */
export function setLies({ run, scenario }, node, targets, value) {
  const entries = (run.report.schedule ?? []).map(({ text }) => text);
  const others = entries.filter((entry) => !targets.includes(lieIn(entry)?.target ?? ''));
  const lies = targets.map((target) => lieEntry(target, valueCode(run.trace.header, value)));
  return {
    text: withParams(scenario, { schedule: [...others, ...lies] }),
    edit: { kind: 'say', node, tick: 0 },
  };
}

/**
 * `target` is its name in the schedule. `says` is the name of its value, or x for silence.
 * @typedef {{ target: string, to: number, says: string, isChosen: boolean }} FaultyMessage
 */
/**
 * @typedef {object} MessageGroup messages about the same subject
 * @property {string} key
 * @property {number} tick at which the first is sent
 * @property {Set<string>} kinds that a program has given to them
 * @property {number} round
 * @property {number} phase
 * @property {number[]} path the nodes that pass it on, from the origin to the sender
 * @property {FaultyMessage[]} lines
 */

/**
 * The messages that a node sends or withholds while it is faulty.
 * @param {Run} run
 * @param {number} node
 * @returns {MessageGroup[]} by round, then in the order of sending
 */
export function faultyMessages({ trace, index, report }, node) {
  const { header, messages, hops } = trace;
  const chosen = new Set(report.schedule?.map(({ text }) => lieIn(text)?.target));
  const hasPhases = messages.phase.some((phase) => phase > 1);
  /** @type {Map<string, MessageGroup>} */
  const groups = new Map();
  for (let id = 0; id < messages.length; id++) {
    if (messages.from[id] !== node || !index.faults.faulty(messages.queued[id], node)) continue;
    const path = index.path(id);
    const round = messages.round[id];
    const phase = messages.phase[id];
    const to = messages.to[id];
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
    // A copy of a message has the same name.
    if (!index.faults.isExtra(id))
      group.lines.push({ target, to, says, isChosen: chosen.has(target) });
    if (programKindOf(trace, id)) group.kinds.add(programKindOf(trace, id));
    groups.set(key, group);
  }
  return [...groups.values()].sort((a, b) => a.round - b.round || a.phase - b.phase);
}
