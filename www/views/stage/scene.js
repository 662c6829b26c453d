// Defines the types and selectors for the stage. A `Scene` holds the run, the current tick, the
// selection and everything else that determines what is drawn. A `Renderer`, chosen by the
// algorithm's UI, decides where things are, and lists the layers that draw them.

import { followedNode, showsOnlyFollowedNode } from '../../store/followed-node.js';
import { customNames } from '../../ui/names.js';
import { shownEntry } from '../story/displayed.js';

/** @import { Box, Pen, Point, Size } from '../../draw/pen.js' */
/** @import { GestureKind } from '../../store/rules.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { LegendItem } from './legend.js' */
/** @import { Messages } from './messages.js' */
/** @import { Route } from './route.js' */
/** @import { StageTarget } from './targets.js' */

/** @typedef {ReturnType<typeof buildScene>} Scene */
/**
 * Draws the stage for one kind of run. dots/renderer.js is a short example.
 * @template {NodeLayout} [L=Layout]
 * @template {Frame<L>} [F=Frame<L>] the frame, with whatever `locateMessages` adds to it
 * @typedef {object} Renderer
 * @property {(scene: Scene, size: Size) => L} layOut
 * @property {(scene: Scene, layout: L) => Messages} [locateMessages] places the messages in flight;
 *   usually made by `messageLocator` (messages.js). Without it, no messages travel on the stage
 * @property {Layer<F>[]} layers from bottom to top. layers.js has those that stages share
 */
/**
 * One kind of mark on the stage, with all that belongs to it.
 * @template [F=Frame]
 * @typedef {object} Layer
 * @property {(frame: F) => boolean} [isShown] if false, the frame does not have this layer
 * @property {(pen: Pen, frame: F) => void} [draw]
 * @property {(frame: F) => LegendItem[]} [legend]
 * @property {(frame: F) => StageTarget[]} [targets] what responds to the pointer, apart from the
 *   nodes and the travelling messages, which a click selects
 * @property {(frame: F) => Box[]} [obstacles] what hints and the labels of messages must not cover
 * @property {(frame: F) => unknown} [describe] renders invisible markup for screen readers. A
 *   button in it with the attribute `data-target` does the same as the target of that name
 */
/**
 * Everything needed to draw the stage at one tick.
 * @template {NodeLayout} [L=Layout]
 * @typedef {Scene & Messages & {layout: L, layers: Layer<any>[]}} Frame
 */
/** @typedef {Frame<NodeLayout>} NodeFrame */
/**
 * Where the nodes are, in px. A layout never depends on the playhead. A renderer may add its own
 * properties.
 * @typedef {object} NodeLayout
 * @property {Size} size
 * @property {Point[]} nodes the position of each node, indexed by node id
 * @property {number} [columns] set if the nodes are arranged in a grid in the order of their ids
 * @property {{rx: number, ry: number, isBox?: boolean}} outline the outline of a node
 * @property {Point[]} [centers] the centres of the outlines, if they differ from `nodes`
 * @property {{y: number, r: number}} [cross] the place and half the width of a crashed node's cross,
 *   if it does not cover the whole node
 * @property {(from: Point, to: Point) => Point | undefined} [bendOf] the control point of the link
 *   between two of `nodes`, if that link is not straight
 * @property {(from: Point, to: Point) => Point | undefined} [exitOf] only for a torus: where the link
 *   between two of `nodes` leaves the grid beside `from`, if it joins opposite borders
 * @property {number} [numeralSide] 1 puts the numeral of a partition's group to the right of a node,
 *   and the default of -1 to the left
 * @property {Point} [numeralOffset] from a node to its partition's numeral, if the usual corner is taken
 * @property {boolean} [isCrowded] true if there is no room for such numerals, so that dots replace them
 * @property {number} [orbit] the width of a ring around each node that other marks keep free, in px
 */
