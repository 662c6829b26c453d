// The stage of a large army follows one lieutenant. These tests check what no single frame shows:
// how the lieutenant is chosen and kept, what a press on a cell does, and how the riders move. The
// oracles in claims/ check the marks of each frame.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cross, pairs, range } from 'd3-array';
import { setLanguage } from '../../../www/i18n/index.js';
import { linkFragment, readLook } from '../../../www/store/address.js';
import { withParams } from '../../../www/scenario/text.js';
import { DEFAULT_SHOW } from '../../../www/lessons/show.js';
import { reduce } from '../../../www/store/reducer.js';
import { INITIAL_STATE, selectAction } from '../../../www/store/state.js';
import { createStore } from '../../../www/store/store.js';
import { availableFigures } from '../../../www/views/figures.js';
import { buildFrame, createLayoutCache, drawFrame } from '../../../www/views/stage/frame.js';
import { drawLegend, LEGEND_HEIGHT, stageLegend } from '../../../www/views/stage/legend.js';
import { displayedStory } from '../../../www/views/story/displayed.js';
import { marksOf } from '../claims/observe.js';
import { recordOf } from '../claims/record.js';
import { pageWith } from '../support/commands.js';
import { STAGE_SIZES, stageOf } from '../support/gestures.js';
import { sceneAt } from '../support/stage.js';
import { inspect, load, storeAt, textOf } from '../support/store.js';
import { inLesson } from '../support/lesson-state.js';
import { slowTest } from '../support/slow-test.js';

/** @import { Mark } from '../claims/observe.js' */
/** @import { Message } from '../claims/record.js' */
/** @import { FollowFrame } from '../../../www/algorithms/generals/follow/renderer.js' */
/** @import { Run } from '../../../www/trace/run.js' */

const OM = 'v=2&alg=om';
const SEVEN = `${OM}&n=7&m=2&faulty=5,6&messengers=lockstep`;
/** Only General 5 hears enough lies to disobey the commander. */
const DECEIVED =
  `${OM}&n=6&m=1&faulty=1,2,3&strategy=honest` +
  `&schedule=${[1, 2, 3].map((traitor) => `alter-${traitor}-to-5-round-2-says-r`)}`;

const cachedLayout = createLayoutCache();

/**
 * @param {Run} run
 * @param {object} [state] what differs from the start
 */
function frameOf(run, state, size = STAGE_SIZES.laptop) {
  const scene = sceneAt(run, state);
  return buildFrame(scene, cachedLayout(scene, size));
}

/** @param {ReturnType<typeof frameOf>} frame */
const marksIn = (frame) => marksOf((pen) => drawFrame(pen, frame));

/**
 * Lists the lieutenants whose inboxes a picture shows.
 * @param {Mark[]} marks
 */
const followedIn = (marks) =>
  marks.filter(({ data }) => 'followed' in data).map(({ data }) => Number(data.followed));

/**
 * Opens a link, by default at the end of its run.
 * @param {string} scenario
 * @param {string} [query] the view options, such as `follow=3`
 */
async function open(scenario, query = '', at = '1000min') {
  const store = createStore(reduce, INITIAL_STATE, queueMicrotask);
  const page = await pageWith(SEVEN, { store });
  await page.openRun(`${scenario}&at=${at}`, {
    from: 'link',
    look: readLook(new URLSearchParams(query)),
  });
  const currentRun = () => store.run() ?? assert.fail(scenario);
  return {
    ...page,
    ...store,
    ...stageOf(page),
    // The cached layout must not keep showing an earlier choice.
    followed: () => followedIn(marksIn(frameOf(currentRun(), store.state()))),
    /** @param {string} name of a figure */
    async followedInFigure(name) {
      const picture = await availableFigures(currentRun(), store.state(), page)[name](true);
      return followedIn(marksOf(picture.draw));
    },
  };
}

/**
 * Returns the action that selects the commander's order to a lieutenant.
 * @param {string} scenario
 * @param {number} lieutenant
 */
