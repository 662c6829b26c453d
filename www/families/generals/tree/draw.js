// Draws the report tree: one node for each path of a report. The flag shows the reported value, and
// the disc the majority of the subtree. A tree with hundreds of nodes is only counted.

import { flag, glyph } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { wrapText } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { ReportTree } from '../../../pkg/types.js' */
/** @import { Target } from '../../../store/state.js' */
/** @import { Trace } from '../../../trace/decode.js' */
/** @import { Index } from '../../../trace/trace-index.js' */
/** @import { TreeLayout } from './layout.js' */

/**
 * @typedef {Object} TreeScene
 * @property {Trace} trace
 * @property {Index} index
 * @property {ReportTree} reportTree
 * @property {number} folded      the highest level whose majorities are shown; 0 is the root
 * @property {Target | null} selection
 * @property {Target | null} hover
 * @property {'alone' | 'flat' | null} why  the rule of the decision whose causes are shown
 * @property {string} rule        the name of the folding rule
 */

/** @typedef {{depth: number, position: number}} TreeNode */

/** @param {TreeScene} scene @param {TreeNode} treeNode @returns {boolean} whether its message is
 * selected */
function isFocused({ reportTree, selection, hover }, { depth, position }) {
  const message = reportTree.levels[depth].message[position];
  return (
    message !== null &&
    [selection, hover].some((target) => target?.kind === 'message' && target.id === message)
  );
}

/** @param {TreeScene} scene @param {TreeNode} treeNode @returns {boolean} whether it is drawn as a lie */
function isVisibleLie({ reportTree, index }, { depth, position }) {
  const message = reportTree.levels[depth].message[position];
  return message !== null && index.isLie(message);
}

/** @param {TreeScene} scene @param {TreeNode} treeNode @returns {boolean} whether this report alone would
 * change the decision */
function isPivotal({ reportTree, why }, { depth, position }) {
  return why !== null && reportTree.levels[depth][why][position] === '1';
}

/** Whether a report in this subtree would change the decision. @param {TreeScene} scene
 * @param {TreeNode} treeNode */
function hasPivotalReport(scene, treeNode) {
  const { reportTree, why } = scene;
  if (why === null || !anyPivotal(scene)) return true;
  return (
    isPivotal(scene, treeNode) ||
    (why === 'alone' && reportTree.levels[treeNode.depth].pivotal[treeNode.position] === '1')
  );
}

/** @param {TreeScene} scene @returns {boolean} whether any single report would change the
 * decision */
function anyPivotal({ reportTree, why }) {
  if (why === null) return false;
  return reportTree.levels.some(
    (level, depth) =>
      level[why].includes('1') || (why === 'alone' && depth > 0 && level.pivotal.includes('1')),
  );
}

/**
 * The majority of a node's subtree, or nothing if its level is not shown yet.
 * @param {TreeScene} scene @param {TreeNode} treeNode
 * @returns {{value: string | null, sure: boolean}}
 */
function resolvedAt({ reportTree, folded }, { depth, position }) {
  const level = reportTree.levels[depth];
  const leaf = depth === reportTree.levels.length - 1;
  const answer = level.answer[position];
  const shown = answer !== '-' && (leaf || depth >= folded);
  return { value: shown ? answer : null, sure: level.complete[position] === '1' };
}

/** The width for the two numbers beside a bar, in px. */
const VOTES_WIDE = 104;

/**
 * @param {Pen} pen
 * @param {TreeScene} scene
 * @param {TreeLayout} layout
 */
export function drawTree(pen, scene, layout) {
  if (layout.form === 'count') drawCount(pen, layout);
  else {
    eachNode(layout, (treeNode) => drawEdge(pen, scene, layout, treeNode));
    eachNode(layout, (treeNode) => drawNode(pen, scene, layout, treeNode));
    eachNode(layout, (treeNode) => drawLie(pen, scene, layout, treeNode));
  }
  drawBars(pen, scene, layout);
}

/** @param {TreeLayout} layout @param {(treeNode: TreeNode) => void} act */
function eachNode({ counts }, act) {
  counts.forEach((count, depth) => {
    for (let position = 0; position < count; position++) act({ depth, position });
  });
}

/** @param {TreeScene} scene @param {TreeNode} treeNode */
const opacityOf = (scene, treeNode) => (hasPivotalReport(scene, treeNode) ? 1 : 0.3);

