// The algorithms whose claims are checked, each with its oracles and its scenarios.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from '../support/core.js';
import { chooser, FIRST_SEED } from '../support/random.js';
import { isOnlyNarrated } from './observe.js';
import * as benOr from './oracles/ben_or/index.js';
import * as generals from './oracles/generals/index.js';
import * as observing from './oracles/generals/observing.js';
import * as signed from './oracles/generals/signed.js';
import * as gossip from './oracles/gossip/index.js';
import * as lottery from './oracles/lottery/index.js';
import * as neighbours from './oracles/neighbours/index.js';
import * as shared from './oracles/shared/index.js';

export const NAMED = 'om with named values';
export const ALGORITHMS = {
  om: generals,
  [NAMED]: { ...generals, randomScenario: generals.randomNamedScenario },
  'om-all': observing,
  sm: signed,
  neighbours,
  lottery,
  gossip,
  'ben-or': benOr,
};

/** The file that choose.js writes. It has one scenario in each line. */
export const CHOSEN_FILE = new URL('../../data/claim-scenarios.txt', import.meta.url);

/** The name under which `ALGORITHMS` has the oracles for a scenario. */
export function nameOf(scenario) {
  const keys = new URLSearchParams(scenario.replace('=majority', '=neighbours'));
  return keys.get('alg') === 'om' && keys.has('values') ? NAMED : keys.get('alg');
}

/** The oracles of an algorithm, followed by the shared ones that apply to it. */
export const oraclesOf = (name) => [
  ...ALGORITHMS[name].oracles,
  ...(isOnlyNarrated({ algorithm: name }) ? shared.narration : shared.oracles),
];

/** The oracles that check something. The others are constant labels. */
export const checking = (oracles) =>
  [...new Set(oracles)].filter((oracle) => 'check' in oracle || oracle.isTrue);

/** The scenarios that were chosen because they reach many oracles in little time. */
export const chosenScenarios = (name) =>
  readFileSync(CHOSEN_FILE, 'utf8')
    .split(/\r?\n/)
    .filter((scenario) => scenario && nameOf(scenario) === name);

/** Random scenarios without end. Those that the core does not accept are drawn again. */
export function* randomScenarios(name) {
  let count = 0;
  for (let seed = FIRST_SEED; ; seed++) {
    assert.ok(seed - FIRST_SEED < 2 * count + 20, 'most random scenarios are invalid');
    const scenario = `${ALGORITHMS[name].randomScenario(chooser(seed))}&seed=${seed}`;
    const { errors, parsed } = parse(scenario);
    if (errors.length > 0 || !parsed) continue;
    count += 1;
    yield scenario;
  }
}
