// The renderer for a lottery with too many miners for a row. Beside or below the tree of blocks, it
// draws the same network as gossip does, with the miners as tiles (tiles.js).

import { t } from '../../../i18n/index.js';
import { messageKind } from '../../../trace/fields.js';
import { layOut as layOutDots } from '../../../views/stage/dots/layout.js';
import { flagOrTagBox } from '../../../views/stage/dots/renderer.js';
import { countValues, tallyLayer, toSegments } from '../../../views/stage/dots/tally.js';
import {
  ABOVE_NODES,
  BELOW_LINKS,
  followedHalo,
  links,
  messageLabels,
} from '../../../views/stage/layers.js';
import { drawLinks } from '../../../views/stage/links.js';
import { messageLocator } from '../../../views/stage/messages.js';
import { gossipQueries } from '../../gossip/queries.js';
import { firstCopyArrows, firstCopyFilter } from '../../gossip/stage/first-copies.js';
import { connectionStyle, drawUndelivered } from '../../gossip/stage/links.js';
import { blockHue } from './blocks.js';
import { carriedBlock } from './blocks-in-transit.js';
import { layOutGrid, placeTree, WIDE_WIDTH_MIN } from './layout.js';
import { heldVersion } from './miners.js';
import { blockTree } from './renderer.js';
import { tiles } from './tiles.js';

/** @import { Size } from '../../../draw/pen.js' */
/** @import { Frame, Renderer, Scene } from '../../../views/stage/scene.js' */

/** @typedef {Frame<ReturnType<typeof layOut>>} NetworkFrame */

/**
 * The tree's share of the stage: beside the network, above it, or above it as the main subject, which
 * it is if there is an attacker or a merchant, or if the network has no shape.
 */
const TREE_SHARE = { beside: 0.44, short: 0.3, long: 0.45, main: 0.6 };
/** The tree of a run with at most this many blocks fits beside the network. */
const SHORT_TREE_MAX = 5;

/**
 * Divides the stage between the tree and the network. That depends only on the settings, so that no
 * miner moves when the user adds a fault.
 * @param {Scene} scene
 * @param {Size} size
 */
function layOut(scene, size) {
  const { width, height } = size;
  const { complete, clients, byzantine, settings } = scene.trace.header;
  const isAboutVersions = settings.client === 'conflicting' && settings.payments === '1';
  const isTreeMain = byzantine.length > 0 || (!isAboutVersions && (complete || clients > 0));
  const place = isTreeMain ? 'main' : Number(settings.blocks) <= SHORT_TREE_MAX ? 'short' : 'long';
  const isBeside = place === 'short' && width >= Math.max(WIDE_WIDTH_MIN, height);
  const corner = isBeside
    ? { x: TREE_SHARE.beside * width, y: 0 }
    : { x: 0, y: TREE_SHARE[place] * height };
  const hasTally = isBeside && isAboutVersions;
  const network = layOutDots(scene, size, { hasTally, hasRows: complete, corner });
  const treeArea = { width: corner.x || width, height: corner.y || network.tally.nodesBottom };
  return { ...network, figuresMax: 0, grid: layOutGrid(scene, treeArea) };
}

/** @param {NetworkFrame} frame */
function countVersions(frame) {
  const ids = gossipQueries(frame).network.correct;
  const versions = countValues(ids.map((id) => heldVersion({ scene: placeTree(frame).scene }, id)));
  return {
    title: t('stage-count.versions', { count: ids.length }),
    segments: toSegments(versions, ids.length),
  };
}

/** @type {Renderer<NetworkFrame['layout']>} */
export const networkRenderer = {
  layOut,
  locateMessages: messageLocator({
    boxOf: flagOrTagBox,
    // Rows of tiles have no links along which the arrows could grow.
    filter: (scene) => (scene.trace.header.complete ? null : firstCopyFilter(scene)),
    isCrowded: true,
  }),
  layers: [
    blockTree,
    ...BELOW_LINKS,
    links((pen, frame) => drawLinks(pen, frame, connectionStyle)),
    followedHalo,
    firstCopyArrows((frame, { id, value }) =>
      messageKind(frame.trace, id) === 'block'
        ? blockHue(placeTree(frame), carriedBlock(frame, id))
        : value,
    ),
    tiles,
    ...ABOVE_NODES,
    { draw: drawUndelivered },
    tallyLayer(countVersions),
    messageLabels,
  ],
};
