// Keeps the second press of a double click or double tap from acting on something that the user has
// not seen. Most buttons of a lesson put other buttons in their place, such as the next question's
// answers.

/** How long the pressed spot ignores further presses, in ms. */
const SHIELD_MS = 400;

const BUTTONS = '#lesson button, .lesson-card';
/** The buttons in these groups stay in place, and are meant to be pressed several times in a row. */
const REPEATABLE_GROUPS = '.stepper, .letter-keys, .lesson-moves, .lesson-position, .lies';

/**
 * After a click on a lesson's button, briefly covers that spot with an invisible element. A click's
 * `detail` would not do instead, because not every browser counts taps.
 * @param {MouseEvent} event
 */
export function shieldFromSecondPress({ target, detail, clientX, clientY }) {
  const isByKeyboard = detail === 0;
  const button = target instanceof Element && target.closest(BUTTONS);
  if (isByKeyboard || !button || button.closest(REPEATABLE_GROUPS)) return;
  const shield = Object.assign(document.createElement('div'), { className: 'press-shield' });
  shield.style.translate = `${clientX}px ${clientY}px`;
  // The second press must not take the focus or select text either.
  shield.addEventListener('mousedown', (event) => event.preventDefault());
  document.body.append(shield);
  // Unlike a timer, an animation starts only when the new content has been drawn.
  shield.animate(null, SHIELD_MS).finished.then(() => shield.remove());
}
