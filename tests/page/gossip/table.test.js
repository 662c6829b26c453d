// Compares the table of nodes and payments with the events of gossip. The oracles in `claims/` check
// that of a lottery.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decode } from '../../../www/trace/decode.js';
import {
  COLUMNS_MAX,
  compareStores,
  DEFAULT_TABLE,
  storedPayments,
  tableModel,
} from '../../../www/algorithms/gossip/table/model.js';
import { parse, run as compute } from '../support/core.js';
import { runOf } from '../support/store.js';
import { gossipQueries } from '../../../www/algorithms/gossip/queries.js';

/** @import { TableSettings } from '../../../www/algorithms/gossip/table/model.js' */
/** @import { Payments } from '../../../www/algorithms/gossip/payments.js' */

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

test('at every moment cells and sums agree with the rows', () => {
  const { run, items, trace } = open(BASE);
  for (const share of [0.4, 0.7, 1]) {
    const tick = Math.floor(trace.header.ticks * share);
    const model = tableModel(run, tick, settings());
    const counted = { rows: 0, wrongCount: 0, missingCount: 0 };
    for (const row of model.rows) {
      const wrongCount = row.cells.filter(({ truth }) => truth === 'false' || truth === 'tampered');
      assert.equal(row.wrongCount, wrongCount.length);
      assert.equal(row.missingCount, row.cells.filter(({ truth }) => truth === 'none').length);
      counted.wrongCount += wrongCount.length;
      counted.missingCount += row.missingCount;
      row.cells.forEach(({ letter }, i) =>
        assert.equal(letter, { 0: 'a', 1: 'b' }[items.held(tick, row.node, i)?.value ?? 9] ?? null),
      );
    }
    model.columnHeads.forEach(({ wrongCount, missingCount }, i) => {
      const cells = model.rows.map(({ cells: all }) => all[i].truth);
      assert.equal(wrongCount, cells.filter((truth) => truth === 'false').length);
      assert.equal(missingCount, cells.filter((truth) => truth === 'none').length);
    });
    assert.deepEqual(
      [model.wrongCount, model.missingCount],
      [counted.wrongCount, counted.missingCount],
    );
    assert.equal(model.cells, 11 * items.countMadeUntil(tick));
  }
  assert.ok(tableModel(run, trace.header.ticks, settings()).wrongCount > 0);
});

test('balances agree with the stores', () => {
  const { run, items, trace } = open(BASE);
  const tick = trace.header.ticks;
  const balances = tableModel(run, tick, settings({ show: 'balances' }));
  for (const row of balances.rows) {
    const left = row.cells.map(({ number }) => number).filter((number) => number !== null);
    assert.equal(left.at(-1) ?? 100, row.balance, 'the last one is what is left');
    assert.ok(left.every((number, i) => i === 0 || Number(number) < Number(left[i - 1])));
  }
  const last = items.list.at(-1);
  const recorded = last?.versions[last.record].balance;
  assert.equal(balances.record.at(-1)?.number, recorded, 'the client reckons as the core does');
});

test('a store is in the order of arrival, which is not always the order of the client', () => {
  const { items, trace } = open(BASE);
  const { events, header } = trace;
  const stores = Array.from({ length: items.nodeCount }, (_, node) => {
    const store = storedPayments(items, header.ticks, node, events.value, events.time);
    const stored = [...events.kind.keys()].filter(
      (event) => header.kinds[events.kind[event]] === 'store' && events.node[event] === node,
    );
    assert.deepEqual(
      store.map(({ payment }) => payment.id),
      stored.map((event) => events.about[event]),
    );
    return store.map(({ payment }) => payment.counter);
  });
  assert.ok(stores.some((counters) => counters.some((counter, i) => counter < counters[i - 1])));
});

test('two stores side by side: what is in both, in which version, at which place', () => {
  const {
    items,
    trace: { events, header },
  } = open(BASE);
  const [one, other] = [2, 9].map((node) =>
    storedPayments(items, header.ticks, node, events.value, events.time),
  );
  const found = compareStores(one, other);
  const twins = one.filter(({ payment }) => other.some((entry) => entry.payment === payment));
  assert.equal(found.both, twins.length);
  assert.equal(found.missing, one.length + other.length - 2 * twins.length);
  assert.equal(
    found.versions,
    twins.filter(
      ({ payment, value }) => other.find((entry) => entry.payment === payment)?.value !== value,
    ).length,
  );
  assert.equal(found.lines.length, Math.max(one.length, other.length));
  assert.deepEqual(
    found.lines.map(([left]) => left?.rank).filter(Boolean),
    one.map((_, i) => i + 1),
  );
  assert.deepEqual(compareStores([], []).lines, []);
});

test('a large table is shown in parts, and its sums cover all of it', () => {
  const { run, trace, items } = open('v=2&alg=gossip&n=5&gossip=flood&payments=70');
  assert.ok(items.list.length > COLUMNS_MAX);
  const tick = trace.header.ticks;
  const first = tableModel(run, tick, settings());
  const later = tableModel(run, tick, settings({ column: COLUMNS_MAX }));
  assert.equal(first.columnHeads.length, COLUMNS_MAX);
  assert.equal(later.columnHeads[0].payment.position, COLUMNS_MAX);
  assert.equal(first.missingCount, later.missingCount);
  assert.equal(first.cells, 5 * items.list.length);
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
