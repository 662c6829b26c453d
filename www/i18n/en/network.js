// Every sentence about gossip and blockchains in English. {a:A} stands for a version in its colour;
// t is a forged one.

/** @typedef {{ letter: string, count: number }} Count how many hold a version */

/** @type {Record<string, string>} */
const TYPES = {
  vote: 'A vote',
  hello: 'A hello: it opens a connection',
  ping: 'A ping: are you online?',
  pong: 'A pong: the answer to a ping',
  bye: 'A goodbye: it ends a connection',
  item: 'A payment',
  known: 'A list of the payments that the sender has',
  news: 'A list of payments that the receiver does not have',
  request: 'A request for payments',
  response: 'An answer with payments',
  block: 'A block',
  block_request: 'A request for a block',
};

export const network = Object.freeze({
  // The card of a message.
  messageType: (/** @type {string} */ type) => TYPES[type] ?? type,
});
