// Renders the logs of all nodes as a table, with a row for each node and a column for each index.
// Entries are styled as on the cards, and a line separates the groups of a partition.

import { range, sort } from 'd3-array';
import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { nonClientCount } from '../trace/client-commands.js';
import { hasRecordedStates } from '../trace/node-state.js';
import * as icons from '../ui/icons.js';
import { nodeHeading } from '../ui/names.js';
import { defineView } from '../ui/view.js';
import { buildCard, cardFormat, epochHue } from './cards/content.js';

/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */

/** The table shows at most the first 25 nodes and the latest 100 entries. */
const DISPLAY_LIMITS = { nodes: 25, entries: 100 };

/**
 * Renders the logs of all nodes at the playhead.
 * @param {State} state
 * @param {Run} run
 */
export function logTable(state, { trace, index }) {
  const scene = { trace, index, now: state.now };
  const cards = range(Math.min(nonClientCount(trace.header), DISPLAY_LIMITS.nodes)).map((id) =>
    buildCard(scene, id),
  );
  const length = Math.max(1, ...cards.map(({ log }) => log.length));
  const indexes = range(1, length + 1).slice(-DISPLAY_LIMITS.entries);
  const { epochName = '' } = cardFormat(trace);

  /**
   * @param {number} node
   * @param {number} at the log index, from 1
   */
  function cell(node, at) {
    const { log, committed } = cards[node];
    if (at > log.length) return html`<td></td>`;
    const { epoch, command } = log[at - 1];
    const status = at <= committed ? 'committed' : 'uncommitted';
    return html`<td class="${status} value-${epochHue(epoch)}"><div><b>${command || '–'}</b>
      <span>${epoch === null ? nothing : `${epochName} ${epoch}`}</span>
      <span class="unseen">${t(`stage-log.${status}`)}</span></div></td>`;
  }
  /** @param {number} node */
  const row = (node) => html`<tr><th scope="row">${nodeHeading(state, node)}
    ${cards[node].isLeader ? icons.crown : nothing}</th>
    ${indexes.map((at) => cell(node, at))}</tr>`;
  const parts = index.faults.partitionGroups(state.now);
  const groups = parts.length > 1 ? sort(parts, ([first]) => first) : [range(cards.length)];
  const note = t(hasRecordedStates(trace, state.now) ? 'logs.key' : 'details-state.truncated');
  return html`<section class="replicated-logs"><h2>${t('logs')}</h2>
    <div tabindex="0"><table><thead><tr><th scope="col">${t('logs.index')}</th>
      ${indexes.map((at) => html`<th scope="col">${at}</th>`)}</tr></thead>
      ${groups.map((ids) => html`<tbody>${ids.filter((id) => id in cards).map(row)}</tbody>`)}
    </table></div>
    <p class="small quiet">${note}</p></section>`;
}

export const mount = defineView(() => ({
  reads: ['now', 'phase'],
  render: (state, run) => (run ? logTable(state, run) : nothing),
}));
