// What the record of a majority vote implies: the observer's rounds, the values of the nodes, and the
// votes that each node has counted.

import { recordOf, ticksIn } from '../../record.js';
import { countOf } from '../oracle.js';
import { isFalse } from '../shared/stage.js';

/** @import { Message, RunRecord } from '../../record.js' */

/**
 * A node counts its votes.
 * @typedef {object} Turn
 * @property {number} tick
 * @property {number} node
 * @property {number[]} asked all neighbours, or with `sample` the neighbour of each draw
 * @property {Message[]} votes the latest of each neighbour that was asked, by sender
 * @property {string[]} values of these votes, as often as they were asked for, and its own if that counts
 * @property {number} arrived how many messages have reached the node before the turn
 * @property {boolean} isNoise whether it took a random value instead, without asking or counting
 * @property {string} before
 * @property {string} after
 */

/**
 * @template T
 * @param {(run: RunRecord) => T} derive
 * @returns {(run: RunRecord) => T}
 */
function cached(derive) {
  const results = new WeakMap();
  return (run) => results.get(run) ?? results.set(run, derive(run)).get(run);
}

/** @param {RunRecord} run */
export const isSync = ({ settings }) => (settings.update ?? 'sync') === 'sync';

/** @param {RunRecord} run */
export const countsOwnVote = ({ algorithm, settings }) =>
  algorithm === 'majority' || settings.own_vote === 'on';

/** @param {RunRecord} run */
export const isWithoutMessages = (run) => run.nodes.length > 256 && run.changes.length === 0;

/** @param {RunRecord} run */
const slotOf = (run) => 2 * ticksIn(parseFloat(run.settings.delay)) + 2;

/**
 * When the observer looks at the values after a round. A slot is the time in which a message
 * arrives for certain. Nodes that take turns have one slot each, after one for the first messages.
 * @type {(run: RunRecord, round: number) => number}
 */
export function lookAfter(run, round) {
  return slotOf(run) * (isSync(run) ? round : 1 + round * run.nodes.length);
}

/**
 * The round in progress, which is 0 at the start. No round begins at the end of the run.
 * @type {(run: RunRecord, tick: number) => number}
 */
export function roundAt(run, tick) {
  let round = Math.min(tick, 1);
  while (round > 0 && lookAfter(run, round) <= Math.min(tick, run.end - 1)) round += 1;
  return round;
}

/**
 * How a vote without timed faults names a moment.
 * @type {(run: RunRecord, tick: number) => string}
 */
export function momentOf(run, tick) {
  const round = roundAt(run, tick);
  if (isSync(run)) return round === 0 ? 'start' : `round ${round}`;
  const begun = run.nodes.filter((i) => lookAfter(run, round - 1) + i * slotOf(run) <= tick);
  return round === 0 || begun.length === 0 ? 'start' : `round ${round}, turn ${begun.length}`;
}

/**
 * The last tick of a round.
 * @type {(run: RunRecord, round: number) => number}
 */
export const endOf = (run, round) =>
  round === 0 ? 0 : round < roundAt(run, run.end) ? lookAfter(run, round) - 1 : run.end;

/**
 * The playhead stops at the last event. It then stands for all that nodes do until the run ends, such
 * as a turn that changes nothing.
 * @type {(run: RunRecord, tick: number) => number}
 */
export function horizonOf(run, tick) {
  if (tick < run.end) return tick;
  return run.report.limit?.code === 'until' ? ticksIn(run.report.limit.ms) - 1 : Infinity;
}

/** @type {(run: RunRecord, round: number) => boolean} */
export const isFinished = (run, round) =>
  round === 0 || lookAfter(run, round) - 1 <= horizonOf(run, run.end);

const holdsOf = cached((run) => {
  const holds = run.nodes.map(() => run.events.slice(0, 0));
  for (const event of run.all('hold')) holds[event.node].push(event);
  return holds;
});

/** @type {(run: RunRecord, tick: number, node: number) => string | undefined} */
export const valueAt = (run, tick, node) =>
  holdsOf(run)[node].findLast((event) => event.tick <= tick)?.value;

/** @type {(run: RunRecord, tick: number, nodes: number[]) => string[]} */
export const valuesAt = (run, tick, nodes) =>
  nodes.flatMap((node) => valueAt(run, tick, node) ?? []);

/** @type {(run: RunRecord, tick: number, node: number) => string | undefined} */
export const decisionAt = (run, tick, node) =>
  run.all('decide').find((event) => event.node === node && event.tick <= tick)?.value;

/** @type {(run: RunRecord, tick: number) => number[]} */
export const honestAt = (run, tick) => run.nodes.filter((node) => !run.isByzantine(tick, node));

/** @type {(run: RunRecord, tick: number) => number[]} */
export const runningAt = (run, tick) =>
  honestAt(run, tick).filter((node) => !run.isCrashed(tick, node));

/**
 * What a picture should show for a node.
 * @type {(run: RunRecord, tick: number, node: number) => string | undefined}
 */
