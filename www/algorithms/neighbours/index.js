// The votes: majority among all, majority among neighbours, and Ben-Or.

import { plainText } from '../../ui/values.js';
import { dots } from '../../views/stage/dots/renderer.js';
import { describeValues } from '../../views/stage/frame.js';
import { actions } from './actions.js';
import { controls } from './controls.js';
import { details } from './details.js';
import * as diagram from './diagram.js';
import * as dragging from './dragging.js';
import { hearingText } from './field/hearing.js';
import { field } from './field/renderer.js';
import { hasRoundTable, isField } from './stage-choice.js';
import { manyRuns } from './many-runs.js';
import { neighbours } from './stage/renderer.js';
import { reasonOf } from './reason.js';
import { event, status, story } from './story.js';
import './pen-styles.js';

/** @type {import('../../store/algorithm-ui.js').Family} */
export default {
  name: 'votes',
  questions: [
    { id: 'rounds', on: ['majority', 'neighbours', 'ben-or'], file: 'neighbours-cell' },
    {
      id: 'stopping',
      on: ['majority', 'neighbours'],
      file: 'neighbours-cell',
      change: { stop: 'decided' },
    },
    { id: 'coins', on: ['ben-or'], file: 'benor-cell' },
  ],
  sources: {
    majority: [
      'Goles, Olivos: Comportement périodique des fonctions à seuil binaires et ' +
        'applications. Discrete Applied Mathematics 3, 1981.',
      'Fischer, Lynch, Paterson: Impossibility of Distributed Consensus with One Faulty Process. ' +
        'JACM 32(2), 1985.',
    ],
    neighbours: [
      'Goles, Olivos: Comportement périodique des fonctions à seuil binaires et ' +
        'applications. Discrete Applied Mathematics 3, 1981.',
      'Peleg: Local majorities, coalitions and monopolies in graphs: a review. Theoretical ' +
        'Computer Science 282(2), 2002.',
      'Barros, Krapivsky, Redner: Freezing into stripe states in two-dimensional ferromagnets ' +
        'and crossing probabilities in critical percolation. Physical Review E 80, 2009.',
    ],
    'ben-or': [
      'Ben-Or: Another Advantage of Free Choice. PODC 1983, protocols A and B.',
      'Fischer, Lynch, Paterson: Impossibility of Distributed Consensus with One Faulty Process. ' +
        'JACM 32(2), 1985.',
      'Rabin: Randomized Byzantine Generals. FOCS 1983 (a common coin).',
    ],
  },
  manyRuns,
  controls,
  guaranteesNothing: ({ algorithm }) => algorithm !== 'ben-or',
  firstStrategy: ({ algorithm }) => algorithm === 'neighbours' && 'stubborn',
  skin: (scene) => (isField(scene) ? field : hasRoundTable(scene) ? neighbours : dots),
  describe(scene, node) {
    const text = (isField(scene) ? hearingText : reasonOf)(scene.run, scene.now, node);
    // The description is a list, in which other items may follow.
    return [describeValues(scene, node)[0], plainText(text).replace(/\.$/, '')];
  },
  story,
  status,
  event,
  details,
  diagram: () => diagram.mount,
  figures: () => ({ diagram: diagram.figure }),
  showsOnlyResults: true,
  toolbar: dragging.mount,
  actions,
};
