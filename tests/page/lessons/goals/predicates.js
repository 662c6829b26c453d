// For each goal, what its task asks for and what its explanation says, passage by passage. Each
// predicate is written from the meaning of the English words, and gets the end of an accepted run.

import { isDeepStrictEqual } from 'node:util';
import { pairs } from 'd3-array';
import { count, tally } from '../remarks/moment.js';
import { chainOf, chainTo, hasPayment, isCheated } from '../remarks/payments.js';

/** @import { Moment } from '../remarks/moment.js' */

/** @typedef {(end: Moment) => unknown} Predicate */

/**
 * For a passage that says nothing about the accepted run.
 * @param {string} reason the file that checks it instead, or why it needs no test
 */
const checkedBy = (reason) => () => reason;

/** @type {(end: Moment) => number[]} */
const loyalLieutenants = ({ record }) => record.correct.filter((id) => id > 0);

/** @type {(end: Moment, nodes: number[]) => string} their decisions, sorted */
const decisions = ({ eventsAt }, nodes) => tally(nodes.flatMap((id) => eventsAt(id, 'decide')));

/** @type {Predicate} */
const lieutenantsDisagree = (end) => decisions(end, loyalLieutenants(end)) === 'ar';

/** @type {Predicate} whether the loyal lieutenants agree, and obey a loyal commander */
function isUnharmed(end) {
  const order = end.record.correct.includes(0) ? end.sent({ from: 0 })[0].value : '';
  const all = decisions(end, loyalLieutenants(end)) + order;
  return all.length >= loyalLieutenants(end).length && new Set(all).size === 1;
}

/** @type {(end: Moment) => string} the final values of the honest nodes of a vote */
const finalValues = ({ record, values }) => record.correct.map((id) => values('hold')[id]).join('');

/** @type {(end: Moment) => string[]} the kinds of fault that the run has, sorted */
const faultKinds = ({ record }) =>
  [
    ...new Set(record.all('crash', 'partition', 'timeout', 'request').map(({ kind }) => kind)),
  ].sort();

/** @type {(end: Moment, node: number) => import('../../claims/record.js').Event[]} */
const headsOf = ({ eventsAt }, node) => eventsAt(node, 'head', 'reorganise');

/** @type {(end: Moment) => import('../../claims/record.js').Change[]} Raft's changes of term */
const terms = ({ record }) =>
  record.changes.filter(({ name, value }) => name === 'term' && value > 1);

