// The menu “More” of the header. It is a popover, so the browser opens and closes it.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { open } from './frame-header.js';
import { canPrint } from '../lessons/index.js';
import { fileChoice } from '../ui/open-file.js';
import * as icons from '../ui/icons.js';
import { strings } from '../i18n/strings.js';
import { scrollToPanel } from './panel.js';
import { hasPart } from '../store/state.js';

/** @import { LanguageMenu } from '../i18n/preference.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Lessons } from '../lessons/index.js' */
/** @import { OpenedFile } from '../ui/open-file.js' */
/** @import { DialogName, State, Theme } from '../store/state.js' */

/** @type {Theme[]} */
const THEMES = ['auto', 'light', 'dark', 'contrast', 'projector'];

/** @param {string} label @param {string} mark of the control @param {[string, string][]} all
 * @param {string} now @param {(value: string) => void} choose */
const choice = (label, mark, all, now, choose) => html`<label class="more-choice">
  <span>${label}</span><select class="field ${mark}" data-action=${mark}
    @change=${(/** @type {Event} */ { target }) =>
      choose(/** @type {HTMLSelectElement} */ (target).value)}>${all.map(
      ([value, name]) => html`
    <option value=${value} lang=${mark === 'language' ? value : nothing}
      .selected=${value === now}>${name}</option>`,
    )}</select></label>`;

/** @param {LanguageMenu} languageMenu */
const languages = ({ all, now, change }) =>
  choice(
    strings.language,
    'language',
    Object.entries(all).map(([tag, { name }]) => [tag, name]),
    now,
    change,
  );

/** @param {Theme} now @param {Store} store */
const themes = (now, store) =>
  choice(
    strings.colours,
    'theme',
    THEMES.map((theme) => [theme, strings.theme[theme]]),
    now,
    (theme) => store.dispatch({ type: 'theme', theme: /** @type {Theme} */ (theme) }),
  );

/** @param {boolean} on @param {Store} store */
const power = (on, store) =>
  choice(
    strings.animation,
    'power',
    [
      ['off', strings.smooth],
      ['on', strings.savePower],
    ],
    on ? 'on' : 'off',
    (value) => store.dispatch({ type: 'savePower', on: value === 'on' }),
  );

/** @param {Store} store */
function showHow(store) {
  store.dispatch({ type: 'view', view: 'algorithm' });
  scrollToPanel();
}

/** @typedef {{ commands: Commands, languageMenu: LanguageMenu | null, href: () => string,
 *   lessons: Lessons }} HeaderServices  `href` returns the whole page's address */

/** @param {State} state @param {Store} store @param {HeaderServices} services */
export function more(state, store, { commands, languageMenu, href, lessons }) {
  const leave = () => document.getElementById('more')?.hidePopover();
  /** An item that opens a part of the page, where the page has that part. */
  const item = (
    /** @type {string} */ part,
    /** @type {string} */ text,
    {
      act = () => store.dispatch({ type: 'dialog', dialog: /** @type {DialogName} */ (part) }),
      extra = '',
      action = part,
    } = {},
  ) =>
    hasPart(state, part)
      ? html`<button class="plain more-item ${extra}" data-action=${action}
      @click=${() => {
        leave();
        act();
      }}>${text}</button>`
      : nothing;
  const narrow = (/** @type {string} */ part) => ({ extra: 'narrow-only', action: `${part}-too` });
  const opened = (/** @type {OpenedFile} */ file) => {
    leave();
    commands.openFile(file);
  };
  const refused = (/** @type {string} */ message) => {
    leave();
    store.dispatch({ type: 'notice', notice: { code: 'E_FILE', key: null, message } });
  };
  return html`<button class="ghost" data-action="more" popovertarget="more"
      title=${strings.moreTools}>${icons.dots}<span>${strings.moreTools}</span></button>
    <div id="more" class="more-menu" popover aria-label=${strings.moreTools}>
      ${hasPart(state, 'openPage') ? open(state, href()) : nothing}
      ${item('algorithm', t('algorithm-page'), { act: () => showHow(store) })}
      ${item('glossary', t('glossary-title'), { action: 'words' })}
      ${item('help', strings.help)}
      ${
        hasPart(state, 'guides')
          ? html`<a class="more-item" href="./docs/index.html"
        target="_blank" rel="noopener">${strings.guides}</a>`
          : nothing
      }
      ${item('lessonEditor', strings.teaching.write, { act: lessons.edit })}
      ${item('drafts', strings.drafts.title)}
      ${
        canPrint(state)
          ? item('cards', strings.teaching.cards.title, { act: lessons.printCards })
          : nothing
      }
      ${
        state.lesson
          ? item('notes', strings.teaching.openNotes, { act: lessons.openNotes })
          : nothing
      }
      ${item('sweep', strings.sweepDialog.button, narrow('sweep'))}
      ${item('export', strings.exportDialog.button, narrow('export'))}
      ${item('embed', strings.embedDialog.button, narrow('embed'))}
      ${fileChoice(opened, refused)}
      ${themes(state.theme, store)}${power(state.savePower, store)}
      ${languageMenu ? languages(languageMenu) : nothing}
    </div>`;
}
