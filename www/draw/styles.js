// Every style that a picture can use, by name; colours are design tokens. Canvas and SVG use the
// same table. In a name with a value after a dot ("flag.a"), the token "value" means the colour of
// that value.

import { valueStyle } from './values.js';

/**
 * @typedef {Object} Style
 * @property {string} [fill]     a token
 * @property {string} [stroke]   a token
 * @property {number} [width]    the width of the stroke
 * @property {number[]} [dash]
 * @property {number} [opacity]
 * @property {number} [size]     of text
 * @property {number} [weight]   of text
 * @property {'sans' | 'serif'} [face]
 * @property {boolean} [italic]
 * @property {'start' | 'middle' | 'end'} [anchor]
 * @property {string} [halo]     a token: the colour of the outline behind text
 */

/** @type {Record<string, Style>} */
const TABLE = {
  // ground
  ring: { stroke: 'line', width: 1 },
  'ring-inner': { stroke: 'line', width: 1, dash: [1, 5] },
  ground: { fill: 'sunken' },
  paper: { fill: 'paper' },
  // camp
  canvas: { fill: 'surface', stroke: 'ink', width: 1.5 },
  shade: { fill: 'sunken' },
  'tent-edge': { stroke: 'ink', width: 1.5 },
  furled: { stroke: 'ink-2', width: 2.6 },
  opening: { fill: 'ink', opacity: 0.82 },
  rope: { stroke: 'ink-2', width: 0.8 },
  pole: { stroke: 'ink', width: 1.6 },
  mark: { fill: 'surface', stroke: 'ink', width: 1.4 },
  flag: { fill: 'value' },
  'flag-text': { fill: 'surface', size: 13, weight: 700, anchor: 'middle' },
  'flag-shape': { fill: 'surface' },
  crown: { fill: 'gold' },
  mask: { fill: 'surface', stroke: 'ink', width: 1.2 },
  'mask-line': { stroke: 'ink', width: 1.2 },
  'mask-eye': { fill: 'ink' },
  crashed: { stroke: 'violated', width: 3 },
  'may-crash': { stroke: 'violated', width: 1.4, dash: [1, 4] },
  'traitor-ring': { stroke: 'ink', width: 1.3 },
  selected: { stroke: 'accent', width: 2.4 },
  hovered: { stroke: 'accent', width: 1.4, dash: [2, 4] },
  name: { fill: 'ink', size: 13, weight: 600, anchor: 'middle', halo: 'paper' },
  count: { fill: 'ink-2', size: 11, anchor: 'middle', halo: 'paper' },
  'count-strong': { fill: 'ink', size: 11, weight: 700, anchor: 'middle', halo: 'paper' },
  'count-end': { fill: 'ink-2', size: 11, anchor: 'end', halo: 'paper' },
  'count-start': { fill: 'ink-2', size: 11, anchor: 'start', halo: 'paper' },
  'count-strong-end': { fill: 'ink', size: 11, weight: 700, anchor: 'end', halo: 'paper' },
  'count-strong-start': { fill: 'ink', size: 11, weight: 700, anchor: 'start', halo: 'paper' },
  brick: { fill: 'value' },
  shelf: { stroke: 'line-2', width: 1 },
  'scroll-line': { stroke: 'ink-2', width: 1 },
  scroll: { fill: 'surface', stroke: 'ink-2', width: 1 },
  followed: { fill: 'accent', opacity: 0.13 },
  army: { fill: 'value', stroke: 'paper', width: 0.8 },
  spear: { stroke: 'ink', width: 1.1 },
  march: { fill: 'value', opacity: 0.2 },
  trail: { stroke: 'value', width: 1.8 },
  tag: { fill: 'surface', stroke: 'value', width: 1.3 },
  'tag-text': { fill: 'value', size: 13, weight: 700, anchor: 'middle' },
  'tag-lost': { fill: 'violated', size: 13, weight: 700, anchor: 'middle' },
  'army-text': { fill: 'value', size: 13, weight: 700, anchor: 'middle', halo: 'paper' },
  'name-traitor': { fill: 'violated', size: 13, weight: 600, anchor: 'middle', halo: 'paper' },
  'group-name': { fill: 'accent', size: 13, weight: 600, anchor: 'middle' },
  'group-ring': { stroke: 'accent', width: 1.6 },
  // city
  wall: { fill: 'surface', stroke: 'ink-2', width: 1.4 },
  'wall-faint': { stroke: 'line-2', width: 1, dash: [7, 4] },
  'wall-line': { stroke: 'ink-2', width: 1 },
  gate: { fill: 'ink-2' },
  cross: { stroke: 'gold', width: 1.8 },
  city: { fill: 'ink-2', size: 12, face: 'serif', italic: true, anchor: 'middle' },
  // routes and riders
  route: { stroke: 'ink-2', width: 1, opacity: 0.5 },
  'route-strong': { stroke: 'ink-2', width: 1.6 },
  lie: { stroke: 'violated', width: 1.6, dash: [6, 4] },
  'lie-strong': { stroke: 'violated', width: 2.4, dash: [7, 4] },
  silence: { stroke: 'violated', width: 1.4, dash: [1, 4] },
  rider: { fill: 'ink' },
  'rider-rim': { stroke: 'paper', width: 9 },
  'rider-lie': { fill: 'ink', stroke: 'violated', width: 2.4 },
  'rider-home': { fill: 'ink-2', opacity: 0.38 },
  'rider-ghost': { stroke: 'violated', width: 1.6, dash: [2, 2.4] },
  lance: { stroke: 'ink', width: 1.5 },
  halo: { fill: 'surface', stroke: 'accent', width: 1.6, opacity: 0.9 },
  dot: { fill: 'value' },
  'dot-lie': { fill: 'value', stroke: 'violated', width: 1.4 },
  arrow: { fill: 'ink-2', opacity: 0.7 },
  'arrow-lie': { fill: 'violated' },
  'arrow-accent': { fill: 'accent' },
  label: { fill: 'ink-2', size: 11, anchor: 'middle', halo: 'paper' },
  'label-lie': { fill: 'violated', size: 11.5, weight: 700, anchor: 'middle', halo: 'paper' },
  cause: { stroke: 'accent', width: 1.4, opacity: 0.7 },
  'relay-path': { stroke: 'accent', width: 6, opacity: 0.32 },
  // legend and captions
  legend: { fill: 'ink-2', size: 12, anchor: 'start', halo: 'paper' },
  'legend-value': { fill: 'value', size: 12, weight: 700, anchor: 'start', halo: 'paper' },
  'legend-lie': { fill: 'violated', size: 12, anchor: 'start', halo: 'paper' },
  caption: { fill: 'ink-2', size: 12, face: 'serif', italic: true, anchor: 'start', halo: 'paper' },
  cell: { fill: 'value' },
  grid: { stroke: 'line', width: 1 },
  // networks of peers
  'link-dark': { stroke: 'ink-2', width: 1.2, opacity: 0.8 },
  'link-related': { stroke: 'accent', width: 1.5, opacity: 0.75 },
  peer: { fill: 'surface', stroke: 'value', width: 2.2 },
  'peer-letter': { fill: 'surface', size: 12, weight: 700, anchor: 'middle' },
  'peer-faulty': { fill: 'sunken', stroke: 'ink', width: 1.3 },
  signature: {
    fill: 'ink',
    size: 11,
    weight: 600,
    face: 'serif',
    italic: true,
    anchor: 'start',
    halo: 'paper',
  },
  'peer-name': { fill: 'ink-2', size: 11, anchor: 'middle', halo: 'paper' },
  awning: { stroke: 'ink', width: 1.3 },
  'awning-stripe': { fill: 'gold' },
  badge: { fill: 'ink', stroke: 'paper', width: 1.6 },
  'badge-tick': { stroke: 'paper', width: 1.8 },
  'lie-faint': { stroke: 'violated', width: 1, dash: [4, 5], opacity: 0.55 },
  'flag-lie': { stroke: 'violated', width: 1.8 },
  'flag-rim': { stroke: 'paper', width: 2.4 },
  'bar-text': { fill: 'surface', size: 14, weight: 700, anchor: 'middle' },
  'bar-edge': { stroke: 'paper', width: 1.5 },
  // cards
  card: { fill: 'surface', stroke: 'ink-2', width: 1 },
  'card-leader': { fill: 'surface', stroke: 'value', width: 2.6 },
  'card-crashed': { fill: 'line', stroke: 'ink-2', width: 1, dash: [4, 4] },
  'card-name': { fill: 'ink', weight: 700, anchor: 'middle' },
  'card-role': { fill: 'ink', size: 12.5, anchor: 'middle' },
  'card-strong': { fill: 'value', weight: 700, anchor: 'middle' },
  'card-field': { fill: 'value', size: 12, weight: 700, anchor: 'end' },
  'card-note': { fill: 'ink-2', size: 10, anchor: 'middle' },
  'card-fault': { fill: 'violated', weight: 700, anchor: 'middle' },
  plate: { fill: 'value' },
  'plate-outline': { fill: 'surface', stroke: 'value', width: 1.6 },
  'entry-text': { fill: 'surface', weight: 700, anchor: 'middle' },
  event: { fill: 'accent' },
  'tally-chip': { fill: 'held' },
  'tally-missing': { stroke: 'ink-2', width: 0.8, dash: [2, 2] },
  'tally-shared': { fill: 'accent', opacity: 0.14 },
  'tally-open': { fill: 'ink', weight: 700, anchor: 'end' },
  'tally-reached': { fill: 'held', weight: 700, anchor: 'end' },
  timer: { stroke: 'ink-2' },
  'timer-track': { stroke: 'line' },
  message: { fill: 'surface', stroke: 'value', width: 1.3 },
  'message-lie': { fill: 'surface', stroke: 'violated', width: 2, dash: [5, 3] },
  'message-route': { stroke: 'value', width: 1.6 },
  'route-lost': { stroke: 'ink-2', width: 1.2, dash: [1, 5], opacity: 0.7 },
  'answer-yes': { stroke: 'held', width: 2.2 },
  partition: { stroke: 'violated', width: 4.4, dash: [6, 9] },
  'partition-ground': { fill: 'paper' },
  'partition-area': { fill: 'violated', opacity: 0.07 },
  'partition-label': { fill: 'surface', stroke: 'violated', width: 1.3 },
  // networks that pass items on
  link: { stroke: 'ink-2', width: 1, opacity: 0.3 },
  'link-faint': { stroke: 'ink-2', width: 1, opacity: 0.15 },
  'link-one-way': { stroke: 'ink-2', width: 1, dash: [4, 4], opacity: 0.45 },
  'link-closed': { stroke: 'line-2', width: 1, dash: [1, 5] },
  'link-cut': { stroke: 'violated', width: 1.2, dash: [5, 5], opacity: 0.6 },
  'cut-bar': { stroke: 'violated', width: 2.6 },
  'peer-off': { fill: 'paper', stroke: 'ink-2', width: 1.2, dash: [3, 3] },
  'peer-behind': { fill: 'surface', stroke: 'ink', width: 1.8, dash: [4, 3] },
  'peer-count': { fill: 'ink', size: 12, weight: 700, anchor: 'middle' },
  'pie-middle': { fill: 'surface' },
  strike: { stroke: 'violated', width: 2.4 },
  'inbox-text': { fill: 'ink', size: 11, weight: 700, anchor: 'start', halo: 'paper' },
  spread: { stroke: 'value', width: 2, opacity: 0.5 },
  ripple: { stroke: 'value', width: 3 },
  'route-faint': { stroke: 'ink-2', width: 0.8, opacity: 0.22 },
  'dot-faint': { fill: 'paper', stroke: 'ink-2', width: 1 },
  speck: { fill: 'ink-2', opacity: 0.6 },
  'dot-related': { fill: 'accent', stroke: 'paper', width: 1 },
  block: { fill: 'ink', stroke: 'paper', width: 1.2 },
  'block-line': { stroke: 'paper', width: 1 },
  items: { fill: 'surface', stroke: 'ink-2', width: 1 },
  'pack-more': { fill: 'ink-2', size: 10, weight: 700, anchor: 'start', halo: 'paper' },
  undelivered: { stroke: 'violated', width: 2.2 },
  'head-best': { fill: 'ink', opacity: 0.88 },
  'square-all': { fill: 'ink-2', opacity: 0.62 },
  'square-some': { fill: 'line-2' },
  'tally-none': { fill: 'sunken', stroke: 'line-2', width: 1 },
  'tally-text': { fill: 'ink-2', size: 13, weight: 600, anchor: 'middle' },
  'head-other': { fill: 'ink-2' },
  // the votes over time
  'axis-text': { fill: 'ink-2', size: 11, anchor: 'middle' },
  'axis-end': { fill: 'ink-2', size: 11, anchor: 'end' },
  'axis-end-strong': { fill: 'ink', size: 11, weight: 700, anchor: 'end' },
  playhead: { stroke: 'accent', width: 2 },
  'cell-text': { fill: 'surface', size: 11, weight: 700, anchor: 'middle' },
  'cell-text-faulty': { fill: 'ink-2', size: 11, anchor: 'middle' },
  'cell-faulty': { stroke: 'ink-2', width: 1 },
  coin: { fill: 'surface', stroke: 'value', width: 1.6 },
  decision: { stroke: 'ink', width: 2.4 },
  'row-chosen': { stroke: 'accent', width: 2 },
  'share-text': { fill: 'value', size: 12, weight: 700, anchor: 'start' },
  heading: { fill: 'ink', size: 13, weight: 650, anchor: 'start' },
  note: { fill: 'ink-2', size: 11.5, anchor: 'start' },
  // the block tree
  'block-honest': { fill: 'surface', stroke: 'ink', width: 1.6 },
  'block-attacker': { fill: 'surface', stroke: 'violated', width: 2 },
  'block-secret': { fill: 'paper', stroke: 'violated', width: 1.6, dash: [5, 4] },
  'block-stale': { fill: 'line', stroke: 'ink-2', width: 1 },
  'block-struck': { stroke: 'ink-2', width: 1.2, opacity: 0.45 },
  'block-next': { stroke: 'accent', width: 1.6, dash: [1, 4] },
  'block-gap': { stroke: 'ink-2', width: 1.6, dash: [1, 4] },
  'link-honest': { stroke: 'ink', width: 1.8 },
  'link-attacker': { stroke: 'violated', width: 1.8 },
  'link-secret': { stroke: 'violated', width: 1.6, dash: [5, 4] },
  'link-stale': { stroke: 'ink-2', width: 0.8 },
  'title-honest': { fill: 'ink', size: 14, weight: 700, anchor: 'middle' },
  'title-attacker': { fill: 'violated', size: 14, weight: 700, anchor: 'middle' },
  'title-secret': { fill: 'violated', size: 14, weight: 700, anchor: 'middle' },
  'title-stale': { fill: 'ink-2', size: 14, anchor: 'middle' },
  'title-merchant': { fill: 'held', size: 14, weight: 700, anchor: 'middle' },
  'pays-merchant': { fill: 'held' },
  'pays-attacker': { fill: 'violated' },
  confirmation: { fill: 'surface', stroke: 'held', width: 1.5 },
  'lane-honest': { fill: 'ink', size: 19, weight: 700, face: 'serif', anchor: 'start' },
  'lane-attacker': { fill: 'violated', size: 19, weight: 700, face: 'serif', anchor: 'start' },
  remark: { fill: 'ink-2', size: 13, anchor: 'start', halo: 'paper' },
  'remark-honest': { fill: 'ink', size: 14, weight: 650, anchor: 'start', halo: 'paper' },
  'remark-attacker': { fill: 'violated', size: 14, weight: 650, anchor: 'start', halo: 'paper' },
  'remark-merchant': { fill: 'held', size: 14, weight: 650, anchor: 'start', halo: 'paper' },
  // what a peer hears from its neighbours
  bubble: { fill: 'surface', stroke: 'accent', width: 1.6 },
  'bubble-text': { fill: 'ink', size: 14, weight: 500, anchor: 'middle' },
  veil: { fill: 'paper', opacity: 0.6 },
  // space-time
  'band-even': { fill: 'sunken', opacity: 0.7 },
  'band-text': { fill: 'ink-2', size: 11, anchor: 'start', halo: 'surface' },
  'lane-near': { fill: 'accent', opacity: 0.1 },
  lifeline: { stroke: 'line-2', width: 1.4 },
  'ground-plain': { fill: 'surface' },
  ride: { stroke: 'value', width: 1.1 },
  cut: { stroke: 'violated', width: 1.8 },
  decided: { fill: 'value', stroke: 'surface', width: 1.6 },
  'now-text': { fill: 'accent', size: 11, weight: 700, anchor: 'end', halo: 'surface' },
  'label-plate': { fill: 'surface', stroke: 'line-2', width: 1 },
  step: { fill: 'surface', stroke: 'ink', width: 1.4 },
  'step-now': { fill: 'surface', stroke: 'accent', width: 3 },
  'label-strong': { fill: 'ink', size: 11.5, weight: 600, anchor: 'middle' },
  // who told whom
  branch: { stroke: 'ink-2', width: 1.2 },
  'branch-empty': { stroke: 'line-2', width: 1, dash: [2, 3] },
  'empty-disc': { fill: 'surface', stroke: 'line-2', width: 1.2, dash: [2, 3] },
  'silence-disc': { fill: 'surface', stroke: 'violated', width: 1.4, dash: [1, 3] },
  sure: { fill: 'value', stroke: 'surface', width: 1 },
  unsure: { fill: 'surface', stroke: 'value', width: 1.8 },
  pivot: { stroke: 'accent', width: 2.2 },
  twig: { fill: 'ink', size: 12, weight: 600, anchor: 'middle', halo: 'surface' },
  'twig-start': { fill: 'ink', size: 12, weight: 600, anchor: 'start', halo: 'surface' },
  'note-strong': { fill: 'ink', size: 12, weight: 600, anchor: 'start' },
  answer: { fill: 'value', size: 15, weight: 700, anchor: 'end' },
  // execution graph
  node: { fill: 'surface', stroke: 'ink', width: 1.6 },
  'node-held': { fill: 'surface', stroke: 'value', width: 3 },
  'graph-caption': { fill: 'ink-2', size: 12, face: 'serif', italic: true, anchor: 'middle' },
  'node-text': { fill: 'ink', size: 14, weight: 700, anchor: 'middle' },
  arc: { stroke: 'ink-2', width: 1.4 },
  'arc-head': { fill: 'ink-2' },
  'arc-lie': { stroke: 'violated', width: 1.8, dash: [6, 4] },
  'arc-lie-head': { fill: 'violated' },
  'arc-strong': { stroke: 'accent', width: 2.4 },
  'arc-strong-head': { fill: 'accent' },
  'arc-faint': { stroke: 'line-2', width: 1 },
  'arc-faint-head': { fill: 'line-2' },
  'arc-hit': { stroke: 'none', width: 14 },
  'label-ground': { fill: 'surface', opacity: 0.9 },
  'arc-label': { fill: 'value', size: 12, weight: 700, anchor: 'middle' },
  'arc-label-faint': { fill: 'ink-2', size: 12, opacity: 0.6, anchor: 'middle' },
  'arc-count': { fill: 'ink-2', size: 12, weight: 600, anchor: 'middle' },
  // the map
  'map-sign-light': { stroke: 'surface', width: 2 },
};

/** @type {Map<string, Style>} */
const resolved = new Map();

/**
 * @param {string} name  a name of the table, with a value after a dot if the style has one
 * @returns {Style}
 */
export function styleOf(name) {
  const known = resolved.get(name);
  if (known) return known;
  const [base, value] = name.split('.');
  const style = TABLE[base];
  if (!style) throw new Error(`no style is called "${base}"`);
  const token = value === undefined ? 'ink-2' : valueStyle(value).token;
  const swap = (/** @type {string | undefined} */ t) => (t === 'value' ? token : t);
  const made = { ...style, fill: swap(style.fill), stroke: swap(style.stroke) };
  resolved.set(name, made);
  return made;
}
