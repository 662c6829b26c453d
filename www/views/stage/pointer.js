// Handles mouse and touch input on the stage: hovering, clicking and dragging. targets.js defines
// the areas that respond to it.

import { distanceBetween } from '../../draw/points.js';
import { showsMove, SOURCES } from '../../store/scenario-sources.js';
import { watchDrag } from '../../ui/drag.js';
import { pointerPosition, trackHover } from '../../ui/view.js';
import { hitTest, targetAt, targetsOf } from './targets.js';

/** @import { Point } from '../../draw/pen.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Edit } from '../../scenario/edit.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Host } from '../../ui/view.js' */
/** @import { Frame } from './scene.js' */
/** @import { Drag } from './targets.js' */

/**
 * @typedef {{ store: Store, editRun: Commands['editRun'], currentFrame: () => Frame | null }} Stage
 *   `currentFrame` returns the frame for the present state, even if it has not been painted yet
 */

/** A pointer that moves less than this, in px, clicks rather than drags. */
const DRAG_DISTANCE_MIN = 10;

/**
 * Selects a node or message that the user clicked on the stage. There are two exceptions. While the
 * user is picking nodes for an action such as a partition, a click adds or removes a node. While
 * the "Blocks" view is open, a click on a block shows the block in that view.
 * @param {Store} store
 * @param {State['selection']} target
 */
export function chooseOnStage({ state, dispatch }, target) {
  if (target?.block && state().view === 'blocks' && !state().rules.isLesson)
    dispatch({ type: 'stage', options: { around: target.block } });
  else if (!state().picked) dispatch({ type: 'select', target, isOnStage: true });
  else if (target?.kind === 'node') dispatch({ type: 'pick', node: target.id });
}

/**
 * Handles a click on the stage. The click is processed only after all earlier edits have been
 * simulated, so quick clicks have the same effect as slow ones.
 * @param {Stage} stage
 * @param {Point} at
 */
export async function clickStage({ store, editRun, currentFrame }, at) {
  /** Returns the edit at the point. If there is none, it selects what is there. */
  function findEditOrSelect() {
    const frame = currentFrame();
    const edit = frame && targetAt(frame, at, 'edit')?.edit;
    if (!frame || edit) return edit;
    const selection = hitTest(frame, at.x, at.y);
    chooseOnStage(store, selection);
    const editPreview = !selection && targetAt(frame, at, 'previewAt')?.previewAt?.(at);
    if (editPreview) store.dispatch({ type: 'previewEdit', editPreview });
    return null;
  }
  const { phase, opened, isOpening } = store.state();
  // Another example may take long to download, and selecting must not wait for that.
  const isLeavingRun = isOpening && opened && !SOURCES[opened.from].isEdit;
  if (isLeavingRun && !findEditOrSelect()) return;
  // A click on the empty stage counts only while the run of an earlier gesture is being computed.
  if (phase === 'ready' || (phase === 'running' && showsMove({ opened })))
    await editRun((moment) => findEditOrSelect()?.(moment) ?? null);
}

/**
 * @param {Host} host
 * @param {Record<string, (event: any, at: Point) => unknown>} listeners for events on the canvas
 */
function listenOnCanvas({ el, signal }, listeners) {
  for (const [type, listener] of Object.entries(listeners)) {
    const handle = (/** @type {any} */ event) =>
      event.target.matches('.stage-canvas') &&
      listener(event, pointerPosition(event.target, event));
    el.addEventListener(type, handle, { signal, passive: false });
  }
}

/**
 * Handles clicks and drags on the stage's canvas.
 * @param {Host} host
 * @param {Stage} stage
 */
