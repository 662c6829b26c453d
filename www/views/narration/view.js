// The sentence above the stage, which screen readers get too, with a button for what to do next.
// While there is no run, the sentence says why.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { algorithmTitle } from '../../i18n/core.js';
import { exampleOf } from '../../store/examples.js';
import { remarksOn } from '../../store/lesson-state.js';
import { withParams } from '../../trace/scenario.js';
import { coloredText, plainText } from '../../ui/values.js';
import { forecastOf, messageCount, refusalOf } from '../../ui/cost.js';
import { sentences } from '../../ui/events.js';
import * as icons from '../../ui/icons.js';
import { defineView } from '../../ui/view.js';
import { narrateWorlds } from '../worlds/facts.js';
import { narrate } from './narrate.js';

/** @import { Report, Valid } from '../../pkg/types.js' */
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
 * @returns {import('./narrate.js').Narration} */
export function narrationOf(state, run, hint) {
  const narration = ownNarration(state, run, hint);
  const runs = state.lesson?.runs.length ? state.lesson.runs : run ? [run] : [];
  const remark = runs
    .flatMap((one) => remarksOn(state, one))
    .findLast(({ node, rows }) => node === null && rows.length === 0);
  return remark && state.phase === 'ready' ? { ...narration, sentence: remark.text } : narration;
}

/** Without the remarks of a lesson. @type {typeof narrationOf} */
function ownNarration(state, run, hint) {
  const { phase, lesson } = state;
  if (lesson?.runs.length)
    return narrateWorlds(lesson, state.t, state.t > 0 && state.t >= state.ticks);
  if (phase === 'ready' && run) return narrate(state, run, hint);
  const valid = state.preview?.valid;
  const status = (/** @type {string} */ id) => ({ kicker: t(`${id}.heading`), sentence: t(id) });
  if (phase === 'ready') return status('narration-running');
  if (phase !== 'asking' && phase !== 'refused') return status(`narration-${phase}`);
  if (!valid) return status('narration-unreadable');
  return {
    kicker: t(`narration-heading.${phase}`),
    sentence:
      phase === 'asking'
        ? sentences(messageCount(valid.cost), t('narration-long'))
        : sentences(refusalOf(state.preview), forecastOf(valid)),
  };
}

/**
 * What to change after a run of generals: what they lack if they failed, else one traitor more.
 * @param {Valid} valid @param {Report['verdict']} verdict
 * @returns {{ step: string, changes: Record<string, string | null> } | null}
 */
export function nextStepOf({ n, m, faulty, values }, { agreement, validity }) {
  if (values.strategy === 'honest' || m === null) return null;
  const traitors = faulty.length;
  if (agreement !== 'violated' && validity !== 'violated') {
    const changes = { t: String(traitors + 1), faulty: null };
    return faulty.includes(0) || traitors + 3 > n ? null : { step: 'traitor', changes };
  }
  if (n < 3 * traitors + 1) return { step: 'general', changes: { n: String(n + 1) } };
  if (values.rule === 'flat') return { step: 'rule', changes: { rule: 'recursive' } };
  return m < traitors ? { step: 'relay', changes: { m: String(m + 1) } } : null;
}

/** Other algorithms can decide a contested payment of gossip: the followed one, or else the first.
 * @param {State} state @param {Report} report @param {Commands} commands */
function decideButtons({ followedItem, description }, { payments = [] }, commands) {
  const contested = payments.filter(({ decide }) => Object.keys(decide).length > 0);
  const payment = contested.find(({ subject }) => subject === followedItem) ?? contested[0];
  if (!payment) return null;
  const buttons = description?.algorithms.map(({ name, has_program }) => {
    const text = payment.decide[name];
    const open = () =>
      has_program
        ? commands.openWithDraft(text, 'payment')
        : commands.openRun(text, { from: 'payment', play: true });
    return (
      text &&
      html`<button class="next-step" data-decide=${name}
        title=${algorithmTitle(name)} @click=${open}>${t(`narration-decide.${name}`)}</button>`
    );
  });
  return html`<div class="decide" role="group" aria-labelledby="decide">
    <b id="decide">${t('narration-decide', { payment: payment.id })}</b>${buttons}</div>`;
}

/** A lesson has next steps of its own.
 * @param {State} state @param {Store} store @param {Commands} commands */
function nextStepButton(state, store, commands) {
  if (state.t < state.ticks || state.lesson) return null;
  const [valid, report] = [state.preview?.valid, store.run()?.report];
  if (!valid || !report) return null;
  const next = nextStepOf(valid, report.verdict);
  if (!next) return decideButtons(state, report, commands);
  const text = withParams(state.scenario, { ...next.changes, d: null, title: null });
  const open = () => commands.openRun(text, { play: true });
  return html`<button class="next-step" data-action="next-step"
    @click=${open}>${t(`narration-next.${next.step}`)}</button>`;
}

/** @param {State} state @param {Store} store @param {Commands} commands */
function action(state, store, commands) {
  const { phase } = state;
  /** @param {string} name @param {unknown} label @param {() => void} onClick */
  const button = (name, label, onClick) =>
    html`<button class="big" data-action=${name} @click=${onClick}>${label}</button>`;
  if (phase !== 'ready' || state.playing) return null;
  if (!state.notStarted || state.ticks === 0) return nextStepButton(state, store, commands);
  return button('big-play', html`${icons.play} ${t('narration-button.play')}`, () =>
    store.dispatch({ type: 'play', on: true }),
  );
}

/** The text for screen readers. It must not answer the open question of a lesson.
 * @param {State} state @param {string} sentence */
function announcement(state, sentence) {
  if (state.lesson?.phase === 'asking') return t('narration-question');
  const messages = state.notices.slice(0, NOTICES_MAX).map(({ message }) => message);
  return sentences(plainText(sentence), ...messages);
}

export const mount = defineView(({ store }, /** @type {Services} */ services) => {
  let narration = { kicker: '', sentence: '' };
  return {
    render(state) {
      narration = narrationOf(state, store.run(), exampleOf(state.scenario)?.sentence ?? null);
      return html`<p class="kicker">${narration.kicker}</p>
        <p class="narration-text">${coloredText(narration.sentence)}</p>
        ${action(state, store, services.commands)}`;
    },
    updated(state) {
      services.announce(announcement(state, narration.sentence));
    },
    reads: [
      't',
      'phase',
      'playing',
      'notStarted',
      'notices',
      'scenario',
      'history',
      'followedItem',
      'description',
      'theme',
      'lesson',
    ],
  };
});
