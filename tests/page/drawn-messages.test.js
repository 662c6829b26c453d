// Large runs of gossip and Ben-Or draw only some messages, by the rules of the lottery and the votes.
// Their stages are not part of claims.test.js, so the oracles of those rules are applied here.

import assert from 'node:assert/strict';
import { drawFrame } from '../../www/views/stage/frame.js';
import { stageLegend } from '../../www/views/stage/legend.js';
import { randomFaults } from './claims/faults.js';
import { marksOf } from './claims/observe.js';
import { isFirstCopy } from './claims/oracles/lottery/network.js';
import { soleReceiver } from './claims/oracles/neighbours/stage.js';
import { colourOf } from './claims/oracles/oracle.js';
import { recordOf } from './claims/record.js';
import { strategiesOf } from './claims/strategies.js';
import { byLevel } from './support/level.js';
import { chooser, FIRST_SEED } from './support/random.js';
import { slowTest } from './support/slow-test.js';
import { draw, sceneAt } from './support/stage.js';
import { storeAt } from './support/store.js';

const RUNS = byLevel(3, 6, 200);

/** Yields the stage and the record of random runs, each at a few moments with messages in flight. */
function* moments(keysOf) {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
    const pick = chooser(seed);
    const scenario = `v=2&${keysOf(pick)}&seed=${seed}`;
    const record = recordOf(scenario);
    const run = storeAt(scenario).run();
    const ticks = record.messages.map(({ departed }) => departed + 1).filter((t) => t < record.end);
    for (let i = 0; i < Math.min(4, ticks.length); i++) {
      const tick = pick(...ticks);
      const selection = pick(null, null, { kind: 'node', id: pick(...record.nodes) });
      const frame = draw(sceneAt(run, { now: tick, selection }));
      yield { record, frame, tick, selection, link: `${scenario}&at=${tick}us` };
    }
  }
}

slowTest('an arrow of gossip is a first copy, also after crashes, splits and forgeries', () => {
  const keysOf = (pick) =>
    `alg=gossip&n=${pick(16, 25)}&graph=${pick('ring', 'grid', 'random', 'regular')}` +
    `&gossip=${pick('flood', 'push&ttl=6')}&client=conflicting&payments=1&t=${pick(0, 2)}` +
    `&signatures=${pick('on', 'off')}&strategy=${pick(...strategiesOf('gossip'))}` +
    randomFaults(pick, { n: 16, ms: 100, values: ['a', 'b'] });
  let count = 0;
  for (const { record, frame, tick, link } of moments(keysOf)) {
    const marks = marksOf((pen) => drawFrame(pen, frame));
    for (const message of record.inFlight(tick)) {
      const arrow = marks.find(
        ({ style, data }) => style.startsWith('ripple') && data.message === message.id,
      );
      const where = `message ${message.id} of ${link}`;
      assert.equal(Boolean(arrow), isFirstCopy(record, message) ?? Boolean(arrow), where);
      if (!arrow) continue;
      assert.equal(colourOf(arrow), message.value, where);
      count += 1;
    }
  }
  assert.ok(count > 0);
});

slowTest('Ben-Or says whose votes it shows, also after crashes, splits and lies', () => {
  const keysOf = (pick) =>
    `alg=ben-or&n=${pick(16, 25)}&rounds=1&t=${pick(0, 2)}` +
    `&strategy=${pick(...strategiesOf('ben-or'))}` +
    randomFaults(pick, { n: 16, ms: 40, values: ['a', 'b'] });
  let count = 0;
  for (const { record, frame, tick, selection, link } of moments(keysOf)) {
    const passages = stageLegend(frame);
    const moment = { passages, travelling: frame.drawn, tick, selection };
    soleReceiver.check(moment, record, (actual, expected) =>
      assert.deepEqual(actual, expected, link),
    );
    if (passages.some(({ text }) => text.startsWith('only the votes'))) count += 1;
  }
  assert.ok(count > 0);
});
