// Chooses the scenarios that the claim tests try at every level: node tests/page/claims/choose.js
//
// It checks many random scenarios, and then repeatedly takes the one that reaches the most new oracles
// for its time. Run it when claims.test.js reports that too few oracles are reached.

import { writeFileSync } from 'node:fs';
import { greatest } from 'd3-array';
import { ALGORITHMS, checking, CHOSEN_FILE, oraclesOf, randomScenarios } from './algorithms.js';
import { createChecker } from './check.js';

const CANDIDATES = 120;
/** The share of the oracles to reach. It is above what the tests require, to leave room for new ones. */
const TARGET = 0.9;

/** Checks a scenario, and returns the oracles that it reaches and its processor time. */
function measure(name, scenario) {
  const checker = createChecker();
  const start = process.cpuUsage();
  checker.check(scenario, oraclesOf(name));
  for (const failure of checker.takeFailures()) console.error(failure);
  const { user, system } = process.cpuUsage(start);
  return { scenario, oracles: new Set(checker.reached.keys()), time: user + system };
}

const names = Object.keys(ALGORITHMS);
const candidates = names.flatMap((name) =>
  Array.from(randomScenarios(name).take(CANDIDATES), (scenario) => measure(name, scenario)),
);
const lists = names.flatMap((name) => [ALGORITHMS[name].oracles, oraclesOf(name)]).map(checking);
const chosen = [];
let reached = new Set();
for (;;) {
  const wanted = lists
    .map((list) => [list.length, list.filter((oracle) => !reached.has(oracle))])
    .flatMap(([count, missing]) => (missing.length > (1 - TARGET) * count ? missing : []));
  const gain = ({ oracles }) => oracles.intersection(new Set(wanted)).size;
  const best = greatest(candidates, (candidate) => gain(candidate) / candidate.time);
  if (gain(best) === 0) break;
  chosen.push(best.scenario);
  reached = reached.union(best.oracles);
}
writeFileSync(CHOSEN_FILE, `${chosen.sort().join('\n')}\n`);
console.log(`${chosen.length} scenarios reach ${checking(reached).length} oracles.`);
