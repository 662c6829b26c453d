// Draws a node as a card: its name in the ring of its next timer, its role and other fields, and at
// the foot its log or its value. All measures are at scale 1, from the upper left corner.

import { crown, glyph, mask, roundedRect } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { boxAround, fitted } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { commandText, commandsOf, isClient } from '../../../trace/clients.js';
import { clipped } from '../../../trace/fields.js';
import { playbackSpeedAt } from '../../../trace/playback-speed.js';
import { literalOf } from '../../../trace/votes.js';
import { nodeName } from '../../../ui/names.js';
import { drawCheck } from '../../../views/stage/dots/nodes.js';
import { faultOf, highlightOf, isCrashed } from '../../../views/stage/scene.js';
import { cardOf, entryText, formatOf, hueOf } from './content.js';
import { CARD, TALLY } from './layout.js';
import { fateOf, isReplicatedLog } from './logs.js';
import { drawTally } from './tallies.js';

/** @import { Box, Pen } from '../../../draw/pen.js' */
/** @import { Card, LogEntry } from './content.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { CardFrame, CardLayout } from './layout.js' */

const { width: WIDTH, padding: PADDING, line: LINE } = CARD;
const INNER = WIDTH - 2 * PADDING;
const DISC = { x: PADDING + 25, y: PADDING + 21, r: 19 };
/** Where the lines beside the disc begin, and how many there are. */
const BESIDE = { x: PADDING + 60, lines: CARD.beside };
/** The longest name that takes the place of the id, and where a longer one begins. */
const [NAME_MAX, NAME_X] = [2, 52];
const FOOT = 26;
/** The space for the word before the entries of a log. */
const LOG_TITLE = 26;
/** How many straight lines approximate a circle. */
const SEGMENTS = 48;
/** How long a card tells what the schedule did to it, in milliseconds at normal speed. */
const EVENT_MS = 2500;
const EVENTS = ['request', 'fire_early', 'restart'];

/**
 * @param {Pen} pen
 * @param {CardFrame} frame
 */
export function drawCards(pen, frame) {
  const { boxes, scale } = frame.layout;
  boxes.forEach(({ x, y }, id) => {
    pen.group({ x, y, scale, data: { node: id } }, () => drawCard(pen, frame, id));
  });
}

/**
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {number} id
 */
function drawCard(pen, frame, id) {
  const height = frame.layout.card.height / frame.layout.scale;
  const card = cardOf(frame, id);
  const [crashed, fault] = [isCrashed(frame, id), faultOf(frame, id)];
  const outline = (/** @type {number} */ by) =>
    roundedRect(pen, { x: -by, y: -by, width: WIDTH + 2 * by, height: height + 2 * by }, 12 + by);
  const highlight = highlightOf(frame, 'node', id);
  if (highlight) outline(5).paint(highlight);
  outline(0).paint(crashed ? 'card-crashed' : card.isLeader ? `card-leader.${card.hue}` : 'card');
  pen.group({ opacity: crashed ? 0.7 : 1 }, () => {
    drawName(pen, frame, id, card);
    if (isClient(frame.trace.header, id)) return drawCommand(pen, frame, id, height);
    drawLines(pen, frame, card);
    const { hasLog, hasFoot, slots } = formatOf(frame.trace);
    const { tally } = frame.layout;
    const top = height - PADDING - (hasFoot ? CARD.foot - 1 : 4) - slots * tally;
    card.tallies.slice(0, tally && slots).forEach((one, i) => {
      const at = { x: PADDING, y: top + i * tally, data: { tally: one.name, count: one.count } };
      pen.group(at, () => drawTally(pen, one, tally === TALLY.full));
    });
    const foot = { x: PADDING, y: height - PADDING - FOOT };
    if (hasFoot) pen.group(foot, () => (hasLog ? drawLog(pen, frame, card) : drawValue(pen, card)));
    // Without a foot, a decision lies on the lower edge.
    else
      pen.group({ x: 0.1 * WIDTH + PADDING, y: height - 9, scale: 0.8 }, () =>
        drawValue(pen, card),
      );
  });
  if (crashed) {
    // Without a role, the first line belongs to a field.
    const y = formatOf(frame.trace).hasRole ? 0 : -LINE;
    pen.group({ y, data: { crashed: id } }, () => drawRole(pen, t('stage-crashed'), 'plate.t'));
  } else if (card.role) drawRoleOf(pen, card);
  if (fault === 'byzantine') pen.group({ x: 6, y: 6 }, () => mask(pen));
  if (fault === 'crash' && !crashed) outline(-3).paint('may-crash');
  drawEvent(pen, frame, id);
  drawClient(pen, frame, id, height);
}

/**
 * The card of a client has its latest command.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {number} id
 * @param {number} height of the card
 */
function drawCommand(pen, { run, now }, id, height) {
  drawRole(pen, t('spacetime-client'), 'plate.u');
  const command = commandsOf(run, id, now).at(-1);
  const text = command
    ? fitted(commandText(command, now), WIDTH - BESIDE.x - PADDING, 12, 700)
    : '';
  pen.text(text, WIDTH - PADDING, Math.min(height - PADDING, PADDING + 2 * LINE), 'card-field.u');
}

