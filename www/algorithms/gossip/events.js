// The words for the sentences about events of gossip and of a lottery.

import { t } from '../../i18n/index.js';
import { kindOf } from '../../trace/fields.js';
import { neighboursOf } from '../../trace/run.js';
import { timeText } from '../../ui/names.js';
import { markedValue } from '../../ui/values.js';
import { paymentsIn } from './messages.js';
import { blockText, paymentName } from './names.js';
import { readersOf } from './queries.js';

/** @import { Family } from '../../store/algorithm-ui.js' */

/** A sentence does not mention a shorter wait in an inbox. */
const WAIT_TICKS_MIN = 100;
/** The kinds of events and the types of messages that are about a block. */
const ABOUT_BLOCK = ['mine', 'head', 'reorganise', 'block', 'block_request'];

/**
 * Here a value is a version of a payment.
 * @type {NonNullable<Family['event']>}
 */
export function event(run, { kind, tick, node, message, about, letter, held }) {
  const { trace } = run;
  const { header, messages } = trace;
  const type = message === null ? '' : kindOf(trace, message);
  const isBlock = ABOUT_BLOCK.includes(kind) || ABOUT_BLOCK.includes(type);
  const payment = isBlock ? null : readersOf(run).payments.payment(about ?? -1);
  const name = payment ? paymentName(payment) : 'none';
  const version = (kind === 'withhold' ? held : letter) ?? 'u';
  // A client with one link can send only one version.
  const hasSeveralLinks = kind === 'produce' && neighboursOf(header, node).length > 1;
  const waited = message === null ? 0 : tick - messages.arrived[message];
  return {
    variants: [type, payment?.versions.length === 2 && hasSeveralLinks && 'conflict'],
    args: {
      payment: name,
      value: t('event-version', {
        letter: version,
        payment: name,
        value: markedValue(header, version),
      }),
      block: isBlock ? blockText(run, about) : null,
      count: message === null ? 0 : paymentsIn(trace, message).length,
      waited: waited < WAIT_TICKS_MIN ? 'none' : timeText(waited),
      a: markedValue(header, 'a'),
      b: markedValue(header, 'b'),
      amountA: payment?.versions[0].amount,
      amountB: payment?.versions[1]?.amount,
    },
    hasFields: true,
  };
}
