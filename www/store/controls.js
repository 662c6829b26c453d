// Defines the type of the controls above the stage, and the controls that several algorithms share.
// A control is plain data: views/controls.js renders it, and commands/controls.js applies its
// changes.

import { minIndex, range, sort } from 'd3-array';
import { formatNumber, formatPercent, t } from '../i18n/index.js';
import { parseAmount } from '../scenario/text.js';
import { MS, SECOND } from '../trace/time.js';
import { settingLabel } from './setting-labels.js';

/** @import { ParsedScenario } from '../pkg/types.js' */
/** @import { Changes } from '../scenario/text.js' */

/**
 * @typedef {object} Control
 * @property {string} name
 * @property {string} [key] the scenario key that the control shows, if it differs from `name`
 * @property {string[]} [otherKeys] the scenario keys besides `name` that the control's value stands
 *   for. If the control changes any further key, a notice says so
 * @property {'stepper' | 'select' | 'slider'} widget
 * @property {string} label
 * @property {boolean} [isMain] true if the control matters most in this run. A row without room for
 *   all controls shows the main ones, or else the first
 * @property {boolean} [isAdvanced] true if the control is behind "More controls" on every screen
 * @property {string} value the scenario's current value. A link can set a value that is not among
 *   `choices`
 * @property {string[]} choices the values that the user can choose, in order
 * @property {(value: string) => string} [formatValue] formats a value for display; a stepper shows
 *   the plain number
 * @property {(choice: string) => Changes} changesFor the changes to the scenario for a choice,
 *   including adjustments of settings that would conflict with it
 */

const NODES_MIN = 3;
const LOSS_CHOICES = ['0', '0.01', '0.02', '0.05', '0.1', '0.2', '0.3', '0.5'];
const DELAY_CHOICES = [
  '1ms',
  '2ms',
  '5ms',
  '10ms',
  '20ms',
  '50ms',
  '100ms',
  '250ms',
  '500ms',
  '1s',
  '2s',
];
/**
 * The most nodes that the controls give each graph. With more, the dense ones would be so slow that
 * the page asks before it runs them.
 * @type {Record<string, number>}
 */
export const NODES_MAX_BY_GRAPH = {
  ring: Infinity,
  grid: Infinity,
  torus: Infinity,
  star: 1024,
  random: 256,
  small_world: 1024,
  scale_free: 1024,
  complete: 144,
};
/**
 * The value that the delay control shows when there is no single delay, because delays depend on
 * the nodes' geographic regions.
 */
const BY_REGION = 'regions';

/**
 * Lists a range of integers as strings, for example as the choices of a control.
 * @param {number} first
 * @param {number} last
 * @returns {string[]} the integers from `first` to `last` inclusive
 */
export const integerStrings = (first, last) => range(first, last + 1).map(String);

/**
 * Formats a duration from a scenario in the user's language.
 * @param {string} time such as `250ms`
 * @returns {string}
 */
export function durationText(time) {
  const ticks = parseAmount(time);
  if (ticks < SECOND) return t('name-milliseconds', { ms: formatNumber(ticks / MS) });
  return t('name-seconds', { seconds: formatNumber(ticks / SECOND) });
}

/**
 * Formats a fraction such as `0.05` as a percentage.
 * @param {string} fraction
 */
export const percentText = (fraction) => formatPercent(parseAmount(fraction));

/**
 * The control of a setting, with that setting's name. By default, it sets its key and nothing else.
 * @param {ParsedScenario} parsed
 * @param {string} key
 * @param {Pick<Control, 'widget' | 'choices'> & Partial<Control>} details
 * @returns {Control}
 */
export const settingControl = (parsed, key, details) => ({
  name: key,
  label: settingLabel(parsed, key),
  value: parsed.values[key],
  changesFor: (choice) => ({ [key]: choice }),
  ...details,
});

/**
 * Returns the scenario changes that make `count` of `n` nodes faulty. Nodes that the user picked
 * stay faulty where possible. If more are needed, the nodes with the highest ids are chosen.
 * @param {ParsedScenario} parsed
 * @param {number} n
 * @param {number} count
 * @param {{ keepsRoles?: boolean }} [options] set `keepsRoles` to keep the same nodes faulty when
 *   nodes are added. Otherwise a new node may take over the role, because by default the last nodes
 *   are the faulty ones
 * @returns {Changes}
 */
export function changesForFaultyCount(parsed, n, count, { keepsRoles = false } = {}) {
  const { faulty, given, values } = parsed;
  if (count === 0 && faulty.length === 0) return {};
  const addsCorrectNode = keepsRoles && n > parsed.n && count === faulty.length;
  if (!(given.includes('faulty') || addsCorrectNode) || count === 0)
    return { t: count, faulty: null };
  if (values.faulty === 'random') return { t: count };
  const descendingIds = range(n).reverse();
  const candidates = new Set([...faulty.filter((id) => id < n), ...descendingIds]);
  return { t: null, faulty: sort([...candidates].slice(0, count)) };
}

/**
 * Whether the network is an edge list from a file or a link. One that was drawn on the stage has
 * positions, and no names.
 * @param {ParsedScenario} parsed
 */
