// What a step shows: its worlds, the followed general, arrows and decisions. The expected values are
// those of Lamport, Shostak and Pease (1982, sections 2 and 3), and the numbers in the lessons'
// texts.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT_PALETTE } from '../../../www/draw/palette.js';
import { serializeSvg, svgPen } from '../../../www/draw/svg.js';
import { treePicture } from '../../../www/algorithms/generals/report-tree.js';
import { readLesson } from '../../../www/lessons/check.js';
import { DEFAULT_SHOW, worldScenario } from '../../../www/lessons/show.js';
import { displayedStory } from '../../../www/views/story/displayed.js';
import { parseParams, splitNamedMoment, withParams } from '../../../www/scenario/text.js';
import { NO_PROPOSAL } from '../../../www/trace/votes.js';
import { resultOf } from '../../../www/algorithms/generals/follow/cells.js';
import { hasSameInbox } from '../../../www/algorithms/generals/worlds/parts.js';
import { firstViolatedProperty } from '../../../www/lessons/worlds.js';
import { ask, reportTree } from '../support/core.js';
import { lessonPage } from '../support/lesson-page.js';
import { LESSON_CORE, lessonOf } from '../support/lessons.js';
import { slowTest } from '../support/slow-test.js';
import { draw, sceneAt } from '../support/stage.js';
import { load, sentenceAt } from '../support/store.js';
import { inLesson } from '../support/lesson-state.js';

/** @param {string} name */
const stepsOf = (name) => lessonOf(name).steps;

const [, , RULES] = stepsOf('three-generals');
const [, SEVEN, , , , FLAT, SIX] = stepsOf('oral-messages');
const OM = 'v=2&alg=om&messengers=each';

/** @param {string} choice */
const worldsWith = (choice) =>
  RULES.show.worlds.map((world) => load(worldScenario(RULES.scenario, world, parseParams(choice))));

/**
 * @param {object} change
 * @returns {object} a state with a step that shows this
 */
const showing = (change) => inLesson({ show: { ...DEFAULT_SHOW, ...change } });

test('each of the four rules for three generals fails in some world', () => {
  const broken = RULES.task.choices.map((/** @type {{ value: string }} */ { value }) =>
    worldsWith(value).map((run) => firstViolatedProperty(run, Infinity)),
  );
  assert.deepEqual(broken, [
    ['validity', null, null],
    [null, null, 'validity'],
    ['validity', 'agreement', 'validity'],
    [null, 'agreement', null],
  ]);
});

test('two inboxes are the same only for a loyal general, and once they are complete', () => {
  const [one, two, three] = worldsWith('line=return order');
  const { ticks } = one.trace.header;
  const same = (/** @type {typeof one} */ other, tick = ticks) =>
    [1, 2].filter((node) => hasSameInbox(two, other, node, tick));
  assert.deepEqual([same(one), same(three), same(one, ticks / 2)], [[1], [2], []]);
  assert.ok(!hasSameInbox(one, load(RULES.scenario.replace('flip', 'honest')), 1, ticks));
});

/**
 * The votes of General 2 about each other general, and its result.
 * @param {string} scenario
 */
function inboxOf(scenario, share = 1) {
  const run = load(splitNamedMoment(scenario).plain);
  const tick = Math.round(share * run.trace.header.ticks);
  const { attack, retreat } = reportTree(tick, 2).levels[1];
  const { counts, conclusions } = resultOf(sceneAt(run, { now: tick }), 2);
  return `${attack.map((count, i) => `${count} : ${retreat[i]}`)} ${counts[0]}, ${conclusions[0]}`;
}

test('the inbox has the counts that the lessons name, and no result before it is known', () => {
  const six = inboxOf(SIX.scenario);
  assert.equal(six.match(/2 : 2/g)?.length, 2);
  assert.match(six, /1 for attack, 4 for retreat.*so it retreats/);
  assert.doesNotMatch(inboxOf(SIX.scenario, 0.5), /2 : 2|so it/);
  const seven = inboxOf(SEVEN.scenario);
  assert.match(seven, /^0 : 5,5 : 0,5 : 0,5 : 0,3 : 2/);
  assert.match(seven, /4 for attack, 2 for retreat.*so it attacks/);
  assert.match(inboxOf(FLAT.scenario), /10 for attack, 16 for retreat/);
});

