// Comparing two runs: how a comparison begins, follows changes and ends, its link, and the titles of
// its sides. claims.test.js checks the verdict and the sentence of a side.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toggleEdges } from '../../www/algorithms/neighbours/actions.js';
import { toggleCrashed } from '../../www/scenario/faults.js';
import { setInputs } from '../../www/scenario/inputs.js';
import { toggleFaulty } from '../../www/scenario/roles.js';
import { linkFragment } from '../../www/store/address.js';
import { withParams } from '../../www/scenario/text.js';
import { sideBySideRuns } from '../../www/store/state.js';
import { comparisonCaption } from '../../www/views/comparison.js';
import { storyList } from '../../www/views/story/list.js';
import { displayedStory } from '../../www/views/story/displayed.js';
import { pageWith, quickClient, stepControl } from './support/commands.js';
import { run } from './support/core.js';
import { byLevel } from './support/level.js';
import { chooser } from './support/random.js';
import { markupOf } from './support/template.js';

/** @import { Page } from './support/commands.js' */

const FOUR = 'v=2&alg=om&n=4&t=1';
const SHALLOW = 'v=2&alg=om&n=4&m=0&t=1';

/** @param {Page} page */
const digestsOf = ({ store }) => sideBySideRuns(store.state()).map(({ report }) => report.digest);
/** @param {...string} scenarios */
const digestsFor = (...scenarios) => scenarios.map((text) => run(text).report.digest);
/** @param {Page} page */
const titlesOf = ({ store }) => [0, 1].map((side) => comparisonCaption(store.state(), side).title);
/** @param {Page} page */
const noticesOf = ({ store }) =>
  store
    .state()
    .notices.map(({ message }) => message)
    .join(' ');

/** OM(1) beside OM(0). */
async function comparing() {
  const page = await pageWith(FOUR);
  await stepControl(page, 'rule', -1);
  await page.toggleComparison();
  return page;
}

test('the run before a change stands beside the run after it, on the longer timeline', async () => {
  const page = await comparing();
  assert.deepEqual(digestsOf(page), digestsFor(FOUR, SHALLOW));
  assert.deepEqual(titlesOf(page), ['Rule: OM(1)', 'Rule: OM(0)']);
  const [first, second] = sideBySideRuns(page.store.state()).map(({ trace }) => trace.header.ticks);
  const { ticks, now, playing } = page.store.state();
  assert.ok(second < first);
  assert.deepEqual([ticks, now, playing], [first, 0, true]);
  page.store.dispatch({ type: 'seek', now: second });
  const names = [0, 1].map((side) => comparisonCaption(page.store.state(), side).name);
  assert.match(String(names), /^Before,After · ended at/);
});

test('the Story of two runs has times, because their rounds differ', async () => {
  const page = await pageWith('v=2&alg=neighbours&n=9&seed=2');
  await page.openRun('v=2&alg=neighbours&n=4&seed=2', { from: 'settings' });
  await page.toggleComparison();
  const { store } = page;
  const markup = markupOf(storyList(store, displayedStory(store.state(), store.run())));
  const labels = Array.from(markup.matchAll(/"story-time">(.*?)</g), ([, label]) => label);
  const end = sideBySideRuns(store.state())[0].trace.header.ticks;
  assert.deepEqual(labels, ['0 ms', `${Math.round(end / 1000)} ms`]);
});

test('further changes and undo replace the second run, and the first stays', async () => {
  const page = await comparing();
  await page.editRun((moment) => toggleFaulty(moment, 0));
  assert.deepEqual(digestsOf(page), digestsFor(FOUR, 'v=2&alg=om&n=4&m=0&faulty=0,3'));
  await page.undo();
  await page.undo();
  assert.deepEqual(digestsOf(page), digestsFor(FOUR, FOUR));
  assert.deepEqual(titlesOf(page), ['Same settings', 'Same settings']);
});

test('a comparison ends by its button, with another scenario, and with another algorithm', async () => {
  /** @type {((page: Page) => unknown)[]} */
  const endings = [
    (page) => page.toggleComparison(),
    (page) => page.openRun(SHALLOW),
    (page) => page.openRun('v=2&alg=neighbours&n=4', { from: 'settings' }),
  ];
  for (const end of endings) {
    const page = await comparing();
    await end(page);
    const { comparison, ticks } = page.store.state();
    assert.deepEqual([comparison, ticks], [null, page.store.run()?.trace.header.ticks]);
  }
});

test('its link opens both runs at the same moment, also after the end of the second', async () => {
  const page = await comparing();
  page.store.dispatch({ type: 'seek', now: page.store.state().ticks - 1 });
  const other = await pageWith(linkFragment(page.store.state()));
  assert.deepEqual(digestsOf(other), digestsOf(page));
  assert.deepEqual([other.store.state().now, noticesOf(other)], [page.store.state().now, '']);
});

