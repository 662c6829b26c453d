// The smaller runs inside OM(m), and the traitorous commander. The oracles in claims/ check each mark
// of these pictures.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range } from 'd3-array';
import { selectedBranch } from '../../www/algorithms/generals/branch.js';
import { buildArrows } from '../../www/algorithms/generals/stage/arrows.js';
import { drawVoteTable } from '../../www/algorithms/generals/worlds/vote-table.js';
import { buildLink, readViewOptions, toViewOptions } from '../../www/store/address.js';
import { selectAction } from '../../www/store/state.js';
import { availableFigures } from '../../www/views/figures.js';
import { marksOf, open } from './claims/observe.js';
import { beginsWith } from './claims/oracles/generals/votes.js';
import { recordOf } from './claims/record.js';
import { pageWith } from './support/commands.js';
import { stageOf } from './support/gestures.js';
import { lessonOf } from './support/lessons.js';
import { byLevel } from './support/level.js';
import { chooser, FIRST_SEED } from './support/random.js';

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

test('the messages of a selected branch are exactly those whose path begins with it', async () => {
  for (const seed of range(FIRST_SEED, FIRST_SEED + byLevel(3, 20, 300))) {
    const pick = chooser(seed);
    const n = pick(5, 6, 7);
    const m = pick(2, 3);
    const path = [0];
    for (let depth = pick(...range(m)); depth >= 0; depth--)
      path.push(pick(...range(n).filter((id) => !path.includes(id))));
    const keys =
      `om&n=${n}&m=${m}&t=2&faulty=random&strategy=${pick('equivocate', 'silent', 'flip')}` +
      `&messengers=${pick('own', 'each', 'lockstep')}&loss=${pick(0, 0.1)}&seed=${seed}`;
    const page = await pageAt(keys, path.join('-'));
    const what = `?branch=${path.join('-')}#${page.state().scenario}`;
    const sent = recordOf(page.state().scenario).messages.filter((one) => one.departed < Infinity);
    const expected = sent.filter((one) => beginsWith(one.path, path));
    assert.deepEqual(
      buildArrows(page.currentFrame())
        .flatMap(({ data, rounds }) => rounds.map((round) => `${data.arrow} ${round}`))
        .sort(),
      expected.map(({ from, to, round }) => `${from}-${to} ${round}`).sort(),
      what,
    );
    const riders = [...new Set(sent.map(({ departed }) => departed))].flatMap((now) => {
      page.dispatch({ type: 'seek', now });
      return page.currentFrame().messages.map(({ id }) => id);
    });
    assert.deepEqual(new Set(riders), new Set(expected.map(({ id }) => id)), what);
  }
});

test('a branch is part of a link, survives a flipped lie, and ends with the selection', async () => {
  const page = await pageAt(SEVEN, '0-6');
  const link = buildLink('https://example.org/', '', toViewOptions(page.state()));
  assert.equal(readViewOptions(String(link)).stage.branch, '0-6');
  await page.click('lie-6-2-round-2');
  assert.deepEqual(selectedBranch(page.currentFrame())?.path, [0, 6]);
  page.dispatch({ type: 'select', target: null });
  assert.equal(selectedBranch(page.currentFrame()), null);
});

test('a path that the run does not have selects no branch', async () => {
  for (const name of ['0-7', '1-2', '0-1-1', '0-1-3-4', '0-x', '0-'])
    assert.equal(selectedBranch((await pageAt(SEVEN, name)).currentFrame()), null, name);
});

test('a label in a deep branch flips its own message', async () => {
  const page = await pageAt('om&n=7&m=3&faulty=6&strategy=honest', '0-1-6');
  await page.click('lie-6-2-round-3');
  const lies = recordOf(page.state().scenario).messages.filter(({ isLie }) => isLie);
  assert.deepEqual(
    lies.map(({ path, to }) => [...path, to]),
    [[0, 1, 6, 2]],
  );
});

test('saved figures have the new marks, but not without answers', async () => {
  const four = 'om&n=4&m=1&faulty=0,3&strategy=split';
  const selfish = 'lottery&n=3&t=1&strategy=selfish&power=0.4';
  for (const [keys, name, hint] of /** @type {const} */ ([
    [SEVEN, 'stage', /commander of OM/],
    [SEVEN, 'tree', /smaller-run|run-name|smaller run/],
    [four, 'stage', /different orders|lie-strong/],
    [four, 'diagram', /different|votes-|lie-strong/],
    [`${selfish}&blocks=8`, 'tree', /power|strip/],
    [`${selfish}&blocks=40`, 'tree', /whole chain|Stale blocks:|wasted/],
    ['lottery&n=1&client=honest&blocks=40', 'tree', /whole chain/],
  ])) {
    const page = await pageAt(keys, '0-6');
    for (const hasAnswers of [true, false]) {
      const marks = await page.figure(name, hasAnswers);
      const hasHint = marks.some(({ style, text }) => hint.test(`${style} ${text}`));
      assert.equal(hasHint, hasAnswers, `${name} of ${keys}`);
    }
  }
});

test('the lesson’s two tables differ only in the column of General 6', async () => {
  const keys = lessonOf('oral-messages').steps[0].scenario.replace('v=2&alg=', '');
  for (const [m, column, caption] of [
    [1, 'ARRAA', 'different votes'],
    [2, 'AAAAA', 'the same vote for all'],
  ]) {
    const frame = (await pageAt(keys.replace('&m=1', `&m=${m}`))).currentFrame();
    const marks = marksOf((pen) => drawVoteTable(pen, frame, { width: 400, height: 400 }));
    const letters = marks.filter(({ style }) => style.startsWith('letter')).map(({ text }) => text);
    assert.equal(letters.join(''), String(column).replace(/./g, 'RRAAA$&'));
    assert.equal(marks.at(-1)?.text, caption);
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
