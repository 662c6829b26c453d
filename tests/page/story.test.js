// The stories of real runs. They are compared with the core's report and with the trace.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setLanguage } from '../../www/i18n/index.js';
import { EXAMPLES } from '../../www/store/examples.js';
import { tickOf } from '../../www/trace/time.js';
import { entryHeadline } from '../../www/views/story/headline.js';
import { displayedStory, listedEntries } from '../../www/views/story/displayed.js';
import { badges, verdictLabel, verdicts } from '../../www/views/verdicts.js';
import { PLAIN_VIOLATIONS } from './claims/oracles/shared/verdicts.js';
import { parse } from './support/core.js';
import { sampleOf } from './support/level.js';
import { endingOf, load, momentOf, storeAt } from './support/store.js';
import { sentenceAt, storyTexts, textOf } from './support/store.js';
import { markupOf } from './support/template.js';

/** @import { Run } from '../../www/trace/run.js' */

const DOUBLE_SPEND = 'v=2&alg=lottery&n=8&t=1&strategy=private&power=0.4&confirmations=2';

test('a story tells only what has happened, in its order', () => {
  const told = (/** @type {string} */ keys) => storyTexts(load(`v=2&alg=${keys}`)).join(' ');
  assert.doesNotMatch(told('raft&n=5&t=3'), /Node (\d) crashed\. Node \1 became/);
});

test('a violation shows from the first wrong decision on', () => {
  const run = load('v=2&alg=om&n=7&t=2&rule=flat');
  const tick = momentOf(run, 'first-wrong-decision');
  assert.notEqual(run.index.verdict(tick - 1, 'validity').verdict, 'violated');
  assert.equal(run.index.verdict(tick, 'validity').verdict, 'violated');
});

test('a link can name the first and the last decision', () => {
  const py = encodeURIComponent(`
def start(me): me.wake_in(10 * (me.id + 1), 'decide')
def wake(me, name): me.decide('a')`);
  const run = load(`v=2&alg=program&n=3&py=${py}`);
  assert.equal(momentOf(run, 'first-decision'), tickOf({ ms: 10 }));
  assert.equal(momentOf(run, 'last-decision'), tickOf({ ms: 30 }));
});

test('a story uses the names that the scenario gives', () => {
  const story = storyTexts(load('v=2&alg=om&n=4&t=1&names=,Bob,Eve')).join(' ');
  assert.match(story, /General Bob/);
  assert.doesNotMatch(story, /General [12]/);
});

test('punctuation in a name does not end a headline', () => {
  for (const name of ['Dr.%20No', 'Jr.', 'Who%3F%202']) {
    const run = load(`v=2&alg=om&n=4&t=1&names=,${name}`);
    assert.match(sentenceAt(run, momentOf(run, 'first-lie')), / lied: .* retreat\.$/);
  }
});

