// The assumptions that the Story lists after a violation of Ben-Or or of a program. Those of OM(m)
// and of the lottery have oracles in claims/.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LONG } from './support/long.js';
import { chooser, coverage } from './support/random.js';
import { endingOf, load } from './support/store.js';

test('Ben-Or lists each condition of its theorem that a run with a violation does not meet', () => {
  const met = coverage('needs at least', 'may be faulty', 'only crashes', 'may be lost');
  for (let seed = 1; seed <= (LONG ? 1000 : 100); seed++) {
    const pick = chooser(seed);
    const [n, f, t] = [pick(3, 4, 5, 6), pick(0, 1, 1, 2), pick(0, 1, 2)];
    const [variant, strategy] = [pick('crash', 'byzantine'), pick('crash', 'split', 'silent')];
    const isDropped = pick(false, false, true);
    const text =
      `v=2&alg=ben-or&n=${n}&f=${f}&t=${t}&variant=${variant}&strategy=${strategy}&rounds=8` +
      `&seed=${seed}${isDropped ? '&schedule=drop-0-to-1' : ''}`;
    const run = load(text);
    const ending = endingOf(run);
    // Ben-Or (1983): protocol A needs n > 2f, and protocol B needs n > 5f.
    const needed = (variant === 'crash' ? 2 : 5) * f + 1;
    const unmet = {
      [`f = ${f} needs at least ${needed} nodes.`]: n < needed,
      [`At most f = ${f} nodes may be faulty, but this run has ${t}.`]: t > f,
      'This variant tolerates only crashes.': variant === 'crash' && t > 0 && strategy !== 'crash',
      'No message may be lost.': isDropped,
    };
    const isViolated = run.report.violations.length > 0;
    for (const [sentence, isUnmet] of Object.entries(unmet))
      assert.equal(ending.includes(sentence), isViolated && isUnmet, `${text}: ${ending}`);
    met.note(ending);
  }
  met.check();
});

test('a program with more faulty nodes than f says so', () => {
  const text = 'v=2&alg=floodset&n=4&inputs=b,b,b,a&schedule=crash-3-to-0-msg-1-reaching-2';
  assert.match(endingOf(load(text)), /At most f = 0 nodes may be faulty, but this run has 1\./);
});