test('a loyal pair gets the same messages in two worlds, as a general among three does', () => {
  /** @type {(keys: string, value: string, lies: string[]) => ReturnType<typeof load>} */
  const world = (keys, value, lies) =>
    load(
      `v=2&alg=om&n=6&m=2&messengers=lockstep&strategy=honest&${keys}&schedule=${lies.map((lie) => `alter-${lie}-says-${value}`)}`,
    );
  /** @type {(from: number, about: number, receivers: number[]) => string[]} */
  const reports = (from, about, receivers) =>
    receivers.map((to) => `${from}-to-${to}-via-0-${about}-${from}`);
  /** @type {(from: number) => string[]} */
  const relays = (from) =>
    [1, 2, 3, 4, 5].filter((to) => to !== from).map((to) => `${from}-to-${to}-round-2`);
  const one = world(
    'faulty=4,5',
    'r',
    [4, 5].flatMap((from) => [
      ...relays(from),
      ...reports(from, 1, [2, 3]),
      ...reports(from, 2, [1]),
      ...reports(from, 3, [1]),
    ]),
  );
  const two = world(
    'faulty=0,1',
    'r',
    [4, 5].flatMap((to) => [`0-to-${to}-round-1`, `1-to-${to}-round-2`]),
  );
  const three = world(
    'faulty=2,3&order=retreat',
    'a',
    [2, 3].flatMap((from) => [...relays(from), ...reports(from, 1, [4, 5])]),
  );
  const same = (/** @type {typeof one} */ other) =>
    [0, 1, 2, 3, 4, 5].filter((node) => hasSameInbox(two, other, node, Infinity));
  assert.deepEqual(
    [same(one), same(three)],
    [
      [2, 3],
      [4, 5],
    ],
  );
  assert.deepEqual(
    [one, two, three].map((run) => firstViolatedProperty(run, Infinity)),
    ['validity', null, null],
  );
});

test('the table highlights the column of the general that a remark is about', () => {
  const run = load(SIX.scenario);
  const { ticks } = run.trace.header;
  const columns = SIX.remarks.map((remark) => {
    const lesson = inLesson({ show: SIX.show, remarks: [remark], phase: 'done' });
    const { text } = draw(sceneAt(run, { phase: 'ready', now: ticks, ticks, ...lesson }));
    return text.match(/data-branch="(\d+)"/)?.[1];
  });
  assert.deepEqual(columns, [undefined, '1', '3']);
});

test('a node proposes a value exactly if it has counted as many as the lessons name', () => {
  const NEEDED = { 'n=7&t=2&variant=crash&strategy=crash': 4, 'n=11&t=2&strategy=split': 7 };
  for (const [settings, needed] of Object.entries(NEEDED)) {
    for (let seed = 1; seed <= 5; seed++) {
      const { trace, index } = load(`v=2&alg=ben-or&${settings}&seed=${seed}`);
      const { header, messages, events } = trace;
      for (const node of index.votes.correctNodes ?? []) {
        const heard = Array.from(index.arrivals(Infinity, node), (event) => events.message[event])
          .filter((id) => messages.round[id] === 1 && messages.phase[id] === 1)
          .map((id) => messages.value[id]);
        // The trace does not record the message of a node to itself, which comes first.
        const counted = [header.inputs[node], ...heard].slice(0, header.n - 2);
        const winner = [0, 1].find((one) => counted.filter((v) => v === one).length >= needed);
        const proposal = messages.from.findIndex(
          (from, id) => from === node && messages.phase[id] === 2,
        );
        assert.equal(messages.held[proposal], winner ?? NO_PROPOSAL, `${settings}, ${seed}`);
      }
    }
  }
});

test('the tree opens only the branch that a remark is about', () => {
  const run = load(splitNamedMoment(SEVEN.scenario).plain);
  const { ticks } = run.trace.header;
  const size = { width: 400, height: 800 };
  const reports = [SEVEN.remarks, []].map((remarks) => {
    const lesson = inLesson({ show: SEVEN.show, remarks, phase: 'done' });
    const scene = sceneAt(run, { phase: 'ready', now: ticks, ticks, ...lesson });
    const { pen, tree } = svgPen(size, LIGHT_PALETTE);
    treePicture(scene, reportTree(ticks, 2), size).draw(pen);
    return new Set(serializeSvg(tree).match(/data-message="\d+"/g)).size;
  });
  // The order, and five reports in each open branch.
  assert.deepEqual(reports, [1 + 5, 1 + 5 * 5]);
});

slowTest('4, 7 and 10 generals are enough, and send 9, 156 and 3,609 messages', () => {
  const found = [1, 2, 3].map((m) => {
    const [enough, fewer] = [3 * m + 1, 3 * m].map((n) => `${OM}&n=${n}&t=${m}&m=${m}`);
    return [
      ask('breaks in 100 tries is no', enough),
      ask('validity', fewer),
      ask('messages', enough),
    ];
  });
  assert.deepEqual(
    found.map((answers) => answers.map(({ answer }) => answer).join()),
    ['yes,violated,9', 'yes,violated,156', 'yes,violated,3609'],
  );
});

test('only the messages to the followed node are drawn, whatever the algorithm', () => {
  for (const scenario of [`${OM}&n=5&m=2`, 'v=2&alg=majority&n=7']) {
    const run = load(scenario);
    const tick = run.trace.messages.departed[run.trace.messages.length - 1];
    const receivers = (/** @type {object} */ state) =>
      new Set(
        draw(sceneAt(run, { now: tick, ...state })).drawn.map((id) => run.trace.messages.to[id]),
      );
    assert.ok(receivers({}).size > 1);
    assert.deepEqual([...receivers(showing({ follow: 2 }))], [2]);
  }
});

