// The toolbar of the stage, with a menu for choosing the payment to follow.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { defineView, onValue } from '../../ui/view.js';
import { paymentName } from './names.js';
import { queriesOf } from './queries.js';

/** @import { StageOptions } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */

/** @typedef {(change: StageOptions) => void} Choose */

/**
 * @param {Run} run
 * @param {StageOptions} options
 * @param {Choose} choose
 */
function paymentMenu(run, { follow }, choose) {
  const { payments } = queriesOf(run);
  if (payments.list.length <= 1) return nothing;
  const options = payments.list.map(
    (payment) => html`<option value=${payment.id} .selected=${String(payment.id) === follow}
      >${paymentName(payment)}</option>`,
  );
  const onChange = onValue((id) => choose({ follow: id || undefined }));
  return html`<label class="stage-tools follow">${t('stage-follow')}
    <select class="field" data-follow @change=${onChange}>
      <option value="" .selected=${!follow}>${t('stage-follow.all')}</option>${options}
    </select></label>`;
}

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView(({ store }) => ({
  reads: ['stage', store.run],
  render({ stage: options }) {
    const run = store.run();
    if (!run) return nothing;
    /** @type {Choose} */
    const choose = (change) =>
      store.dispatch({ type: 'stage', options: { ...options, ...change } });
    return paymentMenu(run, options, choose);
  },
}));
