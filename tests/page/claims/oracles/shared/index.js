// The oracles for the claims that the page makes about every algorithm in the same words.

import { oracles as details } from './details.js';
import { oracles as events } from './events.js';
import { oracles as freePlay } from './free-play.js';
import { oracles as spacetime } from './spacetime.js';
import { oracles as stage } from './stage.js';
import { oracles as story } from './story.js';
import { oracles as verdicts } from './verdicts.js';

/** The oracles for the headline, the Story and the badges. */
export const narration = [...story, ...events, ...verdicts];

export const oracles = [...narration, ...details, ...stage, ...spacetime, ...freePlay];
