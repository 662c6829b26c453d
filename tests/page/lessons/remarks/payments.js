// The predicates of the remarks in the lessons on gossip, on the lottery and its attacks, and on
// which payment counts. The record calls the second block of miner 3 `3_2`.

import { hashedBlocksOf } from '../../claims/record.js';
import { brief, count, momentOf, tally } from './moment.js';

/** @import { Moment, Predicates } from './moment.js' */

/** @type {(moment: Moment) => string} the blocks so far, in the order in which they were mined */
const mined = ({ record, tick }) =>
  record
    .upTo(tick, 'mine')
    .map(({ subject }) => subject)
    .join(' ');

/** @type {(moment: Moment, block?: string | null) => string[]} a block and all before it */
export function chainTo(moment, block) {
  const mining = moment.record.all('mine').find(({ subject }) => subject === block);
  return mining ? [...chainTo(moment, mining.parent), mining.subject] : [];
}

/** @type {(moment: Moment, miner: number) => string[]} */
export const chainOf = (moment, miner) =>
  chainTo(moment, moment.eventsAt(miner, 'head', 'reorganise').at(-1)?.subject);

/** @type {(moment: Moment, chain: string, miners?: number[]) => boolean} */
const allHave = (moment, chain, miners = moment.record.nodes) =>
  miners.every((miner) => chainOf(moment, miner).join(' ') === chain);

/** @type {(moment: Moment, block: string) => boolean} */
const isPublic = ({ sent }, block) => sent({ kind: 'block' }).some((one) => isAbout(one, block));

/** @type {(message: import('../../claims/record.js').Message, block: string) => boolean} */
const isAbout = ({ events }, block) => events[0].subject === block;

/** @type {(moment: Moment, block: string) => boolean} */
export const hasPayment = ({ record }, block) =>
  record.messages.some((one) => isAbout(one, block) && one.events[0].fields.payments?.length > 0);

/** @type {(moment: Moment, miner: number) => string} the versions that it has confirmed, in order */
const confirmed = ({ eventsAt }, miner) =>
  eventsAt(miner, 'confirm')
    .map(({ value }) => value)
    .join('');

/** @type {(moment: Moment) => number[]} of ten, by the miners' shares of the power */
function dice({ record }) {
  const powers = record.settings.power.split(',').map(Number);
  return powers.map((power) => (10 * power) / powers.reduce((sum, one) => sum + one));
}

/** @type {(moment: Moment) => boolean} */
const passesOnWhatItKeeps = ({ record, tick, sent, neighbours, eventsAt }) =>
  record.upTo(tick, 'store').every(({ node, peer, value }) => {
    const others = neighbours(node).filter((other) => other !== peer && other in record.nodes);
    return (
      eventsAt(node, 'arrive')[0].value === value &&
      eventsAt(node, 'store').length === 1 &&
      others.every((to) => sent({ from: node, to, value }).length === 1)
    );
  });

/** @type {Predicates[string]} */
const goesVia0To1 = ({ then }) => brief(then.heard({})) === '01a 80a';

/** @type {Predicates[string]} */
const sendsBothVersions = ({ now }) => brief(now.sent({ from: 7 })) === '70a 74b';

/** @type {(moment: Moment) => boolean} whether the merchant has shipped, and lost the payment */
export const isCheated = ({ eventsAt }) =>
  eventsAt(0, 'ship', 'reverse').at(-1)?.kind === 'reverse';

/** @type {(moment: Moment, miner: number) => number} its lead over the longest honest chain */
const leadOf = (moment, miner) =>
  chainOf(moment, miner).length - Math.max(...[0, 1].map((id) => chainOf(moment, id).length));

/** The version that each of the seven nodes of the ring hears first. */
const SPLIT = 'aaabbba';

