// Random sequences of opening, pasting, typing, checking and reloading in two tabs lose no draft.
// Each text that the user writes has a line of its own, so the test knows what must still be
// stored.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createProgramServices } from '../../../www/programs/services.js';
import { programSource } from '../../../www/store/state.js';
import { parseParams } from '../../../www/trace/scenario.js';
import { draftsIn, pageWithPrograms, stepControl } from '../support/commands.js';
import { call } from '../support/core.js';
import { byLevel } from '../support/level.js';
import { chooser, FIRST_SEED } from '../support/random.js';
import { createStorage, tabWith } from '../support/storage.js';

const STEPS = 30;
const LINKS = ['v=2&alg=om&n=4', 'v=2&alg=floodset&n=4&t=1', 'v=2&alg=phase-king&n=4&t=1'];
/** It violates agreement in one of the first runs. */
const PROGRAM = `# bivouac: n=3 f=1 faults=crash timing=sync problem=consensus
def end_round(me, round):
    me.decide(me.input)
`;

/** Workers that try only a few runs, and grade nothing. */
const pool = {
  async request(request) {
    if (request.grade) return { result: 'passed', points: 0 };
    const answer = call(request);
    return request.check_plan ? [{ ...answer[0], runs: { start: 0, end: 10 } }] : answer;
  },
};

/** Opens a page in a tab. A reload is a new page in the same tab. */
const visit = (tab, link) =>
  pageWithPrograms(link, {
    pool,
    loadPrograms: async (base) => createProgramServices(base, draftsIn(tab)),
  });

const draftsOf = (storage) => draftsIn(tabWith(storage)).drafts.all();
const textOf = ({ store }) => store.state().program.text;
const assignmentOf = ({ store }) => parseParams(store.state().scenario).assignment;

/**
 * The actions of a user. One that writes `mark` returns true.
 * @type {Record<string, (context: any) => unknown>}
 */
const ACTIONS = {
  link: ({ page, pick }) => page.openRun(pick(...LINKS), { from: 'link' }).then(() => {}),
  assignment: ({ page }) => page.openAssignment('floodset'),
  'New program': ({ page }) => page.startNewProgram(),
  file: ({ page, mark }) =>
    page.openFile({ kind: 'python', text: PROGRAM + mark }).then(() => true),
  async 'Write your own'({ page }) {
    await page.openEditorWithDefaultProgram();
    assert.equal(assignmentOf(page), undefined);
  },
  async draft({ page, pick, tab }) {
    const draft = pick(...draftsOf(tab.localStorage));
    if (draft) await page.openProgramDraft(draft);
    if (draft) assert.equal(textOf(page), draft.text);
  },
};

/** The actions that need the editor. */
const EDITOR_ACTIONS = {
  type({ page, mark }) {
    page.typeProgram(`${textOf(page)}\n${mark}`);
    return true;
  },
  async paste({ page, mark, pick }) {
    const assignment = assignmentOf(page);
    await page.replaceProgram(pick(PROGRAM, 'def start(me\n') + mark);
    assert.equal(assignmentOf(page), assignment);
    return true;
  },
  async 'delete all and undo'({ page }) {
    const text = textOf(page);
    await page.replaceProgram('');
    await page.replaceProgram(text, true);
    assert.equal(textOf(page), text);
  },
  run: ({ page }) => page.runProgram(),
  check: ({ page }) => page.check().then(() => {}),
  control: ({ page, pick }) => stepControl(page, pick('n', 't', 'f'), pick(1, -1)),
  undo: ({ page }) => page.undo(),
};

for (let seed = FIRST_SEED; seed < FIRST_SEED + byLevel(2, 3, 300); seed++)
  test(`two tabs lose no draft, and store no counterexample: seed ${seed}`, async () => {
    const pick = chooser(seed);
    const storage = createStorage();
    const tabs = [tabWith(storage), tabWith(storage)];
    const pages = [await visit(tabs[0], LINKS[0]), await visit(tabs[1], LINKS[1])];
    /** For each line that the user wrote, the assignment that it was for. */
    const written = new Map();
    const log = [];
    for (let step = 0; step < STEPS; step++) {
      const at = pick(0, 1);
      const [tab, page, mark] = [tabs[at], pages[at], `# step ${step}.`];
      const actions = { ...ACTIONS, ...(programSource(page.store.state()) && EDITOR_ACTIONS) };
      const name = pick('reload', 'reload', ...Object.keys(actions));
      log.push(`${name} in tab ${at}`);
      if (name === 'reload') pages[at] = await visit(tab, page.store.state().scenario);
      else if ((await actions[name]({ page, pick, tab, mark })) === true)
        written.set(mark, assignmentOf(page));

      const drafts = draftsOf(storage).map(({ text, base }) => ({ ...parseParams(base), text }));
      for (const [line, assignment] of written) {
        const isKept = drafts.some(
          (one) => one.text.includes(line) && one.assignment === assignment,
        );
        assert.ok(isKept, `“${line}” is lost after: ${log.join(', ')}`);
      }
      for (const { schedule, until } of drafts)
        assert.deepEqual([schedule, until], [undefined, undefined], log.join(', '));
    }
  });

test('a solved assignment outlasts "Write your own" and a pasted program', async () => {
  const page = await visit(tabWith(createStorage()), LINKS[0]);
  await page.openAssignment('floodset');
  const solution = `${textOf(page)}# solved`;
  page.typeProgram(solution);
  await page.openRun(LINKS[0]);
  await page.openEditorWithDefaultProgram();
  assert.notEqual(textOf(page), solution);
  await page.replaceProgram(PROGRAM);
  await page.openAssignment('floodset');
  assert.equal(textOf(page), solution);
});

test('after a reload on a counterexample, the draft has its own settings', async () => {
  const tab = tabWith(createStorage());
  const page = await visit(tab, LINKS[0]);
  await page.openFile({ kind: 'python', text: PROGRAM });
  page.typeProgram(`${PROGRAM}# mine`);
  await page.runProgram();
  await stepControl(page, 'delay', 1);
  const { scenario } = page.store.state();
  await page.check();
  assert.match(page.store.state().scenario, /until=/);
  const reloaded = await visit(tab, page.store.state().scenario);
  await reloaded.runProgram();
  assert.equal(reloaded.store.state().scenario, scenario);
  assert.equal(draftsOf(tab.localStorage)[0].base, scenario);
});

test('a draft from an earlier version opens with its stored settings, not its first line', async () => {
  const tab = tabWith(createStorage());
  const base = `v=2&alg=program&n=5&faulty=0&strategy=equivocate&py=${encodeURIComponent(PROGRAM)}`;
  const draft = { id: 'old', text: PROGRAM, base, isFromLink: false, time: 1 };
  tab.localStorage.setItem('bivouac/python/old', JSON.stringify(draft));
  const page = await visit(tab, LINKS[0]);
  await page.openEditorWithDefaultProgram();
  await page.runProgram();
  const { n, faulty } = page.store.state().preview.parsed;
  assert.deepEqual([textOf(page), n, faulty], [PROGRAM, 5, [0]]);
});
