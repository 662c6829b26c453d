// Defines the renderer that shows the space-time diagram on the stage. It draws only what has
// happened up to the playhead. If the run is too long for the stage, the window scrolls with the
// playhead.

import { range, sort } from 'd3-array';
import { drawCross } from '../../draw/glyphs.js';
import { ORIGIN } from '../../draw/points.js';
import { boxAround } from '../../draw/text-layout.js';
import { mostSpecificKey, t } from '../../i18n/index.js';
import { commandHistory } from '../../trace/client-commands.js';
import { eventsByKind } from '../../trace/events-by-kind.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { lateArrivals } from '../../trace/messages.js';
import { cachedTimeScale } from '../../trace/time-scale.js';
import {
  followedHalo,
  offlineStrokes,
  partitionNumerals,
  partitionTints,
} from '../stage/layers.js';
import {
  essential,
  legendEntry,
  falseMessageKey,
  lineSymbol,
  maskSymbol,
  translatedEntry,
} from '../stage/legend.js';
import { hasByzantine } from '../stage/scene.js';
import { deliveryFailure, visibleMessages } from './arrows.js';
import { drawSpacetime, hitTest, nodePoint, nodeRadius, noArrowsText } from './draw.js';
import { drawBar } from './history.js';
import { layOutSpacetime, UNIT_LENGTH } from './layout.js';
import { drawTally } from './marks.js';
import { hasSeveralEpochs } from './phases.js';
import { spacetimeFormat } from './scene.js';

/** @import { Pen, Size } from '../../draw/pen.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Frame, Layer, Scene, Renderer } from '../stage/scene.js' */

/** @typedef {Frame<ReturnType<typeof layOut>>} SpacetimeFrame */

/**
 * The minimum length of a typical message's arrow along the time axis: in px, and as a fraction of
 * the stage.
 */
const ARROW_LENGTH_MIN = { length: 36, share: 1 / 14 };
/** The same minimum in px where a lesson adds labels, which need more room. */
const LABELLED_ARROW_LENGTH_MIN = 50;
/** The width of a lane in a figure, in px. */
const FIGURE_LANE = 70;
/**
 * The typical transit time of a message, which determines the diagram's zoom, is the median over
 * the first this many messages.
 */
const TRANSIT_SAMPLE_SIZE = 200;
/** The playhead's position in the window while it scrolls, as a fraction of the window's length. */
const PLAYHEAD_WINDOW_FRACTION = 0.85;

/** @type {Layer<SpacetimeFrame>} */
const diagram = {
  draw: (pen, frame) => drawSpacetime(pen, stageScene(frame), layOutWindow(frame)),
  targets: (frame) => [
    {
      box: { x: 0, y: 0, ...frame.layout.size },
      selectionAt: (at) => hitTest(stageScene(frame), layOutWindow(frame), at),
    },
  ],
  legend,
};

/** @type {Renderer<ReturnType<typeof layOut>>} */
export const spacetimeRenderer = {
  layOut,
  layers: [diagram, partitionTints, followedHalo, offlineStrokes, partitionNumerals],
};

const stageScene = memoizeWeak((/** @type {SpacetimeFrame} */ frame) => {
  const { run, rules, remarkedNode, selection } = frame;
  const node = selection?.kind === 'node' ? selection.id : remarkedNode;
  // With clients, every node's notes matter, because they explain the answers.
  const emphasis = rules.isLesson && run.trace.header.clients === 0 ? { node } : undefined;
  return { ...frame, isOnStage: true, emphasis };
});

/**
 * The median transit time of a message, measured on the time scale that spaces the run's events
 * evenly.
 * @param {Run} run
 */
function medianTransit(run) {
  const { departed, arrived } = run.trace.messages;
  const { position } = cachedTimeScale(run, 'events');
  const transitTimes = run.index
    .inFlightDuring(0, Infinity)
    .slice(0, TRANSIT_SAMPLE_SIZE)
    .map((id) => position(arrived[id]) - position(departed[id]));
  return Math.max(1, sort(transitTimes)[transitTimes.length >> 1] ?? 1);
}

/**
 * @param {Scene} scene
 * @param {Size} size
 */
function layOut({ run, rules }, size) {
  const longerSide = Math.max(size.width, size.height);
  const shortest = rules.isLesson ? LABELLED_ARROW_LENGTH_MIN : ARROW_LENGTH_MIN.length;
  const arrowLength = Math.max(shortest, ARROW_LENGTH_MIN.share * longerSide);
  return layOutAt(
    run,
    size,
    Math.log2(arrowLength / medianTransit(run) / UNIT_LENGTH.events(longerSide)),
  );
}

