// Links: how an address is read, and how it is written from the state.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { normalizeAddress } from '../../www/platform/browser.js';
import {
  isLocalLink,
  LINK_LENGTH_MAX,
  linkFragment,
  linkTo,
  readLink,
} from '../../www/store/address.js';
import {
  encodeValue,
  splitList,
  parseParams,
  isSameRunScenario,
  withParams,
} from '../../www/trace/scenario.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { readFile } from '../../www/ui/open-file.js';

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
  assert.ok(documented.includes('node'));
  for (const key of [...documented, 'layout', 'follow']) {
    for (const [link, text] of [
      [`#${key}=2&${TEXT}`, TEXT],
      [`#${TEXT.replace('&n=', `&${key}=2&n=`)}`, TEXT],
      [`#${TEXT}&${key}=2`, TEXT],
      [`?${key}=1#${TEXT}&${key}=2`, TEXT],
      [`?s=${TEXT}&${key}=2`, TEXT],
      [`?s=${TEXT}#${key}=2`, TEXT],
      [`#lesson=three-generals.2&${key}=2`, 'lesson=three-generals.2'],
    ]) {
      const address = normalizeAddress(`https://host.example/${link}`);
      assert.equal(readLink(address).text, text, link);
      assert.equal(new URL(address).searchParams.get(key), '2', link);
    }
  }
});

test('a key or an anchor that only resembles a parameter of the page stays in the fragment', () => {
  for (const text of [`${TEXT}&nodes=2`, `${TEXT}&x_node=2`, 'title=a%26node=2', 'controls'])
    assert.equal(normalizeAddress(`${PAGE}#${text}`), `${PAGE}#${text}`);
});

test('a file with a scenario may have parameters of the page', async () => {
  const file = new File([`#view=events&${TEXT}&node=2`], 'run.bivouac');
  assert.deepEqual(await readFile(file), { kind: 'scenario', text: TEXT });
});

test('a link longer than the limit is refused, one as long as it is read', () => {
  const fits = 'x'.repeat(LINK_LENGTH_MAX);
  assert.deepEqual(readLink(`${PAGE}#${fits}`), { text: fits, tooLong: false });
  assert.deepEqual(readLink(`${PAGE}#${fits}x`), { text: '', tooLong: true });
});

test('the address has the run and its moment, but no moment at the start', () => {
  assert.equal(linkFragment({ ...READY, now: 17 }), `${TEXT}&at=0.017ms`);
  assert.equal(linkFragment(READY), TEXT);
  assert.equal(linkTo(`${PAGE}&s=old#x`, { ...READY, now: 17 }), `${PAGE}#${TEXT}&at=0.017ms`);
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
