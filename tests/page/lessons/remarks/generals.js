// The predicates of the remarks in the lessons on generals, and on writing their rule.

import { brief, count, tally } from './moment.js';

/** @import { Moment, Predicates } from './moment.js' */

/** The lieutenants of an army of seven. */
const LIEUTENANTS = [1, 2, 3, 4, 5, 6];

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

/** @type {(moment: Moment, general: number) => string} the entries of its vector in `om-all` */
const vectorOf = ({ record }, general) => record.report.nodes[general].vector.join('');

/** @type {(moment: Moment, general: number, other: number) => string} sorted */
const reportsAbout = ({ heard }, to, other) =>
  tally(heard({ to }).filter(({ path }) => path[0] === other));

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
 * Whether a loyal commander orders attack, and these traitors say retreat in every message.
 * @type {(traitors: string) => Predicates[string]}
 */
const alwaysSayRetreat =
  (traitors) =>
  ({ now, end }) =>
    /^a+$/.test(tally(now.sent({ from: 0 }))) &&
    now.liars() === traitors &&
    [...traitors].every((from) => /^r+$/.test(tally(end.sent({ from: Number(from) }))));

/**
 * Whether there are two loyal generals, who have heard both orders and retreat.
 * @param {Moment} moment
 */
const bothRetreat = ({ record, heard, values }) =>
  record.correct.length === 2 &&
  record.correct.every((to) => tally(heard({ to })).includes('ar') && values('decide')[to] === 'r');

/** @type {Predicates[string]} */
const nobodyHasLied = ({ now }) =>
  now.liars() === '03' &&
  /^a+$/.test(tally(now.sent({}))) &&
  now.values('decide').slice(1, 3) === 'aa';

