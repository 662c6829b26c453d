// The pictures that are kept as text, one of every view.

import { NAMED, themed } from './themed.js';
import { serializeSvg, svgPen } from '../../../www/draw/svg.js';
import * as graph from '../../../www/algorithms/generals/graph/view.js';
import { drawSpacetime } from '../../../www/views/spacetime/draw.js';
import { layOutSpacetime } from '../../../www/views/spacetime/layout.js';
import * as spacetime from '../../../www/views/spacetime/view.js';
import { treePicture } from '../../../www/algorithms/generals/report-tree.js';
import { buildScene } from '../../../www/views/stage/scene.js';
import { reportTree } from './core.js';
import * as votes from '../../../www/algorithms/neighbours/diagram.js';
import { scenarios } from './scenarios.js';
import { storeAt, stagePicture } from './store.js';

/** @import { State } from '../../../www/store/state.js' */
/** @import { Store } from '../../../www/store/store.js' */
/** @import { Run } from '../../../www/trace/run.js' */
/** @import { Picture } from '../../../www/ui/picture.js' */

/** Scenarios whose messages are too many to be traced, so they have no stage. */
export const UNSENT = ['fifteen-ten'];

/** @typedef {(store: Store, size: { width: number, height: number }) => Picture | null} Draw */
/**
 * @typedef {{ name: string, scenario: string, view: Draw, size: [number, number], share: number,
 *   change?: Partial<State> | ((run: Run) => Partial<State>) }} Kept `scenario` is a name or a text
 */

/**
 * The part of the diagram around the playhead.
 * @type {Draw}
 */
function spacetimePicture(store, size) {
  const run = /** @type {Run} */ (store.run());
  const { now } = store.state();
  const whole = layOutSpacetime(run, size, { timeScaleKind: 'events', zoom: 0, scrollPosition: 0 });
  const scrollPosition = whole.along(now) - size.height / 2;
  const layout = layOutSpacetime(run, size, { timeScaleKind: 'events', zoom: 0, scrollPosition });
  return {
    size,
    draw: (pen) => drawSpacetime(pen, spacetime.buildSpacetimeScene(store, run), layout),
  };
}

/** @type {Draw} */
function treeOfGeneral(store, size) {
  const scene = buildScene(/** @type {Run} */ (store.run()), store.state());
  return treePicture(scene, reportTree(scene.now, 1), size);
}

/**
 * One moment for each way of drawing that tests of the texts do not cover.
 * @type {Kept[]}
 */
export const KEPT = [
  {
    name: 'stage-generals',
    scenario: 'seven-two',
    view: stagePicture,
    size: [1000, 660],
    share: 0.42,
    change: { selection: { kind: 'node', id: 3 } },
  },
  {
    name: 'stage-signed',
    scenario: 'v=2&alg=sm&n=4&faulty=0,3&strategy=split',
    view: stagePicture,
    size: [1000, 660],
    share: 0.8,
  },
  {
    name: 'graph-signed',
    scenario: 'v=2&alg=sm&n=3&t=1',
    view: graph.picture,
    size: [1000, 400],
    share: 1,
  },
  {
    name: 'stage-field',
    scenario: 'neighbours-field',
    view: stagePicture,
    size: [920, 530],
    share: 0.1,
  },
  {
    name: 'stage-votes',
    scenario: 'neighbours-sync',
    view: stagePicture,
    size: [1000, 660],
    share: 0.42,
  },
  {
    name: 'stage-network',
    scenario: 'crash-gossip',
    view: stagePicture,
    size: [1000, 660],
    share: 0.42,
  },
  {
    name: 'stage-blocks',
    scenario: 'four-miners',
    view: stagePicture,
    size: [1000, 660],
    share: 0.485,
  },
  {
    name: 'graph-notebook',
    scenario: 'notebook-4-2',
    view: graph.picture,
    size: [700, 720],
    share: 1,
  },
  {
    name: 'graph-bundled',
    scenario: 'seven-two',
    view: graph.picture,
    size: [700, 720],
    share: 0.6,
  },
  {
    name: 'spacetime',
    scenario: 'split-commander',
    view: spacetimePicture,
    size: [700, 820],
    share: 0.2,
  },
  {
    name: 'tree',
    scenario: 'seven-generals',
    view: treeOfGeneral,
    size: [1000, 620],
    share: 1,
  },
  { name: 'votes', scenario: 'neighbours-sync', view: votes.picture, size: [800, 0], share: 0.6 },
  { name: 'votes-coins', scenario: 'benor-cell', view: votes.picture, size: [800, 0], share: 1 },
  { name: 'chain', scenario: 'lottery-forks', view: stagePicture, size: [1000, 620], share: 0.5 },
  {
    name: 'chain-robbed',
    scenario: 'double-spend-without-race',
    view: stagePicture,
    size: [1000, 620],
    share: 1,
  },
];

/**
 * One element a line, so that a change can be read.
 * @param {string} svg
 */
const lined = (svg) => `${svg.replaceAll('><', '>\n<')}\n`;

/**
 * @param {Picture} picture
 * @param {import('../../../www/draw/palette.js').Palette} palette
 */
export function svgOf({ size, draw }, palette) {
  const { pen, tree } = svgPen(size, palette);
  pen.rect(0, 0, size.width, size.height).paint('paper');
  draw(pen);
  return serializeSvg(tree);
}

/** @returns {AsyncGenerator<{ name: string, svg: string }, void>} as SVG */
export async function* pictures() {
  const texts = scenarios();
  for (const {
    name,
    scenario,
    view,
    size: [width, height],
    share,
    change,
  } of KEPT) {
    const text = texts.get(scenario) ?? scenario;
    const store = storeAt(text, share, change);
    const picture = view(store, { width, height });
    if (!picture) throw new Error(`${name} is no picture`);
    const svg = svgOf(picture, NAMED);
    yield { name, svg: lined(themed(svg)) };
  }
}
