// Defines the exam question for a majority vote: given the network, the inputs and the rules, which
// values do the nodes hold after each round?

import { range, sort } from 'd3-array';
import { t } from '../../i18n/index.js';
import { FIGURE_ROWS_MAX } from './diagram.js';
import { hasLocalRounds, hasNoise } from './stage-choice.js';
import { currentRound } from './table.js';

/** @import { Scene } from '../../views/stage/scene.js' */

/** With more nodes than this, the network in a figure would be too crowded. */
const NODES_MAX = 25;
/** For how many rounds the table of a question has room. */
const ASKED_ROUNDS = 5;

/**
 * Returns why the table at the playhead is not the solution of the question, or false if it is. The
 * solution may have fewer rounds than the question if the nodes agree or a row repeats.
 * @param {Scene} scene
 */
function missingRoundsText(scene) {
  const rounds = currentRound(scene);
  if (rounds >= FIGURE_ROWS_MAX) return t('exam-rounds.late');
  if (rounds >= ASKED_ROUNDS) return false;
  if (scene.now < scene.trace.header.ticks) return t('exam-rounds.early');
  if (rounds === 0) return t('exam-obstacle.empty');
  const { correctNodes, heldValue, roundEndTick } = scene.index.votes;
  const rows = range(rounds + 1).map((round) =>
    correctNodes.map((node) => heldValue(roundEndTick(round), node)),
  );
  const hasRepeated = new Set(rows.map(String)).size < rows.length;
  return !hasRepeated && new Set(rows[rounds]).size > 1 && t('exam-obstacle.faults');
}

/** @param {Scene} scene */
function unsuitabilityText(scene) {
  const { run, index } = scene;
  const { header } = scene.trace;
  const { tie, update, sample, strategy, loss, churn, until } = header.settings;
  if (hasLocalRounds(run) || hasNoise(run) || sample || [tie, update].includes('random'))
    return t('exam-chance');
  if (header.n > NODES_MAX) return t('exam-obstacle.size');
  const hasHiddenLies = header.faulty.length > 0 && strategy !== 'stubborn';
  if (hasHiddenLies || index.faults.all.length > 0 || +loss || +churn || until)
    return t('exam-obstacle.faults');
  return missingRoundsText(scene);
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
