// The part of Share that saves files: the stage as a picture, the events as a table, the scenario
// and the program.

import { html } from 'lit';
import { readPalette } from '../../draw/palette.js';
import { t } from '../../i18n/index.js';
import { download, fileName, isFramed, sleep } from '../../platform/browser.js';
import { programOf } from '../../store/state.js';
import { csvOf } from '../../trace/csv.js';
import { atTick } from '../../trace/scenario.js';
import { timeText, titleOf } from '../../ui/names.js';
import { asPng, asSvg } from '../../ui/picture.js';
import { picture } from '../../views/stage/view.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */

const PICTURE_SIZE = { width: 1200, height: 760 };
const PARTS_PER_PAUSE = 8;

/**
 * The stage at this moment, its caption and its colours.
 * @param {Store} store
 * @param {Run} run
 */
function stageOf(store, run) {
  const state = store.state();
  const caption = t('export-caption', {
    title: titleOf(state),
    digest: run.report.digest,
    now: timeText(state.now),
    end: timeText(state.ticks),
  });
  const palette = readPalette(getComputedStyle(document.documentElement));
  const stage = /** @type {Picture} */ (picture(store, PICTURE_SIZE));
  return /** @type {const} */ ([stage, caption, palette]);
}

/**
 * A run can have millions of events, so the page may react in between.
 * @param {Run} run
 */
async function eventsOf({ trace }) {
  /** @type {Blob[]} */
  const blobs = [];
  for (const part of csvOf(trace)) {
    blobs.push(new Blob([part]));
    if (blobs.length % PARTS_PER_PAUSE === 0) await sleep(0);
  }
  return new Blob(blobs, { type: 'text/csv' });
}

/**
 * What can be saved of a run, by the ending of its file. Null: the browser does not allow it.
 * @param {Store} store
 * @returns {Record<string, () => Blob | Promise<Blob | null>>}
 */
function filesOf(store) {
  const [state, run] = [store.state(), store.run()];
  return {
    ...(run && {
      svg: () => asSvg(...stageOf(store, run)),
      png: () => asPng(...stageOf(store, run), document.createElement('canvas')),
      csv: () => eventsOf(run),
    }),
    bivouac: () => new Blob([`${atTick(state.scenario, state.now)}\n`], { type: 'text/plain' }),
    ...(programOf(state) && {
      py: () => new Blob([state.program.text], { type: 'text/x-python' }),
    }),
  };
}

/** A sandbox may forbid downloads, and the page cannot find out. */
const sandboxNote = () => (isFramed() && window.origin === 'null' ? t('file-sandboxed') : '');

/**
 * @param {Store} store
 * @param {() => void} redraw
 * @returns {() => unknown} its template
 */
export function exportPart(store, redraw) {
  /** What was done last. */
  let status = '';

  /** @param {string} text */
  function report(text) {
    status = text;
    redraw();
  }

  /** @param {string} ending */
  async function save(ending) {
    if (status === t('export-writing')) return;
    report(t('export-writing'));
    const file = `${fileName(titleOf(store.state()))}.${ending}`;
    try {
      const blob = await filesOf(store)[ending]();
      if (blob) download(file, blob);
      report(blob ? `${t('export-done', { file })} ${sandboxNote()}` : t('export-no-png'));
    } catch {
      report(t('export-failed'));
    }
  }

  return () =>
    html`<div class="buttons">${Object.keys(filesOf(store)).map(
      (ending) => html`<button data-take=${ending} @click=${() => save(ending)}
      >${t(`export-file.${ending}`)}</button>`,
    )}</div><p role="status" class="small export-said">${status}</p>`;
}
