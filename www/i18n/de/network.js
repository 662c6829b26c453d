// Every sentence about gossip and blockchains in German. {a:A} stands for a version in its colour;
// t is a forged one.

/** @typedef {{ letter: string, count: number }} Count how many hold a version */

/** @type {Record<string, string>} */
const TYPES = {
  vote: 'Eine Stimme',
  hello: 'Ein Hello: öffnet eine Verbindung',
  ping: 'Ein Ping: Bist du online?',
  pong: 'Ein Pong: die Antwort auf einen Ping',
  bye: 'Ein Abschied: beendet eine Verbindung',
  item: 'Eine Zahlung',
  known: 'Eine Liste der Zahlungen, die der Absender hat',
  news: 'Eine Liste von Zahlungen, die der Empfänger nicht hat',
  request: 'Eine Anfrage nach Zahlungen',
  response: 'Eine Antwort mit Zahlungen',
  block: 'Ein Block',
  block_request: 'Eine Anfrage nach einem Block',
};

export const network = Object.freeze({
  // The card of a message.
  messageType: (/** @type {string} */ type) => TYPES[type] ?? type,
});
