// The words in the animation of the generals in English.

import { number, plural } from './format.js';

/** @param {number} count */
const underWay = (count) => `${plural(count, 'message')} on the way`;

export const stage = Object.freeze({
  stage: 'Animation: the arrow keys select a general, Escape leaves it',
  city: 'the enemy city',
  commander: 'Commander',
  traitor: 'traitor',
  crashed: 'crashed',
  shop: 'merchant',
  applied: /** @type {Record<string, string>} */ ({
    drop: 'will be lost',
    delay: 'delayed',
    alter: 'changed',
    duplicate: 'a copy',
    inject: 'injected',
  }),
  values: /** @type {Record<string, string>} */ ({ a: 'attack', r: 'retreat' }),
  lie: 'a lie: not what the general heard',
  lieShort: 'a lie',
  queued: 'waits for the messenger',
  home: 'rides back',
  silence: 'missing',
  silenceLegend: 'a missing message',
  heard: (/** @type {string} */ value) => `heard ${value}`,
  plans: (/** @type {string} */ value) => `plans ${value}`,
  /** @param {string} held  what it heard or plans @param {string} value */
  says: (held, value) => `${held}, says ${value}`,
  /** @param {number} id @param {string | undefined} name */
  camp: (id, name) => name || `General ${id}`,
  /** @param {number} worth */
  brick: (worth) => `1 block = ${plural(worth, 'message')}`,
  blocks: 'blocks: messages heard, then votes',
  /** @param {number} count */
  dots: (count) => `${underWay(count)}, one dot each`,
  /** @param {number} count */
  ribbons: (count) => `${underWay(count)}: a wider band means more messages`,
  /** @param {number} count */
  matrix: (count) => `${underWay(count)}: one row for each sender, one column for each receiver`,
  /** @param {string[]} parts */
  spoken: (parts) => parts.join(', '),
  /** @param {string} value */
  holds: (value) => `heard ${value}`,
  holdsNothing: 'has heard nothing yet',
  /** @param {string} value */
  decided: (value) => `decided: ${value}`,
  /** @param {number} count */
  waits: (count) => `${number(count)} waiting for its messenger`,
});