/** @type {Record<string, Predicates>} */
export const PAYMENTS = {
  gossip: {
    'The client sends its payment to node 0.': ({ now }) => brief(now.sent({ from: 7 })) === '70a',
    'Each node keeps the payment and passes it on to its neighbours.': ({ now }) =>
      now.values('store').includes('a') && passesOnWhatItKeeps(now),
    'All seven nodes have the payment.': ({ now }) => now.values('store') === 'aaaaaaa',
    'The payment goes to node 0, and from there to node 1.': goesVia0To1,
    'Node 1 sends a forged payment to node 3.': ({ now }) =>
      brief(now.sent({ from: 1, isLie: true })) === '13t',
    'Node 3 cannot tell that the payment is forged, so it passes it on.': ({ now }) =>
      now.values('store')[3] === 't' &&
      now.sent({ from: 3, value: 't' }).length > 0 &&
      now.record.settings.gossip === 'flood',
    'The signed payment also goes to node 0, and from there to node 1.': (context) =>
      context.now.record.settings.signatures === 'on' && goesVia0To1(context),
    'Node 1 forges the payment again, but it cannot forge the signature.': ({ now }) =>
      brief(now.sent({ isLie: true, outcome: 'reject' })) === '13t',
    'The signature does not match, so node 3 rejects the forgery.': ({ now }) =>
      now.eventsAt(3, 'reject')[0]?.value === 't' && now.values('store')[3] === '-',
    'The real payment has reached node 3 by another route.': ({ now }) =>
      now.values('store')[3] === 'a' && now.eventsAt(3, 'store')[0].peer !== 1,
    'The client sends A to node 0 and B to node 4.': sendsBothVersions,
    'Each node keeps the first version it receives and passes it on.': ({ now }) =>
      /a.*b/.test(now.values('store')) && passesOnWhatItKeeps(now),
    'The network is split: four nodes hold A, and three hold B.': ({ now }) =>
      count(now.values('store'), 'a') === 4 && count(now.values('store'), 'b') === 3,
  },
  lottery: {
    'Three miners throw ten dice. A faster computer has more dice.': ({ now }) =>
      dice(now).join() === '4,3,3',
    'Miner 1 has thrown a star, so it writes block 1 and sends it to the others.': ({ now }) =>
      mined(now).startsWith('1_1') &&
      [0, 2].every((to) => now.sent({ from: 1, to }).some((one) => isAbout(one, '1_1'))),
    'All miners have the same chain of three blocks, although nobody has voted.': ({ now }) =>
      chainOf(now, 0).length === 3 &&
      allHave(now, chainOf(now, 0).join(' ')) &&
      now.sent({}).every(({ kind }) => kind === 'block'),
    'Miner 1 has won block 1 with a hash that starts with 000.': ({ now }) =>
      mined(now) === '1_1' && hashedBlocksOf(now.record.scenario)[0].hash.startsWith('000'),
    'Block 1 pays the merchant, and two more blocks build on it.': ({ now }) =>
      chainTo(now, '0_1').join(' ') === '1_1 1_2 0_1' &&
      mined(now) === '1_1 1_2 0_1' &&
      hasPayment(now, '1_1') &&
      confirmed(now, 0) === 'a',
    'The cheat’s three miners have one die each, so the cheat still has three of the ten dice.': ({
      now,
    }) => now.record.faulty.map((miner) => dice(now)[miner]).join() === '1,1,1',
    'Block 1 has reached all four miners.': ({ now }) =>
      now.byNode((miner) => chainOf(now, miner)[0]) === mined(now).split(' ')[0].repeat(4),
    'After six seconds, miners 0 and 1 have a chain of three blocks, and the others have four.': ({
      now,
    }) => {
      const chains = [0, 1, 2, 3].map((miner) => chainOf(momentOf(now.record, 6e6), miner));
      return (
        chains.map(({ length }) => length).join('') === '3344' &&
        new Set(chains.map(String)).size === 2
      );
    },
    'The next winner will make one of the two branches longer.': ({ now, end }) =>
      mined(now) === '0_1 2_1' &&
      ['0_1', '2_1'].every((block) => chainTo(now, block).length === 1) &&
      chainTo(end, mined(end).split(' ')[2]).length === 2,
    'Block 2 builds on the block with A, so A has two confirmations.': ({ now }) =>
      allHave(now, '0_1 0_2', [0]) && hasPayment(now, '0_1') && confirmed(now, 0) === 'a',
    'All miners have the chain with A, so the block with B is stale.': ({ now }) =>
      now.byNode((miner) => confirmed(now, miner)) === 'aaaa' &&
      now.values('store')[2] === 'b' &&
      hasPayment(now, '2_1') &&
      now.record.nodes.every((miner) => chainOf(now, miner)[0] === '0_1'),
  },
  attacks: {
    'You mined one secret block before you paid the merchant.': ({ now }) =>
      mined(now) === '2_1' &&
      !isPublic(now, '2_1') &&
      now.record.all('mine', 'produce')[0].kind === 'mine',
    'In this lucky run, the attacker has found the next block and won at once.': ({ now }) =>
      mined(now) === '2_1 0_1 2_2' && allHave(now, '2_1 2_2') && isCheated(now),
    'In this lucky run, the attacker fell behind, but then gained two blocks.': ({ now }) =>
      mined(now) === '2_1 0_1 1_1 2_2 2_3' &&
      chainTo(now, '1_1').length === 2 &&
      allHave(now, '2_1 2_2 2_3') &&
      isCheated(now),
    'In this run, two secret blocks have beaten the one confirmation.': ({ now }) =>
      mined(now) === '2_1 2_2 0_1' && allHave(now, '2_1 2_2') && isCheated(now),
    'In this run, both blocks were honest, so the attacker is one behind when the merchant ships.':
      ({ now }) =>
        mined(now) === '2_1 0_1 1_1' &&
        allHave(now, '0_1 1_1', [0, 1]) &&
        now.eventsAt(0, 'ship').length === 1,
  },
  'selfish-mining': {
    'Miner 2 leads by two, while the honest miners still build on block 1.': ({ now }) =>
      allHave(now, '0_1 2_1 2_2', [2]) && allHave(now, '0_1', [0, 1]),
    // The first block of a height has the letter a, and the second b.
    'Miner 1 finds block 2b.': ({ now }) =>
      mined(now) === '0_1 2_1 2_2 1_1' && chainTo(now, '1_1').length === 2,
    'Miner 2 has published both blocks. Its chain is longer, so block 2b is stale.': ({ now }) =>
      allHave(now, '0_1 2_1 2_2'),
    'In this run, an honest miner has won the tie, so the selfish miner’s block is stale.': ({
      now,
    }) => mined(now) === '0_1 2_1 1_1 0_2' && isPublic(now, '2_1') && allHave(now, '0_1 1_1 0_2'),
    'Miner 1 has found a block. Miner 2 has published only one and still leads by two.': ({
      now,
    }) =>
      mined(now) === '2_1 2_2 2_3 1_1' &&
      ['2_1', '2_2', '2_3'].filter((block) => isPublic(now, block)).join() === '2_1' &&
      leadOf(now, 2) === 2,
    'Miner 0 has found another block.': ({ now }) => mined(now) === '2_1 2_2 2_3 1_1 0_1',
    'Miner 2 has published the rest of its chain, so both honest blocks are stale.': ({ now }) =>
      mined(now) === '2_1 2_2 2_3 1_1 0_1' && allHave(now, '2_1 2_2 2_3'),
    'Runs vary. In this one, the selfish miner gets 51 of the 100 blocks in the chain.': ({
      now,
    }) =>
      chainOf(now, 0).length === 100 &&
      chainOf(now, 0).filter((block) => block.startsWith('2_')).length === 51,
  },
  'which-payment': {
    'The client sends payment A to node 0 and payment B to node 4.': sendsBothVersions,
    'The network is split: four nodes hold A, and three hold B.': ({ now }) =>
      now.values('store') === SPLIT,
    'Each node hears from its two neighbours.': ({ now }) =>
      now.record.nodes.every((to) => now.heard({ to, round: 1 }).length === 2),
    'No node has two neighbours that disagree with it, so no node changes.': ({ now }) =>
      now.record.nodes.map((to) => tally(now.heard({ to, round: 1 }))).join() ===
        'aa,aa,ab,ab,bb,ab,ab' &&
      now.record.all('hold').length === 7 &&
      now.values('hold') === SPLIT,
    'Each node sends its vote to the other six.': ({ now }) =>
      [...SPLIT].every((value, from) => tally(now.sent({ from, round: 1 })) === value.repeat(6)),
    'Every node has counted four votes for A and three for B, so all hold A.': ({ now }) =>
      [...SPLIT].every((value, to) => tally([{ value }, ...now.heard({ to })]) === 'aaaabbb') &&
      now.values('hold') === 'aaaaaaa',
    'Node 0 sends A to nodes 2, 4 and 6, and B to nodes 1, 3 and 5.': ({ now }) =>
      brief(now.sent({ from: 0, round: 1 })) === '01b 02a 03b 04a 05b 06a',
    'Nodes 2, 4 and 6 hold A, and nodes 1, 3 and 5 hold B. This will never change.': ({ now }) =>
      now.values('hold').endsWith('bababa') && now.record.report.measures.stuck_period === 1,
    // The same nodes get A as in the vote of the step before.
    'The commander tells three lieutenants to attack, and three to retreat.': ({ now }) =>
      brief(now.sent({ from: 0 })) === '01r 02a 03r 04a 05r 06a',
    'Each lieutenant tells the other five what it was told.': ({ then }) =>
      then
        .sent({ from: 0 })
        .every(({ to, value }) => tally(then.sent({ from: to, round: 2 })) === value.repeat(5)),
    'All six count three against three. That is a tie, so they all retreat.': ({ now }) =>
      now.record.nodes.slice(1).every((to) => tally(now.heard({ to })) === 'aaarrr') &&
      now.values('decide').slice(1) === 'rrrrrr',
    'The liar’s false reports are outvoted, so all honest nodes record attack, which is A.': ({
      now,
    }) =>
      now.liars() === '6' &&
      now.sent({ from: 6, value: 'r' }).length > 0 &&
      now.values('decide').slice(1, 6) === 'aaaaa',
    'Nodes 7 and 8 belong to the cheat, and both vote for B.': ({ now }) =>
      now.liars() === '78' &&
      [7, 8].every((from) => tally(now.sent({ from, round: 1 })) === 'b'.repeat(8)),
    'B wins by five votes to four, so the cheat has chosen the result.': ({ now }) =>
      [...SPLIT].every(
        (value, to) => tally([{ value }, ...now.heard({ to, round: 1 })]) === 'aaaabbbbb',
      ) && now.values('hold').startsWith('bbbbbbb'),
    'Miners 0, 1, 2 and 6 heard of A first, and miners 3, 4 and 5 heard of B first.': ({ now }) =>
      now.values('store') === SPLIT && mined(now) === '',
    'Miner 2 wins block 1 and puts payment A into it.': ({ now }) =>
      mined(now).startsWith('2_1') && hasPayment(now, '2_1') && now.values('store')[2] === 'a',
    'All seven miners have the same chain. It contains A, but not B.': ({ now }) =>
      allHave(now, '2_1 4_1 4_2') && now.byNode((miner) => confirmed(now, miner)) === 'aaaaaaa',
  },
};
