// The entries of a lottery's story: blocks, forks, secret chains, and what happens to the merchant.

import { formatPercent, t } from '../../../i18n/index.js';
import { groupBy } from '../../../trace/binary-search.js';
import { byKind } from '../../../trace/events-by-kind.js';
import { tickOf } from '../../../trace/time.js';
import { sentences } from '../../../ui/events.js';
import { nodeNamesOf, nodesText } from '../../../ui/names.js';
import { firstAfterEachFault, firstOf, participantsText } from '../../../views/story/entries.js';
import { sum } from '../../../views/stage/scene.js';
import { headsAt } from '../counts.js';
import { minersOf } from '../miners.js';
import { paymentName } from '../names.js';
import { readersOf } from '../readers.js';

/** @import { Run } from '../../../trace/run.js' */
/** @import { Entry } from '../../../views/story/entries.js' */
/** @import { Block, Chain, Reorganisation } from '../chain.js' */

/** So many forks, publications and changes of chain are told, from the start and after a fault. */
const TOLD_MAX = 2;

/** @param {Run} run */
export function minersText(run) {
  const { byzantine, settings } = run.trace.header;
  if (byzantine.length === 0 || !readersOf(run).chain)
    return sentences(participantsText(run), t('story-lottery'));
  const { shares } = minersOf(run);
  return sentences(
    participantsText(run),
    t('story-lottery.attacker', {
      share: formatPercent(sum(byzantine.map((node) => shares[node]))),
      strategy: settings.strategy,
    }),
  );
}

/**
 * @param {Run} run
 * @param {Chain} chain
 * @returns {Entry[]}
 */
export function chainEntries(run, chain) {
  const { isSecret } = minersOf(run);
  const secret = chain.blocks.filter(({ tick, position }) => isSecret(tick, position));
  const open = chain.blocks.filter(({ tick, position }) => !isSecret(tick, position));
  const { name } = nodeNamesOf(run.trace.header);
  /**
   * @param {string} id
   * @returns {(block: Block) => Entry}
   */
  const mined =
    (id) =>
    ({ tick, height, miner }) => ({
      tick,
      text: t(id, { node: name(miner), height }),
      names: ['first-block'],
    });
  return [
    ...secret.slice(0, 1).map(mined('story-block.secret')),
    ...open.slice(0, 1).map(mined('story-block')),
    ...forkEntries(run, open),
    ...publicationEntries(run, chain, secret),
    ...switchEntries(run, chain),
    ...merchantEntries(run, chain),
  ];
}

/**
 * @param {Run} run
 * @param {Block[]} open the blocks that were never secret
 * @returns {Entry[]}
 */
function forkEntries(run, open) {
  const { name } = nodeNamesOf(run.trace.header);
  const siblings = [...groupBy(open, ({ parent }) => parent).values()];
  const forks = siblings
    .flatMap(([first, second]) => (second ? { ...second, rival: first.miner } : []))
    .sort((a, b) => a.tick - b.tick);
  return firstAfterEachFault(run, forks, TOLD_MAX, ({ tick, miner, height, rival }) => ({
    tick,
    text: t('story-fork', { node: name(miner), height, rival: name(rival) }),
  }));
}

/**
 * @param {Run} run
 * @param {Chain} chain
 * @param {Block[]} secret
 * @returns {Entry[]}
 */
function publicationEntries(run, chain, secret) {
  const { publishedAt } = minersOf(run);
  const { correct } = readersOf(run).network;
  const byTick = groupBy(secret, ({ position }) => publishedAt(position));
  const publications = Array.from(byTick, ([tick, blocks]) => ({ tick, blocks }))
    .filter(({ tick }) => tick < Infinity)
    .sort((a, b) => a.tick - b.tick);
  return firstAfterEachFault(run, publications, TOLD_MAX, ({ tick, blocks }) => {
    const heights = correct.map((node) => chain.heightOf(chain.head(tick, node)));
    const secretHeight = blocks[blocks.length - 1].height;
    const text = t('story-publication', { secret: secretHeight, open: Math.max(0, ...heights) });
    return { tick, text };
  });
}

/**
 * Correct miners leave a branch for a longer one. Those that leave the same branch share an entry.
 * It stands at a violation, if there is one among these changes.
 * @param {Run} run
 * @param {Chain} chain
 * @returns {Entry[]}
 */
