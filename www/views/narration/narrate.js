// What to say about a run at a moment. The first of these that applies is told: a change by the
// reader, the end, the introduction, the followed payment, a change in a program's state, the most
// important recent event, or a summary of what the nodes hold.

import { algorithmTitle } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { current } from '../../store/history.js';
import { followedNode } from '../../store/lesson-state.js';
import { upperBound } from '../../trace/binary-search.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { madeBy, offlineAt, settlementOf } from '../../families/payments/counts.js';
import { playbackSectionAt, playbackSpeedAt } from '../../trace/playback-speed.js';
import { latestVotes, UNSURE, valueName } from '../../trace/votes.js';
import { isCustom } from '../../trace/run.js';
import { eventOf, eventText, sentences } from '../../ui/events.js';
import { editText } from '../../ui/fault-menus.js';
import { faultyCount, itemName, namesIn, nodeNamesOf, timeText } from '../../ui/names.js';
import { countsText, markedValue } from '../../ui/values.js';
import { READING_MS } from '../../ui/live-region.js';
import { isReplicatedLog } from '../../families/programs/cards/logs.js';
import { isFiltered } from '../stage/scene.js';
import { chainsText, endingOf } from './ending.js';
import { logText, stateChangeText } from '../../families/programs/narrate.js';

/** @import { State } from '../../store/state.js' */
/** @import { Item } from '../../families/payments/payments.js' */
/** @import { Network } from '../../families/payments/network.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { VoteHistory } from '../../trace/votes.js' */
/** @typedef {{ kicker: string, sentence: string }} Narration a heading, and text for coloredText */

/** The importance of the events that every run narrates. @type {Record<string, number>} */
const EVENT_WEIGHTS = {
  reverse: 18,
  ship: 17,
  reorganise: 16,
  mine: 15,
  decide: 14,
  unanimous: 14,
  reject: 14,
  produce: 13,
  skip: 13,
  offline: 12,
  online: 12,
};
/** The same for single messages, and for lies. @type {Record<string, number>[]} */
const [MESSAGE_WEIGHTS, LIE_WEIGHTS] = [
  { lose: 6, cut: 6, withhold: 6, arrive: 3, depart: 2, send: 1, silence: 1, miss: 1 },
  { depart: 5, send: 4, arrive: 4 },
];
/** How many rows back an event is recent: if single messages are narrated, and otherwise. */
const [RECENT_MESSAGE_ROWS, RECENT_ROWS] = [24, 3000];
/** How long an event of a network is recent. */
const RECENT_TICKS = 90_000;
/** The result of a round is narrated for this share of the next round. */
const ROUND_END_SHARE = 0.3;

/** @param {State} state @param {Run} run
 * @param {string | null} hint what to look for in this run
 * @returns {Narration} */
export function narrate(state, run, hint) {
  if (state.t >= (state.lesson ? Math.min(state.ticks, run.trace.header.ticks) : state.ticks)) {
    const sentence = endingOf(run, !state.lesson);
    return { kicker: t('narration-heading.end'), sentence };
  }
  const change = recentChange(state, run);
  if (change)
    return {
      kicker: t(`narration-heading.${state.lesson ? 'event' : 'change'}`),
      sentence: change,
    };
  if (state.t === 0) {
    const sentence = hint ?? introduction(state, run);
    return { kicker: t('narration-heading.start'), sentence };
  }
  const tick = narratedTick(state, run);
  const followed = followedNode(state, run);
  if (followed !== null && isFiltered({ followedNode: followed, trace: run.trace })) {
    const [count, all] = [tick, Infinity].map((at) => run.index.arrivals(at, followed).length);
    const node = nodeNamesOf(run.trace.header).name(followed);
    const kicker = headingParts(run, state.t, null).filter(Boolean).join(' · ');
    return { kicker, sentence: t('narration-followed', { node, count, all }) };
  }
  const row = run.index.items?.item(state.followedItem ?? -1) ? null : rowToNarrate(run, tick);
  const since =
    tick - READING_MS * playbackSpeedAt(run.trace, tick) * (state.playing ? state.speed : 0.5);
  const stateChange = stateChangeText(run.trace, since, tick);
  return {
    kicker: headingParts(run, run.index.votes || run.index.network ? tick : state.t, row)
      .filter(Boolean)
      .join(' · '),
    sentence:
      stateChange ??
      (row === null
        ? summary(state, run, tick)
        : sentences(eventText(run, row), decidedText(run, tick, row))),
  };
}

/** While the run plays, a sentence stays long enough to be read.
 * @param {State} state @param {Run} run */
function narratedTick({ t: tick, playing, speed }, { trace }) {
  const { from, pace } = playbackSectionAt(trace, tick);
  return playing ? tick - ((tick - from) % (READING_MS * pace * speed)) : tick;
}

