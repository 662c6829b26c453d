// Times, amounts and versions of payments, as the table writes them.

import { formatNumber, t } from '../../../i18n/index.js';

/** @param {number} ticks microseconds @returns {string} such as "250 ms" or "12.50 s" */
export function formatTime(ticks) {
  const ms = ticks / 1000;
  if (ms < 10_000) return `${formatNumber(ms, { maximumFractionDigits: ms < 10 ? 1 : 0 })} ms`;
  const digits = ms < 100_000 ? 2 : 1;
  const options = { minimumFractionDigits: digits, maximumFractionDigits: digits };
  return `${formatNumber(ms / 1000, options)} s`;
}

/** @param {number} amount */
export const formatAmount = (amount) => formatNumber(amount).replace('-', '−');

/** A version in the markup of `coloredText`. @param {string | null} letter */
export const versionMarkup = (letter) =>
  letter === null ? t('table-no-version') : `{${letter}:${letter.toUpperCase()}}`;
