// Decides by exhaustive search whether traitors can defeat OM(m) or SM(m) on a reliable network.
// The algorithms are written from Lamport, Shostak and Pease (1982). This file shares no code with
// Bivouac, and knows no bound on the number of generals or rounds.

import { cross, range } from 'd3-array';

/**
 * @typedef {object} Army
 * @property {number} n the number of generals, of whom general 0 is the commander
 * @property {number} m
 * @property {number[]} traitors
 * @property {string} rule `recursive` for OM(m), `signed` for SM(m), or `flat` for one count of all
 *   messages. In a tie, `flat` retreats, and `flat-first` follows the commander's message
 */

const [ATTACK, SILENCE, RETREAT] = [1, 0, -1];

/** @type {(lists: number[][]) => number[][]} */
const distinct = (lists) => [...new Map(lists.map((list) => [String(list), list])).values()];
/** @type {(one: number[], other: number[]) => number[]} */
const add = (one, other) => one.map((value, i) => value + other[i]);
/** The order that a sum of votes stands for. A tie or silence means retreat. */
const orderFor = (/** @type {number} */ sum) => (sum > 0 ? ATTACK : RETREAT);

/**
 * Lists every combination of decisions that oral messages can give the `watched` lieutenants. A
 * traitor may send either order or nothing in each message. The branches of OM(m) share no
 * message, so their possible results are listed separately, and then combined in every way.
 * @type {(army: Army, order: number, watched: number[]) => number[][]}
 */
function oralDecisions({ n, m, traitors, rule }, order, watched) {
  const noVotes = watched.map(() => 0);

  /** @type {(path: number[], held: number) => number[][]} the votes that a path contributes */
  function votes(path, held) {
    if (path.length > m + 1) return [noVotes];
    const sendable = traitors.includes(path[path.length - 1]) ? [ATTACK, SILENCE, RETREAT] : [held];
    // A slightly heavier vote decides a tie, and changes no other majority.
    const weight = rule === 'flat-first' && path.length === 1 ? 1.5 : 1;
    let sums = [noVotes];
    for (const receiver of range(n).filter((id) => !path.includes(id))) {
      const branch = sendable.flatMap((sent) => {
        const vote = rule === 'recursive' ? orderFor(sent) : weight * sent;
        const own = watched.map((id) => (id === receiver ? vote : 0));
        return votes([...path, receiver], orderFor(sent)).map((relayed) => add(own, relayed));
      });
      sums = distinct(cross(sums, distinct(branch), add));
    }
    if (rule !== 'recursive') return sums;
    return sums.map((sum) => watched.map((id, i) => (path.includes(id) ? 0 : orderFor(sum[i]))));
  }

  return votes([0], order).map((sum) => sum.map(orderFor));
}

/**
 * Lists every set of loyal lieutenants that can have accepted one order at the end of SM(m).
 * @param {Army} army
 * @param {boolean} isOrdered whether a loyal commander gives this order
 * @returns {number[][]}
 */
function signedHolders({ n, m, traitors }, isOrdered) {
  const loyal = range(1, n).filter((id) => !traitors.includes(id));

  /**
   * @param {number} round
   * @param {number[]} holders
   * @param {number[][]} sent the chains of signers that loyal generals send to all in this round
   * @param {number[][]} earlier the chains of the last round, to which a traitor can add a signature
   * @returns {number[][]}
   */
  function holdersAfter(round, holders, sent, earlier) {
    if (round > m + 1) return [holders];
    const extended = cross(earlier, traitors, (chain, id) => [...chain, id]);
    const valid = extended.filter((chain) => chain[0] === 0 && new Set(chain).size === round);
    const chains = [...sent, ...valid];
    // Each lieutenant signs whichever chain it accepts first. Only traitors can leave it without one.
    let choices = /** @type {number[][][]} */ ([[]]);
    for (const id of loyal.filter((one) => !holders.includes(one))) {
      const signed = chains.map((chain) => [[...chain, id]]);
      const options = sent.length > 0 ? signed : [[], ...signed];
      choices = cross(choices, options, (others, own) => [...others, ...own]);
    }
    return choices.flatMap((signed) =>
      holdersAfter(round + 1, [...holders, ...signed.map((chain) => chain[round])], signed, chains),
    );
  }

  return distinct(holdersAfter(1, [], isOrdered ? [[0]] : [], [[]]));
}

/**
 * Lists every combination of decisions that signed messages can give the `watched` lieutenants.
 * SM(m) handles the two orders independently of each other.
 * @type {(army: Army, order: number, watched: number[]) => number[][]}
 */
function signedDecisions(army, order, watched) {
  const [attackers, retreaters] = [ATTACK, RETREAT].map((one) =>
    signedHolders(army, one === order && !army.traitors.includes(0)),
  );
  return cross(attackers, retreaters, (attack, retreat) =>
    watched.map((id) => (attack.includes(id) && !retreat.includes(id) ? ATTACK : RETREAT)),
  );
}

/**
 * Whether these traitors can violate agreement or validity. Loyal lieutenants are interchangeable,
 * so it is enough to watch two of them.
 * @param {Army} army
 */
export function canDefeat(army) {
  const { n, traitors, rule } = army;
  const watched = range(1, n)
    .filter((id) => !traitors.includes(id))
    .slice(0, 2);
  const decisions = rule === 'signed' ? signedDecisions : oralDecisions;
  return [ATTACK, RETREAT].some((order) =>
    decisions(army, order, watched).some(
      (decided) => new Set(traitors.includes(0) ? decided : [order, ...decided]).size > 1,
    ),
  );
}

/**
 * The essentially different ways to choose t traitors among n generals: without the commander, and
 * with it.
 * @type {(n: number, t: number) => number[][]}
 */
export const placements = (n, t) =>
  distinct([range(n - t, n), ...(t > 0 ? [[0, ...range(n - t + 1, n)]] : [])]);

/**
 * Whether no choice of t traitors can defeat the generals.
 * @type {(army: Omit<Army, 'traitors'>, t: number) => boolean}
 */
export const tolerates = (army, t) =>
  placements(army.n, t).every((traitors) => !canDefeat({ ...army, traitors }));
