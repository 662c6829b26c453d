// What the verdicts say of gossip and blockchains.

import { number, perCent } from './format.js';
import { PEERS } from './verdicts.js';

/** @param {number} part @param {number} whole */
const share = (part, whole) => (whole === 0 ? '' : ` ${perCent(part / whole)}`);

export const networkVerdicts = Object.freeze({
  verdict: {
    agreement: {
      held: 'Agreement',
      undecided: 'Agreement',
      violated: 'Agreement broken',
      vacuous: 'Agreement: no payments',
    },
    validity: {
      held: 'Validity',
      undecided: 'Validity',
      violated: 'Validity broken',
      vacuous: 'Validity: no agreement',
    },
    coverage: (/** @type {number} */ part, /** @type {number} */ whole) =>
      `Received${share(part, whole)}`,
    decided: (/** @type {number} */ part, /** @type {number} */ whole) =>
      `Decided ${number(part)} of ${number(whole)}`,
    heads: (/** @type {number} */ same, /** @type {number} */ peers) =>
      `Same chain: ${number(same)} of ${number(peers)}`,
    doubleSpend: { held: 'No double spend', violated: 'Double spend' },
    reversed: 'Final payment reversed',
    confirmed: (/** @type {number} */ part, /** @type {number} */ whole) =>
      `Final ${number(part)} of ${number(whole)}`,
  },
  validityHelp: {
    held: `${PEERS.payments} They did.`,
    violated: `${PEERS.payments} Here they decided another version.`,
    undecided: `${PEERS.payments} Some have not decided yet.`,
    vacuous: `${PEERS.payments} Here they did not agree.`,
  },
  verdictHelp: {
    agreement: {
      held: 'All honest peers have the same version of every payment. This is so.',
      violated:
        'All honest peers have the same version of every payment. Here two of them have ' +
        'different versions.',
      undecided:
        'All honest peers have the same version of every payment. Some payments are still ' +
        'on their way.',
      vacuous: 'There are no payments yet.',
    },
    decisions: {
      held: `${PEERS.agreement} They did, for every payment.`,
      violated: `${PEERS.agreement} Here two of them decided different versions of a payment.`,
      undecided: `${PEERS.agreement} Some have not decided about every payment yet.`,
    },
    finals: {
      held: 'Every payment is final in the same version for all honest peers. This is so.',
      violated:
        'Every payment is final in the same version for all honest peers. Here two of them ' +
        'differ.',
      undecided:
        'Every payment is final in the same version for all honest peers. Some payments ' +
        'are not final yet.',
    },
    coverage: 'How many of the payments the honest peers have received.',
    decided: 'How many payments all honest peers have decided about.',
    heads: 'How many honest peers have the same last block as most others.',
    doubleSpend: 'No honest peer may have both versions of a payment in its chain.',
    reversed: 'A payment that is final for an honest peer must stay in its chain.',
    confirmed: 'How many payments are final for all honest peers.',
  },
});
