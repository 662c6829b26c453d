// Draws a small picture of the stage for every scenario of the gallery. Colours are variables with
// a light and a dark value, so that one file suits both.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { LIGHT } from '../../../www/draw/palette.js';
import { serialize, svgPen } from '../../../www/draw/svg.js';
import { call, initSync } from '../../../www/pkg/bivouac_wasm.js';
import { CARDS } from '../../../www/store/library.js';
import { decode } from '../../../www/trace/decode.js';
import { indexTrace } from '../../../www/trace/trace-index.js';
import { picture } from '../../../www/views/stage/view.js';

/** @import { Valid } from '../../../www/pkg/types.js' */

const WWW = new URL('../../../www/', import.meta.url);
const TOKENS = new URL('style/tokens.css', WWW);
const SIZE = { width: 432, height: 270 };

/** The moment of each picture, as a share of the run; others are shown at 0.42.
 * @type {Record<string, number>} */
const MOMENTS = {
  'four-one': 0.55,
  'three-one': 0.7,
  'split-commander': 0.16,
  'three-m': 0.565,
  'three-m-plus-one': 0.69,
  'notebook-4-2': 0.39,
  'notebook-9-3': 0.3,
  'seven-five': 0.25,
  'majority-equivocate': 0.5,
  'benor-cell': 0.6,
  'push-waves': 0.36,
  partition: 0.5,
  'double-spend': 0.053,
  blockchain: 0.2,
  'lottery-forks': 0.315,
  'tampering-relays': 0.345,
  'two-places': 0.33,
};

/** @param {RegExp} rule @returns {Map<string, string>} the tokens of one rule of the page */
function tokensOf(rule) {
  const [, body = ''] = rule.exec(readFileSync(TOKENS, 'utf8')) ?? [];
  return new Map(
    Array.from(body.matchAll(/--([\w-]+):\s*([^;]+);/g), ([, name, value]) => [name, value]),
  );
}

/** Every colour by name. */
export const NAMED = Object.fromEntries(
  Object.keys(LIGHT).map((name) => [
    name,
    ['sans', 'serif'].includes(name) ? LIGHT[name] : `var(--${name})`,
  ]),
);

/** The colours that a picture uses, light and dark, as its own style sheet. @param {string} svg */
export function themed(svg) {
  const dark = tokensOf(/:root\[data-theme='dark'\] \{([^}]*)\}/);
  const used = [
    ...new Set(Array.from(svg.matchAll(/var\(--([\w-]+)\)/g), ([, name]) => name)),
  ].sort();
  const rule = (/** @type {(name: string) => string | undefined} */ colour) =>
    `:root{${used.map((name) => `--${name}:${colour(name)}`).join(';')}}`;
  const style = `<style>${rule((name) => LIGHT[name])}@media (prefers-color-scheme:dark){${rule(
    (name) => dark.get(name),
  )}}</style>`;
  return svg.replace(/^<svg[^>]*>/, (opening) => opening + style);
}

/** @param {Valid} valid a scenario @param {number} share of its run that is over */
function draw({ scenario: text, names }, share) {
  const { buffer, report } = call({ run: { text } });
  const trace = decode(buffer);
  const run = { trace, index: indexTrace(trace), report };
  const { departed, arrived, length } = trace.messages;
  const middle = Math.floor(length / 2);
  // A program may wait for timers most of the time, so its picture shows a message on its way.
  const t =
    trace.header.program && arrived[middle] > departed[middle]
      ? (departed[middle] + arrived[middle]) / 2
      : trace.header.ticks * share;
  const state = { ...INITIAL_STATE, names, t: Math.round(Math.min(t, trace.header.ticks)) };
  const { pen, tree } = svgPen(SIZE, NAMED);
  pen.rect(0, 0, SIZE.width, SIZE.height).paint('paper');
  picture({ run: () => run, state: () => state }, SIZE, { isThumbnail: true })?.draw(pen);
  return themed(serialize(tree));
}

/** Writes the pictures into www/pkg/thumbnails. A scenario that is too large to run has none. */
export function writeThumbnails() {
  initSync({ module: readFileSync(new URL('pkg/bivouac_wasm_bg.wasm', WWW)) });
  const [from, to] = [new URL('scenarios/', WWW), new URL('pkg/thumbnails/', WWW)];
  rmSync(to, { recursive: true, force: true });
  mkdirSync(to);
  const files = readdirSync(from)
    .filter((file) => file.endsWith('.bivouac'))
    .map((file) => ({
      name: basename(file, '.bivouac'),
      scenario: readFileSync(new URL(file, from), 'utf8'),
    }));
  for (const { name, scenario } of [...files, ...CARDS]) {
    const { valid } = call({ parse: { text: scenario, file: true } });
    if (!valid) throw new Error(`the scenario ${name} is not valid: ${scenario}`);
    if (valid.cost.band === 'refuse') continue;
    writeFileSync(new URL(`${name}.svg`, to), draw(valid, MOMENTS[name] ?? 0.42));
  }
}
