// Parses a lesson: Markdown with directives for runs, questions and goals, as described in
// docs/lessons.md. The result is plain data.

import { toString } from 'mdast-util-to-string';
import { t } from '../i18n/index.js';
import { sourceLine, parseMarkdown } from '../markdown/parse.js';
import { preprocessSource, truncateForQuote } from '../markdown/source.js';
import { NODE_ACTION_PARTS, DEFAULT_SHOW } from '../store/lesson-state.js';
import { parseRemark, timeAttribute, withDirective } from './show.js';
import { parseNumber, expandRange } from './tasks.js';

/** @import { Directives } from 'mdast-util-directive' */
/** @import { Heading, List, ListItem, Paragraph, PhrasingContent, RootContent } from 'mdast' */
/** @import { Problem, Remark, Show } from '../store/lesson-state.js' */
/** @import { Formula, Positioned, ReportProblem } from '../markdown/parse.js' */

/**
 * @typedef {object} Lesson
 * @property {string} title
 * @property {string} summary one or two sentences that describe the lesson in the list of lessons
 * @property {Step[]} steps
 * @property {Formula[]} formulas all formulas in the lesson's texts
 */
/**
 * One step of a lesson, which begins at a second-level heading. The page shows one step at a time.
 * @typedef {object} Step
 * @property {string} heading
 * @property {number} line the source line of the heading
 * @property {RootContent[]} text
 * @property {string} scenario the scenario of the run that the step shows
 * @property {number} runLine the source line of the `::run` directive
 * @property {Show} show
 * @property {Remark[]} remarks
 * @property {Question | null} question
 * @property {Goal | null} goal
 * @property {Trial | null} trial
 */
/**
 * A question that the core answers on the step's run, or whose answer the author gives.
 * @typedef {object} Question
 * @property {string} ask the question for the core, in the syntax of docs/lessons.md; empty if the
 *   author gives the answer
 * @property {string} authorAnswer the author's answer: a number, or the index of a choice, counted
 *   from 1
 * @property {number} tolerance by how much a typed number may differ from the correct answer and
 *   still count as right
 * @property {number} line
 * @property {RootContent[]} text
 * @property {Choice[]} answers the choices; empty if the user types a number
 * @property {RootContent[]} explanation shown after any answer
 */
/** @typedef {{ value: string, label: PhrasingContent[], explanation: RootContent[] }} Choice */
/**
 * A lesson task in which the user changes settings, or acts on nodes, until the core answers the
 * question `want` with yes.
 * @typedef {object} Goal
 * @property {string} want a yes-or-no question about the run, in the syntax of docs/lessons.md
 * @property {number} line
 * @property {string} solution settings that reach the goal; used for validation and to reveal the
 *   solution
 * @property {RootContent[]} text the description of the task
 * @property {Setting[]} settings
 * @property {RootContent[]} successText the text that is shown once the user has solved the task
 * @property {string} against the property that the user must violate by choosing the traitors'
 *   lies; empty for a goal with settings
 * @property {string | null} [change] in a puzzle, the setting that a move changes
 * @property {number} [moves] in a puzzle, how many moves are allowed
 * @property {number} [until] the user can turn only those messages into lies that are sent up to
 *   this tick
 * @property {number} [tries] set for a goal that is deliberately unreachable: the step ends after
 *   this many attempts
 */
/**
 * A task in which the user tries every choice on all side-by-side runs of the step.
 * @typedef {{ text: RootContent[], choices: Choice[], successText: RootContent[] }} Trial
 */
/**
 * A setting that the user can change in a lesson's task: a number in a range, one of several
 * choices, or a line of code that is missing from the run's program. For the line of code, `range`
 * is null and `choices` is empty.
 * @typedef {object} Setting
 * @property {string} key
 * @property {string[] | null} range the values that the user can choose, if the setting is a number
 * @property {PhrasingContent[]} label the label that is shown if the setting is a number
 * @property {Choice[]} choices
 */

/** The errors in a lesson's text, each with its line number. */
export class LessonError extends Error {
  /** @param {Problem[]} problems */
  constructor(problems) {
    super(problems.map(({ line, problem }) => `${line}: ${problem}`).join('\n'));
    this.problems = problems;
  }
}

const STEPS_MAX = 99;

/**
 * Parses the Markdown text of a lesson.
 * @param {string} text
 * @returns {Lesson}
 * @throws {LessonError} with all errors that were found
 */
