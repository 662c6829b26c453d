// Only what the user touches changes. A random walk uses the controls, the gestures and the search
// of the three algorithms, and compares the controls and all keys before and after each step.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { offer } from '../../www/algorithms/generals/controls.js';
import { nextSeedChanges } from '../../www/store/controls.js';
import { EXAMPLES } from '../../www/store/examples.js';
import { settingLabel } from '../../www/store/setting-labels.js';
import { selectAction } from '../../www/store/state.js';
import { parseParams } from '../../www/scenario/text.js';
import { targetAt } from '../../www/views/stage/targets.js';
import { randomScenario as randomGenerals } from './claims/oracles/generals/index.js';
import { randomScenario as randomLottery } from './claims/oracles/lottery/index.js';
import { randomScenario as randomVote } from './claims/oracles/neighbours/index.js';
import { pageWithPrograms } from './support/commands.js';
import { call } from './support/core.js';
import { stageOf } from './support/gestures.js';
import { byLevel } from './support/level.js';
import { chooser, FIRST_SEED } from './support/random.js';

/** @import { ParsedScenario } from '../../www/pkg/types.js' */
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
    return page.changeControl(() => control.changesFor(choice));
  }
  const offerLabel = () => page.store.state().notices[0]?.offerLabel;
  const acceptOffer = () => page.changeControl((latest) => offer(latest)?.changes ?? null);
  return {
    ...page,
    ...page.store,
    stage: stageOf(page),
    parsed,
    controls,
    move,
    offerLabel,
    acceptOffer,
  };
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
    await page.changeControl(nextSeedChanges);
    return ['seed'];
  },
  async click({ stage }, pick) {
    const name = pick(...stage.names());
    if (name) await stage.click(name);
    // A traitor's chosen lies belong to its role, and to its labels.
    if (name?.startsWith('mask'))
      return ['t', 'schedule', ...(name === 'mask-0' ? ['commander'] : [])];
    if (name?.startsWith('lie')) return ['schedule'];
    if (name?.startsWith('flag-')) return ['inputs'];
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
    // The page then offers no search.
    if (page.state().ui?.search?.isPointless?.(page.parsed())) return [];
    const experiment = () =>
      /** @type {const} */ ([page.parsed().faulty, page.parsed().m, page.parsed().values.power]);
    const before = experiment();
    const { scenario } = page.state();
    await page.check();
    assert.ok(page.state().check.report, `${page.state().check.message} ${scenario}`);
    // A general who turned traitor during the run is one from the start in the search.
    const hasGoneOn = page.state().notices.some(({ message }) => /so it tried/.test(message));
    if (!/corrupt/.test(scenario) && !hasGoneOn) assert.deepEqual(experiment(), before, scenario);
    if (page.state().check.report?.violation)
      assert.ok(page.run()?.report.violations.length, scenario);
    return hasGoneOn ? ['seed', 'faulty', 't'] : ['seed'];
  },
};

/** The keys of a scenario that a user expects to change with a control, besides its own name. */
const KEYS_OF_CONTROL = /** @type {Record<string, string[]>} */ ({
  n: ['t', 'faulty', 'positions'],
  t: ['faulty', 'strategy'],
  commander: ['order', 't', 'faulty', 'alg'],
  rule: ['m'],
  asked: ['sample', 'own_vote'],
  graph: ['positions'],
  attacker: ['strategy', 't', 'faulty'],
  delay: ['network'],
});
/** These follow the number of nodes and the gestures, but must not vanish unannounced. */
const LISTS = ['inputs', 'edges', 'power', 'schedule'];

/**
 * Checks that the notices name each key that has changed without being touched, and that no control
 * shows.
 * @param {Page} page
 * @param {ParsedScenario} before
 * @param {string[]} touched
 * @param {string} what
 * @param {Record<string, string>} preset the settings of the example with which the walk began. These
 *   may be removed silently
 */
function assertAnnounced(page, before, touched, what, preset) {
  const notices = page
    .state()
    .notices.map(({ message }) => message)
    .join(' ');
  const oldControls = page.state().ui?.controls(before) ?? [];
  const explained = [...touched];
  for (const { name, label, value } of page.controls()) {
    const oldValue = oldControls.find((control) => control.name === name)?.value ?? value;
    if (touched.includes(name) || value === oldValue) continue;
    assert.ok(!notices.includes(`“${label}” was changed`), `${label}: ${what}`);
    explained.push(name);
  }
  const after = page.parsed();
  const expectedKeys = explained.flatMap((name) => [name, ...(KEYS_OF_CONTROL[name] ?? [])]);
  // The stage shows who is faulty, and the same order can be written in several ways.
  if (before.faulty.length === after.faulty.length) expectedKeys.push('t', 'faulty');
  if (before.order === after.order) expectedKeys.push('order');
  if (after.faulty.length === 0 && !before.values.power?.includes(',')) expectedKeys.push('power');
  for (const key of Object.keys(parseParams(`${before.scenario}&${after.scenario}`))) {
    const isKept = LISTS.includes(key)
      ? after.values[key]
      : before.values[key] === after.values[key];
    if (isKept || key === 'title' || expectedKeys.includes(key)) continue;
    const [oldValue, newValue] = [before, after].map(({ scenario }) => parseParams(scenario)[key]);
    if (!LISTS.includes(key) && !newValue && oldValue === preset[key]) continue;
    const label = settingLabel(before, key).toLowerCase();
    assert.ok(notices.toLowerCase().includes(label), `${key}: ${what}`);
  }
}

