// The header: the title of the scenario, the buttons that open dialogs and settings, and the menu
// “More”. The menu is a popover, so the browser opens and closes it.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { isFramed } from '../platform/browser.js';
import { linkTo } from '../store/link.js';
import { inputValue, defineView } from '../ui/view.js';
import { options } from '../ui/fields.js';
import * as icons from '../ui/icons.js';
import { titleOf } from '../ui/names.js';
import { fileInput } from '../ui/open-file.js';
import { scrollToPanel } from './panel.js';
import { THEMES } from './theme.js';

/** @import { LanguageMenu } from '../i18n/preference.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { DialogName, State, Theme } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Mount } from '../ui/view.js' */

/** @typedef {{ commands: Commands, languageMenu: LanguageMenu, href: () => string }} Services
 *   `href` returns the address that links are made of */

/** Dialogs that have a button where the page is wide, and else an item in the menu. */
const WIDE_TOOLS = { export: icons.download, embed: icons.code };

/** @param {Store} store @param {string} name @returns {() => void} */
const opener = (store, name) => () =>
  store.dispatch({ type: 'dialog', dialog: /** @type {DialogName} */ (name) });

/** @param {string} name @param {unknown} choices @param {(value: string) => void} choose */
const select = (name, choices, choose) => html`<label class="more-choice">
  <span>${t(`header-${name}`)}</span><select class="field ${name}" data-action=${name}
    @change=${(/** @type {Event} */ event) => choose(inputValue(event))}>${choices}</select></label>`;

/** @param {State} state @param {Store} store @param {LanguageMenu} languageMenu */
function preferences({ theme }, { dispatch }, languageMenu) {
  const themes = options(THEMES, theme, (name) => t(`header-theme.${name}`));
  const languages = Object.entries(languageMenu.all).map(
    ([tag, name]) =>
      html`<option value=${tag} lang=${tag} .selected=${tag === languageMenu.now}>${name}</option>`,
  );
  return [
    select('theme', themes, (name) =>
      dispatch({ type: 'theme', theme: /** @type {Theme} */ (name) }),
    ),
    select('language', languages, languageMenu.change),
  ];
}

/** The link out of a frame. A `srcdoc` has no address to link to.
 * @param {State} state @param {string} href */
function wholePageLink(state, href) {
  const link = isFramed() && !href.startsWith('about:') && linkTo(href, state);
  if (!link) return nothing;
  return html`<a class="frame-open" href=${link} target="_blank" rel="noopener"
    title=${t('header-frame-open-title')}>${t('header-frame-open')}</a>`;
}

/** @param {State} state @param {Store} store @param {Services} services */
function menu(state, store, { commands, languageMenu, href }) {
  /** Opens a part of the page, by default a dialog. @param {string} part */
  function item(part, open = opener(store, part)) {
    const click = () => {
      document.getElementById('more')?.hidePopover();
      open();
    };
    const hasButton = part in WIDE_TOOLS;
    return html`<button class="plain more-item ${hasButton ? 'narrow-only' : ''}" @click=${click}
      data-action=${hasButton ? `${part}-too` : part}>${t(`header-open.${part}`)}</button>`;
  }
  const showAlgorithm = () => {
    store.dispatch({ type: 'view', view: 'algorithm' });
    scrollToPanel();
  };
  const guides = html`<a class="more-item" href="./docs/index.html" target="_blank"
    rel="noopener">${t('header-open.guides')}</a>`;
  return html`<button class="ghost" data-action="more" popovertarget="more"
      title=${t('header-more')}>${icons.dots}<span>${t('header-more')}</span></button>
    <div id="more" class="more-menu" popover aria-label=${t('header-more')}>
      ${wholePageLink(state, href())}
      ${item('algorithm', showAlgorithm)}${item('glossary')}${item('help')}
      ${guides}${item('drafts')}
      ${Object.keys(WIDE_TOOLS).map((part) => item(part))}
      ${fileInput(store, commands)}${preferences(state, store, languageMenu)}
    </div>`;
}

/** @param {State} state @param {Store} store @param {Services} services */
function header(state, store, services) {
  /** Opens a part of the page, by default a dialog. @param {string} part @param {unknown} icon */
  function button(part, icon, open = opener(store, part), action = part) {
    const text = t(`header-open.${part}`);
    return html`<button class="ghost ${part in WIDE_TOOLS ? 'wide-only' : ''}" data-action=${action}
      aria-label=${text} title=${text} @click=${open}>${icon}<span>${text}</span></button>`;
  }
  const openProgram = () => services.commands.openProgram().then(scrollToPanel);
  const settings = html`<button class="ghost" data-action="settings" title=${t('settings-title')}
    aria-expanded=${state.settingsOpen} aria-controls="settings-panel"
    @click=${() => store.dispatch({ type: 'settings', open: !state.settingsOpen })}>
    ${icons.sliders}<span>${t('settings-title')}</span></button>`;
  const share = html`<button class="primary" data-action="share"
    @click=${opener(store, 'share')}>${t('header-open.share')}</button>`;
  const title = titleOf(state) || (state.preview && t('header-no-scenario'));
  return html`
    <span class="brand">${icons.logo}<span class="brand-name">Bivouac</span></span>
    <nav class="crumbs" aria-label=${t('header-open.gallery')}>
      <button class="plain" @click=${opener(store, 'gallery')}>${t('header-open.gallery')}</button>
      <span aria-hidden="true">/</span>
      <h1 class="crumb-title"><bdi>${title}</bdi></h1>
    </nav>
    <div class="header-tools">
      ${settings}
      ${Object.entries(WIDE_TOOLS).map(([part, icon]) => button(part, icon))}
      ${button('lessons', icons.book)}${button('gallery', icons.tents)}
      ${button('ownProgram', icons.pencil, openProgram, 'own-program')}
      ${menu(state, store, services)}${share}
    </div>
    ${wholePageLink(state, services.href())}`;
}

/** The link to the whole page holds the playhead. @param {State} state */
const linkedTick = (state) => isFramed() && state.t;

/** @type {Mount<Services>} */
export const mount = defineView(({ store }, services) => ({
  reads: ['preview', titleOf, 'theme', 'settingsOpen', 'lesson', linkedTick],
  render: (state) => header(state, store, services),
}));
