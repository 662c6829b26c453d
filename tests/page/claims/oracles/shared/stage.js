// What the stage shows for all algorithms: crashes, the labels beside messages, and the legend.

import { range } from 'd3-array';
import { areNodes, fact, labels, sentence, take } from '../oracle.js';

/** @import { Message, RunRecord } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

/** The kind of fault that each label stands for. */
const FAULT_LABELS = {
  'will be lost': 'drop',
  delayed: 'delay',
  changed: 'alter',
  'a copy': 'duplicate',
  injected: 'inject',
};
const FAULT = `(?:${Object.keys(FAULT_LABELS).join('|')})`;

/**
 * Whether a message does not say what an honest sender would have said: it is a lie, or was altered
 * or injected. The orders of a traitorous commander are false together, if they differ.
 * @param {Message} message
 */
export const isFalse = ({ value, held, outcome, faults, orders }) =>
  orders
    ? orders === 'different'
    : outcome !== 'withhold' && (value !== held || faults.includes('inject'));

/**
 * What a list of messages says after the value of one.
 * @param {Message} message
 */
export function falsehoodOf(message) {
  if (!isFalse(message)) return '';
  return message.orders ? ', conflicting orders' : message.isLie ? ', a lie' : ', changed';
}

/**
 * Whether a message in flight fits a label. Each part of a label narrows the candidates for the next.
 * @param {Context} context
 * @param {(message: Message) => unknown} fits
 */
export function isLabelled(context, fits) {
  const { run, tick, candidates = run.inFlight(tick) } = context;
  const fitting = candidates.filter(fits);
  // Labels that are drawn below each other are read as one passage.
  context.candidates = undefined;
  return fitting.length > 0 ? fitting : null;
}

/**
 * @param {string} text such as "Commander › 2 › 1"
 * @param {RunRecord} run
 */
function stopsIn(text, run) {
  const commander = ['om', 'sm'].includes(run.algorithm) ? { Commander: 0, 0: NaN } : {};
  return text.split(' › ').map((name) => Reflect.get(commander, name) ?? Number(name));
}

/** @param {Message} message */
export const stopsOf = ({ path, from, to }) => [...(path.length > 0 ? path : [from]), to];

/** @type {(run: RunRecord, tick: number, node: number) => number[]} */
const groupOf = (run, tick, node) => {
  const past = run.upTo(tick, 'partition', 'heal');
  const sides = past
    .slice(past.findLastIndex(({ kind }) => kind === 'heal') + 1)
    .map(({ side }) => side);
  return run.nodes.filter((other) =>
    sides.every((side) => side.includes(other) === side.includes(node)),
  );
};

/**
 * Whether a group of a partition has these nodes. A client may be in the group, too.
 * @param {Context} context
 * @param {number[] | { length: number }} said
 */
function isGroup({ run, tick, node }, said) {
  const group = groupOf(run, tick, Number(node));
  return areNodes(said, group) || (run.clients > 0 && areNodes(said, [...group, run.nodes.length]));
}

/**
 * A fact about the nodes on the stage. Some sizes of `om-all` have a note instead of a stage.
 * @type {typeof fact}
 */
export const onStage = (name, check) =>
  fact(name, (moment, run, expect) => {
    if (run.algorithm !== 'om-all' || hasObservingStage(run)) check(moment, run, expect);
  });

/** @param {RunRecord} run of `om-all` */
export const hasObservingStage = ({ nodes }) => nodes.length >= 3 && nodes.length <= 10;

