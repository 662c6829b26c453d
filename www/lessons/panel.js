// The lesson panel next to the run. It shows one step at a time, with the step's text, program, and
// question or goal.

import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { until } from 'lit/directives/until.js';
import { formatNumber, t } from '../i18n/index.js';
import { button, iconButton, linkButton } from '../ui/buttons.js';
import * as icons from '../ui/icons.js';
import { programIn } from '../programs/library.js';
import { errorText } from '../i18n/core-texts.js';
import { renderMarkdown, problemList } from '../markdown/render.js';
import { movesLeft, nextActionTick, stepShowsPart } from '../store/lesson-state.js';
import { lessonButtons } from '../ui/fault-menus.js';
import { defineView, withSubmittedValue, withInputValue } from '../ui/view.js';
import { splitAtMissingLine, isCorrectAnswer, MISSING_LINE, NUMBER_PATTERN } from './tasks.js';
import { createLieButtons } from './lies.js';
import { answerButton, taskFeedback } from './templates.js';
import { parseAmount, decodeValue } from '../trace/scenario.js';
import { withRetry } from '../platform/loading.js';

/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Mount } from '../ui/view.js' */
/** @import { Choice, Goal, Question, Setting, Step, Trial } from './parse.js' */
/** @import { LessonController } from './controller.js' */

/** A program with more lines than this is collapsed, so that the task stays visible. */
const EXPANDED_LINES_MAX = 25;

/** @param {string} text */
const codeBlock = (text) =>
  text.trim() ? html`<pre>${text.replace(/^\n|\n$/g, '')}</pre>` : nothing;

/**
 * @param {Step} step
 * @param {LessonState} lesson
 * @param {LessonController} control
 */
function programPart({ scenario, goal }, lesson, control) {
  const { name, step, settings } = lesson;
  const program = programIn(scenario);
  if (!program) return nothing;
  if (!goal?.settings.some(({ key }) => key === MISSING_LINE)) {
    if (!stepShowsPart({ lesson }, 'program')) return nothing;
    const listing = html`<div class="lesson-program">${codeBlock(program)}</div>`;
    return program.split('\n').length <= EXPANDED_LINES_MAX
      ? listing
      : html`<details><summary>${t('lesson-program')}</summary>${listing}</details>`;
  }
  const [before, indent, after] = splitAtMissingLine(program);
  const line = settings[MISSING_LINE] ?? control.progress.read(name).lines[step] ?? '';
  const onTyped = withInputValue((text) => control.progress.saveLine(name, step, text));
  const submit = withSubmittedValue(MISSING_LINE, (text) =>
    control.change({ [MISSING_LINE]: text }),
  );
  return keyed(
    `${name} ${step}`,
    html`<form class="lesson-program" @submit=${submit}>${codeBlock(before)}
    <div class="missing-line"><pre>${indent}</pre><input class="field" name=${MISSING_LINE} required
      aria-label=${t('lesson-missing-line')} placeholder=${t('lesson-missing-line')}
      autocomplete="off" autocapitalize="off" spellcheck="false"
      .value=${line} @input=${onTyped}></div>
    ${codeBlock(after)}
    <button class="primary" data-action="try-line">${t('lesson-try-line')}</button></form>`,
  );
}

/**
 * @param {LessonState} lesson
 * @param {string} title
 * @param {number} steps
 * @param {LessonController} control
 */
function lessonHeader({ step }, title, steps, control) {
  const position = t('lesson-step', { step: step + 1, steps });
  const marks = Array.from(
    { length: steps },
    (_, index) => html`<span class="lesson-mark" ?data-reached=${index <= step}></span>`,
  );
  return html`<header class="lesson-head">
    <p class="kicker" dir="auto">${title}</p>
    <p class="lesson-position" role="img" aria-label=${position}>${marks}</p>
    ${iconButton('close-lesson', icons.close, t('lesson-close'), control.close, {
      className: 'plain tool',
    })}</header>`;
}

