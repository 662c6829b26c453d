// The styles that only the pictures of this family have.

import { addStyles } from '../../draw/styles.js';

addStyles({
  // networks of nodes
  awning: { stroke: 'ink', width: 1.3 },
  'awning-stripe': { fill: 'gold' },
  // networks that pass payments on
  'link-faint': { stroke: 'ink-2', width: 1, opacity: 0.15 },
  'link-one-way': { stroke: 'ink-2', width: 1, dash: [4, 4], opacity: 0.45 },
  'disc-behind': { fill: 'surface', stroke: 'ink', width: 1.8, dash: [4, 3] },
  'disc-count': { fill: 'ink', size: 12, weight: 700, anchor: 'middle' },
  'pie-middle': { fill: 'surface' },
  'inbox-text': { fill: 'ink', size: 11, weight: 700, anchor: 'start', halo: 'paper' },
  spread: { stroke: 'value', width: 2, opacity: 0.5 },
  block: { fill: 'ink', stroke: 'paper', width: 1.2 },
  'block-line': { stroke: 'paper', width: 1 },
  versions: { fill: 'surface', stroke: 'ink-2', width: 1 },
  'pack-more': { fill: 'ink-2', size: 10, weight: 700, anchor: 'start', halo: 'paper' },
  'head-best': { fill: 'ink', opacity: 0.88 },
  'square-all': { fill: 'ink-2', opacity: 0.62 },
  'square-some': { fill: 'line-2' },
  'head-other': { fill: 'ink-2' },
  // the block tree
  'block-honest': { fill: 'surface', stroke: 'ink', width: 1.6 },
  'block-attacker': { fill: 'surface', stroke: 'violated', width: 2 },
  'block-secret': { fill: 'paper', stroke: 'violated', width: 1.6, dash: [5, 4] },
  'block-stale': { fill: 'line', stroke: 'ink-2', width: 1 },
  'block-struck': { stroke: 'ink-2', width: 1.2, opacity: 0.45 },
  'block-next': { stroke: 'accent', width: 1.6, dash: [1, 4] },
  'block-gap': { stroke: 'ink-2', width: 1.6, dash: [1, 4] },
  'link-honest': { stroke: 'ink', width: 1.8 },
  'link-attacker': { stroke: 'violated', width: 1.8 },
  'link-secret': { stroke: 'violated', width: 1.6, dash: [5, 4] },
  'link-stale': { stroke: 'ink-2', width: 0.8 },
  draw: { fill: 'surface', stroke: 'value', width: 1.6 },
  'title-miner': { fill: 'value', size: 14, weight: 700, anchor: 'middle' },
  'title-attacker': { fill: 'violated', size: 14, weight: 700, anchor: 'middle' },
  'title-secret': { fill: 'violated', size: 14, weight: 700, anchor: 'middle' },
  'title-stale': { fill: 'ink-2', size: 14, anchor: 'middle' },
  'title-merchant': { fill: 'held', size: 14, weight: 700, anchor: 'middle' },
  'pays-merchant': { fill: 'held' },
  'pays-attacker': { fill: 'violated' },
  confirmation: { fill: 'surface', stroke: 'held', width: 1.5 },
  'lane-honest': { fill: 'ink', size: 19, weight: 700, face: 'serif', anchor: 'start' },
  'lane-attacker': { fill: 'violated', size: 19, weight: 700, face: 'serif', anchor: 'start' },
});
