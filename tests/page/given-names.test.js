// With `names`, the pictures and sentences call a node by its name instead of its id.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cross, group, range } from 'd3-array';
import { withParams } from '../../www/scenario/text.js';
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
    textsOf(diagram, /^label-strong/).filter(({ length }) => length <= 2),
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

// Where names are numbers, as in the example crash-gossip, an id would be taken for another node's name.
for (const keys of [
  'om&m=1&t=1',
  'om-all&t=1&m=1',
  'neighbours&graph=ring&rounds=1',
  'neighbours&graph=random&rounds=1',
  'lottery&blocks=2&client=none',
])
  test(`no picture of ${keys} labels named nodes with their ids`, () => {
    const sizes = keys.startsWith('om-all') ? [5, 9] : byLevel([9, 25], [5, 9, 25, 60]);
    for (const [n, nameOf] of cross(sizes, [(id) => 701 + id, (id) => `Station ${701 + id}`])) {
      const scenario = withParams(`v=2&alg=${keys}&n=${n}`, { names: range(n).map(nameOf) });
      const tick = load(scenario).trace.header.ticks;
      const visit = open(scenario);
      for (const size of [0, 1, 2]) {
        const { pictures, figure } = visit({
          tick,
          selection: null,
          size,
          nodes: [],
          messages: [],
          rows: [],
        });
        for (const [view, marks] of Object.entries({ ...pictures, figure }))
          for (const [style, texts] of group(marks, ({ style }) => style)) {
            // Counts and rounds have few different values.
            const ids = new Set(
              texts
                .filter(({ text }) => /^(to )?\d+$/.test(text) && text.match(/\d+/) < n)
                .map(({ text }) => text),
            );
            assert.ok(
              ids.size < 4 ||
                (/axis|count|time/.test(style) && !texts.some(({ data }) => 'node' in data)),
              `${view}, ${style}: ${[...ids]}\n${scenario}`,
            );
          }
      }
    }
  });
