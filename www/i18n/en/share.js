// The sentences about links, files and errors in English.

import { number } from './format.js';

export const shareDialog = {
  done: 'The link is copied. It opens this run at this moment.',
  lieForms: 'Copy this link. It opens this run at this moment.',
  link: 'Link',
  copy: 'Copy',
  /** @param {number} count */
  long: (count) =>
    `This link has ${number(count)} characters. Some mail and chat programs cut ` + 'such links.',
  code: 'The link as a QR code',
  noCode: 'This link is too long for a QR code. Use the link or the file.',
  hideCode: 'Hide the QR code',
  showCode: 'Show a QR code',
  file: 'Save as a file',
  fileNote: 'A file is never cut. Drop it onto the page to open it again.',
  left:
    'The link does not contain what you selected, the zoom, the speed, and the results of many ' +
    'runs.',
  withView: 'Open it with these views',
  /** @param {number} max */
  tooLong: (max) =>
    `This run is too long for a link of ${number(max)} characters. Save it as a ` +
    'file. Drop the file onto the page to open it again.',
  aside: 'You changed a scenario but did not run it. The page has kept it.',
  bringBack: 'Open it again',
  quiet: 'The simulation has not answered for 5 seconds.',
  keepWaiting: 'Keep waiting',
  report: 'Error report',
  copyReport: 'Copy the report',
  reportCopied: 'The report is copied.',
  /** @param {number} more */
  moreNotices: (more) => `${number(more)} more`,
  usedInstead: (/** @type {string} */ value) => `The page uses ${value}.`,
  leftOut: 'The page ignores it.',
};