/** The newest edit, as long as the playhead is near it. @param {State} state @param {Run} run */
function recentChange({ history, t: tick, playing, speed }, run) {
  const { schedule = [] } = run.report;
  const made = current(history)?.edit;
  if (made?.t === tick && !playing && schedule.every(({ missed }) => missed === null)) {
    return `${editText(made, run)}.`;
  }
  const since = tick - READING_MS * playbackSpeedAt(run.trace, tick) * (playing ? speed : 1);
  const rows = new Set(schedule.map(({ row }) => row));
  const last = run.index.faults.all.findLast(
    (one) => since < one.t && one.t <= tick && rows.has(one.row),
  );
  return last && tick > 0 ? eventText(run, last.row) : null;
}

/** @param {State} state @param {Run} run */
function introduction(state, { trace, index: { votes, network } }) {
  const { header, messages } = trace;
  const nodes = { n: header.n - header.clients, faulty: faultyCount(state) };
  if (isCustom(trace) || isReplicatedLog(trace)) return t('narration-participants', nodes);
  if (network) {
    return t(
      header.algorithm === 'lottery' ? 'narration-intro.lottery' : 'narration-intro.gossip',
      {
        ...nodes,
        clients: header.clients,
        conflict: network.list.some(({ versions }) => versions.length > 1),
        a: markedValue(header, 'a'),
        b: markedValue(header, 'b'),
      },
    );
  }
  if (!votes) return t('narration-intro.generals', { ...nodes, all: messages.length });
  const inputs = votes.loyal.map((node) => votes.heldAfter(0, node));
  return header.settings.problem === 'generals'
    ? t('narration-intro.order', {
        value: markedValue(header, valueName(header, header.inputs[0])),
      })
    : t('narration-intro.votes', { ...nodes, counts: countsText(header, inputs) });
}

/**
 * The most important recent event, and the latest of equals. Single messages count only if there is
 * nothing to sum up: no round of votes, no log, and no payment that spreads.
 * @param {Run} run @param {number} tick @returns {number | null} a row
 */
export function rowToNarrate({ trace, index }, tick) {
  const { header, rows } = trace;
  const { votes, network } = index;
  const byMessage = !network && !votes?.hasRounds && !isReplicatedLog(trace);
  const reach = byMessage
    ? Math.min(RECENT_MESSAGE_ROWS, Math.ceil(rows.length / 16))
    : RECENT_ROWS;
  const span = byMessage ? Infinity : votes ? Math.max(1, votes.endOf(1)) / 4 : RECENT_TICKS;
  const weightOf = (/** @type {number} */ row) => {
    const kind = header.kinds[rows.kind[row]];
    if (votes && kind === 'decide' && header.faulty.includes(rows.node[row])) return 0;
    if (!byMessage || kind in EVENT_WEIGHTS) return EVENT_WEIGHTS[kind] ?? 0;
    const isLie = kind in LIE_WEIGHTS && index.isLie(rows.message[row]);
    return (isLie ? LIE_WEIGHTS : MESSAGE_WEIGHTS)[kind] ?? 0;
  };
  const end = upperBound(rows.time, tick);
  let best = header.commander !== null && end > 0 ? end - 1 : null;
  let bestWeight = 0;
  for (let row = end - 1; row >= Math.max(end - reach, 0) && rows.time[row] > tick - span; row--) {
    const weight = weightOf(row);
    if (weight > bestWeight) [best, bestWeight] = [row, weight];
  }
  return best;
}

/** After a decision in a vote: how many have decided.
 * @param {Run} run @param {number} tick @param {number} row */
function decidedText(run, tick, row) {
  const { votes, decision } = run.index;
  if (!votes || eventOf(run, row).kind !== 'decide') return null;
  const count = votes.deciders.filter((node) => decision(tick, node) !== null).length;
  return t('narration-decided', { count, n: votes.deciders.length });
}

/** By round, when its first proposal departs. */
const firstProposals = memoizeWeak((/** @type {Run} */ { trace: { messages } }) => {
  const { round, phase, departed, length } = messages;
  /** @type {number[]} */
  const first = [];
  for (let id = 0; id < length; id++) {
    if (phase[id] === 2) first[round[id]] = Math.min(departed[id], first[round[id]] ?? Infinity);
  }
  return first;
});

/** The round that the timeline shows, and its newest phase.
 * @param {Run} run @param {VoteHistory} votes @param {number} tick */
function progressAt(run, { roundAt, rounds, phases }, tick) {
  const round = Math.min(roundAt(tick) + 1, rounds);
  return { round, rounds, phase: phases > 1 && firstProposals(run)[round] <= tick ? 2 : 1 };
}

