// The section of the dialog "Share" that saves files: figures, the events as CSV, the scenario and
// the program.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { download, fileName, isFramed, sleep } from '../../platform/browser.js';
import { programOf } from '../../store/state.js';
import { toCsvChunks } from '../../trace/csv.js';
import { atTick } from '../../trace/scenario.js';
import { options } from '../../ui/fields.js';
import { runTitle } from '../../ui/names.js';
import { asPng, asSvg } from '../../ui/picture.js';
import { figureIn, onValue } from '../../ui/view.js';
import { examObstacle, availableFigures } from '../../views/figures.js';
import { viewTitle } from '../../views/index.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Offer a file that the user can save
 * @property {string} extension the file extension
 * @property {string} [view] the view that the file shows, if it is a figure
 * @property {() => Blob | Promise<Blob | null>} make creates the file; null if the browser does not
 *   allow it
 */

const CHUNKS_PER_PAUSE = 8;

/**
 * Returns all figures that can be exported: those of the run, plus the chart of the tab "Many runs"
 * if that tab is open.
 * @param {Store} store
 * @param {Commands} commands
 * @returns {ReturnType<typeof availableFigures>}
 */
function allFigures(store, commands) {
  const run = store.run();
  const panel = document.getElementById('panel-body');
  const chart = panel && figureIn(panel)?.();
  return {
    ...(run && availableFigures(run, store.state(), commands)),
    ...(chart && { 'many-runs': () => chart }),
  };
}

/**
 * The SVG file and the PNG file of a figure.
 * @param {string} view
 * @param {() => Picture | Promise<Picture>} draw
 * @param {string} link the link to the run, which is stored in the SVG's metadata
 * @returns {Offer[]}
 */
function figureOffers(view, draw, link) {
  const svg = async () => asSvg(await draw(), link);
  async function png() {
    const canvas = await asPng(await svg());
    return canvas && new Promise((resolve) => void canvas.toBlob(resolve));
  }
  return [
    {
      extension: 'svg',
      view,
      make: async () => new Blob([await svg()], { type: 'image/svg+xml' }),
    },
    { extension: 'png', view, make: png },
  ];
}

/**
 * Builds the CSV file of a run's events. A run can have millions of events, so this pauses
 * regularly to keep the page responsive.
 * @param {Run} run
 */
async function buildEventsCsv({ trace }) {
  /** @type {Blob[]} */
  const blobs = [];
  for (const part of toCsvChunks(trace)) {
    blobs.push(new Blob([part]));
    if (blobs.length % CHUNKS_PER_PAUSE === 0) await sleep(0);
  }
  return new Blob(blobs, { type: 'text/csv' });
}

/**
 * @param {Store} store
 * @returns {Offer[]}
 */
function textFileOffers(store) {
  const state = store.state();
  const run = store.run();
  const scenario = () =>
    new Blob([`${atTick(state.scenario, state.now)}\n`], { type: 'text/plain' });
  const program = () => new Blob([state.program.text], { type: 'text/x-python' });
  return [
    ...(run ? [{ extension: 'csv', make: () => buildEventsCsv(run) }] : []),
    { extension: 'bivouac', make: scenario },
    ...(programOf(state) ? [{ extension: 'py', make: program }] : []),
  ];
}

/** A warning for sandboxed frames, where downloads may be blocked without the page noticing. */
const sandboxNote = () => (isFramed() && window.origin === 'null' ? t('file-sandboxed') : '');

/**
 * Creates the section of the dialog "Share" that saves figures and other files.
 * @param {Store} store
 * @param {Commands} commands
 * @param {() => void} redraw
 * @returns {(link: string) => unknown} renders the section, given the link to the run
 */
export function createExportSection(store, commands, redraw) {
  /** The status message about the last export. */
  let status = '';
  /**
   * The name of the figure that the user has chosen to export. Until the user chooses, this is
   * empty and the figure of the open view is offered.
   */
  let chosenFigure = '';
  let hasAnswers = true;

  /** @param {string} text */
  function report(text) {
    status = text;
    redraw();
  }

  /** @param {Offer} offer */
  async function save({ extension, view = 'stage', make }) {
    if (status === t('export-writing')) return;
    report(t('export-writing'));
    const suffix = view === 'stage' ? '' : `-${view}`;
    const file = `${fileName(runTitle(store.state()))}${suffix}.${extension}`;
    try {
      const blob = await make();
      if (blob) download(file, blob);
      report(blob ? `${t('export-done', { file })} ${sandboxNote()}` : t('export-no-png'));
    } catch {
      report(t('export-failed'));
    }
  }

  /** @param {Offer} offer */
  const button = (offer) => html`<button data-take=${offer.extension} @click=${() => save(offer)}
    >${t(`export-file.${offer.extension}`)}</button>`;

  /** @param {string} link */
  function figureSection(link) {
    const state = store.state();
    const figures = allFigures(store, commands);
    const names = Object.keys(figures);
    const view = [chosenFigure, state.view, 'comparison', ...names].find((name) =>
      names.includes(name),
    );
    if (!view) return nothing;
    const choose = onValue((name) => {
      chosenFigure = name;
      redraw();
    });
    // A figure for an exam question hides the answers, such as decisions. Omit the link to the run
    // from its metadata, because the link would reveal them.
    const offers = figureOffers(view, () => figures[view](hasAnswers), hasAnswers ? link : '');
    /** @param {Event} event */
    function toggle({ target }) {
      hasAnswers = !(/** @type {HTMLInputElement} */ (target).checked);
      redraw();
    }
    const run = store.run();
    const obstacle = !hasAnswers && run && examObstacle(run, state, view);
    const nameOf = (/** @type {string} */ name) =>
      name === 'stage' ? t('export-figure.stage') : viewTitle(state, name);
    return html`<div class="buttons export-figure">
      <select class="field" data-export-figure aria-label=${t('export-figure')} @change=${choose}
        >${options(names, view, nameOf)}</select>
      <label><input type="checkbox" .checked=${!hasAnswers} @change=${toggle}>
        ${t('export-without-answers')}</label>
      ${obstacle ? html`<p role="alert" class="small">${obstacle}</p>` : offers.map(button)}</div>`;
  }

  return (
    link,
  ) => html`${figureSection(link)}<div class="buttons">${textFileOffers(store).map(button)}</div>
    <p role="status" class="small export-said">${status}</p>`;
}
