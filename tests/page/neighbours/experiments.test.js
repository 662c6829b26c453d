// Setting up an experiment on the page: exact counts, noise, a torus and stubborn nodes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nextInput } from '../../../www/algorithms/neighbours/actions.js';
import { distanceBetween } from '../../../www/draw/points.js';
import { nearestTorusSize } from '../../../www/store/controls.js';
import { selectAction } from '../../../www/store/state.js';
import { stageLegend } from '../../../www/views/stage/legend.js';
import { linkPaths } from '../../../www/views/stage/links.js';
import { pageWith, stepControl } from '../support/commands.js';
import { parse } from '../support/core.js';
import { stageOf } from '../support/gestures.js';
import { offeredActions } from '../support/offered-actions.js';

const vote = (keys) => pageWith(`v=2&alg=neighbours&${keys}`);
const settingsOf = ({ store }) => store.state().preview.parsed.values;
const noticesOf = ({ store }) =>
  store
    .state()
    .notices.map(({ message }) => message)
    .join(' ');

/** Moves a control above the stage. */
const choose = (page, name, value) =>
  page.changeControl(
    (parsed) =>
      page.store
        .state()
        .ui.controls(parsed)
        .find((one) => one.name === name)
        .changesFor(value),
    { name },
  );

/** Selects a node, and returns its buttons that change its role. */
function roleButtons(page, node) {
  page.store.dispatch(selectAction('node', node));
  return offeredActions(page, [node]).filter(({ label }) => /^(Make it|Stubborn)/.test(label));
}

async function makeStubborn(page, node) {
  await roleButtons(page, node)
    .find(({ label }) => label.includes('Stubborn'))
    .press();
}

test('the controls offer exactly the sizes of a torus that the core accepts', () => {
  for (let n = 1; n <= 60; n++)
    assert.equal(
      nearestTorusSize(n) === n,
      parse(`v=2&alg=neighbours&graph=torus&n=${n}`).ok,
      `n=${n}`,
    );
});

test('a torus keeps a valid size, and the counts keep their proportions', async () => {
  const page = await vote('n=10&counts=5,5&rounds=2');
  const state = () => ['graph', 'n', 'counts'].map((key) => settingsOf(page)[key]).join(' ');
  await choose(page, 'graph', 'torus');
  assert.equal(state(), 'torus 9 5,4');
  await stepControl(page, 'n', 1);
  assert.equal(state(), 'torus 12 7,5');
  await choose(page, 'n', '50');
  assert.equal(state(), 'torus 49 29,20');
});

test('a change removes the settings that conflict with it, and says so', async () => {
  for (const [keys, name, value, removed] of [
    ['n=9&counts=5,4', 'values', '3', /Nodes with each value/],
    ['n=9&stop=decided&stable=2', 'noise', '0.1', /The run ends/],
    ['n=8&graph=regular&degree=3', 'graph', 'scale_free', /Neighbours per node/],
    ['n=9&graph=small_world&degree=8', 'n', '8', /Neighbours per node/],
    ['n=9&graph=random&p=0.9', 'graph', 'small_world', /rewiring probability/],
  ]) {
    const page = await vote(`${keys}&rounds=2`);
    await choose(page, name, value);
    assert.deepEqual([page.store.state().preview.errors, settingsOf(page)[name]], [[], value]);
    assert.match(noticesOf(page), removed);
  }
});

test('noise shortens a vote on a large dense graph, and says so', async () => {
  const page = await vote('n=37&graph=complete');
  await choose(page, 'noise', '0.1');
  assert.equal(settingsOf(page).rounds, '10');
  assert.match(noticesOf(page), /Round limit/);
});

test('editing one initial value keeps the others that `counts` has placed', async () => {
  const page = await vote('n=9&counts=9&rounds=2');
  await page.editRun((moment) => nextInput(moment, 2));
  assert.equal(settingsOf(page).inputs, 'a,a,b,a,a,a,a,a,a');
});

