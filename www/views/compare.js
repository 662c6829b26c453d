// Compares two runs at the same moment: the stage of the second run, the first event that differs,
// and whether one node could tell the two runs apart by its messages.

import { html } from 'lit';
import { capitalize, t } from '../i18n/index.js';
import { linkText, readLink } from '../store/link.js';
import { firstDifference, inboxes } from '../trace/compare.js';
import { memoizeLast } from '../trace/memoize.js';
import { changedKeys, paramsOf, shortened, withParams } from '../trace/scenario.js';
import { valueName } from '../trace/votes.js';
import { eventSentence } from '../ui/events.js';
import * as icons from '../ui/icons.js';
import { nodeNamesOf, titleOf } from '../ui/names.js';
import { letterLabel } from '../ui/values.js';
import { defineView, inputValue } from '../ui/view.js';
import * as stage from './stage/view.js';

/** @import { Size } from '../draw/pen.js' */
/** @import { Valid } from '../pkg/types.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { State } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Difference, MessagePair } from '../trace/compare.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Picture } from '../ui/picture.js' */
/** @import { Mount } from '../ui/view.js' */
/** @import { ViewServices } from './index.js' */

export const pictureSize = { width: 1600, height: 700 };

const differenceOf = memoizeLast((/** @type {Run} */ here, /** @type {Run} */ there) =>
  firstDifference(here.trace, there.trace),
);

const PAIRS_MAX = 60;
/** In px, for the export: the space between the two pictures, and the space above them. */
const GAP = 24;
const HEAD = 36;

/** The store for the second run's stage: it has the second run, but the same moment and selection.
 * @param {Store} store @returns {Store} */
function otherStore(store) {
  return {
    ...store,
    run: store.otherRun,
    state: () => {
      const state = store.state();
      const onlyNode = (/** @type {State['hover']} */ target) =>
        target?.kind === 'node' && target.id < (store.otherRun()?.trace.header.n ?? 0)
          ? target
          : null;
      return {
        ...state,
        why: null,
        hover: onlyNode(state.hover),
        selection: onlyNode(state.selection),
        names: state.compare.preview?.valid?.names ?? [],
      };
    },
    dispatch: (action) => {
      if (!('target' in action) || action.target?.kind !== 'message') store.dispatch(action);
    },
  };
}

/** @param {Store} store @returns {boolean} whether there is a second run */
export const hasPicture = (store) => store.otherRun() !== null;

/** Both stages at the moment shown, side by side.
 * @param {Store} store @param {Size} size @returns {Picture | null} */
export function picture(store, { width, height }) {
  const half = { width: (width - GAP) / 2, height };
  if (!store.otherRun()) return null;
  const [here, there] = [stage.picture(store, half), stage.picture(otherStore(store), half)];
  if (!here || !there) return null;
  const title = titleOf({ ...store.state(), preview: store.state().compare.preview });
  const size = { width, height: height + HEAD };
  return {
    size,
    draw: (pen) => {
      [
        [t('compare-this-run'), titleOf(store.state())],
        [t('compare-other-run'), title],
      ].forEach(([side, name], i) =>
        pen.text(`${side}: ${name}`, 16 + i * (half.width + GAP), 24, 'heading'),
      );
      pen.group({ y: HEAD }, () => here.draw(pen));
      pen.group({ x: half.width + GAP, y: HEAD }, () => there.draw(pen));
      pen
        .move(width / 2, 12)
        .line(width / 2, size.height - 12)
        .paint('grid');
    },
  };
}

/** @param {Store} store @param {ViewServices} services */
function choices(store, { commands: { compareWith, randomSeed }, galleryEntries }) {
  const { compare, scenario, preview } = store.state();
  const valid = preview?.valid;
  if (!valid) return html`<p class="quiet pad">${t('panel-no-run')}</p>`;
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const field = /** @type {HTMLInputElement} */ (
      /** @type {HTMLFormElement} */ (event.target).elements.namedItem('other')
    );
    const written = field.value.trim();
    const { text } = readLink(
      written.includes('#') || written.includes('?s=') ? written : `#${written}`,
    );
    if (text) compareWith(text);
  };
  return html`<article class="card compare-choices"><h2>${t('view-compare')}</h2>
    <p class="role">${t('compare-intro')}</p>
    <div class="presets">${presetsOf(scenario, valid).map(
      ([name, text]) => html`
      <button data-preset=${name} @click=${() => compareWith(text)}>${t(
        `compare-presets.${name}`,
      )}</button>`,
    )}
      <button data-preset="seed" @click=${async () =>
        compareWith(
          withSeed(scenario, await randomSeed()),
        )}>${t('compare-presets.seed')}</button></div>
    <label class="field-row"><span>${t('compare-gallery')}</span>
      <select class="field" @change=${(/** @type {Event} */ event) =>
        compareWith(inputValue(event))}>
        <option value="" disabled selected>${t('compare-choose')}</option>
        ${galleryEntries.map(({ title, text }) => html`<option value=${text}>${title}</option>`)}
      </select></label>
    <form class="field-row" @submit=${submit}><label for="other-text">${t('compare-link')}</label>
      <span class="copy-row"><input class="field" id="other-text" name="other" required
        spellcheck="false" autocomplete="off"><button>${t('compare-compare')}</button></span></form>
    ${
      compare.phase === 'running'
        ? html`<p class="quiet" role="status">${t('compare-running')}</p>`
        : null
    }
    ${compare.phase === 'failed' ? html`<p class="lie" role="alert">${compare.message}</p>` : null}
  </article>`;
}

