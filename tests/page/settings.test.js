// The settings of networks: each has a name, and is shown only if it has an effect.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { has } from '../../www/i18n/index.js';
import { settingsOf } from '../../www/store/algorithms.js';
import { toggledFromStart } from '../../www/store/fault-schedule.js';
import { withParams } from '../../www/trace/scenario.js';
import { costCard, messageCount, refusalOf } from '../../www/ui/cost.js';
import { formFor } from '../../www/ui/settings.js';
import { describe, parse } from './support/core.js';
import { load, storeAt } from './support/store.js';
import { markupOf } from './support/template.js';

/** @param {string} text @returns {string[]} the keys that the drawer shows for a scenario */
function shown(text) {
  const valid = parse(text).valid;
  assert.ok(valid, text);
  const value = (/** @type {string} */ key) => valid.values[key] ?? '';
  const { main, rest } = settingsOf(describe(), valid.algorithm, value);
  return [...main, ...rest].map(({ key }) => key);
}

test('every setting has a name, and every choice too', () => {
  for (const { name: algorithm, family } of describe().algorithms) {
    const { main, rest } = settingsOf(describe(), algorithm);
    for (const { key, kind } of [...main, ...rest]) {
      const scopes = ['param', 'check-model', ...(family === 'generals' ? ['param-generals'] : [])];
      const isNamed = (/** @type {string} */ id) => scopes.some((scope) => has(`${scope}-${id}`));
      assert.ok(isNamed(key), key);
      if (kind.type !== 'choice') continue;
      for (const option of kind.values) {
        assert.ok(isNamed(`${key}.${option}`), `${key}=${option}`);
      }
    }
  }
});

test('the drawer has a field for everything that a scenario can say, in a group that has a name', () => {
  const description = describe();
  /** These keys have no field of their own: they are set by the choice of the algorithm,
   * the playhead, the editor, or the link. */
  const elsewhere = ['v', 'c', 'alg', 'at', 'd', 'py', 'properties', 'assignment'];
  for (const { name } of description.algorithms) {
    const { main, rest } = settingsOf(description, name);
    for (const { role } of rest) assert.ok(has(`settings-group.${role}`), role);
    const found = new Set([...main, ...rest].map(({ key }) => key));
    const all = description.params.filter(
      (/** @type {any} */ { algorithms, kind, role }) =>
        // The fault model is for the checker.
        role !== 'model' &&
        (algorithms.length === 0 || algorithms.includes(name)) &&
        !(kind.type === 'choice' && kind.values.length < 2),
    );
    const missing = all
      .map((/** @type {any} */ { key }) => key)
      .filter((/** @type {string} */ key) => !found.has(key) && !elsewhere.includes(key));
    assert.deepEqual(missing, [], name);
  }
});

test('a setting shows only beside the choice that it needs', () => {
  const plain = shown('v=2&alg=gossip&n=9');
  for (const key of ['p', 'degree', 'fanout', 'ttl', 'winners'])
    assert.ok(!plain.includes(key), key);
  assert.ok(plain.includes('interval') && plain.includes('signatures'));
  assert.ok(shown('v=2&alg=gossip&n=9&graph=random').includes('p'));
  const lots = shown('v=2&alg=lottery&n=9&draw=slots');
  assert.ok(lots.includes('winners') && !lots.includes('gamma'));
  assert.ok(shown('v=2&alg=lottery&n=9&t=1&strategy=selfish').includes('gamma'));
});

test('what a setting needs is a choice that there is', () => {
  const { params } = describe();
  const choices = (/** @type {string} */ key) =>
    params
      .filter((/** @type {any} */ one) => one.key === key)
      .flatMap((/** @type {any} */ one) => one.kind.values ?? []);
  const needs = params.flatMap((/** @type {any} */ one) => one.needs);
  assert.ok(needs.length > 10);
  for (const [key, values] of needs) {
    for (const value of values) assert.ok(choices(key).includes(value), `${key}=${value}`);
  }
});

test('another behaviour or another number of nodes drops the lies that were made before', () => {
  const store = storeAt(
    'v=2&alg=program&n=4&faulty=3&strategy=honest&schedule=alter-3-to-0-round-1-phase-1-says-b',
    0,
    {
      description: describe(),
    },
  );
  const after = (/** @type {Record<string, string>} */ changes) => {
    let text = '';
    const commands = /** @type {any} */ ({
      editDraft: (/** @type {{ text: string }} */ draft) => {
        text = draft.text;
      },
    });
    formFor(store.state(), store, commands).change(changes);
    return text;
  };
  assert.equal(after({ strategy: 'flip' }), 'v=2&alg=program&n=4&faulty=3&strategy=flip');
  assert.equal(after({ n: '5' }), 'v=2&alg=program&n=5&faulty=3');
  assert.equal(after({ t: '2' }), 'v=2&alg=program&n=4&t=2');
  assert.match(after({ seed: '7' }), /schedule=alter-3-to-0/);
});

test('the list loses the lies of a node that is honest again', () => {
  const found =
    'v=2&alg=program&n=4&faulty=2,3&strategy=honest' +
    '&schedule=alter-2-to-0-round-1-phase-1-says-b,alter-3-to-0-round-1-phase-1-says-b';
  const { valid } = parse(found);
  const toggle = (/** @type {string} */ text, /** @type {number} */ node) =>
    withParams(text, toggledFromStart(text, valid, node));
  assert.equal(
    toggle(found, 3),
    'v=2&alg=program&n=4&faulty=2&strategy=honest&schedule=alter-2-to-0-round-1-phase-1-says-b',
  );
  assert.equal(toggle(toggle(found, 3), 2), 'v=2&alg=program&n=4');
  assert.equal(toggle(found, 0), found.replace('faulty=', 'faulty=0,'));
});

test('a scenario that cannot run has a reason', () => {
  assert.match(refusalOf(parse('v=2&alg=om&n=4&strategy=crash')), /^strategy: /);
  assert.match(
    refusalOf(parse('v=2&alg=om&n=15&t=10')),
    /^This run needs 19,029,436,804 messages\. The page can compute [\d,]+\.$/,
  );
});

test('an estimated number of messages is not said as a fact', () => {
  const said = (/** @type {string} */ text) => messageCount(parse(text).valid.cost);
  assert.match(said('v=2&alg=lottery&n=3'), /^Usually about \d+ messages\.$/);
  assert.match(said('v=2&alg=om&n=4&t=1'), /^Exactly 9 messages\.$/);
});

test('nothing is said about how many messages a small run of a program needs', () => {
  const card = (/** @type {string} */ text) => markupOf(costCard(parse(text).valid, () => {}));
  assert.doesNotMatch(card('v=2&alg=program&n=4&faulty=3'), /message/);
  assert.match(card('v=2&alg=program&n=1000'), /Usually about [\d,]+ messages/);
  assert.match(card('v=2&alg=ben-or&n=6'), /Usually about \d+ messages/);
});

test('a run has its settings with the defaults of its algorithm, and the names of its nodes', () => {
  const { header } = load('v=2&alg=chang-roberts&n=3&seed=7&names=Dr%2E%20No,100%25').trace;
  assert.doesNotMatch(header.scenario, /graph/);
  assert.deepEqual([header.settings.graph, header.settings.seed], ['ring', '7']);
  assert.deepEqual(header.names, ['Dr. No', '100%']);
});
