// The predicates of the remarks in the lessons on Raft, Paxos and PBFT.

import { brief, count, momentOf, tally } from './moment.js';

/** @import { Message } from '../../claims/record.js' */
/** @import { Moment, Predicates } from './moment.js' */

/** @type {(moment: Moment) => string} the first letter of each node's role */
const roles = ({ byNode, field }) => byNode((node) => field(node, 'role')[0]);

/** @type {(moment: Moment, node: number, term: number) => boolean} */
const leads = ({ field, crashed }, node, term) =>
  field(node, 'role') === 'leader' &&
  field(node, 'term') === term &&
  !crashed().includes(`${node}`);

/** @type {(moment: Moment, node: number) => string} each entry as term and command: `1 1x` */
const logOf = ({ field }, node) =>
  field(node, 'log')
    .map((/** @type {any} */ { tuple: [term, command] }) => `${term}${command ?? ''}`)
    .join(' ');

/** @type {(moment: Moment, entry: string) => string} the ids of the nodes that have an entry */
const holders = (moment, entry) =>
  moment.record.nodes.filter((node) => logOf(moment, node).split(' ').includes(entry)).join('');

/** @type {(message: Message) => any} */
const fieldsOf = ({ events }) => events[0].fields;

/** @type {(moment: Moment, node: number, term: number) => boolean} */
const asksForVotes = ({ sent, record }, from, term) =>
  sent({ from, kind: 'RequestVote' }).filter((one) => fieldsOf(one).term === term).length ===
  record.nodes.length - 1;

/** @type {(moment: Moment, node: number, term: number) => number[]} those who have elected it */
const voters = ({ heard }, to, term) => [
  to,
  ...heard({ to, kind: 'RequestVoteResponse' })
    .filter((one) => fieldsOf(one).term === term && fieldsOf(one).vote_granted)
    .map(({ from }) => from),
];

/** @type {(moment: Moment, kind: string) => import('../../claims/record.js').Change[]} */
const elections = ({ record, tick }, kind) =>
  record.changes.filter((one) => one.tick <= tick && one.kind === kind && one.name === 'election');

/** @type {(moment: Moment) => string} the nodes whose election timers have run out, in order */
const timedOut = (moment) =>
  elections(moment, 'timer_fired')
    .map(({ node }) => node)
    .join('');

/** @type {(moment: Moment, node: number, name: string) => string} the values of a dictionary */
const counted = ({ field }, node, name) =>
  tally(field(node, name).dict.map((/** @type {string[]} */ [, value]) => ({ value })));

/** @type {(moment: Moment) => string} without the ballot */
const accepted = ({ byNode, field }) =>
  byNode((node) => field(node, 'accepted')?.tuple?.[1] ?? field(node, 'accepted'));

/** @type {(moment: Moment) => string} without the view */
const prepared = ({ byNode, field }) => byNode((node) => field(node, 'prepared')?.tuple[1]);

/** @type {(message: Message) => string} the values of the prepares in a view-change */
const proofIn = (message) =>
  fieldsOf(message)
    .prepared.map((/** @type {any} */ { record }) => Object.fromEntries(record).value)
    .join('');

/** @type {(moment: Moment, node: number, ballot: number) => string} */
const promisedTo = ({ sent }, to, ballot) =>
  brief(sent({ to, kind: 'promise' }).filter((one) => fieldsOf(one).ballot === ballot));