/**
 * @param {Choice} choice
 * @param {LessonState} lesson
 * @param {LessonController} control
 */
function guessButton({ value, label }, { guess, phase, answer }, control) {
  const isChosen = value === guess;
  const isRight = phase === 'done' && value === answer;
  const note = isRight ? t('lesson-right-answer') : isChosen ? t('lesson-your-guess') : '';
  const state = { value, isChosen, isRight, disabled: phase !== 'asking' && !isChosen };
  return answerButton(label, { ...state, note }, () => control.answer(value));
}

/**
 * @param {LessonState} lesson
 * @param {LessonController} control
 */
function numberField({ name, step, guess, phase }, control) {
  const submit = withSubmittedValue('number', (text) => control.answer(text.trim()));
  return keyed(
    `${name} ${step}`,
    html`<form class="number-answer" @submit=${submit}>
    <input class="field" name="number" required pattern=${NUMBER_PATTERN} autocomplete="off"
      aria-labelledby="lesson-question" placeholder=${t('lesson-number')}
      title=${t('lesson-number.hint')} .value=${guess ?? ''}
      ?readonly=${phase !== 'asking'} @input=${withInputValue(control.typeGuess)}>
    <button class="primary" data-action="answer-number" ?disabled=${phase !== 'asking'}
      >${t('lesson-number.send')}</button></form>`,
  );
}

/**
 * @param {Question} question
 * @param {string | null} answer
 * @returns {string}
 */
function correctNumberText({ tolerance }, answer) {
  const [number, margin] = [Number(answer), tolerance].map((value) =>
    formatNumber(value, { maximumFractionDigits: 15, useGrouping: false }),
  );
  return tolerance > 0 ? `${number} ± ${margin}` : number;
}

/**
 * Renders the correct answer and the explanation, after the run has shown the answer.
 * @param {Question} question
 * @param {LessonState} lesson
 */
function answerFeedback(question, { guess, answer }) {
  const chosenAnswer = question.answers.find(({ value }) => value === (guess ?? answer));
  const explanation = renderMarkdown([
    ...(chosenAnswer?.explanation ?? []),
    ...question.explanation,
  ]);
  const correctChoice = question.answers.find(({ value }) => value === answer);
  const label = correctChoice
    ? renderMarkdown(correctChoice.label)
    : correctNumberText(question, answer);
  const isRight = guess !== null && isCorrectAnswer(question, guess, answer);
  const verdict = isRight ? 'lesson-right' : guess === null ? 'lesson-answer-is' : 'lesson-wrong';
  return taskFeedback(isRight, html`${t(verdict)}: <bdi>${label}</bdi>`, explanation);
}

const waitingNote = () => html`<p class="quiet" data-waiting>${t('lesson-waiting')}</p>`;

const checkingProgress = () =>
  html`<label class="working">${t('lesson-checking')}<progress></progress></label>`;

/**
 * Renders the prompt to watch the run, and after its end a progress bar if the answer is still
 * being computed.
 * @param {Store} store
 */
function watchPart(store) {
  if (hasEnded(store.state())) return checkingProgress();
  const toEnd = () => store.dispatch({ type: 'seek', now: Infinity });
  return html`<p class="lesson-row"><span class="quiet">${t('lesson-watch')}</span>
    ${linkButton('to-end', t('lesson-to-end'), toEnd)}</p>`;
}

/**
 * @param {Question} question
 * @param {LessonState} lesson
 * @param {LessonController} control
 * @param {Store} store
 */
function questionPart(question, lesson, control, store) {
  const { phase } = lesson;
  const hasChoices = question.answers.length > 0;
  return html`<div class="lesson-question" id="lesson-question">${renderMarkdown(question.text)}</div>
    ${
      hasChoices
        ? html`<ul class="answers" aria-labelledby="lesson-question">${question.answers.map(
            (answer) => guessButton(answer, lesson, control),
          )}</ul>`
        : numberField(lesson, control)
    }
    <p class="lesson-hint quiet small">${t('lesson-choose')}</p>
    ${phase === 'playing' ? watchPart(store) : nothing}
    <div role="status">${phase === 'done' ? answerFeedback(question, lesson) : lesson.problem}</div>`;
}

