// The "Blocks" view shows a few consecutive blocks with their real hashes and nonces. Each block is
// a card that the user can edit and mine again.

import { html } from 'lit';
import { live } from 'lit/directives/live.js';
import { t } from '../../../i18n/index.js';
import { copyText } from '../../../platform/browser.js';
import { noticeAction } from '../../../store/state.js';
import { memoize } from '../../../trace/memoize.js';
import { button, disclosure } from '../../../ui/buttons.js';
import { dropDown, selectOptions } from '../../../ui/setting-fields.js';
import { defineView, withInputValue } from '../../../ui/view.js';
import { noRunNote } from '../../../views/placeholder.js';
import { chainOf } from '../chain.js';
import { BlockCopy, commandFor, NONCE_MAX } from './editable-copy.js';
import { selectExcerpt, HASHED_HEIGHT_MAX, blockLabels, shortHash } from './excerpt.js';

/** @import { Store } from '../../../store/store.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Block } from '../chain.js' */
/** @import { Flaw } from './editable-copy.js' */

/** @typedef {{ store: Store, run: Run, copy: BlockCopy, flaws: Map<number, Flaw> }} Context */

/**
 * A hash with its leading zeros in bold. Its last digits choose a tint other than red, so that
 * equal hashes look alike.
 * @param {string} hash
 */
function hashChip(hash) {
  const [, zeros, rest] = /^(0*)(.*)/.exec(shortHash(hash)) ?? [];
  return html`<code class="hash" .style=${`--hue: ${50 + parseInt(hash.slice(-2), 16)}`} title=${hash}
    ><b>${zeros}</b>${rest}</code>`;
}

/**
 * @param {string} name
 * @param {string} value
 * @param {(value: string) => unknown} change
 * @param {boolean} [isInvalid]
 */
const field = (name, value, change, isInvalid = false) =>
  html`<label class="block-${name}"><span>${t(`hashes-field.${name}`)}</span><input class="field"
    aria-label=${t(`hashes-field.${name}`)} autocomplete="off" spellcheck="false"
    aria-invalid=${isInvalid} .value=${live(value)} @input=${withInputValue(change)}></label>`;

/**
 * The command that hashes a block's line, and the whole hash that it prints.
 * @param {Store} store
 * @param {import('../../../pkg/types.js').HashedBlock} hashed
 */
function hashCommandHint(store, { line, hash }) {
  const command = commandFor(line);
  const copy = async () =>
    store.dispatch(
      noticeAction('COPIED', t('hashes-copied', { isCopied: await copyText(command) })),
    );
  return disclosure(
    t('hashes-verify'),
    html`<kbd>${command}</kbd>
    <samp>${hash}</samp>${button('copy-command', t('hashes-copy'), copy)}`,
  );
}

/**
 * Where the arrow to its parent leaves a card, in percent of its edge; 0 if the parent is not
 * next to the card.
 * @param {Block[]} level the one or two blocks of a height
 * @param {number} lane the card's index in `level`
 * @param {Block[]} [previousLevel] the blocks of the previous height
 */
function arrowPosition(level, lane, previousLevel = []) {
  const parentLane = previousLevel.findIndex(({ position }) => position === level[lane].parent);
  if (parentLane < 0) return 0;
  if (level.length < previousLevel.length) return 25 + 50 * parentLane;
  return previousLevel.length === 1 || parentLane === lane ? 50 : 0;
}

/**
 * @param {Context} context
 * @param {Block} block
 * @param {number} arrow from `arrowPosition`
 */
function card({ store, run, copy, flaws }, block, arrow) {
  const { position } = block;
  const draft = copy.get(position);
  if (!draft) return null;
  const { content, nonce, hashed, tries } = draft;
  const { title, origin, parent, isSecret } = blockLabels(run, store.state().now, block);
  const verdict = flaws.get(position) ?? 'valid';
  const name = chainOf(run).nameOf(block.parent);
  return html`<div class="block-card" role="group" aria-label=${title} data-validity=${verdict}
    ?data-secret=${isSecret} ?data-joined=${arrow > 0} .style=${`--arrow: ${arrow}%`}>
    <p><b>${title}</b> <span>${origin}</span></p>
    <p class="block-parent"><span>${parent}</span> ${hashChip(content.parent)}</p>
    ${field('payments', content.payments, (payments) => copy.edit(position, { payments }))}
    ${field('nonce', nonce, (typed) => copy.edit(position, {}, typed), !hashed)}
    ${button('mine', t('hashes-mine'), () => copy.mine(block))}
    <p aria-live=${copy.edits.has(position) ? 'polite' : 'off'} aria-atomic="true"
      ><span>${t('hashes-field.hash')}</span> ${hashed && hashChip(hashed.hash)}
      <strong>${t(`hashes-verdict.${verdict}`, { name, max: String(NONCE_MAX) })}</strong>
      ${tries && t('hashes-tries', { tries })}</p>
    ${hashed && hashCommandHint(store, hashed)}</div>`;
}

