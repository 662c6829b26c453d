// The stage in the page: a canvas that is drawn again whenever the state, the size or the theme
// changes. Only the layout is kept from one picture to the next.

import { canvasPen } from '../../draw/canvas.js';
import { adoptDefaults } from '../../draw/default-styles.js';
import { readPalette } from '../../draw/palette.js';
import { pixelRatio, watchAppearance } from '../../ui/view.js';
import { playbackSpeedAt } from '../../trace/playback-speed.js';
import { settlementOf } from '../../trace/settlement.js';
import { strings } from '../../i18n/strings.js';
import { causalPastOf } from '../../trace/causal-past.js';
import { keepLast } from '../../trace/memoize.js';
import { drawNetwork, networkAt } from './network/draw.js';
import { layOutNetwork } from './network/layout.js';
import { drawStage, layOutStage } from './draw.js';
import { handle } from './input.js';
import { whatIsAt } from './hit-test.js';
import { spoken } from './accessible.js';
import { isDeep } from './tally.js';

/** @import { Size, Pen } from '../../draw/pen.js' */
/** @import { Palette } from '../../draw/palette.js' */
/** @import { Pick } from '../../store/state.js' */
/** @typedef {import('../../ui/picture.js').Picture} Drawn */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Choice } from './network/layout.js' */
/** @import { NetworkScene } from './network/scene.js' */
/** @import { Scene } from './scene.js' */

/**
 * The stage does not use the services of other views.
 * @typedef {Partial<import('../index.js').ViewServices> & StageOptions} Options
 */
/**
 * @typedef {Object} StageOptions
 * @property {(size: Size) => number} [top]  room at the top that stays free
 * @property {(task: () => void) => void} [soon]  schedules the first picture of a new run for the
 *   next frame
 * @property {string} [prefix]  of the camps' ids, unique in the page
 */
/**
 * A picture of a run, laid out for a size.
 * @typedef {Object} Picture
 * @property {(pen: Pen, scene: Scene) => {drawn: number[]}} draw
 * @property {(scene: Scene, x: number, y: number) => Pick | null} at
 */
export const pictureSize = { width: 1200, height: 760 };

/** The colours, and the zoom for a projector.
 * @typedef {{palette: Palette, zoom: number}} Appearance */
/** @typedef {HTMLElement & {drawn?: number[]}} StageElement  `drawn` lists the messages that are
 * drawn in transit */

/** @type {NonNullable<Options["top"]>}  on a wide stage the narration covers the upper corner */
const CORNER = ({ width }) => (width >= 840 ? 56 : 0);

/**
 * @param {StageElement} el
 * @param {Store} store
 * @param {Options} [options]
 * @returns {() => void} unmount
 */
export function mount(
  el,
  store,
  { top = CORNER, soon = (task) => task(), prefix = 'stage-camp' } = {},
) {
  const canvas = el.ownerDocument.createElement('canvas');
  canvas.className = 'stage-canvas';
  canvas.setAttribute('aria-label', strings.views.stage);
  adoptDefaults(el.ownerDocument);
  el.append(canvas);
  const voice = spoken(canvas, prefix);
  const pictureFor = pictureKeeper(top);
  /** @type {Appearance | null} */
  let appearance = null;
  const paint = () => {
    const scene = sceneOf(store);
    appearance ??= appearanceOf(canvas);
    el.drawn = paintCanvas(canvas, appearance, scene, pictureFor);
    canvas.dataset.inFlight = String(el.drawn.length);
    if (scene) voice.update(scene);
  };
  let known = store.run();
  const follow = () => {
    const run = store.run();
    const isNew = run !== known;
    known = run;
    if (isNew) soon(paint);
    else paint();
  };
  const letGo = handle(canvas, {
    at: (x, y) => {
      const scene = sceneOf(store);
      const { zoom = 1 } = appearance ?? {};
      return scene && pictureFor(scene, sizeOf(canvas, zoom)).at(scene, x / zoom, y / zoom);
    },
    now: () => {
      const run = store.run();
      return run && { n: run.trace.header.n, selection: store.state().selection };
    },
    dispatch: store.dispatch,
  });
  const forget = [
    letGo,
    store.subscribe(follow),
    () => canvas.remove(),
    // This also paints the first picture, once the page has been laid out.
    watchAppearance(el, () => {
      appearance = null;
      paint();
    }),
  ];
  return () => forget.forEach((undo) => undo());
}

/**
 * The stage as a picture for the export.
 * @param {Store} store
 * @param {Size} size
 * @returns {Drawn | null}
 */
export function picture(store, size) {
  const scene = sceneOf(store);
  if (!scene) return null;
  const { draw } = pictureOf(scene, size, 0);
  return {
    size,
    draw: (pen) => {
      draw(pen, { ...scene, paused: true, hover: null });
    },
  };
}

/**
 * The stage as a thumbnail, without labels and legend.
 * @param {{ run: Store['run'], state: Store['state'] }} store
 * @param {Size} size
 * @returns {Drawn | null}
 */
