// Writes interventions into the scenario's text: faults in `do`, single lies in `say`, traitors
// from the start in `bad`. Each intervention starts a new branch at a moment and keeps what
// happened before; later interventions remain only in the old branch.

import { withoutList, paramOf, withParams } from '../trace/scenario.js';
import { LINK_MAX } from './link.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Valid } from '../pkg/types.js' */

/**
 * An intervention by name; `t` is its moment.
 * @typedef {{ op: 'turn', node: number, traitor: boolean, t: number }
 *   | { op: NodeVerb | 'request', node: number, t: number }
 *   | { op: 'cut', node: number, peer: number, t: number }
 *   | { op: 'drop' | 'duplicate', message: number, from: number, to: number, t: number }
 *   | { op: 'delay', message: number, from: number, to: number, ticks: number, t: number }
 *   | { op: 'alter', message: number, from: number, to: number, value: string, t: number }
 *   | { op: 'say', node: number, count: number, t: number }
 *   | { op: 'heal' | 'back', t: number }} Intervention
 */
/** @typedef {'crash' | 'restart' | 'partition' | 'fire'} NodeVerb */
/**
 * The scenario of a branch, and the intervention that made it.
 * @typedef {{ text: string, intervention: Intervention }} Branch
 */
/** @typedef {{ run: Run, scenario: string, valid: Valid, t: number }} RunMoment */
/**
 * A message of a traitor and its new value; null leaves the value to the strategy.
 * @typedef {{ place: string, from: number, value: string | null }} ScriptedMessage
 */

/** The most interventions and lies that the core accepts. */
const ENTRIES_MAX = { do: 4096, say: 20_000 };

/** @param {string} text @param {string} key @returns {string[]} */
const listOf = (text, key) => (paramOf(text, key) ?? '').split('.').filter(Boolean);

/** The entries that a branch keeps: those that have already happened. @param {RunMoment} now */
function entriesSoFar({ run: { report }, t }) {
  const all = report.interventions ?? [];
  return all.filter(({ tick }) => tick !== null && tick <= t).map(({ text }) => text);
}

/** @param {RunMoment} now @param {string} entry */
const withEntry = (now, entry) =>
  withParams(now.scenario, { do: [...entriesSoFar(now), entry].join('.') });

/** @param {RunMoment} now @param {string} action */
const atTick = (now, action) => withEntry(now, `${Math.floor(now.t)}-${action}`);

/** The name of a message in the fault schedule: sender, receiver and count.
 * @param {Run} run @param {number} message */
export function messageName(
  {
    trace: {
      messages: { from, to },
    },
    index,
  },
  message,
) {
  let count = 0;
  for (let id = 0; id <= message; id++) {
    const same = from[id] === from[message] && to[id] === to[message];
    if (same && !index.interventions.isExtra(id)) count += 1;
  }
  return `${from[message]}-${to[message]}-${count}`;
}

/** @param {RunMoment} now @param {number} message @param {string} verb
 * @param {(string | number)[]} rest */
const onMessage = (now, message, verb, ...rest) =>
  withEntry(now, [verb, messageName(now.run, message), ...rest].join('-'));

/**
 * Changes whether a general is a traitor from the start. The depth of OM(m) stays the same.
 * @param {RunMoment} now
 * @param {number} node
 */
function turnedFromStart({ scenario, valid }, node) {
  const others = valid.bad.filter((id) => id !== node);
  const bad = others.length < valid.bad.length ? others : [...others, node];
  /** @type {Record<string, string | null>} */
  const depth = Object.fromEntries(
    ['m', 'f'].filter((key) => key in valid.values).map((key) => [key, valid.values[key]]),
  );
  return withParams(scenario, {
    t: null,
    t_pm: null,
    pick: null,
    ...depth,
    bad: bad.sort((one, other) => one - other).join('.') || null,
    ...withoutLiesOf(node, scenario, valid),
  });
}

/** The changes that remove the lies of a node from the list.
 * @param {number} node @param {string} scenario @param {Valid} valid
 * @returns {Record<string, string | null>} */
export function withoutLiesOf(node, scenario, valid) {
  const lies = listOf(scenario, 'say');
  const kept = lies.filter((lie) => senderOf(lie, valid) !== node);
  if (kept.length === lies.length) return {};
  return kept.length > 0 ? { say: kept.join('.') } : withoutList(scenario);
}

/** @param {string} lie @param {Valid} valid @returns {number} the sender of the lie */
function senderOf(lie, { traits }) {
  const pieces = lie.split('-');
  return Number(traits.commander ? pieces[pieces.length - 3] : pieces[2]);
}

