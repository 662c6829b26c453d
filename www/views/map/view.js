// The map view: for which values of two settings an algorithm keeps its promise. Each cell opens a
// run that breaks the promise, or a typical one.

import { html, render } from 'lit';
import { strings } from '../../i18n/strings.js';
import { shortened } from '../../trace/scenario.js';
import { defineView, paint } from '../../ui/view.js';
import { card, showRun } from './card.js';
import { drawMap } from './draw.js';
import { drawGrid } from './grid.js';
import { planShown, sceneOf, spokenOf, statesOf } from './scene.js';
import { mapCells } from './table.js';
import { tools } from './tools.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Mount } from '../../ui/view.js' */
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
    },
  };
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ store, query }, { commands }) => {
  const touch = matchMedia('(pointer: coarse)').matches;
  return {
    reads: ['map', 'preview', 'description', 'phase'],
    responsive: true,
    render: (state) => html`<div class="map">
      <div class="map-tools">${tools(state, store, commands)}</div>
      <div class="map-figure"><div class="map-over"></div>
        <svg class="diagram" role="img" aria-label=${strings.map.title}></svg></div>
      <div class="map-side">${card(store, commands)}</div></div>`,
    updated(state) {
      commands.updateMap();
      const map = sceneOf(state, query('.map-figure').clientWidth, touch);
      if (!map) {
        render(null, query('.map-over'));
        return paint(query('.diagram'), null);
      }
      const { scene, layout } = map;
      paint(query('.diagram'), { size: layout.size, draw: (pen) => drawMap(pen, scene, layout) });
      drawGrid(query('.map-over'), scene, layout, handlers(store, commands));
    },
  };
});
