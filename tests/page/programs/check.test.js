// Check on the page, with the real core: what is checked, and what the result says.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { cross } from 'd3-array';
import { modelText } from '../../../www/programs/checker/view.js';
import { counterexampleStepText, violationText } from '../../../www/i18n/core-texts.js';
import { setLanguage, t } from '../../../www/i18n/index.js';
import { LIBRARY } from '../../../www/programs/library.js';
import { scenarioOfDraft } from '../../../www/programs/settings.js';
import { scenarioOf } from '../support/library.js';
import { showsCounterexample } from '../../../www/store/counterexample.js';
import {
  scenarioToCheck,
  isCheckResultCurrent,
} from '../../../www/programs/checker/fault-model.js';
import { EXAMPLES } from '../../../www/store/examples.js';
import { withParams } from '../../../www/scenario/text.js';
import { buttonText, result, searchResult } from '../../../www/programs/checker/view.js';
import { displayedStory } from '../../../www/views/story/displayed.js';
import { runCheck } from '../../../www/programs/checker/job.js';
import { pageWithPrograms } from '../support/commands.js';
import { ask, call, parse } from '../support/core.js';
import { sentenceIn } from '../support/store.js';
import { markupOf } from '../support/template.js';
import { IS_LONG } from '../support/level.js';
import { slowTest } from '../support/slow-test.js';

const RUN =
  'v=2&alg=program&n=4&faulty=0&strategy=flip&inputs=a,a,a,a&seed=9&loss=0.1&problem=agreement';
/** @type {Pick<import('../../../www/worker/pool.js').Pool, 'request'>} */
const pool = { request: async (request) => call(request) };

/** @param {number} runs */
const seriesOf = (runs) =>
  call({ check_plan: { from: 0 } })
    .slice(0, 1)
    .map((series) => ({ ...series, runs: { start: 0, end: runs } }));

/**
 * @param {string} text
 * @param {number} runs
 */
const reportOf = (text, runs) =>
  runCheck(pool, text, seriesOf(runs), new AbortController().signal, () => {});

/**
 * @param {string} text
 * @param {number} runs
 */
const searched = (text, runs) => call({ check_series: { text, series: seriesOf(runs)[0] } });

/**
 * @param {string} name of a wrong program
 * @param {string} scenario the run on the page
 */
function textOf(name, scenario) {
  const text = readFileSync(new URL(`../../data/corpus/wrong-${name}.py`, import.meta.url), 'utf8');
  const edited = scenarioOfDraft({ text, base: scenario });
  const state = { scenario: edited, preview: parse(edited), check: {} };
  return scenarioToCheck(/** @type {any} */ (state));
}

test('tasks find the same run as one search, and its link is checked in the same model', async () => {
  const text = textOf('paxos-own-value', RUN);
  const { runs, scenario } = await reportOf(text, 500);
  const found = searched(text, 500).finding;
  assert.equal(runs - 1, found?.forks.at(-1)?.run ?? found?.first);
  const page = await visit(scenario ?? '');
  const again = await reportOf(scenarioToCheck(page.state()), 500);
  assert.deepEqual([again.runs, again.scenario], [runs, scenario]);
});

test('a program can be checked from each algorithm of the library, in its graph', () => {
  const graphOf = (/** @type {string} */ text) => parse(text).parsed?.values.topo;
  for (const scenario of LIBRARY.map((algorithm) => scenarioOf(algorithm))) {
    const text = textOf('always-a', withParams(scenario, { inputs: null }));
    assert.doesNotThrow(() => searched(text, 2), scenario);
    assert.equal(graphOf(text), graphOf(scenario));
  }
});

test('counterexamples of different properties are told in sentences', async () => {
  const expected = {
    'always-a': /decided a, although all honest nodes started with b/,
    'order-in-a-field': /is Byzantine/,
    'student-endless-retry': /have not (decided|committed)/,
    'student-logs-differ': /“logs agree” does not hold/,
  };
  for (const [name, pattern] of Object.entries(expected)) {
    const { model, story, violation } = await reportOf(textOf(name, RUN), 200);
    assert.ok(violation, name);
    assert.match(
      [modelText(model), ...story.map(counterexampleStepText), violationText(violation)].join(' '),
      pattern,
    );
  }
});

/**
 * @param {string} scenario
 * @param {object} [check]
 * @returns {any}
 */
const stateOf = (scenario, check = {}) => ({
  scenario,
  preview: parse(scenario),
  program: { text: '# bivouac: n=9 faults=crash' },
  check,
});

