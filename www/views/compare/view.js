// Compares two runs at the same moment: the stage of the second run, the first event that differs,
// and whether one node could tell the two runs apart by its messages.

import { html, render } from 'lit';
import { nodeNamesOf, titleOf } from '../../ui/node-names.js';
import { eventSentence } from '../../ui/events.js';
import * as icons from '../../ui/icons.js';
import { voteWord } from '../../ui/value.js';
import { linkText, readLink } from '../../store/link.js';
import { factsOf } from '../../explain/event-facts.js';
import { differInRule, presetsOf, withSeed } from './presets.js';
import { shortened } from '../../trace/scenario.js';
import { strings } from '../../i18n/strings.js';
import { firstDifference, inboxes } from '../../trace/compare.js';
import { keepLast } from '../../trace/memoize.js';
import { valueName } from '../../trace/votes.js';
import * as stage from '../stage/view.js';
import { defineView } from '../../ui/view.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Difference, MessagePair } from '../../trace/compare.js' */
/** @import { ViewServices } from '../index.js' */
/** @import { Mount } from '../../ui/view.js' */

export const pictureSize = { width: 1600, height: 700 };

const differenceOf = keepLast((/** @type {Run} */ here, /** @type {Run} */ there) =>
  firstDifference(here.trace, there.trace),
);

const words = strings.comparison;
const PAIRS_MAX = 60;
/** In px, for the export: the space between the two pictures, and the space above them. */
const GAP = 24;
const HEAD = 36;

/** The store for the second run's stage: it has the second run, but the same moment and selection.
 * @param {Store} store @returns {Store} */
function otherStore(store) {
  return {
    ...store,
    run: store.other,
    state: () => {
      const state = store.state();
      const onlyNode = (/** @type {State['hover']} */ pick) =>
        pick?.kind === 'node' && pick.id < (store.other()?.trace.header.n ?? 0) ? pick : null;
      return {
        ...state,
        why: null,
        hover: onlyNode(state.hover),
        selection: onlyNode(state.selection),
        names: state.compare.preview?.valid?.names ?? [],
      };
    },
    dispatch: (action) => {
      if (!('pick' in action) || action.pick?.kind !== 'message') store.dispatch(action);
    },
  };
}

/** @param {Store} store @returns {boolean} whether there is a second run */
export const hasPicture = (store) => store.other() !== null;

/** Both stages at the moment shown, side by side.
 * @param {Store} store @param {Size} size @returns {Picture | null} */
