// Solves the exercises of the lesson "Practice" from their English text and their graph. Where it can,
// it uses another method than the core, so that the two are unlikely to share a mistake.

import assert from 'node:assert/strict';
import { runInThisContext } from 'node:vm';
import { min, range, sum } from 'd3-array';
import { count, majority, numbersIn } from './student.js';

/** @typedef {{ value: string, neighbours: number[] }[]} Graph */
/** @typedef {ReturnType<typeof readFacts>} Facts */
/** @typedef {{ answer: string | number, rows?: string[] }} Answer letters come with their working */

/**
 * Reads the facts of an exercise. A number that the text does not state is NaN.
 * @param {string} text
 * @param {Graph} graph
 */
export function readFacts(text, graph) {
  const find = (/** @type {RegExp} */ pattern) => pattern.exec(text)?.[1];
  const number = (/** @type {RegExp} */ pattern) => Number(find(pattern));
  const seconds = (/** @type {string} */ after) =>
    number(RegExp(`(\\d+) s ${after}`)) || 60 * number(RegExp(`(\\d+) min ${after}`));
  return {
    text,
    graph,
    n: number(/(\d+) generals/),
    m: number(/OM\((\d)\)/),
    order: { attack: 'A', retreat: 'R' }[`${find(/true order is (\w+)/)}`] ?? '',
    traitors: numbersIn(find(/Traitors: (.*) Their rule/)?.replace('commander', '0') ?? ''),
    /** The traitors lie to each receiver whose id has this remainder when divided by two. */
    parity: { even: 0, odd: 1 }[`${find(/send the opposite to (\w+) IDs/)}`] ?? NaN,
    q: number(/q = (\d+) %/) / 100,
    z: number(/z = (\d+) confirmations/),
    shares: numbersIn(find(/have (.*) of the hash power\. Together/) ?? '').map((it) => it / 100),
    blockTime: seconds('on average'),
    delay: seconds('to reach'),
  };
}

/** @type {(letter: string) => string} */
export const opposite = (letter) => ({ A: 'R', R: 'A' })[letter] ?? assert.fail(letter);

/** @type {(ids: number[], vote: string) => string} */
const tally = (ids, vote) => `${ids.length} × ${vote} (${ids.join(', ')})`.replace(' ()', '');

/** @type {(facts: Facts, votes: string[]) => string} */
const majorityOf = ({ text }, votes) => majority(text.replace('a tie', 'A tie'), votes);

/**
 * Returns the letter that arrives at the end of a path, which begins with the commander.
 * @param {Facts} facts
 * @param {number[]} path
 * @returns {string}
 */
export function received(facts, path) {
  if (path.length === 1) return facts.order;
  const [sender, receiver] = path.slice(-2);
  const truth = received(facts, path.slice(0, -1));
  return facts.traitors.includes(sender) && receiver % 2 === facts.parity ? opposite(truth) : truth;
}

/**
 * Returns a lieutenant's votes, by sender, in the OM that the last general of a path commands
 * (Lamport, Shostak, Pease 1982, section 3). Each vote has a row that says where it comes from.
 * @param {Facts} facts
 * @param {number} me
 * @param {number[]} path
 * @returns {{ letter: string, row: string }[]}
 */
export function votesOf(facts, me, path = [0]) {
  /** @param {number[]} route */
  function message(route) {
    const hops = route.map((id, i) =>
      i ? `–${received(facts, route.slice(0, i + 1))}→ ${id}` : id,
    );
    return { letter: received(facts, route), row: hops.join(' ') };
  }
  return range(facts.n).flatMap((id) => {
    if (id === path.at(-1)) return message([...path, me]);
    if (id === me || path.includes(id)) return [];
    if (path.length === facts.m) return message([...path, id, me]);
    const reports = votesOf(facts, me, [...path, id]).map(({ letter }) => letter);
    const senders = range(1, facts.n).filter((it) => it !== me);
    const tallies = ['A', 'R'].map((vote) =>
      tally(
        senders.filter((_, i) => reports[i] === vote),
        vote,
      ),
    );
    return {
      letter: majorityOf(facts, reports),
      row: `${message([0, id]).row}: ${tallies.join(', ')}`,
    };
  });
}

/** @type {(facts: Facts, me: number) => { letter: string, row: string }} */
function decisionOf(facts, me) {
  const votes = votesOf(facts, me).map(({ letter }) => letter);
  const row = `${count(votes, 'A')} × A, ${count(votes, 'R')} × R`;
  return { letter: majorityOf(facts, votes), row };
}

/**
 * Counts the messages of OM(m) by its recursion: the commander sends n − 1, and each lieutenant then
 * commands an OM(m − 1).
 * @type {(n: number, m: number) => number}
 */
const messageCount = (n, m) => (m < 0 ? 0 : (n - 1) * (1 + messageCount(n - 1, m - 1)));

