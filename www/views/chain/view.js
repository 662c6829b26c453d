// The chain view: a summary, the selected block, the merchant's ledger, and the blocks as a list.
// The stage draws their tree.

import { html } from 'lit';
import { valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { upperBound } from '../../trace/binary-search.js';
import { GENESIS } from '../../trace/chain.js';
import { itemName, nodeName } from '../../ui/names.js';
import { coloredText, versionLabel, versionLetter } from '../../ui/values.js';
import { defineView, selectClicked, trackHover } from '../../ui/view.js';
import { formatTime, versionMarkup } from '../payment-text.js';

/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Block, Chain } from '../../trace/chain.js' */
/** @import { Cells } from '../../trace/csv.js' */
/** @import { Entry, Ledger, Moment } from '../../trace/ledger.js' */
/** @import { Run } from '../../trace/run.js' */

/** @param {State} state @param {Store} store @returns {Run | null} */
const ready = ({ phase }, store) => (phase === 'ready' ? store.run() : null);

export const mount = defineView((host) => {
  const { store } = host;
  trackHover(host);
  return {
    // The texts change with events, not with every tick.
    reads: [
      'phase',
      'selection',
      store.run,
      ({ t: tick }) => upperBound(store.run()?.trace.rows.time ?? [], tick),
    ],
    render(state) {
      const run = ready(state, store);
      if (!run) return html`<p class="quiet pad">${t('panel-no-run')}</p>`;
      const { chain } = run.index;
      if (!chain) return html`<p class="quiet pad">${t('chain-none')}</p>`;
      return html`<div class="table-section"
        @click=${(/** @type {Event} */ event) => selectClicked(store, event)}>
        ${summary(state, chain)}${blockCard(state, run)}${ledgerSection(state, store, run)}
        ${blockList(state, chain)}</div>`;
    },
  };
});

const BLOCK_COLUMNS = ['height', 'miner', 'time', 'payments', 'heads', 'state'];
const LIST_MAX = 40;

/** @param {Chain} chain @param {number} tick @param {number} position
 * @returns {'main' | 'orphan' | 'ahead'} */
export function blockStatus(chain, tick, position) {
  if (chain.within(position, chain.best(tick))) return 'main';
  return chain.orphaned(tick, position) ? 'orphan' : 'ahead';
}

/** @param {State} state @param {Chain} chain */
function summary({ t: tick, names }, chain) {
  const heads = chain.heads(tick);
  const best = chain.best(tick);
  const peers = [...heads.values()].reduce((sum, { length }) => sum + length, 0);
  const made = chain.blocks.slice(0, chain.minedBy(tick));
  const orphans = made.filter(({ position }) => chain.orphaned(tick, position)).length;
  const given = chain.reorganisations.filter((one) => one.t <= tick);
  const deepest = given.reduce(
    (deep, one) => (deep && deep.left >= one.left ? deep : one),
    /** @type {typeof given[0] | null} */ (null),
  );
  const clashes = chain.twice(best);
  return html`<h2>${t('chain-heading')}</h2>
    <p data-chain=${chain.heightOf(best)} data-heads=${heads.size}>${t('chain-summary', { height: chain.heightOf(best), peers, heads: heads.size })}</p>
    <p>${t('chain-forks', { forks: chain.forks(tick).length, orphans })} ${t('chain-reorganised', { count: given.length, deepest: deepest?.left ?? 0, who: nodeName(names, deepest?.node ?? 0), time: formatTime(deepest?.t ?? 0) })}</p>
    ${
      clashes.size > 0
        ? html`<p class="wrong" data-clashes=${clashes.size}><b>${t('chain-double-spends', { count: clashes.size })}</b></p>`
        : null
    }`;
}

/** @param {string} label @param {unknown} value */
const fact = (label, value) => html`<div class="fact"><dt>${label}</dt><dd>${value}</dd></div>`;

/** @param {Chain} chain @param {number} position */
function blockButton(chain, position) {
  if (position === GENESIS) return t('chain-genesis-name');
  const { id, height } = chain.blocks[position];
  return html`<button class="plain link" data-block=${id}>${t('chain-block', { height })}</button>`;
}

