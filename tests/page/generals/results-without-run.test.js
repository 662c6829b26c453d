// What the page shows of generals with too many messages to send, against a second implementation of
// OM(m) for traitors that tell everybody the same.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { forecastTable } from '../../../www/algorithms/generals/received-counts.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { plainText } from '../../../www/ui/values.js';
import { verdicts } from '../../../www/views/verdicts.js';
import { marksOf } from '../claims/observe.js';
import { parse } from '../support/core.js';
import { byLevel } from '../support/level.js';
import { chooser, coverage } from '../support/random.js';
import generals from '../../../www/algorithms/generals/index.js';
import { markupOf } from '../support/template.js';

/** @type {Record<string, (value: string) => string>} what a traitor says in place of a value */
const STRATEGIES = {
  retreat: () => 'r',
  attack: () => 'a',
  flip: (value) => (value === 'a' ? 'r' : 'a'),
};

/**
 * What each loyal lieutenant decides in OM(m), by Lamport, Shostak and Pease (1982), section 3. All
 * of them get the same messages, so only their number matters.
 * @param {number} m
 * @param {{ loyal: number, traitors: number }} lieutenants
 * @param {string} value that the commander sends to all
 * @param {(value: string) => string} lie
 * @returns {string}
 */
function decide(m, { loyal, traitors }, value, lie) {
  if (m === 0) return value;
  const ofLoyal = loyal > 1 ? decide(m - 1, { loyal: loyal - 1, traitors }, value, lie) : '';
  const ofTraitor =
    traitors > 0 ? decide(m - 1, { loyal, traitors: traitors - 1 }, lie(value), lie) : '';
  const votes = [value, ...Array(loyal - 1).fill(ofLoyal), ...Array(traitors).fill(ofTraitor)];
  return 2 * votes.filter((vote) => vote === 'a').length > votes.length ? 'a' : 'r';
}

test('the sentence, the flags, the table and the badges have the result of OM(m)', () => {
  const met = coverage('held', 'violated', 'vacuous');
  for (let seed = 1; seed <= byLevel(5, 15, 300); seed++) {
    const pick = chooser(seed);
    const [n, m, t] = [pick(15, 16, 19, 22), pick(7, 8, 10), pick(1, 4, 6, 7, 10)];
    const [strategy, order, first] = [
      pick('retreat', 'attack', 'flip'),
      pick('attack', 'retreat'),
      pick(0, 1, 1),
    ];
    const faulty = Array.from({ length: t }, (_, i) => first + i);
    const text = `v=2&alg=om&n=${n}&m=${m}&faulty=${faulty}&strategy=${strategy}&order=${order}`;
    const preview = parse(text);
    const shown = generals.resultWithoutRun?.(preview.parsed);
    if (!shown) continue;

    const lie = STRATEGIES[strategy];
    const traitors = first === 0 ? t - 1 : t;
    const loyal = n - 1 - traitors;
    const decision = decide(m, { loyal, traitors }, first === 0 ? lie(order[0]) : order[0], lie);
    const counts = decision === 'a' ? [loyal, 0] : [0, loyal];
    assert.deepEqual(plainText(shown.text).match(/\d+/g)?.map(Number), counts, text);

    const flags = marksOf(shown.picture({ width: 1400, height: 900 }).draw)
      .filter(({ style }) => style.startsWith('flag.'))
      .map(({ style }) => style.at(-1));
    assert.deepEqual(
      flags.sort(),
      [...Array(loyal).fill(decision), ...(first ? order[0] : '')].sort(),
      text,
    );

    const rows = markupOf(forecastTable(preview.parsed)).split('<th scope="row">').slice(1, n);
    for (const row of rows.filter((_, i) => !faulty.includes(i + 1)))
      assert.match(row, new RegExp(`>${decision.toUpperCase()}</b></td></tr>`), text);

    const state = {
      ...INITIAL_STATE,
      phase: /** @type {const} */ ('refused'),
      preview,
      ui: generals,
    };
    const validity = first === 0 ? 'vacuous' : decision === order[0] ? 'held' : 'violated';
    const badges = markupOf(verdicts(state, null)).match(/(?<=verdict-item verdict-)\w+/g);
    assert.deepEqual(badges, ['held', validity, 'held'], text);
    met.note(validity);
  }
  met.check();
});
