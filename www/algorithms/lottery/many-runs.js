// Defines the charts that the "Many runs" tab offers for the lottery. If there is an attacker, the
// initial chart plots the attack's success against the attacker's hash power.

import { bisectLeft, group } from 'd3-array';
import { formatPercent, t } from '../../i18n/index.js';
import { parseAmount, splitList } from '../../scenario/text.js';
import { formatScenarioTime } from '../../trace/time.js';
import { attackerPower } from './controls.js';
import { MINER_ACTIONS } from './moves.js';

/** @import { ParsedScenario } from '../../pkg/types.js' */
/** @import { Axis, Baseline, ManyRuns } from '../../store/algorithm-ui.js' */

/**
 * Each run of a sweep mines this many blocks more than the confirmations that the merchant waits
 * for, because the formulas for attacks assume long chains. With the usual 6 confirmations an
 * attacked run has 100 blocks, so a count of blocks is also a percentage.
 */
const EXTRA_BLOCKS = { attacked: 94, honest: 14 };

/** The numbers of confirmations that a sweep can try. Beyond six, each is twice the previous. */
const CONFIRMATION_CHOICES = [1, 2, 3, 4, 5, 6, 12, 24, 48, 96];
const USUAL_CONFIRMATIONS = 6;
/** The core gives a formula only if the block time is at least this many delays. */
const IDEAL_DELAYS_PER_BLOCK = 100;

/**
 * The sweep axis for the number of confirmations. It extends until Rosenfeld's formula puts the
 * risk of a double spend below 1 %.
 * @param {number} power the attacker's share of the mining power
 * @param {number | null | undefined} safeCount the fewest confirmations with a risk below 1 %, if
 *   there is such a number
 * @returns {Axis & { values: number[] }}
 */
function confirmationsAxis(power, safeCount) {
  const needed = Math.max(safeCount ?? Infinity, USUAL_CONFIRMATIONS);
  const values = CONFIRMATION_CHOICES.slice(0, bisectLeft(CONFIRMATION_CHOICES, needed) + 1);
  const max = Math.max(...values);
  const kind = safeCount ? 'safe' : power < 0.5 ? 'beyond' : 'never';
  const args = { power: formatPercent(power), count: safeCount ?? max };
  return { values, note: t(`runs-confirmations.${kind}`, args) };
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
 * The changes that make the network as fast as the formulas assume. On a slower one, the race of the
 * blocks would decide a tie, and not γ.
 * @param {ParsedScenario} parsed
 */
function fastNetwork({ values }) {
  const most = Math.floor(parseAmount(values.block_time) / IDEAL_DELAYS_PER_BLOCK);
  return parseAmount(values.delay ?? '0') > most ? { delay: formatScenarioTime(most || 1) } : {};
}

/**
 * Says when the formula of an attack applies.
 * @param {string} strategy
 * @returns {Record<string, string>} by the quantity that it predicts
 */
function formulaNotes(strategy) {
  if (strategy === 'private') return { 'shipped_lost=1': t('runs-no-formula.private') };
  const note = t('runs-no-formula.selfish');
  return strategy === 'selfish' ? { faulty_blocks: note, faulty_pm: note } : {};
}

/**
 * Returns the charts that the "Many runs" tab offers for a lottery, depending on its attacker.
 * @param {ParsedScenario} parsed
 * @returns {ManyRuns | null}
 */
export function manyRuns(parsed) {
  const { n, faulty, values, given } = parsed;
  if (values.draw === 'manual') return null;
  const delay = {
    values: ['10ms', '50ms', '100ms', '200ms', '500ms', '1s'],
    changes: { network: null, latency: null, regions: null },
  };
  const measures = [
    ...(parsed.clients > 0 ? ['settled_blocks'] : []),
    'stale',
    'stale_pm',
    'forks',
    'messages',
  ];
  const spendsTwice = faulty.length > 0 && values.strategy === 'private';
  const confirmations = confirmationsAxis(Number(attackerPower(parsed)), parsed.safe_confirmations);
  // All charts of a scenario have the same number of blocks, so that their results agree.
  const confirmationsMax = Math.max(
    Number(values.confirmations),
    ...(spendsTwice ? confirmations.values : [USUAL_CONFIRMATIONS]),
  );
  const blocks = Math.max(
    given.includes('blocks') ? Number(values.blocks) : 0,
    confirmationsMax + (faulty.length > 0 ? EXTRA_BLOCKS.attacked : EXTRA_BLOCKS.honest),
  );
  const common = { settings: { blocks, until: null }, runs: n <= 12 ? 100 : 20, measures };
  if (faulty.length === 0) {
    const axes = { delay, block_time: { values: ['100ms', '250ms', '500ms', '1s', '2s'] } };
    return values.client === 'conflicting'
      ? {
          ...common,
          axes,
          question: t('runs-question-settled'),
          show: 'settled_blocks',
          keys: ['block_time'],
        }
      : { ...common, axes, question: t('runs-question-forks'), show: 'stale', keys: ['delay'] };
  }
  // Theory assumes that chance chooses the winners, and that attackers follow their strategy.
  const hasTheory = !parsed.schedule.some(({ kind }) => MINER_ACTIONS.includes(kind));
  if (!hasTheory) delete confirmations.note;
  const show = spendsTwice ? 'shipped_lost=1' : 'faulty_blocks';
  /** @type {(show: string, whole: number) => Baseline} */
  const fairShare = (show, whole) => ({
    show,
    key: 'power',
    label: t('runs-power-share'),
    at: (share) => share * whole,
  });
  return {
    ...common,
    question: hasTheory ? t(spendsTwice ? 'runs-question-merchant' : 'runs-question-attacker') : '',
    show,
    // Most races are decided long before the last block. Other measures need chains of equal length.
    settingsFor: spendsTwice ? { [show]: { early_end: 'on' } } : {},
    keys: ['power'],
    measures: [show, 'faulty_pm', ...measures],
    axes: {
      power: {
        values: [0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4, 0.45],
        current: hasEvenPowers(parsed) ? attackerPower(parsed) : '',
        changes: values.draw === 'normal' ? { draw: null } : {},
      },
      ...(spendsTwice && { confirmations }),
      ...(values.strategy === 'selfish' && {
        gamma: { values: [0, 0.5, 1], changes: fastNetwork(parsed) },
      }),
      delay,
    },
    formulaNotes: hasTheory ? formulaNotes(values.strategy) : {},
    baselines: hasTheory ? [fairShare('faulty_blocks', blocks), fairShare('faulty_pm', 1000)] : [],
  };
}
