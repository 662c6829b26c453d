// Printing. A canvas has the size and the colours of the screen, and a long list shows only a part.
// So the animation and the open view are drawn again for paper, on as many sheets as they need.

import { LIGHT } from '../draw/palette.js';
import { show, SVG_NAMESPACE, svgPen } from '../draw/svg.js';
import { activeView, viewNamed } from '../views/index.js';

/** @import { Picture } from '../ui/picture.js' */
/** @import { ViewModule } from '../views/index.js' */
/** @import { Tree } from '../draw/svg.js' */
/** @import { Store } from '../store/store.js' */

/** The height of a sheet as a share of its width, with room for its margins. */
const SHEET = 1.3;
const STAGE = 'stage';

/** @param {Picture} picture @returns {Tree[]} one for each sheet */
function sheetsOf({ size: { width, height }, draw }) {
  const high = width * SHEET;
  return Array.from({ length: Math.max(1, Math.ceil((height - 1) / high)) }, (_, sheet) => {
    const top = sheet * high;
    const { pen, tree } = svgPen({ width, height: Math.min(high, height - top) }, LIGHT);
    pen.group({ y: -top }, () => draw(pen));
    return tree;
  });
}

/**
 * @param {HTMLElement} el holds the sheets while the page is printed
 * @param {Store} store
 */
export function mount(el, store) {
  const page = /** @type {Window} */ (el.ownerDocument.defaultView);
  /** The browser does not wait for a view to load when it prints. So the page loads views when they
   * are opened.
   * @type {Map<string, ViewModule>} */
  const views = new Map();
  const load = (/** @type {string} */ name) => {
    if (views.has(name)) return;
    viewNamed(name)
      .load()
      .then(
        (view) => views.set(name, view),
        () => {},
      );
  };

  /** @param {string} name @returns {boolean} whether the view has a picture */
  function draw(name) {
    const view = views.get(name);
    const has = view?.hasPicture?.(store) ?? true;
    const size = view?.paperSize ?? view?.pictureSize ?? { width: 900, height: 900 };
    const picture = has && view?.picture?.(store, size);
    if (!picture) return false;
    for (const tree of sheetsOf(picture)) {
      const sheet = el.ownerDocument.createElementNS(SVG_NAMESPACE, 'svg');
      show(sheet, tree);
      el.append(sheet);
    }
    return true;
  }

  page.addEventListener('beforeprint', () => {
    el.replaceChildren();
    draw(STAGE);
    el.classList.toggle('print-view', draw(activeView(store.state()).name));
  });
  page.addEventListener('afterprint', () => el.replaceChildren());
  store.subscribe((state) => [STAGE, activeView(state).name].forEach(load));
}
