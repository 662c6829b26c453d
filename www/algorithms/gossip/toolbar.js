// The toolbar of the stage, with a menu for choosing the payment to follow.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { options } from '../../ui/fields.js';
import { defineView, inputValue } from '../../ui/view.js';
import { paymentName } from './names.js';
import { queriesOf } from './queries.js';

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView(({ store }) => ({
  reads: ['stage', store.run],
  render({ stage }) {
    const run = store.run();
    const payments = run ? queriesOf(run).payments.list : [];
    if (payments.length <= 1) return nothing;
    const names = new Map(payments.map((payment) => [String(payment.id), paymentName(payment)]));
    const nameOf = (/** @type {string} */ id) => names.get(id) ?? t('stage-follow.all');
    const choose = (/** @type {Event} */ event) =>
      store.dispatch({
        type: 'stage',
        options: { ...stage, follow: inputValue(event) || undefined },
      });
    return html`<label class="stage-tools follow">${t('stage-follow')}
      <select class="field" data-follow @change=${choose}>
        ${options(['', ...names.keys()], stage.follow ?? '', nameOf)}</select></label>`;
  },
}));
