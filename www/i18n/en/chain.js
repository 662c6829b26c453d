// Every sentence of the chain of blocks and of the merchant's payments in English. {a:A} stands for
// a version in its colour.

import { table } from './table.js';
import { number, plural } from './format.js';

const { said, time } = table;

/** @param {number} count */
const blocks = (count) => plural(count, 'block');

export const chain = Object.freeze({
  title: 'All blocks from top to bottom, and the last block of every peer',
  heading: 'The chain',
  none: 'No blocks are mined in this run.',
  genesis: 'start',
  time,
  by: (/** @type {string} */ name) => `by ${name}`,
  height: (/** @type {number} */ height) => `${number(height)}`,
  more: (/** @type {number} */ count) => `+${number(count)}`,
  headsAt: (/** @type {number} */ count) => `×${number(count)}`,
  left: (/** @type {number} */ count) => `↺ ${number(count)}`,
  sum: (/** @type {number} */ height, /** @type {number} */ peers, /** @type {number} */ heads) =>
    `The chain of most peers has ${blocks(height)}. ${
      heads === 1
        ? `All ${number(peers)} peers have this chain.`
        : `The ${number(peers)} peers have ${number(heads)} different chains.`
    }`,
  forks: (/** @type {number} */ forks, /** @type {number} */ orphans) =>
    `There are ${plural(forks, 'fork')} and ${plural(orphans, 'stale block')}.`,
  reorganised: (
    /** @type {number} */ count,
    /** @type {number} */ deepest,
    /** @type {string} */ who,
    /** @type {number} */ t,
  ) =>
    count === 0
      ? 'There was no reorganisation.'
      : `There ${count === 1 ? 'was' : 'were'} ${plural(count, 'reorganisation')}. In the largest ` +
        `one, peer ${who} replaced ${blocks(deepest)} at ${time(t)}.`,
  clash: (/** @type {number} */ count) =>
    `This chain contains both versions of ${plural(count, 'payment')}.`,
  key:
    '↺ Peers changed to a longer chain. Numbers next to a block: the peers whose last block it ' +
    'is. Dashed: stale blocks.',

  // A block that is selected.
  block: (/** @type {number} */ height) => `Block ${number(height)}`,
  genesisName: 'The first block, before the run',
  miner: 'Mined by peer',
  minedAt: 'Mined at',
  parent: 'Block before it',
  heads: 'Last block of',
  payments: 'Payments',
  nobody: 'nobody',
  state: 'State',
  states: {
    main: 'This block is in the chain of most peers',
    orphan: 'This block is stale: most peers have another chain',
    ahead: 'This block is new: most peers do not have it yet',
  },
  depth: (/** @type {number} */ depth) =>
    depth === 0 ? '' : `, with ${plural(depth, 'confirmation')}`,
  noPayments: 'It contains no payments.',
  both: (/** @type {number} */ height) =>
    `the other version is in block ${number(height)} of the same chain`,
  list: 'All blocks as a list',
  columns: {
    height: 'Block',
    miner: 'Peer',
    time: 'Mined at',
    payments: 'Payments',
    heads: 'Last block of',
    state: 'State',
  },
  short: { main: 'in the chain', orphan: 'stale', ahead: 'new' },
  shownOf: (/** @type {number} */ shown, /** @type {number} */ all) =>
    shown === all ? '' : `The latest ${number(shown)} of ${number(all)} blocks.`,

  // The merchant.
  shop: (/** @type {string} */ who, /** @type {number} */ ship) =>
    `The merchant is peer ${who}. It delivers the goods ${
      ship === 0 ? 'when it receives a payment' : `after ${plural(ship, 'confirmation')}`
    }`,
  shopHeading: 'The merchant’s payments',
  bookColumns: {
    item: 'Payment',
    seen: 'Received',
    block: 'In a block',
    depth: 'Confirmations',
    shipped: 'Delivered',
    reversed: 'Reversed',
    word: 'Result',
  },
  lost: (
    /** @type {number} */ shipped,
    /** @type {number} */ worth,
    /** @type {number} */ payments,
    /** @type {number} */ lost,
  ) => {
    if (shipped === 0) return 'The merchant has not delivered anything yet.';
    const sent =
      `The merchant delivered goods for ${plural(shipped, 'payment')} ` + `(${number(worth)}).`;
    return lost === 0
      ? `${sent} All of them are in its chain.`
      : `${sent} ${plural(payments, 'payment')} ${payments === 1 ? 'is' : 'are'} not in its chain. ` +
          `It loses ${number(lost)}.`;
  },
  became: {
    unseen: 'not received yet',
    seen: 'not in a block yet',
    waiting: (/** @type {number} */ depth, /** @type {number} */ ship) =>
      `${number(depth)} of ${plural(ship, 'confirmation')}`,
    other: (/** @type {string | null} */ letter) => `the chain contains version ${said(letter)}`,
    shipped: 'delivered and paid',
    lost: (
      /** @type {string | null} */ letter,
      /** @type {string | null} */ now,
      /** @type {number} */ lost,
    ) =>
      `delivered for version ${said(letter)}, but the chain ` +
      `contains ${now === null ? 'no version' : `version ${said(now)}`}: loses ${number(lost)}`,
    undone: 'its block is stale now',
  },
});
