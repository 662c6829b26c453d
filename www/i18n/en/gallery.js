// What to look for in each scenario of the gallery, in English. Their titles are their own.

import { cardTexts } from '../../programs/index.js';

/** @type {Record<string, string>} by the scenario's file */
export const galleryTexts = {
  'seven-two':
    'The commander is loyal and orders attack. Every message counts as a vote, also ' +
    'every repeated lie. So the loyal generals retreat.',
  'four-one':
    'Four generals are the fewest that can cope with one traitor. Each loyal general ' +
    'hears two true messages and one lie.',
  'three-one':
    'Three generals are too few. General 1 hears “attack” once and “retreat” once. It ' +
    'cannot know who lies, and it retreats.',
  'forged-order':
    'There is no traitor, but one order is changed on the way. For the receiver this ' +
    'looks like a lie of the commander. General 1 and General 2 disobey.',
  'split-commander':
    'The commander is the traitor. It orders some generals to attack and others ' +
    'to retreat. The loyal generals tell each other what they heard, and all decide the same.',
  'three-m':
    'Six generals are too few to cope with two traitors. The loyal generals do not decide ' +
    'the same.',
  'three-m-plus-one':
    'Seven generals cope with two traitors. All loyal generals decide the same, ' +
    'whatever the traitors say.',
  'notebook-4-2':
    'Two of four generals are traitors. The order is to attack. After ' +
    '15 messages the loyal general L retreats.',
  'notebook-9-3':
    'The generals send about 2,000 messages, and every message counts as a vote. ' +
    'Each loyal general hears “attack” 41 times and “retreat” 219 times.',
  'seven-five':
    'Five of seven generals are traitors. General 1 gets 326 messages. Only one of ' +
    'them says “attack”.',
  'fifteen-ten':
    'The generals would have to send 19,029,436,804 messages. The page does not send ' +
    'them. It uses a formula for the result.',
  'majority-same':
    'Every peer tells all others its value, once. D is the most common value of the ' +
    'honest peers. But five faulty peers say B, so all decide B.',
  'majority-equivocate':
    'Here each faulty peer tells every peer something else. The honest peers ' +
    'need three rounds until they hold the same value.',
  'neighbours-cell':
    'Each peer hears only its neighbours. The peers vote one by one, so later ' +
    'peers hear the new values of earlier ones. Two rounds are enough.',
  'neighbours-sync':
    'Each peer hears only its neighbours, and all peers vote at the same time. So ' +
    'they hear the values of the previous round. This takes three rounds.',
  'own-plans':
    'Every peer has a value of its own. Peer 3 lies: it tells peer 1 another value than ' +
    'the others. The honest peers tell each other what they heard. So all of them decide B.',
  'benor-cell':
    'No value has enough votes. So every peer proposes nothing (“?”) and tosses a ' +
    'coin. This repeats until enough coins show the same value.',
  'benor-b':
    'Two of eleven peers lie. In each round more honest peers propose B: one, two, four, ' +
    'nine. Then all decide B.',
  'own-program':
    'Every peer runs a short program in Python: a majority in one round. Open the ' +
    'program, change a line, and run it again.',
  ...cardTexts('en'),
  'crash-gossip':
    'A client spends its money twice. Half of its neighbours get version A, the ' +
    'others get version B. Each peer keeps the version that arrives first.',
  'push-waves':
    'Each time a peer receives the payment, it passes it on to three others. After ' +
    'four hops all peers have it. Each peer receives it about 20 times.',
  'two-places':
    'Six peers are on one continent (place 0) and six on another (place 1). A payment ' +
    'reaches all peers of one continent before it reaches the other.',
  partition:
    'For two seconds no message can pass between the two halves of the network. Each half ' +
    'gets other versions. It keeps them when the halves are connected again.',
  'tampering-relays':
    'Seven of 25 peers change the payments that they pass on. The payments are ' +
    'not signed, so nobody notices.',
  'then-majority':
    'After gossip the peers have different versions. Then every peer tells all ' +
    'others which version it has. After one round all decide the same.',
  'then-neighbours':
    'After gossip each peer asks only its neighbours which version they have. ' +
    'This takes two rounds. It does not always work.',
  'then-benor':
    'After gossip 13 honest and 3 faulty peers use Ben-Or’s algorithm. They decide one ' +
    'version of each payment.',
  'then-om':
    'After gossip the peers send oral messages. Each of the seven peers is the commander ' +
    'once and orders the version that it has. This takes 1,092 messages for each payment.',
  'then-lottery':
    'After gossip a blockchain decides. The peer that mines a block writes its ' +
    'versions into it. After six blocks the payments are final.',
  lottery:
    'Chance decides which peer mines the next block. When two peers mine at the same time, ' +
    'the chain has a fork.',
  'lottery-forks':
    'The peers mine blocks almost as fast as the network can pass them on. There ' +
    'are many forks, and almost half of the blocks are lost.',
  slots:
    'Each second, two peers mine a block at the same time. So the chain has a fork each ' +
    'second.',
  'double-spend':
    'The merchant delivers the goods after two blocks. Then an attacker publishes a ' +
    'longer chain without the payment. The merchant gets no money.',
  'no-rule':
    'Here a chain may contain both versions of a payment. So the client can spend the ' +
    'same money twice.',
};
