// Computes the layout of the space-time diagram. Each node has a lane, which is the strip around
// its lifeline. Time runs from left to right in a wide picture and downward in a narrow one, so
// positions are given in px *along* time and *across* the lanes. Only the visible window of the run
// is laid out.

import { stretchScale, cachedTimeScale } from '../../trace/time-scale.js';
import { clamp } from '../../trace/clamp.js';
import { findPhases } from './phases.js';

/** @import { Box, Point, Size } from '../../draw/pen.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { TimeScaleKind } from '../../trace/time-scale.js' */
/** @import { Step } from './steps.js' */

/** @typedef {{ start: number, end: number }} Span */
/** @typedef {ReturnType<typeof layOutSpacetime>} SpacetimeLayout */
/**
 * @typedef {object} LayoutRequest
 * @property {TimeScaleKind} timeScaleKind whether the time axis spaces events evenly, spaces rounds
 *   evenly, or is proportional to time
 * @property {number} zoom in powers of two
 * @property {number} scrollPosition how much of the whole run lies before the window, in px
 * @property {number} [foot] the height that stays free for a caption
 * @property {(Step & { top: number })[]} [steps] the steps of a counterexample, each with the
 *   vertical position of its text. If given, `timeScaleKind` and `zoom` are ignored, and time runs
 *   downward in line with the texts
 */

/** The maximum zoom, as a power of two. */
export const ZOOM_EXPONENT_MAX = 7;
/**
 * The length in px of one unit of the time axis before zooming, for each kind of time scale. A unit
 * is one event or one round. On a scale that is proportional to time, the unit is the whole run,
 * which is drawn twice as long as the visible window.
 * @type {Record<TimeScaleKind, (window: number) => number>}
 */
export const UNIT_LENGTH = { events: () => 15, rounds: () => 300, time: (window) => 2 * window };
/** The height of a row of phase names at scale 1, in px. */
export const NAME_ROW = 15;
/**
 * The number of rows for phase names above and below the lanes, when time runs from left to right.
 */
export const NAME_ROWS = { above: 2, below: 1 };
const FOOTER_HEIGHT = 44;
const WINDOW_MIN = 60;
const LANE_WIDTH_MAX = 140;
/**
 * Margins in px for each orientation. `head` is the space for the nodes before time begins,
 * `gutter` is for the names of phases or rounds, and `padding` lies before the first and after the
 * last tick. Nodes with custom names need `namedHead`.
 */
const DOWNWARD_MARGINS = { head: 54, padding: 18, gutter: 60, phaseGutter: 88, end: 12 };
const SIDEWAYS_MARGINS = { head: 46, namedHead: 100, padding: 36 };
/**
 * Marks and text are enlarged, up to `max` times, when each node's strip is wider than `lane` px
 * and the picture is wider than `width` px.
 */
const MARK_SCALING = { lane: 70, width: 620, max: 1.4 };

/**
 * @param {Run} run
 * @param {Size} size
 * @param {number} foot
 */
function downwardAxes(run, size, foot) {
  const gutter =
    findPhases(run).length > 0 ? DOWNWARD_MARGINS.phaseGutter : DOWNWARD_MARGINS.gutter;
  return {
    time: { start: DOWNWARD_MARGINS.head, end: size.height - foot },
    lanes: { start: gutter, end: size.width - DOWNWARD_MARGINS.end },
    padding: DOWNWARD_MARGINS.padding,
    scale: 1,
  };
}

/**
 * @param {Run} run
 * @param {Size} size
 * @param {number} foot
 */
function sidewaysAxes(run, size, foot) {
  const { n, names } = run.trace.header;
  const fit = Math.min(size.height / (n + 1) / MARK_SCALING.lane, size.width / MARK_SCALING.width);
  const scale = clamp(fit, 1, MARK_SCALING.max);
  const top = scale * NAME_ROW * NAME_ROWS.above;
  const bottom = size.height - foot - scale * NAME_ROW * NAME_ROWS.below;
  const spareHeight = Math.max(0, bottom - top - n * LANE_WIDTH_MAX);
  return {
    time: {
      start: scale * (names.some(Boolean) ? SIDEWAYS_MARGINS.namedHead : SIDEWAYS_MARGINS.head),
      end: size.width,
    },
    lanes: { start: top + spareHeight / 2, end: bottom - spareHeight / 2 },
    padding: scale * SIDEWAYS_MARGINS.padding,
    scale,
  };
}

/**
 * Lays out the visible window of the diagram. The returned layout has functions that convert ticks
 * and nodes to positions, and positions back to ticks.
 * @param {Run} run
 * @param {Size} size
 * @param {LayoutRequest} request
 */
