// The story of gossip or of a lottery, and what the reader can do after it.

import { html } from 'lit';
import { algorithmTitle } from '../../i18n/core.js';
import { formatPercent, suffixesOf, t } from '../../i18n/index.js';
import { byKind } from '../../trace/events-by-kind.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { TAMPERED } from '../../trace/votes.js';
import { sentences } from '../../ui/events.js';
import { countsText } from '../../ui/values.js';
import { firstEvent, participantsText, tell } from '../../views/story/entries.js';
import { chainEntries, chainsText, minersText } from '../lottery/story.js';
import { countPayments, shareHeld } from './counts.js';
import { minersOf } from '../lottery/miners.js';
import { paymentName } from './names.js';
import { readersOf } from './queries.js';

/** @import { Family } from '../../store/algorithm-ui.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Entry } from '../../views/story/entries.js' */

/** The events in which a node keeps a forged payment. */
export const forgeriesIn = memoizeWeak((/** @type {Run['trace']} */ trace) =>
  byKind(trace)
    .events('store')
    .filter((event) => trace.events.value[event] === TAMPERED),
);

export const story = memoizeWeak((/** @type {Run} */ run) => {
  const { header } = run.trace;
  const { events: ofKind } = byKind(run.trace);
  const { chain } = readersOf(run);
  const isLottery = header.algorithm === 'lottery';
  return tell(run, {
    start: isLottery ? minersText(run) : sentences(participantsText(run), t('story-gossip')),
    events: [
      ...firstEvent(run, ofKind('produce'), ['first-payment']),
      ...firstEvent(run, forgeriesIn(run.trace), ['first-tampered']),
      ...firstEvent(run, ofKind('reject')),
      ...(chain ? chainEntries(run, chain) : spreadEntries(run)),
    ],
    end: isLottery ? chainsText(run) : gossipEndText(run),
  });
});

/** @type {NonNullable<Family['status']>} */
export function status(run, tick) {
  const { chain } = readersOf(run);
  if (chain) return t('story-status', { height: chain.heightOf(minersOf(run).publicTip(tick)) });
  const { hasCrash } = run.index.faults;
  return t('story-status.gossip', { hasCrash, share: formatPercent(shareHeld(run, tick)) });
}

/**
 * How the first payment spreads: when it has come half of its way, and all of it.
 * @param {Run} run
 * @returns {Entry[]}
 */
function spreadEntries(run) {
  const { payments } = readersOf(run);
  const wave = payments.wave(payments.list[0]?.id);
  if (!wave || wave.order.length === 0) return [];
  const { order } = wave;
  const ticks = new Set([order[order.length >> 1].tick, order[order.length - 1].tick]);
  return Array.from(ticks, (tick) => {
    const values = order.filter((one) => one.tick <= tick).map(({ value }) => value);
    const text = t('story-spread', {
      payment: paymentName(wave),
      count: values.length,
      n: payments.nodeCount,
      counts: countsText(run.trace.header, values),
    });
    return { tick, text };
  });
}

/** @param {Run} run */
function gossipEndText(run) {
  const { ticks } = run.trace.header;
  return t('story-gossip.end', {
    hasCrash: run.index.faults.hasCrash,
    count: readersOf(run).payments.list.length,
    share: formatPercent(shareHeld(run, ticks)),
    agreed: countPayments(run, ticks, 'convergence'),
  });
}

/**
 * Other algorithms can decide a contested payment of gossip: the followed one, or else the first.
 * @type {NonNullable<Family['next']>}
 */
export function decideButtons({ report: { payments = [] } }, { stage }, commands) {
  const contested = payments.filter(({ decide }) => Object.keys(decide).length > 0);
  const payment = contested.find(({ subject }) => String(subject) === stage.follow) ?? contested[0];
  if (!payment) return null;
  const buttons = suffixesOf('narration-decide.').map((name) => {
    const text = payment.decide[name];
    const open = () =>
      name === 'program'
        ? commands.openWithDraft(text, 'payment')
        : commands.openRun(text, { from: 'payment' });
    return (
      text &&
      html`<button class="next-step" data-decide=${name}
        title=${algorithmTitle(name)} @click=${open}>${t(`narration-decide.${name}`)}</button>`
    );
  });
  return html`<div class="decide" role="group" aria-labelledby="decide">
    <b id="decide">${t('narration-decide', { payment: payments.indexOf(payment) + 1 })}</b>${buttons}</div>`;
}
