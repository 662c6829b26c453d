// The drawing styles that only the lottery uses.

import { addStyles } from '../../draw/styles.js';

addStyles({
  awning: { stroke: 'ink', width: 1.3 },
  'awning-stripe': { fill: 'gold' },
  'block-attacker': { fill: 'violated' },
  attacker: { fill: 'surface', stroke: 'violated', width: 3 },
  'die-won': { fill: 'gold', stroke: 'ink', width: 1.6 },
  'same-coin': { stroke: 'gold', width: 2.4 },
  'same-coin-text': { fill: 'gold', weight: 600, halo: 'paper' },
  'block-secret': { fill: 'paper', stroke: 'violated', width: 1.6, dash: [5, 4] },
  'block-stale': { fill: 'line', stroke: 'ink-2' },
  'block-gap': { stroke: 'ink-2', width: 1.6, dash: [1, 4] },
  'link-honest': { stroke: 'ink', width: 1.8 },
  'link-attacker': { stroke: 'violated', width: 1.8 },
  'link-secret': { stroke: 'violated', width: 1.6, dash: [5, 4] },
  'link-stale': { stroke: 'ink-2', width: 0.8 },
  'title-attacker': { fill: 'surface', weight: 700, anchor: 'middle' },
  'title-secret': { fill: 'violated', weight: 700, anchor: 'middle' },
  'title-stale': { fill: 'ink-2', anchor: 'middle' },
  'title-merchant': { fill: 'held', weight: 700, anchor: 'middle' },
  'partition-wall': { fill: 'ink-2', stroke: 'paper', width: 1.2 },
  confirmation: { fill: 'surface', stroke: 'held', width: 1.5 },
});
