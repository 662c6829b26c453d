// The renderer for programs with few nodes. It draws each node as a card that shows its state, and
// each message as a label that shows its kind.

import { addRoundedRect } from '../../draw/glyphs.js';
import { ORIGIN } from '../../draw/points.js';
import { boxAround } from '../../draw/text-layout.js';
import { KIND_LENGTH_MAX } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { truncate } from '../../trace/fields.js';
import { memoizeWeak } from '../../trace/memoize.js';
import {
  BELOW_LINKS,
  followedHalo,
  links,
  messageDots,
  messageFigures,
  messageLabels,
  offlineStrokes,
  partitionNumerals,
} from '../../views/stage/layers.js';
import { legendEntry, maskSymbol } from '../../views/stage/legend.js';
import { drawLinks } from '../../views/stage/links.js';
import { messageLocator } from '../../views/stage/messages.js';
import { faultKind, isCrashed } from '../../views/stage/scene.js';
import { buildCard, entryText, cardFormat } from './content.js';
import { layOut } from './layout.js';
import {
  dotContent,
  drawLoss,
  drawLosses,
  drawLostRoutes,
  drawMessage,
  placeLossMarks,
  messageBox,
  routeFraction,
} from './messages.js';
import { drawCards, drawTimer, tagBoxes } from './nodes.js';
import { tallyText } from './tallies.js';

/** @import { Pen } from '../../draw/pen.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { Scene, Renderer } from '../../views/stage/scene.js' */
/** @import { CardFrame, CardLayout } from './layout.js' */

/** Screen readers get at most this many of a log's latest entries. */
const SPOKEN_ENTRIES_MAX = 6;
/** Screen readers get this many characters of a field, which is enough for a small table. */
const SPOKEN_FIELD_MAX = 250;

/** @type {Renderer<CardLayout>} */
export const cardsRenderer = {
  layOut,
  locateMessages: messageLocator({
    boxOf: messageBox,
    reservedBoxes: (scene, layout) => [
      ...tagBoxes(scene, layout),
      ...placeLossMarks(scene, layout).map(({ box }) => box),
    ],
    routeFraction,
    contentOf: dotContent,
  }),
  layers: [
    ...BELOW_LINKS,
    { draw: drawLostRoutes },
    links((pen, frame) => drawLinks(pen, { ...frame, isDetailed: true }, () => 'link')),
    followedHalo,
    messageDots(),
    // A card says by itself that its node has crashed.
    { draw: drawCards, legend, obstacles: ({ layout }) => layout.boxes },
    offlineStrokes,
    partitionNumerals,
    messageFigures(drawMessage),
    { draw: drawLosses },
    messageLabels,
  ],
};

const hasLosses = memoizeWeak((/** @type {Trace} */ { header, messages }) =>
  /** @type {const} */ (['lost', 'missed', 'rejected']).some((name) =>
    messages.outcome.includes(header.outcomes.indexOf(name)),
  ),
);

/** @param {CardFrame} frame */
function legend(frame) {
  const { trace } = frame;
  const { hasLog, epochName, longTimer } = cardFormat(trace);
  const faults = frame.layout.nodes.map((_, id) => faultKind(frame, id));
  /**
   * @param {string} id
   * @param {(pen: Pen) => void} draw
   */
  const symbol = (id, draw, options = {}) => legendEntry(t(id), draw, { width: 14, ...options });
  const square = (/** @type {string} */ style) => (/** @type {Pen} */ pen) =>
    addRoundedRect(pen, boxAround(ORIGIN, 6), 3).paint(style);
  return [
    hasLosses(trace) &&
      symbol(faults.includes('byzantine') ? 'stage-lost-or-withheld' : 'stage-lost', drawLoss, {
        isFault: true,
      }),
    faults.includes('byzantine') && symbol('stage-byzantine', maskSymbol),
    hasLog && symbol('stage-log.committed', square('plate.a')),
    hasLog && symbol('stage-log.uncommitted', square('message.a')),
    trace.signatures.length > 0 &&
      symbol('stage-signatures', (pen) => pen.text('0·2', 0, 4, 'value-text.u'), { width: 20 }),
    trace.header.program?.wake &&
      legendEntry(
        longTimer
          ? t('stage-timer.named', { name: truncate(longTimer, KIND_LENGTH_MAX) })
          : t('stage-timer'),
        (pen) => drawTimer(pen, 6.5, 0.7),
        { width: 14 },
      ),
    faults.some((fault, id) => fault === 'crash' && !isCrashed(frame, id)) &&
      symbol('stage-may-crash', square('may-crash')),
    hasLog &&
      epochName !== undefined &&
      legendEntry(t('stage-log.entry', { epoch: epochName }), (pen) =>
        pen.text('2 x', 0, 4, 'value-text.b'),
      ),
  ];
}

/**
 * Describes a node's card for screen readers: its role, fields, collected votes and log. The node's
 * value is described separately.
 * @param {Scene} scene
 * @param {number} id
 * @returns {(string | false)[]}
 */
export function describeCard(scene, id) {
  const { trace } = scene;
  const { role, lines, tallies, log, committed } = buildCard(scene, id);
  return [
    role,
    ...lines.map(({ name, text }) => text && `${name} ${truncate(text, SPOKEN_FIELD_MAX)}`),
    ...tallies.map((tally) => `${tally.name} ${tallyText(tally)}`),
    cardFormat(trace).hasLog &&
      t('stage-log', {
        count: log.length,
        committed: Math.min(committed, log.length),
        entries: log.slice(-SPOKEN_ENTRIES_MAX).map(entryText).join('; '),
      }),
  ];
}
