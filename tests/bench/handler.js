// How fast a handler is, against CPython. One node counts votes that it sends to itself. CPython
// runs the same text with a queue in place of the simulation, and must print the same.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { race, within } from './lib/rows.js';

const COMMAND = process.env.BIVOUAC ?? 'target/release/bivouac';
const PYTHON = process.env.PEERS_PYTHON ?? 'python3';

const PROGRAM = `
class Tally:
    def __init__(self):
        self.voters = {}

    def add(self, choice, voter):
        self.voters.setdefault(choice, set()).add(voter)
        return max(self.voters, key=lambda one: len(self.voters[one]))

def start(me):
    me.tallies, me.log = {}, []
    me.send(0, kind='vote', number=0)

def receive(me, message):
    ballot, voter = divmod(message.number, 7)
    if ballot not in me.tallies:
        me.tallies = {ballot: Tally()}
    leader = me.tallies[ballot].add('abc'[message.number * voter % 3], voter)
    me.log = [entry for entry in me.log if entry[0] > ballot - 2] + [(ballot, leader)]
    if message.kind == 'vote' and message.number < 30_000:
        me.send(0, kind='vote', number=message.number + 1)
    else:
        print(''.join(choice for _, choice in me.log))
`;
const QUEUE = `
from types import SimpleNamespace
queue = []
me = SimpleNamespace(send=lambda to, **fields: queue.append(SimpleNamespace(**fields)))
start(me)
while queue:
    receive(me, queue.pop())
`;

/** @param {string[]} command @returns what it printed, and its seconds of the processor */
function timed(command) {
  const script = 'TIMEFORMAT="%U %S"; time "$@" 2>&1';
  const { stdout, stderr, status } = spawnSync('bash', ['-c', script, 'bash', ...command], {
    encoding: 'utf8',
  });
  assert.equal(status, 0, stdout);
  const [user, system] = stderr.trim().split(' ').map(Number);
  return { printed: stdout, seconds: user + system };
}

const scenario = `v=1&alg=program&n=1&py=${encodeURIComponent(PROGRAM)}`;
const theirs = () => timed([PYTHON, '-c', PROGRAM + QUEUE]);
const report = JSON.parse(timed([COMMAND, 'run', scenario, '--format', 'json']).printed);
assert.equal(report.output.printed[0].text, theirs().printed.trim());

const { ratio } = await race(
  async () => timed([COMMAND, 'sweep', scenario, '--seeds', '1', '--threads', '1']).seconds,
  async () => theirs().seconds,
);
within('Processor time of a handler with its messages, against CPython', ratio, '×', 3, {
  why: 'The interpreter walks the syntax tree, and counts its steps and its memory.',
  say: 'A handler that you write takes {} as long as in CPython.',
});
