// One sentence on the current event, at the top of the stage, and the same for screen readers, but
// less often. Before a run starts: what to watch for, and a large Play button.

import { html } from 'lit';
import { nodeNamesOf, COMMANDER } from '../../ui/node-names.js';
import { eventText } from '../../ui/events.js';
import { factsOf } from '../../explain/event-facts.js';
import { keyed, coloredText, plainText } from '../../ui/colored-text.js';
import { forecastOf, messageCount, refusalOf } from '../../ui/cost.js';
import { networkIntroduction, networkEnding, networkSentence } from '../../ui/network-sentences.js';
import { holdings, introduction, voteEnding, voteSentence } from '../../ui/vote-sentences.js';
import { errorReport, unsavedDraftNotice, stallNotice } from '../../ui/problems.js';
import { defineView } from '../../ui/view.js';
import * as icons from '../../ui/icons.js';
import { playbackSpeedAt, playbackSectionAt } from '../../trace/playback-speed.js';
import { roundAt, eventToNarrate } from '../../explain/general-narration.js';
import { loyalDeciders } from '../../explain/reason.js';
import { current } from '../../store/history.js';
import { interventionName } from '../../ui/fault-menus.js';
import { strings } from '../../i18n/strings.js';
import { valueNumber } from '../../ui/value.js';
import { nextStep, reasonText } from './reason.js';
import { STAND_MS } from '../../ui/speaker.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Mount } from '../../ui/view.js' */

/**
 * @typedef {object} Services
 * @property {Commands} commands
 * @property {(text: string) => void} say reads a sentence aloud
 * @property {(scenario: string) => string | null} hintFor what to look for in a known run
 */

/** @typedef {{ kicker: string, sentence: string }} Narration */

/** How many generals decided what, traitors included. @param {(string | null)[]} decisions */
function hiddenEnding(decisions) {
  const count = (/** @type {string} */ letter) =>
    decisions.filter((one, node) => node !== COMMANDER && one === letter).length;
  return strings.endHidden(count('a'), count('r'));
}

/** @param {State} state @param {Run} run @returns {string} how it ended */
export function ending(state, run) {
  const { trace, report } = run;
  const loyal = loyalDeciders(run);
  if (state.hideTraitors) return hiddenEnding(report.decisions);
  if (loyal.length === 0) return strings.endNobody;
  if (report.verdict?.termination === 'capped') return strings.endCut;
  const decision = report.verdict?.agreement === 'held' ? valueNumber(report.plan) : undefined;
  const { order: ordered, m = 0, recursive, flat: flatly } = report;
  const order = trace.header.bad.includes(COMMANDER) ? null : valueNumber(ordered);
  const flat = state.preview?.valid?.values.rule === 'flat';
  const rule = strings.withRule(flat ? 'recursive' : 'flat', m);
  const answer = flat ? recursive : flatly;
  const other = answer?.agreement === 'held' ? valueNumber(answer.decisions[loyal[0]]) : undefined;
  // In a lesson, only the rule at hand counts.
  const otherwise =
    state.lesson || other === decision
      ? ''
      : other === undefined
        ? strings.endOtherSplit(rule)
        : strings.endOther(other, rule);
  const why = reasonText(run) || otherwise;
  if (decision === undefined) return strings.endSplit + why;
  const tell = report.verdict?.validity === 'violated' ? strings.endDisobey : strings.endObey;
  const alone = loyal.length > 1 ? null : nodeNamesOf(trace.header).name(loyal[0]);
  return tell(decision, order, alone) + why;
}

/** While the run plays, the sentence changes once in each period of this length.
 * @param {State} state @param {Run} run */
function narratedTick({ t, playing, speed }, { trace }) {
  const { from, pace } = playbackSectionAt(trace, t);
  return playing ? t - ((t - from) % (STAND_MS * pace * speed)) : t;
}

/** The newest intervention, as long as the playhead is near it.
 * @param {State} state @param {Run} run @returns {Narration | null} */