/** @param {State} state @param {Run} run @param {Block} block */
function payments({ names }, { index: { items, chain } }, block) {
  if (block.payments.length === 0) return html`<p class="quiet">${t('chain-no-payments')}</p>`;
  return html`<ul class="payments">${block.payments.map(({ item, value }) => {
    const clash = chain?.clashes.find(
      (one) => one.block === block.position && one.item === item && one.value === value,
    );
    const known = items?.item(item);
    return html`<li><button class="plain" data-item=${item}>${
      known ? itemName(names, known) : item
    }</button> ${versionLabel(value)}${
      clash
        ? html`
      <b class="wrong">${t('chain-both', { height: chain?.heightOf(clash.earlier) ?? 0 })}</b>`
        : null
    }</li>`;
  })}</ul>`;
}

/** @param {State} state @param {Run} run */
function blockCard(state, run) {
  const { chain } = run.index;
  const { selection, t: tick, names } = state;
  const position = selection?.kind === 'block' && chain ? chain.positionOf(selection.id) : null;
  if (!chain || position === null || position === GENESIS || position >= chain.minedBy(tick))
    return null;
  const block = chain.blocks[position];
  const best = chain.best(tick);
  const where = blockStatus(chain, tick, position);
  const heads = chain.heads(tick).get(position) ?? [];
  const depth = where === 'main' ? chain.heightOf(best) - block.height + 1 : 0;
  return html`<section class="part" data-detail aria-live="polite">
    <h3>${t('chain-block', { height: block.height })}</h3>
    <dl class="facts">${fact(
      t('chain-miner'),
      html`<button class="plain link"
      data-node=${block.miner}>${nodeName(names, block.miner)}</button>`,
    )}
      ${fact(t('chain-mined-at'), formatTime(block.tick))}
      ${fact(t('chain-parent'), blockButton(chain, block.parent))}
      ${fact(
        t('chain-heads'),
        html`<span class="neighbours">${
          heads.map((node) => nodeName(names, node)).join(' ') || t('chain-nobody')
        }</span>`,
      )}</dl>
    <p>${t(`chain-block-state.${where}`, { depth })}</p>
    <h3>${t('chain-payments')}</h3>${payments(state, run, block)}</section>`;
}

/** @param {Block} block */
function pays({ payments: all }) {
  const counts = new Map();
  for (const { value } of all) {
    const letter = versionLetter(value);
    counts.set(letter, (counts.get(letter) ?? 0) + 1);
  }
  return (
    [...counts]
      .map(([letter, count]) => `${valueStyle(letter ?? 'u').letter} ${count}`)
      .sort()
      .join(', ') || '—'
  );
}

/** The tree as a list, for screen readers. @param {State} state @param {Chain} chain */
function blockList({ t: tick, names }, chain) {
  const made = chain.minedBy(tick);
  const shown = chain.blocks.slice(Math.max(0, made - LIST_MAX), made).toReversed();
  const heads = chain.heads(tick);
  return html`<details class="part"><summary>${t('chain-list')}</summary>
    <div class="scroll-x" tabindex="0" role="region" aria-label=${t('chain-list')}><table class="tally">
    <thead><tr>${BLOCK_COLUMNS.map((key) => html`<th scope="col">${t(`chain-columns.${key}`)}</th>`)}</tr></thead>
    <tbody>${shown.map(
      (block) => html`<tr><th scope="row"><button class="plain link"
      data-block=${block.id}>${t('chain-block', { height: block.height })}</button></th>
      <td>${nodeName(names, block.miner)}</td><td>${formatTime(block.tick)}</td>
      <td>${pays(block)}</td><td>${heads.get(block.position)?.length ?? 0}</td>
      <td>${t(`chain-block-status.${blockStatus(chain, tick, block.position)}`)}</td></tr>`,
    )}</tbody></table></div>
    <p class="quiet">${shown.length < made ? t('chain-latest', { shown: shown.length, all: made }) : null}</p></details>`;
}

