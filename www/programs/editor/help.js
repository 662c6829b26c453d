// Renders the reference below the editor, which describes the API for programs and the settings
// that tell the checker which faults to try.

import { html } from 'lit';
import { translationKeySuffixes, t } from '../../i18n/index.js';
import { disclosure } from '../../ui/buttons.js';
import { guideLink } from '../../ui/guide-link.js';
import { API, membersOf } from './api.js';

/** @import { Group } from './api.js' */

/**
 * @param {string} title
 * @param {[term: unknown, meaning: string][]} terms
 */
const section = (title, terms) => html`<h3>${title}</h3>
  <dl>${terms.map(([term, meaning]) => html`<dt>${term}</dt><dd>${meaning}</dd>`)}</dl>`;

/** @param {Group} group */
const members = (group) =>
  section(
    t(`editor-api-${group}`),
    membersOf(group).map(({ code, help }) => [html`<code>${code}</code>`, help]),
  );

/**
 * Renders the help for one of the checker's settings, such as `timing`: each possible value with
 * its meaning.
 * @param {string} key
 */
const settingValuesHelp = (key) =>
  section(
    t(`check-model-${key}`),
    translationKeySuffixes(`check-model-${key}.`).map((value) => [
      t(`check-model-${key}.${value}`),
      t(`check-meaning-${key}.${value}`),
    ]),
  );

/** Renders the two collapsible references: the API for programs, and the fault model. */
export const help = () => [
  disclosure(
    t('editor-help.title'),
    html`<p>${t('editor-keys')}</p>
      ${/** @type {Group[]} */ (Object.keys(API)).map(members)}<p>${t('editor-help.own')}</p>
      <p><a href="#lesson=own-rule">${t('editor-help.lesson')}</a></p>
      <p>${guideLink('programs', t('editor-help.guide'))}</p>`,
    'program-help',
  ),
  disclosure(
    t('check-meaning'),
    html`<p>${t('check-meaning.counts')}</p>
      ${['faults', 'timing', 'channels', 'problem', 'signatures'].map(settingValuesHelp)}
      <p>${guideLink('check', t('check-meaning.guide'))}</p>`,
    'program-help',
  ),
];