export function parseLesson(text) {
  const { markdown, scenarios, pictures, problems } = preprocessSource(text);
  if (problems.length > 0) throw new LessonError(problems);
  const report = (/** @type {Positioned} */ node, /** @type {string} */ problem) =>
    problems.push({ line: sourceLine(node), problem });
  const { tree, formulas } = parseMarkdown(markdown, pictures, report);
  /** @type {Lesson} */
  const lesson = { title: '', summary: '', steps: [], formulas };
  for (const node of tree.children) {
    const step = lesson.steps.at(-1);
    if (node.type === 'heading' && node.depth === 1) lesson.title = toString(node);
    else if (node.type === 'heading' && node.depth === 2) lesson.steps.push(emptyStep(node, step));
    else if (step) addToStep(step, node, report);
    else if (node.type.endsWith('Directive')) report(node, t('lesson-problem-outside-step'));
    else lesson.summary = toString(node);
  }
  if (!lesson.title) report(tree, t('lesson-problem-no-title'));
  if (lesson.steps.length === 0) report(tree, t('lesson-problem-no-steps'));
  if (lesson.steps.length > STEPS_MAX)
    report(tree, t('lesson-problem-many-steps', { most: STEPS_MAX }));
  for (const step of lesson.steps) {
    step.scenario = scenarios.get(step.runLine) ?? step.scenario;
    if (!step.scenario) problems.push({ line: step.line, problem: t('lesson-problem-no-run') });
    if (step.trial && step.show.worlds.length === 0)
      problems.push({ line: step.line, problem: t('lesson-problem-no-worlds') });
  }
  if (problems.length > 0) throw new LessonError(problems);
  return lesson;
}

/**
 * Creates a step for a heading. It inherits the previous step's run and display options.
 * @param {Heading} node
 * @param {Step} [previousStep]
 * @returns {Step}
 */
const emptyStep = (node, previousStep) => ({
  heading: toString(node),
  line: sourceLine(node),
  text: [],
  scenario: previousStep?.scenario ?? '',
  runLine: previousStep?.runLine ?? 1,
  show: previousStep?.show ?? DEFAULT_SHOW,
  remarks: [],
  question: null,
  goal: null,
  trial: null,
});

/** The directives that give the user a task. A step can have at most one. */
const TASK_DIRECTIVES = ['question', 'goal', 'lies', 'try'];

/**
 * @param {Step} step
 * @param {RootContent} node
 * @param {ReportProblem} report
 */
function addToStep(step, node, report) {
  if (node.type !== 'leafDirective' && node.type !== 'containerDirective') {
    step.text.push(node);
    return;
  }
  const directive = (node.type === 'containerDirective' ? ':::' : '::') + node.name;
  if (TASK_DIRECTIVES.includes(node.name) && (step.question ?? step.goal ?? step.trial)) {
    report(node, t('lesson-problem-both'));
  } else if (node.name === 'run') {
    step.scenario = requiredAttribute(node, 'scenario', report);
    step.runLine = sourceLine(node);
    if (step.show.line < step.line) step.show = DEFAULT_SHOW;
  } else if (directive === '::show' || directive === '::world') {
    step.show = withDirective(step, node, report);
  } else if (directive === '::remark') {
    step.remarks.push(parseRemark(node, report));
  } else if (directive === ':::try') {
    step.trial = {
      ...splitAtRule(node),
      text: textBeforeList(node),
      choices: parseChoices(node, report),
    };
    if (step.trial.choices.length === 0) report(node, t('lesson-problem-settings'));
  } else if (directive === ':::question') {
    step.question = parseQuestion(node, report);
  } else if (directive === ':::goal') {
    step.goal = parseGoal(node, step.show, report);
  } else if (directive === ':::lies') {
    step.goal = parseLiesGoal(node, report);
  } else {
    report(node, t('lesson-problem-unknown', { name: directive }));
  }
}

/**
 * @param {Directives} node
 * @param {string} name
 * @param {ReportProblem} report
 */
function requiredAttribute(node, name, report) {
  const value = node.attributes?.[name];
  if (!value) report(node, t('lesson-problem-attribute', { part: node.name, name }));
  return value ?? '';
}

/**
 * @param {Directives} node
 * @param {ReportProblem} report
 * @returns {Question}
 */
