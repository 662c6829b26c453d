// What the end of a vote's Story says about further rounds, and about the choices of the model.

import { recordOf } from '../../record.js';
import { fact, sentence } from '../oracle.js';
import {
  countsOwnVote,
  endOf,
  followsRule,
  isFinished,
  isSync,
  leadersOf,
  neighboursOf,
  roundAt,
  turnsOf,
  valueAt,
  valuesAt,
  winnerOf,
} from './vote.js';

/** @import { RunRecord } from '../../record.js' */

/** For how many rounds a vote is continued to test a prediction. */
const FURTHER = 6;

/**
 * Whether all nodes would go on voting, and all their votes would arrive in time.
 * @param {RunRecord} run
 */
const isUndisturbed = ({ scenario }) => !/schedule|loss|churn|p2psimpy|stop=decided/.test(scenario);

/**
 * The values that a node may have after a turn in which each draw gives the same vote.
 * @type {(run: RunRecord, own: string, vote: string) => string[]}
 */
function resultsOf(run, own, vote) {
  const { sample, rule, tie } = run.settings;
  const votes = [...Array(Number(sample)).fill(vote), ...(countsOwnVote(run) ? [own] : [])];
  const tied = leadersOf(votes);
  if (rule !== 'plurality' || tied.length === 1) return [winnerOf(rule, votes) ?? own];
  return { first: [vote], own: [own], lowest: [tied.toSorted()[0]] }[tie] ?? tied;
}

/**
 * The values after the next round, if they are the same whichever neighbours are drawn.
 * @type {(run: RunRecord, values: string[]) => string[] | null}
 */
function successorOf(run, values) {
  const next = values.flatMap((own, node) => {
    const results = neighboursOf(run, node).flatMap((id) => resultsOf(run, own, values[id]));
    return results.length > 0 ? [...new Set(results)] : own;
  });
  return next.length === values.length ? next : null;
}

/**
 * The values after the last finished round.
 * @param {RunRecord} run
 */
function lastValues(run) {
  const round = roundAt(run, run.end);
  return valuesAt(run, endOf(run, isFinished(run, round) ? round : round - 1), run.nodes);
}

/**
 * After how many rounds a sampled vote is certain to repeat its disagreement: 1, 2, or else 0.
 * @param {RunRecord} run
 */
function periodOf(run) {
  if (!run.settings.sample || !isUndisturbed(run) || run.faulty.length > 0) return 0;
  const values = lastValues(run);
  const next = successorOf(run, values);
  if (!next || new Set(values).size < 2) return 0;
  if (String(next) === String(values)) return 1;
  return isSync(run) && String(successorOf(run, next)) === String(values) ? 2 : 0;
}

/** @type {(run: RunRecord, fits: (own: string, heard: string[]) => boolean) => boolean} */
function holdsForAll(run, fits) {
  const values = lastValues(run);
  return values.every((own, node) =>
    fits(
      own,
      neighboursOf(run, node).map((id) => values[id]),
    ),
  );
}

/** @param {RunRecord} run */
const haveAgreed = (run) => new Set(valuesAt(run, run.end, run.correct)).size === 1;

export const oracles = [
  sentence(
    'After {number} round[s|], the nodes are stuck, and will never agree.',
    ({ run }, rounds) => {
      const keys = run.scenario.replace(/&(rounds|until)=\w+/g, '');
      const longer = recordOf(`${keys}&rounds=${rounds + FURTHER}`);
      const isOver = rounds === Number(run.settings.rounds) && isFinished(run, rounds);
      return isOver && periodOf(run) > 0 && longer.all('unanimous').length === 0;
    },
  ),
  sentence('All neighbours of a node hold the same value, so the draws do not matter.', ({ run }) =>
    holdsForAll(run, (_, heard) => new Set(heard).size <= 1),
  ),
  sentence(
    'As all vote at the same time, neighbours swap their values for ever.',
    ({ run }) => periodOf(run) === 2,
  ),
  sentence(
    'No edge connects nodes with different values, so no value can change.',
    ({ run }) =>
      periodOf(run) === 1 && holdsForAll(run, (own, heard) => heard.every((one) => one === own)),
  ),
  sentence(
    'One neighbour’s vote never beats a node’s own, so no value can change.',
    ({ run }) =>
      periodOf(run) === 1 && String([resultsOf(run, 'a', 'b'), resultsOf(run, 'b', 'a')]) === 'a,b',
  ),
  fact('the Story says if a sampled vote can never agree', ({ story }, run, expect) => {
    if (run.report.limit?.code === 'rounds' && periodOf(run) > 0)
      expect(/will never agree/.test(story[story.length - 1].text), true);
  }),
  sentence(
    'The agreement would not last: sooner or later, an honest node would take {value} from {node}.',
    ({ run }, value, liar) => {
      const alwaysHeard = (/** @type {number} */ node) =>
        ({ stubborn: run.inputs[liar], split: 'ab'[node % 2] })[run.settings.strategy];
      // In each round, a neighbour has the same positive chance to draw only the liar.
      const mayTake = neighboursOf(run, liar)
        .filter((node) => run.correct.includes(node) && alwaysHeard(node) === value)
        .map((node) => String(valueAt(run, run.end, node)))
        .some((own) => own !== value && resultsOf(run, own, value).includes(value));
      return haveAgreed(run) && isUndisturbed(run) && run.isByzantine(run.end, liar) && mayTake;
    },
  ),
  sentence(
    'With two neighbours and this tie rule, a node just copies the first one.',
    ({ run }) => {
      const { sample, rule, tie } = run.settings;
      const hasTwo = run.nodes.every((node) => neighboursOf(run, node).length === 2);
      return hasTwo && !sample && !countsOwnVote(run) && rule === 'plurality' && tie === 'first';
    },
  ),
  sentence(
    'The observer ended the run without checking whether faulty nodes could undo the agreement later.',
    ({ run }) =>
      run.settings.stop === 'agreed' &&
      !run.report.limit &&
      run.all('unanimous').length > 0 &&
      haveAgreed(run) &&
      run.faulty.length > 0,
  ),
  sentence(
    'When nodes vote one by one, a neighbour’s last vote stays valid until a new one arrives: for ever, if that neighbour stays crashed or cut off.',
    // `turnsOf` counts the latest vote of each neighbour, however old. Most faults hit the first nodes.
    ({ run }) =>
      !isSync(run) &&
      run.correct
        .slice(0, 12)
        .every((node) => turnsOf(run, node).every((turn) => followsRule(run, turn))),
  ),
  fact('the Story says if the vote of a crashed node stays valid', ({ story }, run, expect) => {
    if (run.all('crash').length > 0)
      expect(/last vote stays valid/.test(story[story.length - 1].text), !isSync(run));
  }),
];
