// Places the space-time diagram: one lane for each node, and time downward. The whole run may be
// much higher than the panel, so only the visible window is laid out.

import { stretched, timeScaleOf } from '../../trace/time-scale.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { TimeScaleKind } from '../../trace/time-scale.js' */
/** @import { Index } from '../../trace/trace-index.js' */
/** @import { Step } from './steps.js' */

/**
 * @typedef {Object} SpacetimeLayout
 * @property {Size} size
 * @property {number} head    the height of the row of nodes
 * @property {number} foot    of the line of words
 * @property {number} left    where the lanes begin; before them stand the rounds' names
 * @property {number} lane    the width of a lane
 * @property {(node: number) => number} x
 * @property {(tick: number) => number} y   in the window, below 0 or beyond its size too
 * @property {(tick: number) => number} firstY  of a tick's first step; `y` is that of its last
 * @property {(y: number) => number} moment
 * @property {number} from    the first visible tick
 * @property {number} until   the last one
 * @property {(Step & { y: number })[]} steps of a counterexample
 * @property {number} tall    the height of the whole run
 */
/**
 * @typedef {Object} LayoutRequest
 * @property {TimeScaleKind} by
 * @property {number} zoom      powers of two
 * @property {number} scrolled  how much of the whole lies above the window
 * @property {(Step & { top: number })[]} [steps] with the places of their sentences in the whole.
 *   They take the place of `by` and `zoom`.
 */

/** The height of a step without zoom. The scale "time" has one step, and the run is twice as high
 * as the panel. @type {Record<TimeScaleKind, (room: number) => number>} */
const STEP = { events: () => 15, rounds: () => 300, time: (available) => 2 * available };
const HEAD = 54;
const FOOT = 44;
const PAD = 18;
const RIGHT = 12;
export const ZOOM_MAX = 7;

/**
 * @param {{trace: Trace, index: Index}} run
 * @param {Size} size
 * @param {LayoutRequest} request
 * @returns {SpacetimeLayout}
 */
export function layOutSpacetime(run, size, { by, zoom, scrolled, steps = [] }) {
  const { n } = run.trace.header;
  const marks = steps.map(({ tick, top }) => ({ tick, height: top - HEAD - PAD }));
  const isStory = steps.length > 0;
  const scale = isStory ? stretched(timeScaleOf(run, 'events'), marks, PAD) : timeScaleOf(run, by);
  const available = windowHeight(size);
  const height = scale.length * (isStory ? 1 : STEP[by](available) * 2 ** zoom);
  const tall = Math.max(available, height + 2 * PAD);
  const unit = isStory ? 1 : (tall - 2 * PAD) / scale.length;
  const above = Math.min(Math.max(scrolled, 0), tall - available);
  const left = size.width < 420 ? 44 : 60;
  const lane = (size.width - left - RIGHT) / n;
  const moment = (/** @type {number} */ y) =>
    Math.min(Math.max(scale.moment((y - HEAD - PAD + above) / unit), 0), run.trace.header.ticks);
  const y = (/** @type {number} */ tick) => HEAD + PAD - above + scale.height(tick) * unit;
  const placed = steps.map((step) => ({ ...step, y: step.top - above }));
  return {
    size,
    head: HEAD,
    foot: FOOT,
    left,
    lane,
    tall,
    moment,
    steps: placed,
    x: (node) => left + lane * (node + 0.5),
    y,
    firstY: (tick) => placed.find((step) => step.tick === tick)?.y ?? y(tick),
    from: moment(HEAD),
    until: moment(size.height - FOOT),
  };
}

/**
 * @param {{trace: Trace, index: Index}} run
 * @param {Size} size
 * @param {TimeScaleKind} by
 * @returns {number}  the greatest zoom at which the whole run is visible
 */
export function zoomToFit(run, size, by) {
  const available = windowHeight(size);
  return Math.min(
    0,
    Math.floor(
      Math.log2((available - 2 * PAD) / (timeScaleOf(run, by).length * STEP[by](available))),
    ),
  );
}

/** @param {Size} size @returns {number} the height of the visible part, in px */
export function windowHeight(size) {
  return Math.max(size.height - HEAD - FOOT, 60);
}