export function picture(store, { width, height }) {
  const half = { width: (width - GAP) / 2, height };
  if (!store.other()) return null;
  const [here, there] = [stage.picture(store, half), stage.picture(otherStore(store), half)];
  if (!here || !there) return null;
  const title = titleOf({ ...store.state(), preview: store.state().compare.preview });
  const size = { width, height: height + HEAD };
  return {
    size,
    draw: (pen) => {
      [
        [words.here, titleOf(store.state())],
        [words.there, title],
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
  if (!valid) return html`<p class="quiet pad">${strings.noRun}</p>`;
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
  return html`<article class="card compare-choices"><h2>${strings.views.compare}</h2>
    <p class="role">${words.intro}</p>
    <div class="presets">${presetsOf(scenario, valid).map(
      ([name, text]) => html`
      <button data-preset=${name} @click=${() => compareWith(text)}>${
        words.presets[name]
      }</button>`,
    )}
      <button data-preset="seed" @click=${async () =>
        compareWith(withSeed(scenario, await randomSeed()))}>${words.presets.seed}</button></div>
    <label class="field-row"><span>${words.gallery}</span>
      <select class="field" @change=${(/** @type {Event} */ event) =>
        compareWith(/** @type {HTMLSelectElement} */ (event.target).value)}>
        <option value="" disabled selected>${words.choose}</option>
        ${galleryEntries.map(({ title, text }) => html`<option value=${text}>${title}</option>`)}
      </select></label>
    <form class="field-row" @submit=${submit}><label for="other-text">${words.link}</label>
      <span class="copy-row"><input class="field" id="other-text" name="other" required
        spellcheck="false" autocomplete="off"><button>${words.compare}</button></span></form>
    ${
      compare.phase === 'running' ? html`<p class="quiet" role="status">${words.running}</p>` : null
    }
    ${compare.phase === 'failed' ? html`<p class="lie" role="alert">${compare.message}</p>` : null}
  </article>`;
}

/** @param {Run} run @param {number} row @param {boolean} there */
function side(run, row, there) {
  if (!there) return html`<span class="event-text quiet">${words.over}</span>`;
  return eventSentence(factsOf(run, row), run);
}

/** A sentence for two runs without a different event: their rules may still count the reports
 * differently. @param {State} state */
function sameness({ preview, compare }) {
  const [one, other] = [preview?.valid, compare.preview?.valid];
  const m = one?.m ?? 0;
  return m > 0 && differInRule(one, other) ? words.sameCounted(m) : words.same;
}

/** @param {Store} store @param {Run} here @param {Run} there @param {Difference | null} found */
function differencePart(store, here, there, found) {
  if (!found) {
    return html`<section class="part"><h3>${words.first}</h3><p class="small same">${sameness(
      store.state(),
    )}</p></section>`;
  }
  const { t, row } = found;
  return html`<section class="part" data-difference=${t}><h3>${words.first}</h3>
    <p><button class="plain link" @click=${() => store.dispatch({ type: 'seek', t })}>${words.at(
      t,
    )}</button></p>
    <dl class="sides"><dt>${words.here}</dt><dd>${side(here, row, found.here)}</dd>
      <dt>${words.there}</dt><dd>${side(there, row, found.there)}</dd></dl></section>`;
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
  const unlike = pairs.filter((pair) => pair.here !== pair.there).length;
  const both = Math.min(here.trace.header.n, there.trace.header.n);
  const who = nodeNames.name(node);
  const shown = pairs.slice(-PAIRS_MAX).reverse();
  return html`<section class="part" data-alike=${unlike === 0 ? 'yes' : 'no'}>
    <h3>${words.view}</h3>
    <label class="field-row"><span>${words.whose}</span><select class="field"
      @change=${(/** @type {Event} */ event) =>
        store.dispatch({
          type: 'select',
          pick: {
            kind: 'node',
            id: Number(/** @type {HTMLSelectElement} */ (event.target).value),
          },
        })}>
      ${Array.from(
        { length: both },
        (_, id) => html`<option value=${id}
        .selected=${id === node}>${strings.capital(nodeNames.name(id))}</option>`,
      )}</select></label>
    <p class=${unlike === 0 ? 'alike' : ''}>${
      unlike === 0 ? words.alike(who, pairs.length) : words.unlike(who, unlike, pairs.length)
    }</p>
    <dl class="facts"><div class="fact"><dt>${words.holds}</dt><dd>${held(
      here,
      state.t,
      node,
    )} · ${held(there, state.t, node)}</dd></div></dl>
    ${
      shown.length === 0
        ? null
        : html`<table class="tally received">
      <caption class="unseen">${words.table}</caption>
      <thead><tr><th scope="col">${words.way}</th><th scope="col">${words.here}</th>
        <th scope="col">${words.there}</th></tr></thead>
      <tbody>${shown.map(pairRow)}</tbody></table>`
    }
    ${
      shown.length < pairs.length
        ? html`<p class="small quiet">${words.more(pairs.length - shown.length)}</p>`
        : null
    }</section>`;
}

/** @param {Run} run @param {number} t @param {number} node */
function held({ trace: { header }, index }, t, node) {
  return voteWord(valueName(header, index.valueHeld(t, node)), words.nothing);
}

/** @param {MessagePair} pair */
function pairRow({ way, round, here, there }) {
  const value = (/** @type {string | null} */ one) =>
    one === null ? html`<span class="quiet">${words.nothing}</span>` : voteWord(one);
  return html`<tr class=${here === there ? '' : 'unlike'}><th scope="row">${
    way.length > 1 ? way.join(' › ') : `${way[0]} · ${words.round} ${round}`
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
      const [here, there] = [store.run(), store.other()];
      if (compare.phase !== 'ready' || !here || !there) return choices(store, services);
      return html`<div class="compare">${headOf(store, services.commands)}${stageBox}
        <article class="card">${differencePart(store, here, there, differenceOf(here, there))}
          ${viewPart(store, here, there)}</article></div>`;
    },
    updated() {
      if (stageBox.isConnected) {
        unmountStage ??= stage.mount(stageBox, otherStore(store), { prefix: 'other-camp' });
      } else removeStage();
    },
    dispose: removeStage,
  };
});

/** The parameters that differ in the second scenario. @param {Store} store @returns {string} */
function changesOf(store) {
  const { scenario, compare } = store.state();
  const own = new Set(scenario.split('&'));
  const other = (compare.preview?.valid?.scenario ?? '').split('&');
  return other
    .filter((pair) => !own.has(pair) && !/^(at|title)=/.test(pair))
    .map(shortened)
    .join(' ');
}

/** @param {Store} store @param {Commands} commands */
function headOf(store, { openRun, endComparison }) {
  const { compare, t } = store.state();
  const title = titleOf({ ...store.state(), preview: compare.preview });
  const text = linkText({ ...store.state(), scenario: compare.preview?.valid?.scenario ?? '', t });
  return html`<div class="canvas-tools"><p><span class="small quiet">${words.other}</span><br>
    <b data-other>${title}</b><br><code class="changes">${changesOf(store)}</code></p>
    <span class="zooms">
    <button @click=${() => openRun(text)}>${words.open}</button>
    <button class="icon-only" aria-label=${words.close} title=${words.close}
      @click=${endComparison}>${icons.close}</button></span></div>`;
}
