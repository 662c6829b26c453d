// The sentences about a program. A change of a node's state comes first: it takes another role,
// replaces an entry of its log, or is the first to commit one.

import { t } from '../../i18n/index.js';
import { upperBound } from '../../trace/binary-search.js';
import { clipped, dataText, shortText } from '../../trace/fields.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { fieldHistory, itemsOf, stateAt } from '../../trace/node-state.js';
import { playbackSpeedAt } from '../../trace/playback-speed.js';
import { valueName } from '../../trace/votes.js';
import { READING_MS } from '../../ui/live-region.js';
import { markedValue } from '../../ui/values.js';
import { participantsOf, recentMessage } from '../../views/narration/narrate.js';
import {
  agreementText,
  holdingsText,
  inputsText,
  newsText,
  progressText,
} from '../../views/narration/values.js';
import { nodeNamesOf } from '../../ui/names.js';
import { sentences } from '../../ui/events.js';
import { cardOf, formatOf, isLeader } from './cards/content.js';
import { committedBy, isReplicatedLog } from './cards/logs.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { Data } from '../../trace/fields.js' */

/** @typedef {{tick: number, node: number, kind: string, role?: string, index?: number}}
 *   StateEvent */

/** How many leaders a sentence names. */
const LEADERS_MAX = 2;

/** The changes of a field, each with the node's value before it.
 * @param {Trace} trace @param {string} name */
function changesOf(trace, name) {
  /** @type {Data[]} */
  const last = [];
  return (fieldHistory(trace).get(name) ?? []).flatMap(({ tick, node, json }) => {
    const [before, after] = [last[node], (last[node] = JSON.parse(json))];
    return before === undefined ? [] : { tick, node, before, after };
  });
}

const eventsOf = memoizeWeak((/** @type {Trace} */ trace) => {
  /** @type {StateEvent[]} */
  const events = [];
  let committed = 0;
  for (const { tick, node, after } of changesOf(trace, 'committed')) {
    if (after > committed) events.push({ tick, node, kind: 'commit', index: (committed = after) });
  }
  for (const { tick, node, before, after } of changesOf(trace, 'role')) {
    const role = clipped(shortText(after), 32);
    if (shortText(before) !== shortText(after)) events.push({ tick, node, kind: 'role', role });
  }
  for (const { tick, node, before, after } of changesOf(trace, 'log')) {
    const [old, now] = [before, after].map((log) => itemsOf(log).map(dataText));
    const index = old.findIndex((entry, i) => i < now.length && entry !== now[i]) + 1;
    if (index > 0) events.push({ tick, node, kind: 'replace', index });
  }
  events.sort((a, b) => a.tick - b.tick);
  return { events, ticks: events.map((event) => event.tick) };
});

/** Who acts as leader and how many nodes it reaches, and how many entries are committed.
 * @param {import('../../trace/run.js').Run} run of a replicated log @param {number} tick */
function logText(run, tick) {
  const { trace, index } = run;
  const { n } = trace.header;
  const { epochName } = formatOf(trace);
  const up = [...Array(n).keys()].filter((id) => !index.faults.crashed(tick, id));
  const leaders = up
    .filter((id) => isLeader(stateAt(trace, tick, id)?.fields.get('role') ?? null))
    .slice(0, LEADERS_MAX)
    .map((id) => {
      const { epoch } = cardOf({ trace, index, now: tick }, id);
      const count = up.filter((other) => !index.faults.isCut(tick, id, other)).length;
      return t('narration-leader', {
        node: nodeNamesOf(trace.header).name(id),
        epoch: epoch === null ? 'none' : `${epochName} ${epoch}`,
        reach: count === n ? 'all' : 2 * count > n ? 'majority' : 'minority',
        count,
        n,
      });
    });
  return sentences(...leaders, t('narration-log', { count: committedBy(run, tick) }));
}

/** @param {Trace} trace @param {number} since @param {number} tick
 * @returns {string | null} about the last change after `since` */
function stateChangeText(trace, since, tick) {
  const { events, ticks } = eventsOf(trace);
  const event = events[upperBound(ticks, tick) - 1];
  if (!event || event.tick <= since) return null;
  const { kind, node, role, index } = event;
  return t(`narration-state.${kind}`, { node: nodeNamesOf(trace.header).name(node), role, index });
}

/** @type {import('../../views/narration/narrate.js').Narration} */
export const narration = {
  start(run) {
    const { header } = run.trace;
    if (header.settings.problem === 'custom' || isReplicatedLog(run.trace))
      return t('narration-participants', participantsOf(run));
    if (header.settings.problem !== 'generals') return inputsText(run);
    const value = markedValue(header, valueName(header, header.inputs[0]));
    return t('narration-sender', { value });
  },

  during(run, tick, { playing, speed }) {
    const since = tick - READING_MS * playbackSpeedAt(run.trace, tick) * (playing ? speed : 0.5);
    const change = stateChangeText(run.trace, since, tick);
    if (change) return change;
    if (isReplicatedLog(run.trace)) return logText(run, tick);
    if (run.index.votes.hasRounds) return newsText(run, tick) ?? holdingsText(run, tick);
    const event = recentMessage(run, tick);
    return event === null ? holdingsText(run, tick) : progressText(run, tick, event);
  },

  end: (run) =>
    isReplicatedLog(run.trace) ? logText(run, run.trace.header.ticks) : agreementText(run),
};