const isImportedNetwork = ({ values }) => values.edges && (!values.positions || values.names);

/**
 * Returns the controls to show for an algorithm. The control for the number of nodes is left out if
 * the network was imported.
 * @param {import('./algorithm-ui.js').AlgorithmUi} ui
 * @param {ParsedScenario} parsed
 */
export const visibleControls = (ui, parsed) =>
  ui.controls(parsed).filter(({ name }) => name !== 'n' || !isImportedNetwork(parsed));

/**
 * Returns the size closest to `n` that a torus can have: k² or k(k − 1) nodes, in at least three rows.
 * @param {number} n
 */
export function nearestTorusSize(n) {
  const side = Math.max(3, Math.floor(Math.sqrt(n)));
  const sizes = [(side + 1) ** 2, side * (side + 1), side ** 2];
  return sizes[minIndex(sizes, (size) => Math.abs(size - n))];
}

/**
 * Returns the stepper controls for the number of nodes and the number of faulty nodes. They always
 * leave at least one node correct, and keep a torus at a size that it can have.
 * @param {ParsedScenario} parsed
 * @param {{ nodesMax: number, faultyMax?: number, keepsRoles?: boolean }} options `nodesMax` and
 *   `faultyMax` are the upper limits of the two steppers. Set `keepsRoles` to keep the same nodes
 *   faulty when nodes are added
 * @returns {Control[]}
 */
export function sizeControls(parsed, { nodesMax, faultyMax = nodesMax - 1, keepsRoles }) {
  const isTorus = parsed.values.graph === 'torus' && !parsed.values.edges;
  const validSize = (/** @type {number} */ n) => (isTorus ? nearestTorusSize(n) : n);
  return [
    settingControl(parsed, 'n', {
      widget: 'stepper',
      value: String(parsed.n),
      choices: [...new Set(range(NODES_MIN, nodesMax + 1).map(validSize))].map(String),
      changesFor: (nodes) => {
        const n = validSize(+nodes);
        const count = Math.min(parsed.faulty.length, n - 1);
        return { n: String(n), ...changesForFaultyCount(parsed, n, count, { keepsRoles }) };
      },
    }),
    settingControl(parsed, 't', {
      otherKeys: ['faulty'],
      widget: 'stepper',
      value: String(parsed.faulty.length),
      choices: integerStrings(0, isTorus || isImportedNetwork(parsed) ? parsed.n - 1 : faultyMax),
      changesFor: (count) => {
        const n = Math.max(parsed.n, +count + 1);
        return { n, ...changesForFaultyCount(parsed, n, +count) };
      },
    }),
  ];
}

/**
 * Returns the changes that give a scenario a number of nodes which suits another graph.
 * @param {ParsedScenario} parsed
 * @param {string} graph
 */
function sizeChangesFor(parsed, graph) {
  const { n, faulty } = parsed;
  const max = NODES_MAX_BY_GRAPH[graph];
  if (n > max) return { n: max, t: Math.round((faulty.length * max) / n) || null, faulty: null };
  const size = graph === 'torus' ? nearestTorusSize(n) : n;
  if (size === n) return {};
  return { n: size, ...changesForFaultyCount(parsed, size, Math.min(faulty.length, size - 1)) };
}

/**
 * The control for the graph. Changing it clears `p`, which has another meaning in each graph.
 * @param {ParsedScenario} parsed
 * @returns {Control}
 */
export const graphControl = (parsed) =>
  settingControl(parsed, 'graph', {
    widget: 'select',
    value: parsed.values.edges ? 'edges' : parsed.values.graph,
    choices: Object.keys(NODES_MAX_BY_GRAPH),
    formatValue: (graph) => t(`control-graph.${graph}`),
    changesFor: (graph) => ({
      graph,
      p: null,
      edges: null,
      positions: null,
      ...sizeChangesFor(parsed, graph),
    }),
  });

/**
 * The slider for the probability that a message is lost.
 * @param {ParsedScenario} parsed
 */
export const lossControl = (parsed) =>
  settingControl(parsed, 'loss', {
    widget: 'slider',
    choices: LOSS_CHOICES,
    formatValue: percentText,
  });

/**
 * The slider for the message delay. Moving it replaces any region-specific delays with a single
 * delay.
 * @param {ParsedScenario} parsed
 * @returns {Control}
 */
export const delayControl = (parsed) =>
  settingControl(parsed, 'delay', {
    otherKeys: ['network'],
    widget: 'slider',
    value:
      parsed.values.latency || parsed.values.network !== 'ideal' ? BY_REGION : parsed.values.delay,
    choices: DELAY_CHOICES,
    formatValue: (delay) =>
      delay === BY_REGION ? t('control-delay.regions') : durationText(delay),
    changesFor: (delay) => ({ delay, network: null, latency: null, regions: null }),
  });

/**
 * The change that increments the scenario's seed.
 * @param {ParsedScenario} parsed
 * @returns {Changes}
 */
export const nextSeedChanges = ({ seed }) => ({ seed: String(BigInt(seed) + 1n) });