function newestIntervention({ history, t, ticks, playing, hideTraitors, speed }, run) {
  if (t >= ticks && t > 0) return null;
  const intervention = current(history)?.intervention;
  const missed = run.report.interventions?.some((one) => one.missed !== null);
  if (intervention && intervention.t === t && !playing && !missed) {
    return {
      kicker: strings.interventions.title,
      sentence: `${interventionName(intervention, run, hideTraitors)}.`,
    };
  }
  const span = STAND_MS * playbackSpeedAt(run.trace, t) * (playing ? speed : 1);
  const own = new Set(run.report.interventions?.map(({ row }) => row));
  const last = run.index.interventions.all.findLast(
    (one) => one.t <= t && one.t > t - span && own.has(one.row),
  );
  return last && t > 0
    ? { kicker: strings.interventions.happened, sentence: eventText(factsOf(run, last.row), run) }
    : null;
}

/** @param {State} state */
const faultyAtStart = ({ preview }) => preview?.valid?.bad.length ?? 0;

/** @param {State} state @param {Run | null} run @param {string | null} known what to look for in
 *   this run, which also tells who is faulty
 * @returns {Narration} */
export function narrationOf(state, run, known) {
  const hint = state.hideTraitors ? null : known;
  if (state.phase !== 'ready' || !run) return duringPhase(state);
  const intervention = newestIntervention(state, run);
  if (intervention) return intervention;
  if (run.index.network) return narrationOfNetwork(state, run, hint);
  if (run.index.votes) return narrationOfVote(state, run, hint);
  const { header, messages } = run.trace;
  if (state.t >= state.ticks) {
    return { kicker: strings.phase.end, sentence: ending(state, run) };
  }
  const facts = eventToNarrate(run, narratedTick(state, run), state.hideTraitors);
  if (state.t === 0 || !facts) {
    const sentence = hint ?? strings.introduction(header.n, faultyAtStart(state), messages.length);
    return { kicker: strings.phase.start, sentence };
  }
  return {
    kicker: strings.roundLine(roundAt(run, state.t), header.rounds, header.n, facts.path.length),
    sentence: strings.narration(facts, nodeNamesOf(run.trace.header)),
  };
}

/** @param {State} state @param {Run} run @param {string | null} hint @returns {Narration} */
function narrationOfVote(state, run, hint) {
  if (state.t >= state.ticks) {
    return {
      kicker: strings.phase.end,
      sentence: state.hideTraitors
        ? strings.votes.tellHidden(holdings(run, state.t))
        : voteEnding(run),
    };
  }
  if (state.t === 0) {
    return {
      kicker: strings.votes.start,
      sentence: hint ?? introduction(run, faultyAtStart(state)),
    };
  }
  return voteSentence(run, narratedTick(state, run), state.hideTraitors);
}

/** @param {State} state @param {Run} run @param {string | null} hint @returns {Narration} */
function narrationOfNetwork(state, run, hint) {
  if (state.t >= state.ticks && !state.hideTraitors) {
    return { kicker: strings.phase.end, sentence: networkEnding(run) };
  }
  if (state.t === 0) {
    return {
      kicker: strings.network.start,
      sentence: hint ?? networkIntroduction(run, faultyAtStart(state)),
    };
  }
  const { followedItem, hideTraitors } = state;
  return networkSentence(run, narratedTick(state, run), followedItem, hideTraitors);
}

/** @param {State} state @returns {Narration} */
function duringPhase({ phase, preview }) {
  const traits = preview?.valid?.traits;
  const computing = traits?.payments
    ? strings.network.computing
    : traits?.votes
      ? strings.votes.computing
      : strings.computing;
  const cost = preview?.valid?.cost;
  const sentence = {
    starting: computing,
    running: computing,
    stopped: strings.stoppedText,
    failed: strings.failedText,
    ready: computing,
    asking: cost ? `${messageCount(cost)} ${strings.askFirst}` : '',
    refused: cost ? `${refusalOf(preview)} ${forecastOf(preview?.valid)}` : strings.unreadableText,
  }[phase];
  const unreadable = phase === 'refused' && !cost;
  if (unreadable) return { kicker: strings.unreadable, sentence };
  return { kicker: strings.phase[phase === 'ready' ? 'start' : phase], sentence };
}

