// What generals add to the inspector: the orders that each general received, its majority under both
// rules, and the path of a message.

import { html } from 'lit';
import { formatNumber, t } from '../../i18n/index.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { COMMANDER, nodeNamesOf } from '../../ui/names.js';
import { coloredText, markedOrders, orderNumber, valueLabel } from '../../ui/values.js';
import { fact, section } from '../../views/details/parts.js';

/** @import { Reply } from '../../pkg/types.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { Column, Context, Family } from '../../views/details/parts.js' */
/** @typedef {Record<'a' | 'r', number | string | bigint>} Orders how many of each were received */
/** @typedef {{ decisions: (string | null)[] }} RuleResult */

/** @param {Orders} orders */
const pairText = ({ a, r }) => `${formatNumber(BigInt(a))} / ${formatNumber(BigInt(r))}`;

/** @param {string | null | undefined} letter */
const initial = (letter) =>
  html`<b class="value-${letter ?? 'none'}">${letter?.toUpperCase() ?? '—'}</b>`;

/** What each lieutenant received, and how it decides under either rule.
 * @param {Orders[]} received by node @param {{ flat?: RuleResult, recursive?: RuleResult }} results
 * @returns {Column[]} */
export function ruleColumns(received, results) {
  const sum = (/** @type {'a' | 'r'} */ key) =>
    received.reduce((total, orders) => total + BigInt(orders[key]), 0n);
  /** @param {number | string} name @param {Orders} orders */
  const pair = (name, orders) =>
    html`<span class="count" data-heard=${name}>${pairText(orders)}</span>`;
  /** @param {'flat' | 'recursive'} rule @returns {Column} */
  const column = (rule) => ({
    head: t(`inspector-generals.${rule}`),
    cell: (node) => (node === COMMANDER ? null : initial(results[rule]?.decisions[node])),
  });
  return [
    {
      head: html`${t('inspector-generals.heard')}
        <span class="ar">${initial('a')} / ${initial('r')}</span>`,
      cell: (node) => (node === COMMANDER ? '—' : pair(node, received[node])),
      total: pair('all', { a: sum('a'), r: sum('r') }),
    },
    column('flat'),
    column('recursive'),
  ];
}

/** The commander's orders, and the messages that pass them on for the first time. */
const firstMessages = memoizeWeak((/** @type {Trace} */ { messages }) =>
  [...messages.round.keys()].filter((id) => messages.round[id] <= 2),
);

/** The order that a general gave or received, and what it told the others about it.
 * @param {Context} context @param {number} node */
function orderFacts({ state, run: { trace, index } }, node) {
  const { header, messages } = trace;
  const { from, to, round, value, queued, arrived } = messages;
  const outcome = (/** @type {number} */ id) => header.outcomes[messages.outcome[id]];
  const commander = node === COMMANDER;
  const received = firstMessages(trace).findLast(
    (id) =>
      round[id] === 1 && to[id] === node && arrived[id] <= state.t && outcome(id) === 'delivered',
  );
  const order = commander ? index.valueHeld(0, node) : (value[received ?? -1] ?? null);
  const sent = firstMessages(trace)
    .filter((id) => from[id] === node && queued[id] <= state.t && outcome(id) !== 'withheld')
    .map((id) => value[id]);
  const none = t('inspector-nothing-yet');
  const mixed = new Set(sent).size > 1 && html`<b class="lie">${t('inspector-generals.mixed')}</b>`;
  return [
    fact(t('inspector-generals.order', { commander }), valueLabel(header, order, none)),
    fact(t('inspector-generals.relayed'), mixed || valueLabel(header, sent[0] ?? null, none)),
  ];
}

/** @param {string} rule @param {{ a: number, r: number, answer: string | null }} votes */
function majorityBar(rule, { a, r, answer }) {
  const [attack, retreat] = [a, r].map((count) => (100 * count) / Math.max(a + r, 1));
  const label = `${rule}: ${pairText({ a, r })}`;
  return html`<span class="vote-name">${rule}</span>
    <svg class="vote-bar" role="img" aria-label=${label}>
      <title>${label}</title>
      <rect class="vote-rail" width="100%" height="100%" />
      <rect class="fill-a" width="${attack}%" height="100%" />
      <rect class="fill-r" x="${attack}%" width="${retreat}%" height="100%" />
    </svg>
    <span class="vote-answer">${initial(answer)}</span>`;
}

/** How a general would decide now. @param {Context} context @param {Reply} reply */
function majority({ run }, { flat, recursive }) {
  const { a, r } = flat;
  const help = a + r === 0 ? 'inspector-majority.none' : 'inspector-majority.help';
  return section(
    t('inspector-majority'),
    html`<div class="votes">
      ${majorityBar(`OM(${run.report.m})`, recursive)}
      ${majorityBar(t('inspector-majority.flat'), flat)}
    </div>
    <p class="small">${coloredText(t(help, { a, r, ...markedOrders() }))}</p>`,
  );
}

/** A commander decides only if it waits for receipts.
 * @param {Context} context @param {number} node @param {string} pending */
function decision({ state, run }, node, pending) {
  const value = run.index.decision(state.t, node);
  return node === COMMANDER && value === null ? null : valueLabel(run.trace.header, value, pending);
}

/** @type {Family} */
export const generals = {
  run(context) {
    const { state } = context;
    const { trace, index, report } = context.run;
    const relays = trace.header.order !== null;
    const isOver = state.t >= state.ticks;
    const received = Array.from({ length: trace.header.n }, (_, node) => {
      const [r, a] = index.heard(state.t, node);
      return { a, r };
    });
    const plan =
      isOver || index.verdict(state.t, 'agreement').verdict === 'held'
        ? valueLabel(trace.header, orderNumber(report.plan), t('inspector-generals.no-plan'))
        : t('inspector-not-yet');
    return {
      facts: [relays && fact(t('inspector-generals.plan'), plan)],
      columns: [
        ...(relays ? ruleColumns(received, isOver ? report : {}) : []),
        { head: t('inspector-generals.decides'), cell: (node) => decision(context, node, '…') },
      ],
    };
  },

  node(context, node) {
    const { state } = context;
    const { index } = context.run;
    const reply = state.answers?.node === node && node !== COMMANDER ? state.answers : null;
    const count = index.arrivals(state.t, node).length;
    const all = Number(reply?.expected ?? index.arrivals(state.ticks, node).length);
    const queue = t('inspector-all-messages', { all: index.waiting(state.t, node).count });
    const decided = decision(context, node, t('inspector-not-yet'));
    return {
      subtitle:
        node === COMMANDER
          ? t('inspector-generals.commands')
          : t('inspector-generals.received', { count, all }),
      facts: [
        orderFacts(context, node),
        fact(t('inspector-generals.queue'), queue),
        decided && fact(t('inspector-decision'), decided),
      ],
      sections: reply && majority(context, reply),
    };
  },

  message({ run: { trace, index } }, id) {
    const { header, messages } = trace;
    const { name } = nodeNamesOf(header);
    const path = [...index.path(id), messages.to[id]].map((node) => html`<li>${name(node)}</li>`);
    return {
      subtitle: t('inspector-message.round', { round: messages.round[id], rounds: header.rounds }),
      sections: section(t('inspector-message.path'), html`<ol class="relay-path">${path}</ol>`),
    };
  },
};
