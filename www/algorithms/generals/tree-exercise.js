// Builds the exercise in which the user works out the majorities in a tree of reports
// (lessons/tasks/tree.js). The reports, the votes and the decision are those that the core has
// recorded.

import { sort } from 'd3-array';
import { capitalize, t } from '../../i18n/index.js';
import { hasNamedOrders } from '../../trace/votes.js';
import { nodePhrase } from '../../ui/names.js';
import { valueMarkup } from '../../ui/values.js';
import { withLegend } from '../../views/stage/legend.js';
import { branchName } from './branch.js';
import { treeObstacle } from './exam.js';
import { shortName } from './graph/rounds.js';
import { treeLegendEntries } from './inbox-view.js';
import { COMMANDER } from './orders.js';
import { hideMajorities, treePicture } from './report-tree.js';
import { votesOf } from './votes.js';

/** @import { Blank, TreeExercise } from '../../store/algorithm-ui.js' */
/** @import { Scene } from '../../views/stage/scene.js' */

/** @typedef {{ from: number, order: string }} Vote `order` is `a`, `r` or `lost` */

/** In px. */
const TREE_WIDTH_MAX = 400;

/** @param {Scene} scene */
const orderChoices = ({ trace }) =>
  ['a', 'r'].map((value) => ({
    value,
    label: valueMarkup(trace.header, value),
    short: `{${value}:${value.toUpperCase()}}`,
  }));

/**
 * What a general has received in a branch: the order of the branch's lieutenant, and each other
 * one's report of it.
 * @param {Scene['trace']} trace
 * @param {number} general
 * @param {number} lieutenant
 * @returns {Vote[]}
 */
function reportsTo({ header, reports }, general, lieutenant) {
  const { node, branch, from, value, missing } = reports;
  const rows = [...node.keys()].filter(
    (row) => node[row] === general && branch[row] === lieutenant,
  );
  return sort(rows, (row) => (from[row] === lieutenant ? -1 : from[row])).map((row) => ({
    from: from[row],
    order: missing[row] ? 'lost' : header.values[value[row]],
  }));
}

/**
 * A blank for the majority of some votes.
 * @param {Scene} scene
 * @param {'branch' | 'result'} kind selects the texts
 * @param {{ node: number, votes: Vote[], result: number | null }} majority `node` is the general
 *   that the question names, and `result` an index into `header.values`
 * @returns {Blank}
 */
function majorityBlank(scene, kind, { node, votes, result }) {
  const { header } = scene.trace;
  const answer = header.values[result ?? -1];
  const a = votes.filter(({ order }) => order === 'a').length;
  const r = votes.length - a;
  const items = votes.map(({ from, order }) => {
    const value = order === 'lost' ? t('stage-missing') : valueMarkup(header, order);
    return `${capitalize(nodePhrase(header, from))}: ${value}`;
  });
  const args = { node: nodePhrase(header, node), votes: items.join('; ') };
  return {
    label: kind === 'result' ? t('graph-column.decision') : shortName(scene, node),
    question: t(`worksheet-question.${kind}`, args),
    facts: t(`worksheet-facts.${kind}`, args),
    answer,
    reason: t('worksheet-majority', {
      kind,
      a,
      r,
      attack: valueMarkup(header, 'a'),
      retreat: valueMarkup(header, 'r'),
      missing: votes.filter(({ order }) => order === 'lost').length,
      isTie: a === r,
      answer: valueMarkup(header, answer),
    }),
  };
}

/**
 * Builds the exercise from the final state of a run of OM(2). If the run is unsuitable for the
 * exercise, returns a text that says why.
 * @param {Scene} scene
 * @param {number} node the lieutenant whose tree is shown
 * @returns {TreeExercise | string}
 */
export function treeExercise(scene, node) {
  const unfairness = treeObstacle(scene, node);
  if (unfairness) return unfairness;
  if (hasNamedOrders(scene.trace.header)) return t('worksheet-named');
  const { trace, index, now } = scene;
  const recorded = votesOf(trace).list(now, node);
  const votes = recorded.map(({ from, value }) => ({ from, order: trace.header.values[value] }));
  const branches = recorded.filter(({ from }) => from !== COMMANDER);
  return {
    choices: orderChoices(scene),
    given: [{ label: shortName(scene, COMMANDER), answer: votes[0].order }],
    blanks: [
      ...branches.map(({ from, value }) =>
        majorityBlank(scene, 'branch', {
          node: from,
          votes: reportsTo(trace, node, from),
          result: value,
        }),
      ),
      majorityBlank(scene, 'result', { node, votes, result: index.decision(now, node) }),
    ],
    picture(shown, position, { width, height }, query) {
      const tree = query({ report_tree: { tick: now, node } });
      if (!tree) return null;
      const branch = branches[position] && branchName([COMMANDER, branches[position].from]);
      const title = t('inbox-of', { node: nodePhrase(trace.header, node) });
      const legend = [{ text: title }, ...treeLegendEntries(shown, tree)];
      const size = { width: Math.min(width, TREE_WIDTH_MAX), height: 0 };
      const legendHeight = withLegend({ size, draw() {} }, legend).size.height;
      const picture = treePicture(
        { ...shown, options: { branch } },
        shown.hasAnswers ? tree : hideMajorities(tree, position),
        { ...size, height: height - legendHeight, isFigure: true },
      );
      return withLegend(picture, legend);
    },
  };
}
