// Parses a lesson: Markdown with directives for runs and tasks, as described in docs/lessons.md.

import { toString } from 'mdast-util-to-string';
import { t } from '../i18n/index.js';
import { sourceLine, parseMarkdown } from '../markdown/parse.js';
import { preprocessSource, truncateForQuote } from '../markdown/source.js';
import { readAttributes, requiredAttribute, splitAtRule } from './directives.js';
import { DEFAULT_SHOW, parseRemark, withDirective } from './show.js';
import { TASK_KINDS } from './tasks/index.js';

/** @import { Directives } from 'mdast-util-directive' */
/** @import { Heading, Nodes, RootContent } from 'mdast' */
/** @import { Problem } from '../store/lesson-state.js' */
/** @import { Remark } from '../store/rules.js' */
/** @import { Show } from './show.js' */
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
 * @property {string} draw the ranges from which that scenario's settings are drawn, or empty
 * @property {number} runLine the source line of the `::run` directive
 * @property {Show} show
 * @property {Remark[]} remarks
 * @property {import('./tasks/kind.js').Task | null} task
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

/** What an author meant as a directive: two colons, or a name before `{…=` with too few of them. */
const DIRECTIVE_ATTEMPT =
  /^[\s>*+\u200B-]*(?::\s?:|:[a-z]{2,}(?:[[{]|\s*$)|[:;]*[a-z]{2,} ?\{[\w-]+=)/i;
const HEADING_ATTEMPT = /^##\p{L}/u;

/**
 * Finds the lines that look like a directive or a step's heading, but were parsed as text.
 * @param {Nodes} node
 * @param {string[]} lines the source
 * @returns {Problem[]}
 */
function findMistypedLines(node, lines) {
  // The label of a directive is a paragraph too.
  if (Object(node.data).directiveLabel) return [];
  if (node.type !== 'paragraph' && node.type !== 'tableRow')
    return 'children' in node ? node.children.flatMap((one) => findMistypedLines(one, lines)) : [];
  const first = sourceLine(node);
  return lines.slice(first - 1, node.position?.end.line).flatMap((content, index) => {
    const kind = HEADING_ATTEMPT.test(content) ? 'heading' : 'part';
    if (kind === 'part' && !DIRECTIVE_ATTEMPT.test(content)) return [];
    const got = truncateForQuote(content.trim());
    return { line: first + index, problem: t(`lesson-problem-mistyped.${kind}`, { got }) };
  });
}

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
  problems.push(...findMistypedLines(tree, markdown.split('\n')));
  /** @type {Lesson} */
  const lesson = { title: '', summary: '', steps: [], formulas };
  /** @type {[Step, Directives][]} */
  const tasks = [];
  for (const node of tree.children) {
    const step = lesson.steps.at(-1);
    if (node.type === 'heading' && node.depth === 1) lesson.title = toString(node);
    else if (node.type === 'heading' && node.depth === 2) lesson.steps.push(emptyStep(node, step));
    else if (step && node.type === 'containerDirective' && node.name !== 'run')
      tasks.push([step, node]);
    else if (step) addToStep(step, node, report);
    else if (node.type.endsWith('Directive')) report(node, t('lesson-problem-outside-step'));
    else lesson.summary = toString(node);
  }
  for (const [step, node] of tasks) addTask(step, node, report);
  problems.sort((one, other) => one.line - other.line);
  if (!lesson.title) report(tree, t('lesson-problem-no-title'));
  if (lesson.steps.length === 0) report(tree, t('lesson-problem-no-steps'));
  if (lesson.steps.length > STEPS_MAX)
    report(tree, t('lesson-problem-many-steps', { max: STEPS_MAX }));
  for (const step of lesson.steps) {
    step.scenario = scenarios.get(step.runLine) ?? step.scenario;
    if (!step.scenario) problems.push({ line: step.line, problem: t('lesson-problem-no-run') });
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
  draw: previousStep?.draw ?? '',
  runLine: previousStep?.runLine ?? 1,
  show: previousStep?.show ?? DEFAULT_SHOW,
  remarks: [],
  task: null,
});

/**
 * Parses the task of a step whose other directives have been read.
 * @param {Step} step
 * @param {Directives} node
 * @param {ReportProblem} report
 */
function addTask(step, node, report) {
  const kind = TASK_KINDS.find(
    ({ directive, accepts }) => directive === node.name && (accepts?.(node, step) ?? true),
  );
  if (!kind) report(node, t('lesson-problem-unknown', { name: `:::${node.name}` }));
  else if (step.task) report(node, t('lesson-problem-both'));
  else
    step.task = {
      kind,
      line: sourceLine(node),
      ...splitAtRule(node),
      ...kind.parse(node, step, report),
    };
}

/**
 * @param {Step} step
 * @param {RootContent} node
 * @param {ReportProblem} report
 */
function addToStep(step, node, report) {
  if (node.type !== 'leafDirective' && node.type !== 'containerDirective') {
    step.text.push(node);
  } else if (node.name === 'run') {
    step.scenario = requiredAttribute(node, 'scenario', report);
    step.draw = readAttributes(node, ['scenario', 'draw'], report).attributes.draw ?? '';
    step.runLine = sourceLine(node);
    if (step.show.line < step.line) step.show = DEFAULT_SHOW;
  } else if (node.name === 'show' || node.name === 'world') {
    step.show = withDirective(step, node, report);
  } else if (node.name === 'remark') {
    step.remarks.push(parseRemark(node, report));
  } else {
    report(node, t('lesson-problem-unknown', { name: `::${node.name}` }));
  }
}
