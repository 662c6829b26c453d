// Majority among all, majority among neighbours, and Ben-Or.

import { controls } from './controls.js';
import { manyRuns } from './many-runs.js';

/** @type {import('../../store/family.js').Family} */
export default {
  name: 'votes',
  manyRuns,
  controls,
};
