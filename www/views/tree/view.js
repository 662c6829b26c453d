// The report tree of one lieutenant. The reader chooses the lieutenant in a list, or by selecting a
// general in any view.

import { html } from 'lit';
import { strings } from '../../i18n/strings.js';
import * as icons from '../../ui/icons.js';
import { fullName } from '../../ui/node-names.js';
import { defineView, paint, trackHover } from '../../ui/view.js';
import { drawTree } from './draw.js';
import { messageFor } from './keyboard.js';
import { layOutTree, nodeAt } from './layout.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Pick } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { TreePlan } from './layout.js' */
/** @import { TreeScene } from './scene.js' */

const words = strings.tree;
export const pictureSize = { width: 1100, height: 760 };

/** @param {Store} store @param {Run} run @returns {TreeScene | null} */
function sceneOf(store, run) {
  const { reportTree, selection, hover, hideTraitors, why, viewSettings, preview } = store.state();
  const valid = preview?.valid;
  if (!reportTree || reportTree.levels.length === 0 || !valid) return null;
  const flat = valid.values.rule === 'flat';
  return {
    trace: run.trace,
    index: run.index,
    reportTree,
    selection,
    hover,
    hideTraitors,
    folded: Math.min(viewSettings.folded ?? 0, reportTree.levels.length - 1),
    why: why === null ? null : flat ? 'flat' : 'alone',
    rule: strings.ruleName(valid.m ?? 0),
    words,
  };
}

/**
 * The whole tree as a picture for the export.
 * @param {Store} store
 * @param {Size} size
 * @returns {Picture | null}
 */
export function picture(store, size) {
  const run = store.run();
  const scene = run && sceneOf(store, run);
  if (!scene) return null;
  const plan = layOutTree(scene.reportTree, size);
  return { size: plan.size, draw: (pen) => drawTree(pen, scene, plan) };
}

/** @param {Store} store */
function tools(store) {
  const state = store.state();
  const { reportTree, viewSettings, n } = state;
  if (!reportTree) return html`<span class="quiet">${n < 2 ? words.none : words.asking}</span>`;
  const last = reportTree.levels.length - 1;
  const folded = Math.min(viewSettings.folded ?? 0, Math.max(last, 0));
  const fold = (/** @type {number} */ to) => () =>
    store.dispatch({ type: 'viewSettings', change: { folded: to } });
  const lieutenants = Array.from({ length: n }, (_, node) => node).filter(
    (node) => node !== store.run()?.trace.header.commander,
  );
  return html`<label class="whose"><span class="unseen">${words.choose}</span>
      <select class="field" @change=${(/** @type {Event} */ event) =>
        store.dispatch({ type: 'select', pick: pickOf(event) })}>${lieutenants.map(
        (node) => html`
        <option value=${node} .selected=${node === reportTree.node}>${words.of(
          fullName(state, node),
        )}</option>`,
      )}</select></label>
    <span class="zooms"><span class="fold-name" aria-live="polite">${
      folded >= last && last > 0 ? words.unfolded : words.folded(folded)
    }</span>
      <button class="icon-only" aria-label=${words.unfold} title=${words.unfold}
        ?disabled=${folded >= last} @click=${fold(folded + 1)}>${icons.minus}</button>
      <button class="icon-only" aria-label=${words.fold} title=${words.fold}
        ?disabled=${folded === 0} @click=${fold(folded - 1)}>${icons.plus}</button></span>`;
}

/** @param {Event} event @returns {Pick} */
function pickOf({ target }) {
  return { kind: 'node', id: Number(/** @type {HTMLSelectElement} */ (target).value) };
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView((host, { commands }) => {
  const { store, query } = host;
  /** @type {{ scene: TreeScene, plan: TreePlan } | null} */
  let painted = null;

  /** @param {MouseEvent} event @returns {Pick | null} */
  function hitTest({ target, offsetX, offsetY }) {
    if (!painted || target !== query('canvas')) return null;
    const spot = nodeAt(painted.plan, offsetX, offsetY);
    const id = spot && painted.scene.reportTree.levels[spot.depth].message[spot.place];
    return id === null ? null : { kind: 'message', id };
  }
  /** @param {MouseEvent} event */
  function onClick(event) {
    const hit = hitTest(event);
    if (hit) store.dispatch({ type: 'select', pick: hit });
  }
  /** @param {KeyboardEvent} event */
  function onKey(event) {
    if (!painted || event.ctrlKey || event.metaKey || event.altKey) return;
    const { selection } = store.state();
    const id = messageFor(painted.scene.reportTree, selection, painted.plan.form, event.key);
    if (id === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (id !== null) store.dispatch({ type: 'select', pick: { kind: 'message', id } });
  }

  trackHover(host, hitTest);
  return {
    responsive: true,
    render: () => html`<div class="tree"><div class="canvas-tools">${tools(store)}</div>
      <div class="canvas-scroll" tabindex="-1"><canvas class="canvas-view" role="img" tabindex="0"
        aria-label="${words.title}. ${words.keys}" @click=${onClick} @keydown=${onKey}></canvas>
      </div></div>`,
    updated() {
      commands.loadReportTree();
      const canvas = query('canvas');
      const { clientWidth: width, clientHeight } = query('.canvas-scroll');
      const run = store.run();
      const scene = run && sceneOf(store, run);
      if (!scene || width < 40) return paint(canvas, null);
      const { reportTree } = scene;
      const plan = layOutTree(reportTree, { width, height: Math.max(clientHeight - 1, 200) });
      painted = { scene, plan };
      paint(canvas, { size: plan.size, draw: (pen) => drawTree(pen, scene, plan) });
      Object.assign(canvas.dataset, { form: plan.form, t: reportTree.t, node: reportTree.node });
    },
  };
});
