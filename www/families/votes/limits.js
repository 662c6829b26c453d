// What Ben-Or's algorithm needs, beside the tables of a lesson: how many equal votes, whether the
// honest nodes are sure to supply them, and how likely coins are to supply them.

import { html, nothing } from 'lit';
import { formatShortPercent, t } from '../../i18n/index.js';
import * as icons from '../../ui/icons.js';

/** @import { Header } from '../../pkg/types.js' */

/** How many equal values a node needs to propose one, and how many equal proposals to decide
 * (Ben-Or, 1983, protocols A and B). Tests compare them with what the core does.
 * @param {Pick<Header, 'n' | 'settings'>} header @returns {{ propose: number, decide: number } | null} */
export function thresholdsOf({ n, settings }) {
  const f = Number(settings.f);
  if (settings.variant === 'crash') return { propose: Math.floor(n / 2) + 1, decide: f + 1 };
  const enough = Math.floor((n + f) / 2) + 1;
  return settings.variant === 'byzantine' ? { propose: enough, decide: enough } : null;
}

/** A node waits for all but f, and f of those may lie.
 * @param {Pick<Header, 'n' | 'settings'>} header */
export function worstCaseOf({ n, settings }) {
  const f = Number(settings.f);
  const needed = thresholdsOf({ n, settings })?.decide ?? n;
  return { n, f, needed, sure: Math.max(0, n - 2 * f) };
}

/** A box for each node, with a line after those that are needed. @param {ReturnType<typeof worstCaseOf>} one */
function worstCaseRow({ n, f, needed, sure }) {
  const boxes = Array.from({ length: n }, (_, i) => {
    const kind = i < sure ? 'true' : i < n - f ? 'lie' : 'late';
    return html`<span data-box=${kind} ?data-limit=${i === needed - 1}>${t(`votes-worst-box.${kind}`)}</span>`;
  });
  const status = sure >= needed ? 'held' : 'violated';
  return html`<li><b>${t('votes-worst.nodes', { n })}</b><span class="vote-boxes">${boxes}</span>
    <b class="world-${status}">${icons.verdict[status]} ${t('votes-worst.result', { sure, needed })}</b></li>`;
}

/** The worst round of protocol B. If the nodes are enough, also with one node fewer.
 * @param {Header} header */
export function worstCase(header) {
  if (header.settings.variant !== 'byzantine') return nothing;
  const own = worstCaseOf(header);
  const fewer = own.sure >= own.needed ? [worstCaseOf({ ...header, n: header.n - 1 })] : [];
  return html`<div class="vote-figure"><b>${t('votes-worst')}</b>
    <ul>${[...fewer, own].map(worstCaseRow)}</ul>
    <p class="inbox-note">${t('votes-worst.note', own)}</p></div>`;
}

/** The chance that at least `least` of `count` fair coins show the same side.
 * @param {number} least @param {number} count */
export function chanceOfEqual(least, count) {
  let [chance, exactly] = [0, 0.5 ** count];
  for (let heads = 0; heads <= count; heads++) {
    if (Math.max(heads, count - heads) >= least) chance += exactly;
    exactly *= (count - heads) / (heads + 1);
  }
  return chance;
}

/** Compares a common coin with one for each node. @param {Header} header @param {number} count of
 * the honest nodes */
export function coinChances(header, count) {
  const least = thresholdsOf(header)?.propose ?? Infinity;
  if (header.settings.coin !== 'common' || header.values.length !== 2 || least > count)
    return nothing;
  const rows = Object.entries({ local: chanceOfEqual(least, count), common: 1 }).map(
    ([coin, chance]) => html`<li><span>${t(`votes-chance.${coin}`, { count })}</span>
      <progress value=${chance} aria-hidden="true"></progress><b>${formatShortPercent(chance)}</b></li>`,
  );
  return html`<div class="vote-figure"><b>${t('votes-chance', { least, count })}</b><ul>${rows}</ul></div>`;
}
