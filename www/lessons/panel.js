// The open lesson beside the run: one step at a time, with its question or its goal.

import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { errorText } from '../i18n/core.js';
import { strings } from '../i18n/strings.js';
import { hasPart } from '../store/state.js';
import { copier } from '../ui/clipboard.js';
import * as icons from '../ui/icons.js';
import { fullName } from '../ui/node-names.js';
import { defineView } from '../ui/view.js';
import { accusePart } from './accuse.js';
import { homeworkCode } from './homework.js';
import { createLies } from './lies.js';
import { drawText } from './markdown.js';
import { programPart } from './program.js';
import { LESSONS } from './texts.js';

/** @import { LessonState, Problem } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Mount } from '../ui/view.js' */
/** @import { LessonControl } from './control.js' */
/** @import { Choice, Goal, Question, Setting } from './parse.js' */

const words = strings.teaching;

/** @param {LessonState} lesson @param {string} title @param {number} steps
 * @param {LessonControl} control */
function head({ name, packed, step }, title, steps, control) {
  const { lessons } = strings;
  return html`<header class="lesson-head">
    <p class="kicker">${packed ? title : lessons.numbered(LESSONS.indexOf(name) + 1)}</p>
    <p class="lesson-place" role="img" aria-label=${lessons.place(step + 1, steps)}>${Array.from(
      { length: steps },
      (_, place) =>
        html`<span class=${place <= step ? 'lesson-mark lesson-mark-on' : 'lesson-mark'}></span>`,
    )}</p>
    <button class="plain icon-only" aria-label=${lessons.close} title=${lessons.close}
      data-action="close-lesson" @click=${control.close}>${icons.close}</button></header>`;
}

/** The mistakes in the text of a lesson. @param {readonly Problem[]} problems */
export const problemList = (problems) =>
  html`<ul class="lesson-problems">${problems.map(
    ({ line, problem }) => html`<li>
    <b>${strings.teaching.line(line)}</b> ${problem}</li>`,
  )}</ul>`;

/** @param {Choice} choice @param {LessonState} lesson @param {LessonControl} control */
function answerButton({ value, label }, { guess, phase }, control) {
  const chosen = value === guess;
  return html`<li><button class="answer ${chosen ? 'answer-chosen' : ''}" data-answer=${value}
    ?disabled=${phase !== 'asking' && !chosen} aria-pressed=${chosen ? 'true' : 'false'}
    @click=${() => control.answer(value)}><span>${drawText(label)}</span>${
      chosen ? html`<small>${strings.lessons.yourGuess}</small>` : nothing
    }</button></li>`;
}

/** The explanation of the answer, after the run has shown it.
 * @param {Question} question @param {LessonState} lesson */
function verdictOn({ answers }, { guess, answer }) {
  const chosen = answers.find(({ value }) => value === (guess ?? answer));
  const right = guess === null || guess === answer;
  return html`<div class="outcome ${right ? 'outcome-right' : 'outcome-wrong'}">
    <p class="outcome-head">${right ? icons.verdict.held : icons.verdict.violated}${
      guess === null ? words.answerIs : right ? strings.lessons.right : strings.lessons.wrong
    }</p>${
      guess === null ? html`<p><b>${drawText(chosen?.label ?? [])}</b></p>` : nothing
    }${drawText(chosen?.explanation ?? [])}</div>`;
}

/** Small screens have no timeline to play a run with. @param {Store} store @param {string} look */
function playButton(store, look) {
  const { playing } = store.state();
  return html`<button class="${look} narrow-only" data-action="lesson-play"
    @click=${() => store.dispatch({ type: 'play', on: !playing })}>${
      playing ? strings.pause : strings.play
    }</button>`;
}

/** Shown while a run plays to its end. @param {Store} store */
function watchPart(store) {
  const { lessons } = strings;
  const toEnd = () => store.dispatch({ type: 'seek', t: store.state().ticks });
  return html`<p class="lesson-row"><span class="quiet">${lessons.watch}</span>
    ${playButton(store, 'plain link')}
    <button class="plain link" data-action="to-end" @click=${toEnd}>${lessons.toEnd}</button></p>`;
}

/** @param {Question} question @param {LessonState} lesson @param {LessonControl} control
 * @param {Store} store */
function questionPart(question, lesson, control, store) {
  const { lessons } = strings;
  const { phase } = lesson;
  return html`<div class="lesson-question" id="lesson-question">${drawText(question.text)}</div>
    <ul class="answers" aria-labelledby="lesson-question">${question.answers.map((one) =>
      answerButton(one, lesson, control),
    )}</ul>
    ${phase === 'asking' ? html`<p class="quiet small">${lessons.choose}</p>` : nothing}
    ${phase === 'playing' ? watchPart(store) : nothing}
    <div role="status">${phase === 'done' ? verdictOn(question, lesson) : lesson.problem}</div>`;
}