test('each example of a built-in algorithm can be checked', () => {
  for (const { text } of EXAMPLES) {
    const state = stateOf(text);
    if (!state.preview.ok || state.preview.parsed.has_program) continue;
    if (state.preview.parsed.cost.band !== 'draw') continue;
    assert.doesNotThrow(() => searched(scenarioToCheck(state), 0), text);
  }
});

/**
 * A page with a run, and its commands.
 * @param {string} scenario
 * @param {any} [workers]
 */
async function visit(scenario, workers = pool) {
  const page = await pageWithPrograms(scenario, { pool: workers });
  return { ...page.store, ...page };
}

/** @param {import('../../../www/pkg/types.js').Series} series */
const withoutFinding = ({ runs: { start, end }, ...series }) => ({
  ...series,
  runs: { start: end, end },
  tried: series.tried + end - start,
});

/**
 * Workers whose random runs find nothing at once. The report comes only after a stop.
 * @param {() => void} onWaiting
 */
const endlessPool = (onWaiting) => ({
  /**
   * @param {any} request
   * @param {any} options
   */
  async request(request, { signal } = {}) {
    if (request.check_series) return withoutFinding(request.check_series.series);
    if (!request.check || request.check.is_stopped) return call(request);
    return new Promise((_, reject) => {
      signal.addEventListener('abort', () => reject({ code: 'STOPPED' }));
      onWaiting();
    });
  },
});

test('OM(1) fails among three, and its counterexample leaves the model as it was', async () => {
  const base = 'v=2&alg=om&n=3&faulty=1&order=retreat&strategy=honest';
  const page = await visit(base);
  await page.check();
  assert.match(markupOf(result(page.state().check)), /A violation of “validity”.*1 of 3 nodes/s);
  assert.ok(showsCounterexample(page.state()) && isCheckResultCurrent(page.state()));
  assert.match(sentenceIn(page), /did not follow the loyal commander’s order/);
  const story = displayedStory(page.state(), page.run()).map(({ text }) => text);
  assert.match(story.join(), /General \d is a traitor/);
  assert.doesNotMatch(story.join(), /Node|relay|Byzantine/);
  await page.openRun(base);
  assert.ok(!showsCounterexample(page.state()));
});

test('after a counterexample, Run returns to the run that the reader had set up', async () => {
  const base = 'v=2&alg=missing-line&n=4&faulty=3&strategy=equivocate';
  const page = await visit(base);
  await page.check();
  assert.match(page.state().scenario, /schedule=/);
  await page.runProgram();
  assert.equal(page.state().scenario, base);
});

test('a counterexample does not open while the reader writes again', async () => {
  const page = await visit('v=2&alg=missing-line&n=4', {
    request(/** @type {any} */ request) {
      page.typeProgram('# I have an idea');
      return pool.request(request);
    },
  });
  await page.check();
  assert.ok(page.state().check.report?.violation && !showsCounterexample(page.state()));
  assert.equal(page.state().program.text, '# I have an idea');
});

test('Stop and another run end the wait for the report, and the result of the runs stays', async () => {
  for (const isLeft of [false, true]) {
    const stop = () => (isLeft ? page.openRun('v=2&alg=om&n=4') : page.stopCheck());
    /** @type {Awaited<ReturnType<typeof visit>>} */
    const page = await visit('v=2&alg=floodset&n=4', endlessPool(stop));
    await page.check();
    assert.match(markupOf(result(page.state().check)), /No violation.*not a proof.*was stopped/s);
  }
});

test('Stop gives the result so far, also if only a later series has a finding', async () => {
  for (const [alg, expected] of /** @type {const} */ ([
    ['floodset&n=4', /No violation was found in 40 runs\..*was stopped/s],
    ['om&n=3&t=1', /A violation of /],
  ])) {
    /** @type {Awaited<ReturnType<typeof visit>>} */
    const page = await visit(`v=2&alg=${alg}`, {
      // The first series never begins, and the second one never gets beyond 40 runs.
      async request(/** @type {any} */ request, /** @type {any} */ { signal, onProgress } = {}) {
        if (!request.check_series) return call(request);
        const { text, series } = request.check_series;
        if (series.runs.start === 5000) {
          const runs = { start: 5000, end: 5040 };
          onProgress(call({ check_series: { text, series: { ...series, runs } } }));
          queueMicrotask(page.stopCheck);
        }
        return new Promise((_, reject) => signal.addEventListener('abort', reject));
      },
    });
    await page.check();
    assert.match(markupOf(result(page.state().check)), expected);
  }
});

