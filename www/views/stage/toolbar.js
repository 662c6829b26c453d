// The toolbar over a network: buttons for its arrangement, the item to follow, and the tools of a
// majority among neighbours.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { stepShows } from '../../store/lesson-state.js';
import { hasPart } from '../../store/state.js';
import * as icons from '../../ui/icons.js';
import { itemName } from '../../ui/names.js';
import { defineView, inputValue } from '../../ui/view.js';
import { arrangementsOf } from './dots/layout.js';
import { createTools } from './neighbours/tools.js';
import { arrangementAt, hasRoundTable } from './scene.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Item } from '../../trace/items.js' */
/** @import { Run } from '../../trace/run.js' */

export const mount = defineView((host, /** @type {{ commands: Commands }} */ { commands }) => {
  const { store } = host;
  const tools = createTools(host, commands);
  /** @param {State} state */
  const arrangement = (state) => {
    const run = store.run();
    return run && arrangementAt(run, state);
  };
  return {
    reads: [
      'phase',
      arrangement,
      'followedItem',
      'names',
      'scenario',
      'selection',
      'hiddenParts',
      'lesson',
    ],
    render(state) {
      const run = store.run();
      if (!run || state.phase !== 'ready' || !stepShows(state, 'tools')) return nothing;
      if (hasRoundTable(run)) return hasPart(state, 'undo') ? tools(run) : nothing;
      if (!run.index.items) return nothing;
      const isTree = arrangement(state) === 'blocks';
      return html`${arrangementButtons(store, run, isTree)}${itemMenu(store, isTree ? [] : run.index.items.list)}`;
    },
  };
});

/** Over the block tree, one button stands for all arrangements of the network.
 * @param {Store} store @param {Run} run @param {boolean} isTree */
function arrangementButtons(store, run, isTree) {
  const { offered, shown } = arrangementsOf(run, store.state().layout);
  /** @type {State['layout'][]} */
  const all = run.index.chain ? ['blocks', ...(isTree ? [shown] : offered)] : offered;
  if (all.length < 2) return nothing;
  /** After gossip, the tree begins later. @param {State['layout']} layout */
  const choose = (layout) => {
    store.dispatch({ type: 'layout', layout });
    const start = run.trace.header.network?.phase ?? 0;
    if (layout === 'blocks' && store.state().t < start) store.dispatch({ type: 'seek', t: start });
  };
  const buttons = all.map((layout) => {
    const name = isTree && layout !== 'blocks' ? 'network' : layout;
    return html`<button class="layout-choice" data-layout=${layout}
      aria-pressed=${layout === (isTree ? 'blocks' : shown)}
      title=${t(`stage-arrange-${name}.title`)} @click=${() => choose(layout)}
      >${t(`stage-arrange-${name}`)}</button>`;
  });
  return html`<div class="layouts ${isTree ? 'layouts-over' : ''}" role="group"
    aria-label=${t('stage-arrange')}>${buttons}</div>`;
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
