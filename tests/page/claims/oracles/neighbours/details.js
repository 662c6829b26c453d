// What is said about one node of a majority vote: in Details, for screen readers, and in the bubble
// or caption that explains its turn.

import { areCounts, areIds, areNodes, countOf, fact, labels, sentence } from '../oracle.js';
import {
  countsIn,
  countsOwnVote,
  decisionAt,
  ENOUGH,
  flawOf,
  hasNoise,
  isTieBroken,
  isWithoutMessages,
  justBefore,
  lastChange,
  lastDraw,
  lastTurn,
  lookOf,
  neighboursOf,
  roundAt,
  ruleIn,
  valueAt,
  winnerOf,
} from './vote.js';

/** @import { Context } from '../oracle.js' */
/** @import { Turn } from './vote.js' */

const NEIGHBOURS = String.raw`\d+ (?:× [a-h?]|liars?|crashed)`;
/** The words with which Details report each flaw of a vote. */
const FLAWS = {
  lie: 'lied',
  'altered or forged vote': 'altered or forged',
  'outdated vote': 'out of date',
};

/**
 * The node that a passage is about. Each line of a bubble is a passage of its own.
 * @param {Context} context
 * @returns {number}
 */
const nodeOf = ({ node, mark }) => node ?? mark?.data.explains;

const isStubborn = (run, tick, node) =>
  run.settings.strategy === 'stubborn' && run.isByzantine(tick, node);

/** @type {(run: Context['run'], turn: Turn) => number[]} */
const downSenders = (run, { votes, tick }) =>
  votes.map(({ from }) => from).filter((node) => run.isDown(tick - 1, node));

/**
 * Whether a list such as "2 × A, 1 liar" counts some nodes at a tick.
 * @type {(list: string, run: Context['run'], tick: number, nodes: number[]) => boolean}
 */
function areLooks(list, run, tick, nodes) {
  const looks = nodes.flatMap((one) => lookOf(run, tick, one) ?? []);
  const faulty = Array.from(list.matchAll(/(\d+) (liar|crashed)/g), ([, count, look]) => [
    look,
    Number(count),
  ]);
  return areCounts({ ...countsIn(list), ...Object.fromEntries(faulty) }, looks);
}

/**
 * A sentence about the last turn of the node. It is false if there has been none.
 * @param {string} pattern
 * @param {(turn: Turn, context: Context, ...values: any[]) => unknown} isTrue
 */
const aboutTurn = (pattern, isTrue) =>
  sentence(pattern, (context, ...values) => {
    context.turn ??= lastTurn(context.run, context.tick, nodeOf(context));
    return context.turn && isTrue(context.turn, context, ...values);
  });

/** @type {(turn: Turn, context: Context, round: number) => boolean} */
const isInRound = (turn, { run }, round) => Math.max(1, roundAt(run, turn.tick)) === round;

