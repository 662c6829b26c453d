// The log for the export and for paper: as a picture, the events around the playhead; as a text
// file, all events.

import { glyph } from '../../draw/figures.js';
import { textWidth } from '../../draw/pen.js';
import { valueStyle } from '../../draw/values.js';
import { eventText } from '../../ui/events.js';
import { plainText } from '../../ui/colored-text.js';
import { factsOf } from '../../explain/event-facts.js';
import { strings } from '../../i18n/strings.js';
import { upperBound } from '../../trace/binary-search.js';

/** @import { Size, Pen } from '../../draw/pen.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Facts } from '../../explain/event-facts.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */

const LINE = 30;
/** With this, no sheet of paper ends in the middle of a line. */
const TOP = 2 * LINE;
const LEFT = 118;
const FONT = 13;
/** How many events a picture has at most if its height follows from the content. */
const EVENTS_MAX = 400;
/** How many events are written to the text file at once. */
const PIECE = 2000;

/**
 * @param {Store} store
 * @param {Size} size  where the height is 0, it follows from the content
 * @returns {Picture | null}
 */
export function picture(store, size) {
  const run = store.run();
  if (!run) return null;
  const { t, hideTraitors } = store.state();
  const { rows } = run.trace;
  const room =
    size.height > 0
      ? Math.floor((size.height - TOP - 12) / LINE)
      : Math.min(rows.length, EVENTS_MAX);
  const now = upperBound(rows.time, t);
  const first = Math.max(0, Math.min(now - Math.ceil(room * 0.7), rows.length - room));
  const last = Math.min(rows.length, first + room);
  const facts = Array.from({ length: last - first }, (_, i) =>
    factsOf(run, first + i, hideTraitors),
  );
  const height = size.height || TOP + (last - first) * LINE + 12;
  const part =
    last - first < rows.length ? strings.logPart(first + 1, last, rows.length) : strings.views.log;
  return {
    size: { width: size.width, height },
    draw: (pen) => {
      pen.text(part, 16, 30, 'heading');
      facts.forEach((one, i) => drawEvent(pen, run, one, i, { t, width: size.width }));
      const y = TOP + (now - first) * LINE;
      pen
        .move(16, y)
        .line(size.width - 16, y)
        .paint('playhead');
    },
  };
}

/** @param {Pen} pen @param {Run} run @param {Facts} facts @param {number} line
 * @param {{t: number, width: number}} scene */
function drawEvent(pen, run, facts, line, { t, width }) {
  const y = TOP + line * LINE + 20;
  const later = facts.t > t;
  pen.group(later ? { opacity: 0.5 } : {}, () => {
    pen.text(strings.number(facts.t), LEFT - 30, y, 'axis-end');
    if (facts.letter) {
      glyph(pen, valueStyle(facts.letter).shape, LEFT - 14, y - 4.5, 4.6);
      pen.paint(`dot.${facts.letter}`);
    }
    const text = plainText(eventText(facts, run));
    const size = Math.min(FONT, (FONT * (width - LEFT - 16)) / Math.max(1, textWidth(text, FONT)));
    pen.text(text, LEFT, y, facts.lie ? 'log-lie' : 'log-text', { size });
  });
}

/** One line for each event: its tick and its sentence.
 * @param {Store} store @param {Run} run @returns {Generator<string, void>} in pieces */
export function* logText(store, run) {
  const { hideTraitors } = store.state();
  const { length } = run.trace.rows;
  for (let first = 0; first < length; first += PIECE) {
    let text = '';
    for (let row = first; row < Math.min(first + PIECE, length); row++) {
      const facts = factsOf(run, row, hideTraitors);
      text += `${facts.t}\t${plainText(eventText(facts, run))}\n`;
    }
    yield text;
  }
}
