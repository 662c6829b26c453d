// Clicks on the picture, against the real core. tests/browser/gestures.spec.js has real pointers.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toggleEdges } from '../../www/algorithms/neighbours/actions.js';
import { boxCenter, overlaps } from '../../www/draw/text-layout.js';
import { splitOff, toggleCrashed } from '../../www/scenario/faults.js';
import { toggleRole } from '../../www/scenario/roles.js';
import { selectAction } from '../../www/store/state.js';
import { drawFrame } from '../../www/views/stage/frame.js';
import { hitTest, targetAt } from '../../www/views/stage/targets.js';
import { marksOf } from './claims/observe.js';
import { recordOf } from './claims/record.js';
import { pageWith } from './support/commands.js';
import { STAGE_SIZES, stageOf } from './support/gestures.js';
import { lessonPage } from './support/lesson-page.js';
import { byLevel } from './support/level.js';
import { troublesOf } from './support/placed.js';
import { chooser, FIRST_SEED } from './support/random.js';
import { slowTest } from './support/slow-test.js';

/** @import { Edit } from '../../www/scenario/edit.js' */

const MINERS = 'lottery&n=4&blocks=6&delay=250ms';
const SEEDS = Array.from({ length: byLevel(2, 3, 200) }, (_, i) => FIRST_SEED + i);

/**
 * Opens a run, by default at its end.
 * @param {string} keys
 */
async function open(keys, { at = '1000min', size = STAGE_SIZES.laptop, parts = {} } = {}) {
  const page = await pageWith(`v=2&alg=${keys}&at=${at}`, parts);
  return { ...page, ...page.store, ...stageOf(page, size) };
}

/** @param {import('./support/random.js').Pick} pick */
const randomArmy = (pick) =>
  `${pick('om', 'om&messengers=lockstep', 'sm')}&n=${pick(3, 4, 5)}&m=1&faulty=${pick('0', '2', '0,2', '1,2')}` +
  `&strategy=${pick('honest', 'split', 'flip', 'retreat', 'equivocate')}`;

test('a traitor’s label flips its message, and the label and the selection stay in place', async () => {
  for (const pick of SEEDS.map(chooser)) {
    const schedule = pick('', '&schedule=alter-2-to-1-msg-1-says-r');
    const army = randomArmy(pick);
    // On a phone, a signed label can be longer than its arrow. Then only the list of lies remains.
    const size = pick(STAGE_SIZES.laptop, STAGE_SIZES[army.startsWith('sm') ? 'laptop' : 'phone']);
    const page = await open(army + schedule, { size });
    page.dispatch(selectAction('node', 1));
    for (let step = 0; step < 4; step++) {
      const name = pick(...page.names('lie'));
      const what = `${name} in ${page.state().scenario}`;
      const at = page.pointOf(name);
      const shownOrder = () =>
        marksOf((pen) => drawFrame(pen, page.currentFrame()))
          .find(({ text, x, y }) => text && Math.hypot(x - at.x, y - at.y) < 6)
          ?.text?.[0].toLowerCase();
      const before = shownOrder();
      await page.clickAt(at);
      assert.deepEqual([before, shownOrder()].sort(), ['a', 'r'], what);
      assert.deepEqual(page.state().selection, { kind: 'node', id: 1 }, what);
    }
  }
});

test('a loyal general’s label selects its message, and stays although the general is deselected', async () => {
  const page = await open('sm&n=7&t=1');
  page.dispatch(selectAction('node', 2));
  const label = () =>
    marksOf((pen) => drawFrame(pen, page.currentFrame())).find(
      ({ text, data }) => text && data.arrow === '0-2',
    );
  await page.clickAt(label() ?? assert.fail());
  const { kind, id } = page.state().selection ?? assert.fail();
  const { from, to } = page.currentFrame().trace.messages;
  assert.deepEqual([kind, from[id], to[id], Boolean(label())], ['message', 0, 2, true]);
});

test('ten quick clicks on labels, masks and the flag give the same run as ten slow ones', async () => {
  for (const pick of SEEDS.map(chooser)) {
    const army = randomArmy(pick);
    const [slow, quick] = [await open(army), await open(army)];
    const points = [];
    while (points.length < 10) {
      points.push(slow.pointOf(pick(...slow.names())));
      await slow.clickAt(points[points.length - 1]);
    }
    await Promise.all(points.map(quick.clickAt));
    assert.equal(slow.state().history.steps.length, 11, army);
    assert.deepEqual(quick.state().history, slow.state().history, army);
  }
});

test('the new end is shown at once', async () => {
  const page = await open('om&n=4&m=1&faulty=0,3&strategy=honest');
  await page.click('lie-0-1-round-1');
  await page.click('lie-3-1-round-2');
  const { now, ticks, playing } = page.state();
  assert.deepEqual([now, playing], [ticks, false]);
});

