// The embed's messages: their schema agrees with their types and with the documentation, and the
// compiled validators refuse wrong messages.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { isCommand, isEvent, isHandshake } from '../../www/pkg/messages.js';
import { tablesOf } from './support/message-tables.js';

/** @import { Command, Event, Handshake, Outcome, Status } from '../../www/pkg/messages.js' */

const SOURCE = new URL('../../www/embed/messages.schema.json', import.meta.url);
const DOCS = new URL('../../docs/embedding.md', import.meta.url);
const schema = JSON.parse(readFileSync(SOURCE, 'utf8'));

/**
 * One message of each type, without the common fields. The compiler checks that none is missing.
 * @template {{ type: string }} Message
 * @typedef {{ [M in Message as M['type']]: Omit<M, 'ns' | 'v' | 'id' | 'type'> }} Examples
 */

const COMMON = { ns: 'bivouac', v: 1, id: 7 };
const problem = { code: 'E_VALUE', message: 'Too many.', key: 'n', estimate: null };
const results = [{ task: 'a', given: null, right: false }];
/** @type {Status} */
const state = {
  phase: 'ready',
  scenario: 'v=1',
  title: '',
  t: 0,
  ticks: 9,
  playing: false,
  speed: 1,
  digest: null,
};
/** @type {Outcome} */
const outcome = {
  verdict: { agreement: 'held', validity: 'vacuous', termination: 'capped' },
  rounds: 2,
  messages: { sent: 3, delivered: 2, dropped: 1 },
  digest: '0123456789abcdef',
};

/** @type {Examples<Handshake>} */
const HANDSHAKES = { ready: { versions: [1], engine: null, features: [] }, hello: { nonce: 'x' } };
/** @type {Examples<Command>} */
const COMMANDS = {
  load: { scenario: 'v=1' },
  restore: { results },
  play: {},
  pause: {},
  step: {},
  seek: { t: 3 },
  select: { node: null },
  reset: {},
  speed: { speed: 0.5 },
  getState: {},
  getResult: {},
  getSnapshot: { form: 'svg' },
  setTheme: { theme: 'dark' },
  setLang: { lang: 'de-AT' },
};
/** @type {Examples<Event>} */
const EVENTS = {
  hello: { nonce: 'x' },
  reply: { ok: true, value: null, problem: null },
  state: { state },
  finish: { outcome },
  lesson: { lesson: { step: 0, tasks: [{ id: 'a', step: 0 }], results } },
  resize: { height: 300 },
  error: { problem },
  warning: { problem },
  crash: { recovered: true, problem },
};

for (const { name, isValid, examples } of [
  { name: 'handshake', isValid: isHandshake, examples: HANDSHAKES },
  { name: 'command', isValid: isCommand, examples: COMMANDS },
  { name: 'event', isValid: isEvent, examples: EVENTS },
]) {
  test(`the schema requires the same fields of each ${name} as its type`, () => {
    assert.equal(Object.keys(examples).length, schema.$defs[name].oneOf.length);
    for (const [type, fields] of Object.entries(examples)) {
      const message = { ...COMMON, type, ...fields };
      assert.ok(isValid(message), type);
      for (const key of ['ns', 'v', ...Object.keys(fields)]) {
        assert.ok(!isValid({ ...message, [key]: undefined }), `${type} without ${key}`);
      }
    }
  });
}

test('a command with a wrong value is refused, also one that JSON cannot express', () => {
  for (const t of [-1, 1.5, NaN, Infinity, 2 ** 60, 1n, '1', null, []]) {
    assert.ok(!isCommand({ ...COMMON, type: 'seek', t }), String(t));
  }
  assert.ok(!isCommand({ ...COMMON, type: 'load', scenario: 'x'.repeat(262145) }));
  assert.ok(!isCommand({ ...COMMON, type: 'setLang', lang: '../de' }));
  assert.ok(!isCommand({ ...COMMON, type: 'restore', results: new Array(1) }));
  for (const message of [null, undefined, 'play', []]) assert.ok(!isCommand(message));
});

test('the documentation’s tables are those of the description', () => {
  const text = readFileSync(DOCS, 'utf8');
  const between = /(<!-- tables -->\n)[^]*(<!-- end of tables -->)/;
  const tables = tablesOf(schema);
  if (process.env.BLESS) {
    writeFileSync(
      DOCS,
      text.replace(between, (_, begin, end) => begin + tables + end),
    );
    return;
  }
  assert.equal(
    between.exec(text)?.[0],
    `<!-- tables -->\n${tables}<!-- end of tables -->`,
    'BLESS=1 writes them anew',
  );
});
