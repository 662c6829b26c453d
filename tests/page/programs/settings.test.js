// A program's run, its search and "Many runs" use the settings that the page shows. The CLI is the
// second method: it gets those settings as arguments. It needs `cargo build`.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { searchResult } from '../../../www/programs/checker/view.js';
import { modelRow } from '../../../www/programs/editor/model.js';
import { LIBRARY, programIn } from '../../../www/programs/library.js';
import { programSource } from '../../../www/store/state.js';
import { parseParams, scenarioWith, withParams } from '../../../www/scenario/text.js';
import { built } from '../../browser/support/site.js';
import { planOfState } from '../support/charts.js';
import { pageWithPrograms, stepControl } from '../support/commands.js';
import { call } from '../support/core.js';
import { sampleOf } from '../support/level.js';
import { scenarioOf } from '../support/library.js';
import { markupOf } from '../support/template.js';

const RUNS = 20;
const TUTORIAL = readFileSync(new URL('../../../docs/tutorial.md', import.meta.url), 'utf8');
const [BUGGY, FIXED] = [...TUTORIAL.matchAll(/```python\n(.*?)```/gs)].map((match) => match[1]);

const folder = mkdtempSync(join(tmpdir(), 'bivouac-'));
after(() => rmSync(folder, { recursive: true }));

/** @param {string} text */
function fileWith(text) {
  writeFileSync(join(folder, 'program.py'), text);
  return join(folder, 'program.py');
}

/** @param {string[]} args */
function cli(...args) {
  const { stdout, stderr } = spawnSync(built('debug/bivouac'), [...args, '--format', 'json']);
  assert.ok(stdout.length > 0, `bivouac ${args.join(' ')}: ${stderr}`);
  return JSON.parse(String(stdout));
}

/** Opens a page whose search tries as many runs as `bivouac check --runs` would. */
const visit = (/** @type {string} */ link) =>
  pageWithPrograms(link, {
    pool: {
      request: async (request) =>
        request.check_plan
          ? [{ ...call(request)[0], runs: { start: 0, end: RUNS } }]
          : call(request),
    },
  });

/** The values of the controls above the stage, by name. */
function controlsOf({ store }) {
  const { ui, preview } = store.state();
  return Object.fromEntries(ui.controls(preview.parsed).map(({ name, value }) => [name, value]));
}

/** The settings that are selected in the menus above the editor. */
function menusOf({ store }) {
  const options = [];
  JSON.stringify(modelRow(store.state(), null), (_, part) => {
    if (part?.strings?.[0].startsWith('<option value=') && part.values[1]?.values?.[0] === true)
      options.push(part.values[0]);
    return part;
  });
  const { f: t, ...others } = parseParams(options.join('&'));
  return { ...others, t };
}

const sweepsOf = ({ store }) => planOfState(store.state());
const strategyIn = (page) => sweepsOf(page).points.at(-1).values.strategy;
const firstLineOf = ({ store }) => store.state().program.text.split('\n')[0];
const digestOf = ({ store }) => store.run().report.digest;
const asArguments = (/** @type {object} */ settings) =>
  Object.entries(settings).map((pair) => pair.join('='));

/**
 * Compares the run, the sweep and the search of a page with what the page shows, and with the CLI.
 * @param {any} page
 * @param {string[]} program the CLI's arguments for the program and for settings without a control
 */
async function assertAgreement(page, program) {
  const { scenario, preview } = page.store.state();
  // The two generals have no controls for these numbers.
  const controls = { n: '2', t: '0', ...controlsOf(page) };
  const menus = menusOf(page);
  const hasFaulty = controls.t !== '0';
  assert.equal(menus.n, controls.n, scenario);
  if (hasFaulty) assert.equal(menus.t, controls.t, scenario);

  const { faulty, values } = preview.parsed;
  const shown = Object.fromEntries(Object.entries(controls).filter(([name]) => name !== 't'));
  const roles = hasFaulty ? { faulty, strategy: values.strategy } : {};
  const single = cli('run', ...program, ...asArguments({ f: values.f, ...shown, ...roles }));
  assert.equal(digestOf(page), single.digest, scenario);

  const plan = sweepsOf(page);
  const sizes = plan.axes.find(({ key }) => key === 'n')?.values ?? [
    parseParams(plan.sweep.text).n,
  ];
  assert.ok(sizes.map(String).includes(controls.n), scenario);
  assert.equal(programIn(plan.sweep.text), page.store.state().program.text, scenario);
  if (plan.axes.some(({ key }) => key === 't'))
    assert.equal(
      ['crash', 'silent'].includes(plan.points.at(-1).values.strategy),
      menus.faults !== 'byzantine',
      scenario,
    );

  await page.check();
  const { report } = page.store.state().check;
  // Without faulty nodes on the stage, the menu says how many the program tolerates.
  const f = 'f' in parseParams(scenario) || hasFaulty ? values.f : menus.t;
  const { clients } = controls;
  const settings = asArguments({ ...menus, f, ...(clients && { clients }) });
  const expected = cli('check', ...program, ...settings, '--runs', String(RUNS));
  assert.deepEqual([report?.model, report?.runs], [expected.model, expected.runs], scenario);
  assert.equal(report.violation?.property ?? null, expected.property, scenario);
  const summary = markupOf(searchResult(page.store.state()).summary);
  assert.match(summary, RegExp(`with ${menus.n} (nodes|generals) and ${menus.t} `), scenario);
}