export function trackGestures(host, stage) {
  const { store, editRun, currentFrame } = stage;
  /**
   * The current press. Its drag continues even while the previous drag's run is being computed.
   * @type {{ start?: Point, drag?: Drag | null, edit?: Edit | null, hasMoved?: boolean }}
   */
  let press = {};

  /** @param {State['editPreview']} editPreview */
  const showPreview = (editPreview) => store.dispatch({ type: 'previewEdit', editPreview });

  /** @type {number | null | undefined} the node that the stage followed before the last click */
  let followedBeforeClick;

  /**
   * Following another node rearranges the stage, so the second click of a double click would then
   * hit something that the user has not aimed at.
   * @param {MouseEvent} event
   * @param {Point} at
   */
  function click({ detail: clickCount }, at) {
    const followed = currentFrame()?.followedNode;
    if (press.hasMoved || (clickCount > 1 && followed !== followedBeforeClick)) return;
    followedBeforeClick = followed;
    clickStage(stage, at);
  }

  function cancel() {
    if (press.drag) showPreview(null);
    press = { hasMoved: true };
  }

  listenOnCanvas(host, {
    pointerdown(event, start) {
      // A second finger zooms the page.
      if (event.button !== 0 || !event.isPrimary) return cancel();
      const frame = currentFrame();
      press = { start, drag: frame && targetAt(frame, start, 'drag')?.drag?.(start) };
      if (!press.drag) return;
      event.target.setPointerCapture(event.pointerId);
      watchDrag(store, { stop: cancel, source: 'faults' });
    },
    pointermove(event, at) {
      if (!press.start || event.buttons !== 1) return;
      press.hasMoved ||= distanceBetween(press.start, at) >= DRAG_DISTANCE_MIN;
      if (!press.hasMoved || !press.drag) return;
      const { preview, edit } = press.drag(at);
      press.edit = edit;
      store.dispatch({ type: 'seek', now: store.state().now });
      showPreview(preview);
    },
    async pointerup() {
      const { drag, edit, hasMoved } = press;
      const { editPreview } = store.state();
      press = { hasMoved };
      // The preview stays visible until the new run replaces it, or the edit is refused.
      if (edit) await editRun(edit);
      if (drag && editPreview === store.state().editPreview) showPreview(null);
    },
    // The browser cancels the pointer when it begins to scroll.
    pointercancel: cancel,
    touchmove: (event) => press.drag && event.preventDefault(),
    click,
  });
}

/** @param {Event} event */
const targetNameOf = ({ target }) => /** @type {HTMLElement} */ (target).dataset.target;

/**
 * Handles the invisible buttons that make the stage's targets usable with a keyboard. Pressing a
 * button applies its target's edit, and the arrow keys move the focus between the buttons.
 * @param {Host} host
 * @param {Stage} stage
 */
export function trackTargetButtons({ el, signal }, { editRun, currentFrame }) {
  /** @param {Event} event */
  function press(event) {
    const name = targetNameOf(event);
    if (!name) return;
    editRun((moment) => {
      const frame = currentFrame();
      return (
        (frame &&
          targetsOf(frame)
            .find((one) => one.name === name)
            ?.edit?.(moment)) ??
        null
      );
    });
  }
  /** @param {KeyboardEvent} event */
  function moveFocus(event) {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (!step || !targetNameOf(event) || event.altKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    const buttons = [...el.querySelectorAll('button')].filter(({ dataset }) => dataset.target);
    const next = buttons.findIndex((button) => button === event.target) + step;
    buttons.at(next % buttons.length)?.focus();
  }
  el.addEventListener('click', press, { signal });
  el.addEventListener('keydown', moveFocus, { signal });
}

/**
 * Highlights whatever is under the mouse, or the target whose button has the keyboard focus.
 * @param {Host} host
 * @param {() => Frame | null} paintedFrame
 * @returns {() => string | undefined} a function that returns the name of the highlighted target,
 *   so that its hint can be drawn
 */
export function trackHint(host, paintedFrame) {
  /** @type {string | undefined} */
  let hintedName;
  /** @param {string} [name] */
  function showHint(name) {
    if (name === hintedName) return;
    hintedName = name;
    host.update();
  }
  trackHover(host, (event) => {
    const canvas = host.query('.stage-canvas');
    const frame = event.target === canvas ? paintedFrame() : null;
    const at = pointerPosition(canvas, event);
    const target = frame && event.buttons === 0 ? targetAt(frame, at, 'edit') : null;
    showHint(target?.name);
    return frame && !target ? hitTest(frame, at.x, at.y) : null;
  });
  listenOnCanvas(host, {
    pointerout: () => showHint(),
    // The hint would cover the result of a click, so it is left out when that is painted.
    click: () => (hintedName = undefined),
  });
  const { el, signal } = host;
  el.addEventListener('focusin', (event) => showHint(targetNameOf(event)), { signal });
  el.addEventListener('focusout', () => showHint(), { signal });
  return () => hintedName;
}