/**
 * The choice of a block, the button "Reset" and the number of invalid blocks.
 * @param {Context} context
 * @param {Block[]} mined
 */
function toolbar({ store, run, copy, flaws }, mined) {
  const { stage } = store.state();
  const names = mined
    .filter(({ height }) => height <= HASHED_HEIGHT_MAX)
    .map(({ position }) => chainOf(run).nameOf(position));
  const items = selectOptions(
    ['', ...names],
    stage.around ?? '',
    (name) => name || t('hashes-newest'),
  );
  /** @param {string} around */
  const choose = (around) => store.dispatch({ type: 'stage', options: { around } });
  function reset() {
    copy.edits.clear();
    copy.onChange();
  }
  return html`<div class="buttons">${dropDown('around', t('hashes-around'), items, choose)}
    ${button('reset-blocks', t('hashes-reset'), reset)}
    <p role="status">${copy.edits.size > 0 ? t('hashes-invalid', { count: flaws.size }) : null}</p></div>`;
}

/**
 * The progress of hashing a long chain, with a button that stops or continues it.
 * @param {BlockCopy} copy
 * @param {Block[]} blocks the blocks to show, by height
 */
function progress(copy, blocks) {
  const { isStopped } = copy;
  if (copy.has(blocks) || !(copy.progress || isStopped)) return null;
  function toggle() {
    copy.isStopped = !isStopped;
    copy.onChange();
  }
  return html`<div class="buttons"><label>${t('hashes-progress')}
    <progress max=${blocks.at(-1)?.height} value=${copy.progress}></progress></label>
    ${button('stop-hashing', t(isStopped ? 'hashes-continue' : 'notice-stop'), toggle)}</div>`;
}

/**
 * Renders the view, and requests any missing hashes. Focusing a card pauses playback if more blocks
 * are still to come, because a new block could replace that card.
 * @param {Store} store
 * @param {Run} run
 * @param {BlockCopy} copy
 */
export function blocksView(store, run, copy) {
  const { now, stage, isOpening } = store.state();
  const { mined, levels, note } = selectExcerpt(run, now, stage.around);
  const context = { store, run, copy, flaws: copy.findFlaws(mined) };
  // While another run is opening, the worker may no longer have this one.
  if (!isOpening) copy.load(levels.flat());
  const cards = levels.map(
    (level, i) =>
      html`<div>${level.map((block, lane) =>
        card(context, block, arrowPosition(level, lane, levels[i - 1])),
      )}</div>`,
  );
  const isGrowing = mined.length < chainOf(run).blocks.length;
  const pause = () => isGrowing && store.dispatch({ type: 'play', on: false });
  return html`<div class="blocks small">${toolbar(context, mined)}${progress(copy, levels.flat())}
    ${note}<div class="block-levels" @focusin=${pause}>${cards}</div>
    <p class="quiet">${t('hashes-about')}</p></div>`;
}

/**
 * Counts the blocks that have been mined or published. The view changes only when this count does.
 * @param {Run | null} run
 * @param {number} now
 */
const countChangesUntil = (run, now) =>
  run &&
  chainOf(run).countMinedUntil(now) +
    chainOf(run).blocks.filter(({ secretUntil }) => (secretUntil ?? Infinity) <= now).length;

/**
 * The user's copy of each run, by its digest. Keeping the copies here preserves the edits when the
 * user switches tabs or lesson steps, or undoes a change to the scenario.
 * @type {Map<string, BlockCopy>}
 */
const editableCopies = new Map();
/** Announces that a copy has changed. The panel and a lesson can both show the same one. */
const copyChangeEvents = new EventTarget();

/** @type {import('../../../store/algorithm-ui.js').View} */
export const mount = defineView(({ store, update, signal }, { commands }) => {
  const announce = () => copyChangeEvents.dispatchEvent(new Event('change'));
  const copyOf = memoize(() => new BlockCopy(commands, announce), editableCopies);
  copyChangeEvents.addEventListener('change', update, { signal });
  /** @param {string} [excerpt] */
  function setExcerpt(excerpt) {
    if (excerpt !== store.state().stage.excerpt)
      store.dispatch({ type: 'stage', options: { excerpt } });
  }
  return {
    reads: [
      'stage',
      'phase',
      'isOpening',
      store.run,
      ({ now }) => countChangesUntil(store.run(), now),
    ],
    render: (state, run) =>
      run ? blocksView(store, run, copyOf(run.report.digest)) : noRunNote(state),
    updated() {
      const isEdited = editableCopies.get(store.run()?.report.digest ?? '')?.edits.size;
      setExcerpt(isEdited ? 'hashes-editing' : undefined);
    },
    dispose: () => setExcerpt(),
  };
});
