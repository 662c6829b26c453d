// Details of a miner and of a message, and the description of a miner for screen readers.

import { isTime, labels } from '../oracle.js';
import {
  claim,
  heldVersion,
  hasMerchant,
  isShare,
  isValid,
  lotteryOf,
  placeOf,
  isSwitch,
  SWITCH,
} from './lottery.js';

/** @import { Context } from '../oracle.js' */
/** @import { Lottery } from './lottery.js' */
/** @typedef {Context & { lottery: Lottery }} LotteryContext */

/** What Details calls each kind of message. */
const MESSAGES = {
  hello: 'A hello, which opens a connection',
  ping: 'A ping, which checks whether the receiver is online',
  pong: 'A pong, which answers a ping',
  bye: 'A goodbye, which closes a connection',
  item: 'A payment',
  known: 'A list of the payments that the sender has',
  news: 'A list of payments that the receiver does not have',
  request: 'A request for payments',
  response: 'A response containing payments',
  block: 'A block',
  block_request: 'A request for a block',
};

/**
 * A claim about the node of a card or of a description.
 * @param {string} pattern
 * @param {(context: LotteryContext & { node: number }, ...values: any[]) => unknown} isTrue
 */
const ofNode = (pattern, isTrue) => claim(pattern, /** @type {any} */ (isTrue));

/** @param {Context} context */
const messageOf = ({ run, message = -1 }) => run.messages[message];

/**
 * The valid chains that a miner has got in full: its own, and those whose blocks it has all read.
 * @param {LotteryContext} context
 */
function completeChains({ run, lottery, tick, node }) {
  const known = new Set([lottery.genesis]);
  const reads = run.upTo(
    tick,
    'head',
    'reorganise',
    run.settings.network === 'ideal' ? 'arrive' : 'handle',
  );
  for (const { subject, kind, messageKind, fields } of reads.filter((one) => one.node === node)) {
    const { chain } = lottery.block(subject);
    if (kind === 'head' || kind === 'reorganise') chain.forEach((block) => known.add(block));
    else if (messageKind === 'block')
      chain.slice(-1 - (fields.ancestors ?? 0)).forEach((block) => known.add(block));
  }
  return [...known].filter((end) => isValid(end) && end.chain.every((block) => known.has(block)));
}

const chain = [
  ofNode(
    'It follows the longest valid chain it knows. That chain ends with block {block}, mined by {node}.',
    (context, block, miner) =>
      block === context.lottery.head(context.tick, context.node) &&
      block.miner === miner &&
      completeChains(context).every(({ height }) => height <= block.height),
  ),
  ofNode(
    'Its chain is empty, because it has not yet received a block that it could add.',
    (context) => completeChains(context).length === 1,
  ),
  ofNode(
    'Its chain is still secret and ends with block {block}.',
    ({ lottery, tick, node }, block) =>
      block === lottery.tip(tick, node) && block.miner === node && lottery.isSecret(tick, block),
  ),
  ofNode(`At {time}, it ${SWITCH}`, ({ lottery, tick, node }, time, ...said) => {
    const last = lottery.switches.findLast((one) => one.node === node && one.tick <= tick);
    if (!last || !isTime(time, last.tick)) return false;
    // Of several changes within one tick, the sentence may describe the last, or all together.
    const olds = [last.old, lottery.head(last.tick - 1, node)];
    const nexts = [last.next, lottery.head(last.tick, node)];
    return olds.some((old) => nexts.some((next) => isSwitch(old, next, said)));
  }),
  ofNode(
    '[However, it is mining its own branch on top of block {block}|It is still mining on block {block}, which it chose when it started its current attempt].',
    ({ run, lottery, tick, node }, own, chosen) => {
      const { tick: began = NaN } =
        run.changes.findLast(
          (one) =>
            one.node === node &&
            one.tick <= tick &&
            one.kind === 'timer_set' &&
            one.name === 'mine',
        ) ?? {};
      const won = run.upTo(tick, 'win').findLast(({ peer }) => peer === node)?.tick ?? 0;
      const since = Math.max(began, won);
      const wasHead = [since - 1, since].some((when) => lottery.head(when, node) === chosen);
      return (
        lottery.mining(tick).includes(node) &&
        lottery.tip(tick, node) === (own ?? chosen) &&
        (own ? run.followsStrategy(tick, node) : wasHead)
      );
    },
  ),
  ofNode(
    '[Another member of its pool mines on its behalf, so it only relays blocks.|leaves the mining to its pool[,|]]',
    ({ lottery, tick, node }) => lottery.pool(tick).indexOf(node) > 0,
  ),
];

