// Defines the exam question for the generals: given all messages, what do the lieutenants decide?

import { t } from '../../i18n/index.js';
import { isSigned } from './orders.js';

/** @import { Scene } from '../../views/stage/scene.js' */

/**
 * @param {Scene} scene
 * @param {number[]} generalsMax for each depth m, the largest army for which the figure shows
 *   every message with its order and its path
 */
function unsuitabilityText({ run, trace: { header }, index, now }, generalsMax) {
  if (header.program) return t('exam-obstacle');
  if (header.n > (generalsMax[+header.settings.m] ?? 0)) return t('exam-obstacle.size');
  // A figure shows what a message says, and whether it arrives. It does not show other faults, or
  // that the network has altered what a loyal general signed.
  const hasHiddenFault =
    run.report.limit ||
    index.falseMessages.some(index.isAltered) ||
    index.faults.all.some(({ kind }) => !['drop', 'alter'].includes(kind));
  return hasHiddenFault ? t('exam-obstacle.faults') : now < header.ticks && t('exam-unfinished');
}

/** @type {import('../../views/figures.js').Exam} */
export const exam = {
  obstacles: {
    stage: (scene) => (scene.isSpacetime ? t('exam-obstacle') : unsuitabilityText(scene, [4, 4])),
    diagram: (scene) => unsuitabilityText(scene, isSigned(scene) ? [5, 5, 5, 5] : [25, 25]),
    tree: (scene) => unsuitabilityText(scene, [80, 80, 10, 6]),
  },
  task: (scene) => t(isSigned(scene) ? 'exam-signed' : 'exam-oral', scene.trace.header.settings),
};
