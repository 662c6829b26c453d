// While the traitors are hidden, nothing on the page shows who they are: each run is shown as it
// is, and again as if others were faulty, and the page must look the same.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { concealedRun } from '../../www/trace/run.js';
import { LIGHT } from '../../www/draw/palette.js';
import { serialize, svgPen } from '../../www/draw/svg.js';
import { viewNamed } from '../../www/views/index.js';
import { narrationOf } from '../../www/views/narration/view.js';
import { marks } from '../../www/views/timeline.js';
import { verdicts } from '../../www/views/verdicts.js';
import { titleOf } from '../../www/ui/names.js';
import { storeAt, inspect } from './support/store.js';
import { markupOf } from './support/template.js';

/** @import { Store } from '../../www/store/store.js' */

const SIZE = { width: 900, height: 700 };
const VIEWS = await Promise.all(
  ['stage', 'graph', 'votes', 'spacetime', 'tree', 'table', 'chain', 'log'].map((name) =>
    viewNamed(name).load(),
  ),
);

/** @param {Store} store a run @param {number[]} bad who is faulty in it
 * @returns {Store} the page that hides them */
function hiding(store, bad) {
  const state = store.state();
  const known = /** @type {NonNullable<ReturnType<Store['run']>>} */ (store.run());
  const { trace, report } = known;
  const header = {
    ...trace.header,
    bad,
    traitors: bad,
    verdicts: bad === state.bad ? trace.header.verdicts : [],
  };
  const run = concealedRun({
    ...known,
    trace: { ...trace, header },
    report: {
      ...report,
      verdict: {
        agreement: bad.includes(1) ? 'held' : 'violated',
        validity: 'vacuous',
        termination: 'capped',
      },
    },
  });
  const valid = /** @type {any} */ (state.preview)?.valid;
  const preview = /** @type {any} */ ({ ...state.preview, valid: { ...valid, bad } });
  return {
    ...store,
    run: () => run,
    state: () => ({ ...state, hideTraitors: true, bad, preview }),
  };
}

/** @param {Store} store @returns {string[]} all that the page shows */
function shown(store) {
  const [state, run] = [store.state(), /** @type {any} */ (store.run())];

  const nodes = Array.from({ length: run.trace.header.n }, (_, id) => id);
  const pictures = VIEWS.map(({ picture }) => {
    const found = picture?.(store, SIZE);
    if (!found) return '';
    const { pen, tree } = svgPen(found.size, LIGHT);
    found.draw(pen);
    return serialize(tree);
  });
  return [
    titleOf(state),
    JSON.stringify(narrationOf(state, run, 'General 3 lies.')),
    JSON.stringify(marks(state, run)),
    markupOf(verdicts(state, run)),
    inspect(store, null),
    ...nodes.map((id) => inspect(store, { kind: 'node', id })),
    inspect(store, { kind: 'message', id: 1 }),
    inspect(store, { kind: 'item', id: run.index.items?.list[0]?.id ?? 0 }),
    ...pictures,
  ];
}

for (const [text, others] of /** @type {[string, number[]][]} */ ([
  ['v=1&alg=om&n=7&t=2&rule=flat', [1, 2]],
  ['v=1&alg=om&n=5&bad=0&adv=silent', [4]],
  ['v=1&alg=neighbours&n=12&t=2', [0, 1]],
  ['v=1&alg=benor&n=11&t=2', [0, 1]],
  ['v=1&alg=gossip&n=5&t=1&produce_count=2&until=2000000&then=benor', [1]],
  ['v=1&alg=consistency&n=5&t=1', [1]],
  ['v=1&alg=gossip&n=9&t=2&adv=tamper', [0, 1]],
  ['v=1&alg=lottery&n=9&t=2', [0, 1]],
])) {
  test(`nothing shows who is faulty in ${text}`, () => {
    for (const share of [0, 0.4, 1]) {
      const store = storeAt(text, share);
      const { bad } = store.state();
      assert.equal(bad.length, others.length);
      assert.deepEqual(shown(hiding(store, bad)), shown(hiding(store, others)), `at ${share}`);
    }
  });
}

test('before a general has decided, nothing shows what it will decide', () => {
  const store = storeAt('v=1&alg=om&n=7&t=2&rule=flat', 0, { hideTraitors: true });
  const [state, run] = [store.state(), /** @type {any} */ (store.run())];
  assert.deepEqual(marks(state, run), []);
  assert.doesNotMatch(inspect(store, { kind: 'node', id: 1 }), /why-part/);
});
