// Check for a built-in algorithm. A program has the same section in its editor.

import { html } from 'lit';
import { defineView } from '../ui/view.js';
import { checkSection } from './editor/check.js';

/** @import { Mount } from '../ui/view.js' */
/** @import { ViewServices } from './index.js' */

/** @type {Mount<ViewServices>} */
export const mount = defineView(({ store }, { commands }) => ({
  render: () => html`<div class="pad">${checkSection(store, commands, null)}</div>`,
}));
