// Renders the "How it works" view, which lists the algorithm's steps, guarantees, assumptions and
// sources. The step that the run has reached is highlighted.

import { html, nothing } from 'lit';
import { translationKeySuffixes, t } from '../../i18n/index.js';
import { EXAMPLES } from '../../store/examples.js';
import { button, disclosure } from '../../ui/buttons.js';
import { conditionList } from '../../ui/cost.js';
import { withGlossaryLinks } from '../../ui/glossary.js';
import { defineView } from '../../ui/view.js';
import { algorithmStepAt } from './step.js';
import { algorithmTitle, helpKeyPrefix } from '../../i18n/core-texts.js';
import { baseAlgorithm, withParams } from '../../trace/scenario.js';

/** @import { Store } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { ViewServices } from '../index.js' */

/**
 * Lists the UI texts whose key starts with a prefix.
 * @param {string} prefix
 * @returns {string[][]} pairs of the rest of the key and the translated text
 */
const translationsWithPrefix = (prefix) =>
  translationKeySuffixes(prefix).map((name) => [name, t(prefix + name)]);

/**
 * @param {string} prefix selects the UI texts whose key starts with this prefix
 * @param {Store} store
 */
const bulletList = (prefix, store) =>
  html`<ul>${translationsWithPrefix(prefix).map(
    ([, text]) => html`<li>${withGlossaryLinks(text, store)}</li>`,
  )}</ul>`;

/**
 * @param {string} algorithm
 * @param {string | null} current
 * @param {Store} store
 */
function steps(algorithm, current, store) {
  const currentMarker = html`<span class="unseen">${t('algorithm-page.now')}</span>`;
  const items = translationsWithPrefix(`about-${helpKeyPrefix(algorithm)}.step-`).map(
    ([step, text]) => {
      const isCurrent = step === current;
      return html`<li class="step" data-step=${step}
      aria-current=${isCurrent ? 'step' : nothing}
      >${withGlossaryLinks(text, store)}${isCurrent ? currentMarker : nothing}</li>`;
    },
  );
  return html`<h3>${t('algorithm-page.steps')}</h3>
    <ol class="steps">${items}</ol>`;
}

/**
 * @param {State} state
 * @param {ViewServices} services
 */
const questions = ({ ui }, { commands }) =>
  (ui?.questions ?? []).map(({ id, file, change }) => {
    const text = EXAMPLES.find(({ name }) => name === file)?.text ?? '';
    const scenario = change ? withParams(text, { ...change, title: null }) : text;
    const answer = html`<p>${t(`question-${id}.answer`)}</p>
      <button data-see=${file} @click=${() =>
        commands.openRun(scenario, {
          play: true,
          chart: null,
        })}>${t(`question-${id}.see`)}</button>`;
    return disclosure(t(`question-${id}`), answer, 'question');
  });

/**
 * Renders the content of "How it works" for the current algorithm.
 * @param {State} state
 * @param {Store} store
 * @param {ViewServices} services
 * @param {string[]} [sources] the papers about the algorithm
 */
export function algorithmPage(state, store, services, sources = state.ui?.sources ?? []) {
  const parsed = state.preview?.parsed;
  const run = state.phase === 'ready' && store.run();
  if (!parsed) return nothing;
  const { algorithm } = parsed;
  const step = run ? algorithmStepAt(run, state.now, state.description?.algorithms ?? []) : null;
  const conditions = html`<h4>${t('algorithm-page.here')}</h4>${conditionList(parsed)}`;
  const answers =
    parsed.has_program || baseAlgorithm(algorithm) !== algorithm ? [] : questions(state, services);
  const openGlossary = () => store.dispatch({ type: 'dialog', dialog: 'glossary' });
  return html`<article class="card algorithm"><h2>${algorithmTitle(algorithm)}</h2>
    <p class="algorithm-lead">${withGlossaryLinks(t(`about-${algorithm}.summary`), store)}</p>
    ${steps(algorithm, step, store)}
    <h3>${t(algorithm === 'program' ? 'algorithm-page.aims' : 'algorithm-page.guarantees')}</h3>
    ${bulletList(`about-${algorithm}.guarantee-`, store)}
    <h3>${t('algorithm-page.assumptions')}</h3>
    ${bulletList(`about-${algorithm}.assumption-`, store)}
    ${parsed.conditions.length ? conditions : nothing}
    ${
      answers.length > 0
        ? html`<h3>${t('algorithm-page.questions')}</h3>
      <div class="questions">${answers}</div>`
        : nothing
    }
    <h3>${t('algorithm-page.sources')}</h3>
    <ul class="sources" lang="en">${sources.map((text) => html`<li>${text}</li>`)}</ul>
    ${button('glossary', t('algorithm-page.glossary'), openGlossary, 'algorithm-terms')}</article>`;
}

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView(({ store }, services) => ({
  render: (state) => algorithmPage(state, store, services),
}));
