// The user can leave while a lesson waits for the core or for a download. The work is then cancelled,
// and its result does not replace what the user has opened instead.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLesson } from '../../../www/lessons/parse.js';
import { quickClient } from '../support/commands.js';
import { lessonPage } from '../support/lesson-page.js';

/** @typedef {ReturnType<typeof lessonPage>} Page */

/** @param {string} body of the first step. The second step needs no slow work */
const lessonWith = (body) =>
  `# T\n\n## Slow\n\n::run{scenario="v=2&alg=om&n=4"}\n${body}\n\n## Quick\n\n::run{scenario="v=2&alg=om&n=5"}`;

/** @type {Record<string, string>} */
const LESSONS = {
  exercise: lessonWith('\n:::worksheet\n- `messages` How many?\n:::'),
  question: lessonWith(
    '\n:::question{ask="agreement"}\nWell?\n\n- `held` Yes\n- `violated` No\n\n---\n\nSo.\n:::',
  ),
  worlds: lessonWith('::world[One]\n::world[Two]{with="n=3"}'),
  download: lessonWith(''),
  other: lessonWith(''),
};

/**
 * Returns a page whose background work waits until `release` is called. The page's own run does not wait.
 * @param {boolean} isStoppable if false, the core answers even a request that was aborted
 */
function slowPage(isStoppable) {
  let release = () => {};
  const released = new Promise((resolve) => (release = () => resolve(null)));
  /** @type {AbortSignal[]} */
  const signals = [];
  /** @type {(method: string) => (request: unknown, options: { signal: AbortSignal }) => unknown} */
  const held =
    (method) =>
    async (request, { signal }) => {
      signals.push(signal);
      await released;
      if (isStoppable) signal.throwIfAborted();
      return quickClient[method](request);
    };
  const client = { ...quickClient, request: held('request'), run: held('run') };
  const page = lessonPage({
    prefersReducedMotion: true,
    clients: { pool: client, sideBySideClient: client },
    async load(name) {
      if (name === 'download') await released;
      return parseLesson(LESSONS[name]);
    },
  });
  return { ...page, release, signals };
}

/** @type {Record<string, (page: Page) => Promise<unknown>>} */
const WORK = {
  'checking a file': ({ control }) => control.openFile(LESSONS.question),
  'checking a link': ({ control }) => control.openText(LESSONS.exercise, 0),
  'loading a lesson': ({ control }) => control.open('download'),
  'drawing an exercise': ({ control }) => control.open('exercise'),
  'computing worlds': ({ control }) => control.open('worlds'),
};

/** @type {Record<string, (page: Page) => unknown>} */
const EXITS = {
  'opens a run': ({ commands }) => commands.openRun('v=2&alg=sm', { from: 'link' }),
  'opens another lesson': ({ control }) => control.open('other'),
  'goes to another step': ({ control }) => control.go(1),
  'closes the lesson': ({ control }) => control.close(),
};

for (const [work, begin] of Object.entries(WORK))
  for (const [exit, leave] of Object.entries(EXITS)) {
    // A lesson has no steps until it has been loaded and checked.
    if (exit.endsWith('step') && /^(checking|loading)/.test(work)) continue;
    test(`${work} is dropped if the user ${exit}`, async () => {
      for (const isStoppable of [true, false]) {
        const page = slowPage(isStoppable);
        const working = begin(page);
        while (page.signals.length === 0 && work !== 'loading a lesson') await page.settle();
        assert.ok(page.store.state().lesson, 'the panel is open, so it can be closed');
        assert.ok(page.signals.every(({ aborted }) => !aborted));

        await leave(page);
        do await page.settle();
        while (page.store.state().isOpening || page.store.state().phase === 'running');
        assert.ok(
          page.signals.every(({ aborted }) => aborted),
          'the request is aborted',
        );
        const [state, run] = [page.store.state(), page.store.run()];
        assert.ok(run, 'a run is shown');

        page.release();
        await working;
        await page.settle();
        // The description of the algorithms may arrive at any time.
        assert.deepEqual({ ...page.store.state(), description: state.description }, state);
        assert.ok(page.store.run() === run, 'the run stays');
      }
    });
  }
