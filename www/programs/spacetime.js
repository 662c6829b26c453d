// Supplies what the space-time diagram shows for a Python program: the colours of messages, the
// roles of nodes, and the changes to their state.

import { range, sort, union } from 'd3-array';
import { messageLabel, valueStyle } from '../draw/values.js';
import { t } from '../i18n/index.js';
import { truncate, programMessageKind } from '../trace/fields.js';
import { memoize, memoizeWeak } from '../trace/memoize.js';
import { changesUpTo, fieldHistory } from '../trace/node-state.js';
import { buildCard, messageContent, cardFormat } from './cards/content.js';
import { countText } from './cards/tallies.js';

/** @import { Trace } from '../trace/decode.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Note, SpacetimeParts } from '../views/spacetime/scene.js' */
/** @import { Card } from './cards/content.js' */

const CAPTIONS_MAX = 2;
/** Captions are truncated to this many characters. */
const CAPTION_LENGTH_MAX = 18;

/** Looks up the contents of a trace's messages. Each message is parsed only once. */
const cachedContents = memoizeWeak((/** @type {Run['trace']} */ trace) =>
  memoize((/** @type {number} */ id) => messageContent(trace, id)),
);

/**
 * For each node: the ticks at which its state changes, and a memoized function that returns the
 * captions and vote count to draw on its lifeline at such a tick.
 */
const nodeHistories = memoizeWeak((/** @type {Run} */ { trace, index }) =>
  range(trace.header.n).map((node) => {
    const changes = changesUpTo(trace, Infinity, node)
      .filter(({ kind }) => kind === 'field')
      .map(({ tick }) => tick);
    const events = Array.from(
      index.stateEvents(node, 0, trace.header.ticks),
      (event) => trace.events.time[event],
    );
    return {
      ticks: sort(union(changes, events)),

      noteAt: memoize((/** @type {number} */ tick) => noteAt({ trace, index }, node, tick)),
    };
  }),
);

/**
 * Compares a node's card before and after a tick, and returns the first vote count that has gained
 * an answer, for the space-time diagram. A count that holds only the node's own answer is ignored.
 * @param {Card} card
 * @param {Card} before
 * @param {number} node
 * @returns {Note['tally']}
 */
function changedTally(card, before, node) {
  const tally = card.tallies.find(({ name, answers }) => {
    const earlier = before.tallies.find((oldTally) => oldTally.name === name)?.answers ?? [];
    const answeringNodes = range(answers.length).filter((other) => answers[other] !== undefined);
    const isNew = answeringNodes.some((other) => answers[other] !== earlier[other]);
    return isNew && answeringNodes.some((other) => other !== node);
  });
  if (!tally) return null;
  const { values, count, quorum } = tally;
  const leadingValues = values.filter(([, times]) => times === count);
  return {
    name: tally.name,
    total: tally.answers.filter((answer) => answer !== undefined).length,
    text: countText(tally),
    value: leadingValues.length === 1 ? leadingValues[0][0] : 'u',
    isReached: quorum !== null && count >= quorum,
  };
}

/**
 * Returns captions for the space-time diagram about how a node's state changed: fields that now
 * hold a value such as A, and a decision. If there are none, it describes one changed numeric
 * field, or any one changed field in a run with clients.
 * @param {Card} card
 * @param {Card} before
 * @param {number} tick
 * @param {boolean} hasClients
 * @returns {Note['captions']}
 */
function changedLines(card, before, tick, hasClients) {
  const changedFields = card.lines.filter(({ text }, i) => text !== before.lines[i].text);
  const captions = changedFields.flatMap(({ name, value }) =>
    value ? { text: `${name} ${valueStyle(value).letter}`, value } : [],
  );
  if (card.hasDecided && !before.hasDecided) {
    const value = card.value ?? 'u';
    captions.push({ text: t('spacetime-decides', { value: valueStyle(value).letter }), value });
  }
  // Do not caption a change of the term, view or ballot, because the names of the diagram's phases
  // already show it.
  const line = changedFields.find(
    ({ text, isEpoch }) => (hasClients || /^\d+$/.test(text)) && !isEpoch,
  );
  if (captions.length > 0 || !line || tick === 0) return captions;
  return [{ text: `${line.name} ${line.text}`, value: 'u' }];
}

/**
 * Returns the captions and the vote count to draw on a node's lifeline at a tick. A Byzantine node
 * gets only a change of role, because its state says nothing about what it sends.
 * @param {Pick<Run, 'trace' | 'index'>} run
 * @param {number} node
 * @param {number} tick
 * @returns {Note}
 */
function noteAt({ trace, index }, node, tick) {
  const before = buildCard({ trace, index, now: tick - 1 }, node);
  const card = buildCard({ trace, index, now: tick }, node);
  const roles =
    card.hasSpecialRole && card.role !== before.role ? [{ text: card.role, value: 'u' }] : [];
  const isByzantine = index.faults.isByzantine(tick, node);
  const lines = isByzantine ? [] : changedLines(card, before, tick, trace.header.clients > 0);
  const captions = [...roles, ...lines];
  return {
    tick,
    tally: isByzantine ? null : changedTally(card, before, node),
    captions: captions
      .slice(-CAPTIONS_MAX)
      .map(({ text, value }) => ({ text: truncate(text, CAPTION_LENGTH_MAX), value })),
  };
}

/**
 * Returns a label for a message that a lesson should point out, or null: one that carries a proof
 * (signed messages), or one that is outdated. A message is outdated if its receiver has already
 * sent a message of a later term, view or ballot, and does not answer it.
 * @type {SpacetimeParts['keyLabel']}
 */
function keyLabel({ trace, index }, id, tick) {
  const { from, to, departed, arrived } = trace.messages;
  const { proven, epoch } = cachedContents(trace)(id);
  if (proven)
    return `${programMessageKind(trace, id)} ${t('stage-proof', { value: valueStyle(proven).letter })}`;
  const name = cardFormat(trace).epochName;
  if (epoch === null || !name || arrived[id] > tick) return null;
  const sent = index.inFlightDuring(0, arrived[id]).filter((other) => from[other] === to[id]);
  const newest = Math.max(
    epoch,
    ...sent.map((other) => cachedContents(trace)(other).epoch ?? epoch),
  );
  if (newest === epoch || sent.some((other) => departed[other] === arrived[id])) return null;
  return t('spacetime-outdated', { message: messageLabel(trace, id), name, epoch, newest });
}

/** @type {SpacetimeParts} */
export const spacetime = {
  messageOf: (trace, id) => cachedContents(trace)(id),
  keyLabel,
  notesOf(run, node, from, until) {
    const { ticks, noteAt } = nodeHistories(run)[node];
    return ticks.filter((tick) => from <= tick && tick <= until).map(noteAt);
  },
  isLeader: ({ trace, index }, now, node) =>
    !index.faults.isCrashed(now, node) && buildCard({ trace, index, now }, node).isLeader,
  formatOf({ trace }) {
    const { epochName, tallies } = cardFormat(trace);
    const quorum = Number(fieldHistory(trace).get('quorum')?.[0].json);
    return {
      epochName,
      quorum: Number.isInteger(quorum) ? quorum : null,
      hasTallies: tallies.length > 0,
      holdsValues: fieldHistory(trace).has('value'),
    };
  },
};
