// The Story of a majority vote, its headline, its badges, and the sentences about its events.

import { ticksIn } from '../../record.js';
import { areCounts, areNodes, countOf, fact, labels, sentence } from '../oracle.js';
import { correctSoFar, fitsVerdict } from '../shared/verdicts.js';
import {
  countsOwnVote,
  decisionAt,
  endOf,
  ENOUGH,
  honestAt,
  isFinished,
  isSync,
  leadersOf,
  roundAt,
  ruleIn,
  runningAt,
  valueAt,
  valuesAt,
} from './vote.js';

/** @import { RunRecord } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

export const GROUP = '{honest nodes still running|honest nodes|correct nodes}';

/**
 * @param {RunRecord} run
 * @param {number} tick
 * @param {string} words of `GROUP`
 */
export function groupAt(run, tick, words) {
  if (words.includes('correct')) return run.correct;
  return words.includes('still run') ? runningAt(run, tick) : honestAt(run, tick);
}

/** @type {(values: string[], value: string) => boolean} */
const areAll = (values, value) => values.length > 0 && values.every((one) => one === value);

/** @type {(context: Context, kind: string, node: number, value: string) => boolean} */
const hasHappened = ({ run, tick }, kind, node, value) =>
  run.at(tick, kind).some((event) => event.node === node && event.value === value);

/** @type {(run: RunRecord, winner: string, other: string) => boolean} */
function hasRarerWon(run, winner, other) {
  const inputs = run.correct.map((node) => run.inputs[node]);
  const hasWon = areAll(valuesAt(run, run.end, run.correct), winner);
  return hasWon && countOf(other, inputs) > countOf(winner, inputs);
}

/** @type {(context: Context, property: string) => boolean} */
const isViolated = ({ run, tick }, property) =>
  run.verdicts.findLast((one) => one.property === property && Math.min(one.tick, run.end) <= tick)
    ?.verdict === 'violated';

/** The sentences that Ben-Or has, too. */
export const ofAllVotes = [
  sentence(`The ${GROUP} had {counts} as their initial values.`, ({ run }, group, counts) => {
    const inputs = groupAt(run, -1, group).map((node) => run.inputs[node]);
    return areCounts(counts, inputs);
  }),
  sentence('and {number} [has|have] decided.', ({ run, tick, group }, count) => {
    /** @type {number[]} */
    const nodes = group;
    return count === nodes.filter((node) => decisionAt(run, tick, node)).length;
  }),
  sentence('{node} decided {value}, but {node} decided {value}.', (context, ...said) => {
    const { run, tick } = context;
    const [one, value, other, otherValue] = said;
    const decisions = [one, other].map((node) => decisionAt(run, tick, node));
    return value !== otherValue && String(decisions) === String([value, otherValue]);
  }),
];

const start = [
  sentence('{nodes} may crash.', ({ run }, nodes) => {
    return run.settings.strategy === 'crash' && areNodes(nodes, run.faultyAtStart);
  }),
  sentence('{nodes} [is a liar|are liars].', ({ run }, nodes) => {
    const mayLie = !['crash', 'silent', 'honest'].includes(run.settings.strategy);
    return mayLie && areNodes(nodes, run.faultyAtStart);
  }),
  sentence('{nodes} [is|are] silent.', ({ run }, nodes) => {
    return run.settings.strategy === 'silent' && areNodes(nodes, run.faultyAtStart);
  }),
  sentence(
    `Each node hears {all the others|only its neighbours} and adopts the value with ${ENOUGH}.`,
    ({ run }, whom, enough) =>
      (whom === 'all the others') === (run.algorithm === 'majority') &&
      !run.settings.sample &&
      ruleIn(enough) === run.settings.rule,
  ),
  sentence('Every node copies the vote of one random neighbour on each turn.', ({ run }) => {
    return run.settings.sample === '1' && !countsOwnVote(run);
  }),
  sentence(
    'Every node asks {itself and |}{number} random neighbour[s|] on each turn.',
    ({ run }, itself, count) =>
      count === Number(run.settings.sample) && Boolean(itself) === countsOwnVote(run),
  ),
  sentence(`It adopts the value with ${ENOUGH}.`, ({ run }, enough) => {
    return ruleIn(enough) === run.settings.rule;
  }),
];

