// The lesson task "Be the traitor", in which the user chooses the traitors' lies. Each button
// toggles one message between a lie and the truth, whereas the tab "Details" offers more choices.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { nodeHeading } from '../ui/names.js';
import { lieEntry, faultyMessageGroups } from '../store/fault-schedule.js';
import { lieToggles, roundHeading, groupSubject } from '../ui/lies.js';
import { splitList } from '../trace/scenario.js';
import { scheduleValueCode } from '../trace/votes.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */
/** @import { MessageGroup, FaultyMessage } from '../store/fault-schedule.js' */
/** @import { LessonController } from './controller.js' */
/** @import { Goal } from './parse.js' */

/**
 * Creates the buttons with which the user chooses a traitor's lies in a lesson.
 * @param {Store} store
 * @param {LessonController} control
 * @returns {(state: State, goal: Goal) => unknown} renders the toggle buttons and the number of
 *   lies
 */
export function createLieButtons(store, control) {
  /**
   * The last finished run, so that the buttons stay visible while the next one is computed.
   * @type {Run | null}
   */
  let lastRun = null;

  /**
   * Toggles a lie. The current lies are read from the lesson's settings, because the run may not
   * include the latest ones yet.
   * @param {Run} run
   * @param {FaultyMessage} message
   */
  function toggleLie({ trace: { header } }, { target, says, isChosen }) {
    const lies = splitList(store.state().lesson?.settings.schedule);
    const possible = [says, 'x', ...header.values].map((value) =>
      lieEntry(target, scheduleValueCode(header, value)),
    );
    const others = lies.filter((lie) => !possible.includes(lie));
    const falseValue = isChosen ? says : (header.values.find((value) => value !== says) ?? says);
    const next = others.length < lies.length ? others : [...others, lieEntry(target, falseValue)];
    control.change({ schedule: next.join(',') });
  }

  /**
   * @param {Run} run
   * @param {MessageGroup} group
   */
  function messages(run, group) {
    const sender = nodeHeading(store.state(), group.path[group.path.length - 1]);
    const legend = `${sender} · ${groupSubject(run, group) || roundHeading(run, group)}`;
    return lieToggles(run, legend, group, ([line]) => toggleLie(run, line));
  }

  return (state, { until = Infinity }) => {
    if (state.phase === 'ready') lastRun = store.run() ?? lastRun;
    if (!lastRun || !state.lesson) return nothing;
    const run = lastRun;
    const lies = splitList(state.lesson.settings.schedule);
    const groups = run.trace.header.faulty
      .flatMap((node) => faultyMessageGroups(run, node))
      .filter(({ tick }) => tick <= until);
    return html`<div class="lies">${groups.map((group) => messages(run, group))}</div>
      <p class="small" data-figure="lies">${t('lesson-lies-count', { lies: lies.length })}</p>`;
  };
}
