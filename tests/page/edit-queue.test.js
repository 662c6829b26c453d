// Input that arrives while a run is computed is not lost: each edit builds on the one before it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nextSeedChanges } from '../../www/store/controls.js';
import { addFault, healPartitions, removeFault, toggleCrashed } from '../../www/scenario/faults.js';
import { setInputs } from '../../www/scenario/inputs.js';
import { toggleFaulty } from '../../www/scenario/roles.js';
import { toggleEdges } from '../../www/algorithms/neighbours/actions.js';
import { currentStepScenario } from '../../www/store/history.js';
import { withParams } from '../../www/scenario/text.js';
import { applyFault, createMenuContext } from '../../www/ui/fault-menus.js';
import { stoppedError } from '../../www/worker/supervised-worker.js';
import { never, pageWith, quickClient, stepControl } from './support/commands.js';
import { settle } from './support/controlled-workers.js';
import { byLevel } from './support/level.js';
import { chooser } from './support/random.js';

/** @import { Page } from './support/commands.js' */
/** @import { Pick } from './support/random.js' */

/** @typedef {Record<string, (page: Page) => Promise<unknown>>} Inputs */

/**
 * @param {Page} page
 * @param {number} share of the run
 */
const seek = ({ store, afterRun }, share) =>
  afterRun(() => store.dispatch({ type: 'seek', now: share * store.state().ticks }));

/** @type {Inputs} */
const INPUTS = {
  'more nodes': (page) => stepControl(page, 'n', 1),
  'fewer nodes': (page) => stepControl(page, 'n', -1),
  'another run': (page) => page.changeControl(nextSeedChanges),
  settings: ({ afterEdits, store }) =>
    afterEdits((open) =>
      open(withParams(currentStepScenario(store.state()), { delay: '7ms' }), { from: 'settings' }),
    ),
  'crash or restart 1': (page) => page.editRun((moment) => toggleCrashed(moment, 1)),
  'turn 2': (page) => page.editRun((moment) => toggleFaulty(moment, 2)),
  'isolate 0': (page) =>
    page.editRun((moment) => addFault(moment, { kind: 'isolate', nodes: [0] })),
  heal: (page) => page.editRun(healPartitions),
  'remove a fault': (page) =>
    page.editRun((moment) => removeFault(moment, moment.run.report.schedule?.[0]?.text ?? '')),
  undo: (page) => page.undo(),
  'undo again': (page) => page.undo(),
  redo: (page) => page.redo(),
  home: (page) => seek(page, 0),
  middle: (page) => seek(page, 0.5),
};

/** @type {Inputs} */
const AMONG_NEIGHBOURS = {
  ...INPUTS,
  'start 0 with b': (page) =>
    page.editRun(({ run, scenario }) => setInputs(run, scenario, [0], 'b')),
  'edge 0-2': (page) => page.editRun((moment) => toggleEdges(moment, [0, 2])),
};

/**
 * Lets a random number of turns of the event loop pass, so that no test depends on a clock.
 * @param {Pick} pick
 */
async function randomDelay(pick) {
  for (let turns = pick(0, 1, 3, 10); turns > 0; turns--) await settle();
}

/**
 * A client whose answers are late. As the real one does, it rejects a stopped run.
 * @param {Pick} pick
 */
const lateClient = (pick) => ({
  ...quickClient,
  parse: (/** @type {[string, boolean]} */ ...request) =>
    randomDelay(pick).then(() => quickClient.parse(...request)),
  async run(/** @type {string} */ text, /** @type {{ signal: AbortSignal }} */ { signal }) {
    await randomDelay(pick);
    if (signal.aborted) throw stoppedError();
    return quickClient.run(text);
  },
});

/** @param {Page} page */
function resultOf({ store }) {
  const { phase, scenario, now, playing, history } = store.state();
  const steps = history.steps.map(({ text }) => text);
  return {
    phase,
    scenario,
    now,
    playing,
    steps,
    at: history.currentIndex,
    run: store.run()?.report.digest,
  };
}

