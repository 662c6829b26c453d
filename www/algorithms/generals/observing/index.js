// The UI of generals who all observe (`alg=om-all`). Its stage is the one that follows a lieutenant
// (../follow), with each general's vector added. The ring, the tree of reports and the execution
// graph are drawn around a commander, so this UI has none of them.

import { html, nothing } from 'lit';
import { t } from '../../../i18n/index.js';
import { defineView } from '../../../ui/view.js';
import { chosenGeneral } from '../follow/lieutenant.js';
import generals, { EXTRA_PLAY_TIME } from '../index.js';
import { describeGeneral, details } from './details.js';
import { exam } from './exam.js';
import { hasStage, noStageRenderer, observingRenderer } from './renderer.js';
import { story } from './story.js';

/** Says why the stage does not show the ring, if a link or an earlier run has asked for it. */
const toolbar = defineView(() => ({
  reads: ['stage'],
  render: ({ stage }) =>
    stage.layout === 'ring' ? html`<p class="small quiet">${t('observing-no-ring')}</p>` : nothing,
}));

const { sources, manyRuns, controls, editing, search, clock, eventWording } = generals;

/** @type {import('../../../store/algorithm-ui.js').AlgorithmUi} */
export default {
  sources,
  manyRuns,
  controls,
  editing,
  search,
  clock,
  eventWording,
  renderer: (scene) => (hasStage(scene) ? observingRenderer : noStageRenderer),
  viewpoint: { node: chosenGeneral, canFollow: () => true },
  describeNode: describeGeneral,
  story,
  details,
  exam,
  views: { toolbar },
  lesson: { extraPlayTime: EXTRA_PLAY_TIME },
};
