// This is the small framework on which all views are built. `defineView` creates a view that
// renders a Lit template, and re-renders it when the parts of the state that it reads change. A
// diagram has an `svg` or a `canvas` in its template, and draws on it with `paint`.
//
// The whole page can be enlarged by a single scale factor. For this, the build converts px in the
// style sheets to rem, and `measurePictureArea` gives each picture its size and scale. Layout code
// works in unscaled px.

import { render } from 'lit';
import { canvasPen } from '../draw/canvas.js';
import { readPalette } from '../draw/palette.js';
import { patchElement, svgPen } from '../draw/svg.js';
import { isSameTarget } from '../store/state.js';
import { memoize } from '../trace/memoize.js';

/** @import { Size } from '../draw/pen.js' */
/** @import { Picture } from './picture.js' */
/** @import { Target, State } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */

/** The canvas pixel ratio for printing, which gives about 300 dpi. */
const PRINT_PIXEL_RATIO = 3;
/** A picture in an element larger than this size, in px, is magnified together with its labels. */
const UNMAGNIFIED_SIZE_MAX = { width: 900, height: 500 };
/** The selector for groups of controls that can take the focus. */
const GROUP_SELECTOR = '[role=group][tabindex]';

/**
 * @typedef {object} View
 * @property {(state: State, run: ReturnType<Store['run']>) => unknown} render returns a Lit
 *   template
 * @property {(keyof State | ((state: State) => unknown))[]} [reads] keys of the state, or values
 *   derived from it. The view is rendered again only if one changes. The default is every change.
 * @property {boolean} [responsive] if true, the view is also rendered again when its size or the
 *   theme changes
 * @property {(state: State, previous: State | null) => void} [updated] runs after each rendering,
 *   to paint, scroll or start a command. `previous` is null the first time.
 * @property {() => Picture | null} [figure] returns the figure that the dialog "Share" offers for
 *   export. It is for views that do not show a single run, such as the chart of a sweep
 * @property {() => void} [dispose] runs when the view is removed
 */
/**
 * What a mounted view can use.
 * @typedef {object} Host
 * @property {HTMLElement} el the element that contains the view
 * @property {Store} store
 * @property {(selector: string) => HTMLElement} query finds an element of the rendered template
 * @property {() => void} update renders the view immediately; call it after changing the view's
 *   local state
 * @property {<T extends object>(initial: T) => T} persistentState returns an object for what the
 *   user has typed or chosen. It is `initial` at first, and the same object when the view returns
 *   to this element
 * @property {AbortSignal} signal is aborted when the view is removed
 */
/**
 * A function that shows a view in an element, and returns a function that removes it again.
 * @template [Services=any]
 * @typedef {(el: HTMLElement, store: Store, services?: Services) => () => void} Mount
 */

/** @type {WeakMap<Element, View>} */
const mountedViews = new WeakMap();

/**
 * Returns the `figure` callback of the view that is mounted in `el`. Only views that export their
 * own figure have one.
 * @param {Element} el
 * @returns {View['figure']}
 */
export const mountedFigureCallback = (el) => mountedViews.get(el)?.figure;

/**
 * Defines a view, and returns the function that mounts it.
 * @template [Services=any]
 * @param {(host: Host, services: Services) => View} create runs each time the view is mounted, so
 *   its variables are the view's local state
 * @returns {Mount<Services>}
 */
export function defineView(create) {
  /** @type {WeakMap<Element, any>} */
  const persistentStates = new WeakMap();
  return (el, store, services) => {
    const controller = new AbortController();
    const { signal } = controller;
    /** @type {Host['query']} */
    const query = (selector) => /** @type {HTMLElement} */ (el.querySelector(selector));
    /** @type {Host['persistentState']} */
    const persistentState = (initial) => memoize(() => initial, persistentStates)(el);
    const view = create(
      { el, store, query, update, persistentState, signal },
      /** @type {Services} */ (services),
    );
    /** @type {{ state: State, inputs: unknown[] } | null} */
    let lastRender = null;
    let isRendering = false;

    function update() {
      if (signal.aborted) return;
      // Removing a focused field fires its `change` event at once, whose handler may ask for an
      // update. Lit cannot render into an element while it is rendering there.
      if (isRendering) return queueMicrotask(update);
      const state = store.state();
      const previous = lastRender?.state ?? null;
      lastRender = { state, inputs: readInputs(view, state) };
      // If the browser has auto-translated the text (leaving `font` elements), it may have moved
      // words between text nodes, so render from scratch.
      if (el.querySelector('font') && !hasFocusOrScroll(el)) render(null, el);
      const focusedElement = document.activeElement;
      const groups = [focusedElement?.closest(GROUP_SELECTOR), el.closest(GROUP_SELECTOR)];
      isRendering = true;
      try {
        render(view.render(state, store.run()), el);
      } finally {
        isRendering = false;
      }
      // If rendering removed the focused element, move the focus to the group of controls that
      // contained it, or else to the group around the view. If the view is now empty, such as a
      // closed lesson, focus the sentence above the stage.
      const headline = el.firstElementChild ? null : document.getElementById('narration');
      const group = groups.find((candidate) => candidate?.isConnected) ?? headline;
      if (focusedElement?.isConnected === false && group instanceof HTMLElement)
        group.focus({ preventScroll: true });
      view.updated?.(state, previous);
    }

    mountedViews.set(el, view);
    update();
    if (view.responsive) watchAppearance(el, update, signal);
    const unsubscribe = store.subscribe(() => {
      if (readInputs(view, store.state()).some((input, i) => input !== lastRender?.inputs[i]))
        update();
    });
    return () => {
      controller.abort();
      mountedViews.delete(el);
      unsubscribe();

      view.dispose?.();
      render(null, el);
    };
  };
}

