// Old shared links in wasm: each is read, written and run with the result that the native tests
// recorded. And the links that Share makes: with a checksum, and packed if that makes them shorter.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { programIn } from '../../www/programs/library.js';
import { deflateRawSync } from 'node:zlib';
import { LINK_LENGTH_MAX } from '../../www/store/address.js';
import { withParams } from '../../www/scenario/text.js';
import { shareFragment } from '../../www/store/share-link.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { parse, run } from './support/core.js';
import { REFUSED } from './support/scenarios.js';
import { slowTest } from './support/slow-test.js';

const table = readFileSync(new URL('../data/golden/links.tsv', import.meta.url), 'utf8');
const rows = table
  .trim()
  .split('\n')
  .map((event) => event.split('\t'));

/**
 * What leaves a run the one that its link asked for.
 * @param {{ code: string }} notice
 */
const isHarmless = ({ code }) =>
  ['UNKNOWN', 'APART', 'GROUPS', 'UNUSED', 'INEFFECTIVE'].includes(code);

test('the table has its links', () => assert.ok(rows.length >= 50));

for (const [link = '', text = '', digest, verdict] of rows) {
  test(`${link} opens as it always did`, () => {
    const { errors, notices, parsed } = parse(link);
    assert.deepEqual(
      errors.filter((/** @type {any} */ { code }) => code !== 'E_COST'),
      [],
    );
    assert.ok(notices.every(isHarmless));
    assert.equal(parsed.scenario, text);
    assert.equal(parse(text).parsed.scenario, text);
    if (digest === REFUSED) {
      assert.throws(
        () => run(text),
        (error) => /E_COST/.test(String(error)),
      );
      return;
    }
    const { report } = run(link);
    assert.deepEqual([report.digest, JSON.stringify(report.verdict)], [digest, verdict]);
  });
}

/**
 * @param {string} link
 * @param {number} tick
 */
function shown(link, tick) {
  const preview = parse(link);
  return {
    preview,
    phase: 'ready',
    now: tick,
    scenario: withParams(preview.parsed.scenario, { at: null }),
  };
}

const share = (state) =>
  shareFragment({ state: () => ({ ...INITIAL_STATE, ...state }), run: () => null });

test('Share adds a checksum that the core accepts', () => {
  for (const [link = ''] of rows) {
    for (const tick of [0, 17]) {
      const signed = share(shown(link, tick));
      assert.match(signed, /&c=[0-9a-f]{4}/);
      const { notices, parsed } = parse(signed);
      assert.ok(notices.every(isHarmless), signed);
      assert.equal(parsed.at, tick || null);
      assert.equal(withParams(parsed.scenario, { at: null }), shown(link, tick).scenario);
    }
  }
});

test('an edited link opens with a warning', () => {
  const signed = share(shown('v=2&alg=om&n=7&t=2', 0));
  const { errors, notices, parsed } = parse(signed.replace('n=7', 'n=8'));
  assert.deepEqual([errors, parsed.n], [[], 8]);
  assert.equal(notices[0].code, 'E_CUT');
});

const LONG = `v=2&alg=om&n=4&t=1&title=${'Ding%20'.repeat(10)}&names=One,Two,Three,Four&x_long=${'the%20same%20again%20'.repeat(
  20,
)}`;

test('a long link is packed, and opens as the same run', () => {
  const packed = share(shown(LONG, 0));
  assert.ok(packed.length <= 0.8 * LONG.length, `${packed.length} of ${LONG.length}`);
  const { errors, parsed, notices } = parse(packed);
  assert.deepEqual([errors, notices], [[], []]);
  assert.equal(parsed.scenario, parse(LONG).parsed.scenario);
});

slowTest('every shared link is valid, and ends with nothing that a chat tool would cut off', () => {
  const text = withParams('v=2&alg=program&n=5&t=1&strategy=equivocate', {
    py: programIn('alg=phase-king'),
    title: 'Your own algorithm: Phase King',
  });
  for (let seed = 1; seed <= 1000; seed += 1) {
    const link = share(shown(withParams(text, { seed: String(seed) }), 0));
    const { errors, notices } = parse(link);
    assert.deepEqual([errors, notices], [[], []], link);
    assert.match(link, /[a-z\d]$/i);
  }
  assert.match(share(shown('v=2&alg=om&n=4&title=The%20end.', 0)), /title=The%20end%2E$/);
});

test('a link stays unpacked if packing does not help', () => {
  const short = shown('v=2&alg=om&n=7&t=2', 0);
  assert.match(share(short), /&alg=om&n=7&t=2$/);
  const noise = createHash('shake256', { outputLength: 400 }).digest('base64url');
  assert.match(share(shown(`v=2&alg=om&n=4&x_a=${noise}`, 0)), /&x_a=/);
});

test('a link that unpacks to a huge text is refused, and so is one packed twice', () => {
  const pack = (/** @type {string} */ text) => deflateRawSync(text).toString('base64url');
  const ofLength = (/** @type {number} */ length) =>
    parse(`v=2&z=${pack('alg=om&n=4&x_a='.padEnd(length, 'a'))}`).errors;
  assert.deepEqual(ofLength(LINK_LENGTH_MAX), []);
  assert.deepEqual(ofLength(LINK_LENGTH_MAX + 1)[0].allowed, {
    type: 'bytes',
    max: LINK_LENGTH_MAX,
  });
  const nested = parse(`v=2&z=${pack(`z=${pack('alg=om&n=4')}`)}`);
  assert.equal(nested.errors[0].code, 'E_ZIP');
  assert.equal(nested.errors[0].allowed.type, 'unpacked_keys');
});

test('a link for a newer version says so', () => {
  for (const text of ['v=3&alg=om&n=4', 'v=3&alg=om&n=4&x=1']) {
    assert.deepEqual(
      parse(text).errors.map((/** @type {any} */ { code }) => code),
      ['E_NEWER'],
    );
  }
});