/** @type {Record<string, Record<string, Predicate>>} */
export const PREDICATES = {
  'attacks.1': {
    'Let the others win until the merchant ships, then overtake them.': isCheated,
    'Honest miners follow the longest chain, so they switched to yours.': (end) =>
      [0, 1].every(
        (miner) => end.eventsAt(miner, 'reorganise').length > 0 && chainOf(end, miner)[0] === '2_1',
      ),
    'The block with your payment is now stale: it no longer counts. You have both the goods and the coin. This is a double spend.':
      (end) => {
        const [shipping] = end.eventsAt(0, 'ship');
        const paidChain = chainTo(
          end,
          headsOf(end, 0).findLast(({ row }) => row < shipping.row)?.subject,
        );
        const block = paidChain.find((one) => hasPayment(end, one));
        return block && [0, 1].every((miner) => !chainOf(end, miner).includes(block));
      },
  },
  'attacks.10': {
    // By the formula of the lesson, four confirmations leave a risk of 6.7 %.
    'Add confirmations until at most 5 of 100 attacks succeed.': ({ record }) =>
      Number(record.settings.confirmations) >= 5,
    'Five confirmations lower the risk to about 4 %, but no amount of waiting reduces it to zero. This is called probabilistic finality.':
      checkedBy('runs.test.js'),
  },
  'ben-or.7': {
    'Add honest nodes until all 100 runs end with a decision.': (end) =>
      decisions(end, end.record.correct).length === end.record.correct.length,
    'With six or more nodes, one lie can be outvoted.': (end) =>
      end.record.nodes.length >= 6 &&
      end.liars().length === 1 &&
      new Set(decisions(end, end.record.correct)).size === 1,
    'Among six nodes, for example, each waits for five messages, but only four of those need to contain the same value.':
      checkedBy('an example of the definition'),
  },
  'lottery.4': {
    'Split the network, and watch how the chain grows.': (end) =>
      `${faultKinds(end)}` === 'partition',
    'While the network is split, each side hears only of its own blocks,': ({ record, heard }) =>
      heard({}).every(
        ({ from, to, departed, ended }) =>
          !record.areSeparated(departed - 1, from, to) || !record.areSeparated(ended - 1, from, to),
      ),
    'so the chain branches. This is a fork.': ({ record }) =>
      new Set(record.all('mine').map(({ parent }) => parent)).size < record.all('mine').length,
    'A slow network causes forks too, because a miner can win a block before it has heard of the latest block.':
      checkedBy('the run of the last step'),
  },
  'lottery.5': {
    'Reconnect the network, so that all miners get the same chain.': (end) =>
      end.record.all('heal').length > 0 &&
      new Set(end.record.nodes.map((miner) => `${chainOf(end, miner)}`)).size === 1,
    'A miner that hears of a longer chain fetches the blocks it missed and switches to that chain.':
      (end) =>
        end
          .heard({ kind: 'block' })
          .every(
            ({ to, events }) => chainTo(end, events[0].subject).length <= chainOf(end, to).length,
          ),
    'The blocks on the branch that it abandons are stale: they no longer count.': (end) =>
      end.record.nodes.every((miner) =>
        pairs(headsOf(end, miner).map(({ subject }) => subject)).every(
          ([before, after]) =>
            chainTo(end, after).includes(before) || !chainOf(end, 0).includes(before),
        ),
      ),
    'Proof of work together with this longest-chain rule is called Nakamoto consensus.':
      checkedBy('a definition'),
  },
  'neighbours.2': {
    'Give B to three more nodes, so that all ten end with B. Only four nodes started with B, but they have converted the other six.':
      (end) => count(end.record.inputs, 'b') === 4 && finalValues(end) === 'b'.repeat(10),
    'Every solution uses nodes 4 and 5, because they are hubs: each of them sends six votes.': (
      end,
    ) => [4, 5].every((from) => tally(end.sent({ from, round: 1 })) === 'bbbbbb'),
    'In this network, B never wins if fewer than four nodes start with it.':
      checkedBy('puzzles.test.js'),
  },
  'neighbours.4': {
    'Add or remove three edges, so that all nodes end with the same value.': (end) =>
      new Set(finalValues(end)).size === 1,
    'At least one node must get more votes from the other group than from its own. That node changes sides, and the rest of its group may follow.':
      ({ record, heard, eventsAt }) =>
        record.inputs.some((own, to) => {
          const votes = tally(heard({ to, round: 1 }));
          return 2 * count(votes, own) < votes.length && eventsAt(to, 'hold')[1].value !== own;
        }),
    'There are 455 ways to change three edges, and 54 of them work. Two changes are never enough.':
      checkedBy('puzzles.test.js'),
  },
  'neighbours.5': {
    'Press the one node whose lies can prevent agreement. Only node 4 can do it.': (end) =>
      end.liars() === '4' && new Set(finalValues(end)).size > 1,
    'Nodes 3 and 7 each get B from the liar and from each other. That is two of their three votes in every round, so they never change to A.':
      ({ heard, neighbours, eventsAt }) =>
        [3, 7].every(
          (to) =>
            neighbours(to).length === 3 &&
            [4, 10 - to].every((from) => /^b+$/.test(tally(heard({ from, to })))) &&
            /^b+$/.test(tally(eventsAt(to, 'hold'))),
        ),
  },
  'oral-messages.9': {
    'Add loyal generals until no lie can do harm.': isUnharmed,
    'The reduction shows that nine generals are too few. With ten or more generals, Bivouac’s search finds no harmful lie.':
      ({ record }) => record.nodes.length >= 10,
    'A search is not a proof, but Lamport, Shostak and Pease proved the general rule:':
      checkedBy('a source'),
  },
  'own-rule.3': {
    'Write the line that a node should run when the order arrives. This is OM(1), the algorithm of the Byzantine generals.':
      (end) =>
        loyalLieutenants(end).every((from) =>
          loyalLieutenants(end).every(
            (to) =>
              to === from ||
              tally(end.sent({ from, to })) === tally(end.heard({ from: 0, to: from })),
          ),
        ),
    'Bivouac tried 1,000 runs with a liar, and none broke your program.': isUnharmed,
  },
  'paxos.8': {
    'Press Node 2. When the run pauses again, press Node 0.': ({ record }) =>
      record.all('decide').length === 0,
    'Each new prepare makes the nodes promise to refuse the previous ballot.': ({
      heard,
      record,
    }) =>
      new Set(heard({ kind: 'prepare' }).map(({ events }) => events[0].fields.ballot)).size > 1 &&
      heard({ kind: 'prepare' }).every(
        ({ to, ended, events }) => record.field(ended, to, 'promised') >= events[0].fields.ballot,
      ),
    'To avoid such delays, real systems elect a leader and let only the leader propose.':
      checkedBy('a description'),
  },
  'pbft.9': {
    'Try to make two honest nodes decide differently. None of the 64 combinations works.': (end) =>
      new Set(decisions(end, end.record.correct)).size <= 1,
    'While you are the primary, only one value can get a quorum. If a node decides that value, the proofs carry it into the next view.':
      checkedBy('paxos-pbft.test.js'),
  },
  'raft-election.3': {
    'Select the leader, and then press Crash.': (end) => `${faultKinds(end)}` === 'crash',
    'Without heartbeats, nothing restarts the timers. The first follower whose timer expires begins a new term and asks for votes.':
      (end) => {
        const [{ node, tick }] = terms(end);
        const heartbeats = end.heard({ to: node, kind: 'AppendEntries' });
        return (
          heartbeats.every(({ ended }) => ended > tick || ended <= tick - 150_000) &&
          end.sent({ from: node, kind: 'RequestVote', departed: tick }).length >= 4
        );
      },
    'Three of the five nodes are enough for a majority, so a leader can be elected even if the other two have crashed.':
      ({ record, field }) =>
        record.correct.some((node) => field(node, 'role') === 'leader' && field(node, 'term') > 1),
  },
  'signed-messages.1': {
    'Press your message to change it. Try to make General 1 retreat.': (end) =>
      decisions(end, [1]) === 'a',
    'To lie, you must send retreat:0:2, which claims to be signed by the commander (0) and then by you (2).':
      ({ record }) =>
        record.messages.every(({ isLie, value, path }) => !isLie || `${value}:${path}` === 'r:0,2'),
    'But the commander’s signature is valid only for attack, so General 1 rejects any such forgery.':
      ({ sent }) =>
        tally(sent({ from: 0 })) === 'aa' &&
        sent({ value: 'r' }).every(({ outcome }) => outcome === 'reject'),
  },
  'signed-messages.4': {
    'Make one loyal lieutenant attack and the other retreat.': lieutenantsDisagree,
    'Only one loyal lieutenant saw a second signed order, and it came in the last round. There was no time left to pass it on, so the two loyal lieutenants ended up with different orders in V.':
      ({ heard }) => {
        const orders = (/** @type {object} */ like) => new Set(tally(heard(like))).size;
        const counts = [1, 2].map((to) => [orders({ to, round: 1 }), orders({ to })]);
        return isDeepStrictEqual(counts.map(String).sort(), ['1,1', '1,2']);
      },
  },
  'every-general.2': {
    'Make the loyal generals choose different plans.': (end) =>
      new Set(decisions(end, end.record.correct)).size === 2,
    'A general who hears attack from you has three entries for attack. One who hears retreat has a tie and retreats.':
      ({ record, heard, values }) =>
        record.correct.every((to) => {
          const said = tally(heard({ from: 3, to }));
          const attacks = count(record.report.nodes[to].vector.join(''), 'a');
          return attacks === (said === 'a' ? 3 : 2) && values('decide')[to] === said;
        }),
    'Their plans differ because their vectors differ. This violates agreement, which requires all loyal generals to have the same vector.':
      ({ record }) =>
        new Set(record.correct.map((id) => String(record.report.nodes[id].vector))).size > 1,
    'Nobody notices the lie, because nobody learns what you told the others.': ({ sent }) =>
      sent({}).every(({ path }) => path.length === 1),
  },
  'three-generals.4': {
    'Add loyal generals until no lie can do harm.': isUnharmed,
    'With four or more generals, General 1 gets at least two true messages, which outvote the one lie.':
      ({ record, heard }) =>
        record.nodes.length >= 4 &&
        heard({ to: 1, isLie: false }).length >= 2 &&
        heard({ to: 1, isLie: true }).length === 1,
  },
  'three-generals.6': {
    'Make one loyal lieutenant attack and the other retreat.': lieutenantsDisagree,
    'You control two of the three messages that each loyal lieutenant receives.': ({
      heard,
      liars,
    }) => liars() === '03' && [1, 2].every((to) => heard({ to }).length === 3),
  },
  'two-generals.3': {
    'Catch one messenger, so that one general attacks alone.': (end) =>
      count(decisions(end, [0, 1]), 'a') === 1,
    'If the lost message is not the last one, both generals miss a message and retreat. But nobody confirms the last message, so its sender attacks whether or not that message arrives.':
      (end) => {
        const { messages } = end.record;
        const { from, outcome } = messages[messages.length - 1];
        return messages.length === 5 && outcome !== 'arrive' && decisions(end, [from]) === 'a';
      },
  },
};