/** @param {Pen} pen @param {TreeScene} scene @param {TreeLayout} layout @param {TreeNode} treeNode */
function drawEdge(pen, scene, layout, treeNode) {
  if (treeNode.depth === 0) return;
  const { reportTree } = scene;
  const parent = Math.floor(treeNode.position / reportTree.levels[treeNode.depth - 1].relays);
  const from = layout.at(treeNode.depth - 1, parent);
  const to = layout.at(treeNode.depth, treeNode.position);
  const heard = reportTree.levels[treeNode.depth].heard[treeNode.position];
  const lie = isVisibleLie(scene, treeNode);
  const style =
    heard === '-' ? 'branch-empty' : heard === 's' ? 'silence' : lie ? 'lie-strong' : 'branch';
  pen.group({ opacity: opacityOf(scene, treeNode) }, () => {
    pen.move(from.x, from.y);
    if (layout.form === 'down') {
      const middle = (from.y + to.y) / 2;
      pen.curve(from.x, middle, to.x, middle, to.x, to.y);
    } else {
      const middle = (from.x + to.x) / 2;
      pen.curve(middle, from.y, middle, to.y, to.x, to.y);
    }
    pen.paint(style);
  });
}

/** @param {Pen} pen @param {TreeScene} scene @param {TreeLayout} layout @param {TreeNode} treeNode */
function drawNode(pen, scene, layout, treeNode) {
  const { reportTree } = scene;
  const level = reportTree.levels[treeNode.depth];
  const { x, y } = layout.at(treeNode.depth, treeNode.position);
  const message = level.message[treeNode.position];
  const root = treeNode.depth === 0;
  const r = root ? layout.r * 1.35 : layout.r;
  /** @type {Record<string, number>} */
  const data = message === null ? {} : { message };
  pen.group({ x, y, opacity: opacityOf(scene, treeNode), data }, () => {
    if (isFocused(scene, treeNode)) pen.ellipse(0, 0, r + 5).paint('selected', { width: 2 });
    if (isPivotal(scene, treeNode)) pen.rect(-r - 4, -r - 4, 2 * r + 8, 2 * r + 8).paint('pivot');
    drawDisc(pen, scene, treeNode, r);
    const inner = treeNode.depth < reportTree.levels.length - 1;
    if (inner && 'ar'.includes(level.heard[treeNode.position])) {
      pen.group({ x: -r - 1, y: -r - 12, scale: 0.52 }, () => {
        pen.move(0, 0).line(0, 26).paint('pole');
        flag(pen, level.heard[treeNode.position]);
      });
    }
    const sender = root ? t('tree-commander') : String(level.from[treeNode.position]);
    drawName(pen, layout, { r, inner, text: sender, votes: votesAt(scene, treeNode) });
  });
}

/** @param {TreeScene} scene @param {TreeNode} treeNode @returns {string} of an inner node that has any */
function votesAt({ reportTree, folded }, { depth, position }) {
  const { attack, retreat, answer } = reportTree.levels[depth];
  const leaf = depth === reportTree.levels.length - 1;
  if (leaf || depth < folded || answer[position] === '-') return '';
  return `${attack[position]}·${retreat[position]}`;
}

/** @param {Pen} pen @param {TreeScene} scene @param {TreeNode} treeNode @param {number} r */
function drawDisc(pen, scene, treeNode, r) {
  const heard = scene.reportTree.levels[treeNode.depth].heard[treeNode.position];
  const { value, sure } = resolvedAt(scene, treeNode);
  if (value === null || heard === '-') {
    pen.ellipse(0, 0, r).paint(heard === 's' ? 'silence-disc' : 'empty-disc');
    if (value === null) return;
  }
  if (heard === 's') pen.ellipse(0, 0, r + 2.5).paint('silence');
  pen.ellipse(0, 0, r).paint(sure ? `sure.${value}` : `unsure.${value}`);
  glyph(pen, valueStyle(value).shape, 0, 0, r * 0.56);
  pen.paint(sure ? 'flag-shape' : `dot.${value}`);
}

/** @param {Pen} pen @param {TreeLayout} layout
 * @param {{r: number, inner: boolean, text: string, votes: string}} node */
function drawName(pen, layout, { r, inner, text, votes }) {
  if (layout.form === 'down') {
    pen.text(text, inner ? r + 8 : 0, inner ? -2 : r + 13, inner ? 'twig-start' : 'twig');
    if (inner) pen.text(votes, r + 8, 11, 'count-start');
    return;
  }
  if (inner) {
    pen.text(text, 0, r + 15, 'twig');
    pen.text(votes, r + 8, r + 10, 'count-start');
  } else pen.text(text, r + 8, 4, 'twig-start');
}

