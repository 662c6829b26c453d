// The controls above a program: its nodes, and the network between them.

import { delayControl, lossControl, sizeControls } from '../../store/controls.js';

/** @import { Valid } from '../../pkg/types.js' */

/** With more, a program whose messages grow exponentially runs out of steps. */
const [NODES_MAX, FAULTY_MAX] = [7, 3];

/** @param {Valid} valid */
export const controls = (valid) => [
  ...sizeControls(valid, { most: NODES_MAX, faultyMost: FAULTY_MAX }),
  lossControl(valid),
  delayControl(valid),
];
