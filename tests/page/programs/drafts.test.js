// Drafts of programs, with the real core and a storage that tabs share. A reload is a new page in
// the same tab.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readLink } from '../../../www/platform/link.js';
import { programSource } from '../../../www/store/state.js';
import { shareFragment } from '../../../www/store/share-link.js';
import { parseParams, withParams } from '../../../www/scenario/text.js';
import { programIn } from '../../../www/programs/library.js';
import { createProgramServices } from '../../../www/programs/services.js';
import { readFile } from '../../../www/ui/open-file.js';
import { draftsIn, pageWithPrograms } from '../support/commands.js';
import { createStorage, tabWith } from '../support/storage.js';

const RUN = 'v=2&alg=program&n=5&faulty=0';
const [ONE, OTHER] = ['a', 'b'].map((value) => `def start(me):\n    me.decide('${value}')\n`);

/** @param {ReturnType<typeof tabWith>} tab */
async function visit(tab, link = RUN) {
  const { store, ...commands } = await pageWithPrograms(link, {
    loadPrograms: async (base) => createProgramServices(base, draftsIn(tab)),
  });
  return {
    ...commands,
    store,
    state: store.state,
    text: () => store.state().program.text,
  };
}

/** @param {Storage} storage */
const textsIn = (storage) =>
  draftsIn(tabWith(storage))
    .drafts.all()
    .map(({ text }) => text)
    .sort();

test('a program is one draft through runs, Back and reloads, with its settings', async () => {
  const tab = tabWith(createStorage());
  const page = await visit(tab);
  const first = page.text();
  assert.deepEqual(textsIn(tab.localStorage), []);
  page.typeProgram(ONE);
  assert.equal((await visit(tab)).text(), ONE);
  const running = page.runProgram();
  page.typeProgram(`${ONE}(`);
  await running;
  const { scenario } = page.state();
  await page.openRun(RUN, { from: 'link' });
  assert.equal(page.text(), first);
  assert.equal((await visit(tab, scenario)).text(), `${ONE}(`);

  const later = await visit(tabWith(tab.localStorage), 'v=2&alg=om&n=4');
  await later.openEditorWithDefaultProgram();
  assert.deepEqual(
    [later.text(), programSource(later.state()), later.state().preview?.parsed?.n],
    [`${ONE}(`, `${ONE}(`, 5],
  );
  assert.deepEqual(textsIn(tab.localStorage), [`${ONE}(`]);
});

test('a program that is opened is a new document, also if it is the one on the page', async () => {
  const storage = createStorage();
  const page = await visit(tabWith(storage));
  for (const typed of ['# 1', '# 2']) {
    await page.openFile({ kind: 'python', text: OTHER });
    assert.equal(page.text(), OTHER);
    page.typeProgram(typed);
  }
  assert.deepEqual(textsIn(storage), ['# 1', '# 2']);
});

test('two tabs that change one draft make two, and each reloads its own', async () => {
  const storage = createStorage();
  const tabs = [tabWith(storage), tabWith(storage)];
  (await visit(tabs[0])).typeProgram('# both');
  const pages = [await visit(tabs[0]), await visit(tabs[1])];
  for (const end of ['', '!']) pages.forEach((page, at) => page.typeProgram(`# ${at}${end}`));
  assert.deepEqual(textsIn(storage), ['# 0!', '# 1!']);
  for (const [at, tab] of tabs.entries()) assert.equal((await visit(tab)).text(), `# ${at}!`);
});

test('a full storage keeps the version before, and takes the new one when there is space', () => {
  const storage = createStorage({ characters: 1500 });
  const { documents, drafts } = draftsIn(tabWith(storage));
  const [other, program] = ['o'.repeat(1000), 'p'.repeat(1000)];
  const unsaved = () => drafts.unsaved().map(({ text }) => text);
  drafts.save(other, '');
  drafts.select(null);
  for (const text of ['short', program.slice(1), program]) drafts.save(text, '');
  assert.deepEqual([textsIn(storage), unsaved()], [[other, 'short'], [program]]);
  assert.equal(drafts.all().length, 2);
  documents.remove('python', drafts.all().find(({ text }) => text === other)?.id ?? '');
  assert.deepEqual([textsIn(storage), unsaved()], [[program], []]);
});

test('a damaged record hides no other draft', () => {
  const storage = createStorage();
  draftsIn(tabWith(storage)).drafts.save(ONE, '');
  for (const json of ['{', '7', '{"text":7}']) storage.setItem(`bivouac/python/${json}`, json);
  assert.deepEqual(textsIn(storage), [ONE]);
});