test('a step follows a lieutenant of a large army, even if the user has chosen the ring', () => {
  const run = load(SIX.scenario);
  const { departed, to } = run.trace.messages;
  const state = { now: Math.max(...departed), stage: { layout: 'ring' } };
  const receivers = (/** @type {object} */ show) =>
    new Set(draw(sceneAt(run, { ...state, ...showing(show) })).drawn.map((id) => to[id]));
  assert.deepEqual([...receivers({ follow: 2 })], [2]);
  assert.equal(receivers({}).size, 1);
});

test('a step hides ids unless it names them', () => {
  const run = load('v=2&alg=gossip&n=25&client=conflicting&network=p2psimpy&until=1s');
  const has = (/** @type {string[]} */ parts) => {
    const { text } = draw(sceneAt(run, showing({ parts })));
    return text.includes('>24<');
  };
  assert.deepEqual([has([]), has(['ids'])], [false, true]);
});

test('at the end the arrows stay, and the traitor has no flag', () => {
  const run = load(`${OM}&n=3&t=1`);
  const words = (/** @type {object} */ state) => {
    const { text } = draw(sceneAt(run, state));
    // A text with a halo is drawn twice.
    return text
      .replace(/<text[^>]* stroke=[^<]*/g, '')
      .match(/(?<=>)(attack|retreat|A|R)(?=<)/g)
      ?.sort()
      .join(' ');
  };
  const tick = run.trace.header.ticks;
  assert.equal(words({ now: tick }), 'A A R R attack attack attack attack retreat retreat');
});

test('if the receipts stop early, the story says that both generals retreat', () => {
  const run = load('v=2&alg=two-generals&n=2&rounds=5&schedule=drop-0-to-1-msg-2');
  assert.match(
    sentenceAt(run, run.trace.header.ticks),
    /^The loyal generals decided to retreat\.$/,
  );
});

/** @param {string[]} lines after a run of four generals */
const read = (...lines) =>
  readLesson(`# T\n\n## S\n\n::run{scenario="${OM}&n=4"}\n\n${lines.join('\n\n')}`, LESSON_CORE);

test('what a step shows holds until the next run', async () => {
  const { lesson } = await read(
    '::show{view="diagram"}',
    '## B',
    '## C',
    `::run{scenario="${OM}&n=5"}`,
  );
  assert.deepEqual(
    lesson?.steps.map(({ show }) => show.view),
    ['diagram', 'diagram', 'stage'],
  );
});

test('one remark at a time is shown: from its time on, and only in its run', async () => {
  const { lesson } = await read(
    '::remark[Early]{node="1" from="5us"}',
    '::remark[Gone]{node="3" from="0ms" until="0.004ms"}',
    '::remark[Late]{node="2"}',
    '::remark[Five]{node="4" with="n=5"}',
    '## B',
  );
  const { store, control } = lessonPage({ load: () => /** @type {any} */ (lesson) });
  const shown = () =>
    displayedStory(store.state(), store.run()).flatMap(({ text, isRemark }) =>
      isRemark ? text : [],
    );
  await control.open('a', 0);
  assert.deepEqual(shown(), ['Gone', 'Early', 'Late']);
  await control.showRun(withParams(store.state().scenario, { n: 5 }), true);
  assert.deepEqual(shown(), ['Five']);
  await control.go(1);
  assert.deepEqual(shown(), []);
});

test('mistakes in what a step shows are named', async () => {
  /** @type {[string, RegExp][]} */
  const wrong = [
    ['::show{view="film"}', /“film”. It accepts only stage, /],
    ['::show{follow="4"}', /“4”. It accepts only 0 … 3/],
    ['::show{hide="ids"}', /“hide”. It accepts only view, follow, parts/],
    ['::show{parts="ids all"}', /“all”. It accepts only ids, /],
    ['::world[A]{with="n=2000"}', /2000/],
    ['::remark{node="1"}', /0 characters long, but .* between 1 and 200/],
    [`::remark[${'a'.repeat(201)}]`, /201 characters long, but .* between 1 and 200/],
    ['::remark[A]{node="4"}', /“4”. It accepts only 0 … 3/],
    ['::remark[A]{with="rule=dice"}', /dice/],
    ['::remark[A]{from="5"}', /“5”. It accepts only 0ms/],
    ['::remark[A]{rows="2"}', /“rows”. It accepts only node, with, from, until/],
    ['::world[A]\n'.repeat(4), /at most 3 worlds/],
    [':::try\nTry.\n\n- `m=0` No\n:::', /needs at least one ::world/],
    ['::world[A]\n\n:::try\nTry.\n\n- `rule=dice` No\n:::', /dice/],
  ];
  for (const [text, problem] of wrong) {
    assert.match((await read(text)).problems[0]?.problem ?? '', problem, text);
  }
});

test('General 1 camps at the left, as it stands in the worlds', () => {
  const [, one, two] = draw(sceneAt(load(`${OM}&n=3&t=1`))).layout.nodes;
  assert.ok(one.x < two.x);
});

test('a sentence about payments has neither their ids nor the letter of a forgery', () => {
  const run = load(stepsOf('gossip')[1].scenario);
  const sentence = sentenceAt(run, run.trace.header.ticks - 1);
  assert.match(sentence, /^Payment 1 had reached .*forged ×\d/);
});
