// The export dialog: every view as a picture, the run as tables, and texts for a citation.

import { html } from 'lit';
import { readPalette } from '../../draw/palette.js';
import { formatNumber, has, t } from '../../i18n/index.js';
import { addressOf } from '../../store/link.js';
import { shareText } from '../../store/share-link.js';
import { programOf } from '../../store/state.js';
import { csvOf, csvOfCells } from '../../trace/csv.js';
import { shortened } from '../../trace/scenario.js';
import { viewsOf, viewTitle } from '../../views/index.js';
import { titleOf } from '../../ui/names.js';
import { asPng, asSvg } from '../../ui/picture.js';
import { fileName, copyText, download, sleep } from '../../platform/browser.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { ExportTable, ViewModule } from '../../views/index.js' */

/**
 * @typedef {object} ExportServices
 * @property {() => string} href the page's address
 * @property {string} saved a note for pages whose downloads may be blocked
 * @property {Document} document
 */
/** @typedef {Record<string, ViewModule>} Modules the loaded views of the run, by name */
/** @typedef {{ store: Store, run: Run, views: Modules, services: ExportServices }} Source */

const PARTS_PER_PAUSE = 8;

/** @param {Store} store @returns {Promise<Modules>} */
async function loadViews(store) {
  const views = viewsOf(store.state());
  const modules = await Promise.all(views.map((view) => view.load()));
  return Object.fromEntries(views.map(({ name }, i) => [name, modules[i]]));
}

/** @param {Source} source @param {ViewModule} view @returns {string} the line under a picture */
function captionOf({ store, run }, view) {
  const state = store.state();
  return (
    view.caption?.(state) ??
    t('export-caption', {
      title: titleOf(state),
      digest: run.report.digest,
      tick: formatNumber(state.t),
      ticks: formatNumber(state.ticks),
    })
  );
}

/** @param {Source} source @param {string} ending @param {Blob} blob @returns {string} a message */
function saveFile({ store, services }, ending, blob) {
  const file = `${fileName(titleOf(store.state()))}${ending}`;
  download(file, blob);
  return t('export-done', { file }) + services.saved;
}

/** @param {Source} source @param {string} name @param {'svg' | 'png'} format
 * @returns {Promise<string>} a message */
async function savePicture(source, name, format) {
  const {
    store,
    views: { [name]: view },
    services: { document },
  } = source;
  const picture = view.picture?.(store, view.pictureSize ?? { width: 900, height: 700 });
  if (!picture)
    return has(`export-nothing.${name}`) ? t(`export-nothing.${name}`) : t('export-failed');
  const palette = readPalette(getComputedStyle(document.documentElement));
  const caption = captionOf(source, view);
  const blob =
    format === 'svg'
      ? asSvg(picture, caption, palette)
      : await asPng(picture, caption, palette, document.createElement('canvas'));
  return blob ? saveFile(source, `-${name}.${format}`, blob) : t('export-no-png');
}

/** @param {Source} source @param {string} ending @param {Iterable<string>} parts
 * @param {string} type @returns {Promise<string>} a message */
async function saveText(source, ending, parts, type) {
  /** @type {Blob[]} */
  const blobs = [];
  for (const part of parts) {
    blobs.push(new Blob([part]));
    if (blobs.length % PARTS_PER_PAUSE === 0) await sleep(0);
  }
  return saveFile(source, ending, new Blob(blobs, { type }));
}

/** The tables of the views, by name. @param {Source} source
 * @returns {Record<string, ExportTable>} */
function tablesOf({ store, run, views }) {
  const all = Object.assign({}, ...Object.values(views).map(({ tables }) => tables));
  return Object.fromEntries(
    /** @type {[string, ExportTable][]} */ (Object.entries(all)).filter(([, table]) =>
      table.has(store.state(), run),
    ),
  );
}

/**
 * Everything that can be saved as data, in order: tables, then the whole run.
 * @param {Source} source
 * @returns {{ name: string, format: string, save: () => Promise<string> }[]}
 */
