// Defines the lottery's controls above the stage. They set the miners, the attacker, who picks the
// winners, the timing and the graph.

import { range, sum } from 'd3-array';
import { t } from '../../i18n/index.js';
import {
  delayControl,
  durationText,
  graphControl,
  settingControl,
  percentText,
  sizeControls,
  integerStrings,
} from '../../store/controls.js';
import { splitList } from '../../scenario/text.js';
import { choiceControl, strategyDropDown } from '../../ui/setting-fields.js';
import { RACING_STRATEGIES } from './moves.js';

/** @import { ParsedScenario } from '../../pkg/types.js' */
/** @import { Control } from '../../store/controls.js' */

const MINER_COUNT_CHOICES = [...integerStrings(2, 16), '20', '25', '30', '40', '50', '75', '100'];
const CONFIRMATIONS_MAX = 24;
const POWER_PERCENT_CHOICES = [5, 10, 15, 20, 25, 30, 35, 40, 45, 50, 51, 55, 60].map((percent) =>
  String(percent / 100),
);
const USUAL_POWER = '0.4';
/** A shorter run ends before an attack can pay off, so choosing one restores the default length. */
const ATTACK_BLOCKS_MIN = 20;
const BLOCK_TIMES = ['100ms', '250ms', '500ms', '1s', '2s', '5s', '10s'];

/**
 * Returns the faulty miners' combined share of the hash power. A scenario can state this share
 * directly or list each miner's hash power; otherwise all miners are equal.
 * @param {ParsedScenario} parsed
 * @returns {string}
 */
export function attackerPower({ n, faulty, values }) {
  const powers = splitList(values.power).map(Number);
  if (powers.length === 1) return values.power;
  const totalPower = (/** @type {number[]} */ miners) => sum(miners, (miner) => powers[miner] ?? 1);
  return String(Number((totalPower(faulty) / totalPower(range(n))).toFixed(4)));
}

/**
 * Whether a scenario lists the power of each miner.
 * @param {ParsedScenario['values']} values
 */
const listsPowers = ({ power }) => splitList(power).length > 1;

/**
 * Clears the attackers' share of the hash power when the last attacker is removed. If the `power`
 * setting lists a value for each miner, it is kept.
 * @type {NonNullable<import('../../store/algorithm-ui.js').Editing['changesWithFaulty']>}
 */
export const changesWithFaulty = ({ values }, count) =>
  count === 0 && !listsPowers(values) ? { power: null } : {};

/**
 * Returns the value of the setting `power` that gives the attackers together `share` of the mining
 * power. If the scenario lists each miner's power, the list is rescaled to percentages, keeping the
 * proportions among the attackers and among the honest miners.
 * @param {ParsedScenario} parsed
 * @param {number} share
 */
function rescalePowers({ faulty, values }, share) {
  const powers = splitList(values.power).map(Number);
  const attacker = sum(faulty, (miner) => powers[miner]);
  const honest = sum(powers) - attacker;
  if (!listsPowers(values) || attacker === 0 || honest === 0) return share;
  const scaleFactor = (/** @type {number} */ miner) =>
    faulty.includes(miner) ? share / attacker : (1 - share) / honest;
  return powers.map((power, miner) => Number((100 * power * scaleFactor(miner)).toPrecision(5)));
}

/**
 * @param {ParsedScenario} parsed
 * @returns {Control}
 */
function attackerControl(parsed) {
  const { faulty, values } = parsed;
  const choice = strategyDropDown(parsed);
  const isTooShort = +values.blocks < ATTACK_BLOCKS_MIN;
  return {
    ...choice,
    name: 'attacker',
    otherKeys: ['strategy', 't', 'faulty'],
    isMain: faulty.length > 0 && values.strategy !== 'private',
    value: faulty.length > 0 ? values.strategy : 'none',
    choices: ['none', ...choice.choices],
    changesFor: (strategy) => ({
      leader: null,
      ...(isTooShort && RACING_STRATEGIES.includes(strategy) && { blocks: null, until: null }),
      ...(strategy === 'none'
        ? { strategy: null, t: null, faulty: null, power: null }
        : { strategy, ...(faulty.length === 0 && { t: 1, faulty: null, power: USUAL_POWER }) }),
      ...(listsPowers(values) && { power: values.power }),
    }),
  };
}

/**
 * The control that chooses between chance and the user. The core reports the settings that conflict
 * with `draw=manual` or have no effect then, so they are removed like those of any other control.
 * @param {ParsedScenario} parsed
 * @returns {Control}
 */
const drawControl = (parsed) => ({
  ...choiceControl(parsed, 'draw', ['exponential', 'manual']),
  isAdvanced: parsed.values.draw !== 'manual',
  // A time limit would cut off the blocks that the user adds.
  changesFor: (draw) => ({ draw, ...(draw === 'manual' && { until: null }) }),
});

/**
 * The controls for the merchant's patience and the attacker's head start, which cannot exceed it.
 * @param {ParsedScenario} parsed
 * @returns {Control[]}
 */
const doubleSpendControls = (parsed) => [
  settingControl(parsed, 'confirmations', {
    isMain: true,
    widget: 'stepper',
    choices: integerStrings(1, CONFIRMATIONS_MAX),
    changesFor: (count) => ({
      confirmations: count,
      ...(+count < +parsed.values.head_start && { head_start: count }),
    }),
  }),
  settingControl(parsed, 'head_start', {
    isAdvanced: !parsed.given.includes('head_start'),
    widget: 'stepper',
    choices: integerStrings(0, +parsed.values.confirmations),
  }),
];

/**
 * The controls for a lottery. Which ones appear depends on the attacker's strategy, and on who picks
 * the winners.
 * @param {ParsedScenario} parsed
 * @returns {Control[]}
 */
export function controls(parsed) {
  const [miners] = sizeControls(parsed, {
    nodesMax: Number(MINER_COUNT_CHOICES.at(-1)),
    keepsRoles: true,
  });
  const { draw, strategy } = parsed.values;
  const hasAttacker = parsed.faulty.length > 0;
  /** @type {Control} */
  const power = {
    name: 'power',
    isMain: true,
    widget: 'slider',
    label: t('control-power'),
    value: attackerPower(parsed),
    choices: POWER_PERCENT_CHOICES,
    formatValue: percentText,
    changesFor: (share) => ({ power: rescalePowers(parsed, +share) }),
  };
  const blockTime = settingControl(parsed, 'block_time', {
    widget: 'slider',
    choices: BLOCK_TIMES,
    formatValue: durationText,
  });
  const graph = graphControl(parsed);
  const timing = draw === 'manual' ? [] : [blockTime];
  return [
    graph.value === 'torus' ? miners : { ...miners, choices: MINER_COUNT_CHOICES },
    attackerControl(parsed),
    drawControl(parsed),
    ...(hasAttacker && ['exponential', 'slots'].includes(draw) ? [power] : []),
    // The row has no room for the block time beside the confirmations. It can be left out, because
    // only its ratio to the delay matters, and the delay has a control.
    ...(hasAttacker && strategy === 'private' ? doubleSpendControls(parsed) : timing),
    delayControl(parsed),
    { ...graph, isAdvanced: graph.value === 'complete' },
  ];
}