const ALGORITHMS = [
  { example: 'four-generals', extraStep: 'search', randomScenario: randomGenerals },
  { example: 'small-grid', extraStep: 'drag', randomScenario: randomVote },
  { example: 'four-miners', extraStep: 'search', randomScenario: randomLottery },
];

for (const { example, extraStep, randomScenario } of ALGORITHMS) {
  /**
   * @param {string} start
   * @param {number} steps
   * @param {Pick} pick
   * @param {string[]} kinds
   */
  async function walk(start, steps, pick, ...kinds) {
    const page = await open(start, 8);
    const preset = EXAMPLES.some(({ text }) => text === start) ? parseParams(start) : {};
    for (let step = 0; step < steps; step++) {
      page.dispatch({ type: 'seek', now: pick(0, page.state().ticks / 2, Infinity, Infinity) });
      page.dispatch(selectAction('node', pick(0, page.parsed().n >> 1, page.parsed().n - 1)));
      const [before, { now }] = [page.parsed(), page.state()];
      const kind = pick('control', 'control', 'control', 'click', 'click', 'anotherRun', ...kinds);
      const touched = await STEPS[kind](page, pick);
      const what = `${kind} ${touched} at ${now} in ${before.scenario} gives ${page.state().scenario}`;
      assertAnnounced(page, before, touched, what, preset);
      // A run that is too large is refused, not made smaller, and has no stage to go on with.
      if (page.parsed().cost.band === 'refuse') return;
      assert.equal(page.state().phase, 'ready', what);
    }
  }

  test(`no step of a random walk from ${example} changes a second setting unannounced`, async () => {
    const start = String(EXAMPLES.find(({ name }) => name === example)?.text);
    for (let i = 0; i < byLevel(1, 3, 60); i++)
      await walk(start, 20, chooser(FIRST_SEED + i), extraStep);
  });

  test(`nor does a step from a random scenario of the algorithm of ${example}`, async () => {
    for (let i = 0; i < byLevel(3, 10, 300); i++) {
      const pick = chooser(FIRST_SEED + i);
      await walk(randomScenario(pick), 3, pick, 'drag');
    }
  });
}

test('a change leaves alone what was useless before it, and names what it has made useless', async () => {
  for (const [keys, name, choice, kept, notice] of [
    ['neighbours&n=9&p=0.2&colour=red', 'tie', 'own', 'p=0.2&colour=red', ''],
    ['neighbours&n=9&rule=two_thirds', 'asked', 'three-majority', '', 'Votes needed'],
    ['om&n=4&t=1&messengers=each', 'commander', 'none', 't=1', 'Messengers'],
    ['lottery&n=3&t=1&strategy=selfish&power=0.3', 'draw', 'manual', 't=1', 'Hash power'],
    ['lottery&n=3&t=1&strategy=selfish&power=0.3', 'attacker', 'none', 'n=3', ''],
    [
      'lottery&n=3&t=1&strategy=selfish&gamma=0.5&blocks=9',
      'attacker',
      'none',
      'blocks=9',
      'Share of miners siding with the attacker in a tie',
    ],
  ]) {
    const page = await open(`v=2&alg=${keys}`, 0);
    await page.move(name, choice);
    const { scenario, notices } = page.state();
    const message = notices.find(({ code }) => code === 'SIDE_EFFECT')?.message ?? '';
    assert.ok(scenario.includes(kept), scenario);
    assert.equal(/“(.*?)”/.exec(message)?.[1] ?? '', notice, keys);
  }
});

test('no choice in a menu reports that it removed a setting of an example', async () => {
  const examples = EXAMPLES.filter(({ name }) => ALGORITHMS.some((it) => it.example === name));
  for (const { text } of examples) {
    const page = await open(text, 0);
    const keys = Object.keys(parseParams(text)).filter((key) => !LISTS.includes(key));
    const labels = keys.map((key) => settingLabel(page.parsed(), key));
    for (const { name, choices } of page.controls().filter(({ widget }) => widget === 'select')) {
      for (const choice of choices) {
        await page.openRun(text, { from: 'example' });
        await page.move(name, choice);
        const message = page.state().notices[0]?.message ?? '';
        const reported = labels.filter((label) => message.includes(`the setting “${label}”`));
        assert.deepEqual(reported, [], `${name}=${choice} in ${text}`);
      }
    }
  }
});

