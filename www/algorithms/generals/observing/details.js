// Fills the "Details" tab for generals who all observe. It explains a general's vector and plan, and
// lists the vectors of all loyal generals. Screen readers get the same facts in short.

import { groups, range } from 'd3-array';
import { html } from 'lit';
import { capitalize, t } from '../../../i18n/index.js';
import { joinSentences } from '../../../ui/events.js';
import { nodesPhrase } from '../../../ui/names.js';
import { coloredText, plainText, valueText } from '../../../ui/values.js';
import { section } from '../../../views/details/parts.js';
import { liesText } from '../../../views/details/reason.js';
import { details as withCommander } from '../details.js';
import { hasPlans, messagesTo, silenceEvents } from '../orders.js';
import { orderArguments } from '../values.js';
import { planText, vectorText } from './vectors.js';

/** @import { Run } from '../../../trace/run.js' */

/**
 * Says what a general has observed, and which vector and plan it has by a tick.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function vectorReason(run, tick, node) {
  const { header } = run.trace;
  const observed = t('reason-vector', { value: valueText(header, header.inputs[node]) });
  if (run.index.decision(tick, node) === null)
    return joinSentences(observed, t('reason-vector.incomplete'));
  return joinSentences(
    observed,
    t('reason-vector.complete', { vector: vectorText(run, node, Infinity) }),
    planText(run, node, 'story-vector.plan'),
  );
}

/**
 * Lists a general's observation, vector and plan, for the description that screen readers get.
 * @type {NonNullable<import('../../../store/algorithm-ui.js').AlgorithmUi['describeNode']>}
 */
export function describeGeneral({ run, now }, node) {
  const { header } = run.trace;
  const plan = run.index.decision(now, node);
  return [
    t('observing-node', { value: valueText(header, header.inputs[node]) }),
    plan !== null && t('observing-node.vector', { vector: vectorText(run, node, Infinity) }),
    plan !== null && hasPlans(run) && t('observing-node.plan', { value: valueText(header, plan) }),
  ].map((text) => text && plainText(text));
}

/**
 * Lists each vector that loyal generals have completed by a tick, together with those generals.
 * @param {Run} run
 * @param {number} tick
 */
function vectorList(run, tick) {
  const { trace, index } = run;
  const loyal = range(trace.header.n).filter(
    (id) => index.decision(tick, id) !== null && !index.faults.isByzantine(tick, id),
  );
  const items = groups(loyal, (id) => vectorText(run, id, Infinity)).map(
    ([vector, ids]) =>
      html`<li>${capitalize(nodesPhrase(trace.header, ids))}: ${coloredText(vector)}</li>`,
  );
  return items.length > 0
    ? section(t('details-vectors'), html`<ul class="vectors">${items}</ul>`)
    : null;
}

/** @type {import('../../../views/details/parts.js').Details} */
export const details = {
  node({ state: { now }, run }, node) {
    const { header } = run.trace;
    const count = silenceEvents(run, now, node).length;
    return {
      reason: joinSentences(
        vectorReason(run, now, node),
        t('reason-vector.rule', { m: Number(header.settings.m), ...orderArguments(header) }),
        count > 0 && t('story-vote.missing', { count, ...orderArguments(header) }),
        liesText(run, messagesTo(run, now, node)),
      ),
      sections: vectorList(run, now),
    };
  },
  // The core's kind and fields speak of an order.
  message: (context, id) => ({ ...withCommander.message?.(context, id), hidesFields: true }),
};
