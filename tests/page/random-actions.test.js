// A user presses random buttons in free play: at the start of a run, in its middle and at its end.
// Each press must do what its label says, according to the CLI's record of the new run, and every
// claim about that run must be true. A failure prints the link and the button.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { selectAction } from '../../www/store/state.js';
import { memoizeLast } from '../../www/trace/memoize.js';
import { createChecker } from './claims/check.js';
import * as generals from './claims/oracles/generals/index.js';
import * as signed from './claims/oracles/generals/signed.js';
import * as lottery from './claims/oracles/lottery/index.js';
import * as neighbours from './claims/oracles/neighbours/index.js';
import * as shared from './claims/oracles/shared/index.js';
import { recordOf } from './claims/record.js';
import { pageWith } from './support/commands.js';
import { byLevel } from './support/level.js';
import { offeredActions } from './support/offered-actions.js';
import { chooser, FIRST_SEED } from './support/random.js';

const SEQUENCES = Number(process.env.RUNS ?? byLevel(1, 2, 150));
const PRESSES = 8;

const STARTS = {
  generals: [
    'om&n=4&t=1&messengers=lockstep',
    'om&n=7&t=2&messengers=lockstep',
    'om&n=4&t=1',
    'om&n=5&m=1&messengers=each',
    'sm&n=4&t=2',
  ],
  neighbours: [
    'neighbours&n=9&rounds=12',
    'neighbours&n=6&graph=ring&update=sync&tie=own&rounds=12',
    'neighbours&n=6&values=3&faulty=4&rounds=4',
    'neighbours&n=8&graph=random&update=random&tie=random&rounds=12',
    'neighbours&n=5&graph=complete&stop=decided&rounds=12',
    'neighbours&n=9&graph=torus&counts=5&noise=0.2&rounds=4',
  ],
  lottery: [
    'lottery&n=4&blocks=5',
    'lottery&n=4&t=1&strategy=private&power=0.4&confirmations=2&blocks=6',
    'lottery&n=3&t=1&strategy=selfish&blocks=6',
    'lottery&n=4&client=conflicting&payments=1&confirmations=2&until=20s',
  ],
};
const ORACLES = { om: generals, sm: signed, neighbours, lottery };

/** A move at the end of a run may take effect up to this many ticks from the playhead. */
const NOW_TOLERANCE = 1000;

/** Whether an event of a kind happens when the button's note says, or at all if it has no note. */
function happens({ after, label, now }, kind, node) {
  const isOnTime = ({ tick }) =>
    label.endsWith('from the start')
      ? tick === 0
      : !label.endsWith('now') || Math.abs(tick - now) <= NOW_TOLERANCE;
  return after.all(kind).some((event) => isOnTime(event) && event.node === (node ?? event.node));
}

/** The message of the new run that has the place of the selected one on its link. */
function sameMessage({ before, after, id }) {
  const { from, to } = before.messages[id];
  const onLink = ({ messages }) =>
    messages.filter((one) => one.from === from && one.to === to && !isCopy(one));
  return onLink(after)[onLink(before).indexOf(before.messages[id])];
}
const isCopy = ({ faults }) => faults.includes('duplicate');
const idIn = ({ markup, id }) => Number(markup.match(/^[a-z]+-(\d+)$/)?.[1] ?? id);
const isSplit = ({ after }, side) =>
  after.nodes.some((node) => side.some((one) => after.areSeparated(Infinity, one, node))) &&
  after.nodes.every(
    (node) => side.includes(node) || side.every((one) => after.areSeparated(Infinity, one, node)),
  );
const hasNewDigest = ({ before, after }) => before.report.digest !== after.report.digest;