/**
 * @param {Setting} setting
 * @param {string} current
 * @param {LessonController} control
 */
function stepper({ key, range, label }, current, control) {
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
    @click=${() => to && control.change({ [key]: to })}>${icon}</button>`;
  return html`<div class="stepper" role="group" aria-labelledby="setting-${key}">
    <span id="setting-${key}" dir="auto">${renderMarkdown(label)}</span>
    ${stepButton('less', icons.minus, lowerValue)}
    <output class="stepper-value">${value}</output>
    ${stepButton('more', icons.plus, higherValue)}</div>`;
}

/**
 * @param {Setting} setting
 * @param {string} current
 * @param {LessonController} control
 */
const choices = ({ key, choices: all }, current, control) =>
  html`<ul class="answers">${all.map(({ value, label }) =>
    answerButton(label, { value: `${key}=${value}`, isChosen: value === current }, () =>
      control.change({ [key]: value }),
    ),
  )}</ul>`;

/**
 * @param {Goal} goal
 * @param {LessonState} lesson
 * @param {boolean} hasTried
 */
function goalStatus({ successText, tries }, { phase, problem, answer, attempts }, hasTried) {
  const title = answer === 'no' ? t('lesson-unreached') : t('lesson-reached');
  if (phase === 'done') return taskFeedback(true, title, renderMarkdown(successText));
  if (phase === 'checking') return checkingProgress();
  if (phase !== 'trying' || !hasTried) return nothing;
  const advice = tries
    ? t('lesson-tries', { count: tries - attempts.length })
    : t('lesson-not-yet');
  return html`<p class="outcome">${problem || advice}</p>`;
}

/**
 * Renders the moves that are left in a puzzle, and the buttons that play an arrangement.
 * @param {State} state
 * @param {LessonController} control
 */
function puzzlePart({ lesson, scenario }, control) {
  if (!lesson?.puzzle || lesson.phase === 'done') return nothing;
  const count = movesLeft(lesson.puzzle, scenario || lesson.puzzle.scenario);
  return html`<p class="lesson-row puzzle">
    ${button('try-moves', t('lesson-puzzle.play'), control.play, 'primary')}
    <span role="status">${t('lesson-puzzle', { count })}. ${lesson.problem}</span>
    ${linkButton('solution', t('lesson-puzzle.solution'), control.showSolution)}</p>`;
}

/**
 * @param {Goal} goal
 * @param {Store} store
 * @param {LessonState} lesson
 * @param {LessonController} control
 * @param {unknown} tools the step's program, or its buttons for faults
 */
function goalPart(goal, store, lesson, control, tools) {
  const { preview } = store.state();
  const hasSettings = Object.keys(lesson.settings).length > 0;
  const hasTried = hasSettings || hasFinishedStageAttempt(store.state());
  // The user chooses several winners or moves in a row, so one is not reported as a failed attempt.
  const isMidGame = lesson.puzzle || (stepShowsPart({ lesson }, 'winners') && !hasSettings);
  const valueOf = (/** @type {string} */ key) =>
    lesson.settings[key] ?? decodeValue(preview?.parsed?.values[key] ?? '');
  return html`<div class="lesson-question">${renderMarkdown(goal.text)}</div>
    ${tools}${puzzlePart(store.state(), control)}
    ${goal.settings
      .filter(({ range, choices: all }) => range || all.length > 0)
      .map((setting) =>
        (setting.range ? stepper : choices)(setting, valueOf(setting.key), control),
      )}
    ${lesson.phase === 'playing' && !isMidGame ? watchPart(store) : nothing}
    <div role="status">${isWaiting(store.state()) ? waitingNote() : goalStatus(goal, lesson, hasTried && !isMidGame)}</div>`;
}

/**
 * The mark of one world beside a choice of a trial. It repeats the choice's note at a glance.
 * @param {boolean} hasFailed
 * @param {number} index
 */
function worldMark(hasFailed, index) {
  const verdict = hasFailed ? 'violated' : 'held';
  return html`<b class="world-${verdict}" aria-hidden="true">${index + 1}${icons.verdict[verdict]}</b>`;
}

/**
 * Renders a lesson task in which the user tries several choices on side-by-side runs: a button for
 * each choice, which names the runs in which it fails. The latest result appears only when its
 * runs have played to the end.
 * @param {Trial} trial
 * @param {Store} store
 * @param {LessonState} lesson
 * @param {LessonController} control
 */
function trialPart({ text, choices: all, successText }, store, lesson, control) {
  const { attempts, guess, phase } = lesson;
  const isPlaying = attempts.at(-1)?.value === guess && !hasEnded(store.state());
  const choiceButton = (/** @type {Choice} */ choice) => {
    const { value, label } = choice;
    const isKnown = value !== guess || hasEnded(store.state());
    const fails = isKnown
      ? attempts.find((attempt) => attempt.value === value)?.failedByRun
      : undefined;
    const worlds = fails?.flatMap((hasFailed, i) => (hasFailed ? i + 1 : []));
    const note =
      worlds &&
      html`<span class=${worlds.length > 0 ? 'lie' : ''}
      >${t('lesson-trial.result', { count: worlds.length, worlds: worlds.join(', ') })}</span>
      ${fails?.map(worldMark)}`;
    return answerButton(label, { value, isChosen: value === guess, note }, () =>
      control.attempt(choice),
    );
  };
  return html`<div class="lesson-question" id="lesson-question">${renderMarkdown(text)}</div>
    <ul class="answers trial" aria-labelledby="lesson-question">${all.map(choiceButton)}</ul>
    ${isPlaying ? watchPart(store) : nothing}
    <div role="status">${
      phase === 'done'
        ? taskFeedback(true, t('lesson-trial'), renderMarkdown(successText))
        : nothing
    }</div>`;
}

/** @param {State} state */
const isWaiting = (state) => state.phase === 'ready' && nextActionTick(state) === state.now;

/** @param {State} state */
const hasEnded = ({ phase, now, ticks }) => phase === 'ready' && now >= ticks;

/**
 * Whether the user has made an attempt on the stage. It counts only once its run has ended, because
 * the user may still add actions.
 * @param {State} state
 */
const hasFinishedStageAttempt = (state) => state.opened?.from === 'faults' && hasEnded(state);

/**
 * @param {LessonState} lesson
 * @param {number} steps
 * @param {LessonController} control
 * @param {Store} store
 */
function lessonFooter({ step, phase, puzzle }, steps, control, store) {
  const next = control.next();
  const isLastStep = step === steps - 1;
  const go = isLastStep ? () => next && control.open(next, 0) : () => control.go(step + 1);
  const isDone = phase === 'done';
  const text = t(isLastStep ? 'lesson-next-lesson' : isDone ? 'lesson-next' : 'lesson-skip');
  const back = button('lesson-back', t('lesson-back'), () => control.go(step - 1), 'ghost');
  const again = button('lesson-again', t('lesson-again'), control.playAgain, 'ghost');
  const forward = button('lesson-next', text, go, isDone ? 'primary' : 'ghost');
  return html`<footer class="lesson-foot">${step > 0 ? back : nothing}
    ${puzzle || hasFinishedStageAttempt(store.state()) ? again : nothing}
    ${isLastStep && !next ? nothing : forward}</footer>`;
}

/**
 * If a lesson's question is about many runs, renders the chart of those runs. The chart code is
 * loaded lazily.
 * @param {LessonState['runSets']} sets
 * @param {State} state
 * @param {LessonController} control
 */
function runsPart([runs], { opened }, { watch }) {
  if (!runs) return nothing;
  const part = withRetry(() => import('../views/many-runs/runs.js')).then((view) =>
    view.runsPart('', runs, { openedScenario: opened?.text ?? '', open: watch }),
  );
  return html`<div class="lesson-runs">${until(part)}</div>`;
}

/** @type {Mount<LessonController>} */
export const mount = defineView(({ el, store }, control) => {
  let shownStep = '';
  const lies = createLieButtons(store, control);
  const actions = document.createElement('div');
  const unmountActions = lessonButtons(actions, store, control.commands);
  const endMark = document.createElement('div');
  new IntersectionObserver(
    (entries) => el.toggleAttribute('data-more', !entries.at(-1)?.isIntersecting),
    { root: el, rootMargin: '24px' },
  ).observe(endMark);
  const template = (/** @type {State} */ state) => {
    const { lesson } = state;
    const text = control.lesson();
    if (lesson && lesson.problems.length > 0) {
      return html`<div class="lesson-inner">${lessonHeader(lesson, t('lesson-own-lesson'), 0, control)}
        <p class="lesson-text" role="alert">${t('lesson-cannot-open')}</p>
        ${problemList(lesson.problems)}</div>${endMark}`;
    }
    if (!lesson || !text) return nothing;
    const step = text.steps[lesson.step];
    const { heading, text: body, question, goal, trial } = step;
    const program = goal?.against ? lies(state, goal) : programPart(step, lesson, control);
    const hasButtons = stepShowsPart(state, 'timeouts') || stepShowsPart(state, 'winners');
    const tools = [hasButtons ? actions : nothing, program];
    const failure = store.run()?.report.output?.error;
    const problem = lesson.problem || (failure ? errorText(failure.error) : '');
    return html`<div class="lesson-inner">
      ${lessonHeader(lesson, text.title, text.steps.length, control)}
      <h2 id="lesson-heading" tabindex="-1" dir="auto">${heading}</h2>
      <div class="lesson-text">${renderMarkdown(body)}</div>
      ${goal ? nothing : tools}
      ${question && questionPart(question, lesson, control, store)}
      ${goal && goalPart(goal, store, { ...lesson, problem }, control, tools)}
      ${trial && trialPart(trial, store, lesson, control)}
      ${stepShowsPart(state, 'chart') ? nothing : runsPart(lesson.runSets, state, control)}
      ${lessonFooter(lesson, text.steps.length, control, store)}</div>${endMark}`;
  };
  return {
    reads: ['lesson', 'preview', 'phase', hasEnded, isWaiting],
    render: template,
    dispose: unmountActions,
    updated: ({ lesson }, before) => {
      const step = lesson ? `${lesson.name} ${lesson.step}` : '';
      // When the step changes, move the focus to the new heading, but not when the lesson first
      // opens.
      if (step && shownStep && step !== shownStep) {
        el.scrollTo(0, 0);
        // On a small screen the whole page scrolls, so reset that too, or the stage would hide the
        // heading.
        document.scrollingElement?.scrollTo(0, 0);
        document.getElementById('lesson-heading')?.focus();
      }
      shownStep = step;
      if (lesson?.runSets.length && lesson === before?.lesson) return;
      // The link that ends the run must be in view, or a paused run would seem to be stuck. Scroll
      // only if the panel has its own scroll bar, because scrolling the page would move the stage.
      if (el.scrollHeight > el.clientHeight)
        el.querySelector('.lesson-row, .lesson-runs')?.scrollIntoView({ block: 'nearest' });
      // Scroll to the outcome when the step is done, or after a typed line of code or a move,
      // whose feedback is below the program or the buttons.
      if (lesson?.phase !== 'done' && !el.querySelector('.missing-line, .winners')) return;
      // If the outcome is higher than the panel, its beginning matters most.
      for (const part of el.querySelectorAll('.outcome, .outcome-head'))
        part.scrollIntoView({ block: 'nearest' });
    },
  };
});
