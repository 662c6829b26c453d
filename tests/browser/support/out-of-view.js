// Finds the elements of a page that one would have to scroll to.

/**
 * Runs in the page.
 * @param {object} selectors
 * @param {string[]} selectors.required each must match a visible element; the first is checked
 * @param {string[]} selectors.optional all visible elements that match these are checked
 * @returns {string[]} what is missing, or not wholly in view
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
  /** @type {(selector: string, el?: Element) => string[]} */
  function check(selector, el) {
    if (!el) return [`${selector} is not shown`];
    if (el instanceof HTMLCanvasElement && Math.min(el.clientWidth, el.clientHeight) < 120)
      return [`${selector} is too small`];
    const pixels = Math.round(hiddenPixels(el));
    return pixels > 2 ? [`${pixels} px of ${selector} are out of view`] : [];
  }
  return [
    ...required.flatMap((selector) => check(selector, shown(selector)[0])),
    ...optional.flatMap((selector) => shown(selector).flatMap((el) => check(selector, el))),
  ];
}
