// The lesson task "Be the traitor", in which the user chooses the traitors' lies. Each button
// toggles one message between a lie and the truth, whereas the tab "Details" offers more choices.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { nodeHeading } from '../ui/names.js';
import { lieEntry, faultyMessageGroups } from '../store/fault-schedule.js';
import { lieToggles, roundHeading, groupSubject } from '../ui/lies.js';
import { splitList } from '../trace/scenario.js';
import { scheduleValueCode } from '../trace/votes.js';
import { FIGURE_SIZE } from '../ui/picture.js';
import { buildFrame, layOut } from '../views/stage/frame.js';
import { buildScene } from '../views/stage/scene.js';
import { targetsOf } from '../views/stage/targets.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */
/** @import { MessageGroup, FaultyMessage } from '../store/fault-schedule.js' */
/** @import { LessonController } from './controller.js' */
/** @import { Goal } from './parse.js' */

/**
 * The messages that a goal lets the user turn into lies.
 * @param {Run} run
 * @param {Goal} goal
 */
const choosableGroups = (run, { until = Infinity }) =>
  run.trace.header.faulty
    .flatMap((node) => faultyMessageGroups(run, node))
    .filter(({ tick }) => tick <= until);

/**
 * Whether the labels at the end of a step's run can flip exactly the messages that its goal allows.
 * @param {Store} store
 * @param {Goal} goal
 */
export function hasLabelForEachLie(store, goal) {
  const run = store.run();
  const state = store.state();
  if (!run || state.lesson?.show.view !== 'stage' || state.lesson.runs.length > 0) return false;
  const scene = buildScene(run, { ...state, now: state.ticks });
  const frame = buildFrame({ ...scene, gestures: ['lies'] }, layOut(scene, FIGURE_SIZE));
  const labels = targetsOf(frame).filter(({ edit }) => edit);
  return labels.length === choosableGroups(run, goal).flatMap(({ messages }) => messages).length;
}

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

  return (state, goal) => {
    if (state.phase === 'ready') lastRun = store.run() ?? lastRun;
    if (!lastRun || !state.lesson) return nothing;
    const run = lastRun;
    const lies = splitList(state.lesson.settings.schedule);
    const groups = choosableGroups(run, goal).map((group) => messages(run, group));
    const list = html`<div class="lies">${groups}</div>`;
    const foldedList = html`<details class="more-faults"><summary>${t('lesson-lies-list')}</summary>${list}</details>`;
    return html`${state.lesson.hasLieLabels ? foldedList : list}
      <p class="small" data-figure="lies">${t('lesson-lies-count', { lies: lies.length })}</p>`;
  };
}
