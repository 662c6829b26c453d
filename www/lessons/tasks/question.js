// Implements the question task, in which the user picks an answer or types a number, and then sees
// the correct answer.

import { least, min } from 'd3-array';
import { html, nothing } from 'lit';
import { toString } from 'mdast-util-to-string';
import { formatNumber, t } from '../../i18n/index.js';
import { renderMarkdown } from '../../markdown/render.js';
import { truncateForQuote } from '../../markdown/source.js';
import { requestErrorText } from '../../i18n/core-texts.js';
import { splitNamedMoment } from '../../scenario/text.js';
import {
  choiceList,
  numberAttribute,
  parseChoices,
  requiredAttribute,
  splitAtRule,
  textBeforeList,
} from '../directives.js';
import { answerButton, taskFeedback, taskText, watchPart } from './templates.js';
import { answerField, readNumbers } from './typed-answer.js';

/** @import { Directives } from 'mdast-util-directive' */
/** @import { ReportProblem } from '../../markdown/parse.js' */
/** @import { QuestionAnswer } from '../../pkg/types.js' */
/** @import { Core } from '../check.js' */
/** @import { LessonController } from '../controller.js' */
/** @import { Choice } from '../directives.js' */
/** @import { Task, TaskKind } from './kind.js' */

/**
 * @typedef {object} QuestionFields
 * @property {string} ask the question for the core, in the syntax of docs/lessons.md; empty if the
 *   author gives the answer
 * @property {string} authorAnswer the author's answer: a number, or the index of a choice, counted
 *   from 1
 * @property {number} tolerance by how much a typed number may differ from the correct answer and
 *   still count as right
 * @property {Choice[]} answers the choices; empty if the user types a number
 */
/** @typedef {Task & QuestionFields} Question */

/** @type {TaskKind<QuestionFields>} */
export const question = {
  directive: 'question',
  parse,
  checkAnswer,
  firstPhase: 'asking',
  render,
  status: (_, { state }) => state().problem,
  outcome,
  reveal: (task, control) => giveAnswer(task, control, null),
};

/**
 * @param {Directives} node
 * @param {import('../parse.js').Step} _
 * @param {ReportProblem} report
 */
function parse(node, _, report) {
  const attributes = node.attributes ?? {};
  const allowedNames = 'answer' in attributes ? ['answer', 'tolerance'] : ['ask', 'tolerance'];
  for (const got of Object.keys(attributes).filter((name) => !allowedNames.includes(name))) {
    const allowed = 'ask, answer, tolerance';
    report(node, t('lesson-problem-value', { name: ':::question', got, allowed }));
  }
  const { explanation } = splitAtRule(node);
  const tolerance = Math.abs(numberAttribute(node, 'tolerance', report));
  const question = { ask: '', authorAnswer: '', tolerance };
  if (
    'answer' in attributes ||
    ('ask' in attributes && 'tolerance' in attributes && !choiceList(node))
  ) {
    if (explanation.length === 0) report(node, t('lesson-problem-number-explanation'));
    const number =
      'answer' in attributes
        ? { authorAnswer: String(numberAttribute(node, 'answer', report)) }
        : { ask: requiredAttribute(node, 'ask', report) };
    return { ...question, ...number, answers: [] };
  }
  if ('tolerance' in attributes && !('ask' in attributes))
    report(node, t('lesson-problem-attribute', { part: node.name, name: 'ask' }));
  const choiceFields =
    'ask' in attributes
      ? { ask: requiredAttribute(node, 'ask', report), answers: parseChoices(node, report) }
      : parseMarkedChoices(node, report);
  if (choiceFields.answers.length < 2) report(node, t('lesson-problem-answers'));
  for (const { value, label, explanation: choiceExplanation } of choiceFields.answers) {
    const name = 'ask' in attributes ? value : toString(label);
    if (choiceExplanation.length + explanation.length === 0)
      report(node, t('lesson-problem-explanation', { value: name }));
  }
  return { ...question, ...choiceFields, text: textBeforeList(node) };
}

