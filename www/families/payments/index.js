// Gossip and the lottery.

import { controls } from './controls.js';
import { manyRuns } from './many-runs.js';

/** @type {import('../../store/family.js').Family} */
export default {
  name: 'payments',
  manyRuns,
  controls,
};
