// Formats the names, versions and amounts of payments for display.

import { formatNumber, t } from '../../i18n/index.js';
import { letterLabel } from '../../ui/values.js';
import { VERSION } from './payments.js';

/** @import { Payment } from './payments.js' */

/**
 * A payment's display name: its number in the order of creation, from 1.
 * @param {Payment} payment
 */
export const paymentName = ({ position }) => String(position + 1);

/**
 * The letter of a payment version: `a`, `b`, or `t` for a tampered one. Null if there is none.
 * @param {number | null | undefined} value a code from `VERSION`
 * @returns {string | null}
 */
export function versionLetter(value) {
  if (value === VERSION.a) return 'a';
  if (value === VERSION.b) return 'b';
  return value === VERSION.tampered ? 't' : null;
}

/**
 * Renders a payment version with its colour and shape.
 * @param {number | null | undefined} value
 */
export const versionLabel = (value) => letterLabel(versionLetter(value));

/**
 * Formats an amount for the user's language, with a typographic minus sign.
 * @param {number} amount
 */
export const formatAmount = (amount) => formatNumber(amount).replace('-', '−');

/**
 * Returns a payment version's letter, marked up so that `coloredText` shows it in the version's
 * colour.
 * @param {string | null} letter
 */
export const versionMarkup = (letter) =>
  letter === null ? t('table-no-version') : `{${letter}:${letter.toUpperCase()}}`;

/**
 * Names a payment version in words, such as "version A of payment 1".
 * @param {Payment} payment
 * @param {number} value
 */
export const versionText = (payment, value) =>
  t(value === VERSION.tampered ? 'reason-version.forged' : 'reason-version', {
    payment: paymentName(payment),
    version: versionMarkup(versionLetter(value)),
  });