/**
 * What a stage with links and messages adds to its layout.
 * @typedef {object} Routes
 * @property {(from: number, to: number) => Route} route
 * @property {(message: number) => Route} [messageRoute] if a message does not simply follow `route`
 * @property {(message: number) => number | undefined} [cutFraction] how far along its route a
 *   message gets if its link is cut
 * @property {boolean} [nodesOnly] true if the nodes are too many to leave room for links and messages
 * @property {number} [figuresMax] with more messages in flight than this, they are drawn as dots
 *   instead of full pictures such as flags
 */
/** @typedef {NodeLayout & Routes} Layout */

/**
 * Limits a layer to the frames that meet a condition.
 * @template F
 * @param {(frame: F) => boolean} condition
 * @param {Layer<F>} layer
 * @returns {Layer<F>}
 */
export const onlyIf = (condition, layer) => ({
  ...layer,
  isShown: (frame) => condition(frame) && (layer.isShown?.(frame) ?? true),
});

/**
 * Collects the legend items, targets, obstacles or descriptions of all layers of a frame.
 * @template {'legend' | 'targets' | 'obstacles' | 'describe'} K
 * @param {NodeFrame} frame
 * @param {K} member
 * @returns {K extends 'describe' ? unknown[] : ReturnType<NonNullable<Layer[K]>>}
 */
export function fromLayers(frame, member) {
  /** @type {any} */
  const items = [];
  // `flatMap` would take several times as long, in every frame.
  return items.concat(...frame.layers.map((layer) => layer[member]?.(frame) ?? []));
}

/**
 * Whether the stage shows the space-time diagram instead of the nodes. The rules can ask for it, and
 * so can the user if the algorithm supports it. For runs with clients it is the default.
 * @param {Run} run
 * @param {State} state
 */
function showsSpacetime({ trace, ui }, { rules, stage }) {
  const isWanted =
    trace.header.clients > 0 ? stage.layout !== 'nodes' : stage.layout === 'spacetime';
  const isChosen = isWanted && Boolean(ui.spacetime);
  return trace.header.has_messages && (isChosen || rules.view === 'spacetime');
}

/**
 * Builds the `Scene` that the stage draws, from a run and the current state.
 * @param {Run} run
 * @param {State} state
 */
export function buildScene(run, state) {
  const { now, ticks, selection, hover, picked, rules } = state;
  const entry = shownEntry(state, run);
  return {
    run,
    trace: run.trace,
    index: run.index,
    now,
    selection,
    hover,
    picked,
    rules,
    names: customNames(run.trace.header),
    isPaused: !state.playing,
    speed: state.speed,
    options: state.stage,
    brush: state.brush,
    editPreview: state.editPreview,
    isSpacetime: showsSpacetime(run, state),
    followedNode: followedNode(state, run),
    /** True for one of a lesson's side-by-side runs. */
    isWorld: rules.worlds.length > 0,
    /** The node that the current story entry is about. */
    storyNode: entry?.node ?? null,
    /** The tick of the current story entry. The picture must not lag behind it. */
    storyTick: entry?.tick ?? 0,
    /** The node that the latest remark is about, even while the Story omits the remarks. */
    remarkedNode:
      rules.remarks.findLast(({ node, from }) => node !== null && (from ?? ticks) <= now)?.node ??
      null,
    /** False only in a figure for an exam, and in an open worksheet. */
    hasAnswers: true,
    /** False in printable figures, which keep discs and tiles. */
    hasPeople: true,
    /** False while a lesson's question or puzzle is open, because a face could give away the answer. */
    hasExpressions: !rules.hidesExpressions,
    /** Only the stage itself allows any, so figures and side-by-side runs have no controls. */
    gestures: /** @type {GestureKind[]} */ ([]),
    hasIds: rules.parts.includes('ids'),
  };
}

/**
 * Returns a copy of a scene for use as an exam question. The copy hides decisions, lies and
 * messages in flight. It also sets `hasAnswers` to false, which tells the drawing code to hide any
 * other answers.
 * @param {Scene} scene
 * @returns {Scene}
 */
