// The payments: gossip and the lottery.

import { t } from '../../i18n/index.js';
import { describeMiner } from '../lottery/stage/miners.js';
import { lottery } from '../lottery/stage/renderer.js';
import { controls } from '../lottery/controls.js';
import { details } from './details.js';
import { event } from './events.js';
import { manyRuns } from '../lottery/many-runs.js';
import { contentOf } from './stage/nodes.js';
import { network } from './stage/renderer.js';
import { readersOf } from './queries.js';
import { decideButtons, status, story } from './story.js';
import * as table from './table/view.js';
import * as toolbar from './toolbar.js';
import './pen-styles.js';

/** @type {import('../../store/algorithm-ui.js').Family} */
export default {
  name: 'payments',
  questions: [
    { id: 'versions', on: ['gossip'], file: 'crash-gossip' },
    { id: 'order', on: ['gossip', 'lottery'], file: 'blockchain' },
    { id: 'confirmations', on: ['lottery'], file: 'double-spend' },
  ],
  sources: {
    gossip: [
      'Demers et al.: Epidemic Algorithms for Replicated Database Maintenance. PODC 1987.',
      'Karp, Schindelhauer, Shenker, Vöcking: Randomized Rumor Spreading. FOCS 2000.',
    ],
    lottery: [
      'Nakamoto: Bitcoin: A Peer-to-Peer Electronic Cash System. 2008, sections 4, 5, 11.',
      'Rosenfeld: Analysis of Hashrate-Based Double Spending. 2012.',
      'Garay, Kiayias, Leonardos: The Bitcoin Backbone Protocol. EUROCRYPT 2015.',
    ],
  },
  manyRuns,
  controls,
  skin: (scene) => (readersOf(scene).chain ? lottery : network),
  describe(scene, node) {
    const { payments, chain, ledger } = readersOf(scene);
    if (chain) return [ledger?.shop === node && t('stage-merchant'), describeMiner(scene, node)];
    const { value } = contentOf(scene, node);
    const { count } = payments.holds(scene.now, node);
    return [value ? t('stage-node.holds', { value }) : t('event-payments', { count })];
  },
  story,
  status,
  hasBadge: (property, run) =>
    property !== 'no_double_spend' || readersOf(run).payments.list.length > 0,
  next: decideButtons,
  event,
  details,
  diagram: (run) => (readersOf(run).payments.list.length > 0 ? table.mount : null),
  blockName(run, event) {
    const { chain } = readersOf(run);
    const position = chain?.positionOf(run.trace.events.about[event]) ?? null;
    return chain && position !== null ? chain.nameOf(position) : '';
  },
  toolbar: toolbar.mount,
};
