// Compares what the page says about votes with a simple count of the trace: the values held, the
// rounds and the end. Every moment has a sentence.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decode } from '../../../www/trace/decode.js';
import { NO_PROPOSAL, valueName } from '../../../www/trace/votes.js';
import { plainText } from '../../../www/ui/values.js';
import { badges } from '../../../www/views/verdicts.js';
import { layOutDiagram, picture } from '../../../www/algorithms/neighbours/diagram.js';
import { nodeInTable, roundInTable } from '../../../www/algorithms/neighbours/table.js';
import { marksOf } from '../claims/observe.js';
import { run as compute } from '../support/core.js';
import { troublesOf } from '../support/placed.js';
import { draw, sceneAt } from '../support/stage.js';
import { endingOf, load, sentenceAt, runOf, storeAt } from '../support/store.js';

/** @import { VoteQueries } from '../../../www/trace/votes.js' */

const RUNS = [
  'v=2&alg=majority&n=9&t=2&values=3&strategy=equivocate',
  'v=2&alg=neighbours&n=25&graph=random&t=5&values=4',
  'v=2&alg=neighbours&n=12&graph=random&t=2&update=sync',
  'v=2&alg=neighbours&n=12&t=0&update=sync&graph=ring&values=2',
  'v=2&alg=ben-or&n=6&t=1',
  'v=2&alg=ben-or&n=5&t=1&strategy=split&rounds=6',
  'v=2&alg=majority&n=7&t=1&stop=decided',
];

/** @param {string} text */
function open(text) {
  const run = load(text);
  return { ...run, votes: run.index.votes, run };
}

/**
 * @param {ReturnType<typeof open>} run
 * @returns {number[]} some moments, the first and the last
 */
const moments = ({ trace: { header } }) =>
  Array.from({ length: 15 }, (_, i) => Math.floor((header.ticks * i) / 14));

for (const text of RUNS) {
  test(`what nodes hold agrees with the rows: ${text}`, () => {
    const run = open(text);
    const { events, header } = run.trace;
    const hold = header.kinds.indexOf('hold');
    for (const tick of moments(run)) {
      const held = new Array(header.n).fill(null);
      for (let event = 0; event < events.length && events.time[event] <= tick; event++) {
        if (events.kind[event] === hold) held[events.node[event]] = events.value[event];
      }
      held.forEach((value, node) => assert.equal(run.votes.heldValue(tick, node), value));
    }
  });

  test(`rounds follow each other and end with the run: ${text}`, () => {
    const { votes, trace, report } = open(text);
    const ends = Array.from({ length: votes.roundCount + 1 }, (_, round) =>
      votes.roundEndTick(round),
    );
    assert.equal(ends[0], 0);
    assert.equal(ends.at(-1), trace.header.ticks);
    ends.forEach((end, round) => assert.ok(round === 0 || end >= ends[round - 1], `${ends}`));
    assert.equal(votes.roundCount, report.rounds);
    for (const node of votes.correctNodes) {
      assert.equal(
        votes.valueAfterRound(votes.roundCount, node),
        votes.heldValue(trace.header.ticks, node),
      );
    }
  });

  test(`every moment has a sentence, and the last one agrees with the report: ${text}`, () => {
    const run = open(text);
    for (const tick of moments(run)) {
      const sentence = sentenceAt(run.run, Math.max(tick, 1));
      assert.match(plainText(sentence), /^[A-Z\d].*\.$/);
      assert.doesNotMatch(sentence, /undefined|null|NaN/);
    }
    const ending = endingOf(run.run);
    const { convergence, agreement = 'held', termination } = run.report.verdict;
    const agreed = (convergence ?? termination) === 'held' && agreement === 'held';
    assert.equal(/^All .* agreed on/.test(ending), agreed, ending);
    if (run.report.measures.stuck_period)
      assert.match(ending, /The values no longer change|values repeat every/);
    assert.doesNotMatch(ending, /undefined|null|NaN|[{}]/);
  });

  test(`convergence holds only while the honest nodes have one value: ${text}`, () => {
    const run = open(text);
    for (const tick of moments(run)) {
      const { verdict } = run.index.verdict(tick, 'convergence');
      const values = run.votes.correctNodes.map((node) => run.votes.heldValue(tick, node));
      if (verdict === 'held') assert.equal(new Set(values).size, 1);
    }
  });
}

test('rounds after the first unanimous one are counted too', () => {
  const { votes, report } = open('v=2&alg=neighbours&n=25&graph=random&t=5&update=sync&stable=7');
  assert.equal(votes.roundCount, report.rounds + 7);
});

test('a cell of the diagram names its node and its round, also among many nodes', () => {
  for (const n of [9, 400]) {
    const run = load(`v=2&alg=neighbours&n=${n}&stable=30`);
    const table = layOutDiagram(run, 480);
    const { left, top, cell, nodes } = table;
    assert.ok(left + nodes.length * cell.width <= 480 && cell.width >= 3);
    assert.equal(nodeInTable(table, left + 2.5 * cell.width, top), nodes[2]);
    const [first, last] = [0, table.rows - 1].map((row) => ({
      x: left,
      y: top + (row + 0.5) * cell.height,
    }));
    assert.equal(roundInTable(sceneAt(run, { now: 0 }), table, first), 0);
    const end = sceneAt(run, { now: run.trace.header.ticks });
    assert.equal(roundInTable(end, table, last), run.index.votes.roundCount);
  }
});

test('the table under Ben-Or’s nodes grows with the playhead, and counts the honest ones', () => {
  const run = load('v=2&alg=ben-or&n=11&t=2&strategy=split&coin=common&seed=4');
  const at = (/** @type {number} */ tick) => draw(sceneAt(run, { now: tick })).text;
  assert.doesNotMatch(at(0), /round 1|9×A/);
  assert.match(at(run.trace.header.ticks), />round 2<.*>9×A</s);
});

test('a proposal of no value has its own name', () => {
  assert.equal(valueName({ values: ['a', 'b'] }, NO_PROPOSAL), 'u');
  assert.equal(valueName({ values: ['a', 'b'] }, 1), 'b');
  assert.equal(valueName({ values: ['a', 'b'] }, null), null);
});

test('the badges follow the first line of an algorithm of the library', () => {
  const { buffer, report } = compute('v=2&alg=reliable-broadcast&n=4&inputs=a,b,a,b');
  const trace = decode(buffer);
  const [, validity] = badges(runOf(trace, report), Infinity);
  assert.match(
    validity.help,
    /^If node 0 is correct and never crashes, .* This holds in the current run\.$/,
  );
});

test('the diagram of a short vote fills its panel, and has room for each letter', () => {
  for (const keys of ['neighbours&n=25&rounds=3', 'majority&n=25', 'neighbours&n=60&rounds=2']) {
    const { size, draw } = picture(storeAt(`v=2&alg=${keys}`, 1), { width: 390, height: 600 });
    const letters = marksOf(draw).filter(({ style }) => style === 'cell-text');
    assert.ok(size.height >= 400 && letters.length >= 50, keys);
    assert.deepEqual(troublesOf({ size, draw }), [], keys);
  }
});
