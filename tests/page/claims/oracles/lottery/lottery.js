// What follows from the record of a lottery: the tree of blocks, each miner's chain and power, and
// the merchant's sales. Only the contents of blocks, the amounts of payments and the block on which
// a miner builds come from tables of the core. `tables.js` compares those with the events.

import { sentence } from '../oracle.js';

/** @import { Event, RunRecord } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

/**
 * @typedef {object} Block
 * @property {string} id as in the CSV
 * @property {string} name as on the page
 * @property {Block[]} chain from the genesis block to this one
 * @property {number} height
 * @property {number} miner
 * @property {number} tick
 * @property {number} row
 * @property {number} sent when it or a descendant was first sent
 * @property {[string, string][]} payments each with the letter of its version
 */
/** @typedef {ReturnType<typeof read>} Lottery */

/** @param {number} number the id of a block or a payment in a table */
export const idOf = (number) => `${number >>> 16}_${number & 0xffff}`;
/** @param {number[]} numbers */
export const sum = (numbers) => numbers.reduce((one, other) => one + other, 0);
/** @type {(block: Block, tip: Block) => boolean} */
export const isIn = (block, tip) => tip.chain[block.height] === block;
/** @type {(one: Block, other: Block) => Block} the last block that two chains share */
export const forkOf = (one, other) =>
  /** @type {Block} */ (one.chain.findLast((block) => isIn(block, other)));
/** @param {RunRecord} run */
export const isManual = ({ settings }) => settings.draw === 'manual';
/** @type {(said: number, share: number) => boolean} */
export const isShare = (said, share) => Math.abs(said - share) < 0.00501;

/**
 * @param {Block} tip
 * @param {string} payment
 * @returns {{ block: Block, version: string, depth: number } | undefined}
 */
export function placeOf(tip, payment) {
  for (const block of tip.chain)
    for (const [id, version] of block.payments)
      if (id === payment) return { block, version, depth: tip.height - block.height + 1 };
  return undefined;
}

/** @param {Block} tip */
export function isValid({ chain }) {
  const ids = chain.flatMap(({ payments }) => payments.map(([id]) => id));
  return new Set(ids).size === ids.length;
}

/**
 * A block takes its parent's letter, unless an earlier block of its height has it. Then it takes
 * the first free one. The only block of a height has no letter.
 * @param {Block[]} blocks
 */
function nameBlocks(blocks) {
  const alphabet = [...'abcdefghijklmnopqrstuvwxyz'];
  const letters = ['', ...alphabet].flatMap((first) => alphabet.map((last) => first + last));
  for (const block of blocks) {
    const rivals = blocks.filter(({ height }) => height === block.height);
    const inherited = block.chain.at(-2)?.name.match(/\D+/) ?? [];
    const names = [...inherited, ...letters].map((letter) => block.height + letter);
    const free = names.find((name) => rivals.every((rival) => rival.name !== name));
    block.name = String(rivals.length > 1 ? free : block.height);
  }
}

/**
 * @param {RunRecord} run
 * @returns {Map<string | null, Block>} in the order of mining; the genesis block has the key null
 */
function blocksOf(run) {
  const [ids, starts, counts] = ['id', 'payments', 'count'].map((key) => run.column('blocks', key));
  const versions = run.column('block_payments', 'value');
  /** @type {Block['payments']} */
  const contents = run
    .column('block_payments', 'payment')
    .map((id, row) => [idOf(id), 'ab'[versions[row]] ?? 't']);
  const rows = new Map(ids.map((id, row) => [idOf(id), row]));
  const start = { subject: null, parent: null, node: -1, tick: 0, row: -1 };
  const blocks = new Map();
  for (const { subject: id, parent, node: miner, tick, row } of [start, ...run.all('mine')]) {
    const at = rows.get(id ?? '') ?? -1;
    const payments = at < 0 ? [] : contents.slice(starts[at], starts[at] + counts[at]);
    const chain = [...(blocks.get(parent)?.chain ?? [])];
    const sent = Infinity;
    const block = { id, name: '', chain, height: chain.length, miner, tick, row, sent, payments };
    chain.push(block);
    blocks.set(id, block);
  }
  for (const { subject, tick } of run.all('send').filter((one) => one.messageKind === 'block'))
    for (const block of blocks.get(subject).chain) block.sent = Math.min(block.sent, tick);
  nameBlocks([...blocks.values()]);
  return blocks;
}

/**
 * Each miner's own share of the computing power, as the settings give it.
 * @param {RunRecord} run
 */