function selectOrderTo(scenario, lieutenant) {
  const order = recordOf(scenario).messages.find(({ from, to }) => from === 0 && to === lieutenant);
  return selectAction('message', order?.id ?? assert.fail(scenario));
}

test('only OM(m) with m > 0 and 6 to 13 generals follows a lieutenant', () => {
  for (const [keys, count] of Object.entries({
    'om&n=5&m=2': 0,
    'om&n=6&m=1': 1,
    'om&n=13&m=1': 1,
    'om&n=14&m=1': 0,
    'om&n=7&m=0': 0,
    'om&n=7&m=3&rule=flat': 1,
    'sm&n=7&m=2': 0,
  })) {
    const frame = frameOf(load(`v=2&alg=${keys}`), { stage: { follow: '2' } });
    assert.equal(followedIn(marksIn(frame)).length, count, keys);
  }
});

test('the side-by-side worlds of a lesson keep the ring', () => {
  for (const follow of [null, 2]) {
    const show = { ...DEFAULT_SHOW, follow, worlds: [{ label: 'A' }, { label: 'B' }] };
    assert.deepEqual(
      followedIn(marksIn(frameOf(load(SEVEN), inLesson({ show })))),
      [],
      `follow=${follow}`,
    );
  }
});

test('at first the stage and Details show a loyal lieutenant, one in a violation if possible', async () => {
  for (const [scenario, isViolated] of Object.entries({
    [`${OM}&n=7&m=2&faulty=1,2`]: false,
    [`${OM}&n=6&m=2&faulty=1,2`]: true,
    [DECEIVED]: true,
    // No message arrives anywhere.
    [`${OM}&n=7&m=1&faulty=1&loss=1&messengers=lockstep`]: true,
  })) {
    const { correct, report } = recordOf(scenario);
    const involved = report.violations.flatMap((/** @type {any} */ { nodes }) => nodes);
    assert.equal(involved.length > 0, isViolated, scenario);
    const page = await open(scenario);
    const [followed] = page.followed();
    const what = `General ${followed} in ${scenario}`;
    assert.ok(followed > 0 && correct.includes(followed), what);
    assert.equal(involved.includes(followed), isViolated, what);
    assert.ok(inspect(page.store, null).includes(`data-node=${followed}>`), what);
  }
});

test('the chosen lieutenant stays until the user chooses another, or opens another example', async () => {
  const page = await open(SEVEN);
  /** @type {[string, () => unknown, number][]} */
  const steps = [
    ['selecting General 3', () => page.dispatch(selectAction('node', 3)), 3],
    ['deselecting', () => page.dispatch({ type: 'select', target: null }), 3],
    ['selecting the commander', () => page.dispatch(selectAction('node', 0)), 3],
    ['flipping a lie', () => page.click('lie-6-about-2'), 3],
    ['undoing that', page.undo, 3],
    ['selecting a traitor', () => page.dispatch(selectAction('node', 6)), 6],
    ['selecting a message', () => page.dispatch(selectOrderTo(SEVEN, 4)), 4],
    ['opening an example', () => page.openRun(`${OM}&n=8&t=2`, { from: 'example' }), 1],
  ];
  for (const [name, act, expected] of steps) {
    await act();
    assert.deepEqual(page.followed(), [expected], `after ${name}`);
  }
});

test('Details stays with the chosen lieutenant after it is deselected', async () => {
  const page = await open(SEVEN, 'node=3');
  page.dispatch({ type: 'select', target: null });
  assert.match(inspect(page.store, null), /data-node=3>/);
});

test('the stage stays with a lieutenant when a flipped lie ends its violation', async () => {
  const page = await open(DECEIVED);
  assert.deepEqual(page.followed(), [5]);
  await page.click('lie-3-about-3');
  assert.deepEqual(recordOf(page.state().scenario).report.violations, []);
  assert.deepEqual(page.followed(), [5]);
});