/** What each label promises. The effect must also last, because no later press has undone it. */
const PROMISES = [
  [/^Crash/, (it) => happens(it, 'crash', it.id) && it.after.isCrashed(Infinity, it.id)],
  [/^Restart/, (it) => happens(it, 'restart', it.id) && !it.after.isCrashed(Infinity, it.id)],
  [/^Time out/, (it) => happens(it, 'fire_early', it.id)],
  [/^Win a block|^Let it win/, (it) => happens(it, 'win', idIn(it))],
  [/^Publish|publish its secret/, (it) => happens(it, 'publish')],
  [/^Split off/, (it) => happens(it, 'partition') && isSplit(it, it.group)],
  [/^Split the network/, (it) => isSplit(it, [...Array(idIn(it)).keys()])],
  [/^Cut/, (it) => happens(it, 'cut_link') && it.after.areSeparated(Infinity, it.id, +it.value)],
  [
    /^Heal|^Reconnect/,
    (it) =>
      happens(it, 'heal') && it.after.all('partition', 'cut_link', 'heal').at(-1).kind === 'heal',
  ],
  [/^Make it an? /, (it) => it.after.followsStrategy(Infinity, idIn(it))],
  [
    /^Stubborn/,
    ({ after, id }) => after.faultyAtStart.includes(id) && after.settings.strategy === 'stubborn',
  ],
  [/^Make it (loyal|honest)/, (it) => !it.after.followsStrategy(Infinity, idIn(it))],
  [/^Lose it/, (it) => sameMessage(it)?.faults.includes('drop')],
  [/^Delay/, (it) => sameMessage(it)?.faults.includes('delay')],
  [/^Change to/, (it) => sameMessage(it)?.value === it.markup.match(/alter-(\w)/)[1]],
  [
    /^Duplicate it/,
    ({ before, after, id }) =>
      after.messages.some((one) => isCopy(one) && one.from === before.messages[id].from),
  ],
  [
    /^Undo/,
    ({ before, after }) => (after.report.schedule?.length ?? 0) < before.report.schedule.length,
  ],
  [/^Edges/, ({ before, after }) => String(before.edges) !== String(after.edges)],
  [/^[A-C]$|initial value/, (it) => it.before.inputs[it.id] !== it.after.inputs[it.id]],
  [/^Change the order/, ({ before, after }) => before.settings.order !== after.settings.order],
  // The toggles of lies. The claims check what they show afterwards.
  [/^(To all|General|Node|The commander)|say the opposite/i, hasNewDigest],
];

/** The run after one press is the run before the next. */
const cachedRecordOf = memoizeLast(recordOf);

/**
 * Presses a button, and checks its effect.
 * @returns {Promise<string>} the new scenario
 */
async function pressAndCheck(page, action, group = []) {
  const { scenario, now, selection } = page.store.state();
  const where = `“${action.label}” (${action.markup.match(/^[\w-]+/) ?? action.value ?? group})
    with ${selection.kind} ${selection.id} in ${scenario}&at=${now}us`;
  const before = cachedRecordOf(scenario);
  await action.press();
  await page.afterRun(() => {});
  const after = cachedRecordOf(page.store.state().scenario);
  const [, isKept] = PROMISES.find(([label]) => label.test(action.label)) ?? [];
  assert.ok(isKept, `no promise for ${where}`);
  assert.notEqual(after.scenario, scenario, `nothing changed after ${where}`);
  const press = { ...action, before, after, now, id: selection.id, group };
  // A later fault may have kept a lottery going until the message. The page must then say why the
  // press, which removes later faults, has had no effect.
  if (selection.kind === 'message' && !sameMessage(press) && action.label.endsWith('when sent')) {
    assert.equal(after.report.schedule.at(-1).missed, 'no_message', where);
    assert.match(
      page.store
        .state()
        .notices.map(({ message }) => message)
        .join(),
      /no effect/,
      where,
    );
    return after.scenario;
  }
  assert.ok(isKept(press), `no effect of ${where}\n    It led to ${after.scenario}`);
  return after.scenario;
}

/** Pauses at a share of the run, and selects a node or a message. */
function pauseAndSelect({ store }, share, kind, id) {
  store.dispatch({ type: 'seek', now: share * store.state().ticks });
  store.dispatch(selectAction(kind, id));
}

