// The meaning of a row of a network's trace as plain facts, from which each language makes a
// sentence.

import { isolateName } from '../i18n/given-name.js';
import { present } from '../trace/decode.js';
import { itemsIn, messageTypeOf } from '../trace/message-types.js';
import { valueName } from '../trace/votes.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Facts } from './event-facts.js' */

/**
 * @typedef {object} NetworkDetails
 * @property {string} type the type of the message
 * @property {number | null} about the id of an item or a block
 * @property {string | null} item the name of the item
 * @property {number | null} height the height of the block
 * @property {number | null} miner the miner of the block
 * @property {number} count the number of items in the message
 * @property {number} waited ticks from the arrival of a message until the receiver had processed it
 * @property {number} versions the number of versions of a new item
 * @property {number[]} diffs the amounts that they pay
 * @property {string} then the method of the second phase, by its name in the scenario
 */
/** @typedef {Facts & NetworkDetails} NetFacts */

/** @param {{ scenario: string }} header @returns {string[]} the names of the nodes */
export function namesIn({ scenario }) {
  const names = /&names=([^&]*)/.exec(scenario)?.[1] ?? null;
  return names === null ? [] : names.split('.').map((name) => isolateName(plain(name)));
}

/** @param {string} text @returns {string} */
function plain(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The kinds of row that are about a block. */
const BLOCKS = ['mine', 'head', 'reorganise'];

/**
 * @param {Run} run
 * @param {number} row
 * @param {Facts} facts  the facts that every row has
 * @returns {NetFacts}
 */
export function netFacts({ trace, index }, row, facts) {
  const { header, rows, messages } = trace;
  const { message, kind } = facts;
  const type = message === null ? '' : messageTypeOf(trace, message);
  const said = message === null ? null : present(messages.about, message);
  const about = present(rows.about, row) ?? said;
  const ofBlock = BLOCKS.includes(kind) || type === 'block' || type === 'block_request';
  const item = about === null || ofBlock ? null : (index.items?.item(about) ?? null);
  const place = about !== null && ofBlock ? (index.chain?.placeOf(about) ?? null) : null;
  return {
    ...facts,
    type,
    about,
    letter: facts.letter ?? (message === null ? null : valueName(header, messages.value[message])),
    item: item && `${namesIn(header)[item.client] || item.client}_${item.counter}`,
    height: place === null ? null : (index.chain?.heightOf(place) ?? null),
    miner: place === null ? null : (index.chain?.blocks[place]?.miner ?? null),
    count: message === null ? 0 : itemsIn(trace, message).length,
    waited:
      message === null
        ? 0
        : Math.max(0, rows.time[row] - (present(messages.arrived, message) ?? rows.time[row])),
    versions: item?.versions.length ?? 0,
    diffs: item?.versions.map(({ diff }) => diff) ?? [],
    then: header.network?.then ?? '',
  };
}
