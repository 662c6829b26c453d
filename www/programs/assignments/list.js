// The assignments that come with Bivouac, as the dialog of the lessons lists them.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { translated } from './address.js';

/**
 * @param {ReturnType<typeof import('./commands.js').createAssignments>} assignments
 * @param {() => void} onOpened
 */
export async function assignmentList({ shippedAssignments, openAssignment }, onOpened) {
  // If the worker is broken, the lessons are listed all the same.
  const all = await shippedAssignments().catch(() => []);
  return html`<h3>${t('assignment-list')}</h3>
    <p class="dialog-intro">${t('assignment-list.intro')}</p>
    <p class="buttons">${all.map(
      ([name, { title }]) => html`<button data-assignment=${name}
        @click=${() => openAssignment(name).then(onOpened)}>${translated(title)}</button>`,
    )}</p>`;
}
