// Algorithms in Python: the library's and the reader's.

import { controls } from './controls.js';
import { manyRuns } from './many-runs.js';

/** @type {import('../../store/family.js').Family} */
export default {
  name: 'programs',
  manyRuns,
  controls,
};
