// The sentences of the export dialog in English.

import { number } from './format.js';

export const exportDialog = {
  button: 'Export',
  title: 'Export',
  pictures: 'Pictures',
  picturesNote: 'The pictures show this moment.',
  /** Why there is no picture, where that is not a failure. @type {Record<string, string>} */
  nothing: {
    tree: 'There is no general who could receive a message.',
    table: 'There are no payments in this run.',
    chain: 'No blocks are mined in this run.',
    compare: 'There is no other run.',
  },
  /** @param {string} form @param {string} what */
  take: (form, what) => `${form} of ${what}`,
  data: 'Data',
  dataNote: 'Tables show this moment. Lists of events and messages contain the whole run.',
  hidden: 'You can save only pictures, because the data would reveal the traitors.',
  /** @type {Record<string, string>} */
  table: {
    nodes: 'Participants',
    rounds: 'The value of each peer in each round',
    table: 'The table shown',
    stores: 'The payments of two peers',
    items: 'All payments',
    settled: 'The decision about each payment',
    blocks: 'All blocks',
    book: 'The merchant’s payments',
    map: 'The map',
    sweep: 'The results of many runs',
    methods: 'The comparison of ways to decide',
    states: 'All changes of states and timers',
    rows: 'All events',
    messages: 'All messages',
    log: 'The log',
    trace: 'The recorded run (binary)',
    scenario: 'The scenario',
    python: 'The program in the editor (.py)',
  },
  csv: 'CSV',
  file: 'File',
  text: 'Text',
  svg: 'SVG',
  png: 'PNG',
  python: 'Python',
  words: 'Citation',
  link: 'Link to this moment',
  digest: 'Digest of the run',
  citation: 'Citation',
  openFile: 'Open a file',
  /** @param {string} name @param {number} most */
  fileTooLong: (name, most) =>
    `${name} is too large. A file may have at most ${number(most)} bytes.`,
  /** @param {string} name */
  fileUnread: (name) =>
    `${name} is empty or is not text in UTF-8. The page opens scenarios ` +
    '(.bivouac), programs (.py) and lessons (.md).',
  copy: 'Copy',
  copied: 'Copied.',
  notCopied: 'The page cannot copy here. Please copy it yourself:',
  writing: 'Saving…',
  /** @param {string} file */
  done: (file) => `Saved as ${file}.`,
  failed: 'The picture could not be drawn.',
  noPng: 'This browser does not let a page save what it has drawn. Choose SVG instead.',
  noRun: 'There is no run to export.',
  fromShare: 'Export pictures and data',
  /** @param {{ title: string, scenario: string, digest: string, link: string }} run */
  cite: ({ title, scenario, digest, link }) =>
    `Bivouac, run “${title}”, scenario ${scenario}, digest ${digest}. ${link}`,
  /** @param {string} scenario what all cells share */
  mapCaption: (scenario) => `Bivouac · map of ${scenario}`,
  /** @param {{ title: string, digest: string, t: string, ticks: string }} run */
  caption: ({ title, digest, t, ticks }) =>
    `Bivouac · ${title} · tick ${t} of ${ticks} · digest ${digest}`,
};
