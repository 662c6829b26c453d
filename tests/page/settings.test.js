// All settings: each has a name, and is shown only if it has an effect.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadUi } from '../../www/app/algorithms.js';
import { hasTranslation } from '../../www/i18n/index.js';
import { EXAMPLES } from '../../www/store/examples.js';
import { relevantParams } from '../../www/store/relevant-settings.js';
import { toggleFaulty } from '../../www/scenario/roles.js';
import { parseParams } from '../../www/scenario/text.js';
import { costCard, messageCountText, refusalText } from '../../www/ui/cost.js';
import { baseAlgorithm } from '../../www/scenario/text.js';
import { settingLabel } from '../../www/store/setting-labels.js';
import { strategiesOf } from './claims/strategies.js';
import { describe, parse } from './support/core.js';
import { load } from './support/store.js';
import { markupOf } from './support/template.js';

/** @import { Description } from '../../www/pkg/types.js' */

const description = /** @type {Description} */ (describe());

/**
 * @param {string} text
 * @returns {string[]} the keys that have a field in a scenario
 */
const shown = (text) =>
  relevantParams(description, parse(text).parsed, parseParams(text)).map(({ key }) => key);

/**
 * The fields of an algorithm, if a scenario gives every key.
 * @param {string} algorithm
 */
function allFields(algorithm) {
  const given = Object.fromEntries(description.params.map(({ key }) => [key, '']));
  return relevantParams(description, parse(`v=2&alg=${algorithm}&n=4`).parsed, given);
}

test('every setting has a name and a group, and every choice has a name', () => {
  for (const { name, family } of description.algorithms) {
    for (const { key, kind, role } of allFields(name)) {
      assert.notEqual(settingLabel({ algorithm: name, family }, key), key);
      assert.ok(hasTranslation(`settings-group.${role}`), role);
      const scopes = ['param', 'check-model', `param-${family}`, `param-${baseAlgorithm(name)}`];
      for (const option of kind.type === 'choice' ? kind.values : []) {
        const isNamed = scopes.some((scope) => hasTranslation(`${scope}-${key}.${option}`));
        assert.ok(isNamed, `${key}=${option}`);
      }
    }
  }
});

test('an algorithm that has its own words for strategies has them for each strategy', () => {
  // A general label such as "say another value" would not continue "Traitors say".
  for (const { name } of description.algorithms.filter((one) =>
    strategiesOf(one.name).some((strategy) =>
      hasTranslation(`param-${one.name}-strategy.${strategy}`),
    ),
  ))
    for (const strategy of strategiesOf(name))
      assert.ok(
        hasTranslation(`param-${name}-strategy.${strategy}`),
        `param-${name}-strategy.${strategy}`,
      );
});

test('there is one field for everything that a scenario can say', () => {
  /** The header, the playhead, the editor or the link set these. */
  const elsewhere = ['v', 'c', 'alg', 'at', 'd', 'py', 'properties', 'assignment'];
  for (const { name } of description.algorithms) {
    const found = allFields(name).map(({ key }) => key);
    const missing = description.params.filter(
      ({ key, algorithms, kind, role }) =>
        // The fault model is for the checker.
        role !== 'model' &&
        (algorithms.length === 0 || algorithms.includes(name)) &&
        !(kind.type === 'choice' && kind.values.length < 2) &&
        ![...found, ...elsewhere].includes(key),
    );
    assert.deepEqual([missing, new Set(found).size], [[], found.length], name);
  }
});

test('a setting shows only beside the choice that it needs', () => {
  const plain = shown('v=2&alg=gossip&n=9');
  for (const key of ['p', 'degree', 'fanout', 'ttl', 'winners'])
    assert.ok(!plain.includes(key), key);
  assert.ok(plain.includes('interval') && plain.includes('signatures'));
  assert.ok(shown('v=2&alg=gossip&n=9&graph=random').includes('p'));
  assert.ok(shown('v=2&alg=gossip&n=9&p=0.5').includes('p'), 'what is given can be removed');
  const lots = shown('v=2&alg=lottery&n=9&draw=slots');
  assert.ok(lots.includes('winners') && !lots.includes('gamma'));
  assert.ok(shown('v=2&alg=lottery&n=9&t=1&strategy=selfish').includes('gamma'));
});

