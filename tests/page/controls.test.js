// The controls above the stage, against the real core. Each test opens a scenario, moves controls
// as the page does, and looks at the state that results.

import assert from 'node:assert/strict';
import { after as afterAll, test } from 'node:test';
import { LIBRARY, programIn } from '../../www/programs/library.js';
import { nextSeedChanges, visibleControls } from '../../www/store/controls.js';
import { EXAMPLES } from '../../www/store/examples.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { parseParams, withParams } from '../../www/scenario/text.js';
import { Client } from '../../www/worker/client.js';
import { EngineError } from '../../www/worker/supervised-worker.js';
import { strategiesOf } from './claims/strategies.js';
import { never, pageWith as opened, quickClient } from './support/commands.js';
import { describe, parse } from './support/core.js';
import { byLevel, sampleOf } from './support/level.js';
import { scenarioOf } from './support/library.js';
import { slowTest } from './support/slow-test.js';
import { uiOf } from './support/store.js';
import { threads } from './support/workers.js';

/** @import { ParsedScenario } from '../../www/pkg/types.js' */

/**
 * A page that shows a scenario.
 * @param {string} text
 * @param {{ client?: Client }} [parts]
 */
async function pageWith(text, parts) {
  const store = createStore(reduce, INITIAL_STATE, (notify) => notify());
  const { changeControl, undo } = await opened(text, { store, ...parts });
  const parsed = () => /** @type {ParsedScenario} */ (store.state().preview?.parsed);
  const controls = (of = parsed()) => store.state().ui?.controls(of) ?? [];
  /**
   * @param {string} name
   * @param {ParsedScenario} [of]
   */
  const control = (name, of) => controls(of).find((one) => one.name === name) ?? assert.fail(name);
  return {
    store,
    parsed,
    controls,
    undo,
    /**
     * @param {string} name
     * @param {string} position
     */
    move: (name, position) => changeControl((of) => control(name, of).changesFor(position)),
    anotherRun: () => changeControl(nextSeedChanges),
    /**
     * @param {string} name
     * @returns {string} what the control says
     */
    shown: (name) => (control(name).formatValue ?? String)(control(name).value).replace(/\s/g, ' '),
  };
}

/**
 * @param {string} text
 * @param {...[string, string]} moves
 * @returns {Promise<string>}
 */
async function after(text, ...moves) {
  const page = await pageWith(`v=2&${text}`);
  for (const move of moves) await page.move(...move);
  return page.store.state().scenario.replace('v=2&', '');
}

/**
 * Lehmer's generator, so that a failure can be repeated.
 * @param {number} seed
 */
function picker(seed) {
  /** @type {<T>(items: T[]) => T} */
  return (items) => items[(seed = (seed * 48271) % 2147483647) % items.length];
}

/**
 * A real worker, which the page replaces if a run uses all its memory. It has no watchdog, so that
 * a busy machine does not change the result.
 */
const workers = threads();
const client = new Client({ ...workers.environment, setTimer() {} });
afterAll(workers.end);

slowTest(
  'a change that needs too much memory names the limit, and brings the previous run back',
  async () => {
    /** @type {Client['run']} A slider passes other positions, whose runs are never shown. */
    const run = (text, options) => (text.includes('n=75') ? never() : client.run(text, options));
    const page = await pageWith(
      'v=2&alg=lottery&n=4&t=1&strategy=selfish&power=0.51&block_time=500ms&confirmations=12&delay=100ms',
      { client: { ...quickClient, run } },
    );
    const digest = page.store.run()?.report.digest;
    page.move('n', '75');
    await page.move('n', '100');
    const { phase, notices } = page.store.state();
    assert.deepEqual(
      [phase, page.shown('n'), page.store.run()?.report.digest],
      ['ready', '4', digest],
    );
    assert.match(
      notices.map(({ message }) => message).join(),
      /256 MB of memory.*last run that worked/,
    );
  },
);

test('if the previous run no longer fits into memory either, the one before it comes back', async () => {
  let largest = 6;
  /** @type {string[]} */
  const refused = [];
  /** @type {Client['run']} */
  const run = async (text, options) => {
    if (Number(parseParams(text).n) <= largest) return quickClient.run(text, options);
    refused.push(text);
    throw new EngineError({ code: 'E_MEMORY', message: 'Out of memory.' });
  };
  const page = await pageWith('v=2&alg=om&n=4&t=1', { client: { ...quickClient, run } });
  const state = () => [page.store.state().phase, page.shown('n')];
  await page.move('n', '5');
  await page.anotherRun();
  await page.move('n', '6');
  largest = 5;
  await page.move('n', '7');
  assert.deepEqual(state(), ['ready', '5']);
  // A run that was shown earlier is not taken for the previous one.
  await page.move('n', '4');
  const tooLarge = () => refused.filter((text) => parseParams(text).n === '5').length;
  largest = 4;
  await page.move('n', '5');
  assert.deepEqual([...state(), tooLarge()], ['ready', '4', 1]);
  largest = 0;
  await page.anotherRun();
  assert.equal(state()[0], 'failed');
  assert.doesNotMatch(JSON.stringify(page.store.state().notices), /last run that worked/);
});

