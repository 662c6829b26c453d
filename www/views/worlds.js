// Shows several runs side by side at the same playhead: the variants of a lesson step (called
// worlds), or the two sides of a comparison. Each run is drawn as a small stage with its verdict.
// In a lesson, the algorithm's UI can supply its own drawing.

import { html, nothing } from 'lit';
import { propertyTitle } from '../i18n/core-texts.js';
import { hasTranslation, t } from '../i18n/index.js';
import { withFollowedNode } from '../store/lesson-state.js';
import { sideBySideRuns } from '../store/state.js';
import * as icons from '../ui/icons.js';
import { coloredText } from '../ui/values.js';
import { defineView, paintCanvas, pointerPosition, measurePictureArea } from '../ui/view.js';
import { comparisonCaption } from './comparison.js';
import { describeNode, drawFrame, buildFrame, createLayoutCache } from './stage/frame.js';
import { buildScene } from './stage/scene.js';
import { chooseOnStage } from './stage/pointer.js';
import { hitTest } from './stage/targets.js';
import { definitionText, reasonText, shownVerdict } from './verdicts.js';

/** @import { Size } from '../draw/pen.js' */
/** @import { Verdict } from '../pkg/types.js' */
/** @import { Show } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Picture } from '../ui/picture.js' */
/** @import { Frame, Scene } from './stage/scene.js' */

/** @typedef {{ run: Run, tick: number, groupSize: number, scene: Scene }} World */
/**
 * The caption above a side-by-side run. `verdict` selects the colour and icon of `label`.
 * @typedef {{ name: string, title: string, verdict?: Verdict, label?: string, text?: string }} Caption
 */
/**
 * What an algorithm's UI adds to the side-by-side runs of a lesson.
 * @typedef {object} WorldParts
 * @property {(world: World, size: Size, show: Show) => Picture['draw'] | null} draw a drawing that
 *   replaces the stage
 * @property {(world: World) => string | null} describe what a screen reader says of that drawing, if
 *   not the state of each node
 * @property {(world: World) => string | null} property the name of the property whose verdict is
 *   shown above a run in which no property is violated
 * @property {string} verdictKey the translation whose attributes explain the verdict of each
 *   property. A property without an attribute gets the standard explanation
 * @property {(world: World) => unknown} below content below one run's picture
 * @property {(worlds: World[], show: Show) => unknown} footer content below all runs
 */

/** At most this many nodes of each run are described to screen readers. */
const DESCRIBED_NODES_MAX = 12;

/**
 * Finds a property that a run has violated by the given tick.
 * @param {Run} run
 * @param {number} tick
 * @returns {string | null} the first violated property
 */
export const firstViolatedProperty = ({ trace, index }, tick) =>
  trace.header.properties.find(({ name }) => index.verdict(tick, name).violation)?.name ?? null;

/**
 * Returns the runs to show side by side. Until a question's run is ready they are shown at tick 0,
 * because the playhead may still be where the lesson's previous step left it.
 * @param {State} state
 * @returns {World[]}
 */
function displayedWorlds(state) {
  const { lesson } = state;
  const tick = lesson?.phase === 'asking' && state.phase !== 'ready' ? 0 : state.now;
  return sideBySideRuns(state).map((run, i, runs) => {
    // When two runs are compared, only the second can have a selected node or message, because the
    // side panel describes only that run.
    const selection = !lesson && i === 1 ? state.selection : null;
    const picked = selection && state.picked;
    const stage = withFollowedNode(state, runs[runs.length - 1]);
    const scene = buildScene(run, { ...state, now: tick, stage, selection, picked, hover: null });
    const groupSize = lesson?.show.worlds[i]?.groupSize ?? 1;
    return { run, tick, groupSize, scene };
  });
}

/**
 * The caption of a lesson's side-by-side run. It has one verdict: a violation, or else that of the
 * most important property.
 * @param {Show} show
 * @param {World} world
 * @param {number} i
 * @returns {Caption}
 */
function lessonCaption(show, world, i) {
  const { run, tick } = world;
  const { header } = run.trace;
  const number = show.worlds.length > 1 ? t('worlds-number', { world: i + 1 }) : '';
  const heading = { name: number, title: show.worlds[i]?.label };
  const parts = run.ui.lesson?.world;
  const name =
    firstViolatedProperty(run, tick) ?? parts?.property(world) ?? header.properties[0]?.name;
  const property = header.properties.find((candidate) => candidate.name === name);
  const { verdict, violation } = shownVerdict(run, tick, name);
  if (!property || (verdict !== 'held' && !violation)) return heading;
  const specificId = parts ? `${parts.verdictKey}.${name}` : '';
  const explanation = violation ? reasonText(header, violation) : definitionText(property);
  const label = t('worlds-verdict', { name, property: propertyTitle(name), verdict });
  return {
    ...heading,
    verdict,
    label,
    text: hasTranslation(specificId) ? t(specificId, { verdict }) : explanation,
  };
}

/**
 * @param {State} state
 * @param {World} world
 * @param {number} i
 */
function card(state, world, i) {
  const { run, scene } = world;
  const { lesson } = state;
  const {
    name,
    title,
    verdict,
    label,
    text = '',
  } = lesson ? lessonCaption(lesson.show, world, i) : comparisonCaption(state, i);
  const describedCount = Math.min(run.trace.header.n, DESCRIBED_NODES_MAX);
  const nodes = Array.from({ length: describedCount }, (_, id) => describeNode(scene, id));
  const parts = lesson ? run.ui.lesson?.world : undefined;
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

/** @type {import('../store/algorithm-ui.js').View} */
export const mount = defineView(({ el, store, update, signal }) => {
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
    if (store.state().lesson || !world || canvas.dataset.world !== '1') return;
    const { x, y } = pointerPosition(canvas, event);
    chooseOnStage(store, hitTest(frameFor(world, measurePictureArea(canvas)), x, y));
  }

  return {
    responsive: true,
    render(state) {
      const worlds = displayedWorlds(state);
      const show = state.lesson?.show;
      if (!show && worlds.length === 0) return nothing;
      return html`<div class="worlds" data-count=${worlds.length} ?data-comparison=${!show}
          @click=${choose}>
        <ol>${worlds.map((world, i) => card(state, world, i))}</ol>
        ${show && worlds[0]?.run.ui.lesson?.world?.footer(worlds, show)}</div>`;
    },
    updated(state) {
      const worlds = displayedWorlds(state);
      el.querySelectorAll('canvas').forEach((canvas, i) => {
        if (canvas.clientWidth === 0 || canvas.clientHeight === 0) return;
        const size = measurePictureArea(canvas);
        const customDraw =
          state.lesson && worlds[i].run.ui.lesson?.world?.draw(worlds[i], size, state.lesson.show);
        paintCanvas(canvas, {
          size,
          draw: customDraw ?? ((pen) => drawFrame(pen, frameFor(worlds[i], size))),
        });
      });
    },
  };
});
