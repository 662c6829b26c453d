// Draws the reports that a general received as a tree, with the commander's order as the root at
// the left. A leaf is a message, and an inner circle is the majority of its children. The core
// computes all majorities. Levels that do not fit are omitted.

import { sum } from 'd3-array';
import { drawValueSymbol } from '../../draw/glyphs.js';
import { t } from '../../i18n/index.js';
import { highlightStyle } from '../../views/stage/scene.js';
import { shortName } from './graph/rounds.js';
import { COMMANDER, usesFlatMajority, tracedGeneral } from './orders.js';

/** @import { Pen, Point, Size } from '../../draw/pen.js' */
/** @import { Level, ReportTree } from '../../pkg/types.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Scene } from '../../views/stage/scene.js' */

/**
 * @typedef {Point & { level: Level, i: number, parent: TreeNode | null, branch: number,
 *   isMajority: boolean, isLeaf: boolean, message: number | null }} TreeNode a circle of the tree.
 *   `branch` is the lieutenant whose relayed order it concerns, and `isLeaf` marks a circle without
 *   visible children. A majority has no `message`
 */

/** The range of a leaf's row height, in px. */
const LEAF_ROW_HEIGHT = { min: 12, max: 24 };
/** The height of an inner circle, with its votes above and its sender below, in px. */
const INNER_ROW_HEIGHT = 54;
const ROOT_Y_MAX = 60;
const MARGIN = { x: 24, y: 4, right: 76 };
/**
 * The layout of the tree while a lesson highlights how one lieutenant's order is relayed: three
 * levels, with more space for the longer labels.
 */
const TRACED_LAYOUT = { levels: 3, row: 36, right: 96 };

/**
 * The height of the tree in px.
 * @param {Level[]} levels
 * @param {number} row the height of a leaf
 * @returns {number}
 */
function treeHeight(levels, row) {
  const counts = levels.map(({ from }) => from.length);
  const inner = sum(counts.slice(0, -1));
  return Math.max(sum(counts) * row, inner * INNER_ROW_HEIGHT) + 2 * MARGIN.y;
}

/**
 * Chooses how much of a general's tree of relayed orders can be drawn.
 * @param {ReportTree} tree
 * @param {number} height
 * @returns {Level[]} the top levels of the tree that fit into the height
 */
export const shownLevels = ({ levels }, height) =>
  levels.filter(
    ({ from }, depth) =>
      from.length > 0 && treeHeight(levels.slice(0, depth + 1), LEAF_ROW_HEIGHT.min) <= height,
  );

/**
 * Lays out the tree with one row per message. The first child of a majority is the message that the
 * general received directly, and the relayed reports follow. With `rule=flat` there are no
 * majorities, so the direct message is the parent of the relays.
 * @param {Level[]} levels
 * @param {Size} step the distance between levels (width) and between rows (height)
 * @param {boolean} hasMajorities
 * @param {number | null} traced if set, only this general's branch is expanded
 * @returns {TreeNode[]}
 */
function layOut(levels, step, hasMajorities, traced) {
  /** @type {TreeNode[]} */
  const reports = [];
  let y = MARGIN.y - step.height / 2;
  /**
   * @param {number} depth
   * @param {number} i
   * @param {TreeNode | null} parent
   */
  function add(depth, i, parent) {
    const level = levels[depth];
    const x = MARGIN.x + depth * step.width;
    y += step.height;
    const branch = depth > 1 && parent ? parent.branch : level.from[i];
    const isMajority = hasMajorities && level.relays > 0;
    const isCollapsed = traced !== null && depth === 1 && branch !== traced;
    const isLeaf = isCollapsed || depth === levels.length - 1;
    const message = isMajority ? null : level.message[i];
    const report = { level, i, parent, branch, x, y, isMajority, isLeaf, message };
    reports.push(report);
    if (isLeaf) return;
    if (isMajority)
      reports.push({
        ...report,
        x: x + step.width,
        parent: report,
        isMajority: false,
        isLeaf: true,
        message: level.message[i],
      });
    for (let relay = 0; relay < level.relays; relay++)
      add(depth + 1, i * level.relays + relay, report);
    report.y = (report.y + y) / 2;
  }
  add(0, 0, null);
  return reports;
}

/**
 * The `data` of a circle's group, which lets the user select its message.
 * @param {TreeNode} report
 * @returns {Record<string, number>}
 */
const selectionData = ({ message }) => (message === null ? {} : { message });

/**
 * Computes the size of the tree of reports: the levels to draw, the number of rows, the maximum
 * height, and the right margin for the labels of leaves.
 * @param {ReportTree} tree
 * @param {number} height the available height
 * @param {boolean} isTraced
 */
function measureTree(tree, height, isTraced) {
  if (isTraced) {
    const levels = tree.levels.slice(0, TRACED_LAYOUT.levels);
    const rows = 1 + levels[0].relays + levels[1].relays;
    return { levels, rows, height: rows * TRACED_LAYOUT.row, right: TRACED_LAYOUT.right };
  }
  const levels = shownLevels(tree, height);
  return {
    levels,
    rows: sum(levels, ({ from }) => from.length),
    height: treeHeight(levels, LEAF_ROW_HEIGHT.max),
    right: levels.length === tree.levels.length ? MARGIN.right / 2 : MARGIN.right,
  };
}

