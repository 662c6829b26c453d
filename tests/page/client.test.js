// The client with workers that do not start, do not stop, stop answering or crash. The test
// controls the workers and the time.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Client } from '../../www/worker/client.js';
import { codeOf, controlledWorkers, settle } from './support/controlled-workers.js';

function stage() {
  const controlled = controlledWorkers();
  const client = new Client(controlled.environment);
  /** @type {boolean[]} */
  const stalls = [];
  client.onStall = (stalled) => {
    stalls.push(stalled);
  };
  return { ...controlled, client, stalls };
}

/** A run has begun in the first worker. */
async function running() {
  const played = stage();
  const life = new AbortController();
  /** @type {any[]} */
  const seen = [];
  const ran = played.client.run('a', {
    signal: life.signal,
    onProgress: (progress) => seen.push(progress),
  });
  ran.catch(() => {});
  await settle();
  played.workers[0].ready();
  return { ...played, ran, life, seen, worker: played.workers[0] };
}

test('each answer goes to its own request, and a run reports its progress', async () => {
  const { client, worker, ran, seen } = await running();
  const [parsed, described] = [client.parse('a'), client.describe()];
  worker.answer('describe', 'table');
  worker.answer('parse', 'preview');
  assert.deepEqual(await Promise.all([parsed, described]), ['preview', 'table']);
  worker.progress('run', 1);
  worker.answer('run', 'done');
  assert.equal(await ran, 'done');
  assert.deepEqual(seen, [1]);
});

test('the first message is the core, and requests follow in their order', async () => {
  const { client, workers } = stage();
  client.parse('a');
  client.parse('a', true);
  await settle();
  const [module, ...asked] = workers[0].heard;
  assert.deepEqual(module, {});
  assert.deepEqual(
    asked.map(({ request }) => request.parse.file),
    [false, true],
  );
});

test('a worker that cannot be made, or reports an error first, did not start', async () => {
  const blocked = new Client({
    ...stage().environment,
    spawn: () => {
      throw new Error('no');
    },
  });
  assert.equal(await codeOf(blocked.parse('a')), 'NO_WORKER');
  const { client, workers } = stage();
  const code = codeOf(client.parse('a'));
  await settle();
  workers[0].crash();
  assert.equal(await code, 'NO_START');
});

test('a worker starts while the core loads, and gets its requests after the core', async () => {
  const { environment, workers, pass } = stage();
  /** @type {((core: object) => void)[]} */
  const waiting = [];
  const loadCore = () =>
    new Promise((resolve) => {
      waiting.push(resolve);
    });
  const client = new Client({ ...environment, loadCore });
  const code = codeOf(client.parse('a'));
  workers[0].crash();
  assert.equal(await code, 'NO_START');
  client.parse('b');
  client.parse('c');
  // A slow download is not the worker's fault.
  pass(60_000);
  for (const resolve of waiting) resolve({});
  await settle();
  const heard = workers.map((worker) => worker.heard.map(({ request }) => request?.parse.text));
  assert.deepEqual(heard, [[], [undefined, 'b', 'c']]);
});

test('a core that cannot be loaded ends the worker that waits for it', async () => {
  const { environment, workers } = stage();
  const client = new Client({ ...environment, loadCore: () => Promise.reject(new Error('404')) });
  assert.deepEqual([await codeOf(client.parse('a')), workers[0].ended], ['NO_CORE', true]);
});

test('a worker that does not start within 20 s is replaced at the next request', async () => {
  const { client, workers, pass } = stage();
  const code = codeOf(client.parse('a'));
  await settle();
  pass(19_000);
  assert.equal(workers[0].ended, false);
  pass(1_000);
  assert.deepEqual([await code, workers[0].ended], ['NO_START', true]);
  const parsed = client.parse('b');
  await settle();
  workers[1].answer('parse', 'preview');
  assert.equal(await parsed, 'preview');
});