/** Each is a list of presses of the steppers above the stage. */
const PRESSES = [
  [],
  [['n', 1]],
  [['t', 1]],
  [
    ['n', 1],
    ['t', 1],
    ['f', 1],
    ['t', 1],
    ['clients', -1],
  ],
  [
    ['t', 1],
    ['t', 1],
    ['n', -1],
    ['t', -1],
    ['t', -1],
  ],
];

const PROGRAMS = [
  ...LIBRARY.map(({ name, program }) => [name, program]),
  ['the first program of the tutorial', BUGGY],
  ['the second program of the tutorial', FIXED],
];
const CASES = PROGRAMS.flatMap((program) => PRESSES.map((presses) => [...program, presses]));

for (const [name, program, presses] of sampleOf(CASES, { quick: 47, all: 23 })) {
  const title = `${name}, after the presses ${JSON.stringify(presses)}`;
  if (LIBRARY.some((algorithm) => algorithm.name === name))
    test(`the controls override the first line: ${title}`, async () => {
      const page = await visit(`v=2&alg=${name}&n=${name === 'two-generals' ? 2 : 4}`);
      for (const [control, by] of presses) await stepControl(page, control, by);
      assert.equal(page.store.state().program.text, program);
      await assertAgreement(page, [name]);
    });

  test(`a file inherits nothing, and the controls edit its first line: ${title}`, async () => {
    const page = await visit(scenarioOf(LIBRARY.find((one) => one.name === 'raft')));
    await page.openFile({ kind: 'python', text: program });
    assert.equal(digestOf(page), cli('run', fileWith(program)).digest);
    for (const [control, by] of presses) await stepControl(page, control, by);
    const file = fileWith(page.store.state().program.text);
    const { n, t } = cli('check', file, '--runs', '1').model;
    assert.deepEqual([n, t].map(String), [menusOf(page).n, menusOf(page).t], firstLineOf(page));
    await assertAgreement(page, [file]);
  });
}

test('Phase King fails with four nodes, whatever its first line says', async () => {
  const page = await visit(scenarioOf(LIBRARY.find(({ name }) => name === 'phase-king')));
  await stepControl(page, 'n', -1);
  await page.check();
  const { runs, property } = cli('check', 'phase-king', 'n=4');
  const { report } = page.store.state().check;
  assert.deepEqual([report.model.n, report.runs, report.violation?.property], [4, runs, property]);
});

