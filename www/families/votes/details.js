// What votes add to Details: the values that a node has received, its proposal and its coin.

import { t } from '../../i18n/index.js';
import { coloredText, countsText, valueLabel } from '../../ui/values.js';
import { fact, note } from '../../views/details/parts.js';
import { messageRound, valueFacts } from '../../views/details/values.js';
import { heardBy } from './field/hearing.js';

/** @type {import('../../views/details/parts.js').Details} */
export const details = {
  node(context, node) {
    const { state, run } = context;
    const { header } = run.trace;
    const { phases, roundAt, proposal, toss } = run.index.votes;
    const round = roundAt(state.now);
    const heard = heardBy(run, state.now, node).flatMap(({ value }) => value ?? []);
    const hasObserver = phases === 1 && header.settings.stop !== 'decided';
    return {
      facts: [
        valueFacts(context, node, t(hasObserver ? 'details-vote.observer' : 'details-not-yet')),
        fact(t('details-vote.heard'), coloredText(countsText(header, heard))),
        phases > 1 && [
          fact(t('details-vote.proposal'), valueLabel(header, proposal(Math.max(round, 1), node))),
          fact(t('details-vote.coin'), valueLabel(header, toss(round, node))),
        ],
      ],
      sections: [
        note(run.index.faults.faulty(state.now, node) && t('details-vote.faulty')),
        note(!header.has_messages && t('details-vote.no-messages')),
      ],
    };
  },
  message: messageRound,
};
