// The toolbar over a network: buttons for its arrangement, and the item to follow.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { stepShows } from '../../store/lesson-state.js';
import * as icons from '../../ui/icons.js';
import { itemName } from '../../ui/names.js';
import { defineView, inputValue } from '../../ui/view.js';
import { arrangementsOf } from './dots/layout.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Item } from '../../trace/items.js' */
/** @import { Run } from '../../trace/run.js' */

export const mount = defineView(({ store }) => ({
  reads: ['phase', 'layout', 'followedItem', 'names', 'scenario', 'selection', 'lesson'],
  render(state) {
    if (!stepShows(state, 'tools')) return nothing;
    const run = store.run();
    if (!run?.index.items || state.phase !== 'ready') return nothing;
    return html`${arrangementButtons(store, run)}${itemMenu(store, run.index.items.list)}`;
  },
}));

/** @param {Store} store @param {Run} run */
function arrangementButtons(store, run) {
  const { offered, shown } = arrangementsOf(run, store.state().layout);
  if (offered.length < 2) return nothing;
  const buttons = offered.map(
    (layout) => html`<button class="layout-choice" data-layout=${layout}
      aria-pressed=${layout === shown} title=${t(`stage-arrange-${layout}.title`)}
      @click=${() => store.dispatch({ type: 'layout', layout })}
      >${t(`stage-arrange-${layout}`)}</button>`,
  );
  return html`<div class="layouts" role="group" aria-label=${t('stage-arrange')}>${buttons}</div>`;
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
