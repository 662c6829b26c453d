// What an opened edge list does to the current scenario, and what its notice says.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { controls } from '../../../www/algorithms/neighbours/controls.js';
import { parseParams } from '../../../www/scenario/text.js';
import { openFile, readFile } from '../../../www/ui/open-file.js';
import { pageWith } from '../support/commands.js';
import { slowTest } from '../support/slow-test.js';

/**
 * @param {string} settings of the run that is open before
 * @param {BlobPart} content
 */
async function open(settings, content) {
  const page = await pageWith(`v=2&${settings}`);
  const before = page.store.run();
  await openFile(new File([content], 'net.txt'), page.store, page);
  const { scenario, notices } = page.store.state();
  const notice = notices[0].message.replace(/[\u2068\u2069]/g, '');
  return { given: parseParams(scenario), notice, isSameRun: page.store.run() === before };
}

test('the notice counts what was dropped, and names each setting that was removed', async () => {
  const { given, notice } = await open(
    'alg=neighbours&n=2&graph=ring&tie=own&inputs=a,b&faulty=1&schedule=crash-0-at-5ms' +
      '&positions=0,0,9,9&names=p,q',
    `# A title\nx y 7\n${'y x\n'.repeat(4)}${'z z\n'.repeat(5)}`,
  );
  assert.deepEqual(given, parseParams('v=2&alg=neighbours&n=3&tie=own&edges=0-1&names=x,y,z'));
  assert.match(
    notice,
    /3 nodes and one .* as names.*2 disconnected parts\. 5 self-loops were removed\./,
  );
  assert.match(notice, /4 duplicate or reversed edges were removed\..*ignored in one line\./);
  const removed = notice.split('removed: ')[1].match(/\w+/g)?.sort();
  assert.deepEqual(removed, ['faulty', 'inputs', 'names', 'positions', 'schedule']);
});

test('the algorithm stays if it has edges, and otherwise the notice says so', async () => {
  for (const alg of ['gossip', 'lottery', 'floodset', 'om', 'majority', 'ben-or']) {
    const stays = ['gossip', 'lottery', 'floodset'].includes(alg);
    const { given, notice } = await open(`alg=${alg}&n=6`, '0 1\n1 2');
    assert.deepEqual([given.alg, given.edges], [stays ? alg : 'neighbours', '0-1,1-2']);
    assert.equal(notice.includes('vote among neighbours'), !stays);
  }
});

test('switching from a large edge list to a complete graph reduces the nodes', async () => {
  const page = await pageWith('v=2&alg=neighbours&n=300&edges=0-1');
  await page.changeControl((parsed) => controls(parsed)[1].changesFor('complete'));
  assert.equal(page.store.run()?.trace.header.n, 144);
});

slowTest('a file that cannot be used leaves the run alone', async () => {
  const star = Array.from({ length: 10_000 }, (_, id) => `0 ${id}`).join('\n');
  for (const [content, reason] of /** @type {[BlobPart, RegExp][]} */ ([
    ['', /is empty/],
    [new Uint8Array([31, 139, 8, 0]), /not plain text/],
    [new Uint8Array([65, 32, 228]), /Line 1 is not valid UTF-8.*Windows-1252/],
    [new Uint8Array(100_000_000), /too large.*10,000,000/],
    ['*Vertices 2\n*Edges\n1 2', /Line 1 .* Pajek format, which is not supported/],
    ['\n1 2\n3', /Line 3 \(“3”\)/],
    [`${star}\n0 x`, /too many nodes.*10000/],
    [star, /messages/],
  ])) {
    const { notice, isSameRun } = await open('alg=gossip&n=2&payments=2000&gossip=flood', content);
    assert.match(notice, reason);
    assert.ok(isSameRun);
  }
});

test('the notice quotes the skipped header and the first edge', async () => {
  const { notice } = await open('alg=neighbours&n=2', 'id,source,target\n1,x,y');
  assert.match(notice, /“id,source,target” was skipped.* joins “x” and “y”/);
});

test('a title adds no nodes, and similar names are merged or reported', async () => {
  const list = 'Friends, class 7b\nsource,target\nAnn,Zoë\nZoe\u0308,ann';
  const { given, notice } = await open('alg=neighbours&n=2', list);
  assert.deepEqual([given.edges, given.names], ['0-1,1-2', 'Ann,Zoë,ann']);
  assert.match(notice, /“Ann” and “ann”, differ.*a title \(“Friends, class 7b”\).* was skipped/);
});

test('the notice warns that lines with a 0 count as edges', async () => {
  const { given, notice } = await open('alg=neighbours&n=2', 'ego,alter,tie\n1,2,1\n1,3,0\n2,3,0');
  assert.equal(given.edges, '0-1,0-2,1-2');
  assert.match(notice, /2 lines have a 0 in an extra column\. Such lines still count as edges/);
});

test('addresses as labels do not make a file a scenario', async () => {
  for (const [name, text, kind] of [
    ['links.csv', 'w?v=1,w?v=2', 'edges'],
    ['links.csv', 'v=1,v=2', 'edges'],
    ['links.txt', 'https://example.org/w?v=1&t=2 https://example.org/w?v=2', 'edges'],
    ['run.txt', 'https://example.org/#view=events&v=2&alg=om&n=4', 'scenario'],
    ['run.txt', 'https://example.org/#v=2&z=abc', 'scenario'],
    ['run.txt', 'n=4&alg=om', 'scenario'],
  ])
    assert.equal((await readFile(new File([text], name))).kind, kind, text);
});
