// The sentences about the events of every shipped run, and of some runs with many failures, in the
// language that is set when this module loads. A long test has all of them, others have the first
// of each kind in each run and a tenth of the rest.

import assert from 'node:assert/strict';
import { eventText } from '../../../www/ui/events.js';
import { plainText } from '../../../www/ui/values.js';
import { REFUSED, goldens } from './scenarios.js';
import { IS_LONG } from './level.js';
import { load } from './store.js';

const FAULTS = [
  'v=2&alg=sm&n=4&t=1&schedule=delay-0-to-1-msg-1-by-9ms',
  'v=2&alg=om&n=5&t=2&strategy=silent',
  'v=2&alg=om&n=5&t=1&loss=0.3',
  'v=2&alg=om&n=5&t=1&until=30ms',
  'v=2&alg=om&n=4&faulty=0&strategy=split',
  'v=2&alg=neighbours&n=9&graph=random&t=2&strategy=silent&loss=0.2',
  'v=2&alg=majority&n=9&t=2&stop=decided&rounds=20',
  'v=2&alg=ben-or&n=6&t=1&strategy=silent',
  'v=2&alg=gossip&n=9&client=conflicting&network=p2psimpy&churn=0.2&t=2&strategy=tamper' +
    '&gossip=push',
  'v=2&alg=gossip&n=8&network=p2psimpy&until=6s&schedule=isolate-0-1-2-at-1.2s,heal-at-5.5s',
  'v=2&alg=gossip&n=8&network=p2psimpy&loss=0.5&until=8s',
  'v=2&alg=gossip&n=4&gossip=flood&client=conflicting&payments=120&until=9s',
  'v=2&alg=lottery&n=9&block_time=60ms&network=p2psimpy&client=conflicting&payments=5&blocks=30' +
    '&schedule=isolate-0-1-2-at-300ms,heal-at-5s&confirmations=2',
  'v=2&alg=lottery&n=4&t=2&strategy=private&blocks=2' +
    '&schedule=win-2-at-1ms,publish-2-at-2ms,win-3-at-3ms,publish-3-at-4ms',
  ...['om&n=5&m=2', 'majority&n=5', 'ben-or&n=6', 'floodset&n=4'].map(
    (one) => `v=2&alg=${one}&churn=0.5&delay=1s&until=20s`,
  ),
  'v=2&alg=om&n=4&m=1&schedule=alter-0-to-1-msg-1-says-r' +
    ',delay-0-to-2-msg-1-by-0.009ms,drop-0-to-3-msg-1,corrupt-2-at-0.009ms' +
    ',restore-2-at-0.012ms,cut-1-from-2-at-0.014ms' +
    ',crash-3-at-0.016ms,isolate-0-1-at-0.02ms,heal-at-0.03ms,restart-3-at-90ms' +
    ',duplicate-1-to-2-msg-1-by-0.005ms,inject-2-to-1-round-2-says-r-at-0.009ms',
  'v=2&alg=majority&n=4&schedule=alter-0-to-1-msg-1-says-b,corrupt-2-at-0.009ms',
  'v=2&alg=ben-or&n=4&schedule=alter-0-to-1-msg-1-says-u',
  'v=2&alg=gossip&n=5&schedule=crash-1-at-0.009ms,cut-2-from-3-at-0.012ms' +
    ',timeout-2-at-0.02ms,request-5-at-0.03ms,heal-at-0.04ms&until=1.5s',
];

/**
 * @returns {{ kinds: Set<string>, declared: string[], count: number }} the kinds of events that
 *   were told, and all that the core has
 */
export function tellEverything() {
  const texts = goldens()
    .filter(({ digest }) => digest !== REFUSED)
    .map((one) => one.scenario);
  /** @type {Set<string>} */
  const kinds = new Set();
  let count = 0;
  for (const text of [...texts, ...FAULTS]) {
    const run = load(text);
    const { trace } = run;
    const told = new Set();
    for (let event = 0; event < trace.events.length; event += 1) {
      const kind = trace.events.kind[event];
      if (!IS_LONG && event % 10 > 0 && told.has(kind)) continue;
      told.add(kind);
      kinds.add(trace.header.kinds[kind]);
      const sentence = plainText(eventText(run, event));
      assert.match(sentence, /^[A-ZÄÖÜ].*\.$/, `${text}, row ${event}`);
      assert.doesNotMatch(sentence, /undefined|null|NaN|[{}]/);
      count += 1;
    }
  }
  return { kinds, declared: load(texts[0]).trace.header.kinds, count };
}
