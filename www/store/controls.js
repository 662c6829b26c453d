// What a control above the stage is, and the controls that several algorithms have. A control is
// plain data: views/controls.js draws it, and commands/controls.js applies its changes.

import { formatNumber, formatPercent, t } from '../i18n/index.js';
import { amountOf } from '../trace/scenario.js';
import { MS, SECOND } from '../trace/time.js';

/** @import { Valid } from '../pkg/types.js' */
/** @import { Changes } from '../trace/scenario.js' */

/**
 * @typedef {object} Control
 * @property {string} name
 * @property {string} [key] the setting that it shows, if that is not its name
 * @property {'stepper' | 'select' | 'slider' | 'switch'} form a switch has the positions `off` and `on`
 * @property {string} label
 * @property {string} value that of the scenario; a link may have one that is no position
 * @property {string[]} positions in order
 * @property {(value: string) => string} [textOf] a value in words; a stepper shows the number
 * @property {(position: string) => Changes} change also moves what would not fit the position
 */

const NODES_MIN = 3;
const LOSSES = ['0', '0.01', '0.02', '0.05', '0.1', '0.2', '0.3', '0.5'];
const DELAYS = ['1ms', '2ms', '5ms', '10ms', '20ms', '50ms', '100ms', '250ms', '500ms'];
/** The value of the delay where it depends on the regions of the nodes. */
const BY_REGION = 'regions';

/**
 * @param {number} first
 * @param {number} last
 * @returns {string[]} the whole numbers between them
 */
export const wholeNumbers = (first, last) =>
  Array.from({ length: last - first + 1 }, (_, index) => String(first + index));

/**
 * @param {string} time such as `250ms`
 * @returns {string} in the reader's language
 */
export function durationText(time) {
  const ticks = amountOf(time);
  if (ticks < SECOND) return t('name-milliseconds', { ms: formatNumber(ticks / MS) });
  return t('name-seconds', { seconds: formatNumber(ticks / SECOND) });
}

/** @param {string} share such as `0.05` */
export const percentText = (share) => formatPercent(amountOf(share));

/**
 * A control that sets one key of the scenario and nothing else.
 * @param {Valid} valid
 * @param {string} key
 * @param {Omit<Control, 'name' | 'value' | 'change'>} looks
 * @returns {Control}
 */
export const setting = ({ values }, key, looks) => ({
  name: key,
  value: values[key],
  change: (position) => ({ [key]: position }),
  ...looks,
});

/**
 * Faulty nodes that were chosen one by one stay, as far as they exist. The last nodes join them.
 * @param {Valid} valid
 * @param {number} n
 * @param {number} count of faulty nodes
 * @returns {Changes}
 */
export function faultyChanges({ faulty, given, values }, n, count) {
  if (count === 0 && faulty.length === 0) return {};
  if (!given.includes('faulty') || count === 0) return { t: count, faulty: null };
  if (values.faulty === 'random') return { t: count };
  const lastFirst = [...Array(n).keys()].reverse();
  const candidates = new Set([...faulty.filter((id) => id < n), ...lastFirst]);
  return { t: null, faulty: [...candidates].slice(0, count).sort((a, b) => a - b) };
}

/**
 * How many nodes there are, and how many of them are faulty. At least one is not.
 * @param {Valid} valid
 * @param {{ most: number, faultyMost?: number }} range of the number of nodes
 * @returns {Control[]}
 */
export const sizeControls = (valid, { most, faultyMost = most - 1 }) => [
  {
    name: 'n',
    form: 'stepper',
    label: t('control-nodes'),
    value: String(valid.n),
    positions: wholeNumbers(NODES_MIN, most),
    change: (nodes) => ({
      n: nodes,
      ...faultyChanges(valid, +nodes, Math.min(valid.faulty.length, +nodes - 1)),
    }),
  },
  {
    name: 't',
    form: 'stepper',
    label: t('control-faulty'),
    value: String(valid.faulty.length),
    positions: wholeNumbers(0, faultyMost),
    change: (count) => {
      const n = Math.max(valid.n, +count + 1);
      return { n, ...faultyChanges(valid, n, +count) };
    },
  },
];

/** @param {Valid} valid */
export const lossControl = (valid) =>
  setting(valid, 'loss', {
    form: 'slider',
    label: t('control-loss'),
    positions: LOSSES,
    textOf: percentText,
  });

/**
 * @param {Valid} valid
 * @returns {Control}
 */
export const delayControl = ({ values }) => ({
  name: 'delay',
  form: 'slider',
  label: t('control-delay'),
  value: values.latency || values.network !== 'ideal' ? BY_REGION : values.delay,
  positions: DELAYS,
  textOf: (delay) => (delay === BY_REGION ? t('control-delay.regions') : durationText(delay)),
  change: (delay) => ({ delay, network: null, latency: null, regions: null }),
});

/**
 * The same scenario with the next seed.
 * @param {Valid} valid
 * @returns {Changes}
 */
export const nextSeed = ({ seed }) => ({ seed: String(BigInt(seed) + 1n) });

/**
 * The loss of messages as an axis of Many runs.
 * @returns {import('./algorithm-ui.js').Axis}
 */
export const lossAxis = () => ({
  key: 'loss',
  label: t('runs-setting-loss'),
  values: [0, 0.1, 0.2, 0.3, 0.4],
  unit: 'share',
});
