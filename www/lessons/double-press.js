// Keeps the second press of a double click or double tap from acting on something that the user has
// not seen. Most buttons of a lesson put other buttons in their place, such as the next question's
// answers.
//
// A slow device may deliver the second press long after it happened, so its time stamp decides. A
// click's `detail` would not do instead, because not every browser counts taps.

/** How long the pressed spot ignores further presses once its new content is drawn, in ms. */
const PAUSE_MS = 400;
/** The radius of that spot, in px. */
const SPOT_RADIUS = 36;

const BUTTONS = '#lesson button, .lesson-card';
/** The buttons in these groups stay in place, and are meant to be pressed several times in a row. */
const REPEATABLE_GROUPS = '.stepper, .letter-keys, .lesson-moves, .lesson-position, .lies';

/** Makes the page ignore a press that comes right after a click on a lesson's button, at the same spot. */
export function ignoreSecondPresses() {
  let spot = { x: 0, y: 0, until: -Infinity };
  /** @param {MouseEvent} event */
  function onPress(event) {
    const { type, target, detail, x, y, timeStamp } = event;
    const isByKeyboard = type === 'click' && detail === 0;
    if (isByKeyboard) return;
    if (timeStamp < spot.until && Math.hypot(x - spot.x, y - spot.y) < SPOT_RADIUS) {
      event.stopImmediatePropagation();
      // Cancelling `pointerdown` would suppress `mousedown`, which must not move the focus or select text.
      if (type !== 'pointerdown') event.preventDefault();
      return;
    }
    const button = type === 'click' && target instanceof Element && target.closest(BUTTONS);
    if (!button || button.closest(REPEATABLE_GROUPS)) return;
    spot = { x, y, until: Infinity };
    requestAnimationFrame(() => setTimeout(() => (spot.until = performance.now() + PAUSE_MS)));
  }
  for (const type of /** @type {const} */ (['pointerdown', 'mousedown', 'click']))
    window.addEventListener(type, onPress, { capture: true });
}
