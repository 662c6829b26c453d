// The verdicts and the round that the page shows along a run. What is expected follows from the
// definitions in the papers, applied here to the inputs, decisions and messages of the run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { translationKeySuffixes } from '../../www/i18n/index.js';
import { programIn } from '../../www/programs/library.js';
import { badges, verdicts } from '../../www/views/verdicts.js';
import { parse } from './support/core.js';
import { endingOf, sentenceAt, storeAt } from './support/store.js';
import { markupOf } from './support/template.js';

/** @param {string} text */
function open(text) {
  const store = storeAt(text, 0);
  const run = store.run() ?? assert.fail();
  const markup = (/** @type {number} */ tick) =>
    markupOf(verdicts({ ...store.state(), now: tick }, run));
  return {
    ...run,
    markup,
    end: run.trace.header.ticks,
    ending: endingOf(run),
    moments: [...new Set(run.trace.events.time)],
    narration: (/** @type {number} */ tick) => sentenceAt(run, tick),
    shown: (/** @type {number} */ tick) =>
      Object.fromEntries(badges(run, tick).map(({ name, verdict }) => [name, verdict])),
  };
}

/**
 * @param {string} source
 * @param {string} settings
 */
const program = (source, settings) =>
  `v=2&alg=program&${settings}&py=${encodeURIComponent(source)}`;

test('the input of a node that crashes may be decided', () => {
  const { moments, shown, report } = open(
    'v=2&alg=ben-or&variant=crash&n=3&faulty=2&f=1&strategy=crash&inputs=a,a,b&seed=4',
  );
  assert.equal(report.decisions[0], 'b');
  for (const tick of moments) assert.notEqual(shown(tick).validity, 'violated', `at ${tick}`);
  assert.equal(shown(Infinity).validity, 'vacuous');
});

test('IC1 and IC2 are shown at each moment as the decisions so far give them', () => {
  const seen = new Set();
  for (let seed = 1; seed <= 12; seed++) {
    const { moments, shown, index, trace } = open(
      `v=2&alg=om&n=5&m=1&faulty=3,4&strategy=equivocate&seed=${seed}`,
    );
    for (const tick of moments) {
      const values = [1, 2].flatMap((node) => index.decision(tick, node) ?? []);
      const otherwise = values.length === 2 ? 'held' : 'open';
      assert.deepEqual(shown(tick), {
        agreement: new Set(values).size > 1 ? 'violated' : otherwise,
        validity: values.some((value) => trace.header.values[value] !== 'a')
          ? 'violated'
          : otherwise,
        termination: otherwise,
      });
      seen.add(shown(tick).agreement);
    }
  }
  assert.equal(seen.size, 3);
});

test('a program breaks validity at its first wrong decision, and the page names the node', () => {
  const { shown, markup } = open(
    program(
      'def start(me):\n    me.wake_in(me.id + 1)\n' +
        "def wake(me, name):\n    me.decide('aba'[me.id])",
      'n=3&inputs=a,a,a',
    ),
  );
  assert.deepEqual(
    [1999, 2000].map((tick) => shown(tick).validity),
    ['open', 'violated'],
  );
  assert.match(markup(2000), /Node 1 decided B, although all honest nodes started with A\./);
});

test('a program with properties of its own gets their verdict, and none about decisions', () => {
  const { shown, markup, narration } = open(
    program(
      'def start(me):\n    me.count = 0\n    me.wake_in(2)\n' +
        'def wake(me, name):\n    me.count = 1\n    me.broadcast(None)\n' +
        'def invariant_zero(nodes):\n    return nodes[0].count == 0',
      'n=3&problem=custom',
    ),
  );
  assert.deepEqual(
    [shown(1999), shown(2000)],
    [{ invariant_zero: 'held' }, { invariant_zero: 'violated' }],
  );
  assert.match(markup(2000), /“Zero” does not hold/);
  assert.doesNotMatch(JSON.stringify([narration(0), narration(2000)]), /agree|decide/);
});

test('Raft has a badge for each of its invariants, and a new invariant gets one', () => {
  const source = programIn('alg=raft');
  const invariants = source.match(/(?<=^def )invariant_\w+/gm) ?? [];
  assert.equal(invariants.length, 4);
  const raft = open('v=2&alg=raft&n=3');
  const names = ['log_agreement', 'validity', ...invariants];
  assert.deepEqual(Object.keys(raft.shown(0)), names);
  for (const name of invariants) assert.equal(raft.shown(raft.end)[name], 'held');

  // Every election begins a new term.
  const added =
    '\ndef invariant_first_term(nodes):\n    return all(me.term == 0 for me in nodes)\n';
  const changed = open(program(source + added, 'n=3&requests=off&until=1s'));
  const [first, last] = [0, changed.end].map((tick) => badges(changed, tick));
  assert.deepEqual(
    first.map(({ name }) => name),
    [...names, 'invariant_first_term'],
  );
  assert.deepEqual(
    [first.at(-1)?.label, last.at(-1)?.label],
    ['First term', '“First term” does not hold'],
  );
});

