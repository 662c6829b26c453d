// What votes add to the inspector: the value of each peer, and the values that it received.

import { html } from 'lit';
import { formatNumber, t } from '../../i18n/index.js';
import { latestVotes, literalOf, valueName } from '../../trace/votes.js';
import { countValues, letterLabel, valueLabel } from '../../ui/values.js';
import { fact, note, roleOf, section } from '../../views/details/parts.js';

/** @import { VoteHistory } from '../../trace/votes.js' */
/** @import { Context, Family } from '../../views/details/parts.js' */

/** @param {Context} context */
const historyOf = ({ run }) => /** @type {VoteHistory} */ (run.index.votes);

/** A bar for each value. @param {{ letter: string, count: number }[]} counts */
function countBars(counts) {
  const most = Math.max(1, ...counts.map(({ count }) => count));
  const bars = counts.map(
    ({ letter, count }) => html`<span>${letterLabel(letter)}</span>
      <svg class="count-bar" aria-hidden="true">
        <rect class="fill-${letter[0]}" height="100%" width="${(100 * count) / most}%" />
      </svg>
      <b class="count" data-count=${letter}>${formatNumber(count)}</b>`,
  );
  return html`<div class="counts">${bars}</div>`;
}

/** @param {Context} context @param {number} node */
function decision(context, node, pending = '') {
  const { state, run } = context;
  const { hasRounds, decidedIn } = historyOf(context);
  const value = run.index.decision(state.t, node);
  const round =
    value !== null && hasRounds ? t('inspector-decision.round', { round: decidedIn(node) }) : '';
  return html`${valueLabel(run.trace.header, value, pending)} <span class="quiet">${round}</span>`;
}

/** The votes that count for a peer now. @param {Context} context @param {number} node */
function received(context, node) {
  const { header, messages } = context.run.trace;
  const ids = latestVotes(context.run, context.state.t, node);
  const values = ids.map((id) => messages.value[id]);
  const counts = countValues(header, values);
  // The messages of a program need not carry a value.
  if (counts.every(({ letter }) => letter === 'u' && header.program)) return null;
  const source = { all: ids.length, round: messages.round[ids[0]], phase: messages.phase[ids[0]] };
  const id =
    historyOf(context).phases > 1 ? 'inspector-received.phase' : 'inspector-received.neighbours';
  return section(t('inspector-received'), countBars(counts), note(t(id, source)));
}

/** @type {Family} */
export const votes = {
  run(context) {
    const { state, run } = context;
    const { header } = run.trace;
    const { hasRounds, rounds, roundAt, counts, held, heldAfter } = historyOf(context);
    const { tosses } = run.report.measures;
    const showsTosses = tosses !== undefined && state.t >= state.ticks;
    const finished = t('inspector-part-of', { count: roundAt(state.t), all: rounds });
    const values = counts(state.t)
      .map((count, value) => ({ letter: valueName(header, value) ?? '', count }))
      .filter(({ letter, count }) => count > 0 || !literalOf(letter));
    return {
      facts: [
        hasRounds && fact(t('inspector-votes.rounds'), finished),
        showsTosses && fact(t('inspector-votes.tosses'), formatNumber(tosses)),
      ],
      sections: section(t('inspector-votes.values'), countBars(values)),
      columns: [
        { head: t('inspector-votes.input'), cell: (id) => valueLabel(header, heldAfter(0, id)) },
        { head: t('inspector-votes.value'), cell: (id) => valueLabel(header, held(state.t, id)) },
        { head: t('inspector-decision'), cell: (id) => decision(context, id) },
      ],
    };
  },

  node(context, node) {
    const { state, run } = context;
    const { header } = run.trace;
    const { peers, phases, hasRounds, roundAt, held, heldAfter, proposal, toss } =
      historyOf(context);
    const round = roundAt(state.t);
    const count = [...Array(round).keys()].filter(
      (before) => heldAfter(before, node) !== heldAfter(before + 1, node),
    ).length;
    /** @param {string} id @param {number | null} value */
    const valueFact = (id, value) => fact(t(id), valueLabel(header, value));
    const pending = t(
      header.settings.stop !== 'decided' && header.algorithm !== 'ben-or'
        ? 'inspector-decision.observer'
        : 'inspector-not-yet',
    );
    return {
      facts: [
        valueFact('inspector-votes.value', held(state.t, node)),
        valueFact('inspector-votes.input', heldAfter(0, node)),
        hasRounds && fact(t('inspector-votes.changes'), t('inspector-votes.times', { count })),
        phases > 1 && valueFact('inspector-votes.proposal', proposal(Math.max(round, 1), node)),
        phases > 1 && valueFact('inspector-votes.coin', toss(round, node)),
        node < peers && fact(t('inspector-decision'), decision(context, node, pending)),
      ],
      sections: [
        note(roleOf(state, run, node).isFaulty && t('inspector-votes.faulty')),
        received(context, node),
      ],
    };
  },

  message(context, id) {
    const { messages } = context.run.trace;
    const { hasRounds, rounds, phases } = historyOf(context);
    if (!hasRounds) return {};
    const round = messages.round[id];
    const when = { round, rounds: Math.max(round, rounds), phase: messages.phase[id] };
    return {
      subtitle: t(phases > 1 ? 'inspector-message.phase' : 'inspector-message.round', when),
    };
  },
};
