// Solves exam questions as a student would: from the texts and lines of a figure, without the run.

import assert from 'node:assert/strict';
import { greatest, group, least, range, sort } from 'd3-array';
import { distanceBetween } from '../../../www/draw/points.js';

/** @import { Point } from '../../../www/draw/pen.js' */
/** @import { Mark } from '../claims/observe.js' */

/** @typedef {Mark & { text: string }} Label */
/** @typedef {{ from: number, to: number, order: string, signers: number[] }} Message */

/** @type {(marks: Mark[], style: RegExp) => Mark[]} */
const styled = (marks, style) => marks.filter((mark) => style.test(mark.style));
/** @type {(marks: Mark[], style: RegExp) => Label[]} */
const labels = (marks, style) =>
  /** @type {Label[]} */ (styled(marks, style).filter(({ text }) => text));
/** @type {<T extends Point>(marks: T[], point: Point) => T} */
const nearest = (marks, point) =>
  least(marks, (mark) => distanceBetween(mark, point)) ?? assert.fail('nothing is drawn');
/** @type {(votes: string[], value: string) => number} */
export const count = (votes, value) => votes.filter((vote) => vote === value).length;
/** @param {string} text */
export const numbersIn = (text) => (text.match(/\d+/g) ?? []).map(Number);
/** @param {Label} name of a general; that of the commander may have no number */
const idOf = ({ text }) => numbersIn(text)[0] ?? 0;

/** @param {Mark[]} marks */
export const captionOf = (marks) =>
  labels(marks, /^caption/)
    .map(({ text }) => text)
    .join(' ');

/**
 * @param {string} rules
 * @param {string[]} votes
 * @param {string} [direct] what the commander said
 */
export function majority(rules, votes, direct = 'R') {
  const lead = count(votes, 'A') - count(votes, 'R');
  if (lead !== 0) return lead > 0 ? 'A' : 'R';
  if (rules.includes('follows the commander’s order')) return direct;
  assert.match(rules, /A tie .*counts as retreat/);
  return 'R';
}

/** @type {(from: number, to: number, label: Label) => Message[]} empty for a lost message */
const messageOf = (from, to, { text }) =>
  /^(A|R|attack|retreat)\b/.test(text)
    ? [{ from, to, order: text[0].toUpperCase(), signers: numbersIn(text) }]
    : [];

/** @param {Mark[]} panel one round of an execution graph, as a matrix or as a ring */
function messagesOfRound(panel) {
  const names = labels(panel, /^(label-strong|graph-traitor)/);
  const rows = names.filter(({ text }) => text.startsWith('to '));
  const columns = names.filter((name) => !rows.includes(name));
  const spots = styled(panel, /^(trail|silence)/)
    .filter(({ points }) => points.length === 2)
    .flatMap(({ points: [from, to] }) =>
      range(0, 1, 0.02).map((share) => ({
        x: from.x + share * (to.x - from.x),
        y: from.y + share * (to.y - from.y),
        ends: [nearest(names, from), nearest(names, to)],
      })),
    );
  return labels(panel, /^(letter-|tag-|value-text)/).flatMap((label) => {
    const [from, to] =
      rows.length > 0
        ? [nearest(columns, label), nearest(rows, label)]
        : nearest(spots, { x: label.x, y: label.y - 4.25 }).ends;
    return messageOf(idOf(from), idOf(to), label);
  });
}

/** @param {Mark[]} marks an execution graph, or the stage of the generals */
function readArmy(marks) {
  const names = labels(marks, /^(name|label-strong|graph-traitor)/).filter(({ text }) =>
    /^C|\d/.test(text),
  );
  const onStage = labels(marks, /^(tag-|value-text)/)
    .filter(({ data }) => 'arrow' in data)
    .flatMap((tag) => {
      const [from, to] = numbersIn(String(tag.data.arrow));
      return messageOf(from, to, tag);
    });
  const inGraph = range(1, 6).flatMap((round) =>
    messagesOfRound(
      marks.filter(({ data, text }) => data.round === round || /^to \d/.test(`${text}`)),
    ),
  );
  return {
    n: new Set(names.map(idOf)).size,
    traitors: labels(names, /traitor|faulty|lie/).map(idOf),
    messages: [...onStage, ...inGraph],
  };
}

/**
 * What each general decides if it is a loyal lieutenant: A or R, by id.
 * @param {Mark[]} marks an execution graph, or the stage of the generals
 */
