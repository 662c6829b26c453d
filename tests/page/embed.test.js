// The parts of an embed, tested without a frame: which options it reads from its address, which
// messages it accepts, and how commands and events follow the state.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseRequest, homeOf } from '../../www/embed/request.js';
import { hiddenParts, readPresentation, withSeedLocked } from '../../www/embed/parameters.js';
import { BYTES_MAX, rateCounter, estimateSize } from '../../www/embed/port.js';
import { loopSection } from '../../www/embed/playback.js';
import { snippet } from '../../www/ui/embed-snippet.js';
import { reduce } from '../../www/store/reducer.js';
import { hasPart, INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { viewsOf } from '../../www/views/index.js';

const KNOWN = { preset: ['seven-two'], lang: ['en'] };
const read = (/** @type {string} */ query) => readPresentation(new URLSearchParams(query), KNOWN);
/** @param {string} query */
const problems = (query) => read(query).problems.map(({ code, key }) => `${code} ${key}`);

test('missing options have their defaults, and unknown ones are ignored', () => {
  const { options, problems } = read('colour=red&__proto__=1&constructor=2');
  assert.deepEqual(problems, []);
  assert.deepEqual(options, {
    controls: 'full',
    mode: 'explore',
    view: 'stage',
    theme: 'auto',
    dir: 'auto',
    autoplay: 'off',
    speed: 1,
    narration: 'on',
    slide: 'play',
    links: 'on',
    graded: 'off',
    seedlock: 'off',
    resize: 'off',
    'min-height': 240,
    'max-height': 2000,
  });
});

test('valid options are used', () => {
  const asked = read(
    'controls=none&autoplay&speed=0.25&from=10&to=20&preset=seven-two&lang=en' +
      '&origin=https://example.org&min-height=300&resize=auto',
  );
  assert.deepEqual(asked.problems, []);
  const { options } = asked;
  assert.deepEqual(
    [
      options.controls,
      options.autoplay,
      options.speed,
      options.from,
      options.to,
      options.preset,
      options.lang,
      options.origin,
      options['min-height'],
      options.resize,
    ],
    ['none', 'on', 0.25, 10, 20, 'seven-two', 'en', 'https://example.org', 300, 'auto'],
  );
});

test('an invalid option is reported, and its default is used', () => {
  assert.deepEqual(
    problems('controls=big&speed=3&from=-1&origin=example.org&preset=none&lang=xx'),
    [
      'E_VALUE controls',
      'E_VALUE speed',
      'E_VALUE from',
      'E_VALUE origin',
      'E_VALUE preset',
      'E_VALUE lang',
    ],
  );
  assert.equal(read('controls=big').options.controls, 'full');
  assert.match(read('controls=big').problems[0].message, /big.*full, basic, none.*full/);
  assert.deepEqual(problems('from=20&to=20'), ['E_VALUE to']);
  assert.equal(read('from=20&to=20').options.to, undefined);
  assert.deepEqual(problems('min-height=900&max-height=400'), ['E_VALUE max-height']);
  const { message } = read(`view=${'x'.repeat(1000)}`).problems[0];
  assert.ok(message.length < 250, message);
});

test('the address overrides the options in the page’s head', () => {
  const meta = 'controls=basic&theme=dark#v=1&alg=om&n=4';
  const inside = parseRequest('about:srcdoc', meta);
  assert.equal(inside.text, 'v=1&alg=om&n=4');
  assert.equal(read(String(inside.query)).options.controls, 'basic');
  const own = parseRequest('https://example.org/embed.html?controls=none#v=1&alg=om&n=7', meta);
  assert.equal(own.text, 'v=1&alg=om&n=7');
  assert.equal(read(String(own.query)).options.controls, 'none');
  assert.equal(read(String(own.query)).options.theme, 'dark');
  assert.equal(
    parseRequest('https://example.org/embed.html?s=v%3D1%26alg%3Dom%26n%3D5', '').text,
    'v=1&alg=om&n=5',
  );
  assert.equal(parseRequest('about:srcdoc', `#${'x'.repeat(300_000)}`).tooLong, true);
});

test('the link out of a frame leads to the whole page, or to the file itself', () => {
  assert.equal(
    homeOf('https://example.org/a/embed.html?x=1#v=1'),
    'https://example.org/a/embed.html',
  );
  assert.equal(homeOf('file:///home/embed.html?x=1#v=1'), 'file:///home/embed.html');
  assert.equal(homeOf('about:srcdoc'), null);
});

test('a message is measured without reading all of it, and must be plain data', () => {
  assert.ok(estimateSize({ ns: 'bivouac', v: 1, type: 'play', id: 1 }, BYTES_MAX) < 100);
  assert.ok(estimateSize({ scenario: 'x'.repeat(BYTES_MAX) }, BYTES_MAX) > BYTES_MAX);
  assert.ok(
    estimateSize(
      Array.from({ length: 1e6 }, () => 1),
      BYTES_MAX,
    ) > BYTES_MAX,
  );
  /** @type {any} */
  const circle = {};
  circle.circle = circle;
  for (const odd of [circle, new Map(), new ArrayBuffer(1), { a: 1n }, { a: new Date() }]) {
    assert.ok(estimateSize(odd, BYTES_MAX) > BYTES_MAX);
  }
});

test('messages are counted for each second', () => {
  let now = 0;
  const count = rateCounter(() => now);
  assert.deepEqual([count(), count(), count()], [1, 2, 3]);
  now = 1000;
  assert.equal(count(), 1);
});

test('a locked seed stays the same when a scenario is typed', () => {
  const lock = withSeedLocked(reduce);
  const state = { ...INITIAL_STATE, scenario: 'v=1&alg=om&n=4&seed=9' };
  /** @type {import('../../www/store/state.js').Action} */
  const typed = { type: 'draft', text: 'v=1&alg=om&n=5&seed=77', autoRun: true, editedField: null };
  assert.equal(lock(state, typed).draft, 'v=1&alg=om&n=5&seed=9');
  assert.equal(
    lock({ ...INITIAL_STATE, scenario: 'v=1&alg=om&n=4' }, typed).draft,
    'v=1&alg=om&n=5',
  );
  const other = lock(state, { type: 'open', from: 'gallery', text: 'v=1&alg=om&n=7&seed=3' });
  assert.equal(other.opened?.text, 'v=1&alg=om&n=7&seed=3');
});

test('a dialog, a panel or a tab that a frame does not show cannot be opened', () => {
  const frame = (/** @type {Parameters<typeof hiddenParts>} */ ...asked) => ({
    ...INITIAL_STATE,
    hiddenParts: hiddenParts(...asked),
  });
  const basic = frame('basic', 'stage', true);
  assert.equal(reduce(basic, { type: 'dialog', dialog: 'gallery' }).dialog, null);
  assert.equal(reduce(basic, { type: 'settings', open: true }).settingsOpen, false);
  const full = frame('full', 'stage', false);
  assert.equal(reduce(full, { type: 'dialog', dialog: 'share' }).dialog, null);
  assert.equal(reduce(full, { type: 'dialog', dialog: 'help' }).dialog, 'help');
  assert.equal(reduce(full, { type: 'view', view: 'map' }).view, 'inspector');
  const offered = viewsOf(full).map(({ name }) => name);
  for (const name of ['inspector', 'graph', 'spacetime', 'tree', 'log']) {
    assert.ok(offered.includes(name), name);
  }
  for (const name of ['map', 'sweep', 'algorithm']) assert.ok(!offered.includes(name), name);
});

test('with few controls another view takes the place of the stage', () => {
  const shown = (/** @type {string} */ controls, /** @type {string} */ view) =>
    ['stage', 'panel'].filter((part) =>
      hasPart({ hiddenParts: hiddenParts(controls, view, true) }, part),
    );
  assert.deepEqual(shown('basic', 'stage'), ['stage']);
  assert.deepEqual(shown('basic', 'graph'), ['panel']);
  assert.deepEqual(shown('full', 'graph'), ['stage', 'panel']);
});

test('a passage repeats while it plays, and the reader can still seek', () => {
  /** @type {() => void} */
  let paint = () => {};
  const store = createStore(
    reduce,
    { ...INITIAL_STATE, phase: 'ready', ticks: 100, t: 10 },
    (notify) => {
      paint = notify;
    },
  );
  loopSection(store, 10, 50);
  store.dispatch({ type: 'play', on: true });
  paint();
  store.dispatch({ type: 'tick', t: 49 });
  paint();
  assert.deepEqual([store.state().t, store.state().playing], [49, true]);
  store.dispatch({ type: 'tick', t: 51 });
  paint();
  assert.deepEqual([store.state().t, store.state().playing], [10, true]);
  store.dispatch({ type: 'seek', t: 70 });
  paint();
  paint();
  assert.deepEqual([store.state().t, store.state().playing], [70, false]);
});

test('the embed code has the chosen options, and escapes every text', () => {
  const chosen = { ...INITIAL_STATE.embed, theme: 'dark', seedlock: /** @type {const} */ ('on') };
  const text = 'v=1&alg=om&n=4';
  const iframe = snippet(chosen, 'https://example.org/a/', text, '"><script>');
  assert.match(String(iframe), /embed\.html\?controls=basic&amp;theme=dark&amp;seedlock=on#v=1/);
  assert.doesNotMatch(String(iframe), /<script>/);
  assert.match(String(iframe), /style="max-width: 100%"/);
  const element = snippet({ ...chosen, form: 'element' }, 'https://example.org/a/', text, 'Four');
  assert.match(String(element), /<script src="https:\/\/example\.org\/a\/v1\/embed\.js">/);
  assert.match(String(element), /scenario="v=1&amp;alg=om&amp;n=4"/);
  assert.equal(snippet(chosen, 'https://example.org/', 'x'.repeat(300_000), 'Long'), null);
});
