// Defines the charts that the "Many runs" tab offers for the lottery. If there is an attacker, the
// initial chart plots the attack's success against the attacker's hash power.

import { bisectLeft, group } from 'd3-array';
import { formatPercent, t } from '../../i18n/index.js';
import { settingAxis } from '../../store/controls.js';
import { splitList } from '../../trace/scenario.js';
import { attackerPower } from './controls.js';
import { MINER_ACTIONS } from './moves.js';

/** @import { ParsedScenario } from '../../pkg/types.js' */
/** @import { Axis, ManyRuns } from '../../store/algorithm-ui.js' */

/**
 * Each run of a sweep mines this many blocks more than the confirmations that the merchant waits
 * for, because the formulas for attacks assume long chains. With the usual 6 confirmations an
 * attacked run has 100 blocks, so a count of blocks is also a percentage.
 */
const EXTRA_BLOCKS = { attacked: 94, honest: 14 };
/** The maximum number of decimal places for a fraction in a scenario. */
const SHARE_DIGITS = 6;

/** The numbers of confirmations that a sweep can try. Beyond six, each is twice the previous. */
const CONFIRMATION_CHOICES = [1, 2, 3, 4, 5, 6, 12, 24, 48, 96];
const USUAL_CONFIRMATIONS = 6;

/**
 * The sweep axis for the number of confirmations. It extends until Rosenfeld's formula puts the
 * risk of a double spend below 1 %.
 * @param {number} power the attacker's share of the mining power
 * @param {number | null | undefined} safeCount the fewest confirmations with a risk below 1 %, if
 *   there is such a number
 * @returns {Axis}
 */
function confirmationsAxis(power, safeCount) {
  const needed = Math.max(safeCount ?? Infinity, USUAL_CONFIRMATIONS);
  const values = CONFIRMATION_CHOICES.slice(0, bisectLeft(CONFIRMATION_CHOICES, needed) + 1);
  const max = Math.max(...values);
  const kind = safeCount ? 'safe' : power < 0.5 ? 'beyond' : 'never';
  return settingAxis('confirmations', values, {
    note: t(`runs-confirmations.${kind}`, {
      power: formatPercent(power),
      count: safeCount ?? max,
    }),
  });
}

/**
 * Whether all attackers have the same hash power, and so have all honest miners. Only then does the
 * attackers' share describe the scenario completely.
 * @param {ParsedScenario} parsed
 */
function hasEvenPowers({ faulty, values }) {
  const powers = splitList(values.power);
  const sides = group(powers, (_, miner) => faulty.includes(miner));
  return [...sides.values()].every((side) => new Set(side).size === 1);
}

/**
 * Returns the charts that the "Many runs" tab offers for a lottery, depending on its attacker.
 * @param {ParsedScenario} parsed
 * @returns {ManyRuns}
 */
export function manyRuns(parsed) {
  const { n, faulty, values, given } = parsed;
  const delay = settingAxis('delay', [10, 50, 100, 200, 500, 1000], {
    unit: 'ms',
    requiredChanges: { network: null, latency: null, regions: null },
  });
  const power = settingAxis('power', [0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4, 0.45], {
    current: Number(Number(attackerPower(parsed)).toFixed(SHARE_DIGITS)),
    unit: 'share',
    isApproximate: !hasEvenPowers(parsed),
    requiredChanges: values.draw === 'normal' ? { draw: null } : {},
  });
  const measures = [
    ...(parsed.clients > 0 ? ['settled_blocks'] : []),
    'stale',
    'forks',
    'messages',
  ];
  const spendsTwice = faulty.length > 0 && values.strategy === 'private';
  const confirmations = confirmationsAxis(Number(power.current), parsed.safe_confirmations);
  // All charts of a scenario mine the same number of blocks, so that their results agree.
  const confirmationsMax = Math.max(
    Number(values.confirmations),
    ...(spendsTwice ? confirmations.values : [USUAL_CONFIRMATIONS]),
  );
  const blocks = Math.max(
    given.includes('blocks') ? Number(values.blocks) : 0,
    confirmationsMax + (faulty.length > 0 ? EXTRA_BLOCKS.attacked : EXTRA_BLOCKS.honest),
  );
  // Theory assumes that chance chooses the winners, and that attackers follow their strategy.
  const hasTheory = !parsed.schedule.some(({ kind }) => MINER_ACTIONS.includes(kind));
  if (!hasTheory) delete confirmations.note;
  const commonOptions = {
    fixedSettings: { blocks, until: null },
    runsPerPoint: n <= 12 ? 100 : 20,
  };
  if (faulty.length === 0) {
    const hasConflicts = values.client === 'conflicting';
    const blockTime = settingAxis('block_time', [100, 250, 500, 1000, 2000], { unit: 'ms' });
    const axes = hasConflicts ? [blockTime, delay] : [delay];
    return {
      question: t(hasConflicts ? 'runs-question-settled' : 'runs-question-forks'),
      initialChoice: { show: hasConflicts ? 'settled_blocks' : 'stale', keys: [axes[0].key] },
      measures,
      axes,
      ...commonOptions,
    };
  }
  const show = spendsTwice ? 'shipped_lost=1' : 'faulty_blocks';
  return {
    question: hasTheory ? t(spendsTwice ? 'runs-question-merchant' : 'runs-question-attacker') : '',
    initialChoice: { show, keys: ['power'] },
    measures: [show, ...measures],
    axes: [power, ...(spendsTwice ? [confirmations] : []), delay],
    baseline:
      spendsTwice || !hasTheory
        ? undefined
        : { label: t('runs-power-share'), at: (share) => share * blocks },
    ...commonOptions,
  };
}
