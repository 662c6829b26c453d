// The toolbar of the stage, with a menu for choosing which payment to follow.

import { nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { dropDown, selectOptions } from '../../ui/setting-fields.js';
import { defineView } from '../../ui/view.js';
import { paymentName } from './names.js';
import { gossipQueries } from './queries.js';

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView(({ store }) => ({
  reads: ['stage', store.run],
  render({ stage }, run) {
    const payments = run ? gossipQueries(run).payments.list : [];
    if (payments.length <= 1) return nothing;
    const names = new Map(payments.map((payment) => [String(payment.id), paymentName(payment)]));
    const nameOf = (/** @type {string} */ id) => names.get(id) ?? t('stage-follow.all');
    const choose = (/** @type {string} */ id) =>
      store.dispatch({
        type: 'stage',
        options: { follow: id || undefined },
      });
    const items = selectOptions(['', ...names.keys()], stage.follow ?? '', nameOf);
    return dropDown('follow', t('stage-follow'), items, choose, 'stage-tools follow');
  },
}));
