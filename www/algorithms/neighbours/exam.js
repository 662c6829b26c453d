// Defines the exam question for a majority vote: given the network, the inputs and the rules, which
// values do the nodes hold after each round?

import { sort } from 'd3-array';
import { t } from '../../i18n/index.js';
import { hasLocalRounds } from './stage-choice.js';

/** @import { Scene } from '../../views/stage/scene.js' */

/** With more nodes than this, the network in a figure would be too crowded. */
const NODES_MAX = 25;

/** @param {Scene} scene */
function unsuitabilityText({ run, trace: { header }, index }) {
  const { tie, update, sample, strategy, loss, churn, until } = header.settings;
  if (hasLocalRounds(run) || sample || [tie, update].includes('random')) return t('exam-chance');
  if (header.n > NODES_MAX) return t('exam-obstacle.size');
  const hasHiddenLies = header.faulty.length > 0 && strategy !== 'stubborn';
  if (hasHiddenLies || index.faults.all.length > 0 || +loss || +churn || until)
    return t('exam-obstacle.faults');
  return false;
}

/** @param {Scene} scene */
function task({ trace: { header, turns } }) {
  const byTime = sort(turns.node.keys(), (row) => turns.tick[row]);
  return t('exam-vote', {
    // The majority among all nodes does not have these two settings.
    update: 'sync',
    own_vote: 'on',
    ...header.settings,
    liars: header.faulty.length,
    order: [...new Set(byTime.map((row) => turns.node[row]))].join(', '),
    edges: header.complete ? 'all' : header.edges.map((ends) => ends.join('–')).join(', ') || '–',
  });
}

/** @type {import('../../views/figures.js').Exam} */
export const exam = { obstacles: { diagram: unsuitabilityText }, task };
