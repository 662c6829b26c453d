// The sentences about the events of every shipped run, and of some runs with many failures, in the
// language that is set when this module loads. A long test has all of them, others have the first
// of each kind in each run and a tenth of the rest.

import assert from 'node:assert/strict';
import { eventText } from '../../../www/ui/events.js';
import { plainText } from '../../../www/ui/values.js';
import { indexTrace } from '../../../www/trace/trace-index.js';
import { decode } from '../../../www/trace/decode.js';
import { run as compute } from './core.js';
import { REFUSED, goldens } from './gallery.js';
import { LONG } from './long.js';

const FAULTS = [
  'v=1&alg=om&n=5&t=2&adv=silent',
  'v=1&alg=om&n=5&t=1&loss_pm=300',
  'v=1&alg=om&n=5&t=1&timeout=30000',
  'v=1&alg=om&n=4&bad=0&adv=split',
  'v=1&alg=neighbours&n=9&t=2&adv=silent&clients=2&loss_pm=200',
  'v=1&alg=majority&n=9&t=2&stop=local&rounds=20',
  'v=1&alg=benor&n=6&t=1&adv=silent',
  'v=1&alg=gossip&n=9&loc=course&downtime=random&t=2&adv=tamper&gossip=push',
  'v=1&alg=gossip&n=8&part=0.1.2&silence=400000&part_from=1200000&part_to=2500000&balance=10',
  'v=1&alg=gossip&n=9&t=2&then=benor&produce_count=2&then_adv=silent',
  'v=1&alg=lottery&n=9&mine_mean=60000&loc=course&produce_count=5&blocks=30&part=0.1.2' +
    '&part_from=300000&part_to=5000000&confirm=2',
  'v=1&alg=om&n=4&m=1&do=alter-0-1-1-r.delay-0-2-1-9.drop-0-3-1.9-turn-2.12-turn-2.14-cut-1-2' +
    '.16-crash-3.20-partition-0-1.30-heal.90000-restart-3.duplicate-1-2-1-5.9-inject-0-2-1-r',
  'v=1&alg=majority&n=4&do=alter-0-1-1-b.9-turn-2',
  'v=1&alg=benor&n=4&do=alter-0-1-1-u',
  'v=1&alg=gossip&n=5&do=9-crash-1.12-cut-2-3.20-fire-2.30-request-5.40-heal&until=1500000',
];

/** @returns {{ kinds: Set<string>, count: number }} the kinds of events that were told */
export function tellEverything() {
  const texts = goldens()
    .filter(({ digest }) => digest !== REFUSED)
    .map((one) => one.scenario);
  /** @type {Set<string>} */
  const kinds = new Set();
  let count = 0;
  for (const text of [...texts, ...FAULTS]) {
    const { buffer, report } = compute(text);
    const trace = decode(buffer);
    const run = { trace, index: indexTrace(trace), report };
    const told = new Set();
    for (let row = 0; row < trace.rows.length; row += 1) {
      const kind = trace.rows.kind[row];
      if (!LONG && row % 10 > 0 && told.has(kind)) continue;
      told.add(kind);
      kinds.add(trace.header.kinds[kind]);
      const sentence = plainText(eventText(run, row));
      assert.match(sentence, /^[A-ZÄÖÜ].*\.$/, `${text}, row ${row}`);
      assert.doesNotMatch(sentence, /undefined|null|NaN|[{}]/);
      count += 1;
    }
  }
  return { kinds, count };
}