const reasons = [
  sentence('It has kept its initial value, {value}[.|,|]', ({ run, tick, node = -1 }, value) => {
    return run.inputs[node] === value && !lastChange(run, tick, node);
  }),
  sentence('It last changed its value in round {number}[.|,]', (context, round) => {
    context.turn = lastChange(context.run, context.tick, nodeOf(context));
    return context.turn && isInRound(context.turn, context, round);
  }),
  aboutTurn('In round {number},', isInRound),
  aboutTurn(
    '[it is affected by noise, so it ignores the votes and adopts a random value.|when it adopted a random value because of noise.|noise: a random value]',
    ({ isNoise }) => isNoise,
  ),
  fact('Details say if noise replaced the turn that they explain', (moment, run, expect) => {
    const explained = isWithoutMessages(run) ? lastChange : lastTurn;
    for (const { view, node, text } of hasNoise(run) ? moment.passages : []) {
      const turn = view === 'details' && node !== undefined && explained(run, moment.tick, node);
      // The Details of a liar explain no turn.
      if (turn && !run.isByzantine(moment.tick, node))
        expect(/ noise[,.]/.test(text), turn.isNoise, text);
    }
  }),
  aboutTurn(
    'it receives no votes.',
    ({ votes, isNoise }, { run }) => !run.settings.sample && !isNoise && votes.length === 0,
  ),
  aboutTurn('{nodes} say[s|] {value}{[;.]}', ({ votes }, context, nodes, value, end) => {
    const senders = votes.filter((vote) => vote.value === value).map(({ from }) => from);
    context.listed = (context.listed ?? 0) + senders.length;
    return areNodes(nodes, senders) && (end === '.') === (context.listed === votes.length);
  }),
  aboutTurn('It has received no vote from {nodes}.', ({ asked, votes }, _, nodes) => {
    const silent = asked.filter((one) => votes.every(({ from }) => from !== one));
    return areNodes(nodes, silent);
  }),
  aboutTurn('Its own value, {value}, also counts as a vote.', ({ before }, { run }, value) => {
    return countsOwnVote(run) && before === value;
  }),
  aboutTurn(
    `{value} has ${ENOUGH}: {number} of {number}.`,
    ({ values, after }, _, value, enough, count, all) =>
      winnerOf(ruleIn(enough), values) === value &&
      after === value &&
      count === countOf(value, values) &&
      all === values.length,
  ),
  aboutTurn(`No value has ${ENOUGH}.`, ({ values, before, after }, _, enough) => {
    return values.length > 0 && !winnerOf(ruleIn(enough), values) && before === after;
  }),
  aboutTurn('[So it |]keeps {value}[.|,|]', ({ before, after }, _, value) => {
    return before === value && after === value;
  }),
  aboutTurn('So it changes from {value} to {value}[.|,|]', ({ before, after }, _, was, is) => {
    return before === was && after === is && was !== is;
  }),
  aboutTurn(
    `[The vote[s|] from |]{nodes} [was |were |]{${Object.values(FLAWS).join('|')}}.`,
    (turn, { run }, nodes, words) => {
      const [flaw] = Object.entries(FLAWS).find((entry) => entry[1] === words) ?? [];
      const votes = turn.votes.filter((vote) => flawOf(run, turn, vote) === flaw);
      const senders = votes.map(({ from }) => from);
      return areNodes(nodes, senders);
    },
  ),
  aboutTurn(
    '{nodes} [was down, so its last vote|were down, so their last votes] counted.',
    (turn, { run }, nodes) => areNodes(nodes, downSenders(run, turn)),
  ),
  fact(
    'Details name an own vote, and each vote that is a lie, altered, late or from a node that is down',
    (moment, run, expect) => {
      if (isWithoutMessages(run)) return;
      for (const { view, node, text } of moment.passages) {
        const turn = view === 'details' && node !== undefined && lastTurn(run, moment.tick, node);
        if (!turn || turn.isNoise || isStubborn(run, moment.tick, node)) continue;
        const flaws = turn.votes.map((vote) => flawOf(run, turn, vote));
        expect(/ also counts as a vote/.test(text), countsOwnVote(run), text);
        expect(/ down, so/.test(text), downSenders(run, turn).length > 0, text);
        for (const [flaw, words] of Object.entries(FLAWS))
          expect(text.includes(` ${words}.`), flaws.includes(flaw), text);
      }
    },
  ),
  sentence('It has decided on this value[.|,|]', ({ run, tick, node = -1 }) => {
    const decision = decisionAt(run, tick, node);
    return decision && decision === valueAt(run, tick, node);
  }),
  sentence(
    '[It is a liar (a Byzantine node), so it may report a different value and does not have to agree|This node is faulty, so its value does not count. It may tell the other nodes something different].',
    ({ run, tick, node = -1 }) => run.isByzantine(tick, node),
  ),
  sentence('A run this large records only the nodes’ values.', ({ run }) => isWithoutMessages(run)),
  ...labels('To see messages and lies, or to add or search for faults, choose at most 256 nodes.'),
];

