// The part of Share that saves files: the stage and the open diagram as figures, the events as a
// table, the scenario and the program.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { download, fileName, isFramed, sleep } from '../../platform/browser.js';
import { programOf } from '../../store/state.js';
import { csvOf } from '../../trace/csv.js';
import { atTick } from '../../trace/scenario.js';
import { titleOf } from '../../ui/names.js';
import { asPng, asSvg } from '../../ui/picture.js';
import { figureIn } from '../../ui/view.js';
import { activeView, viewTitle } from '../../views/index.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Offer a file that can be saved
 * @property {string} ending
 * @property {string} [view] of which it is a figure
 * @property {() => Blob | Promise<Blob | null>} make null: the browser does not allow it
 */

const PARTS_PER_PAUSE = 8;

/**
 * @param {string} id of an element
 * @param {string} view the name of what it shows
 * @param {string} link
 * @returns {Offer[]}
 */
function figuresOf(id, view, link) {
  const el = document.getElementById(id);
  const picture = el && figureIn(el)?.();
  if (!picture) return [];
  return [
    { ending: 'svg', view, make: () => asSvg(picture, link) },
    { ending: 'png', view, make: () => asPng(picture) },
  ];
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
 * @param {Store} store
 * @returns {Offer[]}
 */
function textsOf(store) {
  const state = store.state();
  const run = store.run();
  const scenario = () =>
    new Blob([`${atTick(state.scenario, state.now)}\n`], { type: 'text/plain' });
  const program = () => new Blob([state.program.text], { type: 'text/x-python' });
  return [
    ...(run ? [{ ending: 'csv', make: () => eventsOf(run) }] : []),
    { ending: 'bivouac', make: scenario },
    ...(programOf(state) ? [{ ending: 'py', make: program }] : []),
  ];
}

/** A sandbox may forbid downloads, and the page cannot find out. */
const sandboxNote = () => (isFramed() && window.origin === 'null' ? t('file-sandboxed') : '');

/**
 * @param {Store} store
 * @param {() => void} redraw
 * @returns {(link: string) => unknown} its template
 */
export function exportPart(store, redraw) {
  /** What was done last. */
  let status = '';

  /** @param {string} text */
  function report(text) {
    status = text;
    redraw();
  }

  /** @param {Offer} offer */
  async function save({ ending, view = 'stage', make }) {
    if (status === t('export-writing')) return;
    report(t('export-writing'));
    const suffix = view === 'stage' ? '' : `-${view}`;
    const file = `${fileName(titleOf(store.state()))}${suffix}.${ending}`;
    try {
      const blob = await make();
      if (blob) download(file, blob);
      report(blob ? `${t('export-done', { file })} ${sandboxNote()}` : t('export-no-png'));
    } catch {
      report(t('export-failed'));
    }
  }

  /** @param {Offer} offer */
  function button(offer) {
    const { ending, view = 'stage' } = offer;
    const name = view === 'stage' ? t('export-file.stage') : viewTitle(store.state(), view);
    return html`<button data-take=${ending} @click=${() => save(offer)}
      >${t(`export-file.${ending}`, { name })}</button>`;
  }

  return (link) => {
    const diagram = figuresOf('panel-body', activeView(store.state()), link);
    const offers = [...figuresOf('stage', 'stage', link), ...diagram, ...textsOf(store)];
    const hint = diagram.length === 0 ? t('export-open-first') : '';
    return html`<div class="buttons">${offers.map(button)}</div>
      <p role="status" class="small export-said">${status || hint}</p>`;
  };
}
