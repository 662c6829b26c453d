// Defines the controls above the stage for gossip.

import { lossControl, sizeControls } from '../../store/controls.js';
import { choiceControl } from '../../ui/setting-fields.js';

const NODES_MAX = 40;

/** @type {import('../../store/algorithm-ui.js').AlgorithmUi['controls']} */
export const controls = (parsed) => [
  ...sizeControls(parsed, { nodesMax: NODES_MAX }),
  choiceControl(parsed, 'gossip', ['push', 'pull', 'push_pull', 'flood']),
  choiceControl(parsed, 'client', ['honest', 'conflicting']),
  lossControl(parsed),
];
