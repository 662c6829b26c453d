// What a lieutenant of OM(m) knows at a tick, computed from the events as in Lamport, Shostak and
// Pease (1982), section 3.

import { countOf } from '../oracle.js';
import { acceptedBy, isSigned } from './chains.js';

/** @import { Event, RunRecord } from '../../record.js' */

export const COMMANDER = 0;

/** @param {RunRecord} run */
export const depthOf = ({ settings }) => Number(settings.m);
/** @param {RunRecord} run */
export const isFlat = ({ settings }) => settings.rule === 'flat';
/** @param {RunRecord} run */
export const lieutenantsOf = ({ nodes }) => nodes.slice(1);

/**
 * Whether a run has so many messages that the stage follows one lieutenant.
 * @param {RunRecord} run
 */
export const isLargeArmy = (run) =>
  run.algorithm === 'om' && depthOf(run) > 0 && run.nodes.length >= 6 && run.nodes.length <= 13;

/**
 * The order that a loyal commander wants to give.
 * @param {RunRecord} run
 * @returns {string}
 */
export const orderOf = (run) => run.field(Infinity, COMMANDER, 'order') ?? run.report.order;

/** @type {(run: RunRecord, tick: number, node: number) => string | undefined} */
export const decisionOf = (run, tick, node) =>
  run.upTo(tick, 'decide').findLast((event) => event.node === node)?.value;

/** @type {(run: RunRecord, tick: number, node: number) => Event[]} */
export const arrivalsAt = (run, tick, node) =>
  run.upTo(tick, 'arrive').filter((event) => event.node === node);

/**
 * How many messages of a general wait for its messenger.
 * @type {(run: RunRecord, tick: number, node: number) => number}
 */
export const queueOf = (run, tick, node) =>
  run.messages.filter(
    ({ from, events: [first], departed, ended }) =>
      from === node &&
      first.kind === 'send' &&
      first.tick <= tick &&
      tick < Math.min(departed, ended),
  ).length;

/**
 * @param {RunRecord} run
 * @param {number} tick
 * @param {number} node a lieutenant
 */
export function reportsOf(run, tick, node) {
  /** @type {Map<string, Event>} for each path, the first arrival or silence */
  const first = new Map();
  for (const event of run.upTo(tick, 'arrive', 'silence'))
    if (event.node === node && !first.has(String(event.path))) first.set(String(event.path), event);

  /** @param {number[]} path */
  const eventOn = (path) => first.get(String(path));
  /**
   * A missing report counts as retreat. `?` may still come.
   * @param {number[]} path
   */
  const valueOn = (path) => (eventOn(path) ? (eventOn(path)?.value ?? 'r') : '?');
  /** @param {number[]} path */
  const relaysOf = (path) =>
    path.length > depthOf(run) ? [] : run.nodes.filter((id) => id !== node && !path.includes(id));
  /** @type {(path: number[]) => string[]} the report itself, and the majority of each relay */
  const votesOn = (path) => [
    valueOn(path),
    ...relaysOf(path).map((id) => majorityOn([...path, id])),
  ];
  /** @param {number[]} path */
  function majorityOn(path) {
    const votes = votesOn(path);
    if (votes.includes('?')) return '?';
    return 2 * countOf('a', votes) > votes.length ? 'a' : 'r';
  }

  const received = [...first.values()].filter(({ kind }) => kind === 'arrive');
  const flatVotes = received.map(({ value }) => value);
  const votes = isSigned(run) ? [] : isFlat(run) ? flatVotes : votesOn([COMMANDER]);
  const order = eventOn([COMMANDER])?.value ?? undefined;
  const [a, r] = ['a', 'r'].map((value) => countOf(value, flatVotes));
  const tie = (run.settings.tie === 'first' && order) || 'r';
  return {
    eventOn,
    valueOn,
    relaysOf,
    votesOn,
    majorityOn,
    /** The value of the commander's message that counts. */
    order,
    silences: [...first.values()].filter(({ kind }) => kind === 'silence'),
    /** The votes that are certain, by the rule of the run: for attack, and for retreat. */
    tally: ['a', 'r'].map((value) => countOf(value, votes)),
    /** What it would decide if each message were a vote. */
    flatDecision: a === r ? tie : a > r ? 'a' : 'r',
    /**
     * The vote that stands for a general.
     * @param {number} general
     */
    voteOf: (general) =>
      general === COMMANDER ? valueOn([COMMANDER]) : majorityOn([COMMANDER, general]),
  };
}

/**
 * What the flag of a loyal general shows: its decision, or before that the order that it has.
 * @type {(run: RunRecord, tick: number, node: number) => string | undefined}
 */
export const flagOf = (run, tick, node) =>
  node === COMMANDER
    ? run.isByzantine(tick, node)
      ? undefined
      : orderOf(run)
    : (decisionOf(run, tick, node) ??
      (isSigned(run) ? acceptedBy(run, tick, node)[0]?.value : reportsOf(run, tick, node).order));

/**
 * The traitorous lieutenants for which two or more loyal ones, and all of them, have their vote.
 * @type {(run: RunRecord, tick: number) => { id: number, isEqual: boolean }[]}
 */
export function traitorVotesOf(run, tick) {
  const running = lieutenantsOf(run).filter((id) => !run.isCrashed(tick, id));
  const traitors = running.filter((id) => run.isByzantine(tick, id));
  const reports = running.flatMap((id) => (traitors.includes(id) ? [] : reportsOf(run, tick, id)));
  return traitors.flatMap((id) => {
    const votes = new Set(reports.map(({ voteOf }) => voteOf(id)));
    return reports.length < 2 || votes.has('?') ? [] : { id, isEqual: votes.size === 1 };
  });
}

/** @type {(path: number[], prefix?: number[]) => boolean} */
export const beginsWith = (path, prefix = []) => `,${path},`.startsWith(`${['', ...prefix]},`);
