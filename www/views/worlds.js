// The worlds of a lesson's step: runs side by side at the same moment. Each is a small stage with
// its verdict, unless its family draws it in another way.

import { html, nothing } from 'lit';
import { titleOfProperty } from '../i18n/core.js';
import { has, t } from '../i18n/index.js';
import * as icons from '../ui/icons.js';
import { coloredText } from '../ui/values.js';
import { defineView, paintCanvas } from '../ui/view.js';
import { describeNode, drawFrame, frameOf, layOut } from './stage/frame.js';
import { sceneOf } from './stage/scene.js';
import { definitionText, reasonText } from './verdicts.js';

/** @import { Size } from '../draw/pen.js' */
/** @import { Show } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Picture } from '../ui/picture.js' */
/** @import { Arrangement } from './stage/frame.js' */
/** @import { Scene } from './stage/scene.js' */

/** @typedef {{ run: Run, tick: number, label: string, groupSize: number, scene: Scene }} World */
/**
 * What a family adds to worlds.
 * @typedef {object} WorldParts
 * @property {(world: World, size: Size) => Picture['draw'] | null} [draw] in place of the stage
 * @property {(world: World) => string | null} [property] the one to show if none is violated
 * @property {(world: World) => unknown} [below] the picture
 * @property {(worlds: World[], show: Show) => unknown} [footer] below all worlds
 */

/** So many nodes are described to screen readers. */
const DESCRIBED_MAX = 12;

/**
 * @param {Run} run
 * @param {number} tick
 * @returns {string | null} the first violated property
 */
export const violationIn = ({ trace, index }, tick) =>
  trace.header.properties.find(({ name }) => index.verdict(tick, name).violation)?.name ?? null;

/**
 * Until a question is answered, the playhead may still be that of the step before.
 * @param {State} state
 * @returns {World[]}
 */
function worldsOf(state) {
  const { lesson } = state;
  const tick = lesson?.phase === 'asking' ? 0 : state.now;
  const own = { now: tick, selection: null, hover: null };
  return (lesson?.runs ?? []).map((run, i) => {
    const { label, groupSize } = lesson?.show.worlds[i] ?? { label: '', groupSize: 1 };
    const scene = { ...sceneOf(run, { ...state, ...own }), lastTick: run.trace.header.ticks };
    return { run, tick, label, groupSize, scene };
  });
}

/**
 * One verdict: a violation, or else that of the most important property.
 * @param {World} world
 */
function mainVerdict(world) {
  const { run, tick } = world;
  const { header } = run.trace;
  const name =
    violationIn(run, tick) ?? run.family.world?.property?.(world) ?? header.properties[0]?.name;
  const property = header.properties.find((one) => one.name === name);
  const { verdict, violation } = run.index.verdict(tick, name);
  if (!property || (verdict !== 'held' && !violation)) return nothing;
  const own = `${run.family.name}-world.${name}`;
  const why = has(own)
    ? t(own, { verdict })
    : coloredText(violation ? reasonText(header, violation) : definitionText(property));
  return html`<p class="world-${verdict}">${icons.verdict[verdict]}
    <span><b>${t('worlds-verdict', { name, property: titleOfProperty(name), verdict })}</b>
    <span class="world-long">${why}</span></span></p>`;
}

/**
 * @param {World} world
 * @param {number} i
 */
function card(world, i) {
  const { run, tick, label, scene } = world;
  const described = Math.min(run.trace.header.n, DESCRIBED_MAX);
  const nodes = Array.from({ length: described }, (_, id) => describeNode(scene, id));
  return html`<li class="world" ?data-broken=${violationIn(run, tick) !== null}>
    <p class="world-title"><span class="kicker">${t('worlds-number', { world: i + 1 })}</span>
      <b>${label}</b></p>
    <div class="world-verdict">${mainVerdict(world)}</div>
    <canvas role="img" aria-label=${nodes.join('; ')}></canvas>
    ${run.family.world?.below?.(world)}</li>`;
}

/** @type {import('../store/family.js').FamilyView} */
export const mount = defineView(({ el, update, signal }) => {
  // On a narrow stage, the reader chooses which world is shown.
  el.closest('.stage')?.addEventListener('change', update, { signal });
  /**
   * The arrangement of each small stage, for its last size.
   * @type {WeakMap<Run, Arrangement>}
   */
  const arrangements = new WeakMap();

  /**
   * @param {World} world
   * @param {Size} size
   * @returns {Picture['draw']}
   */
  function stageOf({ run, scene }, size) {
    const known = arrangements.get(run);
    const fits =
      known?.layout.size.width === size.width && known.layout.size.height === size.height;
    const arrangement = fits ? known : layOut(scene, size);
    arrangements.set(run, arrangement);
    return (pen) => drawFrame(pen, frameOf(scene, arrangement));
  }

  return {
    responsive: true,
    render(state) {
      const worlds = worldsOf(state);
      const show = state.lesson?.show;
      if (!show) return nothing;
      return html`<div class="worlds" data-count=${worlds.length}>
        <ol>${worlds.map(card)}</ol>
        ${worlds[0]?.run.family.world?.footer?.(worlds, show)}</div>`;
    },
    updated(state) {
      const worlds = worldsOf(state);
      el.querySelectorAll('canvas').forEach((canvas, i) => {
        const size = { width: canvas.clientWidth, height: canvas.clientHeight };
        if (size.width === 0 || size.height === 0) return;
        const own = worlds[i].run.family.world?.draw?.(worlds[i], size);
        paintCanvas(canvas, { size, draw: own ?? stageOf(worlds[i], size) });
      });
    },
  };
});
