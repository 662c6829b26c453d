// Bivouac against what one would take instead. Each peer must come to the same result.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { PYTHON, run, sweep, timed } from './support/command.js';
import { add, race } from './support/rows.js';

/**
 * Runs a script of the folder `peers`.
 * @param {unknown} expected what it must print
 * @param {string} script
 * @param {(string | number)[]} words
 * @returns {number} its processor time in ms
 */
function peer(expected, script, ...words) {
  const program = script.endsWith('.js') ? [process.execPath] : [PYTHON, '-B'];
  const { printed, ms } = timed(...program, `tests/bench/peers/${script}`, ...words.map(String));
  assert.equal(printed, String(expected), script);
  return ms;
}

/**
 * Each of ours against each of theirs.
 * @param {Record<string, () => number>} works how long Bivouac takes
 * @param {Record<string, () => number>} peers
 */
async function compare(works, peers) {
  const times = await race(...Object.values(works), ...Object.values(peers));
  const others = times.splice(Object.keys(works).length);
  for (const [one, work] of Object.keys(works).entries()) {
    for (const [other, name] of Object.keys(peers).entries()) {
      add({ table: 'peers', work, peer: name, ours: times[one], theirs: others[other] });
    }
  }
}

// With 12 generals the lieutenants disagree, so equal decisions are no accident.
const [N, M] = [12, 4];
const generals = `alg=om&n=${N}&t=${M}&strategy=split`;
/** @type {string[]} */
const decisions = run(generals).report.decisions.slice(1);
const attacks = decisions.map((decision) => Number(decision === 'a')).join('');
await compare(
  {
    'OM(4), a run of a sweep': () => sweep(generals, 10_000).ms / 10_000,
    'OM(4), a run with its trace': () => run(generals).ms,
  },
  {
    JavaScript: () => peer(attacks, 'om.js', N, M, 700) / 700,
    CPython: () => peer(attacks, 'om.py', N, M, 100) / 100,
  },
);

const [NODES, LINKS] = [1000, 4000];
const flood =
  `alg=lottery&n=${NODES}&graph=regular&degree=${(2 * LINKS) / NODES}&graph_seed=2` +
  '&blocks=80&block_time=2s&until=1000s&delay=70ms';
/** Each node sends a block over all its links, except the one over which it came. */
const EACH_BLOCK = 2 * LINKS - (NODES - 1);
const { messages, column } = sweep(flood, 1);
const blocks = column('blocks_mean');
// The run may end while the last block is on its way.
assert.equal(Math.ceil(messages / EACH_BLOCK), blocks);
/** @param {string} way */
const flooded = (way) => () => peer(blocks * EACH_BLOCK, 'flood.py', way, NODES, LINKS, blocks);
await compare(
  { 'Blocks flood 1,000 nodes': () => sweep(flood, 1).ms },
  { 'a CPython event loop': flooded('heapq'), simpy: flooded('simpy') },
);

/**
 * The scenario of a program of the folder `peers`, on one node.
 * @param {string} name
 */
const scenarioOf = (name) =>
  `alg=program&n=1&py=${encodeURIComponent(readFileSync(`tests/bench/peers/${name}.py`, 'utf8'))}`;

for (const [work, name, script] of [
  ['Handlers that send messages', 'votes', 'votes_queue.py'],
  ['Handlers with dictionaries', 'replica_dicts', 'replica_timers.py'],
  ['Handlers with classes', 'replica_classes', 'replica_timers.py'],
  ['Handlers with dataclasses', 'replica_dataclasses', 'replica_timers.py'],
]) {
  const scenario = scenarioOf(name);
  const [{ text }] = run(scenario).report.output.printed;
  await compare(
    { [work]: () => sweep(scenario, 1).ms },
    { CPython: () => peer(text, script, name) },
  );
}

const lines = execFileSync('cargo', ['bench', '--quiet', '--bench', 'loops'], { encoding: 'utf8' });
for (const line of lines.trim().split('\n'))
  add({ table: 'peers', peer: 'a plain loop in Rust', ...JSON.parse(line) });