/**
 * Creates a view that mounts whichever view `choose` returns, and swaps it when the choice changes.
 * @template Services
 * @param {(state: State, store: Store) => Mount<Services> | null | undefined} choose
 * @returns {Mount<Services>}
 */
export const switchView = (choose) => (el, store, services) => {
  /** @type {{ mount?: Mount<Services> | null, unmount?: () => void }} */
  const current = {};
  function swapIfChanged() {
    const mount = choose(store.state(), store);
    if (mount === current.mount) return;
    current.unmount?.();
    Object.assign(current, { mount, unmount: mount?.(el, store, services) });
  }
  // Subscribe before the inner view does, so that an outdated view is unmounted before it can see a
  // run of another algorithm.
  const unsubscribe = store.subscribe(swapIfChanged);
  swapIfChanged();
  return () => {
    unsubscribe();
    current.unmount?.();
  };
};

/**
 * @param {View} view
 * @param {State} state
 */
const readInputs = ({ reads }, state) =>
  reads?.map((read) => (typeof read === 'function' ? read(state) : state[read])) ?? [state];

/**
 * Whether recreating the element's content would lose the user's focus or scroll position.
 * @param {Element} el
 */
const hasFocusOrScroll = (el) =>
  el.contains(document.activeElement) ||
  [...el.querySelectorAll('*')].some((child) => child.scrollTop > 0 || child.scrollLeft > 0);

/**
 * Keeps Lit working when the browser auto-translates the page. Translation replaces text nodes with
 * `font` elements, but Lit updates text by setting `data`. This function therefore gives `font`
 * elements a `data` setter that turns them back into text.
 */
export function tolerateBrowserTranslation() {
  Object.defineProperty(Object.getPrototypeOf(document.createElement('font')), 'data', {
    configurable: true,
    set(text) {
      this.replaceWith(String(text));
    },
  });
}

/** The scale of the page's text and layout: 1 at the usual font size of 16 px. */
export const textScale = () => parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;

/**
 * The size at which to lay out a picture so that it fills an element. `scale` is the number of
 * screen px per picture px. It is at least `textScale()`, and larger in a large element.
 * @param {Pick<Element, 'clientWidth' | 'clientHeight'>} el
 * @returns {Size & { scale: number }}
 */
export function measurePictureArea({ clientWidth, clientHeight }) {
  const fit = Math.min(
    clientWidth / UNMAGNIFIED_SIZE_MAX.width,
    clientHeight / UNMAGNIFIED_SIZE_MAX.height,
  );
  const scale = Math.max(textScale(), fit);
  const side = (/** @type {number} */ px) => Math.floor(px / scale) || 1;
  return { width: side(clientWidth), height: side(clientHeight), scale };
}

/**
 * Returns the position of the pointer in a picture's own, unscaled coordinates.
 * @param {Element} target the element that shows the picture
 * @param {MouseEvent} event
 * @param {number} [scale] the scale at which the picture was painted
 */
export function pointerPosition(
  target,
  { clientX, clientY },
  scale = measurePictureArea(target).scale,
) {
  const { left, top } = target.getBoundingClientRect();
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}

/**
 * Paints a picture on `target` in the page's colours, and resizes `target` to fit it.
 * @param {Element} target an `svg`, or a `canvas` for thousands of shapes
 * @param {Picture | null} picture null hides the target
 * @param {number} scale from `measurePictureArea`
 */
export function paint(target, picture, scale) {
  target.toggleAttribute('hidden', !picture);
  if (!picture) return;
  const width = picture.size.width * scale;
  const height = picture.size.height * scale;
  if (target instanceof HTMLCanvasElement) {
    Object.assign(target.style, { inlineSize: `${width}px`, blockSize: `${height}px` });
    paintCanvas(target, picture, scale);
    return;
  }
  const { pen, tree } = svgPen(picture.size, readPalette(getComputedStyle(target)));
  picture.draw(pen);
  Object.assign(tree.attributes, { width: String(width), height: String(height) });
  patchElement(target, tree);
}

/**
 * Fills a canvas with a picture.
 * @param {HTMLCanvasElement} canvas
 * @param {Picture} picture
 * @param {number} [scale] from `measurePictureArea`
 */
