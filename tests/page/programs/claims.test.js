// What the page says about a reader's program. It must not say more than a run shows.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LIGHT_PALETTE } from '../../../www/draw/palette.js';
import { serializeSvg, svgPen } from '../../../www/draw/svg.js';
import { errorText } from '../../../www/i18n/core-texts.js';
import { plainText } from '../../../www/ui/values.js';
import { eventTextWithOutput } from '../../../www/ui/events.js';
import { algorithmPage } from '../../../www/views/how-it-works/view.js';
import { verdicts } from '../../../www/views/verdicts.js';
import { parse } from '../support/core.js';
import { endingOf, storeAt, inspect, stagePicture } from '../support/store.js';
import { markupOf } from '../support/template.js';

/** @import { Run } from '../../../www/trace/run.js' */
/** @import { ViewServices } from '../../../www/views/index.js' */

const SERVICES = /** @type {ViewServices} */ (/** @type {unknown} */ ({}));

/**
 * @param {string} lines of the function `start`
 * @param {string} settings
 */
const scenario = (lines, settings) =>
  `v=2&alg=program&${settings}&py=${encodeURIComponent(`def start(me):\n    ${lines}\n`)}`;

/**
 * @param {Run} run
 * @returns {string[]} the sentences of the log
 */
const log = (run) =>
  Array.from({ length: run.trace.events.length }, (_, event) =>
    plainText(eventTextWithOutput(run, event)),
  );

test('how many faulty nodes a program tolerates is an aim, not a fact', () => {
  const store = storeAt('v=2&alg=program&n=4&t=2', 1);
  const text = markupOf(algorithmPage(store.state(), store, SERVICES));
  assert.match(
    text,
    /is meant to tolerate 2 faulty nodes \(f\)\. In this run, 2 nodes are faulty\./,
  );
  assert.match(text, /What it should guarantee/);
  assert.doesNotMatch(text, /condition-holds|<h3>Questions/);
});

test('a lie is another value than the one to send, whatever the node holds', () => {
  const store = storeAt(
    scenario("me.broadcast('b')", 'n=4&t=1&strategy=flip&inputs=a,a,a,a'),
    0.5,
    {
      selection: { kind: 'message', id: 9 },
    },
  );
  const run = /** @type {Run} */ (store.run());
  assert.ok(log(run).some((text) => text.includes('This is a lie: the message should say B.')));
  const drawn = stagePicture(store, { width: 900, height: 700 });
  assert.ok(drawn);
  const { pen, tree } = svgPen(drawn.size, LIGHT_PALETTE);
  drawn.draw(pen);
  assert.match(serializeSvg(tree), /should say B, says A/);
});

test('a decision that is not valid stands beside what the nodes started with', () => {
  const said = (/** @type {string} */ settings) => {
    const store = storeAt(scenario("me.decide('a')", `n=3&t=0&${settings}`), 1);
    const run = /** @type {Run} */ (store.run());
    return [markupOf(verdicts(store.state(), run)), endingOf(run)];
  };
  for (const text of said('inputs=b,b,b'))
    assert.match(text, /decided A, although all honest nodes started with B/);
  for (const text of said('inputs=b,a,a&problem=broadcast')) {
    assert.match(text, /decided A, although node 0 is correct and ordered B/);
  }
  for (const text of said('inputs=a,b,a&problem=commit')) {
    assert.match(text, /decided A \(commit\), although node 1 started with B/);
  }
});

test('an error of a program names its line, and ends like a sentence', () => {
  const [error] = parse(scenario('me.broadcast(', 'n=4')).errors;
  assert.match(errorText(error), /^Program, line \d+, column \d+: .*[^?.]\.$/);
  const { report } = /** @type {Run} */ (storeAt(scenario('while True: pass', 'n=4')).run());
  assert.match(errorText(/** @type {any} */ (report.output).error.error), /[^?.]\.$/);
});

test('a faulty node is not called a traitor', () => {
  const store = storeAt('v=2&alg=program&n=4&t=1', 0);
  const card = inspect(store, { kind: 'node', id: 3 });
  assert.match(card, /Faulty/);
  assert.doesNotMatch(card, /loyal|traitor/i);
});

test('a commander need not decide, and the others hold no value before they do', () => {
  const program = readFileSync(
    new URL('../../data/program/oral-messages.py', import.meta.url),
    'utf8',
  );
  const settings = 'n=4&faulty=3&problem=generals&inputs=b,a,a,a';
  const store = storeAt(`v=2&alg=program&${settings}&py=${encodeURIComponent(program)}`, 1);
  const run = /** @type {Run} */ (store.run());
  const heldAfter = (/** @type {number} */ round) =>
    [0, 1, 2].map((node) => run.index.votes.valueAfterRound(round, node));
  assert.deepEqual(
    [heldAfter(1), heldAfter(2)],
    [
      [1, null, null],
      [1, 1, 1],
    ],
  );
  assert.ok(log(run).includes('Node 1 decided B in round 2.'));
  assert.match(endingOf(run), /^All honest nodes agreed on B/);
});

test('the log has each printed line once, also if nothing else happens at its moment', () => {
  const lines = "print('early')\n    me.wake_in(5)\ndef wake(me, name):\n    print('late')";
  const run = /** @type {Run} */ (storeAt(scenario(lines, 'n=2&inputs=a,b'), 1).run());
  assert.deepEqual(log(run), [
    'Node 0 started with the value A. Node 0 printed “early”.',
    'Node 1 started with the value B. Node 1 printed “early”. Node 0 printed “late”. ' +
      'Node 1 printed “late”.',
  ]);
});
