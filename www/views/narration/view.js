// The sentence above the stage, which screen readers get too, with a button for what to do next.
// While there is no run, the sentence says why.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { exampleOf } from '../../store/examples.js';
import { shownRemark } from '../../store/lesson-state.js';
import { coloredText, plainText } from '../../ui/values.js';
import { messageCount, refusalOf } from '../../ui/cost.js';
import { sentences } from '../../ui/events.js';
import * as icons from '../../ui/icons.js';
import { defineView } from '../../ui/view.js';
import { narrateWorlds } from '../worlds.js';
import { narrate } from './narrate.js';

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

/** @param {State} state @param {Run | null} run @param {string | null} hint
 * @returns {string} */
export function narrationOf(state, run, hint) {
  const remark = shownRemark(state, run);
  if (remark) return remark.text;
  const { phase, lesson } = state;
  if (lesson?.runs.length)
    return narrateWorlds(lesson.runs, state.now, state.now > 0 && state.now >= state.ticks);
  if (phase === 'ready' && run) return narrate(state, run, hint);
  const valid = state.preview?.valid;
  if (phase === 'ready') return t('narration-running');
  if (phase !== 'asking' && phase !== 'refused') return t(`narration-${phase}`);
  if (!valid) return t('narration-unreadable');
  if (phase === 'refused') return refusalOf(state.preview);
  return sentences(messageCount(valid.cost), t('narration-long'));
}

/** Play at the start, and at the end what the family offers. A lesson has next steps of its own.
 * @param {State} state @param {Store} store @param {Commands} commands */
function action(state, store, commands) {
  const run = store.run();
  if (!run || state.phase !== 'ready' || state.playing) return null;
  if (state.now >= state.ticks)
    return state.lesson ? null : run.family.narration.next?.(run, state, commands);
  if (state.now > 0) return null;
  return html`<button class="big" data-action="big-play"
    @click=${() => store.dispatch({ type: 'play', on: true })}>${icons.play} ${t('narration-button.play')}</button>`;
}

/** The text for screen readers. It must not answer the open question of a lesson.
 * @param {State} state @param {string} sentence */
function announcement(state, sentence) {
  if (state.lesson?.phase === 'asking') return t('narration-question');
  const messages = state.notices.slice(0, NOTICES_MAX).map(({ message }) => message);
  return sentences(plainText(sentence), ...messages);
}

export const mount = defineView(({ store }, /** @type {Services} */ services) => {
  let narration = '';
  return {
    render(state) {
      narration = narrationOf(state, store.run(), exampleOf(state.scenario)?.sentence ?? null);
      return html`<p class="narration-text">${coloredText(narration)}</p>
        ${action(state, store, services.commands)}`;
    },
    updated(state) {
      services.announce(announcement(state, narration));
    },
    reads: [
      'now',
      'phase',
      'playing',
      'notices',
      'scenario',
      'history',
      'stage',
      'description',
      'lesson',
    ],
  };
});