/**
 * Parses the choices of a question whose answer the lesson's author gives. In the Markdown list,
 * `[x]` marks the right choice and `[ ]` the others.
 * @param {Directives} node
 * @param {ReportProblem} report
 */
function parseMarkedChoices(node, report) {
  const items = (choiceList(node)?.children ?? []).map((item, index) => {
    const [first, ...explanation] = item.children;
    const [start, ...rest] = first?.type === 'paragraph' ? first.children : [];
    const [, mark, value = ''] = /^\[([\sx])\]\s*(.*)$/is.exec(toString(start)) ?? [];
    if (!mark) report(item, t('lesson-problem-mark', { got: truncateForQuote(toString(first)) }));
    const label = [{ type: /** @type {const} */ ('text'), value }, ...rest];
    return { mark, choice: { value: String(index + 1), label, explanation } };
  });
  const right = items.filter(({ mark }) => mark?.trim());
  if (right.length !== 1 && items.length > 0 && items.every(({ mark }) => mark))
    report(node, t('lesson-problem-marks', { got: right.length }));
  return { answers: items.map(({ choice }) => choice), authorAnswer: right[0]?.choice.value ?? '' };
}

/**
 * Returns the numbers that a choice or a typed text can mean.
 * @param {Question} question
 * @param {string} text
 */
const numbersIn = ({ ask }, text) =>
  readNumbers(text, ask.trim().startsWith('percent') ? 'percentage' : 'number');

/**
 * Returns how far a choice or a typed text is from the answer.
 * @param {Question} question
 * @param {string} text
 * @param {string | null} answer
 * @returns {number | undefined} undefined unless both are numbers that differ by at most the tolerance
 */
function errorWithinTolerance(question, text, answer) {
  const { tolerance } = question;
  // Allow for floating-point error: 0.4 - 0.3 is slightly more than 0.1.
  const rounding = 4 * Number.EPSILON * (Math.abs(Number(answer)) + tolerance);
  const errors = numbersIn(question, text).map((number) => Math.abs(number - Number(answer)));
  return min(errors.filter((error) => error <= tolerance + (tolerance && rounding)));
}

/**
 * Returns the correct answer to a question. If the author gave none, the core computes it. A
 * computed number is mapped to the nearest choice within the tolerance.
 * @param {Question} question
 * @param {string} scenario
 * @param {Pick<Core, 'ask'>} core
 * @returns {Promise<QuestionAnswer>}
 */
export async function findCorrectAnswer(question, scenario, core) {
  const { ask, authorAnswer, answers } = question;
  if (authorAnswer) return { answer: authorAnswer, scenario: null, runs: [] };
  const result = await core.ask(ask, scenario);
  const nearest = least(answers, ({ value }) =>
    errorWithinTolerance(question, value, result.answer),
  );
  return { ...result, answer: nearest?.value ?? result.answer };
}

/**
 * Whether the user's guess is correct: the right choice, or a number within the tolerance.
 * @param {Question} question
 * @param {string | null} guess
 * @param {string | null} answer
 */
export const isCorrectAnswer = (question, guess, answer) =>
  question.answers.length > 0
    ? guess === answer
    : errorWithinTolerance(question, guess ?? '', answer) !== undefined;

/**
 * @param {Question} task
 * @param {string} scenario
 * @param {Core} core
 * @returns {Promise<string | null>}
 */
async function checkAnswer(task, scenario, core) {
  if (task.authorAnswer) return null;
  const choices = task.answers.map(({ value }) => value);
  const { answer } = await findCorrectAnswer(task, scenario, core);
  if (choices.length === 0)
    return numbersIn(task, answer).length === 0
      ? t('lesson-problem-number', { name: 'ask', got: answer })
      : null;
  if (choices.includes(answer)) return null;
  return t('lesson-problem-answer-missing', { answer, choices: choices.join(', ') });
}

/**
 * Records the user's guess, and plays the step's run. The run starts without waiting for the
 * correct answer, which may require a download or a search. If the answer comes with a run of its
 * own, such as a counterexample, that run plays next. If the user was asked to predict the step's
 * run, the verdict waits until that run ends. It also waits if the step follows a node, because the
 * explanation may refer to the table of that node's messages.
 * @param {Question} task
 * @param {LessonController} control
 * @param {string | null} guess null if the presenter reveals the answer without a guess
 */
