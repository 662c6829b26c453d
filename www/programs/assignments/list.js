// The list of built-in assignments in the dialog of lessons.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { inUserLanguage } from './address.js';

/**
 * Renders a button for each built-in assignment.
 * @param {ReturnType<typeof import('./commands.js').createAssignmentCommands>} assignments
 * @param {() => void} onOpened
 */
export async function assignmentList({ shippedAssignments, openAssignment }, onOpened) {
  // Ignore a broken worker here, so that the dialog still lists the lessons.
  const all = await shippedAssignments().catch(() => []);
  return html`<h3>${t('assignment-list')}</h3>
    <p class="quiet">${t('assignment-list.intro')}</p>
    <p class="buttons">${all.map(
      ([name, { title }]) => html`<button data-assignment=${name}
        @click=${() => openAssignment(name).then(onOpened)}>${inUserLanguage(title)}</button>`,
    )}</p>`;
}
