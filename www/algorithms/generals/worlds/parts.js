// Defines how the generals appear in a lesson's side-by-side runs (worlds). Three generals are drawn
// as a triangle with their inboxes below. Identical inboxes in adjacent worlds are linked, to show
// that a general cannot tell those worlds apart.

import { html, nothing } from 'lit';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { hasNamedOrders, literalOf, sentValue } from '../../../trace/votes.js';
import * as icons from '../../../ui/icons.js';
import { nodePhrase } from '../../../ui/names.js';
import { COMMANDER, hasRelays, isSigned, messagesTo, heldOrder, roleName } from '../orders.js';
import { actionText, orderName } from '../values.js';
import { drawTriangle, firstMessage, valueAsOrder } from './triangle.js';

/** @import { Run } from '../../../trace/run.js' */
/** @import { World, WorldParts } from '../../../views/worlds.js' */

const LIEUTENANTS = [1, 2];

/**
 * Whether a world is drawn as a triangle. That picture cannot show signatures or named values, so
 * such a run keeps its ordinary stage.
 * @param {World} world
 */
const isTriangle = ({ run }) =>
  !isSigned(run) && !hasNamedOrders(run.trace.header) && run.trace.header.n === 3;

/** @type {WorldParts} */
export const world = {
  draw: (one, size) => (isTriangle(one) ? (pen) => drawTriangle(pen, one, size) : null),
  // The nodes of a program have other names and values than the triangle shows.
  describe: (one) =>
    isTriangle(one) && one.run.trace.header.program ? t('worlds-triangle') : null,
  property: (one) =>
    (isTriangle(one) || hasRelays(one.run)) && !one.run.trace.header.faulty.includes(COMMANDER)
      ? 'validity'
      : null,
  verdictKey: 'generals-world',
  below: (one) =>
    isTriangle(one)
      ? html`<div class="world-inboxes">${LIEUTENANTS.map((id) => worldInbox(one, id))}</div>`
      : nothing,
  footer: sameInboxNotes,
};

/**
 * Renders an order as a word or, where there is little room, as a letter. Without an order, the chip
 * is empty.
 * @param {string | null} [value]
 */
const orderChip = (value) =>
  value
    ? html`<b class="order-chip value-${value}"><span class="world-long">${orderName(value)}</span
        ><span class="world-short" aria-hidden="true">${valueStyle(value).letter}</span></b>`
    : html`<span class="order-chip"></span>`;

/** @param {string} value */
const decisionText = (value) =>
  html`${t('inbox-so')} <b class="value value-${value}">${actionText(value)}</b>`;

/**
 * @param {World} world
 * @param {number} node a lieutenant
 * @param {string} [shortTitle] the heading where there is little room
 */
function worldInbox(world, node, shortTitle = roleName(world.run, node)) {
  const { run, tick } = world;
  if (run.index.faults.isByzantine(tick, node)) {
    return html`<div class="world-no-inbox"><span class="world-long">${t('worlds-no-rule')}</span></div>`;
  }
  const row = (/** @type {number} */ from) => html`<li>
    <span class="world-long">${roleName(run, from)}</span>
    <span class="world-short" aria-hidden="true">${from === 0 ? icons.crown : from}</span>
    ${orderChip(firstMessage(world, from, node)?.value)}</li>`;
  const decision = valueAsOrder(run, run.index.decision(tick, node));
  return html`<div class="world-inbox" role="group" aria-label=${t('inbox-of', { node: roleName(run, node) })}>
    <b aria-hidden="true"><span class="world-long">${t('inbox-title')}</span
      ><span class="world-short">${shortTitle}</span></b>
    <ul>${row(0)}${row(3 - node)}</ul>
    <p><span class="world-long">${decision ? decisionText(decision) : '?'}</span>
      <span class="world-short" aria-hidden="true">${orderChip(decision)}</span></p>
  </div>`;
}

/**
 * Everything that a node receives in a run, keyed by round, phase and relay path. Python literals
 * are compared by their text, because their value names can differ between runs.
 * @param {Run} run
 * @param {number} node
 * @returns {Map<string, string>}
 */