test('if a run obeys a stop, its worker is kept', async () => {
  const { worker, ran, life, pass } = await running();
  life.abort();
  assert.equal(await codeOf(ran), 'STOPPED');
  assert.deepEqual(worker.heard.at(-1), { id: worker.asked('run').id, request: null });
  worker.fail('run', { code: 'STOPPED', message: '', errors: [] });
  pass(60_000);
  assert.equal(worker.ended, false);
});

test('if a run ignores a stop, its worker is ended and the next one answers open requests', async () => {
  const { client, workers, ran, life, worker, pass } = await running();
  const parsed = client.parse('b');
  life.abort();
  assert.equal(await codeOf(ran), 'STOPPED');
  worker.progress('run', 1);
  pass(99);
  assert.equal(worker.ended, false);
  pass(1);
  assert.equal(worker.ended, true);
  await settle();
  assert.deepEqual(
    workers[1].heard.map(({ request }) => Object.keys(request ?? {})),
    [[], ['parse']],
  );
  workers[1].answer('parse', 'preview');
  assert.equal(await parsed, 'preview');
});

test('a request that is stopped before it begins is not sent to a worker', async () => {
  const { client, workers } = stage();
  const life = new AbortController();
  const codes = [
    codeOf(client.run('a', { signal: life.signal })),
    codeOf(client.run('a', { signal: AbortSignal.abort() })),
  ];
  life.abort();
  assert.deepEqual(await Promise.all(codes), ['STOPPED', 'STOPPED']);
  assert.ok(workers.every((worker) => !worker.asked('run')));
});

test('a crash ends every open request, and the next one has a new worker', async () => {
  const { client, workers, worker, ran } = await running();
  const codes = [codeOf(client.parse('a')), codeOf(ran)];
  worker.crash('trap');
  assert.deepEqual(await Promise.all(codes), ['CRASH', 'CRASH']);
  await assert.rejects(ran, { message: 'trap' });
  client.parse('b').catch(() => {});
  await settle();
  assert.deepEqual([workers.length, worker.ended], [2, true]);
});

test('a worker whose memory was not enough is replaced', async () => {
  const { worker, ran } = await running();
  worker.crash('Uncaught RuntimeError: unreachable');
  assert.deepEqual([await codeOf(ran), worker.ended], ['E_MEMORY', true]);
});

test('5 s of silence are reported, 20 s end the run unless the reader waits', async () => {
  const { client, worker, ran, stalls, pass } = await running();
  pass(5_000);
  assert.deepEqual(stalls, [true]);
  worker.progress('run', 1);
  assert.deepEqual(stalls, [true, false]);
  pass(15_000);
  client.resetWatchdog();
  pass(19_000);
  assert.deepEqual([stalls, worker.ended], [[true, false, true, false, true], false]);
  pass(1_000);
  assert.deepEqual([await codeOf(ran), stalls.at(-1), worker.ended], ['SILENT', false, true]);
});

test('a run continues after the machine slept for 25 s or an hour', async ({ mock }) => {
  let now = 0;
  mock.method(Date, 'now', () => now);
  mock.method(performance, 'now', () => now);
  const { worker, ran, stalls, sleep } = await running();
  for (const ms of [25_000, 3_600_000, 3_600_000]) {
    now += ms;
    sleep(ms);
  }
  worker.answer('run', 'done');
  assert.deepEqual([await ran, stalls], ['done', []]);
});

test('errors of the core keep their codes', async () => {
  const { worker, ran } = await running();
  const error = { code: 'E_COST', message: 'too many', errors: [{ code: 'E_COST' }] };
  worker.fail('run', error);
  await assert.rejects(ran, error);
  assert.equal(worker.ended, false);
});

test('Stop ends a run, and leaves a short request alone', async () => {
  const { client, worker, ran } = await running();
  const parsed = client.parse('a');
  client.stop();
  worker.answer('parse', 'preview');
  assert.deepEqual([await codeOf(ran), await parsed], ['STOPPED', 'preview']);
});
