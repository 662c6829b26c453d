// An engine that answers late, as on a slow machine: every message to a worker waits before it is
// sent.

/**
 * @param {import('@playwright/test').Page} page
 * @param {number} [ms] how long each message waits
 */
export const slowEngine = (page, ms = 100) =>
  page.addInitScript((wait) => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function later(/** @type {any[]} */ ...message) {
      setTimeout(() => Reflect.apply(postMessage, this, message), wait);
    };
  }, ms);