export function layOutSpacetime(
  run,
  size,
  { timeScaleKind, zoom, scrollPosition, foot = FOOTER_HEIGHT, steps = [] },
) {
  const { n, ticks } = run.trace.header;
  const hasSteps = steps.length > 0;
  const isSideways = size.width > size.height && !hasSteps;
  const axes = (isSideways ? sidewaysAxes : downwardAxes)(run, size, foot);
  const { time, lanes, padding } = axes;
  const window = Math.max(time.end - time.start, WINDOW_MIN);
  const marks = steps.map(({ tick, top }) => ({ tick, height: top - time.start - padding }));
  const timeScale = hasSteps
    ? stretchScale(cachedTimeScale(run, 'events'), marks, padding)
    : cachedTimeScale(run, timeScaleKind);
  const step = hasSteps ? 1 : UNIT_LENGTH[timeScaleKind](window) * 2 ** zoom;
  const length = Math.max(window, timeScale.length * step + 2 * padding);
  const unit = hasSteps ? 1 : (length - 2 * padding) / timeScale.length;
  const scrollOffset = clamp(scrollPosition, 0, length - window);
  const origin = time.start + padding - scrollOffset;
  const lane = (lanes.end - lanes.start) / n;
  const placedSteps = steps.map((step) => ({ ...step, along: step.top - scrollOffset }));
  const along = (/** @type {number} */ tick) => origin + timeScale.position(tick) * unit;
  const tickAt = (/** @type {number} */ at) =>
    clamp(timeScale.tickAt((at - origin) / unit), 0, ticks);
  return {
    ...axes,
    size,
    foot,
    isSideways,
    /** Whether distances along the time axis are proportional to time. */
    isToScale: timeScaleKind === 'time' && !hasSteps,
    /**
     * The width in px of the strip that each node gets, which is also the distance between two
     * lifelines.
     */
    lane,
    /** The lengths of the visible window and of the whole run along the time axis, in px. */
    window,
    length,
    steps: placedSteps,
    across: (/** @type {number} */ node) => lanes.start + lane * (node + 0.5),
    /** The position of a tick along the time axis. It may lie outside the window. */
    along,
    /**
     * The position of a tick along the time axis, like `along`. If several steps of the checker's
     * counterexample share the tick, this is the position of the first step rather than the last.
     */
    firstAlong: (/** @type {number} */ tick) =>
      placedSteps.find((step) => step.tick === tick)?.along ?? along(tick),
    /**
     * The position of the playhead. At the tick of a counterexample's current step, this is the
     * position of that step.
     * @param {number} tick
     */
    playheadAlong: (tick) =>
      placedSteps.find((step) => step.isCurrent && step.tick === tick)?.along ?? along(tick),
    tickAt,
    /** The first visible tick and the last one. */
    from: tickAt(time.start),
    until: tickAt(time.end),
  };
}

/**
 * Converts a position along time and across the lanes to x and y.
 * @param {SpacetimeLayout} layout
 * @param {number} along
 * @param {number} across
 * @returns {Point}
 */
export const pointAt = ({ isSideways }, along, across) =>
  isSideways ? { x: along, y: across } : { x: across, y: along };

/**
 * Converts x and y to a position along time and across the lanes. This is the inverse of `pointAt`.
 * @param {SpacetimeLayout} layout
 * @param {Point} point
 */
export const toDiagramCoordinates = ({ isSideways }, { x, y }) =>
  isSideways ? { along: x, across: y } : { along: y, across: x };

/**
 * Returns the box that covers one range along the time axis and another across the lanes.
 * @param {SpacetimeLayout} layout
 * @param {Span} along
 * @param {Span} across
 * @returns {Box}
 */
export function boxAt(layout, along, across) {
  const { x, y } = pointAt(layout, along.start, across.start);
  const farCorner = pointAt(layout, along.end, across.end);
  return { x, y, width: farCorner.x - x, height: farCorner.y - y };
}

/**
 * Computes the zoom level for the button that shows the whole run in the space-time diagram.
 * @param {Run} run
 * @param {Size} size
 * @param {TimeScaleKind} timeScaleKind
 * @returns {number} the greatest zoom at which the whole run is visible
 */
export function zoomToFit(run, size, timeScaleKind) {
  const { window, padding } = layOutSpacetime(run, size, {
    timeScaleKind,
    zoom: 0,
    scrollPosition: 0,
  });
  const unzoomed = cachedTimeScale(run, timeScaleKind).length * UNIT_LENGTH[timeScaleKind](window);
  return Math.min(0, Math.floor(Math.log2((window - 2 * padding) / unzoomed)));
}