export function solveArmy(marks) {
  const rules = captionOf(marks);
  const { n, traitors, messages } = readArmy(marks);
  if (rules.includes('signers'))
    for (const { from, signers } of messages) assert.equal(signers.at(-1), from, 'the last signer');
  /** @param {Message} message */
  const isValid = ({ order, signers }) =>
    signers.every(
      (signer, i) =>
        traitors.includes(signer) ||
        messages.some(
          (one) => one.order === order && `${one.signers}` === `${signers.slice(0, i + 1)}`,
        ),
    );
  return range(n).map((id) => {
    const inbox = messages.filter((message) => message.to === id && isValid(message));
    const orders = inbox.map(({ order }) => order);
    const said = (/** @type {number} */ sender) =>
      inbox.find(({ from }) => from === sender)?.order ?? 'R';
    if (rules.includes('exactly one valid order'))
      return new Set(orders).size === 1 ? orders[0] : 'R';
    if (rules.includes('counts each message')) return majority(rules, orders, said(0));
    if (rules.includes('OM(0)')) return said(0);
    return majority(
      rules,
      range(n)
        .filter((other) => other !== id)
        .map(said),
    );
  });
}

/**
 * Reads a tree of reports, and returns the id of its general and the order that it decides.
 * @param {Mark[]} marks
 */
export function solveTree(marks) {
  const rules = captionOf(marks);
  const tree = marks.slice(
    0,
    marks.findIndex(({ style }) => style === 'caption'),
  );
  const circles = styled(tree, /^(sure|empty-disc)/);
  const edges = styled(tree, /^(branch|silence)/).map(({ points }) =>
    points.map((end) => nearest(circles, end)),
  );
  /** @param {Mark} circle */
  const orderIn = ({ style }) => style.split('.')[1]?.toUpperCase();
  /** @type {(circle: Mark) => string} */
  function resolve(circle) {
    const votes = edges.filter(([parent]) => parent === circle).map(([, child]) => resolve(child));
    return votes.length > 0
      ? majority(rules, votes)
      : (orderIn(circle) ?? assert.fail('an empty leaf'));
  }
  const order = rules.includes('counts each message')
    ? majority(rules, circles.map(orderIn), orderIn(circles[0]))
    : resolve(circles[0]);
  return { node: numbersIn(rules)[0], order };
}

/**
 * Reads the decision from a tree of reports: from the line for it, or else from the root, if that is a
 * majority.
 * @param {Mark[]} marks
 * @returns {string | undefined} A, R or `blank`; undefined if the figure has no place for it
 */
export function treeAnswer(marks) {
  const rules = captionOf(marks);
  const [, written] = /Decision: (\w)/.exec(rules) ?? [];
  if (written) return written === '_' ? 'blank' : written.toUpperCase();
  const [root] = styled(marks, /^(sure|empty-disc)/);
  if (root.style === 'empty-disc') return 'blank';
  return 'branch' in root.data ? root.style.slice(-1).toUpperCase() : undefined;
}

/**
 * Reads the rows of a vote's table, if it begins with the initial values.
 * @param {Mark[]} marks
 */
export function voteTable(marks) {
  assert.ok(
    marks.some(({ text }) => text === 'round 1'),
    'the table lacks round 1',
  );
  const columns = labels(marks, /^axis-text/);
  const rows = group(labels(marks, /^cell-text/), ({ y }) => Math.round(y));
  return sort(rows, ([y]) => y).map(([, cells]) =>
    columns.map(({ x }) => cells.find((cell) => Math.abs(cell.x - x) < 1)?.text),
  );
}

/**
 * The value that a node takes, or undefined if it keeps its own.
 * @param {string} rules
 * @param {string[]} votes in the order of the neighbours' ids
 */
function winnerOf(rules, votes) {
  const most = Math.max(...votes.map((vote) => count(votes, vote)));
  const tied = [...new Set(votes)].filter((vote) => count(votes, vote) === most);
  if (rules.includes('more than half')) return tied.find(() => 2 * most > votes.length);
  if (rules.includes('at least two thirds')) return tied.find(() => 3 * most >= 2 * votes.length);
  if (tied.length < 2 || rules.includes('lowest-numbered neighbour')) return tied[0];
  if (rules.includes('first in the alphabet')) return tied.sort()[0];
  assert.match(rules, /In a tie, it keeps its value/);
  return undefined;
}

