// The drawing styles that only gossip uses.

import { addStyles } from '../../draw/styles.js';

addStyles({
  'link-faint': { stroke: 'ink-2', opacity: 0.15 },
  'link-one-way': { stroke: 'ink-2', dash: [4, 4], opacity: 0.45 },

  'inbox-text': { fill: 'ink', weight: 700, halo: 'paper' },
  spread: { stroke: 'value', width: 2, opacity: 0.5 },
  // The stage paints the dot of a message in the style that is named after its content.
  versions: { fill: 'surface', stroke: 'ink-2' },
  'square-all': { fill: 'ink-2', opacity: 0.62 },
  'square-some': { fill: 'line-2' },
});
