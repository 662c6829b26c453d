// Compares the table of nodes and payments with the events of gossip. The oracles in `claims/` check
// that of a lottery.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range, sum } from 'd3-array';
import { VERSION } from '../../../www/algorithms/gossip/payments.js';
import { decode } from '../../../www/trace/decode.js';
import {
  COLUMNS_MAX,
  DEFAULT_TABLE,
  tableModel,
} from '../../../www/algorithms/gossip/table/model.js';
import { parse, run as compute } from '../support/core.js';
import { runOf } from '../support/store.js';
import { gossipQueries } from '../../../www/algorithms/gossip/queries.js';

/** @import { TableSettings } from '../../../www/algorithms/gossip/table/model.js' */

const BASE = 'v=2&alg=gossip&n=11&client=conflicting&network=p2psimpy&churn=0.2' + '&until=3.5s';

const LOTTERY = 'v=2&alg=lottery&n=11&client=conflicting&payments=5';

/** @param {string} text */
function open(text) {
  const { buffer, report } = compute(text);
  const trace = decode(buffer);
  const run = runOf(trace, report);
  return { ...run, run, items: gossipQueries(run).payments };
}

/**
 * @param {Partial<TableSettings>} [change]
 * @returns {TableSettings}
 */
const settings = (change) => ({ ...DEFAULT_TABLE, ...change });

test('at every moment the cells, the counts and the shares agree with what the nodes hold', () => {
  const { run, items, trace } = open(BASE);
  for (const share of [0.4, 0.7, 1]) {
    const tick = Math.floor(trace.header.ticks * share);
    const { rows, counted, missing } = tableModel(run, tick, settings());
    assert.deepEqual(counted, ['A']);
    for (const { node, cells, counts } of rows) {
      assert.deepEqual(
        cells.map(({ value }) => value),
        range(items.countMadeUntil(tick)).map(
          (i) => items.held(tick, node, i)?.value ?? VERSION.none,
        ),
      );
      assert.deepEqual(counts, [items.holds(tick, node).values[VERSION.a]]);
    }
    missing.forEach((share, i) =>
      assert.equal(share, rows.filter(({ node }) => !items.held(tick, node, i)).length / 11),
    );
  }
});

test('the client’s balance is that of the core, and the nodes compute different ones', () => {
  const { run, items, trace } = open(BASE);
  const { client, rows } = tableModel(run, trace.header.ticks, settings());
  const last = items.list.at(-1);
  assert.equal(client.balance, last?.versions[last.record].balance);
  assert.ok(new Set(rows.map(({ balance }) => balance)).size > 1);
});

test('forged versions are counted, and pay nobody', () => {
  const { run, items } = open('v=2&alg=gossip&n=25&t=7&gossip=push&signatures=off&payments=2');
  const { rows, counted } = tableModel(run, Infinity, settings());
  const { cells, balance } = rows.find(({ counts }) => counts[0] > 0) ?? assert.fail('no forgery');
  const paid = items.list.filter(({ position }) => cells[position].value === VERSION.a);
  assert.deepEqual([counted, balance], [['T'], 100 - sum(paid, (one) => one.versions[0].amount)]);
});

test('the order of arrival is not always the order of the client', () => {
  const { items } = open(BASE);
  const orders = range(11).map((node) =>
    Array.from(items.arrivals(Infinity, node), items.positionAt),
  );
  assert.ok(orders.some((order) => order.some((position, i) => position < order[i - 1])));
});

test('a large table is shown in parts, and its sums cover all of it', () => {
  const { run, items } = open('v=2&alg=gossip&n=5&gossip=flood&payments=70');
  assert.ok(items.list.length > COLUMNS_MAX);
  const first = tableModel(run, Infinity, settings());
  const later = tableModel(run, Infinity, settings({ column: COLUMNS_MAX }));
  assert.equal(first.rows[0].cells.length, COLUMNS_MAX);
  assert.equal(later.payments[0].position, COLUMNS_MAX);
  assert.equal(first.rows[0].balance, later.rows[0].balance);
});

test('the page says what each way to decide needs, and where that is not given', () => {
  const conditionsOf = (/** @type {string} */ text) =>
    Object.fromEntries(
      parse(text).parsed.conditions.map((/** @type {any} */ { name, holds }) => [name, holds]),
    );
  const needs = (/** @type {string} */ name, /** @type {number} */ t) => {
    const text = compute(`${BASE}&t=${t}&strategy=silent`).report.payments?.find(
      ({ decide }) => decide.om,
    )?.decide[name];
    return conditionsOf(text ?? '');
  };
  assert.deepEqual(needs('om', 3), { 'n>=3t+1': true, 'm>=traitors': true });
  assert.deepEqual(needs('om', 4), { 'n>=3t+1': false, 'm>=traitors': true });
  assert.deepEqual(needs('ben-or', 3), { 'n>=5f+1': false, 'f>=faulty': true });
  assert.deepEqual(needs('majority', 3), {});
  assert.deepEqual(needs('neighbours', 3), {});
  assert.deepEqual(conditionsOf(`${LOTTERY}&t=3&block_time=9ms`), {
    'honest_power>faulty_power': true,
    'block_gap>=10*delay': false,
  });
  assert.deepEqual(conditionsOf(`${LOTTERY}&t=6&block_time=9s`), {
    'honest_power>faulty_power': false,
    'block_gap>=10*delay': true,
  });
});
