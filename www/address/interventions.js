// Writes interventions into the scenario's text: events in `do`, single lies in `say`, traitors
// from the start in `bad`. Each intervention starts a new branch at a moment and keeps what
// happened before; later interventions remain only in the old branch.

import { withoutList } from './many-runs.js';
import { LINK_MAX } from './link.js';
import { paramOf, withParams } from './params.js';
import { upperBound } from '../trace/binary-search.js';

/** @import { Run } from '../app/store.js' */
/** @import { Valid } from '../pkg/types.js' */

/**
 * An intervention by name; `t` is its moment.
 * @typedef {{ op: 'turn', node: number, traitor: boolean, t: number }
 *   | { op: 'crash', node: number, t: number }
 *   | { op: 'cut', node: number, peer: number, t: number }
 *   | { op: 'drop', message: number, from: number, to: number, t: number }
 *   | { op: 'delay', message: number, from: number, to: number, ticks: number, t: number }
 *   | { op: 'lie', message: number, from: number, to: number, value: string, t: number }
 *   | { op: 'say', node: number, count: number, t: number }
 *   | { op: 'back', count: number, t: number }} Intervention
 */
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
const ENTRIES_MAX = { do: 256, say: 20_000 };

/** @param {string} text @param {string} key @returns {string[]} */
const listOf = (text, key) => (paramOf(text, key) ?? '').split('.').filter(Boolean);

/** @param {string} text @returns {string[]} its interventions as text */
export const interventionsIn = (text) => listOf(text, 'do');

/**
 * The number of rows before an intervention at this moment. At the very start it comes before all
 * other rows.
 * @param {RunMoment} now
 * @returns {number}
 */
export function rowsBefore({ run: { trace, index }, t }) {
  return t > 0 ? upperBound(trace.rows.time, t) : index.interventions.first;
}

/**
 * The interventions that a branch keeps: those that have already happened.
 * @param {RunMoment} now
 * @param {number} rows
 * @returns {{ act: string, row: number }[]} with their rows
 */
function keptInterventions({ run: { report } }, rows) {
  const done = report.interventions ?? [];
  return done.flatMap(({ text, row }) => (row !== null && row < rows ? [{ act: text, row }] : []));
}

/** @param {string} act @param {number} by */
function moved(act, by) {
  const [row, ...rest] = act.split('-');
  return [Number(row) + by, ...rest].join('-');
}

/**
 * Adds an intervention to the text. The rows that come after it get higher numbers.
 * @param {RunMoment} now
 * @param {string} act without the row
 * @param {number} named the row that it refers to @param {number} own the row that it will get
 * @param {number} rows the number of rows so far
 */
function withIntervention(now, act, named, own, rows) {
  const kept =
    keptInterventions(now, rows).map((one) => (one.row >= own ? moved(one.act, 1) : one.act));
  const place = kept.findIndex((one) => Number(one.split('-', 1)[0]) > named);
  kept.splice(place < 0 ? kept.length : place, 0, `${named}-${act}`);
  return withParams(now.scenario, { do: kept.join('.') });
}

/** @param {RunMoment} now @param {string} act */
function atNode(now, act) {
  const rows = rowsBefore(now);
  return withIntervention(now, act, rows, rows, rows);
}

/** @param {RunMoment} now @param {number} message @param {string} act */
function atMessage(now, message, act) {
  const { trace } = now.run;
  const rows = upperBound(trace.rows.time, now.t);
  const last = trace.rows.message.subarray(0, rows).lastIndexOf(message);
  return withIntervention(now, act, last, last + 1, rows);
}

/**
 * Changes whether a general is a traitor from the start. The depth of OM(m) stays the same.
 * @param {RunMoment} now
 * @param {number} node
 */
function turnedFromStart({ scenario, valid }, node) {
  const others = valid.bad.filter((id) => id !== node);
  const bad = others.length < valid.bad.length ? others : [...others, node];
  /** @type {Record<string, string | null>} */
  const depth = Object.fromEntries(['m', 'f'].filter((key) => key in valid.values)
    .map((key) => [key, valid.values[key]]));
  return withParams(scenario, { t: null, t_pm: null, pick: null, ...depth,
    bad: bad.sort((one, other) => one - other).join('.') || null,
    ...withoutLiesOf(node, scenario, valid) });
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
  const text = t > 0 || traitor === now.valid.bad.includes(node)
    ? atNode(now, `turn-${node}`) : turnedFromStart(now, node);
  return { text, intervention: { op: 'turn', node, traitor, t } };
}

/** @param {RunMoment} now @param {number} node @returns {Branch} */
export function crash(now, node) {
  return { text: atNode(now, `crash-${node}`), intervention: { op: 'crash', node, t: now.t } };
}

/** @param {RunMoment} now @param {number} node @param {number} peer @returns {Branch} */
export function cut(now, node, peer) {
  const [one, two] = [Math.min(node, peer), Math.max(node, peer)];
  return {
    text: atNode(now, `cut-${one}-${two}`), intervention: { op: 'cut', node, peer, t: now.t } };
}

/** @param {RunMoment} now @param {number} message */
function ends({ run: { trace: { messages } }, t }, message) {
  return { message, from: messages.from[message], to: messages.to[message], t };
}

/** @param {RunMoment} now @param {number} message @returns {Branch} */
export function drop(now, message) {
  return {
    text: atMessage(now, message, 'drop'), intervention: { op: 'drop', ...ends(now, message) } };
}

/** @param {RunMoment} now @param {number} message @param {number} ticks @returns {Branch} */
export function delay(now, message, ticks) {
  return { text: atMessage(now, message, `delay-${ticks}`),
    intervention: { op: 'delay', ticks, ...ends(now, message) } };
}

/**
 * @param {RunMoment} now
 * @param {number} message
 * @param {string} value its name, or x for silence
 * @returns {Branch}
 */
export function lie(now, message, value) {
  return { text: atMessage(now, message, `lie-${value}`),
    intervention: { op: 'lie', value, ...ends(now, message) } };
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
  const acts = keptInterventions(now, rowsBefore(now)).map(({ act }) => act);
  const text = withParams(now.scenario,
    { say: all.join('.') || null, do: acts.join('.') || null });
  return { text, intervention: { op: 'say', node, count: lines.length, t: now.t } };
}

/**
 * Undoes an intervention and all that came after it.
 * @param {RunMoment} now
 * @param {number} place
 * @returns {Branch}
 */
export function takeBack({ scenario, t }, place) {
  const acts = interventionsIn(scenario);
  return { text: withParams(scenario, { do: acts.slice(0, place).join('.') || null }),
    intervention: { op: 'back', count: acts.length - place, t } };
}

/** Whether the core accepts so many changes. @param {string} text */
export function fits(text) {
  return text.length <= LINK_MAX
    && Object.entries(ENTRIES_MAX).every(([key, max]) => listOf(text, key).length <= max);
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