/**
 * Lays out the space-time diagram of a whole run for a printable figure. If the run is too long to
 * fit the width, the figure is laid out in portrait format, with time running downward.
 * @param {Scene} scene
 * @param {number} width
 */
export function layOutWholeRun({ run }, width) {
  const length =
    (ARROW_LENGTH_MIN.length * cachedTimeScale(run, 'events').length) / medianTransit(run);
  const lanes = FIGURE_LANE * (run.trace.header.n + 1);
  const height = length < width ? Math.min(lanes, width - 1) : Math.round(width * Math.SQRT2);
  return layOutAt(run, { width, height }, -Infinity);
}

/**
 * @param {Run} run
 * @param {Size} size
 * @param {number} zoom in powers of two. The run always fills at least the whole picture
 */
function layOutAt(run, size, zoom) {
  const request = {
    timeScaleKind: /** @type {const} */ ('events'),
    zoom,
    scrollPosition: 0,
    foot: 0,
  };
  const start = layOutSpacetime(run, size, request);
  const nodes = range(run.trace.header.n).map((node) => nodePoint(start, node));
  const r = nodeRadius(start);
  return { size, nodes, outline: { rx: r, ry: r }, request, start };
}

/** @param {SpacetimeFrame} frame */
function layOutWindow(frame) {
  const { run, now } = stageScene(frame);
  const { size, request, start } = frame.layout;
  const scrollPosition =
    start.along(now) - start.time.start - PLAYHEAD_WINDOW_FRACTION * start.window;
  return layOutSpacetime(run, size, { ...request, scrollPosition });
}

/** Whether any message of a run fails to arrive in time. */
const hasLosses = memoizeWeak((/** @type {Run} */ { trace, index }) =>
  index.inFlightDuring(0, Infinity).some((id) => deliveryFailure(trace, id)),
);

/** @param {SpacetimeFrame} frame */
function legend(frame) {
  const { run, trace } = frame;
  const { epochName, quorum, hasTallies } = spacetimeFormat(run);
  /**
   * @param {string} id
   * @param {(pen: Pen) => void} draw
   */
  const symbol = (id, draw, width = 14) => translatedEntry(trace.header, id, draw, { width });
  /**
   * @param {number} count
   * @param {boolean} isReached
   */
  const tally = (count, isReached) => (/** @type {Pen} */ pen) =>
    drawTally(pen, { text: `${count}`, value: 'u', isReached }, boxAround(ORIGIN, 11, 9));
  const bar = (/** @type {'answered' | 'violated'} */ state) => (/** @type {Pen} */ pen) =>
    drawBar(pen, boxAround(ORIGIN, 12, 6), state);
  const lateKey = lateArrivals(trace).size > 0 ? 'spacetime-late' : 'stage-lost';
  const lostKey = eventsByKind(trace).has('reject') ? 'spacetime-rejected' : lateKey;
  const history = commandHistory(run);
  const window = layOutWindow(frame);
  const isDrawn = visibleMessages(stageScene(frame), window) !== null;
  return [
    essential(!isDrawn && noArrowsText(stageScene(frame), window)),
    history.some(({ violatedAt }) => violatedAt <= frame.now) &&
      symbol('spacetime-violating', bar('violated'), 26),
    hasLosses(run) && symbol(lostKey, (pen) => drawCross(pen, 4, 'undelivered')),
    run.index.faults.hasCrash && symbol('stage-crashed', (pen) => drawCross(pen, 6, 'crashed')),
    run.index.falseMessages.length > 0 &&
      symbol(falseMessageKey(run.index), lineSymbol('ride-lie.u'), 26),
    run.index.hasWithheld && symbol('stage-missing', lineSymbol('silence'), 26),
    hasByzantine(frame) && symbol(mostSpecificKey(trace.header, 'stage-byzantine'), maskSymbol),
    history.length > 0 && symbol('spacetime-command', bar('answered'), 26),
    hasTallies && symbol('spacetime-tally', tally(Math.max(1, (quorum ?? 3) - 1), false), 22),
    hasTallies && quorum !== null && symbol('spacetime-quorum', tally(quorum, true), 22),
    hasSeveralEpochs(run) &&
      epochName !== undefined &&
      legendEntry(
        t('spacetime-epoch', { epoch: epochName }),
        (pen) => pen.text('… 1', 0, 4, 'label-strong'),
        { short: epochName },
      ),
  ];
}