/** @param {Run} run @param {number} row @param {boolean} there */
function side(run, row, there) {
  if (!there) return html`<span class="event-text quiet">${t('compare-over')}</span>`;
  return eventSentence(run, row);
}

/** A sentence for two runs without a different event: their rules may still count the reports
 * differently. @param {State} state */
function noDifferenceText({ preview, compare }) {
  const [one, other] = [preview?.valid, compare.preview?.valid];
  const m = one?.m ?? 0;
  return m > 0 && differInRule(one, other) ? t('compare-same-counted', { m }) : t('compare-same');
}

/** @param {Store} store @param {Run} here @param {Run} there @param {Difference | null} found */
function differencePart(store, here, there, found) {
  if (!found) {
    return html`<section class="part"><h3>${t('compare-first')}</h3>
      <p class="small same">${noDifferenceText(store.state())}</p></section>`;
  }
  const { t: tick, row } = found;
  return html`<section class="part" data-difference=${tick}><h3>${t('compare-first')}</h3>
    <p><button class="plain link" @click=${() => store.dispatch({ type: 'seek', t: tick })}>${t('compare-at', { tick })}</button></p>
    <dl class="sides"><dt>${t('compare-this-run')}</dt><dd>${side(here, row, found.here)}</dd>
      <dt>${t('compare-other-run')}</dt><dd>${side(there, row, found.there)}</dd></dl></section>`;
}

/** The selected node, if both runs have it. @param {State} state @param {Run} here
 * @param {Run} there @returns {number} */
function observerPart({ selection }, here, there) {
  const both = Math.min(here.trace.header.n, there.trace.header.n);
  if (selection?.kind === 'node' && selection.id < both) return selection.id;
  return here.trace.header.commander === 0 && both > 1 ? 1 : 0;
}

/** @param {Store} store @param {Run} here @param {Run} there */
function viewPart(store, here, there) {
  const state = store.state();
  const node = observerPart(state, here, there);
  const nodeNames = nodeNamesOf(here.trace.header);
  const pairs = inboxes(here, there, node, state.t);
  const differing = pairs.filter((pair) => pair.here !== pair.there).length;
  const both = Math.min(here.trace.header.n, there.trace.header.n);
  const who = nodeNames.name(node);
  const shown = pairs.slice(-PAIRS_MAX).reverse();
  return html`<section class="part" data-alike=${differing === 0 ? 'yes' : 'no'}>
    <h3>${t('compare-observer')}</h3>
    <label class="field-row"><span>${t('compare-whose')}</span><select class="field"
      @change=${(/** @type {Event} */ event) =>
        store.dispatch({
          type: 'select',
          target: {
            kind: 'node',
            id: Number(inputValue(event)),
          },
        })}>
      ${Array.from(
        { length: both },
        (_, id) => html`<option value=${id}
        .selected=${id === node}>${capitalize(nodeNames.name(id))}</option>`,
      )}</select></label>
    <p class=${differing === 0 ? 'alike' : ''}>${
      differing === 0
        ? t('compare-alike', { who, count: pairs.length })
        : t('compare-unlike', { who, count: differing, all: pairs.length })
    }</p>
    <dl class="facts"><div class="fact"><dt>${t('compare-holds')}</dt><dd>${held(
      here,
      state.t,
      node,
    )} · ${held(there, state.t, node)}</dd></div></dl>
    ${
      shown.length === 0
        ? null
        : html`<table class="tally received">
      <caption class="unseen">${t('compare-table')}</caption>
      <thead><tr><th scope="col">${t('compare-path')}</th><th scope="col">${t('compare-this-run')}</th>
        <th scope="col">${t('compare-other-run')}</th></tr></thead>
      <tbody>${shown.map(pairRow)}</tbody></table>`
    }
    ${
      shown.length < pairs.length
        ? html`<p class="small quiet">${t('compare-more', { count: pairs.length - shown.length })}</p>`
        : null
    }</section>`;
}

/** @param {Run} run @param {number} tick @param {number} node */
function held({ trace: { header }, index }, tick, node) {
  return letterLabel(valueName(header, index.valueHeld(tick, node)), t('compare-nothing'));
}