export async function giveAnswer(task, control, guess) {
  const { store, state, step, update, showRun } = control;
  const scenario = splitNamedMoment(step().scenario).plain;
  if (state().phase !== 'asking') return;
  update({ guess, phase: 'playing', problem: '' });
  const hasMovedOn = control.watchForMovingOn();
  const finding = findCorrectAnswer(task, scenario, control.core()).catch(requestErrorText);
  // If the user answered before the step's run was ready, it must be opened again.
  const isComputed = state().runs.length === step().show.worlds.length;
  if (store.state().phase === 'ready' && isComputed) control.play();
  else await showRun(scenario, true);
  const result = await finding;
  if (hasMovedOn()) return;
  if (typeof result === 'string') return update({ phase: 'asking', problem: result });
  const { answer, runs } = result;
  // If the question is about many runs, keep showing the step's own run until the user picks one of
  // the others in the chart.
  const answerScenario = runs.length === 0 ? result.scenario : null;
  if (answerScenario && answerScenario !== scenario) await showRun(answerScenario, true);
  if (hasMovedOn()) return;
  const waits = answerScenario ? answerScenario === scenario : step().show.follow !== null;
  update({ answer, runSets: runs, phase: waits ? 'playing' : 'done' });
}

/**
 * Renders the field for a number. If the author's answer is not a fraction, a percentage is refused,
 * because "25 %" could stand for 25 or for 0.25.
 * @param {Question} task
 * @param {LessonController} control
 * @param {(guess: string) => unknown} choose
 */
const numberField = (task, control, choose) =>
  answerField(control, {
    name: 'number',
    hint: t('lesson-number'),
    isReadable: (text) =>
      readNumbers(text, Number(task.authorAnswer) > 1 ? 'plain' : 'number').length > 0,
    type: (guess) => control.update({ guess }),
    submit: choose,
  });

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
 * The label of the choice with this value, or undefined if the user types a number.
 * @param {Question} task
 * @param {string | null} value
 */
function choiceLabel({ answers }, value) {
  const choice = answers.find((one) => one.value === value);
  return choice && renderMarkdown(choice.label);
}

/**
 * Renders the verdict and the explanation. Unless the user was right, it names the correct answer.
 * @param {Question} task
 * @param {LessonController} control
 */
function outcome(task, { state }) {
  const { guess, answer } = state();
  const chosenAnswer = task.answers.find(({ value }) => value === (guess ?? answer));
  const explanation = renderMarkdown([...(chosenAnswer?.explanation ?? []), ...task.explanation]);
  if (guess !== null && isCorrectAnswer(task, guess, answer))
    return taskFeedback(true, t('lesson-right'), explanation);
  const verdict = t(guess === null ? 'lesson-answer-is' : 'lesson-wrong');
  const label = choiceLabel(task, answer) ?? correctNumberText(task, answer);
  return taskFeedback(false, html`${verdict}: <bdi>${label}</bdi>`, explanation);
}

/**
 * Renders the question with its choices, or afterwards with the user's answer.
 * @param {Question} task
 * @param {LessonController} control
 * @param {unknown} tools
 */
function render(task, control, tools) {
  const { phase, guess } = control.state();
  if (phase !== 'asking') {
    const givenAnswer = html`<p class="lesson-guess" tabindex="-1"
      >${t('lesson-your-guess')}: <bdi>${choiceLabel(task, guess) ?? guess}</bdi></p>`;
    return html`${taskText(task)}${guess === null ? nothing : givenAnswer}${tools}
      ${phase === 'playing' ? watchPart(control) : nothing}`;
  }
  const choose = (/** @type {string} */ value) => giveAnswer(task, control, value);
  const buttons = task.answers.map(({ value, label }) =>
    answerButton(renderMarkdown(label), { value }, () => choose(value)),
  );
  const choices = html`<ul class="answers" aria-labelledby="lesson-question">${buttons}</ul>`;
  return html`${taskText(task)}${buttons.length > 0 ? choices : numberField(task, control, choose)}`;
}
