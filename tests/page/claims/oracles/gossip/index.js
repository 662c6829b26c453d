// The oracles of gossip: its headline, Story and badges. Single events have the words of the lottery.

import { oracles as events } from '../lottery/events.js';
import { oracles as badges } from './badges.js';
import { oracles as story } from './story.js';

export { randomScenario } from './scenarios.js';

export const oracles = [...story, ...badges, ...events];
