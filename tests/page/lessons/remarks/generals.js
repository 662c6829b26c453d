// The predicates of the remarks in the lessons on generals, and on writing their rule.

import { brief, count, tally } from './moment.js';

/** @import { Moment, Predicates } from './moment.js' */

/**
 * What a general has heard about the order to another one, in a run of OM(2).
 * @param {Moment} moment
 * @param {number} general
 * @param {number} other
 */
const branch = (moment, general, other) =>
  moment.heard({ to: general }).filter(({ path }) => path[1] === other);

/**
 * A general's votes by lieutenant: the order for itself, and the majority of each other's branch. A
 * tie is retreat.
 * @param {Moment} moment
 * @param {number} general
 */
function rowOf(moment, general) {
  const row = moment.record.nodes.slice(1).map((other) => {
    if (other === general) return tally(moment.heard({ to: general, round: 1 }));
    const reports = tally(branch(moment, general, other));
    return 2 * count(reports, 'a') > reports.length ? 'a' : 'r';
  });
  return row.join('');
}

/** @type {(moment: Moment, general: number) => string} the same votes, sorted */
const votes = (moment, general) => [...rowOf(moment, general)].sort().join('');

/**
 * Whether two true reports to General 2 meet two lies about another general.
 * @param {Moment} moment
 * @param {number} other
 */
const hasTie = (moment, other) =>
  tally(branch(moment, 2, other)) === 'aarr' &&
  branch(moment, 2, other).every(({ isLie, value }) => isLie === (value === 'r'));

/** @param {Moment} moment */
const loyalOrder = ({ record, liars }) => !liars().includes('0') && record.settings.order;

/**
 * Whether there are two loyal generals, who have heard both orders and retreat.
 * @param {Moment} moment
 */
const bothRetreat = ({ record, heard, values }) =>
  record.correct.length === 2 &&
  record.correct.every((to) => tally(heard({ to })).includes('ar') && values('decide')[to] === 'r');

