// The claims that the page makes about any program of the library: the rounds of the Story, the
// time axis, and the pointer to timeouts. They are compared with what the CLI records of the run.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { randomFaults } from '../claims/faults.js';
import { open } from '../claims/observe.js';
import { timeAxis } from '../claims/oracles/shared/spacetime.js';
import { recordOf } from '../claims/record.js';
import { parse, run as simulate } from '../support/core.js';
import { byLevel } from '../support/level.js';
import { chooser } from '../support/random.js';
import { slowTest } from '../support/slow-test.js';
import { namesIn } from '../support/folders.js';

const LIBRARY = new URL('../../../crate/programs/library/', import.meta.url);
const PROGRAMS = namesIn(LIBRARY).map((name) => ({
  name,
  source: readFileSync(new URL(`${name}/program.py`, LIBRARY), 'utf8'),
}));

/** @param {string} scenario */
function atEnd(scenario) {
  const run = recordOf(scenario);
  const visit = { tick: run.end, selection: null, size: 0, nodes: [], messages: [], rows: [] };
  return { run, moment: open(scenario)(visit) };
}

/** @param {string} scenario */
function checkRounds(scenario) {
  const { run, moment } = atEnd(scenario);
  for (const { text, label, tick } of moment.story) {
    const where = `${scenario}: ${text}`;
    for (const [, node, round] of text.matchAll(/Node (\d+) decided [^.]* in round (\d+)/g)) {
      const decision = run.at(tick, 'decide').find((one) => one.node === Number(node));
      assert.equal(Number(round), decision?.round, where);
      assert.equal(label, `round ${round}`, where);
    }
    for (const [, node] of label?.endsWith('ms') ? [] : text.matchAll(/Node (\d+) lied/g)) {
      const lies = run.messages.filter(
        ({ from, departed }) => from === Number(node) && departed === tick,
      );
      assert.ok(lies.length === 0 || lies.some(({ round }) => label === `round ${round}`), where);
    }
  }
}

test('a decision or a lie in the Story is labelled with its own round', () => {
  checkRounds('v=2&alg=three-phase-commit&n=4&inputs=a,a,a,a&schedule=isolate-0-1-at-15ms');
  const inRounds = PROGRAMS.filter(({ source }) => source.includes('def end_round'));
  for (let seed = 1; seed <= byLevel(8, 20, 600); seed++) {
    const pick = chooser(seed);
    const faults = randomFaults(pick, { n: 4, ms: 30, values: ['a'] });
    const scenario = `v=2&alg=${pick(...inRounds).name}&n=4&t=${pick(0, 1)}${faults}&seed=${seed}`;
    // A program may fail under faults that its model excludes.
    if (parse(scenario).errors.length === 0 && !simulate(scenario).report.output?.error)
      checkRounds(scenario);
  }
});

test('the time axis of the space-time figure is true for programs that begin with a timer', () => {
  for (const name of ['paxos', 'raft', 'abd']) {
    const { run, moment } = atEnd(`v=2&alg=${name}&n=3`);
    timeAxis.check(moment, run, assert.deepEqual);
  }
});

test('every timer of the library is set from a constant', () => {
  for (const { name, source } of PROGRAMS)
    for (const [call] of source.matchAll(/wake_in\(.*/g)) {
      assert.match(call, /TIMEOUT/, name);
      assert.doesNotMatch(call, /\d\d/, name);
    }
});

slowTest('a run that does not finish names the timeouts, and longer ones let it finish', () => {
  const raft = 'ELECTION_TIMEOUT_MIN:150, ELECTION_TIMEOUT_MAX:300, HEARTBEAT_TIMEOUT:75';
  for (const [settings, timeouts, longer] of [
    ['paxos&n=3&delay=100ms', 'TIMEOUT:100, TIMEOUT_STEP:30', 'TIMEOUT:1000'],
    ['pbft&n=4&delay=5s', 'TIMEOUT:100', 'TIMEOUT:30000'],
    ['raft&n=3&delay=200ms', raft, 'ELECTION_TIMEOUT_MIN:1000,ELECTION_TIMEOUT_MAX:2000'],
  ]) {
    const endingOf = (more = '') =>
      atEnd(`v=2&alg=${settings}${more}`).moment.story.at(-1)?.text ?? '';
    assert.ok(endingOf().endsWith(`${timeouts}.`), endingOf());
    assert.doesNotMatch(endingOf(`&constants=${longer}`), /TIMEOUT/);
  }
});
