// The names of payments, of their versions and of blocks, and their amounts.

import { formatNumber, t } from '../../i18n/index.js';
import { letterLabel } from '../../ui/values.js';
import { VERSION } from './payments.js';
import { readersOf } from './queries.js';

/** @import { Run } from '../../trace/run.js' */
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

/**
 * @param {Run} run
 * @param {number | null} id
 */
export function blockText(run, id) {
  const { chain } = readersOf(run);
  const position = chain?.positionOf(id ?? -1) ?? null;
  return position === null
    ? t('event-block.unknown')
    : t('event-block', { name: chain?.nameOf(position) });
}

/** @param {number} amount */
export const formatAmount = (amount) => formatNumber(amount).replace('-', '−');

/**
 * A version in the markup of `coloredText`.
 * @param {string | null} letter
 */
export const versionMarkup = (letter) =>
  letter === null ? t('table-no-version') : `{${letter}:${letter.toUpperCase()}}`;