/** @type {Record<string, Predicates>} */
export const GENERALS = {
  'two-generals': {
    'The commander sends its order.': ({ now }) => brief(now.sent({})) === '01a',
    'The messenger was caught. The commander does not know that, and attacks alone.': ({ now }) =>
      now.sent({ from: 0, outcome: 'lose' }).length === 1 &&
      now.heard({}).length === 0 &&
      loyalOrder(now) === 'attack' &&
      now.values('decide')[1] === 'r',
    'The commander sends its order, and waits for a receipt.': ({ now }) =>
      brief(now.sent({ kind: 'order' })) === '01a' && now.values('decide')[0] === '-',
    'No receipt came, so the commander retreats. Now General 1 attacks alone.': ({ now }) =>
      now.heard({ to: 0 }).length === 0 && now.values('decide') === 'ra',
  },
  'three-generals': {
    'The commander orders both generals to attack.': ({ now }) =>
      brief(now.sent({ from: 0 })) === '01a 02a',
    'They tell each other what they heard. General 2 lies.': ({ now }) =>
      brief(now.sent({ round: 2 })) === '12a 21r' && brief(now.sent({ isLie: true })) === '21r',
    'One message says attack, one says retreat. General 1 retreats, and the commander attacks alone.':
      ({ now }) =>
        tally(now.heard({ to: 1 })) === 'ar' &&
        now.values('decide')[1] === 'r' &&
        loyalOrder(now) === 'attack' &&
        now.liars() === '2',
    'Watch what General 1 hears in each world.': ({ worlds }) =>
      worlds.length === 2 && worlds.every((world) => brief(world.heard({ to: 1 })) === '01a 21r'),
    'The commander gives different orders.': ({ now }) => tally(now.sent({ from: 0 })) === 'arr',
    'The loyal generals tell each other what they heard.': ({ now, then }) =>
      now.liars() === '0' &&
      then.sent({ round: 2 }).length === 6 &&
      then
        .sent({ round: 2 })
        .every(({ from, value }) => value === then.heard({ to: from })[0].value),
    'General 2 was ordered to attack. But it counts two orders to retreat, as the others do.': ({
      now,
    }) =>
      tally(now.heard({ from: 0, to: 2 })) === 'a' &&
      [1, 2, 3].every((to) => tally(now.heard({ to })) === 'arr'),
  },
  'oral-messages': {
    'The commander orders Generals 1 and 2 to retreat, and the others to attack.': ({ now }) =>
      brief(now.sent({ from: 0 })) === '01r 02r 03a 04a 05a 06a',
    'All pass their order on. General 6 lies to Generals 2 and 3.': ({ now, then }) =>
      then.sent({ round: 2 }).length === 6 * 5 &&
      brief(now.sent({ from: 6, isLie: true })) === '62r 63r',
    'The lie of General 6 makes a tie. General 2 retreats, and so does General 3. The others attack.':
      ({ now }) =>
        [2, 3].every((to) => tally(now.heard({ to })) === 'aaarrr') &&
        brief(now.heard({ from: 6, isLie: true })) === '62r 63r' &&
        now.values('decide').slice(1, 6) === 'arraa',
    'General 6 has sent five orders. Now the others tell each other what it told them.': ({
      now,
      end,
    }) =>
      now.heard({ path: [0, 6] }).length === 5 &&
      [1, 2, 3, 4, 5].every((general) => tally(branch(end, general, 6)) === 'aaarr'),
    'Three of five reports say attack. So the vote of General 6 is now attack, and the tie is gone.':
      ({ now }) => tally(branch(now, 2, 6)) === 'aaarr' && votes(now, 2) === 'aaaarr',
    'After two rounds, the column of General 6 differs from row to row.': ({ worlds: [two] }) =>
      two.record.correct.map((general) => rowOf(two, general)[5]).join('') === 'arraa',
    'After the third round, all count the same vote for General 6.': ({ now }) =>
      now.record.correct.every((general) => rowOf(now, general) === 'rraaaa'),
    'Each OM(1) has 5 + 5 × 4 messages. General 2 receives five of them, which fill one column.': ({
      now,
    }) =>
      now.sent({}).length === 156 &&
      [1, 2, 3, 4, 5, 6].every(
        (general) => now.heard({}).filter(({ path }) => path[1] === general).length === 5 + 5 * 4,
      ) &&
      // General 2 commands its own branch, so it receives nothing there.
      [1, 3, 4, 5, 6].every((general) => branch(now, 2, general).length === 5),
    'The commander orders attack. The others pass on what they hear, and two of them lie.': ({
      now,
      end,
    }) =>
      /^a+$/.test(tally(now.sent({ from: 0 }))) &&
      new Set(end.sent({ round: 2 }).map(({ from }) => from)).size ===
        end.record.nodes.length - 1 &&
      new Set(end.sent({ isLie: true }).map(({ from }) => from)).size === 2,
    '16 messages say retreat, and 10 say attack. General 2 retreats.': ({ now }) =>
      tally(now.heard({ to: 2 })) === 'a'.repeat(10) + 'r'.repeat(16) &&
      now.values('decide')[2] === 'r',
    'In the branch of General 1, two true reports meet two lies. A tie counts as retreat.': ({
      now,
    }) => hasTie(now, 1),
    'The same happens in the branch of General 3. Attack gets one vote, and retreat four.': ({
      now,
    }) => hasTie(now, 3) && votes(now, 2) === 'arrrr' && now.values('decide')[2] === 'r',
    'The six generals form three pairs. One pair lies.': ({ worlds }) =>
      worlds.every(
        ({ record, liars }) => record.nodes.length === 6 && ['01', '23', '45'].includes(liars()),
      ),
    // The loyal pair that two worlds share hears the same from the other pairs.
    'These are the three worlds of the three generals again. No rule works in all of them.': ({
      worlds: [right, top, left],
    }) => {
      /** @type {(world: Moment, pair: number[]) => string} */
      const inbox = (world, pair) =>
        pair
          .flatMap((to) => world.heard({ to }).map(({ path, value }) => `${path}>${to}${value}`))
          .sort()
          .join();
      return (
        [right, left].map(loyalOrder).join() === 'attack,retreat' &&
        inbox(right, [2, 3]) === inbox(top, [2, 3]) &&
        inbox(left, [4, 5]) === inbox(top, [4, 5])
      );
    },
    'The generals with masks are the traitors.': ({ now }) => now.liars().length > 1,
  },
  'signed-messages': {
    'The commander signs attack for General 1, and retreat for General 2.': ({ now }) =>
      brief(now.sent({ from: 0 })) === '01a 02r',
    'Each general adds its signature, and passes its order on.': ({ now }) =>
      brief([...now.sent({ path: [0, 1] }), ...now.sent({ path: [0, 2] })]) === '12a 21r',
    'Both generals have the same two orders in V. So both retreat.': ({ now }) => bothRetreat(now),
    'Watch what General 1 accepts in each world.': ({ worlds }) =>
      worlds.map((world) => brief(world.heard({ to: 1 }))).join() === '01a,01a 21r',
    'General 1 has rejected retreat in world 1, and accepted it in world 2.': ({ worlds }) =>
      worlds.map((world) => world.sent({ to: 1, value: 'r' })[0].outcome).join() ===
      'reject,arrive',
    'The commander orders everybody to attack.': ({ now }) =>
      brief(now.sent({ from: 0 })) === '01a 02a 03a',
    'General 3 shows a signed retreat only to General 1.': ({ now }) =>
      brief(now.sent({ from: 3, value: 'r', outcome: 'arrive' })) === '31r',
    'That order is new to General 1, so it passes it on.': ({ now }) =>
      brief(now.heard({ to: 1, value: 'r' })) === '31r' &&
      brief(now.sent({ path: [0, 3, 1] })) === '12r',
    'Both loyal generals have both orders, and retreat.': ({ now }) => bothRetreat(now),
  },
  'own-rule': {
    'Node 0 orders B. But it will stop the order on its way to node 1.': ({ now }) =>
      brief(now.sent({ from: 0 })) === '01b 02b 03b' &&
      brief(now.sent({ outcome: 'lose' })) === '01b' &&
      now.liars() === '0',
    'Node 1 heard nothing, so it takes A. The others decide B.': ({ now }) =>
      now.heard({ to: 1 }).length === 0 && now.values('decide').slice(1) === 'abb',
    'Node 0 sends its order.': ({ now }) => now.sent({ from: 0, round: 1 }).length === 3,
  },
};
