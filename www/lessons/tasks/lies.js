// Implements the "Be the traitor" task, a goal in which the user chooses the traitors' lies. Each
// button toggles one message between a lie and the truth. More choices are available in the
// "Details" tab.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { faultyMessageGroups, faultyMessages, flipLie } from '../../scenario/lies.js';
import { parseParams, splitList } from '../../scenario/text.js';
import { disclosure } from '../../ui/buttons.js';
import { lieToggles, roundHeading, groupSubject } from '../../ui/lies.js';
import { nodeHeading } from '../../ui/names.js';
import { FIGURE_SIZE } from '../../ui/picture.js';
import { buildFrame, layOut } from '../../views/stage/frame.js';
import { buildScene } from '../../views/stage/scene.js';
import { targetsOf } from '../../views/stage/targets.js';
import {
  numberAttribute,
  readAttributes,
  requiredAttribute,
  timeAttribute,
} from '../directives.js';
import { changeSettings, goal, goalStatus, judgeMove } from './goal.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { MessageGroup, FaultyMessage } from '../../scenario/lies.js' */
/** @import { LessonController } from '../controller.js' */

/**
 * @typedef {import('./goal.js').GoalFields & { until: number, tries: number }} LiesFields the user
 *   can turn only those messages into lies that are sent up to the tick `until`. If no lie can work,
 *   the step ends after `tries` attempts; otherwise that is 0
 */
/** @typedef {import('./kind.js').Task & LiesFields} Lies */

/** @type {import('./kind.js').TaskKind<LiesFields>} */
export const lies = {
  ...goal,
  directive: 'lies',
  /** Each set of lies that the user has tried, as a sorted schedule. */
  initialState: [],
  parse(node, _, report) {
    readAttributes(node, ['against', 'solution', 'tries', 'until'], report);
    const tries = numberAttribute(node, 'tries', report);
    return {
      want: `${requiredAttribute(node, 'against', report)} is violated`,
      solution: tries > 0 ? '' : requiredAttribute(node, 'solution', report),
      settings: [],
      only: '',
      until: timeAttribute(node, 'until', report) ?? Infinity,
      tries,
    };
  },
  async checkScenario(task, step, core, report) {
    // Each message of a traitor becomes a button, so the run must be smaller than others.
    const { parsed } = await core.preview(step.scenario);
    if (parsed?.cost.band !== 'draw') report(step.runLine, t('lesson-problem-large-run'));
    await goal.checkScenario(task, step, core, report);
  },
  rules: () => ({ canMove: true }),
  /** If the stage has a label for each message, opens at the end, where a click flips a label. */
  onOpen(task, { store, update, jumpToEnd }) {
    if (!hasLabelForEachLie(store, task)) return;
    update({ allowed: { gestures: ['lies'], editTick: Infinity } });
    jumpToEnd();
  },
  onMove(task, control) {
    const { schedule = '' } = parseParams(control.store.state().scenario);
    // A move changes only one run, so runs side by side must all be computed again.
    const apply = control.step().show.worlds.length > 0 ? changeSettings : judgeMove;
    return apply(task, control, { schedule }, countingTries(task, control));
  },
  render: (task, control) => goal.render(task, control, lieButtons(task, control)),
  status({ tries }, control) {
    const count = tries - control.state().taskState.length;
    return goalStatus(control, tries ? t('lesson-tries', { count }) : undefined);
  },
  async reveal(task, control) {
    if (!task.tries) return goal.reveal(task, control);
    control.update({ answer: 'no' });
    return control.finish();
  },
};

/**
 * Counts each new set of lies as a try. The step ends if they work, or if no try is left.
 * @param {Lies} task
 * @param {LessonController} control
 * @returns {import('./goal.js').Judge}
 */
const countingTries =
  ({ tries }, { state }) =>
  (answer) => {
    const { taskState: earlier, settings } = state();
    const schedule = splitList(settings.schedule).sort().join();
    const tried = schedule === '' || earlier.includes(schedule) ? earlier : [...earlier, schedule];
    const isOver = answer === 'yes' || tried.length >= (tries || Infinity);
    return { answer, taskState: tried, phase: isOver ? 'playing' : 'trying' };
  };

/**
 * The messages that a task lets the user turn into lies.
 * @param {Run} run
 * @param {Lies} task
 */
const choosableGroups = (run, { until }) =>
  run.trace.header.faulty
    .flatMap((node) => faultyMessageGroups(run, node))
    .filter(({ tick }) => tick <= until);

/**
 * Whether the labels at the end of a step's run can flip exactly the messages that its task allows.
 * @param {Store} store
 * @param {Lies} task
 */
function hasLabelForEachLie(store, task) {
  const run = store.run();
  const state = store.state();
  if (!run || state.rules.view !== 'stage' || state.rules.runs.length > 0) return false;
  const scene = buildScene(run, { ...state, now: state.ticks });
  const frame = buildFrame({ ...scene, gestures: ['lies'] }, layOut(scene, FIGURE_SIZE));
  const labels = targetsOf(frame).filter(({ edit }) => edit);
  return labels.length === choosableGroups(run, task).flatMap(({ messages }) => messages).length;
}

/**
 * Returns the edit that a click on the message's label on the stage makes. The message is found by its
 * name, because an earlier edit may change its id.
 * @param {number} node
 * @param {FaultyMessage} message
 * @returns {import('../../scenario/edit.js').Edit}
 */
const flipping =
  (node, { target }) =>
  (moment) => {
    const message = faultyMessages(moment.run, node).find((one) => one.target === target);
    return message ? flipLie(moment, message.id) : null;
  };

/**
 * The last finished run of each task, so that the buttons stay while the next one is computed.
 * @type {WeakMap<Lies, Run>}
 */
const lastRuns = new WeakMap();

/**
 * Renders a toggle button for each message, and the number of lies.
 * @param {Lies} task
 * @param {LessonController} control
 */
function lieButtons(task, control) {
  const state = control.store.state();
  const run = (state.phase === 'ready' && control.store.run()) || lastRuns.get(task);
  if (!run) return nothing;
  lastRuns.set(task, run);
  const { settings } = control.state();
  const messages = (/** @type {MessageGroup} */ group) => {
    const sender = group.path[group.path.length - 1];
    const legend = `${nodeHeading(state, sender)} · ${groupSubject(run, group) || roundHeading(run, group)}`;
    return lieToggles(run, legend, group, ([line]) =>
      control.commands.editRun(flipping(sender, line)),
    );
  };
  const list = html`<div class="lies">${choosableGroups(run, task).map(messages)}</div>`;
  const foldedList = disclosure(t('lesson-lies-list'), list, 'more-faults');
  return html`${state.rules.gestures.includes('lies') ? foldedList : list}
    <p class="small" data-figure="lies">${t('lesson-lies-count', { lies: splitList(settings.schedule).length })}</p>`;
}
