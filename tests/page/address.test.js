// Links: how an address is read, and how it is written from the state.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { PAGE_PARAMETERS, readLink } from '../../www/platform/link.js';
import {
  isLocalLink,
  LINK_LENGTH_MAX,
  linkFragment,
  linkTo,
  ownAddress,
  readLook,
} from '../../www/store/address.js';
import {
  encodeValue,
  splitList,
  parseParams,
  isSameRunScenario,
  withParams,
} from '../../www/scenario/text.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { parseTime } from '../../www/trace/time.js';
import { readFile } from '../../www/ui/open-file.js';
import { stepAction } from '../../www/views/story/step.js';
import { sentenceIn } from './support/store.js';
import { parse } from './support/core.js';
import { pageWith } from './support/commands.js';

const TEXT = 'v=2&alg=om&n=7&faulty=5,6&title=Six%20%26%20one';
const PAGE = 'https://host.example/a/path/?theme=dark';
const READY = {
  ...INITIAL_STATE,
  phase: /** @type {const} */ ('ready'),
  scenario: TEXT,
  ticks: 90,
};

test('the fragment is the scenario; a query can hold it where fragments are lost', () => {
  assert.equal(readLink(`${PAGE}#${TEXT}`).text, TEXT);
  assert.equal(readLink(`${PAGE}&s=${encodeURIComponent(TEXT)}`).text, TEXT);
  for (const bare of [PAGE, `${PAGE}#`, '']) assert.equal(readLink(bare).text, '');
});

test('in a query the scenario may be escaped or not, among words about the page', () => {
  const escaped = encodeURIComponent(TEXT);
  for (const query of [
    `s=${escaped}&lang=de`,
    `s=${TEXT}`,
    `theme=dark&s=${TEXT}&lang=de`,
    `s=${escaped.replaceAll('%3D', '=')}`,
  ]) {
    assert.equal(readLink(`https://host.example/a/?${query}`).text, TEXT, query);
  }
  assert.equal(readLink('https://host.example/?s=%E0%A4%A').text, '%E0%A4%A');
  assert.equal(readLink('https://host.example/?class=v=1').text, '');
});

test('each parameter of the page works wherever it stands in a link', () => {
  const guide = readFileSync(new URL('../../docs/embedding.md', import.meta.url), 'utf8');
  const table = guide.split('| parameter | values |')[1].split('\n\n')[0];
  const documented = Array.from(table.matchAll(/^\| `(\w+)`/gm), ([, key]) => key);
  assert.deepEqual(documented.toSorted(), PAGE_PARAMETERS.toSorted());
  for (const key of documented) {
    for (const [link, text] of [
      [`#${key}=2&${TEXT}`, TEXT],
      [`#${TEXT.replace('&n=', `&${key}=2&n=`)}`, TEXT],
      [`#${TEXT}&${key}=2`, TEXT],
      [`?${key}=1#${TEXT}&${key}=2`, TEXT],
      [`?s=${TEXT}&${key}=2`, TEXT],
      [`?s=${TEXT}#${key}=2`, TEXT],
      [`#lesson=three-generals.2&${key}=2`, 'lesson=three-generals.2'],
    ]) {
      const read = readLink(`https://host.example/${link}`);
      assert.deepEqual(
        [read.page, read.text, read.options.get(key)],
        ['https://host.example/', text, '2'],
        link,
      );
    }
  }
});

test('a key or an anchor that only resembles a parameter of the page stays in the fragment', () => {
  for (const text of [`${TEXT}&nodes=2`, `${TEXT}&x_node=2`, 'title=a%26node=2', 'controls'])
    assert.equal(readLink(`${PAGE}#${text}`).text, text);
});

test('a file may hold a link, or a scenario with parameters of the page', async () => {
  for (const link of [
    `#view=events&${TEXT}&node=2`,
    `${TEXT}&node=2&view=events).`,
    `${PAGE}&view=events#${TEXT}&node=2?utm_source=mail`,
    `${PAGE}&node=2&s=${encodeURIComponent(TEXT)}&view=events`,
  ]) {
    const page = await pageWith('v=2&alg=lottery&n=3');
    await page.openFile(await readFile(new File([`${link}\r\n`], 'link.txt')));
    const { view, selection, preview, notices } = page.store.state();
    assert.deepEqual(
      [view, selection?.id, preview.parsed.title, notices],
      ['events', 2, 'Six & one', []],
      link,
    );
  }
});

test('a link says how the run is shown, and invalid values are ignored', () => {
  const stage = { layout: 'network', follow: '3', around: '2b', branch: '0-6', form: 'matrix' };
  for (const kind of ['node', 'message']) {
    const look = { view: 'details', stage, selection: { kind, id: 0 }, entry: 2 };
    const link = linkTo(`${PAGE}&node=3&view=events`, { ...READY, ...look });
    assert.deepEqual(readLook(readLink(link).options), {
      ...look,
      stage: { ...stage, point: undefined },
      headline: null,
      isCounterexample: false,
      chart: {},
    });
  }
  assert.deepEqual(
    readLook(new URLSearchParams('view=__proto__&layout=<b>&follow=&node=x&entry=-1')),
    readLook(new URLSearchParams()),
  );
});

test('a link keeps the headline of every step through a run', async () => {
  const [page, copy] = [await pageWith('v=2&alg=om&n=4&t=1'), await pageWith(TEXT)];
  while (page.store.state().now < page.store.state().ticks) {
    page.store.dispatch(stepAction(page.store, 1));
    const link = linkTo(PAGE, page.store.state());
    await copy.openLink(readLink(link), 'link');
    assert.equal(sentenceIn(copy.store), sentenceIn(page.store), link);
  }
});