/** @param {Run} run @param {number} tick @param {number | null} row that is narrated */
function headingParts(run, tick, row) {
  const { header, messages, rows } = run.trace;
  const { votes, network } = run.index;
  if (network) {
    const count = offlineAt(run, tick);
    return [
      algorithmTitle(header.algorithm),
      timeText(tick),
      count > 0 && t('narration-heading.offline', { count }),
    ];
  }
  if (votes) {
    const progress = progressAt(run, votes, tick);
    return [
      t(votes.hasRounds ? 'narration-heading.round' : 'narration-heading.during', progress),
      votes.phases > 1 && t('narration-heading.phase', progress),
    ];
  }
  const bands = run.index.roundBands();
  const round = (bands.find(({ to }) => tick <= to) ?? bands.at(-1))?.round ?? 1;
  const isAhead = row !== null && messages.round[rows.message[row]] > round;
  const activity = round === 1 ? 'order' : header.n > 2 ? 'relay' : 'receipt';
  return [
    t('narration-heading.round', { round, rounds: header.rounds }),
    t(`narration-heading.${isAhead ? 'ahead' : activity}`),
  ];
}

/** What the nodes hold. @param {State} state @param {Run} run @param {number} tick */
function summary(state, run, tick) {
  const { followedItem } = state;
  const { votes, network, items, chain } = run.index;
  if (isReplicatedLog(run.trace)) return logText(run, tick);
  if (votes) return voteSummary(run, votes, tick);
  if (network) {
    const followed = items?.item(followedItem ?? -1);
    if (!followed && chain?.minedBy(tick)) return chainsText(run, tick);
    const item = followed ?? madeBy(run, tick).at(-1);
    return item
      ? itemSummary(run, network, tick, item)
      : t('narration-item.none', { links: run.trace.header.edges.length });
  }
  return introduction(state, run);
}

/** @param {Run} run @param {Network} network @param {number} tick @param {Item} payment */
function itemSummary(run, { peers, loyal }, tick, payment) {
  const { header } = run.trace;
  const item = itemName(namesIn(header), payment);
  if (payment.tick > tick) return t('narration-item.future', { item });
  const stored = [...Array(peers).keys()].flatMap(
    (node) => run.index.items?.held(tick, node, payment.position)?.value ?? [],
  );
  const decided = loyal.map(
    (node) => settlementOf(run)?.settled(tick, node, payment.position)?.value ?? null,
  );
  const showsDecisions = decided.some((value) => valueName(header, value));
  return sentences(
    t('narration-item', {
      item,
      count: stored.length,
      n: peers,
      counts: countsText(header, stored),
    }),
    showsDecisions && t('narration-item.decided', { counts: countsText(header, decided) }),
  );
}

/** @param {Run} run @param {VoteHistory} votes @param {number} tick */
function voteSummary(run, votes, tick) {
  const { header } = run.trace;
  const { loyal, endOf, heldAfter, complete } = votes;
  const values = loyal.map((node) => votes.held(tick, node));
  const counts = countsText(header, values);
  const holdings = t('narration-values', { counts });
  if (tick >= header.ticks) return holdings;
  const turn = turnText(run, votes, tick);
  if (turn) return turn;
  const { round, phase } = progressAt(run, votes, tick);
  if (phase === 2) {
    const proposals = loyal
      .map((node) => votes.proposal(round, node))
      .filter((one) => one !== UNSURE);
    const count = loyal.length - proposals.length;
    return sentences(
      t('narration-proposals', { counts: countsText(header, proposals) }),
      count > 0 && t('narration-proposals.empty', { count, value: markedValue(header, 'u') }),
    );
  }
  const last = votes.roundAt(tick);
  if (last > 0 && tick - endOf(last) < ROUND_END_SHARE * (endOf(last + 1) - endOf(last))) {
    const changed = loyal.filter((node) => heldAfter(last, node) !== heldAfter(last - 1, node));
    return t('narration-round-end', { round: last, changed: changed.length, counts });
  }
  return sentences(!header.program && t('narration-broadcast', { complete }), holdings);
}

/** What a peer did in its turn, if only one sends to its neighbours.
 * @param {Run} run @param {VoteHistory} votes @param {number} tick */
function turnText(run, votes, tick) {
  const { header, rows, messages } = run.trace;
  if (votes.complete) return null;
  const past = rows.kind.subarray(0, upperBound(rows.time, tick));
  const row = past.lastIndexOf(header.kinds.indexOf('depart'));
  if (row < 0 || messages.round[rows.message[row]] < 2) return null;
  const [sender, sent] = [rows.node[row], rows.time[row]];
  if (run.index.inFlight(sent).some((id) => messages.from[id] !== sender)) return null;
  const node = nodeNamesOf(header).name(sender);
  if (run.index.faults.traitor(sent, sender)) return t('narration-turn.faulty', { node });
  const [before, value] = [sent - 1, sent].map((at) =>
    markedValue(header, valueName(header, votes.held(at, sender))),
  );
  const received = latestVotes(run, sent, sender).map((id) => messages.value[id]);
  const counts = countsText(header, received);
  return t('narration-turn', { node, counts, before, value, changed: before !== value });
}
