// The toolbar of the stage, which switches between the nodes and the space-time diagram.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { choiceButtons } from '../ui/setting-fields.js';
import { defineView } from '../ui/view.js';

/** @type {import('../store/algorithm-ui.js').View} */
export const mount = defineView(({ store }) => ({
  reads: ['stage', store.run],
  render({ stage }, run) {
    const header = run?.trace.header;
    if (!header?.has_messages) return nothing;
    const [defaultLayout, otherLayout] =
      header.clients > 0 ? ['spacetime', 'nodes'] : ['nodes', 'spacetime'];
    const chosenLayout = stage.layout === otherLayout ? otherLayout : defaultLayout;
    // Store the default layout as undefined, to keep it out of the URL.
    const choose = (/** @type {string} */ name) =>
      store.dispatch({
        type: 'stage',
        options: { layout: name === defaultLayout ? undefined : name },
      });
    const nameOf = (/** @type {string} */ name) =>
      html`<span title=${t(`stage-layout-${name}.title`)}>${t(`stage-layout-${name}`)}</span>`;
    return choiceButtons(
      t('stage-layout'),
      [defaultLayout, otherLayout],
      chosenLayout,
      nameOf,
      choose,
    );
  },
}));
