// Implements the worksheet task, in which the user works out a list of blanks by hand and types
// each answer. The core computes the solutions, and lessons/exercise.js puts them into the state
// before the task is shown.

import { html, nothing } from 'lit';
import { toString } from 'mdast-util-to-string';
import { formatList, formatNumber, t } from '../../i18n/index.js';
import { renderMarkdown } from '../../markdown/render.js';
import { button } from '../../ui/buttons.js';
import { replaceMarkup } from '../../ui/values.js';
import { parseChoices, readAttributes, textBeforeList } from '../directives.js';
import { percentText } from '../exercise.js';
import { taskFeedback } from './templates.js';
import { answerField, readLetters, readNumbers, withoutCountedNoun } from './typed-answer.js';

/** @import { Solution } from '../../pkg/types.js' */
/** @import { Exercise, LessonState } from '../../store/lesson-state.js' */
/** @import { LessonController } from '../controller.js' */
/** @import { Choice } from '../directives.js' */
/** @import { Task, TaskKind } from './kind.js' */

/** @typedef {{ blanks: Choice[] }} WorksheetFields the `value` of a blank is its name in the core */
/** @typedef {Task & WorksheetFields} Worksheet */

/** A probability or a time may differ from the solution by this fraction of it. */
const TOLERANCE = 0.01;

/**
 * The task's state: what the user has answered for each blank so far, or null if it was revealed.
 * @type {(lesson: LessonState) => (string | null)[]}
 */
const answersOf = ({ taskState }) => taskState;

/** @type {(lesson: LessonState) => Exercise} */
const exerciseOf = ({ exercise }) => /** @type {Exercise} */ (exercise);

/**
 * Whether a typed text is the right answer.
 * @param {Solution} solution
 * @param {string | null} text
 */
export function isRight({ kind, answer }, text) {
  if (kind === 'letters') return readLetters(text ?? '') === answer;
  const tolerance = kind === 'count' ? 0 : TOLERANCE * Number(answer);
  return readNumbers(text ?? '', kind).some((number) => Math.abs(number - +answer) <= tolerance);
}

/**
 * Updates the answers or the text in the field, and saves both for the next visit.
 * @param {Worksheet} task
 * @param {LessonController} control
 * @param {Partial<LessonState>} change
 */
function record({ blanks }, { state, update, finish, saveSheet }, change) {
  update(change);
  const { taskState } = state();
  saveSheet(taskState);
  if (taskState.length === blanks.length) finish();
}

/**
 * Records the answer for the current blank.
 * @param {Worksheet} task
 * @param {LessonController} control
 * @param {string | null} text null if a presenter reveals the answer
 */
export function fillBlank(task, control, text) {
  const lesson = control.state();
  const guess = (text ?? lesson.guess) === null ? null : '';
  record(task, control, { taskState: [...answersOf(lesson), text], guess, problem: '' });
}

/**
 * Renders a text of the core, with its values in colour and its decimals in the user's language.
 * @param {string} text
 */
const formula = (text) =>
  replaceMarkup(text.replaceAll(' %', '\u00a0%'), /[A-HR]|\d+\.\d+/, ([part]) =>
    part.includes('.')
      ? formatNumber(+part, { maximumFractionDigits: 20, useGrouping: false })
      : html`<b class="value value-${part.toLowerCase()}">${part}</b>`,
  );

/** @param {Solution} solution */
function answerText({ kind, answer }) {
  if (kind === 'letters') return formula([...answer].join(' '));
  if (kind === 'probability') return percentText(+answer, 3);
  if (kind === 'count') return formatNumber(+answer);
  return t('name-seconds', { seconds: formatNumber(+answer, { maximumSignificantDigits: 4 }) });
}

/**
 * Renders a blank that has been answered: the question, the verdict, the working and the explanation.
 * Each wrong letter is marked, and repeated in its row of the working.
 * @param {Choice} blank
 * @param {Solution} solution
 * @param {string | null} text
 */
function answeredBlank({ label, explanation }, solution, text) {
  const letters = solution.kind === 'letters' && text !== null ? [...readLetters(text)] : [];
  const isWrong = (/** @type {number} */ i) => i in letters && letters[i] !== solution.answer[i];
  /** @type {(letter: string, i: number) => unknown} */
  const marked = (letter, i) =>
    isWrong(i)
      ? html`<s>${letter}</s><span class="unseen"> ${t('worksheet-wrong-letter')}</span> `
      : `${letter} `;
  const rows = solution.working.map(
    (cells, i) =>
      html`<tr>${cells.map(
        (cell) => html`<td colspan=${cells.length === 1 ? 9 : nothing}>${formula(cell)}</td>`,
      )}${isWrong(i) ? html`<td>${marked(letters[i], i)}</td>` : nothing}</tr>`,
  );
  const isCorrect = isRight(solution, text);
  const verdict = isCorrect ? 'lesson-right' : text === null ? 'lesson-answer-is' : 'lesson-wrong';
  return html`<div class="lesson-question"><p>${renderMarkdown(label)}</p></div>
    <p class="lesson-guess" ?hidden=${text === null}
      >${t('lesson-your-guess')}: ${letters.length > 0 ? letters.map(marked) : text}</p>
    ${taskFeedback(
      isCorrect,
      html`${t(verdict)}: ${answerText(solution)}`,
      html`<table class="solution-working"><tbody>${rows}</tbody></table>${renderMarkdown(explanation)}`,
    )}`;
}

