// The toolbar of the stage. It has a menu for choosing which payment to follow, and a button that
// leads to the table of answers, which a small screen has below the fold.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { button } from '../../ui/buttons.js';
import * as icons from '../../ui/icons.js';
import { dropDown, selectOptions } from '../../ui/setting-fields.js';
import { defineView } from '../../ui/view.js';
import { openPayment } from './follow-ups.js';
import { paymentName } from './names.js';
import { gossipQueries } from './queries.js';

/** @import { Store } from '../../store/store.js' */

/** @param {Store} store */
function followMenu({ state, run, dispatch }) {
  const shownRun = run();
  const payments = shownRun ? gossipQueries(shownRun).payments.list : [];
  if (payments.length <= 1) return nothing;
  const names = new Map(payments.map((payment) => [String(payment.id), paymentName(payment)]));
  const nameOf = (/** @type {string} */ id) => names.get(id) ?? t('stage-follow.all');
  const choose = (/** @type {string} */ id) =>
    dispatch({ type: 'stage', options: { follow: id || undefined } });
  const items = selectOptions(['', ...names.keys()], state().stage.follow ?? '', nameOf);
  return dropDown('follow', t('stage-follow'), items, choose, 'stage-tools follow');
}

/** @param {Store} store */
function hasAnswers({ state, run }) {
  const shownRun = run();
  return Boolean(shownRun && !state().rules.isLesson && openPayment(shownRun, state()));
}

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView(({ store }) => {
  async function showAnswers() {
    store.dispatch({ type: 'view', view: 'story' });
    await new Promise(requestAnimationFrame);
    document.getElementById('next-steps')?.focus();
  }
  const label = html`${t('answers-table.show')}${icons.chevron}`;
  return {
    reads: ['stage', store.run, () => hasAnswers(store)],
    render: () => html`<div class="stage-tools">${followMenu(store)}
      ${hasAnswers(store) ? button('answers', label, showAnswers, 'primary') : nothing}</div>`,
  };
});
