// The slides of the lectures leave to the class what their notes ask of it, and their runs show what
// the texts promise.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { withParams } from '../../www/scenario/text.js';
import { plainText } from '../../www/ui/values.js';
import { currentHeadline } from '../../www/views/story/headline.js';
import { recordOf } from './claims/record.js';
import { DECKS } from './support/decks.js';
import { lessonPage } from './support/lesson-page.js';
import { storeAt } from './support/store.js';

/** What a note asks of the class, up to the end of the sentence. */
const TASK = /\b(ask|let the class) [^.]*/i;

/**
 * The words that would give away the answer to each task.
 * @type {Record<string, RegExp>}
 */
const ANSWER_BY_TASK = {
  'Let the class count the votes of General 2': /twice|two|2 : 1|attacks/,
  'ask what has changed': /expose|proof|prove/,
  'Ask for its chance to win': /half|50|degree/,
  'Ask who will win most blocks in the long run, and who will win the next one': /miner \d/i,
  'Ask why Bitcoin aims at ten minutes': /waste|stale|fork/,
  'Let the class guess what share of them stays in the chain': /\d|half|third|quarter/,
  'ask what it could have known': /nothing|cannot/,
};

/**
 * The headline with which a slide opens. Returns null for a chart, which is there to be read, and
 * for a lesson's own task, whose answer the lesson hides.
 * @param {string} fragment
 */
async function openingHeadline(fragment) {
  const params = new URLSearchParams(fragment);
  if (params.get('view') === 'many-runs') return null;
  const [name, step = 1] = params.get('lesson')?.split('.') ?? [];
  const page = lessonPage({ prefersReducedMotion: true });
  if (name) await page.control.open(name, Number(step) - 1);
  if (name && page.phase() !== 'done') return null;
  const store = name ? page.store : storeAt(withParams(fragment, { view: null }), 0);
  return plainText(currentHeadline(store.state(), store.run()).text);
}

test('no slide with a run opens with the answer to what its note asks', async () => {
  const spoilers = [];
  for (const { title, note, fragment } of DECKS.flatMap(({ slides }) => slides)) {
    const task = TASK.exec(note)?.[0];
    const headline = task && fragment && (await openingHeadline(fragment));
    if (!headline) continue;
    assert.ok(ANSWER_BY_TASK[task], `add the answer to "${task}"`);
    spoilers.push(...[title, headline].filter((text) => ANSWER_BY_TASK[task].test(text)));
  }
  assert.deepEqual(spoilers, []);
});

for (const path of ['README.md', 'docs/algorithms.md', 'docs/decks/lottery.md']) {
  test(`the double spender of ${path} is behind when the merchant ships, and wins`, () => {
    const text = readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
    for (const link of text.match(/v=2&\S*strategy=private[^\s)]*/g) ?? assert.fail('no link')) {
      const run = recordOf(link);
      const [shipment] = run.all('ship');
      const blocks = run.all('mine').filter(({ tick }) => tick <= shipment.tick);
      const secret = blocks.filter(({ node }) => run.faulty.includes(node));
      // The round of a block is its height.
      assert.ok(secret.length < Math.max(...blocks.map(({ round }) => round)), link);
      assert.equal(run.report.measures.shipped_lost, 1, link);
    }
  });
}
