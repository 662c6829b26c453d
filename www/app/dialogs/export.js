// The section of the "Share" dialog that saves files: figures, the events as CSV, the scenario and
// the program.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { download, toFileName, isFramed, sleep } from '../../platform/browser.js';
import { linkFragment } from '../../store/address.js';
import { programSource } from '../../store/state.js';
import { toCsvChunks } from '../../trace/csv.js';
import { selectOptions } from '../../ui/setting-fields.js';
import { runTitle } from '../../ui/names.js';
import { rasterizeToCanvas, toSvgDocument } from '../../ui/picture.js';
import { mountedFigureCallback, withInputValue } from '../../ui/view.js';
import { examObstacle, availableFigures } from '../../views/figures.js';
import { viewTitle } from '../../views/index.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} ExportableFile a file that the user can save
 * @property {string} extension the file extension
 * @property {string} [view] the view that the file shows, if it is a figure
 * @property {() => Blob | Promise<Blob | null>} createBlob creates the file; null if the browser
 *   does not allow it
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
  const chart = panel && mountedFigureCallback(panel)?.();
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
 * @returns {ExportableFile[]}
 */
function figureFiles(view, draw, link) {
  const renderSvg = async () => toSvgDocument(await draw(), link);
  async function renderPng() {
    const canvas = await rasterizeToCanvas(await renderSvg());
    return canvas && new Promise((resolve) => void canvas.toBlob(resolve));
  }
  return [
    {
      extension: 'svg',
      view,
      createBlob: async () => new Blob([await renderSvg()], { type: 'image/svg+xml' }),
    },
    { extension: 'png', view, createBlob: renderPng },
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
 * @returns {ExportableFile[]}
 */
function textFiles(store) {
  const state = store.state();
  const run = store.run();
  const scenarioBlob = () => new Blob([`${linkFragment(state)}\n`], { type: 'text/plain' });
  const programBlob = () => new Blob([programSource(state)], { type: 'text/x-python' });
  return [
    ...(run ? [{ extension: 'csv', createBlob: () => buildEventsCsv(run) }] : []),
    { extension: 'bivouac', createBlob: scenarioBlob },
    ...(programSource(state) ? [{ extension: 'py', createBlob: programBlob }] : []),
  ];
}

/** A warning for sandboxed frames, where downloads may be blocked without the page noticing. */
const sandboxNote = () => (isFramed() && window.origin === 'null' ? t('file-sandboxed') : '');

/**
 * Creates the section of the "Share" dialog that saves figures and other files.
 * @param {Store} store
 * @param {Commands} commands
 * @param {import('../../ui/save-status.js').SaveStatus} status
 * @param {() => void} redraw
 * @returns {(link: string) => unknown} a function that takes the link to the run and renders the
 *   section
 */
export function createExportSection(store, commands, status, redraw) {
  /**
   * The name of the figure that the user has chosen to export. Until the user chooses, this is
   * empty and the figure of the open view is offered.
   */
  let chosenFigure = '';
  let includesAnswers = true;

  /**
   * @param {ExportableFile} exportable
   * @returns {Promise<string>} the message for the user
   */
  async function save({ extension, view, createBlob }) {
    const parsed = store.state().preview?.parsed;
    const parts = [
      // The title of any other run names its algorithm.
      parsed?.family === 'generals' && parsed.algorithm,
      toFileName(runTitle(store.state())),
      view !== 'stage' && view,
      view && !includesAnswers && t('export-question'),
    ];
    const file = `${parts.filter(Boolean).join('-')}.${extension}`;
    const blob = await createBlob();
    if (!blob) return t('export-no-png');
    download(file, blob);
    const header = store.run()?.trace.header;
    const isAbridged = extension === 'csv' && (!header?.has_messages || header.fields_truncated);
    return `${t(isAbridged ? 'export-abridged' : 'export-done', { file })} ${sandboxNote()}`;
  }

  /** @param {ExportableFile} exportable */
  const button = (
    exportable,
  ) => html`<button data-take=${exportable.extension} @click=${() => status.track(() => save(exportable))}
    >${t(`export-file.${exportable.extension}`)}</button>`;

  /** @param {string} link */
  function figureSection(link) {
    const state = store.state();
    const figures = allFigures(store, commands);
    const names = Object.keys(figures);
    const view = [chosenFigure, state.view, 'comparison', ...names].find((name) =>
      names.includes(name),
    );
    if (!view) return nothing;
    const choose = withInputValue((name) => {
      chosenFigure = name;
      redraw();
    });
    // A figure for an exam question hides the answers, such as decisions. Omit the link to the run
    // from its metadata, because the link would reveal them.
    const files = figureFiles(
      view,
      () => figures[view](includesAnswers),
      includesAnswers ? link : '',
    );
    /** @param {Event} event */
    function toggleAnswers({ target }) {
      includesAnswers = !(/** @type {HTMLInputElement} */ (target).checked);
      redraw();
    }
    const run = store.run();
    const examRefusal = !includesAnswers && run && examObstacle(run, state, view);
    const figureTitle = (/** @type {string} */ name) =>
      name === 'stage' ? t('export-figure.stage') : viewTitle(state, name);
    return html`<div class="buttons export-figure">
      <select class="field" data-export-figure aria-label=${t('export-figure')} @change=${choose}
        >${selectOptions(names, view, figureTitle)}</select>
      <label><input type="checkbox" .checked=${!includesAnswers} @change=${toggleAnswers}>
        ${t('export-without-answers')}</label>
      ${examRefusal ? html`<p role="alert" class="small">${examRefusal}</p>` : files.map(button)}</div>`;
  }

  return (
    link,
  ) => html`${figureSection(link)}<div class="buttons">${textFiles(store).map(button)}</div>
    ${status.render()}`;
}