function powersOf({ nodes, settings, faultyAtStart: faulty }) {
  const given = settings.power?.split(',').map(Number) ?? nodes.map(() => 1);
  const weights = nodes.map((node) => {
    const isFaulty = faulty.includes(node);
    if (settings.draw === 'manual') return 1;
    if (isFaulty && settings.leader === 'honest') return 0;
    if (given.length === nodes.length) return given[node];
    return isFaulty ? given[0] / faulty.length : (1 - given[0]) / (nodes.length - faulty.length);
  });
  return weights.map((weight) => weight / (sum(weights) || 1));
}

/**
 * The members of the attacker's pool. The first mines for all.
 * @param {RunRecord} run
 * @param {number} tick
 */
function poolAt(run, tick) {
  if (!['private', 'selfish'].includes(run.settings.strategy)) return [];
  const joined = (/** @type {number} */ node) =>
    run.upTo(tick, 'corrupt').findLast((one) => one.node === node && one.tick > 0)?.row ?? -1;
  const members = run.nodes.filter((node) => run.followsStrategy(tick, node));
  return members.sort((one, other) => joined(one) - joined(other));
}

/** @param {RunRecord} run */
function read(run) {
  const byId = blocksOf(run);
  const blocks = [...byId.values()];
  const [genesis] = blocks;
  const powers = powersOf(run);
  const merchant = run.nodes.find((node) => !run.faultyAtStart.includes(node)) ?? 0;
  const [ticks, owners, tips] = ['tick', 'node', 'mines_on'].map((key) => run.column('tips', key));
  /** @type {(id: string | null | undefined) => Block} */
  const block = (id) => byId.get(id ?? null) ?? genesis;
  /** @type {(row: number, node: number) => Block} the end of a miner's chain before an event */
  const headBefore = (row, node) =>
    block(
      run.all('head', 'reorganise').findLast((one) => one.node === node && one.row < row)?.subject,
    );
  /** @type {(tick: number, node: number) => Block} */
  const head = (tick, node) =>
    block(run.upTo(tick, 'head', 'reorganise').findLast((one) => one.node === node)?.subject);
  /** @type {(tick: number, node: number) => Block} the block on which a miner builds */
  const tip = (tick, node) =>
    block(idOf(tips[owners.findLastIndex((owner, row) => owner === node && ticks[row] <= tick)]));
  /** @param {Block} one */
  function isOfAttacker({ row, miner }) {
    const last = run
      .all('corrupt', 'restore')
      .findLast((one) => one.node === miner && one.row < row);
    return last ? last.kind === 'corrupt' : run.faultyAtStart.includes(miner);
  }
  /**
   * After its publication, an attacker that spends twice adds each block to its public chain at
   * once. Such a block is no secret, even if the miner is offline and cannot send it. With
   * `draw=normal`, the first of them builds on an older block of the published chain.
   * @param {Block} one
   */
  function isMinedOpenly({ row, miner, chain }) {
    const { strategy, draw } = run.settings;
    if (strategy !== 'private') return strategy === 'honest';
    const [old, parent, next] = [
      headBefore(row, miner),
      chain[chain.length - 2],
      run.events[row + 1],
    ];
    if (old === parent) return next?.kind === 'head' && next.node === miner;
    return draw === 'normal' && old.miner === miner && isIn(parent, old);
  }
  /** @type {(tick: number, end: Block) => boolean} whether a chain has a block that is held back */
  const isSecret = (tick, { chain }) =>
    chain.some((one) => tick < one.sent && isOfAttacker(one) && !isMinedOpenly(one));
  /**
   * The blocks that may end a public chain. An attacker's block must end the chain of an honest
   * miner that is running.
   * @param {Block[]} candidates
   * @param {number} tick
   */
  function publicAmong(candidates, tick) {
    const heads = run.nodes
      .filter((node) => !run.followsStrategy(tick, node) && !run.isCrashed(tick, node))
      .map((node) => head(tick, node));
    return candidates.filter(
      (one) => (!isOfAttacker(one) || heads.includes(one)) && !isSecret(tick, one) && isValid(one),
    );
  }
  /** @type {(tick: number, node: number) => number} the share with which a miner mines */
  function share(tick, node) {
    const pool = poolAt(run, tick);
    if (!pool.includes(node)) return powers[node];
    return pool[0] === node ? sum(pool.map((member) => powers[member])) : 0;
  }
  /** @param {number} tick */
  const mined = (tick) => blocks.filter((one) => one.tick <= tick);
  /** @type {(tick: number, payment: string) => Event | undefined} */
  const shipment = (tick, payment) => run.upTo(tick, 'ship').find((one) => one.subject === payment);
  /** @type {(one: Block) => Event | undefined} the chosen win that caused a block */
  const choiceOf = (one) => run.all('win').find(({ row }) => row === run.events[one.row]?.cause);
  return {
    blocks,
    choiceOf,
    genesis,
    powers,
    merchant,
    needed: Number(run.settings.confirmations),
    block,
    head,
    headBefore,
    tip,
    share,
    mined,
    isOfAttacker,
    isSecret,
    /**
     * Whether a block's chain was held back until the block was mined. That includes the block of a
     * former attacker that publishes its chain.
     */
    isMinedInSecret: (/** @type {Block} */ one) => isSecret(one.tick - 1, one),
    publicAmong,
    shipment,
    /** The ids of the payments. The page numbers them from 1. */
    payments: run.all('produce').map(({ subject }) => subject),
    /** @param {string} name */
    named: (name) => blocks.find((one) => one.name === name),
    /** @param {number} tick */
    pool: (tick) => poolAt(run, tick),
    /** @param {number} tick the miners that have power and have not crashed */
    mining: (tick) => run.nodes.filter((node) => !run.isCrashed(tick, node) && share(tick, node)),
    /** The ends of the longest public chains. */
    longest(/** @type {number} */ tick) {
      const open = publicAmong(mined(tick), tick);
      const height = Math.max(...open.map((one) => one.height));
      return open.filter((one) => one.height === height);
    },
    /**
     * Whether a block was won in a draw, which ends when its miner's timer fires. The first blocks of
     * an attacker that spends twice may instead be there from the moment at which that miner starts.
     * A miner also wins if the schedule chooses it.
     */
    isWon(one = genesis) {
      if (choiceOf(one)) return true;
      const own = run.changes.filter(({ node }) => node === one.miner);
      const number = blocks.filter(({ miner }) => miner === one.miner).indexOf(one);
      const isFirst = number < Number(run.settings.head_start);
      const isAtStart = isFirst && own[0]?.tick === one.tick && isOfAttacker(one);
      return (
        !(isAtStart && run.settings.strategy === 'private') &&
        own.some(
          ({ tick, kind, name }) => tick === one.tick && kind === 'timer_fired' && name === 'mine',
        )
      );
    },
    /** Whether the merchant has shipped, and its chain lacks version A, which alone pays it. */
    isUnpaid: (/** @type {number} */ tick, /** @type {string} */ payment) =>
      Boolean(shipment(tick, payment)) && placeOf(head(tick, merchant), payment)?.version !== 'a',
    /** Whether the merchant has not shipped, and its chain has a version that pays somebody else. */
    isDiverted: (/** @type {number} */ tick, /** @type {string} */ payment) =>
      !shipment(tick, payment) && (placeOf(head(tick, merchant), payment)?.version ?? 'a') !== 'a',
    /**
     * The changes of a miner to another branch, each with the chains before and after it. An attacker
     * that publishes adds its blocks one by one, but in a single step.
     */
    switches: run.all('reorganise').map(({ tick, row, node, subject, cause }) => {
      const step = run.at(tick, 'head').filter((one) => one.node === node && one.cause === cause);
      const old = headBefore(Math.min(row, step[0]?.row ?? row), node);
      const next = block(step.findLast((one) => one.row > row)?.subject ?? subject);
      return { tick, node, old, next, depth: old.height - forkOf(old, next).height };
    }),
  };
}

