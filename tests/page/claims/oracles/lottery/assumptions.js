// The assumptions of a lottery about computing power, forks and the spread of blocks. A run with a
// violation states one if and only if it had broken it by then. If the user chooses all winners,
// there is neither power nor a block time, so only the last assumption and those about the network apply.

import { ticksIn } from '../../record.js';
import { assumptionOracles } from '../shared/story.js';
import { isIn, isManual, lotteryOf, sum } from './lottery.js';

/** @import { RunRecord } from '../../record.js' */

/** In the network of p2psimpy, a message between Ohio and Tokyo takes the longest. */
const P2PSIMPY_DELAY = '78ms';

/** @param {string} time such as `80ms` or `1s` */
const ticksOf = (time) => ticksIn(parseFloat(time) * (time.endsWith('ms') ? 1 : 1000));

/**
 * As in the theorem, a miner that attacks at any time counts as an attacker for the whole run. One
 * that stays crashed has no power.
 * @param {RunRecord} run
 */
function lacksMajority(run) {
  const [honest, attackers] = [run.correct, run.everChosen].map((nodes) =>
    sum(nodes.map((node) => lotteryOf(run).powers[node])),
  );
  return !isManual(run) && run.everChosen.length > 0 && honest <= attackers + 1e-9;
}

/** @param {RunRecord} run */
function hasFrequentForks({ settings, nodes }) {
  if (settings.draw === 'manual') return false;
  if (settings.draw === 'slots' && Number(settings.winners) > 1) return true;
  const gap = ticksOf(settings.block_time) / (settings.draw === 'normal' ? nodes.length : 1);
  return gap < 10 * ticksOf(settings.network === 'ideal' ? settings.delay : P2PSIMPY_DELAY);
}

/**
 * Whether some correct miner still knew nothing of a block one block time after another had it. A
 * block also brings news of its ancestors.
 * @param {RunRecord} run
 */
function hasLateBlock(run) {
  if (isManual(run)) return false;
  const { blocks, block } = lotteryOf(run);
  const news = run
    .all('mine', 'arrive')
    .filter((one) => one.kind === 'mine' || one.messageKind === 'block');
  return blocks.slice(1).some((wanted) => {
    const about = news.filter(({ subject }) => isIn(wanted, block(subject)));
    const ticks = run.correct.map((id) => about.find(({ node }) => node === id)?.tick ?? run.end);
    return Math.max(...ticks) - Math.min(...ticks) > ticksOf(run.settings.block_time);
  });
}

export const oracles = assumptionOracles(['lottery', 'manual'], {
  'Honest miners must have more than half of the hash power.': lacksMajority,
  'Forks must be rare, which requires one winner at a time and an average time between blocks of at least ten times the message delay.':
    hasFrequentForks,
  'Every published block must reach all honest miners within one block interval.': hasLateBlock,
  'Every winner must be chosen at random.': (run) => isManual(run) || run.all('win').length > 0,
});
