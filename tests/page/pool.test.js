// The pool of workers. With the real core in threads: the answers are the same bytes for any number
// of workers. With workers that the test controls: some crash, stop
// answering or are stopped.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { workerCountFor, Pool } from '../../www/worker/pool.js';
import { runCount } from '../../www/trace/run-count.js';
import { createSweep } from '../../www/worker/sweep.js';
import { codeOf, controlledWorkers, settle } from './support/controlled-workers.js';
import { threads } from './support/workers.js';

const SWEEP = {
  text: 'v=2&alg=neighbours&graph=random',
  axes: ['n=3,12', 't=0,4'],
  fact: 'rounds',
  marked: null,
  runs: 133,
};

/**
 * @param {number} size
 * @param {(worker: any) => void} [prepare]
 */
async function sampled(size, prepare = () => {}) {
  const { environment, started, end } = threads();
  const spawn = () => {
    const worker = environment.spawn();
    prepare(worker);
    return worker;
  };
  try {
    const { results, run } = createSweep(new Pool({ ...environment, spawn }, size), SWEEP);
    await run();
    return { text: JSON.stringify(results.cells), workers: started.length };
  } finally {
    end();
  }
}

test('1, 2 and 4 workers give the same bytes', async () => {
  const { text, workers } = await sampled(1);
  assert.equal(workers, 1);
  const counts = JSON.parse(text).map((runs) => runCount(runs));
  // Four of three nodes cannot be faulty.
  assert.deepEqual(counts, [133, 0, 133, 133]);
  for (const size of [2, 4]) assert.deepEqual(await sampled(size), { text, workers: size });
});

test('if a worker crashes, no run is lost or counted twice', async () => {
  const { text } = await sampled(2);
  let died = 0;
  const killed = await sampled(2, (worker) => {
    const plain = worker.postMessage;
    worker.postMessage = (/** @type {any} */ message) => {
      if (died > 0 || !message.request?.chart_runs) return plain(message);
      died += 1;
      worker.terminate();
      queueMicrotask(() => worker.onerror({ message: 'killed' }));
    };
  });
  assert.deepEqual([killed.text, died], [text, 1]);
});

/** @param {number} size */
function stage(size) {
  const controlled = controlledWorkers();
  return { ...controlled, pool: new Pool(controlled.environment, size) };
}

/** @type {import('../../www/pkg/bivouac_wasm.js').Request[]} */
const TASKS = ['a', 'b', 'c'].map((text) => ({
  chart_runs: { text, fact: 'all', from: 0, to: 5 },
}));
/** @param {any} worker the text of its last task */
const taskOf = (worker) => worker.asked('chart_runs').request.chart_runs.text;

/**
 * @param {Pool} pool
 * @param {typeof TASKS} requests
 * @param {AbortSignal} [signal]
 */
const requestAll = (pool, requests, signal) =>
  Promise.all(requests.map((request) => pool.request(request, { signal })));

test('a free worker takes the next request, and each request gets its own answer', async () => {
  const { pool, workers } = stage(2);
  const all = requestAll(pool, TASKS);
  await settle();
  workers[1].answer('chart_runs', 'B');
  await settle();
  workers[1].answer('chart_runs', 'C');
  workers[0].answer('chart_runs', 'A');
  assert.deepEqual(await all, ['A', 'B', 'C']);
});

test('a task at which three workers fail is given up, and the others go on', async () => {
  const { pool, workers } = stage(1);
  const failed = pool.request(TASKS[0]);
  failed.catch(() => {});
  const other = pool.request(TASKS[1]);
  for (const index of [0, 1, 2]) {
    await settle();
    assert.equal(taskOf(workers[index]), 'a');
    workers[index].ready();
    workers[index].crash('out of memory');
  }
  await assert.rejects(failed, {
    code: 'CRASH',
    message:
      '{"chart_runs":{"text":"a","fact":"all","from":0,"to":5}} failed 3 times. out of memory',
  });
  await settle();
  workers[3].answer('chart_runs', 'B');
  assert.equal(await other, 'B');
});

test('a worker that does not start or stops answering is replaced', async () => {
  const { pool, workers, pass } = stage(1);
  for (const code of ['NO_START', 'SILENT']) {
    const given = codeOf(pool.request(TASKS[0]));
    for (let i = 0; i < 3; i++) {
      await settle();
      if (code === 'SILENT') workers.at(-1)?.ready();
      pass(20_000);
    }
    assert.equal(await given, code);
  }
  assert.deepEqual(
    workers.map(({ ended }) => ended),
    Array(6).fill(true),
  );
});

test('a stopped job ends at once, and so do busy workers unless they finish in time', async () => {
  const { pool, workers, pass } = stage(2);
  const life = new AbortController();
  const stopped = codeOf(requestAll(pool, [...TASKS, ...TASKS], life.signal));
  await settle();
  life.abort();
  assert.equal(await stopped, 'STOPPED');
  workers[0].answer('chart_runs', 'late');
  pass(100);
  assert.deepEqual(
    workers.map(({ ended }) => ended),
    [false, true],
  );
  const next = requestAll(pool, TASKS.slice(0, 2));
  await settle();
  assert.equal(workers.length, 3);
  for (const worker of [workers[0], workers[2]]) worker.answer('chart_runs', taskOf(worker));
  assert.deepEqual(await next, ['a', 'b']);
  assert.equal(await codeOf(requestAll(pool, TASKS, life.signal)), 'STOPPED');
});

test('an error of the core is not retried, and an urgent request goes before the others', async () => {
  const { pool, workers } = stage(1);
  const refused = requestAll(pool, TASKS);
  await settle();
  const first = pool.request({ chart_grid: { text: 'z', axes: [] } }, { first: true });
  const error = { code: 'E_VALUE', message: 'n got 0', errors: [{ code: 'E_VALUE' }] };
  workers[0].fail('chart_runs', error);
  await assert.rejects(refused, error);
  await settle();
  workers[0].answer('chart_grid', 'Z');
  assert.equal(await first, 'Z');
});

test('a request that waits behind other work is stopped at once, and is never sent', async () => {
  const { pool, workers } = stage(1);
  const life = new AbortController();
  pool.request(TASKS[0]);
  const waiting = codeOf(pool.request(TASKS[1], { signal: life.signal }));
  await settle();
  life.abort();
  assert.equal(await waiting, 'STOPPED');
  workers[0].answer('chart_runs', 'A');
  await settle();
  assert.equal(taskOf(workers[0]), 'a');
});

test('if no worker can be made, the job fails at once', async () => {
  const { environment } = controlledWorkers();
  const pool = new Pool(
    {
      ...environment,
      spawn: () => {
        throw new Error('blocked by a policy');
      },
    },
    2,
  );
  await assert.rejects(requestAll(pool, TASKS), {
    code: 'NO_WORKER',
    message: /blocked by a policy/,
  });
  await assert.rejects(requestAll(pool, TASKS), { code: 'NO_WORKER' });
});

test('there is a worker for each core, at least one and not too many', () => {
  const counts = [undefined, 0, 1, 2, 64].map((cores) =>
    workerCountFor({ hardwareConcurrency: cores }),
  );
  assert.deepEqual(counts, [1, 1, 1, 2, 8]);
});