function parseQuestion(node, report) {
  const attributes = node.attributes ?? {};
  const allowedNames = 'answer' in attributes ? ['answer', 'tolerance'] : ['ask', 'tolerance'];
  for (const got of Object.keys(attributes).filter((name) => !allowedNames.includes(name))) {
    const allowed = 'ask, answer, tolerance';
    report(node, t('lesson-problem-value', { name: ':::question', got, allowed }));
  }
  const { text, successText: explanation } = splitAtRule(node);
  const tolerance = Math.abs(numberAttribute(node, 'tolerance', report));
  const question = { ask: '', authorAnswer: '', tolerance, line: sourceLine(node), explanation };
  if (
    'answer' in attributes ||
    ('ask' in attributes && 'tolerance' in attributes && !choiceList(node))
  ) {
    if (explanation.length === 0) report(node, t('lesson-problem-number-explanation'));
    const number =
      'answer' in attributes
        ? { authorAnswer: String(numberAttribute(node, 'answer', report)) }
        : { ask: requiredAttribute(node, 'ask', report) };
    return { ...question, ...number, text, answers: [] };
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
 * @param {Directives} node
 * @param {string} name
 * @param {ReportProblem} report
 * @returns {number} 0 if the attribute is missing
 */
function numberAttribute(node, name, report) {
  const got = node.attributes?.[name] ?? '0';
  const number = parseNumber(got);
  if (number === null) report(node, t('lesson-problem-number', { name, got }));
  return number ?? 0;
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
    const [, mark, value = ''] = /^\[([ x])\]\s*(.*)$/is.exec(toString(start)) ?? [];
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
 * @param {Directives} node
 * @param {Show} show
 * @param {ReportProblem} report
 * @returns {Goal}
 */
function parseGoal(node, show, report) {
  const settings = parseSettings(parseChoices(node, report));
  if (settings.length === 0 && !show.parts.some((part) => NODE_ACTION_PARTS.includes(part)))
    report(node, t('lesson-problem-settings'));
  const { text, successText } = splitAtRule(node);
  if (text.length === node.children.length) report(node, t('lesson-problem-reached'));
  return {
    want: requiredAttribute(node, 'want', report),
    solution: requiredAttribute(node, 'solution', report),
    line: sourceLine(node),
    text: textBeforeList(node),
    settings,
    successText,
    against: '',
    change: node.attributes?.change,
    moves: numberAttribute(node, 'moves', report),
  };
}

/**
 * @param {Directives} node
 * @param {ReportProblem} report
 * @returns {Goal}
 */
function parseLiesGoal(node, report) {
  const against = requiredAttribute(node, 'against', report);
  const tries = numberAttribute(node, 'tries', report);
  const until = timeAttribute(node, 'until', report) ?? Infinity;
  return {
    ...splitAtRule(node),
    against,
    want: `${against} is violated`,
    solution: tries > 0 ? '' : requiredAttribute(node, 'solution', report),
    settings: [],
    line: sourceLine(node),
    until,
    tries,
  };
}

/**
 * Splits a task's content at `---` into the task's text and the text shown at its end.
 * @param {Directives} node
 * @returns {{ text: RootContent[], successText: RootContent[] }}
 */
function splitAtRule({ children }) {
  const end = children.findIndex(({ type }) => type === 'thematicBreak');
  return end < 0
    ? { text: children, successText: [] }
    : { text: children.slice(0, end), successText: children.slice(end + 1) };
}

/**
 * The list that holds a task's choices: the last list before the line `---`.
 * @param {Directives} node
 * @returns {List | undefined}
 */
const choiceList = (node) => splitAtRule(node).text.findLast((child) => child.type === 'list');

/**
 * @param {Directives} node
 * @returns {RootContent[]}
 */
function textBeforeList(node) {
  const { text } = splitAtRule(node);
  const list = choiceList(node);
  return list ? text.slice(0, text.indexOf(list)) : text;
}

/**
 * Parses a task's choices. Each list item begins with its value in backticks.
 * @param {Directives} node
 * @param {ReportProblem} report
 * @returns {Choice[]}
 */
const parseChoices = (node, report) =>
  (choiceList(node)?.children ?? []).flatMap((item) => parseChoice(item, report));

/**
 * @param {ListItem} item
 * @param {ReportProblem} report
 * @returns {Choice[]}
 */
function parseChoice(item, report) {
  const [first, ...explanation] = item.children;
  const [code, ...label] = /** @type {Paragraph | undefined} */ (first)?.children ?? [];
  if (code?.type !== 'inlineCode') {
    report(item, t('lesson-problem-backticks'));
    return [];
  }
  return [{ value: code.value, label, explanation }];
}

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