test('a link to a diagram keeps the start of the run, although diagrams open at the end', () => {
  assert.equal(linkFragment({ ...READY, view: 'diagram' }), `${TEXT}&at=0ms&view=diagram`);
});

test('only the page’s own address keeps the parameters of a frame', () => {
  const href = 'file:///a/embed.html?controls=none&lang=de#slide=hold&v=1';
  const state = { ...READY, view: 'details' };
  assert.equal(linkTo(href, state), `file:///a/embed.html#${TEXT}&view=details&lang=de`);
  assert.equal(
    ownAddress(href, state).href,
    `file:///a/embed.html#${TEXT}&controls=none&slide=hold&lang=de`,
  );
});

test('a link has no brackets or quotes, and means the same without them', () => {
  const scenario = `v=2&alg=raft&n=3&schedule=request-1-at-5ms('a,)'),request-2-at-6ms((1,2))`;
  const link = linkTo(PAGE, { ...READY, scenario });
  assert.doesNotMatch(link, /[()'"]/);
  assert.deepEqual(parse(scenario).errors, []);
  assert.equal(parse(readLink(link).text).parsed.scenario, parse(scenario).parsed.scenario);
});

test('the page reads a time as the core does', () => {
  for (const number of [
    '5',
    '.5',
    '5.',
    '0.25',
    '007',
    '.',
    '',
    '-1',
    '+1',
    '1e3',
    '1,5',
    '.0000005',
  ])
    for (const unit of ['us', 'ms', 's', ' s', 'min', 'h', 'S', '']) {
      const { parsed } = parse(withParams('v=2&alg=om&n=4', { at: number + unit || 'x' }));
      assert.equal(parseTime(number + unit), parsed.at, number + unit);
    }
});

test('the address has the run and its moment, but no moment at the start', () => {
  assert.equal(linkFragment({ ...READY, now: 17 }), `${TEXT}&at=0.017ms`);
  assert.equal(linkFragment(READY), TEXT);
  assert.equal(
    linkTo(`${PAGE}&s=old#x`, { ...READY, now: 17 }),
    `https://host.example/a/path/#${TEXT}&at=0.017ms&theme=auto`,
  );
  assert.equal(linkTo(PAGE, { ...READY, scenario: 'y'.repeat(LINK_LENGTH_MAX + 1) }), null);
});

test('parameters are changed in place, added and removed, and escaped by the grammar', () => {
  assert.equal(
    withParams(TEXT, { n: '4', faulty: null, seed: '18446744073709551615' }),
    'v=2&alg=om&n=4&title=Six%20%26%20one&seed=18446744073709551615',
  );
  assert.equal(encodeValue("a'b(c)!*~"), 'a%27b%28c%29%21%2A~');
  assert.equal(withParams('', { __proto__x: null, n: '1' }), 'n=1');
  assert.equal(
    withParams('n=4&faulty=1&edges=x', { n: 5, faulty: [0, 2], edges: [] }),
    'n=5&faulty=0,2',
  );
  assert.deepEqual(parseParams('title=a%20%26=b&n=%E0'), { title: 'a &=b', n: '%E0' });
});

test('an entry of a schedule keeps its parentheses, and the commas in them', () => {
  const schedule = ["request-1-at-5ms('a,)')", 'alter-0-to-1-msg-1(value=(1,2))', 'heal-at-1s'];
  assert.equal(withParams('', { schedule }), `schedule=${schedule}`);
  assert.deepEqual(splitList(schedule.join(', ')), schedule);
});

test('title and moment do not change which run an address means', () => {
  assert.ok(isSameRunScenario('v=2&alg=om&n=4&t=1&title=x', 'v=2&alg=om&t=1&n=4&at=0.003ms'));
  assert.ok(!isSameRunScenario('v=2&alg=om&n=4', 'v=2&alg=om&n=5'));
});

test('a link to a file or to a loopback address works only on this machine', () => {
  const local = [
    'file:///embed.html',
    'http://localhost:5173/',
    'http://127.0.0.1/',
    'http://[::1]/',
  ];
  const others = ['https://example.org/localhost', 'https://127.example.org/', 'http://10.0.0.2/'];
  assert.deepEqual([...local, ...others].filter(isLocalLink), local);
});

test('a link keeps the page’s parameters, whatever damage the core repairs', () => {
  const link = 'v=2&alg=gossip&n=7&graph_seed=2&view=many-runs&show=full_pm&node=2';
  for (const damaged of [
    link.replaceAll('&', '&amp;'),
    link.replaceAll('&', '&amp;amp;'),
    link.replace(/[=_-]/g, '%5C$&'),
    link.replace(/[&=_-]/g, '\\$&'),
    link.replaceAll('e', 'e%E2%80%8B'),
    link.replaceAll('w', 'w\u00ad'),
    encodeURIComponent(link),
  ]) {
    const { text, options } = readLink(`${PAGE}#${damaged}`);
    assert.equal(parse(text).parsed.scenario, 'v=2&alg=gossip&n=7&graph_seed=2', damaged);
    assert.equal(String(options), 'view=many-runs&show=full_pm&node=2&theme=dark', damaged);
  }
  assert.equal(readLink('#lesson=practice.2&amp;seed=7').text, 'lesson=practice.2&seed=7');
});
