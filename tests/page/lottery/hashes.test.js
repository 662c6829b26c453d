// The oracles of the view "Blocks" and its figure. Each card is read from the markup, and its whole
// text is compared with one that follows from the record of the run and from Node's own SHA-256.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { BlockCopy, commandFor } from '../../../www/algorithms/lottery/blocks/editable-copy.js';
import { blocksView } from '../../../www/algorithms/lottery/blocks/view.js';
import { chainOf } from '../../../www/algorithms/lottery/chain.js';
import { t } from '../../../www/i18n/index.js';
import { availableFigures } from '../../../www/views/figures.js';
import { built } from '../../browser/support/site.js';
import { marksOf } from '../claims/observe.js';
import { isIn, lotteryOf } from '../claims/oracles/lottery/lottery.js';
import { randomScenario } from '../claims/oracles/lottery/scenarios.js';
import { hashedBlocksOf, recordOf } from '../claims/record.js';
import { call, parse } from '../support/core.js';
import { byLevel } from '../support/level.js';
import { chooser, FIRST_SEED } from '../support/random.js';
import { slowTest } from '../support/slow-test.js';
import { storeAt } from '../support/store.js';
import { markupOf } from '../support/template.js';

/** @import { Block, Lottery } from '../claims/oracles/lottery/lottery.js' */
/** @typedef {ReturnType<typeof readCard>} Card */

const THREE = 'v=2&alg=lottery&n=3&blocks=3&client=honest&confirmations=3&seed=4';
const ZEROS = '0'.repeat(64);

/** @param {string} line */
const sha256 = (line) => createHash('sha256').update(line).digest('hex');
/** @param {string} hash */
const short = (hash) => `${hash.slice(0, 10)}…`;
/** @param {string} markup */
const textIn = (markup) =>
  markup
    .replace(/<\/?b>/g, '')
    .replace(/<input.*?\.value=(.*?)\s+@input=>/gs, ' $1')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();

/** @param {string} line */
function smallestNonce(line) {
  const start = line.replace(/\d+$/, '');
  let nonce = 0;
  while (!sha256(start + nonce).startsWith('000')) nonce++;
  return nonce;
}

/** @param {string} markup */
function readCard(markup) {
  const text = textIn(markup);
  const [, name, origin] = /^Block (\w+).*? (height .*?\d m?s) /.exec(text) ?? [];
  const [, line = ''] = /printf %s '(.*)' \| sha256sum/.exec(text) ?? [];
  const [, parent, payments, nonce] =
    /^parent=(\w+) .*? payments=(.*) nonce=(\d+)$/.exec(line) ?? [];
  const isJoined = markup.includes('data-joined=true');
  return { text, name, origin, line, parent, payments, nonce, isJoined, hash: sha256(line) };
}

/**
 * @param {string} scenario
 * @param {(request: any) => Promise<unknown>} [query]
 */
function open(scenario, query = async (request) => call(request)) {
  const store = storeAt(scenario, 1);
  const run = /** @type {import('../../../www/trace/run.js').Run} */ (store.run());
  const commands = /** @type {any} */ ({ queryOnce: query });
  const render = () => markupOf(blocksView(store, run, copy));
  /** @type {BlockCopy} */
  const copy = new BlockCopy(commands, render);
  return {
    copy,
    blocks: chainOf(run).blocks,
    figure: async () =>
      marksOf((await availableFigures(run, store.state(), commands).blocks(true)).draw),
    async show(around = '', now = store.state().ticks) {
      Object.assign(store.state(), { now, stage: { around } });
      render();
      await setImmediate();
      const cards = render().match(/<div class="block-card".*?<\/div>/gs) ?? [];
      return { text: textIn(render()), cards: cards.map(readCard) };
    },
  };
}

/**
 * The lines that a card and its figure must have, apart from the verdict.
 * @param {Card} card
 * @param {Block} block
 * @param {boolean} isSecret
 */
const linesOf = ({ origin, parent, payments, nonce, hash }, { name, height, chain }, isSecret) => [
  `Block ${name}${isSecret ? ', secret' : ''}`,
  origin,
  `${height > 1 ? `Hash of block ${chain[height - 1].name}` : 'Start of chain'}: ${short(parent)}`,
  `Payments: ${payments}`,
  `Nonce: ${nonce}`,
  `Own hash: ${short(hash)}`,
];

/**
 * @param {Card} card
 * @param {string[]} lines
 * @param {string} verdict
 */
function assertText({ text, line, hash }, lines, verdict) {
  const start = lines.join(' ').replaceAll(':', '').replace('Own hash', 'Mine $&');
  assert.equal(
    text,
    `${start} ${verdict} Verify printf %s '${line}' | sha256sum ${hash} Copy command`,
  );
}

/**
 * @param {Card} card
 * @param {Block} block
 * @param {Lottery} lottery
 */
