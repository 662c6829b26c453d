// The required members of `AlgorithmUi` suffice: a run of Ben-Or is opened with a UI that has no
// others, and the shared views present it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT_PALETTE } from '../../www/draw/palette.js';
import { sizeControls } from '../../www/store/controls.js';
import { examObstacle, availableFigures } from '../../www/views/figures.js';
import { algorithmPage } from '../../www/views/how-it-works/view.js';
import { algorithmDiagram } from '../../www/views/index.js';
import { dotsRenderer } from '../../www/views/stage/dots/renderer.js';
import { describeNode } from '../../www/views/stage/frame.js';
import { buildScene } from '../../www/views/stage/scene.js';
import { decisionEntries, honestDecisions, inputsText } from '../../www/views/story/decisions.js';
import { defineStory } from '../../www/views/story/entries.js';
import { badges } from '../../www/views/verdicts.js';
import { pageWith, stepControl } from './support/commands.js';
import { svgOf } from './support/pictures.js';
import { inspect, sentenceIn } from './support/store.js';
import { markupOf } from './support/template.js';

/** @type {import('../../www/store/algorithm-ui.js').AlgorithmUi} */
const MINIMAL = {
  controls: (parsed) => sizeControls(parsed, { nodesMax: 10 }),
  renderer: () => dotsRenderer,
  story: defineStory((run) => ({
    startText: inputsText(run),
    entries: decisionEntries(run, honestDecisions(run)),
    endText: 'The vote is over.',
  })),
  manyRuns: () => ({
    question: 'How many rounds does it take to agree?',
    show: 'rounds',
    keys: ['n'],
    measures: ['rounds'],
    axes: { n: { values: [6, 8, 10] } },
    runs: 10,
  }),
  sources: ['Ben-Or: Another Advantage of Free Choice.'],
};

test('a UI with only the required members presents a run', async () => {
  const page = await pageWith('v=2&alg=ben-or&n=6&t=0', { loadUi: async () => MINIMAL });
  const { store } = page;
  await stepControl(page, 'n', 1);
  store.dispatch({ type: 'seek', now: Infinity });
  const [run, state] = [store.run(), store.state()];
  assert.ok(run);
  assert.equal(run.trace.header.n, 7);

  assert.match(sentenceIn(store), /The vote is over/);
  assert.match(describeNode(buildScene(run, state), 0), /decided/);
  assert.equal(badges(run, state.now).length, run.trace.header.properties.length);
  assert.match(inspect(store, { kind: 'node', id: 0 }), /data-node/);
  assert.match(inspect(store, { kind: 'message', id: 0 }), /data-message/);
  assert.match(markupOf(algorithmPage(state, store, { commands: page })), /Free Choice/);
  assert.equal(algorithmDiagram(store), null);

  const figures = availableFigures(run, state, page);
  assert.deepEqual(Object.keys(figures), ['stage', 'spacetime']);
  for (const figure of Object.values(figures))
    assert.match(svgOf(await figure(true), LIGHT_PALETTE), /<text/);
  assert.match(String(examObstacle(run, state, 'stage')), /not suitable for an exam question/);
});
