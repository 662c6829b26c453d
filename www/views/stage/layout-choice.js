// The buttons over the stage that choose between two pictures of a run.

import { html } from 'lit';
import { t } from '../../i18n/index.js';

/**
 * @param {import('../../store/store.js').Store} store
 * @param {string} usual the name of the picture that a link need not name
 * @param {string} other
 */
export function layoutChoice({ state, dispatch }, usual, other) {
  const { stage } = state();
  const chosen = stage.layout === other ? other : usual;
  const choose = (/** @type {string} */ name) =>
    dispatch({ type: 'stage', options: { ...stage, layout: name === usual ? undefined : name } });
  const buttons = [usual, other].map(
    (name) => html`<button class="layout-choice" data-layout=${name}
      aria-pressed=${name === chosen} title=${t(`stage-layout-${name}.title`)}
      @click=${() => choose(name)}>${t(`stage-layout-${name}`)}</button>`,
  );
  return html`<div class="layouts" role="group" aria-label=${t('stage-layout')}>${buttons}</div>`;
}
