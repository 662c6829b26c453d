// The predicates of the remarks in the lessons on gossip, on the lottery, and on which payment
// counts. The record calls the second block of miner 3 `3_2`.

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
function chainTo(moment, block) {
  const mining = moment.record.all('mine').find(({ subject }) => subject === block);
  return mining ? [...chainTo(moment, mining.parent), mining.subject] : [];
}

/** @type {(moment: Moment, miner: number) => string[]} */
const chainOf = (moment, miner) =>
  chainTo(moment, moment.eventsAt(miner, 'head', 'reorganise').at(-1)?.subject);

/** @type {(moment: Moment, chain: string, miners?: number[]) => boolean} */
const allHave = (moment, chain, miners = moment.record.nodes) =>
  miners.every((miner) => chainOf(moment, miner).join(' ') === chain);

/** @type {(moment: Moment, block: string) => boolean} */
const isPublic = ({ sent }, block) => sent({ kind: 'block' }).some((one) => isAbout(one, block));

/** @type {(message: import('../../claims/record.js').Message, block: string) => boolean} */
const isAbout = ({ events }, block) => events[0].subject === block;

/** @type {(moment: Moment, block: string) => boolean} */
const hasPayment = ({ record }, block) =>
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

/** The version that each of the seven nodes of the ring hears first. */
const SPLIT = 'aaabbba';

