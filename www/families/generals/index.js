// Oral messages, OM(m), and the two generals.

import { controls } from './controls.js';
import { manyRuns } from './many-runs.js';

/** @type {import('../../store/family.js').Family} */
export default {
  name: 'generals',
  manyRuns,
  controls,
};
