// Defines the exam question for the generals: given all messages, what do the lieutenants decide?

import { range } from 'd3-array';
import { t } from '../../i18n/index.js';
import { defaultNode } from '../../trace/run.js';
import { COMMANDER, isSigned } from './orders.js';
import { orderArguments } from './values.js';

/** @import { Scene } from '../../views/stage/scene.js' */

/** @param {Scene} scene */
const loyalLieutenants = ({ trace, index, now }) =>
  range(COMMANDER + 1, trace.header.n).filter((id) => !index.faults.isByzantine(now, id));

/**
 * Returns the lieutenant whose tree of reports a figure shows. This is General 1 if none is selected
 * or otherwise singled out. `||` also skips id 0, because the commander receives no reports.
 * @param {Scene} scene
 */
export const treeOwner = ({ run, selection }) => selection?.id || defaultNode(run) || 1;

/**
 * Returns why a figure of an army cannot be a question, or false if it can.
 * @param {Scene} scene
 * @param {number[]} generalsMax for each depth m, the largest army for which the figure shows
 *   every message with its order and its path
 */
export function unsuitabilityText(scene, generalsMax) {
  const { run, index, now } = scene;
  const { header } = scene.trace;
  if (header.program) return t('exam-obstacle');
  if (header.n > (generalsMax[+header.settings.m] ?? 0)) return t('exam-obstacle.size');
  // A figure shows what a message says, and whether it arrives. It does not show other faults, or
  // that the network has altered what a loyal general signed.
  const hasHiddenFault =
    run.report.limit ||
    index.falseMessages.some(index.isAltered) ||
    index.faults.all.some(({ kind }) => !['drop', 'alter'].includes(kind));
  if (hasHiddenFault) return t('exam-obstacle.faults');
  if (now < header.ticks) return t('exam-unfinished');
  return loyalLieutenants(scene).length === 0 && t('exam-obstacle.empty');
}

/**
 * Returns why a general's tree of reports cannot be a question, or false if it can.
 * @param {Scene} scene
 * @param {number} node
 */
export function treeObstacle(scene, node) {
  const allowed = loyalLieutenants(scene);
  return (
    unsuitabilityText(scene, [80, 80, 10, 6]) ||
    (!allowed.includes(node) && t('worksheet-not-loyal', { node, allowed: allowed.join(', ') }))
  );
}

/** @type {import('../../views/figures.js').Exam} */
export const exam = {
  obstacles: {
    stage: (scene) => (scene.isSpacetime ? t('exam-obstacle') : unsuitabilityText(scene, [4, 4])),
    diagram: (scene) => unsuitabilityText(scene, isSigned(scene) ? [5, 5, 5, 5] : [25, 25]),
    tree: (scene) => treeObstacle(scene, treeOwner(scene)),
  },
  task: (scene) =>
    t(isSigned(scene) ? 'exam-signed' : 'exam-oral', {
      ...scene.trace.header.settings,
      ...orderArguments(scene.trace.header),
    }),
};