/** @type {Record<string, Predicates>} */
export const PAYMENTS = {
  gossip: {
    'The client sends its payment to node 0.': ({ now }) => brief(now.sent({ from: 7 })) === '70a',
    'Each node keeps the payment, and passes it on to its neighbours.': ({ now }) =>
      now.values('store').includes('a') && passesOnWhatItKeeps(now),
    'All seven nodes have the payment.': ({ now }) => now.values('store') === 'aaaaaaa',
    'The payment goes to node 0, and from there to node 1.': goesVia0To1,
    'Node 1 sends a forged payment to node 3.': ({ now }) =>
      brief(now.sent({ from: 1, isLie: true })) === '13t',
    'Node 3 cannot see that it is forged, and passes it on.': ({ now }) =>
      now.values('store')[3] === 't' && now.sent({ from: 3, value: 't' }).length > 0,
    'The signed payment takes the same way.': (context) =>
      context.now.record.settings.signatures === 'on' && goesVia0To1(context),
    'Node 1 forges the payment again. But it cannot sign the forgery.': ({ now }) =>
      brief(now.sent({ isLie: true, outcome: 'reject' })) === '13t',
    'The signature does not fit, so node 3 rejects the forgery.': ({ now }) =>
      now.eventsAt(3, 'reject')[0]?.value === 't' && now.values('store')[3] === '-',
    'The real payment has reached node 3 by another way.': ({ now }) =>
      now.values('store')[3] === 'a' && now.eventsAt(3, 'store')[0].peer !== 1,
    'The client sends A to node 0, and B to node 4.': sendsBothVersions,
    'Each node keeps the version that it hears first, and passes it on.': ({ now }) =>
      /a.*b/.test(now.values('store')) && passesOnWhatItKeeps(now),
    'Four nodes have A, and three have B.': ({ now }) =>
      count(now.values('store'), 'a') === 4 && count(now.values('store'), 'b') === 3,
  },
  lottery: {
    'Three miners throw ten dice. A faster computer has more of them.': ({ now }) =>
      dice(now).join() === '4,3,3',
    'Miner 1 has thrown a star. It writes block 1, and sends it to all.': ({ now }) =>
      mined(now).startsWith('1_1') &&
      [0, 2].every((to) => now.sent({ from: 1, to }).some((one) => isAbout(one, '1_1'))),
    'All have the same chain of three blocks. Nobody has voted.': ({ now }) =>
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
    'The cheat’s three miners have one die each. Together they still have three of ten.': ({
      now,
    }) => now.record.faulty.map((miner) => dice(now)[miner]).join() === '1,1,1',
    'Block 1 has reached all four miners.': ({ now }) =>
      now.byNode((miner) => chainOf(now, miner)[0]) === mined(now).split(' ')[0].repeat(4),
    'After six seconds, the chain of miners 0 and 1 has three blocks. That of the other two has four.':
      ({ now }) => {
        const chains = [0, 1, 2, 3].map((miner) => chainOf(momentOf(now.record, 6e6), miner));
        return (
          chains.map(({ length }) => length).join('') === '3344' &&
          new Set(chains.map(String)).size === 2
        );
      },
    'The next winner makes one branch the longer one.': ({ now, end }) =>
      mined(now) === '0_1 2_1' &&
      ['0_1', '2_1'].every((block) => chainTo(now, block).length === 1) &&
      chainTo(end, mined(end).split(' ')[2]).length === 2,
    'Block 2 follows the block with A. That is the second confirmation.': ({ now }) =>
      allHave(now, '0_1 0_2', [0]) && hasPayment(now, '0_1') && confirmed(now, 0) === 'a',
    'All miners have the chain with A. The block with B is stale.': ({ now }) =>
      now.byNode((miner) => confirmed(now, miner)) === 'aaaa' &&
      now.values('store')[2] === 'b' &&
      hasPayment(now, '2_1') &&
      now.record.nodes.every((miner) => chainOf(now, miner)[0] === '0_1'),
  },
  attacks: {
    'The attacker has mined one secret block before it pays.': ({ now }) =>
      mined(now) === '2_1' &&
      !isPublic(now, '2_1') &&
      now.record.all('mine', 'produce')[0].kind === 'mine',
    'Miner 2 is the attacker.': ({ now }) => now.liars() === '2',
    // The first block of a height has the letter a, and the second b.
    'It wins block 2a, and keeps it secret.': ({ now }) =>
      mined(now) === '1_1 2_1' && chainTo(now, '2_1').length === 2 && !isPublic(now, '2_1'),
    'It wins again, and leads by two. The others still build on block 1.': ({ now }) =>
      allHave(now, '1_1 2_1 2_2', [2]) && allHave(now, '1_1', [0, 1]),
    'Miner 1 wins block 2b.': ({ now }) =>
      mined(now) === '1_1 2_1 2_2 1_2' && chainTo(now, '1_2').length === 2,
    'The attacker was lucky. It has published its longer chain, and block 2b is stale.': ({
      now,
    }) => allHave(now, '1_1 2_1 2_2'),
  },
  'which-payment': {
    'The client sends A to node 0, and B to node 4.': sendsBothVersions,
    'Nodes 0, 1, 2 and 6 hold A. Nodes 3, 4 and 5 hold B.': ({ now }) =>
      now.values('store') === SPLIT,
    'Each node hears its two neighbours.': ({ now }) =>
      now.record.nodes.every((to) => now.heard({ to, round: 1 }).length === 2),
    'Nobody has two neighbours with the other version. So nobody changes.': ({ now }) =>
      now.record.nodes.map((to) => tally(now.heard({ to, round: 1 }))).join() ===
        'aa,aa,ab,ab,bb,ab,ab' &&
      now.record.all('hold').length === 7 &&
      now.values('hold') === SPLIT,
    'Each node tells the six others its version.': ({ now }) =>
      [...SPLIT].every((value, from) => tally(now.sent({ from, round: 1 })) === value.repeat(6)),
    'Each node has counted four A against three B. Now all hold A.': ({ now }) =>
      [...SPLIT].every((value, to) => tally([{ value }, ...now.heard({ to })]) === 'aaaabbb') &&
      now.values('hold') === 'aaaaaaa',
    'Node 6 tells even nodes A, and odd nodes B.': ({ now }) =>
      brief(now.sent({ from: 6, round: 1 })) === '60a 61b 62a 63b 64a 65b',
    'Nodes 0, 2 and 4 hold A. Nodes 1, 3 and 5 hold B. Nobody changes any more.': ({ now }) =>
      now.values('hold').startsWith('ababab') && now.record.report.measures.stuck_period === 1,
    'The commander sends its order. Then the others compare.': ({ worlds }) =>
      worlds.every(
        ({ sent }) => sent({ from: 0, round: 1 }).length === 6 && sent({ round: 2 }).length === 30,
      ),
    'The loyal generals agree: on A in world 1, and on B in world 2.': ({
      worlds: [first, second],
    }) =>
      first.liars() === '6' &&
      first.values('decide').slice(1, 6) === 'aaaaa' &&
      second.liars() === '0' &&
      tally(second.sent({ from: 0 })) === 'aaarrr' &&
      second.values('decide').slice(1) === 'rrrrrr',
    'The miners hear of A or B, and throw their dice.': ({ then }) =>
      then.values('store') === SPLIT && mined(then) === '',
    'Miner 2 has won block 1, and has put A into it.': ({ now }) =>
      mined(now).startsWith('2_1') && hasPayment(now, '2_1') && now.values('store')[2] === 'a',
    'All seven have the same chain. It contains A, and not B.': ({ now }) =>
      allHave(now, '2_1 4_1 4_2') && now.byNode((miner) => confirmed(now, miner)) === 'aaaaaaa',
    'This was the conflict: four A against three B.': ({ now }) => now.values('store') === SPLIT,
  },
};