/** @type {Record<string, Predicates>} */
export const PROGRAMS = {
  'raft-election': {
    'The ring of each follower is its timer. Each runs for a random time.': ({ now }) =>
      roles(now) === 'fffff' &&
      new Set(elections(now, 'timer_set').map(({ value }) => value)).size === 5,
    'The timer of node 2 runs out first. It becomes a candidate, and asks for votes.': ({ now }) =>
      timedOut(now) === '2' && asksForVotes(now, 2, 1),
    'Three of five votes make node 2 the leader of term 1.': ({ now }) =>
      leads(now, 2, 1) && now.field(2, 'quorum') === 3 && voters(now, 2, 1).length >= 3,
    'Each heartbeat, an AppendEntries, starts the timers anew.': ({ now }) =>
      now.heard({ kind: 'AppendEntries' }).length >= 4 &&
      now
        .heard({ kind: 'AppendEntries' })
        .every(({ to, ended }) =>
          elections(now, 'timer_set').some(({ node, tick }) => node === to && tick === ended),
        ),
    'Nodes 0 and 2 ask for votes.': ({ now }) =>
      roles(now) === 'cfcf' && asksForVotes(now, 0, 1) && asksForVotes(now, 2, 1),
    'Each has two of four votes. All wait for their timers.': ({ now }) =>
      [0, 2].every((node) => voters(now, node, 1).length === 2) && roles(now) === 'cfcf',
    'Node 1 times out alone, and asks for votes in term 2.': ({ now }) =>
      timedOut(now) === '021' && asksForVotes(now, 1, 2),
    'Term 1 had no leader. Node 1 leads term 2.': ({ now }) =>
      leads(now, 1, 2) && now.record.changes.filter(({ value }) => value === 'leader').length === 1,
    'Nodes 2 and 3 wait for their timers.': ({ now }) =>
      now.crashed() === '01' && timedOut(now) === '',
    'A candidate gets two of four votes, but needs three. So it goes, term after term.': ({
      now,
      end,
    }) =>
      voters(end, Number(timedOut(now)[0]), 1).length === 2 &&
      now.field(2, 'quorum') === 3 &&
      end.field(2, 'term') > 1 &&
      end.record.changes.every(({ value }) => value !== 'leader'),
    'Node 2 leads as long as its heartbeats arrive.': ({ now }) =>
      leads(now, 2, 1) && now.heard({ from: 2, kind: 'AppendEntries' }).length > 0,
  },
  'raft-log': {
    'Node 0 leads term 1. Like every new leader, it began with an entry without a command.': ({
      now,
    }) => leads(now, 0, 1) && logOf(now, 0) === '1',
    'A client sends the command x. The leader appends it, and sends it to all.': ({ now }) =>
      now.eventsAt(0, 'request').length === 1 &&
      logOf(now, 0) === '1 1x' &&
      now.sent({ from: 0 }).filter((one) => fieldsOf(one).entries?.[0]?.tuple[1] === 'x').length ===
        4,
    'A majority has x, so the leader commits it. Its square fills.': ({ now }) =>
      holders(now, '1x').length >= 3 && now.field(0, 'committed') === 2,
    'The followers learn of the commit from the next heartbeat.': ({ now, then }) =>
      now.sent({ kind: 'AppendEntries' }).filter((one) => fieldsOf(one).leader_commit === 2)
        .length === 4 && then.byNode((node) => then.field(node, 'committed')) === '22222',
    'Node 0 still leads term 1.': ({ now }) => leads(now, 0, 1),
    'It gets y, but reaches only node 1.': ({ now, end }) =>
      holders(now, '1y').startsWith('0') && holders(end, '1y') === '01',
    'The other three have elected node 3 for term 2.': ({ now }) =>
      leads(now, 3, 2) && voters(now, 3, 2).sort().join('') === '234',
    'Three of five have z, so node 3 commits it. Only two have y.': ({ now }) =>
      holders(now, '2z') === '234' &&
      now.field(3, 'committed') === logOf(now, 3).split(' ').indexOf('2z') + 1 &&
      holders(now, '1y') === '01',
    'The logs of nodes 0 and 1 have y. The others have z.': ({ now }) =>
      holders(now, '1y') === '01' && holders(now, '2z') === '234',
    'The two sides hear each other again.': ({ now: { record, tick } }) =>
      !record.areSeparated(tick, 0, 3) && record.upTo(tick, 'heal').length === 1,
    'Node 0 follows the leader of the higher term, whose entries have replaced y.': ({ now }) =>
      roles(now) === 'ffflf' &&
      now.field(0, 'term') === 2 &&
      logOf(now, 3).startsWith(logOf(now, 0)) &&
      holders(now, '1y') === '',
    'Node 0 has won term 1. Its entry reaches only node 1.': ({ now, then }) =>
      voters(now, 0, 1).length >= 3 && holders(then, '1') === '01',
    'Node 0 crashed, and node 4 won term 2. Its entry reaches nobody.': ({ now, end }) =>
      now.eventsAt(0, 'crash').length === 1 &&
      voters(now, 4, 2).length >= 3 &&
      holders(end, '2') === '4',
    'Node 4 has crashed, too. Node 0 is back, and leads term 3.': ({ now }) =>
      now.crashed() === '4' && leads(now, 0, 3),
    'Three of five have the entry of term 1. Still node 0 does not commit it.': ({ now }) =>
      holders(now, '1').length === 3 && now.field(0, 'committed') === 0,
    'The log of node 4 ends in term 2.': ({ now }) => logOf(now, 4).endsWith('2'),
    'Node 4 gets no majority in term 3, and tries again in term 4.': ({ now }) =>
      asksForVotes(now, 4, 3) && voters(now, 4, 3).length < 3 && asksForVotes(now, 4, 4),
    'Nodes 2 and 3 had older logs, so they have elected node 4.': ({ now }) =>
      leads(now, 4, 4) &&
      voters(now, 4, 4).sort().join('') === '234' &&
      now
        .heard({ kind: 'RequestVote', from: 4 })
        .filter(({ to }) => to === 2 || to === 3)
        .every(({ to, ended }) => /^1?$/.test(logOf(momentOf(now.record, ended), to))),
    'Its entry of term 2 has replaced the one that a majority had.': ({ now }) =>
      holders(now, '2') === '01234' && holders(now, '1') === '',
  },
  paxos: {
    'Each node has accepted its own value. Its arrows carry both its accept and its vote.': ({
      now,
    }) =>
      accepted(now) === now.record.inputs.join('') &&
      ['accept', 'accepted'].every((kind) => tally(now.sent({ kind })) === 'aabbcc'),
    'Each value has one vote, and no node may change its vote.': ({ now }) =>
      accepted(now) === 'abc' && [0, 1, 2].every((node) => counted(now, node, 'votes') === 'abc'),
    'Nodes 0 and 1 have decided A. Node 2 has heard only one vote, and proposes B.': ({ now }) =>
      now.values('decide') === 'aa-' &&
      now.heard({ to: 2, kind: 'accepted' }).length === 1 &&
      tally(now.sent({ from: 2, kind: 'accept' })) === 'bb',
    'Node 1 accepts B, too.': ({ now }) => accepted(now) === 'abb',
    'Node 2 counts two votes for B. The nodes have decided differently.': ({ now }) =>
      counted(now, 2, 'votes') === 'bb' && now.values('decide') === 'aab',
    'A is chosen. Node 2 wants B, but asks first. Node 1 answers that it has accepted A.': ({
      now,
    }) =>
      accepted(now) === 'aa-' &&
      now.field(2, 'wants') === 'b' &&
      now.sent({ from: 2 }).every(({ kind }) => kind === 'prepare') &&
      brief(now.sent({ to: 2, kind: 'answer' })) === '12a',
    'A may be chosen already. To be safe, node 2 proposes A in place of B, and votes for it.': ({
      now,
    }) =>
      now.field(2, 'wants') === 'b' &&
      ['accept', 'accepted'].every((kind) => tally(now.sent({ from: 2, kind })) === 'aa'),
    'All three have decided A.': ({ now }) => now.values('decide') === 'aaa',
    'Both proposers ask before anybody has accepted a value.': ({ now }) =>
      brief(now.sent({ to: 1, kind: 'prepare' })) === '01u 21u' && accepted(now) === '---',
    'Node 1 answers both that it has accepted nothing. So each proposes its own value.': ({
      now,
      end,
    }) =>
      brief(now.sent({ kind: 'answer' })) === '10u 12u' &&
      brief(end.sent({ to: 1, kind: 'accept' })) === '01a 21b',
    'Node 1 accepts A. That is a majority, with node 0.': ({ now }) =>
      accepted(now).startsWith('aa'),
    'Node 1 accepts B. That is a majority, too, with node 2.': ({ now }) =>
      accepted(now).endsWith('bb'),
    'Node 1 has promised ballot 3 to node 0, and then ballot 5 to node 2.': ({ now }) =>
      promisedTo(now, 0, 3) === '10u' &&
      promisedTo(now, 2, 5) === '12u' &&
      now.field(1, 'promised') === 5,
    'The accept of ballot 3 comes too late. Node 1 keeps its promise, and refuses A.': ({ now }) =>
      brief(now.heard({ to: 1, kind: 'accept' }).filter((one) => fieldsOf(one).ballot === 3)) ===
        '01a' &&
      now.field(1, 'promised') === 5 &&
      now.sent({ from: 1, kind: 'accepted', value: 'a' }).length === 0,
    'Node 1 has refused ballot 3, and accepted ballot 5. Only B is chosen.': ({ now }) =>
      now.sent({ from: 1, kind: 'accepted' }).every((one) => fieldsOf(one).ballot === 5) &&
      accepted(now) === 'abb',
    'Node 0 has begun ballot 3, and has sent its prepare.': ({ now }) =>
      now.field(0, 'ballot') === 3 && brief(now.sent({ kind: 'prepare' })) === '01u 02u',
  },
  pbft: {
    'The primary proposes A to node 1, but B to nodes 2 and 3.': ({ now }) =>
      now.field(0, 'role') === 'primary' &&
      brief(now.sent({ kind: 'pre-prepare' })) === '01a 02b 03b',
    'Each node obeys. Node 1 decides A, and the other two decide B.': ({ now }) =>
      brief(now.heard({})) === '01a 02b 03b' && now.values('decide').endsWith('abb'),
    'Each node tells all what it got. That is its vote.': ({ now }) =>
      [1, 2, 3].every(
        (node) =>
          tally(now.sent({ from: node, kind: 'prepare' })) ===
          tally(now.heard({ to: node, kind: 'pre-prepare' })).repeat(3),
      ),
    'Nodes 2 and 3 count three votes for B, and decide. Node 1 has no three equal votes, and waits.':
      ({ now }) =>
        [1, 2, 3].map((node) => counted(now, node, 'prepares')).join() === 'aabb,abbb,abbb' &&
        now.values('decide').endsWith('-bb'),
    'Node 3 has decided B. Its vote was lost, so nobody else has three equal votes.': ({ now }) =>
      now.values('decide') === '---b' &&
      now.sent({ from: 3, outcome: 'lose' }).length === 3 &&
      [0, 1, 2].every((node) => !/aaa|bbb/.test(counted(now, node, 'prepares'))),
    'The others have waited too long. They report their votes to node 1: A, A and B.': ({ now }) =>
      brief(now.sent({ to: 2, kind: 'view-change' })) === '02a 12a' &&
      brief(now.sent({ to: 1, kind: 'view-change' })) === '01a 21b',
    'Node 1 cannot know that node 3 has decided. It proposes A.': ({ now }) =>
      now.heard({ from: 3 }).length === 0 &&
      tally(now.sent({ from: 1, kind: 'new-view' })) === 'aaa',
    'Nodes 1 and 2 decide A, but node 3 has decided B.': ({ now }) =>
      now.values('decide').endsWith('aab'),
    'In view 0, the time of the first primary, node 3 is prepared for B and sends commit. Nobody else is, so it does not decide.':
      ({ now }) =>
        prepared(now) === '---b' &&
        now.field(3, 'prepared').tuple[0] === 0 &&
        brief(now.sent({ kind: 'commit' })) === '30b 31b 32b' &&
        now.values('decide') === '----',
    'View 1 begins, with node 1 as primary. It has three view-changes. No sender is prepared, so it may propose its own value.':
      ({ now }) =>
        now.field(1, 'view') === 1 &&
        now.field(1, 'role') === 'primary' &&
        now.heard({ to: 1, kind: 'view-change' }).map(proofIn).join() === ',' &&
        proofIn(now.sent({ from: 1, kind: 'view-change' })[0]) === '' &&
        tally(now.sent({ kind: 'new-view' })) === now.record.inputs[1].repeat(3),
    'This time all are prepared for A, and send commit.': ({ now }) =>
      prepared(now) === 'aaaa' && now.sent({ kind: 'commit', value: 'a' }).length === 4 * 3,
    'All count enough commits, and decide A. No decision was undone.': ({ now }) =>
      now.record.nodes.every((node) => count(counted(now, node, 'commits'), 'a') >= 3) &&
      tally(now.record.all('decide')) === 'aaaa',
    'All four are prepared for B. Only node 3 has got the commits, and has decided.': ({ now }) =>
      prepared(now) === 'bbbb' &&
      brief(now.heard({ kind: 'commit' })) === '03b 13b 23b' &&
      now.values('decide') === '---b',
    'Each view-change carries the proof of B.': ({ now }) =>
      now.sent({ kind: 'view-change' }).length > 0 &&
      now.sent({ kind: 'view-change' }).every((one) => proofIn(one) === 'bbb'),
    'Node 1 wants A. But it must show three view-changes with its proposal. They have a proof of B, so it must propose B.':
      ({ now }) =>
        now.record.inputs[1] === 'a' &&
        now.heard({ to: 1, kind: 'view-change' }).every((one) => proofIn(one) === 'bbb') &&
        tally(now.sent({ from: 1, kind: 'new-view' })) === 'bbb' &&
        now.sent({ kind: 'new-view' }).every((one) => fieldsOf(one).view_changes.length === 3),
    'You are node 0. Your lies are dashed.': ({ now }) => now.liars() === '0',
  },
};