/** @type {Record<string, Predicates>} */
export const GENERALS = {
  'two-generals': {
    'The commander sends the order to attack.': ({ now }) => brief(now.sent({})) === '01a',
    'The messenger was caught, but the commander does not know that and attacks alone.': ({
      now,
    }) =>
      now.sent({ from: 0, outcome: 'lose' }).length === 1 &&
      now.heard({}).length === 0 &&
      loyalOrder(now) === 'attack' &&
      now.values('decide')[1] === 'r',
    'The commander sends the order and waits for a receipt.': ({ now }) =>
      brief(now.sent({ kind: 'order' })) === '01a' && now.values('decide')[0] === '-',
    'No receipt has arrived, so the commander retreats. Now General 1 attacks alone.': ({ now }) =>
      now.heard({ to: 0 }).length === 0 && now.values('decide') === 'ra',
  },
  'three-generals': {
    'The traitors have not lied yet, so both loyal lieutenants attack.': nobodyHasLied,
    'The commander orders both lieutenants to attack.': ({ now }) =>
      brief(now.sent({ from: 0 })) === '01a 02a',
    'They tell each other what they heard, but General 2 lies.': ({ now }) =>
      brief(now.sent({ round: 2 })) === '12a 21r' && brief(now.sent({ isLie: true })) === '21r',
    'General 1 counts a tie and retreats, so the commander attacks alone.': ({ now }) =>
      tally(now.heard({ to: 1 })) === 'ar' &&
      now.values('decide')[1] === 'r' &&
      loyalOrder(now) === 'attack' &&
      now.liars() === '2',
    'Watch what General 1 hears in each world.': ({ worlds }) =>
      worlds.length === 2 && worlds.every((world) => brief(world.heard({ to: 1 })) === '01a 21r'),
    'The commander gives different orders.': ({ now }) => tally(now.sent({ from: 0 })) === 'arr',
    'The loyal lieutenants tell each other what they heard.': ({ now, then }) =>
      now.liars() === '0' &&
      then.sent({ round: 2 }).length === 6 &&
      then
        .sent({ round: 2 })
        .every(({ from, value }) => value === then.heard({ to: from })[0].value),
    'General 2 was ordered to attack, but like the others, it counts two orders to retreat.': ({
      now,
    }) =>
      tally(now.heard({ from: 0, to: 2 })) === 'a' &&
      [1, 2, 3].every((to) => tally(now.heard({ to })) === 'arr'),
  },
  'oral-messages': {
    'The commander orders Generals 1 and 2 to retreat, and the others to attack.': ({ now }) =>
      brief(now.sent({ from: 0 })) === '01r 02r 03a 04a 05a 06a',
    'The lieutenants pass on their orders, but General 6 lies to Generals 2 and 3.': ({
      now,
      then,
    }) =>
      then.sent({ round: 2 }).length === 6 * 5 &&
      brief(now.sent({ from: 6, isLie: true })) === '62r 63r',
    'Generals 2 and 3 count a tie and retreat, while Generals 1, 4 and 5 attack.': ({ now }) =>
      [2, 3].every((to) => tally(now.heard({ to })) === 'aaarrr') &&
      brief(now.heard({ from: 6, isLie: true })) === '62r 63r' &&
      now.values('decide').slice(1, 6) === 'arraa',
    'In round 3, the five loyal lieutenants tell each other what General 6 told them.': ({
      now,
      end,
    }) =>
      now.heard({ path: [0, 6] }).length === 5 &&
      [1, 2, 3, 4, 5].every((general) => tally(branch(end, general, 6)) === 'aaarr'),
    'Three of the five reports say attack, so General 2 counts attack as the vote of General 6.': ({
      now,
    }) => tally(branch(now, 2, 6)) === 'aaarr' && votes(now, 2) === 'aaaarr',
    'In round 3, each loyal lieutenant collects five reports about General 6.': ({ end }) =>
      end.record.correct.every((general) => branch(end, general, 6).length === 5),
    'After the third round of OM(2), they all count the same vote for General 6.': ({ now }) =>
      now.record.correct.every((general) => rowOf(now, general) === 'rraaaa'),
    'Round 1: the commander of OM(2) sends its order. Nobody lies in this run.': ({ now, end }) =>
      tally(now.sent({ from: 0, round: 1 })) === 'aaaaaa' && end.liars() === '',
    'Round 2: each lieutenant passes on its order, as the commander of an OM(1).': ({ now }) =>
      LIEUTENANTS.every((general) => tally(now.sent({ path: [0, general] })) === 'aaaaa'),
    'Round 3: the lieutenants compare what they heard. The OM(1) led by General 6 fills column 6.':
      ({ now, end }) =>
        now.sent({ round: 3 }).length === 6 * 5 * 4 && branch(end, 2, 6).length === 5,
    'Each column gives one vote, and the majority of the votes is the decision.': ({ now }) =>
      votes(now, 2) === 'aaaaaa' && now.values('decide')[2] === 'a',
    'General 2 receives only 26 of the 156 messages. Each of the six lieutenants has such a table.':
      ({ now }) =>
        now.sent({}).length === 156 && LIEUTENANTS.every((to) => now.heard({ to }).length === 26),
    'The commander orders attack, but Generals 5 and 6 will say retreat in every message.':
      alwaysSayRetreat('56'),
    'The commander orders attack, but Generals 4 and 5 will say retreat in every message.':
      alwaysSayRetreat('45'),
    '16 messages say retreat and only 10 say attack, so General 2 retreats.': ({ now }) =>
      tally(now.heard({ to: 2 })) === 'a'.repeat(10) + 'r'.repeat(16) &&
      now.values('decide')[2] === 'r',
    'Column 1 has two true reports and two lies. That is a tie, which means retreat.': ({ now }) =>
      hasTie(now, 1),
    'The same happens in column 3, so retreat wins by four votes to one.': ({ now }) =>
      hasTie(now, 3) && votes(now, 2) === 'arrrr' && now.values('decide')[2] === 'r',
    'If one general plays both General 4 and General 5, the two masks belong to a single traitor.':
      ({ worlds }) =>
        worlds.map(({ record, liars }) => `${record.nodes.length} ${liars()}`).join() ===
        '6 45,3 2',
    'The three generals with masks are the traitors.': ({ now }) => now.liars().length === 3,
  },
  'every-general': {
    'Each general sends its observation to the other three.': ({ now }) =>
      now.sent({}).length === 12 &&
      now.sent({}).every(({ from, value }) => value === now.record.inputs[from]),
    'All four generals have the same vector, so they all attack.': ({ now }) =>
      new Set(now.record.nodes.map((id) => vectorOf(now, id))).size === 1 &&
      now.values('decide') === 'aaaa',
    'Dan has not lied yet, so the three loyal generals attack.': ({ now }) =>
      now.sent({ isLie: true }).length === 0 && now.values('decide').startsWith('aaa'),
    'In round 2, Ali and Cem tell Bea what Dan told them.': ({ then }) =>
      brief([0, 2].flatMap((relay) => then.sent({ path: [3, relay], to: 1 }))) === '01a 21a' &&
      brief(then.heard({ path: [3] })) === '30a 31r 32a',
    'Two of the three reports about Dan say attack, so Bea enters attack for Dan, as Ali and Cem do.':
      ({ now }) =>
        reportsAbout(now, 1, 3) === 'aar' && [0, 1, 2].every((id) => vectorOf(now, id)[3] === 'a'),
    'Dan tells Bea that Ali observed retreat, but Cem passes on the truth.': ({ then }) =>
      then.record.inputs[0] === 'a' &&
      brief([2, 3].flatMap((relay) => then.sent({ path: [0, relay], to: 1 }))) === '21a 31r',
    'Two true reports outvote the lie, so Bea enters attack for Ali.': ({ now }) =>
      reportsAbout(now, 1, 0) === 'aar' && vectorOf(now, 1)[0] === 'a',
    'In round 2, the loyal generals pass on the three different numbers that Dan has told them.': ({
      then,
    }) => [0, 1, 2].map((relay) => tally(then.sent({ path: [3, relay] }))).join() === '44,55,66',
    'No number has a majority in Dan’s column, so every loyal general enters “unknown” for Dan.': ({
      now,
    }) =>
      [0, 1, 2].every(
        (id) => reportsAbout(now, id, 3) === '456' && vectorOf(now, id) === '123unknown',
      ),
  },
  'signed-messages': {
    'The traitors have not lied yet, so both loyal lieutenants attack.': nobodyHasLied,
    'The commander signs attack for General 1, and retreat for General 2.': ({ now }) =>
      brief(now.sent({ from: 0 })) === '01a 02r',
    'Each lieutenant adds its signature and passes its order on.': ({ now }) =>
      brief([...now.sent({ path: [0, 1] }), ...now.sent({ path: [0, 2] })]) === '12a 21r',
    'Both lieutenants have the same two orders in V, so both retreat.': ({ now }) =>
      bothRetreat(now),
    'Watch what General 1 accepts in each world.': ({ worlds }) =>
      worlds.map((world) => brief(world.heard({ to: 1 }))).join() === '01a,01a 21r',
    'General 1 has rejected retreat in world 1 but accepted it in world 2.': ({ worlds }) =>
      worlds.map((world) => world.sent({ to: 1, value: 'r' })[0].outcome).join() ===
      'reject,arrive',
    'The commander orders everybody to attack.': ({ now }) =>
      brief(now.sent({ from: 0 })) === '01a 02a 03a',
    'General 3 shows a signed retreat only to General 1.': ({ now }) =>
      brief(now.sent({ from: 3, value: 'r', outcome: 'arrive' })) === '31r',
    'General 1 has not seen that order before, so it passes it on.': ({ now }) =>
      brief(now.heard({ to: 1, value: 'r' })) === '31r' &&
      brief(now.sent({ path: [0, 3, 1] })) === '12r',
    'Both loyal lieutenants have both orders, so they retreat.': ({ now }) => bothRetreat(now),
    'In the first two rounds, every message says attack.': ({ end }) =>
      [1, 2].every((round) => /^a+$/.test(tally(end.sent({ round })))),
    'In round 3, General 3 sends retreat to General 2, with a forged signature of General 1.': ({
      now,
    }) =>
      brief(now.sent({ round: 3, path: [0, 1, 3] })) === '32r' &&
      now.sent({ from: 1, value: 'r' }).length === 0 &&
      now.liars() === '03',
    'General 2 has rejected the forgery, so both loyal lieutenants attack.': ({ now }) =>
      brief(now.sent({ outcome: 'reject' })) === '32r' && now.values('decide').slice(1, 3) === 'aa',
  },
  'own-rule': {
    'Node 0 sends its value, B, to the others as an order.': ({ now }) =>
      now.record.inputs[0] === 'b' && brief(now.sent({})) === '01b 02b 03b',
    'Nobody has lied, so all four nodes decide B.': ({ now }) =>
      now.liars() === '' && now.values('decide') === 'bbbb',
    'Node 0 orders B, but it withholds the message to node 1.': ({ now }) =>
      brief(now.sent({ from: 0 })) === '01b 02b 03b' &&
      brief(now.sent({ outcome: 'lose' })) === '01b' &&
      now.liars() === '0',
    'Node 1 has received nothing, so it decides A. The others decide B.': ({ now }) =>
      now.heard({ to: 1 }).length === 0 && now.values('decide').slice(1) === 'abb',
    'Node 0 sends its order.': ({ now }) => now.sent({ from: 0, round: 1 }).length === 3,
  },
};
