// The report tree of one lieutenant. The reader chooses the lieutenant in a list or in any view,
// and moves through the tree with the arrow keys.

import { html } from 'lit';
import { t } from '../../../i18n/index.js';
import * as icons from '../../../ui/icons.js';
import { fullName } from '../../../ui/names.js';
import { defineView, paint, trackHover } from '../../../ui/view.js';
import { drawTree } from './draw.js';
import { layOutTree, nodeAt } from './layout.js';

/** @import { ReportTree } from '../../../pkg/types.js' */
/** @import { Commands } from '../../../store/commands/index.js' */
/** @import { Target } from '../../../store/state.js' */
/** @import { Store } from '../../../store/store.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Mount } from '../../../ui/view.js' */
/** @import { TreeNode, TreeScene } from './draw.js' */
/** @import { TreeLayout } from './layout.js' */

/** @param {Store} store @param {Run} run @returns {TreeScene | null} */
export function sceneOf(store, run) {
  const { reportTree, selection, hover, why, viewSettings, preview } = store.state();
  const valid = preview?.valid;
  if (!reportTree || reportTree.levels.length === 0 || !valid) return null;
  const flat = valid.values.rule === 'flat';
  return {
    trace: run.trace,
    index: run.index,
    reportTree,
    selection,
    hover,
    folded: Math.min(viewSettings.folded ?? 0, reportTree.levels.length - 1),
    why: why === null ? null : flat ? 'flat' : 'alone',
    rule: `OM(${valid.m ?? 0})`,
  };
}

/** @param {Store} store */
function tools(store) {
  const state = store.state();
  const { reportTree, viewSettings, n } = state;
  if (!reportTree)
    return html`<span class="quiet">${n < 2 ? t('tree-none') : t('tree-loading')}</span>`;
  const last = reportTree.levels.length - 1;
  const folded = Math.min(viewSettings.folded ?? 0, Math.max(last, 0));
  const fold = (/** @type {number} */ to) => () =>
    store.dispatch({ type: 'viewSettings', change: { folded: to } });
  const lieutenants = Array.from({ length: n }, (_, node) => node).filter(
    (node) => node !== store.run()?.trace.header.commander,
  );
  return html`<label class="whose"><span class="unseen">${t('tree-choose')}</span>
      <select class="field" @change=${(/** @type {Event} */ event) =>
        store.dispatch({ type: 'select', target: chosenNode(event) })}>${lieutenants.map(
        (node) => html`
        <option value=${node} .selected=${node === reportTree.node}>${t('tree-of', { who: fullName(state, node) })}</option>`,
      )}</select></label>
    <span class="zooms"><span class="fold-name" aria-live="polite">${
      folded >= last && last > 0 ? t('tree-unfolded') : t('tree-folded', { round: folded + 1 })
    }</span>
      <button class="icon-only" aria-label=${t('tree-unfold')} title=${t('tree-unfold')}
        ?disabled=${folded >= last} @click=${fold(folded + 1)}>${icons.minus}</button>
      <button class="icon-only" aria-label=${t('tree-fold')} title=${t('tree-fold')}
        ?disabled=${folded === 0} @click=${fold(folded - 1)}>${icons.plus}</button></span>`;
}

/** @param {Event} event @returns {Target} */
function chosenNode({ target }) {
  return { kind: 'node', id: Number(/** @type {HTMLSelectElement} */ (target).value) };
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView((host, { commands }) => {
  const { store, query } = host;
  /** @type {{ scene: TreeScene, layout: TreeLayout } | null} */
  let painted = null;

  /** @param {MouseEvent} event @returns {Target | null} */
  function hitTest({ target, offsetX, offsetY }) {
    if (!painted || target !== query('canvas')) return null;
    const treeNode = nodeAt(painted.layout, offsetX, offsetY);
    const id =
      treeNode && painted.scene.reportTree.levels[treeNode.depth].message[treeNode.position];
    return id === null ? null : { kind: 'message', id };
  }
  /** @param {MouseEvent} event */
  function onClick(event) {
    const hit = hitTest(event);
    if (hit) store.dispatch({ type: 'select', target: hit });
  }
  /** @param {KeyboardEvent} event */
  function onKey(event) {
    if (!painted || event.ctrlKey || event.metaKey || event.altKey) return;
    const { selection } = store.state();
    const id = messageFor(painted.scene.reportTree, selection, painted.layout.form, event.key);
    if (id === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (id !== null) store.dispatch({ type: 'select', target: { kind: 'message', id } });
  }

  trackHover(host, hitTest);
  return {
    responsive: true,
    render: () => html`<div class="tree"><div class="canvas-tools">${tools(store)}</div>
      <div class="canvas-scroll" tabindex="-1"><canvas class="canvas-view" role="img" tabindex="0"
        aria-label="${t('tree-title')}. ${t('tree-keys')}" @click=${onClick} @keydown=${onKey}></canvas>
      </div></div>`,
    updated() {
      commands.loadReportTree();
      const canvas = query('canvas');
      const { clientWidth: width, clientHeight } = query('.canvas-scroll');
      const run = store.run();
      const scene = run && sceneOf(store, run);
      if (!scene || width < 40) return paint(canvas, null);
      const { reportTree } = scene;
      const layout = layOutTree(reportTree, { width, height: Math.max(clientHeight - 1, 200) });
      painted = { scene, layout };
      paint(canvas, { size: layout.size, draw: (pen) => drawTree(pen, scene, layout) });
      Object.assign(canvas.dataset, { form: layout.form, t: reportTree.t, node: reportTree.node });
    },
  };
});

/** The direction of each key, for each form of the tree: along a level, or towards the leaves.
 * @type {Record<'down' | 'right', Record<string, ['along' | 'deeper', 1 | -1]>>} */
const STEPS = {
  down: {
    ArrowRight: ['along', 1],
    ArrowLeft: ['along', -1],
    ArrowDown: ['deeper', 1],
    ArrowUp: ['deeper', -1],
  },
  right: {
    ArrowDown: ['along', 1],
    ArrowUp: ['along', -1],
    ArrowRight: ['deeper', 1],
    ArrowLeft: ['deeper', -1],
  },
};

/** @param {ReportTree} reportTree @param {Target | null} selection @returns {TreeNode | null} */
export function selectedNode({ levels }, selection) {
  if (selection?.kind !== 'message') return null;
  for (const [depth, { message }] of levels.entries()) {
    const position = message.indexOf(selection.id);
    if (position >= 0) return { depth, position };
  }
  return null;
}

/**
 * @param {ReportTree} reportTree
 * @param {Target | null} selection
 * @param {TreeLayout['form']} form
 * @param {string} key
 * @returns {number | null | undefined}  a message, null if that node has none yet, undefined if the
 *   key has no meaning
 */
export function messageFor(reportTree, selection, form, key) {
  const step = STEPS[form === 'right' ? 'right' : 'down'][key];
  if (!step || reportTree.levels.length === 0) return undefined;
  const now = selectedNode(reportTree, selection);
  if (!now) return reportTree.levels[0].message[0];
  const [direction, by] = step;
  const { depth, position } = now;
  const { levels } = reportTree;
  if (direction === 'along') return levels[depth].message[position + by] ?? null;
  if (by < 0) {
    if (depth === 0) return null;
    return levels[depth - 1].message[Math.floor(position / levels[depth - 1].relays)];
  }
  return levels[depth + 1]?.message[position * levels[depth].relays] ?? null;
}
