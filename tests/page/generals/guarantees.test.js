// What the page and the CLI say about the guarantees of OM(m) and SM(m), compared with a search of
// all lies, for up to six generals, two traitors and m = 2. The CLI needs `cargo build`.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { cross, range } from 'd3-array';
import { offer } from '../../../www/algorithms/generals/controls.js';
import { scenarioToCheck } from '../../../www/programs/checker/fault-model.js';
import { searchResult } from '../../../www/programs/checker/view.js';
import { decode } from '../../../www/trace/decode.js';
import { conditionList } from '../../../www/ui/cost.js';
import { boundText } from '../../../www/views/many-runs/texts.js';
import { built } from '../../browser/support/site.js';
import { pageWithPrograms } from '../support/commands.js';
import { parse, sample } from '../support/core.js';
import { sampleOf } from '../support/level.js';
import { endingOf, load, sentenceAt, violationHelpOf } from '../support/store.js';
import { markupOf } from '../support/template.js';
import { slowTest } from '../support/slow-test.js';
import { canDefeat, placements, tolerates } from './all-lies.js';

const RULES = {
  recursive: 'alg=om',
  flat: 'alg=om&rule=flat',
  'flat-first': 'alg=om&rule=flat&tie=first',
  signed: 'alg=sm',
};

const GUARANTEE_WORDS = /tolerate|guarantee|safe|enough|too few|needs/;

/** Every army that a scenario allows, with whether it is safe against any t traitors. */
const CELLS = cross(Object.entries(RULES), cross(range(1, 7), cross(range(3), range(3))))
  .map(([[rule, keys], [n, [m, t]]]) => ({ rule, n, m, t, text: `v=2&${keys}&n=${n}&m=${m}` }))
  .filter(({ n, m, t }) => m <= Math.max(n - 2, 0) && t <= n)
  .map((cell) => ({ ...cell, isSafe: tolerates(cell, cell.t) }));

/** @typedef {(typeof CELLS)[number]} Cell */

/**
 * Whether the proofs apply to the rule, and two generals are loyal, so that there is something to
 * guarantee. The page then has to say whether the army is safe.
 * @param {Cell} cell
 */
const needsAnswer = ({ rule, n, t }) => !rule.startsWith('flat') && n - t >= 2;

/**
 * The scenarios of a cell in which the faulty generals lie, do no harm, or crash.
 * @param {Cell} cell
 */
const scenariosOf = ({ text, n, t }) =>
  placements(n, t).flatMap((faulty) => [
    `${text}&faulty=${faulty}`,
    `${text}&faulty=${faulty}&strategy=honest`,
    `${text}&order=retreat&schedule=${faulty.map((id) => `crash-${id}-at-0ms`)}`,
  ]);

/** @param {string[]} args */
const cli = (...args) => spawnSync(built('debug/bivouac'), args);

test('the search agrees with the results of Lamport, Shostak and Pease', () => {
  const oral = (/** @type {number} */ n, /** @type {number} */ m) =>
    tolerates({ rule: 'recursive', n, m }, m);
  assert.deepEqual([oral(3, 1), oral(4, 1), oral(6, 2), oral(7, 2)], [false, true, false, true]);
  for (const cell of CELLS.filter(({ rule, m, t }) => rule === 'signed' && t <= m))
    assert.ok(cell.isSafe, cell.text);
});

test('How it works and Many runs claim a guarantee exactly where no lies succeed', () => {
  for (const cell of CELLS)
    for (const text of scenariosOf(cell)) {
      const conditions = markupOf(conditionList(parse(text).parsed));
      const claims = !conditions.includes('condition-broken');
      assert.equal(boundText(sample(text, 'all', 1)) === '', claims, text);
      if (claims || needsAnswer(cell)) assert.equal(claims, cell.isSafe, text);
      // One condition alone neither gives nor denies a guarantee.
      assert.doesNotMatch(conditions, GUARANTEE_WORDS, text);
    }
});

