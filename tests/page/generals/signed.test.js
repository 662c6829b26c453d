// Runs of SM(m), compared with the paper and with what was worked out by hand.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultyMessageGroups, setLies } from '../../../www/scenario/lies.js';
import { eventsByKind } from '../../../www/trace/events-by-kind.js';
import { eventText } from '../../../www/ui/events.js';
import { availableFigures } from '../../../www/views/figures.js';
import { marksOf } from '../claims/observe.js';
import { parse } from '../support/core.js';
import { troublesOf } from '../support/placed.js';
import { slowTest } from '../support/slow-test.js';
import { load, storeAt } from '../support/store.js';

/** @type {(keys: string, name: string, hasAnswers?: boolean) => any} */
function figureOf(keys, name, hasAnswers = true) {
  const store = /** @type {any} */ (storeAt(`v=2&alg=sm&${keys}`, 1));
  return availableFigures(store.run(), store.state(), /** @type {any} */ ({}))[name](hasAnswers);
}

/** @type {(picture: any, style: RegExp) => string[]} */
const textsOf = (picture, style) =>
  marksOf(picture.draw)
    .flatMap((mark) => (style.test(mark.style) && mark.text) || [])
    .sort();

test('a commander who signs two orders gives the four messages and the sets of figure 5', () => {
  const stage = figureOf('n=3&faulty=0&strategy=honest&schedule=alter-0-to-2-says-r', 'stage');
  assert.deepEqual(textsOf(stage, /^(tag-lost|value-text)/), [
    'attack:0',
    'attack:0:1',
    'retreat:0',
    'retreat:0:2',
  ]);
  assert.deepEqual(textsOf(stage, /^count/), Array(2).fill('V = {attack, retreat}'));
});

test('a forgery is rejected in the last picture, but looks genuine without answers', async () => {
  assert.equal(
    textsOf(figureOf('n=3&t=1', 'stage'), /^(tag-lost|value-text)/).at(-1),
    'retreat:0:2 rejected',
  );
  assert.equal(
    textsOf(await figureOf('n=3&t=1', 'stage', false), /^(tag-lost|value-text)/).at(-1),
    'retreat:0:2',
  );
  assert.doesNotMatch(
    String(textsOf(await figureOf('n=3&t=1', 'diagram', false), /./)),
    /×|rejected/,
  );
});

test('given names have the ids by which the generals sign', () => {
  const stage = figureOf('n=3&names=Ann,Bob,Cy', 'stage');
  const names = String(textsOf(stage, /^name/)).replace(/\p{Cf}/gu, '');
  assert.equal(names, 'Ann (0),Bob (1),Cy (2)');
});

test('the chains in the execution graph do not cover each other', () => {
  for (const army of ['n=3&t=1', 'n=4&t=1', 'n=4&faulty=0,3', 'n=5&t=1', 'n=5&faulty=0,3']) {
    const graph = figureOf(`${army}&strategy=split`, 'diagram');
    assert.deepEqual(troublesOf(graph, { tag: ['tag'] }), [], army);
  }
});

test('the toggles follow the chains that exist, and a chosen lie returns with its chain', () => {
  let scenario = 'v=2&alg=sm&n=4&faulty=0,3&strategy=honest';
  /** @type {(target: string, value: string) => string[]} General 3's new toggles of round 3 */
  function choose(target, value) {
    const moment = { run: load(scenario), scenario, parsed: parse(scenario).parsed };
    scenario = setLies(moment, parseInt(target), [target], value).text;
    return faultyMessageGroups(load(scenario), 3)
      .flatMap(({ round, messages }) => (round === 3 ? messages : []))
      .map((line) => `${line.target} ${line.says}`);
  }
  assert.deepEqual(choose('0-to-1-round-1', 'r'), ['3-to-2-via-0-1-3 r']);
  assert.deepEqual(choose('3-to-2-via-0-1-3', 'a'), ['3-to-2-via-0-1-3 a']);
  assert.deepEqual(choose('0-to-1-round-1', 'a'), []);
  assert.deepEqual(choose('0-to-1-round-1', 'r'), ['3-to-2-via-0-1-3 a']);
});

slowTest('a forgery whose fields were not recorded is not said to be early', () => {
  const run = load('v=2&alg=sm&n=470&t=468&m=1');
  const { header, events } = run.trace;
  const event = eventsByKind(run.trace)
    .events('reject')
    .find((one) => events.message[one] >= (header.fields_truncated ?? Infinity));
  assert.match(eventText(run, Number(event)), /rejected \{r:retreat:0:\d+\}\.$/);
});