for (const [index, { name, text }] of sampleOf(EXAMPLES.entries(), { quick: 9 })) {
  test(`random changes of the controls of ${name} give runs without an error`, async () => {
    const page = await pageWith(text, { client });
    const pick = picker(7919 * (index + 1));
    /** @type {string[]} */
    const earlier = [];
    for (let step = 0; step < byLevel(2, 3, 100); step++) {
      const { scenario: before, phase: phaseBefore } = page.store.state();
      earlier.push(before);
      const control = pick(page.controls());
      const position = pick(control.choices);
      await page.move(control.name, position);
      const { phase, notices, scenario } = page.store.state();
      const what = `${control.name}=${position} after ${before} gives ${scenario}`;
      if (notices.some(({ code }) => code === 'E_MEMORY')) {
        assert.ok(phase === 'ready' && earlier.includes(scenario), what);
        continue;
      }
      const errors = notices.filter(({ code }) => !['SIDE_EFFECT', 'GROUPS'].includes(code));
      // A run that was too large already may stay so. The page then offers smaller ones.
      assert.ok(phase === 'ready' || (phase === 'refused' && phaseBefore === 'refused'), what);
      assert.deepEqual(errors, [], what);
      assert.equal(page.store.run()?.report.output?.error ?? null, null, what);
      assert.equal(page.controls().find((one) => one.name === control.name)?.value, position, what);
      const most = page.parsed().algorithm === 'neighbours' ? 9 : 7;
      assert.ok(page.controls().length <= most, `at most ${most} beside the seed`);
    }
  });
}

test('one control sets whom a node asks, and names a rule only if the settings are that rule', async () => {
  for (const [keys, text] of Object.entries({
    'rule=strict': 'all neighbours',
    'own_vote=on': 'all, plus itself',
    'sample=1': 'voter model',
    'sample=1&own_vote=on': '1 at random, plus itself',
    'sample=2': '2 at random',
    'sample=2&own_vote=on': '2-choices',
    'sample=2&own_vote=on&values=3': '2 at random, plus itself',
    'sample=3': '3-majority',
    'sample=3&values=3&rule=strict': '3 at random',
    'sample=7': '7 at random',
  })) {
    const page = await pageWith(`v=2&alg=neighbours&n=4&rounds=3&${keys}`);
    assert.equal(page.shown('asked'), text, keys);
    for (const [position, expected] of Object.entries({
      'two-choices': /^2 on plurality own$/,
      'three-majority': /^3 off plurality random$/,
      voter: /^1 off/,
      'all-own': /^all on/,
      all: /^all off/,
    })) {
      await page.move('asked', position);
      const { sample = 'all', own_vote: own, rule, tie } = page.parsed().values;
      assert.match(`${sample} ${own} ${rule} ${tie}`, expected);
      for (const { message } of page.store.state().notices)
        assert.match(message, /a tie”|“Votes needed”/);
    }
  }
});

slowTest(
  'the attacker’s hash power is the chosen one, also with a long list of small powers',
  async () => {
    const powers = Array(75).fill(1);
    const page = await pageWith(`v=2&alg=lottery&n=75&t=1&blocks=1&power=${powers}`);
    const control = () => page.controls().find(({ name }) => name === 'power') ?? assert.fail();
    for (const position of control().choices) {
      await page.move('power', position);
      assert.equal(control().value, position);
    }
  },
);

for (const algorithm of ['om', 'majority', 'ben-or', 'lottery'])
  test(`a control of ${algorithm} offers each strategy that the core declares`, async () => {
    const page = await pageWith(`v=2&alg=${algorithm}&n=6&t=1`);
    for (const strategy of strategiesOf(algorithm).filter((name) => name !== 'honest')) {
      const name = algorithm === 'lottery' ? 'attacker' : 'strategy';
      const control = page.controls().find((one) => one.name === name);
      assert.ok(control?.choices.includes(strategy), strategy);
      await page.move(name, strategy);
      const { phase, notices, scenario } = page.store.state();
      const others = notices.filter(({ message }) => !message.includes('“Round limit”'));
      assert.deepEqual(
        [page.parsed().values.strategy, phase, others],
        [strategy, 'ready', []],
        scenario,
      );
    }
  });