test('no click on dice, a gap or a wall is lost, at any moment', async () => {
  for (const pick of SEEDS.map(chooser)) {
    const page = await open(
      MINERS + pick('', '&t=1&strategy=selfish', '&t=1&strategy=private', '&until=3s'),
    );
    for (let step = 0; step < 8; step++) {
      page.dispatch({ type: 'seek', now: pick(0, 500_000, page.state().now, Infinity, Infinity) });
      page.dispatch({ type: 'select', target: { kind: 'node', id: step % 4 } });
      const name = pick(...page.names(), ...page.names('wall'));
      const what = `${name} at ${page.state().now} in ${page.state().scenario}`;
      const [kind, id] = name.split('-');
      await page.click(name);
      const { scenario, edit } = page.state();
      if (kind === 'dice') {
        const blocks = recordOf(scenario).all('mine');
        assert.ok(
          blocks.some(({ node, tick }) => node === +id && tick === edit?.tick),
          what,
        );
      }
      if (kind === 'publish') assert.deepEqual(page.names('publish'), [], what);
      if (kind === 'wall') assert.deepEqual(page.names('wall'), [], what);
      if (kind !== 'gap') continue;
      for (const now of [page.state().now, Infinity]) {
        page.dispatch({ type: 'seek', now });
        assert.ok(page.names().includes(`wall-${id}`), what);
      }
    }
  }
});

test('scissors are in the middle of the row, and beside the selected miner', async () => {
  const page = await open('lottery&n=8&blocks=1');
  assert.deepEqual(page.names('gap'), ['gap-4']);
  for (const [id, gaps] of Object.entries({ 0: [1, 4], 3: [3, 4], 5: [4, 5, 6], 7: [4, 7] })) {
    page.dispatch({ type: 'select', target: { kind: 'node', id: +id } });
    assert.deepEqual(
      page.names('gap'),
      gaps.map((gap) => `gap-${gap}`),
      `miner ${id} in ${page.state().scenario}`,
    );
  }
});

test('ten quick clicks on dice win ten blocks', async () => {
  for (const at of ['0ms', '1s', '1000min']) {
    const page = await open(MINERS, { at });
    await Promise.all([0, 0, 1, 3, 3, 3, 2, 1, 0, 0].map((id) => page.click(`dice-${id}`)));
    assert.equal(recordOf(page.state().scenario).all('win').length, 10, at);
  }
});

test('after a win, playback pauses once the block has reached the last miner', async () => {
  for (const [keys, hops] of Object.entries({
    'graph=complete': 1,
    'graph=ring': 2,
    'schedule=isolate-0-1-at-0ms': 1,
    'faulty=0&strategy=selfish': 0,
  })) {
    const page = await open(`${MINERS}&jitter=0&block_time=900s&${keys}`, { at: '1s' });
    await page.click('dice-0');
    if (page.state().playing) page.dispatch({ type: 'tick', now: 9e6 });
    assert.deepEqual([page.state().now, page.state().playing], [1e6 + hops * 250_000, false], keys);
  }
});

test('targets other than cells have 24 px, and none covers another, a node or a text', async () => {
  for (const size of [STAGE_SIZES.laptop, STAGE_SIZES.phone])
    for (const [keys, layout] of [
      ['om&n=4&t=1'],
      ['om&n=5&m=1&faulty=0,2'],
      ['om&n=10&m=1&t=3', 'ring'],
      ['om&n=10&m=1&t=3'],
      ['om&n=7&t=2'],
      ['sm&n=4&m=1&faulty=0,3'],
      [`${MINERS}&schedule=isolate-0-at-0ms`],
      ['lottery&n=8&t=1&strategy=private&power=0.1&until=5s'],
    ]) {
      const page = await open(keys, { size });
      page.dispatch({ type: 'stage', options: { layout } });
      page.dispatch(selectAction('node', 0));
      const frame = page.currentFrame();
      const controls = page.controls();
      const what = `${keys} at ${size.width} px, layout ${layout}`;
      assert.ok(controls.length > 3, what);
      for (const { name, box, isCell } of controls) {
        const { x, y } = boxCenter(box);
        // A cell may be smaller, because Details has a button of full size for the same message.
        const { width, height } = isCell ? box : { width: 24, height: 24 };
        for (const share of [-0.496, 0.496])
          for (const at of [
            { x: x + share * width, y },
            { x, y: y + share * height },
          ])
            assert.equal(targetAt(frame, at, 'edit')?.name, name, what);
        assert.equal(
          controls.filter((other) => overlaps(box, other.box)).length,
          1,
          `${name}: ${what}`,
        );
      }
      (frame.layout.centers ?? frame.layout.nodes).forEach((at, id) =>
        assert.deepEqual(
          [targetAt(frame, at, 'edit'), hitTest(frame, at.x, at.y)?.id],
          [null, id],
          what,
        ),
      );
      assert.deepEqual(troublesOf({ size, draw: (pen) => drawFrame(pen, frame) }), [], what);
    }
});

