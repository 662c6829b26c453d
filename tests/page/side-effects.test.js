// Only what the user touches changes. A random walk uses the controls, the gestures and the search
// of the three algorithms, and reads the controls before and after each step, as a user would.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { offersOtherFaulty } from '../../www/programs/checker/view.js';
import { nextSeedChanges } from '../../www/store/controls.js';
import { EXAMPLES } from '../../www/store/examples.js';
import { selectAction } from '../../www/store/state.js';
import { targetAt } from '../../www/views/stage/targets.js';
import { pageWithPrograms } from './support/commands.js';
import { call } from './support/core.js';
import { stageOf } from './support/gestures.js';
import { byLevel } from './support/level.js';
import { chooser, FIRST_SEED } from './support/random.js';

/** @import { Pick } from './support/random.js' */
/** @typedef {Awaited<ReturnType<typeof open>>} Page */

/**
 * @param {string} scenario
 * @param {number} runs how many runs a search tries
 */
async function open(scenario, runs) {
  const request = async (/** @type {any} */ request) =>
    request.check_plan
      ? [{ ...call({ check_plan: { from: 0 } })[0], runs: { start: 0, end: runs } }]
      : call(request);
  const page = await pageWithPrograms(scenario, { pool: /** @type {any} */ ({ request }) });
  const parsed = () => page.store.state().preview?.parsed ?? assert.fail();
  const controls = () => page.store.state().ui?.controls(parsed()) ?? [];
  /** @type {(name: string, choice: string) => Promise<void>} */
  function move(name, choice) {
    const control = controls().find((one) => one.name === name) ?? assert.fail(name);
    return page.changeControl(() => control.changesFor(choice), control);
  }
  return { ...page, ...page.store, stage: stageOf(page), parsed, controls, move };
}

/**
 * Each kind of step returns the names of the controls that show what the user has touched.
 * @type {Record<string, (page: Page, pick: Pick) => Promise<string[]>>}
 */
const STEPS = {
  async control(page, pick) {
    const { name, choices, widget } = pick(...page.controls());
    await page.move(name, pick(...(widget === 'stepper' ? choices.slice(0, 5) : choices)));
    return [name];
  },
  async anotherRun(page) {
    await page.changeControl(nextSeedChanges, { name: 'seed' });
    return ['seed'];
  },
  async click({ stage }, pick) {
    const name = pick(...stage.names());
    if (name) await stage.click(name);
    if (name?.startsWith('mask')) return name === 'mask-0' ? ['t', 'commander'] : ['t'];
    return name === 'flag' ? ['commander'] : [];
  },
  async drag({ stage, editRun }, pick) {
    const frame = stage.currentFrame();
    const [from, to] = [pick(...frame.layout.nodes), pick(...frame.layout.nodes)];
    const edit = targetAt(frame, from, 'drag')?.drag?.(from)(to).edit;
    if (edit) await editRun(edit);
    return ['graph'];
  },
  async search(page) {
    const experiment = () => [page.parsed().faulty, page.parsed().m, page.parsed().values.power];
    const before = experiment();
    const { scenario } = page.state();
    await page.check(false);
    assert.ok(page.state().check.report, `${page.state().check.message} ${scenario}`);
    // A general who turned traitor during the run is one from the start in the search.
    if (!/corrupt/.test(scenario)) assert.deepEqual(experiment(), before, scenario);
    if (page.state().check.report?.violation)
      assert.ok(page.run()?.report.violations.length, scenario);
    return ['seed'];
  },
};

for (const [example, extraStep] of Object.entries({
  'four-generals': 'search',
  'small-grid': 'drag',
  'four-miners': 'search',
}))
  test(`no step of a random walk from ${example} changes a second setting unannounced`, async () => {
    for (let walk = 0; walk < byLevel(1, 6, 60); walk++) {
      const pick = chooser(FIRST_SEED + walk);
      const page = await open(String(EXAMPLES.find(({ name }) => name === example)?.text), 8);
      const settings = () => [
        ...page.controls().map(({ name, label, value, formatValue = String }) => ({
          name,
          label,
          value,
          text: formatValue(value),
        })),
        { name: 'seed', label: 'seed', value: page.parsed().seed, text: page.parsed().seed },
      ];
      for (let step = 0; step < 20; step++) {
        page.dispatch({ type: 'seek', now: pick(0, page.state().ticks / 2, Infinity, Infinity) });
        page.dispatch(selectAction('node', pick(0, 1, page.parsed().n - 1)));
        const before = new Map(settings().map(({ name, value }) => [name, value]));
        const { scenario, now } = page.state();
        const kind = pick(
          'control',
          'control',
          'control',
          'click',
          'click',
          'anotherRun',
          extraStep,
        );
        const touched = await STEPS[kind](page, pick);
        const what = `${kind} ${touched} at ${now} in ${scenario} gives ${page.state().scenario}`;
        assert.equal(page.state().phase, 'ready', what);
        const notices = page
          .state()
          .notices.map(({ message }) => message)
          .join(' ');
        for (const { name, label, value, text } of settings()) {
          if (touched.includes(name) || value === (before.get(name) ?? value)) continue;
          assert.ok(notices.includes(label) && notices.includes(text), `${label}: ${what}`);
        }
      }
    }
  });

test('a search keeps the traitors, and the next change applies to the run that it found', async () => {
  const page = await open('v=2&alg=om&n=7&faulty=0,5,6', 100);
  await page.check(false);
  assert.ok(page.run()?.report.violations.length);
  const { seed, order } = page.parsed();
  await page.move('alg', 'sm');
  const { faulty, m, scenario, ...others } = page.parsed();
  assert.deepEqual([faulty, m, others.seed, others.order], [[0, 5, 6], 3, seed, order]);
  assert.doesNotMatch(scenario, /faults|timing|t_max|trusted|channels|order=random/);
});

test('if nothing fails with these traitors, the search offers to try others', async () => {
  // Three generals survive a traitorous commander, but not a traitorous lieutenant.
  const scenario = 'v=2&alg=om&n=3&faulty=0';
  const page = await open(scenario, 100);
  await page.check(false);
  assert.deepEqual([page.state().scenario, offersOtherFaulty(page.state())], [scenario, true]);
  await page.check(true);
  assert.match(String(page.parsed().faulty), /^[12]$/);
  assert.match(page.state().notices[0].message, /“Commander” is now: loyal/);
});

test('more traitors than m bring an offer of the matching OM(m), which keeps the chosen lies', async () => {
  const lie = 'alter-6-to-1-round-2-says-a';
  const page = await open(`v=2&alg=om&n=7&t=1&schedule=${lie}`, 0);
  page.dispatch(selectAction('node', 2));
  await page.stage.click('mask-2');
  const { label, changes, control } = page.state().notices[0].offer ?? assert.fail();
  assert.deepEqual([page.parsed().m, label], [1, 'Use OM(2)']);
  await page.changeControl(() => changes, { name: control });
  assert.deepEqual(
    [page.parsed().m, page.parsed().values.schedule, page.state().notices],
    [2, lie, []],
  );
});

test('a new general or miner is honest, and a traitor that replaces a removed one is announced', async () => {
  for (const algorithm of ['om', 'sm', 'lottery']) {
    const page = await open(`v=2&alg=${algorithm}&n=5&t=1`, 0);
    await page.move('n', '6');
    assert.deepEqual(page.parsed().faulty, [4], algorithm);
  }
  const page = await open('v=2&alg=om&n=5&t=1', 0);
  await page.move('n', '4');
  assert.match(page.state().notices[0].message, /Another general has changed sides/);
});
