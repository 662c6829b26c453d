// The smaller runs inside OM(m), and the traitorous commander. The oracles in claims/ check each mark
// of these pictures.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range } from 'd3-array';
import { selectedBranch } from '../../www/algorithms/generals/branch.js';
import { linkFragment } from '../../www/store/address.js';
import { selectAction } from '../../www/store/state.js';
import { availableFigures } from '../../www/views/figures.js';
import { drawFrame } from '../../www/views/stage/frame.js';
import { marksOf, open } from './claims/observe.js';
import { recordOf } from './claims/record.js';
import { pageWith } from './support/commands.js';
import { stageOf } from './support/gestures.js';
import { lessonOf } from './support/lessons.js';
import { byLevel } from './support/level.js';
import { chooser, FIRST_SEED } from './support/random.js';
import { sentenceIn } from './support/store.js';

const SEVEN = 'om&n=7&m=2&faulty=0,6&strategy=split&messengers=lockstep';

/**
 * Opens a run at its end.
 * @param {string} keys
 * @param {string} [branch]
 */
async function pageAt(keys, branch) {
  const page = await pageWith(`v=2&alg=${keys}&at=1000min`);
  const { dispatch, state, run } = page.store;
  dispatch(selectAction('node', 2));
  dispatch({ type: 'stage', options: { branch } });
  /** @type {(name: string, hasAnswers: boolean) => Promise<ReturnType<typeof marksOf>>} */
  async function figure(name, hasAnswers) {
    const figures = availableFigures(run() ?? assert.fail(keys), state(), page);
    return marksOf((await figures[name](hasAnswers)).draw);
  }
  return { ...page.store, ...stageOf(page), figure };
}

test('a selected branch highlights its column, and changes nothing else on the stage', async () => {
  for (const seed of range(FIRST_SEED, FIRST_SEED + byLevel(3, 10, 300))) {
    const pick = chooser(seed);
    const n = pick(6, 7);
    const m = pick(2, 3);
    const path = [0];
    // The followed General 2 has no branch in which it passes on a report itself.
    for (let depth = pick(...range(m)); depth >= 0; depth--)
      path.push(pick(...range(n).filter((id) => id !== 2 && !path.includes(id))));
    const keys =
      `om&n=${n}&m=${m}&t=2&faulty=random&strategy=${pick('equivocate', 'silent', 'flip')}` +
      `&messengers=${pick('own', 'each', 'lockstep')}&loss=${pick(0, 0.1)}&seed=${seed}`;
    const [whole, selected] = [await pageAt(keys), await pageAt(keys, path.join('-'))];
    const what = `?node=2&branch=${path.join('-')}#${selected.state().scenario}`;
    const [before, after] = [whole, selected].map(({ currentFrame }) =>
      marksOf((pen) => drawFrame(pen, currentFrame())),
    );
    const outlines = after.filter(({ style, data }) => style === 'selected' && 'branch' in data);
    const headingsAbove = (/** @type {{ x: number }} */ outline) =>
      after
        .filter(({ data, x }) => 'column' in data && Math.abs(x - outline.x) < 5)
        .map(({ text }) => Number(text));
    // One outline is around the reports, and one around their majority.
    assert.deepEqual(outlines.flatMap(headingsAbove), [path[1], path[1]], what);
    assert.deepEqual(
      after.filter((mark) => !outlines.includes(mark)),
      before,
      what,
    );
    assert.equal(sentenceIn(selected), sentenceIn(whole), what);
  }
});

test('a branch is part of a link, survives a flipped lie, and ends with the selection', async () => {
  const page = await pageAt(SEVEN, '0-6');
  assert.match(linkFragment(page.state()), /&branch=0-6&/);
  await page.click('lie-6-about-6');
  assert.deepEqual(selectedBranch(page.currentFrame())?.path, [0, 6]);
  page.dispatch({ type: 'select', target: null });
  assert.equal(selectedBranch(page.currentFrame()), null);
});

test('a path that the run does not have selects no branch', async () => {
  for (const name of ['0-7', '1-2', '0-1-1', '0-1-3-4', '0-x', '0-'])
    assert.equal(selectedBranch((await pageAt(SEVEN, name)).currentFrame()), null, name);
});

test('saved figures have the new marks, but not without answers', async () => {
  const four = 'om&n=4&m=1&faulty=0,3&strategy=split';
  const selfish = 'lottery&n=3&t=1&strategy=selfish&power=0.4';
  for (const [keys, name, hint] of /** @type {const} */ ([
    [SEVEN, 'stage', /^selected /],
    [SEVEN, 'tree', /smaller-run|run-name|smaller run/],
    [four, 'stage', /different orders|lie-strong/],
    [four, 'diagram', /different|votes-|lie-strong/],
    [`${selfish}&blocks=8`, 'tree', /power/],
    [`${selfish}&blocks=40`, 'tree', /in the chain/],
    ['lottery&n=1&client=honest&blocks=40', 'tree', /in the chain/],
  ])) {
    const page = await pageAt(keys, '0-6');
    for (const hasAnswers of [true, false]) {
      const marks = await page.figure(name, hasAnswers);
      const hasHint = marks.some(({ style, text }) => hint.test(`${style} ${text}`));
      assert.equal(hasHint, hasAnswers, `${name} of ${keys}`);
    }
  }
});

test('the lesson’s votes under OM(1) and OM(2) differ only in the column of General 6', async () => {
  const keys = lessonOf('oral-messages').steps[0].scenario.replace('v=2&alg=', '');
  for (const [m, column, caption] of [
    [1, 'ARRAA', 'different votes'],
    [2, 'AAAAA', 'all count the same vote'],
  ]) {
    const page = await pageAt(keys.replace('&m=1', `&m=${m}`));
    const marks = await page.figure('diagram', true);
    const letters = marks
      .filter(({ style, data }) => 'table' in data && style.startsWith('letter'))
      .map(({ text }) => text);
    assert.equal(letters.join(''), String(column).replace(/./g, 'RRAAA$&'));
    assert.ok(marks.some(({ text }) => text === caption));
  }
});

test('nothing on the page depends on the order that a traitorous commander was given', () => {
  for (const algorithm of ['om', 'sm'])
    for (const strategy of ['split', 'retreat', 'silent']) {
      const scenario = `v=2&alg=${algorithm}&n=4&faulty=0&strategy=${strategy}&messengers=lockstep`;
      const { end, events, messages, nodes } = recordOf(scenario);
      const all = { nodes, messages: [...messages.keys()], rows: [...events.keys()], size: 1 };
      const [one, other] = ['attack', 'retreat'].map((order) => {
        const visit = open(`${scenario}&order=${order}`);
        return [5000, end].flatMap((tick) => {
          const { story, passages, pictures } = visit({
            ...all,
            tick,
            selection: { kind: 'message', id: 0 },
          });
          return [
            ...[...story, ...passages].map(({ text }) => text),
            ...Object.values(pictures)
              .flat()
              .map(({ style, text }) => `${style} ${text}`),
          ];
        });
      });
      assert.deepEqual(one, other, scenario);
    }
});
