// The drawing styles that only votes use.

import { addStyles } from '../../draw/styles.js';

addStyles({
  'link-asked': { stroke: 'accent', width: 11, opacity: 0.25 },
  'link-border': { stroke: 'ink', width: 1.8 },
  'voter-tint': { fill: 'value', opacity: 0.16 },
  'voter-rim': { stroke: 'value', width: 1.6 },
  // Styles for the table of values by round.
  'axis-end': { fill: 'ink-2', anchor: 'end' },
  'cell-text-faulty': { fill: 'ink-2', anchor: 'middle' },
  // Styles for the field of squares.
  'field-liar': { fill: 'ink' },
  'network-edge': { stroke: 'ink-2', width: 0.5 },
  'field-focus': { stroke: 'paper', width: 2.5 },
  'field-share': { fill: 'surface', size: 12.5, weight: 700, anchor: 'end', halo: 'value' },
});
