// The controls above the stage of gossip.

import { lossControl, sizeControls } from '../../store/controls.js';
import { choiceControl } from '../../ui/fields.js';

const NODES_MAX = 40;

/** @type {import('../../store/algorithm-ui.js').AlgorithmUi['controls']} */
export const controls = (valid) => [
  ...sizeControls(valid, { most: NODES_MAX }),
  choiceControl(valid, 'gossip', ['push', 'pull', 'push_pull', 'flood']),
  choiceControl(valid, 'client', ['honest', 'conflicting']),
  lossControl(valid),
];