test('a setting is hidden if it is overridden, or lacks a faulty node, a client or chance', () => {
  for (const [key, without, added] of [
    ['strategy', 'om&n=4', 't=1'],
    ['strategy', 'om&n=4', 'schedule=corrupt-1-at-5ms'],
    ['leader', 'lottery&n=4', 't=random'],
    ['head_start', 'lottery&n=4&strategy=private', 't=1'],
    ['payments', 'lottery&n=4', 'client=honest'],
    ['graph_seed', 'lottery&n=4', 'client=honest'],
    ['graph_seed', 'neighbours&n=9', 'graph=small_world'],
  ]) {
    assert.ok(!shown(`v=2&alg=${without}`).includes(key), `${key} in ${without}`);
    assert.ok(shown(`v=2&alg=${without}&${added}`).includes(key), `${key} with ${added}`);
  }
  assert.ok(!shown('v=2&alg=neighbours&n=3&edges=0-1,1-2').includes('graph'));
  const manual = shown('v=2&alg=lottery&n=4&t=1&draw=manual');
  for (const key of ['power', 'blocks', 'block_time', 'leader'])
    assert.ok(!manual.includes(key), key);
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

test('the schedule loses the lies of a node that is honest again', () => {
  const found =
    'v=2&alg=program&n=4&f=2&faulty=2,3&strategy=honest' +
    '&schedule=alter-2-to-0-round-1-phase-1-says-b,alter-3-to-0-round-1-phase-1-says-b';
  const toggle = (/** @type {string} */ text, /** @type {number} */ node) =>
    toggleFaulty({ run: load(text), scenario: text, parsed: parse(text).parsed, now: 0 }, node)
      .text;
  assert.equal(
    toggle(found, 3),
    'v=2&alg=program&n=4&f=2&faulty=2&strategy=honest&schedule=alter-2-to-0-round-1-phase-1-says-b',
  );
  assert.equal(toggle(toggle(found, 3), 2), 'v=2&alg=program&n=4&f=2');
  assert.equal(toggle(found, 0), found.replace('faulty=', 'faulty=0,'));
});

test('a scenario that cannot run has a reason', () => {
  assert.match(refusalText(parse('v=2&alg=om&n=4&strategy=crash')), /^strategy: /);
  assert.match(
    refusalText(parse('v=2&alg=om&n=15&t=10')),
    /^This run needs up to 19,029,436,804 messages, but the limit in the browser is [\d,]+\.$/,
  );
});

test('an estimated number of messages is not said as a fact', () => {
  const said = (/** @type {string} */ text) => messageCountText(parse(text).parsed.cost);
  assert.match(said('v=2&alg=lottery&n=3'), /^A run usually sends about \d+ messages\.$/);
  for (const keys of ['t=1&strategy=silent', 'until=1ms', 'schedule=crash-1-at-0ms']) {
    const text = `v=2&alg=om&n=4&m=1&${keys}`;
    assert.ok(load(text).report.messages.sent < 9, text);
    assert.equal(said(text), 'Without faults, a complete run sends 9 messages.');
  }
  assert.equal(load('v=2&alg=om&n=4&m=1').report.messages.sent, 9);
});

test('nothing is said about how many messages a small run needs', () => {
  const card = (/** @type {string} */ text) => markupOf(costCard(parse(text).parsed, () => {}));
  assert.doesNotMatch(card('v=2&alg=program&n=4&faulty=3'), /message/);
  assert.match(card('v=2&alg=program&n=1000'), /A run usually sends about [\d,]+ messages/);
  assert.match(card('v=2&alg=om&n=15&t=10'), /too many.*Try this instead.*Depth m \d: /s);
});

test('a run has its settings with the defaults of its algorithm, and the names of its nodes', () => {
  const { header } = load('v=2&alg=chang-roberts&n=3&seed=7&names=Dr%2E%20No,100%25').trace;
  assert.doesNotMatch(header.scenario, /graph/);
  assert.deepEqual([header.settings.graph, header.settings.seed], ['ring', '7']);
  assert.deepEqual(header.names, ['Dr. No', '100%']);
});

test('a control has the name that its setting has in the dialog, in charts and in notices', async () => {
  for (const { text } of EXAMPLES) {
    const parsed = parse(text).parsed;
    // These controls combine several settings, or show the attackers' share of a list.
    const others = (await loadUi(parsed))
      .controls(parsed)
      .filter(({ name }) => !['commander', 'alg', 'asked', 'power'].includes(name));
    for (const { name, label } of others)
      assert.equal(label, settingLabel(parsed, name === 'attacker' ? 'strategy' : name), text);
  }
});
