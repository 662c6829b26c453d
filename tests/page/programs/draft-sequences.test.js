// In random sequences of opening, typing, pasting, undoing, running, checking and reloading in two
// tabs, Share, the URL, the search and "Many runs" concern the run on the screen, and no draft is
// lost. Each text that the user writes has a line of its own, so the test knows what must still be
// stored.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readLink } from '../../../www/platform/link.js';
import { programIn } from '../../../www/programs/library.js';
import { createProgramServices } from '../../../www/programs/services.js';
import { linkFragment } from '../../../www/store/address.js';
import { shareFragment } from '../../../www/store/share-link.js';
import { programSource } from '../../../www/store/state.js';
import { parseParams } from '../../../www/scenario/text.js';
import { planOfState } from '../support/charts.js';
import { draftsIn, emptyPage, quickClient, stepControl } from '../support/commands.js';
import { call } from '../support/core.js';
import { byLevel } from '../support/level.js';
import { chooser, FIRST_SEED } from '../support/random.js';
import { createStorage, tabWith } from '../support/storage.js';

const STEPS = 40;
const LINKS = ['v=2&alg=om&n=4', 'v=2&alg=floodset&n=4&t=1', 'v=2&alg=phase-king&n=4&t=1'];
/** It violates agreement in one of the first runs. */
const PROGRAM = `# bivouac: n=3 f=1 faults=crash timing=sync problem=consensus
def end_round(me, round):
    me.decide(me.input)
`;

/**
 * Opens a link in a tab. A reload is a new page in the same tab. Its workers try only a few runs and
 * grade nothing, and `sent` has the programs that they were last asked to run and to search.
 */
async function visit(tab, link) {
  const sent = { run: '', search: '' };
  const client = {
    ...quickClient,
    run(text) {
      sent.run = programIn(text);
      return quickClient.run(text);
    },
  };
  const pool = {
    async request(request) {
      const { grade, check_series: check } = request;
      sent.search = grade?.program ?? (check ? programIn(check.text) : sent.search);
      if (grade) return { result: 'passed', points: 0 };
      const answer = call(request);
      return request.check_plan ? [{ ...answer[0], runs: { start: 0, end: 10 } }] : answer;
    },
  };
  const loadPrograms = async (base) => createProgramServices(base, draftsIn(tab));
  const page = emptyPage({ client, pool, loadPrograms });
  await page.openLink(readLink(link), 'link');
  return { ...page, ...(await page.programs()), sent, edits: [] };
}

/** The run on the screen, or the error that is shown instead. */
const screenOf = ({ store }) => store.run()?.report.digest ?? store.state().preview.errors;

const draftsOf = (storage) => draftsIn(tabWith(storage)).drafts.all();
const textOf = ({ store }) => store.state().program.text;
const assignmentOf = ({ store }) => parseParams(store.state().scenario).assignment;

/** Changes the editor's text as the editor does, and notes the edit for Undo. */
async function edit(page, text, replacesAll) {
  const [before, screen] = [textOf(page), screenOf(page)];
  await (replacesAll ? page.replaceProgram(text) : page.typeProgram(text));
  page.edits.push({ before, text, replacesAll });
  assert.deepEqual(screenOf(page), screen, 'an edit is only a draft');
}

/**
 * The actions of a user. One that writes `mark` returns true.
 * @type {Record<string, (context: any) => unknown>}
 */
