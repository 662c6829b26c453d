// The names of payments and of their versions, and their amounts.

import { formatNumber, t } from '../../i18n/index.js';
import { letterLabel } from '../../ui/values.js';
import { VERSION } from './payments.js';

/** @import { Payment } from './payments.js' */

/**
 * Payments are numbered in the order in which they are made.
 * @param {Payment} payment
 */
export const paymentName = ({ position }) => String(position + 1);

/**
 * @param {number | null | undefined} value a version by number
 * @returns {string | null}
 */
export function versionLetter(value) {
  if (value === VERSION.a) return 'a';
  if (value === VERSION.b) return 'b';
  return value === VERSION.tampered ? 't' : null;
}

/**
 * A version in its colour, with its shape.
 * @param {number | null | undefined} value
 */
export const versionLabel = (value) => letterLabel(versionLetter(value));

/** @param {number} amount */
export const formatAmount = (amount) => formatNumber(amount).replace('-', '−');

/**
 * A version in the markup of `coloredText`.
 * @param {string | null} letter
 */
export const versionMarkup = (letter) =>
  letter === null ? t('table-no-version') : `{${letter}:${letter.toUpperCase()}}`;

/**
 * Such as "version A of payment 1".
 * @param {Payment} payment
 * @param {number} value
 */
export const versionText = (payment, value) =>
  t(value === VERSION.tampered ? 'reason-version.forged' : 'reason-version', {
    payment: paymentName(payment),
    version: versionMarkup(versionLetter(value)),
  });