/**
 * Lists the blanks that have been answered. The panel scrolls to the one with `data-newest`.
 * @param {Worksheet} task
 * @param {LessonState} lesson
 */
function answeredBlanks({ blanks }, lesson) {
  const { solutions } = exerciseOf(lesson);
  const items = answersOf(lesson).map(
    (text, i, all) => html`<li tabindex="-1" ?data-newest=${i === all.length - 1}
      >${answeredBlank(blanks[i], solutions[blanks[i].value], text)}</li>`,
  );
  return items.length > 0 ? html`<ol class="solutions">${items}</ol>` : nothing;
}

/**
 * Renders the current blank, or all of them once the worksheet is done.
 * @param {Worksheet} task
 * @param {LessonController} control
 */
function render(task, control) {
  const lesson = control.state();
  const blank = task.blanks[answersOf(lesson).length];
  if (!blank) return answeredBlanks(task, lesson);
  const { solutions, header } = exerciseOf(lesson);
  const { kind, answer } = solutions[blank.value];
  const letters = header.values.map((value) => value.toUpperCase()).sort();
  const pattern = RegExp(`^[${letters.join('')}]{${answer.length}}$`);
  const plain = (/** @type {string} */ text) =>
    kind === 'count' ? withoutCountedNoun(text, toString(blank.label)) : text;
  const field = answerField(control, {
    name: `${lesson.seed} ${answersOf(lesson).length}`,
    hint: t(`worksheet-hint.${kind}`, { count: answer.length, letters: formatList(letters) }),
    isReadable: (text) =>
      kind === 'letters'
        ? pattern.test(readLetters(text))
        : readNumbers(plain(text), kind).length > 0,
    type: (guess) => record(task, control, { guess }),
    submit: (text) => fillBlank(task, control, plain(text)),
    ...(kind === 'letters' && { letters }),
  });
  return html`<div class="lesson-question" id="lesson-question"><p>${renderMarkdown(blank.label)}</p></div>
    ${field}`;
}

/**
 * Renders the score and the explanation. The score of a single blank would only repeat its verdict.
 * @param {Worksheet} task
 * @param {LessonController} control
 */
function outcome({ blanks, explanation }, { state }) {
  if (blanks.length === 1 && explanation.length === 0) return nothing;
  const { solutions } = exerciseOf(state());
  const right = answersOf(state()).filter((text, i) => isRight(solutions[blanks[i].value], text));
  const score = t('worksheet-score', { right: right.length, count: blanks.length });
  const heading = state().guess === null ? t('worksheet-done') : score;
  return taskFeedback(right.length === blanks.length, heading, renderMarkdown(explanation));
}

/**
 * Renders the button that clears a finished worksheet.
 * @param {LessonController} control
 */
export const startOverButton = ({ state, go }) =>
  state().phase === 'done' &&
  button('lesson-again', t('lesson-again'), () => go(state().step), 'ghost');

/** @type {TaskKind<WorksheetFields>} */
export const worksheet = {
  directive: 'worksheet',
  parse(node, step, report) {
    readAttributes(node, ['ask'], report);
    const blanks = parseChoices(node, report);
    if (blanks.length === 0) report(node, t('worksheet-no-blanks'));
    step.text.push(...textBeforeList(node));
    return { blanks, text: [] };
  },
  blanks: ({ blanks }) => blanks,
  firstPhase: 'asking',
  initialState: [],
  rules: (_, { phase }) => ({ hidesAnswers: phase !== 'done' }),
  openRun(task, control) {
    const saved = control.savedSheet();
    const taskState = saved?.answers.slice(0, task.blanks.length);
    if (saved) record(task, control, { taskState, guess: saved.guess });
    return control.showRun(control.step().scenario, false);
  },
  material: (task, { state }) =>
    state().phase === 'done' ? nothing : answeredBlanks(task, state()),
  render,
  status: (_, { state }) => state().problem,
  outcome,
  restartButton: (_, control) => !control.step().draw && startOverButton(control),
  reveal: async (task, control) => fillBlank(task, control, null),
};
