// What gossip and blockchains add to the inspector: the store and the chain of a peer,
// the payments in a message, and the card of a payment.

import { html } from 'lit';
import { formatPercent, t, formatBytes } from '../../i18n/index.js';
import { present } from '../../trace/decode.js';
import { carriedBy, itemsIn, messageTypeOf } from '../../trace/message-types.js';
import { heldAt, madeBy, offlineAt } from './counts.js';
import { TAMPERED } from '../../trace/votes.js';
import { blockText } from '../../ui/events.js';
import { itemName, nodeNamesOf, timeText } from '../../ui/names.js';
import { versionLabel } from '../../ui/values.js';
import {
  cardHeader,
  fact,
  facts,
  hover,
  link,
  note,
  roleOf,
  section,
  seek,
  select,
  timeLink,
} from '../../views/details/parts.js';

/** @import { Network } from './network.js' */
/** @import { Column, Context, Family } from '../../views/details/parts.js' */

/** The most payments of a message, and the most receivers of a payment, that are listed. */
const [ITEMS_MAX, RECEIVERS_MAX] = [12, 60];

/** @param {Context} context */
const networkOf = ({ run }) => /** @type {Network} */ (run.index.network);

/** @param {number} count @param {number} all */
const partOf = (count, all) => t('inspector-part-of', { count, all });

/** Whether a node is online, and how long it was not.
 * @param {Context} context @param {number} node */
function outageFacts(context, node) {
  const now = context.state.t;
  const outages = networkOf(context)
    .offlinePeriods(node)
    .filter(({ from }) => from <= now);
  const total = outages.reduce((sum, { from, to }) => sum + Math.min(now, to) - from, 0);
  const outage = outages.find(({ to }) => now < to);
  const period = outage && {
    from: timeText(outage.from),
    to: timeText(outage.to),
    ends: outage.to < Infinity,
  };
  const status = period
    ? html`<span class="lie" data-online="no">${t('inspector-network.outage', period)}</span>`
    : html`<span data-online="yes">${t('inspector-network.online')}</span>`;
  const downtime = t('inspector-network.downtime', {
    count: outages.length,
    time: timeText(total),
  });
  return [
    fact(t('inspector-network.status'), status),
    fact(t('inspector-network.outages'), downtime),
  ];
}

/** What a node has of the followed payment. @param {Context} context @param {number} node */
function followedFacts(context, node) {
  const { state } = context;
  const { header } = context.run.trace;
  const wave = state.followedItem === null ? null : networkOf(context).wave(state.followedItem);
  if (!wave) return [];
  const label = t('inspector-network.version', { item: itemName(state.names, wave) });
  const decided = networkOf(context).decided(state.t, node, wave.id);
  const decision = decided !== null && fact(t('inspector-decision'), versionLabel(decided));
  const stored = wave.by[node];
  if (!stored || stored.t > state.t) return [fact(label, versionLabel(null)), decision];
  const source =
    stored.from === null
      ? t('inspector-network.own')
      : t('inspector-network.source', {
          node: nodeNamesOf(header).name(stored.from),
          time: timeText(stored.t),
          hop: stored.hop,
        });
  return [
    fact(label, versionLabel(stored.value)),
    fact(t('inspector-network.received'), source),
    decision,
  ];
}

/** @param {Context} context @param {number} node */
function chainFact({ state, run }, node) {
  const { chain } = run.index;
  if (!chain) return null;
  const head = chain.head(state.t, node);
  const blocks = t('inspector-network.head', { height: chain.heightOf(head) });
  const text = head === chain.best(state.t) ? blocks : t('inspector-network.fork', { blocks });
  return fact(t('inspector-network.chain'), text);
}

/** The block or the payments in a message. @param {Context} context @param {number} id */
function contentFact({ state, store, run }, id) {
  const { trace, index } = run;
  const type = messageTypeOf(trace, id);
  if (type === 'block' || type === 'block_request') {
    return fact(t('inspector-message.contains'), blockText(run, present(trace.messages.about, id)));
  }
  const versions = carriedBy(trace, id);
  const items = itemsIn(trace, id);
  if (items.length === 0) return null;
  const links = items.slice(0, ITEMS_MAX).map((item, i) => {
    const payment = index.items?.item(item);
    const name = payment ? itemName(state.names, payment) : String(item);
    return html`${link(name, select(store, { kind: 'item', id: item }))}
      ${versions[i] && versionLabel(versions[i].value)} `;
  });
  const label = versions.length > 0 ? 'inspector-message.contains' : 'inspector-message.lists';
  const more = items.length > ITEMS_MAX ? `+${items.length - ITEMS_MAX}` : null;
  return fact(t(type === 'vote' ? 'inspector-item.label' : label), [links, more]);
}

