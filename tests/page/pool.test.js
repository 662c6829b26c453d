// The pool of workers. With the real core in threads: the answers are the same bytes for any number
// of workers and any size of chunks. With workers that the test controls: some crash, stop
// answering or are stopped.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { workerCountFor, Pool } from '../../www/worker/pool.js';
import { chunkFor, sampleAll } from '../../www/worker/sampler.js';
import { codeOf, controlledWorkers, settle } from './support/controlled-workers.js';
import { threads } from './support/workers.js';

const CELLS = [
  'v=2&alg=om&n=4&t=1&strategy=equivocate&seed=3',
  'v=2&alg=om&n=6&t=2&strategy=equivocate&faulty=random',
  'v=2&alg=om&n=3&t=4',
  'v=2&alg=ben-or&n=6&t=1&strategy=split',
  'v=2&alg=neighbours&n=12&graph=random&t=2',
];

/** @param {number} size @param {number} chunk @param {(worker: any) => void} [prepare] */
async function sampled(size, chunk, prepare = () => {}) {
  const { environment, started, end } = threads();
  const spawn = () => {
    const worker = environment.spawn();
    prepare(worker);
    return worker;
  };
  try {
    const outcomes = await sampleAll(new Pool({ ...environment, spawn }, size), CELLS, {
      seeds: 130,
      chunk,
    });
    return { text: JSON.stringify(outcomes), workers: started.length };
  } finally {
    end();
  }
}

test('1, 2 and 4 workers and chunks of 1, 7 and 64 runs give the same bytes', async () => {
  const { text, workers } = await sampled(1, 64);
  assert.equal(workers, 1);
  const [, , refused, vote] = JSON.parse(text);
  assert.deepEqual([refused.runs, refused.refused, vote.runs], [0, 130, 130]);
  for (const size of [1, 2, 4]) {
    for (const chunk of [1, 7, 64]) {
      const other = await sampled(size, chunk);
      assert.equal(other.text, text, `${size} workers, chunks of ${chunk}`);
      assert.equal(other.workers, size);
    }
  }
});

test('if a worker crashes, no run is lost or counted twice', async () => {
  const { text } = await sampled(2, 64);
  let died = 0;
  const killed = await sampled(2, 16, (worker) => {
    const plain = worker.postMessage;
    worker.postMessage = (/** @type {any} */ message) => {
      if (died > 0 || !message.request?.sample) return plain(message);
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
const TASKS = ['a', 'b', 'c'].map((text) => ({ sample: { text, from: 0, to: 5 } }));
/** @param {any} worker the text of its last task */
const taskOf = (worker) => worker.asked('sample').request.sample.text;

test('answers come in the order of the tasks', async () => {
  const { pool, workers } = stage(2);
  /** @type {string[]} */
  const seen = [];
  const all = pool.run(TASKS, { onAnswer: (index, value) => seen.push(`${index}${value}`) });
  await settle();
  workers[1].answer('sample', 'B');
  await settle();
  workers[1].answer('sample', 'C');
  workers[0].answer('sample', 'A');
  assert.deepEqual(await all, ['A', 'B', 'C']);
  assert.deepEqual(seen, ['1B', '2C', '0A']);
});

test('a task at which three workers fail is given up, and the others go on', async () => {
  const { pool, workers } = stage(1);
  const failed = pool.run(TASKS.slice(0, 1));
  failed.catch(() => {});
  const other = pool.run(TASKS.slice(1, 2));
  for (const index of [0, 1, 2]) {
    await settle();
    assert.equal(taskOf(workers[index]), 'a');
    workers[index].ready();
    workers[index].crash('out of memory');
  }
  await assert.rejects(failed, {
    code: 'CRASH',
    message: '{"sample":{"text":"a","from":0,"to":5}} failed 3 times. out of memory',
  });
  await settle();
  workers[3].answer('sample', 'B');
  assert.deepEqual(await other, ['B']);
});

test('a worker that does not start or stops answering is replaced', async () => {
  const { pool, workers, pass } = stage(1);
  for (const code of ['NO_START', 'SILENT']) {
    const given = codeOf(pool.run(TASKS.slice(0, 1)));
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
  const stopped = codeOf(pool.run([...TASKS, ...TASKS], { signal: life.signal }));
  await settle();
  life.abort();
  assert.equal(await stopped, 'STOPPED');
  workers[0].answer('sample', 'late');
  pass(100);
  assert.deepEqual(
    workers.map(({ ended }) => ended),
    [false, true],
  );
  const next = pool.run(TASKS.slice(0, 2));
  await settle();
  assert.equal(workers.length, 3);
  for (const worker of [workers[0], workers[2]]) worker.answer('sample', taskOf(worker));
  assert.deepEqual(await next, ['a', 'b']);
  assert.equal(await codeOf(pool.run(TASKS, { signal: life.signal })), 'STOPPED');
});

test('an error of the core ends its job with its code, and the next job runs', async () => {
  const { pool, workers } = stage(1);
  const refused = pool.run(TASKS);
  await settle();
  const first = pool.run([{ outcome: { text: 'z', parts: [] } }], { first: true });
  const error = { code: 'E_VALUE', message: 'n got 0', errors: [{ code: 'E_VALUE' }] };
  workers[0].fail('sample', error);
  await assert.rejects(refused, error);
  await settle();
  workers[0].answer('outcome', 'Z');
  assert.deepEqual(await first, ['Z']);
  assert.deepEqual(await pool.run([]), []);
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
  await assert.rejects(pool.run(TASKS), { code: 'NO_START', message: /blocked by a policy/ });
  await assert.rejects(pool.run(TASKS), { code: 'NO_START' });
});

test('there is a worker for each core, at least one and not too many', () => {
  const counts = [undefined, 0, 1, 2, 64].map((cores) =>
    workerCountFor({ hardwareConcurrency: cores }),
  );
  assert.deepEqual(counts, [1, 1, 1, 2, 8]);
  assert.deepEqual(
    [chunkFor('fast', 4), chunkFor('medium', 11), chunkFor('fast', 10000), chunkFor('slow', 25)],
    [64, 8, 1, 2],
  );
});
