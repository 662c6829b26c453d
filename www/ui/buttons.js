// Renders the buttons and folded parts that most views use. Each button has a name in its
// `data-action` attribute, which style sheets and tests use to find it.

import { html, nothing } from 'lit';

/**
 * Renders a button with a visible label.
 * @param {string} action the button's name
 * @param {unknown} label
 * @param {(event: Event) => unknown} onClick
 * @param {string} [classes] classes of style/components.css, such as `primary` or `ghost`
 */
export const button = (action, label, onClick, classes = '') =>
  html`<button class=${classes} data-action=${action} @click=${onClick}>${label}</button>`;

/**
 * Renders a button that looks like a link.
 * @type {(action: string, label: unknown, onClick: () => unknown) => unknown}
 */
export const linkButton = (action, label, onClick) => button(action, label, onClick, 'plain link');

/**
 * Renders a button that shows only an icon. The label is the tooltip and the accessible name.
 * @param {string} action the button's name
 * @param {unknown} icon
 * @param {string} label
 * @param {(event: Event) => unknown} onClick
 * @param {{ className?: string, disabled?: boolean, keys?: string }} [options] `keys` is the
 *   keyboard shortcut to announce to screen readers
 */
export const iconButton = (
  action,
  icon,
  label,
  onClick,
  { className = 'tool', disabled, keys } = {},
) =>
  html`<button type="button" class=${className} data-action=${action} aria-label=${label} title=${label}
    aria-keyshortcuts=${keys ?? nothing} ?disabled=${disabled} @click=${onClick}>${icon}</button>`;

/**
 * Renders a part that is folded until the user clicks its summary.
 * @param {unknown} summary
 * @param {unknown} body
 * @param {string} [classes]
 */
export const disclosure = (summary, body, classes = '') =>
  html`<details class="${classes}"><summary>${summary}</summary>${body}</details>`;