for (const [name, starts] of Object.entries(STARTS))
  test(`${name}: each offered action has its effect, and the claims stay true`, async () => {
    const checker = createChecker();
    const failures = [];
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEQUENCES; seed++) {
      const pick = chooser(seed);
      const page = await pageWith(`v=2&alg=${starts[seed % starts.length]}&seed=${seed}`);
      const { algorithm, n } = page.store.state().preview.parsed;
      // Actions interfere most if they concern the same node or message.
      const nodes = [0, 0, 0, 1, n - 1];
      const scenarios = [];
      for (let press = 0; press < PRESSES; press++) {
        const { length } = page.store.run().trace.messages;
        const node = pick(...nodes);
        const message = Math.floor(length * pick(0, 0, 0.3, 0.6, 0.99));
        const selection = length > 0 && pick(0, 0, 0, 1) ? ['message', message] : ['node', node];
        pauseAndSelect(page, pick(0, 0.3, 0.7, 1, 1, 1), ...selection);
        const group = [...new Set([node, pick(...nodes)])];
        const actions = offeredActions(page, group);
        // Each kind of action is equally likely, however many buttons it has.
        const kindOf = ({ label }) => PROMISES.findIndex(([words]) => words.test(label));
        const kind = pick(...new Set(actions.map(kindOf)));
        const action = pick(...actions.filter((one) => kindOf(one) === kind));
        if (!action) continue;
        await pressAndCheck(page, action, group).then(
          (scenario) => scenarios.push(scenario),
          ({ message: failure }) => failures.push(failure),
        );
      }
      // The core keeps only its last run, so the claims are checked after the sequence.
      for (const scenario of byLevel(scenarios.slice(-1), scenarios.slice(-1), scenarios))
        checker.check(scenario, [...ORACLES[algorithm].oracles, ...shared.oracles]);
    }
    failures.push(...checker.takeFailures());
    assert.ok(failures.length === 0, `\n${failures.join('\n')}`);
  });

test('a cut from the start does not bring back a partition that had healed', async () => {
  const page = await pageWith('v=2&alg=om&n=5&m=1&schedule=isolate-4-at-0ms,heal-at-5ms');
  pauseAndSelect(page, 1, 'node', 0);
  const action = offeredActions(page, [0]).find(({ label }) => label.startsWith('Cut'));
  const after = cachedRecordOf(await pressAndCheck(page, action));
  assert.deepEqual(
    after.nodes.filter((node) => node !== 0 && after.areSeparated(Infinity, 0, node)),
    [+action.value],
  );
  assert.equal(after.all('partition').length, 0);
});

test('a secret chain is published before a block arrives that would make its miner publish it', async () => {
  const page = await pageWith(
    'v=2&alg=lottery&n=3&blocks=6&t=1&strategy=selfish&schedule=duplicate-0-to-1-msg-1-by-11.41ms&seed=142',
  );
  pauseAndSelect(page, 1, 'node', 2);
  await pressAndCheck(
    page,
    offeredActions(page, [2]).find(({ label }) => /^Publish/.test(label)),
  );
});

/** Runs that end in different ways: at rest, by agreement, in a cycle, and at each kind of limit. */
const ENDINGS = [
  'om&n=4&t=1&messengers=lockstep',
  'neighbours&n=4&graph=complete&inputs=a,a,a,b',
  'neighbours&n=6&values=3&faulty=4&rounds=4',
  'neighbours&n=6&graph=ring&update=sync&tie=own',
  'neighbours&n=5&graph=complete&stop=decided',
  'neighbours&n=9&until=100ms',
  'lottery&n=4&blocks=5',
  'lottery&n=4&until=5s',
  'sm&n=4&t=1',
  'om&n=4&t=1&until=15ms',
  'ben-or&n=6',
  'gossip&n=6',
  'floodset&n=4',
  'paxos&n=3',
  'raft&n=3',
];

for (const start of ENDINGS.slice(0, byLevel(3, 8, Infinity)))
  for (const labels of [
    ['Crash', 'Restart', 'Crash', 'Restart'],
    ['Split off', 'Heal', 'Split off', 'Heal'],
  ])
    test(`${labels.join(', ')} at the end each have their effect: ${start}`, async () => {
      const page = await pageWith(`v=2&alg=${start}`);
      for (const label of labels) {
        pauseAndSelect(page, 1, 'node', 0);
        const action = offeredActions(page, [0]).find((one) => one.label.startsWith(label));
        await pressAndCheck(page, action, [0]);
      }
    });

for (const start of ENDINGS.slice(0, byLevel(0, 8, 10)).filter((text) => /n=4\b/.test(text)))
  test(`a node can be restarted after all have crashed: ${start}`, async () => {
    const page = await pageWith(`v=2&alg=${start}`);
    for (const node of [0, 1, 2, 3, 3]) {
      const isCrashed = page.store.run().index.faults.isCrashed(Infinity, node);
      pauseAndSelect(page, isCrashed ? 1 : 0.5, 'node', node);
      const label = isCrashed ? 'Restart' : 'Crash';
      const action = offeredActions(page, [node]).find((one) => one.label.startsWith(label));
      await pressAndCheck(page, action, [node]);
    }
  });
