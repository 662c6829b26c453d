// The log of each peer at the moment shown, an entry a row. The field `log` of its state is the
// log, and `committed` says how many of its entries are committed.

import { html, nothing, render } from 'lit';
import { strings } from '../../i18n/strings.js';
import { dataText } from '../../trace/fields.js';
import { hasStates, statesAt } from '../../trace/node-state.js';
import { nodeNamesOf } from '../../ui/node-names.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { Tagged } from '../../trace/fields.js' */

const words = strings.program.logs;

/** @param {Trace} trace @param {number} t @param {number} node
 * @returns {{ entries: string[], committed: number }} */
export function logOf(trace, t, node) {
  const fields = statesAt(trace, t, node)[0]?.fields;
  const log = fields?.get('log') ?? [];
  const entries = Array.isArray(log) ? log : (/** @type {Tagged} */ (log).tuple ?? [log]);
  return { entries: entries.map(dataText), committed: Number(fields?.get('committed')) || 0 };
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @returns {() => void} unmount
 */
export function mount(el, store) {
  function draw() {
    const [{ t }, run] = [store.state(), store.run()];
    if (!run) return render(nothing, el);
    const all = Array.from({ length: run.trace.header.n }, (_, node) => logOf(run.trace, t, node));
    const empty = hasStates(run.trace, t) ? words.empty : strings.votes.statesTruncated;
    const { name } = nodeNamesOf(run.trace.header);
    const length = Math.max(0, ...all.map(({ entries }) => entries.length));
    const mark = html`<span role="img" aria-label=${words.committed}>✓</span>`;
    const cell = (
      /** @type {ReturnType<typeof logOf>} */ { entries, committed },
      /** @type {number} */ row,
    ) =>
      row < entries.length
        ? html`<td class=${row < committed ? 'committed' : ''}><code>${entries[row]}</code>
          ${row < committed ? mark : nothing}</td>`
        : html`<td></td>`;
    return render(
      length === 0
        ? html`<p class="program">${empty}</p>`
        : html`<div class="program"><table class="program-logs">
        <thead><tr><th scope="col">${words.entry}</th>${all.map(
          (_, node) => html`<th scope="col">${name(node)}</th>`,
        )}</tr></thead>
        <tbody>${Array.from(
          { length },
          (_, row) => html`<tr><th scope="row">${row + 1}</th>
          ${all.map((log) => cell(log, row))}</tr>`,
        )}</tbody></table>
        <p class="quiet">✓ ${words.committed}</p></div>`,
      el,
    );
  }
  draw();
  const stop = store.subscribe(draw);
  return () => {
    stop();
    render(null, el);
  };
}