const rounds = [
  sentence(
    'In round {number}, {number} node[ changed its value|s changed their values].[ The count is now {counts}.|]',
    ({ run, tick }, round, count, counts) => {
      const [from, to] = [endOf(run, round - 1), endOf(run, round)];
      // The stage shows no value for a liar or a crashed node.
      const nodes = runningAt(run, to);
      const changed = nodes.filter(
        (node) => valueAt(run, to, node) !== (valueAt(run, from, node) ?? run.inputs[node]),
      );
      if (!isFinished(run, round)) return false;
      if (counts && !areCounts(counts, valuesAt(run, to, nodes))) return false;
      return count > 0 && count === changed.length && roundAt(run, tick) === round;
    },
  ),
  sentence(
    `{At the start|After round \\d+|In round \\d+}, the ${GROUP} hold {counts}[.|,]`,
    (context, when, group, counts) => {
      const { run, tick } = context;
      context.group = groupAt(run, tick, group);
      const values = valuesAt(run, tick, context.group);
      return when === valuesDate(run, tick) && values.length > 0 && areCounts(counts, values);
    },
  ),
  fact('the Story of a vote names its rounds only in its sentences', ({ story }, _, expect) => {
    for (const { label, text } of story) expect(label, '', text);
  }),
  fact('the headline has the round and the values of the picture', (moment, run, expect) => {
    /** @param {number} tick */
    const stateAt = (tick) => {
      const nodes = runningAt(run, tick);
      const decided = nodes.filter((node) => decisionAt(run, tick, node)).length;
      const values = valuesAt(run, tick, nodes).sort().join('');
      return values && { when: valuesDate(run, tick), values, decided };
    };
    const headline = moment.passages.find(({ view }) => view === 'headline');
    const now = stateAt(moment.tick);
    if (headline && now) expect(stateAt(headline.tick), now, headline.text);
  }),
];

const events = [
  sentence('{node} started with the value {value}.', (context, node, value) => {
    return hasHappened(context, 'hold', node, value) && context.run.inputs[node] === value;
  }),
  sentence(
    '{node} changed its value to {value} in round {number}.',
    (context, node, value, round) => {
      const { run, tick } = context;
      return hasHappened(context, 'hold', node, value) && round === Math.max(1, roundAt(run, tick));
    },
  ),
  sentence('{node} decided {value} in round {number}.', (context, node, value, round) => {
    const { run, tick } = context;
    return hasHappened(context, 'decide', node, value) && round === Math.max(1, roundAt(run, tick));
  }),
  sentence('{node} became {a liar|faulty}.', ({ run, tick }, node, role) => {
    const isCorrupted = run.at(tick, 'corrupt').some((one) => one.node === node);
    return isCorrupted && (role === 'faulty' || run.settings.strategy !== 'crash');
  }),
  sentence(
    'After round {number}, an observer saw that the nodes agreed on {value}.[ The nodes were not told.|]',
    ({ run, tick }, round, value) => {
      const end = endOf(run, round);
      const watched = runningAt(run, end).filter((node) => !run.everChosen.includes(node));
      const isUnanimous = valuesAt(run, end, watched).every((one) => one === value);
      const isSeen = run.all('unanimous').some((one) => one.round === round && one.value === value);
      return isSeen && isUnanimous && end <= tick;
    },
  ),
];

