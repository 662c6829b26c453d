// The sentence above the stage, which screen readers get too, with a button for what to do next.
// It is the latest entry of the story. While there is no run, the sentence says why.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { current } from '../../store/history.js';
import { plainText } from '../../ui/values.js';
import { messageCount, refusalOf } from '../../ui/cost.js';
import { eventText, sentences } from '../../ui/events.js';
import { editText } from '../../ui/fault-menus.js';
import * as icons from '../../ui/icons.js';
import { defineView } from '../../ui/view.js';
import { knownResult } from '../placeholder.js';
import { entryText } from './list.js';
import { shownEntry } from './shown.js';
import { eventAt } from './step.js';

/** @import { Entry } from './entries.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/**
 * @typedef {object} Services
 * @property {Commands} commands
 * @property {(text: string) => void} announce gives a text to screen readers
 */

/** How many notices are read aloud. A bad link may cause hundreds. */
const NOTICES_MAX = 4;

/**
 * @param {State} state
 * @param {Run | null} run
 * @returns {Pick<Entry, 'text' | 'wrong'>}
 */
export function sentenceOf(state, run) {
  if (!run || state.phase !== 'ready') return { text: whyNoRun(state) };
  const text = newEditText(state, run) ?? stepText(state, run);
  if (text) return { text };
  const entry = shownEntry(state, run);
  return { text: entry?.text ?? '', wrong: sentences(entry?.wrongBefore, entry?.wrong) };
}

/**
 * What the reader has just changed, if it had an effect.
 * @param {State} state
 * @param {Run} run
 */
function newEditText({ history, now, playing, entry }, run) {
  const edit = current(history)?.edit;
  const isMissed = run.report.schedule?.some(({ missed }) => missed !== null);
  if (edit?.tick !== now || playing || entry !== null || isMissed) return null;
  return `${editText(edit, run)}.`;
}

/**
 * The event to which the reader has stepped. Of worlds, it would be that of only one.
 * @param {State} state
 * @param {Run} run
 */
function stepText({ isStep, now, lesson }, run) {
  const event = isStep && !lesson?.runs.length ? eventAt(run, now) : undefined;
  return event === undefined ? null : eventText(run, event);
}

/** @param {State} state */
function whyNoRun(state) {
  const { phase } = state;
  const valid = state.preview?.valid;
  if (phase === 'ready') return t('narration-running');
  if (phase !== 'asking' && phase !== 'refused') return t(`narration-${phase}`);
  if (!valid) return t('narration-unreadable');
  if (phase === 'refused') return sentences(refusalOf(state.preview), knownResult(state)?.text);
  return sentences(messageCount(valid.cost), t('narration-long'));
}

/**
 * Play at the start, and at the end what the family offers. A lesson has next steps of its own.
 * @param {State} state
 * @param {Store} store
 * @param {Commands} commands
 */
function action(state, store, commands) {
  const run = store.run();
  if (!run || state.phase !== 'ready' || state.playing) return null;
  if (state.now >= state.ticks)
    return state.lesson ? null : run.family.next?.(run, state, commands);
  if (state.now > 0) return null;
  return html`<button class="big" data-action="big-play"
    @click=${() => store.dispatch({ type: 'play', on: true })}>${icons.play} ${t('narration-button.play')}</button>`;
}

/**
 * The text for screen readers. It must not answer the open question of a lesson.
 * @param {State} state
 * @param {string} sentence
 */
function announcement(state, sentence) {
  if (state.lesson?.phase === 'asking') return t('narration-question');
  const messages = state.notices.slice(0, NOTICES_MAX).map(({ message }) => message);
  return sentences(plainText(sentence), ...messages);
}

export const mount = defineView(({ store }, /** @type {Services} */ services) => ({
  render: (state) => html`<p class="narration-text">${entryText(sentenceOf(state, store.run()))}</p>
    ${action(state, store, services.commands)}`,
  updated(state) {
    const { text, wrong } = sentenceOf(state, store.run());
    services.announce(announcement(state, sentences(text, wrong)));
  },
}));