export function lookOf(run, tick, node) {
  if (run.isCrashed(tick, node)) return 'crashed';
  return run.isByzantine(tick, node) ? 'liar' : valueAt(run, tick, node);
}

/**
 * The values that a node sent when it last sent anything, in alphabetical order.
 * @type {(run: RunRecord, tick: number, node: number) => string[]}
 */
export function lastValues(run, tick, node) {
  const sent = run.messages.filter(
    ({ from, faults, events: [first] }) =>
      from === node &&
      first.kind === 'send' &&
      first.tick <= tick &&
      !faults.some((kind) => ['inject', 'duplicate'].includes(kind)),
  );
  const last = sent.filter(({ events }) => events[0].tick === sent.at(-1)?.events[0].tick);
  return [...new Set(last.map(({ value }) => value))].sort();
}

/**
 * What a node said when it last sent anything: a letter, or `≠` if that differed by receiver.
 * @type {(run: RunRecord, tick: number, node: number) => string | undefined}
 */
export function lastSaid(run, tick, node) {
  const values = lastValues(run, tick, node);
  return values.length > 1 ? '≠' : values[0]?.toUpperCase();
}

/** @type {(run: RunRecord, node: number) => number[]} ascending */
export const neighboursOf = ({ edges, nodes }, node) =>
  (edges?.filter((edge) => edge.includes(node)).flat() ?? nodes)
    .filter((other) => other !== node)
    .sort((a, b) => a - b);

/**
 * The record of the same vote with messages. An entry of the schedule makes the core simulate a
 * large vote, even if the run ends before that entry.
 */
export const simulated = cached((run) =>
  isWithoutMessages(run) ? recordOf(`${run.scenario}&schedule=heal-at-100000s`) : run,
);

/** For each node and each of its turns, the neighbour of each draw. The core's tests verify them. */
const drawsOf = cached(({ column, nodes }) => {
  const times = column('asked', 'times');
  const rows = column('asked', 'node').map((node, row) => Array(times[row]).fill(node));
  const starts = column('turns', 'asked');
  /** @type {number[][][]} */
  const draws = nodes.map(() => []);
  for (const [turn, node] of column('turns', 'node').entries())
    draws[node].push(rows.slice(starts[turn], starts[turn + 1]).flat());
  return draws;
});

/** For each node and each of its turns, whether noise replaced it. The core's tests verify the draws. */
const noiseOf = cached(({ column, nodes }) => {
  const outcomes = column('turns', 'outcome');
  /** @type {boolean[][]} */
  const turns = nodes.map(() => []);
  for (const [turn, node] of column('turns', 'node').entries())
    turns[node].push(outcomes[turn] === 4);
  return turns;
});

/** @param {RunRecord} run */
export const hasNoise = ({ settings }) => Number(settings.noise) > 0;

/**
 * Whether a vote arrives before the turn at `tick`. Within a tick, events happen in the order in
 * which they were scheduled, and entries of the schedule come last. A turn is scheduled at the
 * `previous` one, or a tick later.
 * @type {(run: RunRecord, arrival: RunRecord['events'][0], tick: number, previous?: number) => boolean}
 */
function arrivesBefore(run, arrival, tick, previous = 0) {
  if (arrival.tick !== tick) return arrival.tick < tick;
  // A random turn is scheduled at the turn before it, which may be any node's.
  if (run.settings.update === 'random') return run.events[arrival.cause].tick < tick - slotOf(run);
  const isForced = run
    .all('fire_early', 'restart')
    .some((one) => one.tick === tick && one.node === arrival.node);
  return isForced || run.events[arrival.cause].tick <= previous + 1;
}

/**
 * The turns of a node with neighbours, until it decides. Nodes that vote at the same time forget the votes of earlier
 * turns.
 * @param {RunRecord} record
 * @param {number} node
 * @returns {Turn[]}
 */
export function turnsOf(record, node) {
  const run = simulated(record);
  const neighbours = neighboursOf(run, node);
  if (neighbours.length === 0) return [];
  const arrivals = run.all('arrive').filter((event) => event.node === node);
  const decided = run.all('decide').find((event) => event.node === node)?.tick ?? Infinity;
  /** @type {Turn[]} */
  const turns = [];
  let after = run.inputs[node];
  let forgotten = 0;
  for (const { tick, kind, name, value } of run.changes.filter((one) => one.node === node)) {
    if (kind === 'field' && name === 'value') after = value;
    if (kind !== 'field' || name !== 'round' || value === 0 || tick > decided) continue;
    const known = arrivals.filter((event) => arrivesBefore(run, event, tick, turns.at(-1)?.tick));
    const recent = known.slice(forgotten);
    if (isSync(run)) forgotten = known.length;
    const isNoise = hasNoise(run) && noiseOf(run)[node][turns.length];
    const drawn = run.settings.sample ? drawsOf(run)[node][turns.length] : neighbours;
    const asked = isNoise ? [] : drawn;
    const votes = asked
      .flatMap((from) => recent.findLast(({ peer }) => peer === from) ?? [])
      .map(({ message }) => run.messages[message]);
    const before = turns.at(-1)?.after ?? run.inputs[node];
    const own = countsOwnVote(run) && !isNoise ? [before] : [];
    turns.push({
      tick,
      node,
      asked,
      votes: [...new Set(votes)],
      values: [...votes.map((one) => one.value), ...own],
      arrived: known.length,
      isNoise,
      before,
      after,
    });
  }
  return turns;
}

