// Defines the named drawing styles that the canvas pen and the SVG pen share. Colours are given as
// names of design tokens. An algorithm's UI registers further styles with `addStyles`.
//
// A style name can be followed by a dot and the letter of a value, as in "flag.a". The placeholder
// colour `value` in that style is then replaced with the colour of value A.

import { memoize } from '../trace/memoize.js';
import { valueStyle } from './values.js';

/**
 * @typedef {Object} Style
 * @property {string} [fill] the name of a colour token
 * @property {string} [stroke] the name of a colour token
 * @property {number} [width]    the width of the stroke; 1 by default
 * @property {number[]} [dash]
 * @property {number} [opacity] of a path. To fade a text, put it into a group
 * @property {number} [size] the font size in px; 12 by default
 * @property {number} [weight] the font weight
 * @property {'sans' | 'serif'} [face]
 * @property {boolean} [italic]
 * @property {'start' | 'middle' | 'end'} [anchor] 'start' by default
 * @property {string} [halo] the colour token of an outline that keeps text readable over lines
 */

/**
 * Use this instead of a value's letter in a style name, as in "coat.red", to get the red that marks
 * adversaries.
 */
export const RED = 'red';

/** @type {Record<string, Style>} */
const STYLES = {
  // Styles for backgrounds.
  ground: { fill: 'sunken' },
  paper: { fill: 'paper' },
  surface: { fill: 'surface' },
  ink: { fill: 'ink' },
  // General styles for lines and text.
  hairline: { stroke: 'ink-2' },
  'ink-line': { stroke: 'ink', width: 1.5 },
  'value-text': { fill: 'value', weight: 700, anchor: 'middle' },

  'disc-count': { fill: 'ink', weight: 700, anchor: 'middle' },
  // Styles for the marks and labels on nodes.
  pole: { stroke: 'ink', width: 1.6 },
  mark: { fill: 'surface', stroke: 'ink', width: 1.4 },
  flag: { fill: 'value' },
  'flag-text': { fill: 'surface', weight: 700, anchor: 'middle' },
  crown: { fill: 'brass', stroke: 'figure-ink' },
  mask: { fill: 'figure-white', stroke: 'figure-ink', width: 1.2 },
  'mask-line': { stroke: 'figure-ink', width: 1.2 },
  'figure-ink': { fill: 'figure-ink' },
  crashed: { stroke: 'violated', width: 3 },
  'may-crash': { stroke: 'violated', width: 1.4, dash: [1, 4] },
  'byzantine-ring': { stroke: 'ink', width: 1.3 },
  selected: { stroke: 'accent', width: 2.4 },
  hovered: { stroke: 'accent', width: 1.4, dash: [2, 4] },
  name: { fill: 'ink', weight: 600, anchor: 'middle', halo: 'paper' },
  count: { fill: 'ink-2', anchor: 'middle', halo: 'paper' },
  'count-strong': { fill: 'ink', weight: 700, anchor: 'middle', halo: 'paper' },
  scroll: { fill: 'surface', stroke: 'ink-2' },
  followed: { fill: 'accent', opacity: 0.13 },
  // Styles for what a click changes.
  target: { stroke: 'accent', width: 1.5 },
  'target-rim': { stroke: 'surface', width: 4.4 },
  'target-text': { fill: 'accent', weight: 700, anchor: 'middle' },
  hint: { fill: 'paper', weight: 600, anchor: 'middle' },
  // Styles for the city that the generals besiege.
  wall: { fill: 'surface', stroke: 'ink-2', width: 1.4 },
  gate: { fill: 'ink-2' },
  cross: { stroke: 'gold', width: 1.8 },
  // Styles for messages and their routes.
  route: { stroke: 'ink-2', opacity: 0.7 },
  'route-strong': { stroke: 'ink-2', width: 1.6 },
  lie: { stroke: 'violated', width: 1.6, dash: [6, 4] },
  'lie-strong': { stroke: 'violated', width: 2.4, dash: [7, 4] },
  silence: { stroke: 'violated', width: 1.4, dash: [1, 4] },
  rider: { fill: 'ink' },
  halo: { fill: 'surface', stroke: 'accent', width: 1.6, opacity: 0.9 },
  dot: { fill: 'value' },
  'dot-lie': { fill: 'value', stroke: 'violated', width: 1.4 },
  label: { fill: 'ink-2', anchor: 'middle', halo: 'paper' },
  'label-lie': { fill: 'violated', weight: 700, anchor: 'middle', halo: 'paper' },
  'relay-path': { stroke: 'accent', width: 6, opacity: 0.32 },
  // Styles for legends and captions.
  legend: { fill: 'ink-2', halo: 'paper' },
  'legend-lie': { fill: 'violated', halo: 'paper' },
  caption: { fill: 'ink-2', face: 'serif', italic: true, halo: 'paper' },
  cell: { fill: 'value' },
  // Styles for networks whose nodes are drawn as discs.
  'link-dark': { stroke: 'ink-2', width: 1.2, opacity: 0.8 },
  'link-related': { stroke: 'accent', width: 1.5, opacity: 0.75 },
  'disc-letter': { fill: 'surface', weight: 700, anchor: 'middle' },
  'disc-faulty': { fill: 'sunken', stroke: 'ink', width: 1.3 },
  'disc-name': { fill: 'ink', anchor: 'middle' },
  'disc-name-large': { fill: 'ink', weight: 700, anchor: 'middle' },
  badge: { fill: 'ink', stroke: 'paper' },
  'badge-tick': { stroke: 'paper' },
  'lie-faint': { stroke: 'violated', dash: [4, 5], opacity: 0.55 },
  'flag-lie': { stroke: 'violated', width: 1.8 },
  'flag-rim': { stroke: 'paper', width: 2.4 },
  'bar-text': { fill: 'surface', size: 14, weight: 700, anchor: 'middle' },
  'bar-edge': { stroke: 'paper', width: 1.5 },
  // Styles for message labels and for the groups of a partition.
  plate: { fill: 'value' },
  message: { fill: 'surface', stroke: 'value', width: 1.3 },
  tint: { fill: 'value', opacity: 0.2 },
  'group-mark': { fill: 'value', stroke: 'paper', width: 1.5 },
  'group-number': { fill: 'surface', weight: 700, face: 'serif', anchor: 'middle' },
  // Styles for network links and the traffic on them.
  link: { stroke: 'ink-2', opacity: 0.3 },
  'link-closed': { stroke: 'line-2', dash: [1, 5] },
  'link-cut': { stroke: 'violated', width: 1.2, dash: [5, 5], opacity: 0.6 },
  'cut-bar': { stroke: 'violated', width: 2.6 },
  strike: { stroke: 'violated', width: 2.4 },
  ripple: { stroke: 'value', width: 3 },
  'route-faint': { stroke: 'ink-2', width: 0.8, opacity: 0.22 },
  'dot-faint': { fill: 'paper', stroke: 'ink-2' },
  speck: { fill: 'ink-2', opacity: 0.6 },
  'dot-related': { fill: 'accent', stroke: 'paper' },
  undelivered: { stroke: 'violated', width: 2.2 },
  'tally-none': { fill: 'sunken', stroke: 'line-2' },
  'tally-text': { fill: 'ink-2', size: 13, weight: 600, anchor: 'middle' },
  // Styles for table diagrams, such as nodes by rounds.
  'axis-text': { fill: 'ink-2', anchor: 'middle' },
  playhead: { stroke: 'accent', width: 1.6 },
  'cell-text': { fill: 'surface', weight: 700, anchor: 'middle' },
  coin: { fill: 'surface', stroke: 'value', width: 1.6 },
  decision: { stroke: 'ink', width: 2.4 },
  'row-chosen': { stroke: 'accent', width: 2 },
  heading: { fill: 'ink', size: 13, weight: 650 },
  note: { fill: 'ink-2' },
  // Styles for annotations on the stage.
  remark: { fill: 'ink-2', halo: 'paper' },
  'remark-strong': { fill: 'ink', size: 14, weight: 650, halo: 'paper' },
  // The style for speech bubbles.
  bubble: { fill: 'surface', stroke: 'accent', width: 1.6 },
  // Styles for the space-time diagram.
  'band-text': { fill: 'ink', weight: 600, anchor: 'middle' },
  lifeline: { stroke: 'line-2', width: 1.4 },
  ride: { stroke: 'value', width: 1.1 },
  'ride-lie': { stroke: 'value', width: 1.6, dash: [6, 5] },
  change: { fill: 'value', weight: 600, anchor: 'middle', halo: 'paper' },
  decided: { fill: 'value', stroke: 'surface', width: 1.6 },
  'now-text': { fill: 'accent', weight: 700, anchor: 'end', halo: 'surface' },
  'label-plate': { fill: 'surface', stroke: 'line-2' },
  'command-answered': { fill: 'surface', stroke: 'ink-2', width: 1.2 },
  'command-open': { fill: 'surface', stroke: 'ink-2', width: 1.2, dash: [3, 3] },
  'command-violated': { fill: 'surface', stroke: 'violated', width: 2.6 },
  'command-text-violated': { fill: 'violated', weight: 700, anchor: 'middle' },
  'axis-end-strong': { fill: 'ink', weight: 700, anchor: 'end' },
  'label-strong': { fill: 'ink', weight: 600, anchor: 'middle' },
  // Styles for nodes in graph diagrams.
  node: { fill: 'surface', stroke: 'ink', width: 1.6 },
  'node-held': { fill: 'surface', stroke: 'value', width: 3 },
  'caption-middle': { fill: 'ink-2', face: 'serif', italic: true, anchor: 'middle' },
  'node-text': { fill: 'ink', size: 14, weight: 700, anchor: 'middle' },
};