/** Writes the true value beside a lie. If the nodes are close together, only beside the selected
 * one.
 * @param {Pen} pen @param {TreeScene} scene @param {TreeLayout} layout @param {TreeNode} treeNode */
function drawLie(pen, scene, layout, treeNode) {
  const {
    reportTree,
    trace: { header, messages },
  } = scene;
  const message = reportTree.levels[treeNode.depth].message[treeNode.position];
  if (message === null || !isVisibleLie(scene, treeNode)) return;
  if (layout.step < 120 && !isFocused(scene, treeNode)) return;
  const letter = (/** @type {number} */ value) => valueStyle(header.values[value] ?? '?').letter;
  const text = t('tree-lie', {
    held: letter(messages.held[message]),
    value: letter(messages.value[message]),
  });
  const { x, y } = layout.at(treeNode.depth, treeNode.position);
  const half = textWidth(text, 11.5, 700) / 2;
  const middle = Math.min(Math.max(x, half + 4), layout.size.width - half - 4);
  pen.text(
    text,
    middle,
    layout.form === 'down' ? y + layout.r + 28 : y - layout.r - 4,
    'label-lie',
  );
}

/** Draws the results of both rules as two bars. @param {Pen} pen @param {TreeScene} scene
 * @param {TreeLayout} layout */
function drawBars(pen, scene, layout) {
  const { reportTree, folded } = scene;
  const root = reportTree.levels[0];
  pen
    .rect(0, layout.foot, layout.size.width, layout.size.height - layout.foot)
    .paint('ground-plain');
  if (!root) return;
  const fold =
    folded > 0
      ? { attack: 0, retreat: 0, answer: '-' }
      : { attack: root.attack[0], retreat: root.retreat[0], answer: root.answer[0] };
  const names = [scene.rule, t('tree-flat')].map((name) => textWidth(name, 12, 600));
  const bars = { left: Math.max(92, 16 + Math.max(...names)), right: layout.size.width };
  drawBar(pen, bars, layout.foot + 16, scene.rule, fold);
  drawBar(pen, bars, layout.foot + 42, t('tree-flat'), reportTree.flat);
  const note = noteOf(scene, layout);
  wrapText(note, layout.size.width - 24, 11)
    .slice(0, 2)
    .forEach((line, i) => pen.text(line, 12, layout.foot + 78 + i * 15, 'note'));
}

/** @param {TreeScene} scene @param {TreeLayout} layout @returns {string} */
function noteOf({ reportTree, why }, layout) {
  if (why !== null) {
    const { levels } = reportTree;
    const count = levels.flatMap((level) => [...level[why]]).filter((bit) => bit === '1').length;
    const hasSubtrees =
      why !== 'flat' && levels.slice(1).some(({ pivotal }) => pivotal.includes('1'));
    return t(hasSubtrees ? 'tree-pivotal-subtrees' : 'tree-pivotal', { count });
  }
  return layout.form === 'count' ? '' : t('tree-legend');
}

/**
 * @param {Pen} pen @param {{left: number, right: number}} bars  from names to answers
 * @param {number} y @param {string} name
 * @param {{attack: number, retreat: number, answer: string}} count
 */
function drawBar(pen, { left, right: width }, y, name, { attack, retreat, answer }) {
  const text = t('tree-votes', { a: attack, r: retreat });
  const available = Math.max(width - left - VOTES_WIDE - 30, 30);
  const all = Math.max(attack + retreat, 1);
  pen.text(name, 12, y + 13, 'note-strong');
  pen.rect(left, y, available, 16).paint('ground');
  if (attack > 0) pen.rect(left, y, (available * attack) / all, 16).paint('brick.a');
  if (retreat > 0) {
    pen
      .rect(left + (available * attack) / all, y, (available * retreat) / all, 16)
      .paint('brick.r');
  }
  pen.text(text, left + available + 8, y + 13, 'note', {
    size: Math.min(11.5, (11.5 * VOTES_WIDE) / textWidth(text, 11.5)),
  });
  if (answer !== '-') pen.text(valueStyle(answer).letter, width - 14, y + 13, `answer.${answer}`);
}

/** Says how large the tree is. @param {Pen} pen @param {TreeLayout} layout */
function drawCount(pen, { counts, size }) {
  const count = counts.reduce((sum, one) => sum + one, 0);
  const lines = wrapText(t('tree-too-many', { count, levels: counts.length }), size.width - 24, 13);
  lines.forEach((line, i) => pen.text(line, 12, 26 + i * 18, 'heading'));
}
