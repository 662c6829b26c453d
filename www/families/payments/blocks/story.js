// The entries of a lottery's story: blocks, forks, secret chains, and what happens to the merchant.

import { formatPercent, t } from '../../../i18n/index.js';
import { groupBy } from '../../../trace/binary-search.js';
import { earlierFirst, tickOf } from '../../../trace/time.js';
import { sentences } from '../../../ui/events.js';
import { nodeNamesOf, nodesText } from '../../../ui/names.js';
import { firstAfterEachFault, participantsText } from '../../../views/story/entries.js';
import { sum } from '../../../views/stage/scene.js';
import { headsAt } from '../counts.js';
import { minersOf } from '../miners.js';
import { paymentName, versionMarkup } from '../names.js';
import { readersOf } from '../readers.js';

/** @import { Run } from '../../../trace/run.js' */
/** @import { Entry } from '../../../views/story/entries.js' */
/** @import { Block, Chain } from '../chain.js' */

/** So many forks, publications and changes of chain are told, from the start and after a fault. */
const TOLD_MAX = 2;

/** @param {Run} run */
export function minersText(run) {
  const { byzantine, settings } = run.trace.header;
  if (byzantine.length === 0) return sentences(participantsText(run), t('story-lottery'));
  const { share, isRelay } = minersOf(run);
  return sentences(
    participantsText(run),
    t('story-lottery.attacker', {
      share: formatPercent(sum(byzantine.map((node) => share(0, node)))),
      strategy: settings.strategy,
    }),
    byzantine.some((node) => isRelay(0, node)) &&
      t('story-lottery.pool', { node: nodeNamesOf(run.trace.header).name(byzantine[0]) }),
  );
}

/**
 * @param {Run} run
 * @param {Chain} chain
 * @returns {Entry[]}
 */
export function chainEntries(run, chain) {
  const { secrets, isSecret } = minersOf(run);
  const secret = chain.blocks.filter(({ position }) => secrets.has(position));
  const kept = secret.filter(({ tick, position }) => isSecret(tick, position));
  const open = chain.blocks.filter(({ position }) => !secrets.has(position));
  const { name } = nodeNamesOf(run.trace.header);
  /**
   * @param {string} id
   * @returns {(block: Block) => Entry}
   */
  const mined =
    (id) =>
    ({ tick, position, miner }) => ({
      tick,
      text: t(id, { node: name(miner), name: chain.nameOf(position) }),
      names: ['first-block'],
    });
  return [
    ...kept.slice(0, 1).map(mined('story-block.secret')),
    ...open.slice(0, 1).map(mined('story-block')),
    ...forkEntries(run, chain, open),
    ...publicationEntries(run, chain, secret),
    ...switchEntries(run, chain),
    ...merchantEntries(run, chain),
    ...settlementEntries(run),
  ];
}

/**
 * @param {Run} run
 * @param {Chain} chain
 * @param {Block[]} open the blocks that were never secret
 * @returns {Entry[]}
 */
function forkEntries(run, chain, open) {
  const { name } = nodeNamesOf(run.trace.header);
  const siblings = [...groupBy(open, ({ parent }) => parent).values()];
  const forks = siblings
    .flatMap(([first, second]) => (second ? { ...second, first } : []))
    .sort(earlierFirst);
  return firstAfterEachFault(run, forks, TOLD_MAX, ({ tick, miner, position, first }) => ({
    tick,
    text: t('story-fork', {
      node: name(miner),
      name: chain.nameOf(position),
      first: chain.nameOf(first.position),
      rival: name(first.miner),
      isUnaware: chain.head(tick - 1, miner) === first.parent,
    }),
  }));
}

/**
 * @param {Run} run
 * @param {Chain} chain
 * @param {Block[]} secret
 * @returns {Entry[]}
 */
function publicationEntries(run, chain, secret) {
  const { secrets } = minersOf(run);
  const { correct } = readersOf(run).network;
  const byTick = groupBy(secret, ({ position }) => secrets.get(position)?.published ?? Infinity);
  const publications = Array.from(byTick, ([tick, blocks]) => ({ tick, blocks }))
    .filter(({ tick }) => tick < Infinity)
    .sort(earlierFirst);
  return firstAfterEachFault(run, publications, TOLD_MAX, ({ tick, blocks }) => {
    const heights = correct.map((node) => chain.heightOf(chain.head(tick, node)));
    const { height, position } = blocks[blocks.length - 1];
    const id = secrets.get(position)?.isInvalid ? 'story-publication.invalid' : 'story-publication';
    return { tick, text: t(id, { secret: height, open: Math.max(0, ...heights) }) };
  });
}

/**
 * Correct miners leave a branch for another one. Those that give up the same blocks share an entry.
 * It stands at a violation among these changes, or else at the last of them.
 * @param {Run} run
 * @param {Chain} chain
 * @returns {Entry[]}
 */