/** @type {WeakMap<RunRecord, Lottery>} */
const cache = new WeakMap();

/** @param {RunRecord} run */
export function lotteryOf(run) {
  if (!cache.has(run)) cache.set(run, read(run));
  return /** @type {Lottery} */ (cache.get(run));
}

/**
 * A kind of sentence about a lottery. `{block}` in its pattern is the name of a block, and the
 * predicate gets that block. A sentence about a block that the run does not have is false.
 * @param {string} pattern
 * @param {(context: Context & { lottery: Lottery }, ...values: any[]) => unknown} isTrue
 */
export function claim(pattern, isTrue) {
  const slots = pattern.match(/\{[^}]*\}/g) ?? [];
  const oracle = sentence(pattern.replaceAll('{block}', '{\\d+[a-z]*}'), (context, ...values) => {
    const lottery = lotteryOf(context.run);
    const isBlock = (/** @type {unknown} */ value, /** @type {number} */ i) =>
      value && slots[i] === '{block}';
    const parsed = values.map((value, i) => (isBlock(value, i) ? lottery.named(value) : value));
    if (values.some((value, i) => isBlock(value, i) && !parsed[i])) return false;
    return isTrue(Object.assign(context, { lottery }), ...parsed);
  });
  return { ...oracle, name: pattern };
}