slowTest('a search without a finding gets a tick only where no lies succeed', async () => {
  const page = await pageWithPrograms('v=2&alg=om&n=4');
  const report = JSON.parse(
    String(cli('check', 'om', 'n=4', '--runs', '1', '--format', 'json').stdout),
  );
  for (const cell of CELLS) {
    await page.openRun(`${cell.text}&t=${cell.t}`);
    const state = page.store.state();
    const check = { ...state.check, report, text: scenarioToCheck(state) };
    const { summary, sentences } = searchResult({ ...state, check }) ?? assert.fail(cell.text);
    const claims = markupOf(summary).includes('check-held');
    if (claims || needsAnswer(cell)) assert.equal(claims, cell.isSafe, cell.text);
    assert.doesNotMatch(sentences, GUARANTEE_WORDS, cell.text);
  }
});

slowTest('the headline and the Story deny a guarantee exactly where some lies succeed', () => {
  for (const cell of CELLS)
    for (const text of scenariosOf(cell)) {
      const run = load(text);
      const hasFailed = run.report.violations.length > 0;
      const isWarned = /needs more/.test(sentenceAt(run, run.trace.header.ticks));
      const denies = hasFailed || isWarned;
      assert.equal(/This run breaks/.test(violationHelpOf(run) || endingOf(run)), denies, text);
      if (needsAnswer(cell)) assert.equal(denies, !cell.isSafe, text);
      else assert.ok(!denies || !cell.isSafe, text);
    }
});

test('the page asks for the fewest generals that are safe, and the offered army is safe', () => {
  for (const { text, rule, m, t } of CELLS.filter(needsAnswer)) {
    const run = load(`${text}&t=${t}`);
    const needed = (violationHelpOf(run) || endingOf(run)).match(/at least (\d+) generals/)?.[1];
    const isSafe = (/** @type {number} */ n) => tolerates({ rule, n, m: Math.max(m, t) }, t);
    if (needed) assert.deepEqual([isSafe(+needed - 1), isSafe(+needed)], [false, true], text);
    const { parsed } = parse(`${text}&t=${t}`);
    const offered = offer(parsed)?.changes;
    if (offered)
      assert.ok(
        tolerates({ rule, n: Number(offered.n ?? parsed.n), m: Number(offered.m) }, t),
        text,
      );
  }
});

slowTest(
  'the CLI finds a violation exactly where some lies succeed, and claims no guarantee',
  () => {
    for (const cell of sampleOf(CELLS, { quick: 7, all: 3 }))
      for (const traitors of placements(cell.n, cell.t)) {
        const text = `${cell.text}&${cell.t > 0 ? `faulty=${traitors}` : 't=0'}`;
        const isDefeated = canDefeat({ ...cell, traitors });
        const check = cli('check', text, '--runs', isDefeated ? '20000' : '50', '--threads', '1');
        assert.match(
          String(check.stdout),
          isDefeated ? /^A violation/ : /This is not a proof of correctness/,
          text,
        );
        const report = String(cli('run', text).stdout);
        assert.match(report, isDefeated ? /digest/ : /^agreement (?!.*violated)/m, text);
        assert.doesNotMatch(report + check.stdout, GUARANTEE_WORDS, text);
      }
  },
);

test('a trace from the CLI lists a broken bound exactly where some lies succeed', () => {
  for (const cell of sampleOf(CELLS, { quick: 7 }).filter(({ n, t }) => n - t >= 2)) {
    const { stdout } = cli('run', `${cell.text}&t=${cell.t}`, '--format', 'trace');
    const { header } = decode(new Uint8Array(stdout).buffer);
    const denies = header.broken_assumptions.some(({ name }) => name !== 'recursive_rule');
    if (denies || needsAnswer(cell)) assert.equal(denies, !cell.isSafe, cell.text);
  }
});
