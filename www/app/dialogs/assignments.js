// The list of the assignments that come with Bivouac, below the lessons.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { translated } from '../../store/assignment.js';
import { scrollToPanel } from '../panel.js';

/** @import { Commands } from '../../store/commands/index.js' */

/** @param {Commands} commands */
export async function assignmentList({ shippedAssignments, openAssignment }) {
  // If the worker is broken, the lessons are listed all the same.
  const all = await shippedAssignments().catch(() => []);
  return html`<h3>${t('assignment-list')}</h3>
    <p class="dialog-intro">${t('assignment-list.intro')}</p>
    <p class="buttons">${all.map(
      ([name, { title }]) => html`<button data-assignment=${name}
        @click=${() => openAssignment(name).then(scrollToPanel)}>${translated(title)}</button>`,
    )}</p>`;
}