/** @param {MessagePair} pair */
function pairRow({ way: path, round, here, there }) {
  const value = (/** @type {string | null} */ one) =>
    one === null ? html`<span class="quiet">${t('compare-nothing')}</span>` : letterLabel(one);
  return html`<tr class=${here === there ? '' : 'unlike'}><th scope="row">${
    path.length > 1 ? path.join(' › ') : `${path[0]} · ${t('compare-round')} ${round}`
  }</th>
    <td>${value(here)}</td><td>${value(there)}</td></tr>`;
}

/** @type {Mount<ViewServices>} */
export const mount = defineView(({ store }, services) => {
  const stageBox = Object.assign(document.createElement('div'), {
    className: 'compare-other-stage',
  });
  /** @type {(() => void) | null} */
  let unmountStage = null;
  function removeStage() {
    unmountStage?.();
    unmountStage = null;
  }
  return {
    reads: ['t', 'phase', 'compare', 'selection', 'preview'],
    render({ compare }) {
      const [here, there] = [store.run(), store.otherRun()];
      if (compare.phase !== 'ready' || !here || !there) return choices(store, services);
      return html`<div class="compare">${headOf(store, services.commands)}${stageBox}
        <article class="card">${differencePart(store, here, there, differenceOf(here, there))}
          ${viewPart(store, here, there)}</article></div>`;
    },
    updated() {
      if (stageBox.isConnected) {
        unmountStage ??= stage.mount(stageBox, otherStore(store), { prefix: 'other-node' });
      } else removeStage();
    },
    dispose: removeStage,
  };
});

/** The parameters that differ in the second scenario. @param {Store} store @returns {string} */
function changesOf(store) {
  const { scenario, compare } = store.state();
  const other = compare.preview?.valid?.scenario ?? '';
  const params = paramsOf(other);
  return changedKeys(scenario, other)
    .filter((key) => key in params && key !== 'at' && key !== 'title')
    .map((key) => shortened(withParams('', { [key]: params[key] })))
    .join(' ');
}

/** @param {Store} store @param {Commands} commands */
function headOf(store, { openRun, endComparison }) {
  const { compare, t: tick } = store.state();
  const title = titleOf({ ...store.state(), preview: compare.preview });
  const text = linkText({
    ...store.state(),
    scenario: compare.preview?.valid?.scenario ?? '',
    t: tick,
  });
  return html`<div class="canvas-tools"><p><span class="small quiet">${t('compare-other')}</span><br>
    <b data-other>${title}</b><br><code class="changes">${changesOf(store)}</code></p>
    <span class="zooms">
    <button @click=${() => openRun(text)}>${t('compare-open')}</button>
    <button class="icon-only" aria-label=${t('compare-close')} title=${t('compare-close')}
      @click=${endComparison}>${icons.close}</button></span></div>`;
}

/** @typedef {'rule' | 'order' | 'commander' | 'loyal' | 'updates'} Preset */

/** Whether two runs of generals use different rules to count the reports.
 * @param {Valid | null | undefined} one @param {Valid | null | undefined} other */
export const differInRule = (one, other) =>
  one?.capabilities.commander &&
  other?.capabilities.commander &&
  one.values.rule !== other.values.rule;

/** The same with other chance. Faults are left out: they fit only one run.
 * @param {string} scenario @param {string} seed */
export const withSeed = (scenario, seed) => withParams(scenario, { title: null, seed, do: null });

/**
 * @param {string} scenario @param {Valid} valid
 * @returns {[Preset, string][]} each with its text
 */
export function presetsOf(scenario, { capabilities, values, bad, n, m }) {
  const depth = m === null ? null : String(m);
  const but = (/** @type {Record<string, string | null>} */ changes) =>
    withParams(scenario, { title: null, ...changes });
  const loyal = { t: '0', bad: null, t_pm: null, pick: null, adv: null, say: null, do: null };
  /** @type {[Preset, string][]} */
  const found = [];
  if (capabilities.commander) {
    found.push(['rule', but({ rule: values.rule === 'flat' ? 'recursive' : 'flat' })]);
    if (values.order !== 'random') {
      found.push(['order', but({ order: values.order === 'a' ? 'r' : 'a' })]);
    }
    if (n > 1 && !bad.includes(0)) {
      found.push(['commander', but({ ...loyal, t: null, bad: '0', adv: 'split', m: depth })]);
    }
  }
  if (values.update !== undefined) {
    found.push([
      'updates',
      but({ do: null, update: values.update === 'sync' ? 'in_place' : 'sync' }),
    ]);
  }
  if (bad.length > 0) {
    found.push(['loyal', but({ ...loyal, ...(capabilities.commander ? { m: depth } : {}) })]);
  }
  return found;
}
