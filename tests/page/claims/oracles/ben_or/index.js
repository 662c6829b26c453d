// The oracles of Ben-Or: its headline, Story and badges.

import { oracles as badges } from './badges.js';
import { oracles as story } from './story.js';

export { randomScenario } from './scenarios.js';

export const oracles = [...story, ...badges];