const explanations = [
  aboutTurn('takes {value}', ({ before, after }, _, value) => before !== value && after === value),
  aboutTurn('tie:', (turn, { run }) => isTieBroken(run, turn, run.settings.tie)),
  ...Object.entries({
    first: 'In a tie, the lowest-numbered neighbour wins.',
    own: 'In a tie, the node keeps its value.',
    random: 'A tie is broken at random.',
    lowest: 'In a tie, the first letter wins.',
  }).map(([tie, text]) => aboutTurn(text, (turn, { run }) => isTieBroken(run, turn, tie))),
  sentence(
    `Its neighbours: {${NEIGHBOURS}(?:, ${NEIGHBOURS})*}[.|,|]`,
    ({ run, tick, node = -1 }, list) => areLooks(list, run, tick, neighboursOf(run, node)),
  ),
  sentence(
    'It has no neighbours[.|,|]',
    ({ run, node = -1 }) => neighboursOf(run, node).length === 0,
  ),
];

const draws = [
  aboutTurn('[it asks|when it asked] {nodes}[.|,]', ({ asked }, { run }, nodes) => {
    return areNodes(nodes, asked) && nodes.length === Number(run.settings.sample);
  }),
  aboutTurn(
    '[it asks |when it asked |]{nodes} {once|twice|\\d+ times}{\\.|,(?= but)|}[,| and|]',
    ({ asked }, context, nodes, often, end) => {
      const times = often === 'once' ? 1 : often === 'twice' ? 2 : parseInt(often);
      const meant = asked.filter((node) => countOf(node, asked) === times);
      context.draws = (context.draws ?? 0) + meant.length;
      const isComplete = context.draws === Number(context.run.settings.sample);
      return areNodes(nodes, meant) && Boolean(end) === isComplete;
    },
  ),
  aboutTurn('but receives no votes.', ({ votes }) => votes.length === 0),
  aboutTurn('asked {ids}', (turn, { run }, ids) => {
    return run.settings.sample && areIds(ids, turn.asked);
  }),
  sentence(
    `In round {number}, it asked {${NEIGHBOURS}(?:, ${NEIGHBOURS})*}[.|,|]`,
    (context, round, list) => {
      const { run, tick } = context;
      const turn = lastDraw(run, tick, nodeOf(context));
      return (
        turn && isInRound(turn, context, round) && areLooks(list, run, justBefore(turn), turn.asked)
      );
    },
  ),
  fact('Details say whom a node asked, and if a vote was missing', (moment, run, expect) => {
    for (const { view, node, text } of moment.passages) {
      const turn = view === 'details' && node !== undefined && lastDraw(run, moment.tick, node);
      if (!turn || isStubborn(run, moment.tick, node)) continue;
      expect(/ it ask(s|ed) /.test(text), true, text);
      const isMissing = turn.votes.length < new Set(turn.asked).size;
      if (!isWithoutMessages(run)) expect(/ no vote/.test(text), isMissing, text);
    }
  }),
];

const stubbornness = [
  sentence('It is stubborn, so it ignores the votes that it receives[.|,|]', (context) =>
    isStubborn(context.run, context.tick, nodeOf(context)),
  ),
  fact('Details give a stubborn node no value but the one that it sends', (moment, run, expect) => {
    for (const { view, node, text } of moment.passages)
      if (view === 'details' && node !== undefined && isStubborn(run, moment.tick, node))
        expect(/So it (keeps|changes)/.test(text), false, text);
  }),
];

const descriptions = [
  sentence('[Faulty|Byzantine,]', ({ run, tick, node = -1 }) => run.isByzantine(tick, node)),
  sentence('holds {value}[,|]', ({ run, tick, node = -1 }, value) => {
    return valueAt(run, tick, node) === value;
  }),
  sentence('has no value yet[,|]', ({ run, tick, node = -1 }) => !valueAt(run, tick, node)),
  sentence('decided: {value}[,|]', ({ run, tick, node = -1 }, value) => {
    return decisionAt(run, tick, node) === value;
  }),
];

export const oracles = [...draws, ...reasons, ...explanations, ...stubbornness, ...descriptions];
