// Audits the stage of large lotteries on each kind of graph and screen: nothing covers a text, no text
// is small, every miner can be clicked, and the miners do not flash during playback.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { mean, pairs, range } from 'd3-array';
import { resolveStyle } from '../../../www/draw/styles.js';
import { SPEEDS } from '../../../www/store/state.js';
import { playbackScale } from '../../../www/trace/playback-speed.js';
import { buildFrame, drawFrame, layOut } from '../../../www/views/stage/frame.js';
import { withoutAnswers } from '../../../www/views/stage/scene.js';
import { hitTest } from '../../../www/views/stage/targets.js';
import { tiles } from '../../../www/algorithms/lottery/stage/tiles.js';
import { marksOf } from '../claims/observe.js';
import { sampleOf } from '../support/level.js';
import { AT_REST, measure, troublesOf } from '../support/placed.js';
import { draw, sceneAt } from '../support/stage.js';
import { load } from '../support/store.js';

const GRAPHS = [
  'complete',
  'ring',
  'star',
  'grid',
  'torus',
  'random',
  'regular',
  'small_world',
  'scale_free',
];
/** Each places the tree differently. */
const PLOTS = [
  'blocks=3&delay=300ms',
  'blocks=3&delay=100ms&client=conflicting&confirmations=3',
  'blocks=12&delay=50ms',
  'blocks=3&client=conflicting&schedule=corrupt-4-at-0ms,crash-2-at-1s,isolate-0-1-at-2s&until=9s',
  'blocks=4&t=2&strategy=private&power=0.6&confirmations=2',
];
/** The stage without its legend. */
const STAGES = {
  laptop: { width: 884, height: 492 },
  phone: { width: 390, height: 271 },
  frame: { width: 720, height: 345 },
  'narrow frame': { width: 360, height: 327 },
};

/** A thousand miners with all their links would send millions of messages. */
function scenarioOf(n, graph, plot) {
  if (n < 1000) return `v=2&alg=lottery&n=${n}&graph=${graph}&${plot}`;
  const thinning = { complete: '&gossip=direct', random: '&p=0.008' }[graph] ?? '';
  return `v=2&alg=lottery&n=${graph === 'torus' ? 992 : n}&graph=${graph}${thinning}&${plot}`;
}

const LOTTERIES = [9, 25, 100, 1000].flatMap((n) =>
  GRAPHS.flatMap((graph) => PLOTS.map((plot) => scenarioOf(n, graph, plot))),
);

// The steps have no factor in common with the lengths of the lists, so a sample has some of each.
for (const scenario of sampleOf(LOTTERIES, { quick: 47, all: 13 }))
  test(`the stage of ${scenario} is legible`, () => {
    const run = load(scenario);
    const troubles = Object.entries(STAGES).flatMap(([screen, size]) => {
      const arrangement = layOut(sceneAt(run), size);
      return [0, 0.42, 1].flatMap((share) => {
        const now = Math.round(share * run.trace.header.ticks);
        const frame = buildFrame(sceneAt(run, { now }), arrangement);
        const picture = { size, draw: (pen) => drawFrame(pen, frame) };
        const hidden = frame.layout.nodes.flatMap(({ x, y }, id) =>
          share === 1 && hitTest(frame, x, y)?.id !== id ? `node ${id} cannot be clicked` : [],
        );
        return [...troublesOf(picture, AT_REST), ...measure(picture).smallTexts, ...hidden].map(
          (trouble) => `${screen}, ${now}us: ${trouble}`,
        );
      });
    });
    assert.deepEqual(troubles, []);
  });

