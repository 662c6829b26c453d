// Shows what a step chooses: its worlds or its view in place of the animation, or beside it the
// inbox of the followed general.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { defineView } from '../ui/view.js';
import * as inbox from '../families/generals/inbox.js';
import { viewNamed, viewTitle } from '../views/index.js';
import * as worlds from '../views/worlds/view.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { State } from '../store/state.js' */
/** @import { Mount } from '../ui/view.js' */

/** A diagram of the whole run would answer an open question. @param {State} state */
function chosenView({ lesson, preview }) {
  if (!lesson) return '';
  const { view, follow, worlds: all } = lesson.show;
  if (all.length > 0) return 'worlds';
  if (view !== 'stage' && lesson.phase !== 'asking') return view;
  return follow !== null && preview?.valid?.algorithm === 'om' ? 'inbox' : '';
}

/** @type {Record<string, { mount: Mount<any> } | undefined>} */
const OWN_VIEWS = { worlds, inbox };

/** @type {Mount<Commands>} */
export const mount = defineView(({ el, store, signal }, commands) => {
  const body = Object.assign(el.ownerDocument.createElement('div'), { tabIndex: 0, role: 'group' });
  /** @type {{ name: string, unmount?: () => void }} */
  let current = { name: '' };
  // The stage around this element would take the pointer for its own.
  el.addEventListener('pointermove', (event) => event.stopPropagation(), { signal });

  /** @param {string} name */
  async function open(name) {
    current.unmount?.();
    const request = { name };
    current = request;
    el.dataset.shows = name;
    if (!name) return;
    body.className = OWN_VIEWS[name] ? 'step-body' : `step-body panel-body panel-${name}`;
    body.ariaLabel = OWN_VIEWS[name] ? t(`lesson-view.${name}`) : viewTitle(name);
    const module = OWN_VIEWS[name] ?? (await viewNamed(name).load());
    if (current !== request) return;
    current.unmount = module.mount(body, store, { commands });
  }

  return {
    reads: [chosenView],
    render: (state) => (chosenView(state) ? html`${body}` : nothing),
    updated: (state) => open(chosenView(state)),
  };
});