/** @param {RunMoment} now @param {number} node @returns {Branch} */
export function turn(now, node) {
  const { run, t } = now;
  const traitor = !run.index.interventions.traitor(t, node);
  const text =
    t > 0 || traitor === now.valid.bad.includes(node)
      ? atTick(now, `turn-${node}`)
      : turnedFromStart(now, node);
  return { text, intervention: { op: 'turn', node, traitor, t } };
}

/** @param {RunMoment} now @param {NodeVerb} op @param {number} node @returns {Branch} */
export function onNode(now, op, node) {
  return { text: atTick(now, `${op}-${node}`), intervention: { op, node, t: now.t } };
}

/** @param {RunMoment} now @param {number} node @param {string} command @returns {Branch} */
export function request(now, node, command) {
  return {
    text: atTick(now, `request-${node}(${JSON.stringify(command)})`),
    intervention: { op: 'request', node, t: now.t },
  };
}

/** @param {RunMoment} now @returns {Branch} */
export function heal(now) {
  return { text: atTick(now, 'heal'), intervention: { op: 'heal', t: now.t } };
}

/** @param {RunMoment} now @param {number} node @param {number} peer @returns {Branch} */
export function cut(now, node, peer) {
  const [one, two] = [Math.min(node, peer), Math.max(node, peer)];
  return {
    text: atTick(now, `cut-${one}-${two}`),
    intervention: { op: 'cut', node, peer, t: now.t },
  };
}

/** @param {RunMoment} now @param {number} message */
function ends(
  {
    run: {
      trace: { messages },
    },
    t,
  },
  message,
) {
  return { message, from: messages.from[message], to: messages.to[message], t };
}

/** @param {RunMoment} now @param {number} message @returns {Branch} */
export function drop(now, message) {
  return {
    text: onMessage(now, message, 'drop'),
    intervention: { op: 'drop', ...ends(now, message) },
  };
}

/** @param {RunMoment} now @param {number} message @param {number} ticks @returns {Branch} */
export function delay(now, message, ticks) {
  return {
    text: onMessage(now, message, 'delay', ticks),
    intervention: { op: 'delay', ticks, ...ends(now, message) },
  };
}

/** @param {RunMoment} now @param {number} message @param {number} ticks @returns {Branch} */
export function duplicate(now, message, ticks) {
  return {
    text: onMessage(now, message, 'duplicate', ticks),
    intervention: { op: 'duplicate', ...ends(now, message) },
  };
}

/**
 * @param {RunMoment} now
 * @param {number} message
 * @param {string} value the name of the new value
 * @returns {Branch}
 */
export function alter(now, message, value) {
  return {
    text: onMessage(now, message, 'alter', value),
    intervention: { op: 'alter', value, ...ends(now, message) },
  };
}

/**
 * Sets what a traitor says in several messages.
 * @param {RunMoment} now
 * @param {number} node
 * @param {ScriptedMessage[]} lines
 * @returns {Branch}
 */
export function say(now, node, lines) {
  const places = new Set(lines.map(({ place }) => place));
  const placeOf = (/** @type {string} */ one) => one.slice(0, one.lastIndexOf('-'));
  const told = lines.flatMap(({ place, value }) => (value === null ? [] : [`${place}-${value}`]));
  const kept = listOf(now.scenario, 'say').filter((one) => !places.has(placeOf(one)));
  const all = [...kept, ...told];
  const text = withParams(now.scenario, {
    say: all.join('.') || null,
    do: entriesSoFar(now).join('.') || null,
  });
  return { text, intervention: { op: 'say', node, count: lines.length, t: now.t } };
}

/**
 * Removes one entry of the fault schedule.
 * @param {RunMoment} now
 * @param {number} index
 * @returns {Branch}
 */
export function takeBack({ run: { report }, scenario, t }, index) {
  const kept = (report.interventions ?? []).filter((_, other) => other !== index);
  return {
    text: withParams(scenario, { do: kept.map(({ text }) => text).join('.') || null }),
    intervention: { op: 'back', t },
  };
}

/** Whether the core accepts so many changes. @param {string} text */
export function fits(text) {
  return (
    text.length <= LINK_MAX &&
    Object.entries(ENTRIES_MAX).every(([key, max]) => listOf(text, key).length <= max)
  );
}

/**
 * @param {Run} run
 * @param {number} message
 * @param {number} t
 * @returns {boolean} whether an intervention can still change the message
 */
export function isUnderWay({ trace: { messages, header } }, message, t) {
  const never = ['withheld'].includes(header.outcomes[messages.outcome[message]]);
  return !never && messages.queued[message] <= t && t < messages.arrived[message];
}
