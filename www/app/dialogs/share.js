// The "Share" dialog offers a link to the current run and playhead, its QR code, file exports, HTML
// for embedding, and the open lesson as a homework package. The link is copied to the clipboard
// when the dialog opens, if the browser allows it.

import { generate } from 'lean-qr';
import { toSvgDataURL } from 'lean-qr/extras/svg';
import { html, nothing } from 'lit';
import { loadWithTranslations, t } from '../../i18n/index.js';
import { copyText, hasAddress } from '../../platform/browser.js';
import { isLocalLink, LINK_LENGTH_MAX, linkTo } from '../../store/address.js';
import { shareFragment } from '../../store/share-link.js';
import { hasUnrunEdit } from '../../store/state.js';
import { linkButton } from '../../ui/buttons.js';
import { dropDown, selectOptions } from '../../ui/setting-fields.js';
import { createSaveStatus } from '../../ui/save-status.js';
import { createEmbedSection } from './embed.js';
import { createExportSection } from './export.js';

/** @import { Store } from '../../store/store.js' */

/** The longest link with a QR code. Beyond it, the squares are too small for a phone's camera. */
const QR_LINK_LENGTH_MAX = 1000;

/**
 * Renders a link as a QR code, which is black on white in every theme.
 * @param {string} link
 */
function qrCode(link) {
  if (link.length > QR_LINK_LENGTH_MAX) return html`<p>${t('share-no-code')}</p>`;
  const picture = toSvgDataURL(generate(link), { off: 'white' });
  return html`<img class="qr" alt=${t('share-code')} src=${picture}>`;
}

/** The dialog offers a file for longer links, because some mail and chat programs cut them. */
const MAIL_LINK_LENGTH_MAX = 2000;

/**
 * @param {string} name
 * @param {unknown} content
 * @param {boolean} [isOpen]
 * @param {() => unknown} [onToggle]
 */
const section = (
  name,
  content,
  isOpen,
  onToggle,
) => html`<details name="share" ?open=${isOpen} @toggle=${onToggle}>
  <summary data-action=${name}>${t(`share-part.${name}`)}</summary>${content}</details>`;

/**
 * Creates the "Share" dialog. `onOpen` is called when it opens, and `body` renders it.
 * @param {Store} store
 * @param {{ href: () => string, commands: import('../../store/commands/index.js').Commands }} services
 * @param {() => void} redraw
 */
export function createShareDialog(store, { href, commands }, redraw) {
  /** The text that this dialog last copied to the clipboard. */
  let copiedText = '';
  /** Whether the link to a lesson keeps the current step and its random numbers. */
  let lessonStart = /** @type {'fresh' | 'here'} */ ('here');
  const saveStatus = createSaveStatus(redraw);
  const exportSection = createExportSection(store, commands, saveStatus, redraw);
  const embedSection = createEmbedSection(store, sharedState, redraw, copyField);
  /** @type {typeof import('../../lessons/homework/section.js').homeworkSection | undefined} */
  let homeworkSection;

  async function loadHomework() {
    ({ homeworkSection } = await loadWithTranslations(
      () => import('../../lessons/homework/section.js'),
      'homework',
    ));
    redraw();
  }

  /** The state that the link opens. */
  function sharedState() {
    const state = store.state();
    if (!state.lesson || lessonStart === 'here') return state;
    return { ...state, lesson: { ...state.lesson, step: 0, seed: null } };
  }

  const currentLink = () =>
    hasAddress() ? linkTo(href(), store.state(), shareFragment(store, sharedState())) : null;

  function lessonStartChoice() {
    const { lesson } = store.state();
    if (!lesson || (lesson.step === 0 && !lesson.seed)) return nothing;
    const args = { step: lesson.step + 1, hasSeed: Boolean(lesson.seed) };
    const items = selectOptions(['fresh', 'here'], lessonStart, (start) =>
      t(`share-start.${start}`, args),
    );
    /** @param {string} start */
    function choose(start) {
      lessonStart = start === 'fresh' ? 'fresh' : 'here';
      return copy(currentLink());
    }
    return dropDown('lesson-start', t('share-start'), items, choose, 'copy-row');
  }

  /**
   * Says what is wrong with the link, and points to the files if the dialog offers them.
   * @param {string} problem
   */
  const withFileAdvice = (problem) =>
    store.state().rules.isLesson ? problem : `${problem} ${t('share-as-file')}`;

  /** @param {string | null} text */
  async function copy(text) {
    copiedText = text && (await copyText(text)) ? text : '';
    redraw();
  }

  /**
   * @param {string} text
   * @param {string} label
   * @param {string} id
   */
  function copyField(text, label, id) {
    const select = (/** @type {Event} */ { target }) =>
      /** @type {HTMLInputElement} */ (target).select();
    return html`<div class="copy-row">
      <input id=${id} class="field" readonly .value=${text} aria-label=${label} @focus=${select}>
      <button class="primary" aria-live="polite" @click=${() => copy(text)}
        >${t(copiedText === text ? 'share-copy.done' : 'share-copy')}</button></div>`;
  }

  /** Runs the editor's text, and then opens this dialog again with the new link. */
  async function runEdit() {
    store.dispatch({ type: 'dialog', dialog: null });
    const { runProgram, showEditor } = await commands.programs();
    if (await runProgram()) store.dispatch({ type: 'dialog', dialog: 'share' });
    else showEditor();
  }

  /** @param {string} link */
  const linkSection = (link) => html`<p role="status"
      >${t(copiedText === link ? 'share-copied' : 'share-not-copied')}
      ${store.state().lesson ? nothing : t('share-opens-here')}</p>
    ${copyField(link, t('share-link'), 'share-link')}${lessonStartChoice()}
    ${isLocalLink(link) ? html`<p>${withFileAdvice(t('share-local'))}</p>` : nothing}
    ${link.length > MAIL_LINK_LENGTH_MAX ? html`<p data-share-long>${withFileAdvice(t('share-long', { count: link.length }))}</p>` : nothing}
    ${section('qr', qrCode(link))}`;

  return {
    onOpen() {
      saveStatus.clear();
      // An author who has just tried their own lesson is at its last step.
      lessonStart = store.state().lesson?.packed ? 'fresh' : 'here';
      embedSection.onOpen();
      return copy(currentLink());
    },
    body() {
      const link = currentLink();
      const { lesson, rules } = store.state();
      const digest = store.run()?.report.digest;
      const isLong = link ? link.length > MAIL_LINK_LENGTH_MAX : hasAddress();
      const tooLongNotice = hasAddress()
        ? html`<p>${withFileAdvice(t('share-too-long', { max: LINK_LENGTH_MAX }))}</p>`
        : nothing;
      return html`${
        !rules.isLesson && hasUnrunEdit(store.state())
          ? html`<p class="notice"><span>${t('share-not-run')}
        ${linkButton('share-run', t('share-not-run.run'), runEdit)}</span></p>`
          : nothing
      }
        ${link ? linkSection(link) : tooLongNotice}
        ${rules.isLesson ? nothing : section('export', exportSection(link ?? shareFragment(store)), isLong)}
        ${link && section('embed', embedSection.render(href(), link))}
        ${lesson?.fingerprint ? section('homework', homeworkSection?.(lesson, saveStatus), false, loadHomework) : nothing}
        ${digest && section('digest', html`<p><code class="share-digest">${digest}</code><br>${t('share-digest')}</p>`)}`;
    },
  };
}
