// Finds the elements of a page that one would have to scroll to.

/**
 * Runs in the page.
 * @param {object} selectors
 * @param {string[]} selectors.required each must match a visible element; the first is checked
 * @param {string[]} selectors.optional all visible elements that match these are checked
 * @returns {string[]} what is missing, or not wholly in view, or covered
 */
export function outOfView({ required, optional }) {
  const isShown = (/** @type {Element} */ el) => el.checkVisibility({ visibilityProperty: true });
  const shown = (/** @type {string} */ selector) =>
    [...document.querySelectorAll(selector)].filter(isShown);
  /** @param {Element} el */
  function hiddenPixels(el) {
    const windows = [new DOMRect(0, 0, innerWidth, innerHeight)];
    for (let up = el.parentElement; up && up !== document.body; up = up.parentElement)
      if (getComputedStyle(up).overflow !== 'visible') windows.push(up.getBoundingClientRect());
    const { left, top, right, bottom } = el.getBoundingClientRect();
    return Math.max(
      ...windows.flatMap((box) => [
        box.left - left,
        box.top - top,
        right - box.right,
        bottom - box.bottom,
      ]),
    );
  }
  /** @param {Element} el */
  function isCovered(el) {
    const box = el.getBoundingClientRect();
    const isPressedAt = (/** @type {number} */ share) =>
      el.contains(document.elementFromPoint(box.x + share * box.width, box.y + box.height / 2));
    if (el.matches('.lesson button')) return ![0.15, 0.5, 0.85].every(isPressedAt);
    return shown('.lesson-bar, .lesson-foot').some((bar) => {
      const { left, top, bottom } = bar.getBoundingClientRect();
      return (
        !bar.contains(el) && box.right > left + 2 && box.bottom > top + 2 && box.top < bottom - 2
      );
    });
  }
  /** @type {(selector: string, el?: Element) => string[]} */
  function check(selector, el) {
    if (!el) return [`${selector} is not shown`];
    if (el instanceof HTMLCanvasElement && Math.min(el.clientWidth, el.clientHeight) < 120)
      return [`${selector} is too small`];
    const pixels = Math.round(hiddenPixels(el));
    if (pixels > 2) return [`${pixels} px of ${selector} are out of view`];
    return isCovered(el) ? [`${selector} is covered`] : [];
  }
  return [
    ...required.flatMap((selector) => check(selector, shown(selector)[0])),
    ...optional.flatMap((selector) => shown(selector).flatMap((el) => check(selector, el))),
  ];
}
