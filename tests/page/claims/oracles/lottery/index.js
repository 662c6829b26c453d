// The oracles and the random scenarios of the lottery.

import * as assumptions from './assumptions.js';
import * as badges from './badges.js';
import * as details from './details.js';
import * as diagram from './diagram.js';
import * as events from './events.js';
import * as miners from './miners.js';
import * as network from './network.js';
import * as story from './story.js';
import * as summaries from './summaries.js';
import * as tables from './tables.js';
import * as tree from './tree.js';

export { randomScenario } from './scenarios.js';

export const oracles = [
  tables,
  story,
  badges,
  assumptions,
  events,
  details,
  tree,
  summaries,
  miners,
  network,
  diagram,
].flatMap((one) => one.oracles);
