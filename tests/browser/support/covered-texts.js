// Finds the texts of a page that lie on each other, or are cut off.

/**
 * Runs in the page.
 * @returns {string[]} what lies on what, and what is cut off
 */
export function troubles() {
  /** @typedef {{ text: string, node: Text, box: DOMRect }} Line */
  /** @type {Line[]} */
  const lines = [];
  /** @type {string[]} */
  const found = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const area = (/** @type {DOMRect} */ { width, height }) => width * height;
  /**
   * @param {DOMRect} a
   * @param {DOMRect} b
   */
  function shared(a, b) {
    const [x, y] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
    return new DOMRect(
      x,
      y,
      Math.max(0, Math.min(a.right, b.right) - x),
      Math.max(0, Math.min(a.bottom, b.bottom) - y),
    );
  }
  while (walker.nextNode()) {
    const node = /** @type {Text} */ (walker.currentNode);
    const parent = /** @type {Element} */ (node.parentElement);
    const isSeen =
      node.data.trim() &&
      !parent.closest('.unseen, canvas, option, script, noscript') &&
      // The notice is opaque, and is meant to cover the page.
      !parent.closest('.loading') &&
      parent.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true });
    if (!isSeen) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    for (const whole of range.getClientRects()) {
      let box = whole;
      let mayBeCut = false;
      for (let el = /** @type {Element | null} */ (parent); el; el = el.parentElement) {
        const style = getComputedStyle(el);
        if (style.overflowX === 'visible' && style.overflowY === 'visible') continue;
        if (el === document.body || el === document.documentElement) break;
        box = shared(box, el.getBoundingClientRect());
        mayBeCut ||=
          style.textOverflow === 'ellipsis' ||
          /auto|scroll/.test(style.overflow) ||
          style.clipPath !== 'none';
      }
      const text = node.data.trim().slice(0, 40);
      if (!mayBeCut && (area(box) < 0.9 * area(whole) || whole.right > innerWidth + 1)) {
        found.push(`“${text}” is cut off`);
      }
      if (area(box) > 0) lines.push({ text, node, box });
    }
  }
  /**
   * A lesson's text scrolls behind these opaque bars.
   * @param {Line} line
   */
  const barOf = ({ node }) => node.parentElement?.closest('.lesson-bar, .lesson-foot');
  lines.forEach((one, position) =>
    lines.slice(position + 1).forEach((other) => {
      const { width, height } = shared(one.box, other.box);
      // The boxes of lines are higher than their letters.
      if (one.node !== other.node && barOf(one) === barOf(other) && width > 2 && height > 6) {
        found.push(`“${one.text}” lies on “${other.text}”`);
      }
    }),
  );
  return found;
}