function switchEntries(run, chain) {
  const { header } = run.trace;
  const violated = new Set(run.report.violations.map(tickOf));
  const changes = chain.reorganisations.filter(({ node }) => !header.faulty.includes(node));
  const alike = groupBy(changes, ({ old, depth, cause }) => `${old} ${depth} ${cause}`);
  const switches = Array.from(alike.values(), (all) => {
    const told = all.find(({ tick }) => violated.has(tick)) ?? all[all.length - 1];
    const nodes = all.filter(({ tick }) => tick <= told.tick).map(({ node }) => node);
    return { ...told, nodes: [...new Set(nodes)] };
  }).sort(earlierFirst);
  /**
   * @param {(typeof switches)[number]} change
   * @returns {Entry}
   */
  const entryOf = ({ tick, depth, cause, nodes, old }) => ({
    tick,
    text: t('story-switch', {
      nodes: nodesText(header, nodes),
      count: nodes.length,
      depth,
      cause,
      name: chain.nameOf(old),
    }),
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
  const { ledger, payments } = readersOf(run);
  if (!ledger?.sales.length) return [];
  const subject = (ledger.sales.find(({ isPaid }) => !isPaid) ?? ledger.sales[0]).payment;
  const [shipment, ...changes] = ledger.sales.filter(({ payment }) => payment === subject);
  const found = chain.depthIn(subject, shipment.head);
  if (!found) return [];
  const block = chain.blocks[found.block];
  const args = {
    payment: nameInStory(payments, subject),
    merchant: nodeNamesOf(run.trace.header).name(ledger.shop),
    confirmations: found.depth,
    name: chain.nameOf(block.position),
  };
  return [
    { tick: block.tick, text: t('story-payment.block', args) },
    { tick: shipment.tick, text: t('story-payment.shipped', args), names: ['first-confirm'] },
    ...changes.map(({ tick, isPaid }) => ({
      tick,
      text: t(isPaid ? 'story-payment.back' : 'story-payment.reversed', args),
      names: ['first-reverse'],
    })),
  ];
}

/**
 * @param {import('../payments.js').Payments} payments
 * @param {number} id
 */
function nameInStory({ list, payment }, id) {
  const found = payment(id);
  return found && list.length > 1 ? paymentName(found) : 'only';
}

/**
 * If the client sends two versions: the payment that took the most blocks until all kept one.
 * @param {Run} run
 * @returns {Entry[]}
 */
function settlementEntries(run) {
  const { payments = [], measures } = run.report;
  const slowest = payments.find(({ settled }) => settled?.blocks === measures.settled_blocks);
  if (!slowest?.settled || run.trace.header.settings.client !== 'conflicting') return [];
  const text = t('story-payment.settled', {
    payment: nameInStory(readersOf(run).payments, slowest.subject),
    version: versionMarkup(slowest.settled.version),
    count: slowest.settled.blocks,
    hasCrash: run.index.faults.hasCrash,
  });
  return [{ tick: tickOf(slowest.settled), text }];
}

/**
 * How a lottery ends. The newest blocks may still be on their way, so whether the chains are the
 * same is the verdict of the core.
 * @param {Run} run
 */
export function chainsText(run) {
  const { ticks, byzantine } = run.trace.header;
  const { hasCrash, everFaulty } = run.index.faults;
  const { chain, ledger, network } = readersOf(run);
  if (network.correct.length === 0) return t('story-chains.nobody', { hasCrash });
  if (!chain?.blocks.length) return t('story-chains.no-blocks');
  const { same, nodeCount, height } = headsAt(run, chain, ticks);
  const isAgreed = run.report.verdict.same_chain === 'held';
  const kind = same === nodeCount ? 'same' : isAgreed ? 'confirmed' : 'different';
  const best = chain.blocks.filter(({ position }) =>
    chain.isAncestorOrSelf(position, chain.best(ticks)),
  );
  const count = best.filter(({ miner }) => everFaulty(miner)).length;
  const { ids, tip, isSecret } = minersOf(run);
  const secret = ids.map((node) => tip(ticks, node)).find((block) => isSecret(ticks, block));
  const shipped = ledger?.entries(ticks).filter((entry) => entry.shipped) ?? [];
  const unpaid = shipped.filter((entry) => entry.unpaid).length;
  const wasUnpaid = ledger?.sales.some(({ isPaid }) => !isPaid);
  return sentences(
    t(`story-chains.${kind}`, { same, nodeCount, height, hasCrash }),
    // With a secret chain, no one number would say how many blocks the attacker gets.
    byzantine.length > 0 &&
      shipped.length === 0 &&
      secret === undefined &&
      t('story-chains.attacker', { count }),
    secret !== undefined && t('story-chains.secret', { height: chain.heightOf(secret) }),
    shipped.length > 0 && t('story-payment.end', { unpaid, shipped: shipped.length, wasUnpaid }),
  );
}