test('every definition of a property has its sentence', () => {
  const problems = translationKeySuffixes('check-model-problem.').map(
    (it) => `alg=program&problem=${it}`,
  );
  const builtIn = [
    'om',
    'om-all',
    'ben-or',
    'majority&stop=decided',
    'neighbours&sample=1',
    'lottery',
    'gossip',
  ];
  const others = [...builtIn, 'ben-or&variant=crash', 'raft', 'abd', 'abd&retry=on'];
  const definitions = [...problems, ...others.map((it) => `alg=${it}`)].flatMap((text) =>
    parse(`v=2&${text}&n=4`).parsed.properties.map((/** @type {any} */ it) => it.definition),
  );
  assert.deepEqual(new Set(definitions), new Set(translationKeySuffixes('property-')));
});

test('before a run its properties are open', () => {
  const state = storeAt('v=2&alg=neighbours&n=5&graph=random').state();
  assert.deepEqual(markupOf(verdicts(state, null)).match(/(?<=data-verdict(-name)?=)\w+/g), [
    'convergence',
    'open',
    'validity',
    'open',
  ]);
});

test('a node that decides otherwise and crashes violates agreement, in badge and sentence', () => {
  const { shown, end, ending } = open(
    program(
      'def start(me):\n    me.decide(me.input)',
      'n=3&inputs=a,b,b&stop=quiet&schedule=crash-0-at-0.005ms',
    ),
  );
  assert.equal(shown(end).agreement, 'violated');
  assert.match(ending, /^Agreement is violated\. .* A ×1 · B ×2\.$/);
});

test('a false invariant is shown beside the properties of consensus', () => {
  const source =
    "def start(me):\n    me.decide('a')\ndef invariant_never(nodes):\n    return False";
  const { shown, end, ending } = open(program(source, 'n=3&inputs=a,a,a&problem=consensus'));
  assert.deepEqual(shown(end), {
    agreement: 'held',
    validity: 'held',
    termination: 'held',
    invariant_never: 'violated',
  });
  assert.match(ending, /^“Never” does not hold\. .* agree on A\.$/);
});

test('the last sentence claims nothing about inputs that differ or are tied', () => {
  const sent = open(
    program("def start(me):\n    me.decide('a')", 'n=4&inputs=a,a,a,b&problem=broadcast'),
  );
  assert.equal(sent.ending, 'All honest nodes agree on A.');
  const tied = open('v=2&alg=majority&n=6&t=0&inputs=a,a,a,b,b,b&rule=plurality&tie=lowest');
  assert.equal(tied.shown(tied.end).validity, 'held');
  assert.equal(tied.ending, 'All honest nodes agreed on A after 1 round.');
});

test('a mere limit leaves termination open, and a deadline after the last event decides it', () => {
  const waits = 'def start(me):\n    me.wake_in(500)\ndef wake(me, name):\n    me.wake_in(500)';
  const [limited, late] = ['until=1200ms', 'deadline=1200ms'].map((limit) =>
    open(program(waits, `n=2&${limit}`)),
  );
  assert.equal(limited.shown(limited.end).termination, 'open');
  assert.match(limited.ending, /^The run ends at its time limit of 1,200 ms\.$/);
  assert.equal(late.shown(late.end).termination, 'violated');
  assert.match(late.ending, /Termination is violated\. .* 0, 1\. The run reaches its deadline/);
});

test('in a vote the timeline names the round of the slowest node', () => {
  const {
    moments,
    trace: { messages },
    index,
    report,
  } = open('v=2&alg=ben-or&n=6&f=1&t=0&inputs=a,a,a,b,b,b');
  assert.ok(report.rounds > 1);
  for (const tick of moments.slice(1, -1)) {
    const round = Math.min(
      report.rounds,
      ...[0, 1, 2, 3, 4, 5].map((node) =>
        Math.max(
          ...messages.round.filter(
            (_, id) => messages.from[id] === node && messages.queued[id] <= tick,
          ),
        ),
      ),
    );
    assert.equal(index.roundSpans().find(({ to }) => tick < to)?.round, round);
  }
});

test('Raft has terms, so the page names no round', () => {
  const source = programIn('alg=raft');
  const { moments, narration, index } = open(program(source, 'n=5'));
  for (const tick of moments.slice(1))
    assert.doesNotMatch(JSON.stringify(narration(tick)), /round/i);
  assert.deepEqual(index.roundSpans(), []);
});