for (const [text, inputs] of /** @type {[string, Inputs][]} */ ([
  ['v=2&alg=om&n=4&t=1', INPUTS],
  ['v=2&alg=neighbours&n=6&graph=ring', AMONG_NEIGHBOURS],
  ['v=2&alg=lottery&n=4&blocks=4', INPUTS],
  ['v=2&alg=floodset&n=4', INPUTS],
])) {
  test(`random input without pauses gives the same result as with pauses: ${text}`, async () => {
    for (let seed = 1; seed <= byLevel(4, 12, 300); seed++) {
      const pick = chooser(seed);
      const names = Array.from({ length: 10 }, () => pick(...Object.keys(inputs)));
      const patient = await pageWith(text);
      for (const name of names) await inputs[name](patient);

      // Some runs count as slow, so that the stage is empty while they are computed.
      const wait = () => pick(never, () => randomDelay(pick))();
      const hasty = await pageWith(text, { client: lateClient(pick), wait });
      const pending = [];
      for (const name of names) {
        pending.push(inputs[name](hasty));
        if (seed % 2 === 0) await randomDelay(pick);
      }
      await Promise.all(pending);
      assert.deepEqual(resultOf(hasty), resultOf(patient), `${text}: ${names.join(', ')}`);
    }
  });
}

test('a quick undo takes back exactly the last change', async () => {
  const page = await pageWith('v=2&alg=om&n=4');
  await Promise.all([stepControl(page, 'n', 1), stepControl(page, 'n', 1), page.undo()]);
  assert.equal(page.store.state().scenario, 'v=2&alg=om&n=5');
});

test('undo does not wait for the slow run that it takes back', async () => {
  const client = { ...quickClient };
  const page = await pageWith('v=2&alg=om&n=4', { client });
  client.run = (/** @type {string} */ text) =>
    text.includes('n=5') ? never() : quickClient.run(text);
  stepControl(page, 'n', 1);
  await page.undo();
  const { phase, scenario, history } = page.store.state();
  assert.deepEqual([phase, scenario, history.steps.length], ['ready', 'v=2&alg=om&n=4', 2]);
});

test('edits that still wait are not applied to an example that is opened after them', async () => {
  const page = await pageWith('v=2&alg=om&n=4');
  const edits = [stepControl(page, 'n', 1), page.editRun((moment) => toggleCrashed(moment, 1))];
  await Promise.all([...edits, page.openRun('v=2&alg=om&n=7')]);
  assert.equal(page.store.state().scenario, 'v=2&alg=om&n=7');
});

test('no input takes back the choice of another algorithm, however slow the worker is', async () => {
  for (const [name, input] of Object.entries(INPUTS)) {
    if (name.startsWith('undo')) continue;
    const client = lateClient((...delays) => delays[delays.length - 1]);
    const page = await pageWith('v=2&alg=om&n=4', { client, wait: settle });
    await Promise.all([page.openRun('v=2&alg=neighbours&n=9'), input(page)]);
    assert.match(page.store.state().scenario, /alg=neighbours/, name);
  }
});

test('the old run can be edited after the download for an example has failed', async () => {
  const client = { ...quickClient };
  const page = await pageWith('v=2&alg=om&n=4', {
    client,
    wait: settle,
    whenDownloadFailed: settle,
  });
  client.parse = (/** @type {string} */ text) =>
    text.includes('raft') ? never() : quickClient.parse(text);
  page.openRun('v=2&alg=raft&n=3');
  await stepControl(page, 'n', 1);
  assert.equal(page.store.state().scenario, 'v=2&alg=om&n=5');
});

test('a fault of a message that an earlier edit has removed is refused with a notice', async () => {
  const page = await pageWith('v=2&alg=om&n=5&m=1');
  const menu = createMenuContext(page.store, page) ?? assert.fail();
  await Promise.all([stepControl(page, 'n', -1), applyFault(menu, { kind: 'drop', message: 3 })]);
  const { scenario, notices } = page.store.state();
  assert.doesNotMatch(scenario, /drop/);
  assert.match(notices[0].message, /could not be made/);
});

test('nodes that were picked while a run was computed stay picked', async () => {
  const { store, editRun } = await pageWith('v=2&alg=neighbours&n=6&graph=ring');
  store.dispatch({ type: 'select', target: { kind: 'node', id: 0 } });
  const edit = editRun(({ run, scenario }) => setInputs(run, scenario, [0], 'b'));
  for (const node of [0, 3]) store.dispatch({ type: 'pick', node });
  await edit;
  assert.deepEqual(store.state().picked, [0, 3]);
});

test('if the run of an edit fails, the page keeps the edited scenario', async () => {
  const client = { ...quickClient };
  const page = await pageWith('v=2&alg=om&n=4', { client });
  client.run = () => Promise.reject(new Error('broken'));
  await stepControl(page, 'n', 1);
  const { phase, scenario } = page.store.state();
  assert.deepEqual([phase, scenario], ['failed', 'v=2&alg=om&n=5']);
});
