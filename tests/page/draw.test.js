// The pen's two outputs, the layout and the routes: camps are inside the stage and apart, routes
// avoid the city, and messengers have a constant speed.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { canvasPen } from '../../www/draw/canvas.js';
import { drawBanner, drawTents } from '../../www/algorithms/generals/stage/glyphs.js';
import { arrangeCamps } from '../../www/algorithms/generals/stage/layout.js';
import '../../www/algorithms/generals/pen-styles.js';
import { LIGHT_PALETTE, readPalette } from '../../www/draw/palette.js';
import { serializeSvg, svgPen } from '../../www/draw/svg.js';
import { resolveStyle } from '../../www/draw/styles.js';
import { valueStyle } from '../../www/draw/values.js';

const SIZES = [
  [320, 300],
  [390, 420],
  [708, 560],
  [1100, 720],
  [2000, 1200],
];
const NUMBERS = [1, 2, 3, 4, 7, 9, 13, 30, 100, 1000];

test('every camp is inside the stage at any size and number', () => {
  for (const [width, height] of SIZES) {
    for (const n of NUMBERS) {
      for (const { x, y } of arrangeCamps(n, { width, height }).nodes) {
        assert.ok(x > 0 && x < width && y > 0 && y < height, `${n} in ${width} x ${height}`);
      }
    }
  }
});

test('the commander is at the top, and neighbours do not touch', () => {
  for (const [width, height] of SIZES) {
    for (const n of NUMBERS.slice(1)) {
      const { nodes: camps, scale } = arrangeCamps(n, { width, height });
      assert.ok(
        camps.every(({ y }) => y >= camps[0].y - 1e-6),
        `${n} in ${width} x ${height}`,
      );
      const [a, b] = camps;
      const apart = Math.hypot(a.x - b.x, a.y - b.y);
      assert.ok(n > 30 || apart >= 90 * scale, `${n} in ${width} x ${height}: ${apart}`);
    }
  }
});

test('routes avoid the city, and messengers move along them at a constant speed', () => {
  const { nodes: camps, city, route } = arrangeCamps(9, { width: 1100, height: 720 });
  const [wide, high] = [84 * city.scale, 45 * city.scale];
  for (const from of camps) {
    for (const to of camps.filter((camp) => camp !== from)) {
      const spots = Array.from({ length: 101 }, (_, i) => route(from.id, to.id).at(i / 100));
      const steps = spots
        .slice(1)
        .map((spot, i) => Math.hypot(spot.x - spots[i].x, spot.y - spots[i].y));
      const even = Math.max(...steps) - Math.min(...steps);
      assert.ok(even < 0.12 * steps[0], `${from.id} to ${to.id}: steps differ by ${even}`);
      const inside = spots.some(
        ({ x, y }) => Math.hypot((x - city.x) / wide, (y - (city.y - 32 * city.scale)) / high) < 1,
      );
      assert.ok(!inside, `${from.id} to ${to.id} rides through the city`);
    }
  }
});

test('the riders of a camp start at different points', () => {
  for (const width of [390, 874]) {
    for (const n of [3, 4, 5, 6, 7]) {
      const { nodes, route, riderScale } = arrangeCamps(n, { width, height: 500 });
      for (const { id } of nodes) {
        const starts = nodes
          .filter((to) => to.id > 0 && to.id !== id)
          .map((to) => route(id, to.id).from);
        const gaps = starts.flatMap((a, i) =>
          starts.slice(0, i).map((b) => Math.hypot(a.x - b.x, a.y - b.y)),
        );
        assert.ok(Math.min(...gaps) >= 35 * riderScale, `${id} of ${n} in ${width}: ${gaps}`);
      }
    }
  }
});

test('each direction of a route has its own lane', () => {
  const { route } = arrangeCamps(4, { width: 800, height: 600 });
  for (const [a, b] of [
    [0, 2],
    [1, 3],
    [0, 1],
  ]) {
    const [out, back] = [route(a, b).at(0.5), route(b, a).at(0.5)];
    assert.ok(Math.hypot(out.x - back.x, out.y - back.y) > 6, `${a} and ${b}`);
  }
});

test('a value has a letter, a colour and a shape of its own', () => {
  const [attack, retreat] = ['a', 'r'].map(valueStyle);
  assert.notEqual(attack.letter, retreat.letter);
  assert.notEqual(attack.token, retreat.token);
  assert.notEqual(attack.shape, retreat.shape);
  assert.equal(resolveStyle('flag.a').fill, 'attack');
  assert.throws(() => resolveStyle('no such style'), /no style/);
});

test('the palette takes the colours of the page, and defaults for missing ones', () => {
  const tokens = new Map([['--ink', ' #fff ']]);
  const style = { getPropertyValue: (/** @type {string} */ name) => tokens.get(name) ?? '' };
  const palette = readPalette(style);
  assert.equal(readPalette(style), palette, 'what was drawn in the same colours stays cached');
  assert.equal(palette.ink, '#fff');
  assert.equal(palette.paper, LIGHT_PALETTE.paper);
});

test('an SVG has presentation attributes, no style attribute, and its text as text', () => {
  const { pen, tree } = svgPen({ width: 100, height: 80 }, LIGHT_PALETTE);
  pen.group({ x: 50, y: 60, scale: 0.5, data: { node: 3 } }, () => {
    drawTents(pen, 'tents');
    drawBanner(pen, 'r', 0.5);
  });
  pen.text('<b> & "co"', 1, 2, 'name');
  const text = serializeSvg(tree);
  assert.match(text, /^<svg xmlns="http:\/\/www.w3.org\/2000\/svg" viewBox="0 0 100 80"/);
  assert.match(text, /data-node="3"/);
  assert.match(text, new RegExp(`fill="${LIGHT_PALETTE.retreat}"`));
  assert.match(text, /&lt;b&gt; &amp; &quot;co&quot;/);
  assert.doesNotMatch(text, / style=|NaN|undefined/);
});

test('the canvas gets the same strokes as the SVG', () => {
  /** @type {string[]} */
  const calls = [];
  const context = /** @type {CanvasRenderingContext2D} */ (
    /** @type {unknown} */ (
      new Proxy(
        { globalAlpha: 1 },
        {
          get: (target, key) =>
            key in target
              ? Reflect.get(target, key)
              : (/** @type {unknown[]} */ ...at) => calls.push(`${String(key)} ${at.join(' ')}`),
          set: (target, key, value) => Reflect.set(target, key, value),
        },
      )
    )
  );
  const pens = [
    canvasPen(context, LIGHT_PALETTE),
    svgPen({ width: 10, height: 10 }, LIGHT_PALETTE),
  ];
  for (const one of pens) {
    const pen = 'tree' in one ? one.pen : one;
    pen.move(1, 2).line(3, 4).curve(1, 2, 3, 4, 5, 6).bend(1, 2, 3, 4).close().paint('route');
  }
  const drawn = calls.filter((call) => /moveTo|lineTo|curveTo|CurveTo|closePath/.test(call));
  assert.deepEqual(drawn, [
    'moveTo 1 2',
    'lineTo 3 4',
    'bezierCurveTo 1 2 3 4 5 6',
    'quadraticCurveTo 1 2 3 4',
    'lineTo 1 2',
  ]);
  const [, svg] = pens;
  assert.match('tree' in svg ? serializeSvg(svg.tree) : '', /d="M1 2L3 4C1 2 3 4 5 6Q1 2 3 4Z"/);
});
