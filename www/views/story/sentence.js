// The headline above the stage, which is also announced to screen readers. It shows the latest
// story entry, shortened to fit, or the run's status once that has changed since the entry. Without
// a run, it explains why there is none.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { worldRuns } from '../../store/state.js';
import { memoizeLast } from '../../trace/memoize.js';
import { coloredText, plainText } from '../../ui/values.js';
import { messageCount, refusalOf } from '../../ui/cost.js';
import { eventText, sentences } from '../../ui/events.js';
import { editText } from '../../ui/fault-menus.js';
import { defineView } from '../../ui/view.js';
import { knownResult } from '../placeholder.js';
import { shownEntry } from './shown.js';
import { eventAt } from './step.js';

/** @import { Entry } from './entries.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/**
 * @typedef {object} Services
 * @property {(text: string) => void} announce gives a text to screen readers
 */

/** How many notices are read aloud. A bad link may cause hundreds. */
const NOTICES_MAX = 4;
/** Matches the boundary between two sentences, except inside the markup of a value. */
export const SENTENCE_END = /(?<=[.?!])(?=\s+[\p{Lu}“„])(?![^{]*\})/u;

/**
 * The text of the headline for the current state.
 * @param {State} state
 * @param {Run | null} run
 * @returns {Pick<Entry, 'text' | 'wrong'>}
 */
export function sentenceOf(state, run) {
  if (!run || state.phase !== 'ready') return { text: whyNoRun(state) };
  const entry = shownEntry(state, run);
  // While several runs are shown side by side, do not describe the last edit, the current event or
  // the run's status, because each would describe only one of the runs.
  const text =
    worldRuns(state).length === 0 &&
    (newEditText(state, run) ?? stepText(state, run) ?? statusText(state, run, entry));
  if (text) return { text };
  return { text: entry?.text ?? '', wrong: sentences(entry?.wrongBefore, entry?.wrong) };
}

/**
 * Describes the user's last edit of the scenario, while playback is paused at the tick of that
 * edit. Returns null otherwise, and also if a fault in the schedule had no effect.
 * @param {State} state
 * @param {Run} run
 */
function newEditText({ edit, now, playing, entry }, run) {
  const isMissed = run.report.schedule?.some(({ missed }) => missed !== null);
  if (edit?.tick !== now || playing || entry !== null || isMissed) return null;
  return `${editText(edit, run)}.`;
}

/**
 * Describes the event at the current tick if the user got there with a step button or key;
 * otherwise returns null.
 * @param {State} state
 * @param {Run} run
 */
function stepText({ isStep, now }, run) {
  const event = isStep ? eventAt(run, now) : undefined;
  return event === undefined ? null : eventText(run, event);
}

/**
 * Two caches for the algorithm's one-line status text: one for the tick of the current Story entry,
 * and one for the current tick. Computing the status of 10,000 nodes takes a noticeable part of a
 * frame.
 */
const STATUS_CACHES = [0, 1].map(() =>
  memoizeLast((/** @type {Run} */ run, /** @type {number} */ tick) => run.ui.status?.(run, tick)),
);

/**
 * Returns the algorithm's one-line status text if it has changed since the current Story entry, and
 * otherwise null. During playback the status does not replace an entry that the user is still
 * reading, which `state.entry` indicates.
 * @param {State} state
 * @param {Run} run
 * @param {Entry} [entry]
 */
function statusText(state, run, entry) {
  const isBeingRead = state.playing && state.entry !== null;
  if (!entry || entry.isRemark || isBeingRead) return null;
  const [then, now] = [entry.tick, state.now].map((tick, i) => STATUS_CACHES[i](run, tick));
  return then === now ? null : now;
}

/** @param {State} state */
function whyNoRun(state) {
  const { phase } = state;
  const valid = state.preview?.valid;
  // No text is needed, because the element #loading shows the progress.
  if (phase === 'starting') return '';
  if (phase === 'ready') return t('narration-running');
  if (phase !== 'asking' && phase !== 'refused') return t(`narration-${phase}`);
  if (!valid) return t('narration-unreadable');
  if (phase === 'refused') return sentences(refusalOf(state.preview), knownResult(state)?.text);
  const { cost } = valid.cost.band === 'ask' ? valid : (state.comparison?.valid ?? valid);
  return sentences(messageCount(cost), t('narration-long'));
}

/**
 * @param {string} text
 * @returns {unknown} an element for each of its sentences
 */
const sentenceSpans = (text) =>
  text && text.split(SENTENCE_END).map((one) => html`<span>${coloredText(one)}</span>`);

/**
 * Hides sentences from the end until the headline fits. The first sentence about a violation is
 * always kept. The tab "Story" shows the full text.
 * @param {HTMLElement} el
 */
function shorten(el) {
  const told = [...el.querySelectorAll('p > span')];
  const wrong = [...el.querySelectorAll('.wrong > span')];
  const byImportance = [...wrong.slice(0, 1), ...told, ...wrong.slice(1)];
  for (const span of byImportance) span.removeAttribute('hidden');
  while (byImportance.length > 1 && el.scrollHeight > el.clientHeight)
    byImportance.pop()?.setAttribute('hidden', '');
}

/**
 * The text for screen readers. While a lesson's question is open, it must not give away the answer.
 * @param {State} state
 * @param {string} sentence
 */
function announcement(state, sentence) {
  if (state.lesson?.phase === 'asking') return t('narration-question');
  const messages = state.notices.slice(0, NOTICES_MAX).map(({ message }) => message);
  return sentences(plainText(sentence), ...messages);
}

export const mount = defineView(({ el, store }, /** @type {Services} */ { announce }) => {
  let announced = '';
  /** @param {State} state */
  function wholeText(state) {
    const { text, wrong } = sentenceOf(state, store.run());
    return sentences(text, wrong);
  }
  return {
    responsive: true,
    reads: [wholeText, 'notices', 'lesson', 'phase'],
    render(state) {
      const { text, wrong } = sentenceOf(state, store.run());
      return html`<p class="narration-text" ?data-whole=${state.phase !== 'ready'}
        >${sentenceSpans(text)} ${wrong && html`<b class="wrong">${sentenceSpans(wrong)}</b>`}</p>`;
    },
    updated(state) {
      shorten(el);
      // Announce only changed text, so that a resize or font load does not overwrite another view's
      // announcement.
      const text = announcement(state, wholeText(state));
      if (text !== announced) announce(text);
      announced = text;
    },
  };
});
