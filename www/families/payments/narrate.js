// The sentences about gossip and a lottery, and about their events.

import { html } from 'lit';
import { algorithmTitle } from '../../i18n/core.js';
import { formatPercent, t } from '../../i18n/index.js';
import { kindOf } from '../../trace/fields.js';
import { eventText, sentences } from '../../ui/events.js';
import { timeText } from '../../ui/names.js';
import { countsText, markedValue } from '../../ui/values.js';
import { participantsOf, recentEvent } from '../../views/narration/narrate.js';
import { countPayments, headsAt, madeBy, settlementOf, shareHeld } from './counts.js';
import { paymentsIn } from './messages.js';
import { blockText, paymentName } from './names.js';
import { followedIn, readersOf } from './readers.js';

/** @import { Family } from '../../store/family.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Chain } from './chain.js' */
/** @import { Payment } from './payments.js' */

/** The events that are told, the least important first. */
const TOLD = [
  'offline',
  'online',
  'skip',
  'produce',
  'reject',
  'mine',
  'reorganise',
  'ship',
  'reverse',
];
/** How long an event is recent. */
const RECENT_TICKS = 90_000;
/** A sentence does not mention a shorter wait in an inbox. */
const WAIT_TICKS_MIN = 100;
/** The kinds of events and the types of messages that are about a block. */
const ABOUT_BLOCK = ['mine', 'head', 'reorganise', 'block', 'block_request'];

/** @type {Family['narration']} */
export const narration = {
  start(run) {
    const { header } = run.trace;
    return t(`narration-intro.${header.algorithm}`, {
      ...participantsOf(run),
      clients: header.clients,
      conflict: readersOf(run).payments.list.some(({ versions }) => versions.length > 1),
      a: markedValue(header, 'a'),
      b: markedValue(header, 'b'),
    });
  },

  during(run, tick, { stage: options }) {
    const followed = followedIn({ ...run, options });
    if (followed) return spreadText(run, tick, followed);
    const event = recentEvent(run, tick, (kind) => TOLD.indexOf(kind) + 1, { span: RECENT_TICKS });
    if (event !== null) return eventText(run, event);
    const { chain } = readersOf(run);
    if (chain?.minedBy(tick)) return chainsText(run, chain, tick);
    const payment = madeBy(run, tick).at(-1);
    if (payment) return spreadText(run, tick, payment);
    return t('narration-payment.none', { links: run.trace.header.edges.length });
  },

  end(run) {
    const { ticks, algorithm } = run.trace.header;
    const { payments, chain, network } = readersOf(run);
    const count = payments.list.length;
    if (!chain && algorithm === 'lottery')
      return t(network.correct.length > 0 ? 'ending-network.no-blocks' : 'narration-chains.nobody');
    if (!chain) {
      const [share, agreed] = [shareHeld(run, ticks), countPayments(run, ticks, 'convergence')];
      return t('ending-network.gossip', { count, share: formatPercent(share), agreed });
    }
    const final = countPayments(run, ticks, 'confirmation');
    return sentences(
      chainsText(run, chain, ticks),
      count > 0 && t('ending-network.final', { final, count }),
    );
  },

  next: decideButtons,
};

/** @param {Run} run @param {Chain} chain @param {number} tick */
function chainsText(run, chain, tick) {
  const heads = headsAt(run, chain, tick);
  if (heads.nodeCount === 0) return t('narration-chains.nobody');
  return t('narration-chains', { ...heads, all: heads.same === heads.nodeCount });
}

/** @param {Run} run @param {number} tick @param {Payment} payment */
function spreadText(run, tick, payment) {
  const { header } = run.trace;
  const { payments, network } = readersOf(run);
  const name = paymentName(payment);
  if (payment.tick > tick) return t('narration-payment.future', { payment: name });
  const stored = [...Array(network.nodeCount).keys()].flatMap(
    (node) => payments.held(tick, node, payment.position)?.value ?? [],
  );
  const decided = network.correct.flatMap(
    (node) => settlementOf(run)?.settled(tick, node, payment.position)?.value ?? [],
  );
  const counts = countsText(header, stored);
  return sentences(
    t('narration-payment', { payment: name, count: stored.length, n: network.nodeCount, counts }),
    decided.length > 0 && t('narration-payment.decided', { counts: countsText(header, decided) }),
  );
}

/** Other algorithms can decide a contested payment of gossip: the followed one, or else the first.
 * @type {NonNullable<Family['narration']['next']>} */
function decideButtons({ report: { payments = [] } }, { stage, description }, commands) {
  const contested = payments.filter(({ decide }) => Object.keys(decide).length > 0);
  const payment = contested.find(({ subject }) => String(subject) === stage.follow) ?? contested[0];
  if (!payment) return null;
  const buttons = description?.algorithms.map(({ name, has_program }) => {
    const text = payment.decide[name];
    const open = () =>
      has_program
        ? commands.openWithDraft(text, 'payment')
        : commands.openRun(text, { from: 'payment', play: true });
    return (
      text &&
      html`<button class="next-step" data-decide=${name}
        title=${algorithmTitle(name)} @click=${open}>${t(`narration-decide.${name}`)}</button>`
    );
  });
  return html`<div class="decide" role="group" aria-labelledby="decide">
    <b id="decide">${t('narration-decide', { payment: payments.indexOf(payment) + 1 })}</b>${buttons}</div>`;
}

/** Here a value is a version of a payment. @type {NonNullable<Family['event']>} */
export function event(run, { kind, tick, node, message, about, letter, held }) {
  const { trace } = run;
  const { header, messages } = trace;
  const type = message === null ? '' : kindOf(trace, message);
  const isBlock = ABOUT_BLOCK.includes(kind) || ABOUT_BLOCK.includes(type);
  const payment = isBlock ? null : readersOf(run).payments.payment(about ?? -1);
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
        value: markedValue(header, version),
      }),
      block: isBlock ? blockText(run, about, node) : null,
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
