// Implements the goal task, in which the user must make the run meet a condition. The user can
// change settings, write a line of a program, or act on the nodes, and the core checks the result.
// The tasks in lies.js, puzzle.js and winners.js build on this one.

import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { errorText, requestErrorText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { renderMarkdown } from '../../markdown/render.js';
import { programIn } from '../../programs/library.js';
import { noticeAction } from '../../store/state.js';
import {
  decodeValue,
  parseAmount,
  parseParams,
  splitNamedMoment,
  withParams,
} from '../../scenario/text.js';
import * as icons from '../../ui/icons.js';
import { withInputValue, withSubmittedValue } from '../../ui/view.js';
import {
  parseChoices,
  readAttributes,
  requiredAttribute,
  splitAtRule,
  textBeforeList,
} from '../directives.js';
import {
  expandRange,
  fatalNoticeTexts,
  MISSING_LINE,
  splitAtMissingLine,
  withSettings,
} from '../settings.js';
import { NODE_ACTION_PARTS } from '../show.js';
import {
  answerButton,
  checkingProgress,
  hasEndedMove,
  isWaiting,
  solutionButton,
  taskFeedback,
  taskText,
  watchPart,
} from './templates.js';

/** @import { PhrasingContent } from 'mdast' */
/** @import { LessonController } from '../controller.js' */
/** @import { Choice } from '../directives.js' */
/** @import { Task, TaskKind } from './kind.js' */

/**
 * @typedef {object} GoalFields
 * @property {string} want a yes-or-no question about the run, in the syntax of docs/lessons.md
 * @property {string} solution settings that reach the goal, to check it and to reveal it
 * @property {Setting[]} settings
 * @property {string} only the only action that the step offers, `crash` or `split`; empty for all
 */
/** @typedef {Task & GoalFields} Goal */
/**
 * A setting that the user can change: a number in a range, one of several choices, or a line of code
 * that is missing from the run's program. For the line of code, `range` is null and `choices` is
 * empty.
 * @typedef {object} Setting
 * @property {string} key
 * @property {string[] | null} range the values that the user can choose, if the setting is a number
 * @property {PhrasingContent[]} label the label that is shown if the setting is a number
 * @property {Choice[]} choices
 */

/** @satisfies {TaskKind<GoalFields>} */
export const goal = {
  directive: 'goal',
  parse(node, { show }, report) {
    const names = ['want', 'solution', 'only', 'change', 'moves'];
    const { attributes, oneOf } = readAttributes(node, names, report);
    const settings = parseSettings(parseChoices(node, report));
    if (settings.length === 0 && !show.parts.some((part) => NODE_ACTION_PARTS.includes(part)))
      report(node, t('lesson-problem-settings'));
    if (splitAtRule(node).text.length === node.children.length)
      report(node, t('lesson-problem-reached'));
    return {
      want: requiredAttribute(node, 'want', report),
      solution: requiredAttribute(node, 'solution', report),
      text: textBeforeList(node),
      settings,
      only: attributes.only ? oneOf('only', attributes.only, ['crash', 'split']) : '',
    };
  },
  async checkScenario({ settings, solution, line }, { scenario }, { preview }, report) {
    const keys = [...settings.map(({ key }) => key), ...Object.keys(parseParams(solution))];
    // Any value will do here, because the core reports an unknown key regardless of its value.
    const changes = keys.filter((key) => key !== MISSING_LINE).map((key) => [key, 0]);
    const result = await preview(withParams(scenario, Object.fromEntries(changes)));
    report(line, ...fatalNoticeTexts(result));
  },
  async checkAnswer(task, scenario, core) {
    const { want, solution, settings } = task;
    const isReached = async (/** @type {string} */ text) =>
      (await core.ask(want, text)).answer === 'yes';
    if (settings.length > 0 && !canEnterSolution(task))
      return t('lesson-problem-out-of-reach', { solution });
    if (await isReached(scenario)) return t('lesson-problem-reached-before');
    // A goal that cannot be reached on purpose has no solution.
    if (!solution || (await isReached(withSettings(scenario, parseParams(solution))))) return null;
    return t('lesson-problem-not-reached', { solution });
  },
  firstPhase: 'trying',
  rules: ({ only }) => ({ onlyAction: only, ...(only === 'crash' && { gestures: [] }) }),
  onOpen: pauseForSolution,
  onMove: judgeMove,
  material: (task, control) => (hasMissingLine(task) ? programWithGap(control) : nothing),
  render: (task, control, tools) => html`${taskText(task)}${tools}
    ${hasMissingLine(task) ? missingLineForm(task, control) : nothing}${settingControls(task, control)}
    ${control.state().phase === 'playing' ? watchPart(control) : nothing}`,
  status: (_, control) => goalStatus(control),
  outcome({ explanation }, { state }) {
    const { answer, revealTicks } = state();
    const isRevealed = revealTicks.length > 0;
    const reached = isRevealed ? 'lesson-solution' : 'lesson-reached';
    const title = t(answer === 'no' ? 'lesson-unreached' : reached);
    return taskFeedback(!isRevealed, title, renderMarkdown(explanation));
  },
  reveal(task, control) {
    const judge = task.settings.length > 0 ? atOnce : afterTheRun;
    // The user's other settings could spoil the solution.
    control.update({ settings: {} });
    return changeSettings(task, control, parseParams(task.solution), judge);
  },
  countsAfterReveal: () => true,
};

/**
 * Converts the list items of a `:::goal` directive to the settings that the user can change:
 * `n=3..7` is a number in a range, `rule=flat` is one choice for that key, and `line` is a line of
 * code to write.
 * @param {Choice[]} items
 * @returns {Setting[]}
 */
function parseSettings(items) {
  /** @type {Map<string, Setting>} */
  const settings = new Map();
  for (const item of items) {
    const [key, value] = item.value.split(/=(.*)/s);
    const range = expandRange(value ?? '');
    const setting = settings.get(key) ?? { key, range: null, label: item.label, choices: [] };
    if (range) setting.range = range;
    else if (value !== undefined) setting.choices.push({ ...item, value });
    settings.set(key, setting);
  }
  return [...settings.values()];
}

/**
 * Returns true if the task's controls allow the user to enter the author's solution.
 * @param {Pick<Goal, 'solution' | 'settings'>} goal
 */
export const canEnterSolution = ({ solution, settings }) =>
  Object.entries(parseParams(solution)).every(([key, value]) => {
    const setting = settings.find((candidate) => candidate.key === key);
    if (!setting) return false;
    const { range, choices } = setting;
    return (
      key === MISSING_LINE ||
      choices.some((choice) => choice.value === value) ||
      range?.some((step) => parseAmount(step) === parseAmount(value))
    );
  });

/**
 * Makes playback wait for the user wherever the author's solution has an entry in its schedule.
 * @param {Goal} task
 * @param {LessonController} control
 */
async function pauseForSolution(task, { store, commands, step, update }) {
  const current = step();
  if (!store.state().rules.canMove) return;
  const text = withSettings(current.scenario, parseParams(task.solution));
  const solved = await commands.queryOnce({ parse: { text, file: true } }).catch(requestErrorText);
  if (step() !== current) return;
  if (typeof solved === 'string') return store.dispatch(noticeAction('E_LESSON', solved));
  update({ allowed: { pauses: solved.parsed?.schedule.map(({ tick }) => tick) } });
}

/**
 * The progress of a goal after the core's answer.
 * @callback Judge
 * @param {string} answer `yes` if the goal is reached
 * @returns {Partial<import('../../store/lesson-state.js').LessonState>}
 */

/**
 * For new settings, whose run only illustrates the result.
 * @type {Judge}
 */
const atOnce = (answer) => ({ answer, phase: answer === 'yes' ? 'done' : 'trying' });

/**
 * For moves on the stage, whose effect the user should watch first.
 * @type {Judge}
 */
const afterTheRun = (answer) => ({ answer, phase: answer === 'yes' ? 'playing' : 'trying' });

/**
 * Applies the user's changes to the settings, asks the core whether they reach the goal, and shows
 * the resulting run.
 * @param {Goal} task
 * @param {LessonController} control
 * @param {Record<string, string>} changes
 * @param {Judge} [judge]
 */
export async function changeSettings({ want }, control, changes, judge = atOnce) {
  const { state, step, update } = control;
  const settings = { ...state().settings, ...changes };
  const hasMovedOn = control.begin({ settings, problem: '', phase: 'checking' });
  const changedScenario = withSettings(splitNamedMoment(step().scenario).plain, settings);
  const result = await control.core().ask(want, changedScenario).catch(requestErrorText);
  if (hasMovedOn()) return;
  // The core can reject the change, for example if the user's line of code has an error.
  if (typeof result === 'string') return update({ phase: 'trying', problem: result, runSets: [] });
  await control.showRun(result.scenario ?? changedScenario, true);
  if (!hasMovedOn()) update({ ...judge(result.answer), runSets: result.runs });
}

/**
 * Asks the core whether the user's moves on the stage, such as crashing a node, reach the goal. The
 * run keeps playing meanwhile.
 * @param {Goal} task
 * @param {LessonController} control
 * @param {Record<string, string>} [settings] the same moves, expressed as scenario settings. Pass
 *   these if the task's controls should reflect the moves
 * @param {Judge} [judge]
 */
export async function judgeMove({ want }, control, settings = {}, judge = afterTheRun) {
  const hasMovedOn = control.begin({ settings, problem: '', answer: null, phase: 'playing' });
  const result = await control
    .core()
    .ask(want, control.store.state().scenario)
    .catch(requestErrorText);
  if (hasMovedOn()) return;
  control.update(
    typeof result === 'string' ? { phase: 'trying', problem: result } : judge(result.answer),
  );
}

/** @param {Goal} task */
const hasMissingLine = ({ settings }) => settings.some(({ key }) => key === MISSING_LINE);

/**
 * Renders the program, with the line that was last tried in its gap.
 * @param {LessonController} control
 */
function programWithGap({ state, step }) {
  const [before, indent, after] = splitAtMissingLine(programIn(step().scenario));
  const line = state().settings[MISSING_LINE] ?? `# ${t('lesson-missing-line')}`;
  return html`<pre class="lesson-program">${before}${indent}<mark>${line}</mark>${after}</pre>`;
}

/**
 * @param {Goal} task
 * @param {LessonController} control
 */
function missingLineForm(task, control) {
  const lesson = control.state();
  const { name, step, settings } = lesson;
  const line = settings[MISSING_LINE] ?? control.progress.read(lesson).lines[step] ?? '';
  const onTyped = withInputValue((text) => control.progress.saveForStep(lesson, 'lines', text));
  const submit = withSubmittedValue(MISSING_LINE, (text) =>
    changeSettings(task, control, { [MISSING_LINE]: text }),
  );
  return keyed(
    `${name} ${step}`,
    html`<form class="missing-line" @submit=${submit}>
    <input class="field" name=${MISSING_LINE} required
      aria-label=${t('lesson-missing-line')} placeholder=${t('lesson-missing-line')}
      autocomplete="off" autocapitalize="off" spellcheck="false"
      .value=${line} @input=${onTyped}>
    <button class="primary" data-action="try-line">${t('lesson-try-line')}</button></form>`,
  );
}

/**
 * @param {Setting} setting
 * @param {string} current
 * @param {(value: string) => unknown} choose
 */
function stepper({ key, range, label }, current, choose) {
  const steps = range ?? [];
  const amount = parseAmount(current);
  const lowerValue = steps.findLast((step) => parseAmount(step) < amount);
  const higherValue = steps.find((step) => !(parseAmount(step) <= amount));
  const value = steps.find((step) => parseAmount(step) === amount) ?? current;
  /** @type {(way: string, icon: unknown, to?: string) => unknown} */
  const stepButton = (
    direction,
    icon,
    to,
  ) => html`<button class="tool" data-step="${key}-${direction}"
    aria-label=${t(`lesson-${direction}`)} ?disabled=${!to}
    @click=${() => to && choose(to)}>${icon}</button>`;
  return html`<div class="stepper" role="group" aria-labelledby="setting-${key}">
    <span id="setting-${key}" dir="auto">${renderMarkdown(label)}</span>
    ${stepButton('less', icons.minus, lowerValue)}
    <output class="stepper-value">${value}</output>
    ${stepButton('more', icons.plus, higherValue)}</div>`;
}

/**
 * @param {Setting} setting
 * @param {string} current
 * @param {(value: string) => unknown} choose
 */
const choices = ({ key, choices: all }, current, choose) =>
  html`<ul class="answers goal-choices">${all.map(({ value, label }) =>
    answerButton(
      renderMarkdown(label),
      { value: `${key}=${value}`, isChosen: value === current },
      () => choose(value),
    ),
  )}</ul>`;

/**
 * @param {Goal} task
 * @param {LessonController} control
 */
const settingControls = (task, control) =>
  task.settings
    .filter(({ range, choices: all }) => range || all.length > 0)
    .map((setting) => {
      const { key } = setting;
      const inRun = control.store.state().preview?.parsed?.values[key] ?? '';
      const current = control.state().settings[key] ?? decodeValue(inRun);
      const choose = (/** @type {string} */ value) =>
        changeSettings(task, control, { [key]: value });
      return (setting.range ? stepper : choices)(setting, current, choose);
    });

/**
 * Renders the status of a goal task: a note that playback is waiting for the user, a progress bar,
 * or the reason why the last attempt failed, with a button that shows the solution.
 * @param {LessonController} control
 * @param {string} [advice] the sentence to show after a failed attempt
 */
export function goalStatus(control, advice = t('lesson-not-yet')) {
  const { store, state } = control;
  const { phase, problem, settings } = state();
  if (isWaiting(store.state()))
    return html`<p class="quiet" data-waiting>${t('lesson-waiting')}</p>`;
  if (phase === 'checking') return checkingProgress();
  const hasTried = Object.keys(settings).length > 0 || hasEndedMove(store.state());
  if (phase !== 'trying' || !hasTried) {
    // Reserve space for the "paused" message, or the timer buttons would move at every pause.
    return store.state().rules.parts.includes('timeouts')
      ? html`<p class="quiet reserved">${t('lesson-waiting')}</p>`
      : nothing;
  }
  const failure = store.run()?.report.output?.error;
  return html`<p class="outcome">${problem || (failure ? errorText(failure.error) : advice)}
    ${solutionButton(control)}</p>`;
}