/** Says which result counts, if the task was done before.
 * @param {Question | null} question @param {LessonState} lesson */
function earlierResult(question, { tasks, results, step, phase, guess }) {
  const result = results[tasks.find((task) => task.step === step)?.id ?? ''];
  const isOpen = phase === 'asking' || phase === 'trying';
  if (!result || (!isOpen && result.given !== null && (!question || result.given === guess))) {
    return nothing;
  }
  const label = question?.answers.find(({ value }) => value === result.given)?.label ?? [];
  return html`<p class="quiet small" data-figure="earlier">${
    result.given === null ? words.wasShown : question ? words.firstCounts : words.wasReached
  }${drawText(label)}</p>`;
}

/** @param {Setting} setting @param {string} now @param {LessonControl} control */
function stepper({ key, range, label }, now, control) {
  const { min, max } = /** @type {{ min: number, max: number }} */ (range);
  const value = Number(now);
  const by = (/** @type {number} */ step) => () => control.change({ [key]: String(value + step) });
  return html`<div class="stepper" role="group" aria-labelledby="setting-${key}">
    <span id="setting-${key}">${drawText(label)}</span>
    <button class="tool" data-step="${key}-less" aria-label=${strings.lessons.less}
      ?disabled=${value <= min} @click=${by(-1)}>${icons.minus}</button>
    <output class="stepper-value">${value}</output>
    <button class="tool" data-step="${key}-more" aria-label=${strings.lessons.more}
      ?disabled=${value >= max} @click=${by(1)}>${icons.plus}</button></div>`;
}

/** @param {Setting} setting @param {string} now @param {LessonControl} control */
const choices = ({ key, choices: all }, now, control) =>
  html`<ul class="answers">${all.map(
    ({ value, label }) => html`<li><button class="answer ${
      value === now ? 'answer-chosen' : ''
    }" data-answer="${key}=${value}"
    aria-pressed=${value === now ? 'true' : 'false'}
    @click=${() => control.change({ [key]: value })}>
    <span>${drawText(label)}</span></button></li>`,
  )}</ul>`;

/** Who is faulty now, because this can change with the settings. @param {State} state */
function faultyNow(state) {
  const { preview, bad, phase, hideTraitors } = state;
  if (phase !== 'ready' || bad.length === 0 || hideTraitors) return nothing;
  const names = bad.map((node) => fullName(state, node)).join(', ');
  const { traitors, faulty } = strings.lessons;
  return html`<p class="quiet small" data-figure="faulty">${(preview?.valid?.traits.commander
    ? traitors
    : faulty)(names)}</p>`;
}

/** @param {Goal} goal @param {Store} store @param {LessonState} lesson
 * @param {LessonControl} control @param {unknown} program */
function goalPart(goal, store, lesson, control, program) {
  const { lessons } = strings;
  const { preview } = store.state();
  const tried = Object.keys(lesson.settings).length > 0;
  const now = (/** @type {string} */ key) =>
    lesson.settings[key] ?? preview?.valid?.values[key] ?? '';
  return html`<div class="lesson-question">${drawText(goal.text)}</div>
    ${program}
    ${goal.settings
      .filter(({ range, choices: all }) => range || all.length > 0)
      .map((one) => (one.range ? stepper : choices)(one, now(one.key), control))}
    ${tried && !goal.against ? faultyNow(store.state()) : nothing}
    ${lesson.phase === 'playing' ? watchPart(store) : nothing}
    <div role="status">${
      lesson.phase === 'done'
        ? html`<div class="outcome outcome-right">
        <p class="outcome-head">${icons.verdict.held}${lessons.reached}</p>${drawText(
          goal.reached,
        )}</div>`
        : tried && lesson.phase === 'trying'
          ? html`<p class="outcome outcome-wrong">${lesson.problem || lessons.notYet}</p>`
          : nothing
    }</div>`;
}

/** The code that a student sends to the lecturer. The page never writes into these fields.
 * @param {LessonState} lesson @param {(() => void) | null} startAgain
 * @param {(text: string) => Promise<boolean>} copyText */