const ending = [
  sentence(
    '[After {number} round[s|]|In the end], the nodes still disagree.',
    ({ run, tick }, rounds) => {
      const values = new Set(valuesAt(run, tick, run.correct));
      // A round in which nothing is sent has no events, but the timers of the nodes still fire.
      const isOver = !rounds || (rounds === Number(run.settings.rounds) && isFinished(run, rounds));
      return values.size > 1 && tick === run.end && isOver;
    },
  ),
  sentence(
    `All ${GROUP} agreed on {value} after {number} round[s|].`,
    ({ run }, group, value, count) => {
      const nodes = groupAt(run, run.end, group);
      /** @param {number} tick */
      const agree = (tick) => {
        const running = nodes.filter((node) => !run.isCrashed(tick, node));
        return valuesAt(run, tick, running).every((one) => one === value);
      };
      const isKept = areAll(valuesAt(run, run.end, nodes), value);
      return isFinished(run, count) && agree(endOf(run, count)) && isKept;
    },
  ),
  sentence(`All ${GROUP} agree on {value}.`, ({ run, tick }, group, value) =>
    areAll(valuesAt(run, tick, groupAt(run, tick, group)), value),
  ),
  sentence(
    '{value} won, although more nodes started with {value}.',
    ({ run, tick }, winner, other) =>
      run.faulty.length === 0 && tick === run.end && hasRarerWon(run, winner, other),
  ),
  sentence(
    'The correct nodes hold {value}, but {value} was more common among them at the start.',
    ({ run }, winner, other) => hasRarerWon(run, winner, other),
  ),
  sentence(
    'The correct nodes hold {value}, but none of them started with it.',
    ({ run }, value) => {
      const hasWon = areAll(valuesAt(run, run.end, run.correct), value);
      return hasWon && run.correct.every((node) => run.inputs[node] !== value);
    },
  ),
  sentence('A less common value won:', (context) => {
    const isNeutral = context.verdict !== 'violated' && context.run.faulty.length === 0;
    return isNeutral && isViolated(context, 'validity');
  }),
  sentence('Validity is violated[.|:]', (context) => {
    const isRed = (context.verdict ?? 'violated') === 'violated';
    return isRed && isViolated(context, 'validity') && context.run.faulty.length > 0;
  }),
  sentence('{node} holds {value}, but {node} holds {value}.', ({ run, tick }, ...said) => {
    const [one, value, other, otherValue] = said;
    const areCorrect = run.correct.includes(one) && run.correct.includes(other);
    const values = valuesAt(run, tick, [one, other]);
    return areCorrect && value !== otherValue && String(values) === String([value, otherValue]);
  }),
  sentence('The run ends at {number} ms.', ({ run }, ms) => {
    const haveDecided = run.correct.every((node) => decisionAt(run, run.end, node));
    return ticksIn(ms) === run.end && (haveDecided || run.settings.stop === 'agreed');
  }),
  fact('the Story says if an invalid value has won', ({ story, tick }, run, expect) => {
    const [winner, ...others] = new Set(valuesAt(run, run.end, run.correct));
    const inputs = run.correct.map((node) => run.inputs[node]);
    const parsed = run.settings.sample && run.faulty.length > 0 ? inputs : leadersOf(inputs);
    if (tick < run.end || run.report.limit || !winner || others.length > 0) return;
    const isTold = /won, although|more common|none of them started/.test(
      story[story.length - 1].text,
    );
    expect(isTold, !parsed.includes(winner));
  }),
];

const definitions = [
  sentence('In the end, all correct nodes hold the same value.', (context) => {
    const { run, tick } = context;
    const values = new Set(correctSoFar(run, tick).map((node) => valueAt(run, tick, node)));
    return fitsVerdict(context, { holds: values.size <= 1, applies: values.size > 0 });
  }),
  sentence(
    'If the correct nodes converge, they do so on a value that was the most common among them at the start.',
    (context) => {
      const { run, tick } = context;
      const nodes = correctSoFar(run, tick);
      const values = valuesAt(run, tick, nodes);
      const applies = areAll(values, values[0]);
      const holds =
        !applies || leadersOf(nodes.map((node) => run.inputs[node])).includes(values[0]);
      // The badge "A less common value won" has a neutral colour.
      return isViolated(context, 'validity') ? !holds : fitsVerdict(context, { holds, applies });
    },
  ),
  sentence(
    'If the correct nodes converge, they do so on a value that one of them started with.',
    (context) => {
      const { run, tick } = context;
      const nodes = correctSoFar(run, tick);
      const values = valuesAt(run, tick, nodes);
      const applies = areAll(values, values[0]);
      const holds = !applies || nodes.some((node) => run.inputs[node] === values[0]);
      return fitsVerdict(context, { holds, applies });
    },
  ),
  ...labels('No two honest nodes decide differently, even if one of them crashes later.'),
];

/**
 * Since when the values at a tick are held, as the table of the rounds has it. If all vote at once,
 * they are those of the last round that has ended.
 * @type {(run: RunRecord, tick: number) => string}
 */
function valuesDate(run, tick) {
  const current = roundAt(run, tick);
  const hasEnded = current === 0 || (tick >= endOf(run, current) && isFinished(run, current));
  const round = isSync(run) && !hasEnded ? current - 1 : current;
  return round === 0 ? 'At the start' : `${isSync(run) ? 'After' : 'In'} round ${round}`;
}

export const oracles = [...ofAllVotes, ...start, ...rounds, ...events, ...ending, ...definitions];