/**
 * Returns the tree of the relayed orders that a general received, as a picture. While a lesson
 * highlights one lieutenant's branch, the other branches are collapsed.
 * @param {Scene} scene
 * @param {ReportTree} tree
 * @param {Size & { isUnscrolled?: boolean }} maxSize the maximum size. `isUnscrolled` is true if
 *   the picture is seen without scrolling
 * @returns {Picture}
 */
export function treePicture(scene, tree, maxSize) {
  const traced = tracedGeneral(scene);
  const { levels, rows, height, right } = measureTree(tree, maxSize.height, traced !== null);
  const size = { width: maxSize.width, height: Math.min(maxSize.height, height) };
  const row = (size.height - 2 * MARGIN.y) / rows;
  const width = size.width - MARGIN.x - right;
  const step = { width: width / Math.max(1, levels.length - 1), height: row };
  const reports = layOut(levels, step, !usesFlatMajority(scene), traced);
  // In the tab "Details" the tree may be taller than the panel, so keep its root near the top.
  if (!scene.focus && !maxSize.isUnscrolled) reports[0].y = Math.min(reports[0].y, ROOT_Y_MAX);

  /** @param {Pen} pen */
  function draw(pen) {
    for (const report of reports)
      pen.group({ data: selectionData(report) }, () => drawEdge(pen, scene, report));
    for (const report of reports) {
      const r = report.isLeaf ? Math.min(10, 0.45 * row) : 10;
      pen.group({ data: selectionData(report) }, () => {
        drawReport(pen, scene, report, r);
        drawHighlight(pen, scene, report, r);
      });
    }
  }
  return { size, draw };
}

/**
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {TreeNode} report
 */
function drawEdge(pen, { index }, { level, i, parent, x, y, isMajority, message }) {
  if (!parent) return;
  const carriesFalseValue = message !== null && index.carriesFalseValue(message);
  const style = isMajority ? 'branch' : { '-': 'branch-empty', s: 'silence' }[level.heard[i]];
  const middle = (parent.x + x) / 2;
  pen.move(parent.x, parent.y).curve(middle, parent.y, middle, y, x, y);
  pen.paint(style ?? (carriesFalseValue ? 'lie' : 'branch'));
}

/**
 * Draws the highlight of a circle. It must come last in its group. Otherwise it would replace the
 * SVG element under the pointer, and a click that began on that element would be lost.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {TreeNode} report
 * @param {number} r
 */
function drawHighlight(pen, scene, { x, y, message }, r) {
  const highlight = message !== null && highlightStyle(scene, 'message', message);
  if (highlight) pen.ellipse(x, y, r + 4).paint(highlight);
}

/**
 * Draws an order as a coloured circle with the value's shape.
 * @param {Pen} pen
 * @param {string} value
 * @param {Point & { r: number }} circle
 */
export function drawOrder(pen, value, { x, y, r }) {
  pen.ellipse(x, y, r).paint(`sure.${value}`);
  drawValueSymbol(pen, value, x, y, 0.56 * r, 'surface');
}

/**
 * Draws one circle of the tree. A majority is empty until all of its votes are certain. In a
 * majority, a missing message counts as retreat.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {TreeNode} report
 * @param {number} r
 */
function drawReport(pen, scene, { level, i, branch, x, y, isMajority, isLeaf }, r) {
  const vote = level.heard[i] === 's' && !usesFlatMajority(scene) ? 'r' : level.heard[i];
  const majority = scene.hasAnswers && level.complete[i] === '1' ? level.answer[i] : '-';
  const value = isMajority ? majority : vote;
  if ('ar'.includes(value)) drawOrder(pen, value, { x, y, r });
  else pen.ellipse(x, y, r).paint('empty-disc');
  const sender = shortName(scene, level.from[i]);
  const votes = isMajority && value !== '-' ? `${level.attack[i]} : ${level.retreat[i]}` : '';
  if (isLeaf && tracedGeneral(scene) !== null) {
    const isRelayed = level.from[i] !== branch;
    const source = t(isRelayed ? 'tree-source.relayed' : 'tree-source', {
      node: shortName(scene, branch),
      relay: sender,
    });
    pen.text(branch === tracedGeneral(scene) ? source : sender, x + r + 6, y + 4, 'twig-start');
    return;
  }
  if (isLeaf) {
    pen.text(sender, x + r + 6, y + 4, 'twig-start');
    pen.text(votes, x + r + 28, y + 4, 'count-start');
    return;
  }
  // The root gets no sender label, because its majority is the decision rather than the commander's
  // message.
  if (branch !== COMMANDER || !isMajority) pen.text(sender, x, y + r + 14, 'twig');
  pen.text(votes, x, y - r - 4, 'count-strong');
}