function assertContent(card, { height, miner, tick, payments }, lottery) {
  const paid = payments.map(
    ([id, version]) =>
      `no. ${lottery.payments.indexOf(id) + 1} to ${version === 'a' ? 'merchant' : 'other'}`,
  );
  assert.equal(card.payments.replace(/ \(\d+\)/g, ''), paid.join(' + ') || 'none');
  assert.ok(card.line.includes(` height=${height} miner=${miner} time=${tick / 1000}ms `));
  assert.match(card.line, /^[ -~]+$/);
  assert.match(card.hash, /^000/);
  const [where, who, when] = card.origin.split(' · ');
  assert.deepEqual([where, who], [`height ${height}`, `miner ${miner}`]);
  const unit = when.endsWith('ms') ? 1e3 : 1e6;
  assert.ok(Math.abs(parseFloat(when.replaceAll(',', '')) - tick / unit) <= 0.5, when);
}

/**
 * @param {string} scenario
 * @param {import('../support/random.js').Pick} pick
 * @param {Set<string>} seen collects the special cases that the scenario has shown
 */
async function checkRun(scenario, pick, seen) {
  const lottery = lotteryOf(recordOf(scenario));
  const printed = new Map(hashedBlocksOf(scenario).map((row) => [row.block, row]));
  assert.deepEqual(
    [...printed.keys()],
    lottery.blocks.slice(1).map(({ id }) => id),
  );
  const page = open(scenario);
  for (const isChosen of [false, true, true]) {
    const { tick } = pick(...lottery.blocks);
    const mined = lottery.mined(tick).slice(1);
    const selected = isChosen ? pick(...mined) : undefined;
    const { text, cards } = await page.show(selected?.name, tick);
    assert.equal(text.includes('No blocks have been mined yet.'), mined.length === 0);
    if (mined.length === 0) continue;
    const shown = cards.map(({ name }) => /** @type {Block} */ (lottery.named(name)));
    assert.ok(shown.some((block) => (selected ? block === selected : block.tick === tick)));
    const isSibling = (/** @type {Block} */ block) =>
      block !== selected && block.chain.at(-2) === selected?.chain.at(-2);
    assert.equal(shown.some(isSibling), mined.some(isSibling));
    if (shown.some(isSibling)) seen.add('fork');
    const figure = (await page.figure()).flatMap((mark) => mark.text ?? []);
    cards.forEach((card, i) => {
      const block = shown[i];
      const parent = block.chain[block.height - 1];
      const { line, hash } = card;
      assert.ok(mined.includes(block) && (!card.isJoined || shown.includes(parent)));
      assert.deepEqual(printed.get(block.id), {
        block: block.id,
        height: `${block.height}`,
        line,
        hash,
      });
      assert.equal(card.parent, block.height > 1 ? sha256(printed.get(parent.id)?.line) : ZEROS);
      assertContent(card, block, lottery);
      if (lottery.isSecret(tick, block)) seen.add('secret');
      const lines = linesOf(card, block, lottery.isSecret(tick, block));
      assertText(card, lines, '✓ Starts with 000.');
      const drawn = figure.splice(0, lines.length);
      // A figure may shorten a list of payments.
      assert.deepEqual(block.payments.length > 1 ? drawn.with(3, lines[3]) : drawn, lines);
    });
    assert.equal(Number(cards[0].nonce), smallestNonce(cards[0].line));
  }
}

test('in random runs, every shown hash is real, and the figure and the CLI agree', async () => {
  const seen = new Set();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + byLevel(8, 15, 300); seed++) {
    const pick = chooser(seed);
    const scenario = `${randomScenario(pick)}&seed=${seed}`;
    if (parse(scenario).errors.length > 0) continue;
    await checkRun(scenario, pick, seen).catch((cause) => {
      throw new Error(scenario, { cause });
    });
  }
  assert.deepEqual([...seen].sort(), ['fork', 'secret']);
});