const payment = [
  ofNode(
    'Its chain contains version {value} of payment {number} with {number} confirmation[s|].',
    (context, version, number, depth) => {
      const { lottery, tick, node } = context;
      context.payment = lottery.payments[number - 1];
      const found = placeOf(lottery.head(tick, node), context.payment);
      return found?.version === version && found?.depth === depth;
    },
  ),
  ofNode('Payment {number} is not in its chain.', (context, number) => {
    const { run, lottery, tick, node } = context;
    context.payment = lottery.payments[number - 1];
    const isMade = number <= run.upTo(tick, 'produce').length;
    return isMade && !placeOf(lottery.head(tick, node), context.payment);
  }),
  ofNode(
    'As the merchant, it shipped the goods at {time}, when version {value} of payment {number} had enough confirmations.',
    ({ lottery, tick, node }, time, version, number) => {
      const shipment = lottery.shipment(tick, lottery.payments[number - 1]);
      return shipment?.node === node && shipment.value === version && isTime(time, shipment.tick);
    },
  ),
  ofNode(
    'As the merchant, it ships the goods only once version A, which pays the merchant, is in its chain with {number} confirmation[s|].',
    ({ run, lottery, tick, node, payment: id }, count) =>
      node === lottery.merchant &&
      count === lottery.needed &&
      !lottery.shipment(tick, id) &&
      !run.isDown(tick, node),
  ),
  ofNode(
    'That version is no longer in its chain, so as far as it knows, the goods have not been paid for.',
    (context) => context.lottery.isUnpaid(context.tick, context.payment),
  ),
];

const node = [
  ofNode(
    '[· |]merchant[,|]',
    ({ run, lottery, node: id }) => id === lottery.merchant && hasMerchant(run),
  ),
  ofNode(
    'holds {value}[,|]',
    ({ run, lottery: { payments }, tick, node: id }, version) =>
      payments.length === 1 && heldVersion(run, tick, id, payments[0]) === version,
  ),
  ofNode('· offline', ({ run, tick, node: id }) => run.isDown(tick, id)),
  ofNode('It is controlled by an attacker.', ({ run, tick, node: id }) =>
    run.followsStrategy(tick, id),
  ),
  ofNode('Client, does not vote', ({ run, node: id }) => id === run.nodes.length),
  ofNode('Payments: {number} of {number}', ({ run, tick, node: id }, count, all) => {
    const made = run.upTo(tick, 'produce');
    const stored = run.upTo(tick, 'produce', 'store').filter((one) => one.node === id);
    return all === made.length && count === stored.length;
  }),
  ofNode('Unread messages: {number}', ({ run, tick, node: id }, count) => {
    const arrived = run.upTo(tick, 'arrive').filter((one) => one.node === id);
    const isUnread = (/** @type {{ message: number }} */ { message }) =>
      run.messages[message].events.some((one) => one.node === id && one.tick > tick);
    return arrived.filter(isUnread).length === count;
  }),
  ofNode(
    'mines on {block|its secret block} {block}[,|]',
    ({ lottery, tick, node: id }, kind, block) =>
      lottery.mining(tick).includes(id) &&
      block === lottery.tip(tick, id) &&
      lottery.isSecret(tick, block) === (kind !== 'block'),
  ),
  ofNode(
    'has {percent} of the hash power[, mines on {block|its secret block} {block}|][,|]',
    ({ lottery, tick, node: id }, share, kind, block) =>
      isShare(share, lottery.share(tick, id)) &&
      lottery.mining(tick).includes(id) === Boolean(block) &&
      (!block ||
        (block === lottery.tip(tick, id) && lottery.isSecret(tick, block) === (kind !== 'block'))),
  ),
];

const message = [
  claim(
    `{${Object.values(MESSAGES)
      .toSorted((a, b) => b.length - a.length)
      .join('|')
      .replace('?', '\\?')}}`,
    (context, text) =>
      MESSAGES[/** @type {keyof typeof MESSAGES} */ (messageOf(context).kind)] === text,
  ),
  claim('{Contains|Requests}: block {block}', (context, verb, block) => {
    const { kind, events } = messageOf(context);
    return block.id === events[0].subject && (verb === 'Contains') === (kind === 'block');
  }),
  claim(
    '{Contains|Lists}: {\\d+(?: [AB—])?(?: \\d+(?: [AB—])?)*}[ +{number}|]',
    (context, verb, list, more = 0) => {
      const { kind, value, events, from, outcome } = messageOf(context);
      const { run } = context;
      const { payments } = lotteryOf(run);
      const ids = events[0].fields.payments ?? [events[0].subject];
      /** @param {string} id */
      const versionOf = (id) =>
        kind === 'item'
          ? outcome === 'withhold'
            ? '—'
            : value
          : run.all('store').find((one) => one.node === from && one.subject === id)?.value;
      const isCarried = kind === 'item' || kind === 'response';
      const entries = list.toLowerCase().match(/\d+(?: \D)?/g);
      return (
        isCarried === (verb === 'Contains') &&
        entries.length + more === ids.length &&
        entries.every((/** @type {string} */ entry, /** @type {number} */ i) => {
          const [number, version] = entry.split(' ');
          return (
            payments[Number(number) - 1] === ids[i] &&
            (!isCarried || version === (versionOf(ids[i]) ?? version))
          );
        })
      );
    },
  ),
  claim('Hop: {number}', (context, hop) => messageOf(context).round === hop),
  ...labels('Location: {word}'),
];

export const oracles = [...chain, ...payment, ...node, ...message];