/** @param {State} state @param {Store} store @param {Commands} commands */
function offer(state, store, commands) {
  if (state.phase === 'running') {
    const { sent = 0, expected = null } = state.progress ?? {};
    return html`<div class="working">${
      expected
        ? html`<progress max="1" .value=${sent / expected}></progress>`
        : html`<progress></progress>`
    }
      <span>${strings.progress(sent, expected)}</span>
      <button @click=${commands.stopRun}>${strings.stop}</button></div>`;
  }
  if (state.phase === 'refused' && !state.preview?.valid) {
    const open = () => store.dispatch({ type: 'dialog', dialog: 'gallery' });
    return html`<button class="big" data-action="open-gallery" @click=${open}>${
      strings.openGallery
    }</button>`;
  }
  if (['stopped', 'failed', 'asking'].includes(state.phase)) {
    const text = state.scenario || (state.opened?.text ?? '');
    const again = () => commands.openRun(text, { from: 'settings', confirmed: true });
    return html`<button class="big" data-action="again" @click=${again}>${
      state.phase === 'asking' ? strings.runAnyway : strings.runAgain
    }</button>`;
  }
  const offered = state.phase === 'ready' && state.notStarted && !state.playing && state.ticks > 0;
  return offered
    ? html`<button class="big" data-action="big-play"
    @click=${() => store.dispatch({ type: 'play', on: true })}>${icons.play}
    ${strings.bigPlay}</button>`
    : nextStep(state, store.run(), commands);
}

/** How many notices are shown at once. A bad link may cause hundreds. */
const NOTICES_MAX = 4;

/** @param {State} state @param {Store} store
 * @param {Pick<Services, 'commands'>} services */
function notices(state, store, { commands }) {
  const others = [stallNotice(state, commands), unsavedDraftNotice(state, store, commands)];
  if (state.notices.length === 0 && others.every((one) => one === null)) return null;
  const said = state.notices.map(
    (notice) => html`<li class="notice"
    data-code=${notice.code}><span>${keyed(notice.message, notice.key)}
      ${errorReport(state, store, notice)}</span>
    <button class="plain" aria-label=${strings.dismiss}
      @click=${() => store.dispatch({ type: 'dismiss', notice })}>${icons.close}</button></li>`,
  );
  const more = said.slice(NOTICES_MAX);
  return html`<ul class="notices">${others}
    ${state.matchesLink ? null : html`<li class="notice notice-mark">${strings.notShared}</li>`}
    ${said.slice(0, NOTICES_MAX)}
    ${
      more.length > 0
        ? html`<li class="notice"><details class="report">
      <summary>${strings.shareDialog.moreNotices(more.length)}</summary>
      <ul class="notices">${more}</ul></details></li>`
        : null
    }
  </ul>`;
}

/** Whether the sentence needs a strip of its own above the stage, because it would cover something
 * there.
 * @param {State} state */
function needsStrip({ preview, theme, matchesLink, notices: said }) {
  const { traits, n = 0 } = preview?.valid ?? {};
  const wrong = !matchesLink || said.some(({ code }) => code !== 'COPIED');
  return traits?.commander === false || n > 5 || wrong || theme === 'projector';
}

/** @type {Mount<Services>} */
export const mount = defineView(({ el, store }, services) => {
  const { say, hintFor } = services;

  function speak() {
    const state = store.state();
    // In a lesson, the question is all that is said before the reader has guessed.
    if (state.lesson?.phase === 'asking') return;
    const { sentence } = narrationOf(state, store.run(), hintFor(state.scenario));
    const said = state.notices.slice(0, NOTICES_MAX).map(({ message }) => message);
    say([plainText(sentence), ...said].join(' '));
  }

  return {
    reads: [
      't',
      'phase',
      'playing',
      'notStarted',
      'notices',
      'progress',
      'scenario',
      'hideTraitors',
      'history',
      'followedItem',
      'unsavedDraft',
      'stalled',
      'theme',
      'lesson',
    ],
    render: (state) => {
      const { kicker, sentence } = narrationOf(state, store.run(), hintFor(state.scenario));
      return html`<p class="kicker">${kicker}</p>
      <p class="narration-text">${coloredText(sentence)}</p>${offer(
        state,
        store,
        services.commands,
      )}${notices(state, store, services)}`;
    },
    updated: (state) => {
      el.classList.toggle('narration-strip', needsStrip(state));
      speak();
    },
  };
});