const TOKENS = readFileSync(new URL('../../../www/style/tokens.css', import.meta.url), 'utf8');
/** The colours of the light and of the dark theme. */
const THEMES = TOKENS.split('prefers-color-scheme: dark', 2).map((css) =>
  Object.fromEntries(
    Array.from(css.matchAll(/--([\w-]+): (#\w{6})/g), (match) => match.slice(1)).reverse(),
  ),
);

/** The relative luminance of a style on a tile, as WCAG defines it. */
function luminanceOf(style, theme) {
  const { fill = 'surface', opacity = 1 } = resolveStyle(style);
  const channel = (colour, i) => parseInt(theme[colour].slice(1 + 2 * i, 3 + 2 * i), 16) / 255;
  return [0.2126, 0.7152, 0.0722].reduce((total, weight, i) => {
    const mixed = opacity * channel(fill, i) + (1 - opacity) * channel('surface', i);
    return total + weight * ((mixed + 0.055) / 1.055) ** 2.4;
  }, 0);
}

const FRAMES_PER_SECOND = 30;

/**
 * The most flashes within a second. A flash is a pair of opposing changes of at least 0.1 (WCAG 2.2,
 * criterion 2.3.1).
 * @param {number[]} luminances of consecutive frames
 */
function flashRate(luminances) {
  const turns = [];
  let [low, high, direction] = [luminances[0], luminances[0], 0];
  luminances.forEach((value, frame) => {
    [low, high] = [Math.min(low, value), Math.max(high, value)];
    const next = value - low >= 0.1 ? 1 : high - value >= 0.1 ? -1 : 0;
    if (next === 0) return;
    if (next !== direction) turns.push(frame);
    [low, high, direction] = [value, value, next];
  });
  const inSecond = (first) =>
    turns.filter((one) => one >= first && one < first + FRAMES_PER_SECOND);
  return Math.max(0, ...turns.map((first) => inSecond(first).length / 2));
}

/** The styles of the miners in each frame of the playback, with the number of points in each. */
function playedStyles(run, speed) {
  const { position, tickAt } = playbackScale(run, run.trace.header.ticks);
  const arrangement = layOut(sceneAt(run), STAGES.laptop);
  return range(0, position(run.trace.header.ticks), (1000 * speed) / FRAMES_PER_SECOND).map(
    (ms) => {
      const scene = sceneAt(run, { now: Math.round(tickAt(ms)), playing: true, speed });
      const frame = buildFrame(scene, arrangement);
      return marksOf((pen) => tiles.draw(pen, frame))
        .filter(({ style }) => /^(plate|behind|block-|dot|cell\.|mark$)/.test(style))
        .flatMap(({ style, points, data }) =>
          Array('node' in data ? 1 : points.length / 2).fill(style),
        );
    },
  );
}

const FAST_LOTTERIES = [9, 25, 100, 1000].flatMap((n) =>
  GRAPHS.map((graph) =>
    scenarioOf(n, graph, `blocks=${n < 100 ? 120 : 30}&delay=${graph === 'ring' ? 5 : 60}ms`),
  ),
);

for (const scenario of sampleOf(FAST_LOTTERIES, { quick: 36, all: 11 }))
  test(`the miners of ${scenario} flash at most three times a second`, () => {
    const run = load(scenario);
    for (const speed of SPEEDS.filter((one) => one >= 1)) {
      const frames = playedStyles(run, speed);
      for (const theme of THEMES) {
        const rate = flashRate(
          frames.map((styles) => mean(styles, (style) => luminanceOf(style, theme))),
        );
        assert.ok(rate <= 3, `${rate} flashes at speed ${speed} on ${theme.paper}`);
      }
    }
  });

const FORK = 'v=2&alg=lottery&n=16&graph=grid&delay=300ms&blocks=3&confirmations=2&seed=8';

test('a block that has time to spread is a wave, during playback too', () => {
  const counts = playedStyles(load(FORK), 1).map(
    (styles) => styles.filter((style) => style.startsWith('behind')).length,
  );
  assert.ok(pairs(counts).filter(([before, after]) => after < before).length >= 10);
});

test('the stage of an exam does not say which chain is the longest', () => {
  const scene = sceneAt(load(FORK), { now: 3_250_000 });
  const hasWave = (one) =>
    marksOf((pen) => drawFrame(pen, draw(one))).some(({ style }) => style.startsWith('behind'));
  assert.deepEqual([scene, withoutAnswers(scene)].map(hasWave), [true, false]);
});
