// What the verdicts say of gossip and blockchains, in German.

import { number, perCent } from './format.js';
import { PEERS } from './verdicts.js';

/** @param {number} part @param {number} whole */
const share = (part, whole) => (whole === 0 ? '' : ` ${perCent(part / whole)}`);

export const networkVerdicts = Object.freeze({
  verdict: {
    agreement: {
      held: 'Übereinstimmung',
      undecided: 'Übereinstimmung',
      violated: 'Übereinstimmung verletzt',
      vacuous: 'Übereinstimmung: keine Zahlungen',
    },
    validity: {
      held: 'Gültigkeit',
      undecided: 'Gültigkeit',
      violated: 'Gültigkeit verletzt',
      vacuous: 'Gültigkeit: nicht einig',
    },
    coverage: (/** @type {number} */ part, /** @type {number} */ whole) =>
      `Bekommen${share(part, whole)}`,
    decided: (/** @type {number} */ part, /** @type {number} */ whole) =>
      `Entschieden ${number(part)} von ${number(whole)}`,
    heads: (/** @type {number} */ same, /** @type {number} */ peers) =>
      `Gleiche Kette: ${number(same)} von ${number(peers)}`,
    doubleSpend: { held: 'Kein Double Spend', violated: 'Double Spend' },
    reversed: 'Endgültige Zahlung rückgängig',
    confirmed: (/** @type {number} */ part, /** @type {number} */ whole) =>
      `Endgültig ${number(part)} von ${number(whole)}`,
  },
  validityHelp: {
    held: `${PEERS.payments} So war es.`,
    violated: `${PEERS.payments} Hier haben sie sich für eine andere Version entschieden.`,
    undecided: `${PEERS.payments} Einige haben noch nicht entschieden.`,
    vacuous: `${PEERS.payments} Hier haben sie sich nicht geeinigt.`,
  },
  verdictHelp: {
    agreement: {
      held: 'Alle ehrlichen Peers haben dieselbe Version jeder Zahlung. So ist es.',
      violated:
        'Alle ehrlichen Peers haben dieselbe Version jeder Zahlung. Hier haben zwei von ' +
        'ihnen verschiedene Versionen.',
      undecided:
        'Alle ehrlichen Peers haben dieselbe Version jeder Zahlung. Einige Zahlungen sind ' +
        'noch unterwegs.',
      vacuous: 'Es gibt noch keine Zahlungen.',
    },
    decisions: {
      held: `${PEERS.agreement} So war es bei jeder Zahlung.`,
      violated:
        `${PEERS.agreement} Hier haben sich zwei von ihnen für verschiedene Versionen ` +
        'einer Zahlung entschieden.',
      undecided: `${PEERS.agreement} Einige haben noch nicht über jede Zahlung entschieden.`,
    },
    finals: {
      held: 'Jede Zahlung ist für alle ehrlichen Peers in derselben Version endgültig. So ist es.',
      violated:
        'Jede Zahlung ist für alle ehrlichen Peers in derselben Version endgültig. Hier ' +
        'unterscheiden sich zwei von ihnen.',
      undecided:
        'Jede Zahlung ist für alle ehrlichen Peers in derselben Version endgültig. Einige ' +
        'Zahlungen sind noch nicht endgültig.',
    },
    coverage: 'Wie viele der Zahlungen die ehrlichen Peers bekommen haben.',
    decided: 'Über wie viele Zahlungen alle ehrlichen Peers entschieden haben.',
    heads: 'Wie viele ehrliche Peers denselben letzten Block haben wie die meisten anderen.',
    doubleSpend: 'Kein ehrlicher Peer darf beide Versionen einer Zahlung in seiner Kette haben.',
    reversed:
      'Ist eine Zahlung für einen ehrlichen Peer endgültig, muss sie in seiner Kette ' + 'bleiben.',
    confirmed: 'Wie viele Zahlungen für alle ehrlichen Peers endgültig sind.',
  },
});
