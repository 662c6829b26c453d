// The task “Be the traitor”: each message of the traitors is a button that makes it a lie, or true
// again.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { fullName } from '../ui/names.js';
import { valueLabel } from '../ui/values.js';
import { lieEntry, pendingMessages } from '../store/fault-schedule.js';
import { subjectOf } from '../ui/fault-menus.js';
import { answerButton } from './templates.js';
import { lieIn, listOf } from '../trace/scenario.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */
/** @import { MessageGroup, PendingMessage } from '../store/fault-schedule.js' */
/** @import { LessonControl } from './control.js' */
/** @import { Goal } from './parse.js' */

/**
 * @param {Store} store
 * @param {LessonControl} control
 * @returns {(state: State, goal: Goal) => unknown} the messages, and how many lies there are
 */
export function createLies(store, control) {
  /**
   * The buttons stay while the next run is computed.
   * @type {Run | null}
   */
  let lastRun = null;

  /**
   * The run may not have the newest lies yet, so those come from the lesson's settings.
   * @param {Run} run
   * @param {PendingMessage} message
   */
  function flip({ trace: { header } }, { target, says, isChosen }) {
    const lies = listOf(store.state().lesson?.settings.schedule);
    const others = lies.filter((lie) => lieIn(lie)?.target !== target);
    const untrue = isChosen ? says : (header.values.find((value) => value !== says) ?? says);
    const next = others.length < lies.length ? others : [...others, lieEntry(target, untrue)];
    control.change({ schedule: next.join(',') });
  }

  /**
   * @param {Run} run
   * @param {MessageGroup} group
   */
  function messages(run, group) {
    const name = (/** @type {number} */ node) => fullName(store.state(), node);
    const { header } = run.trace;
    const buttons = group.lines.map((line) => {
      const label = html`<span>${name(line.to)}</span> ${valueLabel(header, header.values.indexOf(line.says))}`;
      return answerButton(label, { value: line.target, isChosen: line.isChosen }, () =>
        flip(run, line),
      );
    });
    return html`<fieldset class="lie-form">
      <legend>${name(group.path[group.path.length - 1])} · ${subjectOf(run, group)}</legend>
      <ul class="answers">${buttons}</ul></fieldset>`;
  }

  return (state, { until = Infinity }) => {
    lastRun = (state.phase === 'ready' ? store.run() : null) ?? lastRun;
    if (!lastRun || !state.lesson) return nothing;
    const run = lastRun;
    const { settings } = state.lesson;
    const lies = listOf(settings.schedule);
    const groups = run.trace.header.faulty
      .flatMap((node) => pendingMessages(run, node, 0))
      .filter(({ tick }) => tick <= until);
    return html`<div class="lies">${groups.map((group) => messages(run, group))}</div>
      <p class="small" data-figure="lies">${t('lesson-lies-count', { lies: lies.length })}</p>`;
  };
}