/**
 * A ring that runs down.
 * @param {Pen} pen
 * @param {number} r
 * @param {number} left 0 to 1
 */
export function drawTimer(pen, r, left) {
  const width = r / 4.5;
  pen.ellipse(0, 0, r).paint('timer-track', { width });
  pen.move(0, -r);
  const steps = Math.ceil(SEGMENTS * left);
  for (let i = 1; i <= steps; i++) {
    const angle = (2 * Math.PI * left * i) / steps;
    pen.line(r * Math.sin(angle), -r * Math.cos(angle));
  }
  pen.paint('timer', { width });
}

/**
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {number} id
 * @param {Card} card
 */
function drawName(pen, { trace, names, layout }, id, { timer }) {
  const name = nodeName(names, id);
  const isShort = name.length <= NAME_MAX;
  // A longer name stands above the card, to the right of a crown.
  if (!isShort) pen.text(fitted(name, WIDTH - NAME_X, 12), NAME_X, -5, 'note', { size: 12 });
  pen.group({ x: DISC.x, y: DISC.y }, () => {
    if (timer) drawTimer(pen, DISC.r, timer.left);
    else pen.ellipse(0, 0, DISC.r).paint('timer-track', { width: 1.5 });
    pen.text(isShort ? name : String(id), 0, 6.5, 'card-name', { size: 18 });
    if (timer && timer.name !== formatOf(trace).longTimer && layout.lines >= BESIDE.lines)
      pen.text(clipped(timer.name, 11), 0, DISC.r + 14, 'card-note');
  });
}

/**
 * @param {Pen} pen
 * @param {string} text
 * @param {string} plate its style
 */
function drawRole(pen, text, plate, ink = 'entry-text') {
  const box = { x: BESIDE.x, y: PADDING - 1, width: WIDTH - PADDING - BESIDE.x, height: LINE };
  roundedRect(pen, box, 6).paint(plate);
  const center = box.x + box.width / 2;
  pen.text(fitted(text, box.width, 12, 700), center, box.y + 14, ink, { size: 12.5 });
}

/**
 * @param {Pen} pen
 * @param {Card} card
 */
function drawRoleOf(pen, { role, isLeader, standsOut, hue }) {
  if (isLeader) {
    drawRole(pen, role, `plate.${hue}`);
    pen.group({ x: DISC.x, y: DISC.y - DISC.r - 5, scale: 1.25 }, () => crown(pen));
  } else if (standsOut) drawRole(pen, role, `plate-outline.${hue}`, `card-strong.${hue}`);
  else drawRole(pen, role, 'ground', 'card-role');
}

/**
 * The role takes the first line.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {Card} card
 */
function drawLines(pen, { trace, layout }, { lines, hue }) {
  const first = Number(formatOf(trace).hasRole);
  lines.slice(0, layout.lines - first).forEach(({ name, text, value, isEpoch }, i) => {
    if (text === '') return;
    const left = i + first < BESIDE.lines ? BESIDE.x : PADDING;
    const [right, y] = [WIDTH - PADDING, PADDING + (i + first) * LINE + 15];
    if (isEpoch && text.length <= 4) {
      pen.text(`${name} ${text}`, (left + right) / 2, y + 1, `card-strong.${hue}`, { size: 15 });
      return;
    }
    const space = right - left - 4;
    // A word that fits only without its name, such as a phase, is clearer whole.
    const isCrowded = textWidth(name, 11) + textWidth(text, 10.5, 700) > space;
    if (isCrowded && /^\p{L}[\p{L}-]{7,}$/u.test(text) && textWidth(text, 12, 700) <= space) {
      pen.text(text, right, y, 'card-field.u', { size: 12 });
      return;
    }
    const size = textWidth(name, 11) + textWidth(text, 12, 700) <= space ? 12 : 10.5;
    const forValue = Math.max(space / 2, space - textWidth(name, 11));
    const shown = fitted(text, forValue, size, 700);
    pen.text(fitted(name, space - textWidth(shown, size, 700), 11), left, y, 'note', { size: 11 });
    pen.text(shown, right, y, `card-field.${value ?? 'u'}`, { size });
  });
}

/**
 * @param {Pen} pen
 * @param {Box} box
 * @param {LogEntry} entry
 * @param {boolean} isCommitted
 */
export function drawEntry(pen, box, entry, isCommitted) {
  const [hue, size] = [hueOf(entry.epoch), box.height / 2 + 1];
  roundedRect(pen, box, 4).paint(`${isCommitted ? 'plate' : 'plate-outline'}.${hue}`);
  const text = fitted(entryText(entry), box.width + 2, size, 700);
  const style = isCommitted ? 'entry-text' : `card-strong.${hue}`;
  if (text)
    pen.text(text, box.x + box.width / 2, box.y + box.height / 2 + 0.36 * size, style, { size });
}

