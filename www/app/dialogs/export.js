// The export dialog: the stage as a picture, the events as a table, and the scenario or the program
// as a file.

import { html } from 'lit';
import { readPalette } from '../../draw/palette.js';
import { t } from '../../i18n/index.js';
import { download, fileName, sleep } from '../../platform/browser.js';
import { programOf } from '../../store/state.js';
import { csvOf } from '../../trace/csv.js';
import { timeText, titleOf } from '../../ui/names.js';
import { asPng, asSvg } from '../../ui/picture.js';
import { picture } from '../../views/stage/view.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */

/** @typedef {{ saved: string }} ExportServices `saved` is a note for pages whose downloads may be
 *   blocked */

const PICTURE_SIZE = { width: 1200, height: 760 };
const PARTS_PER_PAUSE = 8;

/** The stage at this moment, its caption and its colours. @param {Store} store @param {Run} run */
function stageOf(store, run) {
  const state = store.state();
  const caption = t('export-caption', {
    title: titleOf(state),
    digest: run.report.digest,
    now: timeText(state.t),
    end: timeText(state.ticks),
  });
  const palette = readPalette(getComputedStyle(document.documentElement));
  const stage = /** @type {Picture} */ (picture(store, PICTURE_SIZE));
  return /** @type {const} */ ([stage, caption, palette]);
}

/** A run can have millions of events, so the page may react in between. @param {Run} run */
async function eventsOf({ trace }) {
  /** @type {Blob[]} */
  const blobs = [];
  for (const part of csvOf(trace)) {
    blobs.push(new Blob([part]));
    if (blobs.length % PARTS_PER_PAUSE === 0) await sleep(0);
  }
  return new Blob(blobs, { type: 'text/csv' });
}

/** What can be saved, by the ending of its file. Null: the browser does not allow it.
 * @type {Record<string, (store: Store, run: Run) => Blob | Promise<Blob | null>>} */
const FILES = {
  svg: (store, run) => asSvg(...stageOf(store, run)),
  png: (store, run) => asPng(...stageOf(store, run), document.createElement('canvas')),
  csv: (_, run) => eventsOf(run),
  bivouac: (store) => new Blob([`${store.state().scenario}\n`], { type: 'text/plain' }),
  py: (store) => new Blob([store.state().program.text], { type: 'text/x-python' }),
};

/** @param {Store} store @param {ExportServices} services @param {() => void} redraw */
export function exportDialog(store, { saved }, redraw) {
  /** What was done last. */
  let status = '';

  /** @param {string} text */
  function report(text) {
    status = text;
    redraw();
  }

  /** @param {string} ending @param {Run} run */
  async function save(ending, run) {
    if (status === t('export-writing')) return;
    report(t('export-writing'));
    const file = `${fileName(titleOf(store.state()))}.${ending}`;
    try {
      const blob = await FILES[ending](store, run);
      if (blob) download(file, blob);
      report(blob ? t('export-done', { file }) + saved : t('export-no-png'));
    } catch {
      report(t('export-failed'));
    }
  }

  return {
    open() {
      status = '';
    },
    body() {
      const run = store.run();
      if (!run) return html`<p>${t('export-no-run')}</p>`;
      const endings = Object.keys(FILES).filter((one) => one !== 'py' || programOf(store.state()));
      return html`${endings.map(
        (ending) => html`<button data-take=${ending} @click=${() => save(ending, run)}
          >${t(`export-file.${ending}`)}</button>`,
      )}
        <p role="status" class="small export-said">${status}</p>`;
    },
  };
}
