// Shows the task of an assignment above the editor, and its test cases below.

import { sum } from 'd3-array';
import { html, nothing } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { until } from 'lit/directives/until.js';
import { errorText, propertyTitle } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { renderMarkdown, problemList } from '../../markdown/render.js';
import { sourceLine, parseMarkdown, typesetFormulas } from '../../markdown/parse.js';
import { preprocessSource } from '../../markdown/source.js';
import { copyText } from '../../platform/browser.js';
import { disclosure, linkButton } from '../../ui/buttons.js';
import { inUserLanguage } from './address.js';
import { isEditChecked } from '../checker/fault-model.js';
import { noticeAction } from '../../store/state.js';
import * as icons from '../../ui/icons.js';
import { resultLine } from '../checker/view.js';

/** @import { AssignmentCase, Grade } from '../../pkg/types.js' */
/** @import { Programs } from '../../store/commands/index.js' */
/** @import { Problem } from '../../store/lesson-state.js' */
/** @import { Check, OpenAssignment } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */

/**
 * Renders an assignment's task. If its Markdown has errors, it shows them, followed by the plain
 * text.
 * @param {string} text in Markdown
 */
function taskText(text) {
  const plainTask = (/** @type {Problem[]} */ problems) =>
    html`<p>${t('assignment-task-wrong')}</p>${problemList(problems)}
      <p class="assignment-plain" dir="auto">${text}</p>`;
  const { markdown, pictures, problems } = preprocessSource(text);
  if (problems.length > 0) return plainTask(problems);
  const parsedTask = parseMarkdown(markdown, pictures, (node, problem) =>
    problems.push({ line: sourceLine(node), problem }),
  );
  if (problems.length > 0) return plainTask(problems);
  const draw = () => renderMarkdown(parsedTask.tree.children);
  // Until the formulas are typeset, and if that cannot be loaded, they are shown in TeX.
  const typesetTask = typesetFormulas(parsedTask).then(
    (formulaProblems) => (formulaProblems.length > 0 ? plainTask(formulaProblems) : draw()),
    draw,
  );
  return until(typesetTask, draw());
}

/**
 * Copies a link to the assignment, for a lecturer who opened its file. The link omits the
 * lecturer's own code and settings.
 * @param {string} address
 * @param {Store} store
 */
async function copyLink(address, { dispatch }) {
  const link = `${location.href.split(/[?#]/, 1)[0]}#assignment=${address}`;
  const isCopied = await copyText(link);
  dispatch(
    noticeAction('COPIED', t(`assignment-link.${isCopied ? 'copied' : 'refused'}`, { link })),
  );
}

/**
 * Renders the task of an assignment, with the buttons to restart it and to copy its link.
 * @param {OpenAssignment} assignment
 * @param {Store} store
 * @param {Programs} programs
 */
export function assignmentTask(assignment, store, { restartAssignment }) {
  const { address, content, isFromFile } = assignment;
  const [title, task] = [content.title, content.task].map(inUserLanguage);
  /**
   * @param {string} name
   * @param {() => void} onClick
   */
  const button = (name, onClick) =>
    linkButton(`assignment-${name}`, t(`assignment-${name}`), onClick);
  return html`<details class="task" open><summary><bdi>${title}</bdi></summary>
    <div class="assignment-text">${guard([task], () => taskText(task))}</div>
    <p class="buttons workbench-row">${button('restart', () => restartAssignment(assignment))}
      ${isFromFile ? button('link', () => copyLink(address, store)) : nothing}</p></details>`;
}

/**
 * @param {Grade} grade
 * @param {AssignmentCase} graded
 */
function resultText({ result, runs, unjudged, report, errors }, { budget }) {
  const property = report?.heading && propertyTitle(report.heading);
  const sentence = t(`core-grade.${result}`, { runs, unjudged, budget, property });
  return [sentence, ...errors.map(errorText)].join(' ');
}

/**
 * Renders an assignment's total points. If grading ended early, shows the reason instead.
 * @param {OpenAssignment} assignment
 * @param {Check} check
 */
export function pointsLine({ content }, { grades, message }) {
  const hasPassed = grades.every((grade) => grade?.result === 'passed');
  const text = t('assignment-points', {
    points: sum(grades, (grade) => grade?.points),
    max: sum(content.cases, (testCase) => testCase.points),
  });
  return message || resultLine(hasPassed, text);
}

/**
 * Renders an assignment's test cases with their results. Clicking a failed result opens its
 * counterexample.
 * @param {OpenAssignment} assignment
 * @param {Store} store
 * @param {Programs} programs
 */
export function assignmentCases({ content }, { state, dispatch }, { showCounterexample }) {
  const grades = isEditChecked(state()) ? state().check.grades : [];
  /**
   * @param {Grade} grade
   * @param {AssignmentCase} testCase
   */
  function result(grade, testCase) {
    function show() {
      dispatch({ type: 'check', change: { report: grade.report } });
      showCounterexample();
    }
    const text = resultText(grade, testCase);
    return grade.report ? linkButton('show-case', text, show) : text;
  }
  /**
   * @param {AssignmentCase} testCase
   * @param {number} index
   */
  function item(testCase, index) {
    const grade = grades.at(index);
    const verdict = grade ? (grade.result === 'passed' ? 'held' : 'violated') : 'open';
    return html`<li data-result=${grade?.result ?? 'unknown'}>
      <span class="check-${verdict}">${icons.verdict[verdict]}</span>
      ${disclosure(
        html`<bdi>${inUserLanguage(testCase.name)}</bdi>`,
        html`<pre>${testCase.model}\n${testCase.properties}</pre>`,
      )}
      <span>${grade && result(grade, testCase)}</span>
      <b>${grade?.points ?? '–'} / ${testCase.points}</b></li>`;
  }
  return html`<ol class="assignment-cases" aria-label=${t('assignment-cases')}>
    ${content.cases.map(item)}</ol>`;
}
