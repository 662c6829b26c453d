// The styles that only the pictures of this family have.

import { addStyles } from '../../draw/styles.js';

addStyles({
  // networks of nodes
  awning: { stroke: 'ink', width: 1.3 },
  'awning-stripe': { fill: 'gold' },
  // networks that pass payments on
  'link-faint': { stroke: 'ink-2', width: 1, opacity: 0.15 },
  'link-one-way': { stroke: 'ink-2', width: 1, dash: [4, 4], opacity: 0.45 },
  'disc-count': { fill: 'ink', weight: 700, anchor: 'middle' },
  'pie-middle': { fill: 'surface' },
  'inbox-text': { fill: 'ink', weight: 700, halo: 'paper' },
  spread: { stroke: 'value', width: 2, opacity: 0.5 },
  versions: { fill: 'surface', stroke: 'ink-2', width: 1 },
  'pack-more': { fill: 'ink-2', weight: 700, halo: 'paper' },
  'square-all': { fill: 'ink-2', opacity: 0.62 },
  'square-some': { fill: 'line-2' },
  // the block tree
  'block-attacker': { fill: 'violated' },
  attacker: { fill: 'surface', stroke: 'violated', width: 3 },
  'die-won': { fill: 'gold', stroke: 'ink', width: 1.6 },
  'same-coin': { stroke: 'gold', width: 2.4 },
  'same-coin-text': { fill: 'gold', weight: 600, halo: 'paper' },
  'block-secret': { fill: 'paper', stroke: 'violated', width: 1.6, dash: [5, 4] },
  'block-stale': { fill: 'line', stroke: 'ink-2', width: 1 },
  'block-gap': { stroke: 'ink-2', width: 1.6, dash: [1, 4] },
  'link-honest': { stroke: 'ink', width: 1.8 },
  'link-attacker': { stroke: 'violated', width: 1.8 },
  'link-secret': { stroke: 'violated', width: 1.6, dash: [5, 4] },
  'link-stale': { stroke: 'ink-2', width: 0.8 },
  'title-miner': { fill: 'value', weight: 700, anchor: 'middle' },
  'title-attacker': { fill: 'surface', weight: 700, anchor: 'middle' },
  'title-secret': { fill: 'violated', weight: 700, anchor: 'middle' },
  'title-stale': { fill: 'ink-2', anchor: 'middle' },
  'title-merchant': { fill: 'held', weight: 700, anchor: 'middle' },
  confirmation: { fill: 'surface', stroke: 'held', width: 1.5 },
});
