// The oracles of the majority among neighbours. They also read the majority among all.

import { oracles as details } from './details.js';
import { oracles as field } from './field.js';
import { oracles as outlook } from './outlook.js';
import { oracles as edges } from './edges.js';
import { oracles as stage } from './stage.js';
import { oracles as story } from './story.js';
import { oracles as table } from './table.js';

export { randomScenario } from './scenarios.js';

// The table takes its cells first, because the field has marks of the same styles.
export const oracles = [...story, ...outlook, ...details, ...table, ...field, ...edges, ...stage];