/**
 * The rows of a vote's table, from the start. A liar that has no neighbour has no value.
 * @param {Mark[]} marks
 */
export function solveVote(marks) {
  const rules = captionOf(marks);
  const columns = labels(marks, /^axis-text/);
  const cells = columns.map(({ x }) =>
    labels(marks, /^cell-text/).find((cell) => Math.abs(cell.x - x) < 1),
  );
  const ids = range(cells.length);
  /** @type {(one: number, other: number) => boolean} */
  const isEdge = (one, other) =>
    one !== other &&
    new RegExp(`All nodes are neighbours| (${one}–${other}|${other}–${one})\\b`).test(rules);
  const isSync = rules.includes('All nodes vote at the same time');
  const order = isSync ? ids : numbersIn(rules.match(/in the order [\d, ]*/)?.[0] ?? '');
  const stable = Number(rules.match(/last (\d+) turns/)?.[1] ?? Infinity);
  const rows = [cells.map((cell) => cell?.text ?? '')];
  const hasStopped = (/** @type {number} */ id) =>
    rows.length > Math.max(1, stable) &&
    new Set(rows.slice(-stable - 1).map((row) => row[id])).size === 1;
  while (marks.some(({ text }) => text === `round ${rows.length}`)) {
    const before = rows[rows.length - 1];
    const row = [...before];
    for (const id of order) {
      if (cells[id]?.style !== 'cell-text' || hasStopped(id)) continue;
      const votes = (isSync ? before : row).filter((_, other) => isEdge(id, other));
      if (rules.includes('and its own')) votes.push(row[id]);
      row[id] = winnerOf(rules, votes) ?? row[id];
    }
    rows.push(row);
  }
  return rows;
}

/**
 * The names of the blocks that are not in the longest chain.
 * @param {Mark[]} marks a block tree
 */
export function solveForks(marks) {
  const blocks = labels(marks, /^(cell-text|title-)/).filter(({ text }) =>
    /^\d+[a-z]*$/.test(text),
  );
  const parents = new Map(
    styled(marks, /^link-/).map(({ points }) => [
      nearest(blocks, points[points.length - 1]),
      nearest(blocks, points[0]),
    ]),
  );
  /** @type {(block?: Label) => Label[]} */
  const chainTo = (block) => (block ? [block, ...chainTo(parents.get(block))] : []);
  const chains = blocks.map(chainTo);
  const longest = greatest(chains, ({ length }) => length) ?? [];
  assert.equal(chains.filter(({ length }) => length === longest.length).length, 1, 'a tie');
  assert.deepEqual(styled(marks, /^block-gap/), [], 'blocks are omitted');
  return blocks.filter((block) => !longest.includes(block)).map(({ text }) => text);
}

/**
 * The general whose branch is open, and the orders in it.
 * @param {Mark[]} marks a tree of reports
 */
export function openBranch(marks) {
  const sources = labels(marks, /^twig/).filter(({ text }) => text.startsWith('from'));
  const circles = styled(marks, /^(sure|empty-disc)/);
  const orders = sources.map((source) => nearest(circles, source).style.slice(-1).toUpperCase());
  return { sender: sources[0].text.slice('from '.length), orders };
}

/**
 * Reads the value and the neighbours of each node, by id.
 * @param {Mark[]} marks the stage of a small vote
 */
export function seeGraph(marks) {
  const letters = labels(marks, /^disc-letter/);
  const nodes = sort(labels(marks, /^disc-name/), idOf).map((name) => nearest(letters, name));
  const edges = styled(marks, /^link/).flatMap(({ points }) =>
    range(0, points.length, 2).map((i) =>
      points.slice(i, i + 2).map((end) => nodes.indexOf(nearest(nodes, end))),
    ),
  );
  return nodes.map((node, id) => ({
    value: node.text,
    neighbours: sort(edges.flatMap(([a, b]) => (a === id ? b : b === id ? a : []))),
  }));
}

/**
 * Reads the same as `seeGraph` from the description for screen readers.
 * @param {string} text
 */
export const hearGraph = (text) =>
  Array.from(text.matchAll(/Node \d+ holds (\w)\. ([^.]*)/g), ([, value, rest]) => ({
    value,
    neighbours: numbersIn(rest),
  }));