test('no mask covers the name of another general', async () => {
  for (const n of [7, 10, 11, 12, 13]) {
    const page = await open(`om&n=${n}&m=0&t=${n - 2}`, { size: STAGE_SIZES.phone });
    const masks = page.controls().filter(({ name }) => name?.startsWith('mask'));
    if (n <= 10) assert.equal(masks.length, n - 2);
    for (const { style, text, x, y } of marksOf((pen) => drawFrame(pen, page.currentFrame()))) {
      const digit = { x: x - 4, y: y - 9, width: 8, height: 9 };
      if (style.startsWith('name'))
        assert.ok(!masks.some(({ box }) => overlaps(box, digit)), `${text} of ${n}`);
    }
  }
});

test('a lesson has only the gestures that its step allows, also on a phone', async () => {
  for (const [address, expected] of Object.entries({
    'three-generals.1': '',
    'three-generals.4': '',
    'three-generals.6': 'lie lie lie lie lie',
    'signed-messages.1': 'lie',
    'signed-messages.4': 'lie lie lie lie lie',
    'lottery.4': 'gap',
    'lottery.5': 'wall',
    'attacks.1': 'publish dice dice dice',
    'selfish-mining.1': '',
  })) {
    const { store, control } = lessonPage();
    const [name, step] = address.split('.');
    await control.open(name, +step - 1);
    for (const size of Object.values(STAGE_SIZES)) {
      const names = stageOf({ ...control.commands, store }, size).names();
      assert.equal(
        names.map((one) => one.split('-')[0]).join(' '),
        expected,
        `${address} at ${size.height} px`,
      );
    }
  }
});

test('a flipped label counts as a try in a lesson, and the list of lies knows it', async () => {
  const { store, control, settle, phase } = lessonPage();
  await control.open('signed-messages', 0);
  await stageOf({ ...control.commands, store }).click('lie-2-1-round-2');
  await settle();
  await settle();
  assert.deepEqual(
    [phase(), store.state().lesson?.settings],
    ['done', { schedule: 'alter-2-to-1-round-2-says-r' }],
  );
});

test('a mask makes a traitor from now on, unless the general has nothing left to say', async () => {
  for (const [node, expected] of [/faulty=0/, /corrupt-1-at-5ms/].entries()) {
    const page = await open('om&n=4&m=1&messengers=lockstep', { at: '5ms' });
    page.dispatch(selectAction('node', node));
    await page.click(`mask-${node}`);
    assert.match(page.state().scenario, expected);
  }
});

test('a traitor that is made loyal loses the lies that a search gave it', async () => {
  const page = await open('sm&n=4&m=1&faulty=0,3&schedule=alter-3-to-2-msg-1-says-r');
  await page.click('mask-3');
  assert.equal(page.state().scenario, 'v=2&alg=sm&n=4&m=1&faulty=0');
});

/** @type {Record<string, (page: Awaited<ReturnType<typeof open>>) => Promise<unknown>>} */
const ACTIONS = {
  role: (page) => page.editRun((moment) => toggleRole(moment, 1)),
  crash: (page) => page.editRun((moment) => toggleCrashed(moment, 1)),
  split(page) {
    page.dispatch({ type: 'pick', node: 1 });
    return page.editRun((moment) => splitOff(moment, [1]));
  },
};

slowTest(
  'at the end of a lottery, a split or a crash keeps all blocks and continues the run',
  async () => {
    for (const keys of ['', '&t=1&strategy=selfish', '&t=1&strategy=private', '&until=3s'])
      for (const act of [ACTIONS.split, ACTIONS.crash]) {
        const page = await open(MINERS + keys);
        const blocks = () =>
          recordOf(page.state().scenario)
            .all('mine')
            .map(({ node, tick }) => [node, tick]);
        const [before, end] = [blocks(), page.state().ticks];
        await act(page);
        const { scenario, now, ticks } = page.state();
        assert.ok(end <= now && now < ticks, scenario);
        assert.deepEqual(blocks().slice(0, before.length), before, scenario);
      }
  },
);

test('in a lesson, Undo takes back the moves of this step and nothing else', async () => {
  const { store, control, commands, watch } = lessonPage();
  await control.open('neighbours', 0);
  await control.go(3);
  await watch();
  const scenarios = [store.state().scenario];
  for (const node of [0, 1]) {
    await commands.editRun(/** @type {Edit} */ ((moment) => toggleEdges(moment, [3, node])));
    scenarios.push(store.state().scenario);
  }
  const visited = [];
  for (const command of ['undo', 'undo', 'undo', 'redo']) {
    await commands[command]();
    visited.push([store.state().lesson?.step, scenarios.indexOf(store.state().scenario)]);
  }
  assert.deepEqual(
    visited,
    [1, 0, 0, 1].map((moves) => [3, moves]),
  );
});
