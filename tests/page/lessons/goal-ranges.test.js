// The steps in which a reader goes through the range of a goal.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLesson } from '../../../www/lessons/parse.js';
import { expandRange, withSettings } from '../../../www/lessons/settings.js';
import { canEnterSolution } from '../../../www/lessons/tasks/goal.js';
import { parse } from '../support/core.js';

test('a range has its ends, and at most 20 round steps between them', () => {
  for (const [range, steps] of [
    ['3..7', '3 4 5 6 7'],
    ['0..500', '0 50 100 150 200 250 300 350 400 450 500'],
    ['0%..50%', '0% 5% 10% 15% 20% 25% 30% 35% 40% 45% 50%'],
    ['0.1..0.6', '0.1 0.15 0.2 0.25 0.3 0.35 0.4 0.45 0.5 0.55 0.6'],
    ['10ms..500ms', '10ms 50ms 100ms 150ms 200ms 250ms 300ms 350ms 400ms 450ms 500ms'],
    [
      '500ms..2s',
      '500ms 600ms 700ms 800ms 900ms 1s 1.1s 1.2s 1.3s 1.4s 1.5s 1.6s 1.7s 1.8s 1.9s 2s',
    ],
  ]) {
    assert.equal(expandRange(range)?.join(' '), steps);
  }
  for (const text of ['flat', '7..3', '1..2x', '0.5']) assert.equal(expandRange(text), null);
});

test('the core accepts every step of a goal, and a solution must be one of them', () => {
  const lesson = `# T

## S

::run{scenario="v=2&alg=om&n=4"}

:::goal{want="agreement is violated" solution="loss=0.15&until=100ms"}
Break it.

- \`loss=0%..50%\` Loss
- \`until=10ms..500ms\` Time limit

---

Done.
:::
`;
  const [{ task, scenario }] = parseLesson(lesson).steps;
  const goal = /** @type {import('../../../www/lessons/tasks/goal.js').Goal} */ (task);
  assert.ok(canEnterSolution(goal));
  assert.ok(!canEnterSolution({ ...goal, solution: 'loss=17%' }));
  for (const { key, range } of goal.settings) {
    assert.equal(range?.length, 11);
    for (const step of range) assert.ok(parse(withSettings(scenario, { [key]: step })).ok, step);
  }
});