function homeworkPart({ name, tasks, results }, startAgain, copyText) {
  const write = async (/** @type {Event} */ { currentTarget }) => {
    const form = /** @type {HTMLElement} */ (currentTarget).closest('.homework');
    const [who, code] = /** @type {NodeListOf<HTMLInputElement>} */ (
      form?.querySelectorAll('input')
    );
    if (!who.value.trim()) return who.focus();
    code.value = homeworkCode({ name, who: who.value.trim(), results });
    code.select();
    await copyText(code.value);
  };
  const done = tasks.filter(({ id }) => results[id]).length;
  return html`<div class="homework"><p>${words.tasksDone(done, tasks.length)}</p>
    <label>${words.yourName} <input class="field" autocomplete="name" maxlength="80"></label>
    <button class="primary" data-action="homework-code" @click=${write}>${words.makeCode}</button>
    <label>${words.code} ${keyed(results, html`<input class="field" readonly>`)}</label>
    <p class="quiet small">${words.codeNote}</p>
    ${
      startAgain &&
      html`<button class="plain link" data-action="lesson-start-again"
      @click=${startAgain}>${words.startAgain}</button>`
    }</div>`;
}

/** @param {LessonState} lesson @param {number} steps @param {LessonControl} control
 * @param {Store} store */
function foot({ step, phase }, steps, control, store) {
  const { lessons } = strings;
  const next = control.next();
  const last = step === steps - 1;
  const go = last ? () => next && control.open(next, 0) : () => control.go(step + 1);
  const text = last ? lessons.nextLesson : phase === 'done' ? lessons.next : lessons.skip;
  return html`<footer class="lesson-foot">
    ${
      step > 0
        ? html`<button class="ghost" data-action="lesson-back"
      @click=${() => control.go(step - 1)}>${lessons.back}</button>`
        : nothing
    }
    ${phase === 'trying' || phase === 'accusing' ? playButton(store, 'ghost') : nothing}
    ${
      phase === 'done'
        ? html`<button class="ghost" data-action="lesson-again"
      @click=${control.playAgain}>${lessons.again}</button>`
        : nothing
    }
    ${
      last && !next
        ? nothing
        : html`<button data-action="lesson-next"
      class=${phase === 'done' ? 'primary' : 'ghost'} @click=${go}>${text}</button>`
    }</footer>`;
}

/** @type {Mount<LessonControl & { edit: () => void }>} */
export const mount = defineView(({ el, store }, control) => {
  let shown = '';
  const copyText = copier(navigator);
  const lies = createLies(store, control);
  const template = (/** @type {State} */ state) => {
    const { lesson } = state;
    const text = control.lesson();
    if (lesson && lesson.problems.length > 0) {
      return html`<div class="lesson-inner">${head(lesson, strings.teaching.ownLesson, 0, control)}
        <p class="lesson-text" role="alert">${strings.teaching.cannotOpen}</p>
        ${problemList(lesson.problems)}
        <div><button data-action="edit-lesson" @click=${control.edit}>${
          strings.teaching.correct
        }</button></div></div>`;
    }
    if (!lesson || !text) return nothing;
    const step = text.steps[lesson.step];
    const { heading, text: body, question, goal, accusation, homework } = step;
    const isPractice = hasPart(state, 'practice');
    const isMarked = !isPractice || text.steps.some((one) => one.homework);
    const program = programPart(step, lesson, control);
    const fault = store.run()?.report.output?.fault;
    const problem = lesson.problem || (fault ? errorText(fault.error) : '');
    return html`<div class="lesson-inner">${head(lesson, text.title, text.steps.length, control)}
      <h2 id="lesson-heading" tabindex="-1">${heading}</h2>
      <div class="lesson-text">${drawText(body)}</div>
      ${goal ? nothing : program}
      ${question ? questionPart(question, lesson, control, store) : nothing}
      ${
        goal
          ? goalPart(
              goal,
              store,
              { ...lesson, problem },
              control,
              goal.against ? lies(state) : program,
            )
          : nothing
      }
      ${accusation ? accusePart(accusation, store) : nothing}
      ${isMarked && !lesson.editing ? earlierResult(question, lesson) : nothing}
      ${homework ? homeworkPart(lesson, isPractice ? control.startAgain : null, copyText) : nothing}
      ${foot(lesson, text.steps.length, control, store)}</div>`;
  };
  const reads = /** @type {const} */ (['lesson', 'preview', 'playing', 'phase', 'hideTraitors']);
  return {
    reads: [...reads],
    render: template,
    updated: ({ lesson }) => {
      const step = lesson ? `${lesson.name} ${lesson.step}` : '';
      // After a step, the focus goes to the new heading. It does not move when the lesson opens, or
      // while somebody writes the lesson.
      if (step && shown && step !== shown && !lesson?.editing) {
        el.scrollTo(0, 0);
        el.ownerDocument.getElementById('lesson-heading')?.focus();
      }
      shown = step;
      // The answer to a line of a program stands below the whole program.
      if (lesson?.phase !== 'done' && !el.querySelector('.missing-line')) return;
      el.querySelector('.outcome')?.scrollIntoView({ block: 'nearest' });
    },
  };
});