function receivedMessages({ trace, index }, node) {
  const { header, messages } = trace;
  const ids = node < header.n ? messagesTo({ trace, index }, Infinity, node) : [];
  return new Map(
    ids.map((id) => {
      const name = sentValue(trace, id) ?? '';
      const key = `${messages.round[id]}.${messages.phase[id]}:${index.relayPath(id).join('>')}`;
      return [key, literalOf(name) || name];
    }),
  );
}

/**
 * Whether two runs look the same to a node. The node must be honest in both runs and receive the
 * same messages, all of which must have arrived by the given tick.
 * @param {Run} here
 * @param {Run} there
 * @param {number} node
 * @param {number} tick
 */
export function hasSameInbox(here, there, node, tick) {
  if ([here, there].some(({ trace }) => trace.header.faulty.includes(node))) return false;
  const one = receivedMessages(here, node);
  const other = receivedMessages(there, node);
  return (
    one.size > 0 &&
    one.size === other.size &&
    [...one].every(([key, value]) => other.get(key) === value) &&
    [here, there].every(({ index }) => index.arrivals(tick, node).length === one.size)
  );
}

/**
 * Renders the key step of the impossibility proof for two side-by-side runs (worlds) that a
 * lieutenant cannot tell apart: if the commander is loyal in just one of them, the lieutenant must
 * obey there, and so acts the same in both.
 * @param {World[]} worlds
 * @param {number} i the index of the first of the two worlds
 */
function mustObeyText(worlds, i) {
  const loyal = [i, i + 1].filter((k) => !worlds[k].run.trace.header.faulty.includes(0));
  if (loyal.length !== 1) return nothing;
  const [one] = loyal;
  const { run, tick } = worlds[one];
  const order = valueAsOrder(run, heldOrder(run, tick, COMMANDER));
  const other = one === i ? i + 1 : i;
  const names = { one: one + 1, other: other + 1, order: order ?? '' };
  return html`<br>${t('worlds-same.must', names)}`;
}

/**
 * Renders a lieutenant's equal inboxes in two adjacent worlds, for a stage that shows only one world.
 * @param {World[]} worlds
 * @param {number} i the index of the first of the two worlds
 * @param {number} node
 */
function twinInboxes(worlds, i, node) {
  const [one, other] = [i, i + 1].map((k) =>
    worldInbox(worlds[k], node, t('worlds-number', { world: k + 1 })),
  );
  return html`<div class="twin-inboxes" aria-hidden="true">
    <b>${t('inbox-of', { node: roleName(worlds[i].run, node) })}</b>${one}=${other}</div>`;
}

/**
 * Renders a note for each node that receives identical messages in two adjacent side-by-side runs
 * (worlds). In the triangle picture both lieutenants are compared; otherwise only the node that
 * the rules follow.
 * @param {World[]} worlds
 */
function sameInboxNotes(worlds) {
  const { follow } = worlds[0].scene.rules;
  const hasInboxes = worlds.every(isTriangle);
  const nodes = hasInboxes ? LIEUTENANTS : follow === null ? [] : [follow];
  const kinds = worlds.map(({ run: { trace } }) => `${trace.header.n} ${trace.header.settings.m}`);
  if (nodes.length === 0 || new Set(kinds).size > 1) return nothing;
  const links = worlds.slice(1).flatMap(({ run, tick }, i) => {
    const isSame = (/** @type {number} */ node) => hasSameInbox(worlds[i].run, run, node, tick);
    return nodes.filter(isSame).map((node) => {
      const { header } = run.trace;
      const name = hasInboxes ? roleName(run, node) : nodePhrase(header, node);
      const isSameRule = header.settings.rule === worlds[i].run.trace.header.settings.rule;
      const names = { node: name, one: i + 1, other: i + 2 };
      const columns = hasInboxes ? `grid-column: ${4 * i + 2 * node} / span 4` : '';
      return html`<li ?data-column=${hasInboxes} .style=${columns}>
        <b>${t('worlds-same')}</b>
        <span class="world-long">${t(isSameRule ? 'worlds-same.why' : 'worlds-same.rule', names)}
          ${hasInboxes && isSameRule ? mustObeyText(worlds, i) : nothing}</span>
        ${hasInboxes && worlds.length > 2 ? twinInboxes(worlds, i, node) : nothing}</li>`;
    });
  });
  return html`<ul class="same-inboxes">${links}</ul>`;
}
