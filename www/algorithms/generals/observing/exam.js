// Defines the exam question for generals who all observe: given one general's table of reports, what
// are its vector and its plan?

import { t, tFor } from '../../../i18n/index.js';
import { nodePhrase } from '../../../ui/names.js';
import { FIGURE_SIZE } from '../../../ui/picture.js';
import { isByzantine } from '../../../views/stage/scene.js';
import { unsuitabilityText } from '../exam.js';
import { hasPlans, OBSERVING_STAGE } from '../orders.js';
import { orderArguments } from '../values.js';

/** @type {import('../../../views/figures.js').Exam} */
export const exam = {
  obstacles: {
    stage(scene) {
      const { header } = scene.trace;
      if (scene.isSpacetime) return tFor(header, 'exam-obstacle');
      // With m = 0, the table is the vector. With m > 1, its cells are majorities already.
      if (header.settings.m !== '1') return t('observing-exam.depth');
      return (
        unsuitabilityText(scene, [0, OBSERVING_STAGE.max]) ||
        (!scene.run.ui.renderer(scene).layOut(scene, FIGURE_SIZE).inbox.hasTable &&
          t('observing-exam.wide')) ||
        (isByzantine(scene, Number(scene.followedNode)) && t('observing-exam.traitor'))
      );
    },
  },
  task: (scene) =>
    t('observing-exam', {
      ...orderArguments(scene.trace.header),
      node: nodePhrase(scene.trace.header, Number(scene.followedNode)),
      hasPlans: hasPlans(scene),
    }),
};