/** @param {Facts} facts */
function firstRound({ text, graph }) {
  assert.match(text, /does not count its own value, but keeps it in a tie/);
  return graph.map(({ value, neighbours }, id) => {
    const [a, b] = ['A', 'B'].map((vote) => neighbours.filter((it) => graph[it].value === vote));
    const letter = a.length === b.length ? value : a.length > b.length ? 'A' : 'B';
    return { letter, row: `${id}: ${tally(a, 'A')} ${tally(b, 'B')}` };
  });
}

/** @type {(graph: Graph, changed?: number[]) => number} the chance of A in the voter model */
export const chanceOfA = (graph, changed = []) =>
  sum(graph, (node, id) =>
    node.value === 'A' || changed.includes(id) ? node.neighbours.length : 0,
  ) / sum(graph, (node) => node.neighbours.length);

/** @param {Graph} graph */
function fewestChanges(graph) {
  const ids = range(graph.length);
  const subsets = range(2 ** ids.length).map((bits) => ids.filter((id) => (bits >> id) & 1));
  return min(subsets, (changed) => (chanceOfA(graph, changed) > 0.5 ? changed.length : NaN)) ?? NaN;
}

/**
 * Returns the attacker's chance to win a race, by following it block by block. The attacker wins when
 * it is ahead and the honest miners have found at least `confirmations` blocks.
 * @param {number} q
 * @param {number} headStart negative if the attacker is behind
 * @param {number} confirmations
 */
function race(q, headStart, confirmations) {
  /** The chance of each state in which the race goes on, by the number of honest blocks. */
  let chances = [1];
  let won = 0;
  for (let blocks = 1; blocks <= 600; blocks++) {
    const before = chances;
    chances = range(blocks + 1).map((honest) => {
      const chance = q * (before[honest] ?? 0) + (1 - q) * (before[honest - 1] ?? 0);
      if (honest < confirmations || headStart + blocks - honest <= honest) return chance;
      won += chance;
      return 0;
    });
  }
  return won;
}

/** @type {(items: { letter: string, row: string }[]) => Answer} */
const letters = (items) => ({
  answer: items.map(({ letter }) => letter).join(''),
  rows: items.map(({ letter, row }) => `${row} ⇒ ${letter}`),
});

/** @type {[RegExp, (facts: Facts, ...numbers: number[]) => Answer | number][]} by question */
const METHODS = [
  [/votes does General (\d) count/, (it, me) => letters(votesOf(it, me))],
  [/General (\d) have in branch (\d)/, (it, me, branch) => letters(votesOf(it, me, [0, branch]))],
  [/General (\d) decide/, (it, me) => letters([decisionOf(it, me)])],
  [/in the last round/, ({ n, m }) => messageCount(n, m) - messageCount(n, m - 1)],
  [/in all rounds/, ({ n, m }) => messageCount(n, m)],
  [/tolerate m = (\d) traitor/, (_, traitors) => 3 * traitors + 1],
  [/after one round/, (it) => letters(firstRound(it))],
  [/chance that A wins/, ({ graph }) => chanceOfA(graph)],
  [/change from B to A/, ({ graph }) => fewestChanges(graph)],
  [/ever gains (\d) blocks/, ({ q }, blocks) => race(q, 1 - blocks, 0)],
  [/double spend succeeds/, ({ q, z }) => race(q, 1, z)],
  [/two blocks of miner (\d)/, ({ blockTime, shares }, id) => blockTime / shares[id]],
  [
    /chance that miner (\d) also finds/,
    // The miner fails in each of many short moments.
    ({ blockTime, shares, delay }, id) => 1 - (1 - (shares[id] * delay) / blockTime / 1e7) ** 1e7,
  ],
];

/**
 * Answers one question of an exercise.
 * @param {Facts} facts
 * @param {string} question
 * @returns {Answer}
 */
export function solve(facts, question) {
  const [pattern, method] = METHODS.find(([it]) => it.test(question)) ?? assert.fail(question);
  const result = method(facts, ...(pattern.exec(question) ?? []).slice(1).map(Number));
  return typeof result === 'number' ? { answer: result } : result;
}

/**
 * Evaluates a term or a comparison of a working, such as `12.96 % × (0.4/0.6)⁴`.
 * @param {string} term
 * @returns {number}
 */
export const evaluate = (term) =>
  runInThisContext(
    term
      .replace(/[⁰¹²³⁴-⁹]/g, (digit) => `**${digit.normalize('NFKD')}`)
      .replace(/([\d.]+) %/g, '($1 / 100)')
      .replace(
        /×|−|≤| s\b|exp/g,
        (it) => ({ '×': '*', '−': '-', '≤': '<=', exp: 'Math.exp' })[it] ?? '',
      ),
  );
