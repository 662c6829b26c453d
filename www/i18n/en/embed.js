// What an embedded page says, in English.

import { number, plural } from './format.js';

/** @typedef {{ key: string, got: string, allowed: string, used: string | number | null }} Misfit */

export const embedFrame = {
  /** @param {Misfit} misfit */
  badValue: ({ key, got, allowed, used }) =>
    `${key} cannot be “${got}”. Allowed: ` +
    `${allowed}.${used === null ? '' : ` The page uses ${used}.`}`,
  /** @param {string} key @param {string} value */
  unbuilt: (key, value) =>
    `${key} ${value ? `cannot be “${value}”` : 'is not possible'} yet. It has no effect.`,
  anOrigin: 'an origin such as https://example.org',
  /** @param {number} least @param {number | null} [most] */
  aNumber: (least, most = null) =>
    most === null
      ? `a whole number from ${number(least)}`
      : `a whole number from ${number(least)} to ${number(most)}`,
  open: 'Open whole page',
  openTitle: 'Open this run in its own window',
  poster: 'There is not enough space to show this run.',
  noDownload: ' If there is no file, open the run in its own window and try again.',
  // What a command may get for an answer.
  noRun: 'There is no run yet.',
  unsound: 'The page does not know this command, or a value in it is wrong.',
  tooLong: (/** @type {number} */ max) => `A command has more than ${number(max)} bytes.`,
  tooMany: (/** @type {number} */ max) => `There were more than ${max} commands in one second.`,
  tooLarge: (/** @type {number} */ max) =>
    `The picture has more than ${number(max)} bytes, so the page does not send it.`,
  superseded: 'Another scenario was opened before this one was ready.',
  notOpened: 'The scenario could not be opened.',
  costs: (/** @type {string} */ count) =>
    `The run can send up to ${plural(count, 'message')}. The reader must confirm it, or it is ` +
    'refused.',
  stopped: 'The run was stopped.',
};
