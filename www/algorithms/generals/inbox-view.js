// Shows the messages that one general received, and how it decides: as a table, or in OM(m) with
// m > 1 as a tree of relayed orders. It appears in the tab "Details", and next to the stage in
// lessons.

import { html, noChange, nothing } from 'lit';
import { ORIGIN } from '../../draw/points.js';
import { t, tFor } from '../../i18n/index.js';
import { defaultNode } from '../../trace/run.js';
import { nodePhrase } from '../../ui/names.js';
import {
  defineView,
  paint,
  measurePictureArea,
  selectClicked,
  textScale,
  trackHover,
} from '../../ui/view.js';
import { shownNode } from '../../views/details/parts.js';
import { legendEntry, falseMessageKey, lineSymbol, withLegend } from '../../views/stage/legend.js';
import { buildScene, sceneInputs } from '../../views/stage/scene.js';
import { forecastTable } from './received-counts.js';
import { inboxTable, resultLine } from './inbox.js';
import { COMMANDER, hasRelays, hasTree, usesFlatMajority, tracedGeneral } from './orders.js';
import { orderName } from './signatures.js';
import { drawOrder, shownLevels, treePicture } from './report-tree.js';

/** @import { ReportTree } from '../../pkg/types.js' */
/** @import { Scene } from '../../views/stage/scene.js' */

/** The greatest height of a tree in the tab "Details", in px. */
const TREE_HEIGHT = 800;
/** The space for a tree on an A4 page, in px. */
const FIGURE_TREE_SIZE = { width: 750, height: 960, isUnscrolled: true };
/** Next to the stage, this much height is reserved for the text around the tree, in px. */
const TEXT_HEIGHT = 170;

/**
 * The height available for the tree, in px.
 * @param {HTMLElement} el
 */
function availableTreeHeight(el) {
  const stage = el.closest('.stage');
  return stage ? Math.max(110, stage.clientHeight / textScale() - TEXT_HEIGHT) : TREE_HEIGHT;
}

/**
 * @param {Scene} scene
 * @param {ReportTree | null} tree
 * @param {number} height
 */
function treeSection(scene, tree, height) {
  const isTraced = tracedGeneral(scene) !== null;
  const legend = isTraced ? 'tree-legend.traced' : 'tree-legend';
  const m = Number(scene.trace.header.settings.m);
  const hiddenLevels =
    tree && !isTraced ? tree.levels.length - shownLevels(tree, height).length : 0;
  // The majority about each other general's order, as text for screen readers.
  const directLevel = tree?.levels[1];
  const votes = directLevel?.from.flatMap((from, i) =>
    directLevel.complete[i] === '1' && !usesFlatMajority(scene)
      ? t('tree-vote', {
          node: nodePhrase(scene.trace.header, from),
          value: orderName(directLevel.answer[i]),
        })
      : [],
  );
  return html`<p class="inbox-note">${t(usesFlatMajority(scene) ? 'tree-legend.flat' : legend, { m })}
      ${hiddenLevels > 0 ? t('tree-hidden', { count: hiddenLevels }) : nothing}</p>
    <svg class="diagram tree" role="img" aria-label=${[t('tree-title'), ...(votes ?? [])].join(' ')}></svg>`;
}

/**
 * Renders the heading and the inbox table or report tree of a general.
 * @param {Scene} scene
 * @param {number} node
 * @param {ReportTree | null} tree null until the core has answered
 * @param {number} height available for the tree, in px
 */
export function inboxContent(scene, node, tree, height) {
  const { header } = scene.trace;
  return html`<b>${t('inbox-of', { node: nodePhrase(header, node) })}</b>
    ${hasTree(scene) ? treeSection(scene, tree, height) : inboxTable(scene.run, scene.now, node)}`;
}

/**
 * Returns the tree of the relayed orders that the selected lieutenant received, as a printable
 * figure.
 * @type {import('../../views/figures.js').Figure}
 */
export async function figure(scene, commands) {
  const {
    run,
    now,
    selection,
    trace: { header },
  } = scene;
  // Show General 1 if no lieutenant is selected or otherwise singled out. `||` deliberately skips
  // id 0 as well, because the commander receives no reports.
  const node = selection?.id || defaultNode(run) || 1;
  const tree = await commands.queryOnce({ report_tree: { tick: now, node } });
  const hiddenLevels = tree.levels.length - shownLevels(tree, FIGURE_TREE_SIZE.height).length;
  const symbol = (/** @type {string} */ value) =>
    legendEntry(orderName(value), (pen) => drawOrder(pen, value, { ...ORIGIN, r: 7 }));
  return withLegend(treePicture(scene, tree, FIGURE_TREE_SIZE), [
    { text: `${t('inbox-of', { node: nodePhrase(header, node) })}.` },
    { text: t(usesFlatMajority(scene) ? 'tree-legend.flat' : 'tree-legend') },
    hiddenLevels > 0 && { text: t('tree-hidden', { count: hiddenLevels }) },
    symbol('a'),
    symbol('r'),
    run.index.falseMessages.length > 0 &&
      legendEntry(tFor(header, falseMessageKey(run.index)), lineSymbol('lie', 10)),
    tree.levels.some(({ heard }) => heard.includes('s')) &&
      legendEntry(t('stage-missing'), lineSymbol('silence', 10)),
  ]);
}

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView((host, { commands }) => {
  const { el, store, query, update } = host;
  const queryTree = commands.createCachedQuery(update);
  /** @type {{ scene: Scene, tree: ReportTree } | null} */
  let treeToDraw = null;
  trackHover(host);
  return {
    responsive: true,
    reads: [...sceneInputs(store), 'phase', 'preview'],
    render(state, run) {
      treeToDraw = null;
      // Keep the previous run's inbox until the new run is ready, so that the stage does not change
      // size.
      if (!run) return state.phase === 'refused' ? forecastTable(state.preview?.parsed) : noChange;
      const scene = buildScene(run, state);
      const node = shownNode(state, run);
      if (!hasRelays(run) || node === COMMANDER) return nothing;
      const isDeep = hasTree(run);
      const tree = isDeep ? queryTree({ report_tree: { tick: state.now, node } }) : null;
      treeToDraw = tree && { scene, tree };
      // Only lessons show the line with the vote counts and the decision. The tab "Details" already
      // states both in its explanation.
      return html`<div class="inbox" ?data-deep=${isDeep}
        @click=${(/** @type {Event} */ event) => selectClicked(store, event)}
        >${inboxContent(scene, node, tree, availableTreeHeight(el))}
        ${state.lesson ? resultLine(run, state.now, node) : nothing}</div>`;
    },
    updated() {
      if (!treeToDraw) return;
      const { width, scale } = measurePictureArea(query('.inbox-note'));
      paint(
        query('svg.tree'),
        treePicture(treeToDraw.scene, treeToDraw.tree, { width, height: availableTreeHeight(el) }),
        scale,
      );
    },
  };
});