/**
 * The blocks in which the public chain may end. Of equally long chains, one that all miners have left
 * is not the public chain.
 * @param {Lottery} lottery
 * @param {number} tick
 */
export function publicEnds({ longest, mining, tip }, tick) {
  const ends = longest(tick);
  const followed = ends.filter((end) => mining(tick).some((node) => isIn(end, tip(tick, node))));
  return followed.length > 0 ? followed : ends;
}

/**
 * The version of a payment in each of the longest chains of correct miners.
 * @type {(run: RunRecord, tick: number, payment: string) => (string | undefined)[]}
 */
export function longestVersions(run, tick, payment) {
  const heads = run.correct.map((node) => lotteryOf(run).head(tick, node));
  return heads
    .filter((head) => heads.every((other) => other.height <= head.height))
    .map((head) => placeOf(head, payment)?.version);
}

/**
 * Whether the page should show the merchant. It does not if the run is only about the two versions of
 * one payment: nobody attacks, and no goods are shipped for a payment that is missing later.
 * @param {RunRecord} run
 */
export const hasMerchant = (run) =>
  run.once('has merchant', () => {
    const { payments, switches, isUnpaid } = lotteryOf(run);
    if (payments.length !== 1 || run.settings.client !== 'conflicting') return payments.length > 0;
    const [id] = payments;
    const isMissing = longestVersions(run, run.end, id).some((version) => version !== 'a');
    return (
      run.everChosen.length > 0 ||
      switches.some(({ tick }) => isUnpaid(tick, id)) ||
      (run.all('ship').length > 0 && isMissing)
    );
  });

/**
 * The version of a payment in a miner's chain, or else the one that it has heard first.
 * @type {(run: RunRecord, tick: number, node: number, payment: string) => string | undefined}
 */
export const heldVersion = (run, tick, node, payment) =>
  placeOf(lotteryOf(run).head(tick, node), payment)?.version ??
  run.upTo(tick, 'store').find((one) => one.node === node && one.subject === payment)?.value;

/**
 * The miners that have won last. A slot can have several winners.
 * @type {(run: RunRecord, tick: number) => number[]}
 */
export function newestWinners(run, tick) {
  const { mined, isWon, choiceOf } = lotteryOf(run);
  const wins = mined(tick).filter((block) => choiceOf(block) || (block.tick > 0 && isWon(block)));
  return wins.filter((one) => one.tick === wins.at(-1)?.tick).map(({ miner }) => miner);
}

/** @param {Block[]} heads */
export const hasFork = (heads) =>
  heads.some((one) => heads.some((other) => !isIn(one, other) && !isIn(other, one)));

/**
 * Whether miners build on different branches, of which a secret chain is one.
 * @type {(lottery: Lottery, tick: number) => boolean}
 */
export function hasBranches({ mining, tip, isSecret }, tick) {
  const tips = mining(tick).map((node) => tip(tick, node));
  return hasFork(tips) || tips.some((one) => isSecret(tick, one));
}

/**
 * The end of a selfish miner's chain, if that is longer than the public chain.
 * @type {(run: RunRecord, tick: number) => Block | undefined}
 */
export function selfishLead(run, tick) {
  const { pool, mining, tip, longest } = lotteryOf(run);
  const [miner] = pool(tick);
  if (run.settings.strategy !== 'selfish' || !mining(tick).includes(miner)) return undefined;
  return tip(tick, miner).height > longest(tick)[0].height ? tip(tick, miner) : undefined;
}

/** How the Story and Details describe a change to another branch. */
export const SWITCH =
  'switched to [a longer chain ({number} blocks instead of {number})|another chain of the same length].' +
  '[ This replaced {number} blocks.|]';

/**
 * Whether the values of `SWITCH` describe the change from one chain to another.
 * @type {(old: Block, next: Block, said: any[]) => boolean}
 */
export function isSwitch(old, next, [length, oldLength, depth]) {
  const { height } = forkOf(old, next);
  const areLengths = length
    ? length === next.height && oldLength === old.height && length > oldLength
    : next.height === old.height;
  return areLengths && (!depth || depth === old.height - height);
}