export const oracles = [
  onStage(
    'nodes have the same tint, or no wall between them, if no partition separates them',
    ({ pictures, tick, nodes }, run, expect) => {
      take(pictures.stage, /^group-(mark|number)/);
      const tinted = take(pictures.stage, /^tint/).map(({ data }) =>
        String(
          data.partition.split(' ').filter((/** @type {string} */ id) => +id < run.nodes.length),
        ),
      );
      const groups = [...new Set(run.nodes.map((node) => String(groupOf(run, tick, node))))];
      const walls = take(pictures.stage, /^partition-wall/);
      if (walls.length > 0) {
        const between = range(walls.length + 1).map((count) =>
          String(
            run.nodes.filter((id) => walls.filter(({ x }) => x < nodes[id].x).length === count),
          ),
        );
        return expect([between, tinted], [groups, []]);
      }
      // A client may be a group by itself.
      if (tinted.length > 0 || groups.length > 1)
        expect(tinted.filter(Boolean).sort(), groups.sort());
    },
  ),
  onStage('a cross marks exactly the crashed nodes', ({ pictures, tick }, run, expect) => {
    const crosses = pictures.stage.filter(({ data }) => 'crashed' in data);
    expect(
      [...new Set(crosses.map(({ data }) => data.crashed))],
      [...Array(run.nodes.length + run.clients).keys()].filter((node) => run.isCrashed(tick, node)),
    );
  }),
  onStage(
    'a stroke and the description mark exactly the offline nodes',
    ({ pictures, passages, tick }, run, expect) => {
      const offline = [...Array(run.nodes.length + run.clients).keys()].filter(
        (node) => run.isDown(tick, node) && !run.isCrashed(tick, node),
      );
      expect([...new Set(pictures.stage.flatMap(({ data }) => data.offline ?? []))], offline);
      for (const { text, node = -1 } of passages.filter(({ view }) => view === 'description'))
        expect(text.includes(', offline'), offline.includes(node), text);
      if (offline.length > 0)
        expect(
          passages.some(({ view, text }) => view === 'legend' && text === 'offline'),
          true,
          'the legend',
        );
    },
  ),
  sentence('offline[,|]', ({ run, tick, node }) =>
    node === undefined ? run.all('offline').length > 0 : run.isDown(tick, node),
  ),
  ...labels('yours to change'),
  sentence('too late', (context) => isLabelled(context, ({ isLate }) => isLate)),
  sentence('{\\w+(?: › \\d+)+}{:|}', (context, text, hasMore) => {
    const stops = String(stopsIn(text, context.run));
    const fitting = isLabelled(context, (message) => String(stopsOf(message)) === stops);
    if (hasMore) context.candidates = fitting ?? [];
    return fitting;
  }),
  sentence(`{${FAULT}(?:, ${FAULT})*}`, (context, text) =>
    isLabelled(context, ({ faults, outcome }) =>
      text
        .split(', ')
        .every(
          (/** @type {'delayed'} */ label) =>
            faults.includes(FAULT_LABELS[label]) &&
            (FAULT_LABELS[label] !== 'drop' || !['arrive', 'handle'].includes(outcome)),
        ),
    ),
  ),
  sentence('should say {value}, says {value}', (context, held, value) =>
    isLabelled(context, (one) => one.isLie && one.held === held && one.value === value),
  ),

  sentence(
    '[{number} message[s|] in transit, one dot each|not drawn: {number} messages]',
    ({ run, tick }, dots, hidden) => run.inFlight(tick).length === (dots ?? hidden),
  ),
  sentence('a lie[: not what the node should say|]', ({ run }) => {
    const untrue = run.messages.filter((one) => isFalse(one) && one.departed < Infinity);
    return untrue.length > 0 && untrue.every(({ isLie }) => isLie);
  }),
  sentence('a lie, or changed in transit', ({ run }) => run.messages.some(isFalse)),
  sentence('a missing message', ({ run }) => run.all('withhold').length > 0),
  sentence('connection cut', ({ run, tick }) =>
    run.upTo(tick, 'cut_link').some(({ node, peer }) => run.areSeparated(tick, node, peer)),
  ),
  sentence(
    'partition: messages stay within each group',
    ({ run, tick }) => run.upTo(tick, 'partition', 'heal').at(-1)?.kind === 'partition',
  ),

  // The description of a node for screen readers is a list with commas.
  sentence('{node}[,|]', ({ view, node }, said) => view === 'description' && node === said),
  sentence('{traitor|liar|attacker},', ({ run, tick, node = -1 }) => run.isByzantine(tick, node)),
  sentence('crashed,', ({ run, tick, node = -1 }) => run.isCrashed(tick, node)),
  sentence('may crash,', ({ run, tick, node = -1 }) => run.followsStrategy(tick, node)),
  sentence(
    '{number} × {value}[,|]',
    ({ run, tick, node }, count, value) =>
      count ===
      run.upTo(tick, 'arrive').filter((one) => one.node === node && one.value === value).length,
  ),
  sentence('isolated', (context) => isGroup(context, [Number(context.node)])),
  sentence('in a partition: {nodes}', isGroup),
];
