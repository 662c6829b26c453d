// What votes add to Details: the reason for a node's value, and the round of a message.

import { t } from '../../i18n/index.js';
import { messageRound, note } from '../../views/details/parts.js';
import { isBenOr } from './stage-choice.js';
import { reasonOf } from './reason.js';

/** @type {import('../../views/details/parts.js').Details} */
export const details = {
  node: ({ state, run }, node) => ({
    reason: reasonOf(run, state.now, node),
    sections: note(!run.trace.header.has_messages && t('details-no-messages')),
  }),
  // A majority vote has only the observer's rounds, which a message does not carry.
  message: (context, id) => (isBenOr(context.run) ? messageRound(context, id) : {}),
};