test('each algorithm has one to six examples, apart from the figures of a paper', () => {
  for (const { name } of describe().algorithms) {
    const count = EXAMPLES.filter(
      (one) => one.algorithm === name && !one.name.startsWith('paper-'),
    ).length;
    assert.ok(count >= 1 && count <= 6, `${name} has ${count}`);
  }
});

test('oral and signed messages keep the army and its lies, and lower only a depth that cannot run', async () => {
  const army = 'n=4&m=1&faulty=0,3&strategy=honest';
  const lie = 'schedule=alter-3-to-1-round-2-says-r';
  for (const [before, alg, expected] of [
    [`alg=om&${army}&rule=flat&tie=first&${lie}`, 'sm', `alg=sm&${army}&${lie}`],
    [`alg=sm&${army}&${lie}`, 'om', `alg=om&${army}&messengers=lockstep&${lie}`],
    ['alg=sm&n=100&t=10', 'om', 'alg=om&n=100&m=1&t=10&messengers=lockstep'],
    ['alg=om&n=15&t=12', 'sm', 'alg=sm&n=15&m=11&t=12'],
  ])
    assert.equal(await after(before, ['alg', alg]), expected);
});

test('signed messages are offered for exactly the armies that the core accepts', async () => {
  for (const n of [700, 701]) {
    const page = await pageWith(`v=2&alg=om&n=${n}`);
    const control = page.controls().find(({ name }) => name === 'alg');
    assert.equal(control?.choices.includes('sm'), parse(`v=2&alg=sm&n=${n}`).ok);
  }
});

test('the commander can be made loyal even if all generals are traitors', async () => {
  assert.equal(await after('alg=om&n=4&t=4', ['commander', 'attack']), 'alg=om&n=4&t=3');
});

test('a value that does not fit the others moves them', async () => {
  assert.equal(await after('alg=om&n=4&t=1', ['t', '3']), 'alg=om&n=5&m=1&t=3');
  assert.equal(await after('alg=om&n=7&t=2', ['n', '3']), 'alg=om&n=3&t=1');
  assert.equal(await after('alg=om&n=4&t=1', ['rule', '3']), 'alg=om&n=5&m=3&t=1');
  assert.equal(await after('alg=om&n=4', ['commander', 'traitor']), 'alg=om&n=4&m=0&faulty=0');
  assert.match(
    await after('alg=majority&n=3&inputs=a,b,a', ['n', '4']),
    /^alg=majority&n=4&inputs=a,b,a,[ab]$/,
  );
});

// Castro and Liskov (1999): n replicas tolerate ⌊(n - 1)/3⌋ faults.
test('PBFT tolerates as many faults as it can once its size changes, but a link keeps its f', async () => {
  const page = await pageWith('v=2&alg=pbft&n=7');
  await page.move('loss', '0.01');
  assert.equal(page.shown('f'), '0');
  for (const [n, f] of ['30', '41', '51', '61', '72']) {
    await page.move('n', n);
    await page.move('t', '1');
    assert.equal(page.shown('f'), f, `n=${n}`);
  }
});

test('a program has a control for f exactly if it reads f', () => {
  for (const algorithm of LIBRARY) {
    const { parsed } = parse(scenarioOf(algorithm));
    const controls = uiOf(parsed).controls(parsed);
    assert.equal(
      controls.some(({ name }) => name === 'f'),
      /me\.f\b/.test(programIn(parsed.scenario)),
      algorithm.name,
    );
  }
});

test('the depth is lowered only if it exceeds the traitors and the generals are too few', async () => {
  for (const [army, name, position, rule] of [
    ['om&n=10&t=2&m=1', 't', '3', 'OM(1)'],
    ['om&n=7&t=2', 't', '0', 'OM(2)'],
    ['om&n=7&t=2', 'n', '6', 'OM(2)'],
    ['om&n=6&t=2', 't', '1', 'OM(1)'],
    ['om&n=10&t=1&m=3', 'n', '9', 'OM(2)'],
    ['om&n=3&t=1', 't', '0', 'OM(1)'],
    ['sm&n=4&t=2', 't', '1', 'SM(2)'],
  ]) {
    const page = await pageWith(`v=2&alg=${army}`);
    await page.move(name, position);
    assert.equal(page.shown('rule'), rule, `${army}: ${name}=${position}`);
  }
});