/** @type {(run: RunRecord, tick: number, node: number) => Turn | undefined} */
export const lastTurn = (run, tick, node) =>
  turnsOf(run, node).findLast((turn) => turn.tick <= horizonOf(run, tick));

/** @type {(run: RunRecord, tick: number, node: number) => Turn | undefined} */
export const lastChange = (run, tick, node) =>
  turnsOf(run, node).findLast((turn) => turn.tick <= tick && turn.before !== turn.after);

/**
 * The votes that a node has, and its own. Nodes that vote at the same time have the counted ones in
 * the tick of a turn, and at the end if they are stuck in a fixed point.
 * @type {(run: RunRecord, tick: number, node: number) => { votes: Message[], own?: string }}
 */
export function votesAt(run, tick, node) {
  const turn = isSync(run) ? lastTurn(run, tick, node) : undefined;
  if (turn && (tick < run.end ? turn.tick === tick : run.report.measures.stuck_period === 1))
    return { ...turn, own: turn.before };
  const arrivals = run.upTo(tick, 'arrive').filter((event) => event.node === node);
  const votes = neighboursOf(run, node)
    .flatMap((from) => arrivals.slice(turn?.arrived).findLast(({ peer }) => peer === from) ?? [])
    .map(({ message }) => run.messages[message]);
  return { votes, own: valueAt(run, tick, node) };
}

/** @type {(turn: Turn) => number} a turn at tick 0 finds the starting values */
export const justBefore = ({ tick }) => Math.max(0, tick - 1);

/**
 * The last turn that the trace of a sampled vote has. Without messages, it has only the changes. A turn
 * with noise has no draws.
 * @type {(run: RunRecord, tick: number, node: number) => Turn | undefined}
 */
export function lastDraw(run, tick, node) {
  if (!run.settings.sample) return;
  const turn = (isWithoutMessages(run) ? lastChange : lastTurn)(run, tick, node);
  return turn?.isNoise ? undefined : turn;
}

/**
 * @param {string[]} values
 * @returns {string[]} the most common ones, in the order in which they first occur
 */
export function leadersOf(values) {
  const most = Math.max(...values.map((value) => countOf(value, values)));
  return [...new Set(values)].filter((value) => countOf(value, values) === most);
}

/**
 * The value with enough votes. In a tie there is none.
 * @type {(rule: string, values: string[]) => string | undefined}
 */
export function winnerOf(rule, values) {
  const [leader, ...others] = leadersOf(values);
  const count = countOf(leader, values);
  const isEnough = {
    plurality: others.length === 0,
    strict: 2 * count > values.length,
    two_thirds: 3 * count >= 2 * values.length,
  }[rule];
  return isEnough ? leader : undefined;
}

/**
 * Whether a tie occurred, and was broken in a given way.
 * @type {(run: RunRecord, turn: Turn, tie: string) => boolean}
 */
export function isTieBroken({ settings }, { values, before, after }, tie) {
  const tied = leadersOf(values);
  const allowed = { first: [tied[0]], own: [before], random: tied, lowest: [tied.toSorted()[0]] };
  const isTie = settings.rule === 'plurality' && tied.length > 1 && settings.tie === tie;
  return isTie && allowed[/** @type {keyof typeof allowed} */ (tie)].includes(after);
}

/** @type {(run: RunRecord, turn: Turn) => boolean} */
export function followsRule(run, turn) {
  if (turn.isNoise) return true;
  const { rule, tie } = run.settings;
  const isTie = rule === 'plurality' && leadersOf(turn.values).length > 1;
  if (isTie) return isTieBroken(run, turn, tie);
  return turn.after === (winnerOf(rule, turn.values) ?? turn.before);
}

/**
 * Why a counted vote may not be the value that its sender holds.
 * @type {(run: RunRecord, turn: Turn, vote: Message) => string | undefined}
 */
export function flawOf(run, turn, vote) {
  if (isFalse(vote)) return vote.isLie ? 'lie' : 'altered or forged vote';
  return vote.value === valueAt(run, turn.tick - 1, vote.from) ? undefined : 'outdated vote';
}

/** The words for each setting of `rule`, as a placeholder of a pattern. */
export const ENOUGH =
  '{the most votes|more than half of the votes|at least two thirds of the votes}';
/** @param {string} words of `ENOUGH` */
export const ruleIn = (words) =>
  /half/.test(words) ? 'strict' : /thirds/.test(words) ? 'two_thirds' : 'plurality';

/**
 * @param {string} text such as "2 × A, 1 × B"
 * @returns {Record<string, number>} for `areCounts`
 */
export const countsIn = (text) =>
  Object.fromEntries(
    Array.from(text.matchAll(/(\d+) × (\w)/g), ([, count, value]) => [
      value.toLowerCase(),
      Number(count),
    ]),
  );
