// Renders the "How it works" view, which lists the algorithm's steps, guarantees, assumptions and
// sources.

import { html, nothing } from 'lit';
import { translationKeySuffixes, t } from '../../i18n/index.js';
import { EXAMPLES } from '../../store/examples.js';
import { button, disclosure } from '../../ui/buttons.js';
import { conditionList } from '../../ui/cost.js';
import { withGlossaryLinks } from '../../ui/glossary.js';
import { defineView } from '../../ui/view.js';
import { algorithmTitle, helpKeyPrefix } from '../../i18n/core-texts.js';
import { baseAlgorithm, withParams } from '../../scenario/text.js';

/** @import { Store } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { ViewServices } from '../index.js' */

/**
 * @param {string} prefix selects the UI texts whose key starts with this prefix
 * @param {Store} store
 */
const listItems = (prefix, store) =>
  translationKeySuffixes(prefix).map(
    (name) => html`<li>${withGlossaryLinks(t(prefix + name), store)}</li>`,
  );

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
  if (!parsed) return nothing;
  const { algorithm } = parsed;
  const conditions = html`<h4>${t('algorithm-page.here')}</h4>${conditionList(parsed)}`;
  const answers =
    parsed.has_program || baseAlgorithm(algorithm) !== algorithm ? [] : questions(state, services);
  const openGlossary = () => store.dispatch({ type: 'dialog', dialog: 'glossary' });
  return html`<article class="card algorithm"><h2>${algorithmTitle(algorithm)}</h2>
    <p class="algorithm-lead">${withGlossaryLinks(t(`about-${algorithm}.summary`), store)}</p>
    <h3>${t('algorithm-page.steps')}</h3>
    <ul>${listItems(`about-${helpKeyPrefix(algorithm)}.step-`, store)}</ul>
    <h3>${t(algorithm === 'program' ? 'algorithm-page.aims' : 'algorithm-page.guarantees')}</h3>
    <ul>${listItems(`about-${algorithm}.guarantee-`, store)}</ul>
    <h3>${t('algorithm-page.assumptions')}</h3>
    <ul>${listItems(`about-${algorithm}.assumption-`, store)}</ul>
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