test('a link keeps the chosen lieutenant, and whether the ring is shown instead', async () => {
  const page = await open(SEVEN);
  const reopen = () => open(SEVEN, linkFragment(page.state()));
  page.dispatch(selectAction('node', 3));
  page.dispatch({ type: 'select', target: null });
  assert.deepEqual((await reopen()).followed(), [3]);
  page.dispatch({ type: 'stage', options: { ...page.state().stage, layout: 'ring' } });
  assert.deepEqual((await reopen()).followed(), []);
});

test('a link that names no lieutenant of the army follows the default one', async () => {
  for (const value of ['0', '7', '-3', '3.5', '3-4', 'x', '', '9'.repeat(40)]) {
    const page = await open(`${OM}&n=7&m=2&faulty=1,6`, `follow=${value}`);
    assert.deepEqual(page.followed(), [2], `follow=${value}`);
  }
});

test('a link to the first lie opens at the first one that is sent to the followed lieutenant', async () => {
  const scenario = `${OM}&n=7&t=2&messengers=own`;
  const lies = recordOf(scenario).messages.filter(({ isLie }) => isLie);
  for (const lieutenant of [1, 2, 3]) {
    const { store } = await open(scenario, `follow=${lieutenant}`, 'first-lie');
    const departures = lies.filter(({ to }) => to === lieutenant).map(({ departed }) => departed);
    assert.equal(store.state().now, Math.min(...departures), `?follow=${lieutenant}#${scenario}`);
  }
});

test('a saved figure follows the same lieutenant as the stage', async () => {
  for (const action of [selectAction('node', 4), selectOrderTo(SEVEN, 4)]) {
    const page = await open(SEVEN);
    page.dispatch(action);
    assert.deepEqual(await page.followedInFigure('stage'), [4], JSON.stringify(action));
  }
});

test('both sides of a comparison follow the same lieutenant, which is loyal in both', async () => {
  for (const sides of [
    ['m=1&faulty=0,6&strategy=split', 'm=2&faulty=0,6&strategy=split'],
    ['m=2&faulty=1,6', 'm=2&faulty=2,6'],
  ]) {
    const [before, after] = sides.map((keys) => `${OM}&n=7&${keys}`);
    const link = withParams(after, { compare: before });
    const page = await open(link);
    const [first, second] = await page.followedInFigure('comparison');
    assert.equal(first, second, link);
    for (const side of [before, after]) assert.ok(recordOf(side).correct.includes(first), link);
  }
});

test('both sides of a comparison follow the lieutenant that the user chooses', async () => {
  const link = withParams(SEVEN, { compare: `${OM}&n=7&m=1&faulty=5,6` });
  for (const query of ['follow=4', 'node=4']) {
    const page = await open(link, query);
    assert.deepEqual(await page.followedInFigure('comparison'), [4, 4], `?${query}#${link}`);
  }
  for (const action of [selectAction('node', 4), selectOrderTo(SEVEN, 4)]) {
    const page = await open(link);
    page.dispatch(action);
    assert.deepEqual(await page.followedInFigure('comparison'), [4, 4], JSON.stringify(action));
  }
});

slowTest('a press on a traitor’s cell flips its own message and no other', async () => {
  // For each depth, the path of the message in each cell that can be pressed.
  const direct = { 'lie-0-about-0': [0], 'lie-5-about-5': [0, 5] };
  const relayed = [1, 3, 4].map((column) => [`lie-5-about-${column}`, [0, column, 5]]);
  const cellsByDepth = { 1: direct, 2: { ...direct, ...Object.fromEntries(relayed) }, 3: direct };
  for (const [m, cells] of Object.entries(cellsByDepth)) {
    const scenario = `${OM}&n=6&m=${m}&faulty=0,5&strategy=honest&messengers=lockstep`;
    const page = await open(scenario, 'follow=2');
    assert.deepEqual(page.names('lie').sort(), Object.keys(cells).sort(), scenario);
    const changed = () =>
      recordOf(page.state().scenario)
        .messages.filter(({ deviates }) => deviates)
        .map(({ path, to }) => [...path, to]);
    for (const [name, path] of Object.entries(cells)) {
      await page.click(name);
      assert.deepEqual(changed(), [[...path, 2]], `${name} in ${scenario}`);
      await page.click(name);
      assert.deepEqual(changed(), [], `${name} twice in ${scenario}`);
    }
  }
});