test('a badge is a plain statement, and in a narrow bar one stands for all', () => {
  const labels = (/** @type {string} */ text) =>
    badges(load(text), Infinity).map(({ label }) => label);
  assert.deepEqual(labels(DOUBLE_SPEND), [
    'Common prefix',
    'A confirmed block was not final',
    'A coin was spent twice',
  ]);
  assert.ok(labels('v=2&alg=om&n=4&faulty=0').includes('Validity does not apply'));
  const noProperties = { properties: [], settings: {} };
  assert.equal(verdictLabel(noProperties, 'error', 'violated'), 'The program has an error');
  const raft = storeAt('v=2&alg=raft&n=3&requests=on', 1);
  const count = raft.run()?.trace.header.properties.length ?? 0;
  assert.ok(count > 4);
  const shown = markupOf(verdicts(raft.state(), raft.run(), 200));
  assert.match(shown, new RegExp(`<button.* and ${count - 1} more hold</span></button>`, 's'));
  const broken = storeAt('v=2&alg=om&n=3&t=1', 1);
  const shownIn = (/** @type {number} */ width) =>
    markupOf(verdicts(broken.state(), broken.run(), width));
  assert.match(shownIn(200), /Validity is violated<.span><.button>/);
  assert.doesNotMatch(shownIn(600), /popovertarget="verdict-list/);
});

/** Settings of each family, and how long its runs take in ms. Faults come in this time. */
const FAMILIES = {
  generals: [
    ['om&n=4&t=1&strategy=equivocate', 60],
    ['om&n=6&t=2&faulty=random&strategy=split', 250],
    ['om&n=5&t=1&rule=flat&strategy=silent&loss=0.1', 80],
    ['two-generals&n=2&rounds=5', 40],
  ],
  votes: [
    ['neighbours&n=16&t=2&strategy=equivocate', 900],
    ['neighbours&n=12&graph=ring&update=sync&stop=decided', 100],
    ['majority&n=7&t=2&strategy=same&values=3', 40],
    ['ben-or&n=6&t=1&rounds=20', 80],
  ],
  payments: [
    ['lottery&n=4&t=1&strategy=private&power=0.4&confirmations=2&blocks=8', 6000],
    ['lottery&n=5&t=1&strategy=selfish&power=0.4&confirmations=2&blocks=8', 6000],
    ['lottery&n=5&client=conflicting&payments=2&confirmations=1&blocks=6&delay=300ms', 5000],
    ['gossip&n=9&t=2&gossip=push&signatures=off&client=conflicting', 40],
  ],
  programs: [
    ['raft&n=3&requests=on&until=800ms', 500],
    ['floodset&n=4&f=0', 10],
    ['phase-king&n=4&t=1&faulty=random&strategy=equivocate', 40],
    ['paxos&n=3&until=600ms', 40],
    ['abd&n=3&commands=2&constants=WRITE_BACK%3A0', 100],
  ],
};

/**
 * @param {(string | number)[][]} kinds
 * @param {number} seed
 */
function scenarioOf(kinds, seed) {
  const [keys, ms] = kinds[seed % kinds.length];
  const at = (/** @type {number} */ prime) => 1 + ((seed * prime) % Number(ms));
  const [early, late] = [at(7919), at(7919) + at(104_729)];
  const schedule = [
    `crash-1-at-${early}ms`,
    `crash-0-at-${early}ms,restart-0-at-${late}ms`,
    `isolate-1-at-${early}ms,heal-at-${late}ms`,
    `isolate-0-at-${early}ms`,
    'drop-0-to-1-msg-1',
  ][seed % 5];
  return `v=2&alg=${keys}&seed=${seed}&schedule=${schedule}`;
}

/**
 * @param {Run} run
 * @param {string} text its scenario
 */
function compareWithReport(run, text) {
  const { header } = run.trace;
  const story = run.ui.story(run);
  const ticks = story.map(({ tick }) => tick);
  assert.deepEqual(
    ticks,
    ticks.toSorted((a, b) => a - b),
    text,
  );
  assert.deepEqual([ticks[0], ticks.at(-1)], [0, header.ticks], text);
  for (const entry of story) assert.match(textOf(entry), /^[^{}]+[.?”]$/, text);
  assert.doesNotMatch(storyTexts(run).join(), /undefined|null|NaN/, text);
  // Without faulty nodes, a win of the rarer value is reported as an ordinary outcome.
  const ordinary = run.report.violations.find(
    ({ reason }) =>
      reason === 'not_most_common' &&
      header.algorithm === 'neighbours' &&
      header.faulty.length === 0,
  );
  if (ordinary) assert.match(endingOf(run), /won, although more nodes started with/, text);
  const violations = run.report.violations.filter((one) => one !== ordinary);
  const violatedAt = violations.map((one) => Math.min(tickOf(one), header.ticks));
  /** @type {(said: string, property: string) => boolean} */
  const tells = (said, property) =>
    said.includes(verdictLabel(header, property, 'violated')) ||
    PLAIN_VIOLATIONS[property]?.test(said);
  violations.forEach(({ property }, i) => {
    const first = story.find((entry) => entry.failure && tells(textOf(entry), property));
    assert.equal(first?.tick, violatedAt[i], `${property}: ${text}`);
  });
  for (const { tick, failure } of story.slice(0, -1))
    assert.ok(!failure || violatedAt.includes(tick), text);
  const { failure = '', text: headline } = entryHeadline(story.at(-1));
  // A selfish miner's run ends on its share, and does not repeat an earlier violation.
  const endsOnShare = header.settings.strategy === 'selfish' && /^Attackers mined/.test(headline);
  const told = header.properties.filter(({ name }) => tells(failure, name));
  assert.deepEqual(
    told.map(({ name }) => run.report.verdict[name]),
    violations.length > 0 && !endsOnShare ? ['violated'] : [],
    text,
  );
  for (const { kind, tick } of run.index.faults.all)
    assert.ok(kind === 'request' || ticks.includes(tick), `${kind}: ${text}`);
}

/**
 * The last entry must not claim a success that a verdict denies, or the other way round.
 * @param {Run} run
 * @param {string} text its scenario
 */
function compareClaims(run, text) {
  const { verdict } = run.report;
  const last = endingOf(run);
  if (/agreed on \S+ after|loyal \w+ decided to/.test(last))
    assert.equal(verdict.convergence ?? verdict.agreement, 'held', text);
  if (/At most .* have the same chain/.test(last))
    assert.notEqual(verdict.same_chain, 'held', text);
  if (/the same chain, up to|all but the newest/.test(last))
    assert.notEqual(verdict.same_chain, 'violated', text);
}

const SEEDS = Array.from({ length: 200 }, (_, seed) => seed);

for (const [family, kinds] of Object.entries(FAMILIES)) {
  test(`a story has each fault and violation at its moment, and ends as the verdicts do: ${family}`, () => {
    let violated = 0;
    const seeds = sampleOf(SEEDS, { quick: 28, all: 7 });
    for (const text of seeds.map((seed) => scenarioOf(kinds, seed))) {
      const run = load(text);
      compareWithReport(run, text);
      compareClaims(run, text);
      violated += Math.sign(run.report.violations.length);
    }
    assert.ok(violated > seeds.length / 10 && violated < seeds.length, `${violated} violated`);
  });
}

const PLAYABLE = EXAMPLES.filter(({ text }) => parse(text).parsed.cost.band !== 'refuse');

test('every example has a short Story, and headlines of at most 100 characters', () => {
  for (const { name, text } of sampleOf(PLAYABLE, { quick: 16 })) {
    const store = storeAt(text, 0);
    const story = displayedStory(store.state(), store.run());
    for (const headline of story.map(entryHeadline).map(textOf))
      assert.ok(headline.length <= 100, headline);
    assert.ok(story.length >= 3 && story.length <= 14, `${name} has ${story.length} entries`);
  }
});

test('the examples have their stories in German, too', async (context) => {
  context.after(() => setLanguage('en'));
  await setLanguage('de');
  for (const { text } of sampleOf(PLAYABLE, { quick: 16, all: 4 }))
    assert.doesNotMatch(storyTexts(load(text)).join(' '), /\b(the|is|of|and)\b/, text);
});

test('the Story says that a message was rejected because it came before its round', () => {
  const run = load(
    'v=2&alg=om&n=4&t=1&messengers=lockstep&schedule=inject-3-to-2-round-2-says-r-at-0ms',
  );
  assert.match(storyTexts(run).join(' '), /General 2 rejected a message .* before its round/);
});

for (const [keys, caveat] of Object.entries({
  'lottery&n=4&faulty=3&strategy=private&power=40,30,20,10&delay=250ms&seed=215609996':
    /can get lucky and win/,
  'lottery&n=4&blocks=6&t=1&power=0.6&seed=56': /^If an attacker published its longer chain/,
  'neighbours&n=12&sample=1': /^A won, although more nodes started with B/,
  'neighbours&n=12&t=1&faulty=random&strategy=split&sample=1': /without checking whether faulty/,
  'neighbours&n=12&graph=ring': /always copies the lower-numbered/,
}))
  test(`the ending corrects what the verdicts of ${keys} suggest`, () => {
    assert.match(endingOf(load(`v=2&alg=${keys}`)), caveat);
  });

test('the Story lists a cycle, an agreement and a common decision only once', () => {
  for (const [keys, fact] of Object.entries({
    'neighbours&n=6&graph=ring&inputs=a,b,a,b,a,b&update=sync': /^In round/,
    'majority&n=7&t=2': /agree/,
    'ben-or&n=6&t=1': /decided/,
  })) {
    const scenario = `v=2&alg=${keys}`;
    const run = load(scenario);
    const entries = listedEntries(run.ui.story(run)).filter(({ text }) => fact.test(text));
    assert.equal(entries.length, 1, scenario);
  }
});

test('the sentence about an edit does not hide a failure at the same moment', () => {
  for (const keys of ['sm&n=4&t=1', 'sm&n=3&t=1']) {
    const run = load(`v=2&alg=${keys}&schedule=crash-1-at-5ms,restart-1-at-25ms`);
    const { ticks } = run.trace.header;
    const withEdit = sentenceAt(run, ticks, { edit: { kind: 'restart', node: 1, tick: ticks } });
    assert.ok(withEdit.startsWith(`${sentenceAt(run, ticks)} `), withEdit);
    assert.ok(run.report.violations.length > 0);
  }
});
