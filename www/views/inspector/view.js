// The inspector: a card for the selected node, message or item, or for the whole run if nothing is
// selected.

import { html } from 'lit';
import { pathMessagesCard } from './path-messages.js';
import { defineView } from '../../ui/view.js';
import { generalCard } from './general.js';
import { messageCard } from './message.js';
import { networkItemCard } from './item.js';
import { networkMessageCard } from './network-message.js';
import { networkPeerCard } from './network-peer.js';
import { networkRunCard } from './network-run.js';
import { peerCard } from './voter.js';
import { predictedRun, generalsRunCard } from './generals-run.js';
import { voteRunCard } from './vote-run.js';
import { strings } from '../../i18n/strings.js';

export { tables } from './tables.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Mount } from '../../ui/view.js' */

/** @param {State} state @param {Commands} commands */
function withoutRun(state, commands) {
  const valid = state.preview?.valid;
  if (state.phase === 'refused' && valid) {
    return pathMessagesCard(state, commands, valid, predictedRun(state, valid));
  }
  return html`<p class="quiet pad">${strings.noRun}</p>`;
}

/** @param {State} state @param {Store} store @param {Commands} commands */
function card(state, store, commands) {
  const run = store.run();
  if (!run || state.phase !== 'ready') return withoutRun(state, commands);
  const { selection } = state;
  const { whole, node, message } = cardsOf(run);
  if (selection?.kind === 'item' && run.index.network) {
    return networkItemCard(state, store, run, selection.id, commands);
  }
  if (selection?.kind === 'node') return node(state, store, run, selection.id, commands);
  if (selection?.kind === 'message') return message(state, store, run, selection.id, commands);
  return whole(state, store, run, commands);
}

/** @param {Run} run */
function cardsOf({ index }) {
  if (index.network) {
    return { whole: networkRunCard, node: networkPeerCard, message: networkMessageCard };
  }
  return index.votes
    ? { whole: voteRunCard, node: peerCard, message: messageCard }
    : { whole: generalsRunCard, node: generalCard, message: messageCard };
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ store }, { commands }) => ({
  reads: [
    't',
    'phase',
    'selection',
    'answers',
    'reportTree',
    'why',
    'hideTraitors',
    'scenario',
    'names',
    'followedItem',
    'search',
    'pathMessages',
  ],
  render: (state) => card(state, store, commands),
  updated: ({ why }) => {
    commands.loadAnswers();
    if (why !== null) commands.loadReportTree();
  },
}));
