// The reports of a general as a tree, with the commander's order at the left. A flag shows what a
// report said, and a circle the majority of that flag and of the circles to its right. All
// majorities are the core's. Levels for which there is no room are left out.

import { flag, glyph } from '../../draw/figures.js';
import { valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { highlightOf } from '../../views/stage/scene.js';
import { isFlat, tracedGeneral } from './orders.js';

/** @import { Pen, Point, Size } from '../../draw/pen.js' */
/** @import { Level, ReportTree } from '../../pkg/types.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Scene } from '../../views/stage/scene.js' */

/**
 * @typedef {Point & { level: Level, i: number, parent: Report | null, branch: number }} Report
 *   `branch` is the general whose order it is about
 */

/** The height of a leaf, in px. */
const ROW = { min: 12, max: 24 };
/** The height of any other report, with its flag above and its sender below, in px. */
const INNER_ROW = 48;
const MARGIN = { x: 24, y: 14, right: 70 };

/**
 * @param {Level[]} levels
 * @param {number} row the height of a leaf
 * @returns {number} in px
 */
function heightOf(levels, row) {
  const [leaves, inner] = [levels.at(-1), levels.at(-2)].map((level) => level?.from.length ?? 0);
  return Math.max(leaves * row, inner * INNER_ROW) + 2 * MARGIN.y;
}

/**
 * @param {ReportTree} tree
 * @param {number} height
 * @returns {Level[]} those that fit into it
 */
export const shownLevels = ({ levels }, height) =>
  levels.filter(
    ({ from }, depth) => from.length > 0 && heightOf(levels.slice(0, depth + 1), ROW.min) <= height,
  );

/**
 * @param {Level[]} levels
 * @param {Size} size
 * @param {number} right the margin there
 * @returns {Report[][]} by level
 */
function layOut(levels, { width, height }, right) {
  const step = (width - MARGIN.x - right) / Math.max(1, levels.length - 1);
  /** @type {Report[][]} */
  const all = [];
  levels.forEach((level, depth) => {
    all[depth] = level.from.map((from, i) => {
      const parent = all[depth - 1]?.[Math.floor(i / levels[depth - 1].relays)] ?? null;
      const y = MARGIN.y + ((i + 0.5) * (height - 2 * MARGIN.y)) / level.from.length;
      const branch = depth > 1 && parent ? parent.branch : from;
      return { level, i, parent, branch, x: MARGIN.x + depth * step, y };
    });
  });
  return all;
}

/**
 * While a lesson traces the report of a general, the tree has grown only up to its branch, and the
 * branches before it are faint.
 * @param {Scene} scene
 * @param {ReportTree} tree
 * @param {Size} most the picture may be lower
 * @returns {Picture}
 */
export function treePicture(scene, tree, most) {
  const traced = tracedGeneral(scene);
  const levels = shownLevels(tree, most.height);
  const size = { width: most.width, height: Math.min(most.height, heightOf(levels, ROW.max)) };
  const row = (size.height - 2 * MARGIN.y) / (levels.at(-1)?.from.length ?? 1);
  const isWhole = levels.length === tree.levels.length;
  const reports = layOut(levels, size, isWhole ? MARGIN.right / 2 : MARGIN.right)
    .flat()
    .filter(({ branch }) => branch <= (traced ?? Infinity));
  /**
   * @param {Pen} pen
   * @param {Report} report
   * @param {() => void} draw
   */
  function group(pen, { level, i, branch }, draw) {
    const isFaint = traced !== null && branch !== traced;
    const message = level.message[i];
    pen.group({ opacity: isFaint ? 0.35 : 1, data: message === null ? {} : { message } }, draw);
  }
  /** @param {Pen} pen */
  function draw(pen) {
    for (const report of reports) group(pen, report, () => drawEdge(pen, scene, report));
    for (const report of reports) {
      const isLast = report.level === levels.at(-1);
      const r = isLast ? Math.min(10, 0.45 * row) : 10;
      group(pen, report, () => {
        drawReport(pen, scene, report, r, isLast);
        drawHighlight(pen, scene, report, r);
      });
    }
  }
  return { size, draw };
}

/**
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Report} report
 */
function drawEdge(pen, { index }, { level, i, parent, x, y }) {
  if (!parent) return;
  const message = level.message[i];
  const isLie = message !== null && index.isLie(message);
  const style = { '-': 'branch-empty', s: 'silence' }[level.heard[i]];
  const middle = (parent.x + x) / 2;
  pen.move(parent.x, parent.y).curve(middle, parent.y, middle, y, x, y);
  pen.paint(style ?? (isLie ? 'lie' : 'branch'));
}

/**
 * It comes last in its group. Otherwise it would replace the SVG element under the pointer, and a
 * click that has begun on that element would be lost.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Report} report
 * @param {number} r
 */
function drawHighlight(pen, scene, { level, i, x, y }, r) {
  const message = level.message[i];
  const highlight = message !== null && highlightOf(scene, 'message', message);
  if (highlight) pen.ellipse(x, y, r + 4).paint(highlight);
}

/**
 * Draws one circle of the tree. With `rule=flat` it shows its own report, not a majority.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Report} report
 * @param {number} r
 * @param {boolean} isLast nothing is drawn to its right
 */
function drawReport(pen, scene, { level, i, parent, x, y }, r, isLast) {
  const heard = level.heard[i];
  const isMajority = level.relays > 0 && !isFlat(scene);
  const value = isFlat(scene) ? heard : level.answer[i];
  if ('ar'.includes(value)) {
    const isSure = !isMajority || level.complete[i] === '1';
    pen.ellipse(x, y, r).paint(isSure ? `sure.${value}` : `unsure.${value}`);
    glyph(pen, valueStyle(value).shape, x, y, 0.56 * r).paint(
      isSure ? 'flag-shape' : `dot.${value}`,
    );
  } else pen.ellipse(x, y, r).paint('empty-disc');
  const sender = parent ? String(level.from[i]) : t('graph-commander');
  const votes = isMajority && value !== '-' ? `${level.attack[i]}:${level.retreat[i]}` : '';
  if (isLast) {
    pen.text(sender, x + r + 6, y + 4, 'twig-start');
    pen.text(votes, x + r + 24, y + 4, 'count-start');
    return;
  }
  pen.text(sender, x, y + r + 14, 'twig');
  pen.text(votes, x + r + 4, y + r + 10, 'count-start');
  if (!isMajority || !'ar'.includes(heard)) return;
  pen.group({ x: x - r - 1, y: y - r - 12, scale: 0.52 }, () => {
    pen.move(0, 0).line(0, 26).paint('pole');
    flag(pen, heard);
  });
}
