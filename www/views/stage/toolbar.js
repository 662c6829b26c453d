// The toolbar over a network: the choice of blocks or network, the item to follow, and the tools of a
// majority among neighbours.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { stepShows } from '../../store/lesson-state.js';
import * as icons from '../../ui/icons.js';
import { itemName } from '../../ui/names.js';
import { defineView, inputValue } from '../../ui/view.js';
import { createTools } from '../../families/votes/neighbours/tools.js';
import { hasRoundTable, showsBlockTree } from './scene.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Item } from '../../families/payments/payments.js' */
/** @import { Run } from '../../trace/run.js' */

export const mount = defineView((host, /** @type {{ commands: Commands }} */ { commands }) => {
  const { store } = host;
  const tools = createTools(host, commands);
  /** @param {State} state */
  const isTree = (state) => {
    const run = store.run();
    return run !== null && showsBlockTree(run, state);
  };
  return {
    reads: ['phase', isTree, 'followedItem', 'names', 'scenario', 'selection', 'lesson'],
    render(state) {
      const run = store.run();
      if (!run || state.phase !== 'ready' || !stepShows(state, 'tools')) return nothing;
      if (hasRoundTable(run))
        return state.lesson || run.trace.header.algorithm !== 'neighbours' ? nothing : tools(run);
      if (!run.index.items) return nothing;
      const items = isTree(state) ? [] : run.index.items.list;
      return html`${layoutButtons(store, run, isTree(state))}${itemMenu(store, items)}`;
    },
  };
});

/** A lottery is shown as its block tree or as its network.
 * @param {Store} store @param {Run} run @param {boolean} isTree */
function layoutButtons(store, run, isTree) {
  if (!run.index.chain) return nothing;
  const buttons = /** @type {const} */ (['blocks', 'network']).map(
    (layout) => html`<button class="layout-choice" data-layout=${layout}
      aria-pressed=${isTree === (layout === 'blocks')}
      title=${t(`stage-layout-${layout}.title`)}
      @click=${() => store.dispatch({ type: 'layout', layout })}
      >${t(`stage-layout-${layout}`)}</button>`,
  );
  return html`<div class="layouts ${isTree ? 'layouts-over' : ''}" role="group"
    aria-label=${t('stage-layout')}>${buttons}</div>`;
}

/** @param {Store} store @param {Item | undefined} item */
function follow(store, item) {
  if (item) return store.dispatch({ type: 'select', target: { kind: 'item', id: item.id } });
  store.dispatch({ type: 'followItem', item: null });
  if (store.state().selection?.kind === 'item') store.dispatch({ type: 'select', target: null });
}

/** @param {Store} store @param {Item[]} items */
function itemMenu(store, items) {
  if (items.length === 0) return nothing;
  const { followedItem, names } = store.state();
  const current = items.findIndex(({ id }) => id === followedItem);
  const options = items.map(
    (item, i) =>
      html`<option value=${item.id} .selected=${i === current}>${itemName(names, item)}</option>`,
  );
  /** @param {Event} event */
  const onChange = (event) =>
    follow(
      store,
      items.find(({ id }) => String(id) === inputValue(event)),
    );
  /** @param {string} label @param {unknown} icon @param {Item | undefined} item */
  const button = (label, icon, item) => html`<button class="tool" aria-label=${label} title=${label}
    ?disabled=${!item} @click=${() => follow(store, item)}>${icon}</button>`;
  return html`<div class="follow">
    <label><span>${t('stage-follow')}</span>
      <select data-follow @change=${onChange}>
        <option value="" .selected=${current < 0}>${t('stage-follow.all')}</option>${options}
      </select></label>
    ${button(t('stage-follow.previous'), icons.stepBack, items[current - 1])}
    ${button(t('stage-follow.next'), icons.stepForward, items[current + 1])}
  </div>`;
}