test('several nodes can be made stubborn while the vote stays paused at its start', async () => {
  const page = await vote('n=9&rounds=4');
  for (const node of [0, 4]) await makeStubborn(page, node);
  const { now, playing } = page.store.state();
  const { faulty, strategy } = settingsOf(page);
  assert.deepEqual([now, playing, faulty, strategy], [0, false, '0,4', 'stubborn']);
  assert.deepEqual(
    roleButtons(page, 1).map(({ label }) => label),
    ['Stubborn from the start'],
  );

  page.store.dispatch({ type: 'seek', now: 1 });
  await makeStubborn(page, 1);
  assert.equal(page.store.state().playing, true);
});

test('the button warns that other liars become stubborn too, and their chosen lies go', async () => {
  const page = await vote(
    'n=9&rounds=4&faulty=1&strategy=honest&schedule=alter-1-to-0-round-1-says-b',
  );
  assert.match(roleButtons(page, 4)[1].label, /Stubborn affects all liars/);
  await makeStubborn(page, 4);
  assert.equal(page.store.state().preview.parsed.values.strategy, 'stubborn');
  assert.deepEqual(page.store.state().preview.parsed.schedule, []);
});

test('no link or message crosses a torus from border to border', async () => {
  for (const keys of ['neighbours&n=9', 'neighbours&n=30', 'gossip&n=20']) {
    const { layout, trace } = stageOf(await pageWith(`v=2&alg=${keys}&graph=torus`)).currentFrame();
    const n = trace.header.n - trace.header.clients;
    const [first, second] = layout.nodes;
    const step =
      1.02 * Math.max(second.x - first.x, layout.nodes[Math.ceil(Math.sqrt(n))].y - first.y);
    for (const ends of trace.header.edges.filter((edge) => Math.max(...edge) < n)) {
      for (const { from, to } of linkPaths(layout, ends))
        assert.ok(distanceBetween(from, to) < step, `${keys}: the link ${ends}`);
      for (const at of [0.25, 0.75].map(layout.route(...ends).at))
        assert.ok(
          ends.some((id) => distanceBetween(at, layout.nodes[id]) < step / 2),
          `${keys}: the route ${ends}`,
        );
    }
  }
});

for (const [keys, isCrowded] of [
  ['ben-or&n=10&rounds=1', false],
  ['ben-or&n=64&rounds=1', true],
  ['gossip&n=12&graph=ring&gossip=flood&payments=1', false],
  ['lottery&n=40&blocks=1', true],
])
  test(`${isCrowded ? 'only the selected node’s' : 'all'} messages are drawn: ${keys}`, async () => {
    const page = await pageWith(`v=2&alg=${keys}`);
    const { trace, index } = page.store.run();
    const { from, to, departed, length } = trace.messages;
    const middle = Math.floor(length / 2);
    page.store.dispatch({ type: 'seek', now: departed[middle] + 1 });
    const legend = stageLegend(stageOf(page).currentFrame()).map(({ text }) => text);
    assert.equal(legend.includes('select a node to see its messages'), isCrowded);

    const node = from[middle];
    page.store.dispatch(selectAction('node', node));
    const expected = index
      .inFlight(departed[middle] + 1)
      .filter((id) => !isCrowded || from[id] === node || to[id] === node);
    assert.deepEqual(
      stageOf(page)
        .currentFrame()
        .messages.map(({ id }) => id),
      expected,
    );
  });

test('while all of 25 nodes vote, only the votes for one node are drawn', async () => {
  for (const keys of ['majority', 'ben-or&rounds=1', 'neighbours&graph=random']) {
    const page = await pageWith(`v=2&alg=${keys}&n=25`);
    const { to } = page.store.run().trace.messages;
    const receivers = () => [
      ...new Set(
        stageOf(page)
          .currentFrame()
          .messages.map(({ id }) => to[id]),
      ),
    ];
    page.store.dispatch({ type: 'seek', now: 1000 });
    assert.deepEqual(receivers(), [0], keys);
    page.store.dispatch(selectAction('node', 7));
    assert.deepEqual(receivers(), [7], keys);
  }
});
