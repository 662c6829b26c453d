// Other ways to compute the same: recursion by hand in Python and JavaScript, and blocks that flood
// a network, in simpy and in a loop over a heap. The earlier build has their scripts.

import { execFileSync, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { earlier } from './lib/earlier.js';
import { against, race } from './lib/rows.js';

const COMMAND = process.env.BIVOUAC ?? 'target/release/bivouac';
const [N, M] = [10, 3];
const MESSAGES = 9 + 9 * 8 + 9 * 8 * 7 + 9 * 8 * 7 * 6;
const GENERALS = `v=1&alg=om&n=${N}&m=${M}&t=${M}&adv=split`;
const [PEERS, LINKS] = [1000, 4000];
const BLOCKS =
  `v=1&alg=lottery&n=${PEERS}&clients=0&gossip=flood&topo=gnm&links=${LINKS}` +
  '&topo_seed=2&validate=skip&bandwidth=free&blocks=40&mine_mean=2000000&until=1000000000' +
  '&delay=70000';

/** @param {string} text @param {number} seeds @returns {() => Promise<number>} seconds a message */
const ours = (text, seeds) => async () => {
  const start = performance.now();
  const table = execFileSync(
    COMMAND,
    ['sweep', text, '--seeds', String(seeds), '--threads', '1', '--format', 'csv'],
    { encoding: 'utf8' },
  );
  const seconds = (performance.now() - start) / 1000;
  const [names, values] = table
    .trim()
    .split('\n')
    .map((line) => line.split(','));
  return seconds / seeds / Number(values[names.indexOf('messages_mean')]);
};

/** A script in Python that works for so many seconds when it is asked to.
 * @param {string} script @param {number[]} words */
async function python(script, ...words) {
  const child = spawn(
    process.env.PEERS_PYTHON ?? 'python3',
    [`${earlier.bench}/peers/${script}.py`, ...words.map(String)],
    { stdio: ['pipe', 'pipe', 'inherit'] },
  );
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const answer = async () => JSON.parse((await lines.next()).value);
  const { units } = await answer();
  const run = async () => {
    child.stdin.write('1\n');
    return Math.min(...(await answer()).times) / units;
  };
  return { run, close: () => child.stdin.end() };
}

const { om } = await import(`${earlier.bench}/plain/om.js`);
const byHand = async () => {
  const start = performance.now();
  for (let i = 0; i < 10_000; i++) om(N, M);
  return (performance.now() - start) / 1000 / 10_000 / MESSAGES;
};
against('OM(3) by recursion in JavaScript', (await race(byHand, ours(GENERALS, 20_000))).ratio);

for (const [name, script, words, text, seeds] of /** @type {const} */ ([
  ['OM(3) by recursion in Python', 'om_python', [N, M], GENERALS, 20_000],
  ['a network in a Python event loop', 'events_heapq', [PEERS, LINKS, 20], BLOCKS, 1],
  ['a network in simpy', 'events_simpy', [PEERS, LINKS, 20], BLOCKS, 1],
])) {
  const peer = await python(script, ...words);
  against(name, (await race(peer.run, ours(text, seeds))).ratio);
  peer.close();
}