function switchEntries(run, chain) {
  const { header } = run.trace;
  const violated = new Set(run.report.violations.map(tickOf));
  /**
   * @param {Reorganisation} change
   * @returns {number} the first block that the miner gives up
   */
  function branchOf({ tick, node, left }) {
    let block = chain.head(tick - 1, node);
    for (let count = 1; count < left; count++) block = chain.blocks[block]?.parent;
    return block;
  }
  const changes = chain.reorganisations.filter(({ node }) => !header.faulty.includes(node));
  const switches = Array.from(groupBy(changes, branchOf).values(), (all) => ({
    ...(all.find(({ tick }) => violated.has(tick)) ?? all[0]),
    nodes: [...new Set(all.map(({ node }) => node))].sort((a, b) => a - b),
  }));
  /**
   * @param {(typeof switches)[number]} change
   * @returns {Entry}
   */
  const entryOf = ({ tick, left, nodes }) => ({
    tick,
    text: t('story-switch', { nodes: nodesText(header, nodes), count: nodes.length, left }),
  });
  const harmless = switches.filter(({ tick }) => !violated.has(tick));
  const harmful = switches.filter(({ tick }) => violated.has(tick));
  return [...firstAfterEachFault(run, harmless, TOLD_MAX, entryOf), ...harmful.map(entryOf)];
}

/**
 * The first payment that the merchant loses, or else the first for which it ships.
 * @param {Run} run
 * @param {Chain} chain
 * @returns {Entry[]}
 */
function merchantEntries(run, chain) {
  const { header, events } = run.trace;
  const { ledger, payments } = readersOf(run);
  if (!ledger) return [];
  const atShop = (/** @type {'ship' | 'reverse'} */ kind) =>
    [...byKind(run.trace).events(kind)].filter((event) => events.node[event] === ledger.shop);
  const [shipments, reversals] = [atShop('ship'), atShop('reverse')];
  const subject = events.about[reversals[0] ?? shipments[0]];
  const shipment = shipments.find((event) => events.about[event] === subject);
  const payment = payments.payment(subject);
  if (shipment === undefined || !payment) return [];
  const tick = events.time[shipment];
  const head = chain.head(tick, ledger.shop);
  const block = chain.blocks[chain.depthIn(subject, head)?.block ?? head];
  const args = {
    payment: payments.list.length > 1 ? paymentName(payment) : 'only',
    merchant: nodeNamesOf(header).name(ledger.shop),
    confirmations: events.round[shipment],
    height: block.height,
  };
  return [
    { tick: block.tick, text: t('story-payment.block', args) },
    { tick, text: t('story-payment.shipped', args), names: ['first-confirm'] },
    ...firstOf(reversals, 1, (event) => ({
      tick: events.time[event],
      text: t('story-payment.reversed', args),
      names: ['first-reverse'],
    })),
  ];
}

/**
 * How a lottery ends. The newest blocks may still be on their way, so whether the chains are the
 * same is the verdict of the core.
 * @param {Run} run
 */
export function chainsText(run) {
  const { ticks, byzantine } = run.trace.header;
  const { chain, ledger, network } = readersOf(run);
  if (network.correct.length === 0) return t('story-chains.nobody');
  if (!chain) return t('story-chains.no-blocks');
  const { same, nodeCount, height } = headsAt(run, chain, ticks);
  const isAgreed = run.report.verdict.same_chain === 'held';
  const kind = same === nodeCount ? 'same' : isAgreed ? 'confirmed' : 'different';
  const best = chain.blocks.filter(({ position }) => chain.within(position, chain.best(ticks)));
  const count = best.filter(({ miner }) => byzantine.includes(miner)).length;
  const secret = chain.blocks.findLast(({ position }) => minersOf(run).isSecret(ticks, position));
  const shipped = ledger?.entries(ticks).filter((entry) => entry.shipped) ?? [];
  const unpaid = shipped.filter((entry) => entry.unpaid).length;
  return sentences(
    t(`story-chains.${kind}`, { same, nodeCount, height }),
    // With a secret chain, no one number would say how many blocks the attacker gets.
    byzantine.length > 0 && shipped.length === 0 && !secret && t('story-chains.attacker', { count }),
    secret && t('story-chains.secret', { height: secret.height }),
    shipped.length > 0 && t('story-payment.end', { unpaid, shipped: shipped.length }),
  );
}