const LEDGER_COLUMNS = ['item', 'seen', 'block', 'depth', 'shipped', 'reversed', 'word'];
const ROWS_MAX = 100;

/** @param {Entry} entry @param {number} ship @returns {string} */
export function paymentResult({ seen, inBlock, depth, holds, shipped, unpaid, lost }, ship) {
  if (shipped) {
    return unpaid
      ? t('chain-payment-result.lost', {
          version: versionMarkup(versionLetter(shipped.value)),
          inChain: versionLetter(holds) !== null,
          other: versionMarkup(versionLetter(holds)),
          lost,
        })
      : t('chain-payment-result.shipped');
  }
  if (depth > 0 && seen && holds !== seen.value)
    return t('chain-payment-result.other', { version: versionMarkup(versionLetter(holds)) });
  if (depth > 0) return t('chain-payment-result.waiting', { depth, ship });
  if (inBlock) return t('chain-payment-result.undone');
  return seen ? t('chain-payment-result.seen') : t('chain-payment-result.unseen');
}

/** @param {Store} store @param {Moment | null} moment @param {boolean} [versioned] */
function momentCell(store, moment, versioned = false) {
  if (!moment) return html`<td class="quiet">—</td>`;
  return html`<td>${versioned ? versionLabel(moment.value) : null} <button class="plain link"
    @click=${() => store.dispatch({ type: 'seek', t: moment.t })}>${formatTime(
      moment.t,
    )}</button></td>`;
}

/** @param {State} state @param {Store} store @param {Entry} entry @param {number} ship */
function line({ names, selection }, store, entry, ship) {
  const { item, seen, inBlock, depth, shipped, reversed, unpaid, lost } = entry;
  const chosen = selection?.kind === 'item' && selection.id === item.id;
  return html`<tr data-lost=${lost} class=${chosen ? 'row-chosen' : ''}>
    <th scope="row"><button class="plain" data-item=${item.id}>${itemName(
      names,
      item,
    )}</button></th>
    ${momentCell(store, seen, true)}${momentCell(store, inBlock, true)}<td>${depth || '—'}</td>
    ${momentCell(store, shipped)}${momentCell(store, reversed)}
    <td class="verdict-words ${unpaid ? 'wrong' : ''}">${coloredText(
      paymentResult(entry, ship),
    )}</td></tr>`;
}

/** @param {State} state @param {Store} store @param {Run} run */
function ledgerSection(state, store, { index: { ledger } }) {
  if (!ledger) return null;
  const entries = ledger.entries(state.t);
  const sent = entries.filter(({ shipped }) => shipped);
  const worth = sent.reduce(
    (sum, { item, shipped }) => sum + (item.versions[shipped?.value ?? 0]?.diff ?? 0),
    0,
  );
  const reversed = entries.filter(({ unpaid }) => unpaid).length;
  const loss = entries.reduce((sum, { lost }) => sum + lost, 0);
  const result =
    sent.length === 0
      ? t('chain-nothing-delivered')
      : t('chain-delivered', { count: sent.length, worth, reversed, loss });
  const shown = entries.slice(-ROWS_MAX);
  return html`<section class="part" data-book><h3>${t('chain-ledger')}</h3>
    <p class="quiet">${t('chain-merchant', { who: nodeName(state.names, ledger.shop), ship: ledger.ship })}.</p>
    <p class="verdict ${reversed > 0 ? 'wrong' : ''}" data-loss=${loss}>${result}</p>
    <div class="scroll-x" tabindex="0" role="region" aria-label=${t('chain-ledger')}>
    <table class="tally"><thead><tr>${LEDGER_COLUMNS.map((key) => html`<th scope="col">${t(`chain-ledger-columns.${key}`)}</th>`)}</tr></thead>
    <tbody>${shown.map((entry) => line(state, store, entry, ledger.ship))}</tbody></table></div>
    ${
      shown.length < entries.length
        ? html`<p class="quiet">${t('chain-latest', { shown: shown.length, all: entries.length })}</p>`
        : null
    }
    </section>`;
}
