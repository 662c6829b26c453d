// The sentences of the dialog that runs many scenarios, in English.

import { number, perCent, plural, rounded } from './format.js';

export const sweepDialog = {
  button: 'Many runs',
  title: 'Many runs',
  intro:
    'Run this scenario many times with other numbers. Each case has a number of participants ' +
    'and a number of faulty ones. Each run has another seed.',
  cases: 'Cases: participants, faulty; next case',
  runs: 'Runs per case',
  run: 'Start',
  stop: 'Stop',
  /** @param {number} most */
  noCases: (most) => `Write cases such as 9,3; 4,2. At most ${number(most)} are possible.`,
  /** @param {number} most */
  noRuns: (most) => `Choose 1 to ${number(most)} runs per case.`,
  /** @param {number} left */
  left: (left) => `${plural(left, 'case')} left.`,
  failed: 'The runs failed. ',
  stopped: 'Stopped. ',
  caption: 'Results',
  /** @param {{ n: string, t: string }} one */
  caseName: ({ n, t }) => `${n}, ${t}`,
  /** @param {{ n: string, t: string }} one */
  open: ({ n, t }) => `Show a run with ${n} participants, ${t} of them faulty`,
  columns: {
    case: 'n, faulty',
    runs: 'Runs',
    plan: 'Decision',
    heard: 'Heard A / R',
    om: 'Valid with OM',
    flat: 'Valid if every message counts',
    agreed: 'Agreement',
    wrong: 'Agreement, but not validity',
    undecided: 'Not decided',
    rounds: 'Rounds: average, p90, max',
  },
  errors: 'Program errors',
  refused: 'not possible',
  none: 'none',
  /** @param {{ count: number, share: number, low: number, high: number } | undefined} share */
  share: (share) => (share ? perCent(share.share) : perCent(0)),
  /** @param {number} of how many runs could be judged */
  judged: (of) => `of ${plural(of, 'run')}`,
  note: 'Validity is counted only in the runs where it applies.',
  /** How many are honest, where there are too few to disagree. */
  few: ['nobody is honest', 'only one is honest'],
  others: 'If they do something else, the results can be worse.',
  /** @param {{ low: number, high: number } | undefined} share */
  interval: (share) =>
    share ? `with 95 % confidence ${perCent(share.low)} to ${perCent(share.high)}` : '',
  /** @param {number} value */
  number: (value) => number(rounded(value, 2)),
};