test('another graph keeps the nodes, unless the run would be so slow that the page asks', async () => {
  for (const graph of ['ring', 'random', 'complete']) {
    assert.match(await after('alg=neighbours&n=100&rounds=1', ['graph', graph]), /n=100&/);
    const large = parse('v=2&alg=neighbours&n=4096').parsed;
    const changes = uiOf(large).controls(large)[1].changesFor(graph);
    assert.match(parse(withParams(large.scenario, changes)).parsed.cost.band, /draw|run/, graph);
  }
});

test('added neighbours start with random values, and the others keep theirs', async () => {
  const inputs = 'b,a,a,a,a,a,a,a,a';
  const grown = parseParams(
    await after(`alg=neighbours&n=9&inputs=${inputs}`, ['n', '100']),
  ).inputs;
  assert.ok(grown.startsWith(inputs), grown);
  // 91 fair coins are within three standard deviations of one half.
  assert.ok(Math.abs(grown.replace(/[^b]/g, '').length - 46.5) < 14.3, grown);
});

test('an imported network has no control for its size, but a drawn one keeps it', async () => {
  const hasSize = (/** @type {string} */ keys) => {
    const { parsed } = parse(`v=2&alg=neighbours&n=2&edges=0-1${keys}`);
    return visibleControls(uiOf(parsed), parsed).some(({ name }) => name === 'n');
  };
  assert.deepEqual(['', '&positions=0,0,9,9'].map(hasSize), [false, true]);
  const drawn = 'alg=neighbours&n=2&edges=0-1&positions=0,0,9,9';
  assert.match(await after(drawn, ['n', '3']), /positions=0,0,9,9,1000,1000/);
});

test('an attacker comes with its power, and a double spender with confirmations', async () => {
  const page = await pageWith('v=2&alg=lottery&n=3');
  const names = () => page.controls().map(({ name }) => name);
  await page.move('attacker', 'selfish');
  assert.deepEqual([page.parsed().faulty, page.shown('power')], [[2], '40 %']);
  assert.ok(!names().includes('confirmations'));
  await page.move('attacker', 'private');
  assert.ok(names().includes('confirmations'));
  await page.move('attacker', 'none');
  assert.equal(page.store.state().scenario, 'v=2&alg=lottery&n=3');
});

test('a random graph that falls apart is reported, and keeps its seed and its density', async () => {
  const page = await pageWith('v=2&alg=neighbours&n=30&graph=random&p=0.05');
  await page.move('tie', 'own');
  await page.anotherRun();
  const { p, seed } = page.parsed().values;
  const codes = page.store.state().notices.map(({ code }) => code);
  assert.deepEqual([p, seed, codes], ['0.05', '2', ['GROUPS']]);
});

test('an attacker keeps the length of the run, unless that is too short for the attack', async () => {
  assert.match(await after('alg=lottery&n=3&blocks=30', ['attacker', 'selfish']), /blocks=30/);
  assert.match(await after('alg=lottery&n=3&blocks=6', ['attacker', 'silent']), /blocks=6/);
  assert.doesNotMatch(await after('alg=lottery&n=3&blocks=6', ['attacker', 'private']), /blocks/);
});

test('a value of a link that is no position is shown as it is, and stays', async () => {
  const page = await pageWith('v=2&alg=lottery&n=20&faulty=0&power=0.33&block_time=1500ms');
  await page.move('delay', '5ms');
  assert.deepEqual(['n', 'attacker', 'power', 'block_time'].map(page.shown), [
    '20',
    'withholds blocks',
    '33 %',
    '1.5 s',
  ]);
  const listed = await pageWith('v=2&alg=lottery&n=3&faulty=0&power=1,2,5&network=p2psimpy');
  assert.deepEqual(['power', 'delay'].map(listed.shown), ['12.5 %', 'by region']);
});

test('quick changes build on each other, and the stage is never empty', async () => {
  const page = await pageWith('v=2&alg=om&n=7&t=2');
  const phases = new Set();
  page.store.subscribe(({ phase }) => phases.add(page.store.run() && phase));
  await Promise.all([page.move('n', '10'), page.move('t', '3'), page.anotherRun()]);
  const { scenario, now, playing } = page.store.state();
  assert.deepEqual([scenario, now, playing], ['v=2&alg=om&n=10&m=2&faulty=5,6,9&seed=2', 0, true]);
  assert.deepEqual([...phases], ['ready']);
});

