// Draws the clients' commands in the space-time diagram. Each command is a bar on its client's
// lifeline, from the request to the answer.

import { addRoundedRect } from '../../draw/glyphs.js';
import { shortenToFit } from '../../draw/text-layout.js';
import {
  commandsUpTo,
  commandText,
  resultText,
  nonClientCount,
} from '../../trace/client-commands.js';
import { boxAt } from './layout.js';
import { lastDrawnTick } from './scene.js';

/** @import { Box, Pen } from '../../draw/pen.js' */
/** @import { Command } from '../../trace/client-commands.js' */
/** @import { SpacetimeLayout } from './layout.js' */
/** @import { SpacetimeScene } from './scene.js' */

/** The size of the text, and the height of one of its lines, at scale 1. */
const TEXT_METRICS = { size: 12, line: 13 };
/**
 * The maximum thickness of a bar at scale 1, in px. When time runs downward, the bar must be wide
 * enough for its text.
 */
const BAR_THICKNESS_MAX = { sideways: 20, downward: 84 };
/**
 * A client's command is drawn as a bar on its lifeline. The bar may fill at most this fraction of
 * the distance between two lifelines.
 */
const LANE_FRACTION_MAX = 0.94;
const CORNER_RADIUS = 4;
/** A bar narrower than this, in px, is drawn without text. */
const TEXT_WIDTH_MIN = 28;

/**
 * Returns how far a command's bar extends on each side of the client's lifeline.
 * @param {SpacetimeLayout} layout
 * @returns {number} in px
 */
export const halfThickness = ({ isSideways, lane, scale }) =>
  Math.min(
    LANE_FRACTION_MAX * lane,
    scale * BAR_THICKNESS_MAX[isSideways ? 'sideways' : 'downward'],
  ) / 2;

/**
 * Draws the bar of one command, styled by its state.
 * @param {Pen} pen
 * @param {Box} box
 * @param {'answered' | 'open' | 'violated'} state
 */
export function drawBar(pen, box, state) {
  const corner = Math.min(CORNER_RADIUS, box.width / 2, box.height / 2);
  addRoundedRect(pen, box, corner).paint(`command-${state}`);
}

/**
 * Draws the command bars of all clients.
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
export function drawHistory(pen, scene, layout) {
  const { header } = scene.trace;
  const last = lastDrawnTick(scene, layout);
  for (let client = nonClientCount(header); client < header.n; client++) {
    const commands = commandsUpTo(scene.run, client, last);
    commands.forEach((command, i) => {
      // A client that does not retry sends its next command while this one is still unanswered. The
      // next bar then covers this one.
      const coveredFrom = commands[i + 1]?.requestedAt ?? Infinity;
      if (command.answeredAt < layout.from) return;
      pen.group({ data: { client } }, () => drawCommand(pen, scene, layout, command, coveredFrom));
    });
  }
}

/**
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 * @param {Command} command
 * @param {number} coveredFrom the tick from which the bar of the client's next command hides this
 *   one
 */
function drawCommand(pen, scene, layout, command, coveredFrom) {
  const knownUntil = scene.isOnStage ? scene.now : scene.trace.header.ticks;
  const last = Math.min(command.answeredAt, lastDrawnTick(scene, layout));
  const middle = layout.across(command.client);
  const half = halfThickness(layout);
  /** @param {number} until a tick */
  const boxUntil = (until) => {
    const start = Math.max(layout.along(command.requestedAt), layout.time.start);
    const along = { start, end: Math.max(start, layout.along(until)) };
    return boxAt(layout, along, { start: middle - half, end: middle + half });
  };
  const answerState = command.answeredAt <= knownUntil ? 'answered' : 'open';
  const state = command.violatedAt <= knownUntil ? 'violated' : answerState;
  drawBar(pen, boxUntil(last), state);

  const lines = layout.isSideways
    ? [commandText(command, knownUntil)]
    : [command.operation, resultText(command, knownUntil)];
  const style = state === 'violated' ? 'command-text-violated' : 'label-strong';
  drawLines(pen, lines, boxUntil(Math.min(last, coveredFrom)), style, layout.scale);
}

/**
 * Writes lines in the middle of a box, if it has room for them.
 * @param {Pen} pen
 * @param {string[]} lines
 * @param {Box} box
 * @param {string} style
 * @param {number} scale
 */
function drawLines(pen, lines, { x, y, width, height }, style, scale) {
  const size = scale * TEXT_METRICS.size;
  const line = scale * TEXT_METRICS.line;
  if (width < TEXT_WIDTH_MIN || height < lines.length * line) return;
  const top = y + (height - lines.length * line) / 2;
  lines.forEach((text, i) => {
    const baseline = top + i * line + 0.95 * size;
    pen.text(shortenToFit(text, width - 2, size, 600), x + width / 2, baseline, style, { size });
  });
}
