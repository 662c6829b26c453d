// The card of a peer in a network: its place, whether it is online, its neighbours, its waiting
// messages, and its items.

import { html } from 'lit';
import { nodeNamesOf, fullName } from '../../ui/node-names.js';
import { nodeName, itemName, versionWord } from '../../ui/item-names.js';
import { nodeInterventions } from '../../ui/fault-menus.js';
import { nodeState } from './fields.js';
import { nodeLog } from './node-log.js';
import { fact } from './vote-run.js';
import { strings } from '../../i18n/strings.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Network } from '../../trace/network.js' */

const words = strings.network;
const NAMES_MAX = 40;

/** @param {State} state @param {Network} net @param {number} node @returns {string} */
function onlineText({ t }, net, node) {
  const now = net.offlinePeriods(node).find(({ from, to }) => from <= t && t < to);
  return now ? words.stateOffline(now.from, now.to) : words.stateOnline;
}

/** @param {State} state @param {Network} net @param {number} node */
function crashes({ t }, net, node) {
  const past = net.offlinePeriods(node).filter(({ from }) => from <= t);
  const ticks = past.reduce((sum, { from, to }) => sum + Math.min(t, to) - from, 0);
  return words.crashesOf(past.length, ticks);
}

/** @param {State} state @param {Run} run @param {Network} net @param {number} node */
function listens({ t, names }, { trace }, net, node) {
  const peers = net.links.recorded
    ? net.links.listens(t, node)
    : trace.header.edges
        .filter((edge) => edge.includes(node))
        .map(([one, two]) => (one === node ? two : one))
        .sort((one, two) => one - two);
  if (peers.length === 0) return words.listensNobody;
  const more = peers.length > NAMES_MAX ? ' …' : '';
  return html`<span class="neighbours">${peers.length}: ${peers
    .slice(0, NAMES_MAX)
    .map((peer) => nodeName(names, peer))
    .join(', ')}${more}</span>`;
}

/** What the peer holds of all items, and of the followed item. @param {State} state @param {Run}
 * run
 * @param {Network} net @param {number} node */
function held({ t, followedItem, names }, { trace, index }, net, node) {
  const made = index.items?.madeBy(t) ?? 0;
  const { chain } = index;
  const wave = followedItem === null ? null : net.wave(followedItem);
  const kept = wave?.by[node] ?? null;
  const has = kept !== null && kept.t <= t;
  const decision = followedItem === null ? null : net.decided(t, node, followedItem);
  const nodeNames = nodeNamesOf(trace.header);
  return html`${fact(words.holds, words.holdsOf(net.holds(t, node).count, made))}
    ${
      wave
        ? fact(
            words.holdsItem(itemName(names, wave)),
            html`<span data-figure="holds">${versionWord(has ? kept.value : null)}</span>`,
          )
        : null
    }
    ${
      wave && has
        ? html`<div class="fact"><dt>${words.got}</dt><dd class="wraps">${
            kept.from === null
              ? words.madeIt
              : words.gotFrom(nodeNames.name(kept.from), kept.t, kept.hop)
          }</dd></div>`
        : null
    }
    ${decision === null ? null : fact(words.decided, versionWord(decision))}
    ${
      chain && node < net.peers
        ? fact(
            words.head,
            words.headOf(
              chain.heightOf(chain.head(t, node)),
              chain.head(t, node) !== chain.best(t),
            ),
          )
        : null
    }`;
}

/** @param {State} state @param {Run} run @param {Network} net @param {number} node */
function roleOf({ hideTraitors, t }, { index }, net, node) {
  if (node >= net.peers) return words.role.client;
  if (!hideTraitors && index.interventions.traitor(t, node)) return words.role.faulty;
  return net.info.shop === node ? words.role.shop : words.role.loyal;
}

/** @param {State} state @param {Store} store @param {Run} run @param {number} node
 * @param {Commands} commands */
export function networkPeerCard(state, store, run, node, commands) {
  const net = /** @type {Network} */ (run.index.network);
  const { info } = net;
  const faulty = run.index.interventions.traitor(state.t, node) && !state.hideTraitors;
  const off = net.offline(state.t, node);
  const place = info.places[info.place[node]];
  const waiting = net.inboxes(state.t).get(node)?.length ?? 0;
  return html`<article class="card" data-node=${node}>
    <button class="plain back" @click=${() => store.dispatch({ type: 'select', pick: null })}>
      ‹ ${strings.backToRun}</button>
    <h2>${fullName(state, node)}</h2>
    <p class="role">${roleOf(state, run, net, node)}</p>
    <dl class="facts">${place === undefined ? null : fact(words.place, place)}
      <div class="fact"><dt>${words.state}</dt><dd data-online=${off ? 'no' : 'yes'}
        class="wraps ${off ? 'lie' : ''}">${onlineText(state, net, node)}</dd></div>
      ${fact(words.crashes, crashes(state, net, node))}
      ${held(state, run, net, node)}
      ${fact(words.waiting, waiting === 0 ? words.waitingNone : waiting)}
      ${fact(words.listens, listens(state, run, net, node))}</dl>
    ${faulty ? html`<p class="small quiet note">${words.faultyNote}</p>` : null}
    ${
      info.part.includes(node) && info.partFrom !== null
        ? html`<p class="small quiet note">${words.partNote(
            info.partFrom,
            info.partTo ?? state.ticks,
          )}</p>`
        : null
    }
    ${nodeInterventions(state, store, run, node, commands)}
    ${nodeState(state, run, node)}
    ${nodeLog(state, store, run, node)}
  </article>`;
}