function dataOf(source) {
  const { store, run, views } = source;
  const csv = (/** @type {string} */ name, /** @type {() => Iterable<string>} */ parts) => ({
    name,
    format: t('export-csv'),
    save: () => saveText(source, `-${name}.csv`, parts(), 'text/csv'),
  });
  return [
    ...Object.entries(tablesOf(source)).map(([name, { cells }]) =>
      csv(name, () => csvOfCells(cells(store.state(), run))),
    ),
    csv('rows', () => csvOf(run.trace, 'rows')),
    csv('messages', () => csvOf(run.trace, 'messages')),
    ...Object.entries(views).flatMap(([name, { text }]) =>
      text
        ? [
            {
              name,
              format: t('export-text'),
              save: () => saveText(source, `-${name}.txt`, text(store, run), 'text/plain'),
            },
          ]
        : [],
    ),
    {
      name: 'trace',
      format: t('export-file'),
      save: async () =>
        saveFile(
          source,
          '.trace',
          new Blob([/** @type {ArrayBuffer} */ (run.trace.rows.time.buffer)]),
        ),
    },
    {
      name: 'scenario',
      format: t('export-file'),
      save: () => saveText(source, '.bivouac', [`${store.state().scenario}\n`], 'text/plain'),
    },
    ...(programOf(store.state())
      ? [
          {
            name: 'python',
            format: t('export-python'),
            save: () => saveText(source, '.py', [store.state().program.text], 'text/x-python'),
          },
        ]
      : []),
  ];
}

/** @param {Source} source */
export function citationOf({ store, run, services }) {
  const state = store.state();
  const link = addressOf(services.href(), shareText(state)) ?? '';
  const { digest } = run.report;
  const scenario = shortened(state.scenario);
  // A link that contains a program is too long for a citation.
  return t('export-cite', {
    title: titleOf(state),
    scenario,
    digest,
    link: scenario === state.scenario ? link : '',
  }).trimEnd();
}

/** @param {Source} source
 * @param {(save: () => Promise<string>) => () => void} onClick */
function pictureList(source, onClick) {
  const names = Object.entries(source.views)
    .filter(([, { picture, hasPicture }]) => picture && (hasPicture?.(source.store) ?? true))
    .map(([name]) => name);
  return html`<section class="export-part"><h3>${t('export-pictures')}</h3>
    <p class="small quiet">${t('export-pictures-note')}</p>
    ${names.map(
      (name) => html`<div class="export-line"><span>${viewTitle(name)}</span>
      ${
        /** @type {const} */ (['svg', 'png']).map(
          (format) => html`<button
        aria-label=${t('export-save', { form: t(`export-format.${format}`), what: viewTitle(name) })} data-take="${name}-${format}"
        @click=${onClick(() => savePicture(source, name, format))}>${t(`export-format.${format}`)}</button>`,
        )
      }
    </div>`,
    )}</section>`;
}

/** @param {Source} source
 * @param {(save: () => Promise<string>) => () => void} onClick */
function dataList(source, onClick) {
  return html`<section class="export-part"><h3>${t('export-data')}</h3>
    <p class="small quiet">${t('export-data-note')}</p>
    ${dataOf(source).map(({ name, format, save }) => {
      const title = t(`export-table.${name}`);
      return html`<div class="export-line"><span>${title}</span><button
        aria-label=${t('export-save', { form: format, what: title })} data-take=${name} @click=${onClick(save)}>${
          format
        }</button></div>`;
    })}</section>`;
}

/** @param {string} citation @param {(text: string) => () => void} copy */
const citationPart = (citation, copy) => html`<section class="export-part">
  <h3>${t('export-citation')}</h3>
  <div class="export-line"><span class="export-text">${citation}</span>
    <button aria-label="${t('export-copy')}: ${t('export-citation')}" data-copy="citation"
      @click=${copy(citation)}>${t('export-copy')}</button></div></section>`;

/**
 * @param {Store} store
 * @param {ExportServices} services
 * @param {() => void} redraw
 */
export function exportDialog(store, services, redraw) {
  /** The dialog waits for these, so no button moves later. @type {Modules | null} */
  let views = null;
  /** What was done last; `text` is what could not be copied.
   * @type {{ text: string, status: string | null }} */
  let last = { text: '', status: null };

  /** @param {string | null} status @param {string} [text] */
  function report(status, text = '') {
    last = { text, status };
    redraw();
  }
  /** @param {() => Promise<string>} save */
  const saving = (save) => async () => {
    if (last.status === t('export-writing')) return;
    report(t('export-writing'));
    report(await save().catch(() => t('export-failed')));
  };
  /** @param {string} text */
  const copying = (text) => async () => {
    const copied = await copyText(text);
    report(copied ? t('export-copied') : t('export-not-copied'), copied ? '' : text);
  };

  return {
    async open() {
      last = { text: '', status: null };
      views = null;
      views = await loadViews(store);
      redraw();
    },
    body() {
      const run = store.run();
      if (!run) return html`<p>${t('export-no-run')}</p>`;
      if (!views) return null;
      const source = { store, run, views, services };
      return html`${pictureList(source, saving)}${dataList(source, saving)}
        ${citationPart(citationOf(source), copying)}
        <p role="status" class="small export-said">${last.status}</p>
        ${
          last.text
            ? html`<textarea class="field" readonly rows="3" .value=${last.text}
          aria-label=${t('export-not-copied')}></textarea>`
            : null
        }`;
    },
  };
}