test('if the first run of a link cannot be shown, the second is, and a notice says why', async () => {
  for (const [first, reason] of /** @type {[string, RegExp][]} */ ([
    ['v=2&alg=om&n=40&t=9', /cannot be compared.*messages/],
    ['v=2&alg=om&n=x', /cannot be compared.*“x”/],
    ['v=2&c=0000&alg=om&n=4', /cannot be compared.*cut off/],
    ['v=2&alg=lottery&n=4', /same algorithm/],
  ])) {
    const page = await pageWith(withParams(FOUR, { compare: first }));
    assert.match(noticesOf(page), reason);
    assert.deepEqual([page.store.state().comparison, page.store.state().phase], [null, 'ready']);
  }
  const changed = await pageWith(withParams(FOUR, { compare: `${SHALLOW}&d=00000000` }));
  assert.match(noticesOf(changed), /differs from the run that the sender of this link saw/);
});

test('Compare says why if the run on the page is too large', async () => {
  const page = await pageWith(FOUR);
  await page.openRun('v=2&alg=om&n=40&t=9', { from: 'settings' });
  await page.toggleComparison();
  assert.match(noticesOf(page), /cannot be compared.*messages/);
});

test('a link asks before it computes a large first run', async () => {
  const page = await pageWith(withParams(FOUR, { compare: 'v=2&alg=om&n=16&t=4' }));
  assert.equal(page.store.state().phase, 'asking');
});

test('computing the first run can be stopped, and begun again', async () => {
  const client = { ...quickClient };
  const page = await pageWith(FOUR, { client, wait: async () => {} });
  await stepControl(page, 'rule', -1);
  client.run = (/** @type {string} */ _, /** @type {{ signal: AbortSignal }} */ { signal }) =>
    new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
  const isRunning = new Promise((resolve) =>
    page.store.subscribe(({ phase }) => phase === 'running' && resolve(true)),
  );
  const toggled = page.toggleComparison();
  await isRunning;
  page.stopRun();
  await toggled;
  assert.equal(page.store.state().phase, 'stopped');
  client.run = quickClient.run;
  await page.openRun(page.store.state().scenario, { from: 'settings', confirmed: true });
  assert.deepEqual(digestsOf(page), digestsFor(FOUR, SHALLOW));
});

test('a title names only what the other run does not have', async () => {
  const ring = 'v=2&alg=neighbours&n=4&graph=ring&inputs=a,a,a,b';
  /** @type {[string, Parameters<Page['editRun']>[0], string[]][]} */
  const cases = [
    [
      ring,
      (moment) => toggleEdges(moment, [0, 1, 2]),
      ['', 'List of connections: 0-3,1-2,2-3,0-2'],
    ],
    [
      ring,
      ({ run, scenario }) => setInputs(run, scenario, [1], 'b'),
      ['Initial values: a,a,a,b', 'Initial values: a,b,a,b'],
    ],
    [
      'v=2&alg=neighbours&n=20&graph=ring',
      (moment) => toggleEdges(moment, [0, 1, 2]),
      ['', 'List of connections: not the same as in the other run'],
    ],
    [
      FOUR,
      (moment) => toggleCrashed(moment, 1),
      ['', 'Only in this run: General 1 crashed, from the start'],
    ],
    [FOUR, (moment) => toggleFaulty(moment, 3), ['Traitors: General 3', 'Traitors: none']],
  ];
  for (const [text, edit, expected] of cases) {
    const page = await pageWith(text);
    await page.editRun(edit);
    await page.toggleComparison();
    assert.deepEqual(titlesOf(page), expected);
  }
});

for (const first of [
  FOUR,
  'v=2&alg=neighbours&n=9',
  'v=2&alg=lottery&n=4&blocks=3',
  'v=2&alg=raft&n=3',
]) {
  test(`after random changes, the titles differ exactly where the runs do: ${first}`, async () => {
    for (let seed = 1; seed <= byLevel(2, 6, 200); seed++) {
      const pick = chooser(seed);
      const page = await pageWith(first);
      /** @type {() => [string, string][]} the label and the shown value of each control */
      const controls = () => {
        const { ui, preview } = page.store.state();
        const all = (preview?.parsed && ui?.controls(preview.parsed)) || [];
        return all.map(({ name, label, value, formatValue = String }) => [
          name,
          `${label}: ${formatValue(value)}`,
        ]);
      };
      const shown = [controls()];
      const change = () => stepControl(page, pick(...controls())[0], pick(1, -1));
      while (page.store.state().scenario === first) await change();
      await page.toggleComparison();
      await change();
      shown.push(controls());
      const titles = titlesOf(page);
      const where = `${linkFragment(page.store.state())}: ${titles}`;
      if (new Set(digestsOf(page)).size > 1) assert.notEqual(titles[0], titles[1], where);
      const parts = titles.map((title) => title.split(' · '));
      if (titles[0] !== titles[1])
        assert.ok(!parts[0].some((part) => part && parts[1].includes(part)), where);
      // A part with the label of a control has the value that this control shows. Faulty nodes are named.
      for (const side of [0, 1]) {
        for (const [name, text] of shown[side]) {
          const part = parts[side].find((one) => one.startsWith(`${text.split(':')[0]}:`));
          if (part && name !== 't') assert.equal(part, text, where);
        }
      }
    }
  });
}
