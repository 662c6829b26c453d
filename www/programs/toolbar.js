// The toolbar of the stage: the choice of the nodes or of space-time.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { choiceButtons } from '../ui/fields.js';
import { defineView } from '../ui/view.js';

/** @type {import('../store/algorithm-ui.js').View} */
export const mount = defineView(({ store }) => ({
  reads: ['stage', store.run],
  render({ stage }) {
    const header = store.run()?.trace.header;
    if (!header?.has_messages) return nothing;
    const [usual, other] = header.clients > 0 ? ['spacetime', 'nodes'] : ['nodes', 'spacetime'];
    const chosen = stage.layout === other ? other : usual;
    // A link need not name the usual picture.
    const choose = (/** @type {string} */ name) =>
      store.dispatch({
        type: 'stage',
        options: { ...stage, layout: name === usual ? undefined : name },
      });
    const nameOf = (/** @type {string} */ name) =>
      html`<span title=${t(`stage-layout-${name}.title`)}>${t(`stage-layout-${name}`)}</span>`;
    return choiceButtons(t('stage-layout'), [usual, other], chosen, nameOf, choose);
  },
}));
