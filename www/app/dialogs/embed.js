// The section of the "Share" dialog that generates an `<iframe>` for embedding the current run or
// lesson in another page.

import { html, nothing } from 'lit';
import { escapeXml } from '../../draw/svg.js';
import { t } from '../../i18n/index.js';
import { isSingleFileBuild } from '../../platform/browser.js';
import { linkTo } from '../../store/address.js';
import { shareFragment } from '../../store/share-link.js';
import { withoutParams } from '../../scenario/text.js';
import { dropDown, selectOptions } from '../../ui/setting-fields.js';
import { guideLink } from '../../ui/guide-link.js';
import { runTitle } from '../../ui/names.js';
import { mountedFigureCallback, withInputValue } from '../../ui/view.js';
import { activeView, availableViews, shownView, viewTitle } from '../../views/index.js';
import { FRAME_CHOICES } from '../frame.js';

/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */

/**
 * The `sandbox` attribute of the generated iframe. Tabs that the frame opens are not sandboxed, so
 * that they can save the user's programs in the browser's storage.
 */
const SANDBOX_FLAGS = 'allow-scripts allow-popups allow-popups-to-escape-sandbox allow-downloads';

/**
 * The options that the user can choose for an embedded frame; the first value of each is the
 * default. With the kind `site`, the frame loads the normal page and shares its cached downloads.
 * With `strict`, it loads embed.html and has an opaque origin. `opens` applies only while the playhead
 * is at the start, where a run has nothing to show yet.
 * @type {Record<string, string[]>}
 */
const EMBED_CHOICES = { ...FRAME_CHOICES, kind: ['site', 'strict'], opens: ['end', 'start'] };

/** The height of a frame, in px. A lesson needs room for its text. */
const HEIGHTS = { run: 480, lesson: 640 };

/** @param {string} key */
const defaultChoice = (key) => EMBED_CHOICES[key]?.[0];

/**
 * Returns the HTML that embeds a run: an iframe, and a plain link that survives if a sanitizer
 * removes the iframe. `data-external` stops pandoc from inlining the frame. The frame is not
 * lazy-loaded, because it would then be empty in print.
 * @param {{ address: string, link: string, title: string, sandbox: string, height: number }} frame
 */
const embedHtml = ({
  address,
  link,
  title,
  sandbox,
  height,
}) => `<iframe src="${escapeXml(address)}"
  title="${escapeXml(title)}" width="720" height="${height}" style="max-width: 100%" data-external="1"
  sandbox="${sandbox}" allow="fullscreen; clipboard-write"></iframe>
<p><a href="${escapeXml(link)}">${escapeXml(title)}</a></p>`;

/**
 * Says what a frame shows.
 * @param {State} state
 * @param {string} view
 */
function proposedCaption(state, view) {
  const title = state.lesson?.title || runTitle(state);
  if (state.comparison && view === 'stage') return t('markup-worlds');
  if (state.lesson || view === 'stage') return title;
  const panel = document.getElementById('panel-body');
  const chart = view === 'many-runs' && panel ? mountedFigureCallback(panel)?.() : null;
  return chart?.title ?? `${title} (${viewTitle(state, view)})`;
}

/**
 * Creates the section of the "Share" dialog that generates the HTML for an iframe.
 * @param {Store} store
 * @param {() => State} sharedState returns the state that the dialog's link opens
 * @param {() => void} redraw
 * @param {(text: string, label: string, id: string) => unknown} copyField shows a text to copy
 */
export function createEmbedSection(store, sharedState, redraw, copyField) {
  /** @type {Record<string, string>} */
  const chosenOptions = { controls: 'basic', view: 'stage' };
  let typedCaption = '';

  /** @param {string} key */
  function optionDropDown(
    key,
    nameOf = (/** @type {string} */ value) => t(`embed-${key}.${value}`),
  ) {
    const items = selectOptions(
      key === 'view' ? ['stage', ...availableViews(store)] : EMBED_CHOICES[key],
      chosenOptions[key] ?? defaultChoice(key),
      nameOf,
    );
    return dropDown(
      key,
      t(`embed-${key}`),
      items,
      (value) => {
        chosenOptions[key] = value;
        redraw();
      },
      'control',
    );
  }

  /**
   * Makes the frame show the open tab. The Story is open by default, so it stands for the stage, and
   * so does a lesson, which has no tabs.
   */
  function onOpen() {
    typedCaption = '';
    const state = store.state();
    const view = shownView(store, activeView(state));
    chosenOptions.view = view === 'story' || state.rules.isLesson ? 'stage' : view;
  }

  /**
   * @param {string} pageUrl
   * @param {string} link the link to the full page
   */
  function render(pageUrl, link) {
    const state = sharedState();
    const { kind, opens, ...parameters } = chosenOptions;
    const { view, autoplay } = parameters;
    const options = Object.entries(parameters).filter(
      ([key, value]) => value !== defaultChoice(key),
    );
    const canOpenAtEnd =
      state.now === 0 && !state.lesson && view !== 'many-runs' && autoplay !== 'on';
    const now = canOpenAtEnd && opens !== 'start' ? state.ticks : state.now;
    const shown = withoutParams(shareFragment(store, { ...state, view, now }), ['view']);
    const fragment = [...options.map((pair) => pair.join('=')), shown].join('&');
    const frame = linkTo(pageUrl, state, fragment) ?? link;
    const address =
      kind === 'strict' ? new URL(`embed.html${new URL(frame).hash}`, frame).href : frame;
    const sandbox =
      kind === 'strict' || isSingleFileBuild()
        ? SANDBOX_FLAGS
        : `${SANDBOX_FLAGS} allow-same-origin`;
    const proposal = proposedCaption(state, view);
    const height = HEIGHTS[state.lesson ? 'lesson' : 'run'];
    const title = typedCaption.trim() || proposal;
    const code = embedHtml({ address, sandbox, link, title, height });
    const typeCaption = withInputValue((text) => {
      typedCaption = text;
      redraw();
    });
    return html`<div class="control-row">${optionDropDown('controls')}
        ${optionDropDown('view', (name) => viewTitle(state, name))}${optionDropDown('autoplay')}
        ${canOpenAtEnd ? optionDropDown('opens') : nothing}
        ${isSingleFileBuild() ? nothing : optionDropDown('kind')}</div>
      <label class="copy-row">${t('embed-caption')}
        <input class="field" name="caption" placeholder=${proposal} .value=${typedCaption} @input=${typeCaption}></label>
      ${copyField(code, t('embed-code'), 'embed-code')}
      <p class="small buttons"><a href=${address} target="_blank" rel="noopener">${t('embed-preview')}</a>
        ${guideLink('embedding', t('embed-guide'))}</p>`;
  }
  return { onOpen, render };
}