test('a change can be undone', async () => {
  const page = await pageWith('v=2&alg=om&n=7&t=2');
  await page.move('n', '6');
  await page.undo();
  assert.equal(page.store.state().opened?.text, 'v=2&alg=om&n=7&t=2');
});

test('lies go with their strategy and their number of nodes, and other faults stay', async () => {
  const lying = 'alg=om&n=4&faulty=3&strategy=honest&schedule=alter-3-to-1-round-2-says-r';
  assert.equal(await after(lying, ['strategy', 'flip']), 'alg=om&n=4&faulty=3&strategy=flip');
  assert.equal(await after(lying, ['n', '5']), 'alg=om&n=5&faulty=3');
  const crash = 'alg=floodset&n=5&schedule=crash-4-at-1ms';
  assert.match(await after(crash, ['n', '6']), /schedule=crash-4/);
  assert.equal(await after(crash, ['n', '4']), 'alg=floodset&n=4');
});

test('what the reader has made stays, as far as it fits', async () => {
  const made = 'alg=neighbours&n=3&inputs=a,b,b&edges=0-1,0-2';
  const grown = await after(made, ['n', '4']);
  assert.match(grown, /^alg=neighbours&n=4&inputs=a,b,b,[ab]&edges=0-1,0-2,2-3$/);
  assert.equal(await after(grown, ['n', '3']), made);
  assert.match(await after(made, ['values', '3']), /inputs=a,b,b/);
  assert.match(await after('alg=neighbours&n=4&edges=0-1,2-3', ['tie', 'own']), /edges=0-1,2-3/);
  assert.equal(await after('alg=om&n=7&faulty=2', ['t', '2']), 'alg=om&n=7&m=1&faulty=2,6');
  assert.equal(
    await after('alg=om&n=7&faulty=0,2', ['commander', 'attack']),
    'alg=om&n=7&faulty=2,6',
  );
});

test('a change names what it removes, and is silent otherwise', async () => {
  /**
   * @param {string} text
   * @param {string} name
   * @param {string} position
   */
  async function told(text, name, position) {
    const page = await pageWith(`v=2&${text}`);
    await page.move(name, position);
    return page.store.state().notices.map(({ message }) => message.split('.')[0]);
  }
  const made = 'alg=neighbours&n=3&values=3&inputs=a,b,c&edges=0-1,0-2';
  assert.deepEqual(await told(made, 'n', '4'), []);
  assert.deepEqual(await told(made, 'graph', 'ring'), [
    'This change removed the setting “List of connections”',
  ]);
  assert.deepEqual(await told(made, 'values', '2'), [
    'This change removed the setting “Initial values”',
  ]);
  const crashes = 'alg=floodset&n=5&schedule=crash-1-at-1ms,crash-4-at-1ms';
  assert.deepEqual(await told(crashes, 'n', '4'), [
    'This change removed one entry from the fault schedule',
  ]);
});

test('the menu of liars has five strategies, and shows another one that a link sets', async () => {
  const page = await pageWith('v=2&alg=neighbours&n=4&t=1&rounds=3&strategy=alternate');
  const menu = page.controls().find(({ name }) => name === 'strategy');
  assert.equal(menu?.choices.length, 5);
  assert.equal(menu.value, 'alternate');
  for (const strategy of menu.choices) {
    await page.move('strategy', strategy);
    const { phase, notices, scenario } = page.store.state();
    assert.deepEqual(
      [page.parsed().values.strategy, phase, notices],
      [strategy, 'ready', []],
      scenario,
    );
  }
});

test('choosing the winners removes the settings that conflict with it or lose their effect', async () => {
  for (const keys of [
    'power=40,30,30&blocks=3&block_time=2s&until=9s',
    'network=p2psimpy&gossip=pull&interval=1s&churn=0.1&blocks=2',
    'draw=slots&winners=2&blocks=2',
  ])
    assert.equal(
      await after(`alg=lottery&n=3&${keys}`, ['draw', 'manual']),
      'alg=lottery&n=3&draw=manual',
    );
  assert.equal(
    await after('alg=lottery&n=3&draw=manual', ['attacker', 'selfish']),
    'alg=lottery&n=3&t=1&strategy=selfish&draw=manual',
  );
});

test('the head start follows the confirmations down, and leaves with the double spender', async () => {
  const start = 'alg=lottery&n=3&t=1&strategy=private&draw=manual&confirmations=4&head_start=3';
  assert.match(await after(start, ['confirmations', '2']), /confirmations=2&head_start=2$/);
  assert.match(await after(start, ['confirmations', '5']), /head_start=3$/);
  assert.doesNotMatch(await after(start, ['attacker', 'selfish']), /head_start/);
});
