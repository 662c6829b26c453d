// Draws the reports that a general received as a tree, whose root, on the left, is the commander's
// order. A leaf is a message, and an inner circle is the majority of its children. The core
// computes all majorities. Levels that do not fit are omitted. If a branch is selected, only the
// circles on its path are expanded.

import { extent, sum } from 'd3-array';
import { addRoundedRect, drawCenteredText, drawValueSymbol } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { boxAround, FONT_SIZE_MIN } from '../../draw/text-layout.js';
import { t } from '../../i18n/index.js';
import { clamp } from '../../trace/clamp.js';
import { hasNamedOrders, valueName } from '../../trace/votes.js';
import { highlightStyle } from '../../views/stage/scene.js';
import { drawOutline } from '../../views/stage/targets.js';
import { beginsWith, branchInTree, branchName, hasBranches } from './branch.js';
import { shortName } from './graph/rounds.js';
import { usesFlatMajority } from './orders.js';
import { outcomeLetter } from './values.js';

/** @import { Pen, Point, Size } from '../../draw/pen.js' */
/** @import { Level, ReportTree } from '../../pkg/types.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Scene } from '../../views/stage/scene.js' */
/** @import { Branch } from './branch.js' */

/**
 * @typedef {Point & { level: Level, i: number, parent: TreeNode | null, path: number[],
 *   isMajority: boolean, isLeaf: boolean, message: number | null }} TreeNode a circle of the tree.
 *   `path` has the generals through which its order has passed, and `isLeaf` marks a circle without
 *   visible children. A majority has no `message`
 */

/** The range of a leaf's row height, in px. */
const LEAF_ROW_HEIGHT = { min: 12, max: 24 };
/** The height of an inner circle, with its votes above and its sender below, in px. */
const INNER_ROW_HEIGHT = 54;
/** A smaller circle, in px, has no room for the name of a value. */
const NAMED_RADIUS_MIN = 8;
const MARGIN = { x: 24, y: 4, right: 76 };
/** With a selected branch, the tree has fewer rows and longer labels. In px. */
const BRANCH_LAYOUT = { row: 32, right: 100 };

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
 * Returns a copy of a tree with its majorities hidden, so that the user can work them out.
 * @param {ReportTree} tree
 * @param {number} [known] keep the majorities of the first `known` top-level branches visible
 * @returns {ReportTree}
 */
export const hideMajorities = (tree, known = 0) => ({
  ...tree,
  levels: tree.levels.map((level, depth) => ({
    ...level,
    complete: depth === 1 ? level.complete.slice(0, known) : '',
  })),
});

/**
 * Lays out the tree with one row per message. The first child of a majority is the message that the
 * general received directly, and the relayed reports follow. With `rule=flat` there are no
 * majorities, so the direct message is the parent of the relays.
 * @param {Level[]} levels
 * @param {Size} step the distance between levels (width) and between rows (height)
 * @param {boolean} hasMajorities
 * @param {Branch | null} branch
 * @returns {TreeNode[]}
 */
