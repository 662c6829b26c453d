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

/** @type {(moment: Moment, node: number, term: number) => string} those who have refused it */
const refusers = ({ heard }, to, term) =>
  heard({ to, kind: 'RequestVoteResponse' })
    .filter((one) => fieldsOf(one).term === term && !fieldsOf(one).vote_granted)
    .map(({ from }) => from)
    .sort()
    .join('');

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
    'The ring around each node’s number is its timer, which runs for a random time.': ({ now }) =>
      roles(now) === 'fffff' &&
      new Set(elections(now, 'timer_set').map(({ value }) => value)).size === 5,
    'Node 2’s timer expires first, so node 2 becomes a candidate and asks for votes.': ({ now }) =>
      timedOut(now) === '2' && asksForVotes(now, 2, 1),
    'Node 2 has three of the five votes, so it is now the leader.': ({ now }) =>
      leads(now, 2, 1) && now.field(2, 'quorum') === 3 && voters(now, 2, 1).length >= 3,
    'Node 2 sends its first heartbeats. In Raft, these messages are called AppendEntries.': ({
      now,
    }) => leads(now, 2, 1) && now.sent({ from: 2, kind: 'AppendEntries' }).length === 4,
    'The heartbeats restart each follower’s timer before it can expire.': ({ now }) =>
      timedOut(now) === '2' &&
      now.heard({ kind: 'AppendEntries' }).length >= 4 &&
      now
        .heard({ kind: 'AppendEntries' })
        .every(({ to, ended }) =>
          elections(now, 'timer_set').some(({ node, tick }) => node === to && tick === ended),
        ),
    'Node 2 is the leader of term 1, and node 1 is the leader of term 2.': ({ now }) =>
      leads(now, 2, 1) && leads(now, 1, 2),
    'Node 2 has received a heartbeat from term 2, so it has become a follower.': ({ now }) =>
      now.heard({ to: 2, kind: 'AppendEntries' }).some((one) => fieldsOf(one).term === 2) &&
      roles(now) === 'flfff' &&
      now.field(2, 'term') === 2,
    'Nodes 0 and 2 both ask for votes in term 1.': ({ now }) =>
      roles(now) === 'cfcf' && asksForVotes(now, 0, 1) && asksForVotes(now, 2, 1),
    'Each candidate has two of the four votes, so neither has a majority.': ({ now }) =>
      [0, 2].every((node) => voters(now, node, 1).length === 2) && roles(now) === 'cfcf',
    'There is no leader, so all four timers keep running.': ({ now }) =>
      roles(now) === 'cfcf' && timedOut(now) === '02',
    'Node 1’s timer expires first, so node 1 is the only candidate in term 2.': ({ now }) =>
      timedOut(now) === '021' && asksForVotes(now, 1, 2),
    'Term 1 had no leader, but node 1 has won term 2.': ({ now }) =>
      leads(now, 1, 2) && now.record.changes.filter(({ value }) => value === 'leader').length === 1,
    'Nodes 0 and 1 have crashed. Nodes 2 and 3 wait for their timers.': ({ now }) =>
      now.crashed() === '01' && timedOut(now) === '',
    'A candidate gets two votes but needs three, so one election after another fails.': ({
      now,
      end,
    }) =>
      voters(end, Number(timedOut(now)[0]), 1).length === 2 &&
      now.field(2, 'quorum') === 3 &&
      end.field(2, 'term') > 1 &&
      end.record.changes.every(({ value }) => value !== 'leader'),
    'Node 2 remains the leader as long as its heartbeats arrive.': ({ now }) =>
      leads(now, 2, 1) && now.heard({ from: 2, kind: 'AppendEntries' }).length > 0,
  },
  'raft-log': {
    'Node 0 is the leader of term 1. Every new leader first adds an entry without a command.': ({
      now,
    }) => leads(now, 0, 1) && logOf(now, 0) === '1',
    'A client sends the command x. The leader appends x to its log and sends it to the others.': ({
      now,
    }) =>
      now.eventsAt(0, 'request').length === 1 &&
      logOf(now, 0) === '1 1x' &&
      now.sent({ from: 0 }).filter((one) => fieldsOf(one).entries?.[0]?.tuple[1] === 'x').length ===
        4,
    'All five logs now contain the entry “1 x”, which means term 1 and command x.': ({ now }) =>
      holders(now, '1x') === '01234',
    'The followers tell the leader that they have stored x.': ({ now }) =>
      now.sent({ to: 0 }).filter((one) => fieldsOf(one).match_index === 2).length === 4,
    'A majority has stored x, so the leader commits it. The entry’s box is now filled in.': ({
      now,
    }) => holders(now, '1x').length >= 3 && now.field(0, 'committed') === 2,
    'The leader’s next regular message tells the followers that x is committed.': ({ now, then }) =>
      now.sent({ kind: 'AppendEntries' }).filter((one) => fieldsOf(one).leader_commit === 2)
        .length === 4 && then.byNode((node) => then.field(node, 'committed')) === '22222',
    'Node 0 is still the leader of term 1.': ({ now }) => leads(now, 0, 1),
    'Node 0 receives y, but can pass it on only to node 1.': ({ now, end }) =>
      holders(now, '1y').startsWith('0') && holders(end, '1y') === '01',
    'The other three have elected node 3 as the leader of term 2.': ({ now }) =>
      leads(now, 3, 2) && voters(now, 3, 2).sort().join('') === '234',
    'Three nodes have stored z, so node 3 commits it. Only two have stored y.': ({ now }) =>
      holders(now, '2z') === '234' &&
      now.field(3, 'committed') === logOf(now, 3).split(' ').indexOf('2z') + 1 &&
      holders(now, '1y') === '01',
    'The logs of nodes 0 and 1 contain y, and the others contain z.': ({ now }) =>
      holders(now, '1y') === '01' && holders(now, '2z') === '234',
    'The two sides can reach each other again.': ({ now: { record, tick } }) =>
      !record.areSeparated(tick, 0, 3) && record.upTo(tick, 'heal').length === 1,
    'Node 0 now follows node 3, whose entries have replaced y.': ({ now }) =>
      roles(now) === 'ffflf' &&
      now.field(0, 'term') === 2 &&
      logOf(now, 3).startsWith(logOf(now, 0)) &&
      holders(now, '1y') === '',
    'Node 4 asks for votes, although its log does not contain x.': ({ now }) =>
      asksForVotes(now, 4, 2) && holders(now, '1x') === '012' && now.field(0, 'committed') === 2,
    'Nodes 1 and 2 have refused, so node 4 has only two votes.': ({ now }) => {
      const { term } = fieldsOf(now.sent({ from: 4, kind: 'RequestVote' }).slice(-1)[0]);
      return refusers(now, 4, term) === '12' && voters(now, 4, term).length === 2;
    },
    'Node 1 has won the next election, and has copied x to nodes 3 and 4.': ({ now }) =>
      leads(now, 1, 3) && holders(now, '1x') === '01234',
    'Node 0 has won term 1, but its entry reaches only node 1.': ({ now, then }) =>
      voters(now, 0, 1).length >= 3 && holders(then, '1') === '01',
    'Node 0 has crashed. Node 4 has won term 2, but its entry reaches nobody.': ({ now, end }) =>
      now.eventsAt(0, 'crash').length === 1 &&
      voters(now, 4, 2).length >= 3 &&
      holders(end, '2') === '4',
    'Node 4 has crashed too. Node 0 has restarted and won term 3.': ({ now }) =>
      now.crashed() === '4' && leads(now, 0, 3),
    'Three nodes now have the entry from term 1, but node 0 does not commit it.': ({ now }) =>
      holders(now, '1').length === 3 && now.field(0, 'committed') === 0,
    'Node 4’s log ends in term 2.': ({ now }) => logOf(now, 4).endsWith('2'),
    'Node 4 was too late for term 3, so it asks for votes in term 4.': ({ now }) =>
      voters(now, 0, 3).length >= 3 &&
      asksForVotes(now, 4, 3) &&
      voters(now, 4, 3).length < 3 &&
      asksForVotes(now, 4, 4),
    'Nodes 2 and 3 have elected node 4, because their logs are less up to date.': ({ now }) =>
      leads(now, 4, 4) &&
      voters(now, 4, 4).sort().join('') === '234' &&
      now
        .heard({ kind: 'RequestVote', from: 4 })
        .filter(({ to }) => to === 2 || to === 3)
        .every(({ to, ended }) => /^1?$/.test(logOf(momentOf(now.record, ended), to))),
    'The entry from term 2 has replaced the one that a majority had stored.': ({ now }) =>
      holders(now, '2') === '01234' && holders(now, '1') === '',
    'Nodes 0, 1 and 2 have the entry from term 3, and node 0 has committed both entries.': ({
      now,
    }) => holders(now, '3') === '012' && logOf(now, 0) === '1 3' && now.field(0, 'committed') === 2,
  },
  paxos: {
    'Each node has accepted its own value. Its arrows carry its proposal and its vote.': ({
      now,
    }) =>
      accepted(now) === now.record.inputs.join('') &&
      ['accept', 'accepted'].every((kind) => tally(now.sent({ kind })) === 'aabbcc'),
    'Each value has one vote, and no node may change its vote.': ({ now }) =>
      accepted(now) === 'abc' && [0, 1, 2].every((node) => counted(now, node, 'votes') === 'abc'),
    'Nodes 0 and 1 have decided A. Node 2 has seen only one vote for A, and proposes B.': ({
      now,
    }) =>
      now.values('decide') === 'aa-' &&
      now.heard({ to: 2, kind: 'accepted' }).length === 1 &&
      tally(now.sent({ from: 2, kind: 'accept' })) === 'bb',
    'Node 1 accepts B, which replaces its vote for A.': ({ now }) =>
      accepted(now) === 'abb' && now.sent({ from: 1, kind: 'accepted', value: 'a' }).length > 0,
    'Node 2 counts two votes for B, so it decides differently from the others.': ({ now }) =>
      counted(now, 2, 'votes') === 'bb' && now.values('decide') === 'aab',
    'Node 2 wants B, but asks first. Node 1 answers that it has accepted A.': ({ now }) =>
      accepted(now) === 'aa-' &&
      now.field(2, 'wants') === 'b' &&
      now.sent({ from: 2 }).every(({ kind }) => kind === 'prepare') &&
      brief(now.sent({ to: 2, kind: 'answer' })) === '12a',
    'A may already be chosen, so node 2 proposes A instead of B and votes for it.': ({ now }) =>
      now.field(2, 'wants') === 'b' &&
      ['accept', 'accepted'].every((kind) => tally(now.sent({ from: 2, kind })) === 'aa'),
    'All three nodes have decided A.': ({ now }) => now.values('decide') === 'aaa',
    'Both proposers ask before anybody has accepted a value.': ({ now }) =>
      brief(now.sent({ to: 1, kind: 'prepare' })) === '01u 21u' && accepted(now) === '---',
    'Node 1 tells both proposers that it has accepted nothing, so each proposes its own value.': ({
      now,
      end,
    }) =>
      brief(now.sent({ kind: 'answer' })) === '10u 12u' &&
      brief(end.sent({ to: 1, kind: 'accept' })) === '01a 21b',
    'Node 1 accepts A, so nodes 0 and 1 form a majority for A.': ({ now }) =>
      accepted(now).startsWith('aa'),
    'Node 1 then accepts B, so nodes 1 and 2 form a majority for B.': ({ now }) =>
      accepted(now).endsWith('bb'),
    'Nodes 1 and 2 promise to accept no ballot lower than 3.': ({ now }) =>
      promisedTo(now, 0, 3) === '10u 20u',
    'A majority has promised, so node 0 proposes A in ballot 3.': ({ now }) =>
      now.heard({ to: 0, kind: 'promise' }).length > 0 &&
      now.field(0, 'ballot') === 3 &&
      brief(now.sent({ kind: 'accept' })) === '01a 02a',
    'All three nodes have accepted A in ballot 3, and have decided it.': ({ now }) =>
      now.byNode((node) => now.field(node, 'accepted').tuple.join('')) === '3a3a3a' &&
      now.values('decide') === 'aaa',
    'Node 1 has made a promise for ballot 3, and then another for ballot 5.': ({ now }) =>
      promisedTo(now, 0, 3) === '10u' &&
      promisedTo(now, 2, 5) === '12u' &&
      now.field(1, 'promised') === 5,
    'The proposal of ballot 3 arrives too late. Node 1 keeps its promise and refuses A.': ({
      now,
    }) =>
      brief(now.heard({ to: 1, kind: 'accept' }).filter((one) => fieldsOf(one).ballot === 3)) ===
        '01a' &&
      now.field(1, 'promised') === 5 &&
      now.sent({ from: 1, kind: 'accepted', value: 'a' }).length === 0,
    'Node 1 has refused ballot 3 and accepted ballot 5, so only B is chosen.': ({ now }) =>
      now.sent({ from: 1, kind: 'accepted' }).every((one) => fieldsOf(one).ballot === 5) &&
      accepted(now) === 'abb',
    'Node 0 has accepted A in ballot 3. Node 1 answers that it has accepted B in ballot 5.': ({
      now,
    }) =>
      now
        .sent({ from: 0, kind: 'accepted', value: 'a' })
        .some((one) => fieldsOf(one).ballot === 3) &&
      promisedTo(now, 0, 6) === '10b' &&
      now.sent({ kind: 'promise', value: 'b' }).every((one) => fieldsOf(one).accepted_ballot === 5),
    'Ballot 5 is the higher one, so node 0 proposes B.': ({ now }) =>
      now.field(0, 'wants') === 'a' &&
      tally(now.sent({ kind: 'accept' }).filter((one) => fieldsOf(one).ballot === 6)) === 'bb',
    'Node 0 has now decided B too.': ({ now }) => now.values('decide') === 'bbb',
    'Node 0 has started ballot 3 and sent its prepare message.': ({ now }) =>
      now.field(0, 'ballot') === 3 && brief(now.sent({ kind: 'prepare' })) === '01u 02u',
  },
  pbft: {
    'The primary proposes A to node 1, but B to nodes 2 and 3.': ({ now }) =>
      now.field(0, 'role') === 'primary' &&
      brief(now.sent({ kind: 'pre-prepare' })) === '01a 02b 03b',
    'Everyone obeys, so node 1 decides A, and nodes 2 and 3 decide B.': ({ now }) =>
      brief(now.heard({})) === '01a 02b 03b' && now.values('decide').endsWith('abb'),
    'Each honest node votes by telling the others what it received.': ({ now }) =>
      [1, 2, 3].every(
        (node) =>
          tally(now.sent({ from: node, kind: 'prepare' })) ===
          tally(now.heard({ to: node, kind: 'pre-prepare' })).repeat(3),
      ),
    'Nodes 2 and 3 count three votes for B and decide. Node 1 counts a tie, so it waits.': ({
      now,
    }) =>
      [1, 2, 3].map((node) => counted(now, node, 'prepares')).join() === 'aabb,abbb,abbb' &&
      now.values('decide').endsWith('-bb'),
    'The primary has stayed silent, so the other three send view-change.': ({ now }) =>
      now.heard({ from: 0 }).length === 0 &&
      [1, 2, 3].every((from) => now.sent({ from, kind: 'view-change' }).length === 3),
    'Node 1 is the new primary, and proposes A in its new-view message.': ({ now }) =>
      now.field(1, 'role') === 'primary' && brief(now.sent({ kind: 'new-view' })) === '10a 12a 13a',
    'The three honest nodes have voted for A, and have decided it.': ({ now }) =>
      [1, 2, 3].every((node) => counted(now, node, 'prepares') === 'aaa') &&
      now.values('decide').endsWith('aaa'),
    'Node 3 has decided B. Its vote was lost, so nobody else has three matching votes.': ({
      now,
    }) =>
      now.values('decide') === '---b' &&
      now.sent({ from: 3, outcome: 'lose' }).length === 3 &&
      [0, 1, 2].every((node) => !/aaa|bbb/.test(counted(now, node, 'prepares'))),
    'The others have waited too long, and report their old votes: A, A and B.': ({ now }) =>
      brief(now.sent({ to: 2, kind: 'view-change' })) === '02a 12a' &&
      brief(now.sent({ to: 1, kind: 'view-change' })) === '01a 21b',
    'Node 1 cannot know that node 3 has decided, so it proposes A.': ({ now }) =>
      now.heard({ from: 3 }).length === 0 &&
      tally(now.sent({ from: 1, kind: 'new-view' })) === 'aaa',
    'Nodes 1 and 2 decide A, although node 3 has decided B.': ({ now }) =>
      now.values('decide').endsWith('aab'),
    'The primary of view 0 proposes A to everyone.': ({ now }) =>
      now.field(0, 'view') === 0 && brief(now.sent({ kind: 'pre-prepare' })) === '01a 02a 03a',
    'In the first vote, every node sends prepare for A.': ({ now }) =>
      tally(now.sent({ kind: 'prepare' })) === 'a'.repeat(4 * 3),
    'Every node has a quorum of prepares, so it is prepared and sends commit.': ({ now }) =>
      prepared(now) === 'aaaa' && now.sent({ kind: 'commit', value: 'a' }).length === 4 * 3,
    'Every node has a quorum of commits, so it decides A.': ({ now }) =>
      now.record.nodes.every((node) => count(counted(now, node, 'commits'), 'a') >= 3) &&
      now.values('decide') === 'aaaa',
    'Only node 3 is prepared for B. It sends commit, but it cannot decide.': ({ now }) =>
      prepared(now) === '---b' &&
      now.field(3, 'prepared').tuple[0] === 0 &&
      brief(now.sent({ kind: 'commit' })) === '30b 31b 32b' &&
      now.values('decide') === '----',
    'Node 1 starts view 1. None of its three view-changes is from a prepared node, so it proposes A.':
      ({ now }) =>
        now.field(1, 'view') === 1 &&
        now.field(1, 'role') === 'primary' &&
        now.heard({ to: 1, kind: 'view-change' }).map(proofIn).join() === ',' &&
        proofIn(now.sent({ from: 1, kind: 'view-change' })[0]) === '' &&
        tally(now.sent({ kind: 'new-view' })) === now.record.inputs[1].repeat(3),
    'This time all four nodes are prepared for A, and send commit.': ({ now }) =>
      prepared(now) === 'aaaa' && now.sent({ kind: 'commit', value: 'a' }).length === 4 * 3,
    'Every node has a quorum of commits and decides A, including node 3.': ({ now }) =>
      now.record.nodes.every((node) => count(counted(now, node, 'commits'), 'a') >= 3) &&
      tally(now.record.all('decide')) === 'aaaa',
    'All four are prepared for B, but only node 3 has received the commits and decided.': ({
      now,
    }) =>
      prepared(now) === 'bbbb' &&
      brief(now.heard({ kind: 'commit' })) === '03b 13b 23b' &&
      now.values('decide') === '---b',
    'Each view-change contains a proof for B.': ({ now }) =>
      now.sent({ kind: 'view-change' }).length > 0 &&
      now.sent({ kind: 'view-change' }).every((one) => proofIn(one) === 'bbb'),
    'Node 1 wants A, but the proofs in the view-changes force it to propose B.': ({ now }) =>
      now.record.inputs[1] === 'a' &&
      now.heard({ to: 1, kind: 'view-change' }).every((one) => proofIn(one) === 'bbb') &&
      tally(now.sent({ from: 1, kind: 'new-view' })) === 'bbb' &&
      now.sent({ kind: 'new-view' }).every((one) => fieldsOf(one).view_changes.length === 3),
    'You are node 0. Your lies are drawn as dashed arrows.': ({ now }) => now.liars() === '0',
  },
};
