// Chosen wins and publications: how they extend a run, and that theory says nothing about them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nothing } from 'lit';
import { manyRuns } from '../../../www/algorithms/lottery/many-runs.js';
import {
  fork,
  minerMoveButtons,
  pauseAfter,
  win,
  winnerButtons,
} from '../../../www/algorithms/lottery/moves.js';
import { currentRunAtPlayhead } from '../../../www/store/commands/edits.js';
import { addFault } from '../../../www/scenario/faults.js';
import { splitNamedMoment } from '../../../www/scenario/text.js';
import { lotteryOf } from '../claims/oracles/lottery/lottery.js';
import { recordOf } from '../claims/record.js';
import { lessonOf } from '../support/lessons.js';
import { chooser } from '../support/random.js';
import { slowTest } from '../support/slow-test.js';
import { storeAt } from '../support/store.js';
import { markupOf } from '../support/template.js';

/** @param {string} scenario */
function endOf(scenario) {
  const moment = currentRunAtPlayhead(storeAt(scenario));
  assert.ok(moment);
  return { ...moment, now: moment.run.trace.header.ticks };
}

test('a win at the end extends a run that has reached its blocks or its time limit', () => {
  for (const limit of ['blocks=3', 'until=5s']) {
    const before = endOf(`v=2&alg=lottery&n=3&${limit}`);
    const { run, now } = endOf(addFault(before, { kind: 'win', node: 1 }).text);
    assert.equal(run.index.faults.all[0].tick, before.now + 1000);
    assert.ok(now > before.now);
  }
});

/**
 * Makes moves as the page does, each at the pause after the one before it.
 * @param {string} keys of a lottery
 * @param {import('../../../www/scenario/edit.js').Edit[]} moves
 * @returns {string[]} each block with its parent, such as `2b on 1`
 */
function treeAfter(keys, moves) {
  let moment = endOf(`v=2&alg=lottery&draw=manual&${keys}`);
  for (const move of moves) {
    const { text, edit } = move(moment) ?? assert.fail('the move is not offered');
    moment = endOf(text);
    moment.now = Number(pauseAfter(moment.run, edit));
  }
  const { blocks } = lotteryOf(recordOf(moment.scenario));
  return blocks.slice(1).map(({ name, chain }) => `${name} on ${chain.at(-2)?.name || 0}`);
}

test('with chosen winners, a die extends the chain and Fork extends another branch', () => {
  assert.deepEqual(treeAfter('n=4', [win(0), win(1), fork(2), fork(3), win(1), fork(2), win(2)]), [
    ...['1 on 0', '2a on 1', '2b on 1', '2c on 1'],
    ...['3a on 2a', '3b on 2b', '4 on 3b'],
  ]);
});

test('each press gives a double spender without a head start one secret block', () => {
  const keys = 'n=3&t=1&strategy=private&head_start=0';
  assert.deepEqual(treeAfter(keys, [win(0), win(2), win(2), win(2)]), [
    '1a on 0',
    ...['1b on 0', '2 on 1b', '3 on 2'],
  ]);
});

test('a move waits for a selfish miner’s answer to the move before it', () => {
  // With gamma=1, miner 1 adopts the attacker's block as soon as that has arrived.
  const tree = treeAfter('n=3&t=1&strategy=selfish&gamma=1', [win(2), win(0), win(1)]);
  assert.deepEqual(tree, ['1a on 0', '1b on 0', '2 on 1a']);
});

test('Fork is not offered for a secret block, after a later fault, or with chance', () => {
  for (const keys of [
    'draw=manual',
    'draw=manual&schedule=win-1-at-1ms',
    'draw=manual&t=1&strategy=selfish&schedule=win-2-at-1ms',
    'draw=manual&schedule=win-0-at-1ms,isolate-2-at-50ms',
    'until=50ms&schedule=win-0-at-1ms',
  ])
    assert.equal(fork(1)(endOf(`v=2&alg=lottery&n=3&${keys}`)), null, keys);
});

test('in the lesson, nobody wins by chance, however long the student plays', () => {
  let moment = endOf(splitNamedMoment(lessonOf('attacks').steps[0].scenario).plain);
  for (let wins = 1; wins <= 40; wins++) {
    moment = endOf(addFault(moment, { kind: 'win', node: wins % 3 }).text);
    assert.equal(moment.run.trace.blocks.length, wins + 1, 'with the head start');
  }
});

slowTest(
  'in the lesson, "Too early!" means that the merchant has not shipped and sees version B',
  () => {
    const start = endOf(splitNamedMoment(lessonOf('attacks').steps[0].scenario).plain);
    /** @type {Parameters<typeof addFault>[1][]} */
    const choices = [
      { kind: 'win', node: 0 },
      { kind: 'win', node: 1 },
      { kind: 'win', node: 2 },
      { kind: 'publish', node: 2 },
    ];
    const answers = new Set();
    for (let seed = 1; seed <= 12; seed++) {
      const pick = chooser(seed);
      let moment = start;
      for (let move = 0; move < 6; move++) {
        moment = endOf(addFault({ ...moment, now: moment.now + 1 }, pick(...choices)).text);
        const { payments, isDiverted } = lotteryOf(recordOf(moment.scenario));
        const expected = isDiverted(moment.now, payments[0]);
        const shown = markupOf(winnerButtons(/** @type {any} */ ({ ...moment, name: String })));
        assert.equal(shown.includes('Too early!'), expected, moment.scenario);
        answers.add(expected);
      }
    }
    assert.equal(answers.size, 2, 'both answers occur');
  },
);

test('Publish is offered exactly when it has an effect', () => {
  for (const strategy of ['private', 'selfish', 'withhold'])
    for (const draw of ['exponential', 'normal', 'slots']) {
      const end = endOf(`v=2&alg=lottery&n=4&t=2&blocks=8&strategy=${strategy}&draw=${draw}`);
      for (const now of new Set(end.run.trace.blocks.tick)) {
        const menu = /** @type {any} */ ({ ...end, now: now + 1 });
        const [, button] = minerMoveButtons(menu, 2) || [];
        const { run, scenario } = endOf(addFault(menu, { kind: 'publish', node: 2 }).text);
        assert.equal(button !== nothing, run.report.schedule?.[0].missed === null, scenario);
      }
    }
});

test('charts predict nothing if the schedule has a move', () => {
  for (const strategy of ['private', 'selfish']) {
    const predicts = ['crash', 'win', 'publish'].map((kind) => {
      const { parsed } = endOf(
        `v=2&alg=lottery&n=4&t=1&strategy=${strategy}&schedule=${kind}-3-at-1s`,
      );
      const { baselines, axes } = manyRuns(parsed);
      return baselines.length > 0 || Object.values(axes).some(({ note }) => note);
    });
    assert.deepEqual(predicts, [true, false, false]);
  }
});
