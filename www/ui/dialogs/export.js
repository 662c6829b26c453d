// The export dialog: every view as a picture, the run as tables, and texts for a citation.

import { html } from 'lit';
import { addressOf } from '../../store/link.js';
import { programOf } from '../../store/state.js';
import { shortened } from '../../trace/scenario.js';
import { shareText } from '../../store/share-link.js';
import { readPalette } from '../../draw/palette.js';
import { strings } from '../../i18n/strings.js';
import { csvOf, csvOfCells } from '../../trace/csv.js';
import { viewsOf, viewTitle } from '../../views/index.js';
import { titleOf } from '../node-names.js';
import { asPng, asSvg } from '../picture.js';
import { fileName } from '../save-file.js';
import { batchTables } from './batch-tables.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { ExportTable, ViewModule } from '../../views/index.js' */
/** @import { Save } from '../save-file.js' */

/**
 * @typedef {object} ExportServices
 * @property {() => string} href the page's address
 * @property {(text: string) => Promise<boolean>} copyText
 * @property {Save} save
 * @property {string} saved a note for pages whose downloads may be blocked
 * @property {Document} document
 * @property {() => Promise<void>} pause lets the page react between two parts of a long file
 */
/** @typedef {Record<string, ViewModule>} Modules the loaded views of the run, by name */
/** @typedef {{ store: Store, run: Run, views: Modules, services: ExportServices }} Source */

const words = strings.exportDialog;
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
    words.caption({
      title: titleOf(state),
      digest: run.report.digest,
      t: strings.number(state.t),
      ticks: strings.number(state.ticks),
    })
  );
}

/** @param {Source} source @param {string} ending @param {Blob} blob @returns {string} a message */
function saveFile({ store, services }, ending, blob) {
  const file = `${fileName(titleOf(store.state()))}${ending}`;
  services.save(file, blob);
  return words.done(file) + services.saved;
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
  if (!picture) return words.nothing[name] ?? words.failed;
  const palette = readPalette(getComputedStyle(document.documentElement));
  const caption = captionOf(source, view);
  const blob =
    format === 'svg'
      ? asSvg(picture, caption, palette)
      : await asPng(picture, caption, palette, document.createElement('canvas'));
  return blob ? saveFile(source, `-${name}.${format}`, blob) : words.noPng;
}

/** @param {Source} source @param {string} ending @param {Iterable<string>} parts
 * @param {string} type @returns {Promise<string>} a message */
async function saveText(source, ending, parts, type) {
  /** @type {Blob[]} */
  const blobs = [];
  for (const part of parts) {
    blobs.push(new Blob([part]));
    if (blobs.length % PARTS_PER_PAUSE === 0) await source.services.pause();
  }
  return saveFile(source, ending, new Blob(blobs, { type }));
}

/** The tables of the views and of many runs, by name. @param {Source} source
 * @returns {Record<string, ExportTable>} */
function tablesOf({ store, run, views }) {
  const all = Object.assign({}, ...Object.values(views).map(({ tables }) => tables), batchTables);
  return Object.fromEntries(
    /** @type {[string, ExportTable][]} */ (Object.entries(all)).filter(([, table]) =>
      table.has(run, store.state()),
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
    format: words.csv,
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
              format: words.text,
              save: () => saveText(source, `-${name}.txt`, text(store, run), 'text/plain'),
            },
          ]
        : [],
    ),
    {
      name: 'trace',
      format: words.file,
      save: async () =>
        saveFile(
          source,
          '.trace',
          new Blob([/** @type {ArrayBuffer} */ (run.trace.rows.time.buffer)]),
        ),
    },
    {
      name: 'scenario',
      format: words.file,
      save: () => saveText(source, '.bivouac', [`${store.state().scenario}\n`], 'text/plain'),
    },
    ...(programOf(store.state())
      ? [
          {
            name: 'python',
            format: words.python,
            save: () => saveText(source, '.py', [store.state().program.text], 'text/x-python'),
          },
        ]
      : []),
  ];
}

/** @param {Source} source */
export function quotes({ store, run, services }) {
  const state = store.state();
  const link = addressOf(services.href(), shareText(state)) ?? '';
  const { digest } = run.report;
  const scenario = shortened(state.scenario);
  // A link that contains a program is too long for a citation.
  const citation = words
    .cite({
      title: titleOf(state),
      scenario,
      digest,
      link: scenario === state.scenario ? link : '',
    })
    .trimEnd();
  return { link, digest, citation };
}

/** @param {Source} source
 * @param {(save: () => Promise<string>) => () => void} onClick */
function pictureList(source, onClick) {
  const names = Object.entries(source.views)
    .filter(([, { picture, hasPicture }]) => picture && (hasPicture?.(source.store) ?? true))
    .map(([name]) => name);
  return html`<section class="export-part"><h3>${words.pictures}</h3>
    <p class="small quiet">${words.picturesNote}</p>
    ${names.map(
      (name) => html`<div class="export-line"><span>${viewTitle(name)}</span>
      ${
        /** @type {const} */ (['svg', 'png']).map(
          (format) => html`<button
        aria-label=${words.take(words[format], viewTitle(name))} data-take="${name}-${format}"
        @click=${onClick(() => savePicture(source, name, format))}>${words[format]}</button>`,
        )
      }
    </div>`,
    )}</section>`;
}

/** @param {Source} source
 * @param {(save: () => Promise<string>) => () => void} onClick */
function dataList(source, onClick) {
  return html`<section class="export-part"><h3>${words.data}</h3>
    <p class="small quiet">${words.dataNote}</p>
    ${dataOf(source).map(({ name, format, save }) => {
      const title = words.table[name] ?? name;
      return html`<div class="export-line"><span>${title}</span><button
        aria-label=${words.take(format, title)} data-take=${name} @click=${onClick(save)}>${
          format
        }</button></div>`;
    })}</section>`;
}

/** @param {ReturnType<typeof quotes>} texts @param {(text: string) => () => void} copy */
function quoteList(texts, copy) {
  return html`<section class="export-part"><h3>${words.words}</h3>
    ${
      /** @type {const} */ (['link', 'digest', 'citation'])
        .filter((name) => texts[name])
        .map(
          (name) => html`<div class="export-line"><span>${words[name]}
        <span class="export-text">${texts[name]}</span></span><button
        aria-label="${words.copy}: ${words[name]}" data-copy=${name}
        @click=${copy(texts[name])}>${words.copy}</button></div>`,
        )
    }</section>`;
}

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
    if (last.status === words.writing) return;
    report(words.writing);
    report(await save().catch(() => words.failed));
  };
  /** @param {string} text */
  const copying = (text) => async () => {
    const copied = await services.copyText(text);
    report(copied ? words.copied : words.notCopied, copied ? '' : text);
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
      if (!run) return html`<p>${words.noRun}</p>`;
      if (!views) return null;
      const source = { store, run, views, services };
      // The data show who the traitors are.
      const hidden = store.state().hideTraitors;
      return html`${pictureList(source, saving)}${
        hidden
          ? html`<p>${words.hidden}</p>`
          : html`${dataList(source, saving)}${quoteList(quotes(source), copying)}`
      }
        <p role="status" class="small export-said">${last.status}</p>
        ${
          last.text
            ? html`<textarea class="field" readonly rows="3" .value=${last.text}
          aria-label=${words.notCopied}></textarea>`
            : null
        }`;
    },
  };
}
