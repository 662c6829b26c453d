// Shows in the "Details" tab which messages one general has received. OM(m) with m > 1 uses a tree of
// relayed orders. Other runs use a list, unless the stage shows the same messages as a table.

import { range } from 'd3-array';
import { html, nothing } from 'lit';
import { ORIGIN } from '../../draw/points.js';
import { capitalize, t, tFor } from '../../i18n/index.js';
import { finalOutcome } from '../../trace/messages.js';
import { hasNamedOrders, valueName } from '../../trace/votes.js';
import { nodePhrase } from '../../ui/names.js';
import { coloredText, valueLabel, valueText } from '../../ui/values.js';
import { dropDown, selectOptions } from '../../ui/setting-fields.js';
import { defineView, paint, measurePictureArea, selectClicked, trackHover } from '../../ui/view.js';
import { fact, facts, section, shownNode } from '../../views/details/parts.js';
import { legendEntry, falseMessageKey, lineSymbol, withLegend } from '../../views/stage/legend.js';
import { buildScene, sceneInputs } from '../../views/stage/scene.js';
import {
  beginsWith,
  branchInTree,
  branchName,
  hasBranches,
  selectedBranch,
  withOpenBranch,
} from './branch.js';
import { shortName } from './graph/rounds.js';
import { forecastTable } from './received-counts.js';
import { showsInbox } from './follow/lieutenant.js';
import { COMMANDER, hasRelays, hasTree, isSigned, usesFlatMajority } from './orders.js';
import { chainText, inboxAt } from './signatures.js';
import { treeOwner } from './exam.js';
import { drawOrder, hideMajorities, shownLevels, treePicture } from './report-tree.js';
import { orderName, ordersOf } from './values.js';

/** @import { ReportTree } from '../../pkg/types.js' */
/** @import { Scene } from '../../views/stage/scene.js' */

/** The greatest height of a tree in the tab "Details", in px. */
const TREE_HEIGHT = 240;
/** The space for a tree on an A4 page, in px. */
const FIGURE_TREE_SIZE = { width: 750, height: 960, isFigure: true };
/** With more generals than this, the list would be too long. */
const LISTED_GENERALS_MAX = 13;

/** @type {(scene: Scene, tree: ReportTree, height: number) => number} */
const hiddenLevelCount = (scene, tree, height) =>
  branchInTree(scene, tree.node) ? 0 : tree.levels.length - shownLevels(tree, height).length;

/** @type {(scene: Scene, node: number) => string} */
function treeLegend(scene, node) {
  if (usesFlatMajority(scene)) return t('tree-legend.flat');
  return t(branchInTree(scene, node) ? 'tree-legend.branch' : 'tree-legend');
}

/**
 * The list of the branches that the tree shows, for the keyboard and for small screens.
 * @param {Scene} scene
 * @param {number} node
 * @param {(name: string) => void} choose
 */
function branchList(scene, node, choose) {
  const { n, settings } = scene.trace.header;
  const selected = selectedBranch(scene)?.path ?? [COMMANDER];
  /** @type {Map<string, string>} */
  const labels = new Map();
  /** @param {number[]} path */
  function add(path) {
    const m = Number(settings.m) + 1 - path.length;
    const names = path.map((id) => shortName(scene, id)).join(' › ');
    labels.set(branchName(path), `${path.length > 1 ? names : t('tree-branch.all')}: OM(${m})`);
    if (m === 0 || !beginsWith(selected, path)) return;
    for (const id of range(n))
      if (!path.includes(id) && (id !== node || id === selected[path.length])) add([...path, id]);
  }
  add([COMMANDER]);
  const items = selectOptions([...labels.keys()], branchName(selected), (name) =>
    String(labels.get(name)),
  );
  return dropDown('branch', t('tree-branch'), items, choose, 'branch-list');
}

/**
 * @param {Scene} scene
 * @param {number} node
 * @param {ReportTree | null} tree
 * @param {number} height
 */
function treeSection(scene, node, tree, height) {
  const hiddenLevels = tree ? hiddenLevelCount(scene, tree, height) : 0;
  // The majority about each other general's order, as text for screen readers.
  const directLevel = tree?.levels[1];
  const votes = directLevel?.from.flatMap((from, i) =>
    directLevel.complete[i] === '1' && !usesFlatMajority(scene)
      ? t('tree-vote', {
          node: nodePhrase(scene.trace.header, from),
          value: orderName(String(valueName(scene.trace.header, Number(directLevel.answer[i])))),
        })
      : [],
  );
  const { header } = scene.trace;
  const names = hasNamedOrders(header)
    ? header.values.map((_, i) => html`${valueLabel(header, i)} `)
    : [];
  return html`<p class="inbox-note">${treeLegend(scene, node)} ${names}
      ${hiddenLevels > 0 ? t('tree-hidden', { count: hiddenLevels }) : nothing}</p>
    <svg class="diagram tree" role="img" aria-label=${[t('tree-title'), ...(votes ?? [])].join(' ')}></svg>`;
}

/**
 * Lists the messages that have reached a general. Choosing one selects it.
 * @param {Scene} scene
 * @param {number} node
 */
