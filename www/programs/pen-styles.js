// The drawing styles that only programs use.

import { addStyles } from '../draw/styles.js';

addStyles({
  // Styles for node cards and the messages between them.
  card: { fill: 'surface', stroke: 'ink-2' },
  'card-leader': { fill: 'surface', stroke: 'value', width: 2.6 },
  'card-crashed': { fill: 'line', stroke: 'ink-2', dash: [4, 4] },
  'card-role': { fill: 'ink', size: 12.5, anchor: 'middle' },
  'card-field': { fill: 'value', weight: 700, anchor: 'end' },
  'plate-outline': { fill: 'surface', stroke: 'value', width: 1.6 },
  event: { fill: 'accent' },
  'tally-chip': { fill: 'held' },
  'tally-missing': { stroke: 'ink-2', width: 0.8, dash: [2, 2] },
  'tally-reached': { fill: 'held', weight: 700, anchor: 'end' },
  'timer-track': { stroke: 'line' },
  'message-lie': { fill: 'surface', stroke: 'violated', width: 2, dash: [5, 3] },
  'message-route': { stroke: 'value', width: 1.6 },
  'route-lost': { stroke: 'ink-2', width: 1.2, dash: [1, 5], opacity: 0.7 },
  'answer-yes': { stroke: 'held', width: 2.2 },
  'sign-light': { stroke: 'surface', width: 2 },
});