slowTest(
  'after random edits, each verdict and the count of invalid blocks follow from the lines',
  async () => {
    const scenario = 'v=2&alg=lottery&n=4&block_time=30ms&blocks=7';
    const blocks = lotteryOf(recordOf(scenario)).blocks.slice(1);
    const page = open(scenario);
    const pick = chooser(1);
    const remined = new Set();
    const seen = new Set();
    for (let step = 0; step < 30; step++) {
      const cards = new Map();
      for (const block of blocks)
        cards.set(
          block,
          (await page.show(block.name)).cards.find(({ name }) => name === block.name),
        );
      /** @type {Block[]} */
      const invalid = [];
      for (const [block, card] of cards) {
        const parent = block.chain.at(-2);
        const flaw = [
          card.parent !== (cards.get(parent)?.hash ?? ZEROS) &&
            `✗ Broken link: block ${parent.name} has changed.`,
          !card.hash.startsWith('000') && '✗ Does not start with 000.',
          invalid.some((other) => isIn(other, block)) && '✗ Follows an invalid block.',
        ].find(Boolean);
        if (flaw) invalid.push(block);
        const verdict = flaw || '✓ Starts with 000.';
        seen.add(verdict.slice(0, 5));
        const tries = remined.has(block) && (smallestNonce(card.line) + 1).toLocaleString('en');
        assertText(
          card,
          linesOf(card, block, false),
          tries ? `${verdict} Found after ${tries} attempts.` : verdict,
        );
      }
      const count = invalid.length
        ? `${invalid.length} blocks? \\w+ invalid`
        : 'all blocks are valid';
      if (step > 0) assert.match((await page.show()).text, RegExp(`In your copy, ${count}`));
      const block = pick(invalid[0], undefined) ?? pick(...blocks);
      const position = blocks.indexOf(block);
      if (pick(true, true, false)) {
        remined.add(block);
        await page.copy.mine(page.blocks[position]);
      } else {
        remined.delete(block);
        await page.copy.edit(position, pick({}, { payments: `${step}` }), pick('7', undefined));
      }
    }
    assert.equal(seen.size, 4);
  },
);

test('a nonce is a whole number of 32 bits, and anything else gets a message', async () => {
  const { copy, show } = open(THREE);
  await show();
  const good = ['0', ' 007 ', '1,000', '4294967295'];
  for (const nonce of [...good, '', '-1', '1.5', '0x1', '٣', '4294967296', '9'.repeat(400)]) {
    await copy.edit(0, {}, nonce);
    const [card] = (await show()).cards;
    if (good.includes(nonce)) assert.equal(card.nonce, String(Number(nonce.replace(',', ''))));
    else
      assert.match(card.text, /Own hash ✗ The nonce must be a whole number from 0 to 4294967295.$/);
  }
});

test('a late answer replaces neither what was typed meanwhile, nor a reset', async () => {
  /** @type {(() => void)[]} */
  const waiting = [];
  const { copy, show, blocks } = open(THREE, async (request) =>
    request.hash_block
      ? new Promise((resolve) => waiting.unshift(() => resolve(call(request))))
      : call(request),
  );
  const original = await show();
  copy.mine(blocks[0]);
  copy.edit(0, { payments: 'typed' }, '5');
  for (const answer of waiting) answer();
  assert.match((await show()).cards[0].text, /Payments typed Nonce 5 .*=typed nonce=5'/);
  copy.mine(blocks[0]);
  copy.edits.clear();
  waiting[0]();
  assert.deepEqual(await show(), original);
});

test('the notice about the copied command says which shell it needs', () => {
  for (const isCopied of [true, false])
    assert.match(t('hashes-copied', { isCopied }), /Unix shell/);
});

const hasShell = spawnSync('sh', ['-c', 'command -v sha256sum']).status === 0;

test('a shell prints the shown hash, whatever was typed', { skip: !hasShell }, async () => {
  const { copy, show } = open(THREE);
  await show();
  for (const payments of [
    "'; echo broken; '",
    '$(echo a) `echo b` $HOME !! "*" #',
    "\\' \\\\ \\n %s %n \\",
    'a\nb\r\0\x03\x1b[201~',
    'ü 🪙 \ud800 \u202e',
    '',
  ]) {
    await copy.edit(0, { payments });
    const { line = '', hash } = copy.get(0)?.hashed ?? {};
    assert.doesNotMatch(line, /\p{Cc}/u);
    // On Windows, sha256sum marks its input as binary, with `*-`.
    assert.match(String(execFileSync('sh', ['-c', commandFor(line)])), RegExp(`^${hash} [ *]-\n$`));
  }
});

/** @param {string} scenario */
const printBlocks = (scenario) =>
  spawnSync(built('debug/bivouac'), ['run', scenario, '--format', 'blocks'], { encoding: 'utf8' });

slowTest('the view and the CLI end at height 1,000, and say so', async () => {
  const scenario = 'v=2&alg=lottery&n=1&blocks=1005';
  const { stdout, stderr } = printBlocks(scenario);
  assert.match(stderr, /height 1000, so the output omits 5 blocks\./);
  const { show } = open(scenario);
  const limit = /only up to height 1,000\./;
  assert.doesNotMatch((await show('999')).text, limit);
  const { text, cards } = await show('1000');
  assert.match(text, limit);
  assert.ok(stdout.endsWith(`,1000,${cards[1].line},${cards[1].hash}\n`));
  assert.match((await show()).text, limit);
});

test('the CLI prints no blocks for another algorithm', () => {
  const { status, stdout, stderr } = printBlocks('v=2&alg=om&n=4');
  assert.deepEqual([status, stdout], [2, '']);
  assert.match(stderr, /`--format blocks` requires `alg=lottery`, but this scenario uses `alg=om`/);
});