export function paintCanvas(canvas, { size, draw }, scale = measurePictureArea(canvas).scale) {
  const context = canvas.getContext('2d');
  if (!context) return;
  const [width, height] = [size.width, size.height].map((side) =>
    Math.max(1, Math.round(side * scale * canvasPixelRatio(window))),
  );
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  context.setTransform(width / size.width, 0, 0, height / size.height, 0, 0);
  context.clearRect(0, 0, size.width, size.height);
  draw(canvasPen(context, readPalette(getComputedStyle(canvas))));
}

/**
 * Returns an attribute of the closest element around an event's target that has it.
 * @param {Pick<Event, 'target'>} event
 * @param {string} name
 */
export const closestAttribute = ({ target }, name) =>
  /** @type {Element} */ (target).closest(`[${name}]`)?.getAttribute(name);

/**
 * Returns the node or message that a DOM event refers to. It looks for the closest element with a
 * `data-node` or `data-message` attribute.
 * @param {Pick<Event, 'target'>} event
 * @returns {Target | null}
 */
export function targetOfEvent(event) {
  for (const kind of /** @type {const} */ (['node', 'message'])) {
    const id = closestAttribute(event, `data-${kind}`);
    if (id) return { kind, id: Number(id) };
  }
  return null;
}

/**
 * Selects the clicked node or message. If it is already selected, a click on its button deselects
 * it.
 * @param {Store} store
 * @param {Event} event
 */
export function selectClicked(store, event) {
  const clickedTarget = targetOfEvent(event);
  if (!clickedTarget) return;
  const isSelected = isSameTarget(store.state().selection, clickedTarget);
  const isButton = /** @type {Element} */ (event.target).closest('button') !== null;
  store.dispatch({ type: 'select', target: isSelected && isButton ? null : clickedTarget });
}

/**
 * Dispatches `hover` for the node or message under the pointer, so that all views highlight it.
 * @param {Host} host
 * @param {(event: PointerEvent) => Target | null} [hitTest]
 */
export function trackHover({ el, store, signal }, hitTest = targetOfEvent) {
  /** @param {Target | null} target */
  const hover = (target) => {
    el.classList.toggle('points', target !== null);
    store.dispatch({ type: 'hover', target });
  };
  el.addEventListener('pointermove', (event) => hover(hitTest(event)), { signal });
  el.addEventListener('pointerleave', () => hover(null), { signal });
}

/**
 * Whether the mouse is over an element. Lists use this to pause auto-scrolling. It is always false
 * on touch screens, where `:hover` sticks after a tap.
 * @param {Element} el
 */
export const isHovered = (el) => el.matches(':hover') && !matchMedia('(pointer: coarse)').matches;

/**
 * Returns an event handler for an `input` or `select`, which calls `use` with the element's value.
 * @param {(value: string) => unknown} use
 * @returns {(event: Event) => unknown}
 */
export const withInputValue = (use) => (event) =>
  use(/** @type {HTMLInputElement} */ (event.target).value);

/**
 * The number of canvas pixels per CSS px. It is higher for printing, and doubled in a slide deck,
 * which enlarges its iframes by a factor that they cannot detect.
 * @param {Window} view
 * @returns {number}
 */
function canvasPixelRatio({ devicePixelRatio, document }) {
  const { dataset } = document.documentElement;
  if (dataset.theme === 'paper') return PRINT_PIXEL_RATIO;
  return devicePixelRatio * ('inDeck' in dataset ? 2 : 1);
}

/**
 * Calls `onChange` when the pixel ratio changes, which happens when the user zooms or moves the
 * window to another screen.
 * @param {Window} browserWindow
 * @param {() => void} onChange
 * @param {AbortSignal} [signal] stops watching when aborted
 */
export function watchPixelRatio(browserWindow, onChange, signal) {
  const onResolutionChange = () => {
    watchPixelRatio(browserWindow, onChange, signal);
    onChange();
  };
  browserWindow
    .matchMedia(`(resolution: ${browserWindow.devicePixelRatio}dppx)`)
    .addEventListener('change', onResolutionChange, { once: true, signal });
}

/**
 * Calls a function when the size, the colours or the resolution of an element may have changed.
 * @param {HTMLElement} el
 * @param {() => void} onChange
 * @param {AbortSignal} [signal] ends the watching
 */
export function watchAppearance(el, onChange, signal) {
  const resizeObserver = new ResizeObserver(onChange);
  for (const part of [el, ...el.querySelectorAll('canvas')]) resizeObserver.observe(part);
  const themeObserver = new MutationObserver(onChange);
  themeObserver.observe(document.documentElement, { attributes: true });
  for (const query of ['(prefers-color-scheme: dark)', '(forced-colors: active)'])
    matchMedia(query).addEventListener('change', onChange, { signal });
  watchPixelRatio(window, onChange, signal);
  signal?.addEventListener('abort', () => {
    resizeObserver.disconnect();
    themeObserver.disconnect();
  });
}

/**
 * Returns a handler for a form's `submit` event, which passes the text of one field to `use`.
 * @param {string} name the name of a field of the form
 * @param {(value: string) => void} use
 * @returns {(event: SubmitEvent) => void}
 */
export const withSubmittedValue = (name, use) => (event) => {
  event.preventDefault();
  use(String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get(name)));
};
