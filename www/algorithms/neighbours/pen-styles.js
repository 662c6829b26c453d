// The drawing styles that only votes use.

import { addStyles } from '../../draw/styles.js';

addStyles({
  // Styles for the table of values by round.
  'axis-end': { fill: 'ink-2', anchor: 'end' },
  'share-text': { fill: 'value', weight: 700 },
  // Styles for the field of squares.
  'field-focus': { stroke: 'paper', width: 2.5 },
  'field-share': { fill: 'surface', size: 12.5, weight: 700, anchor: 'end', halo: 'value' },
});