export function withoutAnswers(scene) {
  const noIds = new Uint32Array();
  const index = {
    ...scene.index,
    decision: () => null,
    decisionTick: () => null,
    inFlight: () => [],
    carriesFalseValue: () => false,
    falseMessages: noIds,
    lies: noIds,
    conflictingOrders: noIds,
  };
  const options = { ...scene.options, branch: undefined };
  return { ...scene, run: { ...scene.run, index }, index, options, hasAnswers: false };
}

/**
 * Lists the parts of the state that `buildScene` depends on. Pass them as a view's `reads` to avoid
 * needless redraws, which would slow down opening a new run.
 * @param {import('../../store/store.js').Store} store
 * @returns {NonNullable<import('../../ui/view.js').View['reads']>}
 */
export const sceneInputs = (store) => [
  'now',
  'selection',
  'hover',
  'picked',
  'playing',
  'speed',
  'stage',
  'brush',
  'editPreview',
  'rules',
  store.run,
  (state) => shownEntry(state, store.run())?.node,
  (state) => shownEntry(state, store.run())?.tick,
];

/**
 * Returns true if the stage draws a message. While a lesson shows the viewpoint of one node, only
 * the messages to that node are drawn.
 * @param {Scene} scene
 * @param {number} id a message
 */
export const isMessageShown = (scene, id) =>
  !showsOnlyFollowedNode(scene) || scene.trace.messages.to[id] === scene.followedNode;

/**
 * Returns how a node or message is highlighted.
 * @param {Scene} scene
 * @param {'node' | 'message'} kind
 * @param {number} id
 * @returns {'selected' | 'hovered' | null} the name of the highlight's style, or null
 */
export function highlightStyle({ selection, hover, storyNode, picked }, kind, id) {
  if (kind === 'node' && picked?.includes(id)) return 'selected';
  // While the user picks several nodes for an action such as a partition, the selected node is only
  // the keyboard cursor, so it gets the weaker highlight.
  if (selection?.kind === kind && selection.id === id) return picked ? 'hovered' : 'selected';
  const isHovered = hover?.kind === kind && hover.id === id;
  return isHovered || (kind === 'node' && id === storyNode) ? 'hovered' : null;
}

/**
 * Returns the kind of fault that a node has at the playhead, or null if the node is not faulty.
 * @param {Scene} scene
 * @param {number} id
 * @returns {'byzantine' | 'crash' | null}
 */
export function faultKind(scene, id) {
  if (!scene.index.faults.isFaulty(scene.now, id)) return null;
  return scene.index.faults.isByzantine(scene.now, id) ? 'byzantine' : 'crash';
}

/**
 * Whether a node is crashed at the playhead.
 * @param {Scene} scene
 * @param {number} id
 */
export const isCrashed = ({ index, now }, id) => index.faults.isCrashed(now, id);

/**
 * Whether a node is temporarily offline at the playhead, but not crashed.
 * @param {Scene} scene
 * @param {number} id
 */
export const isOffline = (scene, id) =>
  scene.index.faults.isOffline(scene.now, id) && !isCrashed(scene, id);

/**
 * The opacity of a node: crashed and offline nodes are faded.
 * @param {Scene} scene
 * @param {number} id
 */
export const nodeOpacity = (scene, id) => (scene.index.faults.isOffline(scene.now, id) ? 0.4 : 1);

/**
 * Whether a node is Byzantine at the scene's tick.
 * @param {Scene} scene
 * @param {number} id
 */
export const isByzantine = (scene, id) => faultKind(scene, id) === 'byzantine';

/**
 * Whether any node is Byzantine at the playhead.
 * @param {Scene} scene
 */
export const hasByzantine = (scene) =>
  scene.trace.header.faulty.some((id) => isByzantine(scene, id));
