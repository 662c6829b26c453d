// The map view: for which values of two settings an algorithm keeps its promise. Each cell opens a
// run that breaks the promise, or a typical one.

import { html, render } from 'lit';
import { mountSvg } from '../../ui/svg-view.js';
import { shortened } from '../../trace/scenario.js';
import { strings } from '../../i18n/strings.js';
import { card, showRun, toStage } from './card.js';
import { drawMap } from './draw.js';
import { drawGrid } from './grid.js';
import { planShown, sceneOf, spokenOf, statesOf } from './scene.js';
import { mapCells } from './table.js';
import { tools } from './tools.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { ExportTable } from '../index.js' */

export const pictureSize = { width: 760, height: 0 };

/** @param {Store} store @returns {boolean} whether a map was drawn */
export const hasPicture = (store) => store.state().map.plan !== null;

/** @param {State} state */
export const caption = ({ map }) =>
  strings.exportDialog.mapCaption(shortened(map.plan?.base ?? ''));

/** @type {Record<string, ExportTable>} */
export const tables = {
  map: {
    has: (_, { map }) => map.cells.length > 0,
    cells: ({ map }) => (map.plan ? mapCells(map.plan, map.cells) : []),
  },
};

/**
 * The map as a picture for the export.
 * @param {Store} store
 * @param {Size} size  of which the width counts
 * @returns {Picture | null}
 */
export function picture(store, { width }) {
  const made = sceneOf(store.state(), width, false);
  if (!made) return null;
  const { scene, layout } = made;
  return { size: layout.size, draw: (pen) => drawMap(pen, { ...scene, chosen: null }, layout) };
}

/** @param {Store} store @param {Commands} commands */
function handlers(store, commands) {
  const choose = (/** @type {number} */ selectedCell) =>
    store.dispatch({ type: 'map', change: { selectedCell } });
  return {
    spoken: (/** @type {number} */ index) => spokenOf(store.state(), index),
    choose,
    open(/** @type {number} */ index) {
      choose(index);
      const state = store.state();
      const plan = planShown(state);
      const shows = plan && statesOf(state.map, plan)[index]?.shows;
      if (shows) showRun(store, commands, shows);
      return shows !== null;
    },
  };
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {{ commands: Commands }} services
 * @returns {() => void} unmount
 */
export function mount(el, store, { commands }) {
  const page = el.ownerDocument;
  const touch = page.defaultView?.matchMedia('(pointer: coarse)').matches ?? false;
  const own = page.createElement('div');
  own.className = 'map';
  el.append(own);
  render(
    html`<div class="map-tools"></div><div class="map-figure"><div class="map-over"></div>
    </div><div class="map-side"></div>`,
    own,
  );
  const part = (/** @type {string} */ name) =>
    /** @type {HTMLElement} */ (own.querySelector(`.${name}`));
  const [bar, figure, over, side] = ['map-tools', 'map-figure', 'map-over', 'map-side'].map(part);
  const made = () => sceneOf(store.state(), figure.clientWidth, touch);
  const handler = handlers(store, commands);
  const open = (/** @type {number} */ index) => {
    if (handler.open(index)) toStage(/** @type {any} */ ({ target: over }));
  };
  const leave = mountSvg(figure, store, {
    title: strings.map.title,
    size: ({ clientWidth }) => made()?.layout.size ?? { width: clientWidth, height: 1 },
    draw: (pen) => {
      const now = made();
      if (!now) {
        render(null, over);
        return;
      }
      drawMap(pen, now.scene, now.layout);
      drawGrid(over, now.scene, now.layout, { ...handler, open });
    },
    listen: () => {},
  });
  const words = () => {
    commands.updateMap();
    render(tools(store.state(), store, commands), bar);
    render(card(store, commands), side);
  };
  const stop = store.subscribe(words);
  words();
  return () => {
    stop();
    leave();
    own.remove();
  };
}
