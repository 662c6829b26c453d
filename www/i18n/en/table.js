// Every sentence of the table of peers and payments in English. {a:A} stands for a version in its
// colour.

import { number, plural } from './format.js';

/** @typedef {{ a: number, b: number, tampered: number, none: number }} Counts */

/** @param {string | null} letter @returns {string} a version as a coloured letter */
const said = (letter) => (letter === null ? 'none' : `{${letter}:${letter.toUpperCase()}}`);

/** @param {number} ticks @returns {string} in milliseconds, with a decimal below 10 ms; in seconds
 * from 10 s on */
const time = (ticks) => {
  const ms = ticks / 1000;
  if (ms >= 10_000) return `${(ms / 1000).toFixed(ms < 100_000 ? 2 : 1)} s`;
  return `${ms >= 10 || ms === 0 ? number(Math.round(ms)) : String(Math.round(ms * 10) / 10)} ms`;
};

/** @param {number} count @returns {string} with a minus sign where it is below 0 */
const coins = (count) => `${count < 0 ? '−' : ''}${number(Math.abs(count))}`;

/** @param {Counts} counts */
function several({ a, b, tampered, none }) {
  const parts = [`${said('a')} ${number(a)}`, `${said('b')} ${number(b)}`];
  if (tampered > 0) parts.push(`${said('t')} ${number(tampered)}`);
  if (none > 0) parts.push(`none ${number(none)}`);
  return parts.join(' · ');
}