export function thumbnail(store, size) {
  const scene = sceneOf(store);
  if (!scene) return null;
  const bare = { ...scene, paused: false, hover: null, bare: true };
  const { draw } = pictureOf(bare, size, 0);
  return {
    size,
    draw: (pen) => {
      draw(pen, bare);
    },
  };
}

/** @param {{ run: Store['run'], state: Store['state'] }} store @returns {Scene | null} */
function sceneOf(store) {
  const run = store.run();
  if (!run) return null;
  const { t, playing, selection, hover, hideTraitors, names, why, followedItem, layout } =
    store.state();
  const { trace, index } = run;
  const scene = {
    trace,
    index,
    t,
    paused: !playing,
    selection,
    hover,
    hideTraitors,
    names,
    past: causalPastOf(run, why),
  };
  const { votes, network: net } = index;
  if (net) {
    return {
      ...scene,
      words: strings.gossipStage,
      ...{
        votes,
        net,
        item: followedItem,
        layout,
        settlement: settlementOf(run),
        pace: playbackSpeedAt(trace, t),
      },
    };
  }
  if (votes) return { ...scene, words: strings.networkStage, ...{ votes } };
  return {
    ...scene,
    words: strings.stage,
    lastVotes: isDeep(trace.header) ? run.report.votes : undefined,
  };
}

/** @param {Scene} scene @returns {Choice | null} */
function choiceOf(scene) {
  const { net, layout = 'force', item = null } = /** @type {Partial<NetworkScene>} */ (scene);
  return net ? { net, layout, item } : null;
}

/**
 * @param {Scene} drawn
 * @param {Size} size
 * @param {number} top  room at the top that stays free
 * @returns {Picture}
 */
function pictureOf(drawn, size, top) {
  const { trace, bare = false } = drawn;
  if (trace.header.commander === null) {
    const plan = layOutNetwork(trace, size, choiceOf(drawn), bare);
    const network = (/** @type {Scene} */ scene) => /** @type {NetworkScene} */ (scene);
    return {
      draw: (pen, scene) => drawNetwork(pen, network(scene), plan),
      at: (scene, x, y) => networkAt(network(scene), plan, x, y),
    };
  }
  const layout = layOutStage(trace.header.n, size, top, bare ? 4 : undefined);
  return {
    draw: (pen, scene) => drawStage(pen, scene, layout),
    at: (scene, x, y) => whatIsAt(scene, layout, x, y),
  };
}

/** @param {HTMLCanvasElement} canvas @param {number} zoom @returns {Size} of what is drawn on it */
function sizeOf({ clientWidth, clientHeight }, zoom) {
  return { width: Math.max(1, clientWidth / zoom), height: Math.max(1, clientHeight / zoom) };
}

/**
 * @param {(size: Size) => number} top
 * @returns {(scene: Scene, size: Size) => Picture} laid out anew only when the run, the size or the
 *   chosen layout changes
 */
function pictureKeeper(top) {
  const kept = keepLast(
    (
      /** @type {Run['trace']} */ trace,
      /** @type {number} */ width,
      /** @type {number} */ height,
      /** @type {Choice['net'] | undefined} */ net,
      /** @type {Choice['layout'] | undefined} */ layout,
      /** @type {Choice['item']} */ item,
    ) =>
      pictureOf(
        /** @type {any} */ ({ trace, net, layout, item }),
        { width, height },
        top({ width, height }),
      ),
  );
  return (scene, { width, height }) => {
    const { net, layout, item = null } = choiceOf(scene) ?? {};
    return kept(scene.trace, width, height, net, layout, item);
  };
}

/** @param {HTMLCanvasElement} canvas @returns {Appearance | null}  null outside a page */
function appearanceOf(canvas) {
  const style = canvas.ownerDocument.defaultView?.getComputedStyle(canvas);
  return style
    ? { palette: readPalette(style), zoom: Number(style.getPropertyValue('--stage-zoom')) || 1 }
    : null;
}

/**
 * @param {HTMLCanvasElement} canvas
 * @param {Appearance | null} appearance
 * @param {Scene | null} scene
 * @param {(scene: Scene, size: Size) => Picture} pictureFor
 * @returns {number[]}  the messages drawn as in flight
 */
function paintCanvas(canvas, appearance, scene, pictureFor) {
  const view = canvas.ownerDocument.defaultView;
  const context = canvas.getContext('2d');
  if (!view || !context || !appearance) return [];
  if (!scene) {
    canvas.width = 0;
    return [];
  }
  const { zoom, palette } = appearance;
  const size = sizeOf(canvas, zoom);
  const [width, height] = [size.width, size.height].map((side) =>
    Math.round(side * zoom * pixelRatio(view)),
  );
  if (canvas.width !== width || canvas.height !== height) {
    canvas.width = width;
    canvas.height = height;
  }
  context.setTransform(width / size.width, 0, 0, height / size.height, 0, 0);
  context.clearRect(0, 0, size.width, size.height);
  return pictureFor(scene, size).draw(canvasPen(context, palette), scene).drawn;
}
