// The events for the export and for paper: those around the playhead as a picture, or all as text.

import { glyph } from '../../draw/figures.js';
import { textWidth } from '../../draw/pen.js';
import { valueStyle } from '../../draw/values.js';
import { formatNumber, t } from '../../i18n/index.js';
import { upperBound } from '../../trace/binary-search.js';
import { plainText } from '../../ui/values.js';
import { eventOf, eventWithOutput } from '../../ui/events.js';

/** @import { Size, Pen } from '../../draw/pen.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */

const LINE = 30;
/** With this, no sheet of paper ends in the middle of a line. */
const TOP = 2 * LINE;
const LEFT = 118;
const FONT = 13;
/** How many events a picture has at most if its height follows from the content. */
const EVENTS_MAX = 400;
/** How many events are written to the text file at once. */
const CHUNK = 2000;

/** @param {Store} store @param {Size} size where the height is 0, it follows from the content
 * @returns {Picture | null} */
export function picture(store, { width, height }) {
  const [run, state] = [store.run(), store.state()];
  if (!run) return null;
  const { length, time } = run.trace.rows;
  const count = Math.min(length, height > 0 ? Math.floor((height - TOP - 12) / LINE) : EVENTS_MAX);
  const now = upperBound(time, state.t);
  const first = Math.max(0, Math.min(now - Math.ceil(count * 0.7), length - count));
  const topOf = (/** @type {number} */ row) => TOP + (row - first) * LINE;
  /** @param {Pen} pen @param {number} row */
  const drawEvent = (pen, row) => {
    const { tick, letter, lie } = eventOf(run, row);
    const y = topOf(row) + 20;
    pen.text(formatNumber(tick), LEFT - 30, y, 'axis-end');
    if (letter) {
      glyph(pen, valueStyle(letter).shape, LEFT - 14, y - 4.5, 4.6);
      pen.paint(`dot.${letter}`);
    }
    const sentence = plainText(eventWithOutput(run, row));
    const size = Math.min(FONT, (FONT * (width - LEFT - 16)) / textWidth(sentence, FONT));
    pen.text(sentence, LEFT, y, lie ? 'log-lie' : 'log-text', { size });
  };
  return {
    size: { width, height: height || topOf(first + count) + 12 },
    draw(pen) {
      const title = t('events-range', { from: first + 1, to: first + count, all: length });
      pen.text(title, 16, 30, 'heading');
      for (let row = first; row < first + count; row++) {
        pen.group(row < now ? {} : { opacity: 0.5 }, () => drawEvent(pen, row));
      }
      pen.move(16, topOf(now)).line(width - 16, topOf(now));
      pen.paint('playhead');
    },
  };
}

/** One line for each event: its tick and its sentence.
 * @param {Store} store @param {Run} run @returns {Generator<string, void>} in chunks */
export function* text(store, run) {
  const { length, time } = run.trace.rows;
  for (let first = 0; first < length; first += CHUNK) {
    let chunk = '';
    for (let row = first; row < Math.min(first + CHUNK, length); row++) {
      chunk += `${time[row]}\t${plainText(eventWithOutput(run, row))}\n`;
    }
    yield chunk;
  }
}