const ACTIONS = {
  async link({ page, pick }) {
    const link = pick(...LINKS);
    await page.openRun(link, { from: 'link' });
    if (programIn(link)) assert.equal(textOf(page), programIn(link), 'the library is unchanged');
  },
  assignment: ({ page }) => page.openAssignment('floodset'),
  'New program': ({ page }) => page.startNewProgram(),
  async file({ page, mark, pick }) {
    const assignment = assignmentOf(page);
    const text = pick(PROGRAM, `${PROGRAM}import numpy\n`) + mark;
    await page.openFile({ kind: 'python', text });
    assert.equal(assignmentOf(page), assignment);
    assert.equal(page.store.run() && page.sent.run, text.includes('numpy') ? null : text);
    return true;
  },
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
  type: ({ page, mark }) => edit(page, `${textOf(page)}\n${mark}`, !textOf(page)).then(() => true),
  paste: ({ page, mark, pick }) =>
    edit(page, pick(PROGRAM, 'def start(me\n') + mark, true).then(() => true),
  'delete all': ({ page }) => edit(page, '', true),
  async 'undo in the editor'({ page, written }) {
    const { before, text, replacesAll } = page.edits.pop() ?? {};
    // The editor forgets its history when it shows another text.
    if (text !== textOf(page)) return;
    await (replacesAll ? page.replaceProgram(before, 'undo') : page.typeProgram(before));
    assert.equal(textOf(page), before);
    written.delete(text.split('\n').at(-1));
  },
  run: ({ page }) => page.runProgram().then(() => {}),
  async check({ page }) {
    const text = textOf(page);
    await page.checkEdit();
    if (text.trim()) assert.equal(page.sent.search, text);
  },
  async search({ page }) {
    if (!page.store.run()) return;
    const [ran, text] = [page.sent.run, textOf(page)];
    await page.check();
    assert.deepEqual([page.sent.search, page.sent.run, textOf(page)], [ran, ran, text]);
  },
  async 'Many runs'({ page }) {
    if (!page.store.run()) return;
    const ran = page.sent.run;
    page.store.dispatch({ type: 'view', view: 'many-runs' });
    await new Promise(setImmediate);
    assert.equal(programIn(planOfState(page.store.state()).sweep.text), ran);
  },
  control: ({ page, pick }) =>
    page.store.run() && stepControl(page, pick('n', 't', 'f'), pick(1, -1)),
  undo: ({ page }) => page.undo(),
};

/** Edits are more likely than other actions, so that many of them are left without a run. */
const LIKELY = ['type', 'type', 'paste', 'undo in the editor', 'undo in the editor', 'search'];

for (let seed = FIRST_SEED; seed < FIRST_SEED + byLevel(2, 4, 300); seed++)
  test(`two tabs share and search the run on the screen, and lose no draft: seed ${seed}`, async () => {
    const pick = chooser(seed);
    const storage = createStorage();
    const tabs = [tabWith(storage), tabWith(storage)];
    const pages = [await visit(tabs[0], LINKS[0]), await visit(tabs[1], LINKS[1])];
    /** For each line that the user wrote, the assignment that it was for. */
    const written = new Map();
    const log = [];

    async function takeStep(mark) {
      const at = pick(0, 1);
      const [tab, page] = [tabs[at], pages[at]];
      const hasEditor = programSource(page.store.state());
      const actions = { ...ACTIONS, ...(hasEditor && EDITOR_ACTIONS) };
      const name = pick('reload', 'reload', ...Object.keys(actions), ...(hasEditor ? LIKELY : []));
      log.push(`${name} in tab ${at}`);
      if (name === 'reload') pages[at] = await visit(tab, linkFragment(page.store.state()));
      else if ((await actions[name]({ page, pick, tab, mark, written })) === true)
        written.set(mark, assignmentOf(page));

      assert.deepEqual(screenOf(pages[at]), screenOf(page), 'the URL opens the same run');
      const friend = await visit(tabWith(createStorage()), shareFragment(page.store));
      assert.deepEqual(screenOf(friend), screenOf(page), 'Share sends the same run');

      const drafts = draftsOf(storage).map(({ text, base }) => ({ ...parseParams(base), text }));
      for (const [line, assignment] of written) {
        const isKept = drafts.some(
          (one) => one.text.includes(line) && one.assignment === assignment,
        );
        assert.ok(isKept, `“${line}” is lost`);
      }
      for (const { schedule, until } of drafts)
        assert.deepEqual([schedule, until], [undefined, undefined], 'a counterexample is stored');
    }

    for (let step = 0; step < STEPS; step++)
      await takeStep(`# step ${step}.`).catch((cause) => {
        throw new Error(`${cause.message}\nafter: ${log.join(', ')}`, { cause });
      });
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
