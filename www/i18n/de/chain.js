// Every sentence of the chain of blocks and of the merchant's payments in German. {a:A} stands for
// a version in its colour.

import { table } from './table.js';
import { number, plural } from './format.js';

const { said, time } = table;

/** @param {number} count */
const blocks = (count) => plural(count, 'Block', 'Blöcke');
/** @param {number} count */
const confirmations = (count) => plural(count, 'Bestätigung', 'Bestätigungen');

export const chain = Object.freeze({
  title: 'Alle Blöcke von oben nach unten und der letzte Block jedes Peers',
  heading: 'Die Kette',
  none: 'In diesem Lauf werden keine Blöcke geschürft.',
  genesis: 'Anfang',
  time,
  by: (/** @type {string} */ name) => `von ${name}`,
  height: (/** @type {number} */ height) => `${number(height)}`,
  more: (/** @type {number} */ count) => `+${number(count)}`,
  headsAt: (/** @type {number} */ count) => `×${number(count)}`,
  left: (/** @type {number} */ count) => `↺ ${number(count)}`,
  sum: (/** @type {number} */ height, /** @type {number} */ peers, /** @type {number} */ heads) =>
    `Die Kette der meisten Peers hat ${blocks(height)}. ${
      heads === 1
        ? `Alle ${number(peers)} Peers haben diese Kette.`
        : `Die ${number(peers)} Peers haben ${number(heads)} verschiedene Ketten.`
    }`,
  forks: (/** @type {number} */ forks, /** @type {number} */ orphans) =>
    `Es gibt ${plural(forks, 'Fork', 'Forks')} und ${plural(
      orphans,
      'verwaisten Block',
      'verwaiste Blöcke',
    )}.`,
  reorganised: (
    /** @type {number} */ count,
    /** @type {number} */ deepest,
    /** @type {string} */ who,
    /** @type {number} */ t,
  ) =>
    count === 0
      ? 'Es gab keine Reorganisation.'
      : `Es gab ${plural(count, 'Reorganisation', 'Reorganisationen')}. In der größten hat Peer ${
          who
        } bei ${time(t)} ${blocks(deepest)} ersetzt.`,
  clash: (/** @type {number} */ count) =>
    `Diese Kette enthält beide Versionen von ${plural(count, 'Zahlung', 'Zahlungen')}.`,
  key:
    '↺ Peers haben zu einer längeren Kette gewechselt. Zahlen neben einem Block: die Peers, ' +
    'deren letzter Block er ist. Gestrichelt: verwaiste Blöcke.',

  // A block that is selected.
  block: (/** @type {number} */ height) => `Block ${number(height)}`,
  genesisName: 'Der erste Block, vor dem Lauf',
  miner: 'Geschürft von Peer',
  minedAt: 'Geschürft bei',
  parent: 'Block davor',
  heads: 'Letzter Block von',
  payments: 'Zahlungen',
  nobody: 'niemandem',
  state: 'Zustand',
  states: {
    main: 'Dieser Block ist in der Kette der meisten Peers',
    orphan: 'Dieser Block ist verwaist: Die meisten Peers haben eine andere Kette',
    ahead: 'Dieser Block ist neu: Die meisten Peers haben ihn noch nicht',
  },
  depth: (/** @type {number} */ depth) => (depth === 0 ? '' : `, mit ${confirmations(depth)}`),
  noPayments: 'Er enthält keine Zahlungen.',
  both: (/** @type {number} */ height) =>
    `die andere Version ist in Block ${number(height)} derselben Kette`,
  list: 'Alle Blöcke als Liste',
  columns: {
    height: 'Block',
    miner: 'Peer',
    time: 'Geschürft bei',
    payments: 'Zahlungen',
    heads: 'Letzter Block von',
    state: 'Zustand',
  },
  short: { main: 'in der Kette', orphan: 'verwaist', ahead: 'neu' },
  shownOf: (/** @type {number} */ shown, /** @type {number} */ all) =>
    shown === all ? '' : `Die letzten ${number(shown)} von ${number(all)} Blöcken.`,

  // The merchant.
  shop: (/** @type {string} */ who, /** @type {number} */ ship) =>
    `Der Händler ist Peer ${who}. Er liefert die Ware ${
      ship === 0 ? 'sobald er eine Zahlung bekommt' : `nach ${confirmations(ship)}`
    }`,
  shopHeading: 'Die Zahlungen des Händlers',
  bookColumns: {
    item: 'Zahlung',
    seen: 'Bekommen',
    block: 'In einem Block',
    depth: 'Bestätigungen',
    shipped: 'Geliefert',
    reversed: 'Rückgängig',
    word: 'Ergebnis',
  },
  lost: (
    /** @type {number} */ shipped,
    /** @type {number} */ worth,
    /** @type {number} */ payments,
    /** @type {number} */ lost,
  ) => {
    if (shipped === 0) return 'Der Händler hat noch nichts geliefert.';
    const sent = `Der Händler hat Ware für ${plural(shipped, 'Zahlung', 'Zahlungen')} geliefert (${number(
      worth,
    )}).`;
    return lost === 0
      ? `${sent} Alle sind in seiner Kette.`
      : `${sent} ${plural(payments, 'Zahlung ist', 'Zahlungen sind')} nicht in seiner Kette. Er ` +
          `verliert ${number(lost)}.`;
  },
  became: {
    unseen: 'noch nicht bekommen',
    seen: 'noch in keinem Block',
    waiting: (/** @type {number} */ depth, /** @type {number} */ ship) =>
      `${number(depth)} von ${confirmations(ship)}`,
    other: (/** @type {string | null} */ letter) => `die Kette enthält Version ${said(letter)}`,
    shipped: 'geliefert und bezahlt',
    lost: (
      /** @type {string | null} */ letter,
      /** @type {string | null} */ now,
      /** @type {number} */ lost,
    ) =>
      `geliefert für Version ${said(letter)}, aber die Kette ` +
      `enthält ${now === null ? 'keine Version' : `Version ${said(now)}`}: ` +
      `verliert ${number(lost)}`,
    undone: 'sein Block ist jetzt verwaist',
  },
});
