// The sentences of the map in English.

import { number, perCent, plural, rounded, shortPerCent } from './format.js';

/** @import { CellState } from '../../views/map/cell.js' */

/** @param {number} value */
const short = (value) => {
  if (value >= 1e6) return `${Math.round(value / 1e5) / 10}M`;
  if (value >= 1e4) return `${Math.round(value / 1e3)}k`;
  return String(rounded(value, 2));
};
/** @param {CellState['share']} share */
const interval = (share) =>
  share ? `with 95 % confidence ${perCent(share.low)} to ${perCent(share.high)}` : '';
/** @param {CellState['share']} share */
const of = (share) => (share ? `${number(share.count)} of ${number(share.all)}` : '');

export const map = {
  title: 'Which settings are safe?',
  open: 'Which values of n and t are safe?',
  /** Which rule the cells are judged by. @param {string} rule */
  judged: (rule) => (rule === 'flat' ? 'Every message counts as a vote.' : 'The generals use OM.'),
  intro: {
    lies: 'Each cell shows whether any traitors with any lies can break agreement or validity.',
    runs: 'For each cell the page runs this scenario many times, with different seeds.',
  },
  about: 'Which lies',
  aboutName: { lies: 'Any lies', runs: 'Lies of this scenario' },
  show: 'Show',
  asked: { both: 'Agreement and validity', agreement: 'Agreement', validity: 'Validity' },
  verdict: /** @type {Record<string, string>} */ ({
    agreed: 'Agreement',
    valid: 'Validity',
    terminated: 'Termination',
  }),
  measures: 'Average of',
  measure: /** @type {Record<string, string>} */ ({
    rounds: 'rounds',
    messages: 'messages',
    heard_attack: 'messages “attack”',
    heard_retreat: 'messages “retreat”',
    lost_rounds: 'rounds in which agreement was lost',
    stuck_period: 'rounds until the values repeat',
    stuck_since: 'first round that repeats',
    wrong_stops: 'peers that stopped too early',
    tosses: 'coins tossed',
    received: 'messages received',
    bytes: 'bytes',
    payments: 'payments',
    overdraft: 'overdraft',
    true_pm: 'true versions, per mille',
    false_pm: 'false versions, per mille',
    none_pm: 'no version, per mille',
    coverage_pm: 'payments received, per mille',
    full_pm: 'received by all peers, per mille',
    unanimous_pm: 'same version at all peers, per mille',
    holders_true_pm: 'peers with the true version, per mille',
    tampered_pm: 'forged versions, per mille',
    seen_pm: 'seen, per mille',
    delay: 'delay in ticks',
    delay_p95: 'delay of 95 %, in ticks',
    last_heard: 'delay of the last peer, in ticks',
    contested: 'payments without agreement',
    then_messages: 'messages for the decision',
    blocks: 'blocks',
    height: 'length of the chain',
    forks: 'forks',
    stale: 'stale blocks',
    heads: 'different chains',
    faulty_blocks: 'blocks of faulty peers',
    contradictions: 'double spends',
    shipped: 'goods delivered',
    shipped_lost: 'goods delivered without payment',
    decided_about: 'payments to decide about',
    settled: 'payments with agreement',
    settled_valid: 'payments with agreement and validity',
    missed_interventions: 'changes without effect',
  }),
  across: 'Columns',
  down: 'Rows',
  values: 'Values',
  valuesOf: (/** @type {string} */ setting) => `Values of ${setting}`,
  seeds: 'Runs per cell',
  setting: /** @type {Record<string, string>} */ ({
    n: 'n, number of participants',
    t: 't, number of faulty ones',
    m: 'm, the depth of OM',
    f: 'f, faulty peers to cope with',
  }),
  axis: /** @type {Record<string, string>} */ ({ n: 'n generals', t: 't traitors', m: 'depth m' }),
  axisOfPeers: /** @type {Record<string, string>} */ ({
    n: 'n peers',
    t: 't faulty',
    f: 'f to cope with',
  }),
  settings: 'Settings of the map',
  draw: 'Draw the map',
  again: 'Draw again',
  stop: 'Stop',
  wide: 'Use the whole page',
  narrow: 'Show the animation',
  away: 'Export as a picture or CSV',
  /** @param {number} left @param {number} all */
  left: (left, all) => `${number(all - left)} of ${plural(all, 'cell')}.`,
  /** @param {number} all */
  done: (all) => `${plural(all, 'cell')}.`,
  stopped: 'Stopped. ',
  failed: 'The map failed. ',
  /** @param {string} cell */
  fault: (cell) => `With ${cell} the program stopped with an error.`,
  slow: 'These runs take some time. Press the button to start.',
  noValues: 'Write values such as 4..16 or 4, 7, 10. At most 40 different values are possible.',
  sameKeys: 'Choose two different settings.',
  /** @param {number} most */
  noSeeds: (most) => `Choose 1 to ${number(most)} runs per cell.`,
  /** @param {string} across @param {string} down */
  grid: (across, down) =>
    `Map with rows for ${down} and columns for ${across}. The arrow keys ` +
    'select a cell, Enter opens its run.',
  legend: {
    error: 'the program failed',
    theorem: 'safe: a theorem proves it',
    exhausted: 'safe: every lie was tried',
    unbroken: 'no harmful lie found yet',
    some: 'some lies do harm',
    most: 'most lies do harm',
    vacuous: 'nothing to judge',
    none: 'not possible',
    pending: 'not computed yet',
    share: 'share of runs',
    mean: 'average',
  },
  bound: /** @type {Record<string, string>} */ ({
    'n>=3m+1': 'the bound n = 3m + 1',
    'n>=5f+1': 'the bound n = 5f + 1',
    'n>=3f+1': 'the bound n = 3f + 1',
    'n>=2f+1': 'the bound n = 2f + 1',
    same_to_all: 'faulty peers say the same to all',
    'honest_power>faulty_power': 'honest peers have more power',
  }),
  /** @param {CellState} state @returns {string} what fits into a cell */
  figure: ({ kind, share, mean, tried }) => {
    if (['some', 'most', 'share'].includes(kind)) return share ? shortPerCent(share.share) : '';
    if (kind === 'mean') return short(mean ?? 0);
    return kind === 'exhausted' ? short(tried) : '';
  },
  /** @param {{ [key: string]: string }} cell @returns {string} */
  name: (cell) =>
    Object.entries(cell)
      .map(([key, value]) => `${key} = ${value}`)
      .join(', '),
  /** What is known of a cell. @param {CellState} state @param {string} what */
  says: ({ kind, tried, runs, share, mean, lies }, what) => {
    const sampled =
      share && runs > 0
        ? ` In ${number(share.count)} of ${plural(share.all, 'run')} with random lies they broke it ` +
          `(${perCent(share.share)}, ${interval(share)}).`
        : '';
    switch (kind) {
      case 'pending':
        return 'Not computed yet.';
      case 'none':
        return 'This scenario is not possible or too large.';
      case 'error':
        return `The program failed in ${of(share)} runs.`;
      case 'vacuous':
        return 'There is nothing to judge: too few are loyal, or no run got so far.';
      case 'theorem':
        return 'Safe: n is at least 3m + 1. A theorem proves that no lies break ' + `${what}.`;
      case 'exhausted':
        return `Safe: the page tried all lies that could matter (${plural(
          tried,
          'combination',
        )}). None breaks ${what}.`;
      case 'unbroken':
        return (
          `The page tried ${plural(tried + runs, 'combination')} of lies. None ` +
          `broke ${what}. But it did not try all of them.`
        );
      case 'some':
      case 'most':
        return `Not safe: ${
          lies === 0
            ? 'some lies break'
            : lies === 1
              ? 'one lie breaks'
              : `${number(lies)} lies break`
        } ${what}.${sampled}`;
      case 'share':
        return (
          `${what}: in ${of(share)} runs, ${perCent(share?.share ?? 0)}, ` + `${interval(share)}.`
        );
      default:
        return `${what}: ${short(mean ?? 0)} on average in ${plural(runs, 'run')}.`;
    }
  },
  what: { both: 'agreement or validity', agreement: 'agreement', validity: 'validity' },
  opens: 'Show this run',
  worst: 'Show a run that fails',
  usual: 'Show a run that works',
  opensMean: 'Show an average run',
  tooLong: 'These are too many lies to list.',
  opened: 'This is the run shown.',
  bars: 'Histogram of',
  /** @param {{ from: number, to: number, count: number }} bar @param {string} what */
  bar: ({ from, to, count }, what) =>
    `${what}: ${from === to ? number(from) : `${number(from)} to ${number(to)}`}, in ${plural(
      count,
      'run',
    )}. Click to show the first one.`,
  /** @param {{ from: number, to: number }} bar @returns {string} below a bar */
  tick: ({ from }) => short(from),
  /** @param {number} m */
  depth: (m) => `OM(${m})`,
  /** @param {{ mean: number | null, p50: number | null, p90: number | null,
   *   max: number | null }} spread */
  spread: ({ mean, p50, p90, max }) =>
    mean === null
      ? ''
      : `Average ${short(mean)}, median ${number(
          p50 ?? 0,
        )}, 90 % at most ${number(p90 ?? 0)}, largest ${number(max ?? 0)}.`,
};
