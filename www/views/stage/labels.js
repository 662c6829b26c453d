// Writes beside messages what is wrong with them and where they go. A label that would cover
// something is shortened or left out. While the run plays, only highlighted messages have labels.

import { textWidth } from '../../draw/pen.js';
import { boxAround, overlap } from '../../draw/text-layout.js';
import { messageLabel } from '../../draw/values.js';
import { has, t, tFor } from '../../i18n/index.js';
import { nodeName } from '../../ui/names.js';

/** @import { Box, Pen, Size } from '../../draw/pen.js' */
/** @import { Frame } from './scene.js' */

const SIZE = 11.5;
const LABELS_MAX = 40;
/** How far from its message a label may be, in px. */
const GAPS = [1, 8];

/**
 * @param {Pen} pen
 * @param {Frame} frame
 */
export function drawLabels(pen, frame) {
  const { layout, skin, messages } = frame;
  const labels = labelsOf(frame);
  if (labels.length === 0) return;
  const taken = [...skin.obstacles(layout), ...messages.flatMap(({ box }) => box ?? [])];
  for (const { texts, style, anchor, required } of labels) {
    const options = texts.flatMap((text) =>
      boxesBeside(anchor, textWidth(text, SIZE, 700), layout.size).map((box) => ({ text, box })),
    );
    const free = options.find(({ box }) => !taken.some((other) => overlap(box, other)));
    const chosen = required && free?.text !== texts[0] ? options[0] : free;
    if (!chosen) continue;
    const { text, box } = chosen;
    taken.push(box);
    pen.text(text, box.x + box.width / 2, box.y + SIZE, style);
  }
}

/**
 * The labels, the most important first, each with its texts from long to short.
 * @param {Frame} frame
 */
function labelsOf(frame) {
  const { messages, paused, skin, layout } = frame;
  const detailed = skin.detailed && frame.form === 'figures';
  const others = (paused ? messages : []).filter(
    (one) => !one.isHighlighted && (one.box || (one.isRelated && one.isLie)),
  );
  const labels = [];
  for (const message of [...messages.filter((one) => one.isHighlighted), ...others]) {
    const { id, box, isHighlighted, isRelated, isLie } = message;
    const path = isHighlighted || (detailed && isRelated) ? pathText(frame, id) : '';
    const [fault, ...shorter] = faultTexts(frame, id, isLie && (detailed || isRelated));
    if (!path && !fault) continue;
    labels.push({
      texts: [path && fault ? `${path}: ${fault}` : path || fault, ...shorter],
      style: fault ? 'label-lie' : 'label',
      anchor: box ?? boxAround(message, 5),
      required: isHighlighted,
    });
    if (labels.length === LABELS_MAX) break;
  }
  for (const message of paused && detailed ? frame.withheld : []) {
    const anchor = skin.messageBox(frame, layout, message);
    labels.push({ texts: [t('stage-missing.short')], style: 'label-lie', anchor, required: false });
  }
  return labels.slice(0, LABELS_MAX);
}

/**
 * Who relayed a message and who signed it.
 * @param {Frame} frame
 * @param {number} id
 */
function pathText({ trace, index, names }, id) {
  const name = (/** @type {number} */ node) => nodeName(names, node);
  const path = [...index.path(id), trace.messages.to[id]].map(name).join(' › ');
  return index
    .signers(id)
    .map(name)
    .reduce(
      (before, signer, i) => t(i === 0 ? 'stage-signed' : 'stage-signed.next', { before, signer }),
      path,
    );
}

/**
 * @param {Frame} frame
 * @param {number} id
 * @param {boolean} isLie
 * @returns {string[]} long to short
 */
function faultTexts({ trace, index }, id, isLie) {
  const applied = index.faults
    .to(id)
    .map(({ kind }) => `stage-fault.${kind}`)
    .filter(has);
  if (applied.length > 0) return [Array.from(new Set(applied), (key) => t(key)).join(', ')];
  if (!isLie) return [];
  const { held, round } = trace.messages;
  const values = { held: messageLabel(trace, id, held[id]), value: messageLabel(trace, id) };
  const args = { ...values, round: round[id] };
  return ['stage-lie-label', 'stage-lie-label.short'].map((text) => tFor(trace.header, text, args));
}

/**
 * The boxes below, above and beside an anchor that are inside the picture, the best first.
 * @param {Box} anchor
 * @param {number} width
 * @param {Size} size
 * @returns {Box[]}
 */
function boxesBeside(anchor, width, size) {
  const height = SIZE + 4;
  const center = Math.max(
    3,
    Math.min(anchor.x + (anchor.width - width) / 2, size.width - width - 3),
  );
  const bottom = anchor.y + anchor.height;
  return GAPS.flatMap((gap) => {
    const sides = [anchor.x + anchor.width + gap + 2, anchor.x - width - gap - 2];
    const rows = [bottom + gap, anchor.y - height - gap];
    return [
      ...rows.map((y) => ({ x: center, y, width, height })),
      ...[bottom - height, ...rows].flatMap((y) => sides.map((x) => ({ x, y, width, height }))),
    ];
  }).filter(
    ({ x, y }) => x > 2 && x + width < size.width - 2 && y > 2 && y + height < size.height - 2,
  );
}