test('a removed setting is reported if the user may have chosen it, but not if a lesson did', async () => {
  const text = 'v=2&alg=neighbours&n=9&tie=own';
  const page = await open(text, 0);
  /** @type {(from: 'link' | 'lesson', tie?: string) => Promise<number>} */
  async function countNotices(from, tie) {
    await page.openRun(text, { from });
    if (tie) await page.move('tie', tie);
    await page.move('asked', 'voter');
    return page.state().notices.length;
  }
  assert.equal(await countNotices('link'), 1);
  assert.equal(await countNotices('lesson'), 0);
  assert.equal(await countNotices('lesson', 'lowest'), 1);
});

test('a search keeps the traitors, and the next change applies to the run that it found', async () => {
  const page = await open('v=2&alg=om&n=7&faulty=0,5,6', 100);
  await page.check();
  assert.ok(page.run()?.report.violations.length);
  const { seed, order } = page.parsed();
  await page.move('alg', 'sm');
  const { faulty, m, scenario, ...others } = page.parsed();
  assert.deepEqual([faulty, m, others.seed, others.order], [[0, 5, 6], 3, seed, order]);
  assert.doesNotMatch(scenario, /faults|timing|t_max|trusted|channels|order=random/);
});

test('if nothing fails with these faulty nodes, the search says so, and goes on with others', async () => {
  for (const [keys, isCommanderLoyal] of [
    // Three generals survive a traitorous commander, but not a traitorous lieutenant.
    ['om&n=3&faulty=0', true],
    ['om&n=3&m=1', true],
    // Seven obey a loyal commander despite two traitors, but may disagree if it is one of the two.
    ['om&n=7&m=1&faulty=3,6&strategy=split', false],
    ['sm&n=4&m=1&t=2', false],
  ]) {
    const page = await open(`v=2&alg=${keys}`, 300);
    const hadTraitors = page.parsed().faulty.length > 0;
    const count = page.parsed().faulty.length || 1;
    await page.check();
    assert.ok(page.run()?.report.violations.length, keys);
    assert.equal(page.parsed().faulty.length, count, keys);
    assert.match(
      page.state().notices[0].message,
      hadTraitors
        ? /no violation with the same traitors/
        : /without traitors and found no violation/,
    );
    assert.equal(!page.parsed().faulty.includes(0), isCommanderLoyal, keys);
  }
});

test('a search that finds nothing with other traitors either leaves the run as it is', async () => {
  const scenario = 'v=2&alg=om&n=4&faulty=0';
  const page = await open(scenario, 100);
  await page.check();
  const { check, notices } = page.state();
  assert.deepEqual([page.state().scenario, check.report?.result], [scenario, 'not_found']);
  assert.match(notices[0].message, /so it tried other generals as traitors/);
});

test('more traitors than m bring an offer of the matching OM(m), which keeps the chosen lies', async () => {
  const lie = 'alter-6-to-1-round-2-says-a';
  const page = await open(`v=2&alg=om&n=7&t=1&schedule=${lie}`, 0);
  page.dispatch(selectAction('node', 2));
  await page.stage.click('mask-2');
  assert.deepEqual([page.parsed().m, page.offerLabel()], [1, 'Use OM(2) with 7 generals']);
  await page.acceptOffer();
  assert.deepEqual(
    [page.parsed().m, page.parsed().values.schedule, page.state().notices],
    [2, lie, []],
  );
});

test('an offer leads to a run that the theorem covers, or there is none', async () => {
  // Theorem 1 of Lamport, Shostak and Pease needs 3t + 1 generals. Theorem 2 holds for any number.
  for (const [keys, traitors, expected] of /** @type {const} */ ([
    ['om&n=3&m=0', '1', 'OM(1) with 4'],
    ['om&n=4&faulty=0', '2', 'OM(2) with 7'],
    ['om&n=9&t=1', '2', 'OM(2) with 9'],
    ['om&n=5&t=1&faulty=random', '3', 'OM(3) with 10'],
    ['sm&n=4&faulty=0', '2', 'SM(2) with 4'],
    ['om&n=7&t=1', '5', null],
    ['om&n=30&t=1', '2', null],
    ...[
      'rule=flat',
      'loss=0.1',
      'churn=0.1',
      'until=15ms',
      'network=p2psimpy',
      'schedule=crash-1-at-1ms',
      'schedule=drop-1-to-2-msg-1',
    ].map((key) => [`om&n=7&t=1&${key}`, '2', null]),
  ])) {
    const page = await open(`v=2&alg=${keys}&strategy=split`, 0);
    await page.move('t', String(traitors));
    assert.equal(page.offerLabel() ?? null, expected && `Use ${expected} generals`, String(keys));
    if (!expected) continue;
    const before = page.parsed();
    await page.acceptOffer();
    const { algorithm, m, n, faulty, scenario } = page.parsed();
    assert.deepEqual(
      [
        `${algorithm.toUpperCase()}(${m}) with ${n}`,
        faulty,
        page.run()?.report.violations,
        page.state().notices,
      ],
      [expected, before.faulty, [], []],
      scenario,
    );
  }
});

test('a new general or miner is honest', async () => {
  for (const algorithm of ['om', 'sm', 'lottery']) {
    const page = await open(`v=2&alg=${algorithm}&n=5&t=1`, 0);
    await page.move('n', '6');
    assert.deepEqual(page.parsed().faulty, [4], algorithm);
  }
});
