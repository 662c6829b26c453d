// The report tree of one lieutenant. The reader chooses the lieutenant in a list, or by selecting a
// general in any view.

import { html, render } from 'lit';
import { fullName } from '../../ui/node-names.js';
import * as icons from '../../ui/icons.js';
import { paintCanvasView, watchAppearance } from '../../ui/canvas-view.js';
import { strings } from '../../i18n/strings.js';
import { drawTree } from './draw.js';
import { messageFor } from './keyboard.js';
import { layOutTree, nodeAt } from './layout.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Pick } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Commands } from '../../store/commands/index.js' */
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

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {{ commands: Commands }} services
 * @returns {() => void} unmount
 */
export function mount(el, store, { commands }) {
  const own = el.ownerDocument.createElement('div');
  own.className = 'tree';
  el.append(own);
  render(
    html`<div class="canvas-tools"></div><div class="canvas-scroll" tabindex="-1">
    <canvas class="canvas-view" role="img" tabindex="0"
      aria-label=${`${words.title}. ${words.keys}`}></canvas></div>`,
    own,
  );
  const part = (/** @type {string} */ name) =>
    /** @type {HTMLElement} */ (own.querySelector(`.${name}`));
  const [bar, box] = [part('canvas-tools'), part('canvas-scroll')];
  const canvas = /** @type {HTMLCanvasElement} */ (part('canvas-view'));
  /** @returns {{scene: TreeScene, plan: TreePlan} | null} */
  const now = () => {
    const run = store.run();
    const scene = run && sceneOf(store, run);
    if (!scene || box.clientWidth < 40) return null;
    return {
      scene,
      plan: layOutTree(scene.reportTree, {
        width: box.clientWidth,
        height: Math.max(box.clientHeight - 1, 200),
      }),
    };
  };
  const draw = () => {
    commands.loadReportTree();
    render(tools(store), bar);
    const made = now();
    canvas.hidden = !made;
    if (!made) return;
    const { scene, plan } = made;
    canvas.style.setProperty('block-size', `${plan.size.height}px`);
    paintCanvasView(canvas, plan.size, (pen) => drawTree(pen, scene, plan));
    Object.assign(canvas.dataset, {
      form: plan.form,
      t: scene.reportTree.t,
      node: scene.reportTree.node,
    });
  };
  const life = new AbortController();
  handle(canvas, store, now, life.signal);
  const unwatch = watchAppearance(box, draw);
  const stop = store.subscribe(draw);
  draw();
  return () => {
    stop();
    unwatch();
    life.abort();
    own.remove();
  };
}

/**
 * @param {HTMLCanvasElement} canvas
 * @param {Store} store
 * @param {() => {scene: TreeScene, plan: TreePlan} | null} now
 * @param {AbortSignal} signal
 */
function handle(canvas, store, now, signal) {
  /** @param {MouseEvent} event @returns {Pick | null} */
  const under = ({ offsetX, offsetY }) => {
    const made = now();
    const spot = made && nodeAt(made.plan, offsetX, offsetY);
    const id = spot && made.scene.reportTree.levels[spot.depth].message[spot.place];
    return typeof id === 'number' ? { kind: 'message', id } : null;
  };
  canvas.addEventListener(
    'pointermove',
    (event) => {
      const pick = under(event);
      canvas.classList.toggle('points', pick !== null);
      store.dispatch({ type: 'hover', pick });
    },
    { signal },
  );
  canvas.addEventListener('pointerleave', () => store.dispatch({ type: 'hover', pick: null }), {
    signal,
  });
  canvas.addEventListener(
    'click',
    (event) => {
      const pick = under(event);
      if (pick) store.dispatch({ type: 'select', pick });
    },
    { signal },
  );
  canvas.addEventListener(
    'keydown',
    (event) => {
      const made = now();
      if (!made || event.ctrlKey || event.metaKey || event.altKey) return;
      const {
        scene: { reportTree, selection },
        plan,
      } = made;
      const id = messageFor(reportTree, selection, plan.form, event.key);
      if (id === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      if (id !== null) store.dispatch({ type: 'select', pick: { kind: 'message', id } });
    },
    { signal },
  );
}