/** @type {Family} */
export const network = {
  run(context) {
    const { run } = context;
    const now = context.state.t;
    const { n } = run.trace.header;
    const { chain } = run.index;
    const { list, offline, holds } = networkOf(context);
    const { cells, all } = heldAt(run, now);
    const status = (/** @type {number} */ node) =>
      offline(now, node)
        ? html`<b class="lie">${t('inspector-network.offline')}</b>`
        : t('inspector-network.online');
    /** @type {Column[]} */
    const columns = [
      { head: t('inspector-network.status'), cell: status },
      { head: t('inspector-network.items'), cell: (node) => holds(now, node).count },
    ];
    if (chain)
      columns.push({
        head: t('inspector-network.chain'),
        cell: (node) => chain.heightOf(chain.head(now, node)),
      });
    return {
      facts: [
        fact(t('inspector-network.online'), partOf(n - offlineAt(run, now), n)),
        fact(t('inspector-network.made'), partOf(madeBy(run, now).length, list.length)),
        all > 0 && fact(t('inspector-network.coverage'), formatPercent(cells / all)),
        chain && fact(t('inspector-network.mined'), chain.minedBy(now)),
        chain && fact(t('inspector-network.height'), chain.heightOf(chain.best(now))),
      ],
      columns,
    };
  },

  node(context, node) {
    const { state, run } = context;
    const { peers, holds, inboxes } = networkOf(context);
    const { regions, region_of: regionOf, payments } = run.trace.header;
    const region = regions[regionOf[node]];
    const stored = partOf(holds(state.t, node).count, madeBy(run, state.t).length);
    return {
      subtitle: payments?.merchant === node ? t('inspector-network.merchant') : '',
      facts: [
        region && fact(t('inspector-network.region'), region),
        ...outageFacts(context, node),
        fact(t('inspector-network.items'), stored),
        ...followedFacts(context, node),
        node < peers && chainFact(context, node),
        fact(t('inspector-network.inbox'), inboxes(state.t).get(node)?.length ?? 0),
      ],
      sections: [note(roleOf(state, run, node).isFaulty && t('inspector-network.faulty'))],
    };
  },

  message(context, id) {
    const { trace } = context.run;
    const type = messageTypeOf(trace, id);
    const hop = type === 'item' || type === 'block' ? trace.messages.round[id] : 0;
    const bytes = trace.messages.bytes[id];
    const isForged = carriedBy(trace, id).some(({ value }) => value === TAMPERED);
    return {
      subtitle: t(`inspector-type-${type}`),
      facts: [
        contentFact(context, id),
        hop > 0 && fact(t('inspector-message.hop'), hop),
        bytes > 0 && fact(t('inspector-message.size'), formatBytes(bytes)),
      ],
      sections: isForged ? html`<p class="lie">${t('inspector-message.forged')}</p>` : null,
    };
  },
};

/** The versions of a payment, and who received which one when. Null if there is no such payment.
 * @param {Context} context @param {number} id */
export function itemCard(context, id) {
  const { state, store, run } = context;
  const wave = run.index.network?.wave(id);
  if (!wave) return null;
  const { name } = nodeNamesOf(run.trace.header);
  const received = wave.order.filter((arrival) => arrival.t <= state.t);
  const arrivals = received.slice(0, RECEIVERS_MAX).map(({ node, value, t: tick, hop }) => {
    const time = timeText(tick - wave.tick);
    const text = t('inspector-item.arrival', { node: name(node), time, hop });
    return html`<li><button class="event" @click=${seek(store, tick)}
      @pointerenter=${hover(store, { kind: 'node', id: node })} @pointerleave=${hover(store, null)}>
      <span class="event-text">${versionLabel(value)} ${text}</span>
    </button></li>`;
  });
  const hasAmounts = wave.versions.some(({ diff }) => diff !== 0);
  const versions = wave.versions.map(({ value, diff, balance }) => {
    const overdrawn = balance < 0;
    const text = hasAmounts
      ? t('inspector-item.amount', { diff, overdrawn, balance: Math.abs(balance) })
      : '';
    return fact(versionLabel(value), html`<span class=${overdrawn ? 'lie' : ''}>${text}</span>`);
  });
  const holders = t('inspector-item.count', {
    count: received.length,
    n: networkOf(context).peers,
  });
  const list = html`<ol class="events">${arrivals}</ol>`;
  return html`<article class="card" data-item=${id}>
    ${cardHeader(context, t('inspector-item', { item: itemName(state.names, wave) }))}
    ${facts([
      fact(t('inspector-item.client'), name(wave.client)),
      fact(t('inspector-item.time'), timeLink(context, wave.tick)),
      versions,
      versions.length > 1 && fact(t('inspector-item.record'), versionLabel(wave.record)),
      fact(t('inspector-item.holders'), holders),
    ])}
    ${arrivals.length > 0 ? section(t('inspector-item.arrivals'), list) : null}
  </article>`;
}
