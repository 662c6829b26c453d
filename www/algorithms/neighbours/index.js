// The UI of the majority vote among neighbours. It also handles the vote among all nodes, where
// every node is a neighbour of every other. Ben-Or's UI is built on this one.

import { t } from '../../i18n/index.js';
import { joinSentences } from '../../ui/events.js';
import { plainText } from '../../ui/values.js';
import { note } from '../../views/details/parts.js';
import { describeValues } from '../../views/stage/frame.js';
import { actions, roleButtons } from './actions.js';
import { changesWithFaulty, controls } from './controls.js';
import * as diagram from './diagram.js';
import { exam } from './exam.js';
import { neighbourStatesText } from './field/neighbour-panel.js';
import { layOutInSlices } from './field/force-layout.js';
import { networkRenderer } from './field/network.js';
import { fieldRenderer } from './field/renderer.js';
import { hasLocalRounds, isSmallVote, isDrawnAsNetwork, isDrawnAsField } from './stage-choice.js';
import { manyRuns } from './many-runs.js';
import { discRenderer, localRoundsRenderer, neighbourRenderer } from './stage/renderer.js';
import { explainValue, isStubborn, surroundingsText } from './reason.js';
import { hasRestingVotes } from './stage/resting-votes.js';
import { changesWithSize } from './resize.js';
import { speedAt } from './speed.js';
import { event, status, story } from './story.js';
import { turnText } from './turns.js';
import * as toolbar from './toolbar.js';
import './pen-styles.js';

/**
 * Describes a node for screen readers: its value, and the reason for it.
 * @param {import('../../views/stage/scene.js').Scene} scene
 * @param {number} node
 * @param {typeof explainValue} explain
 */
export const describeVoter = (scene, node, explain) => [
  describeValues(scene, node)[0],
  // Drop the final full stop, because this text becomes an item in a comma-separated list.
  plainText(explain(scene.run, scene.now, node)).replace(/\.$/, ''),
];

/** @type {import('../../store/algorithm-ui.js').AlgorithmUi} */
export default {
  questions: [
    { id: 'rounds', file: 'neighbours-cell' },
    { id: 'stopping', file: 'neighbours-cell', change: { stop: 'decided' } },
  ],
  sources: [
    'Goles, Olivos: Comportement périodique des fonctions à seuil binaires et ' +
      'applications. Discrete Applied Mathematics 3, 1981.',
    'Peleg: Local majorities, coalitions and monopolies in graphs: a review. Theoretical ' +
      'Computer Science 282(2), 2002.',
    'Barros, Krapivsky, Redner: Freezing into stripe states in two-dimensional ferromagnets ' +
      'and crossing probabilities in critical percolation. Physical Review E 80, 2009.',
    'Hassin, Peleg: Distributed probabilistic polling and applications to proportionate ' +
      'agreement. Information and Computation 171, 2001.',
    'Cooper, Elsässer, Radzik: The power of two choices in distributed voting. ICALP 2014.',
    'Becchetti, Clementi, Natale, Pasquale, Silvestri, Trevisan: Simple dynamics for plurality ' +
      'consensus. SPAA 2014.',
    'Zachary: An information flow model for conflict and fission in small groups. Journal of ' +
      'Anthropological Research 33(4), 1977.',
    'Fischer, Lynch, Paterson: Impossibility of Distributed Consensus with One Faulty Process. ' +
      'JACM 32(2), 1985.',
  ],
  manyRuns,
  controls,
  editing: { changesWithFaulty, changesWithSize, actions, roleButtons, staysAtStart: true },
  search: false,
  renderer(scene) {
    if (isDrawnAsField(scene)) return isDrawnAsNetwork(scene) ? networkRenderer : fieldRenderer;
    if (!isSmallVote(scene)) return discRenderer;
    return hasLocalRounds(scene) ? localRoundsRenderer : neighbourRenderer;
  },
  prepare: (run) => (isDrawnAsNetwork(run) ? layOutInSlices(run.trace.header) : []),
  clock: { timeText: turnText, speedAt },
  describeNode(scene, node) {
    if (isDrawnAsField(scene)) return describeVoter(scene, node, neighbourStatesText);
    const showsVotes = hasRestingVotes(scene) && isSmallVote(scene);
    return describeVoter(scene, node, (...moment) =>
      joinSentences(explainValue(...moment), showsVotes && surroundingsText(...moment)),
    );
  },
  story,
  status,
  eventWording: event,
  details: {
    node: ({ state, run }, node) => ({
      reason: explainValue(run, state.now, node),
      explainsFault: isStubborn(run, state.now, node),
      sections: note(!run.trace.header.has_messages && t('details-no-messages')),
    }),
    // Messages get no round subtitle: in a majority vote only an outside observer counts rounds.
  },
  views: { toolbar: toolbar.mount, diagram: () => diagram.mount },
  figures: () => ({ diagram: diagram.figure }),
  exam,
};
