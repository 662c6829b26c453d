// The controls above a program: its nodes, and the network between them.

import { delayControl, lossControl, sizeControls } from '../../store/controls.js';

/** @import { Valid } from '../../pkg/types.js' */

/** More nodes do not fit as cards, and a program needs time for each of them. */
const NODES_MAX = 9;

/** @param {Valid} valid */
export const controls = (valid) => [
  ...sizeControls(valid, { most: NODES_MAX }),
  lossControl(valid),
  delayControl(valid),
];