test('a file is known by its name, and is read without BOM and carriage returns', async () => {
  for (const [name, text, kind] of [
    ['a.PY', `\n# Title\n${ONE}`, 'python'],
    ['a.md', 'No title\n', 'lesson'],
    ['a.txt', '# Title\n::run{}\n', 'lesson'],
    ['a.txt', '# Title, v=2\n0 1\n', 'edges'],
    ['a.txt', RUN, 'scenario'],
    ['a.bivouac', RUN, 'scenario'],
  ]) {
    const file = new File([`\uFEFF${text.replaceAll('\n', '\r\n')}`], name);
    assert.deepEqual(await readFile(file), { text, kind });
  }
});

test('an algorithm of the library keeps its name until an edited program runs', async () => {
  const [tab, raft] = [tabWith(createStorage()), 'v=2&alg=raft&n=5&t=2&title=Raft'];
  const page = await visit(tab, raft);
  assert.match(page.text(), /^# Raft/m);
  await page.runProgram();
  assert.equal(page.state().scenario, raft);
  page.typeProgram(ONE);
  assert.match((await visit(tab, 'v=2&alg=paxos&n=5')).text(), /^# Paxos/m);
  await page.runProgram();
  assert.match(
    page.state().scenario,
    /^v=2&alg=program&n=5&t=2&strategy=crash&until=4s&stop=quiet&requests=off&py=def[^&]*$/,
  );
});

test('a draft of a library program comes back only when it is chosen', async () => {
  const [tab, raft] = [tabWith(createStorage()), 'v=2&alg=raft&n=3'];
  const page = await visit(tab, raft);
  const broken = page.text().replace('and up_to_date', '');
  page.typeProgram(broken);
  const others = [await visit(tab, raft), await visit(tabWith(tab.localStorage), raft)];
  await page.openRun(raft, { from: 'link' });
  for (const one of [page, ...others]) {
    assert.equal(one.text(), programIn(raft));
    one.showInEditor(one.findEdit());
    assert.deepEqual([one.text(), one.state().scenario], [broken, raft]);
  }
});

test('an undone overwrite leaves no draft, unless it was run', async () => {
  const storage = createStorage();
  const page = await visit(tabWith(storage));
  await page.openAssignment('floodset');
  page.typeProgram(ONE);
  for (const [text, direction] of [['c'], [ONE, 'undo'], ['c', 'redo']])
    await page.replaceProgram(text, direction);
  assert.deepEqual(textsIn(storage), ['c', ONE]);
  await page.replaceProgram(ONE, 'undo');
  assert.deepEqual(textsIn(storage), [ONE]);

  await page.replaceProgram(OTHER);
  await page.runProgram();
  await page.replaceProgram(ONE, 'undo');
  assert.deepEqual(textsIn(storage), [ONE, OTHER]);
});

test('an assignment opens with the draft that was used last, however it came back', async (context) => {
  let time = 0;
  context.mock.method(Date, 'now', () => time++);
  const ways = {
    undo: (page) => page.replaceProgram(ONE, 'undo'),
    list: (page, drafts) => page.openProgramDraft(drafts.find(({ text }) => text === ONE)),
    file: (page) => page.openFile({ kind: 'python', text: ONE }),
  };
  for (const [name, bringBack] of Object.entries(ways)) {
    const storage = createStorage();
    const page = await visit(tabWith(storage));
    await page.openAssignment('floodset');
    page.typeProgram(ONE);
    await page.runProgram();
    await page.replaceProgram(OTHER);
    await page.runProgram();
    await bringBack(page, draftsIn(tabWith(storage)).drafts);
    assert.equal(parseParams(page.state().scenario).assignment, 'floodset', name);

    const later = await visit(tabWith(storage), 'v=2&alg=om&n=4');
    await later.openAssignment('floodset');
    assert.deepEqual([later.text(), textsIn(storage)], [ONE, [ONE, OTHER]], name);
  }
});

test('a program with an error gets no run, however it arrives, and keeps its settings', async () => {
  const text = `# bivouac: n=7\nimport numpy\n${ONE}`;
  const ways = {
    file: (page) => page.openFile({ kind: 'python', text }),
    paste: (page) => page.replaceProgram(text).then(page.runProgram),
    edit: (page) => Promise.resolve(page.typeProgram(text)).then(page.checkEdit),
  };
  for (const [name, open] of Object.entries(ways)) {
    const page = await visit(tabWith(createStorage()));
    await open(page);
    assert.deepEqual([page.state().phase, page.store.run()], ['invalid', null], name);
    assert.match(JSON.stringify(await page.lintProgram()), /numpy/, name);
    page.typeProgram(text.replace('import numpy', ''));
    await page.runProgram();
    assert.equal(page.store.run().trace.header.n, 7, name);
  }
});

test('a program with an error does not run in a comparison', async () => {
  const page = await visit(tabWith(createStorage()));
  page.typeProgram('def start(');
  await page.runProgram();
  const compare = page.state().scenario;
  await page.openRun(RUN, { compare });
  assert.deepEqual([page.state().phase, page.state().comparison], ['ready', null]);
});

// Each file has what a version wrote into the browser's storage.
for (const file of ['format-1', 'format-2', 'format-3', 'drafts-5.5.0'])
  test(`the stored drafts of ${file}.json open whole`, async () => {
    const url = new URL(`../../data/storage/${file}.json`, import.meta.url);
    const { localStorage } = JSON.parse(readFileSync(url, 'utf8'));
    const storage = Object.assign(createStorage(), localStorage);
    const stored = Object.keys(localStorage)
      .filter((key) => key.startsWith('bivouac/python/'))
      .map((key) => JSON.parse(localStorage[key]));
    assert.ok(stored.length > 1);
    for (const { id, text, base } of stored) {
      const tab = tabWith(storage);
      const page = await visit(tab, 'v=2&alg=om&n=4');
      await page.openProgramDraft(draftsIn(tab).drafts.find((draft) => draft.id === id));
      assert.deepEqual([page.text(), programSource(page.state())], [text, text]);
      const [before, after] = [base, page.state().scenario].map(parseParams);
      for (const key of ['n', 'faulty', 'seed', 'assignment'])
        assert.equal(after[key], before[key], `${key} of ${base}`);
    }
    assert.deepEqual(textsIn(storage), stored.map(({ text }) => text).sort());
  });

test('a new problem in the first line replaces that of the run', async () => {
  const page = await visit(tabWith(createStorage()), `${RUN}&problem=commit`);
  const problemAfter = async (/** @type {string} */ text) => {
    page.typeProgram(text);
    await page.runProgram();
    return page.state().preview?.parsed?.values.problem;
  };
  assert.equal(await problemAfter(`# bivouac: problem=broadcast\n${ONE}`), 'broadcast');
  await page.openRun(withParams(page.state().scenario, { problem: 'election' }));
  assert.equal(await problemAfter(`# bivouac: problem=broadcast\n${OTHER}`), 'election');
});

test('a new size in the first line replaces that of the run', async () => {
  const page = await visit(tabWith(createStorage()), `${RUN}&inputs=a,a,b,b,b`);
  page.typeProgram(`# bivouac: n=7 f=2\n${ONE}`);
  await page.runProgram();
  const { n, f } = page.state().preview?.parsed?.values ?? {};
  assert.deepEqual([n, f, page.state().notices], ['7', '2', []]);
});

test('a line typed into a friend’s program does not make it the reader’s draft', async () => {
  const storage = createStorage();
  const page = await visit(tabWith(storage));
  await page.openAssignment('floodset');
  page.typeProgram(ONE);
  await page.openRun(withParams(page.state().scenario, { py: OTHER }), { from: 'link' });
  page.typeProgram(`${OTHER}# Why?`);
  await page.openAssignment('floodset');
  assert.equal(page.text(), ONE);

  const later = await visit(tabWith(storage), 'v=2&alg=om&n=4');
  await later.openAssignment('floodset');
  assert.equal(later.text(), ONE);
  assert.deepEqual(textsIn(storage), [ONE, `${OTHER}# Why?`]);
});

test('a link has a program with a syntax error, also if it is packed', async () => {
  for (const text of ['def start(me', `${'# Please help.\n'.repeat(40)}def start(me`]) {
    const page = await visit(tabWith(createStorage()));
    page.typeProgram(text);
    await page.runProgram();
    const { text: link } = readLink(shareFragment(page.store));
    const friend = await visit(tabWith(createStorage()), link);
    assert.deepEqual([friend.text(), friend.state().view], [text, 'code']);
  }
});

test('the browser is asked once to keep the storage, when the first draft is saved', async () => {
  let requests = 0;
  const persist = async () => Boolean(++requests);
  const page = await visit({ ...tabWith(createStorage()), navigator: { storage: { persist } } });
  assert.equal(requests, 0);
  for (const text of [ONE, OTHER]) page.typeProgram(text);
  assert.equal(requests, 1);
});

test('the list dates a draft by its last edit, and not by its last use', async (context) => {
  const { timers } = context.mock;
  timers.enable({ apis: ['Date'], now: 1000 });
  const tab = tabWith(createStorage());
  const page = await visit(tab);
  const saved = () => draftsIn(tabWith(tab.localStorage)).drafts.all()[0];
  const shownTime = () => saved().editTime ?? saved().time;
  page.typeProgram(ONE);
  timers.setTime(2000);
  await page.runProgram();
  await page.openProgramDraft(saved());
  assert.equal(shownTime(), 1000);
  page.typeProgram(OTHER);
  assert.equal(shownTime(), 2000);
});
