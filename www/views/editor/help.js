// The reference below the editor: what a program can use, and what the fault model means.

import { html } from 'lit';
import { suffixesOf, t } from '../../i18n/index.js';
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

/** @param {string} key of the model */
const meanings = (key) =>
  section(
    t(`check-model-${key}`),
    suffixesOf(`check-model-${key}.`).map((value) => [
      t(`check-model-${key}.${value}`),
      t(`check-meaning-${key}.${value}`),
    ]),
  );

/**
 * @param {string} name
 * @param {string} title
 */
const guide = (name, title) =>
  html`<p><a href="./docs/${name}.html" target="_blank" rel="noopener">${title}</a></p>`;

export const help = () => html`<details class="program-help">
  <summary>${t('editor-help.title')}</summary><p>${t('editor-keys')}</p>
  ${/** @type {Group[]} */ (Object.keys(API)).map(members)}<p>${t('editor-help.own')}</p>
  <p><a href="#lesson=own-rule">${t('editor-help.lesson')}</a></p>
  ${guide('programs', t('editor-help.guide'))}</details>
  <details class="program-help"><summary>${t('check-meaning')}</summary>
  <p>${t('check-meaning.counts')}</p>
  ${['faults', 'timing', 'channels', 'problem', 'signatures'].map(meanings)}
  ${guide('check', t('check-meaning.guide'))}</details>`;
