// Drafts of programs, with the real core and a storage that tabs share. A reload is a new page in
// the same tab.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { programSource } from '../../../www/store/state.js';
import { sealScenario } from '../../../www/store/share-link.js';
import { withParams } from '../../../www/trace/scenario.js';
import { scenarioToShare } from '../../../www/store/share-link.js';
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
    subscribe: store.subscribe,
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
    [`${ONE}(`, ONE, 5],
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
  assert.equal((await visit(tab, raft)).text(), ONE);
  await page.runProgram();
  assert.match(
    page.state().scenario,
    /^v=2&alg=program&n=5&t=2&strategy=crash&until=4s&stop=quiet&requests=off&py=def[^&]*$/,
  );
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
    const link = sealScenario(scenarioToShare(page.state()));
    const friend = await visit(tabWith(createStorage()), link);
    if (!friend.state().program.error)
      await new Promise((done) => friend.subscribe(({ program }) => program.error && done(null)));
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
