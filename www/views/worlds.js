// Shows several runs side by side at the same playhead: the variants of a run (called worlds), or
// the two sides of a comparison. Each run is drawn as a small stage below its caption.

import { html, nothing } from 'lit';
import { withFollowedNode } from '../store/followed-node.js';
import { sideBySideRuns } from '../store/state.js';
import * as icons from '../ui/icons.js';
import { coloredText } from '../ui/values.js';
import { defineView, paintCanvas, pointerPosition, measurePictureArea } from '../ui/view.js';
import { comparisonCaption } from './comparison.js';
import { describeNode, drawFrame, buildFrame, createLayoutCache } from './stage/frame.js';
import { buildScene } from './stage/scene.js';
import { chooseOnStage } from './stage/pointer.js';
import { hitTest } from './stage/targets.js';

/** @import { Size } from '../draw/pen.js' */
/** @import { Verdict } from '../pkg/types.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Picture } from '../ui/picture.js' */
/** @import { Frame, Scene } from './stage/scene.js' */

/** @typedef {{ run: Run, tick: number, scene: Scene }} World */
/**
 * The caption above a side-by-side run. `verdict` selects the colour and icon of `label`.
 * @typedef {{ name: string, title: string, verdict?: Verdict, label?: string, text?: string }} Caption
 */
/**
 * What an algorithm's UI adds to worlds.
 * @typedef {object} WorldParts
 * @property {(world: World, size: Size) => Picture['draw'] | null} draw a drawing that
 *   replaces the stage
 * @property {(world: World) => string | null} describe what a screen reader says of that drawing, if
 *   not the state of each node
 * @property {(world: World) => string | null} property the name of the property whose verdict is
 *   shown above a run in which no property is violated
 * @property {string} verdictKey the translation whose attributes explain the verdict of each
 *   property. A property without an attribute gets the standard explanation
 * @property {(world: World) => unknown} below content below one run's picture
 * @property {(worlds: World[]) => unknown} footer content below all runs
 */

/** At most this many nodes of each run are described to screen readers. */
const DESCRIBED_NODES_MAX = 12;

/**
 * Returns the runs to show side by side. A frozen run is shown at tick 0 until it is ready, because
 * the playhead may still be where the previous run left it.
 * @param {State} state
 * @returns {World[]}
 */
function displayedWorlds(state) {
  const { rules, comparison } = state;
  const tick = rules.isFrozen && state.phase !== 'ready' ? 0 : state.now;
  return sideBySideRuns(state).map((run, i, runs) => {
    // When two runs are compared, only the second can have a selected node or message, because the
    // side panel describes only that run.
    const selection = comparison && i === 1 ? state.selection : null;
    const picked = selection && state.picked;
    const stage = withFollowedNode(state, runs[runs.length - 1]);
    const scene = buildScene(run, { ...state, now: tick, stage, selection, picked, hover: null });
    return { run, tick, scene };
  });
}

/**
 * @param {World} world
 * @param {number} i
 * @param {Caption} caption
 * @param {WorldParts} [parts]
 */
function card(world, i, { name, title, verdict, label, text = '' }, parts) {
  const { run, scene } = world;
  const describedCount = Math.min(run.trace.header.n, DESCRIBED_NODES_MAX);
  const nodes = Array.from({ length: describedCount }, (_, id) => describeNode(scene, id));
  const verdictLine =
    verdict &&
    html`<p class="world-${verdict}">${icons.verdict[verdict]}
    <span><b>${label}</b> <span class="world-long">${coloredText(text)}</span></span></p>`;
  return html`<li class="world" ?data-broken=${verdict === 'violated'}>
    <p class="world-title"><span class="kicker">${name}</span> <b title=${title} dir="auto">${title}</b></p>
    <div class="world-verdict">${verdictLine}</div>
    <canvas role="img" aria-label=${parts?.describe(world) ?? nodes.join('; ')} data-world=${i}></canvas>
    ${parts?.below(world)}</li>`;
}

/**
 * Creates a view of side-by-side runs.
 * @param {(state: State, i: number, world: World) => Caption} captionOf
 * @param {(run: Run) => WorldParts | undefined} [partsOf]
 * @returns {import('../store/algorithm-ui.js').View}
 */
export const worldsView = (captionOf, partsOf) =>
  defineView(({ el, store, update, signal }) => {
    // A narrow stage has room for only one of the side-by-side runs, so repaint when the user chooses
    // another.
    el.closest('.stage')?.addEventListener('change', update, { signal });
    const cachedLayout = createLayoutCache();
    /** @type {(world: World, size: Size) => Frame} */
    const frameFor = ({ scene }, size) => buildFrame(scene, cachedLayout(scene, size));

    /**
     * Handles a click. In the second run of a comparison it selects as on the stage.
     * @param {MouseEvent} event
     */
    function choose(event) {
      const canvas = /** @type {HTMLElement} */ (event.target);
      const world = displayedWorlds(store.state())[1];
      if (!store.state().comparison || !world || canvas.dataset.world !== '1') return;
      const { x, y } = pointerPosition(canvas, event);
      chooseOnStage(store, hitTest(frameFor(world, measurePictureArea(canvas)), x, y));
    }

    return {
      responsive: true,
      render(state) {
        const worlds = displayedWorlds(state);
        const isComparison = state.rules.worlds.length === 0;
        if (isComparison && worlds.length === 0) return nothing;
        return html`<div class="worlds" data-count=${worlds.length} ?data-comparison=${isComparison}
          @click=${choose}>
        <ol>${worlds.map((world, i) => card(world, i, captionOf(state, i, world), partsOf?.(world.run)))}</ol>
        ${worlds[0] && partsOf?.(worlds[0].run)?.footer(worlds)}</div>`;
      },
      updated(state) {
        const worlds = displayedWorlds(state);
        el.querySelectorAll('canvas').forEach((canvas, i) => {
          if (canvas.clientWidth === 0 || canvas.clientHeight === 0) return;
          const size = measurePictureArea(canvas);
          const customDraw = partsOf?.(worlds[i].run)?.draw(worlds[i], size);
          paintCanvas(canvas, {
            size,
            draw: customDraw ?? ((pen) => drawFrame(pen, frameFor(worlds[i], size))),
          });
        });
      },
    };
  });

/** The two sides of a comparison. */
export const mount = worldsView(comparisonCaption);
