// An assignment around the editor: its task above, and its cases in place of Check.

import { html, noChange, nothing } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { until } from 'lit/directives/until.js';
import { errorText, modelText, titleOfProperty } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { drawText, problemList } from '../../markdown/draw.js';
import { lineOf, readMarkdown, typeset } from '../../markdown/parse.js';
import { readSource } from '../../markdown/source.js';
import { copyText, download, fileName } from '../../platform/browser.js';
import { assignmentOf, translated } from '../../store/assignment.js';
import { programOf, showNotice } from '../../store/state.js';
import * as icons from '../../ui/icons.js';
import { counterexample, findingsInRun, startCheck } from './check.js';

/** @import { AssignmentCase, CheckReport, Grade } from '../../pkg/types.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Problem } from '../../store/lesson-state.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */

/** A task with mistakes stays readable, as plain text below them. @param {string} text in Markdown */
function taskText(text) {
  const plain = (/** @type {Problem[]} */ problems) =>
    html`<p>${t('assignment-task-wrong')}</p>${problemList(problems)}
      <p class="assignment-plain">${text}</p>`;
  const { markdown, pictures, problems } = readSource(text);
  if (problems.length > 0) return plain(problems);
  const read = readMarkdown(markdown, pictures, (node, problem) =>
    problems.push({ line: lineOf(node), problem }),
  );
  if (problems.length > 0) return plain(problems);
  const draw = () => drawText(read.tree.children);
  // Until the formulas are typeset, and if that cannot be loaded, they are shown in TeX.
  const whole = typeset(read).then((wrong) => (wrong.length > 0 ? plain(wrong) : draw()), draw);
  return until(whole, draw());
}

/** The link has none of the reader's code and settings. @param {Store} store */
async function copyLink({ state, dispatch }) {
  const link = `${location.href.split(/[?#]/, 1)[0]}#assignment=${state().assignment.address}`;
  const isCopied = await copyText(link);
  dispatch(showNotice('COPIED', t(`assignment-link.${isCopied ? 'copied' : 'refused'}`, { link })));
}

/** @param {Store} store @param {Commands} commands */
export function assignmentTask(store, { restartAssignment }) {
  const content = assignmentOf(store.state());
  if (!content) return nothing;
  const [title, task] = [content.title, content.task].map(translated);
  const save = () => download(`${fileName(title)}.toml`, new Blob([content.source]));
  return html`<details class="assignment-task" open><summary><b><bdi>${title}</bdi></b></summary>
    <div class="assignment-text">${guard([task], () => taskText(task))}</div>
    <p class="assignment-tools">
      <button data-action="assignment-link"
        @click=${() => copyLink(store)}>${t('assignment-link')}</button>
      <button data-action="assignment-save"
        @click=${save}>${t('assignment-save')}</button>
      <button data-action="assignment-restart"
        @click=${() => restartAssignment()}>${t('assignment-restart')}</button></p></details>`;
}

/** Check shows one counterexample at a time, so a click first makes it this one.
 * @param {CheckReport} report @param {Store} store @param {Commands} commands */
function steps(report, { state, dispatch }, commands) {
  const showCounterexample = (/** @type {number} */ step) => {
    dispatch({ type: 'check', change: { report } });
    return commands.showCounterexample(step);
  };
  const withReport = { ...state(), check: { ...state().check, report } };
  return html`${counterexample(report, withReport, { ...commands, showCounterexample })}
    <p class="small">${modelText(report.model)}</p>`;
}

/** A case that the reader opens comes into sight. @param {Event} event a click on its summary */
function reveal({ currentTarget }) {
  const details = /** @type {Element} */ (currentTarget).parentElement;
  requestAnimationFrame(() => details?.scrollIntoView({ block: 'nearest' }));
}

/** @param {Grade} grade @param {AssignmentCase} graded */
function resultText({ result, runs, report, errors }, { budget }) {
  const property = report?.violation && titleOfProperty(report.violation.property);
  const sentence = t(`core-grade.${result}`, { runs, budget, property });
  return [sentence, ...errors.map(errorText)].join(' ');
}

/** @param {AssignmentCase} one @param {number} index @param {Store} store
 * @param {Commands} commands */
function caseItem(one, index, store, commands) {
  const { phase, grades, tried } = store.state().assignment;
  const grade = grades.at(index);
  const verdict = grade ? (grade.result === 'passed' ? 'held' : 'violated') : 'open';
  const name = translated(one.name);
  const progress = html`<progress max=${one.runs} value=${tried.at(index) ?? 0}
    aria-label=${name}></progress>`;
  // The case whose counterexample is on the page is open again after a visit to another tab.
  const isShown = Boolean(grade?.report) && grade?.report === store.state().check.report;
  return html`<li data-result=${grade?.result ?? 'unknown'}><details ?open=${isShown || noChange}>
    <summary @click=${reveal}>${icons.verdict[verdict]}<span><bdi>${name}</bdi>
      ${grade ? html`<span class="small">${resultText(grade, one)}</span>` : nothing}
      ${!grade && phase === 'running' ? progress : nothing}</span>
      <b>${grade?.points ?? '–'} / ${one.points}</b></summary>
    <p class="small"><code>${one.model}</code></p>
    ${grade?.report ? steps(grade.report, store, commands) : nothing}
    ${
      one.properties
        ? html`<details><summary>${t('assignment-properties')}</summary>
          <pre>${one.properties}</pre></details>`
        : nothing
    }</details></li>`;
}

/** @param {State} state @param {AssignmentCase[]} cases */
function status({ assignment: { phase, grades, program, message }, program: { text } }, cases) {
  if (phase === 'running') return t('assignment-running');
  if (grades.length === 0) return nothing;
  if (program !== text) return t('assignment-outdated');
  if (message) return message;
  const sum = (/** @type {({ points: number } | null)[]} */ all) =>
    all.reduce((total, one) => total + (one?.points ?? 0), 0);
  const hasFailed = grades.some((grade) => grade?.report);
  return html`<b>${t('assignment-points', { points: sum(grades), max: sum(cases) })}</b>
    ${hasFailed ? t('assignment-points.failed') : nothing}`;
}

/** @param {Store} store @param {Commands} commands @returns null without an assignment */
export function assignmentCases(store, commands) {
  const state = store.state();
  const content = assignmentOf(state);
  if (!content) return null;
  const isBusy = state.assignment.phase === 'running';
  const save = () =>
    download(`${fileName(translated(content.title))}.py`, new Blob([store.state().program.text]));
  const onClick = (/** @type {Event} */ { currentTarget }) =>
    isBusy
      ? commands.grade.abort()
      : startCheck(/** @type {Element} */ (currentTarget), commands.grade, store, commands);
  return html`<section class="program-check assignment" aria-label=${t('assignment-cases')}>
    <p class="check-start"><button class="primary" data-action="grade"
      @click=${onClick}>${t(isBusy ? 'check-stop' : 'assignment-grade')}</button>
      <button data-action="save-submission" @click=${save}>${t('assignment-submission')}</button></p>
    <div class="check-result" role="status">${status(state, content.cases)}</div>
    <ol class="assignment-cases" aria-label=${t('assignment-cases')}>
      ${content.cases.map((one, index) => caseItem(one, index, store, commands))}</ol>
    ${state.program.text === programOf(state) ? findingsInRun(store) : nothing}</section>`;
}
