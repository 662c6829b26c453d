// The wording of gossip's event descriptions.

import { t } from '../../i18n/index.js';
import { messageKind } from '../../trace/fields.js';
import { timeText } from '../../ui/names.js';
import { valueMarkup } from '../../ui/values.js';
import { paymentIds } from './messages.js';
import { paymentName } from './names.js';
import { gossipQueries } from './queries.js';

/** @import { AlgorithmUi } from '../../store/algorithm-ui.js' */

/**
 * The description of an event mentions how long a message waited in the receiver's inbox only if
 * the wait was at least this many ticks.
 */
const WAIT_TICKS_MIN = 100;

/**
 * Chooses the wording and the arguments for the description of a gossip event. The description
 * names a payment's version instead of a message's value.
 * @type {NonNullable<AlgorithmUi['eventWording']>}
 */
export function event(run, { kind, tick, message, about, letter, held }) {
  const { trace } = run;
  const { header, messages } = trace;
  const type = message === null ? '' : messageKind(trace, message);
  const payment = gossipQueries(run).payments.payment(about ?? -1);
  const name = payment ? paymentName(payment) : 'none';
  const version = (kind === 'withhold' ? held : letter) ?? 'u';
  const waited = message === null ? 0 : tick - messages.arrived[message];
  return {
    variants: [type, payment?.versions.length === 2 && 'conflict'],
    args: {
      payment: name,
      value: t('event-version', {
        letter: version,
        payment: name,
        value: valueMarkup(header, version),
      }),
      count: message === null ? 0 : paymentIds(trace, message).length,
      waited: waited < WAIT_TICKS_MIN ? 'none' : timeText(waited),
      a: valueMarkup(header, 'a'),
      b: valueMarkup(header, 'b'),
      amountA: payment?.versions[0].amount,
    },
    hasFields: true,
  };
}
