// The sentence above the stage, which screen readers get too. It is the latest entry of the story,
// as far as that fits, or the state of the run once the picture has moved on from that entry. While
// there is no run, the sentence says why.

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
/** The place before the space between two sentences, unless it is inside the markup of a value. */
export const SENTENCE_END = /(?<=[.?!])(?=\s+[\p{Lu}“„])(?![^{]*\})/u;

/**
 * @param {State} state
 * @param {Run | null} run
 * @returns {Pick<Entry, 'text' | 'wrong'>}
 */
export function sentenceOf(state, run) {
  if (!run || state.phase !== 'ready') return { text: whyNoRun(state) };
  const entry = shownEntry(state, run);
  // These sentences would be about only one of several worlds.
  const text =
    worldRuns(state).length === 0 &&
    (newEditText(state, run) ?? stepText(state, run) ?? statusText(state, run, entry));
  if (text) return { text };
  return { text: entry?.text ?? '', wrong: sentences(entry?.wrongBefore, entry?.wrong) };
}

/**
 * What the user has just changed, if it had an effect.
 * @param {State} state
 * @param {Run} run
 */
function newEditText({ edit, now, playing, entry }, run) {
  const isMissed = run.report.schedule?.some(({ missed }) => missed !== null);
  if (edit?.tick !== now || playing || entry !== null || isMissed) return null;
  return `${editText(edit, run)}.`;
}

/**
 * The event to which the user has stepped.
 * @param {State} state
 * @param {Run} run
 */
function stepText({ isStep, now }, run) {
  const event = isStep ? eventAt(run, now) : undefined;
  return event === undefined ? null : eventText(run, event);
}

/** One for the entry and one for the playhead. Counting 10,000 nodes takes a part of a frame. */
const STATUS_CACHES = [0, 1].map(() =>
  memoizeLast((/** @type {Run} */ run, /** @type {number} */ tick) => run.ui.status?.(run, tick)),
);

/**
 * The state of the run, if it has changed since an entry. While the run plays, the player names the
 * entry in `state.entry` until there has been time to read it.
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
  // The element #loading says it.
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
 * Hides sentences from the end until the rest fits. The first one about a violation always stays.
 * The Story has them all.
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
 * The text for screen readers. It must not answer the open question of a lesson.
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
      // A new size or font must not replace what another view has announced since.
      const text = announcement(state, wholeText(state));
      if (text !== announced) announce(text);
      announced = text;
    },
  };
});