function messageList(scene, node) {
  const { trace, index, now } = scene;
  const { header, events, messages } = trace;
  const rows = inboxAt(trace, now, node).map((event) => {
    const id = events.message[event];
    const fate = finalOutcome(trace, id);
    const text = isSigned(scene) ? chainText(scene, id) : valueText(header, messages.value[id]);
    const lie = !isSigned(scene) && index.lies.includes(id) ? t('stage-lie.short') : nothing;
    return fact(
      capitalize(nodePhrase(header, messages.from[id])),
      html`<button class="plain" data-message=${id}><span>${coloredText(text)}
        <span class="lie">${fate === 'delivered' ? lie : t(`stage-${fate}`)}</span></span></button>`,
    );
  });
  return rows.length > 0 ? section(t('inbox-title'), facts(rows)) : nothing;
}

/**
 * Renders a general's inbox, either as a tree of reports or as a list.
 * @param {Scene} scene
 * @param {number} node
 * @param {ReportTree | null} tree null while the core is still computing the tree
 * @param {number} height the height available for the tree, in px
 */
export function inboxContent(scene, node, tree, height) {
  if (hasTree(scene)) return treeSection(scene, node, tree, height);
  const isListed = !showsInbox(scene) && scene.trace.header.n <= LISTED_GENERALS_MAX;
  return isListed ? messageList(scene, node) : nothing;
}

/**
 * Returns the legend entries for a tree of reports.
 * @param {Scene} scene
 * @param {ReportTree} tree
 */
export function treeLegendEntries({ trace: { header }, index }, tree) {
  const symbol = (/** @type {string} */ value) =>
    legendEntry(orderName(value), (pen) => drawOrder(pen, value, { ...ORIGIN, r: 7 }));
  return [
    ...ordersOf(header).map(symbol),
    index.falseMessages.length > 0 &&
      legendEntry(tFor(header, falseMessageKey(index)), lineSymbol('lie', 10)),
    tree.levels.some(({ heard }) => heard.includes('s')) &&
      legendEntry(t('stage-missing'), lineSymbol('silence', 10)),
  ];
}

/**
 * Returns the legend entry with a lieutenant's decision, or with a blank for it. A tree with majorities
 * needs none, because its root is the decision.
 * @param {Scene} scene
 * @param {ReportTree} tree
 */
function decisionEntry(scene, { node, levels }) {
  if (levels[0].relays > 0 && !usesFlatMajority(scene)) return false;
  if (!scene.hasAnswers) return { text: t('exam-decision', { order: '____________' }) };
  const order = valueName(scene.trace.header, scene.index.decision(scene.now, node));
  return order !== null && { text: t('exam-decision', { order: orderName(order) }) };
}

/**
 * Returns a printable figure of the selected lieutenant's tree of reports.
 * @type {import('../../views/figures.js').Figure}
 */
export async function figure(scene, commands) {
  const { now } = scene;
  const { header } = scene.trace;
  const node = treeOwner(scene);
  const tree = await commands.queryOnce({ report_tree: { tick: now, node } });
  const hiddenLevels = hiddenLevelCount(scene, tree, FIGURE_TREE_SIZE.height);
  const shownTree = scene.hasAnswers ? tree : hideMajorities(tree);
  return withLegend(treePicture(scene, shownTree, FIGURE_TREE_SIZE), [
    { text: `${t('inbox-of', { node: nodePhrase(header, node) })}.` },
    { text: treeLegend(scene, node) },
    hiddenLevels > 0 && { text: t('tree-hidden', { count: hiddenLevels }) },
    ...treeLegendEntries(scene, tree),
    decisionEntry(scene, tree),
  ]);
}

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView((host, { commands }) => {
  const { el, store, query, update } = host;
  const queryTree = commands.createCachedQuery(update);
  /** @type {{ scene: Scene, tree: ReportTree } | null} */
  let treeToDraw = null;
  trackHover(host);
  /** @param {string} branch */
  const chooseBranch = (branch) => store.dispatch({ type: 'stage', options: { branch } });

  /**
   * Selects the clicked branch or message. A click on the selected branch goes up one level.
   * @param {Event} event
   */
  function onClick(event) {
    const circle = /** @type {Element} */ (event.target).closest('[data-branch]');
    const name = circle?.getAttribute('data-branch');
    if (!name || !treeToDraw) return selectClicked(store, event);
    const path = selectedBranch({ ...treeToDraw.scene, options: store.state().stage })?.path ?? [];
    chooseBranch(name === branchName(path) ? branchName(path.slice(0, -1)) : name);
  }

  return {
    responsive: true,
    reads: [...sceneInputs(store), 'phase', 'preview'],
    render(state, run) {
      treeToDraw = null;
      if (!run) return state.phase === 'refused' ? forecastTable(state.preview?.parsed) : nothing;
      const scene = buildScene(run, state);
      const node = shownNode(state, run);
      if (!hasRelays(run) || node === COMMANDER) return nothing;
      const tree = hasTree(run) ? queryTree({ report_tree: { tick: state.now, node } }) : null;
      const treeScene = withOpenBranch(scene, node);
      treeToDraw = tree && { scene: treeScene, tree };
      return html`<div class="inbox" @click=${onClick}
        >${hasBranches(scene) ? branchList(scene, node, chooseBranch) : nothing}${inboxContent(treeScene, node, tree, TREE_HEIGHT)}</div>`;
    },
    updated() {
      if (!treeToDraw || !el.querySelector('svg.tree')) return;
      const { width, scale } = measurePictureArea(query('.inbox-note'));
      paint(
        query('svg.tree'),
        treePicture(treeToDraw.scene, treeToDraw.tree, { width, height: TREE_HEIGHT }),
        scale,
      );
    },
  };
});