/**
 * Registers additional styles, such as those of one algorithm's UI.
 * @param {Record<string, Style>} styles
 * @throws if a name is taken
 */
export function addStyles(styles) {
  const duplicate = Object.keys(styles).find((name) => name in STYLES);
  if (duplicate) throw new Error(`there is already a style called "${duplicate}"`);
  Object.assign(STYLES, styles);
}

/** @type {Map<string, Style>} */
const resolvedStyles = new Map();

/**
 * Looks up a drawing style by name. For a name such as "flag.a", the placeholder colour `value` is
 * replaced with the colour of value A. Throws if the style is unknown.
 * @type {(name: string) => Style}
 */
export const resolveStyle = memoize((name) => {
  const [base, value] = name.split('.');
  const style = STYLES[base];
  if (!style) throw new Error(`no style is called "${base}"`);
  const token = value === RED ? 'violated' : valueStyle(value ?? 'u').token;
  const resolveColour = (/** @type {string | undefined} */ colour) =>
    colour === 'value' ? token : colour;
  return {
    ...style,
    fill: resolveColour(style.fill),
    stroke: resolveColour(style.stroke),
    halo: resolveColour(style.halo),
  };
}, resolvedStyles);

/**
 * Derives a fill style from the stroke colour of a line style, for example to give an arrowhead the
 * colour of its line.
 * @param {string} name
 * @returns {string} the name of the derived style
 */
export function deriveFillStyle(name) {
  const filledName = `filled ${name}`;
  const { stroke, opacity } = resolveStyle(name);
  if (!resolvedStyles.has(filledName)) resolvedStyles.set(filledName, { fill: stroke, opacity });
  return filledName;
}
