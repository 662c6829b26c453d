// The "How it works" view: what the algorithm promises, under which conditions, its steps and its
// sources. It highlights the step that the run is at.

import { html, nothing } from 'lit';
import { conditionList } from '../../ui/cost.js';
import { withGlossaryLinks } from '../../ui/glossary-links.js';
import { renderOnChange } from '../../ui/template.js';
import { algorithmStepAt } from './step.js';
import { SOURCES } from '../../i18n/citations.js';
import { algorithmTitle } from '../../i18n/core.js';
import { strings } from '../../i18n/strings.js';
import { withParams } from '../../trace/scenario.js';
import { libraryAlgorithm } from '../../programs/index.js';

/** @import { Store } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { ViewServices } from '../index.js' */

/** An algorithm of the library has its own texts, and the steps of every program.
 * @param {string} algorithm @returns {(typeof strings.algorithms.pages)[string]} */
function pageOf(algorithm) {
  const { pages } = strings.algorithms;
  if (algorithm in pages) return pages[algorithm];
  const { summary, guarantees, assumptions } = strings.library[algorithm];
  return { lead: summary, promises: guarantees, assumes: assumptions, steps: pages.program.steps };
}

/** @param {State} state @param {Store} store */
function shownIn(state, store) {
  const run = store.run();
  const own = state.preview?.valid?.algorithm ?? Object.keys(strings.algorithms.pages)[0];
  const at =
    run && state.phase === 'ready'
      ? algorithmStepAt(run, state.t, state.description?.algorithms ?? [])
      : null;
  const algorithm = state.explainedAlgorithm ?? at?.algorithm ?? own;
  return { algorithm, step: at?.algorithm === algorithm ? at.step : null, own };
}

/** @param {string} algorithm @param {Store} store */
const choice = (algorithm, store) => html`<label class="algorithm-choice">
  <span class="unseen">${strings.algorithms.choose}</span><select class="field" @change=${(
    /** @type {Event} */ { target },
  ) =>
    store.dispatch({
      type: 'explainAlgorithm',
      algorithm: /** @type {HTMLSelectElement} */ (target).value,
    })}>${Object.keys({ ...strings.algorithms.pages, ...strings.library }).map(
    (name) => html`<option
    value=${name} .selected=${name === algorithm}>${algorithmTitle(name)}</option>`,
  )}
  </select></label>`;

/** @param {string} algorithm @param {string | null} now @param {Store} store */
const steps = (algorithm, now, store) => html`<h3>${strings.algorithms.steps}</h3>
  <ol class="steps">${Object.entries(pageOf(algorithm).steps).map(
    ([step, text]) =>
      html`<li class="step ${step === now ? 'step-now' : ''}" data-step=${step}
      aria-current=${step === now ? 'step' : nothing}>${withGlossaryLinks(text, store)}${
        step === now ? html`<span class="unseen">${strings.algorithms.now}</span>` : nothing
      }</li>`,
  )}</ol>`;

/** @param {string} algorithm @param {ViewServices} services */
const questions = (algorithm, { commands, galleryEntries }) =>
  strings.algorithms.ask
    .filter(({ on }) => on.includes(algorithm))
    .map(({ ask, answer, file, see, change }) => {
      const text = galleryEntries.find((one) => one.file === file)?.text ?? '';
      const scenario = change ? withParams(text, { ...change, title: null }) : text;
      return html`<details class="question"><summary>${ask}</summary><p>${answer}</p>
      <button class="ghost" data-see=${file} @click=${() =>
        commands.openRun(scenario, { play: true })}>${see}</button></details>`;
    });

/** @param {State} state @param {Store} store @param {ViewServices} services */
export function how(state, store, services) {
  const { algorithm, step, own } = shownIn(state, store);
  const words = strings.algorithms;
  const page = pageOf(algorithm);
  const sources = libraryAlgorithm(algorithm)?.sources ?? SOURCES[algorithm];
  const valid = algorithm === own ? state.preview?.valid : null;
  const answers = questions(algorithm, services);
  return html`<article class="card algorithm"><h2>${words.title}</h2>${choice(algorithm, store)}
    <p class="algorithm-lead">${withGlossaryLinks(page.lead, store)}</p>
    ${steps(algorithm, step, store)}
    <h3>${page.aims ?? words.promises}</h3>
    <ul>${page.promises.map((text) => html`<li>${withGlossaryLinks(text, store)}</li>`)}</ul>
    <h3>${words.assumes}</h3>
    <ul>${page.assumes.map((text) => html`<li>${withGlossaryLinks(text, store)}</li>`)}</ul>
    ${valid?.conditions.length ? html`<h4>${words.here}</h4>${conditionList(valid)}` : nothing}
    ${
      answers.length > 0
        ? html`<h3>${words.questions}</h3>
      <div class="questions">${answers}</div>`
        : nothing
    }
    <h3>${words.sources}</h3>
    <ul class="sources" lang="en">${sources.map((text) => html`<li>${text}</li>`)}</ul>
    <button class="ghost algorithm-terms" data-action="glossary" @click=${() =>
      store.dispatch({ type: 'dialog', dialog: 'glossary' })}>${words.terms}</button></article>`;
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {ViewServices} services
 * @returns {() => void} unmount
 */
export function mount(el, store, services) {
  return renderOnChange(el, store, (state, of) => how(state, of, services), [
    't',
    'phase',
    'preview',
    'description',
    'explainedAlgorithm',
  ]);
}
