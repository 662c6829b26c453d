// The header: the title of the scenario, and the buttons that open dialogs, settings and the menu.

import { html, nothing } from 'lit';
import { more } from './menu.js';
import { scrollToPanel } from './panel.js';
import { hasPart } from '../store/state.js';
import { titleOf } from '../ui/node-names.js';
import { defineView } from '../ui/view.js';
import * as icons from '../ui/icons.js';
import { strings } from '../i18n/strings.js';

/** @import { HeaderServices } from './menu.js' */
/** @import { Store } from '../store/store.js' */
/** @import { DialogName, State } from '../store/state.js' */
/** @import { Mount } from '../ui/view.js' */

/** @param {State} state @param {Store} store @param {HeaderServices} services */
function header(state, store, services) {
  const open = (/** @type {DialogName} */ dialog) => () =>
    store.dispatch({ type: 'dialog', dialog });
  const button = (
    /** @type {string} */ dialog,
    /** @type {unknown} */ icon,
    /** @type {string} */ text,
    extra = '',
  ) =>
    hasPart(state, dialog)
      ? html`<button class="ghost ${extra}" data-action=${dialog} aria-label=${text}
      title=${text}
      @click=${open(/** @type {DialogName} */ (dialog))}>${icon}<span>${text}</span></button>`
      : nothing;
  const ownProgram = async () => {
    await services.commands.openProgram();
    scrollToPanel();
  };
  return html`
    <span class="brand">${icons.logo}<span class="brand-name">Bivouac</span></span>
    <nav class="crumbs" aria-label=${strings.scenarios}>
      <button class="plain" @click=${open('gallery')}>${strings.scenarios}</button>
      <span aria-hidden="true">/</span>
      <h1 class="crumb-title"><bdi>${
        titleOf(state) || (state.preview && strings.noScenario)
      }</bdi></h1>
    </nav>
    <div class="header-tools">
      ${button('sweep', icons.dice, strings.sweepDialog.button, 'wide-only')}
      ${
        hasPart(state, 'settings')
          ? html`<button class="ghost" data-action="settings"
        title=${strings.settings}
        aria-expanded=${state.settingsOpen ? 'true' : 'false'} aria-controls="settings-panel"
        @click=${() => store.dispatch({ type: 'settings', open: !state.settingsOpen })}>
        ${icons.sliders}<span>${strings.settings}</span></button>`
          : nothing
      }
      ${button('export', icons.take, strings.exportDialog.button, 'wide-only')}
      ${button('embed', icons.frame, strings.embedDialog.button, 'wide-only')}
      ${button('lessons', icons.book, strings.lessons.learn)}
      ${button('gallery', icons.tents, strings.scenarios)}
      ${
        hasPart(state, 'ownProgram')
          ? html`<button class="ghost" data-action="own-program"
        aria-label=${strings.program.own} title=${strings.program.own}
        @click=${ownProgram}>${icons.pencil}<span>${strings.program.own}</span></button>`
          : nothing
      }
      ${more(state, store, services)}
      ${
        hasPart(state, 'share')
          ? html`<button class="primary" data-action="share"
        @click=${open('share')}>${strings.share}</button>`
          : nothing
      }
    </div>`;
}

/** @type {Mount<HeaderServices>} */
export const mount = defineView(({ store }, services) => {
  // The link to the whole page holds the moment that is shown.
  const linked = /** @type {const} */ (['scenario', 't']);
  return {
    reads: [
      'preview',
      'theme',
      'savePower',
      'settingsOpen',
      'hiddenParts',
      'lesson',
      'hideTraitors',
      ...(hasPart(store.state(), 'openPage') ? linked : []),
    ],
    render: (state) => header(state, store, services),
  };
});