test('the first line follows the controls and Undo, and the controls follow the line', async () => {
  const page = await visit('v=2&alg=om&n=4');
  const lineWith = (size) => `# bivouac: ${size} faults=crash timing=sync problem=consensus`;
  await page.openFile({ kind: 'python', text: FIXED });
  page.typeProgram(`${FIXED}# not run yet`);
  await Promise.all([stepControl(page, 'n', 1), stepControl(page, 'f', 1)]);
  assert.equal(firstLineOf(page), lineWith('n=4 f=2'));
  await page.undo();
  assert.equal(firstLineOf(page), lineWith('n=4 f=1'));
  assert.match(page.store.state().program.text, /# not run yet$/);

  page.typeProgram(FIXED.replace('n=3 f=1', 'n=6 f=3'));
  await page.runProgram();
  assert.deepEqual([controlsOf(page).n, controlsOf(page).f], ['6', '3']);
  await page.changeFaultModel({ n: '3' });
  assert.deepEqual([firstLineOf(page), controlsOf(page).f], [lineWith('n=3 f=2'), '2']);
});

test('a menu keeps what the controls have set, and replaces faults of another kind', async () => {
  const page = await visit('v=2&alg=floodset&n=6&t=1');
  await page.changeFaultModel({ problem: 'agreement' });
  assert.match(firstLineOf(page), /n=6 f=1 faults=crash timing=sync problem=agreement$/);
  assert.equal(controlsOf(page).t, '1');
  await page.changeFaultModel({ f: '2', faults: 'byzantine' });
  assert.deepEqual([menusOf(page).t, strategyIn(page)], ['2', 'equivocate']);
});

test('a mistake in the first line is shown, and nothing runs', async () => {
  const page = await visit('v=2&alg=om&n=4');
  await page.openFile({ kind: 'python', text: FIXED });
  page.typeProgram(FIXED.replace('f=1', 'f=9'));
  await page.runProgram();
  const state = page.store.state();
  assert.deepEqual([state.program.error?.key, programSource(state)], ['f', FIXED]);
});

test('a program that is pasted over the exercise has no liar', async () => {
  const page = await visit('v=2&alg=om&n=4');
  await page.openEditorWithDefaultProgram();
  await page.replaceProgram(`# Sheet 1\n${FIXED}`);
  await page.runProgram();
  assert.equal(digestOf(page), cli('run', fileWith(`# Sheet 1\n${FIXED}`)).digest);
});

test('"Many runs" tests a program for crashes against crashes', async () => {
  const page = await visit(scenarioWith({ alg: 'program', n: 3, f: 1, py: FIXED }));
  assert.equal(strategyIn(page), 'silent');
});

test('"Many runs" does not end its runs where a counterexample ends', async () => {
  const page = await visit(cli('check', fileWith(BUGGY)).scenario);
  assert.match(page.store.state().scenario, /until=/);
  assert.doesNotMatch(sweepsOf(page).sweep.text, /until=/);
});

test('the choices of the checker stay with its counterexample, also in a fresh browser', async () => {
  const { scenario } = cli('check', fileWith(BUGGY));
  assert.match(scenario, /until=.*schedule=/);
  const page = await visit(scenario);
  page.typeProgram(FIXED);
  await page.runProgram();
  assert.equal(digestOf(page), cli('run', fileWith(FIXED)).digest);
});

const TIMED = `# bivouac: n=3 f=1 faults=crash timing=async problem=consensus
WAIT = 50

def start(me):
    me.decide(str(WAIT))
`;

test('the values of a run from a chart are listed, and can be given up', async () => {
  const page = await visit('v=2&alg=om&n=4');
  await page.openFile({ kind: 'python', text: TIMED });
  assert.deepEqual(page.unexpectedOverrides(), []);
  const own = page.store.state().scenario;
  await page.openRun(withParams(own, { n: 6, t: 2, f: null, constants: 'WAIT:200' }));
  assert.deepEqual(page.unexpectedOverrides(), ['n=6', 'f=2', 'WAIT=200']);
  await page.removeOverrides();
  assert.deepEqual(page.unexpectedOverrides(), []);
  assert.equal(digestOf(page), cli('run', fileWith(TIMED)).digest);
});

test('an override of a constant lasts until its definition is edited', async () => {
  const page = await visit(scenarioWith({ alg: 'program', n: 3, py: TIMED, constants: 'WAIT:9' }));
  for (const [text, constants] of [
    [`${TIMED}# a comment\n`, 'WAIT:9'],
    [TIMED.replace('= 50', '= 70'), undefined],
  ]) {
    page.typeProgram(text);
    await page.runProgram();
    assert.equal(parseParams(page.store.state().scenario).constants, constants);
  }
});

test('a change of the fault model keeps the requests to the nodes that remain', async () => {
  const [x, y] = ["request-0-at-400ms('x')", "request-4-at-600ms('y')"];
  for (const [change, schedule] of [
    [{ n: '7' }, `${x},${y}`],
    [{ n: '3' }, x],
    [{ f: '0' }, `${x},${y}`],
  ]) {
    const page = await visit(`v=2&alg=raft&n=5&until=1s&schedule=${x},crash-1-at-500ms,${y}`);
    await page.changeFaultModel(change);
    assert.equal(parseParams(page.store.state().scenario).schedule, schedule);
  }
});

test('the chart of an assignment does not keep the limit of rounds of its first case', async () => {
  const page = await visit('v=2&alg=om&n=4');
  await page.openAssignment('floodset');
  assert.match(page.store.state().scenario, /rounds=1/);
  assert.doesNotMatch(sweepsOf(page).sweep.text, /rounds=/);
});