export const table = Object.freeze({
  said,
  time,
  several,
  coins,
  title: 'Which peer has which version?',
  none: 'There are no payments in this run.',
  showLegend: 'What the table shows',
  show: {
    versions: 'Versions',
    delays: 'Delays',
    balances: 'Balances',
    order: 'Order',
    stores: 'Two peers',
  },
  stageLegend: 'Before or after the decision',
  stage: { before: 'After gossip', after: 'After the decision' },
  legend: {
    versions:
      'True: the peer has the same version as the client. False: it has another version. ' +
      'Empty: it does not have the payment.',
    delays: 'Milliseconds until the payment reached the peer. A darker cell means a longer time.',
    balances:
      'How much money the client has left after each payment, if the versions of this peer ' +
      'are true.',
    order:
      'The order in which the payments arrived at the peer. With a mark: it arrived after a ' +
      'later payment of the same client.',
    stores: 'The payments of two peers in the order in which they arrived.',
  },
  after: 'The version that each peer decided.',
  caption: (/** @type {string} */ what) => `Peers and payments: ${what}`,
  peer: 'Peer',
  falses: 'False',
  record: 'Client’s version',
  balance: 'Balance',
  sumFalse: 'False',
  sumNone: 'None',
  share: 'None, in percent',
  true_: 'True',
  false_: 'False',
  tampered: 'False, forged',
  empty: 'None',
  trueKey: 'True',
  falseKey: 'False',
  emptyKey: 'none yet',
  faulty: 'faulty',
  lateMark: 'out of order',
  overdraftMark: 'overdraft',
  falseAll: (
    /** @type {number} */ falses,
    /** @type {number} */ cells,
    /** @type {number} */ nones,
  ) =>
    `Of ${number(cells)} cells, ${number(falses)} ${
      falses === 1 ? 'is' : 'are'
    } False and ${number(nones)} ${nones === 1 ? 'is' : 'are'} empty.`,
  page: (
    /** @type {string} */ what,
    /** @type {number} */ from,
    /** @type {number} */ to,
    /** @type {number} */ all,
  ) => `${what} ${number(from)} to ${number(to)} of ${number(all)}`,
  items: 'Payments',
  peers: 'Peers',
  earlier: 'Previous',
  later: 'Next',

  // What is selected.
  item: (/** @type {string} */ name, /** @type {number} */ t) =>
    `Payment ${name}, made at ${time(t)}`,
  version: (
    /** @type {string} */ letter,
    /** @type {number} */ diff,
    /** @type {number} */ balance,
    /** @type {string} */ hash,
  ) =>
    `Version ${said(letter)} pays ${number(diff)}, new balance ${coins(balance)}${
      hash ? `, hash ${hash}` : ''
    }`,
  recorded: 'the client’s version',
  overdrawn: 'an overdraft',
  oneVersion: 'There is only one version.',
  cellHolds: (
    /** @type {string} */ who,
    /** @type {string} */ item,
    /** @type {string | null} */ letter,
    /** @type {number} */ since,
    /** @type {number} */ delay,
    /** @type {string | null} */ from,
  ) =>
    `${who} received version ${said(letter)} of payment ${
      item
    }${from === null ? '' : ` from ${from}`} at ${time(since)}. That was ${time(
      delay,
    )} after the client made it.`,
  cellNone: (/** @type {string} */ who, /** @type {string} */ item) =>
    `${who} does not have payment ${item} yet.`,
  cellSettled: (
    /** @type {string} */ who,
    /** @type {string} */ item,
    /** @type {string | null} */ letter,
    /** @type {number} */ since,
  ) => `${who} decided version ${said(letter)} of payment ${item} at ${time(since)}.`,
  node: (/** @type {string} */ name) => `Peer ${name}`,
  clientNode: (/** @type {string} */ name) => `Client ${name}`,

  // Two stores.
  left: 'First peer',
  right: 'Second peer',
  storeOf: (/** @type {string} */ name) => `Peer ${name}`,
  otherVersion: 'version',
  missing: 'missing',
  elsewhere: (/** @type {number} */ rank) => `place ${number(rank)}`,
  same: 'same',
  marks: 'Other peer',
  versionHead: 'Version',
  since: 'Since',
  storesSum: (
    /** @type {number} */ both,
    /** @type {number} */ versions,
    /** @type {number} */ places,
    /** @type {number} */ missing,
  ) =>
    `Both peers have ${plural(
      both,
      'payment',
    )}: ${number(versions)} in different versions, ${number(
      places,
    )} in a different order. Only one of them has ${plural(missing, 'payment')}.`,
  balances: (
    /** @type {string} */ one,
    /** @type {number} */ left,
    /** @type {string} */ other,
    /** @type {number} */ right,
  ) =>
    `For peer ${one} the client has ${coins(left)} left, for peer ${
      other
    } ${left === right ? 'the same' : coins(right)}.`,
  emptyStores: 'Both peers have no payments yet.',

  // What was decided about each payment.
  verdicts: 'The decision about each payment',
  verdictColumns: { item: 'Payment', before: 'After gossip', verdict: 'Decision' },
  verdictSum: (
    /** @type {number} */ agreed,
    /** @type {number} */ all,
    /** @type {number} */ good,
    /** @type {number} */ open,
  ) =>
    `The peers agree on ${number(agreed)} of ${plural(
      all,
      'payment',
    )}, ${number(good)} of them in the client’s version.${
      open > 0 ? ` ${number(open)} ${open === 1 ? 'is' : 'are'} not decided yet.` : ''
    }`,
  agreed: (
    /** @type {string | null} */ letter,
    /** @type {number} */ loyal,
    /** @type {boolean} */ record,
  ) =>
    `All ${number(loyal)} decided version ${said(letter)}, ${
      record ? 'the client’s version' : 'not the client’s version'
    }`,
  heldBy: {
    most: '.',
    nobody: '. No peer had this version before.',
    few: '. Fewer peers had this version before.',
  },
  split: (/** @type {string} */ counts) => `No agreement: ${counts}.`,
  open: (/** @type {number} */ left) =>
    `${plural(left, 'peer')} ${left === 1 ? 'has' : 'have'} not decided yet.`,
  endOpen: (/** @type {number} */ left) => `No agreement: ${plural(left, 'peer')} did not decide.`,
  compare: 'Compare ways to decide',
});
