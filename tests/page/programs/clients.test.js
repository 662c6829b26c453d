// Runs with clients: their commands as bars in space-time, in the story, and on the cards.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { controls } from '../../../www/programs/controls.js';
import { tickOf } from '../../../www/trace/time.js';
import { describeNode } from '../../../www/views/stage/frame.js';
import { parse } from '../support/core.js';
import * as stage from '../support/stage.js';
import { load, storyTexts } from '../support/store.js';

/** Client 3 puts, client 5 reads its value, and then client 4 reads none. */
const STALE_READ =
  'v=2&alg=abd&n=3&constants=WRITE_BACK%3A0&commands=1&seed=4984' +
  '&schedule=delay-0-to-1-msg-2-by-150ms,delay-0-to-2-msg-2-by-150ms';
const WITHOUT_MAJORITY = 'v=2&alg=abd&n=3&schedule=crash-1-at-0ms,crash-2-at-0ms';

const stale = load(STALE_READ);
const [put, firstGet, secondGet] = stale.report.history ?? [];

/**
 * @param {number} now
 * @param {string} [layout]
 */
const drawnAt = (now, layout) => stage.draw(stage.sceneAt(stale, { now, stage: { layout } }));

/** @param {string} svg */
const commandsIn = (svg) => svg.match(/(?<=>)(put|get) [^<]*/g) ?? [];

test('the stage has a bar for each command so far, and no result before its answer', () => {
  const answered = tickOf({ ms: Number(firstGet.answered_ms) });
  assert.deepEqual(commandsIn(drawnAt(answered - 1).text), ['put x moe → ?', 'get x → ?']);
  assert.deepEqual(commandsIn(drawnAt(answered).text), ['put x moe → ?', 'get x → moe']);
  assert.deepEqual(commandsIn(drawnAt(tickOf({ ms: put.requested_ms }) - 1).text), []);
});

test('the commands that no order explains are marked from the wrong answer on', () => {
  const wrong = tickOf({ ms: Number(secondGet.answered_ms) });
  const marked = (/** @type {number} */ now) =>
    commandsIn((drawnAt(now).text.match(/<text[^>]*font-weight="700"[^<]*/g) ?? []).join('<'));
  assert.deepEqual(marked(wrong - 1), []);
  assert.deepEqual(marked(wrong), ['put x moe → ?', 'get x → None', 'get x → moe']);
  assert.match(drawnAt(wrong).text, /part of the violation/);
});

test('the story tells these commands, in the order of time', () => {
  assert.match(
    storyTexts(stale).join(' '),
    /requested “put x moe”.*received “moe” from node 0 in reply to “get x”.*4 requested “get x”.*“None”.*Not linearizable\./,
  );
});

test('the story says how many commands have no answer', () => {
  const end = storyTexts(load(WITHOUT_MAJORITY)).at(-1);
  assert.match(end ?? '', /^Termination is violated\. 0 of 15 commands received a reply\./);
});

test('the card of a client has its latest command, and a screen reader gets it', () => {
  const frame = drawnAt(stale.trace.header.ticks, 'nodes');
  assert.deepEqual(commandsIn(frame.text), ['put x moe → ok', 'get x → None', 'get x → moe']);
  assert.equal(describeNode(frame, secondGet.client), 'Client 4, get x → None');
});

test('only a program with clients has a control for them', () => {
  const names = (/** @type {string} */ text) =>
    controls(parse(text).parsed).map(({ name }) => name);
  assert.ok(names(STALE_READ).includes('clients'));
  assert.ok(!names('v=2&alg=raft&n=3').includes('clients'));
});
