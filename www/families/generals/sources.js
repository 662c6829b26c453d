// What a general has heard about the order of each general, for OM(0) to OM(2). The core's report
// tree says the same, but only of the page's own run, not of runs side by side.

/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Source
 * @property {number} about the general whose order is reported
 * @property {(number | null)[]} reports messages, the direct one first; null if it has not come
 * @property {string | null} vote their majority, `a` or `r`, once the general has decided
 */

/** @param {Run} run @param {number} node a lieutenant @param {number} tick
 * @returns {Source[]} by general; about itself, it has the commander's message */
export function sourcesOf({ trace: { header, rows, messages }, index }, node, tick) {
  const ids = Array.from(index.arrivals(tick, node), (row) => rows.message[row]);
  const byPath = new Map(ids.map((id) => [index.path(id).slice(1).join(), id]));
  const lieutenants = Array.from({ length: header.n - 1 }, (_, i) => i + 1);
  const m = Number(header.settings.m);
  return (m === 0 ? [node] : lieutenants).map((about) => {
    const relays = m < 2 ? [] : lieutenants.filter((other) => other !== node && other !== about);
    const paths = about === node ? [''] : [`${about}`, ...relays.map((one) => `${about},${one}`)];
    const reports = paths.map((path) => byPath.get(path) ?? null);
    const attacks = reports.map((id) => id !== null && header.values[messages.value[id]] === 'a');
    const lead = 2 * attacks.filter(Boolean).length - attacks.length;
    const isAttack = lead > 0 || (lead === 0 && header.settings.tie === 'first' && attacks[0]);
    const vote = isAttack ? 'a' : 'r';
    return { about, reports, vote: index.decision(tick, node) === null ? null : vote };
  });
}

/** Whether the sources give the votes by which the generals decide. @param {Run} run */
export const hasSources = ({ trace: { header } }) => Number(header.settings.m) <= 2;

/** If the commander lies, the general to compare with: a loyal one, at best with another order.
 * @param {Run} run @param {number} node @returns {number | null} */
export function counterpartOf({ trace: { header, messages } }, node) {
  if (!header.faulty.includes(0) || header.settings.rule === 'flat') return null;
  const orderTo = (/** @type {number} */ to) =>
    messages.value[messages.to.findIndex((one, id) => one === to && messages.from[id] === 0)];
  const others = [...Array(header.n).keys()].filter(
    (id) => id !== node && !header.faulty.includes(id),
  );
  return others.find((id) => orderTo(id) !== orderTo(node)) ?? others[0] ?? null;
}