function layOut(levels, step, hasMajorities, branch) {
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
    const path = [...(parent?.path ?? []), level.from[i]];
    const isMajority = hasMajorities && level.relays > 0;
    const isCollapsed = branch !== null && !beginsWith(branch.path, path);
    const isLeaf = isCollapsed || depth === levels.length - 1;
    const message = isMajority ? null : level.message[i];
    const report = { level, i, parent, path, x, y, isMajority, isLeaf, message };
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
 * The `data` of a circle's group, which lets the user select its branch or its message.
 * @param {TreeNode} report
 * @returns {Record<string, number | string>}
 */
function selectionData({ message, path, isMajority }) {
  if (isMajority) return { branch: branchName(path) };
  return message === null ? {} : { message };
}

/**
 * Computes the size of the tree of reports: the levels to draw, the number of rows, the
 * height, and the right margin for the labels of leaves.
 * @param {ReportTree} tree
 * @param {number} height the available height
 * @param {Branch | null} branch
 */
function measureTree(tree, height, branch) {
  if (branch) {
    const levels = tree.levels.slice(0, branch.path.length + 1).filter(({ from }) => from.length);
    const rows = 1 + sum(levels.slice(0, -1), ({ relays }) => relays);
    const fitting = clamp(height, rows * LEAF_ROW_HEIGHT.min, rows * BRANCH_LAYOUT.row);
    return { levels, rows, height: fitting, right: BRANCH_LAYOUT.right };
  }
  const levels = shownLevels(tree, height);
  return {
    levels,
    rows: sum(levels, ({ from }) => from.length),
    height: Math.min(height, treeHeight(levels, LEAF_ROW_HEIGHT.max)),
    right: levels.length === tree.levels.length ? MARGIN.right / 2 : MARGIN.right,
  };
}

/**
 * Returns a picture of a general's tree of reports.
 * @param {Scene} scene
 * @param {ReportTree} tree
 * @param {Size & { isFigure?: boolean }} maxSize `isFigure` is true for a static figure, which
 *   cannot be scrolled or clicked
 * @returns {Picture}
 */
export function treePicture(scene, tree, maxSize) {
  const branch = branchInTree(scene, tree.node);
  const { levels, rows, height, right } = measureTree(tree, maxSize.height, branch);
  const size = { width: maxSize.width, height };
  const row = (size.height - 2 * MARGIN.y) / rows;
  const width = size.width - MARGIN.x - right;
  const step = { width: width / Math.max(1, levels.length - 1), height: row };
  const reports = layOut(levels, step, !usesFlatMajority(scene), branch);

  /** @param {Pen} pen */
  function draw(pen) {
    if (branch) drawSmallerRun(pen, branch, reports, { width: size.width, height: row });
    for (const report of reports)
      pen.group({ data: selectionData(report) }, () => drawEdge(pen, scene, report));
    for (const report of reports) {
      const isTarget =
        report.isMajority && report.parent && !maxSize.isFigure && hasBranches(scene);
      const r = report.isLeaf ? Math.min(10, 0.45 * row) : 10;
      pen.group({ data: selectionData(report) }, () => {
        if (isTarget)
          drawOutline(
            pen,
            boxAround(report, r + 3, report.isLeaf ? Math.min(r + 3, row / 2) : r + 3),
            'bubble',
          );
        drawReport(pen, scene, report, r, branch);
        drawHighlight(pen, scene, report, r);
      });
    }
  }
  return { size, draw };
}

/**
 * Tints the selected branch.
 * @param {Pen} pen
 * @param {Branch} branch
 * @param {TreeNode[]} reports
 * @param {Size} row
 */
function drawSmallerRun(pen, { path }, reports, row) {
  const members = reports.filter((report) => beginsWith(report.path, path));
  const [top = 0, bottom = 0] = extent(members, ({ y }) => y);
  const x = members[0].x - MARGIN.x;
  const height = bottom - top + row.height;
  const box = { x, y: top - row.height / 2, width: row.width - x, height };
  addRoundedRect(pen, box, 6).paint('smaller-run');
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
 * Draws an order as a coloured circle with the value's shape, or with its name if it has one and
 * there is room.
 * @param {Pen} pen
 * @param {string} value
 * @param {Point & { r: number }} circle
 */
export function drawOrder(pen, value, { x, y, r }) {
  const name = r >= NAMED_RADIUS_MIN && !['a', 'r'].includes(value) && outcomeLetter(value);
  const halfWidth = name ? Math.max(r, estimateTextWidth(name, FONT_SIZE_MIN, 700) / 2 + 2) : r;
  pen.ellipse(x, y, halfWidth, r).paint(`sure.${value}`);
  if (name) drawCenteredText(pen, name, { x, y }, 'flag-text');
  else drawValueSymbol(pen, value, x, y, 0.56 * r, 'surface');
}

/**
 * Draws one circle of the tree. A majority is empty until all of its votes are certain. In a
 * majority, a missing message counts as the default value, which has the number 0.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {TreeNode} report
 * @param {number} r
 * @param {Branch | null} branch
 */
function drawReport(pen, scene, { level, i, path, x, y, isMajority, isLeaf }, r, branch) {
  const vote = level.heard[i] === 's' && !usesFlatMajority(scene) ? '0' : level.heard[i];
  const majority = level.complete[i] === '1' ? level.answer[i] : '-';
  const value = valueName(scene.trace.header, Number(isMajority ? majority : vote));
  if (value) drawOrder(pen, value, { x, y, r });
  else pen.ellipse(x, y, r).paint('empty-disc');
  const sender = shortName(scene, level.from[i]);
  const isCounted = isMajority && value && !hasNamedOrders(scene.trace.header);
  const votes = isCounted ? `${level.attack[i]} : ${level.retreat[i]}` : '';
  if (isLeaf && !isMajority && branch && beginsWith(path, branch.path)) {
    const source = t(path.length > branch.path.length ? 'tree-source.relayed' : 'tree-source', {
      node: shortName(scene, branch.commander),
      relay: sender,
    });
    pen.text(source, x + r + 6, y + 4, 'twig-start');
    return;
  }
  if (isLeaf) {
    pen.text(sender, x + r + 6, y + 4, 'twig-start');
    if (!branch) pen.text(votes, x + r + 28, y + 4, 'legend');
    return;
  }
  // The root gets no sender label, because its majority is the decision rather than the commander's
  // message.
  const hasSender = path.length > 1 || !isMajority;
  if (hasSender) pen.text(sender, x - (branch ? r + 10 : 0), y + (branch ? 4 : r + 15), 'twig');
  pen.text(votes, x, y - r - 6, 'count-strong');
  if (branch)
    pen.text(`OM(${branch.m + branch.path.length - path.length})`, x, y + r + 15, 'run-name');
}