test('a press on a loyal general’s cell selects its message, and edits nothing', async () => {
  const page = await open(SEVEN, 'follow=2');
  const { messages } = recordOf(SEVEN);
  const cell = marksIn(page.currentFrame()).find(({ data }) => data.cell === '3-4');
  await page.clickAt(cell ?? assert.fail('no cell'));
  const { selection, scenario } = page.state();
  const { path, to } = messages[selection?.id ?? assert.fail('nothing is selected')];
  assert.deepEqual([selection?.kind, path, to, scenario], ['message', [0, 4, 3], 2, SEVEN]);
});

test('a press on a round cell of OM(3) selects the branch behind it', async () => {
  const scenario = `${OM}&n=7&m=3&faulty=6&messengers=lockstep`;
  for (const [row, column] of [
    [3, 4],
    [4, 3],
    [6, 1],
  ]) {
    const page = await open(scenario, 'follow=2');
    const cell = marksIn(page.currentFrame()).find(({ data }) => data.cell === `${row}-${column}`);
    await page.clickAt(cell ?? assert.fail('no cell'));
    const { selection, stage, scenario: edited } = page.state();
    assert.deepEqual(
      [selection?.kind, selection?.id, stage.branch, edited],
      ['node', 2, `0-${column}-${row}`, scenario],
    );
  }
});

/**
 * Finds the rider who carries a message to General 2.
 * @param {Run} run
 * @param {number} now
 * @param {Message} message
 */
function riderAt(run, now, { id }) {
  const frame = /** @type {FollowFrame} */ (frameOf(run, { now, stage: { follow: '2' } }));
  return frame.riders.find(({ ids }) => ids.includes(id));
}

/**
 * Returns the distance of that rider from the left edge, in px. All roads lead to the right.
 * @type {(run: Run, now: number, message: Message) => number}
 */
const horseX = (run, now, message) =>
  riderAt(run, now, message)?.horse.x ?? assert.fail(`no rider for ${message.id} at tick ${now}`);

slowTest('a rider never moves backwards', () => {
  for (const keys of [
    'n=7&m=2&messengers=lockstep',
    'n=7&m=2&messengers=own',
    'n=7&m=2&messengers=each',
    'n=7&m=2&messengers=each&schedule=delay-3-to-2-msg-2-by-20ms',
    'n=7&m=2&messengers=each&loss=0.3',
    'n=6&m=3&messengers=each',
  ]) {
    const scenario = `${OM}&${keys}`;
    const [run, record] = [load(scenario), recordOf(scenario)];
    // A rider could jump whenever his load changes, or another rider joins or leaves his road.
    const changes = record.messages
      .filter(({ to }) => to === 2)
      .flatMap(({ departed, ended }) => [departed - 1, departed, ended - 1, ended]);
    const ticks = [...new Set(changes)].filter((tick) => tick > 0).sort((a, b) => a - b);
    for (const [before, after] of pairs(ticks))
      for (const message of record.inFlight(before)) {
        if (message.to !== 2 || message.ended <= after) continue;
        const [from, to] = [before, after].map((now) => horseX(run, now, message));
        assert.ok(
          from <= to,
          `${from} to ${to} px, message ${message.id} at tick ${after} of ${scenario}`,
        );
      }
  }
});

