// The drawing styles that only programs use.

import { addStyles } from '../draw/styles.js';

addStyles({
  // Styles for node cards and the messages between them.
  'card-crashed': { fill: 'line', stroke: 'ink-2', dash: [4, 4] },
  'card-field': { fill: 'value', weight: 700, anchor: 'end' },
  event: { fill: 'accent' },
  'tally-chip': { fill: 'held' },
  'tally-missing': { stroke: 'ink-2', width: 0.8, dash: [2, 2] },
  'tally-reached': { fill: 'held', weight: 700, anchor: 'end' },
  'message-lie': { fill: 'surface', stroke: 'violated', width: 2, dash: [5, 3] },
  'answer-yes': { stroke: 'held', width: 2.2 },
});
