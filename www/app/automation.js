// The API that the Python package calls in a browser to make figures and animations
// (crate/python/bivouac/_browser.py). On failure, the functions throw an error whose message is
// meant for the user.

import { t } from '../i18n/index.js';
import { withParams } from '../scenario/text.js';
import { rasterizeToCanvas, toSvgDocument } from '../ui/picture.js';
import { plainText } from '../ui/values.js';
import { examObstacle, availableFigures } from '../views/figures.js';
import { currentHeadline } from '../views/story/headline.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { Store } from '../store/store.js' */

/**
 * Creates the functions that `window.automate()` returns.
 * @param {Store} store
 * @param {Commands} commands
 */
export function createAutomation(store, commands) {
  /**
   * Opens a run, paused.
   * @param {string} scenario
   * @param {string | null} at a time or a named moment, as in a link; null is the end
   */
  async function openPaused(scenario, at) {
    await commands.openRun(withParams(scenario, { at }), { from: 'link', confirmed: true });
    const run = store.run();
    const { notices, phase } = store.state();
    // A time such as `2.500ms` gets a notice, but is valid.
    const problem = notices.find(
      ({ key, code }) => (key === 'at' && code !== 'DECIMAL_POINT') || phase === 'failed',
    );
    if (problem || !run)
      throw new Error(problem?.message ?? plainText(currentHeadline(store.state(), null).text));
    if (at === null) store.dispatch({ type: 'seek', now: Infinity });
    for (const notice of notices) store.dispatch({ type: 'dismiss', notice });
    return run;
  }

  return {
    /**
     * Opens a run and renders one of its figures.
     * @param {{ scenario: string, at: string | null, view: string, node: number | null,
     *   answers: boolean }} request
     * @returns {Promise<string>} the same SVG that the dialog "Share" saves
     */
    async figure({ scenario, at, view, node, answers }) {
      const run = await openPaused(scenario, at);
      store.dispatch({ type: 'select', target: node === null ? null : { kind: 'node', id: node } });
      const figures = availableFigures(run, store.state(), commands);
      const allowed = Object.keys(figures).join(', ');
      if (!Object.hasOwn(figures, view)) throw new Error(t('export-no-figure', { view, allowed }));
      const examRefusal = !answers && examObstacle(run, store.state(), view);
      if (examRefusal) throw new Error(examRefusal);
      return toSvgDocument(await figures[view](answers), answers ? scenario : '');
    },

    /**
     * Converts a figure to PNG.
     * @param {string} svg
     * @returns {Promise<string | undefined>} a data URL
     */
    png: async (svg) => (await rasterizeToCanvas(svg))?.toDataURL(),

    /**
     * Opens a run with the playhead where an animation begins. Returns `start` and `end`, which may
     * be times or named moments, converted to ticks.
     * @param {{ scenario: string, start: string, end: string | null }} request
     */
    async prepare({ scenario, start, end }) {
      await openPaused(scenario, end);
      const { now } = store.state();
      await openPaused(scenario, start);
      return { start: store.state().now, end: now };
    },

    /**
     * Plays the prepared run up to the tick `end`.
     * @param {{ end: number, speed: number }} request
     */
    play({ end, speed }) {
      const stop = end < store.state().ticks ? { now: end } : undefined;
      store.dispatch({ type: 'speed', speed });
      store.dispatch({ type: 'play', on: true, stop });
    },

    /** @returns {number | null} the tick of the playhead, or null once playing has ended */
    playhead: () => (store.state().playing ? store.state().now : null),
  };
}