test('a check that finds nothing names its runs, and says that this is no proof', async (context) => {
  const check = /** @type {any} */ ({ report: await reportOf('alg=floodset', 50) });
  assert.match(
    markupOf(result(check)),
    /No violation was found in 50 runs\. This is not a proof of correctness\./,
  );
  context.after(() => setLanguage('en'));
  await setLanguage('de');
  assert.match(
    markupOf(result(check)),
    /In 50 Läufen .* Das ist kein Beweis für die Korrektheit\./,
  );
});

test('a check without a property says that there was nothing to check', async () => {
  const py = '# bivouac: f=1 faults=crash timing=sync problem=custom\ndef start(me): pass';
  const page = await visit(withParams('v=2&alg=program&n=3', { py }), {
    request: async (/** @type {any} */ request) =>
      request.check_series ? withoutFinding(request.check_series.series) : call(request),
  });
  await page.check();
  for (const shown of [result(page.state().check), Object.values(searchResult(page.state()))]) {
    assert.ok(markupOf(shown).includes(t('core-check.nothing')));
    assert.doesNotMatch(markupOf(shown), /check-held|No (failure|violation)/);
  }
});

// Lamport, Shostak and Pease (1982): OM(m) needs n > 3t and n > 2t + m (lemma 1), and both
// algorithms need m >= t.
test('a search without a finding has a tick only if there are enough generals and rounds', async () => {
  const workers = {
    request: async (/** @type {any} */ request) =>
      request.check_series ? withoutFinding(request.check_series.series) : call(request),
  };
  for (const alg of ['om', 'sm'])
    for (const [n, [m, t]] of cross([4, 6, 7], cross([1, 2], [1, 2]))) {
      const scenario = `v=2&alg=${alg}&n=${n}&m=${m}&t=${t}`;
      const page = await visit(scenario, workers);
      await page.check();
      const markup = markupOf(Object.values(searchResult(page.state()) ?? {}));
      const lack =
        alg === 'om' && n <= 2 * t + Math.max(m, t) ? 'generals' : m < t ? 'rounds' : undefined;
      assert.equal(markup.match(/proof requires more (\w+)/)?.[1], lack, scenario);
      assert.equal(markup.includes('check-held'), !lack, scenario);
    }
});

test('after a check without a result, Check goes on with further runs', async () => {
  /** @type {Awaited<ReturnType<typeof visit>>} */
  const page = await visit(
    'v=2&alg=floodset&n=4',
    endlessPool(() => page.stopCheck()),
  );
  for (const runs of [20_000, 40_000]) {
    await page.check();
    assert.equal(page.state().check.report?.runs, runs);
    assert.equal(buttonText(page.state(), 'check-start'), 'Check further');
  }
  await page.openRun('v=2&alg=om&n=4');
  assert.equal(buttonText(page.state(), 'check-start'), 'Check');
});

// tests/core/checker/job.rs compares the command and a lesson with the same file.
slowTest(
  'the page gives the stored results, and a lesson shows the same counterexample',
  async () => {
    const read = (/** @type {string} */ file) =>
      readFileSync(new URL(`../../data/checks/${file}`, import.meta.url), 'utf8');
    const stored = JSON.parse(read('results.json'));
    for (const name of IS_LONG ? Object.keys(stored) : ['random', 'right']) {
      const page = await visit('v=2&alg=program&n=4');
      page.typeProgram(read(`${name}.py`));
      await page.checkEdit();
      const { text, report } = page.state().check;
      assert.deepEqual({ ...report, ...stored[name] }, report, name);
      if (report?.scenario)
        assert.equal(ask('breaks in 20000 tries with t=1', text).scenario, report.scenario);
    }
  },
);

test('a counterexample names both rounds of a late lie, and a changed decision in its heading', async (context) => {
  const late = readFileSync(
    new URL('../../data/fairness/claimed-round.py', import.meta.url),
    'utf8',
  );
  const { story } = await reportOf(`alg=program&rounds=2&py=${encodeURIComponent(late)}`, 500);
  assert.match(
    story.map(counterexampleStepText).join('\n'),
    /, round=1\) from node \d in round 2\./,
  );

  const model = 'n=2&f=0&faults=crash&timing=sync&problem=custom';
  const fickle = encodeURIComponent("def start(me): me.decide('a'); me.decide('b')");
  const report = await reportOf(`alg=program&${model}&py=${fickle}`, 1);
  const heading = markupOf(result(/** @type {any} */ ({ report })));
  assert.match(heading, /A violation of “irrevocability of decisions”/);

  context.after(() => setLanguage('en'));
  await setLanguage('de');
  assert.match(
    story.map(counterexampleStepText).join('\n'),
    /, round=1\) von Knoten \d in Runde 2\./,
  );
  assert.match(
    markupOf(result(/** @type {any} */ ({ report }))),
    /Verletzung von „Unwiderruflichkeit/,
  );
});
