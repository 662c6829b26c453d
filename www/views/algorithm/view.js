// The "How it works" view: what the algorithm promises, under which conditions, its steps and its
// sources. It highlights the step that the run is at.

import { html, nothing } from 'lit';
import { suffixesOf, t } from '../../i18n/index.js';
import { conditionList } from '../../ui/cost.js';
import { withGlossaryLinks } from '../../ui/glossary.js';
import { defineView } from '../../ui/view.js';
import { algorithmStepAt } from './step.js';
import { SOURCES } from '../../i18n/sources.js';
import { algorithmTitle, builtInName } from '../../i18n/core.js';
import { withParams } from '../../trace/scenario.js';
import { libraryAlgorithm } from '../../store/library.js';

/** @import { Store } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { ViewServices } from '../index.js' */
/** @import { Mount } from '../../ui/view.js' */

const ALGORITHMS = suffixesOf('about-');

/** Each question is shown `on` the pages of some algorithms, and opens a scenario of the gallery. */
const QUESTIONS = [
  { id: 'three-m', on: ['om'], file: 'three-m' },
  { id: 'counting', on: ['om'], file: 'seven-two' },
  { id: 'finished', on: ['om'], file: 'notebook-4-2' },
  { id: 'rounds', on: ['majority', 'neighbours', 'ben-or'], file: 'neighbours-cell' },
  {
    id: 'stopping',
    on: ['majority', 'neighbours'],
    file: 'neighbours-cell',
    change: { stop: 'decided' },
  },
  { id: 'coins', on: ['ben-or'], file: 'benor-cell' },
  { id: 'versions', on: ['gossip'], file: 'crash-gossip' },
  { id: 'order', on: ['gossip', 'lottery'], file: 'blockchain' },
  { id: 'confirmations', on: ['lottery'], file: 'double-spend' },
];

/** @param {string} prefix of ids @returns {string[][]} the rest of each id, and its sentence */
const sentencesOf = (prefix) => suffixesOf(prefix).map((name) => [name, t(prefix + name)]);

/** @param {string} prefix of ids @param {Store} store */
const bulletList = (prefix, store) =>
  html`<ul>${sentencesOf(prefix).map(([, text]) => html`<li>${withGlossaryLinks(text, store)}</li>`)}</ul>`;

/** @param {State} state @param {Store} store */
function shownIn(state, store) {
  const run = store.run();
  const own = state.preview?.valid?.algorithm ?? ALGORITHMS[0];
  const at =
    run && state.phase === 'ready'
      ? algorithmStepAt(run, state.t, state.description?.algorithms ?? [])
      : null;
  const algorithm = state.explainedAlgorithm ?? own;
  return { algorithm, step: at?.algorithm === algorithm ? at.step : null, own };
}

/** @param {string} algorithm @param {Store} store */
const choice = (algorithm, store) => html`<label class="algorithm-choice">
  <span class="unseen">${t('algorithm-page.choose')}</span><select class="field" @change=${(
    /** @type {Event} */ { target },
  ) =>
    store.dispatch({
      type: 'explainAlgorithm',
      algorithm: /** @type {HTMLSelectElement} */ (target).value,
    })}>${ALGORITHMS.map(
    (name) => html`<option
    value=${name} .selected=${name === algorithm}>${algorithmTitle(name)}</option>`,
  )}
  </select></label>`;

/** @param {string} algorithm @param {string | null} now @param {Store} store */
const steps = (algorithm, now, store) => html`<h3>${t('algorithm-page.steps')}</h3>
  <ol class="steps">${sentencesOf(`about-${builtInName(algorithm)}.step-`).map(
    ([step, text]) =>
      html`<li class="step ${step === now ? 'step-now' : ''}" data-step=${step}
      aria-current=${step === now ? 'step' : nothing}>${withGlossaryLinks(text, store)}${
        step === now ? html`<span class="unseen">${t('algorithm-page.now')}</span>` : nothing
      }</li>`,
  )}</ol>`;

/** @param {string} algorithm @param {ViewServices} services */
const questions = (algorithm, { commands, galleryEntries }) =>
  QUESTIONS.filter(({ on }) => on.includes(algorithm)).map(({ id, file, change }) => {
    const text = galleryEntries.find((one) => one.file === file)?.text ?? '';
    const scenario = change ? withParams(text, { ...change, title: null }) : text;
    return html`<details class="question"><summary>${t(`question-${id}`)}</summary>
      <p>${t(`question-${id}.answer`)}</p>
      <button class="ghost" data-see=${file} @click=${() =>
        commands.openRun(scenario, { play: true })}>${t(`question-${id}.see`)}</button></details>`;
  });

/** @param {State} state @param {Store} store @param {ViewServices} services */
export function algorithmPage(state, store, services) {
  const { algorithm, step, own } = shownIn(state, store);
  const sources = libraryAlgorithm(algorithm)?.sources ?? SOURCES[algorithm];
  const valid = algorithm === own ? state.preview?.valid : null;
  const answers = questions(algorithm, services);
  return html`<article class="card algorithm"><h2>${t('algorithm-page')}</h2>
    ${choice(algorithm, store)}
    <p class="algorithm-lead">${withGlossaryLinks(t(`about-${algorithm}.summary`), store)}</p>
    ${steps(algorithm, step, store)}
    <h3>${t(algorithm === 'program' ? 'algorithm-page.aims' : 'algorithm-page.guarantees')}</h3>
    ${bulletList(`about-${algorithm}.guarantee-`, store)}
    <h3>${t('algorithm-page.assumptions')}</h3>
    ${bulletList(`about-${algorithm}.assumption-`, store)}
    ${valid?.conditions.length ? html`<h4>${t('algorithm-page.here')}</h4>${conditionList(valid)}` : nothing}
    ${
      answers.length > 0
        ? html`<h3>${t('algorithm-page.questions')}</h3>
      <div class="questions">${answers}</div>`
        : nothing
    }
    <h3>${t('algorithm-page.sources')}</h3>
    <ul class="sources" lang="en">${sources.map((text) => html`<li>${text}</li>`)}</ul>
    <button class="ghost algorithm-terms" data-action="glossary" @click=${() =>
      store.dispatch({ type: 'dialog', dialog: 'glossary' })}>
      ${t('algorithm-page.glossary')}</button></article>`;
}

/** @type {Mount<ViewServices>} */
export const mount = defineView(({ store }, services) => ({
  reads: ['t', 'phase', 'preview', 'description', 'explainedAlgorithm'],
  render: (state) => algorithmPage(state, store, services),
}));
