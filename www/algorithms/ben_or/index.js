// The UI of Ben-Or's randomised agreement. Ben-Or is also a vote in rounds, so this UI reuses the
// stage, the diagram and the Story from algorithms/neighbours.

import { t } from '../../i18n/index.js';
import { choiceControl } from '../../ui/setting-fields.js';
import { messageRound } from '../../views/details/parts.js';
import { controlsAmongAll } from '../neighbours/controls.js';
import neighbours, { describeVoter } from '../neighbours/index.js';
import { faultyCounts, SWEEP_NODE_COUNTS } from '../neighbours/many-runs.js';
import { explainValue } from './reason.js';

const NODES_MAX = 25;
/**
 * Runs that the tab "Many runs" starts are allowed at least this many rounds, even if the scenario
 * sets a lower limit.
 */
const SWEEP_ROUNDS_MIN = 100;

/** @type {import('../../store/algorithm-ui.js').AlgorithmUi} */
export default {
  ...neighbours,
  questions: [
    { id: 'rounds', file: 'neighbours-cell' },
    { id: 'coins', file: 'benor-cell' },
  ],
  sources: [
    'Ben-Or: Another Advantage of Free Choice. PODC 1983, protocols A and B.',
    'Fischer, Lynch, Paterson: Impossibility of Distributed Consensus with One Faulty Process. ' +
      'JACM 32(2), 1985.',
    'Rabin: Randomized Byzantine Generals. FOCS 1983 (a common coin).',
  ],
  search: undefined,
  clock: { isLocal: true },
  controls: (parsed) =>
    controlsAmongAll(parsed, NODES_MAX, [
      choiceControl(parsed, 'variant', ['byzantine', 'crash']),
      choiceControl(parsed, 'coin', ['local', 'common']),
    ]),
  manyRuns: ({ n, given, values }) => ({
    question: t('runs-question-votes'),
    show: 'rounds',
    keys: ['t'],
    measures: ['rounds', 'messages', 'tosses'],
    axes: { t: { values: faultyCounts(n) }, n: { values: SWEEP_NODE_COUNTS } },
    settings: {
      rounds: Math.max(given.includes('rounds') ? +values.rounds : 0, SWEEP_ROUNDS_MIN),
      until: null,
    },
    runs: n > 16 ? 20 : 100,
  }),
  describeNode: (scene, node) => describeVoter(scene, node, explainValue),
  details: {
    node: ({ state, run }, node) => ({ reason: explainValue(run, state.now, node) }),
    message: messageRound,
  },
  // The messages of phase 2 are proposals.
  eventWording: ({ trace }, { message, letter }) => ({
    variants: [
      trace.messages.phase[message ?? -1] === 2 && (letter === 'u' ? 'no-proposal' : 'proposal'),
    ],
    args: { strategy: trace.header.settings.strategy },
  }),
};