test('a rider keeps pace with his fastest message, and waits at the inbox for a delayed one', () => {
  /**
   * Delays some of the four reports that General 3 sends to General 2 in round 3.
   * @param {number[]} numbers of the messages between the two, of which the first is from round 2
   */
  function rideWithDelays(...numbers) {
    const schedule = numbers.map((number) => `delay-3-to-2-msg-${number}-by-20ms`);
    const scenario = `${OM}&n=7&m=2&messengers=each&schedule=${schedule}`;
    const reports = recordOf(scenario).messages.filter(
      ({ from, to, round }) => from === 3 && to === 2 && round === 3,
    );
    return { scenario, run: load(scenario), reports };
  }
  const punctual = rideWithDelays();
  const [first, second] = punctual.reports;
  const delayed = rideWithDelays(3);
  const late = delayed.reports[1];
  assert.equal(late.ended, second.ended + 20_000, delayed.scenario);

  // The delayed report neither slows him down nor leaves him.
  for (const now of range(second.departed, first.ended, 500))
    assert.equal(horseX(delayed.run, now, late), horseX(punctual.run, now, first), `tick ${now}`);
  const atInbox = horseX(delayed.run, first.ended, late);
  assert.ok(horseX(delayed.run, first.ended - 500, late) < atInbox);
  assert.equal(horseX(delayed.run, late.ended - 1, late), atInbox);
  assert.deepEqual(riderAt(delayed.run, late.ended - 1, late)?.ids, [late.id]);
  assert.equal(riderAt(delayed.run, late.ended, late), undefined);

  // If the first report is delayed, he arrives with the second.
  const { run, reports } = rideWithDelays(2);
  assert.ok(horseX(run, reports[1].ended - 500, reports[0]) < atInbox);
  assert.equal(horseX(run, reports[1].ended, reports[0]), atInbox);
});

for (const [language, keys] of Object.entries({
  de: /^Angriff Rückzug (eine )?Lüge\b/,
  en: /^attack retreat a lie\b/,
}))
  test(`the legend never drops the keys for attack, retreat and a lie in ${language}`, async () => {
    await setLanguage(language);
    // The switch between one lieutenant and the ring takes a part of the legend's room.
    const legendWidths = { phone: 230, laptop: 640 };
    for (const settings of [
      'n=7&t=2&messengers=own',
      'n=7&m=2&faulty=0,6&strategy=split&loss=0.2&messengers=each',
      'n=7&t=2&rule=flat&messengers=lockstep&schedule=alter-1-to-2-says-r,crash-3-at-1ms',
      'n=13&m=3&t=3&messengers=lockstep',
    ]) {
      const run = load(`${OM}&${settings}`);
      for (const [screen, share] of cross(
        /** @type {const} */ (['phone', 'laptop']),
        [0, 0.4, 0.8, 1],
      )) {
        const now = Math.round(share * run.trace.header.ticks);
        const entries = stageLegend(frameOf(run, { now }, STAGE_SIZES[screen]));
        const room = { width: legendWidths[screen], height: LEGEND_HEIGHT };
        const texts = marksOf((pen) => drawLegend(pen, entries, room))
          .filter(({ style }) => style.startsWith('legend'))
          .map(({ text }) => text);
        assert.match(
          texts.join(' '),
          keys,
          `${screen} at tick ${now} of ${OM}&${settings}: ${texts}`,
        );
      }
    }
  });

test('without lockstep, the Story says once that the rounds overlap, and announces none', () => {
  for (const [army, messengers] of cross(
    ['n=4&m=1', 'n=7&m=2', 'n=7&m=3', 'n=14&m=2'],
    ['own', 'each', 'lockstep'],
  )) {
    const scenario = `${OM}&${army}&t=1&messengers=${messengers}`;
    const store = storeAt(scenario);
    const texts = displayedStory(store.state(), store.run()).map(textOf);
    const count = (/** @type {RegExp} */ pattern) =>
      texts.filter((text) => pattern.test(text)).length;
    // OM(m) has m rounds after the commander's.
    const expected = messengers === 'lockstep' ? [0, Number(army.at(-1))] : [1, 0];
    assert.deepEqual([count(/rounds can overlap/), count(/^Round [2-9]/)], expected, scenario);
  }
});