/**
 * Draws a card's log. Of a long one the end is shown, after the number of earlier entries.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {Card} card
 */
function drawLog(pen, { trace }, { log, committed }) {
  const { entryLength } = formatOf(trace);
  const cells = entryLength <= 3 ? 4 : 3;
  const pitch = (INNER - LOG_TITLE + 3) / cells;
  pen.text(t('stage-log.title'), 0, 17, 'note', { size: 11 });
  const skipped = log.length > cells ? log.length - cells : 0;
  for (let cell = 0; cell < cells; cell++) {
    const box = { x: LOG_TITLE + cell * pitch, y: 0, width: pitch - 3, height: FOOT };
    const at = skipped + cell;
    if (skipped > 0 && cell === 0) pen.text(`+${at + 1}`, box.x + box.width / 2, 18, 'card-role');
    else if (at >= log.length) roundedRect(pen, box, 4).paint('ground');
    else {
      const data = { entry: at + 1, committed: String(at < committed) };
      pen.group({ data }, () => drawEntry(pen, box, log[at], at < committed));
    }
  }
}

/**
 * @param {Pen} pen
 * @param {Card} card
 */
function drawValue(pen, { value, hasDecided }) {
  const box = { x: 0, y: 0, width: INNER, height: FOOT };
  if (value === null) return;
  const { letter, shape } = valueStyle(value, 9);
  const text = t(hasDecided ? 'stage-card.decided' : 'stage-card.holds', { value: letter });
  roundedRect(pen, box, 6).paint(`${hasDecided ? 'plate' : 'plate-outline'}.${value}`);
  if (!literalOf(value))
    glyph(pen, shape, 14, 13, 6).paint(hasDecided ? 'flag-shape' : `dot.${value}`);
  const size = Math.min(14, (14 * (INNER - 16)) / textWidth(text, 14, 700));
  pen.text(text, INNER / 2, 18, hasDecided ? 'entry-text' : `card-strong.${value}`, { size });
  if (hasDecided) pen.group({ x: INNER - 2, y: 2 }, () => drawCheck(pen, 7, 0));
}

/**
 * @param {CardFrame} frame
 * @param {number} event of a request
 */
const commandIn = ({ index }, event) =>
  index.faults.detail(event)?.payload.replace(/["']/g, '') ?? '';

/**
 * @param {Scene} scene
 * @param {number} id
 * @returns the last request to a node of a replicated log
 */
const requestTo = ({ trace, index, now }, id) =>
  isReplicatedLog(trace) &&
  index.faults.all.findLast((one) => one.node === id && one.kind === 'request' && one.tick <= now);

/**
 * The tags on the lower edges of cards: commands of clients, and decisions.
 * @param {Scene} scene
 * @param {CardLayout} layout
 * @returns {Box[]}
 */
export function lowerTags(scene, { boxes, scale }) {
  const { hasFoot } = formatOf(scene.trace);
  return boxes
    .filter((_, id) =>
      hasFoot ? requestTo(scene, id) : scene.index.decision(scene.now, id) !== null,
    )
    .map((box) => ({ ...box, y: box.y + box.height, height: 11 * scale }));
}

/**
 * A tag on the lower edge tells what became of the last command that a client sent to the node.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {number} id
 * @param {number} height of the card
 */
function drawClient(pen, frame, id, height) {
  const request = requestTo(frame, id);
  if (!request) return;
  const command = commandIn(frame, request.event);
  const fate = fateOf(frame.run, frame.now, command);
  const text = t(`stage-command.${fate}`, { command: clipped(command, 6) });
  const size = Math.min(12, (12 * INNER) / textWidth(text, 12, 700));
  pen.group({ x: WIDTH / 2, y: height + 3, data: { command, fate } }, () => {
    const box = boxAround({ x: 0, y: 0 }, textWidth(text, size, 700) / 2 + 6, 9);
    roundedRect(pen, box).paint({ committed: 'tally-chip', lost: 'plate.t', open: 'event' }[fate]);
    pen.text(text, 0, 4.2, 'entry-text', { size });
  });
}

/**
 * A tag on the upper edge tells of a request, an early timer or a restart.
 * @param {Pen} pen
 * @param {CardFrame} frame
 * @param {number} id
 */
function drawEvent(pen, frame, id) {
  const { trace, index, now } = frame;
  const since = now - EVENT_MS * playbackSpeedAt(trace, now);
  const event = index.faults.all.findLast(
    (one) => one.node === id && EVENTS.includes(one.kind) && since < one.tick && one.tick <= now,
  );
  if (!event || (event.kind === 'request' && isReplicatedLog(trace))) return;
  const command = clipped(commandIn(frame, event.event), 6);
  const text = t(`stage-event.${event.kind}`, { command });
  const half = textWidth(text, 12, 700) / 2 + 6;
  const center = { x: WIDTH - PADDING - half, y: -4 };
  roundedRect(pen, boxAround(center, half, 9.5)).paint('event');
  pen.text(text, center.x, center.y + 4.3, 'entry-text', { size: 12 });
}
