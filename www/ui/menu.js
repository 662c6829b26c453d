// Renders a button with a drop-down menu. The menu is a popover, so the browser opens it, closes
// it, and manages the keyboard focus.

import { html } from 'lit';

/** The least distance from the edge of the window, and from the button, in px. */
const MENU_GAP_PX = 6;

/**
 * Positions a menu below its button, just before the menu opens.
 * @param {Event} event
 */
function positionMenu({ target }) {
  const list = /** @type {HTMLElement} */ (target);
  const { left, bottom } = /** @type {Element} */ (
    list.previousElementSibling
  ).getBoundingClientRect();
  list.style.setProperty('--x', `${Math.max(left, MENU_GAP_PX)}px`);
  list.style.setProperty('--y', `${bottom + MENU_GAP_PX}px`);
}

/** @param {Event} event */
function closeAfterChoice({ target, currentTarget }) {
  const isChoice = /** @type {Element} */ (target).closest('button, a');
  if (isChoice) /** @type {HTMLElement} */ (currentTarget).hidePopover();
}

/**
 * Renders a button with a drop-down menu.
 * @param {{ id: string, label: unknown, name?: string, isCurrent?: boolean }} button if the label
 *   is an icon, pass a `name` for screen readers
 * @param {unknown} items
 */
export const menu = ({ id, label, name, isCurrent = false }, items) =>
  html`<button class="ghost" data-action=${id} popovertarget=${id} aria-current=${isCurrent}
      .title=${name ?? ''}>${label}</button>
    <div id=${id} class="menu" popover @beforetoggle=${positionMenu}
      @click=${closeAfterChoice}>${items}</div>`;
