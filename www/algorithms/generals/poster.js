// Draws the poster: the camps and the city of the first lesson, which a new visitor sees while the
// page and the core are downloading. It uses the stage's own layout, so nothing moves when the stage
// replaces it. It has no words, because the translations have not arrived yet.
//
// The site's build gives this module its own copy of all that it imports (www/build/poster.js).

import { measurePictureArea, paintCanvas, watchAppearance } from '../../ui/view.js';
import { drawBanner, drawCity, drawGeneral, drawTents } from './stage/glyphs.js';
import { arrangeCamps } from './stage/layout.js';
import './pen-styles.js';

/**
 * Paints the poster, and repaints it when the canvas's size or the theme changes.
 * @param {HTMLCanvasElement} canvas
 */
export const showPoster = (canvas) =>
  watchAppearance(canvas, () => {
    const size = measurePictureArea(canvas);
    const { city, nodes, scale } = arrangeCamps(3, size);
    paintCanvas(canvas, {
      size,
      draw(pen) {
        pen.group(city, drawCity);
        for (const { id, x, y } of nodes)
          pen.group({ x, y, scale }, () => {
            drawTents(pen, 'tents');
            drawBanner(pen, id === 0 ? 'a' : null, scale);
            drawGeneral(pen, { id, isCommander: id === 0, isTraitor: id === 2 });
          });
      },
    });
  });
