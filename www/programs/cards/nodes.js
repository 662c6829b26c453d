// Draws a node of a Python program as a card. At the top is the node's name, inside a ring that
// counts down to its next timer. Below are its role and other fields, and finally its log or value.
// Coordinates are relative to the card's upper left corner.

import {
  drawCrown,
  drawValueSymbol,
  drawMask,
  addRoundedRect,
  drawCenteredText,
} from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { ORIGIN } from '../../draw/points.js';
import { boxAround, boxCenter, shortenToFit, FONT_SIZE_MIN } from '../../draw/text-layout.js';
import { valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { commandText, commandsUpTo, isClient } from '../../trace/client-commands.js';
import { truncate } from '../../trace/fields.js';
import { baseSpeed } from '../../trace/playback-speed.js';
import { literalOf } from '../../trace/votes.js';
import { nodeLabel } from '../../ui/names.js';
import { drawCheck } from '../../views/stage/dots/nodes.js';
import { faultKind, highlightStyle, isCrashed } from '../../views/stage/scene.js';
import { buildCard, entryText, cardFormat, epochHue } from './content.js';
import { TAG_HEIGHT, TALLY_HEIGHT } from './layout.js';
import { commandStatus, isReplicatedLog } from './logs.js';
import { drawTally } from './tallies.js';

/** @import { Box, Pen, Size } from '../../draw/pen.js' */
/** @import { Card, LogEntry } from './content.js' */
/** @import { Scene } from '../../views/stage/scene.js' */
/** @import { CardFrame, CardLayout } from './layout.js' */

/** @typedef {CardLayout['form']} Form */

/** A custom name replaces the id in the disc only if it has at most this many characters. */
const DISC_NAME_LENGTH_MAX = 2;
/** The width of a log cell in px, for short and for long entries. */
const LOG_CELL_WIDTH = { short: 32, long: 46 };
/** The width reserved for the log's title, in px. */
const LOG_TITLE = 24;
/** How many straight lines approximate a circle. */
const CIRCLE_SEGMENTS = 48;
/**
 * After an event from the schedule, such as a restart, the node's card shows a small label for this
 * long, in real milliseconds at speed 1x.
 */
const EVENT_TAG_MS = 2500;
const TAGGED_EVENTS = ['request', 'fire_early', 'restart'];

/**
 * The centre of the disc with the node's name.
 * @param {Form} form
 */
const discCenter = ({ padding, disc }) => ({ x: padding + 1.25 * disc, y: padding + disc });

/**
 * The x at which the lines beside the disc begin.
 * @param {Form} form
 */
const textIndent = ({ padding, disc }) => padding + 3 * disc;

/**
 * Draws the cards of all nodes.
 * @param {Pen} pen
 * @param {CardFrame} frame
 */
export function drawCards(pen, frame) {
  frame.layout.boxes.forEach(({ x, y }, id) => {
    pen.group({ x, y, data: { node: id } }, () => drawCard(pen, frame, id));
  });
}

/**
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {number} id
 */
function drawCard(pen, frame, id) {
  const { form } = frame.layout;
  const { width, height } = frame.layout.card;
  const card = buildCard(frame, id);
  const crashed = isCrashed(frame, id);
  const fault = faultKind(frame, id);
  const outline = (/** @type {number} */ margin) =>
    addRoundedRect(
      pen,
      { x: -margin, y: -margin, width: width + 2 * margin, height: height + 2 * margin },
      form.padding + 3 + margin,
    );
  const highlight = highlightStyle(frame, 'node', id);
  if (highlight) outline(5).paint(highlight);
  outline(0).paint(crashed ? 'card-crashed' : card.isLeader ? `node-held.${card.hue}` : 'scroll');
  pen.group({ opacity: crashed ? 0.7 : 1 }, () => {
    drawName(pen, frame, id, card);
    if (isClient(frame.trace.header, id)) return drawCommand(pen, frame, id);
    drawLines(pen, frame, card);
    drawLowerPart(pen, frame, card);
  });
  if (crashed) {
    // If the program has no field `role`, the card's first line shows another field, so put the
    // label "crashed" above that line instead of over it.
    const y = cardFormat(frame.trace).hasRole ? 0 : -form.line;
    pen.group({ y, data: { crashed: id } }, () =>
      drawRole(pen, form, t('stage-crashed'), 'plate.t'),
    );
  } else if (card.role) drawCardRole(pen, form, card);
  if (fault === 'byzantine') pen.group({ x: width - 2, y: height - 4 }, drawMask);
  if (fault === 'crash' && !crashed) outline(-3).paint('may-crash');
  drawEventTag(pen, frame, id);
  drawCommandTag(pen, frame, id);
}

/**
 * Draws the lower part of a node's card: the answers that the node has collected, such as votes,
 * and below them its log or its value.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {Card} card
 */
function drawLowerPart(pen, frame, card) {
  const { hasLog, hasFooter, tallySlots } = cardFormat(frame.trace);
  const { padding, foot, tally } = frame.layout.form;
  const { height } = frame.layout.card;
  const width = frame.layout.card.width - 2 * padding;
  const bottom = height - padding - (hasFooter ? foot : 6);
  card.tallies.slice(0, tally && tallySlots).forEach((cardTally, i) => {
    const data = { tally: cardTally.name, count: cardTally.count };
    pen.group({ x: padding, y: bottom - (tallySlots - i) * tally, data }, () =>
      drawTally(pen, cardTally, width, tally === TALLY_HEIGHT.full),
    );
  });
  // If the card has no room at the bottom for a log or value, a decision is drawn across the card's
  // lower edge.
  const isInside = hasFooter && foot > 0;
  const size = { width, height: isInside ? foot - 4 : 18 };
  pen.group({ x: padding, y: isInside ? bottom + 4 : height - 8 }, () => {
    if (!hasLog) drawValue(pen, card, size);
    else if (isInside) drawLog(pen, frame, card, size);
  });
}

/**
 * Draws a client's card, which shows its latest command.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {number} id
 */
function drawCommand(pen, { run, now, layout: { form } }, id) {
  const { width, padding, line, lines, linesBesideDisc } = form;
  drawRole(pen, form, t('spacetime-client'), 'plate.u');
  const command = commandsUpTo(run, id, now).at(-1);
  if (!command || lines < 2) return;
  const space = width - padding - (linesBesideDisc > 1 ? textIndent(form) : padding);
  const text = shortenToFit(commandText(command, now), space, FONT_SIZE_MIN, 700);
  pen.text(text, width - padding, padding + 2 * line, 'card-field.u');
}

/**
 * Draws a timer as a ring that empties as its time runs out.
 * @param {Pen} pen
 * @param {number} r
 * @param {number} remaining the remaining fraction, from 0 to 1
 */
export function drawTimer(pen, r, remaining) {
  const width = r / 4.5;
  pen.ellipse(0, 0, r).paint('lifeline', { width });
  pen.move(0, -r);
  const steps = Math.ceil(CIRCLE_SEGMENTS * remaining);
  for (let i = 1; i <= steps; i++) {
    const angle = (2 * Math.PI * remaining * i) / steps;
    pen.line(r * Math.sin(angle), -r * Math.cos(angle));
  }
  pen.paint('hairline', { width });
}

/**
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {number} id
 * @param {Card} card
 */
function drawName(pen, { trace, names, layout: { form } }, id, { timer }) {
  const name = nodeLabel(names, id);
  const isShort = name.length <= DISC_NAME_LENGTH_MAX;
  // A longer name goes above the card, leaving space for a leader's crown.
  if (!isShort)
    pen.text(
      shortenToFit(name, form.width - textIndent(form), FONT_SIZE_MIN),
      textIndent(form),
      -4,
      'note',
    );
  pen.group(discCenter(form), () => {
    if (timer) drawTimer(pen, form.disc, timer.left);
    else pen.ellipse(0, 0, form.disc).paint('lifeline');
    drawCenteredText(
      pen,
      isShort ? name : String(id),
      ORIGIN,
      'disc-count',
      Math.max(FONT_SIZE_MIN, form.disc),
    );
    const hasRoom = form.linesBesideDisc > 1 && form.lines >= form.linesBesideDisc;
    if (timer && timer.name !== cardFormat(trace).longTimer && hasRoom)
      pen.text(
        shortenToFit(timer.name, textIndent(form) - 4, FONT_SIZE_MIN),
        0,
        form.disc + 15,
        'axis-text',
      );
  });
}

/**
 * @param {Pen} pen
 * @param {Form} form
 * @param {string} text
 * @param {string} plate the style name of the background
 */
function drawRole(pen, form, text, plate, ink = 'cell-text') {
  const x = textIndent(form);
  const box = { x, y: form.padding - 1, width: form.width - form.padding - x, height: form.line };
  addRoundedRect(pen, box, 6).paint(plate);
  drawCenteredText(
    pen,
    shortenToFit(text, box.width, FONT_SIZE_MIN, 700),
    boxCenter(box),
    ink,
    12.5,
  );
}

/**
 * @param {Pen} pen
 * @param {Form} form
 * @param {Card} card
 */
function drawCardRole(pen, form, { role, isLeader, hasSpecialRole, hue }) {
  if (isLeader) {
    drawRole(pen, form, role, `plate.${hue}`);
    pen.group({ x: discCenter(form).x, y: form.padding - 3 }, drawCrown);
  } else if (hasSpecialRole) drawRole(pen, form, role, `message.${hue}`, `value-text.${hue}`);
  else drawRole(pen, form, role, 'ground', 'axis-text');
}

/**
 * Draws a card's fields, one per line, below the role if there is one.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {Card} card
 */
function drawLines(pen, { trace, layout: { form } }, { lines, hue }) {
  const first = Number(cardFormat(trace).hasRole);
  // The third line has the full width, unless a timer's name may stand below the disc.
  const indented = Math.min(form.linesBesideDisc, trace.header.program?.wake ? 3 : 2);
  lines.slice(0, form.lines - first).forEach(({ name, text, value, isEpoch }, i) => {
    if (text === '') return;
    const left = i + first < indented ? textIndent(form) : form.padding;
    const right = form.width - form.padding;
    const y = form.padding + (i + first) * form.line + 15;
    if (isEpoch && text.length <= 4) {
      pen.text(`${name} ${text}`, (left + right) / 2, y + 1, `value-text.${hue}`, { size: 15 });
      return;
    }
    const space = right - left - 4;
    // If a long word, such as a phase, fits only without the field's name, show just the word.
    const isCrowded =
      estimateTextWidth(name, FONT_SIZE_MIN) + estimateTextWidth(text, FONT_SIZE_MIN, 700) > space;
    if (
      isCrowded &&
      /^\p{L}[\p{L}-]{7,}$/u.test(text) &&
      estimateTextWidth(text, FONT_SIZE_MIN, 700) <= space
    ) {
      pen.text(text, right, y, 'card-field.u');
      return;
    }
    const valueWidth = Math.max(space / 2, space - estimateTextWidth(name, FONT_SIZE_MIN));
    const shownText = shortenToFit(text, valueWidth, FONT_SIZE_MIN, 700);
    pen.text(
      shortenToFit(name, space - estimateTextWidth(shownText, FONT_SIZE_MIN, 700), FONT_SIZE_MIN),
      left,
      y,
      'note',
    );
    pen.text(shownText, right, y, `card-field.${value ?? 'u'}`);
  });
}

/**
 * Draws a log entry in the colour of its term, view or ballot: filled if the entry is committed,
 * and outlined otherwise.
 * @param {Pen} pen
 * @param {Box} box
 * @param {LogEntry} entry
 * @param {boolean} isCommitted
 */
export function drawEntry(pen, box, entry, isCommitted) {
  const hue = epochHue(entry.epoch);
  const size = Math.max(FONT_SIZE_MIN, box.height / 2 + 1);
  addRoundedRect(pen, box, 4).paint(`${isCommitted ? 'plate' : 'message'}.${hue}`);
  const text = shortenToFit(entryText(entry), box.width + 2, size, 700);
  const style = isCommitted ? 'cell-text' : `value-text.${hue}`;
  if (text) drawCenteredText(pen, text, boxCenter(box), style, size);
}

/**
 * Draws a card's log. If it is too long, only its end is shown, after a count of the earlier
 * entries.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {Card} card
 * @param {Size} size
 */
function drawLog(pen, { trace }, { log, committed }, { width, height }) {
  const minCellWidth =
    cardFormat(trace).entryLength <= 3 ? LOG_CELL_WIDTH.short : LOG_CELL_WIDTH.long;
  const left = width >= LOG_TITLE + 4 * LOG_CELL_WIDTH.short ? LOG_TITLE : 0;
  const cells = Math.floor((width - left) / minCellWidth);
  const pitch = (width - left + 3) / cells;
  const baseline = height / 2 + 4;
  if (left > 0) pen.text(t('stage-log.title'), 0, baseline, 'note');
  const skippedCount = Math.max(0, log.length - cells);
  for (let cell = 0; cell < cells; cell++) {
    const box = { x: left + cell * pitch, y: 0, width: pitch - 3, height };
    const at = skippedCount + cell;
    if (skippedCount > 0 && cell === 0)
      pen.text(`+${at + 1}`, boxCenter(box).x, baseline, 'axis-text');
    else if (at >= log.length) addRoundedRect(pen, box, 4).paint('ground');
    else {
      const data = { entry: at + 1, committed: String(at < committed) };
      pen.group({ data }, () => drawEntry(pen, box, log[at], at < committed));
    }
  }
}

/**
 * @param {Pen} pen
 * @param {Card} card
 * @param {Size} size
 */
function drawValue(pen, { value, hasDecided }, { width, height }) {
  const box = { x: 0, y: 0, width, height };
  if (value === null) return;
  const { letter } = valueStyle(value, 9);
  const text = t(hasDecided ? 'stage-card.decided' : 'stage-card.holds', { value: letter });
  addRoundedRect(pen, box, 6).paint(`${hasDecided ? 'plate' : 'message'}.${value}`);
  const size = Math.max(FONT_SIZE_MIN, height / 2 + 1);
  const spareWidth = width - estimateTextWidth(text, size, 700);
  if (!literalOf(value) && spareWidth > 2 * height)
    drawValueSymbol(pen, value, height / 2, height / 2, 5, hasDecided ? 'surface' : `dot.${value}`);
  const style = hasDecided ? 'cell-text' : `value-text.${value}`;
  drawCenteredText(pen, spareWidth > 0 ? text : letter, boxCenter(box), style, size);
  if (hasDecided) pen.group({ x: width - 2, y: 2 }, () => drawCheck(pen, 7, 0));
}

/**
 * The command of a request event, without quotes.
 * @param {CardFrame} frame
 * @param {number} event
 */
const requestCommand = ({ index }, event) =>
  index.faults.detail(event)?.payload.replace(/["']/g, '') ?? '';

/**
 * @param {Scene} scene
 * @param {number} id
 * @returns the last request to a node of a replicated log
 */
const lastRequest = ({ trace, index, now }, id) =>
  isReplicatedLog(trace) &&
  index.faults.all.findLast(
    (fault) => fault.node === id && fault.kind === 'request' && fault.tick <= now,
  );

/**
 * Returns the boxes of the small labels that currently stick out of the cards. A label above a card
 * shows an event such as a restart, and one below shows a client command or a decision.
 * @param {Scene} scene
 * @param {CardLayout} layout
 * @returns {Box[]}
 */
export function tagBoxes(scene, { boxes }) {
  const { hasFooter } = cardFormat(scene.trace);
  const upper = boxes
    .filter((_, id) => recentEvent(scene, id))
    .map((box) => ({ ...box, y: box.y - TAG_HEIGHT, height: TAG_HEIGHT }));
  const lower = boxes
    .filter((_, id) =>
      hasFooter ? lastRequest(scene, id) : scene.index.decision(scene.now, id) !== null,
    )
    .map((box) => ({ ...box, y: box.y + box.height, height: TAG_HEIGHT - 2 }));
  return [...upper, ...lower];
}

/**
 * Draws the tag on a card's lower edge that shows the status of the last command sent to the node.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {number} id
 */
function drawCommandTag(pen, frame, id) {
  const request = lastRequest(frame, id);
  if (!request) return;
  const command = requestCommand(frame, request.event);
  const fate = commandStatus(frame.run, frame.now, command);
  const { width, height } = frame.layout.card;
  const shortStatus = t(`stage-command.${fate}`, { command: truncate(command, 6) });
  const longStatus = t('stage-command', { fate: shortStatus });
  const text = estimateTextWidth(longStatus, FONT_SIZE_MIN, 700) < width ? longStatus : shortStatus;
  pen.group({ x: width / 2, y: height + 5, data: { command, fate } }, () => {
    const box = boxAround(ORIGIN, estimateTextWidth(text, FONT_SIZE_MIN, 700) / 2 + 4, 8);
    addRoundedRect(pen, box).paint(
      { committed: 'tally-chip', lost: 'plate.t', open: 'event' }[fate],
    );
    pen.text(text, 0, 4.2, 'cell-text');
  });
}

/**
 * Returns the request, early timer or restart that has just affected a node, for the label above
 * its card. Requests to a replicated log are excluded, because the label below the card shows them.
 * @param {Scene} scene
 * @param {number} id
 */
function recentEvent({ trace, index, now }, id) {
  const since = now - EVENT_TAG_MS * baseSpeed(trace);
  const event = index.faults.all.findLast(
    (fault) =>
      fault.node === id &&
      TAGGED_EVENTS.includes(fault.kind) &&
      since < fault.tick &&
      fault.tick <= now,
  );
  return event?.kind === 'request' && isReplicatedLog(trace) ? undefined : event;
}

/**
 * Draws the tag on a card's upper edge for a request, an early timer or a restart.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {number} id
 */
function drawEventTag(pen, frame, id) {
  const event = recentEvent(frame, id);
  if (!event) return;
  const command = truncate(requestCommand(frame, event.event), 6);
  const text = t(`stage-event.${event.kind}`, { command });
  const half = estimateTextWidth(text, FONT_SIZE_MIN, 700) / 2 + 6;
  const center = { x: frame.layout.card.width - half, y: -6 };
  addRoundedRect(pen, boxAround(center, half, 8.5)).paint('event');
  pen.text(text, center.x, center.y + 4.3, 'cell-text');
}
