// With `names`, the pictures and sentences call a node by its name instead of its id.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range } from 'd3-array';
import { withParams } from '../../www/trace/scenario.js';
import { marksOf, open } from './claims/observe.js';
import { draw, sceneAt } from './support/stage.js';
import { parse } from './support/core.js';
import { byLevel } from './support/level.js';
import { chooser } from './support/random.js';
import { load } from './support/store.js';
import { drawFrame } from '../../www/views/stage/frame.js';

const NAMES = ['Ann', 'Bob', 'Cleo', 'Dora'];

/** @param {string} keys */
function lastMoment(keys) {
  const scenario = `v=2&alg=${keys}&n=4&names=${NAMES}`;
  const tick = load(scenario).trace.header.ticks;
  return open(scenario)({ tick, selection: null, size: 0, nodes: [], messages: [], rows: [] });
}

/** @type {(marks: ReturnType<typeof marksOf>, style: RegExp) => string[]} */
const textsOf = (marks, style) =>
  [...new Set(marks.flatMap((mark) => (style.test(mark.style) && mark.text) || []))].sort();

test('the space-time diagram names its lifelines, downward and sideways', () => {
  for (const keys of ['om', 'neighbours&graph=ring&rounds=1', 'lottery&blocks=2&client=none']) {
    const { pictures, figure } = lastMoment(keys);
    for (const marks of [pictures.spacetime, figure])
      assert.deepEqual(textsOf(marks, /^node-text/), NAMES, keys);
  }
});

test('the execution graph and the tree of reports show the first letters', () => {
  const { diagram, tree } = lastMoment('om&m=2&t=0').pictures;
  assert.deepEqual(
    textsOf(diagram, /^graph-name/).filter(({ length }) => length <= 2),
    ['An', 'Bo', 'Cl', 'Do'],
  );
  assert.deepEqual(textsOf(tree, /^twig/), ['An', 'Cl', 'Do']);
  assert.ok(diagram.some(({ text }) => text?.includes('An told me')));
});

test('blocks and miners have names on a phone too', () => {
  const run = load(`v=2&alg=lottery&n=4&client=none&names=${NAMES}`);
  const frame = draw(sceneAt(run, { now: run.trace.header.ticks }), { width: 390, height: 500 });
  const marks = marksOf((pen) => drawFrame(pen, frame));
  for (const key of ['block', 'miner']) {
    const ids = new Set(marks.flatMap(({ data }) => data[key] ?? []));
    assert.ok(ids.size > 0, `no ${key} is drawn`);
    for (const id of ids) {
      const texts = marks.filter(({ data }) => data[key] === id).map(({ text }) => text);
      assert.match(texts.join(''), new RegExp(NAMES.join('|')), `${key} ${id}`);
    }
  }
});

// The labels of an edge list are often numbers, so an id in a sentence would mean another node.
for (const folder of ['generals', 'neighbours', 'lottery', 'gossip', 'ben_or']) {
  test(`no sentence about random runs of ${folder} calls a named node by its id`, async () => {
    const { randomScenario } = await import(`./claims/oracles/${folder}/index.js`);
    for (const seed of range(byLevel(3, 10, 300))) {
      const plain = `${randomScenario(chooser(seed))}&seed=${seed}`;
      const { errors, parsed } = parse(plain);
      if (errors.length > 0 || parsed.n > 100) continue;
      const scenario = withParams(plain, { names: String(range(parsed.n).map((id) => `x${id}`)) });
      const { header, events, messages } = load(scenario).trace;
      const { story, passages, pictures } = open(scenario)({
        tick: header.ticks,
        selection: { kind: 'node', id: 0 },
        size: 0,
        nodes: [0, parsed.n - 1],
        messages: range(Math.min(3, messages.length)),
        rows: range(0, events.length, Math.ceil(events.length / 20)),
      });
      for (const { text = '' } of [story, passages, ...Object.values(pictures)].flat())
        assert.doesNotMatch(
          text,
          /(?<!\d |of all )\b(node|general|miner)s?:? \d/i,
          `${scenario}\n${text}`,
        );
    }
  });
}
