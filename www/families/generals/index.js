// Oral messages, OM(m), and the two generals.

import { manyRuns } from './many-runs.js';

/** @type {import('../../store/family.js').Family} */
export default {
  name: 'generals',
  manyRuns,
};
